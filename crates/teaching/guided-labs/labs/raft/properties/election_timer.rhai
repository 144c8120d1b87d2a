/// A node keeps its timers running. It restarts its election timer when it grants a vote or hears from the current leader, but not for a denied vote, an old leader or a client.
/// zh: 节点的定时器保持运行。它在同意投票或收到当前 Leader 的消息时重置选举定时器；拒绝投票、收到旧 Leader 或客户端的消息时不重置。
fn invariant_timer_rules(nodes, event) {
    // The most frequent event needs no check.
    if event.msg?.type == "AppendEntriesReply" && nodes[event.node].role == "leader" && event.timers_changed.is_empty() { return; }
    let i = event.node;
    let role = nodes[i].role;
    let term = nodes[i].disk.term;
    let who = name(i);
    if event.type == "start" { this[who] = #{ timers: #{} }; }
    let before = this[who];
    let is_restarted = event.timers_changed.election != ();
    let is_same = role == before.role && term == before.term;
    if !is_same { this[who] += #{ role: role, term: term }; }
    if is_restarted { this[who].missed = (); }
    if event.type == "timer" { this[who].timers.remove(event.name); }
    this[who].timers += event.timers_changed;
    if role == "leader" {
        // Any other timer, or a short election timer, may drive the heartbeats.
        this.has_heartbeats = this.has_heartbeats == true || !event.messages_sent.is_empty() && !is_same;
        if STEP < 3 || !this.has_heartbeats || this[who].timers.heartbeat != () { return; }
        let timers = this[who].timers;
        if timers.remove("election")?.get(1) < 300 || timers.values().some(|timer| timer != ()) { return; }
        return #{
            en: `Node ${who} is the leader, but its heartbeat timer is not running.`,
            zh: `${who} 是 Leader，但它的心跳定时器没有运行。`,
            node: i,
        };
    }
    if this[who].timers.election == () && this[who].timers.values().all(|timer| timer == ()) {
        return #{
            en: `Node ${who} is a ${role}, but its election timer is not running. A timer fires only once after each call of set_timer.`,
            zh: `${who} 是 ${role}，但它的选举定时器没有运行。每调用一次 set_timer，定时器只触发一次。`,
            node: i,
        };
    }
    if event.name == "election" && before.role != "leader" {
        if term == before.term && !event.messages_sent.is_empty() { this.has_pre_vote = true; }
        if before.missed != () && !event.messages_sent.is_empty() && event.time - before.missed.time < 100 {
            return missed_restart(i, before.missed);
        }
    }
    let is_due = false;
    let wrong = ();
    if event.type == "arrive" {
        wrong = ["received a client request", "收到客户端请求"];
    } else if event.type != "receive" {
        return;
    } else if event.msg.type == "AppendEntries" {
        is_due = event.msg.term == term;
        if is_due && is_same && is_restarted && before.heard == term { this.is_eager = true; }
        if is_due { this[who].heard = term; }
        if event.msg.term < term { wrong = ["received AppendEntries from an earlier term", "收到之前任期的 AppendEntries "]; }
    } else if event.msg.type == "RequestVote" && is_lab_message(event.msg) {
        let granted = event.messages_sent.get(0)?.msg?.granted;
        is_due = granted == true && before.voted != term;
        if is_due { this[who].voted = term; }
        // With pre-vote, a node that cannot win does not keep raising the term.
        if granted == false && (is_same || this.has_pre_vote != true) {
            wrong = [`denied its vote to ${name(event.from)}`, `拒绝给 ${name(event.from)} 投票`];
        }
    }
    // A node may restart its timer when it steps down.
    if wrong != () && is_restarted && role == before.role {
        return #{
            en: `Node ${who} restarted its election timer when it ${wrong[0]}. Such messages can keep the only node that could win from ever starting an election.`,
            zh: `${who} 在${wrong[1]}时重置了选举定时器。这类消息可能让唯一能当选的节点始终无法发起选举。`,
            node: i,
        };
    }
    if is_due && !is_restarted {
        // A design may note the time instead, and compare it when the timer fires. Unless heartbeats
        // are known to restart the timer, wait for that moment.
        this[who].missed = #{ time: event.time, from: name(event.from), is_vote: event.msg.type == "RequestVote" };
        if this.is_eager == true { return missed_restart(i, this[who].missed); }
    }
}

fn missed_restart(i, missed) {
    if missed.is_vote {
        #{
            en: `Node ${name(i)} granted its vote to ${missed.from} at ${missed.time} ms, but did not restart its election timer. It can time out before the winner's first heartbeat.`,
            zh: `${name(i)} 在 ${missed.time} 毫秒时投票给了 ${missed.from}，却没有重置选举定时器，可能在当选者的第一次心跳到达前就超时。`,
            node: i,
        }
    } else {
        #{
            en: `Node ${name(i)} received AppendEntries from the current leader ${missed.from} at ${missed.time} ms, but did not restart its election timer. Restart it whether or not the logs match.`,
            zh: `${name(i)} 在 ${missed.time} 毫秒时收到了当前 Leader ${missed.from} 的 AppendEntries，却没有重置选举定时器。无论日志是否匹配，都要重置。`,
            node: i,
        }
    }
}

// True if the rules of the lab apply to a message.
fn is_lab_message(msg) {
    type_of(msg.term) == "i64" && switch msg.type {
        "AppendEntries" | "AppendEntriesReply" => true,
        "RequestVote" | "RequestVoteReply" => !is_pre_vote(msg),
        _ => false,
    }
}
