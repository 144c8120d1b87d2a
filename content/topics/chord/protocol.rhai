// Chord (Stoica et al. 2001, sections 4 and 5), with successor lists after Zave 2017.
// zh: Chord（Stoica 等 2001，第 4、5 节），后继列表的维护参考 Zave 2017。
const PERIOD = 1000;
const TIMEOUT = 500;

fn size() { 1 << setting("bits") }
fn id(node) { initial("id", node) ?? default_id(node) }

// True if the ID x lies strictly between a and b, going clockwise.
// zh: 判断 ID x 是否严格位于从 a 顺时针到 b 的区间内。
fn between(a, x, b) { if a < b { a < x && x < b } else { a < x || x < b } }
fn in_order(a, node, b) { between(id(a), id(node), id(b)) }
fn owns(predecessor, node, key) { key == id(node) || between(id(predecessor), key, id(node)) }
fn start(node, finger) { (id(node) + (1 << finger)) % size() }

fn look_up(key, tag) {
    rule("LOOKS_UP", #{ key: key, lookup: tag, own: id(me()) });
    this.find_successor(#{ type: "FindSuccessor", key: key, origin: me(), lookup: tag });
}

fn find_successor(query) {
    if owns(me(), this.successors[0], query.key) {
        let answer = query + #{ type: "Found", owner: this.successors[0], list: this.successors };
        send(query.origin, answer);
        if query.lookup != () { rule("RESOLVES", answer + #{ at: id(answer.owner) }); }
        return;
    }
    // Forward the query to the closest preceding finger. Finger 0 is the successor.
    // zh: 把查询转发给位于键之前且离键最近的 finger。第 0 项就是后继。
    let i = this.fingers.len() - 1;
    while this.fingers[i] == () || !between(id(me()), id(this.fingers[i]), query.key) { i -= 1; }
    let to = this.fingers[i];
    send(to, query);
    if this.unacked.is_empty() { set_timer("reroute", TIMEOUT); }
    this.unacked.push(#{ to: to, query: query });
    if query.lookup != () { rule("FORWARDS", query + describe_hop(this.fingers, i, query.key)); }
}

fn on_found(msg) {
    if msg.lookup != () {
        let get = #{ type: "Get", key: msg.key, lookup: msg.lookup };
        if msg.key in (this.pending ?? []) { get.confirm = true; }
        send(msg.owner, get);
    } else if msg.finger != () {
        if this.role == "member" { this.fingers[msg.finger] = msg.owner; }
    } else if this.role == "outside" {
        // A new node copies a whole list, because its successor may already have failed.
        // zh: 新节点要复制整个列表，因为它的后继可能已经宕机。
        let list = msg.list.filter(|node| node != me());
        if bug("c2") { list.truncate(1); }
        if list.is_empty() { return; }
        this.become_member(list);
        rule("JOINS", #{ successor: list[0], at: id(list[0]) });
    }
}

fn on_get(from, msg) {
    let fields = msg + #{ own: id(me()) };
    if this.predecessor == () || owns(this.predecessor, me(), msg.key) {
        rule("SERVES", fields);
        if msg.confirm == true { send(from, #{ type: "Served", key: msg.key }); }
    } else {
        rule("MISSES", fields);
    }
}

// The origin repeats a lookup until the owner has served it.
// zh: 发起方反复查找，直到所有者处理了请求。
fn attempt(key) {
    this.attempts = (this.attempts ?? 0) + 1;
    this.look_up(key, this.attempts * node_count() + me());
}

fn join(contact) {
    this.role = "outside";
    send(contact, #{ type: "FindSuccessor", key: id(me()), origin: me() });
    set_timer("join", TIMEOUT);
}

fn stabilize() {
    if this.unanswered >= 3 && this.successors.len() > 1 {
        rule("SUSPECTS", #{ successor: this.successors[0], at: id(this.successors[0]) });
        let rest = this.successors.extract(1);
        this.set_successors(rest);
    }
    this.unanswered += 1;
    send(this.successors[0], #{ type: "GetNeighbors" });
    set_timer("stabilize", TIMEOUT);
}

fn fix_finger(i) {
    this.find_successor(#{ type: "FindSuccessor", key: start(me(), i), origin: me(), finger: i });
}

// A closer node becomes the successor only after it has responded with its own list.
// zh: 更近的节点要先响应并给出自己的列表，才会被采纳为后继。
fn on_neighbors(from, msg) {
    if from != this.successors[0] {
        if !in_order(me(), from, this.successors[0]) { return; }
        rule("ADOPTS_SUCCESSOR", #{ successor: from, at: id(from) });
    }
    this.set_successors([from] + msg.list);
    set_timer("stabilize", PERIOD);
    if msg.predecessor != () && in_order(me(), msg.predecessor, from) {
        send(msg.predecessor, #{ type: "GetNeighbors" });
    } else if !bug("c3") {
        send(from, #{ type: "Notify" });
    }
}

fn on_notify(from) {
    if this.predecessor == () || in_order(this.predecessor, from, me()) {
        rule("ADOPTS_PREDECESSOR", #{ predecessor: from, at: id(from) });
        this.predecessor = from;
    }
    if from == this.predecessor { set_timer("predecessor", 3 * PERIOD); }
}

// A departing node introduces its neighbors to each other. Fingers are repaired later.
// zh: 退出的节点把前驱和后继互相介绍给对方。finger 留待以后修复。
fn leave() {
    let next = this.successors[0];
    let msg = #{ type: "Leave", predecessor: this.predecessor, list: this.successors };
    rule("LEAVES", #{ own: id(me()), successor: next, at: id(next) });
    send(next, msg);
    if this.predecessor != () && this.predecessor != next { send(this.predecessor, msg); }
    this = #{ role: "away", position: this.position, attempts: this.attempts, disk: this.disk };
    this.disk.has_left = true;
    for timer in ["stabilize", "fix_fingers", "predecessor", "reroute", "retry"] {
        cancel_timer(timer);
    }
}

fn on_leave(from, msg) {
    if from == this.successors[0] {
        this.set_successors(msg.list);
        rule("ADOPTS_SUCCESSOR", #{ successor: msg.list[0], at: id(msg.list[0]) });
    }
    if from == this.predecessor {
        this.predecessor = ();
        if msg.predecessor == () || msg.predecessor == from { return; }
        this.predecessor = msg.predecessor;
        rule("ADOPTS_PREDECESSOR", #{ predecessor: msg.predecessor, at: id(msg.predecessor) });
    }
}

// The list is long enough to outlast any minority of crashes, and ends after one full circle.
// zh: 列表的长度足以容忍任意少数节点宕机，且最多绕环一周。
fn set_successors(candidates) {
    let list = [];
    let last = me();
    for node in candidates {
        if !in_order(last, node, me()) { list.push(me()); break; }
        list.push(node);
        last = node;
    }
    list.truncate((node_count() + 1) / 2);
    if bug("c1") { list.truncate(1); }
    this.successors = list;
    this.fingers[0] = list[0];
    this.unanswered = 0;
}

fn on_message(from, msg) {
    if msg.type == "Found" { this.on_found(msg); return; }
    if this.role != "member" { return; }
    switch msg.type {
        "FindSuccessor" => { send(from, #{ type: "Ack" }); this.find_successor(msg); }
        "Ack" => { this.take_unacked(from); }
        "GetNeighbors" => send(from, #{
            type: "Neighbors", predecessor: this.predecessor, list: this.successors,
        }),
        "Neighbors" => this.on_neighbors(from, msg),
        "Notify" => this.on_notify(from),
        "Get" => this.on_get(from, msg),
        "Served" => {
            this.pending = (this.pending ?? []).filter(|key| key != msg.key);
            if this.pending.is_empty() { cancel_timer("retry"); }
        }
        "Leave" => this.on_leave(from, msg),
    }
}

fn on_timer(timer) {
    switch timer {
        "join" => this.join(pick(peers())),
        "stabilize" => this.stabilize(),
        "predecessor" => { this.predecessor = (); }
        "fix_fingers" => {
            this.next = this.next % (setting("bits") - 1) + 1;
            this.fix_finger(this.next);
            set_timer("fix_fingers", 2 * PERIOD);
        }
        // Route around a silent finger. Only stabilization replaces a silent successor.
        // zh: 绕过没有响应的 finger。没有响应的后继只能由稳定化过程替换。
        "reroute" => {
            let silent = this.unacked[0].to;
            let hops = this.take_unacked(silent);
            let is_stuck = silent == this.successors[0];
            if !is_stuck { this.fingers = this.fingers.map(|node| if node != silent { node }); }
            for hop in hops {
                if hop.query.lookup != () {
                    let fields = hop.query + #{ to: silent, at: id(silent) };
                    if is_stuck { rule("DROPS", fields); } else { rule("REROUTES", fields); }
                }
                if !is_stuck { this.find_successor(hop.query); }
            }
        }
        "retry" => for key in this.pending {
            rule("RETRIES", #{ key: key });
            this.attempt(key);
            set_timer("retry", 2 * PERIOD);
        },
    }
}

fn take_unacked(node) {
    if this.unacked.is_empty() { return []; }
    if this.unacked[0].to == node { set_timer("reroute", TIMEOUT); }
    let hops = this.unacked.drain(|hop| hop.to == node);
    if this.unacked.is_empty() { cancel_timer("reroute"); }
    hops
}

fn become_member(successors) {
    this.role = "member";
    this.fingers = filled(setting("bits"), ());
    this.next = 0;
    this.unacked = [];
    this.set_successors(successors);
    cancel_timer("join");
    set_timer("stabilize", PERIOD, 2 * PERIOD);
    set_timer("fix_fingers", PERIOD, 3 * PERIOD);
}

fn joins_later(node) { node in [3, 2].extract(0, setting("joiners")) }

// The initial members start as an ideal ring. Other nodes, and restarted ones, must join.
// zh: 初始成员一开始就构成理想的环。其他节点和重启的节点都要执行加入流程。
fn on_start() {
    this.position = id(me());
    if initial("away", me()) {
        this.role = "away";
    } else if this.disk.has_started == true || joins_later(me()) {
        this.role = "outside";
        set_timer("join", PERIOD, 3 * PERIOD);
    } else {
        let ring = peers().filter(|node| !joins_later(node) && !initial("away", node));
        ring.sort(|a, b| if in_order(me(), a, b) { -1 } else { 1 });
        ring.push(me());
        this.become_member(ring);
        this.predecessor = ring[ring.len() - 2];
        set_timer("predecessor", 3 * PERIOD);
        for i in 1..setting("bits") {
            let key = start(me(), i);
            this.fingers[i] = ring.find(|node| owns(me(), node, key));
        }
    }
    this.disk.has_started = true;
}

fn on_command(command) {
    let node = name(me());
    if command.type == "join" && this.role == "member" {
        refuse(t(`${node} is already a member. Let it leave, or start it outside the ring in Setup`,
            `${node} 已经是成员。请先让它退出，或在设置中让它从环外开始`));
    } else if command.type != "join" && this.role != "member" {
        refuse(t(`${node} must join the ring first`, `${node} 需要先加入环`));
    }
    switch command.type {
        "lookup" => {
            this.pending = (this.pending ?? []).filter(|key| key != command.key) + [command.key];
            if this.pending.len() > 8 {
                refuse(t(`${node} has 8 unfinished lookups`, `${node} 已有 8 个查找未完成`));
            }
            if this.pending.len() == 1 { set_timer("retry", 2 * PERIOD); }
            this.attempt(command.key);
        }
        "join" => {
            rule("CONTACTS", #{ own: id(me()), contact: command.peer });
            this.join(command.peer);
        }
        "leave" => {
            if this.successors[0] == me() {
                refuse(t(`${node} is the last member`, `${node} 是最后一个成员`));
            }
            this.leave();
        }
        "stabilize" => {
            rule("STABILIZES");
            this.stabilize();
            for i in 1..setting("bits") { this.fix_finger(i); }
        }
    }
}

// A client's write looks up its value once. Any other request looks up a random key.
// zh: 客户端的写请求把写入的值当作键查找一次，其他请求随机查找一个键。
fn on_request(request) {
    if this.role != "member" { return; }
    let key = if request.op == "set" { request.value & (size() - 1) } else { random(size()) };
    this.look_up(key, request.id);
}

// The properties measure clockwise distances, so that they share no mistake with the handlers.
// zh: 各性质改用顺时针距离来计算，以免与处理函数犯同样的错误。
fn gap(from, to) { (to - from) & ((1 << setting("bits")) - 1) }
fn first_from(ring, key) {
    let gaps = ring.map(|node| gap(key, id(node)));
    ring[gaps.index_of(gaps.reduce(|a, b| min(a, b), gaps[0]))]
}

// A successor list covers half of the cluster, and starts with at most the initial members. Lists
// still name a node that has left, so it counts as a failure.
// zh: 后继列表覆盖半个集群，且起初至多包含初始成员。退出的节点仍留在别人的列表里，所以也算作故障。
fn too_many_failures(nodes) {
    let failed = nodes.filter(|node| {
        node.disk.has_left == true || (!node.up && node.disk.has_started == true)
    }).len();
    if failed == 0 { return; }
    let members = nodes.filter(|node| !joins_later(node.id) && !initial("away", node.id)).len();
    let limit = min(members, (node_count() + 1) / 2) - 1;
    if failed <= limit { return; }
    not_applicable(t(`${failed} of the nodes crashed or left, but this ring tolerates ${limit}`,
        `已有 ${failed} 个节点宕机或退出，而这个环最多容忍 ${limit} 个`))
}

/// Following first live successors leads every member into the same ring, which is in ID order.
/// Chord's guarantees assume that fewer nodes leave or crash than a successor list holds.
/// zh: 沿着各自第一个存活的后继走，所有成员都会进入同一个按 ID 排序的环。
/// zh: Chord 的保证以退出或宕机的节点数小于后继列表的长度为前提。
fn invariant_one_ordered_ring(nodes) {
    if this.is_broken == true {
        return too_many_failures(nodes) ?? not_applicable(t("too many nodes were down at once",
            "曾有过多节点同时宕机"));
    }
    let defect = ring_defect(nodes);
    if defect == () { return true; }
    let excuse = too_many_failures(nodes);
    this.is_broken = excuse != ();
    excuse ?? defect
}

fn ring_defect(nodes) {
    let lists = nodes.map(|node| node.successors);
    let best = filled(lists.len(), ());
    for (list, node) in lists {
        if list == () { continue; }
        for other in list { if lists[other] != () { best[node] = other; break; } }
        if best[node] != () { continue; }
        // The nodes boot one at a time.
        // zh: 各节点是逐个启动的。
        if nodes[list[0]].disk.has_started == () { return; }
        return t(`${name(node)} has no live successor`, `${name(node)} 没有存活的后继`);
    }
    // One ordered ring passes position 0 exactly once.
    // zh: 唯一且有序的环恰好经过位置 0 一次。
    let laps = 0;
    for (next, node) in best {
        if next == () || id(next) > id(node) { continue; }
        let at = next;
        for hop in 0..best.len() { if at == node { laps += 1; break; } at = best[at]; }
    }
    if laps > 1 { t("the ring is split or out of order", "环已分裂或顺序错乱") }
}

/// Eventually, every member's successor and predecessor are its neighbors in ID order.
/// zh: 最终，每个成员的后继和前驱都是按 ID 顺序与它相邻的成员。
fn eventually_ring_stabilizes(nodes) {
    let ring = nodes.filter(|node| node.successors != ());
    ring.sort(|a, b| a.position - b.position);
    for i in 0..ring.len() {
        if ring[i - 1].successors[0] != ring[i].id || ring[i].predecessor != ring[i - 1].id {
            return too_many_failures(nodes) ?? false;
        }
    }
    true
}

/// A lookup that ends at a node with the correct successor names the key's owner. Each hop takes
/// the last finger before the key, and a node serves only the keys after its predecessor.
/// zh: 只要查找的最后一个节点的后继正确，查找给出的就是键的所有者。每一跳都选用键之前的最后一个
/// zh: finger；节点只处理前驱之后的键。
fn invariant_lookups_find_owner(nodes, event) {
    if event.type != "send" { return true; }
    let msg = event.msg;
    if msg.lookup == () && msg.type != "Served" { return true; }
    let node = nodes[event.node];
    if msg.type == "Get" || node.role != "member" { return true; }
    let after = node.position + 1;
    if msg.type == "FindSuccessor" {
        let left = gap(after, msg.key);
        let best = node.fingers.filter(|to| to != () && gap(after, id(to)) < left).pop();
        if event.to == best { return true; }
        return t(`${name(node.id)} takes the wrong finger`, `${name(node.id)} 选错了 finger`);
    }
    let ring = [node.id, node.predecessor ?? node.id];
    if msg.type == "Found" {
        ring = nodes.filter(|it| it.role == "member").map(|it| it.id);
        if msg.list[0] != first_from(ring, after) { return true; }
    }
    let named = name(msg.owner ?? node.id);
    let owner = name(first_from(ring, msg.key));
    if named == owner { return true; }
    t(`the lookup of ${msg.key} names ${named}, but the owner is ${owner}`,
        `对 ${msg.key} 的查找给出了 ${named}，而所有者是 ${owner}`)
}

/// Finger i is the result of a lookup of ID + 2^i. No neighbor points to a node after its Leave.
/// zh: 第 i 个 finger 是查找 ID + 2^i 的结果。相邻节点收到 Leave 后，不再指向退出的节点。
fn invariant_pointers_are_updated(nodes, event) {
    if event.type !in ["start", "receive"] { return true; }
    let msg = event.msg;
    if event.type == "receive" && msg.finger == () && msg.type != "Leave" { return true; }
    let node = nodes[event.node];
    if node.fingers == () { return true; }
    let own = id(node.id);
    if event.type == "start" {
        let ring = nodes.map(|it| it.id).filter(|it| !joins_later(it) && !initial("away", it));
        node.fingers.all(|to, i| to == first_from(ring, own + 2 ** i))
    } else if msg.type == "Leave" {
        node.predecessor != event.from && node.fingers[0] != event.from
    } else if msg.type == "Found" {
        gap(own, msg.key) == 2 ** msg.finger && node.fingers[msg.finger] == msg.owner
    }
}

/// Every join ends, and so does every lookup that a command started.
/// zh: 每次加入都会完成，由命令发起的每次查找也都会结束。
fn eventually_lookups_and_joins_end(nodes) {
    if nodes.all(|node| node.role != "outside" && (node.pending ?? []) == []) { return true; }
    if nodes.all(|node| node.role != "member") {
        return not_applicable(t("the ring has no members", "环中没有成员"));
    }
    too_many_failures(nodes) ?? false
}

/// Each command starts its operation.
/// zh: 每条命令都会启动相应的操作。
fn invariant_commands_take_effect(nodes, event) {
    if event.type !in ["start", "command"] { return true; }
    if event.type == "command" { this.is_used = true; }
    if event.type == "start" {
        return this.is_used ?? not_applicable(t("no command has been given", "尚未执行任何命令"));
    }
    let node = nodes[event.node];
    let sent = event.messages_sent;
    switch event.command.type {
        "lookup" => event.command.key in node.pending && sent[0].msg.key == event.command.key,
        "join" => sent[0].to == [event.command.peer] && sent[0].msg.key == id(node.id),
        "leave" => {
            let told = sent.map(|it| it.to[0]);
            node.role == "away" && sent[0].msg.list[0] in told
                && (sent[0].msg.predecessor ?? told[0]) in told
        }
        _ => sent.len() == setting("bits"),
    }
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: "Chord",
    nodes: 7,
    node_range: [2, 16],
    clients: 1,
    workload: 1000,
    // Loss, partitions and pauses make live successors look dead, which can split the ring.
    // zh: 丢包、分区和暂停会让存活的后继被误判为宕机，可能导致环分裂。
    delay_bound: 100,
    faults: ["crash", "duplication", "delay"],
    deadline: 12000,
    settings: #{
        joiners: #{ value: 2, min: 0, max: 2, fixed: true },
        bits: #{ value: 6, min: 3, max: 10, fixed: true },
    },
    initial: [
        #{ id: "id", text: "ID", max: "last_id", value: "default_id", distinct: true },
        #{ id: "away", text: #{ en: "Starts outside the ring", zh: "从环外开始" }, set: true },
    ],
    commands: [
        #{
            id: "lookup", text: #{ en: "Look up", zh: "查找" }, node: #{ en: "from", zh: "发起方" },
            arguments: [#{ id: "key", text: #{ en: "key", zh: "键" }, max: "last_id", value: 54 }],
        },
        #{
            id: "join", text: #{ en: "Join", zh: "加入" }, node: #{ en: "node", zh: "节点" },
            peer: #{ en: "via", zh: "经由" },
        },
        #{ id: "leave", text: #{ en: "Leave", zh: "退出" }, node: #{ en: "node", zh: "节点" } },
        #{ id: "stabilize", text: #{ en: "Stabilize", zh: "稳定化" } },
    ],
    opening: [
        "nodes=10 clients=0 delay=40 joiners=0 id=1,8,14,21,32,38,42,48,51,56",
        "50ms admin B lookup 54",
    ],
    messages: ["FindSuccessor", "Found", "Get", "GetNeighbors", "Notify", "Ack", "Neighbors"],
    timers: ["reroute", "stabilize", "predecessor", "join", "fix_fingers"],
    show: #{ headline: "position" },
    layout: "diagram",
    diagrams: true,
    labels: #{
        FindSuccessor: #{ text: "FindSuccessor {key}", color: "purple" },
        Found: #{
            text: #{ en: "Owner is {owner:node}", zh: "归 {owner:node} 负责" }, color: "green",
        },
        Ack: #{ text: "Ack", color: "gray" },
        Get: #{ text: "Get {key}", color: "blue" },
        Served: #{ text: "Served {key}", color: "green" },
        GetNeighbors: #{ text: "GetNeighbors", color: "slate" },
        Neighbors: #{ text: "Neighbors", color: "green" },
        Notify: #{ text: "Notify", color: "orange" },
        Leave: #{ text: "Leave", color: "red" },
        joiners: #{ en: "Nodes that join later", zh: "稍后加入的节点数" },
        bits: #{ en: "Bits per ID", zh: "ID 的位数" },
        member: #{ en: "member", zh: "成员" },
        outside: #{ en: "not joined", zh: "未加入" },
        away: #{ en: "outside the ring", zh: "在环外" },
        position: "ID",
        predecessor: #{ en: "Predecessor", zh: "前驱" },
        successors: #{ en: "Successor list", zh: "后继列表" },
        fingers: #{ en: "Fingers", zh: "Finger 表" },
        next: #{ en: "Last refreshed finger", zh: "最近刷新的 finger" },
        unacked: #{ en: "Unacknowledged hops", zh: "未确认的转发" },
        unanswered: #{ en: "Unanswered probes", zh: "未响应的探测" },
        pending: #{ en: "Keys being looked up", zh: "正在查找的键" },
        attempts: #{ en: "Lookup attempts", zh: "查找次数" },
        has_started: #{ en: "Has started", zh: "启动过" },
        has_left: #{ en: "Has left", zh: "退出过" },
    },
    rules: #{
        LOOKS_UP: #{ en: "{node} ({own}) looks up key {key}", zh: "{node}（{own}）查找键 {key}" },
        FORWARDS: #{
            en: "{node} forwards the lookup to {to:node} ({at}), {reason}",
            zh: "{node} 把查找转发给 {to:node}（{at}），{reason}",
        },
        RESOLVES: #{
            en: "{node} reports that its successor, {owner:node} ({at}), owns key {key}",
            zh: "{node} 答复：键 {key} 归它的后继 {owner:node}（{at}）负责",
        },
        SERVES: #{
            en: "{node} ({own}) serves key {key}", zh: "{node}（{own}）处理对键 {key} 的请求",
        },
        MISSES: #{
            en: "The lookup misses: {node} ({own}) does not own key {key}",
            zh: "查找落空：键 {key} 不归 {node}（{own}）负责",
        },
        REROUTES: #{
            en: "{to:node} ({at}) does not respond, so {node} routes key {key} around it",
            zh: "{to:node}（{at}）没有响应，{node} 绕过它继续查找键 {key}",
        },
        DROPS: #{
            en: "The lookup of key {key} fails: {node}'s successor, {to:node} ({at}), is silent",
            zh: "对键 {key} 的查找失败：{node} 的后继 {to:node}（{at}）没有响应",
        },
        RETRIES: #{
            en: "{node}'s lookup of key {key} times out", zh: "{node} 对键 {key} 的查找超时",
        },
        CONTACTS: #{
            en: "To join, {node} asks {contact:node} for the successor of its ID, {own}",
            zh: "{node} 为了加入，请 {contact:node} 查找其 ID {own} 的后继",
        },
        JOINS: #{
            en: "{node} joins with successor {successor:node} ({at})",
            zh: "{node} 加入，后继为 {successor:node}（{at}）",
        },
        LEAVES: #{
            en: "{node} ({own}) leaves, and its keys pass to {successor:node} ({at})",
            zh: "{node}（{own}）退出，它的键改由 {successor:node}（{at}）负责",
        },
        STABILIZES: #{
            en: "{node} checks its successor and refreshes its fingers",
            zh: "{node} 检查后继并刷新 finger",
        },
        SUSPECTS: #{
            en: "{node} removes its unresponsive successor, {successor:node} ({at})",
            zh: "{node} 移除没有响应的后继 {successor:node}（{at}）",
        },
        ADOPTS_SUCCESSOR: #{
            en: "{node} sets its successor to {successor:node} ({at})",
            zh: "{node} 把后继设为 {successor:node}（{at}）",
        },
        ADOPTS_PREDECESSOR: #{
            en: "{node} sets its predecessor to {predecessor:node} ({at})",
            zh: "{node} 把前驱设为 {predecessor:node}（{at}）",
        },
    },
    bugs: #{
        c1: #{
            text: #{ en: "A node keeps only one successor.", zh: "节点只保存一个后继。" },
            breaks: ["OneOrderedRing"],
            source: "Stoica et al. 2001, section 5.2",
        },
        c2: #{
            text: #{
                en: "A new node starts with one successor.", zh: "新节点加入时只有一个后继。",
            },
            breaks: ["OneOrderedRing"],
        },
        c3: #{
            text: #{ en: "A node never notifies its successor.", zh: "节点从不通知后继。" },
            breaks: ["RingStabilizes"],
            source: "Stoica et al. 2001, section 5.1",
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }
fn place(node) { t(`${name(node)} at ${id(node)}`, `${name(node)} (${id(node)})`) }
fn last_id() { size() - 1 }

// These IDs stand in for the hashes of the nodes' addresses.
// zh: 这些 ID 代替节点地址的哈希值。
const IDS = [5, 12, 19, 26, 32, 39, 43, 48, 53, 61];
fn default_id(node) {
    let count = node_count();
    let bits = setting("bits");
    if count > 10 || bits < 6 { return node * size() / count; }
    IDS[node * 10 / count] << (bits - 6)
}

fn input_warning(request) {
    if request == () {
        for node in 0..node_count() { if !joins_later(node) && !initial("away", node) { return; } }
        return t("no node starts in the ring, so none can join", "环中没有初始成员，节点无法加入");
    }
    if request.op == "set" && request.value >= 0 && request.value < size() {
        return t(`this request only looks up key ${request.value}; use the command “lookup”`,
            `这个请求只是查找键 ${request.value}；请改用命令“lookup”`);
    }
    t("this request looks up some other key; use the command “lookup”",
        "这个请求查找的是其他键；请改用命令“lookup”")
}

fn describe_hop(fingers, i, key) {
    let next = fingers.extract(i + 1).find(|node| node != () && node != me());
    let reason = if next == () || id(next) == key {
        t(`its last finger before ${key}`, `即 ${key} 之前的最后一个 finger`)
    } else {
        t(`because its next finger, ${name(next)} (${id(next)}), is past ${key}`,
            `因为下一个 finger ${name(next)}（${id(next)}）已越过 ${key}`)
    };
    #{ to: fingers[i], at: id(fingers[i]), finger: i, reason: reason }
}

fn members(nodes) {
    let ring = nodes.filter(|node| node.role == "member");
    ring.sort(|a, b| a.position - b.position);
    ring
}

// The main ring shows the latest lookup, until the membership changes.
// zh: 主图显示最近的一次查找，直到成员发生变化。
fn diagrams(nodes) {
    let lookup = events("LOOKS_UP").pop();
    let maintenance = [pointer_ring(nodes), pointer_table(nodes)];
    for step in if selection().focus == () { ["CONTACTS", "LEAVES", "STABILIZES"] } else { [] } {
        if lookup != () && events(step).some(|e| e.number > lookup.number) { lookup = (); }
    }
    if lookup == () {
        maintenance.insert(1, all_fingers(nodes, ()));
        if selection().focus in ["owner", "path"] {
            maintenance.push(#{
                kind: "ring", id: "lookup", title: t("The ring", "环"), size: size(),
                members: member_tiles(nodes),
            });
        }
        return maintenance;
    }
    let tag = lookup.lookup;
    let queries = messages("FindSuccessor").filter(|m| m.msg.lookup == tag);
    lookup.hops = [];
    for e in events("FORWARDS") {
        if e.lookup != tag { continue; }
        // A duplicated or rerouted query replaces the path from its sender onward.
        // zh: 重复或改道的查询会替换从发送方起的那段路径。
        lookup.hops.retain(|hop| between(id(hop.node), id(e.node), e.key));
        let query = queries.find(|m| m.from == e.node && m.to == e.to);
        lookup.hops.push(e + #{ query: query });
    }
    lookup.answer = events("RESOLVES").find(|e| e.lookup == tag);
    lookup.path = [lookup.node] + lookup.hops.map(|e| e.to);
    [
        lookup_ring(nodes, lookup), all_fingers(nodes, lookup.hops), route_fingers(lookup),
        distances(nodes, lookup),
    ] + maintenance
}

fn member_tiles(nodes) {
    nodes.map(|node| {
        let tile = #{ node: node.id, at: id(node.id), text: id(node.id) };
        if !(node.role in ["outside", "away"]) { return tile; }
        tile + #{ look: "pending", color: "gray", note: t("not joined", "未加入") }
    })
}

fn successor_chords(nodes) {
    nodes.map(|node| if node.successors != () {
        #{ id: name(node.id), from: id(node.id), to: id(node.successors[0]), color: "slate" }
    })
}

fn finger_chords(node, fingers, except) {
    let chords = #{};
    for (to, i) in fingers {
        if to == () || to == except || to == node { continue; }
        let earlier = chords[name(to)];
        let text = if earlier == () { `+${1 << i}` } else { `${earlier.text}, +${1 << i}` };
        chords[name(to)] = #{ id: name(to), from: id(node), to: id(to), text: text };
    }
    chords.values()
}

// A lesson's focus "owner" or "successors" shows the ring without fingers.
// zh: 教程的 focus 为 "owner" 或 "successors" 时，不画 finger。
fn lookup_ring(nodes, lookup) {
    let key = lookup.key;
    let tag = lookup.lookup;
    let focus = selection().focus;
    let panel = #{
        kind: "ring", id: "lookup", size: size(),
        title: t(`${name(lookup.node)} looks up key ${key}`, `${name(lookup.node)} 查找键 ${key}`),
        note: t(`IDs run from 0 to ${last_id()}. The next node clockwise owns a key.`,
            `ID 从 0 到 ${last_id()}。键归顺时针方向的下一个节点负责。`),
        members: member_tiles(nodes), keys: [#{ id: key, at: key, text: key, color: "purple" }],
        arcs: [], messages: [],
    };
    let ring = members(nodes).map(|node| node.id);
    for (node, i) in ring {
        if !owns(ring[i - 1], node, key) { continue; }
        let low = start(ring[i - 1], 0);
        panel.arcs.push(#{
            id: "owner", from: id(ring[i - 1]), to: id(node), color: "green",
            text: t(`${name(node)} owns ${low} to ${id(node)}`,
                `${name(node)} 负责 ${low} 到 ${id(node)}`),
        });
        panel.members[node].color = "green";
    }
    if focus == "owner" { return panel; }
    if focus == "successors" { return panel + #{ chords: successor_chords(nodes) }; }
    let first = if focus != "fingers" { lookup.path.get(1) };
    panel.chords = [];
    if focus == "fingers" || (focus == () && type_of(tag) == "string") {
        panel.chords = finger_chords(lookup.node, state_at(lookup).fingers, first);
    }
    if focus == "fingers" { return panel; }
    for node in lookup.path { panel.members[node].color = "purple"; }
    for (hop, i) in lookup.hops {
        let step = `finger +${1 << hop.finger}`;
        let text = t(`Hop ${i + 1}: ${step}`, `第 ${i + 1} 跳：${step}`);
        if hop.query != () { panel.messages.push(hop.query + #{ text: text }); continue; }
        panel.chords.push(#{ from: id(hop.node), to: id(hop.to), text: text, color: "purple" });
    }
    for kind in ["Found", "Get"] {
        panel.messages += messages(kind).filter(|m| m.msg.lookup == tag);
    }
    let miss = events("MISSES").find(|e| e.lookup == tag);
    if miss != () {
        let node = name(miss.node);
        let text = t(`${node} does not own key ${key}`, `键 ${key} 不归 ${node} 负责`);
        panel.verdict = #{ text: text, color: "red" };
    } else if lookup.answer == () && events("DROPS").some(|e| e.lookup == tag) {
        panel.verdict = #{ text: t("The lookup failed", "查找失败"), color: "red" };
    }
    panel
}

fn step_columns() { filled(setting("bits"), 0).map(|it, i| #{ id: 1 << i, text: `+${1 << i}` }) }

fn all_fingers(nodes, hops) {
    let ids = nodes.map(|node| id(node.id));
    let ring = members(nodes).map(|node| node.position);
    let stale = #{ text: t("out of date", "尚未更新"), color: "orange" };
    let legend = [(), (), ()];
    let rows = [];
    for node in nodes {
        let cells = filled(setting("bits"), ());
        for (to, i) in node.fingers ?? [] {
            if to == () { continue; }
            let from = start(node.id, i);
            cells[i] = #{ text: ids[to], look: "plain" };
            if ids[to] == (ring.find(|at| at >= from) ?? ring[0]) { continue; }
            cells[i] = stale + #{ text: ids[to] };
            legend[2] = stale;
        }
        rows.push(#{ node: node.id, text: ids[node.id], cells: cells });
    }
    if hops != () {
        legend[0] = #{ text: t("hop taken", "已完成的跳"), color: "purple" };
        legend[1] = #{ text: t("hop in flight", "传输中的跳"), color: "purple", look: "pending" };
    }
    for hop in hops ?? [] {
        if (nodes[hop.node].fingers ?? []).get(hop.finger) != hop.to { continue; }
        let style = legend[if hop.query?.status == "in_flight" { 1 } else { 0 }];
        rows[hop.node].cells[hop.finger] = style + #{ text: hop.at };
    }
    #{
        kind: "matrix", id: "tables", title: t("Finger tables", "Finger 表"),
        note: t("The first node at or after ID + step.", "从 ID + 步长起的第一个节点。"),
        columns: step_columns(), rows: rows, legend: legend,
    }
}

fn route_fingers(lookup) {
    let has_route = selection().focus != "fingers";
    let rows = [];
    for hop in if lookup.hops.is_empty() { [lookup] } else { lookup.hops } {
        let cells = [];
        for (to, i) in state_at(hop).fingers {
            if to == () { cells.push(()); continue; }
            let from = start(hop.node, i);
            let cell = #{
                text: place(to), symbol: name(to), note: t(`start ${from}`, `起点 ${from}`),
                look: "plain",
            };
            if has_route && !between(id(hop.node), id(to), hop.key) { cell.look = "quiet"; }
            if has_route && i == hop.finger { cell += #{ look: "solid", color: "purple" }; }
            cells.push(cell);
        }
        rows.push(#{ node: hop.node, text: id(hop.node), cells: cells });
    }
    #{
        kind: "matrix", id: "fingers", title: t("Fingers on the route", "沿途的 finger"),
        note: t("A finger is the first node at or after its start: own ID + step.",
            "起点 = 自身 ID + 步长；finger 是从起点起的第一个节点。"),
        corner: t("Step", "步长"), rows: rows, columns: step_columns(),
        legend: if has_route {
            [
                #{ text: t("next hop", "下一跳"), color: "purple" },
                #{ text: t("before the key", "在键之前"), look: "plain" },
                #{ text: t("not before the key", "不在键之前"), look: "quiet" },
            ]
        },
    }
}

fn distances(nodes, lookup) {
    let key = lookup.key;
    let origin = id(lookup.node);
    let walk = nodes.filter(|node| node.role == "member" && between(origin, id(node.id), key));
    let hops = lookup.hops.len();
    #{
        kind: "plot", id: "distance", title: t("Distance left", "剩余距离"),
        note: t(`IDs from each node clockwise to key ${key}`, `从各节点顺时针到键 ${key} 的距离`),
        bars: lookup.path.map(|node| #{
            id: name(node), y: gap(id(node), key), text: name(node), color: "purple",
        }),
        footnote: if lookup.answer != () {
            t(`Hops: ${hops} with fingers, ${walk.len()} with successors only`,
                `使用 finger 需 ${hops} 跳，只用后继需 ${walk.len()} 跳`)
        },
    }
}

fn pointer_ring(nodes) {
    let arrows = [];
    for m in messages() {
        if m.status != "in_flight" || m.msg.type == "Ack" { continue; }
        if m.msg.type != "Neighbors" || m.msg.predecessor == () { arrows.push(m); continue; }
        let node = name(m.msg.predecessor);
        arrows.push(m + #{ text: t(`My predecessor is ${node}`, `我的前驱是 ${node}`) });
    }
    #{
        kind: "ring", id: "ring", size: size(), title: t("Successors", "后继"),
        note: t("A thin arrow leads from each member to its successor.",
            "细箭头从成员指向其后继。"),
        members: member_tiles(nodes), chords: successor_chords(nodes), messages: arrows,
    }
}

fn pointer_cell(actual, ideal) {
    let text = if actual == () { t("none", "无") } else { place(actual) };
    if actual == ideal { #{ text: text, look: "plain" } } else { #{ text: text, color: "orange" } }
}

fn pointer_table(nodes) {
    let ring = members(nodes);
    let columns = [
        #{ id: "predecessor", text: t("Predecessor", "前驱") },
        #{ id: "successor", text: t("Successor", "后继") },
    ];
    if selection().focus == () { columns.push(t("Later successors", "其余后继")); }
    let rows = [];
    for (node, i) in ring {
        let cells = [
            pointer_cell(node.predecessor, ring[i - 1].id),
            pointer_cell(node.successors[0], ring[(i + 1) % ring.len()].id),
            #{ chips: node.successors.extract(1).map(|other| name(other)), look: "bare" },
        ];
        rows.push(#{ node: node.id, text: id(node.id), cells: cells.extract(0, columns.len()) });
    }
    #{
        kind: "matrix", id: "pointers", title: t("Pointers", "指针"), columns: columns, rows: rows,
        legend: [#{ text: t("out of date", "尚未更新"), color: "orange" }],
    }
}
