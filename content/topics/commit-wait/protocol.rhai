// Spanner's commit timestamps (Corbett et al., section 4.1.2). The last node is the client.
// zh: Spanner 的提交时间戳（Corbett 等，4.1.2 节）。最后一个节点是客户端。
const IDLE_MS = 500;

fn client() { node_count() - 1 }
fn server_of(txn) { (txn - 1) % client() }

fn clock() { now() + (initial("offset", me()) ?? 0) }

// TrueTime returns an interval that contains the true time.
// zh: TrueTime 返回一个包含真实时间的区间。
fn tt_now() { #{ earliest: clock() - setting("epsilon"), latest: clock() + setting("epsilon") } }

fn on_start() {
    this.role = if me() == client() { "client" } else { "server" };
    this.disk.txn = this.disk.txn ?? 0;
    if me() != client() { this.waiting = []; } else if setting("auto") { set_timer("begin", 100); }
}

fn on_timer(timer) {
    switch timer { "begin" => this.begin(), "wait" => this.commit_wait(), _ => this.run_due() }
}

// The client runs transactions in pairs: the second begins as soon as the first is done.
// zh: 客户端成对地执行事务：第一个一完成，第二个立即开始。
fn begin() {
    this.disk.txn += 1;
    send(server_of(this.disk.txn), #{ type: "Commit", txn: this.disk.txn });
    set_timer("begin", IDLE_MS);
    rule("BEGINS", #{ txn: this.disk.txn });
}

fn on_message(from, msg) {
    if msg.type == "Commit" && msg.txn > this.disk.txn {
        this.disk.txn = msg.txn;
        this.assign_timestamp(msg.txn);
    }
    if msg.type == "Done" && msg.txn == this.disk.txn && msg.txn % 2 == 1 { this.begin(); }
}

// Start rule: the timestamp is at least TT.now().latest, so it is not in the past.
// zh: Start 规则：时间戳不小于 TT.now().latest，因此不会落在过去。
fn assign_timestamp(txn) {
    let s = tt_now().latest;
    if bug("w2") { s = clock(); }
    this.disk.timestamp = max(s, (this.disk.timestamp ?? 0) + 1);
    this.waiting.push(#{ txn: txn, s: this.disk.timestamp, since: clock() });
    rule("ASSIGNS", this.waiting[-1] + tt_now());
    this.commit_wait();
}

// Commit wait rule: the commit stays hidden until its timestamp is certainly in the past.
// zh: 提交等待规则：确定时间戳已成为过去之后，才让提交对外可见。
fn commit_wait() {
    while !this.waiting.is_empty() {
        let remaining = this.waiting[0].s + 1 - tt_now().earliest;
        if remaining > 0 && !bug("w1") { set_timer("wait", min(remaining, 1000)); return; }
        let done = this.waiting.shift();
        send(client(), #{ type: "Done", txn: done.txn, s: done.s });
        rule("COMMITS", done + tt_now() + #{ waited: clock() - done.since });
    }
}

// A command commits a transaction at a server, either now or when its clock reads a given time.
// zh: 命令在某台服务器上提交一个事务：立即提交，或等到它的时钟走到给定的读数。
fn on_command(command) {
    let at = command.clock ?? clock();
    validate(at, (this.planned ?? []).len() + (this.waiting ?? []).len());
    this.planned = (this.planned ?? []) + [at];
    this.planned.sort();
    if at > clock() { rule("SCHEDULES", #{ at: at }); }
    this.run_due();
}

fn run_due() {
    while !this.planned.is_empty() {
        if this.planned[0] > clock() { return set_timer("plan", this.planned[0] - clock()); }
        this.planned.shift();
        this.disk.count = (this.disk.count ?? 0) + 1;
        this.assign_timestamp(`${name(me())}${this.disk.count}`);
    }
}

/// A transaction that begins after another has committed gets a larger timestamp.
/// zh: 如果一个事务在另一个事务提交之后才开始，它的时间戳就更大。
fn invariant_external_consistency(nodes, event) {
    if event.type in ["command", "timer"] { this.note_starts(nodes[event.node], this.highest); }
    if event.type != "send" { return true; }
    let msg = event.msg;
    if msg.type == "Commit" {
        this.txn = msg.txn;
        this.earlier = this.highest;
        return true;
    }
    let old = if msg.txn == this.txn { this.earlier };
    if is_entered(msg.txn) { old = (this.remove(msg.txn) ?? [this.highest])[0]; }
    if this.highest == () || msg.s > this.highest.s { this.highest = msg; }
    if old == () || msg.s > old.s { return true; }
    t(`T${msg.txn} has timestamp ${msg.s}, but began after T${old.txn} committed with ${old.s}`,
        `T${old.txn} 以时间戳 ${old.s} 提交后 T${msg.txn} 才开始，时间戳却是 ${msg.s}`)
}

/// A command's transaction gets a timestamp between its start and its reply, in true time.
/// zh: 由命令发起的事务，其时间戳介于它开始与响应的真实时间之间。
fn invariant_timestamp_within_commit(nodes, event) {
    if event.type !in ["start", "command", "timer", "send"] { return true; }
    if event.type in ["command", "timer"] { this.note_starts(nodes[event.node], event.time); }
    if event.type != "send" || !is_entered(event.msg.txn) {
        return this.is_used ?? not_applicable(t("no command's transaction has committed",
            "尚无命令发起的事务提交"));
    }
    this.is_used = true;
    let it = event.msg;
    let start = (this.remove(it.txn) ?? [event.time])[0];
    if start <= it.s && it.s < event.time { return true; }
    t(`T${it.txn} ran from ${start} to ${event.time}, but has timestamp ${it.s}`,
        `T${it.txn} 从 ${start} 运行到 ${event.time}，时间戳却是 ${it.s}`)
}

/// A server replies to each transaction, or has a timer running for it.
/// zh: 对每个事务，服务器要么已经响应，要么正在为它计时。
fn invariant_no_commit_is_stuck(nodes, event) {
    if event.type !in ["start", "receive", "command", "timer"] { return true; }
    let key = name(event.node);
    if event.type == "start" {
        this[key] = #{ open: 0, timers: #{}, txn: nodes[event.node].disk.txn };
    }
    let it = this[key];
    if event.name != () { it.timers.remove(event.name); }
    it.timers += event.timers_changed;
    it.open -= event.messages_sent.len();
    if event.command != () { it.open += 1; }
    if event.msg != () && event.msg.type != "Done" && event.msg.txn > it.txn {
        it += #{ open: it.open + 1, txn: event.msg.txn };
    }
    this[key] = it;
    if event.node == client() {
        return (it.timers.begin != ()) == setting("auto")
            && (event.name == () || !event.messages_sent.is_empty());
    }
    let waiting = nodes[event.node].waiting.len();
    let planned = nodes[event.node].planned?.len() ?? 0;
    it.open == waiting + planned && (waiting == 0 || it.timers.wait != ())
        && (planned == 0 || it.timers.plan != ())
}

/// A scheduled commit stays in line until the server's clock reaches its time.
/// zh: 定时提交按时间排队，直到服务器的时钟走到给定的读数。
fn invariant_schedule_is_kept(nodes, event) {
    if event.type !in ["start", "command"] { return true; }
    if event.command?.clock == () {
        return this.is_used ?? not_applicable(t("no commit has been scheduled", "尚未安排定时提交"));
    }
    this.is_used = true;
    let node = nodes[event.node];
    let at = event.command.clock;
    let next = node.planned.get(0);
    if at in node.planned { return next <= at; }
    (node.waiting.get(-1)?.since ?? at) >= at
}

fn is_entered(txn) { type_of(txn) == "string" }

// Remembers a value for each transaction that a command has just begun.
// zh: 为命令刚刚发起的每个事务记下一个值。
fn note_starts(node, value) {
    for it in node.waiting ?? [] {
        if is_entered(it.txn) && it.txn !in this { this[it.txn] = [value]; }
    }
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Commit wait", zh: "提交等待" },
    node_range: [3, 6],
    delay: [1, 3],
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "restart"],
    clocks: #{ offset: "epsilon", drift: 0 },
    settings: #{ epsilon: #{ value: 7, min: 0, max: 100 }, auto: #{ value: true, fixed: true } },
    initial: [
        #{ id: "offset", text: #{ en: "Clock offset (ms)", zh: "时钟偏差（ms）" },
            min: "min_offset", max: "max_offset", value: "no_offset" },
    ],
    commands: [
        #{ id: "commit", text: #{ en: "Commit", zh: "提交" }, node: #{ en: "at", zh: "服务器" } },
        #{ id: "schedule", text: #{ en: "Commit later", zh: "定时提交" },
            node: #{ en: "at", zh: "服务器" },
            arguments: [
                #{ id: "clock", text: #{ en: "clock", zh: "时钟读数" }, max: 60000, value: 1000 },
            ] },
    ],
    opening: ["auto=0 delay=3ms offset=5,-5,0", "50ms admin A commit", "70ms admin B commit"],
    diagrams: true,
    layout: "diagram",
    show: #{ headline: "timestamp" },
    labels: #{
        Commit: #{ text: #{ en: "Commit T{txn}", zh: "提交 T{txn}" }, color: "blue" },
        Done: #{ text: #{ en: "T{txn} done", zh: "T{txn} 完成" }, color: "green" },
        server: #{ en: "Server", zh: "服务器" },
        client: #{ en: "Client", zh: "客户端" },
        timestamp: #{ en: "Timestamp", zh: "时间戳" },
        begin: #{ en: "Next transaction", zh: "下一个事务" },
        wait: #{ en: "Commit wait", zh: "提交等待" },
        plan: #{ en: "Scheduled commit", zh: "定时提交" },
        planned: #{ en: "Scheduled commits", zh: "定时提交的时刻" },
        waiting: #{ en: "In commit wait", zh: "提交等待中" },
        txn: #{ en: "Transaction", zh: "事务" },
        count: #{ en: "Transactions from commands", zh: "命令发起的事务数" },
        s: #{ en: "Timestamp", zh: "时间戳" },
        auto: #{ en: "Automatic transactions", zh: "自动发起事务" },
        epsilon: #{ en: "Clock uncertainty ε (ms)", zh: "时钟不确定度 ε（ms）" },
    },
    rules: #{
        BEGINS: #{ en: "{node} begins T{txn}", zh: "{node} 开始 T{txn}" },
        ASSIGNS: #{
            en: "{node} reads the interval [{earliest}, {latest}] and gives T{txn} timestamp {s}",
            zh: "{node} 读到区间 [{earliest}, {latest}]，为 T{txn} 分配时间戳 {s}",
        },
        COMMITS: #{
            en: "After {waited} ms, {node} reads [{earliest}, {latest}] and commits T{txn} at {s}",
            zh: "等待 {waited} ms 后，区间为 [{earliest}, {latest}]，{node} 以时间戳 {s} 提交 T{txn}",
        },
        SCHEDULES: #{
            en: "{node} will begin a commit when its clock reads {at}",
            zh: "{node} 将在时钟走到 {at} 时开始提交",
        },
    },
    bugs: #{
        w1: #{
            text: #{ en: "A server replies without waiting.", zh: "服务器不等待就响应。" },
            breaks: ["ExternalConsistency"], source: "Corbett et al. 2012, §4.1.2, Commit Wait",
        },
        w2: #{
            text: #{
                en: "The timestamp is the clock's reading, not the latest possible time.",
                zh: "时间戳取时钟读数，而不是区间上界。",
            },
            breaks: ["ExternalConsistency"], source: "Corbett et al. 2012, §4.1.2, Start",
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }
fn min_offset() { -setting("epsilon") }
fn max_offset() { setting("epsilon") }
fn no_offset(node) { 0 }
fn offset_of(node) { initial("offset", node) ?? 0 }
fn last(list, count) { list.extract(max(0, list.len() - count)) }

fn validate(at, open) {
    if me() == client() {
        let servers = `A–${name(client() - 1)}`;
        refuse(t(`${name(me())} is the client. The servers are ${servers}`,
            `${name(me())} 是客户端，服务器是 ${servers}`));
    }
    if at < clock() {
        refuse(t(`${name(me())}'s clock already reads ${clock()}. Enter a later time`,
            `${name(me())} 的时钟已走到 ${clock()}，请输入更晚的时间`));
    }
    if open >= 16 { refuse(t("16 commits are already open", "已有 16 个提交尚未完成")); }
}

// Shows the client's latest pair of transactions, or the last four that commands began.
// zh: 显示客户端最近的一对事务，或由命令发起的最近四个事务。
fn diagrams(nodes) {
    if nodes.len() < 3 { return []; }
    let history = last(events(), 24).filter(|e| e.txn != ());
    let txns = [];
    let is_pair = setting("auto") && !is_entered(history.get(-1)?.txn);
    if is_pair {
        let txn = max(1, nodes[client()].disk.txn ?? 1);
        let first = txn - (txn - 1) % 2;
        txns = [first, first + 1].map(|txn| #{ txn: txn, node: server_of(txn) });
    } else {
        let starts = history.filter(|e| e.rule == "ASSIGNS" && is_entered(e.txn));
        txns = last(starts, 4).map(|e| #{ txn: e.txn, node: e.node, BEGINS: e });
    }
    for i in 0..txns.len() {
        let txn = txns[i].txn;
        txns[i].is_waiting = (nodes[txns[i].node].waiting ?? []).some(|it| it.txn == txn);
        txns[i].color = ["blue", "orange", "purple", "slate"][i];
        for e in history { if e.txn == txn { txns[i][e.rule] = e; } }
    }
    let pair = last([#{}, #{}] + txns, 2);
    [
        timeline(txns, is_pair), argument(pair[0], pair[1]), if is_pair { order(pair[0], pair[1]) },
        clock_table(), timestamp_table(nodes),
    ]
}

// Prefers the reading at the transaction's arrival, which rounding cannot make flicker.
// zh: 优先使用事务到达时的读数，避免数字因舍入而闪烁。
fn server_lane(node, txns) {
    let e = txns.find(|it| it.node == node)?.ASSIGNS
        ?? #{ local_time: local_time(node), time: true_time() };
    let error = e.local_time + offset_of(node) - e.time;
    let text = t("exact clock", "时钟准确");
    if error > 0 { text = t(`${error} ms ahead`, `快 ${error} ms`); }
    if error < 0 { text = t(`${-error} ms behind`, `慢 ${-error} ms`); }
    #{ node: node, text: text }
}

fn interval(id, e, text, color) {
    let clock = e.local_time + offset_of(e.node);
    #{
        id: id, node: e.node, at: e.time, low: max(0, e.earliest), high: e.latest, text: text,
        note: t(`clock reads ${clock}`, `时钟读数 ${clock}`), color: color,
    }
}

fn timeline(txns, is_pair) {
    let lanes = [];
    for i in 0..(if is_pair { 2 } else { client() }) {
        lanes.push(server_lane(if is_pair { txns[i].node } else { i }, txns));
    }
    lanes.insert(1, #{ node: client(), text: t("client", "客户端") });
    let panel = #{
        kind: "lanes", id: "timeline", linear: true, lanes: lanes,
        title: if is_pair { t("Two transactions", "两个事务") } else { t("Transactions", "事务") },
        note: t(`A server knows only that the true time is its clock ± ${setting("epsilon")} ms.`,
            `服务器只知道真实时间在时钟读数 ± ${setting("epsilon")} ms 之内。`),
        messages: [], events: [], spans: [], intervals: [],
    };
    for m in last(messages(), 16) {
        let it = txns.find(|it| it.txn == m.msg.txn);
        if it != () { panel.messages += m + #{ color: it.color }; }
    }
    for (it, index) in txns {
        let id = `T${it.txn}`;
        if is_pair && it.BEGINS != () {
            panel.events += #{ id: id, event: it.BEGINS, text: t(`${id} begins`, `${id} 开始`) };
        }
        let e = it.ASSIGNS;
        if e == () { continue; }
        panel.intervals += interval("start", e, t(`${id} gets ${e.s}`, `${id} 取 ${e.s}`), it.color);
        if index == max(0, txns.len() - 2) {
            panel.cut = #{ at: e.s, text: t(`${id}'s timestamp, ${e.s}`, `${id} 的时间戳 ${e.s}`) };
        }
        let span = #{ id: "wait", node: e.node, from: e.time, color: it.color };
        let end = it.COMMITS;
        if end == () {
            // A crash ends the wait without a commit.
            // zh: 宕机会中断等待，事务不会提交。
            if it.is_waiting {
                panel.spans += span + #{ to: true_time(), text: t("commit wait", "提交等待") };
            }
        } else if end.number != e.number {
            let ms = `${end.time - e.time} ms`;
            panel.spans += span + #{ to: end.time, text: t(`commit wait, ${ms}`, `提交等待 ${ms}`) };
            let passed = t(`${e.s} has passed`, `${e.s} 已过去`);
            panel.intervals += interval("end", end, passed, it.color);
        }
    }
    panel
}

// A link of the argument, which turns red if the run contradicts it.
// zh: 论证中的一环；与实际运行不符时显示为红色。
fn link(id, left, right, holds, reason, failure) {
    let symbol = if left < right { "<" } else if left == right { "=" } else { ">" };
    let tile = #{ id: id, symbol: symbol, look: "bare", text: reason };
    if holds { tile } else { tile + #{ text: failure, look: "solid", color: "red" } }
}

fn is_sequential(one, two) {
    () !in [one.ASSIGNS, one.COMMITS, two.BEGINS, two.ASSIGNS]
        && one.COMMITS.number < two.BEGINS.number
}

fn argument(one, two) {
    let panel = #{ kind: "steps", id: "argument", title: t("Timestamp order", "时间戳的顺序") };
    if !is_sequential(one, two) { return; }
    let a = one.COMMITS;
    let b = two.ASSIGNS;
    let sender = name(a.node);
    let receiver = name(b.node);
    panel.steps = [
        #{ id: "first", symbol: a.s, color: one.color,
            text: t(`T${a.txn}'s timestamp`, `T${a.txn} 的时间戳`) },
        link("waited", a.s, a.time, a.s < a.time, t(`because ${sender} waited`, `因为 ${sender} 等待过`),
            t(`${sender} replied too early`, `${sender} 响应得太早`)),
        #{ id: "reply", symbol: a.time,
            text: t(`${sender} replies, in true time`, `${sender} 响应的真实时间`) },
        link("later", a.time, b.time, true,
            t(`because T${b.txn} began later`, `因为 T${b.txn} 随后才开始`), ()),
        #{ id: "arrival", symbol: b.time,
            text: t(`T${b.txn} reaches ${receiver}, in true time`,
                `T${b.txn} 到达 ${receiver} 的真实时间`) },
        link("latest", b.time, b.s, b.time <= b.s,
            t("because “latest” is never in the past", "因为区间上界不会落在过去"),
            t("the timestamp is in the past", "时间戳落在了过去")),
        #{ id: "second", symbol: b.s, color: two.color,
            text: t(`T${b.txn}'s timestamp`, `T${b.txn} 的时间戳`) },
    ];
    panel
}

fn order_row(text, first, second) {
    if first < second { return #{ text: text, cells: [first, second, t("correct", "正确")] }; }
    let result = if first == second { t("tied", "相同") } else { t("reversed", "颠倒") };
    #{ text: text, cells: [first] + [second, result].map(|it| #{ text: it, color: "red" }) }
}

fn order(one, two) {
    if !is_sequential(one, two) { return; }
    let a = one.ASSIGNS;
    let b = two.ASSIGNS;
    let waited = one.COMMITS.time - a.time;
    let panel = #{
        kind: "comparison", id: "order", title: t("Is the wait needed?", "需要等待吗？"),
        columns: [t("Rule", "规则"), `T${a.txn}`, `T${b.txn}`, t("Order", "顺序")],
        rows: [order_row(t("No wait", "不等待"), a.s, b.s - waited)],
    };
    if waited > 0 {
        panel.rows.insert(0, order_row(t("Commit wait", "提交等待"), a.s, b.s) + #{ picked: true });
        panel.footnote = t(`Without the wait, T${b.txn} would arrive ${waited} ms earlier.`,
            `若不等待，T${b.txn} 会早 ${waited} ms 到达。`);
    }
    panel
}

fn clock_table() {
    let rows = [];
    for node in 0..client() {
        let clock = local_time(node) + offset_of(node);
        let epsilon = setting("epsilon");
        rows.push(#{ node: node, cells: [clock, clock - epsilon, clock + epsilon] });
    }
    #{
        kind: "comparison", id: "clocks", rows: rows,
        title: t(`At true time ${true_time()}`, `真实时间为 ${true_time()} 时`),
        columns: [t("Server", "服务器"), t("Clock", "时钟"), t("Earliest", "下界"),
            t("Latest", "上界")],
    }
}

fn timestamp_table(nodes) {
    #{
        kind: "matrix", id: "timestamps", title: t("Timestamps", "时间戳"),
        columns: [t("Last timestamp", "最近的时间戳"), t("In commit wait", "提交等待中")],
        rows: nodes.map(|node| #{
            node: node.id, cells: [node.disk.timestamp, node.waiting?.len()],
        }),
    }
}
