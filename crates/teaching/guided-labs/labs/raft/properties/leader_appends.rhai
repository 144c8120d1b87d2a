/// Only a term's leader sends AppendEntries in that term.
/// zh: 只有某任期的 Leader 才在该任期发送 AppendEntries。
fn invariant_only_leader_appends(nodes, event) {
    if event.type != "receive" && event.type != "timer" { return; }
    let node = nodes[event.node];
    if !node.up { return; }
    if node.role == "leader" { this[`${node.disk.term}`] = node.id; }
    if event.type != "receive" || event.msg.type != "AppendEntries" { return; }
    if event.msg.term == () || this[`${event.msg.term}`] == event.from { return; }
    let sender = name(event.from);
    #{
        en: `Node ${sender} sent AppendEntries in term ${event.msg.term}, but is not the leader of that term.`,
        zh: `${sender} 在任期 ${event.msg.term} 发送了 AppendEntries，但它不是该任期的 Leader。`,
    }
}
