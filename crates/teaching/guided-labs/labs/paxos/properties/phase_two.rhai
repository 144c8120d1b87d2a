/// At most one value is chosen, and a node decides a value only after it is chosen.
/// zh: 至多有一个值被选定，且节点只决定已被选定的值。
fn invariant_single_value(nodes, event) {
    let who = name(event.node);
    if event.type == "deliver" || event.type == "reply" {
        let value = event.value ?? event.result;
        if this.chosen != () && this.chosen.value == value { return; }
        value = value.to_debug();
        // A node that has sent no Accept learned the value from another proposer.
        let accept = this[who] ?? this.last_accept;
        if accept != () && this.has_own_acceptance == () && this[`${accept.ballot}`].acceptors.len() + 1 == majority() {
            return #{
                en: `Lab convention: Node ${accept.sender} must send Accept and Accepted to itself as messages, because the tests cannot see a direct call. Without its own acceptance, ballot ${accept.ballot} has no majority.`,
                zh: `实验约定：${accept.sender} 必须以消息形式把 Accept 和 Accepted 发给自己，因为测试看不到直接的函数调用。不算它自己的接受，编号 ${accept.ballot} 未达到多数派。`,
            };
        }
        let en = "";
        let zh = "";
        if accept != () {
            en = ` Node ${accept.sender}'s last Accept had the value ${accept.value} and ballot ${accept.ballot}.`;
            zh = `${accept.sender} 最近发送的 Accept 的值为 ${accept.value}，编号为 ${accept.ballot}。`;
        }
        return if event.type == "deliver" {
            #{
                en: `Node ${who} decided ${value}, but a majority has not accepted that value in any ballot.${en}`,
                zh: `${who} 决定了 ${value}，但这个值在任何编号下都没有被多数派接受。${zh}`,
            }
        } else {
            #{
                en: `Node ${who} replied with ${value}, but a majority has not accepted that value in any ballot.${en}`,
                zh: `${who} 用 ${value} 响应了客户端，但这个值在任何编号下都没有被多数派接受。${zh}`,
            }
        };
    }
    if event.type != "send" { return; }
    let ballot = event.msg.ballot;
    let key = `${ballot}`;
    if event.msg.type == "Accept" {
        let accept = #{ sender: who, ballot: ballot, value: event.msg.value.to_debug() };
        this[who] = accept;
        this.last_accept = accept;
    }
    if event.msg.type == "Accept" && key !in this {
        this[key] = #{ ballot: ballot, value: event.msg.value, acceptors: [] };
    }
    if event.msg.type != "Accepted" || key !in this || who in this[key].acceptors { return; }
    this[key].acceptors.push(who);
    if this[who]?.ballot == ballot { this.has_own_acceptance = true; }
    if this[key].acceptors.len() < majority() { return; }
    let value = this[key].value;
    let first = this.chosen ?? this[key];
    this.chosen = first;
    if first.value != value {
        return #{
            en: `Two values were chosen: ${first.value} in ballot ${first.ballot}, and ${value} in ballot ${ballot}.`,
            zh: `有两个值被选定：编号 ${first.ballot} 选定了 ${first.value}，编号 ${ballot} 选定了 ${value}。`,
        };
    }
}
