//! The protocols' diagrams. They are registered separately from the protocols so that the web app
//! can start a run before it has loaded them.

use quorate_core::diagrams::{Describe, node_state};

/// Returns the function that describes a protocol's diagrams. A protocol without its own diagrams,
/// such as a custom one, gets a table of each node's state.
#[must_use]
pub fn diagrams(protocol: &str) -> Describe {
    match protocol {
        "raft" => quorate_raft::diagrams::describe,
        "basic-paxos" => quorate_paxos::basic::diagrams::describe,
        "multi-paxos" => quorate_paxos::multi::diagrams::describe,
        "fast-paxos" => quorate_paxos::fast::diagrams::describe,
        "zab" => quorate_zab::diagrams::describe,
        "bully" => quorate_bully::diagrams::describe,
        "two-phase-commit" => quorate_commit::diagrams::two_phase,
        "three-phase-commit" => quorate_commit::diagrams::three_phase,
        "paxos-commit" => quorate_commit::diagrams::paxos,
        "totem" => quorate_totem::diagrams::describe,
        "nwr" => quorate_nwr::diagrams::describe,
        "direct-mail" => quorate_gossip::direct_mail::diagrams::describe,
        "rumor" => quorate_gossip::rumor::diagrams::describe,
        "anti-entropy" => quorate_gossip::anti_entropy::diagrams::describe,
        "scuttlebutt" => quorate_gossip::scuttlebutt::diagrams::describe,
        "detectors" => quorate_gossip::detectors::diagrams::describe,
        "swim" => quorate_gossip::swim::diagrams::describe,
        _ => node_state,
    }
}
