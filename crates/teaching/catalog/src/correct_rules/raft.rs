//! The rule that each Raft bug violates.

correct_rules! {
    "raft" {
        "r1" =
            "Only entries from the leader's current term are committed by counting replicas. Older \
             entries are committed indirectly.",
            "Leader 只对当前任期的条目按副本数提交，旧任期的条目随之间接提交。";
        "r2" = "A server persists votedFor before it responds to RequestVote.",
            "节点先持久化 votedFor，再响应 RequestVote。";
        "r3" = "A server persists currentTerm before it responds to any message.",
            "节点先持久化 currentTerm，再响应任何消息。";
        "r4" = "A follower persists entries before it acknowledges them.",
            "Follower 先将条目落盘，再确认。";
        "r5" = "A server clears its vote only when it moves to a higher term.",
            "只有进入更高的任期时，节点才清空投票记录。";
        "r6" = "A server votes only for a candidate whose log is at least as up-to-date as its \
             own.",
            "节点只投票给日志至少和自己一样新的 Candidate。";
        "r7" =
            "Voters first compare the terms of the last log entries, and compare log lengths only \
             if the terms are equal.",
            "投票时先比较最后一个条目的任期，任期相同才比较日志长度。";
        "r8" =
            "A follower advances its commit index to the lower of leaderCommit and the index of \
             the request's last entry.",
            "Follower 的提交索引取 leaderCommit 与本次请求末尾条目索引中的较小值。";
        "r9" = "A follower truncates its log only at an entry that conflicts with a new one.",
            "只有已有条目与新条目冲突时，Follower 才从该处截断日志。";
        "r30" =
            "The state machine keeps a session per client and responds to a duplicate request with \
             the cached result.",
            "状态机为每个客户端保存会话，对重复请求直接返回保存的结果。";
        "r36" = "Each server picks its election timeout at random, so that split votes are rare.",
            "每个节点随机选择选举超时，以降低选票被瓜分的概率。";
        "r37" = "A RequestVote resets the election timer only if the vote is granted.",
            "收到 RequestVote 时，只有投出选票才重置选举定时器。";
        "r42" = "A leader never truncates its own log. After a rejection, it lowers the follower's \
                 nextIndex and retries.",
            "Leader 从不截断自己的日志，被拒绝时只减小该 Follower 的 nextIndex 并重试。";
        "r43" = "A follower rejects AppendEntries unless its entry at prevLogIndex has the term \
             prevLogTerm.",
            "prevLogIndex 处条目的任期不等于 prevLogTerm 时，Follower 拒绝 AppendEntries。";
        "r44" = "A PreVote request never changes the receiver's term.",
            "PreVote 请求不会改变接收方的任期。";
        "r45" =
            "A server explicitly rejects a PreVote request for a stale term, so that the sender \
             learns the current term.",
            "节点明确拒绝任期过旧的 PreVote 请求，让发送方得知当前任期。";
        "r46" = "CheckQuorum counts only the servers that have responded since the previous \
             check.",
            "CheckQuorum 只统计上次检查之后有过响应的节点。";
        "r34" = "A leader brings the transfer target's log up to date before it sends TimeoutNow.",
            "Leader 先补齐目标节点的日志，再发送 TimeoutNow。";
        "r47" = "A leader accepts no new requests during a leadership transfer.",
            "领导权转移期间，Leader 不接受新请求。";
        "r10" = "An acknowledgment covers only the entries in the corresponding request.",
            "每次确认只对相应请求中的条目有效。";
        "r12" = "A new leader commits an entry of its own term before it serves reads.",
            "新 Leader 先提交一个本任期的条目，再处理读请求。";
        "r13" =
            "A leader confirms with a majority that it is still the leader before it serves a \
             read.",
            "Leader 先向多数派确认自己仍是 Leader，再响应读请求。";
        "r14" =
            "Only heartbeats sent after a read request arrived can confirm leadership for that \
             read.",
            "处理读请求时，只能用请求到达之后发出的心跳来确认 Leader 身份。";
        "r15" = "A leader shortens its lease to allow for the maximum clock drift.",
            "Leader 按最大时钟漂移缩短租约。";
        "r16" = "A leader gives up its lease when it transfers leadership.",
            "Leader 转移领导权时放弃租约。";
        "r17" = "A new leader commits an entry of its own term before it starts a membership \
             change.",
            "新 Leader 先提交一个本任期的条目，再开始成员变更。";
        "r18" =
            "A membership change that affects more than one voter must go through a joint \
             configuration.",
            "成员变更每次只能增删一个投票成员，否则必须经过联合配置。";
        "r19" = "A joint configuration needs a majority of the old voters and a majority of the \
             new voters.",
            "联合配置要求新旧两组投票成员分别达到多数派。";
        "r20" = "A leader leaves a joint configuration only after that configuration is committed.",
            "联合配置提交之后，Leader 才能切换到新配置。";
        "r21" = "A leader starts a membership change only after the previous one is committed.",
            "上一次成员变更提交之后，Leader 才能开始下一次变更。";
        "r22" = "When a configuration entry is truncated, the server falls back to the previous \
             configuration.",
            "截断日志时若删除了配置条目，节点要回退到上一个配置。";
        "r23" =
            "A leader that is not in the new configuration does not count itself toward that \
             configuration's majority.",
            "不在新配置中的 Leader 不把自己计入新配置的多数派。";
        "r24" =
            "A server votes even if it is not in its own configuration, because it may not have \
             received the latest one yet.",
            "节点投票时不检查自己是否在配置中，因为它可能还没收到最新的配置。";
        "r25" = "A leader appends exactly one entry when it leaves a joint configuration.",
            "退出联合配置时，Leader 只追加一个配置条目。";
        "r26" =
            "A follower discards its log if the log conflicts with the snapshot's last included \
             entry.",
            "如果本地日志与快照的最后一个条目冲突，Follower 就丢弃日志。";
        "r27" = "If a snapshot covers only a prefix of the log, the follower keeps the entries \
             after it.",
            "快照只覆盖日志前缀时，Follower 保留其后的条目。";
        "r28" = "A snapshot includes the client sessions.",
            "快照包含客户端会话。";
        "r29" = "A snapshot replaces only entries that have been committed and applied.",
            "快照只替换已提交且已应用的条目。";
        "r35" =
            "A server that receives TimeoutNow starts an election immediately, without PreVote.",
            "收到 TimeoutNow 的节点跳过 PreVote，立即发起选举。";
        "r38" =
            "A follower persists entries before it acknowledges them, even if they overwrite older \
             entries.",
            "即使新条目覆盖的是已有条目，Follower 也必须先落盘再确认。";
        "r40" = "A leader resends the snapshot if no response arrives.",
            "收不到响应时，Leader 重发快照。";
        "r41" = "A leader keeps lowering nextIndex until the follower's log matches its own.",
            "Leader 持续减小 nextIndex，直到双方日志匹配。";
        "r48" = "A server rejects AppendEntries from any term below its current term.",
            "节点拒绝任期低于当前任期的 AppendEntries。";
        "r49" =
            "A server grants its vote again if the same candidate repeats its request.",
            "已经投票给某个 Candidate 后，节点仍会同意它的重复请求。";
        "r50" =
            "A server that is in contact with a leader rejects PreVote requests, except those from \
             that leader.",
            "Leader 仍存活时，节点拒绝 PreVote 请求，除非请求正是该 Leader 发出的。";
        "r51" = "A snapshot includes the configuration that was in effect at its last entry.",
            "快照要包含其最后一个条目处生效的配置。";
        "r52" =
            "A server that is being removed can still start elections until its removal is \
             committed.",
            "移除操作提交之前，待移除的节点仍可发起选举。";
        "r53" = "A leader sets matchIndex to the last index that the response acknowledges.",
            "Leader 把 matchIndex 设为响应所确认的最后一个索引。";
        "r54" = "A leader checks on every read that its lease has not expired.",
            "Leader 每次处理读请求时都检查租约是否到期。";
    }
}
