//! ZAB metadata: defaults and catalog entry.

use quorate_core::diagrams::Describe;
use quorate_core::initial::DiskForm;
use quorate_core::time::MILLISECOND;
use quorate_core::{
    CatalogEntry, CorrectRules, Environment, Meta, Recipients, SearchDefault, SearchLimit, Service,
    Transport, phrase,
};

use crate::bugs;
use crate::presentation::{rules, view};

pub(crate) static META: Meta = Meta {
    id: "zab",
    title: phrase!("ZAB"),
    family: "zab",
    summary: phrase!(
        "ZooKeeper's atomic broadcast protocol. The server with the most recent history is \
         elected, synchronizes its followers, and then orders all writes."
    ),
    nodes: 1..=9,
    default_nodes: 5,
    transport: Transport::Stream,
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
    heartbeats: &[],
    timers: crate::state::TIMERS,
    notices: &[],
    admin_commands: &[],
    roles: &[&view::LOOKING, &view::FOLLOWING, &view::OBSERVING, &view::LEADING, &view::PREPARING],
    rules: rules::RULES,
    defining_rules: &[
        rules::PROPOSES_EPOCH.info(),
        rules::HAS_HISTORY.info(),
        rules::LEADS.info(),
        rules::PROPOSES.info(),
        rules::COMMITS.info(),
    ],
    bugs: bugs::BUGS,
    metrics: &[],
    sources: &[
        "Junqueira, Reed, Serafini: Zab: High-performance broadcast for primary-backup systems, \
         DSN 2011",
        "Medeiros: ZooKeeper's atomic broadcast protocol: theory and practice, 2012",
        "Hunt, Konar, Junqueira, Reed: ZooKeeper: Wait-free coordination for Internet-scale \
         systems, 2010",
        "https://zookeeper.apache.org/doc/current/zookeeperInternals.html",
    ],
};

impl CatalogEntry for crate::Zab {
    const CORRECT_RULES: CorrectRules = bugs::CORRECT_RULES;
    const SEARCH_LIMITS: &[SearchLimit] = bugs::SEARCH_LIMITS;
    const SEARCH_DEFAULT: SearchDefault =
        SearchDefault { parameter: Some(("observers", 1)), ..SearchDefault::new("z15", 2) };
    const DIAGRAMS: Describe = crate::presentation::diagrams::describe;
    const DISK_FORM: Option<&DiskForm> = Some(&crate::state::initial::DISK_FORM);
    const SYSTEMS: &[&str] = &["zookeeper"];
}
