//! Simulation tests for anti-entropy: properties under faults, example outcomes and the cost of
//! each reconciliation method.

use quorate_core::{Parameters, entry};
use quorate_gossip::anti_entropy::AntiEntropy;
use quorate_protocol_harness::{ProtocolHarness, play_checked, random_scenario};
use quorate_simulator::{FaultIntensity, Run, Setup};
use quorate_test_tiers::seeds;

use crate::rule_fire_count;

quorate_conformance::transcripts! {
    quorate_gossip::anti_entropy::AntiEntropy:
    merkle until 1400, death_certificate,
}

const ANTI_ENTROPY: ProtocolHarness = ProtocolHarness(entry::<AntiEntropy>());

/// Returns the metric with the given ID.
fn metric(run: &Run, id: &str) -> f64 {
    let index = ANTI_ENTROPY.0.meta().metrics.iter().position(|metric| metric.id == id);
    let value = run.world().measure()[index.expect("the metric should exist")];
    value.numerator as f64 / value.denominator as f64
}

#[test]
fn examples_converge() {
    let missing_fraction = |id: &str| metric(&ANTI_ENTROPY.run_example(id), "lacking");
    for id in ["compare", "rumor", "mail-backed", "resurrection", "dormant", "merkle"] {
        assert_eq!(missing_fraction(id), 0.0, "{id}");
    }
}

/// Returns every valid combination of dissemination method, direction, reconciliation method and
/// timing.
fn variants() -> impl Iterator<Item = Parameters> {
    let combinations = (0..3 * 3 * 5 * 2).map(|index| {
        let mut parameters = Parameters::defaults(ANTI_ENTROPY.0.meta());
        let values = [index % 3, index / 3 % 3, index / 9 % 5, index / 45];
        for (id, value) in ["way", "mode", "exchange", "timing"].into_iter().zip(values) {
            quorate_protocol_harness::set(&mut parameters, ANTI_ENTROPY.0.meta(), id, value);
        }
        parameters
    });
    combinations.filter(|parameters| ANTI_ENTROPY.0.validate_settings(parameters, 8).is_none())
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    assert_eq!(variants().count(), 3 * 2 * (3 * 3 + 2));
    for round in seeds(1, 1) {
        for (parameters, seed) in variants().zip(round..) {
            let setup = Setup { parameters, ..Setup::new(ANTI_ENTROPY.0, seed) };
            play_checked(&random_scenario(&setup, FaultIntensity::Heavy));
        }
    }
}

/// One of ten keys changes. The more precisely a reconciliation method locates the changed key, the
/// fewer items it sends.
#[test]
fn reconciliation_cost_depends_on_method() {
    let keys: String = ('a'..='j').map(|key| format!("0 X A S1 {key}\n")).collect();
    let items_sent = |exchange: &str| {
        let header = format!("anti-entropy n8 c1 x1 w0 Pexchange-{exchange} Pwindow-1500\n{keys}");
        let before = ANTI_ENTROPY.play(&format!("{header}4000 end"));
        let after = ANTI_ENTROPY.play(&format!("{header}4000 X A S2 c\n6000 end"));
        assert_eq!((metric(&before, "lacking"), metric(&after, "lacking")), (0.0, 0.0));
        metric(&after, "sent") - metric(&before, "sent")
    };
    let [full, checksum, recent, peel_back, merkle] =
        ["everything", "checksum", "recent", "peelback", "merkle"].map(items_sent);
    assert!(full > 4.0 * checksum.max(recent), "{full} {checksum} {recent}");
    assert!(checksum > 2.0 * merkle.max(peel_back), "{checksum} {merkle} {peel_back}");
}

#[test]
fn duplicate_request_is_applied_once() {
    let script = "anti-entropy n3 c1 x1 w0\n100 X A S5\n100 copy X-A 1\n2000 end";
    assert_eq!(rule_fire_count(ANTI_ENTROPY, script, "TAKES_UPDATE"), 1);
}

/// Only unacknowledged mail is retransmitted, including after the sender restarts.
#[test]
fn mail_is_retransmitted_until_acknowledged() {
    let retransmissions = |faults: &str| {
        let header = "anti-entropy n3 c1 x1 w0 Pway-mail Pbehind-10";
        rule_fire_count(
            ANTI_ENTROPY,
            &format!("{header}\n100 X A S5\n{faults}5000 end"),
            "MAILS_AGAIN",
        )
    };
    assert_eq!(retransmissions(""), 0);
    assert_eq!(retransmissions("110 cut A-BC\n200 crash A\n300 start A\n400 heal\n"), 1);
}

/// All sites receive the death certificate, and two of them retain a dormant copy. Every site
/// eventually discards the certificate.
#[test]
fn certificates_are_eventually_discarded() {
    let script = "anti-entropy n5 c1 x1 w0 Pactive-1000 Pretention-2 Pdormant-2000
        0 X A S5
        500 X A D
        8000 end";
    let fire_counts = ["DELETES", "KEEPS_DORMANT", "FORGETS"]
        .map(|rule| rule_fire_count(ANTI_ENTROPY, script, rule));
    assert_eq!(fire_counts, [4, 2, 5]);
}

/// Node C's clock is ahead, so C considers the death certificate expired. C has no value to delete,
/// so it ignores the certificate.
#[test]
fn expired_certificate_is_ignored() {
    let script = "anti-entropy n3 c1 x1 w0 Pactive-2000 Pretention-0
        0 crash C
        0 jump C 5000
        100 X A S5
        600 X A D
        1500 start C
        6000 end";
    assert_eq!(rule_fire_count(ANTI_ENTROPY, script, "LEARNS"), 1, "only B should store the value");
}

/// Node C reconnects with the deleted value after the other sites have discarded the certificate.
/// The active period exceeds the convergence deadline, because liveness is not checked otherwise.
#[test]
fn resurrection_after_certificate_expires_is_not_a_violation() {
    let script = "anti-entropy n3 c1 x1 w0 Pactive-8000 Pretention-0
        0 X A S5
        1200 cut C-AB
        1400 X A D
        12000 heal
        40000 end";
    play_checked(&ANTI_ENTROPY.scenario(script));
    assert_eq!(rule_fire_count(ANTI_ENTROPY, script, "LEARNS"), 4, "the value should spread twice");
}

/// Node E restarts with the deleted value, and one of the two retention sites reactivates the death
/// certificate. The reactivation spreads to the other retention site, so at both sites the
/// certificate becomes dormant a second time.
#[test]
fn reactivation_spreads_to_dormant_certificates() {
    let script = "anti-entropy n5 c1 x1 w0 Pactive-2000 Pretention-2
        0 X A S5
        1200 crash E
        1400 X A D
        5000 start E
        9000 end";
    let fire_counts =
        ["REACTIVATES", "KEEPS_DORMANT"].map(|rule| rule_fire_count(ANTI_ENTROPY, script, rule));
    assert_eq!(fire_counts, [1, 4]);
}
