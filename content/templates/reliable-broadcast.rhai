// Eager reliable broadcast (Hadzilacos and Toueg, "A Modular Approach to Fault-Tolerant Broadcasts
// and Related Problems"). It tolerates any number of crashes, even in the middle of a broadcast,
// but it assumes that links between running nodes do not lose messages.
// zh: 基于立即转发的可靠广播（Hadzilacos 和 Toueg，"A Modular Approach to Fault-Tolerant
// zh: Broadcasts and Related Problems"）。它能容忍任意多个节点宕机，包括广播到一半时宕机，
// zh: 但假设正常节点之间的链路不丢包。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Reliable broadcast", zh: "可靠广播" },
    nodes: 4,
    faults: ["duplication", "delay", "pause", "crash", "omission"],
    quorum: "one",
    // Convergence checks agreement: all running nodes eventually deliver the same messages.
    // zh: Convergence 检查一致性：所有正常节点最终交付相同的消息。
    checks: ["convergence"],
    deadline: 2000,
};

fn on_start() {
    this.seen = #{};
}

fn on_request(request) {
    if this.deliver_once(request) { broadcast(#{ type: "Data", request: request }); }
}

// The sender may have crashed before it reached every node, so each receiver relays the message.
// zh: 发送方可能还没发给所有节点就宕机了，所以每个接收方都要转发这条消息。
fn on_message(from, msg) {
    if this.deliver_once(msg.request) { broadcast(msg); }
}

// Delivers a request and returns true, unless the request is a duplicate.
// zh: 如果请求不是重复的，就交付它并返回 true。
fn deliver_once(request) {
    if request.id in this.seen { return false; }
    this.seen[request.id] = true;
    deliver(request);
    true
}

/// No node delivers a message twice.
/// zh: 任何节点都不会重复交付同一条消息。
fn invariant_no_duplication(nodes, event) {
    if event.type != "deliver" { return true; }
    let delivered = nodes[event.node].delivered;
    delivered.index_of(event.value) == delivered.len() - 1
}
