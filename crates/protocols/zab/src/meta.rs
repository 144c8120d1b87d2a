//! ZAB metadata: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{Environment, Meta, Recipients, Service, Transport};

use crate::presentation::{rules, texts, view};

pub(crate) static META: Meta = Meta {
    id: "zab",
    title: &texts::TITLE,
    family: "zab",
    summary: &texts::SUMMARY,
    nodes: 1..=9,
    default_nodes: 5,
    transport: Transport::Stream,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (MILLISECOND, 4 * MILLISECOND),
        clients: 2,
        request_interval: 600 * MILLISECOND,
    },
    parameters: crate::settings::PARAMETERS,
    message_kinds: crate::message::KINDS,
    heartbeats: &[],
    timers: crate::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&view::LOOKING, &view::FOLLOWING, &view::OBSERVING, &view::LEADING, &view::PREPARING],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/zab.rs")),
    metrics: &[],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Junqueira, Reed, Serafini: Zab: High-performance broadcast for primary-backup systems, \
         DSN 2011",
        "Medeiros: ZooKeeper's atomic broadcast protocol: theory and practice, 2012",
        "RandomTest, Konar, Junqueira, Reed: ZooKeeper: Wait-free coordination for Internet-scale \
         systems, 2010",
        "https://zookeeper.apache.org/doc/current/zookeeperInternals.html",
    ],
};

// ---- Injectable bugs

quorate_core::bugs! {
    EPOCH_FROM_LOG = "z1" breaks [
        "Leadership2", "PrefixConsistency", "Integrity", "Agreement", "UniqueZxids"
    ] from "ZOOKEEPER-335, ZOOKEEPER-1081":
        "A server uses the epoch of its last transaction instead of a persisted acceptedEpoch.",
        "服务器用最后一个事务的 epoch 代替持久化的 acceptedEpoch。";
    IGNORES_CURRENT_EPOCH = "z2" breaks ["PrimaryIntegrity"] from "ZOOKEEPER-1082":
        "Leader election compares votes by last zxid and ignores currentEpoch.",
        "比较选票时只比较最新的 zxid，忽略 currentEpoch。";
    ACKS_BEFORE_WRITING = "z3" breaks ["CommitQuorum", "PersistBeforeSend"]
        from "ZOOKEEPER-3911, ZOOKEEPER-4646":
        "A learner acknowledges NEWLEADER while the history it received is still only in memory.",
        "Leader 发来的历史还在内存中、尚未落盘，Learner 就确认了 NEWLEADER。";
    EPOCH_BEFORE_HISTORY = "z4" breaks [
        "CommittedLogMonotonicity", "LeaderLogCompleteness", "CommittedLogDurability"
    ] from "ZOOKEEPER-4643":
        "A learner persists the new currentEpoch before the history of that epoch.",
        "Learner 先持久化新的 currentEpoch，再持久化该 epoch 的历史。";
    IGNORES_UNCOMMITTED_LOG = "z5" breaks ["ProcessConsistency"] from "ZOOKEEPER-2845":
        "When a server starts a new election, it ignores logged transactions that are not known to \
         be committed.",
        "服务器重新参加选举时，忽略日志中提交状态未知的事务。";
    ACKS_WHILE_WRITING = "z6" breaks ["CommitQuorum", "PersistBeforeSend"]
        from "ZOOKEEPER-3023, ZOOKEEPER-4785":
        "A learner acknowledges NEWLEADER while it is still writing the history to disk.",
        "Learner 不等事务历史落盘完成，就确认 NEWLEADER。";
    NEW_LEADER_FIRST = "z7" breaks ["CommitQuorum", "PersistBeforeSend"] from "ZOOKEEPER-3104":
        "The leader sends NEWLEADER before the snapshot.",
        "Leader 先发送 NEWLEADER，后发送快照。";
    KEEPS_ABORTED_SNAPSHOT = "z8" breaks ["PersistBeforeSend"] from "ZOOKEEPER-3642":
        "A server's vote carries the zxid of a snapshot that it received but never persisted.",
        "服务器尚未将收到的快照落盘，就在选票中使用该快照的 zxid。";
    DIFF_INSTEAD_OF_TRUNC = "z9" breaks [
        "PrefixConsistency", "TotalOrder", "ProcessConsistency", "CommitQuorum"
    ] from "ZOOKEEPER-1154":
        "The leader sends DIFF instead of TRUNC, so a learner keeps a transaction that the leader \
         never had.",
        "Leader 本应发送 TRUNC，却发送了 DIFF，Learner 因此保留了 Leader 没有的事务。";
    SYNC_SKIPS_COMMITTED_LOG = "z10" breaks [
        "PrefixConsistency", "TotalOrder", "ProcessConsistency"
    ] from "ZOOKEEPER-4925":
        "A server does not cache the transactions that it receives during synchronization. If it \
         later becomes leader, it fails to send them to its learners.",
        "服务器没有缓存同步期间收到的事务，日后成为 Leader，向 Learner 同步数据时就会漏发。";
    PROPOSES_AFTER_ACK = "z11" breaks ["NoGap"] from "Zab.tla, issue 1":
        "A leader sends proposals only to learners that have acknowledged NEWLEADER.",
        "Leader 只把提案发给已确认 NEWLEADER 的 Learner。";
    UP_TO_DATE_USES_LEARNER_ZXID = "z12" breaks ["NoGap"] from "Zab.tla, issue 3":
        "UPTODATE carries the last zxid sent to the learner instead of the last committed zxid.",
        "UPTODATE 携带的是最后发给该 Learner 的 zxid，而不是最后提交的 zxid。";
    COMMITS_OUT_OF_ORDER = "z13" breaks ["NoGap"] over Datagram from "Leader.java, tryToCommit":
        "The leader commits a transaction as soon as a quorum acknowledges it, even if an earlier \
         one is uncommitted.",
        "即使更早的事务尚未提交，Leader 也会在收到过半确认后立即提交当前事务。";
    ACCEPTS_OUT_OF_ORDER = "z14" breaks [
        "PrefixConsistency", "TotalOrder", "LocalPrimaryOrder", "Monotonicity"
    ] over Datagram from "ZooKeeper Internals, Guarantees":
        "A learner processes PROPOSAL and COMMIT messages in arrival order, even if the network \
         reorders them.",
        "即使消息在网络中乱序，Learner 也按到达顺序处理提案和提交消息。";
    COUNTS_OBSERVERS = "z15" breaks [
        "Leadership1", "Leadership2", "PrefixConsistency", "Agreement", "UniqueZxids"
    ] from "QuorumMajorityTest":
        "Votes and acknowledgments from observers count toward a quorum.",
        "Observer 的选票和确认也计入 Quorum。";
    LEADS_IN_ANY_ROUND = "z16" breaks ["LatestRound"] from "ZOOKEEPER-1514":
        "A server becomes leader based on followers' notifications from an old election round.",
        "服务器根据 Follower 在旧选举轮次发出的通知，认定自己当选 Leader。";
    JOINS_EQUAL_VOTES_ONLY = "z17" breaks ["Joining"] from "ZOOKEEPER-1732, ZOOKEEPER-1805":
        "A server follows an existing leader only if all servers in a quorum report the same \
         election round and zxid.",
        "只有过半服务器报告的选举轮次和 zxid 完全相同，服务器才跟随现有的 Leader。";
    REUSES_ACCEPTED_EPOCH = "z18" breaks ["NewEpoch"] from "ZOOKEEPER-1343":
        "A leader proposes an epoch that a server in its quorum has already accepted.",
        "Quorum 中已有服务器接受过某个 epoch，Leader 却再次提出它。";
    COUNTER_OVERFLOWS = "z19" breaks [
        "Integrity", "LocalPrimaryOrder", "UniqueZxids", "NoGap", "PersistBeforeSend"
    ] from "ZOOKEEPER-1277":
        "The zxid counter overflows into the next epoch without an election.",
        "zxid 计数器溢出后直接进位到下一个 epoch，不经过选举。";
    SYNC_WITHOUT_QUORUM = "z20" breaks ["FreshAfterSync"] from "ZOOKEEPER-1675, ZOOKEEPER-2136":
        "A leader responds to a sync request without confirming its leadership with a quorum. \
         ZooKeeper itself behaves this way.",
        "Leader 未向过半服务器确认自己仍是 Leader，就响应 sync 请求。ZooKeeper 本身就是这样实现的。";
    ACCEPTS_NEWER_CLIENT = "z21" breaks ["SingleSystemImage"] from "ZooKeeperServer.java":
        "A server accepts a client that has seen a zxid higher than the server's last applied \
         zxid.",
        "客户端见过的 zxid 大于服务器已应用的最大 zxid，服务器却仍然处理该客户端的请求。";
    LEADS_WITHOUT_QUORUM = "z22" breaks ["Progress", "Joining"] from "Leader.java, lead":
        "A leader does not step down when it loses its quorum.",
        "Leader 失去多数派支持后仍不退位。";
    ACCEPTS_NEWER_LEARNER = "z23" breaks [
        "CommittedLogMonotonicity", "LeaderLogCompleteness", "CommittedLogDurability"
    ] over Datagram from "Leader.java, waitForEpochAck":
        "A leader counts servers with more recent histories toward its quorum, then truncates \
         their logs.",
        "即使某台服务器的历史比自己的新，Leader 也将其计入 Quorum，随后截断其日志。";
    SENDS_EMPTY_STATE = "z24" breaks ["EqualState", "SingleSystemImage"] from "ZOOKEEPER-3114":
        "A SNAP message carries the correct zxid but an empty state.",
        "SNAP 消息中的 zxid 正确，但携带的状态为空。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Unlike in Raft, followers send heartbeats to the leader.",
    "与 Raft 相反，心跳由 Follower 发给 Leader。" =>
        "The leader sends PING and its learners reply. Each side uses a timeout to detect the \
         other's failure.",
        "Leader 发送 PING，Learner 回复；双方都靠超时检测对方的故障。";
    "All ZAB operations are linearizable.",
    "ZAB 的所有操作都满足线性一致性。" =>
        "Only writes are linearizable. A read uses one server's local state and may be stale.",
        "只有写入满足线性一致性。读请求只访问单台服务器的本地状态，可能读到旧数据。";
    "A server's log must match the leader's before the server can vote.",
    "服务器的日志必须先与 Leader 一致，才能参与投票。" =>
        "The servers first elect a leader by comparing their histories. Logs are synchronized \
         afterward.",
        "服务器先通过比较历史选出 Leader，然后才同步日志。";
    "The first candidate with a majority wins.",
    "先获得过半选票的 Candidate 当选。" =>
        "That is how Raft works. In ZAB, a server switches to any better vote that it receives. \
         Even after a quorum agrees, it waits briefly in case a better vote arrives.",
        "这是 Raft 的做法。在 ZAB 中，服务器收到更优的选票就改投，即使票数已经过半，\
         也会再等一小段时间，看是否还有更优的选票。";
    "A new epoch is always the previous epoch plus one.",
    "新的 epoch 总是等于上一个 epoch 加一。" =>
        "A new epoch is higher than every acceptedEpoch in a quorum, so epoch numbers can be \
         skipped.",
        "新的 epoch 要大于 Quorum 中各成员的 acceptedEpoch，因此可能跳号。";
    "There is only one leader at any time.",
    "任何时刻都只有一个 Leader。" =>
        "There is at most one leader per epoch. A deposed leader keeps acting as leader until it \
         detects the loss of its quorum.",
        "每个 epoch 至多有一个 Leader。旧 Leader 在发现自己失去多数派支持之前，仍认为自己是 Leader。";
    "Observers are just followers that do not vote in elections.",
    "Observer 只是不参与选举投票的 Follower。" =>
        "Observers do not acknowledge proposals either. They receive committed transactions \
         through INFORM.",
        "Observer 不仅不投票，也不确认提案，只通过 INFORM 接收已提交的事务。";
}
