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
    fired.map_or_default(|it| it.text.render(English))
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

/// Checks the last line of each rule. An empty expectation means that the rule never fires.
fn assert_lines(cases: &[(&str, &str, &str)]) {
    for (script, rule, expected) in cases {
        let line = last_line(script, rule);
        let is_expected = line.contains(expected) && line.is_empty() == expected.is_empty();
        assert!(is_expected, "{rule} in {script}: {line}");
    }
}

#[test]
fn multi_paxos_counts_only_members_in_a_quorum() {
    let three = "multi-paxos n5 c2 x1 w0~10 fire A election~200 order A remove E\
                 ~400 order A remove D";
    assert_lines(&[
        (&format!("{three}~600 delay A-BC 40~700 X A S5~800 end"), "CHOSEN", "quorum of 2"),
        (&format!("{three}~600 delay B-AC 40~700 fire B election~800 end"), "LEADS", "quorum of 2"),
    ]);
}

#[test]
fn a_promise_counts_the_proposals_that_are_known_to_be_chosen() {
    let script = "multi-paxos n3 c1 w0 d10 k1 electionmin=10s electionmax=10s~10 fire A election\
                  ~100 cut C-AB~150 X A S5~421 heal~421 fire C election~500 end";
    assert_lines(&[(script, "PROMISES", "reports 1 accepted proposal from slot 1")]);
}

#[test]
fn a_rule_fires_only_where_its_reason_applies() {
    let jump = "w0~10 fire A election~300 jump B 1000~2500 end";
    let restart = "three-phase-commit w0~100 X A A3~155 crash A~200 start A~400 end";
    let resend = "basic-paxos n3 c2 x1 w0~0 drop next BC-A promise~100 X A S1~350 end";
    assert_lines(&[
        (&format!("multi-paxos {jump}"), "DISTRUSTS_CLOCK", ""),
        (&format!("multi-paxos reads=lease {jump}"), "DISTRUSTS_CLOCK", "granted by B"),
        (restart, "MISSES_VOTES", ""),
        (restart, "PRESUMES_ABORT", "no precommit"),
        (resend, "RESENDS", "to B and C"),
        ("swim~1000 cut ABC-DEF~9000 heal~9122 end", "DOUBTS_DEATH", "as dead, but F only"),
        ("swim~1000 crash D~3000 end", "DOUBTS_DEATH", ""),
    ]);
}

#[test]
fn an_observer_switches_no_vote() {
    let (_, record) = play_and_record(&scenario("zab n5 c2 x2 w0 observers=2~30 end"));
    let switches = record
        .events
        .iter()
        .filter(|event| event.rules.iter().any(|fired| fired.rule.id.starts_with("CHANGES_VOTE")));
    let highest = switches.filter_map(|event| event.location).max();
    assert!(highest.is_some_and(|node| node.index() < 3), "{highest:?}");
}

#[test]
fn a_site_that_holds_back_its_rumors_reports_no_reply() {
    let (_, record) = play_and_record(&scenario("rumor mode=pull k0~100 X A S5~1500 end"));
    let mut replies = Vec::from_iter(&record.events);
    replies.retain(|event| event.rules.iter().any(|fired| fired.rule.id == "ANSWERS_PULL"));
    assert!(!replies.is_empty() && replies.iter().all(|event| !event.sent.is_empty()));
}
