// Consistent hashing (Karger et al. 1997, section 4), on a ring as in Chord.
// zh: 一致性哈希（Karger 等 1997，第 4 节），采用 Chord 的环形表述。
const KEYS_MAX = 12;
const VNODES_MAX = 8;

// A view is the set of members that a node knows. Each member has `vnodes` points on the ring.
// zh: 视图是节点已知的成员集合。每个成员在环上有 `vnodes` 个位置。
fn ring_of(view, vnodes) {
    // Integers sort much faster than maps. Of two points at one position, the first node's stays.
    // zh: 整数排序比 map 快得多。两个点位置相同时，保留编号较小的节点。
    let points = [];
    for node in view { for i in 0..vnodes { points.push(position(node, i) * 16 + node); } }
    points.sort();
    let ring = points.map(|point| #{ node: point % 16, at: point / 16 });
    ring.dedup(|a, b| a.at == b.at);
    ring
}

// A key belongs to the first point at or after its hash, going clockwise.
// zh: 键属于从其哈希值起顺时针遇到的第一个位置。
fn successor(ring, key) {
    for point in ring { if point.at >= key { return point; } }
    ring.get(0)
}

fn assign(items) {
    let view = this.disk.members;
    let ring = ring_of(view, setting("vnodes"));
    for key in items {
        this.disk.owners[`${key}`] = successor(ring, key)?.node;
        if bug("h1") && view != [] { this.disk.owners[`${key}`] = view[key % view.len()]; }
    }
}

// A node's version counts its departures and returns, so it is odd while the node is away.
// Returns true if this node has learned something.
// zh: 节点的版本号记录它退出和返回的次数，因此退出期间为奇数。得知新情况时返回 true。
fn learn(members, versions) {
    let old = [this.disk.members, this.disk.versions];
    let view = this.disk.members + members;
    for (version, node) in versions ?? [] {
        if version <= this.version(node) { continue; }
        if this.disk.versions == () { this.disk.versions = filled(node_count(), 0); }
        this.disk.versions[node] = version;
        view.push(node);
    }
    view.sort();
    view.dedup();
    this.disk.members = [];
    for node in view { if this.version(node) % 2 == 0 { this.disk.members.push(node); } }
    if old == [this.disk.members, this.disk.versions] { return false; }
    this.assign(this.disk.owners.keys().map(|key| parse_int(key)));
    true
}

fn version(node) { (this.disk.versions ?? []).get(node) ?? 0 }
fn stamped(msg, versions) { if versions == () { msg } else { msg + #{ versions: versions } } }

fn on_start() {
    if this.disk.members == () {
        let view = (peers() + [me()]).filter(|node| node < setting("initial"));
        view.sort();
        this.disk += #{ members: view, owners: #{}, unaware: [] };
        this.assign(initial_keys());
        let owners = this.disk.owners;
        this.disk.stored = initial_keys().filter(|key| owners[`${key}`] == me());
    }
    let is_new = !(me() in this.disk.members) && this.version(me()) == 0;
    if is_new && setting("automatic") { set_timer("join", 1000, 4000); }
    this.synchronize();
}

fn on_timer(timer) {
    if timer == "join" { this.join_or_leave(); }
    this.synchronize();
}

fn next_version() {
    let versions = filled(node_count(), 0);
    versions[me()] = this.version(me()) + 1;
    this.learn([], versions);
}

fn join_or_leave() {
    let is_member = me() in this.disk.members;
    if is_member || this.version(me()) > 0 { this.next_version(); } else { this.learn([me()], ()); }
    this.disk.unaware = peers();
    cancel_timer("join");
    if is_member { rule("LEAVES"); } else { rule("JOINS", #{ at: position(me(), 0) }); }
}

// Announces this node's membership and hands over other nodes' keys, until both are acknowledged.
// zh: 通告本节点的加入或退出，并移交属于其他节点的键，直到两者都得到确认。
fn synchronize() {
    let versions = this.disk.versions;
    let news = if me() in this.disk.members { #{ type: "Join" } } else { #{ type: "Leave" } };
    for node in this.disk.unaware { send(node, stamped(news, versions)); set_timer("retry", 300); }
    let owners = this.disk.owners;
    for node in peers() {
        let moving = this.disk.stored.filter(|key| owners[`${key}`] == node);
        if moving.is_empty() { continue; }
        let transfer = #{ type: "Transfer", items: moving, view: this.disk.members };
        send(node, stamped(transfer, versions));
        rule("TRANSFERS", #{ to: node, keys: list(moving) });
        if bug("h2") { this.disk.stored.retain(|key| !(key in moving)); }
        set_timer("retry", 300);
    }
}

fn store_keys(items) {
    let owners = this.disk.owners;
    let unknown = items.filter(|key| !(`${key}` in owners));
    if unknown != [] { this.assign(unknown); }
    for key in items { if !(key in this.disk.stored) { this.disk.stored.push(key); } }
}

fn on_message(from, msg) {
    switch msg.type {
        "Join" | "Leave" => {
            let ack = if msg.type == "Join" { #{ type: "JoinAck" } } else { #{ type: "LeaveAck" } };
            send(from, stamped(ack, msg.versions));
            if this.learn([from], msg.versions) { this.synchronize(); }
        }
        "JoinAck" | "LeaveAck" => if ((msg.versions ?? []).get(me()) ?? 0) == this.version(me()) {
            this.disk.unaware.retain(|node| node != from);
        },
        "Transfer" => {
            this.learn(msg.view, msg.versions);
            this.store_keys(msg.items);
            send(from, stamped(#{ type: "Stored", items: msg.items }, msg.versions));
            rule("STORES", #{ keys: list(msg.items) });
            // After a concurrent change, some of these keys may have to move again.
            // zh: 如果成员并发变化，其中一些键可能还要再次迁移。
            set_timer("retry", 300);
        }
        // After a departure, keys can move back. An older acknowledgment must not delete them.
        // zh: 有节点退出后，键可能迁回原处，此前的确认不能再删除它们。
        "Stored" => if msg.versions == this.disk.versions {
            this.disk.stored.retain(|key| !(key in msg.items));
        },
        "Get" => if msg.key in this.disk.stored {
            rule("SERVES", msg);
        } else {
            rule("MISSES", msg);
        },
    }
}

// Finds a key's owner in this node's view.
// zh: 按本节点的视图找出键的所属节点。
fn locate(key) {
    let view = this.disk.members;
    let point = successor(ring_of(view, setting("vnodes")), key);
    let owner = if bug("h1") { view[key % view.len()] } else { point.node };
    rule("LOCATES", #{ key: key, owner: owner });
    owner
}

fn read(key) { send(this.locate(key), #{ type: "Get", key: key }); }

fn on_command(command) {
    let node = name(me());
    let view = this.disk.members;
    let problem = switch command.type {
        "join" => if me() in view { t(`${node} is already a member`, `${node} 已经是成员`) },
        "leave" => if !(me() in view) {
            t(`${node} is not a member`, `${node} 不是成员`)
        } else if view == [me()] {
            t(`${node} is the last member`, `${node} 是最后一个成员`)
        },
        _ => if view == [] {
            t("all members have left", "所有成员都已退出")
        } else if command.type == "add" && this.disk.owners.len() >= 24 {
            t(`${node} already knows 24 keys, the maximum`, `${node} 已知 24 个键，达到上限`)
        },
    };
    if problem != () { refuse(problem); }
    switch command.type {
        "lookup" => { this.read(command.key); return; }
        "add" => {
            // A new node with a key counts as away, because the key can move back when it joins.
            // zh: 尚未加入却持有键的节点按已退出处理，因为它加入时这个键可能迁回。
            if !(me() in view) && this.version(me()) == 0 { this.next_version(); }
            let owner = this.locate(command.key);
            this.store_keys([command.key]);
            if owner == me() { rule("STORES", #{ keys: list([command.key]) }); }
        }
        _ => this.join_or_leave(),
    }
    this.synchronize();
}

// Each client request reads a random key.
// zh: 每个客户端请求随机读取一个键。
fn on_request(request) {
    if this.disk.members != [] { this.read(hash(random(max(setting("preloaded"), 1)))); }
}

// Keys are named by their hashes.
// zh: 键直接用其哈希值命名。
fn initial_keys() {
    let hashes = [];
    for i in 0..setting("preloaded") { hashes.push(hash(i)); }
    hashes.sort();
    hashes.dedup();
    hashes
}

fn position(node, i) {
    if i > 0 { return hash(KEYS_MAX + node * VNODES_MAX + i); }
    initial("position", node) ?? default_position(node)
}

// A small Feistel network permutes 0 to 99, so that points collide only on a smaller ring.
// zh: 用一个小型 Feistel 网络置换 0 到 99，因此只有在更小的环上位置才会冲突。
fn hash(x) {
    for round in 0..4 {
        let mixed = (setting("salt") * 40 + round * 10 + x % 10) * 48271 % 2147483647;
        x = x % 10 * 10 + (x / 10 + mixed * mixed % 1000003) % 10;
    }
    x * setting("size") / 100
}

/// When a view changes, keys move only to a new member or from a departed one.
/// zh: 视图变化时，键只会迁往新成员，或从退出的成员迁出。
fn invariant_monotonicity(nodes) {
    for node in nodes {
        let view = node.disk.members ?? [];
        let old = this[name(node.id)];
        if view.is_empty() || view == old?.view { continue; }
        this[name(node.id)] = #{ view: view, owners: node.disk.owners };
        if old == () { continue; }
        for key in old.owners.keys() {
            let from = old.owners[key];
            let to = node.disk.owners[key];
            if to == from || !(to in old.view) || !(from in view) { continue; }
            return t(`key ${key} moves between the old members ${name(from)} and ${name(to)}`,
                `键 ${key} 在原有成员 ${name(from)} 和 ${name(to)} 之间迁移`);
        }
    }
}

/// Every key is always on some node's disk.
/// zh: 每个键始终保存在某个节点的磁盘上。
fn invariant_keys_are_stored(nodes) {
    let stored = [];
    for node in nodes {
        if node.disk.stored == () { return true; }
        stored += node.disk.stored;
    }
    stored.sort();
    stored.dedup();
    let known = this.known ?? initial_keys();
    this.known = stored;
    for key in known.filter(|key| !(key in stored)) {
        // A crash can undo the addition of a key before it reaches the disk.
        // zh: 新添加的键尚未落盘时，宕机会撤销这次添加。
        if key in initial_keys() || nodes.all(|node| node.up) {
            return t(`key ${key} is on no disk`, `键 ${key} 不在任何磁盘上`);
        }
    }
}

/// Eventually, all nodes have the same view, and each stores only the keys that it owns.
/// zh: 最终，所有节点的视图相同，且每个节点只保存属于自己的键。
fn eventually_keys_reach_owners(nodes) {
    for node in nodes {
        if node.disk.members != nodes[0].disk.members { return false; }
        if node.disk.members == [] { continue; }
        for key in node.disk.stored ?? [] {
            if node.disk.owners[`${key}`] != node.id { return false; }
        }
    }
    true
}

/// A node that receives keys knows the sender's view, so it does not hand them straight back.
/// zh: 收到键的节点会得知发送方的视图，因此不会把键原样送回。
fn invariant_views_follow_keys(nodes, event) {
    if event.type != "receive" || event.msg.type != "Transfer" { return true; }
    let disk = nodes[event.node].disk;
    event.msg.view
        .all(|node| node in disk.members || (disk.versions != () && disk.versions[node] % 2 == 1))
}

/// After a command, the node is a member, has left or has the key, as requested. Its keys and
/// reads go to the member at the shortest clockwise distance from the key.
/// zh: 执行命令后，节点按要求加入、退出或保存了键。它的键和读请求都发往顺时针方向离键最近的成员。
fn invariant_commands_take_effect(nodes, event) {
    if event.type !in ["start", "command"] { return true; }
    if event.type == "command" { this.is_used = true; }
    if event.type == "start" {
        return this.is_used ?? not_applicable(t("no command has been given", "尚未执行任何命令"));
    }
    let disk = nodes[event.node].disk;
    let command = event.command;
    let is_done = switch command.type {
        "join" => event.node in disk.members,
        "leave" => !(event.node in disk.members),
        "add" => command.key in disk.stored,
        _ => event.messages_sent[0].msg.key == command.key,
    };
    if !is_done { return false; }
    let owners = disk.owners;
    if command.type == "lookup" { owners[`${command.key}`] = event.messages_sent[0].to[0]; }
    let points = [];
    for node in disk.members {
        for i in 0..setting("vnodes") { points.push([position(node, i), node]); }
    }
    let size = setting("size");
    for key in owners.keys() {
        let hashed = parse_int(key);
        let best = [size];
        for point in points {
            let gap = (point[0] - hashed + size) % size;
            if gap < best[0] { best = [gap, point[1]]; }
        }
        if owners[key] == best[1] { continue; }
        return t(`key ${key} belongs to ${name(best[1])}`, `键 ${key} 应属于 ${name(best[1])}`);
    }
}

// --- drawing ---

const KEY = #{ id: "key", text: #{ en: "key", zh: "键" }, max: "last_position", value: 54 };
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Consistent hashing", zh: "一致性哈希" },
    nodes: 5,
    node_range: [2, 11],
    clients: 1,
    delay_bound: 100,
    quorum: "all",
    deadline: 3000,
    settings: #{
        initial: #{ value: 3, min: 1, max: 11, fixed: true },
        vnodes: #{ value: 1, min: 1, max: 8, fixed: true },
        salt: #{ value: 387180, min: 0, max: 999999, fixed: true },
        size: #{ value: 100, min: 8, max: 1000000, fixed: true },
        preloaded: #{ value: 12, min: 0, max: 12, fixed: true },
        automatic: #{ value: true, fixed: true },
    },
    initial: [#{
        id: "position", text: #{ en: "Position", zh: "位置" }, max: "last_position",
        value: "default_position", distinct: true,
    }],
    commands: [
        #{ id: "join", text: #{ en: "Join", zh: "加入" }, node: #{ en: "node", zh: "节点" } },
        #{ id: "leave", text: #{ en: "Leave", zh: "退出" }, node: #{ en: "node", zh: "节点" } },
        #{ id: "add", text: #{ en: "Add", zh: "添加" }, arguments: [KEY] },
        #{
            id: "lookup", text: #{ en: "Look up", zh: "查找" }, node: #{ en: "from", zh: "发起方" },
            arguments: [KEY],
        },
    ],
    opening: ["nodes=4 clients=0 delay=40 automatic=0", "50ms admin D join", "300ms admin B leave"],
    messages: ["Join", "Transfer", "JoinAck", "Stored", "Get"],
    timers: ["join", "retry"],
    layout: "diagram",
    show: #{ log: "stored" },
    diagrams: true,
    labels: #{
        Join: #{ text: "Join", color: "blue" },
        JoinAck: #{ text: "JoinAck", color: "gray" },
        Leave: #{ text: "Leave", color: "red" },
        LeaveAck: #{ text: "LeaveAck", color: "gray" },
        Transfer: #{ text: "Transfer {items}", color: "orange" },
        Stored: #{ text: "Stored", color: "green" },
        Get: #{ text: "Get {key}", color: "purple" },
        initial: #{ en: "Initial members", zh: "初始成员数" },
        vnodes: #{ en: "Virtual nodes per member", zh: "每个成员的虚拟节点数" },
        salt: #{ en: "Hash salt", zh: "哈希盐值" },
        size: #{ en: "Positions on the ring", zh: "环上的位置数" },
        preloaded: #{ en: "Initial keys", zh: "初始键数" },
        automatic: #{ en: "Other nodes join by themselves", zh: "其余节点自行加入" },
        members: #{ en: "View", zh: "视图" },
        owners: #{ en: "Owner of each key", zh: "各键的所属节点" },
        stored: #{ en: "Stored keys", zh: "保存的键" },
        unaware: #{ en: "Nodes to notify", zh: "待通知的节点" },
        versions: #{ en: "Membership versions", zh: "成员版本号" },
    },
    rules: #{
        JOINS: #{ en: "{node} joins the ring at {at}", zh: "{node} 在位置 {at} 加入环" },
        LEAVES: #{ en: "{node} leaves the ring", zh: "{node} 退出环" },
        LOCATES: #{
            en: "{node} computes that key {key} belongs to {owner:node}",
            zh: "{node} 算出键 {key} 属于 {owner:node}",
        },
        TRANSFERS: #{
            en: "{node} sends {keys} to {to:node}", zh: "{node} 把{keys} 发给 {to:node}",
        },
        STORES: #{ en: "{node} stores {keys}", zh: "{node} 保存{keys}" },
        SERVES: #{ en: "{node} serves key {key}", zh: "{node} 处理对键 {key} 的读取" },
        MISSES: #{ en: "{node} does not have key {key}", zh: "{node} 上没有键 {key}" },
    },
    bugs: #{
        h1: #{
            text: #{ en: "Keys are placed by hash mod N.", zh: "按哈希值对 N 取模来放置键。" },
            breaks: ["Monotonicity"],
            source: "Karger et al. 1997, section 4.1",
        },
        h2: #{
            text: #{ en: "A node deletes keys as it sends them.", zh: "节点一发出键就将其删除。" },
            breaks: ["KeysAreStored"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }
fn tint(node) { [0, 3, 2, 1, 4, 5][node % 6] }
fn last_position() { setting("size") - 1 }

fn default_position(node) {
    let size = setting("size");
    if size < 100 { node * size / node_count() } else { hash(KEYS_MAX + node * VNODES_MAX) }
}

fn list(items) {
    let text = items.reduce(|text, key| if text == () { `${key}` } else { `${text}, ${key}` });
    t(`${if items.len() == 1 { "key" } else { "keys" }} ${text}`, `键 ${text}`)
}

fn input_warning(request) {
    if request == () { return; }
    t("this request only reads a random key; use the commands “add” and “lookup”",
        "这个请求只是随机读取一个键；请改用命令“add”和“lookup”")
}

// A lesson's focus "modulo" shows only hash mod N, and "modulo-next" its effect on the next join.
// zh: 教程的 focus 为 "modulo" 时只显示取模方案，为 "modulo-next" 时显示下一次加入对它的影响。
fn diagrams(nodes) {
    let view = nodes
        .filter(|node| node.id in (node.disk.members ?? (0..setting("initial"))))
        .map(|node| node.id);
    let changes = events("JOINS").filter(|e| e.node in view)
        + events("LEAVES").filter(|e| !(e.node in view));
    changes.sort(|a, b| a.number - b.number);
    let changed = changes.pop()?.node;
    if selection().focus == "modulo-next" && changed == () {
        changed = view.len();
        view.push(changed);
    }
    let before = nodes.map(|node| node.id).filter(|node| (node in view) != (node == changed));
    if before == [] { before = view; changed = (); }
    let ring = ring_of(view, setting("vnodes"));
    let old = ring_of(before, setting("vnodes"));
    let hashes = nodes.reduce(|all, node| all + (node.disk.stored ?? []), initial_keys());
    hashes.sort();
    hashes.dedup();
    // Nodes that will join by themselves appear only then.
    // zh: 将自行加入的节点，到加入时才显示。
    let outside = nodes
        .filter(|node| !(node.id in view) && (node.disk.versions != () || !setting("automatic")))
        .map(|node| #{
            node: node.id, at: position(node.id, 0), look: "pending", color: "gray",
            text: position(node.id, 0), note: t("not a member", "不是成员"),
        });
    if view == [] { return [hash_ring([], [], []) + #{ members: outside }, holdings(nodes, [])]; }
    let on_ring = hashes.map(|key| [successor(old, key).node, successor(ring, key).node]);
    let modulo = hashes.map(|key| [before[key % before.len()], view[key % view.len()]]);
    let placed = [];
    for (key, i) in hashes {
        let owner = if bug("h1") { modulo[i][1] } else { on_ring[i][1] };
        let look = if key in (nodes[owner].disk.stored ?? []) { "solid" } else { "pending" };
        placed.push(#{ id: key, at: key, text: key, color: tint(owner), look: look });
    }
    let main = hash_ring(ring, old, placed);
    main.members += outside;
    let panels = [
        main,
        holdings(nodes, ring),
        if hashes != [] { owner_table(hashes, on_ring, modulo, before.len(), view.len()) },
        if changed != () { cost(on_ring, modulo, changed, before.len(), view.len()) },
        shares("shares", ring, view),
        #{
            kind: "lanes", id: "transfers", title: t("Key transfers", "键的迁移"),
            messages: ["Transfer"],
        },
    ];
    if setting("vnodes") > 1 {
        let single = ring_of(view, 1);
        let title = t("With one position per node", "每个节点一个位置时");
        panels.push(hash_ring(single, single, []) + #{ id: "single", title: title, messages: [] });
        panels.push(shares("single-shares", single, view));
    }
    panels
}

fn holdings(nodes, ring) {
    let owned = owned_positions(ring);
    #{
        kind: "matrix", id: "nodes", title: t("Nodes", "节点"),
        columns: [t("Share of the ring", "占环的比例"), t("Stored keys", "保存的键")],
        rows: nodes.map(|node| {
            let stored = node.disk.stored ?? [];
            stored.sort();
            let share = if owned[node.id] > 0 { `${percent(owned[node.id])}%` };
            #{ node: node.id, cells: [share, #{ chips: stored, look: "bare" }] }
        }),
    }
}

fn hash_ring(ring, old, placed) {
    let is_sparse = ring.all(|point| point.at == position(point.node, 0));
    let members = [];
    let arcs = [];
    // The larger ring also has the arcs of the node that joined or left.
    // zh: 较大的那个环还包含刚加入或退出的节点的弧。
    let points = if ring != [] && old.len() > ring.len() { old } else { ring };
    let now = ring.map(|point| point.node);
    let before = old.map(|point| point.node);
    for (point, i) in if bug("h1") { [] } else { points } {
        let owner = if point.node in now { point.node } else { successor(ring, point.at).node };
        let node = name(owner);
        let former = name(point.node);
        if !(point.node in before) { former = name(successor(old, point.at).node); }
        arcs.push(#{
            id: `${node}-${point.at}`, from: points[i - 1].at, to: point.at, color: tint(owner),
            text: if former != node { t(`from ${former} to ${node}`, `由 ${former} 转给 ${node}`) },
        });
    }
    for (point, i) in ring {
        let node = name(point.node);
        let low = (ring[i - 1].at + 1) % setting("size");
        let member = point + #{ color: tint(point.node) };
        if is_sparse && !bug("h1") {
            member.text = t(`${node} at ${point.at}`, `${node} 位于 ${point.at}`);
            member.note = t(`owns ${low} to ${point.at}`, `负责 ${low} 到 ${point.at}`);
        }
        members.push(member);
    }
    let last = last_position();
    #{
        kind: "ring", id: "ring", title: t("Hash ring", "哈希环"), size: setting("size"),
        note: if bug("h1") {
            t("Hash mod N ignores the nodes' positions.", "取模方案不考虑节点的位置。")
        } else {
            t(`A key sits at its hash, 0 to ${last}, and belongs to the next node clockwise.`,
                `哈希值为 0 到 ${last}，键属于顺时针方向的下一个节点。`)
        },
        members: members, arcs: arcs, keys: if selection().focus != "arcs" { placed },
        // With virtual nodes, a message has no single place on the ring.
        // zh: 有虚拟节点时，消息在环上没有唯一的起点和终点。
        messages: if is_sparse { ["Join", "Leave", "Transfer", "Stored", "Get"] } else { [] },
    }
}

// A move is a key's owner before and after the latest join or departure.
// zh: move 记录一个键在最近一次加入或退出前后的所属节点。
fn owner_cells(moves) {
    moves.map(|it| if it[0] == it[1] {
        #{ text: name(it[1]), look: "quiet" }
    } else {
        #{ text: name(it[1]), former: name(it[0]), color: "orange" }
    })
}

fn owner_table(hashes, on_ring, modulo, old, count) {
    let last = count - 1;
    let panel = #{
        kind: "matrix", id: "owners", title: t("Owner of each key", "每个键的所属节点"),
        corner: t("Key's hash", "键的哈希值"), columns: hashes.map(|key| #{ id: key, text: key }),
        rows: [
            #{ id: "ring", text: t("Hash ring", "哈希环"), cells: owner_cells(on_ring) },
            #{
                id: "modulo", text: t("Hash mod N", "对 N 取模"), cells: owner_cells(modulo),
                note: if old == count { `N = ${count}` } else { `N = ${old} → ${count}` },
            },
        ],
        legend: if old != count {
            [
                #{ text: t("moves, old owner struck out", "迁移，原节点已划去"), color: "orange" },
                #{ text: t("stays", "不动"), look: "quiet" },
            ]
        },
        note: t(`Remainders 0 to ${last} select the members in alphabetical order.`,
            `余数 0 到 ${last} 按字母顺序对应各成员。`),
    };
    if !(selection().focus in ["modulo", "modulo-next"]) { return panel; }
    let row = panel.rows[1];
    if old == count { row.cells = row.cells.map(|cell| cell + #{ look: "plain" }); }
    panel + #{
        title: t(`Owner of each hash, ${row.note}`, `各哈希值的所属节点，${row.note}`),
        corner: "", rows: [#{ id: row.id, text: "", cells: row.cells }],
    }
}

fn cost_cells(moves, changed, expected) {
    let moved = moves.filter(|it| it[0] != it[1]);
    let count = moved.len();
    let needless = moved.filter(|it| !(changed in it)).len();
    [t(`${count} of ${moves.len()}`, `${count} / ${moves.len()}`), needless, `${expected}%`]
}

fn cost(on_ring, modulo, changed, old, count) {
    let share = (200 / max(old, count) + 1) / 2;
    #{
        kind: "comparison", id: "cost",
        title: if count > old {
            t("The cost of one join", "一次加入的代价")
        } else {
            t("The cost of one departure", "一次退出的代价")
        },
        note: t(`The cluster goes from N = ${old} to ${count}.`,
            `节点数 N 从 ${old} 变为 ${count}。`),
        columns: [
            t("Rule", "方案"), t("Keys moved", "迁移的键"), t("Between old nodes", "原有节点之间"),
            t("Expected share", "期望迁移比例"),
        ],
        rows: [
            #{
                text: t("Hash ring", "哈希环"), cells: cost_cells(on_ring, changed, share),
                picked: !bug("h1"),
            },
            #{
                text: t("Hash mod N", "对 N 取模"), cells: cost_cells(modulo, changed, 100 - share),
            },
        ],
    }
}

fn percent(positions) { (200 * positions / setting("size") + 1) / 2 }

fn owned_positions(ring) {
    let size = setting("size");
    let owned = filled(node_count(), 0);
    for (point, i) in ring {
        owned[point.node] += (point.at - ring[i - 1].at + size - 1) % size + 1;
    }
    owned
}

fn shares(id, ring, view) {
    let owned = owned_positions(ring);
    let count = if id == "shares" { setting("vnodes") } else { 1 };
    let positions = if count == 1 { "1 position" } else { `${count} positions` };
    #{
        kind: "plot", id: id,
        title: t(`Shares with ${positions} per node`, `每个节点 ${count} 个位置时的份额`),
        y: #{ min: 0, max: 100, text: t("% of the ring", "占环的百分比") },
        bars: view.map(|node| #{
            id: name(node), y: percent(owned[node]), text: name(node), color: tint(node),
        }),
    }
}
