// Unlike the reference solution, this one has no Decided message: acceptors notify every learner.
// It also rejects ballots explicitly, and selects the value only after collecting the promises.

fn on_start() {
    if this.disk.promised == () { this.disk = #{ promised: 0, accepted: #{ ballot: 0 } }; }
    this.highest = this.disk.promised;
    this.acceptances = #{};
    this.clients = [];
}

fn send_to_all(msg) {
    for node in 0..node_count() { send(node, msg); }
}

fn on_request(request) {
    this.clients.push(request);
    if this.chosen != () { return this.learn(this.chosen); }
    this.wanted = request.value;
    this.on_timer("retry");
}

fn on_timer(name) {
    this.ballot = (this.highest / node_count() + 1) * node_count() + me();
    this.highest = this.ballot;
    this.promises = #{};
    send_to_all(#{ type: "Prepare", ballot: this.ballot });
    set_timer("retry", 150, 500);
}

fn on_message(from, msg) {
    this.highest = max(this.highest, msg.ballot);
    if msg.type in ["Prepare", "Accept"] && msg.ballot < this.disk.promised {
        send(from, #{ type: "Nack", ballot: this.disk.promised });
    } else if msg.type == "Prepare" {
        this.disk.promised = msg.ballot;
        send(from, #{ type: "Promise", ballot: msg.ballot, accepted: this.disk.accepted });
    } else if msg.type == "Promise" && msg.ballot == this.ballot && this.promises != () {
        this.promises[name(from)] = msg.accepted;
        if this.promises.len() < majority() { return; }
        let best = #{ ballot: 0, value: this.wanted };
        for accepted in this.promises.values() {
            if accepted.ballot > best.ballot { best = accepted; }
        }
        this.promises = ();
        send_to_all(#{ type: "Accept", ballot: this.ballot, value: best.value });
    } else if msg.type == "Accept" {
        this.disk.promised = msg.ballot;
        this.disk.accepted = #{ ballot: msg.ballot, value: msg.value };
        send_to_all(#{ type: "Accepted", ballot: msg.ballot, value: msg.value });
    } else if msg.type == "Accepted" {
        let acceptors = this.acceptances[`${msg.ballot}`] ?? [];
        if from !in acceptors { acceptors.push(from); }
        this.acceptances[`${msg.ballot}`] = acceptors;
        if acceptors.len() >= majority() { this.learn(msg.value); }
    }
}

fn learn(value) {
    this.chosen = value;
    cancel_timer("retry");
    for request in this.clients { reply(request, value); }
    this.clients = [];
    decide(value);
}
