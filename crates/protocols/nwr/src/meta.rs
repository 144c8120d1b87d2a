//! The metadata of quorum replication: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{Environment, Meta, Metric, MetricUnit, Recipients, Service, Transport};

use crate::presentation::{rules, texts, view};

pub(crate) static META: Meta = Meta {
    id: "nwr",
    title: &texts::TITLE,
    family: "nwr",
    summary: &texts::SUMMARY,
    nodes: 3..=10,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (MILLISECOND, 2 * MILLISECOND),
        clients: 2,
        request_interval: 300 * MILLISECOND,
    },
    parameters: crate::settings::PARAMETERS,
    message_kinds: crate::message::KINDS,
    heartbeats: &[],
    timers: crate::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&view::NODE, &view::COORDINATOR, &view::FALLBACK],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/nwr.rs")),
    metrics: &[
        Metric { id: "stale", label: &texts::METRIC_STALE_READS, unit: MetricUnit::Fraction },
        Metric { id: "hints", label: &texts::METRIC_PENDING_HINTS, unit: MetricUnit::Number },
    ],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007",
        "Bailis et al.: Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB \
         2012",
        "https://cassandra.apache.org/doc/latest/operating/read_repair.html",
    ],
};

quorate_core::bugs! {
    COUNTS_HINTS = "q1" breaks ["AckDurability", "StrictFreshness"] from "Dynamo §4.6":
        "Hints count toward W even though the quorum is strict. A read from R replicas can then \
         miss an acknowledged write despite W + R > N.",
        "使用严格 Quorum 时，协调者却把 Hint 计入 W。即使 W + R > N，读取 R \
         个副本仍可能漏掉已确认的写入。";
    RESPONDS_BEFORE_REPAIR = "q2" breaks ["AckDurability", "MonotonicQuorumReads"]
        from "Cassandra, read repair; scylladb#29387":
        "With blocking read repair, the coordinator responds without waiting for the repair. If \
         the repair message is lost, the next read returns the older value.",
        "使用阻塞式读修复时，协调者不等修复完成就响应。一旦修复消息丢失，下一次读取就会返回旧值。";
    IGNORES_VERSION_VECTORS = "q3" breaks ["AckDurability", "NoLostAck", "StrictFreshness"]
        from "Dynamo §4.4":
        "Nodes ignore version vectors and keep the version with the latest timestamp. A write \
         coordinated by a node with a slow clock is acknowledged and then lost.",
        "节点忽略版本向量，只保留时间戳最大的版本。如果协调者的时钟偏慢，\
         写入就会在得到确认后丢失。";
    WRITES_TO_HALF = "q4" breaks ["AckDurability", "WriteOverlap"] from "Quorum intersection":
        "A write waits for at most N/2 replicas, rounded down. Two coordinators can then assign \
         the same version number, so one update is lost.",
        "写入最多只等待 N/2（向下取整）个副本的确认。两个协调者可能分配相同的版本号，\
         导致一次更新丢失。";
    RELIES_ON_HINTS = "q5" breaks ["Convergence"] from "Cassandra, hints":
        "Anti-entropy never runs. If a replica stays down until the hints for it expire, it never \
         catches up.",
        "节点从不执行反熵同步。副本如果在 Hint 过期后才恢复，就会一直保留旧数据。";
    PURGES_UNREPAIRED = "q6" breaks ["NoLostAck", "StrictFreshness"]
        from "Cassandra, gc_grace_seconds":
        "A tombstone is purged after its grace period even if a replica never received it. That \
         replica resurrects the deleted value.",
        "宽限期一过，即使还有副本没收到墓碑，节点也会将墓碑清除。\
         没收到墓碑的副本会让已删除的值复活。";
    REPAIRS_ONE_KEY = "q7" breaks ["WriteAtomicity"] from "CASSANDRA-14635; scylladb#3696":
        "Read repair copies only the key that was read, not the other keys written in the same \
         batch. Later reads see only part of the batch.",
        "读修复只复制本次读取的键，不复制同一批写入的其他键。之后的读取只能看到这批写入的一部分。";
    KEEPS_SUPERSEDED_VERSIONS = "q8" breaks ["ConcurrentSiblings"] from "Dynamo §4.4":
        "Superseded versions are kept as siblings. They accumulate, and reads return overwritten \
         values.",
        "节点把已被取代的版本也当作并发版本保留。版本越积越多，客户端会读到早已覆盖掉的旧值。";
    ACKNOWLEDGES_EARLY = "q9" breaks ["AckDurability", "NoLostAck", "StrictFreshness"]
        from "Dynamo §6.1":
        "A node acknowledges a write before it is durable. A power failure then loses the write.",
        "节点在写入落盘之前就回复确认，断电后写入丢失。";
    SKIPS_HANDOFF_AFTER_RESTART = "q10" breaks ["HintsDrained"] from "Dynamo §4.6":
        "A node does not resume hinted handoff after a restart, so the hints that it stores never \
         reach their replicas.",
        "节点重启后不再继续 Hinted Handoff，目标副本一直收不到这些写入。";
    CONTACTS_ONLY_QUORUM = "q11" breaks ["Progress"] from "Dynamo §4.5":
        "A coordinator contacts only W or R replicas instead of all N. If one of them is down, \
         requests never complete.",
        "协调者只向 W 个或 R 个副本发送请求，而不是全部 N 个。只要其中一个副本宕机，\
         请求就无法完成。";
}

quorate_core::misconceptions! {
    "W + R > N gives strong consistency: a read always returns the latest value.",
    "W + R > N 就是强一致：读取总能返回最新的值。" =>
        "This only guarantees that every read quorum overlaps the quorum of every acknowledged \
         write, given a fixed replica set. A read can return the value of an incomplete write, and \
         the next read can miss it. Sloppy quorums need not overlap, and ordering by timestamp can \
         discard the later write.",
        "这个条件只保证：副本集合固定时，读 Quorum 中必有副本保存了已确认的写入。\
         未完成的写入可能这次读得到，下次又读不到；Sloppy Quorum 未必相交；\
         按时间戳排序还可能丢掉较晚的写入。";
    "A write is sent to only W replicas, and a read to only R replicas.",
    "写入只发给 W 个副本，读取只发给 R 个。" =>
        "W and R are the numbers of replies that the coordinator waits for. A write is sent to all \
         N replicas. In Dynamo and in this implementation, a read is also sent to all N, while \
         Cassandra normally contacts only R.",
        "W 和 R 是协调者等待的回复数。写请求会发给全部 N 个副本。在 Dynamo 和本实现中，\
         读请求也是如此；Cassandra 则通常只读取 R 个副本。";
    "With W + R ≤ N, reads return stale data, and replicas eventually converge on their own.",
    "W + R ≤ N 时会读到旧数据，但各副本最终会自动趋于一致。" =>
        "As long as only W replicas have the write, a read is stale with probability C(N − W, R) \
         / C(N, R). The probability falls as the write spreads. A replica that missed the write \
         needs hinted handoff, read repair or anti-entropy to catch up.",
        "当写入只到达 W 个副本时，读到旧数据的概率是 C(N − W, R) / C(N, R)；随着写入继续传播，\
         该概率逐渐降低。漏掉写入的副本要靠 Hinted Handoff、读修复或反熵才能追上。";
    "A write that does not reach W replicas has no effect.",
    "写入的副本不足 W 个，这次写入就不会生效。" =>
        "A failed write is not rolled back. Reads may return its value, and replica repair spreads \
         it to all replicas.",
        "失败的写入不会回滚。客户端仍可能读到写入的值，副本修复还会把它传播到所有副本。";
}
