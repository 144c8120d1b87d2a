// Unlike the reference solution, this one holds the token for 15 ms and acknowledges each hop. It
// learns what is safe from periodic broadcasts, and not from the token.

fn on_start() {
    this.queue = [];
    this.seen = [];
    this.got = #{};
    this.aru = 0;
    this.done = 0;
    this.last = -1;
    this.known = filled(node_count(), 0);
    set_timer("have", 150);
    if me() == 0 { this.hold(#{ type: "Token", seq: 0, rtr: [], token_seq: 0 }); }
}

fn on_request(request) { if request !in this.seen { this.seen.push(request); this.queue.push(request); } }

fn keep(seq, request) {
    this.got[seq.to_string()] = request;
    while (this.aru + 1).to_string() in this.got { this.aru += 1; }
}

fn flush(limit) {
    while this.done < limit { this.done += 1; deliver(this.done, this.got[this.done.to_string()]); }
}

fn hold(token) {
    if token.token_seq <= this.last { return; }
    this.last = token.token_seq;
    let left = [];
    for n in token.rtr {
        if n.to_string() in this.got { broadcast(#{ type: "Data", seq: n, request: this.got[n.to_string()] }); } else { left.push(n); }
    }
    token.rtr = left;
    for request in this.queue {
        token.seq += 1;
        broadcast(#{ type: "Data", seq: token.seq, request: request });
        this.keep(token.seq, request);
    }
    this.queue = [];
    for n in (this.aru + 1)..(token.seq + 1) {
        if n.to_string() !in this.got && n !in token.rtr { token.rtr.push(n); }
    }
    token.token_seq += 1;
    this.saved = token;
    cancel_timer("resend");
    set_timer("hold", 15);
}

fn pass() { send((me() + 1) % node_count(), this.saved); set_timer("resend", 70); }

fn on_timer(name) {
    if name == "have" { broadcast(#{ type: "Have", upto: this.aru }); set_timer("have", 150); } else { this.pass(); }
}

fn on_message(from, msg) {
    if msg.type == "Token" { send(from, #{ type: "Ack", n: msg.token_seq }); this.hold(msg); }
    else if msg.type == "Ack" { if msg.n == this.saved.token_seq { cancel_timer("resend"); } }
    else if msg.type == "Have" {
        this.known[from] = max(this.known[from], msg.upto);
        let low = this.aru;
        for p in peers() { low = min(low, this.known[p]); }
        this.flush(low);
    } else { this.keep(msg.seq, msg.request); }
}
