// Logical clocks (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System").
// The clocks tolerate crashes and all network faults. A restart would reset a node's clock.
// zh: 逻辑时钟（Lamport，"Time, Clocks, and the Ordering of Events in a Distributed System"）。
// zh: 它能容忍任何网络故障和宕机，但重启会使节点的时钟归零。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Lamport clocks", zh: "Lamport 时钟" },
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash"],
};

fn on_start() {
    this.clock = 0;
}

// Each client request makes the node send a timestamped message to a random peer.
// zh: 每收到一个客户端请求，节点就随机向另一个节点发送一条带时间戳的消息。
fn on_request(request) {
    this.clock += 1;
    if node_count() > 1 { send(pick(peers()), #{ type: "Message", clock: this.clock }); }
}

// A receive event must be later than both the send event and the node's previous event.
// zh: 接收事件必须晚于对应的发送事件，也必须晚于本节点的上一个事件。
fn on_message(from, msg) {
    this.clock = max(this.clock, msg.clock) + 1;
}

/// If one event happened before another, it has a lower timestamp.
/// zh: 如果一个事件先于另一个事件发生，它的时间戳就更小。
fn invariant_clock_condition(nodes, event) {
    if event.type != "send" && event.type != "receive" { return true; }
    // In an invariant, `this` persists across events. Here it stores each node's latest timestamp.
    // zh: 在不变式中，`this` 的内容会跨事件保留。这里记录的是每个节点最近的时间戳。
    let previous = this[name(event.node)] ?? 0;
    let clock = nodes[event.node].clock;
    this[name(event.node)] = clock;
    previous < clock && (event.type == "send" || event.msg.clock < clock)
}
