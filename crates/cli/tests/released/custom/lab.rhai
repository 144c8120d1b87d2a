// Solution by Ada

fn on_start() {
    this.seen = [];
}

fn on_request(request) {
    if request in this.seen { return; }
    this.seen.push(request);
    broadcast(#{ type: "Data", request: request });
    deliver(request);
}

fn on_message(from, msg) {
    if msg.request in this.seen { return; }
    this.seen.push(msg.request);
    deliver(msg.request);
}
