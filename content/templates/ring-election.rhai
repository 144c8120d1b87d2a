// Leader election on a one-way ring (Chang and Roberts, "An Improved Algorithm for Decentralized
// Extrema-Finding in Circular Configurations of Processes"). It tolerates delayed and duplicated
// messages. A crash or a lost message breaks the ring.
// zh: 单向环上的 Leader 选举（Chang 和 Roberts，"An Improved Algorithm for Decentralized
// zh: Extrema-Finding in Circular Configurations of Processes"）。它能容忍消息延迟和重复，
// zh: 但宕机或丢包会使环断开。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Ring election", zh: "环形选举" },
    nodes: 5,
    faults: ["duplication", "delay", "pause", "clock"],
    quorum: "all",
    show: #{ headline: "uid" },
};

fn on_start() {
    // This formula assigns unique IDs in shuffled order, for rings of up to 17 nodes.
    // zh: 这个公式能为至多 17 个节点生成唯一 ID，且这些 ID 在环上是无序的。
    this.uid = (7 * me() + 2) % 17;
    this.role = "idle";
    set_timer("election", 500, 2000);
}

fn on_timer(name) {
    this.participate(this.uid);
}

fn on_message(from, msg) {
    switch msg.type {
        "Election" => this.on_election(msg.uid),
        "Elected" => if msg.leader != me() {
            this.role = "follower";
            this.leader = msg.leader;
            send(successor(), msg);
        },
    }
}

fn on_election(uid) {
    if uid == this.uid {
        // The ID has traveled around the whole ring, so no node has a higher one.
        // zh: 这个 ID 已经绕环一周，说明没有节点的 ID 比它更大。
        this.role = "leader";
        this.leader = me();
        send(successor(), #{ type: "Elected", leader: me() });
    } else if uid > this.uid {
        this.participate(uid);
    } else if this.role == "idle" {
        // An idle node replaces a lower ID with its own. A participant discards the message.
        // zh: 空闲节点用自己的 ID 替换较小的 ID，已参与选举的节点则直接丢弃这条消息。
        this.participate(this.uid);
    }
}

fn participate(uid) {
    cancel_timer("election");
    if this.role == "idle" { this.role = "participant"; }
    send(successor(), #{ type: "Election", uid: uid });
}

fn successor() {
    (me() + 1) % node_count()
}

/// Only the node with the highest ID becomes the leader.
/// zh: 只有 ID 最大的节点才会成为 Leader。
fn invariant_highest_id_wins(nodes) {
    let leaders = nodes.filter(|node| node.role == "leader");
    leaders.all(|leader| nodes.all(|node| !node.up || node.uid <= leader.uid))
}

/// Every node eventually knows the leader.
/// zh: 每个节点最终都知道谁是 Leader。
fn eventually_leader_is_known(nodes) {
    nodes.all(|node| node.leader != ())
}
