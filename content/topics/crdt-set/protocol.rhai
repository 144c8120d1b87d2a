// A state-based observed-remove set, or OR-Set (the variant with tombstones in Bieniusa et al., "An
// Optimized Conflict-free Replicated Set").
// zh: 基于状态的 OR-Set（Bieniusa 等人在 "An Optimized Conflict-free Replicated Set" 中
// zh: 描述的带墓碑的版本）。

const GOSSIP_INTERVAL = 200;
const TAGS_MAX = 24;

fn on_start() {
    this.role = "replica";
    // Two grow-only maps from unique tags to elements. `removed` contains the tombstones.
    // zh: 两个映射的键都是唯一标签，值都是元素，且只增不减。`removed` 保存的是墓碑。
    this.added = #{};
    this.removed = #{};
    this.add_count = 0;
    this += this.disk;
    this.update_value();
    if setting("gossip") { set_timer("gossip", GOSSIP_INTERVAL); }
}

// The request's key is the element. A delete removes it, and any other write adds it.
// zh: 请求的键就是元素。delete 删除该元素，其他写操作则添加该元素。
fn on_request(request) {
    if request.op == "delete" {
        this.remove_element(request.key);
    } else if request.op != "get" {
        this.add_element(request.key);
    }
    reply(request, if request.key in this.value { 1 } else { () });
}

fn on_command(command) {
    switch command.type {
        "add" => this.add_element(command.element),
        "remove" => this.remove_element(command.element),
        "sync" => {
            send(command.peer, this.state_message());
            rule("SENDS", #{ to: command.peer });
        }
    }
}

fn add_element(element) {
    this.add_count += 1;
    let tag = name(me()) + this.add_count;
    if bug("o1") { tag = element; }
    this.added[tag] = element;
    this.update_value();
    rule("ADDS", #{ element: element, label: tag, set: braces(this.value) });
}

// A remove affects only the tags that this node has observed.
// zh: 删除只影响本节点已经观察到的标签。
fn remove_element(element) {
    let observed = [];
    for tag in this.tags {
        if this.added[tag] != element { continue; }
        if bug("o2") { this.added.remove(tag); } else { this.removed[tag] = element; }
        observed.push(tag);
    }
    this.update_value();
    rule("REMOVES", #{ element: element, tags: braces(observed), set: braces(this.value) });
}

fn on_timer(name) {
    if setting("compact") && this.added.len() > TAGS_MAX { this.compact(); }
    broadcast(this.state_message());
    set_timer("gossip", GOSSIP_INTERVAL);
}

fn state_message() {
    let state = #{ type: "State", added: this.added, removed: this.removed };
    if this.floor != () { state.floor = this.floor; }
    state
}

// Merges each received map into the local map by set union.
// zh: 合并就是对两个映射分别取并集。
fn on_message(from, msg) {
    let size = this.added.len() + this.removed.len();
    let own = if (this.floor ?? msg.floor) != () { #{ added: this.added, floor: this.floor } };
    this.added += msg.added;
    this.removed += msg.removed;
    if this.floor != () { this.drop_compacted(own); }
    if msg.floor != () { this.drop_compacted(msg); }
    let is_same_size = this.added.len() + this.removed.len() == size;
    let is_unchanged = is_same_size && (own == () || own.added == this.added);
    if is_unchanged && setting("gossip") { return this.save(); }
    this.update_value();
    rule("MERGES", #{ from: from, value: this.value, set: braces(this.value) });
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
    this.save();
}

// Without a disk, a restarted node reuses its tags.
// zh: 不写磁盘的话，重启的节点会重复使用标签。
fn save() {
    if !setting("durable") { return; }
    this.disk = #{ added: this.added, removed: this.removed, add_count: this.add_count };
    if this.floor != () { this.disk.floor = this.floor; }
}

// The paper's optimization. The version vector `floor` stands for the tombstones, and only a
// node's latest add of each element is kept.
// zh: 论文中的优化：用版本向量 `floor` 代替墓碑，且每个节点对同一元素只保留最近一次添加。
fn compact() {
    this.floor = this.floor ?? #{};
    let newest = #{};
    for tag in this.added.keys() {
        let it = parse(tag);
        this.floor[it.origin] = max(this.floor[it.origin] ?? 0, it.count);
        let key = it.origin + this.added[tag];
        if it.count > (newest[key]?.count ?? 0) { newest[key] = it + #{ tag: tag }; }
    }
    let kept = #{};
    for it in newest.values() { if it.tag !in this.removed { kept[it.tag] = this.added[it.tag]; } }
    this.added = kept;
    this.removed = #{};
    this.update_value();
}

fn drop_compacted(state) {
    for tag in this.added.keys() {
        if tag in state.added || !is_covered(tag, state.floor) { continue; }
        this.added.remove(tag);
        this.removed.remove(tag);
    }
    this.floor = this.floor ?? #{};
    for node in state.floor.keys() {
        this.floor[node] = max(this.floor[node] ?? 0, state.floor[node]);
    }
}

fn is_covered(tag, vector) {
    let it = parse(tag);
    vector != () && it.count <= (vector[it.origin] ?? 0)
}

// A tag such as "A3" has an origin and a count, unless a bug has made it an element's name.
// zh: "A3" 这样的标签由来源和序号组成，除非缺陷把元素名当成了标签。
fn parse(tag) {
    if tag >= "a" { return #{ origin: tag, count: 1 }; }
    #{ origin: tag.sub_string(0, 1), count: parse_int(tag.sub_string(1)) }
}

/// At the replica that executes it, an add inserts the element and a remove deletes it.
/// zh: 副本刚添加完一个元素时一定包含它，刚删除完时一定不包含它。
fn invariant_updates_take_effect(nodes, event) {
    if event.type !in ["arrive", "command"] { return true; }
    let update = update_of(event);
    if update == () || (update.element in nodes[event.node].value) == update.is_add { return true; }
    t(`an update of ${update.element} has no effect at ${name(event.node)}`,
        `对 ${update.element} 的更新在 ${name(event.node)} 上没有生效`)
}

fn update_of(event) {
    let command = event.command;
    if command?.element != () {
        return #{ element: command.element, is_add: command.type != "remove" };
    }
    let op = event.request?.op ?? "get";
    if op != "get" { #{ element: event.request.key, is_add: op != "delete" } }
}

/// A tag that a replica has removed never returns to that replica.
/// zh: 副本删除过的标签不会在该副本上复活。
fn invariant_no_resurrection(nodes) {
    for node in nodes.filter(|node| node.up) {
        // A replica learns each node's tags in order, so a new tag has a higher count.
        // zh: 副本按顺序得知每个节点的标签，所以新标签的序号一定更大。
        let past = this[name(node.id)] ?? #{ tags: [], highest: #{} };
        if past.tags == node.tags { continue; }
        let highest = past.highest;
        for tag in node.tags {
            if tag in past.tags { continue; }
            if is_covered(tag, past.highest) {
                return t(`the tag ${tag} returns`, `标签 ${tag} 复活了`);
            }
            let it = parse(tag);
            highest[it.origin] = max(highest[it.origin] ?? 0, it.count);
        }
        this[name(node.id)] = #{ tags: node.tags, highest: highest };
    }
    true
}

/// An add stays in effect until a remove observes it, so it wins over a concurrent remove.
/// zh: 一次添加在被某次删除观察到之前一直有效，因此添加优先于并发的删除。
fn invariant_add_wins(nodes, event) {
    if event.type !in ["arrive", "receive", "command"] { return true; }
    let replica = name(event.node);
    let tags = nodes[event.node].tags;
    let before = this[replica] ?? [];
    if tags == before { return true; }
    // The latest add of each element at each node, until a remove observes it.
    // zh: 每个节点对每个元素最近的一次添加，被删除观察到后即移除。
    let adds = this.adds ?? #{};
    let update = update_of(event);
    for key in adds.keys() {
        let tag = adds[key];
        if tag !in before || tag in tags { continue; }
        if update?.is_add == false && key.sub_string(1) == update.element {
            adds.remove(key);
            continue;
        }
        return t(`${replica} drops the tag ${tag}, which no remove has observed`,
            `${replica} 丢弃了标签 ${tag}，但没有任何删除观察到它`);
    }
    let tag = if event.msg == () { tags.find(|it| it !in before) };
    if tag != () && update?.is_add != true {
        return t(`${replica} creates the tag ${tag} without an add`, `${replica} 凭空生成了标签 ${tag}`);
    }
    if tag != () { adds[replica + update.element] = tag; }
    this.adds = adds;
    this[replica] = tags;
}

/// A reply says whether the replica's set contains the element.
/// zh: 响应如实反映副本的集合是否包含该元素。
fn invariant_replies_match(nodes, event) {
    if setting("durable") {
        return not_applicable(t("a reply that waits for the disk describes an earlier state",
            "等待落盘的响应描述的是较早的状态"));
    }
    event.type !in ["start", "reply"] || event.request == ()
        || (event.result != ()) == (event.request.key in nodes[event.node].value)
}

/// A sync sends the sender's whole state to the chosen replica.
/// zh: 同步会把发送方的完整状态发给指定的副本。
fn invariant_sync_sends_state(nodes, event) {
    if event.type !in ["start", "command"] { return true; }
    if event.command?.peer == () {
        return this.is_used ?? not_applicable(t("no sync has been requested", "尚未执行同步命令"));
    }
    this.is_used = true;
    let node = nodes[event.node];
    let peer = event.command.peer;
    let sent = event.messages_sent.find(|it| it.to == [peer])?.msg;
    if sent?.added == node.added && sent.removed == node.removed { return true; }
    t(`${name(node.id)} does not send its state to ${name(peer)}`,
        `${name(node.id)} 没有把自己的状态发给 ${name(peer)}`)
}

/// With gossip, each update reaches every running replica. Equal tags give equal sets.
/// zh: 开启 Gossip 时，每次更新最终都到达所有运行中的副本。标签相同的副本，集合也相同。
fn eventually_convergence(nodes, event) {
    if event.type !in ["start", "arrive", "receive", "command", "crash"] { return true; }
    if !setting("gossip") {
        return not_applicable(t("periodic gossip is off", "定期 Gossip 已关闭"));
    }
    let running = nodes.filter(|node| node.status == "up");
    let lists = running.map(|node| node.tags);
    let first = lists.get(0);
    if lists.all(|list| list == first) {
        this.awaited = ();
        let set = running.get(0)?.value;
        return running.all(|node| node.value == set);
    }
    // Updates may never stop, so wait only for agreement on the tags that existed when the wait
    // began.
    // zh: 更新可能永不停止，所以只等待各副本就计时开始时已有的标签达成一致。
    if this.awaited == () {
        this.awaited = lists.reduce(|all, list| all + list, []);
        this.awaited.sort();
        this.awaited.dedup();
    }
    while !this.awaited.is_empty() {
        let tag = this.awaited[-1];
        if lists.some(|list| (tag in list) != (tag in first)) { return false; }
        this.awaited.pop();
    }
    this.awaited = ();
    true
}

// --- drawing ---

const ELEMENT = #{
    id: "element", text: #{ en: "element", zh: "元素" },
    options: [
        "milk", "eggs", "flour", "bread", "apple", "a", "b", "c", "d", "e", "f", "x", "y", "z",
    ],
};

const PROTOCOL = #{
    api: 1,
    name: #{ en: "CRDT set", zh: "CRDT 集合" },
    node_range: [2, 5],
    workload: 1000,
    delay_bound: 100,
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "clock", "disk"],
    quorum: "one",
    deadline: 3000,
    settings: #{
        compact: false,
        gossip: #{ value: true, fixed: true },
        durable: #{ value: false, fixed: true },
    },
    commands: [
        #{ id: "add", text: #{ en: "Add", zh: "添加" }, arguments: [ELEMENT] },
        #{ id: "remove", text: #{ en: "Remove", zh: "删除" }, arguments: [ELEMENT] },
        #{
            id: "sync", text: #{ en: "Sync", zh: "同步" },
            node: #{ en: "from", zh: "从" }, peer: #{ en: "to", zh: "到" },
        },
    ],
    opening: [
        "nodes=2 clients=0 compact=1 gossip=0 durable=1 delay=50ms",
        "50ms admin A add milk", "100ms admin A sync B",
        "200ms admin B remove milk", "250ms admin A add milk",
        "300ms admin B sync A", "400ms admin A sync B",
    ],
    layout: "diagram",
    diagrams: true,
    labels: #{
        compact: #{ en: "Compact old tags", zh: "压缩旧标签" },
        gossip: #{ en: "Periodic gossip", zh: "定期 Gossip" },
        durable: #{ en: "Keep the state on disk", zh: "持久化状态" },
        role: #{ en: "Role", zh: "角色" },
        floor: #{ en: "Compacted up to", zh: "已压缩到" },
        replica: #{ en: "replica", zh: "副本" },
        State: #{ text: #{ en: "State", zh: "状态" }, color: "blue" },
        added: #{ en: "Added tags", zh: "已添加的标签" },
        removed: #{ en: "Tombstones", zh: "墓碑" },
        tags: #{ en: "Live tags", zh: "有效标签" },
        add_count: #{ en: "Adds", zh: "添加次数" },
        value: #{ en: "Elements", zh: "元素" },
    },
    rules: #{
        ADDS: #{
            en: "{node} adds {element} with the tag {label}. Its set is {set}",
            zh: "{node} 添加 {element}，标签为 {label}，集合为 {set}",
        },
        REMOVES: #{
            en: "{node} removes the tags of {element} that it has seen, {tags}. Its set is {set}",
            zh: "{node} 删除已观察到的 {element} 的标签 {tags}，集合为 {set}",
        },
        MERGES: #{
            en: "{node} merges {from:node}'s state. Its set is {set}",
            zh: "{node} 合并 {from:node} 的状态，集合为 {set}",
        },
        SENDS: #{
            en: "{node} sends its tags and tombstones to {to:node}",
            zh: "{node} 把自己的标签和墓碑发给 {to:node}",
        },
    },
    bugs: #{
        o1: #{
            text: #{
                en: "All adds of an element share one tag.",
                zh: "同一元素的每次添加都使用同一个标签。",
            },
            breaks: ["UpdatesTakeEffect"],
        },
        o2: #{
            text: #{
                en: "A remove deletes tags without leaving tombstones.",
                zh: "删除时直接丢弃标签，不留墓碑。",
            },
            breaks: ["NoResurrection"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

fn input_warning(request) {
    if request == () || request.op in ["get", "delete"] { return; }
    if request.op == "set" && request.value == 1 { return; }
    t(`this request adds the element ${request.key} and ignores its value; use the command add`,
        `这个请求会添加元素 ${request.key} 并忽略它的值；请改用 add 命令`)
}

fn latest(list, count) { list.extract(max(0, list.len() - count)) }

fn listing(items) { items.extract(1).reduce(|left, item| `${left}, ${item}`, items.get(0) ?? "") }

fn braces(items) { "{" + listing(items) + "}" }

fn contents(elements) { if elements.is_empty() { t("empty", "空") } else { listing(elements) } }

fn diagrams(nodes) { [timeline(), tag_table(nodes)] }

fn tag_cell(node, tag) {
    if tag in node.removed { return #{ text: t("tombstone", "墓碑"), symbol: "✗", color: "red" }; }
    if tag in node.added { return #{ text: t("live", "有效"), symbol: "✓", color: "blue" }; }
    if is_covered(tag, node.floor) { return #{ text: t("compacted", "已压缩"), symbol: "✗" }; }
    #{ text: t("not seen", "未见过"), symbol: "–", look: "quiet" }
}

fn tag_table(nodes) {
    let columns = [];
    for e in latest(events("ADDS"), 5) {
        columns.retain(|column| column.id != e.label);
        let group = t("Latest tags", "最近的标签");
        columns.push(#{ id: e.label, text: `${e.label}: ${e.element}`, group: group });
    }
    let rows = [];
    for node in nodes {
        let cells = [];
        if node.up {
            for column in columns { cells.push(tag_cell(node, column.id)); }
            let color = if node.value.is_empty() { "gray" } else { "green" };
            cells.push(#{ text: contents(node.value), color: color });
        }
        rows.push(#{ node: node.id, cells: cells });
    }
    #{
        kind: "matrix", id: "tags", title: t("Replicas", "副本"), rows: rows,
        columns: columns + [#{ id: "the-set", text: t("The set", "集合") }],
    }
}

fn dot(e) {
    switch e.rule {
        "ADDS" => #{
            id: e.label, note: e.label, color: "blue",
            text: t(`add ${e.element}`, `添加 ${e.element}`),
        },
        "REMOVES" => #{
            id: `remove-${e.number}`, color: "red",
            text: t(`remove ${e.element}`, `删除 ${e.element}`),
        },
        _ => #{
            id: `merge-${e.number}`, color: "green",
            text: contents(e.value), note: t("merge", "合并"),
        },
    }
}

// Lists a message's tags if there are few enough to read.
// zh: 标签不多时，在消息上逐个列出。
fn arrow(m) {
    if m.msg.added.len() > 3 { return #{ id: m.id }; }
    let removed = m.msg.removed;
    let tags = m.msg.added.keys().map(|tag| if tag in removed { `✗${tag}` } else { tag });
    #{ id: m.id, text: contents(tags) }
}

fn timeline() {
    let is_gossip = setting("gossip");
    let count = if is_gossip { max(6, node_count() * (node_count() - 1)) } else { 20 };
    let recent = latest(messages(), count);
    let steps = latest(events().filter(|e| e.rule != "SENDS"), if is_gossip { 12 } else { 20 });
    let since = if is_gossip {
        max(0, (recent.get(0)?.sent ?? 0) - GOSSIP_INTERVAL * 3 / 4)
    } else if steps.len() == 20 { steps[0].time } else { 0 };
    #{
        kind: "lanes", id: "events", title: t("Updates and merges", "更新与合并"),
        note: t("✗ marks a tombstone.", "✗ 表示墓碑。"),
        events: steps.map(|e| dot(e) + #{ event: e }),
        messages: recent.map(|m| arrow(m)), since: since,
    }
}
