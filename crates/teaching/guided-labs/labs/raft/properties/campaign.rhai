/// A node must time out, become a candidate and send a RequestVote that reaches another node.
/// zh: 必须有节点超时并成为 Candidate，且它的 RequestVote 消息到达另一个节点。
fn eventually_election(nodes, event) {
    if event.type == "start" { this.is_done = this.is_done ?? false; }
    if event.type == "receive" && event.msg.type == "RequestVote" {
        let sender = nodes[event.from];
        if sender.role == "candidate" && sender.disk.term == event.msg.term { this.is_done = true; }
    }
    this.is_done == true
}

/// The nodes' election timeouts differ.
/// zh: 各节点的选举超时互不相同。
fn invariant_random_timeouts(nodes, event) {
    // A test may itself fire several timers at 10 ms.
    if event.type != "timer" || event.name != "election" || event.time == 10 { return; }
    // A timer that fires without an election may poll a deadline that does vary.
    if event.messages_sent.is_empty() { return; }
    this.times = (this.times ?? []) + [event.time];
    if this.times.len() == 5 && this.times[0] == event.time {
        return #{
            en: "Five nodes timed out at the same moment, so they would split the vote. Choose each timeout at random.",
            zh: "五个节点同时超时，选票会被瓜分。请随机选取每次的超时时间。",
        };
    }
}
