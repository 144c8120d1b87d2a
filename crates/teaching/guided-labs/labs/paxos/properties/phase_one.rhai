/// Each ballot has only one proposer and at most one proposed value.
/// zh: 每个提案编号只属于一个 Proposer，且只对应一个值。
fn invariant_unique_ballots(nodes, event) {
    if event.type != "send" { return; }
    let kind = event.msg.type;
    if kind !in ["Prepare", "Promise", "Accept", "Accepted"] { return; }
    let who = name(event.node);
    let ballot = event.msg.ballot;
    if type_of(ballot) != "i64" || ballot < 1 {
        return #{
            en: `Lab convention: Node ${who} sent ${kind} without a valid ballot field. A ballot is a positive integer.`,
            zh: `实验约定：${who} 发送的 ${kind} 没有有效的 ballot 字段。提案编号应为正整数。`,
        };
    }
    if kind == "Promise" || kind == "Accepted" {
        this[who] = max(this[who] ?? 0, ballot);
        return;
    }
    let key = `${ballot}`;
    if key !in this && ballot < (this[who] ?? 0) {
        return #{
            en: `Lab convention: Node ${who} started ballot ${ballot}, although it has already promised ballot ${this[who]}. In this lab, a new ballot must be higher than the node's own promise.`,
            zh: `实验约定：${who} 已经承诺过编号 ${this[who]}，却用更小的编号 ${ballot} 发起提案。本实验要求新编号大于节点自己承诺过的编号。`,
        };
    }
    let proposal = this[key] ?? #{ proposer: who };
    if proposal.proposer != who {
        return #{
            en: `Nodes ${proposal.proposer} and ${who} both used ballot ${ballot}.`,
            zh: `${proposal.proposer} 和 ${who} 都使用了提案编号 ${ballot}。`,
        };
    }
    if kind == "Accept" {
        let value = event.msg.value;
        if (proposal.value ?? value) != value {
            return #{
                en: `Node ${who} proposed both ${proposal.value} and ${value} in ballot ${ballot}.`,
                zh: `${who} 用同一个提案编号 ${ballot} 提议了 ${proposal.value} 和 ${value} 两个值。`,
            };
        }
        proposal.value = value;
    }
    this[key] = proposal;
}

/// A proposer proposes only a value that a client has requested.
/// zh: Proposer 只提议客户端请求过的值。
fn invariant_requested_values(nodes, event) {
    if event.type != "send" || event.msg.type != "Accept" { return; }
    let value = event.msg.value;
    if requests().some(|request| request.value == value) { return; }
    let who = name(event.node);
    #{
        en: `Node ${who} sent Accept with the value ${value.to_debug()}, which no client proposed.`,
        zh: `${who} 发送的 Accept 带有值 ${value.to_debug()}，但没有客户端提议过这个值。`,
    }
}

/// After promising or accepting a ballot, an acceptor never promises or accepts a lower ballot.
/// zh: Acceptor 承诺或接受某个编号之后，不再参与编号更小的提案。
fn invariant_promises_kept(nodes, event) {
    if event.type != "send" { return; }
    let kind = event.msg.type;
    if kind != "Promise" && kind != "Accepted" { return; }
    let who = name(event.node);
    let ballot = event.msg.ballot;
    let earlier = this[who] ?? event.msg;
    if ballot < earlier.ballot {
        for key in event.msg.keys() {
            if event.msg[key] != false || earlier[key] == false { continue; }
            return #{
                en: `Lab convention: Node ${who} sent ${kind} with ${key}: false for the outdated ballot ${ballot}. The tests count every ${kind} as consent. To reject a ballot, send nothing or use another message type.`,
                zh: `实验约定：${who} 为过时的编号 ${ballot} 发送了带有 ${key}: false 的 ${kind}。测试把每条 ${kind} 都视为同意。要拒绝提案，请不作响应，或使用其他消息类型。`,
            };
        }
        return #{
            en: `Node ${who} sent ${kind} for ballot ${ballot} after it had sent ${earlier.type} for ballot ${earlier.ballot}.`,
            zh: `${who} 已经为编号 ${earlier.ballot} 发送过 ${earlier.type}，之后又为编号 ${ballot} 发送了 ${kind}。`,
        };
    }
    this[who] = event.msg;
}

/// A proposer sends Accept only after a majority of the acceptors has promised its ballot.
/// zh: 只有多数派 Acceptor 承诺了该编号，Proposer 才发送 Accept。
fn invariant_promise_quorum(nodes, event) {
    if event.type == "send" && event.to == event.node && event.msg.type == "Promise" { this.has_own_promise = true; }
    let is_promise = event.type == "receive" && event.msg.type == "Promise";
    let is_accept = event.type == "send" && event.msg.type == "Accept";
    if !is_promise && !is_accept { return; }
    let key = `${event.node} ${event.msg.ballot}`;
    let promises = this[key] ?? [];
    if is_promise && event.from !in promises { this[key] = promises + [event.from]; }
    if is_accept && promises.len() < majority() {
        let who = name(event.node);
        let ballot = event.msg.ballot;
        let count = promises.len();
        if count + 1 == majority() && this.has_own_promise == () {
            return #{
                en: `Lab convention: Node ${who} must send Prepare and Promise to itself as messages, because the tests cannot see a direct call. Without its own promise, ballot ${ballot} has no majority.`,
                zh: `实验约定：${who} 必须以消息形式把 Prepare 和 Promise 发给自己，因为测试看不到直接的函数调用。不算它自己的承诺，编号 ${ballot} 未达到多数派。`,
            };
        }
        return #{
            en: `Node ${who} sent Accept for ballot ${ballot} after receiving Promise for it from only ${count} of ${node_count()} nodes.`,
            zh: `${who} 只收到 ${node_count()} 个节点中 ${count} 个对编号 ${ballot} 的 Promise，就发送了 Accept。`,
        };
    }
}
