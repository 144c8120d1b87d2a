//! Checks that the event log states what a protocol actually did.

use quorate_catalog::PROTOCOLS;
use quorate_core::Language::English;
use quorate_protocol_harness::play_and_record;
use quorate_scenario::{Scenario, decode};

fn scenario(script: &str) -> Scenario {
    decode(script, PROTOCOLS).expect(script).scenario
}

/// Returns the description of the last firing of a rule, or an empty string if it never fires.
fn last_line(script: &str, rule: &str) -> String {
    let (_, record) = play_and_record(&scenario(script));
    let fired = record.events.iter().flat_map(|event| &event.rules).rfind(|it| it.rule.id == rule);
    fired.map(|it| it.text.render(English)).unwrap_or_default()
}

#[test]
fn accrual_detector_without_samples_names_its_fallback() {
    let script = "detectors n2 gossip=3s fail=5s cleanup=60s ~ 40s crash B ~ 50s end";
    assert_eq!(last_line(script, "PHI_EXCEEDS"), "");
    assert!(last_line(script, "PHI_FALLS_BACK").contains("after 5 s"));
    let setup = scenario(script).setup;
    assert!(setup.protocol.settings_warning(&setup.parameters).is_some());
}

#[test]
fn akka_discards_the_interval_of_a_partition() {
    let script = "detectors n2 detector=accrual model=akka gossip=1s fail=5s cleanup=60s \
                  outage=60s deviation=100ms pause=3s ~ 20s cut A-B ~ 50s heal ~ 80s crash B ~ \
                  130s end";
    assert!(last_line(script, "PHI_EXCEEDS").contains("after 4.5"));
}

#[test]
fn timestamp_tie_goes_to_the_tombstone_and_then_to_the_larger_value() {
    for (x, y, winner) in [("D", "S4", "†"), ("S4", "D", "†"), ("S9", "S4", "9"), ("S4", "S9", "9")]
    {
        let script = format!(
            "nwr n3 c2 w0 d10 k0 versions=timestamp ~ 10 X A {x} ~ 10 Y B {y} ~ 200 X C G ~ 400 end"
        );
        assert!(last_line(&script, "RETURNS").contains(&format!("x = {winner},")), "{script}");
    }
}

#[test]
fn siblings_are_listed() {
    let script = "nwr n3 w0 ~ 10 X A S1 ~ 100 Y B S2 ~ 300 X A G ~ 500 end";
    for rule in ["KEEPS_SIBLINGS", "REPORTS", "RETURNS_SIBLINGS"] {
        assert!(last_line(script, rule).contains("1|2"), "{rule}");
    }
}

#[test]
fn election_counts_only_voters() {
    let script = "raft n2 c1 w0 spares=1 membership=joint autoleave=0 ~ 10 fire A election ~ \
                  200 admin A add B ~ 200 admin A remove A ~ 600 cut A-B ~ 600 admin A leave ~ \
                  650 crash A ~ 700 heal ~ 700 start A ~ 800 X L S5 ~ 5s end";
    let (_, record) = play_and_record(&scenario(script));
    let mut lines = record.events.iter().flat_map(|it| &it.rules).map(|it| it.text.render(English));
    let line = lines.rfind(|line| line.starts_with("A wins")).expect("A wins an election");
    assert!(line.contains("votes (1)") && !line.ends_with("term 1"), "{line}");
}

#[test]
fn election_names_its_trigger() {
    assert!(last_line("raft n3 ~ 1s end", "STARTS_ELECTION").contains("times out"));
    assert!(last_line("raft n3 prevote=1 ~ 1s end", "STARTS_ELECTION").contains("pre-vote"));
}
