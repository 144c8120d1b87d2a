// Consistent snapshots of a bank (Chandy and Lamport, "Distributed Snapshots: Determining Global
// States of Distributed Systems"). The algorithm tolerates delays and pauses. It assumes reliable
// FIFO channels and no crashes.
// zh: 为一个银行系统生成一致性快照（Chandy 和 Lamport，"Distributed Snapshots: Determining
// zh: Global States of Distributed Systems"）。算法能容忍延迟和暂停，
// zh: 但假设信道是可靠的 FIFO 信道，且节点不会宕机。

fn on_start() {
    this.role = "idle";
    this.balance = initial("balance", me());
    // The number of snapshots that this node has started, and the reports for the latest one.
    // zh: 本节点发起过的快照数，以及最近一次快照收到的上报。
    this.snapshot = 0;
    this.reports = [];
    // Snapshots of different initiators may overlap, so a node records one part per initiator.
    // zh: 不同发起者的快照可能重叠，所以节点为每个发起者各保存一份记录。
    this.parts = #{};
    this.schedule_snapshot();
}

fn schedule_snapshot() {
    if me() == 0 && setting("periodic") { set_timer("snapshot", 300); }
}

fn on_command(command) {
    if command.type == "transfer" {
        if command.amount > this.balance {
            refuse(t(`${name(me())} can transfer at most its balance, ${this.balance}`,
                `${name(me())} 最多只能转出它的余额 ${this.balance}`));
        }
        return this.transfer(command.peer, command.amount);
    }
    if this.snapshot > 0 && this.reports.len() < node_count() {
        refuse(t(`${name(me())} is still collecting its last snapshot`,
            `${name(me())} 还没有收齐它的上一次快照`));
    }
    cancel_timer("snapshot");
    this.start_snapshot();
}

fn on_request(request) {
    let amount = min(max(request.value, 1), this.balance);
    if amount > 0 { this.transfer(pick(peers()), amount); }
}

fn on_timer(name) { this.start_snapshot(); }

fn transfer(to, amount) {
    this.balance -= amount;
    send(to, #{ type: "Transfer", amount: amount });
    rule("SENDS", #{ to: to, amount: amount, balance: this.balance });
}

fn start_snapshot() {
    this.reports = [];
    let marker = #{ type: "Marker", snapshot: this.snapshot + 1 };
    // A marker names its initiator, unless that is A.
    // zh: Marker 会注明发起者，发起者是 A 时省略。
    if me() != 0 { marker.origin = me(); }
    this.record_state(marker);
}

fn on_message(from, msg) {
    switch msg.type {
        "Transfer" => this.on_transfer(from, msg.amount),
        "Marker" => this.on_marker(from, msg),
        // The initiator collects the parts of a snapshot before it starts the next one.
        // zh: 发起者收齐一次快照的各个部分后，才会发起下一次快照。
        "Report" => {
            this.reports.push(msg.amount);
            if this.reports.len() == node_count() {
                this.total = sum(this.reports);
                rule("COLLECTS", #{ total: this.total, snapshot: this.snapshot });
                this.schedule_snapshot();
            }
        }
    }
}

// A transfer that precedes the channel's marker is recorded as in flight.
// zh: 先于该信道的 Marker 到达的转账，在快照中处于传输途中。
fn on_transfer(from, amount) {
    this.balance += amount;
    rule("RECEIVES", #{ from: from, amount: amount, balance: this.balance });
    for initiator in this.parts.keys() {
        let is_recorded = name(from) in this.parts[initiator].channels;
        if bug("s1") { is_recorded = false; }
        if bug("s2") { is_recorded = !this.parts[initiator].channels.is_empty(); }
        if !is_recorded { continue; }
        this.parts[initiator].in_flight[from].push(amount);
        rule("RECORDS_TRANSFER", #{ from: from, amount: amount, owner: initiator });
    }
}

fn on_marker(from, marker) {
    let initiator = marker.origin ?? 0;
    let latest = this.parts[name(initiator)]?.snapshot ?? 0;
    if marker.snapshot > latest { this.record_state(marker); }
    let part = this.parts[name(initiator)];
    if marker.snapshot < part.snapshot || name(from) !in part.channels { return; }
    part.channels.retain(|peer| peer != name(from));
    this.parts[name(initiator)] = part;
    let content = if part.in_flight[from] == [] { t("empty", "空") } else { part.in_flight[from] };
    let id = #{ initiator: initiator, snapshot: part.snapshot };
    rule("CLOSES_CHANNEL", id + #{ from: from, content: content });
    if !part.channels.is_empty() { return; }
    send(initiator, #{ type: "Report", amount: part.balance + in_channels(part) });
    if this.parts.values().all(|other| other.channels.is_empty()) { this.role = "idle"; }
}

// On each channel, the marker separates the transfers before the snapshot from those after it.
// zh: 在每条信道上，Marker 把快照之前和之后发出的转账分隔开。
fn record_state(marker) {
    let initiator = marker.origin ?? 0;
    if initiator == me() { this.snapshot = marker.snapshot; }
    this.role = "recording";
    this.recorded = this.balance;
    this.parts[name(initiator)] = #{
        snapshot: marker.snapshot,
        balance: this.recorded,
        // The node is still recording the incoming channels from these peers.
        // zh: 节点正在记录来自这些节点的输入信道。
        channels: peers().map(|peer| name(peer)),
        in_flight: filled(node_count(), []),
    };
    broadcast(marker);
    let id = #{ initiator: initiator, snapshot: marker.snapshot };
    rule("RECORDS", id + #{ balance: this.balance, owner: name(initiator) });
}

fn in_channels(part) { sum(part.in_flight.map(|amounts| sum(amounts))) }

fn sum(amounts) { amounts.reduce(|total, amount| total + amount, 0) }

/// The total amount in every snapshot equals the bank's initial total.
/// zh: 每个快照中的总金额都恰好等于银行的初始总额。
fn invariant_money_is_conserved(nodes) {
    let expected = bank_total();
    let total = nodes.find(|node| node.total !in [(), expected])?.total;
    if total == () { return true; }
    t(`the snapshot totals ${total}, but the bank holds ${expected}`,
        `快照的总额是 ${total}，而银行的总额是 ${expected}`)
}

/// The initiator eventually collects every snapshot that it starts.
/// zh: 发起者最终会收齐它发起的每一次快照。
fn eventually_snapshot_completes(nodes, event) {
    if event.type !in ["start", "crash", "timer", "command", "receive"] { return true; }
    // In a property, `this` persists. Here it lists the initiators that are waiting, oldest first.
    // zh: 性质中的 `this` 在事件之间保留，这里按先后顺序记录仍在等待的发起者。
    this.waiting = this.waiting ?? [];
    let node = event.node;
    let starts = event.type == "timer" || event.type == "command" && event.command.amount == ()
        || event.type in ["start", "crash"] && node == 0 && setting("periodic");
    if starts && node !in this.waiting { this.waiting.push(node); }
    if event.type == "receive" && event.msg.type == "Report" && node in this.waiting
        && nodes[node].reports.len() == node_count() && nodes[node].total != () {
        // Snapshots may overlap without end, so the deadline restarts when the oldest completes.
        // zh: 快照可能一直相互重叠，所以最早的一个完成时就重新计时。
        let is_oldest = this.waiting[0] == node;
        this.waiting.retain(|other| other != node);
        // With periodic snapshots, A must also have scheduled the next one.
        // zh: 定期快照时，A 还必须已经安排好下一次快照。
        if node == 0 && setting("periodic") && "snapshot" !in event.timers_changed {
            this.waiting.push(node);
        }
        if is_oldest && node !in this.waiting { return true; }
    }
    this.waiting.is_empty()
}

/// A transfer sends the chosen amount to the chosen node, and never overdraws a balance.
/// zh: 转账把指定的金额发给指定的节点，并且不会透支。
fn invariant_transfers_are_valid(nodes, event) {
    if event.type !in ["command", "arrive"] { return true; }
    let node = name(event.node);
    if nodes[event.node].balance < 0 { return t(`${node} is overdrawn`, `${node} 透支了`); }
    if event.command?.type != "transfer" { return true; }
    let msg = #{ type: "Transfer", amount: event.command.amount };
    if event.messages_sent == [#{ to: [event.command.peer], msg: msg }] { return true; }
    t(`${node} does not send the requested transfer`, `${node} 没有按要求转账`)
}

fn bank_total() {
    let total = 0;
    for node in 0..node_count() { total += initial("balance", node); }
    total
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Chandy-Lamport snapshots", zh: "Chandy-Lamport 快照" },
    node_range: [2, 5],
    transport: "fifo",
    workload: 300,
    delay: [20, 70],
    faults: ["delay", "pause", "clock"],
    quorum: "all",
    deadline: 2000,
    show: #{ headline: "balance", badge: "recorded" },
    diagrams: true,
    layout: "diagram",
    messages: ["Transfer", "Marker", "Report"],
    settings: #{ periodic: #{ value: true, fixed: true } },
    commands: [
        #{ id: "snapshot", text: #{ en: "Start snapshot", zh: "发起快照" } },
        #{
            id: "transfer", text: #{ en: "Transfer", zh: "转账" },
            node: #{ en: "from", zh: "从" }, peer: #{ en: "to", zh: "到" },
            arguments: [#{
                id: "amount", text: #{ en: "amount", zh: "金额" }, min: 1, max: 100000, value: 10,
            }],
        },
    ],
    initial: [#{
        id: "balance", text: #{ en: "Initial balance", zh: "初始余额" }, max: 100000, value: 100,
    }],
    opening: [
        "clients=0 periodic=0 delay=60ms",
        "50ms admin B transfer A 30",
        "80ms admin A snapshot",
    ],
    labels: #{
        Transfer: #{ text: #{ en: "Transfer {amount}", zh: "转账 {amount}" }, color: "slate" },
        Marker: #{ text: "Marker", color: "blue" },
        Report: #{ text: #{ en: "Report {amount}", zh: "上报 {amount}" }, color: "green" },
        idle: #{ en: "idle", zh: "空闲" },
        recording: #{ en: "recording", zh: "记录中" },
        balance: #{ en: "Balance", zh: "余额" },
        recorded: #{ en: "Recorded balance", zh: "记录的余额" },
        parts: #{ en: "Recordings, by initiator", zh: "各发起者的快照记录" },
        channels: #{ en: "Channels being recorded", zh: "正在记录的信道" },
        in_flight: #{ en: "Recorded in channels", zh: "信道中记录的金额" },
        snapshot: #{ en: "Snapshot", zh: "快照" },
        reports: #{ en: "Reports", zh: "收到的上报" },
        total: #{ en: "Total", zh: "总额" },
        amount: #{ en: "Amount", zh: "金额" },
        origin: #{ en: "Initiator", zh: "发起者" },
        periodic: #{ en: "A takes snapshots periodically", zh: "A 定期发起快照" },
    },
    rules: #{
        SENDS: #{
            en: "{node} transfers {amount} to {to:node} and has {balance} left",
            zh: "{node} 向 {to:node} 转出 {amount}，还剩 {balance}",
        },
        RECEIVES: #{
            en: "{node} receives {amount} from {from:node} and now has {balance}",
            zh: "{node} 收到 {from:node} 转来的 {amount}，余额变为 {balance}",
        },
        RECORDS: #{
            en: "{node} records its balance of {balance} and sends markers for {owner}'s snapshot",
            zh: "{node} 为 {owner} 发起的快照记录余额 {balance}，并发出 Marker",
        },
        RECORDS_TRANSFER: #{
            en: "{node} records the {amount} as in flight for {owner}'s snapshot",
            zh: "{node} 在 {owner} 发起的快照中把这笔 {amount} 记为传输中",
        },
        CLOSES_CHANNEL: #{
            en: "{node} records the channel from {from:node} as {content}",
            zh: "{node} 把来自 {from:node} 的信道记为 {content}",
        },
        COLLECTS: #{
            en: "{node} collects a snapshot that totals {total}",
            zh: "{node} 收齐快照，总额为 {total}",
        },
    },
    bugs: #{
        s1: #{
            text: #{ en: "Nodes record only their balances.", zh: "节点只记录余额。" },
            breaks: ["MoneyIsConserved"],
        },
        s2: #{
            text: #{
                en: "A node records all channels until the last marker arrives.",
                zh: "节点一直记录所有信道，直到最后一个 Marker 到达。",
            },
            breaks: ["MoneyIsConserved"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

fn latest(list, count) { list.extract(max(0, list.len() - count)) }

fn input_warning(request) {
    if request == () { return; }
    t("a request transfers money to a random node; use the command `transfer`",
        "请求只会向随机节点转账；请改用命令 `transfer`")
}

fn join(list, separator) {
    list.extract(1).reduce(|text, item| `${text}${separator}${item}`, `${list[0]}`)
}

// Returns each node's part of an initiator's latest snapshot, or () if the node has none yet.
// zh: 返回各节点在某个发起者最近一次快照中的记录；尚未记录的节点为 ()。
fn parts_of(nodes, initiator) {
    let parts = nodes.map(|node| (node.parts ?? #{})[name(initiator)]);
    let snapshot = 1;
    for part in parts { snapshot = max(snapshot, part?.snapshot ?? 0); }
    parts.map(|part| if part?.snapshot == snapshot { part })
}

// The panels show the snapshot of the selected event or initiator, or else the latest one.
// Each other initiator's snapshot gets a table.
// zh: 各面板显示选中的事件或发起者的快照，否则显示最近发起的快照。其他发起者的快照各占一张表。
fn diagrams(nodes) {
    let chosen = selection();
    let records = events("RECORDS");
    let starts = records.filter(|e| e.node == e.initiator);
    let initiator = records.find(|e| e.number == chosen.event)?.initiator
        ?? starts.find(|e| e.node == chosen.node)?.node ?? starts.get(-1)?.node ?? 0;
    let parts = parts_of(nodes, initiator);
    let snapshot = parts.find(|part| part != ())?.snapshot;
    records.retain(|e| e.initiator == initiator && e.snapshot == snapshot);
    let panels = [
        timeline(nodes, initiator, parts, records),
        recorded_state("snapshot", initiator, parts),
        audit(parts.filter(|part| part != ())),
    ];
    for node in nodes {
        if node.id == initiator || (node.snapshot ?? 0) == 0 { continue; }
        let id = `snapshot-${name(node.id)}`;
        panels.push(recorded_state(id, node.id, parts_of(nodes, node.id)));
    }
    panels
}

fn timeline(nodes, initiator, parts, records) {
    // Periodic snapshots come with steady traffic, so only part of it is drawn.
    // zh: 定期快照伴随着持续的消息，所以只画出其中一部分。
    let is_busy = setting("periodic");
    let count = if is_busy { 5 } else { 10 };
    let transfers = latest(messages("Transfer"), count);
    let start = transfers.get(0)?.sent ?? 0;
    let changes = latest(events("SENDS"), count) + latest(events("RECEIVES"), count);
    let edge = filled(node_count(), ());
    let dots = [];
    for e in records {
        // The cut precedes the markers, but follows the node's earlier transfers.
        // zh: 割画在 Marker 之前，但必须在该节点更早的转账之后。
        let is_tied = changes.some(|c| c.node == e.node && c.time == e.time && c.number < e.number);
        edge[e.node] = if is_tied { e.time } else { max(0, e.time - 1) };
        dots.push(#{
            event: e, id: "record", color: "green",
            text: t(`${name(e.node)} records ${e.balance}`, `${name(e.node)} 记录 ${e.balance}`),
        });
    }
    for e in changes {
        if e.time < start { continue; }
        let text = t(`balance ${e.balance}`, `余额 ${e.balance}`);
        dots.push(#{ event: e, id: `balance-${e.number}`, text: text });
    }
    dots.sort(|a, b| a.event.number - b.event.number);
    let arrows = [];
    for m in latest(messages("Marker"), 60) {
        if (m.msg.origin ?? 0) == initiator && m.msg.snapshot == records.get(0)?.snapshot {
            if !is_busy || initiator in [m.from, m.to] { arrows.push(m); }
        } else if !is_busy && m.ended == () {
            let text = `Marker (${name(m.msg.origin ?? 0)})`;
            arrows.push(m + #{ text: text, color: "purple" });
        }
    }
    for m in transfers {
        let is_late = records.some(|e| e.node == m.to && (m.ended == () || m.ended > e.time));
        let color = if m.sent <= (edge[m.from] ?? m.sent) && is_late { "orange" } else { "slate" };
        arrows.push(m + #{ color: color });
    }
    let lanes = nodes.map(|node| #{ node: node.id });
    if is_busy || !records.is_empty() { lanes[initiator].text = t("initiator", "发起者"); }
    let balances = nodes.map(|node| initial("balance", node.id));
    let usual = balances[0];
    let note = if balances.all(|balance| balance == usual) {
        t(`Each node starts with ${usual}.`, `各节点的初始余额是 ${usual}。`)
    } else {
        let list = join(balances, ", ");
        t(`The nodes start with ${list}.`, `各节点的初始余额依次是 ${list}。`)
    };
    if is_busy {
        let first = lanes.remove(0);
        lanes.insert(node_count() / 2, first);
        note.en += ` Only markers to and from ${name(initiator)} are drawn.`;
        note.zh += `只画出 ${name(initiator)} 收发的 Marker。`;
    } else {
        let since = records.get(0)?.time ?? 0;
        arrows += messages("Report")
            .filter(|m| m.ended == () || m.to == initiator && m.sent >= since);
    }
    let panel = #{
        kind: "lanes", id: "events", title: t("Transfers and markers", "转账与 Marker"),
        note: note, lanes: lanes, events: dots, messages: arrows,
        spans: records.map(|e| recording_span(parts[e.node], e)),
    };
    if records.len() == node_count() && selection().focus != "recording" {
        panel.cut = #{ at: edge, text: t("The cut", "割"), note: t("In the snapshot", "快照之内") };
    }
    panel
}

// Shows how long a node recorded the first of its channels that held money.
// zh: 显示节点对第一条有转账的信道记录了多久。
fn recording_span(part, record) {
    let from = part?.in_flight?.index_of(|amounts| !amounts.is_empty()) ?? -1;
    if from < 0 { return; }
    let end = events("CLOSES_CHANNEL").find(|e| e.node == record.node && e.from == from
        && e.initiator == record.initiator && e.snapshot == record.snapshot);
    #{
        id: "recording", node: record.node, from: record.time, to: end?.time, color: "orange",
        text: t(`records what arrives from ${name(from)}`, `记录来自 ${name(from)} 的消息`),
    }
}

fn channel_cell(part, from) {
    let amounts = part.in_flight[from];
    let text = if amounts.is_empty() { 0 } else { join(amounts, ", ") };
    if name(from) in part.channels {
        let color = if amounts.is_empty() { "gray" } else { "orange" };
        return #{ text: text, note: t("recording", "记录中"), color: color, look: "pending" };
    }
    if amounts.is_empty() { return #{ text: t("empty", "空"), look: "quiet" }; }
    #{ text: text, color: "orange" }
}

fn recorded_state(id, initiator, parts) {
    let columns = [#{ id: "balance", text: t("Balance", "余额") }];
    let rows = [];
    for node in 0..node_count() {
        let letter = name(node);
        let group = t("Incoming channel", "输入信道");
        columns.push(#{ id: letter, text: t(`from ${letter}`, `来自 ${letter}`), group: group });
        let cells = [];
        if parts[node] != () {
            cells.push(#{ text: parts[node].balance, color: "green" });
            for from in 0..node_count() { cells.push(channel_cell(parts[node], from)); }
            cells[node + 1] = #{ text: "–", look: "bare" };
        }
        rows.push(#{ node: node, cells: cells });
    }
    let panel = #{
        kind: "matrix", id: id, title: t("The snapshot", "快照"),
        note: t("Each row is what one node recorded.", "每行是一个节点记录的内容。"),
        columns: columns, rows: rows,
    };
    if parts[initiator] != () && (initiator != 0 || !setting("periodic")) {
        panel.title = t(`${name(initiator)}'s snapshot`, `${name(initiator)} 发起的快照`);
    }
    if parts.all(|part| part != ()) && selection().focus != "recording" {
        let terms = parts.map(|part| part.balance) + [sum(parts.map(|part| in_channels(part)))];
        let color = if sum(terms) == bank_total() { "green" } else { "orange" };
        panel.verdict = #{ text: `${join(terms, " + ")} = ${sum(terms)}`, color: color };
    }
    panel
}

fn audit(parts) {
    let expected = bank_total();
    let balances = sum(parts.map(|part| part.balance));
    let total = balances + sum(parts.map(|part| in_channels(part)));
    let cells = [balances, total].map(|amount| {
        if parts.len() < node_count() { return ["…", "…"]; }
        [amount, if amount == expected { 0 } else { #{ text: expected - amount, color: "red" } }]
    });
    #{
        kind: "comparison", id: "audit", title: t("Is all the money there?", "总额对得上吗？"),
        note: t(`The bank holds ${expected}.`, `银行共有 ${expected}。`),
        columns: [t("Count", "统计范围"), t("Total", "总额"), t("Missing", "缺少")],
        rows: [
            #{ text: t("Balances only", "仅余额"), cells: cells[0] },
            #{
                text: t("Balances and channels", "余额加信道"), cells: cells[1],
                picked: cells[1][0] == expected,
            },
        ],
        legend: [#{ text: t("correct total", "总额正确"), color: "blue" }],
    }
}
