const PROTOCOL = #{ api: 1, name: "Raft" };

fn on_start() {
    // this.disk survives a crash, so initialize its fields only if they are
    // missing.
    // zh: this.disk 在宕机后仍然保留，因此只在字段不存在时才初始化。
    this.disk.term = this.disk.term ?? 0;
    this.disk.log = this.disk.log ?? [];
    this.role = "follower";
    this.leader = ();
    reset_election_timer();
}

fn reset_election_timer() {
    set_timer("election", 300, 600);
}

fn on_timer(name) {
    if name == "election" {
        // A leader keeps this timer running, because it needs the timer after
        // it steps down.
        // zh: Leader 也不停止该定时器，因为退为 Follower 后还要用到。
        reset_election_timer();
        if this.role != "leader" { this.start_election(); }
    }
    if name == "heartbeat" && this.role == "leader" { this.send_heartbeats(); }
}

fn on_message(from, msg) {
    if msg.term > this.disk.term {
        this.disk.term = msg.term;
        this.disk.voted_for = ();
        this.role = "follower";
        this.leader = ();
    }
    switch msg.type {
        "RequestVote" => this.on_request_vote(from, msg),
        "RequestVoteReply" => this.on_request_vote_reply(from, msg),
        "AppendEntries" => this.on_append_entries(from, msg),
        "AppendEntriesReply" => this.on_append_entries_reply(from, msg),
    }
}

fn start_election() {
    this.disk.term += 1;
    this.role = "candidate";
    this.leader = ();
    this.disk.voted_for = me();
    this.votes = [me()];
    broadcast(#{ type: "RequestVote", term: this.disk.term });
}

fn on_request_vote(from, msg) {
    let can_vote = this.disk.voted_for == () || this.disk.voted_for == from;
    let granted = msg.term == this.disk.term && can_vote;
    if granted {
        this.disk.voted_for = from;
        reset_election_timer();
    }
    send(from, #{ type: "RequestVoteReply", term: this.disk.term, granted: granted });
}

fn on_request_vote_reply(from, msg) {
    if this.role != "candidate" || msg.term != this.disk.term { return; }
    if !msg.granted || from in this.votes { return; }
    this.votes.push(from);
    if this.votes.len() >= majority() { this.become_leader(); }
}

fn become_leader() {
    this.role = "leader";
    this.leader = me();
    // TODO: Initialize next_index and match_index for every node.
    // zh: TODO：为每个节点初始化 next_index 和 match_index。
    this.send_heartbeats();
}

// Log indexes start at 1. Index 0 stands for the empty log, and has term 0.
// zh: 日志索引从 1 开始。索引 0 表示空日志，其任期为 0。
fn term_at(index) {
    if index == 0 { 0 } else { this.disk.log[index - 1].term }
}

fn on_request(request) {
    // TODO: A leader appends the request to its log and replicates it. Other
    // nodes redirect.
    // zh: TODO：Leader 把请求追加到日志并复制；其他节点重定向。
}

fn send_heartbeats() {
    for peer in peers() { this.send_entries(peer); }
    set_timer("heartbeat", 100);
}

fn send_entries(peer) {
    // TODO: Add prev_log_index, prev_log_term and entries.
    // zh: TODO：加上 prev_log_index、prev_log_term 和 entries。
    send(peer, #{ type: "AppendEntries", term: this.disk.term });
}

fn on_append_entries(from, msg) {
    let response = #{ type: "AppendEntriesReply", term: this.disk.term, success: false };
    if msg.term == this.disk.term {
        this.role = "follower";
        this.leader = from;
        reset_election_timer();
        // TODO: Check the previous entry, append the new ones, and report
        // match_index.
        // zh: TODO：检查前一个条目，追加新条目，并返回 match_index。
        response.success = true;
    }
    send(from, response);
}

fn on_append_entries_reply(from, msg) {
    // TODO: On success, record the follower's progress. On failure, back up
    // and retry.
    // zh: TODO：成功时记录 Follower 的进度；失败时回退并重试。
}
