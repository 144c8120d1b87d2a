/// A term has at most one leader.
/// zh: 每个任期至多有一个 Leader。
fn invariant_election_safety(nodes) {
    for node in nodes {
        if node.role != "leader" { continue; }
        let who = name(node.id);
        let term = `${node.disk.term}`;
        if (this[term] ?? who) != who {
            return #{
                en: `Nodes ${this[term]} and ${who} both became leader in term ${term}.`,
                zh: `${this[term]} 和 ${who} 都成为了任期 ${term} 的 Leader。`,
                node: node.id,
            };
        }
        this[term] = who;
    }
}

/// A leader must be elected.
/// zh: 必须选出一个 Leader。
fn eventually_leader(nodes) {
    nodes.some(|node| node.role == "leader")
}

fn has_common_leader(nodes) {
    let leader = nodes.find(|node| node.role == "leader");
    if leader == () { return false; }
    for node in nodes {
        if !node.up || node.id == leader.id { continue; }
        // Only step 3 requires the field this.leader.
        let follows = if STEP > 3 && "leader" !in leader { node.role == "follower" } else { node.leader == leader.id };
        if !follows || node.disk.term != leader.disk.term { return false; }
    }
    true
}

// Orders logs by their last term, and then by their length.
fn log_rank(log) {
    if log.is_empty() { 0 } else { log[-1].term * 1000000 + log.len() }
}
