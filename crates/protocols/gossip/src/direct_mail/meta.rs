//! Metadata for direct mail: defaults and catalog entry.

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
    id: "direct-mail",
    title: phrase!("Direct mail"),
    family: "gossip",
    summary: phrase!(
        "The node that accepts an update sends it to every other node and retransmits it until \
         each node acknowledges it. This is simple and fast, but an update dropped from a full \
         queue is never resent."
    ),
    nodes: 1..=64,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (MILLISECOND, 3 * MILLISECOND),
        clients: 2,
        request_interval: 2_000 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&store::EMPTY, &view::SENDING, &store::IDLE],
    rules: rules::RULES,
    defining_rules: &[rules::MAILS.info(), rules::LEARNS.info()],
    bugs: bugs::BUGS,
    metrics: &[
        Metric {
            id: "lacking",
            label: phrase!("Nodes missing the latest update"),
            unit: MetricUnit::Fraction,
        },
        Metric {
            id: "waiting",
            label: phrase!("Unacknowledged messages"),
            unit: MetricUnit::Number,
        },
        Metric { id: "lost", label: phrase!("Dropped messages"), unit: MetricUnit::Number },
        Metric {
            id: "sent",
            label: phrase!("Messages sent, including retransmissions"),
            unit: MetricUnit::Number,
        },
    ],
    sources: &[
        "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987, §1.2",
        "Demers et al., Xerox PARC CSL-89-1, 1989, §1.2",
        "Kulkarni et al., Logical physical clocks, OPODIS 2014",
    ],
};

impl CatalogEntry for super::DirectMail {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("g26", 3);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
}
