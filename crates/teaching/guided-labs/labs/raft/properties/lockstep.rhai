/// Every restart of the election timer chooses a random timeout.
/// zh: 每次重置选举定时器都随机选取超时时间。
fn invariant_random_restarts(nodes, event) {
    // The test itself fires the earlier timers. A short timer is a periodic tick, not a timeout.
    if event.type != "timer" || event.name != "election" || event.time < 100 { return; }
    if event.messages_sent.is_empty() || (event.timers_changed.election?.get(0) ?? 0) < 150 { return; }
    this.count = if this.time == event.time { this.count + 1 } else { 1 };
    this.time = event.time;
    if this.count == 5 {
        return #{
            en: "Five nodes timed out at the same moment, so they would split the vote. Choose a random timeout wherever you set the election timer.",
            zh: "五个节点同时超时，选票会被瓜分。每一处设置选举定时器的地方都要随机选取超时时间。",
        };
    }
}

/// A node chooses a new random timeout for each election.
/// zh: 节点为每次选举重新随机选取超时时间。
fn invariant_varying_timeouts(nodes, event) {
    if event.type !in ["start", "timer", "receive"] || this.varies == true { return; }
    let who = name(event.node);
    let before = this[who];
    let timeout = event.timers_changed.election ?? before?.timeout;
    this[who] = #{ timeout: timeout, term: nodes[event.node].disk.term };
    if before?.timeout == () { return; }
    // A timer that is short, or fires without an election, may poll a deadline that does vary.
    let is_timeout = event.name == "election" && nodes[event.node].role != "leader";
    this.varies = timeout != before.timeout || timeout[0] != timeout[1] || timeout[0] < 150
        || is_timeout && event.messages_sent.is_empty();
    if this.varies || !is_timeout || this[who].term == before.term { return; }
    // One node can draw the same timeout twice, so wait for more elections than there are nodes.
    this.repeats = (this.repeats ?? 0) + 1;
    if this.repeats == node_count() + 3 {
        return #{
            en: `The election timeout of ${who} is always ${timeout[0]} ms, so two nodes with the same timeout would split every vote. Choose a new random timeout each time.`,
            zh: `${who} 的选举超时始终是 ${timeout[0]} 毫秒，两个超时相同的节点每次都会瓜分选票。请每次都重新随机选取超时时间。`,
            node: event.node,
        };
    }
}
