// A state-based grow-only counter, or G-Counter (Shapiro, Preguiça, Baquero and Zawirski, "A
// Comprehensive Study of Convergent and Commutative Replicated Data Types"). The first decrement
// adds a second vector, which makes it a PN-Counter.
// zh: 基于状态的只增计数器 G-Counter（Shapiro、Preguiça、Baquero 和 Zawirski，"A Comprehensive
// zh: Study of Convergent and Commutative Replicated Data Types"）。第一次递减会增加第二个向量，
// zh: 使它成为 PN-Counter。

const GOSSIP_INTERVAL = 200;

fn on_start() {
    this.role = "replica";
    // Entry i counts the increments at node i.
    // zh: 第 i 个分量是节点 i 上的递增次数。
    this.counts = filled(node_count(), 0);
    this += this.disk;
    this.update_value();
    if setting("gossip") { set_timer("gossip", GOSSIP_INTERVAL); }
}

fn on_request(request) { this.increment(1); }

fn on_command(command) {
    switch command.type {
        "increment" => this.increment(command.amount),
        "decrement" => this.decrement(command.amount),
        "sync" => {
            send(command.peer, this.state_message());
            rule("SENDS", #{ to: command.peer, state: format_state(this) });
        }
    }
}

// An update changes only the node's own entry, and does not wait for other nodes.
// zh: 更新只修改本节点的分量，无需等待其他节点。
fn increment(amount) {
    this.counts[me()] += amount;
    this.update_value();
    rule("INCREMENTS", #{ amount: amount, state: format_state(this), value: this.value });
}

fn decrement(amount) {
    this.decrements = this.decrements ?? filled(node_count(), 0);
    this.decrements[me()] += amount;
    this.update_value();
    rule("DECREMENTS", #{ amount: amount, state: format_state(this), value: this.value });
}

fn on_timer(name) {
    broadcast(this.state_message());
    set_timer("gossip", GOSSIP_INTERVAL);
}

fn state_message() {
    let msg = #{ type: "State", counts: this.counts };
    if this.decrements != () { msg.decrements = this.decrements; }
    msg
}

fn on_message(from, msg) {
    let own = #{ counts: this.counts, decrements: this.decrements };
    this.counts = merge(this.counts, msg.counts, from);
    if msg.decrements != () {
        this.decrements = merge(this.decrements ?? filled(node_count(), 0), msg.decrements, from);
    }
    this.update_value();
    rule("MERGES", #{
        own: own, received: msg, from: from, state: format_state(this), value: this.value,
    });
}

// The merge is commutative, associative and idempotent, so order and duplicates do not matter.
// zh: 合并操作满足交换律、结合律和幂等性，因此消息乱序或重复都不影响结果。
fn merge(own, received, from) {
    let merged = own;
    for i in 0..node_count() {
        merged[i] = max(own[i], received[i]);
        if bug("g1") && i == from { merged[i] = own[i] + received[i]; }
        if bug("g2") && i != me() { merged[i] = received[i]; }
    }
    merged
}

// Without a disk, a restart resets the node's own entries.
// zh: 不写磁盘的话，重启会使节点自己的分量归零。
fn update_value() {
    this.value = sum(this.counts) - sum(this.decrements ?? []);
    if !setting("durable") { return; }
    this.disk.counts = this.counts;
    if this.decrements != () { this.disk.decrements = this.decrements; }
}

fn sum(counts) {
    counts.reduce(|total, count| total + count, 0)
}

/// No replica counts an update that has not happened.
/// zh: 任何副本都不会计入没有发生过的更新。
fn invariant_no_overcount(nodes) {
    for node in nodes {
        for (count, i) in node.counts ?? [] {
            if i == node.id || !nodes[i].up { continue; }
            let is_valid = count <= nodes[i].counts[i]
                && entry(node.decrements, i) <= entry(nodes[i].decrements, i);
            if is_valid { continue; }
            return t(`a replica counts more updates than ${name(i)} has made`,
                `某个副本计入的更新次数超过了 ${name(i)} 实际执行的次数`);
        }
    }
    true
}

/// The totals of a replica's increments and of its decrements never decrease.
/// zh: 副本的递增总数和递减总数都永不减小。
fn invariant_monotonicity(nodes) {
    for node in nodes.filter(|node| node.up) {
        let totals = [0, 0];
        for count in node.counts { totals[0] += count; }
        for count in node.decrements ?? [] { totals[1] += count; }
        let past = this[name(node.id)] ?? totals;
        if totals[0] < past[0] || totals[1] < past[1] {
            return t(`${name(node.id)} forgets updates, and its value becomes ${node.value}`,
                `${name(node.id)} 丢失了更新，值变为 ${node.value}`);
        }
        this[name(node.id)] = totals;
    }
    true
}

/// A replica's value is the sum of its own updates and those that it has learned of.
/// zh: 副本的值等于它自己的更新与它已得知的更新之和。
fn invariant_increments_count(nodes, event) {
    if event.type !in ["arrive", "receive", "command"] { return true; }
    let node = nodes[event.node];
    let own = this[name(node.id)] ?? 0;
    if event.type == "arrive" { own += 1; }
    let amount = event.command?.amount;
    if amount != () { own += if event.command.type != "decrement" { amount } else { -amount }; }
    this[name(node.id)] = own;
    let known = own - node.counts[node.id] + entry(node.decrements, node.id);
    for count in node.counts { known += count; }
    for count in node.decrements ?? [] { known -= count; }
    if node.value == known { return true; }
    t(`the updates that ${name(node.id)} has seen add up to ${known}, not ${node.value}`,
        `${name(node.id)} 已见过的更新之和是 ${known}，而不是 ${node.value}`)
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
    if sent?.counts == node.counts && sent.decrements == node.decrements { return true; }
    t(`${name(node.id)} does not send its state to ${name(peer)}`,
        `${name(node.id)} 没有把自己的状态发给 ${name(peer)}`)
}

/// With gossip, each update reaches every running replica. Equal states have equal values.
/// zh: 开启 Gossip 时，每次更新最终都到达所有运行中的副本。状态相同的副本，值也相同。
fn eventually_convergence(nodes, event) {
    if event.type !in ["start", "arrive", "receive", "command", "crash"] { return true; }
    if !setting("gossip") {
        return not_applicable(t("periodic gossip is off", "定期 Gossip 已关闭"));
    }
    let running = nodes.filter(|node| node.status == "up");
    if running.is_empty() { return true; }
    let states = running.map(|node| node.counts + (node.decrements ?? filled(node_count(), 0)));
    let oldest = states[0];
    let newest = states[0];
    for state in states {
        if state == oldest && state == newest { continue; }
        for (count, i) in state {
            oldest[i] = min(oldest[i], count);
            newest[i] = max(newest[i], count);
        }
    }
    // Updates may never stop, so wait only for those that existed when the wait began. A crash can
    // destroy some of them.
    // zh: 更新可能永不停止，所以只等待计时开始时已有的更新。其中一些可能因宕机而丢失。
    let awaited = this.awaited ?? newest;
    this.awaited = awaited;
    if oldest.some(|count, i| count < min(awaited[i], newest[i])) { return false; }
    this.awaited = ();
    let value = running[0].value;
    oldest != newest || running.all(|node| node.value == value)
}

// --- drawing ---

const AMOUNT = #{ id: "amount", text: #{ en: "by", zh: "数量" }, min: 1, max: 1000 };

const PROTOCOL = #{
    api: 1,
    name: #{ en: "CRDT counter", zh: "CRDT 计数器" },
    node_range: [2, 5],
    workload: 700,
    delay: [30, 60],
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "clock", "disk"],
    quorum: "one",
    deadline: 3000,
    show: #{ badge: "counts" },
    diagrams: true,
    layout: "diagram",
    settings: #{ gossip: #{ value: true, fixed: true }, durable: #{ value: false, fixed: true } },
    commands: [
        #{ id: "increment", text: #{ en: "Increment", zh: "递增" }, arguments: [AMOUNT] },
        #{
            id: "sync", text: #{ en: "Sync", zh: "同步" },
            node: #{ en: "from", zh: "从" }, peer: #{ en: "to", zh: "到" },
        },
        #{ id: "decrement", text: #{ en: "Decrement", zh: "递减" }, arguments: [AMOUNT] },
    ],
    opening: [
        "clients=0 gossip=0 durable=1 delay=50ms",
        "50ms admin A increment 2", "100ms admin B increment 1",
        "150ms admin A sync B", "250ms admin B sync C", "350ms admin A sync C",
        "450ms admin C sync A",
    ],
    labels: #{
        State: #{ text: "{counts}", color: "blue" },
        replica: #{ en: "replica", zh: "副本" },
        counts: #{ en: "Entries", zh: "各分量" },
        decrements: #{ en: "Decrements", zh: "递减分量" },
        value: #{ en: "Value", zh: "值" },
        role: #{ en: "Role", zh: "角色" },
        gossip: #{ en: "Periodic gossip", zh: "定期 Gossip" },
        durable: #{ en: "Keep the state on disk", zh: "持久化状态" },
    },
    rules: #{
        INCREMENTS: #{
            en: "{node} increments by {amount}. Its state is {state}, and its value is {value}",
            zh: "{node} 递增 {amount}，状态为 {state}，值为 {value}",
        },
        MERGES: #{
            en: "{node} merges {from:node}'s state into {state}, and its value is {value}",
            zh: "{node} 合并 {from:node} 的状态，得到 {state}，值为 {value}",
        },
        DECREMENTS: #{
            en: "{node} decrements by {amount}. Its state is {state}, and its value is {value}",
            zh: "{node} 递减 {amount}，状态为 {state}，值为 {value}",
        },
        SENDS: #{
            en: "{node} sends its state {state} to {to:node}",
            zh: "{node} 把自己的状态 {state} 发给 {to:node}",
        },
    },
    bugs: #{
        g1: #{
            text: #{
                en: "A merge adds the sender's entry to the local copy.",
                zh: "合并时把发送方的分量累加到本地。",
            },
            breaks: ["NoOvercount"],
        },
        g2: #{
            text: #{
                en: "A merge overwrites the other replicas' entries.",
                zh: "合并时直接覆盖其他副本的分量。",
            },
            breaks: ["Monotonicity"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }

fn input_warning(request) {
    if request == () || (request.op == "add" && request.value == 1) { return; }
    t("every request adds 1 to this counter; use the command increment or decrement",
        "任何请求都只会使这个计数器加 1；请改用 increment 或 decrement 命令")
}

fn entry(vector, i) { if vector == () { 0 } else { vector[i] } }

fn format_state(state) {
    if state.decrements == () { return `${state.counts}`; }
    `${state.counts} − ${state.decrements}`
}

fn latest(list, count) { list.extract(max(0, list.len() - count)) }

fn diagrams(nodes) {
    let history = latest(events(), 40);
    let chosen = selection();
    let merges = history.filter(|e| e.rule == "MERGES" && chosen.node in [(), e.node]
        && chosen.focus in [(), name(e.node)]);
    let merge = merges.find(|e| e.number == chosen.event) ?? merges.get(-1);
    [timeline(history), entries(nodes), merge_rule(merge)]
}

fn entry_names() {
    let names = [];
    for i in 0..node_count() {
        names.push(#{ id: name(i), text: t(`Entry ${name(i)}`, `分量 ${name(i)}`) });
    }
    names
}

fn entry_cells(state) {
    let decrements = state.decrements;
    state.counts.map(|count, i| #{
        text: if entry(decrements, i) > 0 { `${count} − ${decrements[i]}` } else { count },
    })
}

fn entries(nodes) {
    let rows = [];
    for node in nodes {
        let cells = [];
        if node.up {
            cells = entry_cells(node);
            cells[node.id].color = "blue";
            cells.push(#{ text: node.value, color: "green" });
        }
        rows.push(#{ node: node.id, cells: cells });
    }
    #{
        kind: "matrix", id: "counts", title: t("Replicas", "副本"), rows: rows,
        note: t("A replica updates only its blue entry.", "副本只更新自己的蓝色分量。"),
        columns: entry_names() + [#{ id: "value", text: t("Value (sum)", "值（总和）") }],
    }
}

fn merge_rule(e) {
    let panel = #{ kind: "comparison", id: "merge", title: t("Merge", "合并") };
    if e == () { return panel + #{ note: t("No state received yet.", "尚未收到状态。") }; }
    panel + #{
        title: t(`Merge at ${name(e.node)}`, `${name(e.node)} 上的合并`),
        columns: [t("State", "状态")] + entry_names(),
        rows: [
            #{ text: t("Before", "合并前"), cells: entry_cells(e.own) },
            #{ text: t("Received", "收到的"), cells: entry_cells(e.received) },
            #{ text: t("After", "合并后"), cells: entry_cells(state_at(e)), picked: true },
        ],
        legend: [#{ text: t("merged state", "合并后的状态"), color: "blue" }],
    }
}

fn dot(e) {
    #{ event: e, id: e.value, text: e.state } + switch e.rule {
        "INCREMENTS" => #{ note: `+${e.amount}`, color: "blue" },
        "DECREMENTS" => #{ note: `−${e.amount}`, color: "orange" },
        _ => #{ note: t("merge", "合并"), color: "green" },
    }
}

// Most gossip changes nothing, so those merges get no dot. Without gossip, every step counts.
// zh: 大多数 Gossip 不带来变化，这样的合并不画出来。关闭 Gossip 时则画出每一步。
fn timeline(history) {
    let is_gossip = setting("gossip");
    let shown = history.filter(|e| e.rule != "SENDS"
        && (!is_gossip || e.own == () || format_state(e.own) != e.state));
    let panel = #{
        kind: "lanes", id: "events", title: t("Updates and merges", "更新与合并"),
        events: latest(shown, 20).map(|e| dot(e)),
    };
    let sent = latest(messages(), 20);
    let since = if is_gossip { sent.get(-12)?.sent } else if shown.len() > 20 { shown[-20].time };
    panel + #{
        messages: sent.map(|m| #{ id: m.id, text: format_state(m.msg) }), since: since ?? 0,
    }
}
