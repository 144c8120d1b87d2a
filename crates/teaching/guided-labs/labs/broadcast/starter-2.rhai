const PROTOCOL = #{ api: 1, name: #{ en: "Reliable broadcast", zh: "可靠广播" } };

fn on_start() {
    // The requests that this node has received.
    // zh: 本节点已经收到的请求。
    this.seen = [];
}

// Runs when a client asks this node to broadcast a request.
// zh: 客户端要求本节点广播一个请求时调用。
fn on_request(request) {
    if request in this.seen { return; }
    this.seen.push(request);
    broadcast(#{ type: "Data", request: request });
    deliver(request);
}

// Runs when a message from another node arrives.
// zh: 收到其他节点的消息时调用。
fn on_message(from, msg) {
    if msg.request in this.seen { return; }
    this.seen.push(msg.request);
    // TODO: Relay the request, in case its sender has crashed.
    // zh: TODO：转发该请求，因为发送方可能已经宕机。
    deliver(msg.request);
}
