// Uses every handler, function, declaration and event of version 1 of the API. An assertion fails
// if one of them changes its meaning. Node A orders the requests and the other nodes copy its log.
const PROTOCOL = #{
    api: 1,
    name: #{ en: "Sequencer", zh: "定序器" },
    summary: "Node A orders all requests",
    nodes: 3,
    clients: 2,
    service: "store",
    workload: 0,
    delay: [10, 20],
    disk_delay: [1, 2],
    transport: "fifo",
    faults: ["loss", "duplication", "delay", "partition", "pause", "crash", "omission", "restart", "clock", "disk"],
    quorum: "all",
    checks: ["validity", "integrity", "agreement", "total_order", "linearizability", "convergence", "progress"],
    deadline: 3000,
    settings: #{ period: 30, greet: true },
    messages: ["SayHello"],
    timers: ["late"],
    show: #{ headline: "value", badge: "starts", log: "log" },
};
const PRIMARY = 0;

fn on_start() {
    assert(this.value == (), "volatile state is lost");
    assert(node_count() == 3 && majority() == 2);
    assert(peers() == [0, 1, 2].filter(|node| node != me()), "peers");
    assert(name(1) == "B", "name");
    assert(filled(2, 7) == [7, 7], "filled");
    assert(common_prefix([1, 2, 3], [1, 2, 4]) == 2, "common_prefix");
    assert(random(3) in [0, 1, 2] && pick([8, 9]) in [8, 9], "random");
    this.disk.starts = (this.disk.starts ?? 0) + 1;
    this.disk.log = this.disk.log ?? [];
    this.role = if me() == PRIMARY { "primary" } else { "backup" };
    this.value = this.disk.log.len();
    this.store = #{};
    this.started = now();
    set_timer("tick", setting("period"));
    set_timer("la" + "te", 50, 60);
    set_timer("never", 40);
    cancel_timer("never");
    print(`${name(me())} starts`);
}

fn on_timer(timer) {
    let elapsed = now() - this.started;
    switch timer {
        "tick" => assert(elapsed == 40, "the scenario sets the period"),
        "late" => {
            assert(elapsed >= 50 && elapsed <= 60, "timer range");
            if setting("greet") { send((me() + 1) % 3, #{ type: "Say" + "Hello" }); }
        }
        _ => throw "a canceled timer fired",
    }
}

fn on_request(request) {
    assert(request.id == `${request.client}${request.seq}`, "request ID");
    if request.key == "z" { return reject(request); }
    if me() != PRIMARY { return redirect(request, if me() == 1 { PRIMARY } else { () }); }
    let result = this.store.execute(request);
    this.record(request);
    broadcast(#{ type: "AppendEntry", request: request });
    if request.op == "delete" { reply(request); } else { reply(request, result); }
}

fn on_message(from, msg) {
    if msg.type == "AppendEntry" {
        assert(from == PRIMARY, "sender");
        this.record(msg.request);
    }
}

fn on_disconnect(peer) { this.lost = peer; }

fn record(request) {
    this.disk.log.push(request);
    this.value += 1;
    if this.value == 1 { decide(request); } else { deliver(this.value, request); }
}

/// A node delivers only the requests in its log.
/// zh: 节点只交付自己日志中的请求。
fn invariant_logged(nodes) {
    for node in nodes {
        if node.up && node.delivered.len() > (node.disk.log ?? []).len() {
            return #{ en: `${name(node.id)} delivered too much`, zh: "交付过多" };
        }
    }
}

/// Every node starts.
fn eventually_started(nodes) { nodes.all(|node| node.disk.starts != ()) }

/// Node A notices that C has crashed.
fn sometimes_disconnected(nodes) { nodes[0].lost == 2 && nodes[2].status == "crashed" }

/// The disk survives a crash.
fn sometimes_restarted(nodes) { nodes[2].disk.starts == 2 && nodes[2].status == "up" }

/// Every operation returns its documented result.
fn sometimes_answered(nodes, event) {
    let done = replies().filter(|it| it.node == PRIMARY && it.request.key == "x");
    done.map(|it| it.request.op) == ["set", "add", "cas", "cas", "get", "delete"]
        && done.map(|it| it.result) == [5, 7, 8, #{ mismatch: 8 }, 8, ()]
        && requests()[2].expected == 7 && requests()[2].value == 8
}

/// Every type of event occurs with its documented fields.
fn sometimes_observed(nodes, event) {
    let is_complete = switch event.type {
        "start" => event.node == 2,
        "receive" => event.from == PRIMARY && event.msg.type == "AppendEntry",
        "timer" => event.name == "tick" && event.time == 40,
        "send" => event.to == 1 && event.msg.type == "SayHello",
        "deliver" => event.slot == 2 && event.value.op == "add",
        "request" => event.node == () && event.request.client == "Y",
        "arrive" => event.node == 1 && event.request.op == "add",
        "reply" => event.request.op == "get" && event.result == 8,
        "crash" => event.node == 2,
        _ => false,
    };
    if is_complete { this[event.type] = true; }
    this.len() == 9
}
