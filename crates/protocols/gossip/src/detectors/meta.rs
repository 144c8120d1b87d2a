//! Metadata for the failure detectors: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Meta, Metric, MetricUnit, NoticeInfo, Recipients,
    SearchDefault, SearchLimit, Service, Transport, phrase,
};

use super::bugs;
use super::presentation::{rules, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "detectors",
    title: phrase!("Failure detectors"),
    family: "gossip",
    summary: phrase!(
        "Nodes gossip heartbeat counters and suspect a member whose counter stops increasing. Four \
         detectors run side by side: a fixed timeout, a random timeout, φ accrual, and a quorum \
         detector that needs other nodes to confirm."
    ),
    nodes: 2..=64,
    default_nodes: 6,
    transport: Transport::Datagram,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (MILLISECOND, 3 * MILLISECOND),
        clients: 0,
        request_interval: 0,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[
        NoticeInfo { id: "alive", label: phrase!("alive") },
        NoticeInfo { id: "fixed", label: phrase!("suspected by the fixed timeout") },
        NoticeInfo { id: "random", label: phrase!("suspected by the random timeout") },
        NoticeInfo { id: "accrual", label: phrase!("suspected by the accrual detector") },
        NoticeInfo { id: "monitor", label: phrase!("suspected by the quorum detector") },
        NoticeInfo { id: "forgotten", label: phrase!("removed") },
    ],
    admin_commands: &[],
    roles: &[&view::NO_SUSPECTS, &view::SUSPECTING, &view::FAILURE_DETECTED, &view::ISOLATED],
    rules: rules::RULES,
    defining_rules: &[rules::HEARS.info()],
    bugs: bugs::BUGS,
    metrics: &[
        Metric { id: "detection", label: phrase!("Detection time (s)"), unit: MetricUnit::Number },
        Metric {
            id: "mistakes",
            label: phrase!("False positives per member per minute"),
            unit: MetricUnit::Number,
        },
        Metric {
            id: "duration",
            label: phrase!("False positive duration (s)"),
            unit: MetricUnit::Number,
        },
        Metric { id: "accuracy", label: phrase!("Query accuracy"), unit: MetricUnit::Fraction },
    ],
    sources: &[
        "van Renesse, Minsky, Hayden: A Gossip-Style Failure Detection Service, Middleware 1998",
        "Hayashibara, Défago, Yared, Katayama: The φ Accrual Failure Detector, SRDS 2004",
        "Chen, Toueg, Aguilera: On the Quality of Service of Failure Detectors, IEEE Transactions \
         on Computers 51(5), 2002",
        "Chandra, Toueg: Unreliable Failure Detectors for Reliable Distributed Systems, JACM \
         43(2), 1996",
        "https://github.com/quickwit-oss/chitchat",
    ],
};

/// Indexes into [`Meta::notices`].
pub(super) mod notice {
    use super::super::Detector;

    pub(in super::super) const ALIVE: u8 = 0;
    pub(in super::super) const REMOVED: u8 = 5;

    /// Returns the notice for a suspicion by `detector`.
    pub(in super::super) const fn for_detector(detector: Detector) -> u8 {
        detector as u8 + 1
    }
}

impl CatalogEntry for super::Heartbeats {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("g16", 3);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
    const SYSTEMS: &[&str] = &["akka"];
}
