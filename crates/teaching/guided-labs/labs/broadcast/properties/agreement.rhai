/// If a running node has delivered a request, every running node must deliver it.
/// zh: 如果某个运行中的节点交付了一个请求，所有运行中的节点都必须交付它。
fn eventually_agreement(nodes) {
    for node in nodes {
        if !node.up { continue; }
        for request in node.delivered {
            if !is_delivered_by_all(nodes, request) { return false; }
        }
    }
    true
}
