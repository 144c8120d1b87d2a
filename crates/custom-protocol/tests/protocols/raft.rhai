// A linearizable key-value store on Raft. It is also the interpreter's benchmark.
const PROTOCOL = #{
    api: 1,
    name: "Scripted Raft",
    nodes: 5,
    checks: ["agreement", "linearizability", "progress"],
};
const HEARTBEAT = 50;
const BATCH = 16;

fn on_start() {
    this.disk.term = this.disk.term ?? 0;
    this.disk.log = this.disk.log ?? [];
    this.role = "follower";
    this.commit_index = 0;
    this.store = #{};
    this.sessions = #{};
    set_timer("election", 150, 300);
}

fn on_timer(name) {
    if name == "heartbeat" {
        if this.role == "leader" { this.replicate(); }
        return;
    }
    if this.role == "leader" { return; }
    this.disk.term += 1;
    this.disk.voted_for = me();
    this.role = "candidate";
    this.leader = ();
    this.votes = [me()];
    let last = this.disk.log.len();
    broadcast(#{
        type: "RequestVote", term: this.disk.term, last_index: last, last_term: this.term_at(last),
    });
    set_timer("election", 150, 300);
}

fn on_message(from, msg) {
    if msg.term > this.disk.term {
        this.disk.term = msg.term;
        this.disk.voted_for = ();
        if this.role == "leader" { set_timer("election", 150, 300); }
        this.role = "follower";
        this.leader = ();
    }
    if msg.term < this.disk.term {
        if msg.type == "AppendEntries" {
            send(from, #{ type: "Rejected", term: this.disk.term, index: 0 });
        }
        return;
    }
    switch msg.type {
        "RequestVote" => this.on_request_vote(from, msg),
        "Vote" if this.role == "candidate" => this.on_vote(from),
        "AppendEntries" => this.on_append_entries(from, msg),
        "Appended" if this.role == "leader" => this.on_appended(from, msg.index),
        "Rejected" if this.role == "leader" => {
            this.next[from] = max(this.matched[from], min(this.next[from], msg.index));
            this.send_entries(from);
        }
    }
}

fn on_request(request) {
    if this.role != "leader" { return redirect(request, this.leader); }
    this.disk.log.push(#{ term: this.disk.term, request: request });
    this.replicate();
}

fn on_request_vote(from, msg) {
    let last = this.disk.log.len();
    let last_term = this.term_at(last);
    let is_current = msg.last_term > last_term
        || (msg.last_term == last_term && msg.last_index >= last);
    if is_current && (this.disk.voted_for ?? from) == from {
        this.disk.voted_for = from;
        send(from, #{ type: "Vote", term: msg.term });
        set_timer("election", 150, 300);
    }
}

fn on_vote(from) {
    if from !in this.votes { this.votes.push(from); }
    if this.votes.len() < majority() { return; }
    this.role = "leader";
    this.leader = me();
    this.next = filled(node_count(), this.disk.log.len());
    this.matched = filled(node_count(), 0);
    this.disk.log.push(#{ term: this.disk.term, request: () });
    cancel_timer("election");
    this.replicate();
}

fn on_append_entries(from, msg) {
    if this.leader != from {
        this.role = "follower";
        this.leader = from;
    }
    set_timer("election", 150, 300);
    let length = this.disk.log.len();
    if msg.previous > length || this.term_at(msg.previous) != msg.previous_term {
        return send(from, #{ type: "Rejected", term: msg.term, index: this.commit_index });
    }
    let index = msg.previous;
    for entry in msg.entries {
        if index >= length || this.disk.log[index].term != entry.term {
            this.disk.log.truncate(index);
            this.disk.log.push(entry);
            length = index + 1;
        }
        index += 1;
    }
    this.commit(min(msg.commit, index));
    send(from, #{ type: "Appended", term: msg.term, index: index });
}

fn on_appended(from, index) {
    if index <= this.matched[from] { return; }
    this.matched[from] = index;
    this.next[from] = index;
    // The leader's own copy counts, because its messages waited for its disk.
    let copies = 1 + this.matched.filter(|matched| matched >= index).len();
    if copies >= majority() && this.term_at(index) == this.disk.term { this.commit(index); }
}

fn replicate() {
    for peer in peers() { this.send_entries(peer); }
    set_timer("heartbeat", HEARTBEAT);
}

fn send_entries(peer) {
    let previous = this.next[peer];
    send(peer, #{
        type: "AppendEntries", term: this.disk.term, previous: previous,
        previous_term: this.term_at(previous), entries: this.disk.log.extract(previous, BATCH),
        commit: this.commit_index,
    });
}

fn term_at(index) {
    if index == 0 { 0 } else { this.disk.log[index - 1].term }
}

fn commit(index) {
    while this.commit_index < index {
        let request = this.disk.log[this.commit_index].request;
        this.commit_index += 1;
        deliver(this.commit_index, request);
        if request == () { continue; }
        if request.seq > (this.sessions[request.client]?.seq ?? 0) {
            let result = this.store.execute(request);
            this.sessions[request.client] = #{ seq: request.seq, result: result };
        }
        let session = this.sessions[request.client];
        if this.role == "leader" && session.seq == request.seq { reply(request, session.result); }
    }
}

/// At most one leader is elected in each term.
/// zh: 每个任期至多选出一个 Leader。
fn invariant_election_safety(nodes) {
    for node in nodes {
        if node.role != "leader" { continue; }
        let term = node.disk.term.to_string();
        let first = this[term] ?? node.id;
        if first != node.id { return `${name(first)} and ${name(node.id)} both lead term ${term}`; }
        this[term] = first;
    }
}

/// If two logs have an entry with the same index and term, they are identical up to that entry.
fn invariant_log_matching(nodes) {
    for a in 0..nodes.len() {
        // Only a log that has changed since the last call needs to be compared again.
        let length = nodes[a].disk.log?.len() ?? 0;
        if length == 0 { continue; }
        let last = [length, nodes[a].disk.log[-1].term];
        if this[name(a)] == last { continue; }
        this[name(a)] = last;
        for b in 0..nodes.len() {
            let limit = min(length, nodes[b].disk.log?.len() ?? 0);
            if a == b || limit == 0 { continue; }
            let index = nodes[a].disk.log.common_prefix(nodes[b].disk.log);
            if index < limit && nodes[a].disk.log[index].term == nodes[b].disk.log[index].term {
                return `${name(a)} and ${name(b)} differ at index ${index + 1}`;
            }
        }
    }
}
