/// A node does not retransmit a request to a node that has acknowledged it.
/// zh: 节点不向已经确认某请求的节点重传该请求。
fn invariant_retransmission(nodes, event) {
    if event.type == "receive" && event.msg.type == "Ack" && event.msg.request in requests() {
        this[`${event.node} ${event.from} ${event.msg.request.id}`] = true;
    }
    if event.type !in ["arrive", "receive", "timer"] { return; }
    for sent in event.messages_sent {
        if sent.msg.type != "Data" || sent.msg.request !in requests() { continue; }
        let id = sent.msg.request.id;
        let first = `first ${event.node} ${id}`;
        if first !in this { this[first] = sent.msg; }
        // If an extra field has changed, the message may carry new information.
        if event.type != "timer" || sent.msg.len() > 2 && sent.msg != this[first] { continue; }
        for peer in sent.to {
            if `${event.node} ${peer} ${id}` !in this { continue; }
            return #{
                en: `Lab convention: Node ${name(event.node)} sent request ${id} to ${name(peer)} again, although it had received that node's Ack.`,
                zh: `实验约定：${name(event.node)} 已经收到 ${name(peer)} 的 Ack，却又向它发送了请求 ${id}。`,
                node: event.node,
            };
        }
    }
}
