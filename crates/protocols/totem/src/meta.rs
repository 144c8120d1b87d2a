//! Totem metadata: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    AdminCommandInfo, CatalogEntry, CorrectRules, Environment, Meta, NoticeInfo, Recipients,
    SearchDefault, SearchLimit, Service, Transport, phrase,
};

use crate::bugs;
use crate::presentation::{rules, view};

/// Indices into [`Meta::notices`].
pub(crate) mod notice {
    /// A transitional configuration: the members of the new ring that come from the same old ring.
    pub(crate) const TRANSITIONAL: u8 = 0;
    /// A regular configuration: all members of the new ring.
    pub(crate) const REGULAR: u8 = 1;
}

/// Indices into [`Meta::admin_commands`].
pub(crate) mod admin_command {
    /// Leave the ring.
    pub(crate) const LEAVE: usize = 0;
    /// Rejoin the cluster.
    pub(crate) const JOIN: usize = 1;
}

pub(crate) static META: Meta = Meta {
    id: "totem",
    title: phrase!("Totem"),
    family: "totem",
    summary: phrase!(
        "Total order broadcast over a token ring. Only the token holder sends, and the token \
         assigns sequence numbers. During a network partition, each side continues as its own ring."
    ),
    nodes: 1..=32,
    default_nodes: 5,
    transport: Transport::Broadcast,
    service: Service::FireAndForget,
    recipients: Recipients::One,
    environment: Environment {
        delay: (10 * MILLISECOND, 10 * MILLISECOND),
        disk_latency: (MILLISECOND, 2 * MILLISECOND),
        clients: 2,
        request_interval: 400 * MILLISECOND,
    },
    parameters: crate::settings::PARAMETERS,
    message_kinds: crate::presentation::message_view::KINDS,
    heartbeats: &[],
    timers: crate::state::TIMERS,
    notices: &[
        NoticeInfo { id: "transitional", label: phrase!("transitional configuration") },
        NoticeInfo { id: "regular", label: phrase!("regular configuration") },
    ],
    admin_commands: &[
        AdminCommandInfo {
            id: "leave",
            label: phrase!("Leave the ring"),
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
    roles: &[&view::OPERATIONAL, &view::GATHER, &view::COMMIT, &view::RECOVERY, &view::LEFT],
    rules: rules::RULES,
    defining_rules: &[
        rules::PROPOSES_RING.info(),
        rules::INSTALLS.info(),
        rules::SENDS.info(),
        rules::DELIVERS_SAFE.info(),
    ],
    bugs: bugs::BUGS,
    metrics: &[],
    sources: &[
        "Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: The Totem Single-Ring Ordering and \
         Membership Protocol, ACM Transactions on Computer Systems 13(4), 1995",
        "Moser, Amir, Melliar-Smith, Agarwal: Extended Virtual Synchrony, ICDCS 1994",
        "Agarwal: Totem: A Reliable Ordered Delivery Protocol for Interconnected Local-Area \
         Networks, thesis, Santa Barbara 1994",
        "https://github.com/corosync/corosync",
    ],
};

impl CatalogEntry for crate::Totem {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault = SearchDefault::new("t4", 3);
    const DIAGRAMS: Describe = crate::presentation::diagrams::describe;
    const SYSTEMS: &[&str] = &["corosync", "pacemaker", "proxmox"];
}
