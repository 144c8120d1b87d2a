//! Metadata for the failure detectors: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Environment, Meta, Metric, MetricUnit, NoticeInfo, Recipients, Service, Transport,
};

use super::presentation::{rules, texts, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "detectors",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 2..=64,
    default_nodes: 6,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (MILLISECOND, 3 * MILLISECOND),
        clients: 0,
        request_interval: 0,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[
        NoticeInfo { id: "alive", label: &texts::ALIVE },
        NoticeInfo { id: "fixed", label: &texts::NOTICE_FIXED },
        NoticeInfo { id: "random", label: &texts::NOTICE_RANDOM },
        NoticeInfo { id: "accrual", label: &texts::NOTICE_ACCRUAL },
        NoticeInfo { id: "monitor", label: &texts::NOTICE_MONITOR },
        NoticeInfo { id: "forgotten", label: &texts::REMOVED },
    ],
    admin_commands: &[],
    roles: &[&view::NO_SUSPECTS, &view::SUSPECTING, &view::FAILURE_DETECTED, &view::ISOLATED],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/detectors.rs")),
    metrics: &[
        Metric { id: "detection", label: &texts::METRIC_DETECTION, unit: MetricUnit::Number },
        Metric { id: "mistakes", label: &texts::METRIC_MISTAKES, unit: MetricUnit::Number },
        Metric { id: "duration", label: &texts::METRIC_DURATION, unit: MetricUnit::Number },
        Metric { id: "accuracy", label: &texts::METRIC_ACCURACY, unit: MetricUnit::Fraction },
    ],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "van Renesse, Minsky, Hayden: A Gossip-Style Failure Detection Service, Middleware 1998",
        "Hayashibara, Défago, Yared, Katayama: The φ Accrual Failure Detector, SRDS 2004",
        "Chen, Toueg, Aguilera: On the Quality of Service of Failure Detectors, IEEE Transactions \
         on Computers 51(5), 2002",
        "Chandra, Toueg: Unreliable Failure Detectors for Reliable Distributed Systems, JACM \
         43(2), 1996",
        "https://github.com/quickwit-oss/chitchat",
    ],
};

/// Indexes into [`Meta::notices`].
pub(super) mod notice {
    use super::super::Detector;

    pub(in super::super) const ALIVE: u8 = 0;
    pub(in super::super) const REMOVED: u8 = 5;

    /// Returns the notice for a suspicion by `detector`.
    pub(in super::super) const fn for_detector(detector: Detector) -> u8 {
        detector as u8 + 1
    }
}

// ---- Injectable bugs

quorate_core::bugs! {
    REUSES_GENERATION = "g10" breaks ["Accuracy"] from "Apache Cassandra, gossip generations":
        "A restarted node reuses its generation and resets its heartbeat counter to 0. Peers treat \
         the node as failed until the counter exceeds its pre-restart value.",
        "节点重启后沿用旧的 generation，心跳计数却从 0 开始。在计数超过重启前的值之前，\
         其他节点一直认为它已失效。";
    REMOVES_IMMEDIATELY = "g15" breaks ["NoReturn"]
        from "van Renesse, Minsky, Hayden 1998, §2, T_cleanup":
        "A node removes a member as soon as it marks the member as failed. If a peer is still \
         gossiping the member's last heartbeat, the node adds the member back.",
        "节点一判定成员失效就将其移除。如果对端仍在传播该成员的最后一次心跳，\
        节点又会把它加回心跳表。";
    LAST_ARRIVAL_WINS = "g16" breaks ["MonotoneHeartbeat"]
        from "van Renesse, Minsky, Hayden 1998, §2, merge":
        "A node keeps the heartbeat counter that arrives last instead of the highest one.",
        "节点保留最后到达的心跳计数，而不是最大的心跳计数。";
    SAMPLES_OUTAGES = "g17" breaks ["DetectionTime"]
        from "Apache Cassandra, ArrivalWindow: MAX_INTERVAL_IN_NANO":
        "The accrual detector records an outage as a heartbeat interval, which inflates its later \
         timeouts.",
        "累积检测器把故障时段也计为心跳间隔，导致之后的超时过长。";
    NO_RANDOMIZATION = "g19" breaks ["SpreadTimeouts"] from "Raft §5.2, randomized timeouts":
        "The random timeout always uses its minimum value, so all observers time out together.",
        "随机超时总是取最小值，所有观察者同时超时。";
    IGNORES_PAUSE = "g20" breaks ["AwakeObserver"]
        from "Apache Cassandra, FailureDetector: local pause":
        "A node does not detect its own pause, so it declares its peers failed as soon as it \
         resumes.",
        "节点不检测自身是否暂停过，恢复运行后立即误判其他节点失效。";
    COUNTS_DUPLICATE_REPORTS = "g34" breaks ["EnoughReports"]
        from "Quorate; cf. Lifeguard, LHA-Suspicion":
        "The quorum detector counts timeout reports instead of distinct senders, so repeated \
         reports from one node can form a quorum.",
        "Quorum 检测器统计超时报告时不按节点去重，同一个节点重复报告就能达到 Quorum。";
    IGNORES_DENIALS = "g35" breaks ["EnoughReports"] from "Quorate; cf. Lifeguard, LHA-Suspicion":
        "The quorum detector suspects a member even if another node has a newer heartbeat from \
         that member and denies the timeout report.",
        "即使其他节点收到过某成员的较新心跳并否认了超时报告，Quorum 检测器仍然怀疑该成员。";
    RESETS_ON_DUPLICATE = "g36" breaks ["Completeness"]
        from "van Renesse, Minsky, Hayden 1998, §2, merge":
        "Receiving the same heartbeat again resets the timeout, so a crashed member appears alive \
         for as long as nodes gossip its last heartbeat.",
        "节点再次收到同一次心跳时也会重置超时。只要宕机成员的最后一次心跳仍在传播，\
        节点就一直认为它存活。";
    SKIPS_FAILED_PEERS = "g37" breaks ["Accuracy"]
        from "Apache Cassandra, Gossiper: unreachable members":
        "Nodes never gossip with members that they consider failed, so the two sides of a \
         partition never reconnect.",
        "节点不向已判定失效的成员发送 Gossip，因此即使网络分区已经消除，两侧的节点也不会恢复通信。";
    INCREMENTS_PEER_COUNTER = "g38" breaks ["OwnHeartbeat"]
        from "van Renesse, Minsky, Hayden 1998, §2":
        "The receiver of a message increments the sender's heartbeat counter, although only the \
         sender may do so.",
        "接收方递增了发送方的心跳计数，而该计数本应只由发送方自己递增。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Pinging random peers prevents false positives.",
    "随机 ping 其他节点就能避免误判。" =>
        "Pinging random peers still produces false positives, because one lost message looks like \
         a crash. To reduce false positives, use adaptive timeouts, ask other nodes to confirm, \
         and let a suspected node refute the suspicion.",
        "单靠随机 ping 反而容易误判，因为丢一条消息就可能被当作节点宕机。要减少误判，\
         需要使用自适应超时、请其他节点确认，并允许被怀疑的节点反驳。";
    "Randomized timeouts make failure detection more accurate.",
    "在一定范围内随机选取超时时间，可以使故障检测更准确。" =>
        "Randomization only keeps nodes from timing out at the same moment, which is why Raft uses \
         it. On average, a random timeout causes at least as many false positives as a fixed one.",
        "随机超时只是让各节点错开超时的时刻，这也是 Raft 采用它的原因。平均而言，\
         它造成的误判并不比固定超时少。";
    "A φ threshold of 8 is right for every system.",
    "φ 阈值取 8，对任何系统都合适。" =>
        "The resulting timeout depends on the implementation. With one heartbeat per second, φ \
         reaches 8 after 1.6 s in the normal model of Hayashibara et al. (the mean plus 5.6σ, for \
         a standard deviation σ of 100 ms), 4.5 s in Akka, 8 s in chitchat and 18.4 s in \
         Cassandra.",
        "同样的阈值在不同实现中对应不同的超时时间。若每秒一次心跳，按 Hayashibara 等人的正态模型，\
         标准差取 100 毫秒时，φ 在 1.6 秒（均值加 5.6 倍标准差）后达到 8；Akka 需要 4.5 秒，\
         chitchat 需要 8 秒，Cassandra 则需要 18.4 秒。";
}
