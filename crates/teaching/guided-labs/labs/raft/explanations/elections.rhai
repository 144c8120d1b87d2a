/// When its election timer fires, a node becomes a candidate in a new term and requests votes.
/// zh: 选举定时器触发时，节点成为新任期的 Candidate 并请求投票。
fn invariant_election_start(nodes, event) {
    let i = event.node;
    let term = nodes[i].disk.term;
    let before = this[name(i)];
    this[name(i)] = term;
    if event.type == "start" {
        this.timeout = event.timers_changed.election?.get(0);
        if this.timeout == () {
            return #{
                en: `Lab convention: Node ${name(i)} did not set a timer named "election" in on_start.`,
                zh: `实验约定：${name(i)} 没有在 on_start 中设置名为 "election" 的定时器。`,
                node: i,
            };
        }
    }
    if event.type == "receive" { this.has_traffic = true; }
    if event.type != "timer" || event.name != "election" || nodes[i].role == "leader" { return; }
    let msg = event.messages_sent.get(0)?.msg;
    // A design that polls with a short timer, or that has heard from a leader, may keep waiting.
    let is_due = term > before || this.has_traffic == () && this.timeout >= 300 && event.time >= 600;
    if is_due && msg == () {
        return #{
            en: `The election timer of ${name(i)} fired, but on_timer did not send RequestVote.`,
            zh: `${name(i)} 的选举定时器触发了，但 on_timer 没有发送 RequestVote。`,
            node: i,
        };
    }
    if STEP == 1 && event.timers_changed.is_empty() {
        return #{
            en: `The election timer of ${name(i)} fired, but on_timer did not set it again. A timer fires only once.`,
            zh: `${name(i)} 的选举定时器触发了，但 on_timer 没有重新设置它。定时器只触发一次。`,
            node: i,
        };
    }
    if term == before && msg?.type == "RequestVote" && !is_pre_vote(msg) {
        return #{
            en: `Node ${name(i)} sent RequestVote after a timeout, but did not increment this.disk.term.`,
            zh: `${name(i)} 超时后发送了 RequestVote，却没有增加 this.disk.term。`,
            node: i,
        };
    }
    if term == before { return; }
    if nodes[i].role != "candidate" {
        return #{
            en: `Node ${name(i)} started an election in term ${term}, but did not set this.role to "candidate".`,
            zh: `${name(i)} 在任期 ${term} 发起了选举，却没有把 this.role 设为 "candidate"。`,
            node: i,
        };
    }
    if STEP < 4 && msg.type != "RequestVote" {
        return #{
            en: `Lab convention: Node ${name(i)} started an election with the message type "${msg.type}" instead of "RequestVote".`,
            zh: `实验约定：${name(i)} 发起选举时使用的消息类型是 "${msg.type}"，而不是 "RequestVote"。`,
            node: i,
        };
    }
    if msg.term != term {
        return #{
            en: `Node ${name(i)} is a candidate in term ${term}, but its ${msg.type} has the term ${msg.term.to_debug()}.`,
            zh: `${name(i)} 是任期 ${term} 的 Candidate，但它的 ${msg.type} 中任期为 ${msg.term.to_debug()}。`,
            node: i,
        };
    }
}
