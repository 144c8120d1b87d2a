// A state-based grow-only counter, or G-Counter (Shapiro, Preguiça, Baquero and Zawirski, "A
// Comprehensive Study of Convergent and Commutative Replicated Data Types"). It tolerates
// crashes and all network faults. A restart would reset a node's own entry.
// zh: 基于状态的只增计数器 G-Counter（Shapiro、Preguiça、Baquero 和 Zawirski，"A Comprehensive
// zh: Study of Convergent and Commutative Replicated Data Types"）。它能容忍任何网络故障和宕机，
// zh: 但重启会使节点自己的分量归零。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "CRDT counter", zh: "CRDT 计数器" },
    workload: 1000,
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash"],
    quorum: "one",
    checks: ["convergence"],
    deadline: 3000,
    show: #{ badge: "counts" },
};
const GOSSIP_INTERVAL = 200;

fn on_start() {
    // Entry i counts the increments at node i. The counter's value is the sum of the entries.
    // zh: 第 i 个分量是节点 i 上的递增次数，计数器的值是所有分量之和。
    this.counts = filled(node_count(), 0);
    this.value = 0;
    set_timer("gossip", GOSSIP_INTERVAL);
}

// Each client request increments the counter, without waiting for other nodes.
// zh: 每个客户端请求都使计数器加一，无需等待其他节点。
fn on_request(request) {
    this.counts[me()] += 1;
    this.value = sum(this.counts);
}

fn on_timer(name) {
    broadcast(#{ type: "State", counts: this.counts });
    set_timer("gossip", GOSSIP_INTERVAL);
}

// The merge is commutative, associative and idempotent, so order and duplicates do not matter.
// zh: 合并操作满足交换律、结合律和幂等性，因此消息乱序或重复都不影响结果。
fn on_message(from, msg) {
    for i in 0..node_count() {
        this.counts[i] = max(this.counts[i], msg.counts[i]);
    }
    this.value = sum(this.counts);
}

fn sum(counts) {
    counts.reduce(|total, count| total + count, 0)
}

/// No replica counts an increment that has not happened.
/// zh: 任何副本都不会计入没有发生过的递增。
fn invariant_no_overcount(nodes) {
    for owner in nodes.filter(|node| node.up) {
        let i = owner.id;
        if nodes.some(|node| node.up && node.counts[i] > owner.counts[i]) { return false; }
    }
    true
}

/// A replica's value never decreases.
/// zh: 副本的值永不减小。
fn invariant_monotonicity(nodes) {
    for node in nodes.filter(|node| node.up) {
        if node.value < (this[name(node.id)] ?? 0) { return false; }
        this[name(node.id)] = node.value;
    }
    true
}
