// Clients read the server's clock with NTP's four timestamps (RFC 5905, section 8).
// zh: 客户端用 NTP 的四个时间戳读取服务器的时钟（RFC 5905 第 8 节）。
const SERVER = 0;
const PROCESSING_MS = 10;
const RETRY_MS = 5;

fn on_start() {
    if me() == SERVER { this.role = "server"; this.queue = []; return; }
    this.role = "client";
    this.correction = 0;
    this.is_retry = false;
    schedule_poll();
    rule("STARTS", #{ clock: this.clock() });
}

fn clock() { now() + (this.offset ?? initial("offset", me())) + (this.correction ?? 0) }
fn set_clock(reading) { this.offset = reading - now() - (this.correction ?? 0); }

fn schedule_poll() {
    if setting("auto") { set_timer("poll", setting("poll")); } else { cancel_timer("poll"); }
}

fn on_timer(timer) {
    if timer == "poll" { this.request_time(()); } else { this.respond(); }
}

fn on_command(command) {
    if me() == SERVER { refuse(t("A is the server. Select a client", "A 是服务器，请选择客户端")); }
    if this.origin == now() {
        refuse(t("this client has just sent a request", "该客户端刚刚发出了一个请求"));
    }
    let it = command;
    let given = switch command.type {
        "ntp" => #{ t1: it.t1, t2: it.t2, t3: it.t3, t4: it.t4, min1: 0, min2: 0 },
        // Cristian's server reports one time, and the client may know each way's minimum delay.
        // zh: Cristian 算法的服务器只报告一个时间，客户端可能还知道两个方向的最小延迟。
        "cristian" => #{
            t1: 0, t2: it.time, t3: it.time, t4: it.rtt, min1: it.min1, min2: it.min2,
        },
        _ => (),
    };
    if given != () { validate(given); }
    this.request_time(given);
}

// If the timestamps are given, each node sets its clock to its timestamp just before reading it.
// zh: 如果给定了时间戳，各节点就在读时钟之前，先把时钟拨到相应的时间戳。
fn request_time(given) {
    // The uncorrected clock identifies the request, because the corrected one can go back.
    // zh: 校正后的时钟可能回拨，所以用未校正的读数标识请求。
    this.origin = now();
    let request = #{ type: "TimeRequest", origin: this.origin };
    this.remove("given");
    if given != () {
        this.given = given;
        this.correction = 0;
        this.set_clock(given.t1);
        request += #{ t2: given.t2, t3: given.t3 };
    }
    this.t1 = this.clock();
    send(SERVER, request);
    schedule_poll();
    rule("POLLS", #{ t1: this.t1, origin: this.origin, given: given });
}

fn on_message(from, msg) {
    if msg.type == "TimeRequest" {
        if this.queue.is_empty() { set_timer("respond", PROCESSING_MS); }
        if msg.t2 != () { this.set_clock(msg.t2); }
        this.queue.push(msg + #{ from: from, t2: this.clock() });
        rule("RECEIVES", this.queue[-1]);
    } else if this.origin != () && (msg.origin == this.origin || bug("c2")) {
        if this.given != () { this.set_clock(this.given.t4); }
        this.correct(this.t1, msg.t2, msg.t3, this.clock());
    }
}

fn respond() {
    for (it, index) in this.queue {
        if it.t3 != () { this.set_clock(it.t3); }
        send(it.from, #{ type: "TimeReply", origin: it.origin, t2: it.t2, t3: this.clock() });
        if index < node_count() { rule("REPLIES", #{ to: it.from, t3: this.clock() }); }
    }
    this.queue = [];
}

fn correct(t1, t2, t3, t4) {
    let known = this.given ?? #{ min1: 0, min2: 0 };
    let delay = max(0, (t4 - t1) - (t3 - t2));
    // These are twice the offset and twice its error bound.
    // zh: 以下两个值分别是偏差及其误差上界的两倍。
    let sum = (t2 - t1 - known.min1) + (t3 - t4 + known.min2);
    let width = delay - known.min1 - known.min2;
    if bug("c1") { sum = 2 * (t3 - t4); }
    let offset = sum / 2;
    this.correction += offset;
    this.sample = #{ t1: t1, t2: t2, t3: t3, t4: t4, delay: delay, offset: offset };
    this.sample += #{ bound: (width + 1) / 2, corrected: this.clock() };
    this.origin = ();
    rule("CORRECTS", this.sample + describe(this.sample, this.given, sum, width));
    // A slow round trip gives a wide bound, so try once more (after Cristian).
    // zh: 往返越慢，误差上界越大，因此再试一次（思路来自 Cristian）。
    this.is_retry = !this.is_retry && this.given == () && this.sample.bound > setting("target");
    if this.is_retry { set_timer("poll", RETRY_MS); rule("RETRIES"); }
}

/// Just after a correction, the error is at most half the delay, plus rounding and drift.
/// zh: 刚校正完时，误差不超过往返延迟的一半加上舍入误差和漂移。
fn invariant_error_bound(nodes, event) {
    if event.type !in ["start", "command", "timer", "receive"] { return true; }
    if event.type == "start" { return this.no_new_sample(); }
    // The server's clock defines the true time, so setting it invalidates the open exchanges.
    // zh: 真实时间以服务器的时钟为准，所以拨动它会使进行中的往返失效。
    if nodes[SERVER].offset != this.offset { this.set_at = event.time; }
    this.offset = nodes[SERVER].offset;
    if event.type in ["command", "timer"] { this[`sent ${event.node}`] = event.time; }
    if event.type != "receive" { return this.no_new_sample(); }
    let s = this.measure(nodes, event);
    if this.set_at != () && this.set_at >= (this[`sent ${event.node}`] ?? 0) {
        return not_applicable(t("the server's clock was set during the exchange",
            "服务器的时钟在往返期间被拨动过"));
    }
    if s == () { return this.no_new_sample(); }
    this.is_used = true;
    // Readings are whole milliseconds, and a clock may drift by 1% during the exchange.
    // zh: 读数精确到毫秒，且一次往返期间时钟最多漂移 1%。
    if abs(s.error) <= s.bound + 2 + abs(s.t4 - s.t1) / 99 { return true; }
    t(`${name(event.node)}'s error is ${signed(s.error)}, but its bound is ±${s.bound} ms`,
        `${name(event.node)} 的误差为 ${signed(s.error)}，而上界是 ±${s.bound} ms`)
}

fn no_new_sample() {
    this.is_used ?? not_applicable(t("no correction has been measured", "尚未测量到任何校正"))
}

/// A correction leaves a clock ahead by at least 90% of its bound.
/// zh: 某次校正后，时钟超前的量达到误差上界的 90%。
fn sometimes_far_ahead(nodes, event) {
    if event.type != "receive" { return false; }
    let s = this.measure(nodes, event);
    s != () && s.error > 0 && 10 * s.error >= 9 * s.bound
}

/// A correction leaves a clock behind by at least 90% of its bound.
/// zh: 某次校正后，时钟落后的量达到误差上界的 90%。
fn sometimes_far_behind(nodes, event) {
    if event.type != "receive" { return false; }
    let s = this.measure(nodes, event);
    s != () && s.error < 0 && -10 * s.error >= 9 * s.bound
}

// If the sample is new, returns it with its true error, which no node can see.
// zh: 如果样本是新的，就连同真实误差一起返回。节点自己看不到这个误差。
fn measure(nodes, event) {
    let sample = nodes[event.node].sample;
    if sample == () || sample == this[name(event.node)] { return; }
    this[name(event.node)] = sample;
    if nodes[event.node].given != () { return; }
    sample + #{ error: sample.corrected - event.time - epoch(nodes) }
}

fn epoch(nodes) { nodes[SERVER].offset ?? initial("offset", SERVER) }

/// A client requests the time when it is due, and the server answers every request.
/// zh: 客户端按时请求时间，服务器响应每个请求。
fn invariant_requests_are_answered(nodes, event) {
    if event.type !in ["start", "command", "timer", "receive"] { return true; }
    let sent = event.messages_sent.len();
    if event.node != SERVER {
        if event.type == "receive" { return true; }
        let is_scheduled = event.timers_changed.poll != ();
        return is_scheduled == setting("auto") && (sent == 1 || event.type == "start");
    }
    let waiting = this.waiting ?? 0;
    this.waiting = 0;
    if event.type != "receive" { return event.type != "timer" || sent == waiting; }
    this.waiting = waiting + 1;
    waiting > 0 || event.timers_changed.respond != ()
}

/// The reply to a request yields the delay and the bound that its timestamps imply. With given
/// timestamps, the clock is set to the middle of the possible times.
/// zh: 收到响应后，延迟和误差上界与时间戳相符。给定时间戳时，时钟被拨到可能范围的中点。
fn invariant_estimate(nodes, event) {
    let node = nodes[event.node];
    let key = name(event.node);
    if event.node == SERVER { return true; }
    if event.type in ["start", "command", "timer"] {
        this[key] = (event.command ?? #{}) + #{ origin: node.origin };
        let offset = node.offset ?? initial("offset", event.node);
        return node.origin == () || node.t1 == node.origin + offset + node.correction;
    }
    let it = this[key];
    if event.type != "receive" || it.origin == () { return true; }
    if node.origin != () { return event.msg.origin != it.origin; }
    this[key].origin = ();
    let s = node.sample;
    let t3 = it.t3 ?? it.time ?? event.msg.t3;
    let held = t3 - (it.t2 ?? it.time ?? event.msg.t2);
    let delay = max(0, it.rtt ?? (it.t4 ?? s.t4) - (it.t1 ?? s.t1) - held);
    let earliest = t3 + (it.min2 ?? 0);
    let latest = t3 + delay - (it.min1 ?? 0);
    let is_centered = (it.t3 ?? it.time) == () || abs(earliest + latest - 2 * s.corrected) <= 1;
    if s.delay == delay && s.bound == (latest - earliest + 1) / 2 && is_centered { return true; }
    t(`${key} estimates ${s.corrected} ± ${s.bound}, but the time is ${earliest} to ${latest}`,
        `${key} 的估计是 ${s.corrected} ± ${s.bound}，而时间在 ${earliest} 到 ${latest} 之间`)
}

// --- drawing ---

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Clock synchronization", zh: "时钟同步" },
    node_range: [2, 5],
    delay: [5, 35],
    delay_bound: 40,
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "restart"],
    clocks: #{ offset: 0, drift: "drift", exact: [0] },
    settings: #{
        poll: #{ value: 1000, min: 200, max: 60000 },
        target: #{ value: 25, min: 1, max: 1000 },
        drift: #{ value: 10000, min: 0, max: 10000 },
        auto: #{ value: true, fixed: true },
    },
    initial: [
        #{ id: "offset", text: #{ en: "Clock offset (ms)", zh: "时钟偏差（ms）" },
            min: -86400000, max: 86400000, value: 0 },
    ],
    commands: [
        #{ id: "ntp", text: #{ en: "Run NTP", zh: "运行 NTP" }, node: 1,
            arguments: [
                #{ id: "t1", text: "t1", max: 1000000000, value: 1100 },
                #{ id: "t2", text: "t2", max: 1000000000, value: 800 },
                #{ id: "t3", text: "t3", max: 1000000000, value: 850 },
                #{ id: "t4", text: "t4", max: 1000000000, value: 1200 },
            ] },
        #{ id: "cristian", text: #{ en: "Run Cristian", zh: "运行 Cristian" }, node: 1,
            arguments: [
                #{ id: "rtt", text: #{ en: "round trip (ms)", zh: "往返（毫秒）" },
                    max: 1000000, value: 20 },
                #{ id: "time", text: #{ en: "server time (ms)", zh: "服务器时间（毫秒）" },
                    max: 1000000000, value: 28342 },
                #{ id: "min1", text: #{ en: "min. request", zh: "请求至少" }, max: 100000, value: 0 },
                #{ id: "min2", text: #{ en: "min. reply", zh: "响应至少" }, max: 100000, value: 0 },
            ] },
        #{ id: "sync", text: #{ en: "Synchronize", zh: "对时" }, node: #{ en: "client", zh: "客户端" } },
    ],
    opening: ["nodes=2 auto=0 drift=0 delay=10ms-25ms offset=0,300", "50ms admin B sync"],
    diagrams: true,
    layout: "diagram",
    show: #{ headline: "correction" },
    labels: #{
        TimeRequest: #{ text: #{ en: "Request", zh: "请求" }, color: "orange" },
        TimeReply: #{ text: #{ en: "Reply: t2, t3", zh: "响应：t2、t3" }, color: "green" },
        server: #{ en: "Time server", zh: "时间服务器" },
        client: #{ en: "Client", zh: "客户端" },
        correction: #{ en: "Correction", zh: "校正量" },
        offset: #{ en: "Clock setting", zh: "时钟设定量" },
        given: #{ en: "Given timestamps", zh: "给定的时间戳" },
        origin: #{ en: "Request ID", zh: "请求标识" },
        sample: #{ en: "Latest sample", zh: "最近的样本" },
        is_retry: #{ en: "Retrying", zh: "正在重试" },
        queue: #{ en: "Unanswered requests", zh: "未响应的请求" },
        auto: #{ en: "Poll periodically", zh: "定期轮询" },
        respond: #{ en: "Processing", zh: "处理请求" },
        poll: #{ en: "Poll interval (ms)", zh: "轮询间隔（ms）" },
        target: #{ en: "Target error bound (ms)", zh: "目标误差上界（ms）" },
        drift: #{ en: "Maximum drift (ppm)", zh: "最大漂移率（ppm）" },
    },
    rules: #{
        STARTS: #{
            en: "{node} starts with its clock at {clock}", zh: "{node} 启动，时钟读数为 {clock}",
        },
        POLLS: #{ en: "{node} requests the time at t1 = {t1}", zh: "{node} 在 t1 = {t1} 请求时间" },
        RECEIVES: #{
            en: "{node} receives a request from {from:node} at t2 = {t2}",
            zh: "{node} 在 t2 = {t2} 收到 {from:node} 的请求",
        },
        CORRECTS: #{
            en: "At t4 = {t4}, {node} finds a delay of {delay} ms and an offset of {change} ms, "
                + "and sets its clock to {reading} ± {accuracy} ms",
            zh: "{node} 在 t4 = {t4} 算出延迟 {delay} ms、偏差 {change} ms，"
                + "把时钟拨到 {reading} ± {accuracy} ms",
        },
        REPLIES: #{
            en: "{node} replies to {to:node} at t3 = {t3}", zh: "{node} 在 t3 = {t3} 响应 {to:node}",
        },
        RETRIES: #{
            en: "The error bound exceeds the target, so {node} tries once more",
            zh: "误差上界超过目标，{node} 再试一次",
        },
    },
    bugs: #{
        c1: #{
            text: #{
                en: "A client copies the server's time and ignores the delay.",
                zh: "客户端直接采用服务器的时间，不考虑延迟。",
            },
            breaks: ["ErrorBound"], source: "RFC 5905, §8",
        },
        c2: #{
            text: #{
                en: "A client accepts the reply to an earlier request.",
                zh: "客户端接受了先前请求的响应。",
            },
            breaks: ["ErrorBound"], source: "RFC 5905, §8",
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }
fn num(n) { if n < 0 { `−${-n}` } else { `${n}` } }
fn signed(n) { if n > 0 { `+${n} ms` } else { `${num(n)} ms` } }
fn color_of(client) { ["slate", "blue", "orange", "green", "purple"][client % 5] }
fn last(list, count) { list.extract(max(0, list.len() - count)) }

fn half(n) { `${if n < 0 { "−" }}${abs(n) / 2}${if n % 2 != 0 { ".5" }}` }

fn validate(it) {
    if it.t3 < it.t2 { refuse(t(`t3 must be at least ${it.t2}`, `t3 不能小于 ${it.t2}`)); }
    let least = it.t3 - it.t2 + it.min1 + it.min2;
    if it.t4 - it.t1 >= least { return; }
    refuse(t(`the round trip, t4 − t1, must be at least ${least}`, `往返时间 t4 − t1 不能小于 ${least}`));
}

// Clocks count whole milliseconds, but the answer for given timestamps keeps its halves.
// zh: 时钟只计整数毫秒，但给定时间戳的答案保留 0.5。
fn describe(s, given, sum, width) {
    if given == () { sum = 2 * s.offset; width = 2 * s.bound; }
    #{ given: given, change: half(sum), reading: half(2 * s.t4 + sum), accuracy: half(width) }
}

// A lesson's focus ("readings", "delay" or "estimate") hides what it has not yet explained.
// zh: 教程用 focus（"readings"、"delay" 或 "estimate"）隐藏尚未讲到的内容。
fn diagrams(nodes) {
    if nodes.len() < 2 { return []; }
    let client = selection().node ?? SERVER;
    if client == SERVER && !setting("auto") { client = events("POLLS").get(-1)?.node ?? 1; }
    client = max(1, client);
    let samples = events("CORRECTS");
    let own = samples.filter(|e| e.node == client);
    // Given timestamps set the clocks, so earlier errors are not comparable.
    // zh: 给定的时间戳会拨动时钟，所以此前的误差不再可比。
    let since = samples.filter(|e| e.given != ()).get(-1)?.number ?? -1;
    let truth = #{ epoch: epoch(nodes), since: since };
    [
        timeline(client, exchange(client, own)), possibilities(client, own.get(-1), truth),
        if own.get(-1)?.given == () { error_plot(nodes[client], last(own, 5), truth) },
        drift_plot(nodes, samples, truth),
        if selection().focus == "retry" { attempts(last(own, 2)) }, clock_table(nodes, samples),
    ]
}

fn clock_of(node) {
    local_time(node.id) + (node.offset ?? initial("offset", node.id)) + (node.correction ?? 0)
}

fn clock_table(nodes, samples) {
    let rows = [];
    for node in nodes {
        let s = samples.filter(|e| e.node == node.id).get(-1);
        let cells = if s == () { [] } else { [s.delay, s.change, `±${s.accuracy}`] };
        rows.push(#{ node: node.id, cells: [if node.up { num(clock_of(node)) }] + cells });
    }
    #{
        kind: "matrix", id: "clocks", title: t("Clocks", "时钟"), rows: rows,
        note: t("Each clock and its latest correction, in ms.", "各时钟及其最近一次校正，单位为 ms。"),
        columns: [t("Clock", "时钟"), t("Delay", "延迟"), t("Correction", "校正量"), t("Bound", "上界")],
    }
}

// Collects the latest exchange. The previous one stays in view until its retry completes.
// zh: 收集最近一次往返。重试完成之前，仍显示上一次往返。
fn exchange(client, samples) {
    let polls = last(events("POLLS"), 24).filter(|e| e.node == client);
    let poll = polls.pop();
    if poll == () { return #{}; }
    let sample = samples.get(-1);
    if sample != () && sample.number < poll.number {
        let is_retry = poll.given == () && poll.time - sample.time <= 2 * RETRY_MS;
        if is_retry && !polls.is_empty() {
            poll = polls.pop();
        } else {
            sample = ();
        }
    }
    let arrows = last(messages(), 40).filter(|m| {
        client in [m.from, m.to] && (m.ended == () || m.ended >= poll.time)
    });
    let replies = arrows.filter(|m| m.to == client && m.msg.origin == poll.origin);
    if sample != () { replies = arrows.filter(|m| m.to == client && m.msg.t3 == sample.t3); }
    let origin = if replies.is_empty() { poll.origin } else { replies[0].msg.origin };
    let arrivals = events("RECEIVES").filter(|e| e.from == client && e.origin == origin);
    if sample != () { arrivals = arrivals.filter(|e| e.t2 == sample.t2); }
    #{
        poll: poll, arrival: arrivals.get(0), response: replies.get(0), sample: sample,
        arrows: arrows,
    }
}

fn reading(id, node, at, value, en, zh) {
    let note = t(`${name(node)} ${en}`, `${name(node)} ${zh}`);
    #{ id: id, node: node, at: at, text: `${id} = ${num(value)}`, note: note }
}

fn timeline(client, x) {
    let who = name(client);
    let focus = selection().focus;
    let panel = #{
        kind: "lanes", id: "exchange", title: t(`${who} requests the time`, `${who} 请求时间`),
        lanes: [
            #{ node: SERVER, text: t("time server", "时间服务器") },
            #{ node: client, text: t("client", "客户端") },
        ],
        events: [], spans: [], messages: [], linear: true,
    };
    if x.poll == () { return panel; }
    let given = x.poll.given;
    let base = if setting("auto") && given == () { x.poll.t1 / 1000 * 1000 } else { 0 };
    panel.note = if given != () {
        t("The clocks are set to your timestamps. Not to scale.", "时钟被拨到给定的时间戳，图不按比例。")
    } else if base == 0 {
        t("Each node reads its own clock, in ms.", "各节点读自己的时钟，单位为 ms。")
    } else {
        t(`Each node reads its own clock, in ms after ${base / 1000} s.`,
            `各节点读自己的时钟，读数为 ${base / 1000} s 之后的毫秒数。`)
    };
    panel.since = x.poll.time;
    for m in x.arrows {
        let is_hidden = given != () || focus in ["readings", "delay", "estimate"];
        if m.status == "delivered" && !is_hidden {
            m.note = t(`took ${m.ended - m.sent} ms`, `用时 ${m.ended - m.sent} ms`);
        }
        panel.messages.push(m);
    }
    panel.events.push(reading("t1", client, x.poll.time, x.poll.t1 - base, "sends", "发送"));
    let e = x.arrival;
    if e != () { panel.events += reading("t2", SERVER, e.time, e.t2 - base, "receives", "收到"); }
    let m = x.response;
    if m != () {
        panel.events += reading("t3", SERVER, m.sent, m.msg.t3 - base, "replies", "响应");
    }
    let s = x.sample;
    if s == () { return panel; }
    panel.events += reading("t4", client, s.time, s.t4 - base, "receives", "收到");
    if focus == "readings" { return panel; }
    let waited = num(s.t4 - s.t1);
    let held = num(s.t3 - s.t2);
    panel.spans.push(#{
        id: "wait", node: client, from: x.poll.time, to: s.time,
        text: t(`${who} waits ${waited} ms`, `${who} 等待 ${waited} ms`),
    });
    if e != () && m != () {
        panel.spans += #{ id: "work", node: SERVER, from: e.time, to: m.sent, text: `${held} ms` };
    }
    let delay = `(t4 − t1) − (t3 − t2) = ${waited} − ${held} = ${s.delay} ms`;
    let sum = `${num(s.t2 - s.t1)} ${if s.t3 < s.t4 { "−" } else { "+" }} ${abs(s.t3 - s.t4)}`;
    let offset = `((t2 − t1) + (t3 − t4)) / 2 = (${sum}) / 2`;
    if has_minimum(s) { offset = `(${sum}) / 2 + (${s.given.min2} − ${s.given.min1}) / 2`; }
    if bug("c1") { offset = "t3 − t4"; }
    let change = if given == () { signed(s.offset) } else { `${s.change} ms` };
    panel.verdict = #{ text: t(`Delay: ${delay}`, `延迟：${delay}`) };
    if focus != "delay" {
        panel.verdict.text.en += "\n" + `Offset: ${offset} = ${change}`;
        panel.verdict.text.zh += "\n" + `偏差：${offset} = ${change}`;
    }
    if given != () || !setting("auto") {
        panel.verdict.text.en += "\n" + `${who} sets its clock to ${s.reading} ± ${s.accuracy} ms`;
        panel.verdict.text.zh += "\n" + `${who} 把时钟拨到 ${s.reading} ± ${s.accuracy} ms`;
    }
    panel
}

fn has_minimum(s) { s.given != () && s.given.min1 + s.given.min2 > 0 }

fn split_row(text, s, offset) {
    let back = s.t4 + offset - s.t3;
    #{ text: text, cells: [`${num(s.delay - back)} ms`, `${num(back)} ms`, signed(offset)] }
}

fn possibilities(client, s, truth) {
    if s == () || has_minimum(s) || "." in s.change { return; }
    let who = name(client);
    let rows = [
        split_row(t("Instant reply", "响应瞬间到达"), s, s.t3 - s.t4),
        split_row(t("Equal delays", "往返对称"), s, (s.t2 - s.t1 + s.t3 - s.t4) / 2),
        split_row(t("Instant request", "请求瞬间到达"), s, s.t2 - s.t1),
    ];
    rows[if bug("c1") { 0 } else { 1 }].picked = true;
    if selection().focus != "estimate" && s.number > truth.since {
        let actual = s.time + truth.epoch - s.t4;
        rows += split_row(t(`Actual (hidden from ${who})`, `实际（${who} 不知道）`), s, actual);
    }
    #{
        kind: "comparison", id: "splits",
        title: t(`How far behind was ${who}?`, `${who} 落后多少？`),
        note: t(`Ways to split ${s.delay} ms.`, `${s.delay} ms 的几种分法。`),
        columns: [t("Possibility", "情形"), t("Request", "请求"), t("Reply", "响应"),
            t("Offset", "偏差")],
        rows: rows,
    }
}

fn attempts(samples) {
    #{
        kind: "comparison", id: "attempts", title: t("The last two exchanges", "最近两次往返"),
        columns: [t("Exchange", "往返"), t("Delay", "延迟"), t("Error bound", "误差上界")],
        rows: samples.map(|s, i| #{
            text: if i == 0 { t("Previous", "上一次") } else { t("Latest", "这一次") },
            cells: [`${s.delay} ms`, `±${s.bound} ms`],
        }),
    }
}

// Joins a clock's errors at its latest start, around each correction, and now.
// zh: 把时钟在最近一次启动时、每次校正前后以及此刻的误差连成折线。
fn error_series(node, samples, limit, truth) {
    let start = events("STARTS").filter(|e| e.node == node.id && e.number > truth.since).get(-1);
    samples = samples.filter(|s| s.number > (start?.number ?? truth.since));
    let readings = [];
    if start != () && samples.len() < limit { readings.push([start.time, start.clock]); }
    for s in last(samples, limit) { readings += [[s.time, s.t4], [s.time, s.t4 + s.offset]]; }
    if node.correction != () { readings.push([true_time(), clock_of(node)]); }
    let points = readings.map(|it| [it[0], it[1] - it[0] - truth.epoch]);
    #{ text: name(node.id), color: color_of(node.id), points: points }
}

fn plot(id, title) {
    #{
        kind: "plot", id: id, title: title, series: [], markers: [], intervals: [],
        x: #{ text: t("True time, s", "真实时间（s）"), per: 1000 },
        y: #{ text: t("Error, ms", "误差（ms）") },
    }
}

// Axes that always fit the data exactly would hide its growth.
// zh: 如果坐标轴总是紧贴数据，就看不出误差在增长。
fn with_steady_axes(panel) {
    let from = true_time();
    let error = 45;
    for series in panel.series {
        for point in series.points {
            from = min(from, point[0]);
            error = max(error, abs(point[1]));
        }
    }
    for it in panel.intervals { from = min(from, it.at); error = max(error, it.high); }
    let limit = (error / 25 + 1) * 25;
    panel.x += #{ min: from, max: from + max(12000, (true_time() - from) * 7 / 6) };
    panel.y += #{ min: -limit, max: limit };
    panel
}

fn error_plot(node, samples, truth) {
    let who = name(node.id);
    let panel = plot("bounds", t(`${who}'s clock minus true time`, `${who} 的时钟减去真实时间`));
    panel.series.push(error_series(node, samples, 5, truth));
    for (s, i) in samples {
        if s.number <= truth.since { continue; }
        let next = samples.get(i + 1);
        if next != () && next.t1 - s.t4 - s.offset <= 2 * RETRY_MS { continue; }
        panel.intervals.push(#{
            id: if next == () { "latest" } else { i },
            at: s.time, low: -s.bound, high: s.bound, text: `±${s.bound} ms`, color: "green",
        });
        if next != () { continue; }
        let y = s.t4 + s.offset - s.time - truth.epoch;
        panel.markers += #{ id: "after", x: s.time, y: y, text: signed(y), color: "blue" };
    }
    with_steady_axes(panel)
}

fn drift_plot(nodes, samples, truth) {
    let focus = selection().focus;
    let panel = plot("drift", t("Clock minus true time", "时钟减去真实时间"));
    panel.note = t("Above 0 is ahead, and below 0 is behind.", "大于 0 为超前，小于 0 为落后。");
    for node in nodes {
        if node.id == SERVER || (focus == "one" && node.id > 1) { continue; }
        let series = error_series(node, samples.filter(|s| s.node == node.id), 10, truth);
        panel.series.push(series);
        let point = series.points.get(-1);
        if point == () { continue; }
        // Corrected clocks coincide, so this focus labels C's error before the correction.
        // zh: 校正后各点重合，所以这个 focus 标注 C 校正前的误差。
        if focus == "jump" && series.points.len() > 2 {
            if node.id == 1 {
                panel.markers += #{ id: "corrected", x: point[0], y: point[1] };
                continue;
            }
            point = series.points[-3];
        }
        panel.markers.push(#{
            id: series.text, x: point[0], y: point[1], color: series.color,
            text: `${series.text}: ${signed(point[1])}`,
        });
    }
    with_steady_axes(panel)
}
