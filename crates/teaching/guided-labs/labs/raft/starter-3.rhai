const PROTOCOL = #{ api: 1, name: "Raft" };

fn on_start() {
    // this.disk survives a crash, so initialize its fields only if they are
    // missing.
    // zh: this.disk 在宕机后仍然保留，因此只在字段不存在时才初始化。
    this.disk.term = this.disk.term ?? 0;
    this.role = "follower";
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
    // TODO: When a leader's heartbeat timer expires, send heartbeats.
    // zh: TODO：Leader 的心跳定时器到期时发送心跳。
}

fn on_message(from, msg) {
    if msg.term > this.disk.term {
        this.disk.term = msg.term;
        this.disk.voted_for = ();
        this.role = "follower";
        // TODO: The leader of the new term is not known yet.
        // zh: TODO：新任期的 Leader 还未知。
    }
    switch msg.type {
        "RequestVote" => this.on_request_vote(from, msg),
        "RequestVoteReply" => this.on_request_vote_reply(from, msg),
        "AppendEntries" => this.on_append_entries(from, msg),
    }
}

fn start_election() {
    this.disk.term += 1;
    this.role = "candidate";
    // TODO: The leader of the new term is not known yet.
    // zh: TODO：新任期的 Leader 还未知。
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
    // TODO: Set this.leader, and send the first heartbeats.
    // zh: TODO：设置 this.leader，并发送第一轮心跳。
}

fn on_append_entries(from, msg) {
    // TODO: Reject a message from an earlier term. Otherwise, follow its
    // sender.
    // zh: TODO：拒绝更早任期的消息；否则把发送方视为 Leader。
}
