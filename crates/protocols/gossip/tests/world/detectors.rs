//! Simulation tests for the failure detectors.

use quorate_core::entry;
use quorate_gossip::detectors::Heartbeats;
use quorate_protocol_harness::{ProtocolHarness, violations};
use quorate_test_tiers::seeds;

use crate::rule_fire_count;

quorate_conformance::transcripts! {
    quorate_gossip::detectors::Heartbeats:
    timeouts, false_positive,
}

const HEARTBEATS: ProtocolHarness = ProtocolHarness(entry::<Heartbeats>());

/// A clock jump is indistinguishable from a local pause. All detectors restart their timers, even
/// for a member that the primary detector has already declared failed.
#[test]
fn clock_jump_restarts_all_detectors() {
    for detector in ["fixed", "random", "accrual", "monitor"] {
        let script = format!(
            "detectors n3 x1 Pdetector-{detector} Pquorum-2
             3000 crash C
             4000 jump A 5000
             12000 end"
        );
        assert_eq!(violations(&HEARTBEATS.play(&script)), [""; 0], "{detector}");
    }
}

#[test]
fn all_nodes_remove_failed_member() {
    let script = "detectors n4 x1\n3000 crash C\n12000 end";
    assert_eq!(rule_fire_count(HEARTBEATS, script, "FORGETS"), 3);
}

/// Heartbeats arrive every 3 s, but the timeout is 1 s. A member that receives a failure report
/// about itself rejects the report.
#[test]
fn member_refutes_report_about_itself() {
    let header = "detectors n2 x1 Pdetector-monitor Pquorum-1 Pgossip-3000 Pfail-1000";
    let fire_count = |rule| rule_fire_count(HEARTBEATS, &format!("{header}\n12000 end"), rule);
    assert_eq!(fire_count("ENOUGH_REPORT"), 0);
    let denials = fire_count("WAITS_ON");
    assert!(denials > 0);
    assert_eq!(
        fire_count("REPORTS"),
        fire_count("FIXED_EXPIRES") + denials,
        "expected one retry per rejected report"
    );
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    let settings: [(&str, &[u32]); 5] = [
        ("detector", &[0, 1, 2, 3]),
        ("model", &[0, 1, 2, 3]),
        ("partners", &[1, 3]),
        ("phi", &[8, 1, 3]),
        ("fail", &[1_500, 400]),
    ];
    HEARTBEATS.assert_no_violations_under_faults(seeds(12, 160), 4..8, &settings);
}

/// The pause is too short for node B to detect, and three of B's timers fire together when the
/// pause ends.
#[test]
fn timeouts_delayed_by_pause_count_as_randomized() {
    let script = "detectors n5 c0 x11 l90 Pgossip-1000 Ppartners-5
        2000 cut B-E
        3700 pause ABCDE
        5350 resume B
        5351 end";
    assert_eq!(violations(&HEARTBEATS.play(script)), [""; 0]);
}
