const PROTOCOL = #{ api: 1, name: #{ en: "Reliable broadcast", zh: "可靠广播" } };

fn on_start() {
    // The requests that this node has received.
    // zh: 本节点已经收到的请求。
    this.seen = [];
    // TODO: Record which nodes are known to have each request.
    // zh: TODO：为每个请求记录已知持有它的节点。
}

// Runs when a client asks this node to broadcast a request.
// zh: 客户端要求本节点广播一个请求时调用。
fn on_request(request) {
    this.learn(request);
}

// Runs when a message from another node arrives.
// zh: 收到其他节点的消息时调用。
fn on_message(from, msg) {
    // TODO: Acknowledge every Data message, and record that `from` has the
    // request.
    // zh: TODO：确认每一条 Data 消息，并记下 from 已持有该请求。
    this.learn(msg.request);
}

fn learn(request) {
    if request in this.seen { return; }
    this.seen.push(request);
    broadcast(#{ type: "Data", request: request });
    // TODO: Start the retransmission timer.
    // zh: TODO：启动重传定时器。
    deliver(request);
}

fn on_timer(name) {
    // TODO: Send each request again to the nodes that may not have it.
    // zh: TODO：把每个请求重发给可能还没收到它的节点。
}
