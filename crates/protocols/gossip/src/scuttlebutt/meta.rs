//! The metadata of Scuttlebutt: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, Environment, Meta, Metric, MetricUnit, Recipients, Service, Transport,
};

use super::presentation::{rules, texts, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "scuttlebutt",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 1..=128,
    default_nodes: 5,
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
    admin_commands: &[
        AdminCommandInfo {
            id: "leave",
            label: &texts::ADMIN_LEAVE,
            takes_node: false,
            is_unsafe: false,
        },
        AdminCommandInfo {
            id: "join",
            label: &texts::ADMIN_JOIN,
            takes_node: false,
            is_unsafe: false,
        },
    ],
    roles: &[&view::UP_TO_DATE, &view::BEHIND, &view::ISOLATED, &view::LEFT],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/scuttlebutt.rs")),
    metrics: &[
        Metric { id: "stale", label: &texts::METRIC_STALE, unit: MetricUnit::Number },
        Metric { id: "staleness", label: &texts::METRIC_STALENESS, unit: MetricUnit::Number },
        Metric { id: "backlog", label: &texts::METRIC_BACKLOG, unit: MetricUnit::Number },
        Metric { id: "messages", label: &texts::METRIC_MESSAGES, unit: MetricUnit::Number },
    ],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "van Renesse, Dumitriu, Gough, Thomas: Efficient Reconciliation and Flow Control for \
         Anti-Entropy Protocols, LADIS 2008",
        "https://github.com/quickwit-oss/chitchat",
        "https://github.com/apache/cassandra, org.apache.cassandra.gms",
    ],
};

/// Indexes into [`Meta::admin_commands`].
pub(super) mod admin_command {
    pub(in super::super) const LEAVE: usize = 0;
    pub(in super::super) const JOIN: usize = 1;
}

// ---- Injectable bugs

quorate_core::bugs! {
    NEWEST_FIRST = "g9" breaks ["NothingMissing"] from "van Renesse et al. 2008, scuttle ordering":
        "When a delta does not fit in a message, the newest entries are sent first. The receiver \
         advances its version past the omitted entries and never receives them.",
        "一条消息装不下全部增量时，节点先发送最新的条目。接收方的版本号直接跳到最新值，\
        跳过的旧条目就再也收不到了。";
    REUSES_GENERATION = "g10" breaks ["FreshAfterRestart", "NothingMissing"]
        from "Apache Cassandra, EndpointState: generation":
        "A restarted node reuses its generation but resets its version to 0. Peers ignore the \
         node's writes until its version exceeds the pre-restart version.",
        "节点重启后沿用旧的 generation，版本号却从 0 重新开始。在版本号超过重启前的值之前，\
         其他节点会忽略它的所有写入。";
    DROPS_GC_VERSION = "g41" breaks ["NoResurrection"]
        from "https://github.com/quickwit-oss/chitchat/issues/121":
        "Nodes purge tombstones without recording their versions. A node that missed a deletion \
         keeps the key forever and spreads it.",
        "节点回收墓碑时不记录其版本号。错过删除操作的节点会永远保留该键，并把它传播给其他节点。";
    ACCEPTS_GAPS = "g42" breaks ["NothingMissing"]
        from "https://github.com/quickwit-oss/chitchat/pull/130, delta validation":
        "A node applies a delta whose start version is higher than the replica's current version, \
         which leaves a gap in the replica.",
        "增量的起始版本高于本地版本时，节点仍然应用该增量，导致副本缺少中间的条目。";
    STALE_DELTA_RESETS_REPLICA = "g43" breaks ["NeverGoesBack"]
        from "https://github.com/quickwit-oss/chitchat/pull/130, delta validation":
        "Any delta that starts at version 0 replaces the whole replica, even if the delta is \
         stale.",
        "只要增量从版本 0 开始，节点就用它替换整个副本，即使这份增量早已过时。";
    EVICTS_UNRESPONSIVE_PEERS = "g44" breaks ["OnlyOwnerWrites"]
        from "Apache Cassandra, Gossiper.assassinateEndpoint":
        "A node marks an unresponsive participant as having left, and assigns it a generation that \
         the participant never used.",
        "节点把无响应的参与者标记为已退出，并为其指定一个该参与者从未用过的 generation。";
    DUPLICATES_TRANSFER = "g45" breaks ["RatesAreConserved"]
        from "van Renesse et al. 2008, flow control; at-most-once delivery":
        "If a message that transfers write quota is duplicated, the receiver adds the quota again \
         for each duplicate.",
        "节点每收到一条重复的消息，就把其中转让的速率配额再累加一次。";
    SKIPS_DEAD_PEERS = "g46" breaks ["Convergence"]
        from "https://issues.apache.org/jira/browse/CASSANDRA-150":
        "A node gossips only with peers that it considers live, so the two sides never reconnect \
         after a partition heals.",
        "节点只与它认为存活的对端通信，网络分区恢复后两边也无法重新连通。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Gossip is unsuitable for large clusters or changing membership.",
    "节点很多或成员经常变化时，不适合用 Gossip 交换数据。" =>
        "The size of a delta depends on how far the replicas have diverged, and membership changes \
         spread the same way as data. Only the digest grows with the cluster, because it lists \
         every participant.",
        "增量的大小取决于副本之间的差异有多大，成员信息也可以像数据一样传播。\
         随节点数增长的只有摘要，因为摘要要列出每个参与者。";
    "Scuttlebutt compares Merkle trees.",
    "Scuttlebutt 使用 Merkle 树比对数据。" =>
        "Scuttlebutt compares one version number per participant. Merkle trees are used when a key \
         has many writers, as in Dynamo or in Cassandra's repair process.",
        "Scuttlebutt 对每个参与者只比较一个版本号。Merkle 树用于一个键有多个写入者的场景，例如 \
         Dynamo 和 Cassandra 的副本修复。";
    "A gossip cluster stops working without its seed nodes.",
    "种子节点全部失效，Gossip 集群就无法工作。" =>
        "Seeds let new nodes join and help disconnected groups find each other. If all seeds are \
         down, no node can join, but the cluster keeps running.",
        "种子节点的作用只是帮助新节点加入，以及让失去联系的各组节点重新连通。种子节点全部宕机时，\
         新节点无法加入，但集群照常运行。";
}
