const PROTOCOL = #{ api: 1, name: "Paxos" };

fn on_start() {
    // Acceptor: the highest ballot that it has promised.
    // zh: Acceptor：承诺过的最大提案编号。
    this.promised = 0;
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
    }
}

// Proposer: a client asks this node to propose request.value.
// zh: Proposer：客户端要求本节点提议 request.value。
fn on_request(request) {
    this.value = request.value;
    this.start_ballot();
}

fn start_ballot() {
    // TODO: Choose a new ballot, forget the old promises, and send Prepare.
    // zh: TODO：选择新的提案编号，清空旧的承诺，然后发送 Prepare。
}

// Acceptor, phase 1.
// zh: Acceptor，阶段一。
fn on_prepare(from, msg) {
    // TODO: Unless a higher ballot was promised, record the ballot and send
    // Promise.
    // zh: TODO：除非承诺过更大的编号，否则记下该编号并发送 Promise。
}

// Proposer, phase 1.
// zh: Proposer，阶段一。
fn on_promise(from, msg) {
    // TODO: Count the promise. When a majority has promised, send Accept.
    // zh: TODO：统计承诺。得到多数派的承诺后发送 Accept。
}
