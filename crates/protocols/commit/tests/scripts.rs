//! Simulation tests for the commit protocols: message costs, blocking, recovery and random faults.

use quorate_commit::{PaxosCommit, ThreePhaseCommit, TwoPhaseCommit};
use quorate_core::{Outcome, Value, entry};
use quorate_history_checker::{Bounds, Store, Verdict, check};
use quorate_protocol_harness::{
    A, B, C, D, ProtocolHarness, Settings, client_history, play, play_and_record, random_scenario,
    view, violations,
};
use quorate_simulator::{FaultIntensity, Packet, Run};
use quorate_test_tiers::{by_tier, seeds};

quorate_conformance::conformance! {
    two_phase_commit: quorate_commit::TwoPhaseCommit,
    three_phase_commit: quorate_commit::ThreePhaseCommit,
    paxos_commit: quorate_commit::PaxosCommit,
}

mod two_phase {
    quorate_conformance::transcripts! {
        quorate_commit::TwoPhaseCommit: transfer, veto, blocked, cooperative,
    }
}

mod three_phase {
    quorate_conformance::transcripts! {
        quorate_commit::ThreePhaseCommit: transfer, quorum,
    }
}

mod paxos {
    quorate_conformance::transcripts! {
        quorate_commit::PaxosCommit: transfer, missing_vote,
    }
}

const TWO_PHASE: ProtocolHarness = ProtocolHarness(entry::<TwoPhaseCommit>());
const THREE_PHASE: ProtocolHarness = ProtocolHarness(entry::<ThreePhaseCommit>());
const PAXOS: ProtocolHarness = ProtocolHarness(entry::<PaxosCommit>());
const ALL: [ProtocolHarness; 3] = [TWO_PHASE, THREE_PHASE, PAXOS];

const INITIAL_BALANCES: [i64; 4] = [0, 100, 100, 40];
const BALANCES_AFTER_TRANSFER: [i64; 4] = [30, 90, 90, 30];

/// Runs a transfer of $30 in a cluster of four sites. The votes are sent at 124 ms.
fn run_transfer(protocol: ProtocolHarness, options: &str, actions: &str) -> Run {
    let id = protocol.0.meta().id;
    let script = format!("{id} n4 c1 w0 d10 k2 {options}\n100 ask X A A30\n{actions}");
    let run = protocol.play(&script);
    assert_eq!(violations(&run), [""; 0], "{script}");
    run
}

fn balances(run: &Run) -> [i64; 4] {
    [A, B, C, D].map(|site| match view(run, site).fields[0].value {
        Value::Number(balance) => balance,
        _ => panic!("the first field should be the balance"),
    })
}

fn roles(run: &Run) -> [&'static str; 3] {
    [B, C, D].map(|site| view(run, site).role.id)
}

fn metric(run: &Run, id: &str) -> u64 {
    let mut metrics = run.world().setup().protocol.meta().metrics.iter();
    run.world().measure()
        [metrics.position(|metric| metric.id == id).expect("the metric should exist")]
    .numerator
}

#[test]
fn message_counts_and_latency_match_lessons() {
    for (protocol, options, messages, delays) in
        [(TWO_PHASE, "", 9, 3), (THREE_PHASE, "", 15, 5), (PAXOS, "", 15, 4), (PAXOS, "Pf-0", 9, 3)]
    {
        let run_until =
            |time: u64| run_transfer(protocol, &format!("k0 {options}"), &format!("{time} end"));
        assert_eq!(metric(&run_until(109 + 10 * delays), "locked"), 3);
        assert_eq!(balances(&run_until(111 + 10 * delays)), BALANCES_AFTER_TRANSFER);
        assert_eq!(metric(&run_until(2_000), "messages"), messages);
    }
}

#[test]
fn two_phase_commit_blocks_until_coordinator_restarts() {
    for (protocol, options) in [(TWO_PHASE, ""), (TWO_PHASE, "Pcooperative-0"), (PAXOS, "Pf-0")] {
        assert_eq!(
            roles(&run_transfer(protocol, options, "130 crash A\n12000 end")),
            ["blocked"; 3]
        );
        let run = run_transfer(protocol, options, "130 crash A\n12000 start A\n13000 end");
        assert_eq!((roles(&run), balances(&run)), (["aborted"; 3], INITIAL_BALANCES));
    }
}

#[test]
fn quorum_decides_without_coordinator() {
    for protocol in [THREE_PHASE, PAXOS] {
        for fault in ["crash A", "cut A-BCD", "block A-BCD"] {
            for time in 123..175 {
                let roles = roles(&run_transfer(protocol, "", &format!("{time} {fault}\n900 end")));
                assert!(roles == ["committed"; 3] || roles == ["aborted"; 3], "{time} {fault}");
            }
        }
    }
}

#[test]
fn leader_without_inbound_links_does_not_block_quorum() {
    for protocol in [THREE_PHASE, PAXOS] {
        let run = run_transfer(protocol, "n5", "130 crash A\n200 block CDE-B\n2000 end");
        assert_eq!(metric(&run, "locked"), 2, "only A and B should hold locks");
    }
}

/// The PreCommit message to site C is still in flight when the coordinator crashes. The message is
/// lost when the connection closes.
#[test]
fn one_crash_breaks_timeout_termination_but_not_quorum_termination() {
    let play = |bug: &str| {
        let header = format!("three-phase-commit n3 c1 w0 d10 k1 tstream {bug}");
        THREE_PHASE.play(&format!("{header}\n0 delay A-C 20\n100 X A A2\n166 crash A\n1000 end"))
    };
    let decisions = |run: &Run| [B, C].map(|site| view(run, site).role.id);
    let (timeouts, quorum) = (play("Bc5"), play(""));
    assert_eq!(decisions(&timeouts), ["committed", "aborted"]);
    assert!(violations(&timeouts).contains(&"AC1"));
    assert_eq!((decisions(&quorum), violations(&quorum)), (["committed"; 2], vec![]));
}

#[test]
fn timeout_termination_agrees_only_if_precommit_reaches_all_or_none() {
    for time in 113..175 {
        let run =
            run_transfer(THREE_PHASE, "Bc5", &format!("{time} crash A\n700 start A\n800 end"));
        assert_eq!(metric(&run, "locked"), 0, "{time}");
    }
    assert_eq!(metric(&THREE_PHASE.run_example("partition"), "money"), 370);
    let quorum = THREE_PHASE.run_example("quorum");
    assert_eq!((metric(&quorum, "money"), metric(&quorum, "locked")), (340, 0));
}

/// Sites A and B have precommitted. Site C sends PreAbort to D and E and then aborts. Sites D and E
/// receive the PreAbort but not the Abort, and later reconnect to A and B.
#[test]
fn higher_ballot_preabort_overrides_precommit() {
    let faults = "135 cut AB-CDE\n421 cut C-DE\n430 crash CE\n440 heal";
    let run = run_transfer(THREE_PHASE, "n5", &format!("{faults}\n450 end"));
    assert_eq!(roles(&run)[1..], ["aborted", "preaborted"]);
    assert_eq!(
        roles(&run_transfer(THREE_PHASE, "n5", &format!("{faults}\n1500 end"))),
        ["aborted"; 3]
    );
}

#[test]
fn cooperative_termination_needs_decided_or_unprepared_site() {
    let one_site_decided = "135 cut A-BC\n150 crash A\n900 end";
    assert_eq!(roles(&run_transfer(TWO_PHASE, "", one_site_decided)), ["committed"; 3]);
    let without_cooperation = run_transfer(TWO_PHASE, "Pcooperative-0", one_site_decided);
    assert_eq!(roles(&without_cooperation), ["blocked", "blocked", "committed"]);
    let has_not_voted = "105 cut A-D\n130 crash A\n900 end";
    assert_eq!(roles(&run_transfer(TWO_PHASE, "", has_not_voted)), ["aborted"; 3]);
}

#[test]
fn presumed_abort_skips_forced_write_and_acks() {
    for (presume, sent_at, acks) in [(1, 134_000, 0), (0, 136_000, 3)] {
        let script =
            format!("two-phase-commit w0 d10 k2 Ppresume-{presume}\n100 X A A150\n900 end");
        let (_, record) = play_and_record(&TWO_PHASE.scenario(&script));
        let sent = |id: &'static str| {
            let kinds = TWO_PHASE.0.meta().message_kinds;
            record.events.iter().filter(move |event| {
                let mut packets = event.sent.iter().map(|sent| &sent.packet);
                packets.any(|packet| match packet {
                    Packet::Message(message) => kinds[message.kind()].id == id,
                    _ => false,
                })
            })
        };
        assert_eq!(sent("abort").map(|event| event.timestamp.tick).collect::<Vec<_>>(), [sent_at]);
        assert_eq!(sent("ack").count(), acks);
    }
}

#[test]
fn extreme_amounts_are_rejected_and_remainders_are_refunded() {
    let (max, min) = (i64::MAX, i64::MIN);
    let extreme_requests = format!("200 X A S{max}\n200 X A A{max}\n200 X A S{min}\n200 X A A-31");
    for protocol in ALL {
        let balances_after = |extra_actions| {
            balances(&run_transfer(
                protocol,
                "",
                &format!("{extreme_requests}\n{extra_actions}1500 end"),
            ))
        };
        assert_eq!(balances_after(""), BALANCES_AFTER_TRANSFER);
        assert_eq!(balances_after("200 X A A1\n200 X A A1\n"), [32, 89, 89, 30]);
        assert_eq!(balances_after("200 X A A1\n200 X A A1\n200 X A D\n"), INITIAL_BALANCES);
    }
}

#[test]
fn clients_see_linearizable_accounts_under_faults() {
    for protocol in ALL {
        let mut completed_count = 0;
        let runs = by_tier(6, 40);
        for seed in 0..runs {
            let run = play(&random_scenario(
                &protocol.setup_for_seed(seed, &(3..6), &[]),
                FaultIntensity::Heavy,
            ));
            let history = client_history(&run, |_| true);
            let verdict = check(Store::default(), &history, Bounds::default()).verdict;
            assert_eq!(verdict, Verdict::Yes, "{} {seed}", protocol.0.meta().id);
            let operations =
                run.world().clients().iter().flat_map(|client| client.operations().iter());
            completed_count += operations
                .filter(|operation| matches!(operation.returned, Some((_, Outcome::Done(_)))))
                .count();
        }
        assert!(
            completed_count > 10 * runs as usize,
            "too few operations completed: {completed_count}"
        );
    }
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    let timeouts: Settings = &[("decision", &[200, 30, 400]), ("votes", &[150, 40, 600])];
    let variant_settings: [Settings; 3] =
        [&[("presume", &[1, 0, 1]), ("cooperative", &[1, 0, 1])], &[], &[("f", &[1, 0, 2, 3, 4])]];
    for (protocol, variant_settings) in ALL.into_iter().zip(variant_settings) {
        protocol.assert_no_violations_under_faults(
            seeds(12, 200),
            2..10,
            &[timeouts, variant_settings].concat(),
        );
    }
}
