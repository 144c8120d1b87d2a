/// Every node has a role and a term, and its term never decreases.
/// zh: 每个节点都有角色和任期，且任期不会减小。
fn invariant_monotonic_terms(nodes) {
    for node in nodes {
        let who = name(node.id);
        let term = node.disk.term;
        if node.up && (type_of(term) != "i64" || node.role !in ["follower", "candidate", "leader"]) {
            return #{
                en: `Lab convention: On ${who}, this.disk.term must be an integer, and this.role must be "follower", "candidate" or "leader".`,
                zh: `实验约定：${who} 的 this.disk.term 必须是整数，this.role 必须是 "follower"、"candidate" 或 "leader"。`,
            };
        }
        if node.up && term < (this[who] ?? 0) {
            return #{
                en: `The term of ${who} decreased from ${this[who]} to ${term}.`,
                zh: `${who} 的任期从 ${this[who]} 减小到了 ${term}。`,
            };
        }
        this[who] = term;
    }
}

// True if a vote message has the flag of a pre-vote. The tests adapt this to the solution's flag.
fn is_pre_vote(msg) {
    true in (msg + #{ "granted": false }).values()
}
