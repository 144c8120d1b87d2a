//! Metadata for anti-entropy: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{Environment, Meta, Metric, MetricUnit, Recipients, Service, Transport};

use super::presentation::{rules, texts, view};
use crate::store;

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "anti-entropy",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 1..=1024,
    default_nodes: 8,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (0, 0),
        clients: 2,
        request_interval: 2_000 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&store::EMPTY, &view::SPREADING, &store::IDLE],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/anti-entropy.rs")),
    metrics: METRICS,
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987",
        "Demers et al., Xerox PARC CSL-89-1, 1989",
        "Merkle, A digital signature based on a conventional encryption function, CRYPTO 1987",
        "DeCandia et al., Dynamo: Amazon's highly available key-value store, SOSP 2007, §4.7",
        "Kulkarni et al., Logical physical clocks, OPODIS 2014",
    ],
};

const METRICS: &[Metric] = &[
    Metric { id: "lacking", label: &texts::METRIC_MISSING_UPDATE, unit: MetricUnit::Fraction },
    Metric { id: "t_ave", label: &texts::METRIC_T_AVE, unit: MetricUnit::Number },
    Metric { id: "t_last", label: &texts::METRIC_T_LAST, unit: MetricUnit::Number },
    Metric { id: "sent", label: &texts::METRIC_SENT, unit: MetricUnit::Number },
    Metric { id: "lost", label: &texts::DROPPED_COUNT, unit: MetricUnit::Number },
    // This metric must be last because it is omitted when the dissemination method has no
    // prediction formula.
    Metric { id: "expected", label: &texts::METRIC_EXPECTED, unit: MetricUnit::Fraction },
];

quorate_core::bugs! {
    NO_CERTIFICATE = "g1" breaks ["NoResurrection"] from "Demers et al. §2":
        "A node deletes a key without leaving a death certificate. Any node that still has the old \
         value then resurrects the key.",
        "节点删除键时不保留死亡证明，只要还有节点存有旧值，这个键就会复活。";
    NO_RETENTION = "g2" breaks ["NoResurrection"] from "Demers et al. §2.1, dormant certificates":
        "All nodes discard a death certificate when it expires. If a crashed node recovers after \
         that, it resurrects the deleted key.",
        "死亡证明一到期，所有节点都将其清理。如果某个宕机的节点在此之后才恢复，\
         已删除的键就会复活。";
    REACTIVATES_WITH_NEW_TIMESTAMP = "g3" breaks ["NoLostReinstatement"]
        from "Demers et al. §2.2, activation timestamps":
        "A reactivated death certificate gets a new timestamp, so it deletes values written after \
         the original deletion.",
        "重新激活的死亡证明使用新的时间戳，结果把删除之后新写入的值也删掉了。";
    PHYSICAL_CLOCK_ONLY = "g4" breaks ["LaterWriteWins"] from "Kulkarni et al. 2014":
        "Timestamps come from the physical clock alone. On a node with a slow clock, a new write \
         can get a lower timestamp than the value that it should replace.",
        "时间戳直接取自物理时钟。在时钟偏慢的节点上，新写入的时间戳可能比旧值还小，\
         因而无法覆盖旧值。";
    NO_BACKUP = "g5" breaks ["Convergence"]
        from "Demers et al. §1.5, backing up a complex epidemic":
        "Nodes rely on rumors or direct mail alone and never run anti-entropy as a backup.",
        "节点只依赖谣言传播或直接邮寄，不运行反熵兜底。";
    STUCK_COUNTER = "g6" breaks ["Quiescence"] from "Demers et al. §1.4, Counter vs. Coin":
        "Nodes do not count contacts with peers that already have a rumor, so they spread the \
         rumor forever.",
        "即使对端已经收到过该谣言，节点也不递增计数器，导致谣言永远不会停止传播。";
    SHORT_WINDOW = "g7" breaks ["RecentFirst"] from "Demers et al. §1.3, recent update lists":
        "The recent update window is shorter than the propagation time, so most comparisons fall \
         back to a full exchange.",
        "近期更新窗口短于更新的传播时间，多数比对都退化为全量交换。";
    CHECKSUMS_VALUES_ONLY = "g8" breaks ["EqualChecksum"] from "Demers et al. §1.3, checksums":
        "The checksum is the XOR of the values and ignores keys and timestamps. Two replicas that \
         hold the same values under different keys appear identical.",
        "校验和只对值做异或，不含键和时间戳。两个副本只要值相同，即使键不同，也会被误判为一致。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Anti-entropy means that nodes exchange all their data.",
    "反熵就是节点之间交换自己的所有数据。" =>
        "The basic method does, and a checksum avoids that only if the replicas are identical. \
         With recent update lists, peel back or Merkle trees, nodes usually send only the recent \
         or differing items. The choice of push, pull or push-pull mainly affects how quickly the \
         last few nodes receive an update.",
        "最基本的做法确实如此，校验和也只能在副本完全一致时省去全量交换。\
         借助近期更新列表、peel back 或 Merkle 树，节点通常只需传输近期更新或不一致的数据。\
         选择推、拉还是推拉结合，主要影响最后少数节点收到更新的速度。";
    "Anti-entropy is unsuitable for large clusters or changing membership.",
    "节点太多或成员经常变化时，反熵不适用。" =>
        "Updates, including membership changes, spread in about log n cycles. Checksums alone do \
         scale poorly: larger clusters have more mismatches, and each one transfers the whole \
         database. With peel back or Merkle trees, the cost depends on how far the replicas have \
         diverged.",
        "更新大约经过 log n 轮就能传遍集群，成员变更也是如此。只用校验和确实难以扩展：集群越大，\
         校验和越容易不一致，而每次不一致都要传输整个数据库。改用 peel back 或 Merkle 树后，\
         开销取决于副本之间的差异程度。";
    "There are no theoretical bounds on how long the replicas take to converge.",
    "副本的收敛时间在理论上没有上界。" =>
        "The convergence time is random, but its distribution is known. There is no deterministic \
         bound, but there are probabilistic bounds.",
        "收敛时间是随机的，但其分布已知。它没有确定性的上界，但有概率意义上的上界。";
    "Gossip suits any system that needs only eventual consistency.",
    "凡是只要求最终一致的场景都可以使用 Gossip。" =>
        "Gossip has limitations of its own. Deletions need death certificates. If two nodes write \
         a key concurrently, the write with the lower timestamp is lost.",
        "Gossip 也有局限：删除数据需要死亡证明；两个节点并发写入同一个键时，\
         时间戳较小的写入会丢失。";
}
