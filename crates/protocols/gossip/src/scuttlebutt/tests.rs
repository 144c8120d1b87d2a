//! Unit tests for reconciliation, flow control and a single participant.

use quorate_core::time::SECOND;
use quorate_core::{Key, NodeId, SortedMap};
use quorate_protocol_harness::{B, D, NodeHarness};

use super::delta::{DeltaLimits, reconcile};
use super::message::{ExchangeId, Message};
use super::node::{Scuttlebutt, Timer};
use super::rate::{self, MIN_RATE, ONE_WRITE};
use super::settings::SendOrder;
use super::{
    Delta, DeltaAction, Digest, Entry, HeartbeatState, Rate, Replica, ReplicaVersion, Version,
};

const A: NodeId = NodeId::new(0);

fn key(name: &str) -> Key {
    Key::new(name).expect("the key should be valid")
}

/// Builds a replica in generation 1 by writing the listed keys in order. A leading minus sign, as
/// in `-a`, deletes the key.
fn replica(writes: &str) -> Replica {
    let mut replica = Replica::new(1, 0);
    for (value, write) in writes.split_whitespace().enumerate() {
        match write.strip_prefix('-') {
            Some(name) => replica.write(key(name), None, 0),
            None => replica.write(key(write), Some(value as i64), 0),
        };
    }
    replica
}

/// Formats a replica's keys and versions in key order.
fn format_replica(replica: &Replica) -> String {
    let entries = replica.entries().map(|entry| {
        let sign = if entry.value.is_none() { "-" } else { "" };
        format!("{sign}{}{}", entry.key, entry.version)
    });
    entries.collect::<Vec<_>>().join(" ")
}

const fn limits(max_entries: usize, order: SendOrder) -> DeltaLimits {
    DeltaLimits { max_entries, order, start_offset: 0, newest_first: false }
}

const UNLIMITED: DeltaLimits = limits(64, SendOrder::Breadth);

/// Returns the delta that `replica` produces for a peer at the given version.
fn delta(replica: &Replica, version: ReplicaVersion, limits: DeltaLimits) -> Option<Delta> {
    let replicas: SortedMap<_, _> = [(A, replica.clone())].into_iter().collect();
    let digest = Digest { participant: A, version, heartbeat_state: HeartbeatState::default() };
    reconcile(&replicas, &[digest], limits).0.pop()
}

/// Applies deltas from `remote` to `local` until none remain.
fn catch_up(mut local: Replica, remote: &Replica, limits: DeltaLimits) -> Replica {
    while let Some(delta) = delta(remote, local.version, limits) {
        let action = local.classify(&delta);
        assert!(
            matches!(action, DeltaAction::Apply | DeltaAction::Replace),
            "{action:?} {delta:?}"
        );
        local.apply(&delta, action, 0);
    }
    local
}

const fn version(last_gc: Version, max: Version) -> ReplicaVersion {
    ReplicaVersion { generation: 1, last_gc, max }
}

// ---- Computing deltas

#[test]
fn delta_contains_newer_entries_in_version_order() {
    let replica = replica("b a c a");
    let versions = |delta: Option<Delta>| {
        let delta = delta.expect("expected a delta");
        let versions = delta.entries.iter().map(|entry| entry.version).collect::<Vec<_>>();
        (delta.from, versions, delta.to)
    };
    assert_eq!(versions(delta(&replica, version(0, 0), UNLIMITED)), (0, vec![1, 3, 4], 4));
    assert_eq!(versions(delta(&replica, version(0, 3), UNLIMITED)), (3, vec![4], 4));
    assert_eq!(delta(&replica, version(0, 4), UNLIMITED), None);
    let newer = ReplicaVersion { generation: 2, ..ReplicaVersion::default() };
    assert_eq!(delta(&replica, newer, UNLIMITED), None, "an older generation must not be sent");
}

/// A truncated delta must contain every entry up to its end version.
#[test]
fn omitted_entries_are_newer_than_sent_entries() {
    let replica = replica("a b c a d b e");
    for entries in 1..6 {
        let delta = delta(&replica, version(0, 0), limits(entries, SendOrder::Depth));
        let delta = delta.expect("expected a delta");
        let omitted = replica.entries().filter(|entry| !delta.entries.contains(entry));
        assert!(omitted.clone().all(|entry| entry.version > delta.to), "{delta:?}");
        assert_eq!((delta.entries.len(), omitted.count()), (entries.min(5), 5 - entries.min(5)));
    }
}

/// Returns how many entries from each participant are selected for one message.
fn entry_counts(missing_writes: &[&str], limits: DeltaLimits) -> Vec<usize> {
    let replicas = missing_writes.iter().enumerate();
    let replicas = replicas.map(|(index, writes)| (NodeId::new(index as u16), replica(writes)));
    let (deltas, omitted) = reconcile(&replicas.collect(), &[], limits);
    let count = |index: usize| {
        let mut deltas = deltas.iter();
        deltas
            .find(|delta| delta.participant.index() == index)
            .map_or(0, |delta| delta.entries.len())
    };
    let entry_counts: Vec<usize> = (0..missing_writes.len()).map(count).collect();
    let total: usize = missing_writes.iter().map(|writes| writes.split_whitespace().count()).sum();
    assert_eq!(entry_counts.iter().sum::<usize>() + omitted, total);
    entry_counts
}

#[test]
fn breadth_alternates_between_participants() {
    let missing_writes = ["a b c d", "a", "a b c"];
    let breadth = |entries| entry_counts(&missing_writes, limits(entries, SendOrder::Breadth));
    assert_eq!([1, 2, 3].map(breadth), [[1, 0, 0], [1, 1, 0], [1, 1, 1]]);
    assert_eq!([5, 6, 7, 9].map(breadth), [[2, 1, 2], [3, 1, 2], [3, 1, 3], [4, 1, 3]]);
    let rotated = DeltaLimits { start_offset: 1, ..limits(1, SendOrder::Breadth) };
    assert_eq!(
        entry_counts(&missing_writes, rotated),
        [0, 1, 0],
        "the offset should select the first participant"
    );
}

#[test]
fn depth_first_drains_participants_in_turn() {
    let missing_writes = ["a", "a b c d", "a b c"];
    let depth = |entries| entry_counts(&missing_writes, limits(entries, SendOrder::Depth));
    assert_eq!([2, 4, 6, 8].map(depth), [[0, 2, 0], [0, 4, 0], [0, 4, 2], [1, 4, 3]]);
    let rotated = DeltaLimits { start_offset: 1, ..limits(1, SendOrder::Depth) };
    assert_eq!(entry_counts(&["a b", "a b"], rotated), [0, 1], "the offset should break ties");
}

// ---- Applying deltas

#[test]
fn replicas_converge_for_any_message_size() {
    let remote = replica("a b c a -b d c b");
    for entries in 1..6 {
        let limits = limits(entries, SendOrder::Breadth);
        let local = catch_up(Replica::new(1, 0), &remote, limits);
        assert_eq!(
            (format_replica(&local), local.version),
            (format_replica(&remote), remote.version)
        );
    }
    assert_eq!(format_replica(&remote), "a4 b8 c7 d6");
}

#[test]
fn duplicate_or_late_delta_is_ignored() {
    let remote = replica("a b a");
    let partial_delta =
        delta(&remote, version(0, 0), limits(1, SendOrder::Breadth)).expect("expected a delta");
    let local = catch_up(Replica::new(1, 0), &remote, UNLIMITED);
    assert_eq!(local.classify(&partial_delta), DeltaAction::Ignore);
    let full_delta = delta(&remote, version(0, 0), UNLIMITED).expect("expected a delta");
    assert_eq!(local.classify(&full_delta), DeltaAction::Ignore);
    assert_eq!((format_replica(&local), local.version), (format_replica(&remote), remote.version));
}

#[test]
fn delta_with_gap_is_rejected() {
    let remote = replica("a b c");
    let later_delta = delta(&remote, version(0, 2), UNLIMITED).expect("expected a delta");
    assert_eq!(Replica::new(1, 0).classify(&later_delta), DeltaAction::Reject);
    assert_eq!(
        catch_up(Replica::new(1, 0), &replica("a b"), UNLIMITED).classify(&later_delta),
        DeltaAction::Apply
    );
    assert_eq!(
        Replica::new(2, 0).classify(&later_delta),
        DeltaAction::Ignore,
        "a delta from an older generation should be ignored"
    );
}

// ---- Tombstones

/// Returns the replica with its tombstones purged.
fn purge(mut replica: Replica) -> Replica {
    assert_eq!(
        replica.purge_tombstones(10, 10),
        [],
        "nothing should be purged during the grace period"
    );
    assert!(replica.purge_tombstones(10, 11).iter().all(|entry| entry.value.is_none()));
    replica
}

#[test]
fn purging_tombstone_records_its_version() {
    let replica = purge(replica("a b -a c"));
    assert_eq!((format_replica(&replica), replica.version), ("b2 c4".to_owned(), version(3, 4)));
}

#[test]
fn replica_behind_purged_tombstone_resyncs() {
    let (old, new) = (replica("a b"), purge(replica("a b -a c")));
    let delta = delta(&new, old.version, UNLIMITED).expect("expected a delta");
    assert_eq!((delta.from, old.classify(&delta)), (0, DeltaAction::Replace));
    assert_eq!(format_replica(&catch_up(old, &new, UNLIMITED)), "b2 c4");
    // A replica that has seen the tombstone does not resync.
    let up_to_date = catch_up(Replica::new(1, 0), &replica("a b -a"), UNLIMITED);
    let next = super::tests::delta(&new, up_to_date.version, UNLIMITED).expect("expected a delta");
    assert_eq!((next.from, up_to_date.classify(&next)), (3, DeltaAction::Apply));
}

/// A resync can require several deltas. Until it is complete, the replica must reject deltas from a
/// stale peer that still stores the deleted key.
#[test]
fn delta_from_replica_behind_purged_tombstone_is_rejected() {
    let (stale, new) = (replica("a b c d"), purge(replica("a b c d -d -a e")));
    let first = delta(&new, version(0, 1), limits(1, SendOrder::Depth)).expect("expected a delta");
    let mut local = replica("a");
    local.apply(&first, local.classify(&first), 0);
    assert_eq!((format_replica(&local), local.version), ("b2".to_owned(), version(6, 2)));
    assert_eq!(delta(&stale, local.version, UNLIMITED), None);
    let delayed_delta = delta(&stale, version(0, 1), UNLIMITED).expect("expected a delta");
    assert_eq!(local.classify(&delayed_delta), DeltaAction::Reject);
    assert_eq!(format_replica(&catch_up(local, &new, UNLIMITED)), "b2 c3 e7");
}

#[test]
fn rewritten_key_survives_purge() {
    let new = purge(replica("a -a a"));
    assert_eq!((format_replica(&new), new.version), ("a3".to_owned(), version(0, 3)));
    let entry = Entry { key: key("a"), version: 3, value: Some(2) };
    assert_eq!(catch_up(replica("a"), &new, UNLIMITED).entry(key("a")), Some(&entry));
}

// ---- Flow control

#[test]
fn rate_is_shared_fairly() {
    let rate = |max, desired| Rate { max, desired };
    // The total demand is 1000 out of 5000, so each participant gets its demand plus half of the
    // surplus of 4000.
    assert_eq!(rate(4_000, 0).transfer_to(rate(1_000, 1_000)), 2_000);
    assert_eq!(
        rate(1_000, 1_000).transfer_to(rate(4_000, 0)),
        0,
        "a participant below its fair share should transfer nothing"
    );
    // Demand exceeds supply. A participant that requests less than half gets exactly what it
    // requests.
    assert_eq!(rate(4_000, 9_000).transfer_to(rate(1_000, 2_000)), 1_000);
    assert_eq!(
        rate(4_000, 8_000).transfer_to(rate(1_000, 0)),
        0,
        "a peer with no demand should receive nothing"
    );
    // The other participant gets the rest, regardless of its demand.
    assert_eq!(rate(2_000, 0).transfer_to(rate(2_000, 48_000)), 2_000 - MIN_RATE);
    assert_eq!(rate(4_000, 1_000).transfer_to(rate(1_000, 9_000)), 3_000);
    // Both request more than half, so the combined rate is split evenly.
    assert_eq!(rate(4_000, 9_000).transfer_to(rate(1_000, 3_000)), 1_500);
    assert_eq!(
        rate(MIN_RATE, 0).transfer_to(rate(1_000, 64_000)),
        0,
        "a participant should keep the minimum rate"
    );
    assert_eq!(rate(u32::MAX, u32::MAX).transfer_to(rate(u32::MAX, u32::MAX)), 0);
}

#[test]
fn rate_follows_aimd() {
    let rate_after = |outcomes: &[bool]| {
        outcomes.iter().fold(ONE_WRITE, |max_rate, fits| rate::adapt(max_rate, *fits))
    };
    assert_eq!(rate_after(&[true, true, true]), 1_300);
    assert_eq!(rate_after(&[true, true, false, false]), 300);
    assert_eq!(rate_after(&[false; 9]), MIN_RATE);
    assert_eq!(rate_after(&[true; 999]), 64_000);
    assert_eq!(
        rate::adapt(90_000, true),
        90_000,
        "a rate raised by transfers should not be capped"
    );
}

#[test]
fn overlapping_delta_does_not_restore_purged_tombstone() {
    let mut local = replica("a -a");
    local.purge_tombstones(0, 1);
    let later_delta =
        delta(&replica("a -a b"), version(0, 0), UNLIMITED).expect("expected a delta");
    local.apply(&later_delta, local.classify(&later_delta), 1);
    assert_eq!(format_replica(&local), "b3");
}

#[test]
fn versions_from_older_generation_are_ignored() {
    let older_version = ReplicaVersion { generation: 0, ..version(0, 5) };
    assert_eq!(
        delta(&replica("a b"), older_version, UNLIMITED).map(|delta| delta.entries.len()),
        Some(2)
    );
}

#[test]
fn complete_delta_covers_purged_versions() {
    let mut remote = replica("a b -b");
    remote.purge_tombstones(0, 1);
    assert_eq!(delta(&remote, version(0, 0), UNLIMITED).map(|delta| delta.to), Some(3));
}

// ---- Single participant

const FIRST_EXCHANGE_ID: ExchangeId = ExchangeId { generation: 1, number: 1 };

/// Returns a `Syn` with a digest for one participant.
fn syn(participant: NodeId, generation: u32, has_left: bool) -> Message {
    let heartbeat_state = HeartbeatState { has_left, heartbeat: 1 };
    let digests =
        vec![Digest { participant, version: ReplicaVersion::empty(generation), heartbeat_state }];
    Message::Syn { exchange: FIRST_EXCHANGE_ID, rate: None, digests }
}

#[test]
fn peers_include_dead_but_not_departed_nodes() {
    let mut seed = NodeHarness::<Scuttlebutt>::boot(A, "n4 Pseeds-1");
    assert_eq!(
        seed.fire(Timer::Round).receivers(),
        [],
        "a seed that knows no peers should send nothing"
    );
    seed.deliver(B, syn(B, 1, false)).clock = 3 * SECOND;
    assert_eq!(seed.fire(Timer::Round).receivers(), [B]);
    assert_eq!(seed.deliver(B, syn(B, 1, true)).fire(Timer::Round).receivers(), []);
}

#[test]
fn seed_is_contacted_once_per_round() {
    let mut node = NodeHarness::<Scuttlebutt>::boot(D, "n4");
    assert_eq!(node.deliver(A, syn(A, 1, false)).fire(Timer::Round).receivers(), [A]);
}

#[test]
fn rounds_stop_after_leave() {
    let mut node = NodeHarness::<Scuttlebutt>::boot(D, "n4");
    assert!(node.admin_command("leave", None).fire(Timer::Round).effects.is_empty());
}

/// After a participant's disk is wiped, its peers may still store a higher generation for it.
#[test]
fn digest_never_replaces_own_replica() {
    let mut node = NodeHarness::<Scuttlebutt>::boot(D, "n4");
    assert_eq!(node.deliver(A, syn(D, 7, false)).state().generation(), 1);
}

#[test]
fn rate_transfer_is_applied_once() {
    let mut node = NodeHarness::<Scuttlebutt>::boot(D, "n4");
    assert_eq!(node.fire(Timer::Round).receivers(), [A]);
    for _ in 0..2 {
        node.deliver(
            A,
            Message::SynAck {
                exchange: FIRST_EXCHANGE_ID,
                transferred_rate: 500,
                digests: vec![],
                deltas: vec![],
            },
        );
        assert_eq!(node.state().rate_transfers.received, 500);
    }
}
