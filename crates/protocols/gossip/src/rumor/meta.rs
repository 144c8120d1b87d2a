//! Metadata for rumor mongering: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Epidemic, Meta, Metric, MetricUnit, Recipients,
    SearchDefault, SearchLimit, Service, Transport, phrase,
};

use super::bugs;
use super::presentation::mean_field;
use super::presentation::{rules, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "rumor",
    title: phrase!("Rumor mongering"),
    family: "gossip",
    summary: phrase!(
        "A node pushes each new update to random peers and stops when too many of them already \
         have it. This is cheap and fast, but a predictable fraction of nodes, called the residue, \
         may never get the update."
    ),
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
    defining_rules: &[rules::LEARNS.info(), rules::LOSES_INTEREST.info()],
    bugs: bugs::BUGS,
    metrics: METRICS,
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987",
        "Demers et al., Xerox PARC CSL-89-1, 1989",
        "Pittel, On spreading a rumor, SIAM Journal on Applied Mathematics 47, 1987",
        "Karp et al., Randomized rumor spreading, FOCS 2000",
    ],
};

/// Configures the epidemic view for large clusters.
pub static EPIDEMIC: Epidemic = Epidemic {
    names: [phrase!("susceptible"), phrase!("infective"), phrase!("removed" as rumor)],
    metrics: [0, 1],
    predict: mean_field::predict,
};

const METRICS: &[Metric] = &[
    Metric {
        id: "residue",
        label: phrase!("Residue s (fraction not reached)"),
        unit: MetricUnit::Fraction,
    },
    Metric { id: "infective", label: phrase!("Infective fraction"), unit: MetricUnit::Fraction },
    Metric {
        id: "traffic",
        label: phrase!("Traffic m (updates sent per node)"),
        unit: MetricUnit::Number,
    },
    Metric { id: "t_ave", label: phrase!("Average delay (cycles)"), unit: MetricUnit::Number },
    Metric { id: "t_last", label: phrase!("Maximum delay (cycles)"), unit: MetricUnit::Number },
];

impl CatalogEntry for super::RumorMongering {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("g21", 3);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
}
