//! Schedules for rules that a solution can break without failing a typical run, because a timeout,
//! a retry or another node makes up for the mistake.

use quorate_core::NodeId;

use super::{cluster_with_leader, follower_lags, random_faults, terms};
use crate::schedule::{Schedule, group};

/// At least five nodes set their election timers at the same moment: at startup, as candidates, as
/// voters or as followers.
pub(super) fn simultaneous_timers(schedule: &mut Schedule) {
    let nodes: [_; 6] = schedule.cluster();
    let (candidates, start) = schedule.cycle(&[(6, 0), (1, 45), (1, 15), (0, 0)]);
    schedule.add("0 net delay 10-10; 60 net delay 10-20");
    schedule.add(format!("{start} drop every any-any; 660 clear"));
    for node in &nodes[..candidates] {
        schedule.add(format!("10 fire {node} election"));
    }
}

/// Node `b` grants one vote and denies another before any heartbeat arrives. Its timer then fires.
pub(super) fn voter_timers(schedule: &mut Schedule) {
    let [a, b, c] = cluster_with_leader(schedule);
    schedule.add(format!("0 drop next {a}-{c} request-vote"));
    schedule.drop_messages(0..100, &[a], &[b, c], "append-entries");
    schedule.add(format!("35 fire {c} election"));
    schedule.add(format!("60 fire {a} election"));
    schedule.add(format!("80 fire {b} election"));
}

/// Node `a` learns of a higher term from each type of message in turn, as a leader or a candidate.
/// A delayed vote request for that term follows.
pub(super) fn higher_terms(schedule: &mut Schedule) {
    let [a, b, c] = cluster_with_leader(schedule);
    let kinds = ["append-entries-reply", "request-vote-reply", "request-vote", "append-entries"];
    let first = schedule.cycle(&kinds);
    schedule.use_fast_network();
    if first == "request-vote-reply" {
        let late = if schedule.chance(50) { &[b, c][..] } else { &[c] };
        schedule.delay_messages(0..20, (&[a], late), "request-vote", 70);
        schedule.add(format!("30 fire {b} election"));
    }
    if first != "append-entries" {
        schedule.drop_messages(30..140, &[b], &[a], "append-entries");
        schedule.drop_messages(30..140, &[c], &[b], "request-vote-reply");
    }
    if first != "request-vote" {
        schedule.delay_messages(30..70, (&[b], &[a]), "request-vote", 70);
    }
    schedule.add(format!("50 fire {b} election"));
    schedule.add(format!("90 fire {a} heartbeat"));
}

/// Candidate `b` loses to `a`, and then receives the request of a third candidate in the same term.
pub(super) fn three_candidates(schedule: &mut Schedule) {
    let [a, b, c, d, e] = cluster_with_leader(schedule);
    schedule.delay_messages(0..60, (&[b, c], &[a, b, c, d, e]), "request-vote", 110);
    schedule.add(format!("10 fire {b} election"));
    schedule.add(format!("10 fire {c} election"));
    if schedule.cycle(&[false, true]) {
        schedule.add(format!("90 crash {a}{b}; 100 start {a}{b}"));
    }
}

/// The leader is busy, and then idle, for longer than an election timeout.
pub(super) fn steady_requests(schedule: &mut Schedule) {
    let [a, _, _] = cluster_with_leader(schedule);
    for (time, client) in (100..800).step_by(80).zip((0..).map(NodeId::client)) {
        schedule.add(format!("{time} {client} {a} A1"));
    }
    schedule.run_until(1600);
}

/// Replication with lost, duplicated and delayed messages.
pub(super) fn unreliable_replication(schedule: &mut Schedule) {
    let schedules: [fn(&mut Schedule); 6] = [
        duplicate_rejections,
        terms::divergent_logs,
        terms::random_terms,
        terms::repeated_leadership,
        terms::elections_after_commit,
        random_faults,
    ];
    schedule.cycle(&schedules)(schedule);
}

fn duplicate_rejections(schedule: &mut Schedule) {
    follower_lags(schedule);
    schedule.add("230 copy next 6 any-any append-entries-reply");
}

/// The first copies of several entries are lost, so one reply acknowledges all of them. No later
/// request prompts the leader to resend or commit them.
pub(super) fn burst(schedule: &mut Schedule) {
    let size = schedule.cycle(&[5, 3, 4]);
    let nodes = schedule.cluster_of(&[size]);
    let leader = nodes[0];
    schedule.add(format!("10 fire {leader} election"));
    schedule.add(format!("100 crash {}", group(&nodes[nodes.len() / 2 + 1..])));
    schedule.drop_messages(200..240, &[leader], &nodes[1..], "append-entries");
    for client in (0..4).map(NodeId::client) {
        let operation = schedule.operation();
        schedule.add(format!("200 {client} {leader} {operation}"));
    }
}

/// Only `c` can win. It needs the vote of `a`, whose log is longer but ends in an earlier term.
pub(super) fn shorter_log_wins(schedule: &mut Schedule) {
    let [a, b, c] = cluster_with_leader(schedule);
    schedule.add(format!("70 cut {a}-{b}{c}; 300 heal"));
    for client in ["X", "Y", "Z"] {
        schedule.add(format!("70 {client} {a} S1"));
    }
    schedule.add(format!("80 fire {b} election"));
    schedule.add(format!("150 {} {b} S2", NodeId::client(3)));
    schedule.add(format!("270 crash {b}"));
    schedule.add(format!("310 fire {c} election"));
    schedule.add(format!("400 ask Y {c} S3"));
}

/// Node `c` learns of term 2 from a rejection, so its vote for `a` is a separate write. It restarts
/// before the request from `b` arrives.
pub(super) fn vote_in_known_term(schedule: &mut Schedule) {
    let [a, b, c] = schedule.cluster();
    schedule.add(format!("0 cut {a}-{b}; 250 heal"));
    schedule.add(format!("0 block {a}{b}-{c}; 35 heal {a}{b}-{c}"));
    for (node, delay) in [(a, 80), (b, 160)] {
        schedule.add(format!("10 fire {node} election"));
        schedule
            .add(format!("40 hold next {node}-{c} request-vote {delay}; 40 fire {node} election"));
    }
    schedule.add(format!("50 fire {c} election"));
    schedule.add(format!("145 crash {c}; 150 start {c}"));
}

/// The replies that confirm one read are delayed until a new leader has committed a write, and a
/// second read has reached the old leader.
pub(super) fn read_during_confirmation(schedule: &mut Schedule) {
    let [a, b, c] = cluster_with_leader(schedule);
    schedule.use_fast_network();
    schedule.add(format!("30 X {a} S1"));
    schedule.delay_messages(60..80, (&[b, c], &[a]), "append-entries-reply", 110);
    schedule.add(format!("60 X {a} G"));
    schedule.add(format!("80 drop every {b}{c}-{a}; 220 clear {b}{c}-{a}"));
    schedule.add(format!("80 fire {b} election"));
    schedule.add(format!("110 Y {b} S2"));
    schedule.add(format!("150 Z {a} G"));
}
