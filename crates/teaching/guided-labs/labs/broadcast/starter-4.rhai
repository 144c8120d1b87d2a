const PROTOCOL = #{ api: 1, name: #{ en: "Reliable broadcast", zh: "可靠广播" } };

fn on_start() {
    // The requests that this node has received.
    // zh: 本节点已经收到的请求。
    this.seen = [];
    // Maps each request ID to the nodes that are known to have the request.
    // zh: 对每个请求 ID，记录已知持有该请求的节点。
    this.holders = #{};
}

// Runs when a client asks this node to broadcast a request.
// zh: 客户端要求本节点广播一个请求时调用。
fn on_request(request) {
    this.learn(request);
}

// Runs when a message from another node arrives.
// zh: 收到其他节点的消息时调用。
fn on_message(from, msg) {
    if msg.type == "Data" {
        send(from, #{ type: "Ack", request: msg.request });
    }
    this.learn(msg.request);
    this.add_holder(msg.request, from);
}

fn learn(request) {
    if request in this.seen { return; }
    this.seen.push(request);
    this.holders[request.id] = [me()];
    broadcast(#{ type: "Data", request: request });
    set_timer("retransmit", 200);
    // TODO: It is too early to deliver the request here.
    // zh: TODO：在这里交付为时过早。
    deliver(request);
}

fn add_holder(request, node) {
    if node in this.holders[request.id] { return; }
    this.holders[request.id].push(node);
    // TODO: Deliver the request when a majority of the nodes has it.
    // zh: TODO：当多数派节点持有该请求时交付它。
}

fn on_timer(name) {
    for request in this.seen {
        for peer in peers() {
            if peer in this.holders[request.id] { continue; }
            send(peer, #{ type: "Data", request: request });
            set_timer("retransmit", 200);
        }
    }
}
