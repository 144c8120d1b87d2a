//! The event log text for each protocol rule, with its source.

quorate_core::rules! {
    STARTS(node, count) from "Paxos Made Moderately Complex §4.3" =
        "{node} starts and restores its durable state (chosen slots: {count})",
        "{node} 启动并恢复持久化状态，已选定 {count} 个槽位";
    PREPARES(node, ballot, slot) from "Paxos Made Simple §3, phase 1 (a)" =
        "{node} campaigns with ballot {ballot} and sends one Prepare for all slots from {slot} \
         onward",
        "{node} 以提案编号 {ballot} 竞选，只发送一次 Prepare，覆盖槽位 {slot} 及之后的所有槽位";
    PROMISES(node, ballot, slot, count) from "Paxos Made Simple §3, phase 1 (b)" =
        "{node} promises ballot {ballot} and reports the proposals it has accepted from slot \
         {slot} onward ({count} in total)",
        "{node} 对编号 {ballot} 作出承诺，并报告它在槽位 {slot} 及之后接受的 {count} 个提案";
    REFUSES_PREPARE(node, ballot, promised) from "Paxos Made Simple §2.2, phase 1 (b)" =
        "{node} rejects Prepare {ballot} because it has promised ballot {promised}",
        "{node} 已对编号 {promised} 作出承诺，拒绝 Prepare {ballot}";
    KEEPS_LEASE(node, candidate) from "Paxos Made Live §5.2" =
        "{node} ignores the Prepare from {candidate} because a lease it granted is still valid",
        "{node} 授予的租约尚未到期，忽略 {candidate} 的 Prepare";
    AWAITS_LEASE(node) from "Paxos Made Live §5.2" =
        "{node} delays its campaign until the lease it granted expires",
        "{node} 授予的租约尚未到期，暂不竞选";
    LEADS(node, ballot, count) from "Paxos Made Simple §3" marks Election =
        "{node} has promises from a quorum of {count} and becomes leader for ballot {ballot}",
        "{node} 收到 {count} 个承诺，达到 Quorum，以编号 {ballot} 成为 Leader";
    ADOPTS(node, slot, decree, ballot) from "Paxos Made Simple §2.2, P2c; §3" =
        "{node} re-proposes {decree} in slot {slot} because it may have been chosen in ballot \
         {ballot}",
        "{node} 在槽位 {slot} 重新提议 {decree}，因为该值可能已在编号为 {ballot} 的一轮中被选定";
    FILLS_GAP(node, slot) from "Paxos Made Simple §3" =
        "{node} fills the gap in slot {slot} with a no-op because no promise reports a value for \
         it",
        "所有 Promise 都不含槽位 {slot} 的值，{node} 用 no-op 填补该空洞";
    PROPOSES(node, decree, slot) from "Paxos Made Simple §3, phase 2 (a)" =
        "{node} proposes {decree} in slot {slot}",
        "{node} 在槽位 {slot} 提议 {decree}";
    ACCEPTS(node, slot, ballot) from "Paxos Made Simple §2.2, phase 2 (b)" =
        "{node} accepts the proposal for slot {slot} in ballot {ballot}",
        "{node} 接受槽位 {slot} 上编号为 {ballot} 的提案";
    ACCEPTS_SEVERAL(node, first, last, ballot) from "Paxos Made Simple §2.2, phase 2 (b)" =
        "{node} accepts the proposals for slots {first} to {last} in ballot {ballot}",
        "{node} 接受槽位 {first} 至 {last} 上编号为 {ballot} 的提案";
    REFUSES_LEADER(node, leader, promised) from "Paxos Made Simple §2.2, P1a" =
        "{node} rejects the message from {leader} because it has promised ballot {promised}",
        "{node} 已对编号 {promised} 作出承诺，拒绝 {leader} 的消息";
    CHOSEN(node, slot, count, ballot) from "Paxos Made Simple §2.3" marks Commit =
        "{node} learns that slot {slot} is chosen: a quorum of {count} accepted the proposal in \
         ballot {ballot}",
        "{node} 得知槽位 {slot} 已选定：{count} 台服务器接受了编号为 {ballot} 的提案，达到 Quorum";
    REPEATS(node, slot, peer) from "Paxos Made Simple §3" =
        "{node} resends unacknowledged proposals to {peer}, starting at slot {slot}",
        "{node} 从槽位 {slot} 起，向 {peer} 重发未确认的提案";
    IS_PREEMPTED(node, promised) from "Paxos Made Moderately Complex §2.4" =
        "{node} is preempted by ballot {promised}",
        "出现了更大的提案编号 {promised}，{node} 被抢占";
    IGNORES_REFUSAL(node, peer) from "Quorate; cf. Paxos Made Simple §3" =
        "{node} ignores the Nack from non-member {peer}",
        "{node} 忽略非成员 {peer} 的 Nack";
    TURNS_AWAY(node, candidate) from "Quorate; cf. Paxos Made Simple §3" =
        "{node} rejects candidate {candidate}, which is no longer a member",
        "{candidate} 已不是成员，{node} 拒绝其竞选请求";
    TELLS_MEMBERS(node) from "Quorate; cf. Paxos Made Simple §3" =
        "{node} times out but is not a member, so it broadcasts the chosen commands instead of \
         campaigning",
        "{node} 选举超时，但它不是成员，因此不竞选，只广播已选定的命令";
    ASKS_FOR_PRE_VOTES(node) from "Ongaro, Consensus, 2014, §9.6" =
        "{node} times out and starts a pre-vote",
        "{node} 选举超时，发起 PreVote";
    GRANTS_PRE_VOTE(node, candidate) from "Ongaro, Consensus, 2014, §9.6" =
        "{node} has no active leader and grants {candidate} a pre-vote",
        "{node} 未发现活跃的 Leader，同意 {candidate} 的 PreVote";
    DENIES_PRE_VOTE(node, candidate, leader) from "Ongaro, Consensus, 2014, §9.6" =
        "{node} denies {candidate} a pre-vote because leader {leader} is active",
        "Leader {leader} 仍然活跃，{node} 拒绝 {candidate} 的 PreVote";
    STEPS_DOWN(node) from "Paxos Made Moderately Complex §2.4" =
        "{node} steps down as leader",
        "{node} 不再担任 Leader";
    LEARNS(node, slot) from "Paxos Made Moderately Complex §4.2" =
        "{node} learns the chosen commands up to slot {slot}",
        "{node} 获知槽位 {slot} 及之前已选定的命令";
    SENDS_CHOSEN(node, peer, slot) from "Paxos Made Moderately Complex §4.2" =
        "{node} sends {peer} the chosen commands it is missing, starting at slot {slot}",
        "{node} 从槽位 {slot} 起，向 {peer} 补发已选定的命令";
    SENDS_SNAPSHOT(node, peer, slot) from "Paxos Made Live §5.5" =
        "{node} sends {peer} a snapshot because slot {slot} has been compacted",
        "槽位 {slot} 已被压缩，{node} 向 {peer} 发送快照";
    INSTALLS_SNAPSHOT(node, slot) from "Paxos Made Live §5.5" =
        "{node} installs a snapshot up to slot {slot}",
        "{node} 安装截至槽位 {slot} 的快照";
    TAKES_SNAPSHOT(node, slot) from "Paxos Made Live §5.5" =
        "{node} takes a snapshot up to slot {slot} and discards the slots that its previous \
         snapshot covered",
        "{node} 生成截至槽位 {slot} 的快照，并丢弃上一个快照已包含的槽位";
    CHANGES_MEMBERS(node, slot) from "Paxos Made Simple §3" =
        "{node} applies a membership change that takes effect at slot {slot}",
        "{node} 应用成员变更，从槽位 {slot} 起生效";
    REDIRECTS(node) from "Paxos Made Moderately Complex §4.4" =
        "{node} is not the leader and redirects the client",
        "{node} 不是 Leader，向客户端返回重定向";
    IGNORES_ORDER(node) from "Quorate; cf. Paxos Made Simple §3" =
        "{node} is not the leader and ignores the membership change",
        "{node} 不是 Leader，忽略成员变更命令";
    ANSWERS_AGAIN(node, operation) from "Paxos Made Moderately Complex §2.1" =
        "{node} has already applied {operation} and returns the cached response",
        "{node} 已执行过 {operation}，返回缓存的响应";
    IGNORES_REPEATED(node, operation) from "Paxos Made Moderately Complex §2.1" =
        "{node} skips a duplicate of {operation} in a later slot",
        "{node} 跳过后续槽位中重复的 {operation}";
    READS_BY_LEASE(node, operation) from "Paxos Made Live §5.2" =
        "{node} serves {operation} locally under its lease, which assumes bounded clock drift",
        "{node} 凭租约在本地响应 {operation}，前提是时钟漂移不超过上限";
    ASKS_QUORUM(node, operation) from "Ongaro, Consensus, 2014, §6.4" =
        "{node} sends a heartbeat to confirm its leadership before serving {operation}",
        "{node} 先发送心跳确认 Leader 身份，再响应 {operation}";
    READS_BY_QUORUM(node, operation) from "Ongaro, Consensus, 2014, §6.4" =
        "{node} serves {operation} after a quorum confirms its leadership",
        "{node} 已向法定数量的服务器确认自己仍是 Leader，于是响应 {operation}";
    DISTRUSTS_CLOCK(node, peer) from "Quorate; cf. Paxos Made Live §5.2" =
        "{node} stops relying on leases granted by {peer}, whose clock runs too fast",
        "{peer} 的时钟过快，{node} 不再依赖该节点授予的租约";
}
