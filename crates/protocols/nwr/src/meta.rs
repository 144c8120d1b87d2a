//! The metadata of quorum replication: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Meta, Metric, MetricUnit, Recipients, SearchDefault,
    SearchLimit, Service, Transport, phrase,
};

use crate::bugs;
use crate::presentation::{rules, view};

pub(crate) static META: Meta = Meta {
    id: "nwr",
    title: phrase!("Quorum replication"),
    family: "nwr",
    summary: phrase!(
        "Dynamo-style leaderless replication. Each key has N replicas. A write waits for W of \
         them, and a read waits for R."
    ),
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
    defining_rules: &[rules::WRITES.info(), rules::ACKNOWLEDGES.info()],
    bugs: bugs::BUGS,
    metrics: &[
        Metric { id: "stale", label: phrase!("Stale reads"), unit: MetricUnit::Fraction },
        Metric { id: "hints", label: phrase!("Pending hints"), unit: MetricUnit::Number },
    ],
    sources: &[
        "DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007",
        "Bailis et al.: Probabilistically Bounded Staleness for Practical Partial Quorums, VLDB \
         2012",
        "https://cassandra.apache.org/doc/latest/operating/read_repair.html",
    ],
};

impl CatalogEntry for crate::Nwr {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("q9", 3);
    const DIAGRAMS: Describe = crate::presentation::diagrams::describe;
    const SYSTEMS: &[&str] = &["dynamo", "cassandra", "scylladb", "riak", "voldemort"];
}
