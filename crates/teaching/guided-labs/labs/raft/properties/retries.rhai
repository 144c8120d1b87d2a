/// Every reply to the same write has the same result.
/// zh: 同一个写请求的每次响应都有相同的结果。
fn invariant_exactly_once(nodes, event) {
    if event.type != "reply" || event.request.op == "get" { return; }
    let request = event.request;
    let first = this[request.client] ?? event;
    if request.seq > first.request.seq { first = event; }
    this[request.client] = first;
    if request == first.request && event.result != first.result {
        let result = event.result.to_debug();
        return #{
            en: `Node ${name(event.node)} replied ${result} to request ${request.id}, but an earlier reply to the same request was ${first.result.to_debug()}.`,
            zh: `${name(event.node)} 对请求 ${request.id} 的响应是 ${result}，但此前对同一请求的响应是 ${first.result.to_debug()}。`,
        };
    }
}
