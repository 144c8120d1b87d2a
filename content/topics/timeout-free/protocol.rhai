// The timeout-free failure detector (Aguilera, Chen and Toueg, 1997). It outputs one counter per
// node, and suspects no node. A sender uses the counters to decide when to retransmit.
// zh: 不基于超时的故障检测器（Aguilera、Chen 和 Toueg，1997）。它只为每个节点输出一个计数器，
// zh: 从不判定节点失效。发送方根据计数器决定何时重传。

const PERIOD = 500;

fn on_start() {
    this.counters = filled(node_count(), 0);
    // The unacknowledged message to each node, with that node's counter at the last transmission.
    // zh: 发给各节点但尚未得到确认的消息，以及上次发送时对方的计数。
    this.outbox = filled(node_count(), ());
    // Sequence numbers are durable, so that a message after a restart is not taken for a duplicate.
    // zh: 序号需要持久化，以免重启后的新消息被当作重复消息。
    this.disk.sent = this.disk.sent ?? 0;
    this.disk.received = this.disk.received ?? filled(node_count(), 0);
    set_timer("heartbeat", 50 + me() * PERIOD / node_count());
}

// The timer only paces the node. No decision depends on how long the node has waited.
// zh: 定时器只控制发送节奏，任何决定都不取决于等了多久。
fn on_timer(name) {
    for peer in peers() {
        if this.outbox[peer] != () { this.retransmit(peer); }
    }
    relay(#{ type: "Heartbeat", path: [] });
    rule("BEATS", #{ counters: this.counters });
    set_timer("heartbeat", PERIOD);
}

// Appends this node to the path, and sends the message to every node that is not on it.
// zh: 把本节点加到路径末尾，再把消息发给所有不在路径上的节点。
fn relay(msg) {
    msg.path.push(me());
    for peer in peers() {
        if peer !in msg.path { send(peer, msg); }
    }
}

fn on_message(from, msg) {
    let origin = msg.path[0];
    if msg.type == "Heartbeat" {
        for node in msg.path { this.counters[node] += 1; }
        rule("COUNTS", #{ path: msg.path });
        relay(msg);
    } else if msg.to != me() {
        relay(msg);
    } else if msg.type == "Data" {
        if msg.seq > this.disk.received[origin] {
            this.disk.received[origin] = msg.seq;
            rule("RECEIVES", #{ from: origin, seq: msg.seq });
        }
        // A duplicate is acknowledged too, because the first Ack may have been lost.
        // zh: 重复的消息也要确认，因为上一个 Ack 可能已经丢失。
        relay(#{ type: "Ack", to: origin, seq: msg.seq, path: [] });
    } else if this.outbox[origin]?.seq == msg.seq {
        this.outbox[origin] = ();
        rule("COMPLETES", #{ peer: origin, seq: msg.seq });
    }
}

fn on_command(command) {
    let peer = command.peer;
    if this.outbox[peer] != () {
        refuse(t(`${name(peer)} has not acknowledged the previous message`,
            `${name(peer)} 还没有确认上一条消息`));
    }
    this.disk.sent += 1;
    this.transmit(peer, this.disk.sent);
    rule("SENDS", #{ peer: peer, seq: this.disk.sent, counters: this.counters });
}

fn transmit(peer, seq) {
    this.outbox[peer] = #{ seq: seq, counter: this.counters[peer], waits: 0 };
    relay(#{ type: "Data", to: peer, seq: seq, path: [] });
}

// A crashed node's counter stops, and so do the retransmissions. A slow node's counter resumes.
// zh: 宕机节点的计数器不再增长，重传也随之停止；慢节点的计数器则会恢复增长。
fn retransmit(peer) {
    let pending = this.outbox[peer];
    let step = #{ peer: peer, seq: pending.seq, counter: this.counters[peer] };
    if this.counters[peer] > pending.counter || bug("h1") {
        this.transmit(peer, pending.seq);
        return rule("RESENDS", step);
    }
    // Only the narration and the bug h2 count the waits.
    // zh: 等待次数只用于解说和缺陷 h2。
    this.outbox[peer].waits += 1;
    if pending.waits == 0 { rule("WAITS", step); }
    if bug("h2") && pending.waits > 0 {
        this.outbox[peer] = ();
        rule("GIVES_UP", step);
    }
}

/// A message reaches its receiver, unless one of the two nodes crashes or they stay disconnected.
/// zh: 只要收发双方都不宕机，也不是一直无法连通，消息终将送达。
fn eventually_delivery(nodes, event) {
    if event.type !in ["start", "command", "timer", "crash"] { return true; }
    let pending = this.pending ?? [];
    if event.type == "command" && !event.messages_sent.is_empty() {
        let seq = event.messages_sent[0].msg.seq;
        pending.push(#{ from: event.node, to: event.command.peer, seq: seq });
    }
    pending.retain(|m| nodes[m.from].up && nodes[m.to].up
        && nodes[m.to].disk.received[m.from] < m.seq);
    this.pending = pending;
    pending.all(|m| nodes[m.from].status == "paused" || nodes[m.to].status == "paused")
}

/// Retransmissions stop, even if the receiver has crashed.
/// zh: 即使接收方已经宕机，重传也终将停止。
fn eventually_quiescence(nodes, event) {
    if event.type !in ["start", "timer", "crash"] { return true; }
    let senders = (this.senders ?? []).filter(|i| i != event.node && nodes[i].status == "up");
    let sent = event.messages_sent ?? [];
    if sent.some(|m| m.msg.type == "Data") { senders.push(event.node); }
    this.senders = senders;
    senders.is_empty()
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Timeout-free detector", zh: "不基于超时的检测器" },
    nodes: 3,
    node_range: [2, 4],
    delay: [40, 50],
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "restart", "clock"],
    quorum: "one",
    deadline: 4000,
    diagrams: true,
    layout: "diagram",
    commands: [#{
        id: "send", text: #{ en: "Send", zh: "发送" },
        node: #{ en: "from", zh: "从" }, peer: #{ en: "to", zh: "到" },
    }],
    opening: ["850ms crash C", "900ms admin A send C", "2120ms start C"],
    labels: #{
        Heartbeat: #{
            text: #{ en: "Heartbeat {path:node}", zh: "心跳 {path:node}" }, color: "green",
        },
        Data: #{ text: "Data {seq}", color: "blue" },
        Ack: #{ text: "Ack {seq}", color: "purple" },
        heartbeat: #{ en: "Heartbeat", zh: "心跳" },
        counters: #{ en: "Counters", zh: "心跳计数器" },
        outbox: #{ en: "Unacknowledged messages", zh: "未确认的消息" },
        sent: #{ en: "Last number sent", zh: "已发送的最大序号" },
        received: #{ en: "Last numbers received", zh: "已收到的最大序号" },
    },
    rules: #{
        BEATS: #{ en: "{node} sends a heartbeat", zh: "{node} 发出心跳" },
        COUNTS: #{
            en: "{node} counts a heartbeat for {path:node}",
            zh: "{node} 把 {path:node} 的计数加 1",
        },
        SENDS: #{
            en: "{node} sends Data {seq} to {peer:node}",
            zh: "{node} 向 {peer:node} 发送 Data {seq}",
        },
        RESENDS: #{
            en: "{node} reads {counter} in its counter for {peer:node}, and resends Data {seq}",
            zh: "{node} 读到 {peer:node} 的计数是 {counter}，向它重传 Data {seq}",
        },
        WAITS: #{
            en: "{node}'s counter for {peer:node} is still {counter}, so {node} does not resend",
            zh: "{peer:node} 的计数仍是 {counter}，{node} 暂不重传",
        },
        GIVES_UP: #{
            en: "{node} gives up on {peer:node}, and discards Data {seq}",
            zh: "{node} 不再等待 {peer:node}，丢弃 Data {seq}",
        },
        RECEIVES: #{
            en: "{node} receives Data {seq} from {from:node}",
            zh: "{node} 收到 {from:node} 的 Data {seq}",
        },
        COMPLETES: #{
            en: "{node} has {peer:node}'s acknowledgment of Data {seq}",
            zh: "{node} 收到 {peer:node} 对 Data {seq} 的确认",
        },
    },
    bugs: #{
        h1: #{
            text: #{
                en: "A sender retransmits in every period, even if the counter has not grown.",
                zh: "即使计数没有增长，发送方也每个周期都重传。",
            },
            breaks: ["Quiescence"],
        },
        h2: #{
            text: #{
                en: "A sender gives up after two periods without a heartbeat, which is a timeout.",
                zh: "连续两个周期没有心跳，发送方就放弃，这其实就是超时。",
            },
            breaks: ["Delivery"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

fn diagrams(nodes) {
    let observer = selection().node ?? events("SENDS").get(-1)?.node ?? 0;
    [counters(nodes), growth(observer), transmissions()]
}

fn counter_cell(counter, pending) {
    if pending == () { return #{ text: counter }; }
    #{ text: counter, note: t("no Ack", "未确认"), color: "blue", look: "pending" }
}

fn counters(nodes) {
    let rows = [];
    for node in nodes {
        let cells = filled(node_count(), ());
        for (counter, i) in node.counters ?? [] {
            if i != node.id { cells[i] = counter_cell(counter, node.outbox[i]); }
        }
        rows.push(#{ node: node.id, cells: cells });
    }
    #{
        kind: "matrix", id: "counters", title: t("Heartbeat counters", "心跳计数器"),
        note: t("Each row is one node's counters.", "每行是一个节点保存的计数。"),
        columns: nodes.map(|node| #{ node: node.id }), rows: rows, messages: true,
    }
}

// Plots the counters as the node reads them: once per period, and when it sends a message.
// zh: 只画出节点读到的计数：每个周期读一次，发送消息时再读一次。
fn growth(observer) {
    let beats = events("BEATS").filter(|e| e.node == observer);
    let since = if beats.len() > 16 { beats[-16].time } else { 0 };
    let sends = events("SENDS").filter(|e| e.node == observer && e.time >= since);
    let resends = events("RESENDS").filter(|e| e.node == observer && e.time >= since);
    let readings = beats.filter(|e| e.time >= since) + sends;
    readings.sort(|a, b| a.number - b.number);

    let series = [];
    for i in 0..node_count() {
        if i == observer { continue; }
        let points = readings.map(|e| [e.time, e.counters[i]]);
        series.push(#{ text: name(i), color: i, points: points, line: "steps" });
    }
    let markers = [];
    for e in sends.extract(max(0, sends.len() - 2)) {
        markers.push(marker(e, "send", e.counters[e.peer], t("sends", "发送")));
    }
    for e in resends.extract(max(0, resends.len() - 1)) {
        markers.push(marker(e, "resend", e.counter, t("resends", "重传")));
    }
    #{
        kind: "plot", id: "growth", series: series, markers: markers,
        title: t(`Counters that ${name(observer)} has read`, `${name(observer)} 读到的计数`),
        x: #{ text: t("seconds", "秒"), per: 1000 }, y: #{ text: t("counter", "计数") },
    }
}

fn marker(e, kind, counter, text) {
    #{ id: `${kind}-${e.seq}`, x: e.time, y: counter, text: text, color: e.peer }
}

fn transmissions() {
    let since = max(events("SENDS").get(-1)?.time ?? 0, events("RESENDS").get(-1)?.time ?? 0);
    #{
        kind: "lanes", id: "data", title: t("Data and acknowledgments", "数据与确认"),
        messages: ["Data", "Ack"], since: since,
    }
}
