//! The correct rules for bugs in Basic Paxos, Multi-Paxos and Fast Paxos.

correct_rules! {
    "basic-paxos" {
        "p1" =
            "If any promise reports an accepted value, the proposer must propose the reported \
             value with the highest proposal number.",
            "只要有 Promise 带回了已接受的值，Proposer 就必须提议其中提案编号最大的值。";
        "p2" =
            "The proposer adopts the value of the highest-numbered proposal reported in the \
             promises.",
            "在 Promise 带回的提案中，Proposer 选出编号最大的一个，沿用它的值。";
        "p3" = "An acceptor persists its promise before it responds.",
            "Acceptor 先持久化承诺，再响应。";
        "p4" = "An acceptor persists the accepted proposal before it responds.",
            "Acceptor 先持久化已接受的提案，再响应。";
        "p5" =
            "An acceptor accepts a proposal unless it has made a promise for a higher proposal \
             number.",
            "只要没有承诺过更大的编号，Acceptor 就接受提案。";
        "p6" = "An acceptor rejects a proposal whose number is lower than the promised number.",
            "Acceptor 拒绝编号小于已承诺编号的提案。";
        "p7" = "Accepting a proposal also raises the promised number to that proposal's number.",
            "Acceptor 接受提案时，也把已承诺的编号提高到该提案的编号。";
        "p8" = "A proposer persists its highest proposal number and never reuses a number.",
            "Proposer 持久化用过的最大编号，绝不重复使用编号。";
        "p9" = "A proposer counts only the promises for its current proposal number.",
            "Proposer 只统计针对当前提案编号的承诺。";
        "p10" = "Any two quorums must intersect, so exactly half of the acceptors is not enough.",
            "任意两个 Quorum 必须相交，因此恰好半数是不够的。";
        "p11" = "Proposers back off for a random time before they retry.",
            "Proposer 重试前随机退避。";
        "p12" =
            "A value is chosen only when a quorum has accepted it with the same proposal number.",
            "只有过半 Acceptor 以同一提案编号接受了某个值，该值才算选定。";
        "p13" = "If no promise reports a value, the proposer proposes a value that a client \
             requested.",
            "如果所有 Promise 都没有带回值，Proposer 就提议客户端请求的值。";
    }
    "multi-paxos" {
        "m1" =
            "A server executes slots in order and blocks at the first slot that is not yet chosen.",
            "服务器按槽位顺序执行，遇到尚未选定的槽位就等待。";
        "m2" =
            "A new leader first runs phase 1 and re-proposes the values reported in the promises.",
            "新 Leader 先执行第一阶段，再重新提议 Promise 带回的值。";
        "m3" =
            "A server executes a locally accepted value only if the value was accepted in the \
             ballot that decided its slot.",
            "服务器执行本地接受的提案之前，须确认它与该槽位选定的提案具有相同的编号。";
        "m4" =
            "A leader proposes at most α slots beyond the last executed slot, because later \
             configurations are unknown.",
            "Leader 提议的槽位最多比已执行的槽位超前 α 个，因为再往后的配置还不确定。";
        "m5" =
            "A leader serves a read only after a quorum or a valid lease confirms its leadership.",
            "Leader 须先向法定数量的节点确认自己仍是 Leader，或持有有效租约，才能响应读请求。";
        "m6" = "A server saves a snapshot before it discards log entries.",
            "服务器先保存快照，再丢弃日志条目。";
        "m7" = "A leader shortens its lease to allow for the maximum clock drift.",
            "Leader 按最大时钟漂移缩短租约。";
        "m8" = "A server persists its promise before it responds.",
            "服务器先持久化承诺，再响应。";
        "m9" = "A server rejects proposals whose ballot is lower than the ballot it has promised.",
            "服务器拒绝编号小于已承诺编号的提案。";
        "m10" = "A server persists an accepted value before it responds.",
            "服务器先持久化已接受的值，再响应。";
        "m11" = "Every attempt to become leader uses a new, higher ballot.",
            "每次竞选 Leader 都使用一个新的、更大的提案编号。";
        "m12" = "A server installs a snapshot only if it is newer than the server's own state.",
            "只有快照比自身状态新，服务器才会安装该快照。";
        "m13" = "Any two quorums must intersect, so exactly half of the servers is not enough.",
            "任意两个 Quorum 必须相交，因此恰好半数是不够的。";
        "m14" = "A new leader fills gaps in the log with no-ops.",
            "新 Leader 用 no-op 填补日志空洞。";
        "m15" =
            "A removed server does not try to become leader, and the remaining members ignore its \
             ballots.",
            "被移除的服务器不再竞选，其他成员也忽略它的提案编号。";
    }
    "fast-paxos" {
        "f1" = "Any two fast quorums and any classic quorum must have an acceptor in common.",
            "任意两个快速 Quorum 与任意一个经典 Quorum 必须有公共的 Acceptor。";
        "f2" = "After a collision, if a value may have been chosen, the coordinator must propose \
             that value.",
            "冲突之后，若某个值可能已被选定，协调者就必须提议该值。";
        "f3" = "An acceptor votes at most once in each round.",
            "Acceptor 每轮最多投票一次。";
        "f4" =
            "During recovery, all acceptors use the votes from one quorum, which the coordinator \
             specifies in advance.",
            "协调者事先指定一个 Quorum，恢复时所有 Acceptor 都以其中各成员的投票为准。";
        "f5" =
            "The coordinator sends an Any message only if the promises show that no value can have \
             been chosen.",
            "协调者必须根据 Promise 确认尚未选定任何值，才能发送 Any 消息。";
        "f6" =
            "If a classic quorum has N − F acceptors and a fast quorum has N − E, then N > 2F and \
             N > 2E + F must hold.",
            "经典 Quorum 为 N − F、快速 Quorum 为 N − E 时，必须同时满足 N > 2F 和 N > 2E + F。";
        "f7" = "An acceptor votes only for a proposed value, and waits if no proposal has arrived.",
            "Acceptor 只给提案中的值投票，没有收到提案就等待。";
        "f8" = "After a failed round the coordinator falls back to a classic round.",
            "某一轮失败后，协调者改用经典轮。";
        "f9" = "A node that has learned the chosen value forwards it to nodes that lack it.",
            "节点得知选定值后，会把它转发给尚未得知的节点。";
    }
}
