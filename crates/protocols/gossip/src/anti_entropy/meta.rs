//! Metadata for anti-entropy: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Meta, Metric, MetricUnit, Recipients, SearchDefault,
    SearchLimit, Service, Transport, phrase,
};

use super::bugs;
use super::presentation::{rules, view};
use crate::store;

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "anti-entropy",
    title: phrase!("Anti-entropy"),
    family: "gossip",
    summary: phrase!(
        "Every node holds a full replica and accepts writes independently. Random pairs of nodes \
         periodically reconcile their replicas. Every update eventually reaches every node, so \
         anti-entropy can also serve as a backup for direct mail or rumor mongering."
    ),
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
    defining_rules: &[rules::LEARNS.info()],
    bugs: bugs::BUGS,
    metrics: METRICS,
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987",
        "Demers et al., Xerox PARC CSL-89-1, 1989",
        "Merkle, A digital signature based on a conventional encryption function, CRYPTO 1987",
        "DeCandia et al., Dynamo: Amazon's highly available key-value store, SOSP 2007, §4.7",
        "Kulkarni et al., Logical physical clocks, OPODIS 2014",
    ],
};

const METRICS: &[Metric] = &[
    Metric {
        id: "lacking",
        label: phrase!("Nodes missing the latest update"),
        unit: MetricUnit::Fraction,
    },
    Metric { id: "t_ave", label: phrase!("Average delay (cycles)"), unit: MetricUnit::Number },
    Metric { id: "t_last", label: phrase!("Maximum delay (cycles)"), unit: MetricUnit::Number },
    Metric { id: "sent", label: phrase!("Items sent per node"), unit: MetricUnit::Number },
    Metric { id: "lost", label: phrase!("Dropped messages"), unit: MetricUnit::Number },
    // This metric must be last because it is omitted when the dissemination method has no
    // prediction formula.
    Metric {
        id: "expected",
        label: phrase!("Predicted fraction of nodes not updated"),
        unit: MetricUnit::Fraction,
    },
];

impl CatalogEntry for super::AntiEntropy {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault =
        SearchDefault { requests: 2, ..SearchDefault::new("g4", 2) };
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
}
