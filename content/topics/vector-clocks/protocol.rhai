// Vector clocks (Mattern, "Virtual Time and Global States of Distributed Systems").
// The clocks tolerate crashes and all network faults, and restarts if they are kept on disk.
// zh: 向量时钟（Mattern，"Virtual Time and Global States of Distributed Systems"）。
// zh: 它能容忍任何网络故障和宕机；如果时钟持久化，也能容忍重启。

fn on_start() {
    // Entry i counts the events of node i in this node's causal history.
    // zh: 第 i 个分量表示本节点的因果历史中包含节点 i 的多少个事件。
    this.clock = filled(node_count(), 0);
    this.clock[me()] = initial("clock", me());
    if this.disk.saved != () { this.clock = this.disk.saved; }
}

// Every event increments the node's own entry.
// zh: 每发生一个事件，节点就把自己的分量加 1。
fn tick() {
    this.clock[me()] += 1;
    if setting("durable") { this.disk.saved = this.clock; }
}

fn on_command(command) {
    switch command.type {
        "send" => this.send_to([command.peer]),
        "broadcast" => this.send_to(peers()),
        "local" => {
            this.tick();
            rule("TICKS", #{ clock: this.clock });
        }
    }
}

fn on_request(request) { this.send_to([pick(peers())]); }

fn send_to(receivers) {
    this.tick();
    for to in receivers { send(to, #{ type: "Message", clock: this.clock }); }
    rule("SENDS", #{ to: receivers, clock: this.clock });
}

fn on_message(from, msg) {
    let own = this.clock;
    for i in 0..node_count() {
        this.clock[i] = max(own[i], msg.clock[i]);
        if bug("v1") && i != from { this.clock[i] = own[i]; }
        if bug("v2") { this.clock[i] = own[i] + msg.clock[i]; }
    }
    this.tick();
    rule("RECEIVES", #{ own: own, received: msg.clock, clock: this.clock });

    // An application could use this test to detect conflicting updates.
    // zh: 应用可以用这个判断来发现相互冲突的更新。
    this.conflict = this.previous != () && are_concurrent(this.previous, msg.clock);
    if this.conflict { rule("DETECTS_CONCURRENCY", #{ first: this.previous, second: msg.clock }); }
    this.previous = msg.clock;
}

// Two different events are concurrent if neither happened before the other.
// zh: 如果两个不同的事件之间没有先于关系，它们就是并发的。
fn are_concurrent(a, b) {
    a != b && !happened_before(a, b) && !happened_before(b, a)
}

fn happened_before(a, b) {
    a != b && a.all(|count, i| count <= b[i])
}

/// If one event happened before another, it has a lower vector timestamp.
/// zh: 如果一个事件先于另一个事件发生，它的向量时间戳就更小。
fn invariant_clock_condition(nodes, event) {
    if event.type !in ["command", "arrive", "receive"] { return true; }
    let clock = nodes[event.node].clock;
    for cause in this.causes(event, clock) {
        if cause != clock && !cause.some(|count, i| count > clock[i]) { continue; }
        return t(`an event has timestamp ${clock}, but one before it has ${cause}`,
            `某个事件的时间戳是 ${clock}，而先于它的事件是 ${cause}`);
    }
    true
}

/// A clock counts only the events in its causal past.
/// zh: 时钟只计入因果历史中的事件。
fn invariant_no_future_events(nodes, event) {
    if event.type !in ["start", "command", "arrive", "receive"] { return true; }
    let clock = nodes[event.node].clock;
    for i in 0..node_count() {
        if !nodes[i].up { continue; }
        // A restart without a saved clock makes a node forget events that others have counted.
        // zh: 如果时钟没有持久化，重启会使节点忘记其他节点已经计入的事件。
        if nodes[i].clock[event.node] > clock[event.node] { return too_many(event.node); }
        if clock[i] > nodes[i].clock[i] { return too_many(i); }
    }
    if event.type == "start" { return true; }
    let causes = this.causes(event, clock);
    for i in 0..node_count() {
        let past = max(causes[0][i], causes[-1][i]) + if i == event.node { 1 } else { 0 };
        if clock[i] > past { return too_many(i); }
    }
    true
}

/// A send event's messages go to the chosen nodes and carry its timestamp.
/// zh: 发送事件的消息发往指定的节点，并携带该事件的时间戳。
fn invariant_timestamps_are_sent(nodes, event) {
    if event.type !in ["command", "arrive"] { return true; }
    let receivers = [];
    for sent in event.messages_sent {
        if sent.msg.clock == nodes[event.node].clock { receivers += sent.to; }
    }
    let others = nodes.map(|node| node.id).filter(|id| id != event.node);
    let is_right = switch event.command?.type {
        "send" => receivers == [event.command.peer],
        "broadcast" => receivers == others,
        "local" => receivers == [],
        _ => receivers.len() == 1 && receivers[0] in others,
    };
    if is_right { return true; }
    t(`${name(event.node)} does not send its timestamp to exactly the chosen nodes`,
        `${name(event.node)} 没有恰好向指定的节点发送它的时间戳`)
}

/// A node reports a conflict exactly when the last two timestamps that it received are concurrent.
/// zh: 当且仅当最近收到的两个时间戳并发时，节点才报告冲突。
fn invariant_concurrency_is_detected(nodes, event) {
    let node = name(event.node);
    if event.type == "start" { this.remove(node); }
    if event.type != "receive" { return true; }
    let last = this[node] ?? event.msg.clock;
    this[node] = event.msg.clock;
    let signs = last.map(|count, i| sign(count - event.msg.clock[i]));
    if nodes[event.node].conflict == (1 in signs && -1 in signs) { return true; }
    t(`${node} compares ${last} and ${event.msg.clock} incorrectly`,
        `${node} 对 ${last} 与 ${event.msg.clock} 的比较结果有误`)
}

// Returns the timestamps of the node's previous event and, for a receive, of the send event.
// In a property, `this` persists across events. Here it stores each node's latest timestamp.
// zh: 返回本节点上一个事件的时间戳；对于接收事件，还返回对应发送事件的时间戳。
// zh: 性质中的 `this` 会跨事件保留，这里记录的是每个节点最近的时间戳。
fn causes(event, clock) {
    let previous = this[name(event.node)] ?? filled(node_count(), 0);
    if name(event.node) !in this { previous[event.node] = initial("clock", event.node); }
    this[name(event.node)] = clock;
    if event.msg == () { [previous] } else { [previous, event.msg.clock] }
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Vector clocks", zh: "向量时钟" },
    node_range: [2, 5],
    workload: 300,
    delay: [30, 70],
    delay_bound: 120,
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "clock"],
    logical_clocks: true,
    diagrams: true,
    layout: "diagram",
    settings: #{ durable: #{ value: false, fixed: true } },
    commands: [
        #{
            id: "send", text: #{ en: "Send", zh: "发送" },
            node: #{ en: "from", zh: "从" }, peer: #{ en: "to", zh: "到" },
        },
        #{ id: "local", text: #{ en: "Local event", zh: "本地事件" } },
        #{
            id: "broadcast", text: #{ en: "Send to all", zh: "发给所有节点" },
            node: #{ en: "from", zh: "从" },
        },
    ],
    initial: [#{ id: "clock", text: #{ en: "Initial entry", zh: "初始分量" }, max: 999 }],
    opening: [
        "clients=0 durable=1 delay=60ms",
        "50ms admin A local",
        "100ms admin A send B",
        "190ms admin C local",
        "220ms admin B send C",
        "320ms admin A local",
    ],
    labels: #{
        Message: #{ text: "{clock}", color: "blue" },
        clock: #{ en: "Clock", zh: "时钟" },
        previous: #{ en: "Last timestamp received", zh: "上次收到的时间戳" },
        conflict: #{ en: "Last two received are concurrent", zh: "最近收到的两条消息并发" },
        saved: #{ en: "Saved clock", zh: "已保存的时钟" },
        durable: #{ en: "Keep clocks on disk", zh: "持久化时钟" },
    },
    rules: #{
        SENDS: #{ en: "{node} sends {clock} to {to:node}", zh: "{node} 向 {to:node} 发送 {clock}" },
        TICKS: #{
            en: "{node} has a local event and sets its clock to {clock}",
            zh: "{node} 发生一个本地事件，把时钟设为 {clock}",
        },
        RECEIVES: #{
            en: "{node} receives {received} and sets its clock to {clock}",
            zh: "{node} 收到 {received}，把时钟设为 {clock}",
        },
        DETECTS_CONCURRENCY: #{
            en: "{node} finds that the send events {first} and {second} are concurrent",
            zh: "{node} 发现发送事件 {first} 与 {second} 是并发的",
        },
    },
    bugs: #{
        v1: #{
            text: #{
                en: "A receiver merges only the sender's entry.",
                zh: "接收方只合并发送方的分量。",
            },
            breaks: ["ClockCondition"],
        },
        v2: #{
            text: #{ en: "A receiver adds the two vectors.", zh: "接收方把两个向量相加。" },
            breaks: ["NoFutureEvents"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

fn too_many(node) {
    t(`a clock counts too many events of ${name(node)}`, `某个时钟多计了 ${name(node)} 的事件`)
}

fn input_warning(request) {
    if request == () { return; }
    t("a request only sends a message to a random node; use the command `send`",
        "请求只会向随机节点发送一条消息；请改用命令 `send`")
}

fn latest(list, count) { list.extract(max(0, list.len() - count)) }

// Names an event after its node and its position there, such as b2.
// zh: 用所在节点和序号为事件命名，例如 b2。
fn label(e) { `${name(e.node).to_lower()}${e.clock[e.node]}` }

fn is_in_past(e, target) { target == () || e.clock[e.node] <= target.clock[e.node] }

// The panels explain the selected event, or the event that a lesson names, or the latest one.
// zh: 各面板解释选中的事件；未选中时，解释教程指定的事件或最近的事件。
fn diagrams(nodes) {
    let history = latest(events(), 64).filter(|e| e.clock != ());
    // An example from a slide is drawn in full. A longer run shows its latest events.
    // zh: 讲义上的例子会完整画出；更长的运行只显示最近的事件。
    if history.len() > 30 { history = latest(history, 12); }
    let chosen = selection();
    let focus = (chosen.focus ?? "").split(" ");
    let target = history.find(|e| e.number == chosen.event)
        ?? history.find(|e| label(e) in focus) ?? history.get(-1);
    let cause = ();
    let concurrent = [];
    for e in history {
        if target == () || e.node == target.node { continue; }
        if happened_before(e.clock, target.clock) { cause = cause ?? e; }
        if are_concurrent(e.clock, target.clock) { concurrent.push(e); }
    }
    let receive = if target?.rule == "RECEIVES" { target } else { events("RECEIVES").pop() };
    let lanes = timeline(history, if "unshaded" in focus { () } else { target });
    if chosen.focus == () { lanes.footnote = concurrency(target, concurrent); }
    [
        lanes,
        clocks(nodes),
        compare("ordered", t("Happened before", "先于关系"), cause, target),
        compare("concurrent", t("Concurrent events", "并发事件"), concurrent.get(0), target),
        receive_rule(receive),
    ]
}

fn concurrency(target, others) {
    if target == () { return t("No events yet.", "还没有事件。"); }
    let event = label(target);
    if others.is_empty() {
        return t(`No event shown is concurrent with ${event}.`, `图中没有与 ${event} 并发的事件。`);
    }
    let list = others.extract(1).reduce(|text, e| `${text}, ${label(e)}`, label(others[0]));
    t(`Concurrent with ${event}: ${list}`, `与 ${event} 并发：${list}`)
}

fn clocks(nodes) {
    #{
        kind: "matrix", id: "clocks", title: t("Clocks", "时钟"),
        note: t("Each entry counts one node's events.", "每个分量统计一个节点的事件。"),
        columns: nodes.map(|node| #{ id: name(node.id), text: name(node.id) }),
        rows: nodes.map(|node| #{ node: node.id, cells: node.clock ?? node.disk.saved ?? [] }),
    }
}

fn timeline(history, target) {
    let edge = filled(node_count(), ());
    let dots = [];
    for e in history {
        let dot = #{ event: e, id: label(e), text: `${e.clock}`, note: label(e) };
        if is_in_past(e, target) {
            edge[e.node] = e.time;
            dot.color = "green";
        } else {
            dot.look = "empty";
        }
        dots.push(dot);
    }
    let start = history.get(0)?.time ?? 0;
    let arrows = [];
    for m in latest(messages(), 32) {
        if (m.ended ?? start) < start { continue; }
        let is_inside = m.status == "delivered" && m.ended <= (edge[m.to] ?? -1);
        let color = if is_inside { "green" } else if m.ended == () { "blue" } else { "slate" };
        // In a full diagram, a finished arrow names its send event instead of repeating the vector.
        // zh: 图较满时，已结束的箭头只标出发送事件的名字，不再重复向量。
        let is_brief = history.len() > 10 && m.ended != ();
        let text = if is_brief { label(m.msg + #{ node: m.from }) } else { m.msg.clock };
        arrows.push(m + #{ text: text, color: color });
    }
    let panel = #{
        kind: "lanes", id: "events", title: t("Events", "事件"), events: dots, messages: arrows,
        note: t("A dot is an event. Its vector has one entry per node.",
            "每个圆点是一个事件，向量中每个节点各占一个分量。"),
    };
    if target == () { return panel; }
    let event = label(target);
    panel.cut = #{ at: edge, note: t(`Causal past of ${event}`, `${event} 的因果历史`) };
    panel.lanes = target.clock.map(|count, i| #{
        node: i, text: t(`${count} in past`, `历史 ${count} 个`),
    });
    panel
}

fn headings(first) {
    let columns = [first];
    for i in 0..node_count() { columns.push(t(`Entry ${name(i)}`, `分量 ${name(i)}`)); }
    columns
}

fn compare(id, title, first, second) {
    let panel = #{ kind: "comparison", id: id, title: title, columns: headings(t("Event",
        "事件")) };
    if first == () { return panel + #{ note: t("None at another node in view.",
        "图中其他节点上没有这样的事件。") }; }
    let a = label(first);
    let b = label(second);
    let signs = first.clock.map(|count, i| sign(count - second.clock[i]));
    let words = [t("less", "小于"), t("equal", "等于"), t("greater", "大于")];
    panel.title = t(`${a} and ${b}`, `${a} 与 ${b}`);
    panel.note = t("Compare entry by entry.", "逐个分量比较。");
    panel.rows = [#{ text: a, cells: first.clock }, #{ text: b, cells: second.clock }];
    panel.relations = signs.map(|s| #{ text: words[s + 1] });
    panel.verdict = #{
        text: t(`${a} happened before ${b}`, `${a} 先于 ${b}`), color: "green",
        note: t("No entry is greater, and some are less.", "没有更大的分量，且有更小的分量。"),
    };
    if 1 in signs {
        for s in [1, -1] { panel.relations[signs.index_of(s)].color = "orange"; }
        panel.verdict = #{
            text: t(`${a} and ${b} are concurrent`, `${a} 与 ${b} 并发`), color: "orange",
            note: t("One entry is greater, and another is less.", "一个分量更大，另一个分量更小。"),
        };
    }
    panel
}

fn receive_rule(e) {
    if e == () { return; }
    #{
        kind: "comparison", id: "receive", columns: headings(t("Vector", "向量")),
        title: t(`Receive event ${label(e)}`, `接收事件 ${label(e)}`),
        rows: [
            #{ text: t(`${name(e.node)} before`, `${name(e.node)} 原值`), cells: e.own },
            #{ text: t("Message", "消息"), cells: e.received },
            #{ text: label(e), cells: e.clock, picked: true },
        ],
        legend: [#{ text: t("merged vector", "合并后的向量"), color: "blue" }],
    }
}
