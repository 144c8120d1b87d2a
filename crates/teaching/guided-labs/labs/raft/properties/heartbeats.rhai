/// Only a term's leader sends AppendEntries in that term, and the receivers become its followers.
/// zh: 只有某任期的 Leader 才在该任期发送 AppendEntries，接收方都成为它的 Follower。
fn invariant_heartbeats(nodes, event) {
    if event.type != "receive" && event.type != "timer" { return; }
    let node = nodes[event.node];
    if !node.up { return; }
    let who = name(node.id);
    let term = node.disk.term;
    if node.role == "leader" { this[`${term}`] = node.id; }
    if event.type == "receive" && event.msg.type == "AppendEntries" {
        let sender = name(event.from);
        if this[`${event.msg.term}`] != event.from {
            return #{
                en: `Node ${sender} sent AppendEntries in term ${event.msg.term}, but is not the leader of that term.`,
                zh: `${sender} 在任期 ${event.msg.term} 发送了 AppendEntries，但它不是该任期的 Leader。`,
            };
        }
        if event.msg.term == term && node.role != "follower" {
            return #{
                en: `Node ${who} received AppendEntries from ${sender}, the leader of its term, but is still a ${node.role}.`,
                zh: `${who} 收到了本任期 Leader ${sender} 的 AppendEntries，却仍是 ${node.role}。`,
            };
        }
        if event.msg.term == term && node.leader != event.from {
            return #{
                en: `Lab convention: Node ${who} received AppendEntries from ${sender}, the leader of its term, but did not set this.leader to ${sender}.`,
                zh: `实验约定：${who} 收到了本任期 Leader ${sender} 的 AppendEntries，却没有把 this.leader 设为 ${sender}。`,
            };
        }
    }
    if node.leader != () && node.leader != this[`${term}`] {
        return #{
            en: `Lab convention: Node ${who} is in term ${term}, but its this.leader is not the leader of that term.`,
            zh: `实验约定：${who} 处于任期 ${term}，但它的 this.leader 不是该任期的 Leader。`,
        };
    }
}

/// Every running node must follow the same leader in the same term.
/// zh: 所有运行中的节点必须处于同一任期，并认可同一个 Leader。
fn eventually_common_leader(nodes) {
    has_common_leader(nodes)
}
