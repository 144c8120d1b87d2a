//! The properties of anti-entropy, which [`Monitor`] checks. Liveness deadlines apply only while
//! all sites are up and connected (see [`can_progress`]).
//!
//! [`can_progress`]: quorate_core::Protocol::can_progress
//! [`Monitor`]: crate::anti_entropy::checks::monitor::Monitor

use quorate_core::{Parameters, Tick};

use crate::anti_entropy::settings::Settings;
use crate::cycle::max_round_duration;

quorate_core::properties! {
    CONVERGENCE = eventually "Convergence" from "Demers et al. §1.3"
        pending Explicit within convergence_deadline:
        "While all nodes are up and connected, every update (or a newer one for the same key) \
         reaches every node within a bounded time.";
    NO_RESURRECTION = eventually "NoResurrection" from "Demers et al. §2"
        pending Explicit within resurrection_deadline:
        "During a death certificate's retention period, the deleted value is eventually removed \
         from every node, even if an old copy reappears.";
    QUIESCENCE = eventually "Quiescence" from "Demers et al. §1.4"
        pending Explicit within quiescence_deadline:
        "Once every node has a rumor, all nodes stop spreading it within a bounded time.";
    NO_LOST_REINSTATEMENT = always "NoLostReinstatement" from "Demers et al. §2.2":
        "A deletion never removes a value that was written after it.";
    LATER_WRITE_WINS = always "LaterWriteWins" from "Demers et al. §1.1; Kulkarni et al. 2014":
        "When a node accepts an update from a client, that update supersedes every version of the \
         key that the node has seen.";
    EQUAL_CHECKSUM = always "EqualChecksum" from "Demers et al. §1.3":
        "Replicas with equal checksums have equal contents.";
    RECENT_FIRST = always "RecentFirst" from "Demers et al. §1.3":
        "After exchanging recent updates, two nodes fall back to a full exchange only if they \
         disagree on an older update or a deletion, or if either replica changed during the \
         exchange.";
}

fn convergence_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    Settings::of(parameters).convergence_deadline(nodes)
}

/// The deadline for removing a resurrected value. It is twice the convergence deadline, because the
/// obsolete copy may have to reach a retention site before the reactivated certificate can spread.
fn resurrection_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    2 * convergence_deadline(parameters, nodes)
}

/// The deadline for a rumor to die out, which is `k` cycles plus a margin. Once all sites have the
/// rumor, every contact is unnecessary and increments the counter.
fn quiescence_deadline(parameters: &Parameters, _: usize) -> Tick {
    let settings = Settings::of(parameters);
    Tick::from(settings.k + 10) * max_round_duration(settings.period)
}
