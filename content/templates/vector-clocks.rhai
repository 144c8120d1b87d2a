// Vector clocks (Mattern, "Virtual Time and Global States of Distributed Systems").
// The clocks tolerate crashes and all network faults. A restart would reset a node's clock.
// zh: 向量时钟（Mattern，"Virtual Time and Global States of Distributed Systems"）。
// zh: 它能容忍任何网络故障和宕机，但重启会使节点的时钟归零。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Vector clocks", zh: "向量时钟" },
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash"],
};

fn on_start() {
    // Entry i counts the events of node i in this node's causal history.
    // zh: 第 i 个分量表示本节点的因果历史中包含节点 i 的多少个事件。
    this.clock = filled(node_count(), 0);
}

// Each client request makes the node send a timestamped message to a random peer.
// zh: 每收到一个客户端请求，节点就随机向另一个节点发送一条带时间戳的消息。
fn on_request(request) {
    this.clock[me()] += 1;
    if node_count() > 1 { send(pick(peers()), #{ type: "Message", clock: this.clock }); }
}

fn on_message(from, msg) {
    for i in 0..node_count() {
        this.clock[i] = max(this.clock[i], msg.clock[i]);
    }
    this.clock[me()] += 1;
}

// Two different events are concurrent if neither happened before the other.
// zh: 如果两个不同的事件之间没有先于关系，它们就是并发的。
fn happened_before(a, b) {
    a != b && a.all(|count, i| count <= b[i])
}

/// If one event happened before another, it has a lower vector timestamp.
/// zh: 如果一个事件先于另一个事件发生，它的向量时间戳就更小。
fn invariant_clock_condition(nodes, event) {
    if event.type != "send" && event.type != "receive" { return true; }
    // In an invariant, `this` persists across events. Here it stores each node's latest timestamp.
    // zh: 在不变式中，`this` 的内容会跨事件保留。这里记录的是每个节点最近的时间戳。
    let previous = this[name(event.node)] ?? filled(node_count(), 0);
    let clock = nodes[event.node].clock;
    this[name(event.node)] = clock;
    happened_before(previous, clock)
        && (event.type == "send" || happened_before(event.msg.clock, clock))
}

/// No clock counts an event that has not happened.
/// zh: 任何时钟都不会计入尚未发生的事件。
fn invariant_no_future_events(nodes) {
    for owner in nodes.filter(|node| node.up) {
        let i = owner.id;
        if nodes.some(|node| node.up && node.clock[i] > owner.clock[i]) { return false; }
    }
    true
}
