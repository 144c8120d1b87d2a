//! The metadata of the bully algorithm: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Heartbeat, Meta, Metric, MetricUnit, Recipients,
    SearchDefault, SearchLimit, Service, Transport, phrase,
};

use crate::bugs;
use crate::presentation::{rules, view};

pub(crate) static META: Meta = Meta {
    id: "bully",
    title: phrase!("Bully algorithm"),
    family: "bully",
    summary: phrase!(
        "Elects the live node with the highest ID. A candidate probes all nodes with higher IDs \
         and takes over if none replies in time. There is no vote, so one late reply can produce \
         two coordinators."
    ),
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
    defining_rules: &[rules::HOLDS_ELECTION.info(), rules::ANSWERS.info(), rules::LEADS.info()],
    bugs: bugs::BUGS,
    metrics: &[
        Metric {
            id: "messages",
            label: phrase!("Messages in the latest election"),
            unit: MetricUnit::Number,
        },
        Metric {
            id: "coordinators",
            label: phrase!("Nodes acting as coordinator"),
            unit: MetricUnit::Number,
        },
    ],
    sources: &[
        "Garcia-Molina: Elections in a Distributed Computing System, IEEE Transactions on \
         Computers C-31(1), 1982",
        "https://en.wikipedia.org/wiki/Bully_algorithm (the textbook variant)",
    ],
};

impl CatalogEntry for crate::Bully {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("b6", 3);
    const DIAGRAMS: Describe = crate::presentation::diagrams::describe;
}
