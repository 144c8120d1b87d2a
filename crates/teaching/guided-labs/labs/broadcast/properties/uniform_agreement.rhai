/// If any node has delivered a request, even one that then crashed, every running node must deliver it.
/// zh: 只要有节点交付了一个请求（即使它随后宕机），所有运行中的节点都必须交付该请求。
fn eventually_uniform_agreement(nodes) {
    for node in nodes {
        for request in node.delivered {
            if !is_delivered_by_all(nodes, request) { return false; }
        }
    }
    true
}
