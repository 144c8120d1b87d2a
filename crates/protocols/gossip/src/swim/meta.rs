//! The metadata of SWIM: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, Environment, Heartbeat, Meta, Metric, MetricUnit, NoticeInfo, Recipients,
    Service, Transport,
};

use super::presentation::{rules, texts, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "swim",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 1..=1024,
    default_nodes: 6,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (0, 0),
        clients: 0,
        request_interval: 0,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[Heartbeat { kind: "ping", response: "ack" }],
    timers: super::node::TIMERS,
    notices: &[
        NoticeInfo { id: "alive", label: &texts::ALIVE },
        NoticeInfo { id: "suspect", label: &texts::SUSPECT },
        NoticeInfo { id: "dead", label: &texts::DEAD },
        NoticeInfo { id: "left", label: &texts::LEFT },
    ],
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
    roles: &[&view::MEMBER, &view::SUSPECTING, &view::ISOLATED, &view::LEFT],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/swim.rs")),
    metrics: &[
        Metric {
            id: "failed",
            label: &texts::METRIC_PROBE_FAILURE_RATE,
            unit: MetricUnit::Fraction,
        },
        Metric { id: "false-dead", label: &texts::METRIC_FALSE_DEAD, unit: MetricUnit::Number },
    ],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Das, Gupta, Motivala: SWIM: Scalable Weakly-consistent Infection-style Process Group \
         Membership Protocol, DSN 2002",
        "Dadgar, Phillips, Currey: Lifeguard: Local Health Awareness for More Accurate Failure \
         Detection, DSN Workshops 2018",
        "https://github.com/hashicorp/memberlist",
        "https://github.com/caio/foca",
    ],
};

/// Indexes into [`Meta::admin_commands`].
pub(super) mod admin_command {
    pub(in super::super) const LEAVE: usize = 0;
    pub(in super::super) const JOIN: usize = 1;
}

/// Indexes into [`Meta::notices`].
pub(super) mod notice {
    use super::super::State;

    /// Returns the index of the notice that reports a member state.
    pub(in super::super) const fn for_state(state: State) -> u8 {
        state as u8
    }
}

// ---- Injectable bugs

quorate_core::bugs! {
    ACCEPTS_STALE_SUSPECT = "g11" breaks ["Precedence"] from "SWIM §4.2, order of preference":
        "A Suspect update overrides an Alive entry even if the update has a lower incarnation \
         number. A delayed message can therefore restore a suspicion that was already refuted.",
        "Suspect 消息即使 incarnation 更小，也能覆盖 Alive 状态，\
        因此一条迟到的消息就能让已经反驳过的成员又变为可疑。";
    ACCEPTS_STALE_ALIVE = "g12" breaks ["Precedence"] from "SWIM §4.2, order of preference":
        "An Alive update with the same incarnation number clears a suspicion, even though the \
         member has not refuted it.",
        "被怀疑的成员并未反驳，节点却因为一条 incarnation 相同的 Alive 消息解除了怀疑。";
    DOES_NOT_REFUTE = "g13" breaks ["Accuracy"] from "SWIM §4.2; memberlist, refute":
        "A member does not refute updates that mark it as suspect or dead.",
        "节点得知自己被怀疑或被判定死亡，却不声明自己仍然存活。";
    NO_INDIRECT_PROBES = "g14" breaks ["IndirectProbes"] from "SWIM §3.1, ping-req":
        "A member suspects its probe target without sending any ping-req, so one failed link \
         causes a false suspicion.",
        "成员不发送 ping-req 就怀疑探测目标，因此只要一条链路发生故障，就会造成误判。";
    TRANSMITS_ONCE = "g18" breaks ["Dissemination"] from "SWIM §4.1, λ log n":
        "Each update is piggybacked once instead of λ log n times, so it can die out before \
         reaching every member.",
        "每条成员变更只捎带一次，而不是 λ log n 次，因此可能还没传遍集群就停止传播。";
    IGNORES_PAUSE = "g20" breaks ["AwakeObserver"]
        from "Apache Cassandra, FailureDetector: local pause":
        "A member does not detect that it was paused, so it declares other members dead as soon as \
         it resumes.",
        "成员不检测自己是否暂停过，因此刚恢复运行就判定其他成员死亡。";
    INCREMENTS_PEER_INCARNATION = "g31" breaks ["OwnIncarnation", "Completeness"]
        from "SWIM §4.2, incarnation numbers":
        "A member increments the incarnation number of the member it suspects. Every failed probe \
         then starts a new suspicion, so a crashed member is never declared dead.",
        "成员在怀疑对方时递增对方的 incarnation。于是每次探测失败都会触发新一轮怀疑，\
         宕机的成员永远不会被判定死亡。";
    RESTARTS_SUSPICION = "g32" breaks ["Completeness"] from "SWIM §4.2, suspicion timeout":
        "A member restarts the suspicion timeout on every duplicate Suspect update, so a crashed \
         member is never declared dead.",
        "成员每收到一条重复的 Suspect 消息就重置怀疑定时器，导致宕机的成员永远不会被判定死亡。";
    OMITS_DEAD_MEMBERS = "g33" breaks ["Agreement"] from "memberlist, pushPull":
        "Push-pull messages omit dead members, so members that join later never learn about them.",
        "节点交换成员列表时略去已死亡的成员，导致后加入的节点始终无法获知这些成员。";
    RANDOM_TARGETS = "g47" breaks ["TimeBoundedDetection"]
        from "SWIM §4.3, round-robin probe target selection":
        "A member picks a random probe target in each period instead of using round-robin order, \
         so some members are not probed for a long time.",
        "成员每个周期随机选择探测对象，而不是轮流探测，因此可能很久都选不到某些成员。";
    UNBOUNDED_INDIRECT_PROBES = "g48" breaks ["ConstantLoad"] from "SWIM §3.1, ping-req":
        "A member sends ping-req to all other members instead of only k of them, so the load per \
         member grows with the cluster size.",
        "成员向所有其他成员发送 ping-req，而不是只发给 k 个，单个成员的负载随集群规模增长。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "Pinging random peers prevents false positives.",
    "随机 ping 其他节点就能避免误判。" =>
        "Pinging random peers still produces false positives, because one lost message looks like \
         a crash. Indirect probes, the suspicion timeout and incarnation numbers reduce false \
         positives.",
        "单靠随机 ping 反而容易误判，因为只要丢失一条消息，对方看起来就像宕机了。\
         真正减少误判的是间接探测、怀疑超时和 incarnation 编号。";
    "Gossip provides fast failure detection and load balancing.",
    "Gossip 能提供快速的故障检测和负载均衡。" =>
        "Gossip only disseminates information. Failure detection also needs probes or heartbeats, \
         and gossip does not balance load.",
        "Gossip 只负责传播信息。故障检测还需要探测或心跳，负载均衡则不是 Gossip 的功能。";
    "The larger the cluster, the more probes each node must send.",
    "集群越大，每个节点要发送的探测就越多。" =>
        "Each member sends one ping per period, whether there are 10 members or 10,000, and \
         dissemination time grows logarithmically. Only full state syncs (push-pull in HashiCorp's \
         memberlist) grow with the cluster, so larger clusters run them less often.",
        "无论有十个还是一万个成员，每个成员每周期都只发送一次 ping，变更传遍集群的时间按对数增长。\
        只有全量同步（HashiCorp memberlist 的 push-pull）的开销随集群规模增长，所以集群越大，\
        同步间隔越长。";
    "A gossip cluster stops working without its seed nodes.",
    "种子节点全部失效，Gossip 集群就无法工作。" =>
        "Seeds let new members join and help the two sides of a partition reconnect. Without \
         seeds, no member can join, but the cluster keeps running.",
        "种子节点的作用只是帮助新成员加入，以及让分区两侧重新连通。没有种子节点时，新成员无法加入，\
         但集群照常运行。";
}
