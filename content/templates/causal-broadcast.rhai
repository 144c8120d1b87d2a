// Causal broadcast with vector clocks (Birman, Schiper and Stephenson, "Lightweight Causal and
// Atomic Group Multicast"). It tolerates delayed and reordered messages. It assumes that every
// message arrives exactly once, which reliable broadcast can provide.
// zh: 基于向量时钟的因果广播（Birman、Schiper 和 Stephenson，"Lightweight Causal and Atomic
// zh: Group Multicast"）。它能容忍消息延迟和乱序，但假设每条消息恰好到达一次，
// zh: 这一点可以由可靠广播来保证。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Causal broadcast", zh: "因果广播" },
    clients: 3,
    faults: ["delay", "pause"],
    checks: ["integrity", "convergence"],
    deadline: 2000,
};

fn on_start() {
    this.role = "idle";
    // Entry i counts the messages from node i that this node has delivered.
    // zh: 第 i 个分量是本节点已交付的、来自节点 i 的消息数。
    this.clock = filled(node_count(), 0);
    // The hold-back queue contains messages that are waiting for their causal predecessors.
    // Its keys are the sender and the sequence number, as in "A3".
    // zh: 暂存队列，其中的消息正在等待各自的因果前驱。键由发送方和序号组成，如 "A3"。
    this.queue = #{};
}

fn on_request(request) {
    this.clock[me()] += 1;
    deliver(request);
    broadcast(#{ type: "Data", clock: this.clock, sender: me(), message: request });
}

fn on_message(from, msg) {
    this.queue[name(from) + msg.clock[from]] = msg;
    this.deliver_next();
}

fn on_timer(name) {
    this.deliver_next();
}

// Delivers at most one message, because a long backlog would exceed a handler's operation limit.
// zh: 每次最多交付一条消息，因为积压较多时，一次全部交付会超出处理函数的操作数上限。
fn deliver_next() {
    for sender in peers() {
        // Only the next message from each sender can be ready.
        // zh: 只有各发送方的下一条消息才可能满足交付条件。
        let key = name(sender) + (this.clock[sender] + 1);
        if key in this.queue && is_deliverable(this.queue[key], this.clock) {
            this.clock[sender] += 1;
            deliver(this.queue.remove(key).message);
            // This delivery may have unblocked other messages in the queue.
            // zh: 交付这条消息后，队列中的其他消息可能随之变为可交付。
            if !this.queue.is_empty() { set_timer("deliver", 1); }
            break;
        }
    }
    this.role = if this.queue.is_empty() { "idle" } else { "waiting" };
}

// This node must have delivered every message that the sender had delivered.
// zh: 发送方此前交付过的消息，本节点都必须已经交付。
fn is_deliverable(msg, clock) {
    for i in 0..node_count() {
        if i != msg.sender && msg.clock[i] > clock[i] { return false; }
    }
    true
}

/// A node delivers a message only after all the messages that its sender had delivered.
/// zh: 节点交付一条消息之前，必须先交付其发送方此前交付过的所有消息。
fn invariant_causal_order(nodes, event) {
    if event.type != "deliver" { return true; }
    // In an invariant, `this` persists across events. Here it counts deliveries by node and sender.
    // zh: 在不变式中，`this` 的内容会跨事件保留。这里按发送方统计每个节点已交付的消息数。
    let counts = this[name(event.node)] ?? filled(node_count(), 0);
    // The sender delivers first, so its counts at that time identify the causal predecessors.
    // zh: 发送方总是最先交付自己的消息，所以它当时的计数就代表这条消息的因果前驱。
    let id = event.value.id;
    let message = this.remove(id) ?? #{ sender: event.node, causes: counts, deliveries: 0 };
    if message.causes.some(|count, i| count > counts[i]) { return false; }
    counts[message.sender] += 1;
    this[name(event.node)] = counts;
    message.deliveries += 1;
    if message.deliveries < node_count() { this[id] = message; }
    true
}
