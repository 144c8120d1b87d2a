/// A node that receives a request and stays up must decide, even if the client gives up.
/// zh: 节点收到请求后只要不宕机，就必须得出决定，即使客户端已经放弃。
fn eventually_termination(nodes, event) {
    // This function is called only for the event types listed here.
    switch event.type {
        "arrive" => this[name(event.node)] = true,
        "crash" => this[name(event.node)] = false,
        "deliver" => (),
    }
    for node in nodes {
        if this[name(node.id)] == true && node.delivered.is_empty() { return false; }
    }
    true
}
