//! Simulation tests for direct mail, including the cases in which it loses updates.

use quorate_core::entry;
use quorate_gossip::direct_mail::DirectMail;
use quorate_protocol_harness::ProtocolHarness;
use quorate_simulator::Run;
use quorate_test_tiers::seeds;

use crate::rule_fire_count;

quorate_conformance::transcripts! {
    quorate_gossip::direct_mail::DirectMail:
    late_letter, overflow, unlisted,
}

const DIRECT_MAIL: ProtocolHarness = ProtocolHarness(entry::<DirectMail>());

/// Returns four metrics: the fraction of sites that lack the latest update, followed by the counts
/// of queued, dropped and sent messages.
fn metrics(run: &Run) -> [f64; 4] {
    let metrics = run.world().measure();
    let values = metrics.iter().map(|metric| metric.numerator as f64 / metric.denominator as f64);
    values.collect::<Vec<_>>().try_into().expect("expected four metrics")
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    let settings: quorate_protocol_harness::Settings =
        &[("queue", &[4, 1, 2, 64]), ("retry", &[500, 100, 3_000]), ("unlisted", &[0, 1, 3])];
    DIRECT_MAIL.assert_no_violations_under_faults(seeds(12, 300), 1..9, settings);
}

#[test]
fn update_costs_one_message_per_peer() {
    assert_eq!(metrics(&DIRECT_MAIL.run_example("letters")), [0.0, 0.0, 0.0, 19.0]);
}

/// Messages lost in the network are retransmitted, but updates lost to a queue overflow or an
/// incomplete membership list are never recovered.
#[test]
fn dropped_updates_are_never_recovered() {
    let mut script = String::from("direct-mail n3 c1 x1 w0 Pqueue-1 Pretry-100\n0 cut C-AB\n");
    script += "100 X A S5\n200 X A S6 y\n1000 heal\n";
    let before = DIRECT_MAIL.play(&format!("{script}900 end"));
    assert_eq!(metrics(&before)[..3], [1.0 / 3.0, 1.0, 1.0]);
    let after = DIRECT_MAIL.play(&format!("{script}9000 end"));
    assert_eq!(metrics(&after)[..3], [0.0, 0.0, 1.0]);
    let unlisted = DIRECT_MAIL.run_example("unlisted");
    assert_eq!(metrics(&unlisted)[..3], [1.0 / 5.0, 0.0, 0.0]);
}

#[test]
fn duplicate_request_is_applied_once() {
    let script = "direct-mail n3 c1 x1 w0\n100 X A S5\n100 copy X-A 1\n2000 end";
    assert_eq!(rule_fire_count(DIRECT_MAIL, script, "TAKES_UPDATE"), 1);
}
