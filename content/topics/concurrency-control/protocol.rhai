// Node B stores the keys x, y and z. Commands give it the operations of T1 to T4, in any order.
// The other nodes can run deposits and withdrawals, which keep x + y from falling below 0.
// zh: 节点 B 保存键 x、y 和 z。你可以用命令按任意顺序向它发出 T1 到 T4 的操作。
// zh: 其他节点可以执行存款和取款，这些事务保证 x + y 不小于 0。
const DATABASE = 1;
const VERSIONS_KEPT = 5;
const QUEUE_MAX = 8;
const BATCH_MAX = 4;
const AMOUNTS = [-80, -70, 20, 30, 60];
const KEYS = ["x", "y", "z"];
const ENTERED = ["t1", "t2", "t3", "t4"];

fn on_start() {
    if me() == DATABASE {
        this.role = "database";
        this.disk.versions = this.disk.versions ?? [#{ version: 0, values: initial_values() }];
        this.disk.txns = this.disk.txns ?? filled(node_count(), #{ attempt: 0, locks: [] });
        if this.disk.txns.some(|txn| txn.waits != ()) { set_timer("detect", 30); }
    } else {
        this.role = "client";
        if setting("auto") { set_timer("begin", 50, 150); }
    }
}

fn initial_values() { #{ x: setting("x0"), y: setting("y0"), z: setting("z0") } }

fn on_command(command) { this.disk.enqueue(command); }

fn on_message(from, msg) {
    if me() == DATABASE { this.disk.serve(from, msg); } else { this.handle_response(msg); }
}

fn on_timer(timer) {
    switch timer {
        "begin" => this.begin(),
        "compute" => this.request_commit(),
        "resend" => this.submit(this.pending),
        "detect" => {
            if !bug("t2") { this.disk.break_deadlocks(); }
            this.disk.run_unblocked();
        }
    }
}

// The database. In these functions, `this` is its disk. It has one transaction per client, and
// then one for each of T1 to T4.
// zh: 数据库。以下函数中的 `this` 是它的磁盘：每个客户端对应一个事务，其后是 T1 到 T4。
fn serve(client, msg) {
    let txn = this.txns[client];
    if this.results != () { this.results = []; }
    if msg.type == "Read" && msg.attempt > txn.attempt {
        this.txns[client] = msg.txn + #{ attempt: msg.attempt, locks: [], waits: "read" };
    } else if msg.attempt != txn.attempt || txn.waits != () {
        return;
    } else if msg.type == "Read" || txn.response.type != "Values" {
        send(client, txn.response);
        return;
    } else if msg.type == "Commit" {
        this.txns[client] += #{ value: msg.value, waits: "write" };
    } else {
        this.respond(client, #{ type: "Aborted" }, []);
    }
    if this.run_unblocked() && this.txns[client].waits != () { this.wait(client); }
}

fn wait(id) {
    let txn = this.txns[id];
    let others = [];
    for other in this.blockers(id) { others.push(this.txns[other].label); }
    rule("WAITS", #{ label: txn.label, client: id, others: joined(others), key: txn.key });
    this.txns[id].has_waited = true;
    set_timer("detect", 30);
}

// Runs operations until all are blocked: the clients' first, and then the commands, oldest first.
// zh: 不断执行操作，直到全部阻塞：先执行客户端的，再按先后执行命令的。
fn run_unblocked() {
    let blocked = [];
    for count in 0..=BATCH_MAX {
        let next = ();
        for id in 0..this.txns.len() {
            if this.txns[id].waits == () || id in blocked { continue; }
            let ticket = this.txns[id].ticket ?? 0;
            if next != () && (this.txns[next].ticket ?? 0) <= ticket { continue; }
            if this.blockers(id).is_empty() { next = id; } else { blocked.push(id); }
        }
        if next == () { break; }
        // A handler's work is limited, so a long backlog continues 1 ms later.
        // zh: 一次处理的工作量有限，所以较长的积压在 1 ms 后继续执行。
        if count == BATCH_MAX { set_timer("detect", 1); return false; }
        if next < node_count() || this.txns[next].waits == "turn" { blocked = []; }
        if next < node_count() { this.run_request(next); } else { this.run_command(next); }
    }
    for id in node_count()..this.txns.len() {
        if this.txns[id].waits != () && !this.txns[id].has_waited { this.wait(id); }
    }
    true
}

// Two-phase locking: a write needs an exclusive lock, so it waits for all other locks. A read waits
// for an exclusive lock, and queues behind a waiting writer, which would otherwise starve.
// zh: 两阶段锁：写操作需要排他锁，必须等其他锁全部释放。读操作要等排他锁释放，
// zh: 还要排在等待中的写操作之后，以免后者饿死。
fn blockers(client) {
    let found = [];
    let txn = this.txns[client];
    let methods = switch txn.waits { "write" => ["locking", "committed"], "read" => ["locking"] };
    if setting("method") !in (methods ?? []) { return found; }
    let keys = if txn.ticket == () && txn.waits == "read" { txn.reads } else { [txn.key] };
    for id in 0..this.txns.len() {
        if id == client { continue; }
        let conflicts = this.txns[id].writes?.keys() ?? [];
        if txn.waits == "write" {
            conflicts += this.txns[id].locks;
        } else if this.txns[id].waits == "write" {
            let key = this.txns[id].key;
            let is_ahead = txn.ticket == () || (this.txns[id].ticket ?? 0) < txn.ticket;
            if is_ahead && key !in txn.locks && key !in written(txn) { conflicts.push(key); }
        }
        for key in conflicts { if key in keys { found.push(id); break; } }
    }
    found
}

fn written(txn) { txn.writes?.keys() ?? [] }

fn begin_at_latest(id) {
    let latest = this.versions[-1];
    this.txns[id] += #{ start: latest.version, read_at: #{} };
    if setting("method") == "snapshot" { this.txns[id].snapshot = latest.values; }
}

// A transaction sees its own writes, and otherwise its snapshot or the latest version.
// zh: 事务能看到自己的写入；其余的键则读快照或最新版本。
fn read(id, key) {
    let txn = this.txns[id];
    if key !in txn.reads { this.txns[id].reads.push(key); }
    if key in written(txn) { return txn.writes[key]; }
    if setting("method") == "locking" && !bug("t1") && key !in txn.locks {
        this.txns[id].locks.push(key);
    }
    let source = this.versions[-1];
    if setting("method") == "snapshot" { source = #{ version: txn.start, values: txn.snapshot }; }
    this.txns[id].read_at[key] = source.version;
    source.values[key]
}

// Snapshot isolation checks the write set against later commits (first-committer-wins).
// Optimistic validation checks the read set (Kung and Robinson, section 4).
// zh: 快照隔离用写集合与其后的提交比对（先提交者胜）；乐观验证则用读集合（Kung 和 Robinson，第 4 节）。
fn commit(id, writes) {
    let txn = this.txns[id];
    let keys = switch setting("method") {
        "snapshot" => writes.keys(),
        "optimistic" => txn.reads,
        _ => [],
    };
    let later = this.versions.filter(|it| it.version > txn.start).map(|it| summary(it));
    let is_too_old = !keys.is_empty() && this.versions[0].version > txn.start;
    let step = #{ client: id, label: txn.label, reads: txn.reads, writes: writes.keys() };
    step.later = later;
    if is_too_old || later.some(|it| overlap(it.writes, keys)) {
        rule("FAILS_VALIDATION", step + #{ reason: conflict(later, keys) });
        return false;
    }
    this.install(id, writes);
    rule("COMMITS", step + this.state());
    true
}

fn overlap(left, right) { left.some(|key| key in right) }

fn install(id, writes) {
    if writes.is_empty() { return; }
    let txn = this.txns[id];
    let latest = this.versions[-1];
    this.versions.push(#{
        version: latest.version + 1, values: latest.values + writes, writes: writes.keys(),
        client: id, label: txn.label, reads: txn.reads, read_at: txn.read_at, amount: txn.amount,
    });
    this.versions.chop(VERSIONS_KEPT);
}

// A client's transaction takes two requests: one reads, and the other writes and commits.
// zh: 客户端的事务由两个请求组成：第一个读取，第二个写入并提交。
fn run_request(client) {
    let txn = this.txns[client];
    let values = #{};
    if txn.waits == "read" {
        this.begin_at_latest(client);
        for key in txn.reads { values[key] = this.read(client, key); }
        return this.respond(client, #{ type: "Values", values: values }, this.txns[client].locks);
    }
    values[txn.key] = txn.value;
    if !this.commit(client, values) { return this.respond(client, #{ type: "Aborted" }, []); }
    if this.results != () { this.record(txn + #{ client: client, op: "install" }); }
    this.respond(client, #{ type: "Committed" }, []);
}

// A blocked transaction's commands wait in its queue.
// zh: 事务阻塞时，它的后续命令在队列中等待。
fn enqueue(command) {
    let id = node_count() + ENTERED.index_of(command.txn);
    this.txns.pad(id + 1, #{ locks: [], queue: [], status: "ended" });
    let length = this.txns[id].queue.len();
    if length >= QUEUE_MAX { refuse(queue_is_full(command.txn)); }
    this.results = [];
    this.txns[id].label = label_of(command.txn);
    this.txns[id].queue.push(command);
    if length > 0 { return rule("QUEUES", #{ label: this.txns[id].label }); }
    this.next_command(id);
    this.run_unblocked();
}

fn next_command(id) {
    let command = this.txns[id].queue.get(0);
    if command == () { this.txns[id].waits = (); return; }
    let status = this.txns[id].status;
    if status == "ended" || (status == "failed" && command.type == "begin") {
        this.txns[id] += #{ status: "open", reads: [], writes: #{}, seen: #{}, undo: #{} };
        this.begin_at_latest(id);
    }
    let waits = switch command.type { "read" => "read", "write" | "add" => "write", _ => "turn" };
    if this.txns[id].status == "failed" { waits = "turn"; }
    this.tickets = (this.tickets ?? 0) + 1;
    this.txns[id] += #{ waits: waits, key: command.key, ticket: this.tickets, has_waited: false };
}

fn run_command(id) {
    let command = this.txns[id].queue.shift();
    let key = command.key;
    let step = #{ client: id, label: this.txns[id].label, op: command.type, key: key };
    if this.txns[id].status == "failed" {
        step.op = "skip";
        rule("SKIPS", step);
        if command.type in ["commit", "abort"] { this.txns[id].status = "ended"; }
    } else if key != () {
        // An addition uses the value that the transaction last saw, and reads one if it has none.
        // zh: 加法以事务最近看到的值为基础；还没有读过，就先读一次。
        if step.op == "add" { step.base = this.txns[id].seen[key] ?? this.read(id, key); }
        step.value = switch step.op {
            "read" => this.read(id, key),
            "write" => command.value,
            _ => step.base + command.amount,
        };
        this.txns[id].seen[key] = step.value;
        if step.op == "read" {
            rule("READS_KEY", step);
        } else {
            this.write(id, key, step.value);
            rule("WRITES_KEY", step + this.state());
        }
    } else if step.op == "commit" {
        if !this.commit(id, this.txns[id].writes) { step.op = "reject"; }
        this.release(id, "ended");
    } else if step.op == "abort" {
        this.txns[id].reads = [];
        this.install(id, this.txns[id].undo);
        this.release(id, "ended");
        rule("ABORTS", step + this.state());
    } else {
        rule("OPENS", step);
    }
    this.record(step);
    this.next_command(id);
}

// Writes are private until the commit. Without concurrency control, they happen in place.
// zh: 提交之前，写入只有自己可见。没有并发控制时，则就地写入。
fn write(id, key, value) {
    let writes = #{};
    writes[key] = value;
    if setting("method") != "none" { this.txns[id].writes += writes; return; }
    if key !in this.txns[id].undo { this.txns[id].undo[key] = this.versions[-1].values[key]; }
    this.install(id, writes);
}

fn release(id, status) {
    let txn = this.txns[id];
    this.txns[id] = #{ label: txn.label, queue: txn.queue, status: status, locks: [] };
}

// Keeps the results of the current step, which the properties compare with the commands.
// zh: 保存当前这一步的结果，供性质与命令对照。
fn record(it) {
    this.steps = (this.steps ?? 0) + 1;
    this.results += #{ client: it.client, op: it.op, key: it.key, value: it.value, base: it.base };
}

fn respond(client, msg, locks) {
    msg.attempt = this.txns[client].attempt;
    this.txns[client] += #{ response: msg, locks: locks, waits: () };
    send(client, msg);
}

// Aborts transactions that wait for themselves through a cycle, the last one first.
// zh: 中止处在等待环上的事务，从最后一个开始。
fn break_deadlocks() {
    let graph = [];
    for id in 0..this.txns.len() { graph.push(this.blockers(id)); }
    for client in range(this.txns.len() - 1, -1, -1) {
        let queue = graph[client];
        let reached = [];
        while !queue.is_empty() {
            let next = queue.pop();
            if next !in reached { reached.push(next); queue += graph[next]; }
        }
        if client !in reached { continue; }
        graph[client] = [];
        rule("BREAKS_DEADLOCK", #{ label: this.txns[client].label, client: client });
        if client < node_count() { this.respond(client, #{ type: "Aborted" }, []); continue; }
        this.txns[client].queue.shift();
        this.release(client, "failed");
        this.record(#{ client: client, op: "victim" });
        this.next_command(client);
    }
}

// The client. A deposit reads one account, and a withdrawal reads both to check the total.
// zh: 客户端。存款只读一个账户；取款要检查总额，所以两个都读。
fn begin() {
    let is_retry = this.txn != ();
    if !is_retry {
        let choice = random(2 * AMOUNTS.len());
        let key = ["x", "y"][choice % 2];
        let amount = AMOUNTS[choice / 2];
        let reads = if amount < 0 { ["x", "y"] } else { [key] };
        this.txn = #{ label: this.next_label(), key: key, amount: amount, reads: reads };
    }
    this.disk.attempt = (this.disk.attempt ?? 0) + 1;
    this.submit(#{ type: "Read", txn: this.txn });
    rule("BEGINS", this.txn + #{ is_retry: is_retry });
}

fn request_commit() {
    let txn = this.txn;
    if txn.amount < 0 && this.seen.x + this.seen.y + txn.amount < 0 {
        this.submit(#{ type: "Rollback" });
        rule("DECLINES", txn);
    } else {
        this.submit(#{ type: "Commit", key: txn.key, value: this.seen[txn.key] + txn.amount });
        rule("WRITES", txn);
    }
}

fn submit(msg) {
    this.pending = msg;
    send(DATABASE, msg + #{ attempt: this.disk.attempt });
    set_timer("resend", 400);
}

fn handle_response(msg) {
    if this.pending == () || msg.attempt != this.disk.attempt { return; }
    if msg.type == "Values" {
        if this.pending.type != "Read" { return; }
        this.seen = msg.values;
        set_timer("compute", 50);
        rule("READS", this.txn + #{ values: msg.values, state: listed(msg.values) });
    } else if msg.type == "Aborted" && this.pending.type == "Commit" {
        set_timer("begin", 20);
    } else {
        this.txn = ();
        set_timer("begin", 600, 800);
    }
    this.pending = ();
    cancel_timer("resend");
}

/// No transaction overwrites an update that happened after its read.
/// zh: 任何事务都不会覆盖在它读取之后发生的更新。
fn invariant_no_lost_update(nodes) {
    let versions = nodes[DATABASE].disk.versions ?? [];
    for i in this.unchecked(versions) {
        let it = versions[i];
        for key in it.writes {
            // A client's transaction changes its account by exactly its amount.
            // zh: 客户端事务提交后，账户余额的变化恰好等于它的金额。
            let change = it.values[key] - versions[i - 1].values[key];
            let is_lost = it.amount != () && change != it.amount;
            if it.amount == () {
                for j in 0..i { is_lost = is_lost || overwrites(versions[j], it, key); }
            }
            if !is_lost { continue; }
            return t(`${it.label} overwrote an update of ${key} that it had not read`,
                `${it.label} 覆盖了它没有读到的对 ${key} 的更新`);
        }
    }
}

fn unchecked(versions) {
    let latest = versions.get(-1)?.version ?? 0;
    let count = latest - (this.checked ?? 0);
    this.checked = latest;
    max(1, versions.len() - count)..versions.len()
}

fn overwrites(writer, reader, key) {
    key in (writer.writes ?? []) && key in (reader.reads ?? []) && writer.client != reader.client
        && writer.version > (reader.read_at[key] ?? writer.version)
}

/// Two transactions that write different keys never both read a value that the other overwrites.
/// zh: 写不同键的两个事务，不会都读到被对方覆盖的旧值。
fn invariant_no_write_skew(nodes) {
    let versions = nodes[DATABASE].disk.versions ?? [];
    for i in this.unchecked(versions) {
        let b = versions[i];
        for a in versions.extract(0, i) {
            let is_skewed = KEYS.some(|key| overwrites(a, b, key))
                && KEYS.some(|key| overwrites(b, a, key));
            if is_skewed && !overlap(a.writes, b.writes) {
                return t(`${a.label} and ${b.label} each overwrote a value that the other read`,
                    `${a.label} 和 ${b.label} 各自覆盖了对方读过的值`);
            }
        }
    }
}

/// A withdrawal that read the latest balances leaves a total of at least 0.
/// zh: 如果取款读到的是最新余额，提交后总额不小于 0。
fn invariant_no_overdraft(nodes) {
    let it = nodes[DATABASE].disk.versions?.get(-1);
    if (it?.amount ?? 0) < 0 {
        this.is_used = true;
        if it.values.x + it.values.y < 0 {
            if it.read_at.x == it.version - 1 { return false; }
            this.stale = it.label;
        }
    }
    if this.stale != () {
        return not_applicable(t(`${this.stale} overdrew after it read outdated balances`,
            `${this.stale} 读到过时的余额，造成了透支`));
    }
    if setting("auto") { return true; }
    this.is_used ?? not_applicable(t("no client makes withdrawals", "没有客户端取款"))
}

/// Eventually, a transaction waits only if it depends on one that awaits your next command.
/// zh: 最终，只有当它依赖的事务在等你的下一条命令时，事务才会等待。
fn eventually_no_deadlock(nodes) {
    let txns = nodes[DATABASE].disk.txns ?? [];
    let waiting = txns.filter(|txn| txn.waits != ());
    let idle = txns.filter(|txn| txn.status == "open" && txn.waits == ());
    while !waiting.is_empty() && !idle.is_empty() {
        let txn = idle.pop();
        let keys = txn.locks + written(txn) + if txn.waits == "write" { [txn.key] } else { [] };
        idle += waiting.drain(|it| it.key in keys || (it.ticket == () && overlap(it.reads, keys)));
    }
    waiting.is_empty()
}

/// Some serial order of the committed transactions among T1 to T4 gives the same reads and values.
/// zh: 把 T1 到 T4 中已提交的事务按某种顺序串行执行，能得到相同的读取结果和最终值。
fn invariant_serializable(nodes) {
    let db = nodes[DATABASE].disk;
    let results = this.new_results(db);
    if db.steps == () { this.values = db.versions?.get(-1)?.values; return no_commands(); }
    for it in results {
        let key = `${it.client}`;
        let steps = (this[key] ?? []) + [it];
        this[key] = if it.op in ["begin", "read", "write", "add"] { steps };
        if it.op in ["commit", "install"] { this.committed = (this.committed ?? []) + [steps]; }
    }
    // Under the other methods, an open transaction may still belong before a committed one.
    // zh: 在其他方式下，尚未结束的事务仍可能排在已提交的事务之前。
    let is_strict = setting("method") in ["locking", "optimistic"];
    let committed = this.committed ?? [];
    if committed.len() > 4 && !is_strict {
        this.values = ();
        this.committed = [];
        this.has_skipped = true;
    }
    if !is_strict && db.txns.some(|txn| txn.status == "open") {
        return not_applicable(t("a transaction is still open", "还有事务尚未结束"));
    }
    let before = this.values;
    this.values = db.versions[-1].values;
    this.committed = [];
    if this.has_gap { return lost_step(); }
    if before != () && !has_serial_order(committed, before, this.values) {
        let state = listed(this.values);
        return t(`no serial order of the transactions explains their reads and ${state}`,
            `没有哪种串行顺序能解释各事务的读取结果和 ${state}`);
    }
    if this.has_skipped == true {
        not_applicable(t("more than four commits overlapped", "相互重叠的已提交事务超过了四个"))
    }
}

fn no_commands() {
    not_applicable(t("no transaction has been entered with commands", "尚未用命令输入任何事务"))
}

fn lost_step() { not_applicable(t("a crash undid a step", "宕机撤销了某个步骤")) }

fn has_serial_order(txns, values, last) {
    for (steps, index) in txns {
        let next = values;
        let fits = true;
        let seen = [];
        for it in steps {
            if it.key == () { continue; }
            if it.op == "read" { fits = fits && it.value == next[it.key]; }
            if it.op == "add" && it.key !in seen { fits = fits && it.base == next[it.key]; }
            next[it.key] = it.value;
            seen.push(it.key);
        }
        let rest = txns;
        rest.remove(index);
        if fits && has_serial_order(rest, next, last) { return true; }
    }
    txns.is_empty() && values == last
}

// A crash can undo a step that a property has already seen, which leaves a gap in its history.
// zh: 宕机可能撤销性质已经看到的步骤，使它记录的历史出现缺口。
fn new_results(db) {
    let count = (db.steps ?? 0) - (this.steps ?? 0);
    this.steps = db.steps;
    this.has_gap = (this.has_gap ?? false) || count < 0;
    last(db.results ?? [], max(0, count))
}

/// Each transaction runs its commands in order, and waits or aborts only because of another one.
/// zh: 每个事务按顺序执行命令，只有因为其他事务才会等待或中止。
fn invariant_commands_run(nodes, event) {
    if event.type !in ["start", "command", "receive", "timer"] { return true; }
    if this.queues == () && (event.command == () || event.node != DATABASE) {
        return no_commands();
    }
    if event.node != DATABASE { return if this.has_gap { lost_step() }; }
    let db = nodes[DATABASE].disk;
    if event.command != () {
        let key = `${node_count() + ENTERED.index_of(event.command.txn)}`;
        this.queues = this.queues ?? #{};
        this.queues[key] = (this.queues[key] ?? []) + [event.command];
    }
    for it in this.new_results(db) {
        if it.op == "install" || this.has_gap || this.is_expected(it, event) { continue; }
        let label = db.txns[it.client].label;
        return t(`${label}'s result does not match its command`, `${label} 的结果与命令不符`);
    }
    this.waiting = db.txns.filter(|txn| txn.waits != ()).len();
    let timer = event.timers_changed.detect;
    if timer != () || event.name != () { this.has_backlog = timer == [1, 1]; }
    if event.type == "start" { this.has_backlog = true; }
    for key in this.queues.keys() {
        let id = parse_int(key);
        let length = db.txns.get(id)?.queue?.len() ?? 0;
        if event.type == "start" && length != this.queues[key].len() { this.has_gap = true; }
        if this.has_gap || this.has_backlog == true || this.queues[key].is_empty() { continue; }
        let wanted = this.queues[key][0].key;
        let others = db.txns.filter(|txn, index| index != id);
        let is_contended = others.some(|txn| {
            wanted in txn.locks + written(txn) || (txn.waits == "write" && txn.key == wanted)
        });
        if is_contended { continue; }
        let label = db.txns[id].label;
        return t(`${label} waits without a conflict`, `${label} 没有冲突却在等待`);
    }
    if this.has_gap { lost_step() }
}

fn is_expected(result, event) {
    let key = `${result.client}`;
    let command = (this.queues[key] ?? []).get(0);
    if command == () { return false; }
    this.queues[key].shift();
    let seen = this[key] ?? #{};
    if seen.failed == true && command.type != "begin" {
        if command.key == () { this[key] = (); }
        return result.op == "skip";
    }
    if result.op == "victim" {
        this[key] = #{ failed: true };
        return event.name == "detect" && this.waiting >= 2;
    }
    seen.remove("failed");
    let is_right = result.op == command.type && result.key == command.key && switch command.type {
        "read" => result.value == (seen[`own ${command.key}`] ?? result.value),
        "write" => result.value == command.value,
        "add" => result.value == (seen[command.key] ?? result.base) + command.amount,
        _ => true,
    };
    if command.key != () { seen[command.key] = result.value; }
    if command.type in ["write", "add"] && setting("method") != "none" {
        seen[`own ${command.key}`] = result.value;
    }
    this[key] = if command.type !in ["commit", "abort"] { seen };
    is_right || (result.op == "reject" && setting("method") in ["snapshot", "optimistic"])
}

// --- drawing ---

const SCHEDULE_ROWS = 8;
const TXN = #{ id: "txn", text: #{ en: "in", zh: "事务" }, options: ENTERED };
const KEY = #{ id: "key", text: #{ en: "key", zh: "键" }, options: KEYS };
const NUMBER = #{ min: -1000000, max: 1000000, value: 20 };
const VALUE = NUMBER + #{ id: "value", text: #{ en: "value", zh: "值" } };
const AMOUNT = NUMBER + #{ id: "amount", text: #{ en: "amount", zh: "增量" } };

// The other methods allow anomalies.
// zh: 其余方法允许出现异常。
fn is_unsafe() { setting("method") !in ["locking", "optimistic"] }

const PROTOCOL = #{
    api: 1,
    name: #{ en: "Concurrency control", zh: "并发控制" },
    node_range: [3, 5],
    faults: ["loss", "duplication", "delay", "partition", "pause", "restart"],
    quorum: "all",
    deadline: 3000,
    unsafe: "is_unsafe",
    settings: #{
        method: #{
            value: "locking", fixed: true,
            options: ["none", "locking", "snapshot", "optimistic", "committed"],
        },
        x0: #{ value: 60, min: 0, max: 1000000, fixed: true },
        y0: #{ value: 40, min: 0, max: 1000000, fixed: true },
        z0: #{ value: 0, min: 0, max: 1000000, fixed: true },
        auto: #{ value: true, fixed: true },
    },
    messages: ["Read", "Commit", "Aborted", "Values", "Committed", "Rollback"],
    timers: ["detect", "begin", "resend", "compute"],
    commands: [
        #{ id: "read", text: #{ en: "Read", zh: "读" }, node: 1, arguments: [TXN, KEY] },
        #{ id: "write", text: #{ en: "Write", zh: "写" }, node: 1, arguments: [TXN, KEY, VALUE] },
        #{ id: "commit", text: #{ en: "Commit", zh: "提交" }, node: 1, arguments: [TXN] },
        #{ id: "abort", text: #{ en: "Abort", zh: "中止" }, node: 1, arguments: [TXN] },
        #{ id: "add", text: #{ en: "Add", zh: "加" }, node: 1, arguments: [TXN, KEY, AMOUNT] },
        #{ id: "begin", text: #{ en: "Begin", zh: "开始" }, node: 1, arguments: [TXN] },
    ],
    opening: [
        "auto=0", "50ms admin B read t1 x", "100ms admin B read t2 x", "150ms admin B add t1 x 20",
        "200ms admin B add t2 x 30", "250ms admin B commit t1", "300ms admin B commit t2",
    ],
    diagrams: true,
    layout: "diagram",
    labels: #{
        Read: #{ text: #{ en: "Read", zh: "读取" }, color: "blue" },
        Values: #{ text: #{ en: "Balances", zh: "余额" }, color: "blue" },
        Commit: #{
            text: #{ en: "Commit {key} = {value}", zh: "提交 {key} = {value}" }, color: "orange",
        },
        Rollback: #{ text: #{ en: "Rollback", zh: "回滚" }, color: "slate" },
        Committed: #{ text: "OK", color: "green" },
        Aborted: #{ text: #{ en: "Aborted", zh: "已中止" }, color: "red" },
        database: #{ en: "Database", zh: "数据库" },
        client: #{ en: "Client", zh: "客户端" },
        method: #{ en: "Concurrency control", zh: "并发控制方式" },
        none: #{ en: "None", zh: "无" },
        locking: #{ en: "Two-phase locking", zh: "两阶段锁" },
        snapshot: #{ en: "Snapshot isolation", zh: "快照隔离" },
        optimistic: #{ en: "Optimistic validation", zh: "乐观验证" },
        committed: #{ en: "Read committed", zh: "读已提交" },
        t1: "T1", t2: "T2", t3: "T3", t4: "T4",
        x0: #{ en: "Initial x", zh: "x 的初始值" },
        y0: #{ en: "Initial y", zh: "y 的初始值" },
        z0: #{ en: "Initial z", zh: "z 的初始值" },
        auto: #{ en: "Automatic transactions", zh: "自动发起事务" },
        versions: #{ en: "Versions", zh: "版本" },
        txns: #{ en: "Transactions", zh: "事务" },
        txn: #{ en: "Transaction", zh: "事务" },
        attempt: #{ en: "Attempt", zh: "尝试次数" },
        count: #{ en: "Transactions begun", zh: "已开始的事务数" },
        pending: #{ en: "Pending request", zh: "未完成的请求" },
        seen: #{ en: "Values read", zh: "读到的值" },
        results: #{ en: "Latest results", zh: "最近的结果" },
        steps: #{ en: "Operations run", zh: "已执行的操作数" },
        tickets: #{ en: "Commands started", zh: "已开始的命令数" },
        begin: #{ en: "Next transaction", zh: "下一个事务" },
        compute: #{ en: "Computation", zh: "计算" },
        resend: #{ en: "Retransmission", zh: "重传" },
        detect: #{ en: "Deadlock detection", zh: "死锁检测" },
    },
    rules: #{
        BEGINS: #{
            en: "{node} begins {label}, which changes {key} by {amount}",
            zh: "{node} 开始 {label}，{key} 的变动额为 {amount}",
        },
        READS: #{ en: "{node} reads {state} for {label}", zh: "{node} 为 {label} 读到 {state}" },
        WRITES: #{ en: "{node} requests the commit of {label}", zh: "{node} 请求提交 {label}" },
        DECLINES: #{
            en: "{node} rolls {label} back: the total is too low", zh: "总额不足，{node} 回滚 {label}",
        },
        WAITS: #{ en: "{label} waits for {others}", zh: "{label} 等待 {others}" },
        COMMITS: #{ en: "{label} commits, leaving {state}", zh: "{label} 提交，此时 {state}" },
        FAILS_VALIDATION: #{
            en: "{label} fails validation and aborts, because {reason}",
            zh: "{reason}，{label} 验证失败而中止",
        },
        BREAKS_DEADLOCK: #{
            en: "{node} aborts {label} to break a deadlock", zh: "{node} 中止 {label} 以解除死锁",
        },
        OPENS: #{ en: "{label} is open", zh: "{label} 已开始" },
        READS_KEY: #{ en: "{label} reads {key} = {value}", zh: "{label} 读到 {key} = {value}" },
        WRITES_KEY: #{ en: "{label} writes {key} = {value}", zh: "{label} 写入 {key} = {value}" },
        ABORTS: #{ en: "{label} aborts, leaving {state}", zh: "{label} 中止，此时 {state}" },
        QUEUES: #{
            en: "{label} is blocked, so its command is queued", zh: "{label} 处于阻塞状态，命令进入队列",
        },
        SKIPS: #{
            en: "{label} was aborted, so its command has no effect", zh: "{label} 已被中止，命令不生效",
        },
    },
    bugs: #{
        t1: #{
            text: #{
                en: "Under locking, a shared lock is released right after the read.",
                zh: "使用两阶段锁时，读完就释放共享锁。",
            },
            breaks: ["NoLostUpdate", "NoWriteSkew"], source: "Berenson et al. 1995, §2.3",
        },
        t2: #{
            text: #{
                en: "Under locking, the database does not detect deadlocks.",
                zh: "使用两阶段锁时，数据库不检测死锁。",
            },
            breaks: ["NoDeadlock"],
        },
    },
};

fn t(en, zh) { #{ en: en, zh: zh } }
fn num(n) { if n < 0 { `−${-n}` } else { `${n}` } }
fn plus(n) { if n < 0 { `− ${-n}` } else { `+ ${n}` } }
fn color_of(client) {
    let index = client - node_count();
    if index >= 0 { return ["blue", "orange", "purple", "slate"][index]; }
    ["blue", "gray", "orange", "purple", "slate"][client]
}
fn last(list, count) { list.extract(max(0, list.len() - count)) }
fn is_focus(word) { word in (selection().focus ?? "") }

fn joined(list) { list.extract(1).reduce(|left, it| `${left}, ${it}`, list.get(0) ?? "") }
fn summary(it) { #{ label: it.label, reads: it.reads, writes: it.writes } }

// The key z is shown only once it is in use.
// zh: 键 z 只在用到时才显示。
fn listed(values) {
    if values.z == 0 && setting("z0") == 0 { values.remove("z"); }
    let keys = values.keys();
    joined(keys.map(|key| `${key} = ${num(values[key])}`))
}

fn state() {
    let latest = this.versions[-1];
    #{ version: latest.version, values: latest.values, state: listed(latest.values) }
}

fn conflict(later, keys) {
    for it in later {
        let key = it.writes.find(|key| key in keys);
        if key != () { return t(`${it.label} wrote ${key}`, `${it.label} 写过 ${key}`); }
    }
    t("it is too old", "事务太旧")
}

// A prime distinguishes these transactions from the clients', which are also numbered from 1.
// zh: 客户端的事务也从 1 开始编号，所以用撇号区分。
fn label_of(txn) { txn.to_upper() + if setting("auto") { "′" } else { "" } }

fn queue_is_full(txn) {
    t(`${label_of(txn)} is blocked, and can queue only ${QUEUE_MAX} commands`,
        `${label_of(txn)} 处于阻塞状态，最多只能排队 ${QUEUE_MAX} 条命令`)
}

// Clients take turns in the numbering, so that names such as T2 are unique.
// zh: 各客户端轮流占用编号，使 T2 这样的名称不会重复。
fn next_label() {
    let count = this.disk.count ?? 0;
    this.disk.count = count + 1;
    `T${count * (node_count() - 1) + max(1, me())}`
}

// A lesson's focus has "x" to show only that account, and "retry" to show only the latest attempt.
// zh: 教程的 focus 含 "x" 时只显示该账户，含 "retry" 时只显示最近一次尝试。
fn diagrams(nodes) {
    if nodes.len() <= DATABASE { return []; }
    let db = nodes[DATABASE].disk;
    if db.versions == () { return [if !setting("auto") { schedule([], initial_values()) }]; }
    let history = last(events(), if setting("auto") { 30 } else { 40 });
    let panels = [];
    if setting("auto") { panels = [timeline(nodes, history), version_table(db.versions)]; }
    if !setting("auto") || db.steps != () { panels += schedule(history, db.versions[-1].values); }
    if setting("method") in ["locking", "committed"] {
        return panels + [if setting("auto") || db.steps != () { lock_table(db.txns) },
            if setting("auto") { wait_graph(db) }];
    }
    panels + [conflict_check(history.filter(|e| e.later != ()).get(-1))]
}

fn schedule_cell(e) {
    let color = color_of(e.client);
    let access = `(${e.key}) = ${num(e.value ?? 0)}`;
    switch e.rule {
        "OPENS" => #{ text: t("begin", "开始"), look: "plain" },
        "READS_KEY" => #{ text: t(`r${access}`, `r${access}`), look: "plain" },
        "WRITES_KEY" => #{ text: t(`w${access}`, `w${access}`), color: color },
        "WAITS" => #{
            text: t(`waits for ${e.others}`, `等待 ${e.others}`), color: color, look: "pending",
        },
        "COMMITS" => #{ text: t("commit", "提交"), color: "green" },
        "ABORTS" => #{ text: t("abort", "中止"), color: "red" },
        "FAILS_VALIDATION" => #{ text: t("conflict: abort", "冲突：中止"), color: "red" },
        "BREAKS_DEADLOCK" => #{ text: t("deadlock: abort", "死锁：中止"), color: "red" },
        _ => #{ text: t("ignored", "已忽略"), look: "quiet" },
    }
}

// A short schedule has one step per row. A longer one closes the gaps, and numbers its steps.
// zh: 较短的调度每步占一行；较长的调度去掉空格，改用编号表示顺序。
fn schedule(history, values) {
    let steps = last(history.filter(|e| (e.client ?? 0) >= node_count()), 30);
    let labels = ENTERED.map(|txn| label_of(txn));
    let count = steps.reduce(|count, e| max(count, e.client - node_count() + 1), 2);
    let blank = #{ text: "", look: "bare" };
    let columns = filled(count + 1, []);
    for (e, index) in steps {
        let cells = [[e.client - node_count(), schedule_cell(e)]];
        if e.state != () && (e.rule != "WRITES_KEY" || setting("method") == "none") {
            cells.push([count, blank + #{ text: t(e.state, e.state) }]);
        }
        for it in cells {
            let cell = it[1];
            if steps.len() <= SCHEDULE_ROWS {
                columns[it[0]].pad(index, blank);
            } else {
                cell.text = t(`${index + 1}. ${cell.text.en}`, `${index + 1}. ${cell.text.zh}`);
            }
            columns[it[0]].push(cell);
        }
    }
    if steps.is_empty() { columns[count].push(blank + #{ text: listed(values) }); }
    columns = columns.map(|it| last(it, SCHEDULE_ROWS));
    let rows = [];
    for row in 0..columns.reduce(|length, it| max(length, it.len()), 0) {
        let text = if steps.len() in 1..=SCHEDULE_ROWS { `${row + 1}` } else { "" };
        rows.push(#{ text: text, cells: columns.map(|it| it.get(row) ?? blank) });
    }
    #{
        kind: "matrix", id: "schedule", title: t("Schedule", "调度"), rows: rows,
        note: t("The operations, in the order in which B runs them.", "按 B 的执行顺序列出操作。"),
        columns: labels.extract(0, count) + [t("Database", "数据库")],
        verdict: #{ text: t(`Now ${listed(values)}`, `当前 ${listed(values)}`) },
    }
}

// Returns the start of the latest burst of up to three attempts.
// zh: 返回最近一批尝试（至多三次）的开始时间。
fn burst_start(history) {
    let count = if is_focus("retry") { 1 } else { 3 };
    let times = last(history.filter(|e| e.rule == "BEGINS"), count).map(|e| e.time);
    let since = times.pop() ?? 0;
    while !times.is_empty() && since - times[-1] < 200 { since = times.pop(); }
    since
}

fn arrow(m) {
    let msg = m.msg;
    if msg.type in ["Committed", "Aborted"] { return m; }
    m.color = color_of(if m.from == DATABASE { m.to } else { m.from });
    if msg.type == "Values" {
        let both = msg.values.keys().map(|key| `${key} = ${num(m.msg.values[key])}`);
        m.text = if both.len() == 2 { `${both[0]}, ${both[1]}` } else { both[0] };
    }
    m
}

fn dot(e) {
    let id = e.label;
    if (e.client ?? 0) >= node_count() { return; }
    switch e.rule {
        "BEGINS" => #{
            event: e, id: "begin",
            text: if e.is_retry { t(`${id} again`, `重试 ${id}`) } else { id },
            note: `${e.key} ${plus(e.amount)}`,
        },
        "COMMITS" => #{
            event: e, id: `v${e.version}`, color: color_of(e.client),
            text: t(`Version ${e.version}`, `版本 ${e.version}`),
        },
        "WAITS" => #{ event: e, id: `wait-${id}`, text: t(`${id} waits`, `${id} 等待`) },
        "FAILS_VALIDATION" | "BREAKS_DEADLOCK" => #{
            event: e, id: "abort", text: t(`${id} aborts`, `${id} 中止`), color: "red",
        },
        _ => (),
    }
}

fn computation(e, end) {
    let span = #{ id: "sees", node: e.node, from: e.time, color: color_of(e.node) };
    if end != () { span.to = end.time; }
    let seen = if e.amount < 0 { e.values.x + e.values.y } else { e.values[e.key] };
    let text = `${if e.amount < 0 { "x + y" } else { e.key }} = ${num(seen)}`;
    span + #{ text: t(`sees ${text}`, `读到 ${text}`) }
}

fn timeline(nodes, history) {
    let since = burst_start(history);
    let spans = [];
    for e in history {
        if e.rule != "READS" || e.time < since { continue; }
        let end = history.find(|it| it.node == e.node && it.number > e.number);
        // A crash interrupts the computation without an event.
        // zh: 宕机会中断计算，且不留下事件。
        let has_crashed = if end == () { nodes[e.node].txn == () } else { end.rule == "BEGINS" };
        if !has_crashed { spans.push(computation(e, end)); }
    }
    #{
        kind: "lanes", id: "timeline", title: t("Transactions", "事务"), since: since,
        note: if !is_focus("x") {
            t("Accounts x and y share a rule: x + y must not fall below 0.",
                "账户 x 和 y 有一条共同的约束：x + y 不得小于 0。")
        },
        lanes: nodes.map(|node| #{
            node: node.id,
            text: if node.id == DATABASE { t("database", "数据库") } else { t("client", "客户端") },
        }),
        messages: last(messages(), 16).filter(|m| m.sent >= since).map(|m| arrow(m)),
        events: history.map(|e| dot(e)), spans: spans, linear: true,
    }
}

fn version_row(it, keys) {
    let cells = [];
    for key in keys {
        let value = it.values[key];
        let cell = #{ text: num(value), look: if it.version == 0 { "plain" } else { "quiet" } };
        if key in (it.writes ?? []) {
            cell += #{ look: "solid", color: color_of(it.client) };
            if it.amount != () { cell.note = `${num(value - it.amount)} ${plus(it.amount)}`; }
        }
        cells.push(cell);
    }
    let total = it.values.x + it.values.y;
    let style = #{ look: "bare" };
    if total < 0 { style = #{ color: "red", note: t("rule broken", "违反约束") }; }
    if keys.len() == 2 { cells.push(style + #{ text: num(total) }); }
    #{
        id: `v${it.version}`, text: t(`Version ${it.version}`, `版本 ${it.version}`), cells: cells,
        note: if it.version > 0 { t(`by ${it.label}`, `${it.label} 写入`) },
    }
}

fn version_table(versions) {
    let keys = if is_focus("x") { ["x"] } else { ["x", "y"] };
    let columns = keys.map(|key| #{ id: key, text: key });
    if keys.len() == 2 { columns.push(#{ id: "total", text: "x + y" }); }
    #{
        kind: "matrix", id: "versions", title: t("Versions at B", "B 上的版本"),
        note: t("Each commit adds a version.", "每次提交生成一个版本。"),
        columns: columns, rows: last(versions, 3).map(|it| version_row(it, keys)),
    }
}

fn lock_cell(txn, client, key) {
    let cell = #{ text: t("shared", "共享锁"), color: color_of(client) };
    let wanted = if txn.ticket == () && txn.waits == "read" { txn.reads } else { [txn.key] };
    if key in written(txn) {
        cell + #{ text: t("exclusive", "排他锁") }
    } else if txn.waits == "write" && key in wanted {
        let wants = t("wants exclusive", "等待排他锁");
        cell + if key in txn.locks { #{ note: wants } } else { #{ text: wants, look: "pending" } }
    } else if txn.waits == "read" && key in wanted {
        cell + #{ text: t("wants shared", "等待共享锁"), look: "pending" }
    } else if key in txn.locks {
        cell
    } else {
        #{ text: t("no lock", "无锁"), look: "quiet" }
    }
}

fn lock_table(txns) {
    let keys = if is_focus("x") { ["x"] } else { ["x", "y"] };
    if txns.some(|txn| txn.key == "z" || "z" in txn.locks + written(txn)) { keys.push("z"); }
    let rows = [];
    for (txn, client) in txns {
        if txn.label == () { continue; }
        let cells = keys.map(|key| lock_cell(txn, client, key));
        rows.push(#{ id: txn.label, text: txn.label, cells: cells });
    }
    #{
        kind: "matrix", id: "locks", title: t("Locks at B", "B 上的锁"),
        columns: keys.map(|key| #{ id: key, text: key }), rows: rows,
    }
}

fn wait_graph(db) {
    let members = [];
    let chords = [];
    for (txn, client) in db.txns {
        if client == DATABASE || client >= node_count() { continue; }
        members.push(#{ node: client, text: txn.label, color: color_of(client) });
        for other in db.blockers(client) {
            if other >= node_count() { continue; }
            let holder = db.txns[other].label;
            chords.push(#{
                id: `${txn.label}-${holder}`, color: color_of(client),
                from: max(0, client - 1), to: max(0, other - 1),
                text: t(`${txn.label} waits for ${holder}`, `${txn.label} 等待 ${holder}`),
            });
        }
    }
    #{
        kind: "ring", id: "waits", title: t("Wait-for graph", "等待图"),
        members: members, chords: chords, messages: [],
    }
}

fn check_verdict(e) {
    let id = e.label;
    let checks_reads = setting("method") == "optimistic";
    if e.rule == "COMMITS" {
        if e.later.is_empty() { return t(`No commit since ${id}'s read`, `${id} 读取之后没有其他提交`); }
        if setting("method") == "none" { return t(`${id} commits unchecked`, `${id} 未经检查即提交`); }
        if checks_reads { return t(`No stale read, so ${id} commits`, `读到的值未变，${id} 提交`); }
        return t(`No common write, so ${id} commits`, `没有写同一个键，${id} 提交`);
    }
    t(`${id} aborts: ${e.reason.en}`, `${e.reason.zh}，${id} 中止`)
}

fn conflict_check(e) {
    if e == () { return; }
    let rows = (e.later + [e]).map(|it| #{
        text: if it.label == e.label { it.label } else {
            t(`${it.label} (committed)`, `${it.label}（已提交）`)
        },
        cells: [#{ chips: it.reads }, #{ chips: it.writes }],
    });
    #{
        kind: "comparison", id: "check", title: t(`Can ${e.label} commit?`, `${e.label} 能提交吗？`),
        note: switch setting("method") {
            "snapshot" => t("B compares only the writes.", "B 只比较写集合。"),
            "optimistic" => t("B validates the reads.", "B 验证读集合。"),
            _ => t("B checks nothing.", "B 不做任何检查。"),
        },
        columns: [t("Transaction", "事务"), t("Read set", "读集合"), t("Write set", "写集合")],
        rows: rows,
        verdict: #{ text: check_verdict(e), color: if e.rule != "COMMITS" { "red" } },
    }
}
