const PROTOCOL = #{ api: 1, name: #{ en: "Reliable broadcast", zh: "可靠广播" } };

fn on_start() {
    // The requests that this node has received.
    // zh: 本节点已经收到的请求。
    this.seen = [];
}

// Runs when a client asks this node to broadcast a request.
// zh: 客户端要求本节点广播一个请求时调用。
fn on_request(request) {
    // TODO: If the request is new, deliver it and send it to the other nodes.
    // zh: TODO：如果是新请求，就交付它，并发给其他节点。
}

// Runs when a message from another node arrives.
// zh: 收到其他节点的消息时调用。
fn on_message(from, msg) {
    // TODO: If msg.request is new, deliver it.
    // zh: TODO：如果 msg.request 是新请求，就交付它。
}
