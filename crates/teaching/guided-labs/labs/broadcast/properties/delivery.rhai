/// A node delivers only client requests, and delivers each request at most once.
/// zh: 节点只交付客户端的请求，且每个请求至多交付一次。
fn invariant_integrity(nodes, event) {
    if event.type != "deliver" { return; }
    let who = name(event.node);
    if event.value !in requests() {
        return #{
            en: `Node ${who} delivered something other than a request. Pass the request itself to deliver().`,
            zh: `${who} 交付的不是请求。请把请求本身传给 deliver()。`,
        };
    }
    let key = `${who} ${event.value.id}`;
    if key in this {
        return #{
            en: `Node ${who} delivered request ${event.value.id} twice.`,
            zh: `${who} 把请求 ${event.value.id} 交付了两次。`,
        };
    }
    this[key] = true;
}

/// If a node receives a request from a client and stays up, every running node must deliver it.
/// zh: 如果节点收到客户端的请求后没有宕机，所有运行中的节点都必须交付该请求。
fn eventually_validity(nodes, event) {
    this.arrivals = this.arrivals ?? [];
    // This function is called only for the event types listed here.
    switch event.type {
        "arrive" => this.arrivals.push(event),
        "deliver" | "crash" => (),
    }
    for arrival in this.arrivals {
        if nodes[arrival.node].up && !is_delivered_by_all(nodes, arrival.request) { return false; }
    }
    true
}

fn is_delivered_by_all(nodes, request) {
    for node in nodes {
        if node.up && request !in node.delivered { return false; }
    }
    true
}
