/// A node votes for at most one candidate per term.
/// zh: 每个节点在一个任期内至多给一个 Candidate 投票。
fn invariant_single_vote(nodes, event) {
    if event.type != "send" || event.msg.type != "RequestVote" && event.msg.type != "RequestVoteReply" { return; }
    let msg = event.msg;
    let who = name(event.node);
    let candidate = who;
    if msg.type == "RequestVoteReply" {
        if type_of(msg.granted) != "bool" {
            return #{
                en: `Lab convention: Node ${who} sent RequestVoteReply without a granted field that is true or false.`,
                zh: `实验约定：${who} 发送的 RequestVoteReply 缺少取值为 true 或 false 的 granted 字段。`,
            };
        }
        if !msg.granted { return; }
        candidate = name(event.to);
        if this[`${candidate} ${msg.term}`] != candidate {
            return #{
                en: `Node ${who} voted for ${candidate} in term ${msg.term}, but ${candidate} was not a candidate in that term.`,
                zh: `${who} 在任期 ${msg.term} 投票给了 ${candidate}，但 ${candidate} 并不是该任期的 Candidate。`,
            };
        }
    } else if nodes[event.node].up && msg.term > nodes[event.node].disk.term {
        return #{
            en: `Lab convention: Node ${who} must store term ${msg.term} before it sends RequestVote for that term. For a pre-vote, use a different message type.`,
            zh: `实验约定：${who} 必须先保存任期 ${msg.term}，再发送该任期的 RequestVote。预投票请使用其他消息类型。`,
        };
    }
    let key = `${who} ${msg.term}`;
    if (this[key] ?? candidate) != candidate {
        return #{
            en: `Node ${who} voted for both ${this[key]} and ${candidate} in term ${msg.term}.`,
            zh: `${who} 在任期 ${msg.term} 既投票给了 ${this[key]}，又投票给了 ${candidate}。`,
        };
    }
    this[key] = candidate;
}

/// A node becomes leader only with the votes of a majority in its current term.
/// zh: 节点只有在当前任期得到多数派的选票，才能成为 Leader。
fn invariant_vote_quorum(nodes, event) {
    if event.type != "receive" && event.type != "timer" && event.type != "start" { return; }
    if event.msg?.type == "RequestVoteReply" && event.msg.granted == true {
        let key = `${event.node} ${event.msg.term}`;
        let voters = this[key] ?? [event.node];
        if event.from !in voters { this[key] = voters + [event.from]; }
    }
    if nodes[event.node].role != "leader" { return; }
    let node = nodes[event.node];
    let term = node.disk.term;
    let count = (this[`${node.id} ${term}`] ?? [node.id]).len();
    if count < majority() {
        return #{
            en: `Node ${name(node.id)} is the leader of term ${term}, but only ${count} of ${node_count()} nodes gave it their vote in that term. The tests count its own vote and each granted RequestVoteReply.`,
            zh: `${name(node.id)} 成为了任期 ${term} 的 Leader，但 ${node_count()} 个节点中只有 ${count} 个在该任期投票给它。测试统计的是它自己的一票和表示同意的 RequestVoteReply。`,
        };
    }
}
