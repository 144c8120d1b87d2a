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
