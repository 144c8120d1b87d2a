//! The metadata of SWIM: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, CatalogEntry, CorrectRules, Environment, Heartbeat, Meta, Metric, MetricUnit,
    NoticeInfo, Recipients, SearchDefault, SearchLimit, Service, Transport, phrase,
};

use super::bugs;
use super::presentation::{rules, view};

/// The protocol metadata from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "swim",
    title: phrase!("SWIM"),
    family: "gossip",
    summary: phrase!(
        "A membership protocol in which each member probes one peer per period and piggybacks \
         membership updates on the probes. The probe load per member is independent of the cluster \
         size. Only the periodic full state syncs grow with the cluster."
    ),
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
        NoticeInfo { id: "alive", label: phrase!("alive") },
        NoticeInfo { id: "suspect", label: phrase!("suspect") },
        NoticeInfo { id: "dead", label: phrase!("dead") },
        NoticeInfo { id: "left", label: phrase!("left") },
    ],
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
    roles: &[&view::MEMBER, &view::SUSPECTING, &view::ISOLATED, &view::LEFT],
    rules: rules::RULES,
    defining_rules: &[rules::PINGS.info(), rules::IS_ANSWERED.info()],
    bugs: bugs::BUGS,
    metrics: &[
        Metric { id: "failed", label: phrase!("Probe failure rate"), unit: MetricUnit::Fraction },
        Metric {
            id: "false-dead",
            label: phrase!("Running members marked dead"),
            unit: MetricUnit::Number,
        },
    ],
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

impl CatalogEntry for super::Swim {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("g14", 3);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
    const SYSTEMS: &[&str] = &["memberlist", "serf"];
}
