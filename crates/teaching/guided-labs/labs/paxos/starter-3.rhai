const PROTOCOL = #{ api: 1, name: "Paxos" };

fn on_start() {
    // Acceptor: the highest ballot that it has promised.
    // zh: Acceptor：承诺过的最大提案编号。
    this.promised = 0;
    // Acceptor: the last proposal that it accepted.
    // zh: Acceptor：最近接受的提案。
    this.accepted_ballot = 0;
    this.accepted_value = ();
    // Proposer: its current ballot and value, and the acceptors that have
    // responded.
    // zh: Proposer：当前的提案编号和值，以及已响应的 Acceptor。
    this.ballot = 0;
    this.value = ();
    this.promises = [];
    this.acks = [];
    // Learner: the chosen value, and the requests that are waiting for it.
    // zh: Learner：已选定的值，以及等待该值的请求。
    this.decided = ();
    this.waiting = [];
}

// Sends a message to every node, including this one.
// zh: 把消息发给所有节点，包括本节点。
fn send_to_all(msg) {
    broadcast(msg);
    send(me(), msg);
}

fn on_message(from, msg) {
    switch msg.type {
        "Prepare" => this.on_prepare(from, msg),
        "Promise" => this.on_promise(from, msg),
        "Accept" => this.on_accept(from, msg),
        "Accepted" => this.on_accepted(from, msg),
        "Decided" => this.on_decided(msg),
    }
}

// Proposer: a client asks this node to propose request.value.
// zh: Proposer：客户端要求本节点提议 request.value。
fn on_request(request) {
    if this.decided != () {
        reply(request, this.decided);
        return;
    }
    this.waiting.push(request);
    this.value = request.value;
    this.start_ballot();
}

fn start_ballot() {
    let round = max(this.ballot, this.promised) / node_count() + 1;
    this.ballot = round * node_count() + me();
    this.promises = [];
    this.acks = [];
    send_to_all(#{ type: "Prepare", ballot: this.ballot });
}

// Acceptor, phase 1.
// zh: Acceptor，阶段一。
fn on_prepare(from, msg) {
    if msg.ballot < this.promised { return; }
    this.promised = msg.ballot;
    // TODO: Include the last accepted proposal.
    // zh: TODO：附上最近接受的提案。
    send(from, #{ type: "Promise", ballot: msg.ballot });
}

// Proposer, phase 1.
// zh: Proposer，阶段一。
fn on_promise(from, msg) {
    if msg.ballot != this.ballot || from in this.promises { return; }
    // TODO: Until Accept is sent, adopt the value with the highest accepted
    // ballot.
    // zh: TODO：在发出 Accept 之前，采用编号最大的已接受提案的值。
    this.promises.push(from);
    if this.promises.len() == majority() {
        send_to_all(#{ type: "Accept", ballot: this.ballot, value: this.value });
    }
}

// Acceptor, phase 2.
// zh: Acceptor，阶段二。
fn on_accept(from, msg) {
    if msg.ballot < this.promised { return; }
    this.promised = msg.ballot;
    this.accepted_ballot = msg.ballot;
    this.accepted_value = msg.value;
    send(from, #{ type: "Accepted", ballot: msg.ballot });
}

// Proposer, phase 2.
// zh: Proposer，阶段二。
fn on_accepted(from, msg) {
    if msg.ballot != this.ballot || from in this.acks { return; }
    this.acks.push(from);
    if this.acks.len() == majority() {
        send_to_all(#{ type: "Decided", value: this.value });
    }
}

// Learner.
// zh: Learner。
fn on_decided(msg) {
    if this.decided != () { return; }
    this.decided = msg.value;
    decide(msg.value);
    for request in this.waiting { reply(request, msg.value); }
    this.waiting = [];
}
