// A distributed lock (Ricart and Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer
// Networks"). It tolerates delayed and reordered messages. A crash or a lost message can block
// every node.
// zh: 分布式锁（Ricart 和 Agrawala，"An Optimal Algorithm for Mutual Exclusion in Computer
// zh: Networks"）。它能容忍消息延迟和乱序，但宕机或丢包可能使所有节点阻塞。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Ricart-Agrawala mutual exclusion", zh: "Ricart-Agrawala 互斥" },
    clients: 3,
    faults: ["delay", "pause", "clock"],
    quorum: "all",
    deadline: 3000,
    show: #{ headline: "seq", badge: "missing" },
};

fn on_start() {
    this.role = "idle";
    // The highest sequence number that this node has used or received.
    // zh: 本节点使用过或收到过的最大序号。
    this.highest_seq = 0;
    // Replies to these nodes are deferred until this node leaves the critical section.
    // zh: 这些节点的请求要等本节点退出临界区后再回复。
    this.deferred = [];
}

// On a client request, an idle node tries to enter the critical section.
// zh: 空闲节点收到客户端请求后，申请进入临界区。
fn on_request(request) {
    if this.role != "idle" { return; }
    this.role = "waiting";
    this.highest_seq += 1;
    this.seq = this.highest_seq;
    // The number of replies that this node still needs.
    // zh: 本节点还需要多少个回复。
    this.missing = node_count() - 1;
    broadcast(#{ type: "Request", seq: this.seq });
    this.enter_if_permitted();
}

fn on_message(from, msg) {
    switch msg.type {
        "Request" => {
            this.highest_seq = max(this.highest_seq, msg.seq);
            if this.role != "idle" && this.has_priority(msg.seq, from) {
                this.deferred.push(from);
            } else {
                send(from, #{ type: "Reply" });
            }
        }
        "Reply" => {
            this.missing -= 1;
            this.enter_if_permitted();
        }
    }
}

// The lower sequence number has priority, and the node number breaks ties.
// zh: 序号较小的请求优先；序号相同时，编号较小的节点优先。
fn has_priority(seq, node) {
    this.seq < seq || (this.seq == seq && me() < node)
}

fn enter_if_permitted() {
    if this.missing > 0 { return; }
    this.role = "holder";
    this.missing = ();
    set_timer("release", 100);
}

fn on_timer(name) {
    this.role = "idle";
    this.seq = ();
    for node in this.deferred { send(node, #{ type: "Reply" }); }
    this.deferred = [];
}

/// At most one node is in the critical section.
/// zh: 最多只有一个节点处于临界区。
fn invariant_mutual_exclusion(nodes) {
    nodes.filter(|node| node.role == "holder").len() <= 1
}

/// If a node is waiting, some node eventually enters the critical section.
/// zh: 只要有节点在等待，最终就会有节点进入临界区。
fn eventually_no_deadlock(nodes) {
    nodes.some(|node| node.role == "holder") || nodes.all(|node| node.role != "waiting")
}
