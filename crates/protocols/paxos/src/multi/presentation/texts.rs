//! User-visible strings in English and Chinese.

use quorate_core::phrases;

phrases! {
    DISK_NOTATION =
        "The ballot accepted in each slot, with 0 for an empty slot. Append _p5 to set the \
         promised ballot to 5, and _c2 to mark the first two slots as chosen",
        "依次写出各槽位已接受的提案编号，0 表示空洞。追加 _p5 表示已承诺编号 5，\
         追加 _c2 表示前两个槽位已选定";
    TITLE = "Multi-Paxos", "Multi-Paxos";
    SUMMARY =
        "A replicated log built on Paxos. The leader runs phase 1 once for all slots. Each command \
         then takes one round trip, and commands can be pipelined.",
        "基于 Paxos 的复制日志。Leader 对所有槽位只执行一次第一阶段，此后每条命令只需一次往返，\
         且可以流水线处理。";

    // Parameters.
    ELECTION_MIN = "Minimum election timeout", "最小选举超时";
    ELECTION_MAX = "Maximum election timeout", "最大选举超时";
    HEARTBEAT_INTERVAL = "Heartbeat interval", "心跳间隔";
    BATCH = "Batch size", "批大小";
    WINDOW = "Pipeline window α (slots)", "流水线窗口 α（槽位数）";
    PHASE_1_QUORUM = "Phase 1 quorum (0 = auto)", "第一阶段 Quorum（0 为自动）";
    PHASE_2_QUORUM = "Phase 2 quorum (0 = auto)", "第二阶段 Quorum（0 为自动）";
    READS = "Read mode", "读取方式";
    READS_LOG = "through the log", "经过日志";
    READS_LEASE = "lease", "租约读";
    READS_QUORUM = "quorum check", "Quorum 确认";
    LEASE = "Lease duration", "租约时长";
    DRIFT = "Maximum clock drift (%)", "最大时钟漂移（%）";
    SNAPSHOT = "Snapshot interval (slots)", "快照间隔（槽位数）";
    PRE_VOTE_SETTING = "Pre-vote", "PreVote";

    // Messages.
    PREPARE = "Prepare", "Prepare";
    PROMISE = "Promise", "Promise";
    ACCEPT = "Accept", "Accept";
    ACCEPTED = "Accepted", "Accepted";
    NACK = "Nack", "Nack";
    HEARTBEAT = "Heartbeat", "Heartbeat";
    HEARTBEAT_RESPONSE = "Heartbeat OK", "Heartbeat OK";
    LEARN = "Learn", "Learn";
    PRE_VOTE = "PreVote", "PreVote";
    PRE_VOTE_GRANTED = "PreVote granted", "PreVote granted";
    LABEL_PREPARE(ballot) = "Prepare {ballot}", "Prepare {ballot}";
    LABEL_PROMISE(ballot) = "Promise {ballot}", "Promise {ballot}";
    LABEL_PROMISE_WITH_SLOTS(ballot, count) =
        "Promise {ballot} (slots: {count})", "Promise {ballot}（{count} 个槽位）";
    LABEL_ACCEPT(slot, decree) = "Accept #{slot} {decree}", "Accept #{slot} {decree}";
    LABEL_ACCEPT_MANY(first, last) = "Accept #{first}–{last}", "Accept #{first}–{last}";
    LABEL_ACCEPTED(slot) = "Accepted #{slot}", "Accepted #{slot}";
    LABEL_ACCEPTED_MANY(first, last) = "Accepted #{first}–{last}", "Accepted #{first}–{last}";
    LABEL_NACK(ballot) = "Nack {ballot}", "Nack {ballot}";
    LABEL_HEARTBEAT(ballot) = "Heartbeat {ballot}", "Heartbeat {ballot}";
    LABEL_HEARTBEAT_OK = "Heartbeat OK", "Heartbeat OK";
    LABEL_MISSING(slot) = "Heartbeat OK, need #{slot}", "Heartbeat OK，缺 #{slot}";
    LABEL_LEARN(slot) = "Learn #{slot}", "Learn #{slot}";
    LABEL_SNAPSHOT(slot) = "Learn snapshot #{slot}", "Learn 快照 #{slot}";
    LABEL_PRE_VOTE = "PreVote", "PreVote";
    LABEL_PRE_VOTE_GRANTED = "PreVote granted", "PreVote granted";
    FIELD_FIRST = "first slot", "起始槽位";
    FIELD_LAST = "last slot", "末尾槽位";
    FIELD_CHOSEN = "chosen up to", "连续选定的最大槽位";
    FIELD_DECREES = "proposals", "提案";
    FIELD_ACCEPTED = "accepted (pvalues)", "已接受的提案（pvalues）";
    FIELD_SNAPSHOT = "snapshot up to", "快照至";
    FIELD_ROUND = "heartbeat number", "心跳编号";
    FIELD_LEASE = "lease", "租约";
    FIELD_MISSING = "first missing slot", "第一个缺失的槽位";
    FIELD_CLOCK = "clock reading", "时钟读数";

    // Timers, roles, notices and admin commands.
    TIMER_ELECTION = "election timeout", "选举超时";
    TIMER_HEARTBEAT = "heartbeat", "心跳";
    FOLLOWER = "follower", "Follower";
    CANDIDATE = "candidate", "Candidate";
    PRE_CANDIDATE = "pre-candidate", "PreCandidate";
    LEADER = "leader", "Leader";
    LEARNER = "learner", "Learner";
    MEMBERS_CHANGED = "members", "成员";
    ADD_MEMBER = "add member", "添加成员";
    REMOVE_MEMBER = "remove member", "移除成员";

    // Node view.
    STATUS_BALLOT(ballot) = "ballot {ballot}", "编号 {ballot}";
    NO_OP = "no-op", "no-op";
    MEMBERSHIP = "membership change", "成员变更";
    MEMBER_ADDED(node) = "+{node}", "+{node}";
    MEMBER_REMOVED(node) = "−{node}", "−{node}";
    LOG = "Log", "日志";
    SLOT = "slot", "槽位";
    BALLOT = "ballot", "提案编号";
    DECREE = "command", "命令";
    CELL_CHOSEN = "chosen", "已选定";
    CELL_ACCEPTED = "accepted", "已接受";
    CELL_MEMBERSHIP = "± membership change", "± 成员变更";
    KNOWN_CHOSEN = "chosen, blocked by an earlier gap", "已选定，被前面的空洞阻塞";
    PROMISED = "promised (ballot_num)", "已承诺编号（ballot_num）";
    EXECUTED = "executed up to", "已执行至";
    SNAPSHOT_UP_TO = "snapshot up to", "快照至";
    KNOWN_LEADER = "leader", "Leader";
    QUORUM_SIZES = "quorum sizes", "Quorum 大小";
    QUORUMS_SAFE(promises, accepts, members) =
        "phase 1: {promises}, phase 2: {accepts}, members: {members}",
        "第一阶段 {promises}，第二阶段 {accepts}，共 {members} 个成员";
    QUORUMS_UNSAFE(promises, accepts, members) =
        "phase 1: {promises}, phase 2: {accepts}, members: {members} (unsafe: quorums may not \
         intersect)",
        "第一阶段 {promises}，第二阶段 {accepts}，共 {members} 个成员（不安全：Quorum 可能不相交）";
    FAST_CLOCKS = "fast clock, lease ignored", "时钟过快（租约无效）";
    PROGRESS_PRE_VOTES = "pre-votes", "PreVote 票数";
    PROGRESS_PROMISES(ballot) = "promises for ballot {ballot}", "编号 {ballot} 的承诺";
    PROGRESS_VOTES(slot) = "votes for slot {slot}", "槽位 {slot} 的得票";
    FOLLOWS(node) = "follows {node}", "跟随 {node}";
    HAS_PROMISED(node) = "has promised {node}", "已向 {node} 承诺";
    IN_FLIGHT = "In-flight slots", "进行中的槽位";
    ACCEPTED_BY = "accepted by", "接受者";
    NON_MEMBERS = "non-members", "非成员";
    STORE = "Key-value state", "键值状态";
    COLUMN_VALUE = "value", "值";

    // Requirements and warnings for the settings.
    REQUIRES_ORDERED_TIMEOUTS =
        "a minimum election timeout that does not exceed the maximum",
        "最小选举超时不大于最大选举超时";
    LEADER_MAY_BLOCK_ELECTIONS =
        "With lease reads or pre-vote, a partial partition can stall the cluster: a leader that \
         has lost its quorum does not step down, and the servers still connected to it reject \
         all other candidates.",
        "启用租约读或 PreVote 后，不完全的网络分区可能使集群停滞：Leader 即使凑不齐 Quorum \
         也不会主动退位，而仍与它连通的服务器会拒绝其他所有 Candidate。";
    QUORUMS_MUST_INTERSECT =
        "phase 1 and phase 2 quorums that always intersect",
        "第一阶段与第二阶段的 Quorum 必定相交";

    // Property violations.
    EXECUTED_DIFFERENT_COMMAND(node, slot) =
        "{node} and another server executed different commands in slot {slot}",
        "{node} 在槽位 {slot} 执行的命令与其他服务器不同";
    EXECUTED_UNCHOSEN_SLOT(node, slot) =
        "{node} executed past slot {slot}, which is not chosen yet",
        "槽位 {slot} 尚未选定，{node} 却执行了后面的槽位";
    WRONG_STATE(node, slot) =
        "the state of {node} differs from the result of applying slots 1 to {slot}",
        "{node} 的状态与依次执行槽位 1 至 {slot} 的结果不符";
    EXECUTED_SLOT_DECREASED(node, before, after) =
        "the last executed slot of {node} decreased from {before} to {after}",
        "{node} 最后执行的槽位从 {before} 回退到 {after}";
    BEYOND_WINDOW(node, slot) =
        "{node} proposed a command in slot {slot} before that slot's membership was determined",
        "槽位 {slot} 的成员配置尚未确定，{node} 就在该槽位发起了提议";
    PROMISED_BALLOT_DECREASED(node, before, after) =
        "the promised ballot of {node} decreased from {before} to {after}",
        "{node} 已承诺的编号从 {before} 回退到 {after}";
    ACCEPTED_BELOW_PROMISE(node, slot, ballot, promised) =
        "{node} accepted a proposal with ballot {ballot} in slot {slot} after promising ballot \
         {promised}",
        "{node} 已对编号 {promised} 作出承诺，却在槽位 {slot} 接受了编号为 {ballot} 的提案";
    ACCEPTED_PROPOSAL_LOST(node, slot) =
        "the proposal that {node} accepted in slot {slot} is not on its disk",
        "{node} 在槽位 {slot} 接受了提案，但磁盘上没有该提案";
    CONFLICTING_ACCEPTS(slot, ballot) =
        "two different commands with ballot {ballot} were accepted in slot {slot}",
        "槽位 {slot} 有两个已接受的提案，编号都是 {ballot}，命令却不同";
    CHOSEN_VALUE_OVERRIDDEN(slot, ballot) =
        "a command other than the chosen one was accepted in slot {slot} with ballot {ballot}",
        "槽位 {slot} 已选定，却有节点接受了另一条命令（提案编号 {ballot}）";
    PROPOSED_TWICE(node, slot, ballot) =
        "{node} proposed two different commands in slot {slot} with ballot {ballot}",
        "{node} 在槽位 {slot} 以同一编号 {ballot} 提议了两条不同的命令";
    QUORUMS_DISJOINT(promises, accepts, members) =
        "with {members} members, quorums of {promises} (phase 1) and {accepts} (phase 2) may not \
         intersect",
        "共 {members} 个成员时，第一阶段的 Quorum（{promises}）与第二阶段的 \
         Quorum（{accepts}）可能不相交";
    SLOT_DISCARDED_EARLY(node, slot) =
        "{node} discarded slot {slot} without a snapshot of it, although some server has not \
         executed that slot yet",
        "{node} 丢弃了槽位 {slot}，但快照不包含该槽位，且仍有服务器未执行它";
    NON_MEMBER_LEADER(node, slot) =
        "{node} became leader although it is not a member as of slot {slot}",
        "{node} 不在槽位 {slot} 的成员配置中，却成为了 Leader";
    STALE_READ(node, executed, observed) =
        "{node} served a stale read from its state as of slot {executed}: a client had already \
         seen the result of slot {observed}",
        "{node} 返回了截至槽位 {executed} 的旧状态，而此前已有客户端读到槽位 {observed} 的结果";
}
