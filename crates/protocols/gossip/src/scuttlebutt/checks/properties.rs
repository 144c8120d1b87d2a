//! The properties of Scuttlebutt, which the [`Monitor`](crate::scuttlebutt::Monitor) monitor
//! checks. All except convergence are invariants that hold despite crashes and lost, duplicated or
//! delayed messages.

use quorate_core::{Parameters, Tick};

use crate::scuttlebutt::settings::Settings;

quorate_core::properties! {
    NOTHING_MISSING = always "NothingMissing" from "van Renesse et al. 2008, invariant C(p, q)":
        "A replica at version v contains every value that the data's owner wrote up to version v \
         in the current generation, unless the value was later overwritten or deleted.";
    NO_RESURRECTION = always "NoResurrection" from "chitchat, last_gc_version":
        "A replica at version v contains no value for a key that the data's owner deleted at or \
         below version v, unless the owner has since written the key again.";
    ONLY_OWNER_WRITES = always "OnlyOwnerWrites" from "van Renesse et al. 2008, participants":
        "Every entry in a replica was written by the participant that owns the data, with the same \
         generation and version.";
    FRESH_AFTER_RESTART = always "FreshAfterRestart"
        from "Apache Cassandra, EndpointState: generation":
        "Each write has a higher (generation, version) than all of the participant's earlier \
         writes that may have reached a peer. This holds even across restarts.";
    NEVER_GOES_BACK = always "NeverGoesBack"
        from "van Renesse et al. 2008, versions; chitchat, last_gc_version":
        "While a node is running, its replicas never regress to an older version. Replicas are \
         compared by generation, then by the highest purged tombstone version, then by the highest \
         write version.";
    RATES_ARE_CONSERVED = always "RatesAreConserved" from "van Renesse et al. 2008, flow control":
        "Exchanges never create write quota. In total, nodes receive no more quota than their \
         peers give up.";
    CONVERGENCE = eventually "Convergence" from "van Renesse et al. 2008, anti-entropy"
        pending Explicit within convergence_deadline:
        "While all participants are connected and at least one is a seed, every write (or a newer \
         write to the same key) reaches all participants within a bounded time. This assumes at \
         most eight keys per participant and, on average, at most eight concurrent writes per \
         participant.";
}

fn convergence_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    Settings::of(parameters).convergence_deadline(nodes)
}
