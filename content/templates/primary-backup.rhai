// A key-value store with blocking primary-backup replication (Budhiraja, Marzullo, Schneider and
// Toueg, "The Primary-Backup Approach"). It tolerates crashes of all nodes but one. It assumes
// that a broken connection means a crash, so a network partition can cause split brain.
// A paused node blocks all requests.
// zh: 采用阻塞式主备复制的键值存储（Budhiraja、Marzullo、Schneider 和 Toueg，
// zh: "The Primary-Backup Approach"）。只要还剩一个节点，它就能容忍其余节点宕机。
// zh: 它把连接断开视为对方宕机，因此网络分区可能导致脑裂。节点暂停则会阻塞所有请求。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Primary-backup", zh: "主备复制" },
    transport: "fifo",
    faults: ["delay", "crash"],
    quorum: "one",
    checks: ["linearizability", "progress"],
    deadline: 3000,
    show: #{ headline: "store", badge: "version" },
};

fn on_start() {
    // The nodes that have not crashed. The first one is the primary.
    // zh: 尚未宕机的节点，其中第一个是主节点。
    this.members = peers() + [me()];
    this.members.sort();
    this.role = if me() == 0 { "primary" } else { "backup" };
    this.store = #{};
    // Each client's latest request and its result, used to deduplicate retries.
    // zh: 每个客户端最近的请求及其结果，用于避免重复执行重试的请求。
    this.sessions = #{};
    this.version = 0;
    // The primary tracks each backup's acknowledged version and the pending client replies.
    // zh: 主节点记录每个备节点已确认的版本，以及尚未发出的响应。
    this.acked = filled(node_count(), 0);
    this.pending = [];
    // A node detects a crash only if it has a connection to the peer.
    // zh: 只有与对方建立了连接，节点才能发现对方宕机。
    broadcast(#{ type: "Hello" });
}

// Reads also wait for the backups, because they may return a write that is not replicated yet.
// zh: 读请求也要等待备节点确认，因为它可能读到尚未复制完成的写入。
fn on_request(request) {
    if this.role != "primary" { return redirect(request, this.members[0]); }
    let latest = this.sessions[request.client]?.seq ?? -1;
    if request.seq < latest { return; }
    if request.seq > latest {
        this.sessions[request.client] = #{ seq: request.seq, result: this.store.execute(request) };
    }
    this.version += 1;
    let result = this.sessions[request.client].result;
    this.pending.push(#{ version: this.version, request: request, result: result });
    // The state is small, so an update carries all of it.
    // zh: 状态很小，所以每次更新都携带完整的状态。
    for backup in this.members.extract(1) {
        send(backup, #{
            type: "Update", store: this.store, sessions: this.sessions, version: this.version,
        });
    }
    this.send_replies();
}

fn on_message(from, msg) {
    if from !in this.members { return; }
    switch msg.type {
        "Update" => {
            // The sender is the primary, so all nodes before it have crashed.
            // zh: 发送方是主节点，说明排在它前面的节点都已宕机。
            this.members.retain(|node| node >= from);
            this.store = msg.store;
            this.sessions = msg.sessions;
            this.version = msg.version;
            send(from, #{ type: "Ack", version: msg.version });
        }
        "Ack" => {
            this.acked[from] = msg.version;
            this.send_replies();
        }
    }
}

fn on_disconnect(peer) {
    this.members.retain(|node| node != peer);
    if this.members[0] == me() { this.role = "primary"; }
    this.send_replies();
}

// Replies to each client whose update has been acknowledged by every backup.
// zh: 对于所有备节点都已确认的更新，向客户端发出响应。
fn send_replies() {
    let stable = this.version;
    for backup in this.members.extract(1) { stable = min(stable, this.acked[backup]); }
    for entry in this.pending.drain(|entry| entry.version <= stable) {
        reply(entry.request, entry.result);
    }
}

/// Every running node applies a request before the client gets the reply.
/// zh: 向客户端发出响应时，所有正常节点都已应用了该请求。
fn invariant_replicated_before_reply(nodes, event) {
    if event.type != "reply" { return true; }
    let request = event.request;
    nodes.all(|node| !node.up || (node.sessions[request.client]?.seq ?? -1) >= request.seq)
}
