// Consistent snapshots of a bank (Chandy and Lamport, "Distributed Snapshots: Determining Global
// States of Distributed Systems"). The algorithm tolerates delays and pauses. It assumes reliable
// FIFO channels and no crashes.
// zh: 为一个银行系统生成一致性快照（Chandy 和 Lamport，"Distributed Snapshots: Determining
// zh: Global States of Distributed Systems"）。算法能容忍延迟和暂停，
// zh: 但假设信道是可靠的 FIFO 信道，且节点不会宕机。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Chandy-Lamport snapshots", zh: "Chandy-Lamport 快照" },
    transport: "fifo",
    clients: 3,
    faults: ["delay", "pause"],
    quorum: "all",
    deadline: 2000,
    show: #{ headline: "balance", badge: "recorded" },
};
const INITIAL_BALANCE = 100;
const INITIATOR = 0;

fn on_start() {
    this.role = "idle";
    this.balance = INITIAL_BALANCE;
    // This node is still recording the incoming channels from these peers.
    // zh: 本节点正在记录来自这些节点的输入信道。
    this.channels = [];
    if me() == INITIATOR { set_timer("snapshot", 300); }
}

// Each client request transfers money to the next node.
// zh: 每个客户端请求都会向下一个节点转一笔账。
fn on_request(request) {
    if node_count() == 1 { return; }
    let amount = max(0, min(request.value, this.balance));
    this.balance -= amount;
    send((me() + 1) % node_count(), #{ type: "Transfer", amount: amount });
}

fn on_timer(name) {
    this.reports = [];
    this.record_state();
    this.report_if_done();
}

fn on_message(from, msg) {
    switch msg.type {
        "Transfer" => {
            this.balance += msg.amount;
            // A transfer that precedes the channel's marker is recorded as in flight.
            // zh: 先于该信道的 Marker 到达的转账，在快照中处于传输途中。
            if from in this.channels { this.recorded += msg.amount; }
        }
        "Marker" => {
            if this.role == "idle" { this.record_state(); }
            this.channels.retain(|peer| peer != from);
            this.report_if_done();
        }
        // The initiator collects the parts of a snapshot before it starts the next one.
        // zh: 发起者收齐一次快照的各个部分后，才会发起下一次快照。
        "Report" => {
            this.reports.push(msg.amount);
            if this.reports.len() == node_count() {
                this.total = this.reports.reduce(|sum, amount| sum + amount, 0);
                set_timer("snapshot", 300);
            }
        }
    }
}

// On each channel, the marker separates the transfers before the snapshot from those after it.
// zh: 在每条信道上，Marker 把快照之前和之后发出的转账分隔开。
fn record_state() {
    this.role = "recording";
    this.recorded = this.balance;
    this.channels = peers();
    broadcast(#{ type: "Marker" });
}

fn report_if_done() {
    if !this.channels.is_empty() { return; }
    this.role = "idle";
    send(INITIATOR, #{ type: "Report", amount: this.recorded });
}

/// The total amount in every snapshot equals the bank's initial total.
/// zh: 每个快照中的总金额都恰好等于银行的初始总额。
fn invariant_money_is_conserved(nodes) {
    let total = nodes[INITIATOR].total;
    total == () || total == INITIAL_BALANCE * node_count()
}

/// The initiator eventually collects a snapshot.
/// zh: 发起者最终会收集到一个完整的快照。
fn eventually_snapshot_completes(nodes) {
    nodes[INITIATOR].total != ()
}
