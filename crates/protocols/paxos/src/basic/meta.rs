//! The metadata of single-decree Paxos: defaults and catalog entry.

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
    id: "basic-paxos",
    title: phrase!("Basic Paxos"),
    family: "paxos",
    summary: phrase!(
        "Consensus on a single value. A proposer first gets a majority of acceptors to promise a \
         proposal number, then asks them to accept a value."
    ),
    nodes: 1..=9,
    default_nodes: 3,
    transport: Transport::Datagram,
    service: Service::SingleDecision,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 30 * MILLISECOND),
        disk_latency: (MILLISECOND, 5 * MILLISECOND),
        clients: 2,
        request_interval: 300 * MILLISECOND,
    },
    parameters: super::settings::PARAMETERS,
    message_kinds: super::message::KINDS,
    heartbeats: &[],
    timers: super::node::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[
        &view::IDLE,
        &view::PREPARING,
        &view::PROPOSING,
        &view::BACKING_OFF,
        &view::LEARNED,
        &view::ACCEPTOR,
        &view::PROPOSER,
        &view::LEARNER,
        &view::DOWN,
    ],
    rules: rules::RULES,
    defining_rules: &[
        rules::PREPARES.info(),
        rules::PROMISES.info(),
        rules::ACCEPTS.info(),
        rules::CHOSEN.info(),
    ],
    bugs: bugs::BUGS,
    metrics: &[],
    sources: &[
        "Lamport, Paxos Made Simple, ACM SIGACT News 32 (4), 2001",
        "Lamport, The Part-Time Parliament, ACM TOCS 16 (2), 1998",
        "Lamport, Consensus.tla, Voting.tla and Paxos.tla, in the TLA+ examples",
        "Fischer, Lynch and Paterson, Impossibility of distributed consensus with one faulty \
         process, JACM 32 (2), 1985",
    ],
};

impl CatalogEntry for super::BasicPaxos {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("p4", 3);
    const DIAGRAMS: Describe = super::presentation::diagrams::describe;
    const DISK_FORM: Option<&DiskForm> = Some(&super::state::initial::DISK_FORM);
}
