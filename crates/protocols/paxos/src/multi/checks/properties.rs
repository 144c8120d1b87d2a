//! The properties of Multi-Paxos, named as in *Paxos Made Moderately Complex*: R for replicas, A
//! for acceptors and C for commanders. [`Monitor`] checks them.
//!
//! [`Monitor`]: crate::multi::checks::monitor::Monitor

use quorate_core::time::MILLISECOND;
use quorate_core::{Parameters, Tick};

use crate::multi::settings::Settings;

quorate_core::properties! {
    R1 = always "R1" from "Paxos Made Moderately Complex §2.1, R1":
        "No two servers execute different commands in the same slot. A decision never changes, \
         and a leader never announces a proposal that has lost.";
    R2 = always "R2" from "Paxos Made Moderately Complex §2.1, R2":
        "A server executes a slot only after that slot and all earlier slots are chosen.";
    R3 = always "R3" from "Paxos Made Moderately Complex §2.1, R3":
        "A server's state is the result of applying its executed slots in order.";
    R4 = always "R4" from "Paxos Made Moderately Complex §2.1, R4":
        "A running server's last executed slot never decreases, in memory or on disk.";
    R5 = always "R5" from "Paxos Made Moderately Complex §2.1, R5; Paxos Made Simple §3":
        "A leader proposes at most α slots beyond its last executed slot, so it always knows the \
         membership for each of its proposals.";
    A1 = always "A1" from "Paxos Made Moderately Complex §2.2, A1":
        "A server's promised ballot never decreases, even across crashes.";
    A2 = always "A2" from "Paxos Made Moderately Complex §2.2, A2":
        "A server never accepts a proposal with a ballot lower than its promised ballot.";
    A3 = always "A3" from "Paxos Made Moderately Complex §2.2, A3":
        "A server persists a proposal before acknowledging it, and never loses that proposal.";
    A4 = always "A4" from "Paxos Made Moderately Complex §2.2, A4":
        "All proposals accepted for the same slot and ballot have the same command.";
    A5 = always "A5" from "Paxos Made Moderately Complex §2.2, A5":
        "Once a quorum has accepted a command in a slot, every higher-ballot proposal accepted in \
         that slot has the same command.";
    C1 = always "C1" from "Paxos Made Moderately Complex §2.3, C1":
        "A leader proposes at most one command per slot and ballot.";
    QUORUMS_INTERSECT = always "QuorumsMeet" from "Flexible Paxos §3":
        "Every phase 1 quorum intersects every phase 2 quorum.";
    GCSAFE = always "GCsafe" from "Paxos Made Moderately Complex §4.2":
        "A server discards a slot only if the slot is covered by the local snapshot or has been \
         executed by every server.";
    LED_BY_MEMBER = always "LedByMember" from "Quorate; cf. Paxos Made Simple §3":
        "A server that knows it is not a member never becomes leader.";
    READ_FRESH = always "ReadFresh" from "Paxos Made Live §5.2":
        "A read reflects every command that any client had observed before the read started. Lease \
         reads guarantee this only if every server honors the leases that it has granted, clocks \
         never jump, and their drift stays within the bound.";
    LEADER_ELECTED = sometimes "LeaderElected" from "Paxos Made Simple §3":
        "A server becomes leader.";
    PROGRESS = eventually "Progress" from "Paxos Made Simple §2.4, §3"
        pending ClientRequest within progress_deadline:
        "While quorums for both phases are up and connected, a waiting client eventually gets a \
         response.";
}

/// The liveness deadline. It allows time for a lease to expire, for several contested elections,
/// and for a client to try every server.
fn progress_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    let max_timeout = settings.election_max.max(settings.election_min);
    let lease_wait = settings.lease + settings.heartbeat_interval;
    max_timeout * 12 + lease_wait * 2 + nodes as Tick * 700 * MILLISECOND
}
