/// If two nodes compare the same two writes, they choose the same winner.
/// zh: 两个节点比较同样的两个写入时，选出的胜者必须相同。
fn invariant_merging(nodes, event) {
    if event.type !in ["request", "arrive", "receive", "deliver"] || this.is_deferred == true { return; }
    // A delivery follows its handler, so look at the writes that were received earlier.
    let offers = this.offers ?? [];
    if !offers.is_empty() && offers[0].time < event.time {
        this.offers = [];
        for offer in offers {
            let i = offer.node;
            let write = offer.write;
            if write in nodes[i].delivered || !nodes[i].up { continue; }
            let kept = latest(nodes[i].delivered, write.key);
            if kept == () && write.op == "set" {
                return #{
                    en: `Node ${name(i)} received ${describe(write)} and has no other write of that key, but did not deliver it.`,
                    zh: `${name(i)} 收到了 ${describe(write)}，而且该键上没有其他写入，却没有交付它。`,
                    node: i,
                };
            }
            if kept == () || this[kept.id] > 1 || this[write.id] > 1 { continue; }
            let other = this[`${kept.id}<${write.id}`];
            if other != () {
                return #{
                    en: `Node ${name(i)} kept ${describe(kept)} when it received ${describe(write)}, but ${name(other)} chose ${write.id} over ${kept.id}. Equal clocks need a tie-break by node, and a new stamp must exceed all that its node has seen.`,
                    zh: `${name(i)} 收到 ${describe(write)} 后仍保留 ${describe(kept)}，而 ${name(other)} 在两者中选择了 ${write.id}。clock 相同时还要比较 node，且新时间戳必须大于该节点见过的所有时间戳。`,
                    node: i,
                };
            }
            this[`${write.id}<${kept.id}`] = i;
        }
    }
    let i = event.node;
    if event.type == "arrive" { this[event.request.id] = (this[event.request.id] ?? 0) + 1; }
    if event.type == "deliver" && type_of(event.value) == "request" {
        let earlier = nodes[i].delivered;
        earlier.pop();
        let old = latest(earlier, event.value.key);
        if old != () { this[`${old.id}<${event.value.id}`] = i; }
    }
    for write in requests_in(event.msg) {
        if write in nodes[i].delivered { continue; }
        // A timer may apply the write later.
        if !event.timers_changed.is_empty() { this.is_deferred = true; }
        this.offers = (this.offers ?? []) + [#{ node: i, write: write, time: event.time }];
    }
}

/// A node sends a new write to the other nodes, or has a timer that will spread it.
/// zh: 节点把新的写入发给其他节点，或者有定时器负责传播它。
fn invariant_spreading(nodes, event) {
    if event.type !in ["start", "arrive", "receive", "timer"] { return; }
    let i = event.node;
    let who = name(i);
    if event.type == "start" { this[who] = #{}; }
    if event.type == "timer" { this[who].remove(event.name); }
    this[who] += event.timers_changed;
    if this[who].values().some(|timer| timer != ()) { return; }
    let is_new = event.type == "arrive" && is_write(event.request) && event.request.id !in this;
    if is_new { this[event.request.id] = true; }
    if STEP > 1 && (is_new || event.type == "timer") {
        return #{
            en: `Node ${who} has no timer running, so it starts no more rounds of anti-entropy. Set the timer in on_start, and again in on_timer.`,
            zh: `${who} 没有定时器在运行，因此不会再发起反熵。请在 on_start 中设置定时器，并在 on_timer 中重新设置。`,
            node: i,
        };
    }
    if is_new && event.request !in requests_in(event.messages_sent) {
        return #{
            en: `Node ${who} received ${describe(event.request)} from a client, but sent it to no other node.`,
            zh: `${who} 收到了客户端的 ${describe(event.request)}，却没有把它发给其他节点。`,
            node: i,
        };
    }
}
