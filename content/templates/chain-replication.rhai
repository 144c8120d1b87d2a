// A key-value store with chain replication (van Renesse and Schneider, "Chain Replication for
// Supporting High Throughput and Availability"). It tolerates crashes of all nodes but one. Unlike
// the paper, it has no master. Nodes treat a broken connection as a crash, so network partitions
// are not tolerated. A paused node blocks all writes.
// zh: 采用链式复制的键值存储（van Renesse 和 Schneider，"Chain Replication for Supporting High
// zh: Throughput and Availability"）。只要还剩一个节点，它就能容忍其余节点宕机。
// zh: 这里没有论文中的 master，而是把连接断开视为对方宕机，因此不能容忍网络分区。
// zh: 节点暂停则会阻塞所有写入。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Chain replication", zh: "链式复制" },
    transport: "fifo",
    faults: ["delay", "crash"],
    quorum: "one",
    checks: ["linearizability", "progress"],
    deadline: 3000,
    show: #{ headline: "store" },
};

fn on_start() {
    // The nodes that have not crashed, from head to tail.
    // zh: 尚未宕机的节点，按从链头到链尾的顺序排列。
    this.chain = peers() + [me()];
    this.chain.sort();
    this.store = #{};
    // Each client's latest update and its result, used to deduplicate retries.
    // zh: 每个客户端最近的更新及其结果，用于避免重复执行重试的请求。
    this.sessions = #{};
    // The applied updates. The tail has acknowledged the first `commit` of them.
    // zh: 已应用的更新，其中前 `commit` 条已得到链尾的确认。
    this.log = [];
    this.commit = 0;
    this.find_neighbors();
    // A node detects a crash only if it has a connection to the peer.
    // zh: 只有与对方建立了连接，节点才能发现对方宕机。
    broadcast(#{ type: "Hello" });
}

fn on_request(request) {
    let server = if request.op == "get" { this.chain[-1] } else { this.chain[0] };
    if server != me() { return redirect(request, server); }
    if request.op == "get" { return reply(request, this.store.execute(request)); }
    this.apply(request);
}

fn on_message(from, msg) {
    if from !in this.chain { return; }
    switch msg.type {
        // After a crash, the new predecessor may resend updates that this node already has.
        // zh: 有节点宕机后，新的前驱可能重发本节点已有的更新。
        "Update" => if msg.index == this.log.len() { this.apply(msg.request); },
        "Ack" => this.acknowledge(max(this.commit, msg.commit)),
    }
}

fn on_disconnect(peer) {
    this.chain.retain(|node| node != peer);
    this.find_neighbors();
    // The crashed node may not have forwarded every update and acknowledgment.
    // zh: 宕机的节点可能还有更新或确认没来得及转发。
    for index in this.commit..this.log.len() { this.propagate(index); }
    this.acknowledge(this.commit);
}

fn find_neighbors() {
    this.predecessor = this.chain.filter(|node| node < me()).pop();
    this.successor = this.chain.find(|node| node > me());
    this.role = "middle";
    if this.successor == () { this.role = "tail"; }
    if this.predecessor == () { this.role = "head"; }
}

fn apply(request) {
    if request.seq > (this.sessions[request.client]?.seq ?? -1) {
        this.sessions[request.client] = #{ seq: request.seq, result: this.store.execute(request) };
    }
    this.log.push(request);
    this.propagate(this.log.len() - 1);
}

// Forwards an update to the successor. At the tail, the update is committed instead.
// zh: 把更新转发给后继。如果本节点是链尾，则提交该更新。
fn propagate(index) {
    let request = this.log[index];
    if this.successor != () {
        return send(this.successor, #{ type: "Update", index: index, request: request });
    }
    let session = this.sessions[request.client];
    if session.seq == request.seq { reply(request, session.result); }
    this.acknowledge(index + 1);
}

fn acknowledge(commit) {
    this.commit = commit;
    if this.predecessor != () { send(this.predecessor, #{ type: "Ack", commit: commit }); }
}

/// Each node's log is a prefix of its predecessor's log.
/// zh: 每个节点的日志都是其前驱日志的前缀。
fn invariant_update_propagation(nodes) {
    let logs = nodes.filter(|node| node.up).map(|node| node.log);
    for i in 1..logs.len() {
        if common_prefix(logs[i - 1], logs[i]) < logs[i].len() { return false; }
    }
    true
}
