/// Without faults, a leader that every node follows is never replaced.
/// zh: 没有故障时，得到所有节点认可的 Leader 不会被替换。
fn invariant_stable_leader(nodes) {
    if this.term == () {
        if has_common_leader(nodes) { this.term = nodes[0].disk.term; }
        return;
    }
    for node in nodes {
        if node.disk.term > this.term {
            return #{
                en: `Node ${name(node.id)} started an election, although the leader of term ${this.term} was running and no message was lost.`,
                zh: `任期 ${this.term} 的 Leader 运行正常，也没有消息丢失，${name(node.id)} 却发起了选举。`,
            };
        }
    }
}
