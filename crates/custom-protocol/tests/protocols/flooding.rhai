const PROTOCOL = #{
    api: 1,
    name: "Flooding",
    nodes: 4,
    faults: ["crash", "omission", "delay", "duplication"],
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
    print(`delivered ${request.id}`);
}

/// A node delivers exactly the requests that it has seen.
fn invariant_delivers_seen(nodes) {
    nodes.all(|n| !n.up || common_prefix(n.delivered, n.seen ?? []) == n.delivered.len())
}
