/// A node passes a new request on to the other nodes, and delivers it.
/// zh: 节点把新请求转给其他节点，并交付该请求。
fn invariant_new_requests(nodes, event) {
    if event.type !in ["arrive", "receive", "timer"] { return; }
    // A delivery follows its handler, so look at the requests that arrived earlier.
    for it in this.values() {
        let i = it.node;
        if it.time == event.time || !nodes[i].up || it.request in nodes[i].delivered { continue; }
        if STEP == 1 || STEP < 4 && it.holders.len() >= majority() {
            return #{
                en: `Node ${name(i)} received request ${it.request.id} in ${it.handler}, but did not call deliver for it.`,
                zh: `${name(i)} 在 ${it.handler} 中收到了请求 ${it.request.id}，却没有为它调用 deliver。`,
                node: i,
            };
        }
        if it.holders.len() >= majority() {
            return #{
                en: `Node ${name(i)} knows that ${it.holders.len()} of ${node_count()} nodes, including itself, have request ${it.request.id}, but did not call deliver for it.`,
                zh: `${name(i)} 已知 ${node_count()} 个节点中有 ${it.holders.len()} 个（含自己）持有请求 ${it.request.id}，却没有为它调用 deliver。`,
                node: i,
            };
        }
    }
    let i = event.node;
    let request = event.request ?? event.msg?.request;
    if request !in requests() { return; }
    let key = `${i} ${request.id}`;
    if key !in this {
        let handler = if event.type == "arrive" { "on_request" } else { "on_message" };
        this[key] = #{ node: i, request: request, holders: [i], time: event.time, handler: handler };
        // From step 3 on, a timer may send the request instead.
        let must_send = STEP < 3 && (event.type == "arrive" || STEP > 1) && event.timers_changed.is_empty();
        for peer in 0..node_count() {
            if peer == i || peer == event.from || event.messages_sent.some(|sent| peer in sent.to) { continue; }
            if must_send {
                return #{
                    en: `Node ${name(i)} received request ${request.id} for the first time, but ${handler} did not send it to ${name(peer)}.`,
                    zh: `${name(i)} 第一次收到请求 ${request.id}，但 ${handler} 没有把它发给 ${name(peer)}。`,
                    node: i,
                };
            }
        }
    }
    if event.type == "receive" && event.from !in this[key].holders {
        this[key].holders.push(event.from);
        this[key].time = event.time;
    }
}
