//! Metadata for rumor mongering: defaults, injectable bugs and common misconceptions.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Environment, Epidemic, Meta, Metric, MetricUnit, Recipients, Service, Transport,
};

use super::mean_field;
use super::presentation::{rules, texts, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "rumor",
    title: &texts::TITLE,
    family: "gossip",
    summary: &texts::SUMMARY,
    nodes: 1..=10_000,
    default_nodes: 16,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (20 * MILLISECOND, 60 * MILLISECOND),
        disk_latency: (0, 0),
        clients: 1,
        request_interval: 0,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&view::SUSCEPTIBLE, &view::INFECTIVE, &view::REMOVED],
    rules: rules::RULES,
    bugs: BUGS,
    examples: include!(concat!(env!("OUT_DIR"), "/rumor.rs")),
    metrics: METRICS,
    misconceptions: MISCONCEPTIONS,
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987",
        "Demers et al., Xerox PARC CSL-89-1, 1989",
        "Pittel, On spreading a rumor, SIAM Journal on Applied Mathematics 47, 1987",
        "Karp et al., Randomized rumor spreading, FOCS 2000",
    ],
};

/// Configures the epidemic view for large clusters.
pub static EPIDEMIC: Epidemic = Epidemic {
    names: [&texts::NOT_REACHED, &texts::SPREADING, &texts::STOPPED],
    metrics: [0, 1],
    predict: mean_field::predict,
};

const METRICS: &[Metric] = &[
    Metric { id: "residue", label: &texts::METRIC_RESIDUE, unit: MetricUnit::Fraction },
    Metric { id: "infective", label: &texts::METRIC_INFECTIVE, unit: MetricUnit::Fraction },
    Metric { id: "traffic", label: &texts::METRIC_TRAFFIC, unit: MetricUnit::Number },
    Metric { id: "t_ave", label: &texts::METRIC_T_AVE, unit: MetricUnit::Number },
    Metric { id: "t_last", label: &texts::METRIC_T_LAST, unit: MetricUnit::Number },
];

quorate_core::bugs! {
    CONFIRMS_DELIVERY = "g5" breaks ["ConfirmedDelivery"]
        from "Demers et al. §1.4: rumor mongering has an explicit probability of failure":
        "When the originating node stops spreading an update, it reports to the client that every \
         node has received the update. In fact, the node has confirmation from only a few peers.",
        "源节点一停止传播，就告诉客户端更新已送达所有节点，\
         而实际上它只能确认少数几个节点收到了更新。";
    STUCK_COUNTER = "g6" breaks ["Quiescence"] from "Demers et al. §1.4, Counter vs. Coin":
        "Nodes do not count contacts with peers that already have a rumor, so they spread the \
         rumor forever.",
        "对端已有该谣言时，节点不递增计数器，导致谣言永远不会停止传播。";
    FORWARDS_WITHOUT_STORING = "g21" breaks ["KnowsExact"]
        from "Demers et al. §1.4: susceptible, infective, removed":
        "A node forwards a rumor without storing it. When it stops spreading the rumor, it becomes \
         susceptible again.",
        "节点转发谣言却不保存，停止传播后又回到易感状态。";
    COUNTS_CONTACTS = "g22" breaks ["TrafficExact"]
        from "Demers et al. §1.4, criteria for a good epidemic: traffic":
        "A node counts each contact once, however many updates it sends, so it underreports its \
         traffic.",
        "节点统计的是接触次数而不是发出的更新数，导致统计的流量偏低。";
    CHANGES_RUMOR_ID = "g23" breaks ["ResidueFrozen"]
        from "Demers et al. §1.4, criteria for a good epidemic: residue":
        "A node assigns a new ID to a rumor before storing and forwarding it, so other nodes no \
         longer recognize it as the same rumor.",
        "节点在保存和转发前改写了谣言的 ID，其他节点因此把它当成一条新谣言。";
}

// ---- Common misconceptions

quorate_core::misconceptions! {
    "A rumor spreads until all nodes have stored it.",
    "谣言会一直传播，直到所有节点都收到为止。" =>
        "A rumor spreads until every infective node has stopped spreading it. Some nodes may not \
         have received it by then.",
        "所有感染节点都停止传播后，谣言就不再扩散，此时可能仍有节点没有收到它。";
}
