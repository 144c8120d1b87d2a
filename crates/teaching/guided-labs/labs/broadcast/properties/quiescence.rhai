/// The nodes stop sending messages once every request has been acknowledged.
/// zh: 所有请求都得到确认后，节点不再发送消息。
fn invariant_quiescence(nodes, event) {
    if event.type == "send" && event.time > 3000 {
        let who = name(event.node);
        return #{
            en: `Node ${who} is still sending messages after 3 s, long after the last request and the last lost message.`,
            zh: `3 秒后 ${who} 仍在发送消息，而最后一个请求和最后一次丢包都早已过去。`,
        };
    }
}
