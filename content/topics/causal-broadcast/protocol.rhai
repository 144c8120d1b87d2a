// Causal broadcast with vector clocks (Birman, Schiper and Stephenson, "Lightweight Causal and
// Atomic Group Multicast"). It tolerates delayed and reordered messages. It assumes that every
// message arrives exactly once, which reliable broadcast can provide.
// zh: 基于向量时钟的因果广播（Birman、Schiper 和 Stephenson，"Lightweight Causal and Atomic
// zh: Group Multicast"）。它能容忍消息延迟和乱序，但假设每条消息恰好到达一次，
// zh: 这一点可以由可靠广播来保证。

fn on_start() {
    this.role = "idle";
    // Entry i counts the messages from node i that this node has delivered.
    // zh: 第 i 个分量是本节点已交付的、来自节点 i 的消息数。
    this.clock = filled(node_count(), 0);
    // The hold-back queue contains messages that are waiting for their causal predecessors.
    // Its keys are the sender and the sequence number, as in "A3".
    // zh: 暂存队列，其中的消息正在等待各自的因果前驱。键由发送方和序号组成，如 "A3"。
    this.queue = #{};
}

// A command's message is a number, in which the last digit is the sender.
// zh: 命令广播的消息是一个数，它的个位表示发送方。
fn on_command(command) { this.causal_broadcast(10 * (this.clock[me()] + 1) + me()); }

fn on_request(request) { this.causal_broadcast(request); }

fn causal_broadcast(message) {
    this.clock[me()] += 1;
    deliver(message);
    broadcast(#{ type: "Data", clock: this.clock, sender: me(), message: message });
    let id = name(me()) + this.clock[me()];
    rule("BROADCASTS", #{ id: id, clock: this.clock, is_request: is_request(message) });
}

fn on_message(from, msg) {
    let key = name(from) + msg.clock[from];
    if msg.clock[from] <= this.clock[from] || key in this.queue { return; }
    this.queue[key] = msg;
    // Clients can cause a backlog that would exceed a handler's operation limit, so their messages
    // are delivered one at a time.
    // zh: 客户端可能造成大量积压，一次全部交付会超出处理函数的操作数上限，所以它们的消息逐条交付。
    this.deliver_ready(if is_request(msg.message) { 1 } else { 16 });
    if key in this.queue {
        rule("HOLDS", #{ id: key, from: from, needs: msg.clock, clock: this.clock });
    }
}

fn on_timer(name) { this.deliver_ready(1); }

// Each delivery may unblock other messages in the queue. After `limit` of them, a timer continues.
// zh: 每交付一条消息，队列中的其他消息都可能变为可交付。交付 `limit` 条之后，由定时器接着处理。
fn deliver_ready(limit) {
    let count = 0;
    while count < limit && this.deliver_next() { count += 1; }
    if count == limit && !this.queue.is_empty() { set_timer("deliver", 1); }
    this.role = if this.queue.is_empty() { "idle" } else { "waiting" };
}

fn deliver_next() {
    for sender in peers() {
        // Only the next message from each sender can be ready.
        // zh: 只有各发送方的下一条消息才可能满足交付条件。
        let key = name(sender) + (this.clock[sender] + 1);
        if key in this.queue && is_deliverable(this.queue[key], this.clock) {
            this.clock[sender] += 1;
            let msg = this.queue.remove(key);
            deliver(msg.message);
            rule("DELIVERS", #{ id: key, from: sender, needs: msg.clock, clock: this.clock });
            return true;
        }
    }
    false
}

// This node must have delivered every message that the sender had delivered.
// zh: 发送方此前交付过的消息，本节点都必须已经交付。
fn is_deliverable(msg, clock) {
    if bug("c1") { return true; }
    for i in 0..node_count() {
        if i != msg.sender && msg.clock[i] > clock[i] { return false; }
    }
    true
}

/// A node delivers a message only after all the messages that its sender had delivered.
/// zh: 节点交付一条消息之前，必须先交付其发送方此前交付过的所有消息。
fn invariant_causal_order(nodes, event) {
    if event.type != "deliver" { return true; }
    // In an invariant, `this` persists across events. Here it counts deliveries by node and sender.
    // zh: 在不变式中，`this` 的内容会跨事件保留。这里按发送方统计每个节点已交付的消息数。
    let counts = this[name(event.node)] ?? filled(node_count(), 0);
    // The sender delivers first, so its counts at that time identify the causal predecessors.
    // zh: 发送方总是最先交付自己的消息，所以它当时的计数就代表这条消息的因果前驱。
    let id = if is_request(event.value) { event.value.id } else { `${event.value}` };
    let message = this.remove(id) ?? #{ sender: event.node, causes: counts, deliveries: 0 };
    if message.causes.some(|count, i| count > counts[i]) {
        return t(`${name(event.node)} delivers a message before one of its causes`,
            `${name(event.node)} 交付了一条消息，却还没有交付它的因果前驱`);
    }
    counts[message.sender] += 1;
    this[name(event.node)] = counts;
    message.deliveries += 1;
    if message.deliveries < node_count() { this[id] = message; }
    true
}

/// A node delivers each message that it is asked to broadcast.
/// zh: 节点最终会交付每一条交给它广播的消息。
fn eventually_validity(nodes, event) {
    if event.type !in ["request", "arrive", "command", "deliver"] { return true; }
    if event.type == "request" { this[event.request.id] = false; }
    if event.type == "arrive" && event.request.id in this { this[event.request.id] = true; }
    // A command's message stays pending until its sender delivers it.
    // zh: 命令广播的消息在发送方交付之前一直处于待满足状态。
    if event.type == "command" { this[name(event.node)] = true; }
    if event.type == "deliver" {
        if is_request(event.value) { this.remove(event.value.id); }
        else if event.value % 10 == event.node { this.remove(name(event.node)); }
    }
    !this.values().contains(true)
}

fn is_request(message) { type_of(message) == "request" }

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Causal broadcast", zh: "因果广播" },
    node_range: [2, 5],
    clients: 3,
    workload: 500,
    delay: [10, 150],
    faults: ["delay", "pause", "clock"],
    checks: ["integrity", "convergence"],
    deadline: 2000,
    logical_clocks: true,
    diagrams: true,
    layout: "diagram",
    commands: [#{
        id: "broadcast", text: #{ en: "Broadcast", zh: "广播" }, node: #{ en: "from", zh: "从" },
    }],
    opening: [
        "clients=0 delay=60ms",
        "50ms admin A broadcast",
        "50ms hold A-C data 180ms",
        "140ms admin B broadcast",
    ],
    labels: #{
        Data: #{ text: "{clock}", color: "blue" },
        clock: #{ en: "Clock", zh: "时钟" },
        queue: #{ en: "Hold-back queue", zh: "暂存队列" },
        sender: #{ en: "Sender", zh: "发送方" },
        message: #{ en: "Message", zh: "消息" },
        idle: #{ en: "idle", zh: "空闲" },
        waiting: #{ en: "waiting", zh: "等待中" },
    },
    rules: #{
        BROADCASTS: #{
            en: "{node} delivers and broadcasts {id} with timestamp {clock}",
            zh: "{node} 交付并广播 {id}，时间戳为 {clock}",
        },
        DELIVERS: #{
            en: "{node} delivers {id} and sets its vector to {clock}",
            zh: "{node} 交付 {id}，把向量设为 {clock}",
        },
        HOLDS: #{
            en: "{node} holds {id} back: its timestamp is {needs}, but {node} has only {clock}",
            zh: "{node} 暂存 {id}：它的时间戳是 {needs}，而 {node} 的向量只有 {clock}",
        },
    },
    bugs: #{
        c1: #{
            text: #{
                en: "A receiver checks only the sender's entry, which gives FIFO order.",
                zh: "接收方只检查发送方的分量，因而只保证 FIFO 顺序。",
            },
            breaks: ["CausalOrder"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

fn input_warning(request) {
    if request == () { return; }
    t("a request is only broadcast, not executed; use the command `broadcast`",
        "请求只会被广播，不会被执行；请改用命令 `broadcast`")
}

fn latest(list, count) { list.extract(max(0, list.len() - count)) }

fn color_of(sender) { ["blue", "purple", "green", "slate", "orange"][sender % 5] }

fn diagrams(nodes) {
    let history = latest(events(), 64);
    let chosen = selection();
    let tests = history.filter(|e| e.needs != () && chosen.node in [(), e.node]);
    let test = tests.find(|e| e.number == chosen.event) ?? tests.get(-1);
    // Clients broadcast without end, so their runs show only the latest messages.
    // zh: 客户端会不停地广播，所以有客户端的运行只显示最近的消息。
    let is_busy = events("BROADCASTS").get(-1)?.is_request == true;
    let lanes = if is_busy { latest_broadcasts(nodes, history) } else { all_broadcasts(history) };
    let order = delivery_order(if is_busy { 4 } else { 8 });
    [timeline(lanes), state(nodes), delivery_test(test), order]
}

fn timeline(lanes) {
    lanes + #{
        kind: "lanes", id: "events", title: t("Broadcasts", "广播"),
        note: t("A vector counts the messages delivered from each node.",
            "向量统计已交付的、来自各节点的消息数。"),
    }
}

fn all_broadcasts(history) {
    let start = latest(events("BROADCASTS"), 32 / node_count()).get(0)?.time ?? 0;
    let dots = [];
    for e in history {
        let color = color_of(e.from ?? e.node);
        let dot = #{ event: e, id: e.id, text: e.id, note: e.clock, color: color };
        if e.rule == "HOLDS" {
            let text = t(`holds ${e.id}`, `暂存 ${e.id}`);
            dot = #{ event: e, id: `held-${e.id}`, text: text, color: "orange", look: "pending" };
            dot.note = e.clock;
        } else if dots.get(-1)?.event?.number == e.number {
            // One arrival can release several messages.
            // zh: 一条消息到达后，可能连带交付多条消息。
            let first = dots.pop();
            dot += #{ text: `${first.text}, ${e.id}`, color: first.color };
        }
        dots.push(dot);
    }
    let is_sparse = history.len() <= 10;
    let arrows = latest(messages(), 32).map(|m| arrow(m, m.ended == () || is_sparse));
    #{ events: dots, messages: arrows, since: start }
}

fn arrow(m, has_vector) {
    let id = `${name(m.from)}${m.msg.clock[m.from]}`;
    m + #{ text: if has_vector { `${id} ${m.msg.clock}` } else { id }, color: color_of(m.from) }
}

fn state(nodes) {
    let rows = nodes.map(|node| {
        let held = (node.queue ?? #{}).keys();
        let cell = #{ text: t("none", "无"), look: "quiet" };
        if !held.is_empty() {
            let text = held.extract(1, 3).reduce(|text, id| `${text}, ${id}`, held[0]);
            cell = #{ text: if held.len() > 4 { `${text}, …` } else { text }, color: "orange" };
        }
        #{ node: node.id, cells: if node.up { [#{ text: node.clock }, cell] } else { [] } }
    });
    #{
        kind: "matrix", id: "state", title: t("Vectors and queues", "向量与暂存队列"),
        columns: [t("Vector", "向量"), t("Held back", "暂存的消息")], rows: rows,
    }
}

fn latest_broadcasts(nodes, history) {
    let start = latest(events("BROADCASTS"), 2).get(0)?.time ?? 0;
    let dots = [];
    let spans = filled(node_count(), ());
    for e in history {
        if e.rule == "HOLDS" {
            let end = history.find(|d| d.rule == "DELIVERS" && d.node == e.node && d.id == e.id);
            if end == () && e.id !in (nodes[e.node].queue ?? #{}) { continue; }
            spans[e.node] = #{
                id: "held", node: e.node, from: e.time, to: end?.time, color: "orange",
                text: t(`holds ${e.id}`, `暂存 ${e.id}`),
            };
            continue;
        }
        let verb = if e.from == () { t("broadcasts", "广播") } else { t("delivers", "交付") };
        let color = color_of(e.from ?? e.node);
        dots.push(#{ event: e, id: e.id, text: e.id, note: verb, color: color });
    }
    let arrows = latest(messages(), 4 * node_count()).map(|m| arrow(m, true));
    #{ events: dots, spans: spans, since: start, messages: arrows }
}

fn delivery_test(e) {
    let panel = #{ kind: "comparison", id: "test", title: t("Delivery test", "交付条件") };
    if e == () { return panel + #{ note: t("No message received yet.", "尚未收到消息。") }; }
    let node = name(e.node);
    let before = e.clock;
    panel.verdict = #{ text: t(`${node} holds ${e.id}`, `${node} 暂存 ${e.id}`), color: "orange" };
    if e.rule == "DELIVERS" {
        before[e.from] -= 1;
        let text = t(`${node} delivers ${e.id}`, `${node} 交付 ${e.id}`);
        panel.verdict = #{ text: text, color: "green" };
    }
    panel.columns = [t("Vector", "向量")] + before.map(|count, i| name(i));
    panel.rows = [
        #{ text: t(`Message ${e.id}`, `消息 ${e.id}`), cells: e.needs },
        #{ text: t(`${node} had delivered`, `${node} 此前已交付`), cells: before },
    ];
    panel.relations = before.map(|count, i| {
        if e.needs[i] <= count { return t("ok", "满足"); }
        if i == e.from && e.needs[i] == count + 1 { return t("next", "下一条"); }
        #{ text: t("missing", "缺失"), color: "orange" }
    });
    panel
}

fn delivery_order(count) {
    let history = events().filter(|e| e.rule != "HOLDS");
    let lists = filled(node_count(), []);
    for e in history { lists[e.node].push(#{ text: e.id, color: color_of(e.from ?? e.node) }); }
    let width = 4;
    for list in lists { width = max(width, min(list.len(), count)); }
    #{
        kind: "matrix", id: "order", title: t("Delivery order", "交付顺序"),
        note: t(`The latest ${count}, from left to right.`, `最近 ${count} 条，从左到右。`),
        columns: filled(width, ""),
        rows: lists.map(|list, i| #{ node: i, cells: latest(list, count) }),
    }
}
