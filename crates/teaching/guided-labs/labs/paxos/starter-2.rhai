const PROTOCOL = #{ api: 1, name: "Paxos" };

fn on_start() {
    // Acceptor: the highest ballot that it has promised.
    // zh: Acceptor：承诺过的最大提案编号。
    this.promised = 0;
    // TODO: Add the acceptor's accepted ballot and value, and the learner's
    // state.
    // zh: TODO：添加 Acceptor 接受的提案编号和值，以及 Learner 的状态。
    // Proposer: its current ballot and value, and the acceptors that have
    // responded.
    // zh: Proposer：当前的提案编号和值，以及已响应的 Acceptor。
    this.ballot = 0;
    this.value = ();
    this.promises = [];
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
    // TODO: Reply now if the value is already decided. Otherwise, remember the
    // request.
    // zh: TODO：如果已经得知结果，立即响应；否则记下该请求。
    this.value = request.value;
    this.start_ballot();
}

fn start_ballot() {
    let round = max(this.ballot, this.promised) / node_count() + 1;
    this.ballot = round * node_count() + me();
    this.promises = [];
    send_to_all(#{ type: "Prepare", ballot: this.ballot });
}

// Acceptor, phase 1.
// zh: Acceptor，阶段一。
fn on_prepare(from, msg) {
    if msg.ballot < this.promised { return; }
    this.promised = msg.ballot;
    send(from, #{ type: "Promise", ballot: msg.ballot });
}

// Proposer, phase 1.
// zh: Proposer，阶段一。
fn on_promise(from, msg) {
    if msg.ballot != this.ballot || from in this.promises { return; }
    this.promises.push(from);
    if this.promises.len() == majority() {
        send_to_all(#{ type: "Accept", ballot: this.ballot, value: this.value });
    }
}

// Acceptor, phase 2.
// zh: Acceptor，阶段二。
fn on_accept(from, msg) {
    // TODO: Unless a higher ballot was promised, record the proposal and send
    // Accepted.
    // zh: TODO：除非承诺过更大的编号，否则记下该提案并发送 Accepted。
}

// Proposer, phase 2.
// zh: Proposer，阶段二。
fn on_accepted(from, msg) {
    // TODO: Count the acceptance. When a majority has accepted, send Decided.
    // zh: TODO：统计接受的节点。多数派接受后发送 Decided。
}

// Learner.
// zh: Learner。
fn on_decided(msg) {
    // TODO: Decide the value, and reply to the waiting requests.
    // zh: TODO：调用 decide，并响应正在等待的请求。
}
