/// A node applies a new write at once. All nodes rank the writes of a key in the same order, and never return to an older one.
/// zh: 节点立即应用新的写入。所有节点对同一个键上的写入排序一致，且不会退回到较旧的写入。
fn invariant_last_writer_wins(nodes, event) {
    let fresh = this.fresh;
    if fresh != () && fresh.time < event.time && nodes[fresh.node].up {
        return #{
            en: `Node ${name(fresh.node)} received ${describe(fresh.request)} from a client, but did not deliver it. A new write needs a higher stamp than every write that the node has seen.`,
            zh: `${name(fresh.node)} 收到了客户端的 ${describe(fresh.request)}，却没有交付它。新写入的时间戳必须大于该节点见过的所有时间戳。`,
            node: fresh.node,
        };
    }
    let i = event.node;
    if event.type == "request" { return; }
    if event.type == "arrive" {
        // A duplicated or retried request may get a second stamp, and so has no single rank.
        let is_repeated = event.request.id in this;
        this[event.request.id] = is_repeated;
        if !is_repeated && is_write(event.request) {
            this.fresh = #{ node: i, request: event.request, time: event.time };
        }
        return;
    }
    if event.type != "deliver" { return; }
    let write = event.value;
    if type_of(write) != "request" || write.op !in ["set", "delete"] {
        return #{
            en: `Node ${name(i)} delivered something other than a write. Pass the client's request itself to deliver(), and do not deliver reads.`,
            zh: `${name(i)} 交付的不是写入。请把客户端的请求本身传给 deliver()，并且不要交付读请求。`,
            node: i,
        };
    }
    if fresh?.node == i && fresh.request == write { this.fresh = (); }
    if this[write.id] != false { return; }
    let earlier = nodes[i].delivered;
    earlier.pop();
    if write in earlier {
        return #{
            en: `Node ${name(i)} delivered ${describe(write)} twice. A write wins only if its stamp is strictly higher than the key's current stamp.`,
            zh: `${name(i)} 把 ${describe(write)} 交付了两次。只有时间戳严格大于该键当前的时间戳，写入才能胜出。`,
            node: i,
        };
    }
    for old in earlier {
        if old.key != write.key || this[old.id] != false { continue; }
        let other = this[`${write.id}<${old.id}`];
        if other != () {
            return #{
                en: `Node ${name(i)} delivered ${describe(write)} after ${describe(old)}, but ${name(other)} used the opposite order. The stamps must decide which write wins, not the order of arrival.`,
                zh: `${name(i)} 先交付 ${describe(old)}，后交付 ${describe(write)}，而 ${name(other)} 的顺序相反。哪个写入胜出应由时间戳决定，而不是到达的先后。`,
                node: i,
            };
        }
        this[`${old.id}<${write.id}`] = i;
    }
}

/// A node responds to each request at once, and a read returns the last write that the node delivered.
/// zh: 节点立即响应每个请求，读请求返回该节点最后交付的写入。
fn invariant_local_responses(nodes, event) {
    let i = event.node;
    let request = event.request;
    if event.type == "arrive" && (request.op == "get" || is_write(request)) {
        if event.responses_sent.some(|response| response.kind == "result") { return; }
        return #{
            en: `Node ${name(i)} did not call reply for ${describe(request)} in on_request. A replica serves each request at once, without waiting for other nodes.`,
            zh: `${name(i)} 没有在 on_request 中为 ${describe(request)} 调用 reply。副本应立即处理每个请求，不等待其他节点。`,
            node: i,
        };
    }
    if event.type != "reply" || request.op != "get" { return; }
    let current = latest(nodes[i].delivered, request.key);
    if event.result == value_of(current) { return; }
    let result = event.result ?? "()";
    if current == () {
        return #{
            en: `Node ${name(i)} returned ${result} for ${describe(request)}, but has delivered no write of that key. A missing key reads as ().`,
            zh: `${name(i)} 对 ${describe(request)} 返回了 ${result}，但它还没有交付过该键的任何写入。不存在的键应返回 ()。`,
            node: i,
        };
    }
    return #{
        en: `Node ${name(i)} returned ${result} for ${describe(request)}, but last delivered ${describe(current)}, so the result must be ${value_of(current) ?? "()"}.`,
        zh: `${name(i)} 对 ${describe(request)} 返回了 ${result}，但它最后交付的是 ${describe(current)}，所以应返回 ${value_of(current) ?? "()"}。`,
        node: i,
    };
}

/// Once the writes stop, all running nodes must reach the same value for each key.
/// zh: 写入停止后，所有运行中的节点在每个键上都必须收敛到相同的值。
fn eventually_convergence(nodes, event) {
    this.replicas = this.replicas ?? filled(node_count(), #{});
    switch event.type {
        // A write restarts the countdown. Its delivery or reply follows at once.
        "arrive" => if is_write(event.request) { return true; },
        "deliver" => if type_of(event.value) == "request" { this.replicas[event.node].execute(event.value); },
        "reply" | "crash" => (),
    }
    let first = ();
    for i in 0..node_count() {
        if !nodes[i].up { continue; }
        first = first ?? i;
        if this.replicas[i] != this.replicas[first] { return false; }
    }
    true
}

fn is_write(request) {
    request.op == "set" || request.op == "delete" && STEP > 1
}

// Returns the last of these writes that has the key, or ().
fn latest(writes, key) {
    let found = ();
    for write in writes {
        if type_of(write) == "request" && write.key == key { found = write; }
    }
    found
}

fn value_of(write) {
    if write?.op == "set" { write.value } else { () }
}

fn describe(request) {
    let operand = if request.op == "set" { ` ${request.value}` } else { "" };
    `${request.id} (${request.op} ${request.key}${operand})`
}
