//! The viewing time from an action to its result. `docs/measurements.md` quotes what these print.

use quorate_catalog::PROTOCOLS;
use quorate_conformance::common::Failures;
use quorate_core::{Operation, Service};
use quorate_lesson::RunSide;
use quorate_test_tiers::by_tier;

use super::visitor::Button::{Crash, Heal, Partition, Restart, Skip, Write};
use super::visitor::{PATIENCE_MS, Visitor};

/// The limit for the first caption about an action's consequence.
pub(super) const CAPTION_MS_MAX: f64 = 3_500.0;

/// Prints the waits of a visit, and checks each against its limit. The limits hold for the slowest
/// of these runs, in which several candidates compete.
fn measure(name: &str, limits: &[(&str, f64)], visit: &dyn Fn(&mut Visitor) -> f64) {
    let mut failures = Failures::default();
    for &(protocol, limit_ms) in limits {
        let mut waits = Vec::new();
        for seed in 0..by_tier(3, 21) {
            let mut visitor = Visitor::arrive(protocol, seed);
            let ms = visit(&mut visitor);
            failures.check(ms <= limit_ms, || format!("{ms} ms: {}", visitor.story()));
            waits.push(ms / 1_000.0);
        }
        waits.sort_by(f64::total_cmp);
        println!("{name}, {protocol}: median {:.1} s, of {waits:.1?}", waits[waits.len() / 2]);
    }
    failures.report();
}

/// Watches until a write has succeeded or, if there are no responses, all running nodes have it.
fn await_result(visitor: &mut Visitor, write: Operation) -> f64 {
    let running = visitor.world().running_nodes().len();
    let everywhere = format!("{running} of {running} delivered {write}");
    visitor.watch(PATIENCE_MS, &|it| it.has_seen_success(write) || it.has_seen(&everywhere))
}

#[test]
fn every_action_shows_its_first_consequence_within_seconds() {
    let protocols =
        ["raft", "multi-paxos", "zab", "totem", "basic-paxos", "fast-paxos", "rumor", "swim"];
    measure("first caption", &protocols.map(|id| (id, CAPTION_MS_MAX)), &|visitor| {
        let mut longest: f64 = 0.0;
        for button in [Write, Crash, Restart, Partition, Heal] {
            visitor.watch_to_the_end();
            visitor.press(button);
            let count = visitor.seen.len();
            let has_news = |it: &Visitor| it.seen.len() > count || it.player.has_narration_ended();
            longest = longest.max(visitor.watch(PATIENCE_MS, &has_news));
        }
        longest
    });
}

#[test]
fn a_write_is_answered_within_seconds() {
    let protocols = ["raft", "multi-paxos", "zab", "totem"];
    measure("first write", &protocols.map(|id| (id, 15_000.0)), &|visitor| {
        visitor.watch(2_000.0, &|_| false);
        let write = visitor.write();
        await_result(visitor, write)
    });
}

#[test]
fn a_write_just_after_a_crash_is_answered_soon_after_the_failover() {
    let limits = [("raft", 40e3), ("multi-paxos", 40e3), ("zab", 45e3), ("totem", 35e3)];
    measure("write after a crash", &limits, &|visitor| {
        visitor.watch_to_the_end();
        visitor.press(Crash);
        visitor.watch(1_000.0, &|_| false);
        let write = visitor.write();
        await_result(visitor, write)
    });
}

#[test]
fn the_partition_experiment_is_short() {
    let limits = [("raft", 60e3), ("multi-paxos", 60e3), ("zab", 70e3)];
    for (name, opening_ms) in [("experiment", PATIENCE_MS), ("experiment at once", 2_000.0)] {
        measure(name, &limits, &|visitor| {
            visitor.watch(opening_ms, &|it| it.player.has_narration_ended());
            let start_ms = visitor.now_ms;
            visitor.partition_experiment();
            visitor.now_ms - start_ms
        });
    }
}

#[test]
fn a_skip_shows_the_result_and_the_outcome() {
    let limits = Vec::from_iter(PROTOCOLS.iter().map(|protocol| (protocol.meta().id, 5_000.0)));
    measure("skip", &limits, &|visitor| {
        visitor.watch_to_the_end();
        visitor.press(Crash);
        visitor.watch(1_000.0, &|_| false);
        let write = visitor.player.next_write().map(|_| visitor.write());
        assert!(visitor.player.can_skip_to_outcome(), "{}", visitor.story());
        visitor.press(Skip);
        visitor.watch(PATIENCE_MS, &|visitor| {
            let result = match (write, visitor.session().meta().service) {
                (None, _) => String::new(),
                (Some(_), Service::SingleDecision) => "the chosen value is".to_owned(),
                (Some(write), _) => write.to_string(),
            };
            visitor.player.outcome(RunSide::First).is_some()
                && visitor.screen.iter().any(|(_, text)| text.contains(&result))
        })
    });
}
