/// An election timeout starts a new term, and a node that sees a higher term becomes a follower.
/// zh: 选举超时会开启新任期；收到任期更大的消息后，节点成为 Follower。
fn invariant_term_changes(nodes, event) {
    let node = nodes[event.node];
    if !node.up { return; }
    let who = name(node.id);
    let before = this[who] ?? 0;
    let term = node.disk.term;
    this[who] = term;
    if event.type == "start" { return; }
    // With pre-vote, a timeout only polls the peers. The election starts with RequestVote.
    if event.type == "timer" && event.name == "election" && node.role == "candidate" && term == before {
        this[`expired ${who}`] = term;
    }
    if event.type == "send" && event.msg.type == "RequestVote" && this[`expired ${who}`] == term {
        return #{
            en: `Lab convention: Node ${who} must increment its term before it sends RequestVote. For a pre-vote, use a different message type.`,
            zh: `实验约定：${who} 必须先增加任期，再发送 RequestVote。预投票请使用其他消息类型。`,
        };
    }
    if event.type != "receive" { return; }
    let msg = event.msg;
    if msg.type !in ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"] { return; }
    if type_of(msg.term) != "i64" {
        return #{
            en: `Lab convention: Node ${name(event.from)} sent ${msg.type} without an integer term field.`,
            zh: `实验约定：${name(event.from)} 发送的 ${msg.type} 缺少整数类型的 term 字段。`,
        };
    }
    if msg.term > before && (term != msg.term || node.role != "follower") {
        return #{
            en: `Node ${who} received ${msg.type} with the higher term ${msg.term}, but is now a ${node.role} in term ${term}.`,
            zh: `${who} 收到了任期更大（${msg.term}）的 ${msg.type}，现在却是任期 ${term} 的 ${node.role}。`,
        };
    }
}
