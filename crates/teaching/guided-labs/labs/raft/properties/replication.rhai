/// A leader appends each write to its log.
/// zh: Leader 把每个写请求追加到自己的日志。
fn invariant_requests_appended(nodes, event) {
    if event.type != "arrive" || nodes[event.node].role != "leader" { return; }
    let request = event.request;
    if request.op == "get" { return; }
    if nodes[event.node].disk.log.some(|entry| entry.request == request) { return; }
    #{
        en: `Lab convention: The leader ${name(event.node)} received request ${request.id}, but no entry in its log has that request.`,
        zh: `实验约定：Leader ${name(event.node)} 收到了请求 ${request.id}，但它的日志中没有包含该请求的条目。`,
    }
}

/// Every running node must store all entries of the leader's log.
/// zh: 所有运行中的节点必须保存 Leader 日志中的全部条目。
fn eventually_replication(nodes) {
    let leader = nodes.find(|node| node.role == "leader");
    if leader == () { return false; }
    let log = leader.disk.log;
    for node in nodes {
        if node.up && matching_entries(node.disk.log, log) < log.len() { return false; }
    }
    true
}
