/// The token goes only to the successor and carries no requests. Only its holder sends a new request.
/// zh: 令牌只发给后继节点，且不携带请求。只有令牌持有者才能发送新请求。
fn invariant_token_ring(nodes, event) {
    if event.type !in ["start", "arrive", "receive", "timer"] { return; }
    let i = event.node;
    let has_token = event.msg?.type == "Token" || (this[name(i)] ?? (i == 0));
    let is_forwarded = false;
    let early = ();
    for sent in event.messages_sent {
        let carried = requests_in(sent.msg);
        if sent.msg.type == "Token" {
            is_forwarded = true;
            let successor = (i + 1) % node_count();
            // Node 0 may handle the new token by sending it to itself.
            if sent.to != [successor] && !(event.type == "start" && i == 0 && sent.to == [0]) {
                return #{
                    en: `Node ${name(i)} must send the token only to its successor, ${name(successor)}.`,
                    zh: `${name(i)} 只能把令牌发给它的后继节点 ${name(successor)}。`,
                    node: i,
                };
            }
        }
        for request in carried {
            if sent.msg.type == "Token" {
                return #{
                    en: `Node ${name(i)} put request ${request.id} in the token. The token carries only numbers; broadcast requests in Data messages.`,
                    zh: `${name(i)} 把请求 ${request.id} 放进了令牌。令牌只携带数字，请求应通过 Data 消息广播。`,
                    node: i,
                };
            }
            if sent.msg.type != "Data" {
                return #{
                    en: `Lab convention: Node ${name(i)} sent request ${request.id} in a ${sent.msg.type} message. Use the type Data, also for retransmissions.`,
                    zh: `实验约定：${name(i)} 用 ${sent.msg.type} 消息发送了请求 ${request.id}。请使用 Data 类型，重传时也一样。`,
                    node: i,
                };
            }
            if `sent ${request.id}` in this { continue; }
            this[`sent ${request.id}`] = true;
            if !has_token { early = request; }
        }
    }
    // A node may keep the token until a timer fires, and resend the previous token in the meantime.
    if early != () && !(event.type == "timer" && is_forwarded) {
        return #{
            en: `Node ${name(i)} sent the new request ${early.id} without holding the token. Queue the request until the token arrives.`,
            zh: `${name(i)} 没有持有令牌，却发送了新请求 ${early.id}。请让请求排队，等令牌到达后再发送。`,
            node: i,
        };
    }
    this[name(i)] = has_token && !is_forwarded;
}
