// Unlike the reference solution, this one has no direct mail and visits its peers in turn. It offers
// its stamps, and pushes the entries that the peer asks for.

fn on_start() { this.clock = 0; this.turn = 0; this.entries = #{}; set_timer("gossip", 150); }

fn newer(a, b) { a.clock > b.clock || (a.clock == b.clock && a.node > b.node) }

fn merge(entry) {
    this.clock = max(this.clock, entry.stamp.clock);
    let key = entry.request.key;
    let old = this.entries[key];
    if old == () || newer(entry.stamp, old.stamp) { this.entries[key] = entry; deliver(entry.request); }
}

fn read(key) {
    let e = this.entries[key];
    if e == () || e.request.op == "delete" { () } else { e.request.value }
}

fn on_request(request) {
    if request.op == "set" || request.op == "delete" {
        let entry = #{ request: request, stamp: #{ clock: this.clock + 1, node: me() } };
        this.merge(entry);
    } else if request.op != "get" { reject(request); return; }
    reply(request, this.read(request.key));
}

fn on_message(from, msg) {
    if msg.type == "Offer" {
        let want = [];
        for key in msg.stamps.keys() {
            if key !in this.entries || newer(msg.stamps[key], this.entries[key].stamp) { want.push(key); }
        }
        if want.len() > 0 { send(from, #{ type: "Want", want: want }); }
        return;
    }
    if msg.type == "Want" {
        let out = [];
        for key in msg.want { out.push(this.entries[key]); }
        send(from, #{ type: "Update", entries: out });
        return;
    }
    for e in msg.entries { this.merge(e); }
}

fn on_timer(name) {
    set_timer("gossip", 150);
    let stamps = #{};
    for key in this.entries.keys() { stamps[key] = this.entries[key].stamp; }
    this.turn += 1;
    send((me() + 1 + this.turn % (node_count() - 1)) % node_count(), #{ type: "Offer", stamps: stamps });
}
