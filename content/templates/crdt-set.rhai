// A state-based observed-remove set, or OR-Set (the variant with tombstones in Bieniusa et al., "An
// Optimized Conflict-free Replicated Set"). It tolerates crashes and all network faults. A restart
// would make a node reuse its tags.
// zh: 基于状态的 OR-Set（Bieniusa 等人在 "An Optimized Conflict-free Replicated Set" 中
// zh: 描述的带墓碑的版本）。它能容忍任何网络故障和宕机，但重启会导致节点重复使用标签。
const PROTOCOL = #{
    api: 1,
    name: #{ en: "CRDT set", zh: "CRDT 集合" },
    workload: 1000,
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash"],
    quorum: "one",
    checks: ["convergence"],
    deadline: 3000,
    show: #{ badge: "tags" },
};
const GOSSIP_INTERVAL = 200;

fn on_start() {
    // Two grow-only maps from unique tags to elements. `removed` contains the tombstones.
    // zh: 两个映射的键都是唯一标签，值都是元素，且只增不减。`removed` 保存的是墓碑。
    this.added = #{};
    this.removed = #{};
    this.add_count = 0;
    this.update_value();
    set_timer("gossip", GOSSIP_INTERVAL);
}

// The request's key is the element. A delete removes it, and any other write adds it.
// zh: 请求的键就是元素。delete 删除该元素，其他写操作则添加该元素。
fn on_request(request) {
    if request.op == "delete" {
        // A remove affects only the tags that this node has observed.
        // zh: 删除只影响本节点已经观察到的标签。
        for tag in this.tags {
            if this.added[tag] == request.key { this.removed[tag] = request.key; }
        }
    } else if request.op != "get" {
        this.add_count += 1;
        let tag = name(me()) + this.add_count;
        this.added[tag] = request.key;
    }
    this.update_value();
    reply(request, if request.key in this.value { 1 } else { () });
}

fn on_timer(name) {
    broadcast(#{ type: "State", added: this.added, removed: this.removed });
    set_timer("gossip", GOSSIP_INTERVAL);
}

// Merges each received map into the local map by set union.
// zh: 合并就是对两个映射分别取并集。
fn on_message(from, msg) {
    this.added += msg.added;
    this.removed += msg.removed;
    this.update_value();
}

// An element is in the set if it has a tag without a tombstone.
// zh: 只要元素还有一个没有墓碑的标签，它就在集合中。
fn update_value() {
    this.tags = [];
    let elements = #{};
    for tag in this.added.keys() {
        if tag in this.removed { continue; }
        this.tags.push(tag);
        elements[this.added[tag]] = true;
    }
    this.value = elements.keys();
}

/// At the replica that executes it, an add inserts the element and a remove deletes it.
/// zh: 副本刚添加完一个元素时一定包含它，刚删除完时一定不包含它。
fn invariant_updates_take_effect(nodes, event) {
    if event.type != "reply" || event.request.op == "get" { return true; }
    let is_present = event.request.key in nodes[event.node].value;
    is_present == (event.request.op != "delete")
}
