//! Schedules that consist of several incomplete ballots with random quorums and values.
//!
//! These schedules use a fast network, so the ballots end before a proposer retries. Most
//! `Accepted` messages are lost or delayed, because a node that has decided stops proposing.

use std::ops::Range;

use quorate_core::NodeId;

use crate::schedule::Schedule;

/// The duration of a ballot, in milliseconds.
const BALLOT: u64 = 28;

pub(super) fn incomplete_ballots(schedule: &mut Schedule) {
    add_ballots(schedule, 0);
}

pub(super) fn ballots_with_restarts(schedule: &mut Schedule) {
    add_ballots(schedule, 50);
}

fn add_ballots(schedule: &mut Schedule, restart_percent: u64) {
    // The nodes that have seen the latest ballot, and can therefore choose a higher one.
    let mut informed = schedule.cluster_of(&[3, 3, 3, 3, 4, 5, 5]);
    schedule.use_fast_network();
    for index in 0..schedule.random_in(3..8) {
        let start = 10 + index * BALLOT;
        let proposer = if schedule.chance(90) { schedule.pick(&informed) } else { schedule.node() };
        informed = add_ballot(schedule, proposer, start..start + BALLOT);
        if schedule.chance(restart_percent) {
            // Restart right after the promises, or after the acceptances.
            let offset = schedule.pick(&[7, 24, 24]);
            schedule.restart_some(start + offset);
        }
    }
}

/// Adds one ballot, and returns the nodes that receive its `Prepare` in time.
fn add_ballot(schedule: &mut Schedule, proposer: NodeId, period: Range<u64>) -> Vec<NodeId> {
    let mut informed = schedule.nodes();
    let needed = informed.len() / 2;
    let peers = schedule.peers(proposer);
    let excluded = &peers[needed - usize::from(schedule.chance(10))..];
    if schedule.chance(50) {
        obstruct(schedule, &period, (&[proposer], excluded), "prepare");
        informed.retain(|node| !excluded.contains(node));
    } else {
        obstruct(schedule, &period, (excluded, &[proposer]), "promise");
    }
    let peers = if schedule.chance(70) { peers } else { schedule.peers(proposer) };
    let count = schedule.pick(&[0, needed - 1, needed]);
    obstruct(schedule, &period, (&[proposer], &peers[count..]), "accept");
    if count == needed && schedule.chance(85) {
        obstruct(schedule, &period, (&peers, &informed), "accepted");
    } else if count == needed {
        obstruct(schedule, &period, (&[proposer], &peers), "decided");
    }
    if schedule.chance(15) {
        schedule.duplicate_messages_during(period.start + 1..period.end);
    }
    if let Some(client) = schedule.new_client() {
        let value = schedule.random_in(0..10);
        schedule.add(format!("{} {client} {proposer} S{value}", period.start));
    }
    informed
}

/// Drops the messages of one kind, or delays them until a later phase or ballot.
fn obstruct(
    schedule: &mut Schedule,
    period: &Range<u64>,
    (from, to): (&[NodeId], &[NodeId]),
    kind: &str,
) {
    if schedule.chance(70) {
        schedule.drop_messages(period.clone(), from, to, kind);
    } else {
        let delay = schedule.random_in(3..3 * BALLOT);
        schedule.delay_messages(period.clone(), (from, to), kind, delay);
    }
}
