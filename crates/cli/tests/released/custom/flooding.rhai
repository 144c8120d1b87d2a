const PROTOCOL = #{
    api: 1,
    name: "Flooding",
    faults: ["crash", "omission", "duplication"],
    quorum: "one",
    checks: ["integrity", "convergence"],
};

fn on_start() { this.seen = []; }
fn on_request(request) { this.learn(request); }
fn on_message(from, msg) { this.learn(msg.request); }

fn learn(request) {
    if request in this.seen { return; }
    this.seen.push(request);
    broadcast(#{ type: "Flood", request: request });
    deliver(request);
}
