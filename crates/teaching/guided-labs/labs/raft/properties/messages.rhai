/// A node adopts a higher term from any message, and replies to candidates and old leaders with its own term.
/// zh: 节点从任何消息中得知更大的任期后都会更新任期，并用自己的任期响应 Candidate 和旧 Leader。
fn invariant_term_rules(nodes, event) {
    // The most frequent event needs no check.
    if event.msg?.type == "AppendEntriesReply" && nodes[event.node].role == "leader" && event.msg.term == this[name(event.node)].term { return; }
    let i = event.node;
    let who = name(i);
    let role = nodes[i].role;
    let term = nodes[i].disk.term;
    if event.type == "start" { this[who] = #{ voted: term, contact: if event.time > 0 { event.time } }; }
    let before = this[who];
    // If the code does not use this.leader, infer it from the term's AppendEntries.
    let leader = nodes[i].leader;
    if leader != () {
        this.has_leader_field = true;
    } else if this.has_leader_field != true && term == before.term {
        leader = before.leader;
    }
    this[who] += #{ role: role, term: term, leader: leader };
    if role == "candidate" { this[who].voted = term; }
    if before.role == "leader" { this[who].contact = event.time; }
    if event.type == "timer" { this[who].heard = (); }
    if event.type != "receive" { return; }
    let kind = event.msg.type;
    if kind == "AppendEntries" && event.msg.term == term {
        this[who] += #{ contact: event.time, heard: event.from };
        if this.has_leader_field != true { this[who].leader = event.from; }
    }
    if event.msg.term == before.term && kind != "RequestVote" || !is_lab_message(event.msg) { return; }
    let response = ();
    for sent in event.messages_sent {
        if event.from in sent.to { response = response ?? sent.msg; }
    }
    let sender = name(event.from);
    let must_vote = false;
    if kind == "RequestVote" {
        // With leases or leader stickiness, a node ignores candidates for a while after it has
        // started or heard from a leader. Allow that, until a prompt vote rules out such a design.
        let silence = event.time - (before.contact ?? -1000);
        if response?.granted == true {
            this[who].voted = term;
            if event.time < 100 { this.votes_after_start = true; }
            if silence < 100 && term > before.term && before.heard != () && before.heard != event.from && before.heard == before.leader {
                this.has_no_lease = true;
            }
        }
        must_vote = this.has_no_lease == true
            || this.votes_after_start == true && silence > 700 && before.leader == () && before.role != "leader";
        if !must_vote && term == before.term { return; }
    }
    if event.msg.term > before.term && (term < event.msg.term || term == event.msg.term && role != "follower") {
        return #{
            en: `Node ${who} received ${kind} with the higher term ${event.msg.term}, but is now a ${role} in term ${term}.`,
            zh: `${who} 收到了任期更大（${event.msg.term}）的 ${kind}，现在却是任期 ${term} 的 ${role}。`,
            node: i,
        };
    }
    let is_old = event.msg.term < before.term;
    if is_old && role == "follower" && before.role != role {
        return #{
            en: `Node ${who} was a ${before.role} in term ${term}, but stepped down for ${kind} from the earlier term ${event.msg.term}.`,
            zh: `${who} 本是任期 ${term} 的 ${before.role}，却因为之前任期（${event.msg.term}）的 ${kind} 退为 Follower。`,
            node: i,
        };
    }
    if kind != "RequestVote" && (kind != "AppendEntries" || !is_old) { return; }
    if response == () {
        return #{
            en: `Lab convention: Node ${who} did not reply to ${kind} from ${sender}. Always reply, so that the sender learns the result and the current term.`,
            zh: `实验约定：${who} 没有响应 ${sender} 的 ${kind}。请始终响应，让发送方得知结果和当前任期。`,
            node: i,
        };
    }
    if response.term != term && role == before.role {
        return #{
            en: `Node ${who} is in term ${term}, but its reply to ${kind} from ${sender} has the term ${response.term.to_debug()}. A reply carries the term of the node that sends it.`,
            zh: `${who} 处于任期 ${term}，但它对 ${sender} 的 ${kind} 的响应中任期为 ${response.term.to_debug()}。响应应携带响应方自己的任期。`,
            node: i,
        };
    }
    if is_old && response.success == true {
        return #{
            en: `Node ${who} is in term ${term}, but accepted AppendEntries from the earlier term ${event.msg.term}.`,
            zh: `${who} 处于任期 ${term}，却接受了之前任期（${event.msg.term}）的 AppendEntries。`,
            node: i,
        };
    }
    if must_vote && !is_old && response.granted == false && before.voted != term && leader == ()
        && nodes[event.from].role == "candidate" && nodes[event.from].disk.term == term
        && log_rank(nodes[event.from].disk.log ?? []) >= log_rank(nodes[i].disk.log ?? []) {
        return #{
            en: `Node ${who} denied its vote to ${sender}, although it has not voted in term ${term} and the log of ${sender} is not older than its own.`,
            zh: `${who} 在任期 ${term} 还没有投过票，${sender} 的日志也不比它的旧，它却拒绝投票。`,
            node: i,
        };
    }
}
