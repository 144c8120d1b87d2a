//! The event log text and the citation for each protocol rule.

quorate_core::rules! {
    STARTS(node, term) from "Raft Figure 2, Persistent state" =
        "{node} loads its persistent state and starts as a follower in term {term}",
        "{node} 启动并加载持久化状态，成为任期 {term} 的 Follower";
    SEES_HIGHER_TERM(node, term) from "Raft §5.1" =
        "{node} adopts the higher term {term} and clears its vote",
        "{node} 发现更高的任期，把当前任期更新为 {term}，并清空投票记录";
    STEPS_DOWN(node) from "Raft §5.1" =
        "{node} steps down and becomes a follower",
        "{node} 退位，转为 Follower";
    STARTS_ELECTION(node, term, trigger) from "Raft §5.2" =
        "{node} {trigger}, becomes a candidate for term {term} and votes for itself",
        "{node} {trigger}，成为任期 {term} 的 Candidate 并投票给自己";
    GRANTS_VOTE(node, candidate, term) from "Raft §5.2, §5.4.1" =
        "{node} votes for {candidate} in term {term}",
        "{node} 在任期 {term} 投票给 {candidate}";
    REFUSES_OLD_TERM(node, term, current) from "Raft §5.1" =
        "{node} is already in term {current} and rejects a candidate for term {term}",
        "{node} 拒绝任期 {term} 的 Candidate：当前任期已是 {current}";
    REFUSES_SECOND_VOTE(node, candidate, other, term) from "Raft §5.2" =
        "{node} has already voted for {other} in term {term} and rejects {candidate}",
        "{node} 在任期 {term} 已投票给 {other}，拒绝给 {candidate} 投票";
    REFUSES_STALE_LOG(node, candidate) from "Raft §5.4.1" =
        "{node} rejects candidate {candidate}, whose log is less up-to-date than {node}'s",
        "{node} 拒绝 {candidate}：对方的日志不如自己的新";
    WINS_ELECTION(node, term, votes) from "Raft §5.2" marks Election =
        "{node} wins a majority of the votes ({votes}) and becomes the leader of term {term}",
        "{node} 获得 {votes} 票，已经过半，成为任期 {term} 的 Leader";
    YIELDS(node, leader) from "Raft §5.2" =
        "{node} learns that {leader} has won the election and becomes a follower",
        "{node} 得知 {leader} 已在本任期当选，转为 Follower";
    APPENDS_NO_OP(node, index) from "Raft §8" =
        "{node} appends a no-op for its new term at index {index}",
        "{node} 在索引 {index} 处追加本任期的 no-op 条目";
    APPENDS_FOR_CLIENT(node, operation, index) from "Raft §5.3" =
        "{node} appends {operation} at index {index} and starts replicating it",
        "{node} 在索引 {index} 处追加 {operation} 并开始复制";
    REDIRECTS(node) from "Raft §8" =
        "{node} is not the leader and redirects the client",
        "{node} 不是 Leader，重定向客户端请求";
    REFUSES_OLD_LEADER(node, leader, term) from "Raft Figure 2, AppendEntries 1" =
        "{node} rejects a request from {leader}: term {term} is stale",
        "{node} 拒绝 {leader} 的请求：任期 {term} 已过期";
    REFUSES_ENTRIES(node, index, term) from "Raft Figure 2, AppendEntries 2" =
        "{node} rejects AppendEntries: it has no entry with term {term} at index {index}",
        "{node} 拒绝 AppendEntries：索引 {index} 处没有任期为 {term} 的条目";
    CUTS_LOG(node, index) from "Raft Figure 2, AppendEntries 3" marks Rollback =
        "{node} truncates the conflicting entries after index {index}",
        "{node} 截断索引 {index} 之后的冲突条目";
    TAKES_ENTRIES(node, index) from "Raft Figure 2, AppendEntries 4" =
        "{node} appends the new entries up to index {index}",
        "{node} 把新条目追加到日志，末尾索引为 {index}";
    LEARNS_COMMIT(node, index) from "Raft Figure 2, AppendEntries 5" =
        "{node} advances its commit index to {index}",
        "{node} 把提交索引推进到 {index}";
    GOES_BACK(node, peer, index) from "Raft §5.3" =
        "{node} lowers nextIndex for {peer} to {index} and retries",
        "{node} 把 {peer} 的 nextIndex 回退到 {index} 并重试";
    COMMITS(node, index, term) from "Raft §5.3, §5.4.2" marks Commit =
        "{node} commits up to index {index} in term {term}: a majority has stored the entry",
        "{node} 在任期 {term} 把提交索引推进到 {index}：该条目已在多数派节点上落盘";
    WAITS_FOR_OWN_TERM(node, index, term) from "Raft §5.4.2" marks Rollback =
        "{node} does not commit index {index}: a majority has the entry, but it is from a term \
         earlier than {term}",
        "{node} 不提交索引 {index} 处的条目：该条目虽已复制到多数派，但不属于当前任期 {term}";
    LACKS_MAJORITY(node, entry, count, servers) from "Raft §5.3" =
        "{node} cannot commit {entry} yet: the entry is stored on only {count} of {servers} \
         servers",
        "{node} 还不能提交 {entry}：{servers} 个节点中只有 {count} 个已将该条目落盘";
    ANSWERS_AGAIN(node, operation) from "Thesis §6.3" =
        "{node} has already applied {operation} and returns the stored result",
        "{node} 已应用过 {operation}，直接返回保存的结果";
    IGNORES_REPEATED(node, operation) from "Thesis §6.3" =
        "{node} skips a duplicate of {operation} in the log",
        "{node} 跳过日志中重复的 {operation}";
    ASKS_FOR_PRE_VOTES(node, term) from "Thesis §9.6" =
        "{node} times out and requests pre-votes for term {term}",
        "{node} 选举超时，发起任期 {term} 的 PreVote";
    GRANTS_PRE_VOTE(node, candidate, term) from "Thesis §9.6" =
        "{node} grants {candidate} a pre-vote for term {term}",
        "{node} 在任期 {term} 的 PreVote 中支持 {candidate}";
    HEARS_LEADER(node, candidate, leader) from "Thesis §4.2.3, §9.6" =
        "{node} rejects candidate {candidate}: leader {leader} is still active",
        "{node} 拒绝 {candidate}：Leader {leader} 仍然存活";
    LACKS_ANSWERS(node, count, servers) from "Thesis §6.2" =
        "{node} fails CheckQuorum: only {count} of {servers} servers, itself included, responded \
         within an election timeout",
        "{node} 未通过 CheckQuorum：一个选举超时内，{servers} 个节点中只有 {count} \
         个响应（含自己）";
    HANDS_OVER(node, next) from "Thesis §3.10" =
        "{node} is transferring leadership to {next} and accepts no new requests",
        "{node} 正在向 {next} 转移领导权，暂不接受新请求";
    SENDS_TIMEOUT_NOW(node, next) from "Thesis §3.10" =
        "{node} sends TimeoutNow to {next}, whose log is up to date",
        "{next} 的日志已追平，{node} 向它发送 TimeoutNow";
    TAKES_OVER(node, leader, term) from "Thesis §3.10" =
        "{node} receives TimeoutNow from {leader} and starts an election for term {term}",
        "{node} 收到 {leader} 的 TimeoutNow，发起任期 {term} 的选举";
    LEADS_ON(node, next) from "Thesis §3.10" =
        "{node} aborts the leadership transfer: {next} did not take over within an election \
         timeout",
        "{node} 中止领导权转移：{next} 未在选举超时内接任";
    CANNOT_HAND_OVER(node) from "Thesis §3.10" =
        "{node} cannot transfer leadership",
        "{node} 无法转移领导权";
    CANNOT_CHANGE(node) from "Thesis §4.1" =
        "{node} rejects the membership change: it is not the leader",
        "{node} 拒绝成员变更：它不是 Leader";
    IS_SO_ALREADY(node, server) from "Thesis §4.1" =
        "{node} ignores the command: the membership of {server} would not change",
        "{node} 忽略该命令：{server} 的成员身份无需变更";
    KEEPS_VOTER(node, server) from "Thesis §4.1" =
        "{node} rejects the membership change: {server} is the only voter left",
        "{node} 拒绝成员变更：{server} 是最后一个投票成员";
    FORCES_CONFIGURATION(node, server, index, voters) from "Quorate; not part of Raft" =
        "{node} removes {server} without a quorum: it appends configuration {voters} at index \
         {index} in a new term",
        "{node} 不经多数派同意就移除 {server}：进入新任期，在索引 {index} 追加配置 {voters}";
    FORCE_NEEDS_LEADER(node, leader) from "Quorate; not part of Raft" =
        "{node} rejects the forced removal: it is still following leader {leader}",
        "{node} 拒绝强制移除：它仍在跟随 Leader {leader}";
    CANNOT_FORCE(node, server) from "Quorate; not part of Raft" =
        "{node} rejects the forced removal of {server}: {node} must be a voter and can remove only \
         another voter",
        "{node} 拒绝强制移除 {server}：{node} 必须是投票成员，且只能移除其他投票成员";
    IS_NOT_JOINT(node) from "Thesis §4.3" =
        "{node} ignores the command: it is not in a joint configuration",
        "{node} 忽略该命令：当前不是联合配置";
    PLANS_CHANGE(node, voters) from "Thesis §4.1" =
        "{node} accepts the membership change: the voters will be {voters}",
        "{node} 接受成员变更：投票成员将变为 {voters}";
    CATCHES_UP(node, server) from "Thesis §4.2.1" =
        "{node} replicates its log to {server} before making {server} a voter",
        "{node} 先向 {server} 同步日志，再让它成为投票成员";
    HAS_CAUGHT_UP(node, server) from "Thesis §4.2.1" =
        "{node} detects that {server} has caught up and can become a voter",
        "{node} 发现 {server} 已追平日志，可以成为投票成员";
    GIVES_UP_CHANGE(node, server) from "Thesis §4.2.1" =
        "{node} aborts the membership change: {server} failed to catch up",
        "{node} 中止成员变更：{server} 未能追平日志";
    CHANGE_WAITS(node) from "Ongaro, raft-dev, 2015" =
        "{node} defers the membership change until it has committed an entry in its term",
        "{node} 推迟成员变更，先提交一个本任期的条目";
    APPENDS_CONFIGURATION(node, index, voters) from "Thesis §4.1" =
        "{node} appends a configuration at index {index} and now needs a majority of {voters}",
        "{node} 在索引 {index} 处追加配置，此后需要 {voters} 中过半节点同意";
    APPENDS_JOINT(node, index, old, new) from "Thesis §4.3" =
        "{node} appends a joint configuration at index {index} and now needs majorities of both \
         {old} and {new}",
        "{node} 在索引 {index} 处追加联合配置，此后需要 {old} 和 {new} 中各有过半节点同意";
    ADOPTS_CONFIGURATION(node, index) from "Thesis §4.1" =
        "{node} appends the configuration at index {index} and starts using it immediately",
        "索引 {index} 处的配置写入日志后，{node} 立即启用它";
    ROLLS_BACK(node, voters) from "Thesis §4.1" =
        "{node} has truncated a configuration entry and reverts to the voter set {voters}",
        "{node} 截断了配置条目，投票成员回退为 {voters}";
    COMMITS_CONFIGURATION(node, index) from "Thesis §4.1" =
        "{node} has committed the configuration at index {index}",
        "{node} 已提交索引 {index} 处的配置";
    IS_REMOVED(node) from "Thesis §4.2.2" =
        "{node} has committed a configuration in which it is not a voter",
        "{node} 提交了新配置，自己不再是投票成员";
    DOES_NOT_CAMPAIGN(node) from "Thesis §4.2.1" =
        "{node} times out but starts no election: it is not a voter",
        "{node} 选举超时，但它不是投票成员，不发起选举";
    REFUSES_OUTSIDER(node, candidate) from "Quorate; cf. Thesis §4.1, §4.2.3" =
        "{node} rejects {candidate} and keeps its term: {candidate} is not a voter",
        "{node} 拒绝 {candidate} 并保持任期不变：{candidate} 不是投票成员";
    LACKS_MAJORITY_OF(node, entry, count, voters) from "Thesis §4.1, §4.3" =
        "{node} cannot commit {entry} yet: the entry is stored on only {count} of the voters \
         {voters}",
        "{node} 还不能提交 {entry}：{voters} 中只有 {count} 个节点已将该条目落盘";
    TAKES_SNAPSHOT(node, index) from "Raft §7" =
        "{node} takes a snapshot and compacts its log up to index {index}",
        "{node} 生成快照，压缩索引 {index} 及之前的日志";
    SENDS_SNAPSHOT(node, peer, next, index) from "Raft §7" =
        "{node} sends {peer} its snapshot up to index {index}: entry {next} has been compacted",
        "{node} 向 {peer} 发送截至索引 {index} 的快照：条目 {next} 已被压缩";
    TAKES_PART(node, count, parts) from "Raft Figure 13, InstallSnapshot 4" =
        "{node} has received {count} of {parts} snapshot chunks",
        "{node} 已收到 {parts} 个快照分块中的 {count} 个";
    IGNORES_SNAPSHOT(node, index, commit) from "Raft §7" =
        "{node} ignores the snapshot up to index {index}: its commit index is already {commit}",
        "{node} 忽略截至索引 {index} 的快照：提交索引已是 {commit}";
    INSTALLS_PREFIX(node, index) from "Raft Figure 13, InstallSnapshot 6" =
        "{node} installs the snapshot up to index {index} and keeps the rest of its log",
        "{node} 安装截至索引 {index} 的快照，并保留其余日志";
    INSTALLS_SNAPSHOT(node, index) from "Raft Figure 13, InstallSnapshot 7" =
        "{node} discards its whole log and installs the snapshot up to index {index}",
        "{node} 丢弃整份日志，安装截至索引 {index} 的快照";
    READS_LOCALLY(node, operation) from "Thesis §6.4" =
        "{node} serves {operation} from its local state, which may be stale",
        "{node} 直接用本地状态处理 {operation}，结果可能过期";
    CONFIRMS_LEADERSHIP(node, operation) from "Thesis §6.4" =
        "{node} queues {operation} and asks the voters to confirm its leadership",
        "{node} 将 {operation} 放入队列，先向投票成员确认自己仍是 Leader";
    IS_CONFIRMED(node, operation, index) from "Thesis §6.4" =
        "{node} has confirmed its leadership with a majority: the read index for {operation} is \
         {index}",
        "{node} 得到多数派确认：{operation} 的 readIndex 为 {index}";
    ASKS_FOR_READ_INDEX(node, leader, operation) from "Thesis §6.4" =
        "{node} requests a read index for {operation} from {leader}",
        "{node} 向 {leader} 请求 {operation} 的 readIndex";
    READS_AT_INDEX(node, operation, index) from "Thesis §6.4" =
        "{node} serves {operation}: it has applied its log up to the read index {index}",
        "{node} 响应 {operation}：日志已应用到 readIndex {index}";
    READS_BY_LEASE(node, operation) from "Thesis §6.4.1" =
        "{node} serves {operation} immediately: its lease is still valid by its own clock",
        "{node} 立即处理 {operation}：按本地时钟，租约仍然有效";
    AWAITS_LEASE(node) from "Thesis §6.4.1" =
        "{node} neither votes nor starts an election until the lease that it granted expires",
        "{node} 授予的租约尚未到期，因此暂不投票，也不发起选举";
    TRANSFER_IN_PROGRESS(node, next) from "etcd-io/raft, MsgTransferLeader" =
        "{node} ignores the command: the leadership transfer to {next} is already in progress",
        "{node} 忽略该命令：已经在向 {next} 转移领导权";
    CANCELS_TRANSFER(node, next) from "etcd-io/raft, MsgTransferLeader" =
        "{node} cancels the leadership transfer to {next} and remains the leader",
        "{node} 取消向 {next} 转移领导权，继续担任 Leader";
}
