//! The rule that each ZAB bug violates.

correct_rules! {
    "zab" {
        "z1" = "A server persists acceptedEpoch before it acknowledges a new epoch.",
            "服务器先持久化 acceptedEpoch，再确认新的 epoch。";
        "z2" = "Votes are compared by epoch first, then by zxid, then by server ID.",
            "选票的比较顺序是 epoch、zxid、服务器 ID。";
        "z3" = "A learner persists the leader's history before it acknowledges NEWLEADER.",
            "Learner 先持久化 Leader 的历史，再确认 NEWLEADER。";
        "z4" = "A learner persists the history first, and the new currentEpoch afterward.",
            "Learner 先持久化历史，再持久化新的 currentEpoch。";
        "z5" =
            "A server bases its vote on its last logged transaction, whether or not that \
             transaction is committed.",
            "服务器依据日志中的最后一个事务投票，无论该事务是否已提交。";
        "z6" = "A learner acknowledges NEWLEADER only after the history has been flushed to disk.",
            "事务历史落盘之后，Learner 才确认 NEWLEADER。";
        "z7" =
            "A leader sends NEWLEADER only after it has sent the snapshot and all transactions \
             covered by the snapshot.",
            "Leader 先发送快照及其涵盖的事务，再发送 NEWLEADER。";
        "z8" = "A learner treats a snapshot as part of its history only after persisting it.",
            "快照落盘之后，才能算作 Learner 历史的一部分。";
        "z9" =
            "A leader sends TRUNC to make a learner delete transactions that the leader does not \
             have.",
            "Leader 发送 TRUNC，让 Learner 删除 Leader 没有的事务。";
        "z10" =
            "A server caches the transactions that it receives during synchronization, in case it \
             later becomes leader.",
            "同步期间收到的事务也要加入缓存，以便日后成为 Leader 时用来向 Learner 同步数据。";
        "z11" =
            "Once a learner has started to synchronize, the leader forwards every new proposal to \
             it.",
            "Learner 开始同步之后，Leader 要把每个新提案都转发给它。";
        "z12" = "UPTODATE commits only the transactions that the leader has committed.",
            "UPTODATE 只提交 Leader 已经提交的事务。";
        "z13" = "A leader commits transactions in zxid order.",
            "Leader 按 zxid 顺序提交事务。";
        "z14" =
            "A learner processes PROPOSAL and COMMIT messages in the order in which the leader \
             sent them.",
            "Learner 按 Leader 发送的顺序处理 PROPOSAL 和 COMMIT 消息。";
        "z15" = "Observers never count toward a quorum.",
            "Observer 不计入 Quorum。";
        "z16" =
            "When a server checks whether it has won, it counts only votes from the current round.",
            "服务器判断自己是否当选时，只统计当前选举轮次的选票。";
        "z17" =
            "If a quorum already follows a leader, a server joins them, even if their votes have \
             different rounds or zxids.",
            "只要已有过半服务器跟随同一个 Leader，服务器就跟随该 Leader，\
             即使各选票的轮次或 zxid 不同。";
        "z18" = "A new epoch must be higher than every acceptedEpoch in the leader's quorum.",
            "新的 epoch 必须大于 Quorum 中所有的 acceptedEpoch。";
        "z19" = "When the zxid counter is exhausted, the leader steps down and a new election \
             starts the next epoch.",
            "zxid 计数器用尽时，Leader 退位，由新的选举开启下一个 epoch。";
        "z20" =
            "For a linearizable read, the leader confirms its leadership with a quorum before \
             responding to sync.",
            "要保证线性一致读，Leader 须先向过半服务器确认自己仍是 Leader，再响应 sync。";
        "z21" = "A server rejects a client whose last seen zxid is higher than the server's.",
            "如果客户端见过的最大 zxid 超过服务器自己的 zxid，服务器就拒绝该客户端。";
        "z22" = "A leader steps down when it loses contact with a quorum.",
            "Leader 与多数派失联时必须退位。";
        "z23" = "A leader's history must be at least as recent as that of every server in its \
             quorum.",
            "Leader 的历史不能落后于 Quorum 中的任何服务器。";
        "z24" = "A SNAP message carries the full state up to its zxid.",
            "SNAP 消息必须携带其 zxid 对应的完整状态。";
    }
}
