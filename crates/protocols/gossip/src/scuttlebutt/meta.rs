//! The metadata of Scuttlebutt: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, CatalogEntry, CorrectRules, Environment, Meta, Metric, MetricUnit,
    Recipients, SearchDefault, SearchLimit, Service, Transport, phrase,
};

use super::bugs;
use super::presentation::{rules, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "scuttlebutt",
    title: phrase!("Scuttlebutt"),
    family: "gossip",
    summary: phrase!(
        "Each participant writes only its own keys and numbers its writes, so two nodes can find \
         their differences by comparing one version number per participant. New nodes join through \
         a seed, and restarted nodes begin a new generation."
    ),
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
            label: phrase!("Leave"),
            takes_node: false,
            is_unsafe: false,
            form: None,
        },
        AdminCommandInfo {
            id: "join",
            label: phrase!("Rejoin"),
            takes_node: false,
            is_unsafe: false,
            form: None,
        },
    ],
    roles: &[&view::UP_TO_DATE, &view::BEHIND, &view::ISOLATED, &view::LEFT],
    rules: rules::RULES,
    defining_rules: &[rules::FINDS.info(), rules::LEARNS.info()],
    bugs: bugs::BUGS,
    metrics: &[
        Metric { id: "stale", label: phrase!("Stale keys"), unit: MetricUnit::Number },
        Metric {
            id: "staleness",
            label: phrase!("Maximum staleness (s)"),
            unit: MetricUnit::Number,
        },
        Metric { id: "backlog", label: phrase!("Queued writes"), unit: MetricUnit::Number },
        Metric {
            id: "messages",
            label: phrase!("Messages" as scuttlebutt),
            unit: MetricUnit::Number,
        },
    ],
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

impl CatalogEntry for super::Scuttlebutt {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault =
        SearchDefault { requests: 2, ..SearchDefault::new("g10", 2) };
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
}
