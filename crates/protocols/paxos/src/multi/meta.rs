//! The metadata of Multi-Paxos: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::initial::DiskForm;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, CatalogEntry, CorrectRules, Environment, Heartbeat, Meta, NoticeInfo,
    Recipients, SearchDefault, SearchLimit, Service, Transport, phrase,
};

use super::bugs;
use super::presentation::{rules, view};

/// The index of `add` in [`Meta::admin_commands`]. The only other admin command is `remove`.
pub(crate) const ADD_MEMBER_COMMAND: u8 = 0;

/// The protocol metadata, from which the UI builds its controls, legends and lists.
pub(crate) static META: Meta = Meta {
    id: "multi-paxos",
    title: phrase!("Multi-Paxos"),
    family: "paxos",
    summary: phrase!(
        "A replicated log built on Paxos. The leader runs phase 1 once for all slots. Each command \
         then takes one round trip, and commands can be pipelined."
    ),
    nodes: 1..=9,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::RequestResponse,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 20 * MILLISECOND),
        disk_latency: (MILLISECOND, 4 * MILLISECOND),
        clients: 2,
        request_interval: 600 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::presentation::message_view::KINDS,
    heartbeats: &[Heartbeat { kind: "heartbeat", response: "heartbeat-answer" }],
    timers: super::state::TIMERS,
    notices: &[NoticeInfo { id: "members", label: phrase!("members") }],
    admin_commands: &[
        AdminCommandInfo {
            id: "add",
            label: phrase!("add member"),
            takes_node: true,
            is_unsafe: false,
            form: None,
        },
        AdminCommandInfo {
            id: "remove",
            label: phrase!("remove member"),
            takes_node: true,
            is_unsafe: false,
            form: None,
        },
    ],
    roles: &[
        &view::FOLLOWER,
        &view::CANDIDATE,
        &view::LEADER,
        &view::LEARNER,
        &view::PRE_CANDIDATE,
    ],
    rules: rules::RULES,
    defining_rules: &[
        rules::PREPARES.info(),
        rules::PROMISES.info(),
        rules::LEADS.info(),
        rules::PROPOSES.info(),
        rules::ACCEPTS.info(),
        rules::CHOSEN.info(),
    ],
    bugs: bugs::BUGS,
    metrics: &[],
    sources: &[
        "Lamport, Paxos Made Simple, ACM SIGACT News 32 (4), 2001, section 3",
        "van Renesse and Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys 47 (3), \
         2015",
        "Chandra, Griesemer and Redstone, Paxos Made Live, PODC 2007",
        "Howard, Malkhi and Spiegelman, Flexible Paxos: Quorum Intersection Revisited, OPODIS 2016",
        "Ongaro, Consensus: Bridging Theory and Practice, 2014, sections 4.2.3, 6.4 and 9.6",
    ],
};

impl CatalogEntry for super::MultiPaxos {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("m8", 3);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
    const DISK_FORM: Option<&DiskForm> = Some(&super::state::initial::DISK_FORM);
    const SYSTEMS: &[&str] = &["chubby", "spanner"];
}
