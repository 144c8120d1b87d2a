/// A proposer never proposes a value if a lower ballot can choose a different value.
/// zh: 如果编号更小的提案可能选定另一个值，Proposer 就不能提议当前的值。
fn invariant_safe_proposals(nodes, event) {
    if event.type != "send" { return; }
    let kind = event.msg.type;
    if kind != "Promise" && kind != "Accept" && kind != "Accepted" { return; }
    if this.promised == () {
        this.promised = filled(node_count(), 0);
        this.proposals = #{};
    }
    let ballot = event.msg.ballot;
    let key = `${ballot}`;
    if kind != "Accept" {
        this.promised[event.node] = ballot;
        if kind == "Accepted" && key in this.proposals { this.proposals[key].acceptors.push(event.node); }
        return;
    }
    if key in this.proposals { return; }
    let value = event.msg.value;
    for earlier in this.proposals.values() {
        if earlier.ballot > ballot || earlier.value == value { continue; }
        let count = 0;
        for i in 0..node_count() {
            if i in earlier.acceptors || this.promised[i] <= earlier.ballot { count += 1; }
        }
        if count >= majority() {
            return #{
                en: `Node ${name(event.node)} proposed ${value} in ballot ${ballot}, although a majority has accepted or may still accept ${earlier.value} in ballot ${earlier.ballot}. Both values could be chosen.`,
                zh: `${name(event.node)} 用编号 ${ballot} 提议了 ${value}，但多数派已经接受或仍可能接受编号 ${earlier.ballot} 的值 ${earlier.value}。两个值都可能被选定。`,
            };
        }
    }
    this.proposals[key] = #{ ballot: ballot, value: value, acceptors: [] };
}

/// A promise reports the acceptor's latest accepted proposal.
/// zh: Promise 报告的是 Acceptor 最近接受的提案。
fn invariant_latest_proposal(nodes, event) {
    if event.type != "send" { return; }
    if event.msg.type == "Accepted" { this[name(event.node)] = event.msg.ballot; }
    if event.msg.type != "Promise" { return; }
    let who = name(event.node);
    let reported = event.msg.accepted_ballot;
    // Other message formats are left to the other properties.
    if type_of(reported) != "i64" || who !in this { return; }
    if reported < this[who] && this[who] < event.msg.ballot {
        return #{
            en: `Node ${who} accepted ballot ${this[who]}, but its Promise for ballot ${event.msg.ballot} has accepted_ballot ${reported}. The proposer could adopt an outdated value.`,
            zh: `${who} 接受过编号 ${this[who]} 的提案，但它对编号 ${event.msg.ballot} 的 Promise 中 accepted_ballot 为 ${reported}。Proposer 可能因此采用过时的值。`,
        };
    }
}
