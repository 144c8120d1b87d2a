/// Exactly one token circulates. From step 3 on, its sender is ready to resend it.
/// zh: 环上恰好有一个令牌在流转。从第 3 步起，发送方随时准备重发它。
fn invariant_circulation(nodes, event) {
    if event.type !in ["start", "arrive", "receive", "timer"] { return; }
    let i = event.node;
    let who = name(i);
    if event.type == "start" { this[who] = #{ timers: #{} }; }
    if event.type == "timer" { this[who].timers.remove(event.name); }
    this[who].timers += event.timers_changed;
    let has_timer = this[who].timers.values().some(|timer| timer != ());
    let token = event.messages_sent.find(|sent| sent.msg.type == "Token")?.msg;
    if event.type == "start" && token != () && this.sender != () {
        return #{
            en: `Both ${name(this.sender)} and ${who} created a token. Only node 0 should create one.`,
            zh: `${name(this.sender)} 和 ${who} 都创建了令牌。只应由节点 0 创建。`,
            node: i,
        };
    }
    if event.type == "arrive" && token == () && this.sender == () && !has_timer && !this.A.timers.values().some(|timer| timer != ()) {
        return #{
            en: `Request ${event.request.id} is waiting at ${who}, but no node has sent a Token message. Node 0 must create the token in on_start.`,
            zh: `请求 ${event.request.id} 正在 ${who} 等待，但还没有节点发送过 Token 消息。节点 0 必须在 on_start 中创建令牌。`,
            node: i,
        };
    }
    // `sender` is the last node that forwarded the token, and `holder` has received it since.
    if event.msg?.type == "Token" {
        if this.holder == () && event.from == this.sender && is_same_token(event.msg, this[name(event.from)].token) {
            this.holder = i;
            if token == () && event.timers_changed.values().all(|timer| timer == ()) {
                return #{
                    en: `Node ${who} received a new token, not a duplicate, but did not forward it. The token must keep moving even if its seq has not changed.`,
                    zh: `${who} 收到的是新令牌而不是重复的令牌，却没有转发它。即使 seq 没有变化，令牌也必须继续流转。`,
                    node: i,
                };
            }
        } else if token != () && this.holder != i {
            return #{
                en: `Node ${who} forwarded a duplicate of a token that it had already handled, so the ring now has two tokens. Ignore a token unless it is newer than the last one.`,
                zh: `${who} 收到了已经处理过的令牌的副本，却再次转发，环上因此出现了两个令牌。只应处理 token_seq 比处理过的都大的令牌。`,
                node: i,
            };
        }
    }
    if event.type == "arrive" { this.requests = (this.requests ?? []) + [event.request]; }
    // Every fault in the tests is shorter than this.
    if this.sender != () && event.time > this.forwarded_at + 4500 && (token == () || this.holder != i) {
        let stuck = this.holder ?? this.sender;
        for request in this.requests ?? [] {
            if nodes.all(|node| request in node.delivered) { continue; }
            return #{
                en: `Request ${request.id} is waiting, but the token has been stuck at ${name(stuck)} since ${this.forwarded_at} ms.`,
                zh: `请求 ${request.id} 仍在等待，而令牌从 ${this.forwarded_at} 毫秒起就一直停在 ${name(stuck)}。`,
                node: stuck,
            };
        }
    }
    if token == () && STEP > 2 && this.sender == i && this.holder == () && !has_timer {
        return #{
            en: `The token that ${who} forwarded at ${this.forwarded_at} ms has not reached its successor, but ${who} no longer has a timer running to resend it. Keep the timer until a newer token arrives.`,
            zh: `${who} 在 ${this.forwarded_at} 毫秒时转发的令牌还没有到达后继节点，它却已经没有用于重发的定时器。收到更新的令牌之前，请让定时器保持运行。`,
            node: i,
        };
    }
    if token == () { return; }
    let is_repeated = is_same_token(token, this[who].token);
    if this.sender == () || this.holder == i && !(event.type == "timer" && is_repeated && STEP > 2) {
        this.sender = i;
        this.holder = ();
        this.forwarded_at = event.time;
        this[who].token = token;
    } else if event.type == "timer" && !is_repeated {
        return #{
            en: `Node ${who} sent a different token after a timeout, so its successor cannot recognize it as a duplicate. Resend the saved token unchanged.`,
            zh: `${who} 在超时后发送了一个不同的令牌，后继节点无法识别出它是重复的。请原样重发保存的令牌。`,
            node: i,
        };
    }
    // A message to the node itself cannot be lost.
    if STEP > 2 && this.sender == i && !has_timer && event.messages_sent.all(|sent| sent.to != [i] || sent.msg != token) {
        return #{
            en: `Node ${who} sent the token, but no timer is running to resend it if it is lost. A timer fires only once.`,
            zh: `${who} 发出了令牌，却没有定时器在运行，令牌一旦丢失就无法重发。定时器只触发一次。`,
            node: i,
        };
    }
}

fn is_same_token(token, other) {
    if token.token_seq != () { token.token_seq == other?.token_seq } else { token == other }
}
