//! The protocols' diagrams. They are registered separately from the protocols so that the web app
//! can start a run before it has loaded them.

use quorate_core::diagrams::{Describe, node_state};

/// Returns the function that describes a protocol's diagrams. A protocol without its own diagrams,
/// such as a custom one, gets a table of each node's state.
#[must_use]
pub fn diagrams(protocol: &str) -> Describe {
    match protocol {
        "raft" => quorate_raft::presentation::diagrams::describe,
        "basic-paxos" => quorate_paxos::basic::presentation::diagrams::describe,
        "multi-paxos" => quorate_paxos::multi::presentation::diagrams::describe,
        "fast-paxos" => quorate_paxos::fast::presentation::diagrams::describe,
        "zab" => quorate_zab::presentation::diagrams::describe,
        "bully" => quorate_bully::presentation::diagrams::describe,
        "two-phase-commit" => quorate_commit::presentation::diagrams::two_phase,
        "three-phase-commit" => quorate_commit::presentation::diagrams::three_phase,
        "paxos-commit" => quorate_commit::presentation::diagrams::paxos,
        "totem" => quorate_totem::presentation::diagrams::describe,
        "nwr" => quorate_nwr::presentation::diagrams::describe,
        "direct-mail" => quorate_gossip::direct_mail::presentation::diagrams::describe,
        "rumor" => quorate_gossip::rumor::presentation::diagrams::describe,
        "anti-entropy" => quorate_gossip::anti_entropy::presentation::diagrams::describe,
        "scuttlebutt" => quorate_gossip::scuttlebutt::presentation::diagrams::describe,
        "detectors" => quorate_gossip::detectors::presentation::diagrams::describe,
        "swim" => quorate_gossip::swim::presentation::diagrams::describe,
        _ => node_state,
    }
}
