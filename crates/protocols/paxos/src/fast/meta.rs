//! The metadata of Fast Paxos: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::initial::DiskForm;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Meta, Recipients, SearchDefault, SearchLimit, Service,
    Transport, phrase,
};

use super::bugs;
use super::presentation::{rules, view};

/// The protocol metadata, from which the UI builds its controls, legends and lists.
pub static META: Meta = Meta {
    id: "fast-paxos",
    title: phrase!("Fast Paxos"),
    family: "paxos",
    summary: phrase!(
        "Clients send values directly to the acceptors, which saves one message delay. If \
         concurrent proposals collide, a recovery round picks the value."
    ),
    nodes: 1..=9,
    default_nodes: 5,
    transport: Transport::Datagram,
    service: Service::SingleDecision,
    recipients: Recipients::All,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (MILLISECOND, 5 * MILLISECOND),
        clients: 2,
        request_interval: 100 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[
        &view::ACCEPTOR,
        &view::PREPARING,
        &view::FAST_ROUND_OPEN,
        &view::PROPOSING,
        &view::BACKING_OFF,
        &view::LEARNED,
    ],
    rules: rules::RULES,
    defining_rules: &[
        rules::OPENS.info(),
        rules::VOTES_FOR_FIRST.info(),
        rules::CHOSEN_FAST.info(),
    ],
    bugs: bugs::BUGS,
    metrics: &[],
    sources: &[
        "Lamport, Fast Paxos, Distributed Computing 19 (2), 2006; MSR-TR-2005-112",
        "Lamport, FastPaxos.tla, in the appendix of the paper",
        "Howard, Charapko, Mortier, Fast Flexible Paxos, ICDCN 2021",
    ],
};

impl CatalogEntry for super::FastPaxos {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("f7", 2);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
    const DISK_FORM: Option<&DiskForm> = Some(&super::state::initial::DISK_FORM);
}
