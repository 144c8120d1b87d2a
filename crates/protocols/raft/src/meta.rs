//! Protocol metadata: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::initial::DiskForm;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, CatalogEntry, CorrectRules, Environment, Heartbeat, Meta, NoticeInfo,
    Recipients, SearchDefault, SearchLimit, Service, Transport, phrase,
};

use crate::bugs;
use crate::presentation::{rules, view};

/// Indexes into [`Meta::admin_commands`].
pub(crate) mod admin_command {
    pub(crate) const TRANSFER: u8 = 0;
    pub(crate) const ADD: u8 = 1;
    pub(crate) const REMOVE: u8 = 2;
    pub(crate) const LEARNER: u8 = 3;
    pub(crate) const LEAVE: u8 = 4;
    pub(crate) const FORCE_REMOVE: u8 = 5;
}

/// Indexes into [`Meta::notices`].
pub(crate) mod notice {
    pub(crate) const VOTERS: u8 = 0;
}

pub(crate) static META: Meta = Meta {
    id: "raft",
    title: phrase!("Raft"),
    family: "raft",
    summary: phrase!(
        "An elected leader appends each command to its log and replicates the log to the \
         followers. Committed entries survive crashes, and the cluster stays available while a \
         majority is up and connected."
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
    parameters: crate::settings::PARAMETERS,
    message_kinds: crate::presentation::message_view::KINDS,
    heartbeats: &[
        Heartbeat { kind: "heartbeat", response: "appended" },
        Heartbeat { kind: "request-lease", response: "lease" },
    ],
    timers: crate::state::TIMERS,
    notices: &[NoticeInfo { id: "voters", label: phrase!("voters" as raft) }],
    admin_commands: &[
        AdminCommandInfo {
            id: "transfer",
            label: phrase!("transfer leadership to"),
            takes_node: true,
            is_unsafe: false,
            form: None,
        },
        AdminCommandInfo {
            id: "add",
            label: phrase!("add voter"),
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
        AdminCommandInfo {
            id: "learner",
            label: phrase!("add as learner"),
            takes_node: true,
            is_unsafe: false,
            form: None,
        },
        AdminCommandInfo {
            id: "leave",
            label: phrase!("leave joint consensus"),
            takes_node: false,
            is_unsafe: false,
            form: None,
        },
        AdminCommandInfo {
            id: "force-remove",
            label: phrase!("force removal of"),
            takes_node: true,
            is_unsafe: true,
            form: None,
        },
    ],
    roles: &[
        &view::FOLLOWER,
        &view::CANDIDATE,
        &view::LEADER,
        &view::PRE_CANDIDATE,
        &view::LEARNER,
        &view::NON_MEMBER,
    ],
    rules: rules::RULES,
    defining_rules: &[
        rules::STARTS_ELECTION.info(),
        rules::GRANTS_VOTE.info(),
        rules::WINS_ELECTION.info(),
        rules::APPENDS_FOR_CLIENT.info(),
        rules::TAKES_ENTRIES.info(),
        rules::COMMITS.info(),
    ],
    bugs: bugs::BUGS,
    metrics: &[],
    sources: &[
        "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended), 2014",
        "Ongaro: Consensus: Bridging Theory and Practice, thesis, Stanford 2014",
        "https://raft.github.io",
    ],
};

impl CatalogEntry for crate::Raft {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("r10", 2);
    const DIAGRAMS: Describe = crate::presentation::diagrams::describe;
    const DISK_FORM: Option<&DiskForm> = Some(&crate::state::initial::DISK_FORM);
    const SYSTEMS: &[&str] = &["etcd", "consul", "cockroachdb", "tikv"];
}
