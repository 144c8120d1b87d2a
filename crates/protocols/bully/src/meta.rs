//! The metadata of the bully algorithm: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Environment, Heartbeat, Meta, Metric, MetricUnit, Recipients, Service, Transport,
};

use crate::presentation::{rules, texts, view};

pub(crate) static META: Meta = Meta {
    id: "bully",
    title: &texts::TITLE,
    family: "bully",
    summary: &texts::SUMMARY,
    nodes: 1..=9,
    default_nodes: 5,
    transport: Transport::Stream,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (0, 0),
        clients: 0,
        request_interval: 0,
    },
    parameters: crate::settings::PARAMETERS,
    message_kinds: crate::message::KINDS,
    heartbeats: &[Heartbeat { kind: "check", response: "normal" }],
    timers: crate::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&view::ELECTING, &view::WAITING, &view::FOLLOWING, &view::COORDINATOR],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/bully.rs")),
    metrics: &[
        Metric { id: "messages", label: &texts::METRIC_MESSAGES, unit: MetricUnit::Number },
        Metric { id: "coordinators", label: &texts::METRIC_COORDINATORS, unit: MetricUnit::Number },
    ],
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Garcia-Molina: Elections in a Distributed Computing System, IEEE Transactions on \
         Computers C-31(1), 1982",
        "https://en.wikipedia.org/wiki/Bully_algorithm (the textbook variant)",
    ],
};

// ---- injectable bugs

quorate_core::bugs! {
    SHORT_TIMEOUT = "b1" breaks ["OneCoordinator"] from "Garcia-Molina 1982, timeout":
        "The reply timeout is cut to a tenth of its configured value, so it expires before a reply \
         can arrive. A candidate marks healthy nodes as down and becomes a second coordinator.",
        "应答超时时间缩短为设定值的十分之一，短于一次消息往返的时间。候选者把正常节点误判为宕机，\
         成为第二个协调者。";
    ACCEPTS_ANY_COORDINATOR = "b2" breaks ["OneCoordinator"]
        from "Garcia-Molina 1982, NewCoordinator":
        "A node accepts any Coordinator message, even after a Halt from another candidate. When \
         two elections overlap, nodes end up following different coordinators.",
        "节点即使已收到另一个候选者的 Halt，仍会接受任何 Coordinator 消息。两次选举重叠时，\
         各节点会跟随不同的协调者。";
    NO_ELECTION_ON_START = "b3" breaks ["HighestLeads"] from "Garcia-Molina 1982, recovery":
        "On startup, a node waits for a Coordinator message instead of starting an election. It \
         still replies to Election messages, so nodes with lower IDs wait forever for it to take \
         over.",
        "节点启动时不发起选举，只等待 Coordinator 消息。但它仍会应答 Election，\
         导致编号更小的节点一直等它接任。";
    IGNORES_NOT_NORMAL = "b4" breaks ["HighestLeads"] from "Garcia-Molina 1982, check":
        "The coordinator ignores NotNormal replies. After a network partition heals, each side \
         keeps its own coordinator.",
        "协调者忽略 NotNormal 回复。网络分区恢复后，两个协调者会一直并存。";
    NO_RESULT_TIMEOUT = "b5" breaks ["HighestLeads"] from "Garcia-Molina 1982, timeout":
        "A candidate that receives an Answer waits for the election result without a timeout. If \
         the node that answered crashes before taking over, no coordinator is elected.",
        "候选者收到 Answer 后无限期等待结果。如果应答的节点在接任前宕机，就再也选不出协调者。";
    IGNORES_ANSWERS = "b6" breaks ["AsksHigher"] from "Garcia-Molina 1982, election":
        "A candidate ignores Answer messages and becomes the coordinator when its timeout expires.",
        "候选者忽略 Answer，超时后照样成为协调者。";
    PROBES_NEXT_ONLY = "b7" breaks ["AsksHigher"] from "Confusion with ring algorithms":
        "A candidate sends Election only to the node with the next higher ID. If that node is \
         down, the candidate takes over even though other nodes with higher IDs are alive.",
        "候选者只向编号比自己大 1 的节点发送 Election。该节点一旦宕机，即使还有编号更大的节点存活，\
         候选者也会接任。";
}

// ---- common misconceptions

quorate_core::misconceptions! {
    "The bully algorithm never has two leaders.",
    "Bully 算法不会出现两个 Leader。" =>
        "Only Garcia-Molina's original algorithm (1982) guarantees this, and only if every reply \
         arrives in time. In the textbook variant, the old coordinator stays active until it \
         receives the new one's announcement.",
        "只有 Garcia-Molina 的原始算法（1982）能保证这一点，且要求所有应答都按时到达。\
         在教科书版本中，旧协调者要收到新协调者的通告才会退位。";
    "The nodes vote for the node with the highest ID.",
    "各节点投票选出编号最大的节点。" =>
        "There is no vote and no majority requirement, so an isolated node elects itself. During a \
         network partition, each side has its own coordinator.",
        "该算法没有投票环节，也不要求多数派，被隔离的节点会自行当选。因此发生网络分区时，\
         两侧各有一个协调者。";
    "An election costs n² messages.",
    "一次选举需要 n² 条消息。" =>
        "That is the worst case: n² − n − 1 messages when the node with the lowest ID detects the \
         failure first. If the live node with the highest ID detects it first, n − 1 messages are \
         enough.",
        "这是最坏情况：编号最小的节点先发现故障时，需要 n² − n − 1 条。\
         如果编号最大的存活节点先发现，只需 n − 1 条。";
}
