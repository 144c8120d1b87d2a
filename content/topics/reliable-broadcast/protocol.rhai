// Eager reliable broadcast (Hadzilacos and Toueg, "A Modular Approach to Fault-Tolerant Broadcasts
// and Related Problems"). It tolerates any number of crashes, even in the middle of a broadcast,
// but it assumes that links between running nodes do not lose messages.
// zh: 基于立即转发的可靠广播（Hadzilacos 和 Toueg，"A Modular Approach to Fault-Tolerant
// zh: Broadcasts and Related Problems"）。它能容忍任意多个节点宕机，包括广播到一半时宕机，
// zh: 但假设正常节点之间的链路不丢包。

fn on_start() {
    this.seen = #{};
}

// A command's message is a number: a sequence number, followed by a digit for the sender.
// zh: 命令广播的消息是一个数：前面是序号，个位表示发送方。
fn on_command(command) {
    let count = this.seen[name(me())]?.count ?? 0;
    this.reliable_broadcast(10 * (count + 1) + me());
}

fn on_request(request) { this.reliable_broadcast(request); }

fn reliable_broadcast(message) {
    if !this.deliver_once(message) { return; }
    let id = identify(message).id;
    broadcast(#{ type: "Data", id: id, request: message });
    rule("BROADCASTS", #{ id: id, message: message });
}

// The sender may have crashed before it reached every node, so each receiver relays the message.
// zh: 发送方可能还没发给所有节点就宕机了，所以每个接收方都要转发这条消息。
fn on_message(from, msg) {
    if !this.deliver_once(msg.request) {
        if !bug("b2") { return rule("IGNORES", #{ id: msg.id }); }
        deliver(msg.request);
    } else if !bug("b1") {
        broadcast(msg);
    }
    rule("DELIVERS", #{ id: msg.id, from: from });
}

// Delivers a message and returns true, unless the message is a duplicate.
// zh: 如果消息不是重复的，就交付它并返回 true。
fn deliver_once(message) {
    let key = identify(message);
    let seen = this.seen[key.origin];
    if has_seen(seen, key.seq) { return false; }
    // To bound the state, `count` stands for an origin's messages up to the first gap.
    // zh: 为限制状态的大小，用 `count` 表示该来源在第一个空缺之前的所有消息。
    let count = seen?.count ?? 0;
    let later = (seen?.later ?? []) + [key.seq];
    while count + 1 in later { count += 1; }
    this.seen[key.origin] = #{ count: count, later: later.filter(|seq| seq > count) };
    deliver(message);
    true
}

fn has_seen(seen, seq) {
    seen != () && (seq <= seen.count || seq in seen.later)
}

// A message's ID, such as A2, consists of its origin (a node or a client) and a sequence number.
// zh: 消息的 ID（如 A2）由来源（节点或客户端）和序号组成。
fn identify(message) {
    if is_request(message) { return #{ id: message.id, origin: message.client, seq: message.seq }; }
    let origin = name(message % 10);
    #{ id: origin + message / 10, origin: origin, seq: message / 10 }
}

/// No node delivers a message twice.
/// zh: 任何节点都不会重复交付同一条消息。
fn invariant_no_duplication(nodes, event) {
    // In a property, `this` persists. Here it lists the nodes that each message has yet to reach.
    // zh: 性质中的 `this` 在事件之间保留，这里记录每条消息还没有被哪些节点交付。
    if event.type == "request" { this[event.request.id] = nodes.map(|node| node.id); }
    if event.type == "command" {
        let sender = name(event.node);
        this[sender] = (this[sender] ?? 0) + 1;
        this[sender + this[sender]] = nodes.map(|node| node.id);
    }
    if event.type != "deliver" { return true; }
    let value = event.value;
    let id = if is_request(value) { value.id } else { name(value % 10) + value / 10 };
    let missing = this.remove(id) ?? [];
    if event.node !in missing {
        return t(`${name(event.node)} delivers ${id} twice`,
            `${name(event.node)} 重复交付了 ${id}`);
    }
    if missing.len() > 1 { this[id] = missing.filter(|node| node != event.node); }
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
    name: #{ en: "Reliable broadcast", zh: "可靠广播" },
    nodes: 4,
    node_range: [2, 5],
    clients: 1,
    workload: 400,
    delay: [30, 60],
    faults: ["duplication", "delay", "pause", "crash", "omission", "clock"],
    quorum: "one",
    checks: ["convergence"],
    deadline: 2000,
    diagrams: true,
    layout: "diagram",
    commands: [#{
        id: "broadcast", text: #{ en: "Broadcast", zh: "广播" }, node: #{ en: "from", zh: "从" },
    }],
    opening: [
        "clients=0 delay=60ms",
        "50ms admin A broadcast",
        "80ms drop A-CD data",
        "80ms crash A",
    ],
    labels: #{
        Data: #{ text: "{id}", color: "blue" },
        id: #{ en: "ID", zh: "ID" },
        request: #{ en: "Message", zh: "消息" },
        seen: #{ en: "Delivered IDs", zh: "已交付的 ID" },
    },
    rules: #{
        BROADCASTS: #{ en: "{node} delivers and broadcasts {id}", zh: "{node} 交付并广播 {id}" },
        DELIVERS: #{
            en: "{node} delivers {id}, received from {from:node}",
            zh: "{node} 交付从 {from:node} 收到的 {id}",
        },
        IGNORES: #{ en: "{node} ignores a duplicate of {id}", zh: "{node} 忽略重复的 {id}" },
    },
    bugs: #{
        b1: #{
            text: #{ en: "Receivers do not relay messages.", zh: "接收方不转发消息。" },
            breaks: ["Convergence"],
        },
        b2: #{
            text: #{
                en: "A node delivers every copy that it receives.",
                zh: "节点每收到一份消息就交付一次。",
            },
            breaks: ["NoDuplication"],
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

fn diagrams(nodes) {
    let broadcasts = latest(events("BROADCASTS"), 4);
    // Clients broadcast without end, so their runs show only the latest message.
    // zh: 客户端会不停地广播，所以有客户端的运行只显示最近的一条消息。
    let is_busy = is_request(broadcasts.get(-1)?.message);
    let ids = latest(broadcasts, if is_busy { 1 } else { 2 }).map(|e| e.id);
    [timeline(ids, is_busy), deliveries(nodes, broadcasts)]
}

fn timeline(ids, is_busy) {
    let dots = [];
    for e in events().filter(|e| e.id in ids) {
        let dot = #{ event: e } + switch e.rule {
            "BROADCASTS" => #{ id: "send", text: t("broadcasts", "广播"), color: "green" },
            "DELIVERS" => #{ id: "deliver", text: t("delivers", "交付"), color: "green" },
            _ => #{ id: `ignore-${e.number}`, text: t("ignores", "忽略"), look: "empty" },
        };
        if ids.len() > 1 { dot += #{ id: `${dot.id}-${e.id}`, note: e.id }; }
        dots.push(dot);
    }
    let all = messages();
    let panel = #{
        kind: "lanes", id: "events", title: t("The latest broadcast", "最近一次广播"),
        events: dots, messages: all.filter(|m| m.msg.id in ids || !is_busy && m.ended == ()),
    };
    if is_busy { return panel; }
    panel.title = t("Broadcasts", "广播");
    panel.footnote = t("No broadcast yet.", "还没有广播。");
    if !ids.is_empty() {
        let id = ids[-1];
        let count = all.filter(|m| m.msg.id == id).len();
        panel.footnote = t(`Messages sent for ${id}: ${count}`, `为 ${id} 发送的消息数：${count}`);
    }
    panel
}

fn deliveries(nodes, broadcasts) {
    let sent = [];
    for key in broadcasts.map(|e| identify(e.message)) { if key !in sent { sent.push(key); } }
    let ids = sent.map(|key| key.id);
    let history = (broadcasts + events("DELIVERS")).filter(|e| e.id in ids);
    let rows = [];
    for node in nodes {
        let i = node.id;
        let cells = [];
        for key in sent {
            let id = key.id;
            let copies = history.filter(|e| e.node == i && e.id == id);
            let cell = #{ text: t("delivered", "已交付"), symbol: "✓", color: "green" };
            if copies.len() > 1 {
                cell = #{ text: `${copies.len()} ×`, color: "red" };
            } else if copies.len() == 1 {
                let from = name(copies[0].from ?? i);
                if from != name(i) { cell.note = t(`from ${from}`, `来自 ${from}`); }
            } else if !node.up || !has_seen(node.seen[key.origin], key.seq) {
                cell = #{ text: t("missing", "未收到"), symbol: "–", look: "quiet" };
            }
            cells.push(cell);
        }
        rows.push(#{ node: i, cells: cells });
    }
    #{
        kind: "matrix", id: "delivered", title: t("Deliveries", "交付情况"),
        columns: ids.map(|id| #{ id: id, text: id }), rows: rows,
    }
}
