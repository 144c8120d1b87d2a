//! Simulation tests for the bully algorithm: lesson outcomes, message complexity and random faults.

use std::collections::BTreeSet;

use quorate_bully::{Bully, Message, Timer};
use quorate_core::{NodeId, entry};
use quorate_protocol_harness::{
    A, B, C, D, E, NodeHarness, ProtocolHarness, holds, play_and_record, view, violations,
};
use quorate_simulator::Run;
use quorate_test_tiers::seeds;

quorate_conformance::conformance! {
    bully: quorate_bully::Bully,
}

quorate_conformance::transcripts! {
    quorate_bully::Bully: election, halting until 1100, slow,
}

const BULLY: ProtocolHarness = ProtocolHarness(entry::<Bully>());

/// Returns the message count of the latest election and the number of coordinators.
fn metrics(run: &Run) -> [u64; 2] {
    let metrics = run.world().measure();
    [metrics[0].numerator, metrics[1].numerator]
}

fn is_coordinator(run: &Run, node: NodeId) -> bool {
    view(run, node).role.id == "coordinator"
}

#[test]
fn highest_live_node_wins_election() {
    let run = BULLY.run_example("election");
    assert!(is_coordinator(&run, D));
    for node in [A, B, C] {
        assert_eq!(view(&run, node).relations[0].to, D);
    }
}

/// In the textbook variant, the old coordinator remains active until it receives the announcement.
/// The halt phase prevents this overlap.
#[test]
fn takeover_has_two_coordinators_only_in_textbook_variant() {
    for (id, expect_two_coordinators) in [("return", true), ("halting", false)] {
        let run = BULLY.run_example(id);
        assert!(is_coordinator(&run, E), "{id}");
        assert_eq!(metrics(&run)[1], 1, "{id}");
        assert_eq!(
            view(&run, D).relations.len(),
            1,
            "D should follow E and no longer presume it down"
        );
        assert_eq!(holds(&run, "TwoCoordinators"), expect_two_coordinators, "{id}");
    }
}

#[test]
fn late_replies_cause_split_brain_in_both_variants() {
    for variant in [0, 1] {
        let mut scenario = BULLY.example("slow");
        scenario.setup.parameters.set(BULLY.0.meta(), 0, variant);
        let run = quorate_protocol_harness::play(&scenario);
        assert!(holds(&run, "TwoCoordinators"), "{variant}");
        assert_eq!(
            violations(&run),
            [""; 0],
            "split brain after a false timeout should not be reported as a violation"
        );
    }
}

/// The node with the highest ID crashes. If the node with the lowest ID detects the crash first,
/// every node starts an election.
#[test]
fn message_count_is_quadratic_at_worst_and_linear_at_best() {
    for nodes in 3..=8_u16 {
        let highest = NodeId::new(nodes - 1);
        let messages = |initiator: NodeId| {
            let script = format!("bully n{nodes} d10\n500 crash {highest}");
            metrics(&BULLY.play(&format!("{script}\n505 fire {initiator} silence\n750 end")))[0]
        };
        let nodes = u64::from(nodes);
        assert_eq!(messages(A), nodes * nodes - nodes - 1);
        assert_eq!(messages(NodeId::new(nodes as u16 - 2)), nodes - 1);
    }
}

/// No majority is required, so each side of a partition elects a coordinator. The sides merge after
/// the partition heals.
#[test]
fn partition_has_two_coordinators_until_healed() {
    for variant in ["textbook", "paper"] {
        let script = format!("bully n5 Pform-{variant}\n400 cut AB-CDE");
        let partitioned = BULLY.play(&format!("{script}\n1200 end"));
        assert!(is_coordinator(&partitioned, B) && is_coordinator(&partitioned, E), "{variant}");
        let healed = BULLY.play(&format!("{script}\n1200 heal\n2000 end"));
        assert_eq!((is_coordinator(&healed, E), metrics(&healed)[1]), (true, 1), "{variant}");
    }
}

/// A restarted or reconnected node rejoins the group without making the coordinator run a new
/// election.
#[test]
fn coordinator_reannounces_without_new_election() {
    for faults in ["500 crash A\n800 start A", "500 cut A-BCDE\n1100 heal"] {
        let scenario = BULLY.scenario(&format!("bully n5\n{faults}\n1400 end"));
        let (run, record) = play_and_record(&scenario);
        assert_eq!(view(&run, A).relations[0].to, E, "{faults}");
        let rules = record.events.iter().filter(|event| event.location == Some(E));
        let leads_rules =
            rules.flat_map(|event| &event.rules).filter(|rule_fired| rule_fired.rule.id == "LEADS");
        assert_eq!(leads_rules.count(), 1, "{faults}");
    }
}

/// Node C restarts while B is halting A, or while B is announcing itself as the coordinator.
#[test]
fn higher_candidate_wins_concurrent_elections() {
    let slow_link = "0 delay A-C 1\n0 delay B-C 20\n";
    for (delays, restart_time) in [(slow_link, 452), ("", 467)] {
        let crash = "300 crash C\n400 fire B silence";
        let script =
            format!("bully n3 d5 Pform-paper\n{delays}{crash}\n{restart_time} start C\n900 end");
        let run = BULLY.play(&script);
        assert_eq!(violations(&run), [""; 0], "{script}");
        assert!(is_coordinator(&run, C));
    }
}

/// Node C restarts during B's election, and then node A restarts. If C sent `Halt` to all nodes at
/// once, A would restart just after receiving the message and would lose its halted state. No
/// message is lost or late.
#[test]
fn restart_during_concurrent_elections_leaves_one_coordinator() {
    for (options, faults) in [
        (
            "tdatagram",
            "449 delay A-B 5\n449 delay B-C 10\n451 start C\n453500u crash A\n453500u start A\n\
             456 delay A-B 20",
        ),
        ("", "440 delay B-C 10\n444 start C\n447 crash A\n447 start A\n451500u delay A-B 20"),
    ] {
        let header = format!("bully n3 d1 Pform-paper {options}");
        let run_until = |end| {
            BULLY.play(&format!("{header}\n300 crash C\n400 fire B silence\n{faults}\n{end} end"))
        };
        for time in 460..520 {
            let run = run_until(time);
            let coordinators = [A, B, C].map(|node| view(&run, node).epoch);
            let coordinators: BTreeSet<_> =
                coordinators.into_iter().filter(|count| *count != 0).collect();
            assert!(coordinators.len() <= 1, "{faults}\nat {time} ms: {coordinators:?}");
        }
        let run = run_until(900);
        assert_eq!(violations(&run), [""; 0], "{faults}");
        assert!(is_coordinator(&run, C), "{faults}");
    }
}

#[test]
fn candidate_halts_nodes_in_descending_order() {
    let states_at = |time: u64| {
        let script = format!("bully n4 d10 Pform-paper\n400 crash BD\n1200 start D\n{time} end");
        let run = BULLY.play(&script);
        [
            view(&run, A).role.id == "waiting",
            view(&run, C).role.id == "waiting",
            is_coordinator(&run, D),
        ]
    };
    // Node C replies at 1220 ms, the request to B times out at 1270 ms, and A replies at 1290 ms.
    assert_eq!(states_at(1275), [false, true, false]);
    assert_eq!(states_at(1285), [true, true, false]);
    assert_eq!(states_at(1295), [true, true, true]);
}

/// The halt phase takes longer than the election result timeout, so a halted node starts another
/// election. That node must still accept the candidate that halted it.
#[test]
fn halted_node_accepts_candidate_after_timeout() {
    let mut node = NodeHarness::<Bully>::boot(A, "n3 Pform-paper");
    node.deliver(C, Message::Halt).fire(Timer::Coordinator).deliver(B, Message::Answer);
    node.deliver(C, Message::Coordinator);
    assert_eq!(node.state().coordinator(), Some(C));
}

/// Node C is down when B probes it, and restarts before B times out. This is not a false timeout,
/// so the monitor must keep checking that the nodes agree on the coordinator, and must report the
/// violation caused by `ACCEPTS_ANY_COORDINATOR` (bug b2).
#[test]
fn one_coordinator_is_still_checked_after_a_restart() {
    let restart = "100 crash C\n150 delay B-C 20\n200 fire B silence\n245 start C";
    let race = "700 delay B-C 2\n700 delay A-B 20\n800 crash C\n900 fire B silence\n995 start C";
    let run = BULLY.play(&format!("bully n3 d2 Pform-paper Bb2\n{restart}\n{race}\n1400 end"));
    assert_eq!(violations(&run), ["OneCoordinator"]);
}

#[test]
fn properties_hold_under_random_faults_for_any_seed() {
    let settings: quorate_protocol_harness::Settings =
        &[("form", &[0, 1]), ("answer", &[50, 20, 200]), ("check", &[100, 30])];
    BULLY.assert_no_violations_under_faults(seeds(12, 300), 1..10, settings);
}

#[test]
fn late_accepted_message_is_ignored() {
    let mut node = NodeHarness::<Bully>::boot(B, "n3 Pform-paper");
    node.deliver(C, Message::Answer).deliver(A, Message::Accepted);
    assert_eq!(node.state().coordinator(), None);
}

#[test]
fn node_records_coordinator_changes() {
    let mut node = NodeHarness::<Bully>::boot(A, "n3");
    for from in [C, C, B, C] {
        node.deliver(from, Message::Coordinator);
    }
    assert!(node.state().coordinator_history.iter().eq(&[C, B, C]));
}
