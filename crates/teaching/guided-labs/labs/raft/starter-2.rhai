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
}

fn on_message(from, msg) {
    if msg.term > this.disk.term {
        this.disk.term = msg.term;
        // TODO: This node has not voted in the new term.
        // zh: TODO：本节点在新任期中还没有投票。
        this.role = "follower";
    }
    switch msg.type {
        "RequestVote" => this.on_request_vote(from, msg),
        "RequestVoteReply" => this.on_request_vote_reply(from, msg),
    }
}

fn start_election() {
    this.disk.term += 1;
    this.role = "candidate";
    // TODO: A candidate votes for itself.
    // zh: TODO：Candidate 给自己投票。
    broadcast(#{ type: "RequestVote", term: this.disk.term });
}

fn on_request_vote(from, msg) {
    // TODO: Decide whether to grant the vote, and send RequestVoteReply.
    // zh: TODO：决定是否投票，并发送 RequestVoteReply。
}

fn on_request_vote_reply(from, msg) {
    // TODO: Count the vote. With votes from a majority, become the leader.
    // zh: TODO：统计选票。得到多数派的选票后成为 Leader。
}
