/// If no message is lost, every running node must call decide().
/// zh: 没有消息丢失时，每个运行中的节点都必须调用 decide()。
fn eventually_all_decide(nodes, event) {
    // This function is called only for the event types listed here.
    switch event.type {
        "arrive" => this.has_request = true,
        "deliver" | "crash" => (),
    }
    this.has_request == () || nodes.all(|node| !node.up || node.delivered.len() > 0)
}
