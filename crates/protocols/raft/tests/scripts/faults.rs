//! Randomized tests with faults, varied settings and frequent admin commands.

use quorate_core::random::{Purpose, Random, below};
use quorate_core::time::MILLISECOND;
use quorate_core::{AdminCommand, NodeId};
use quorate_history_checker::Verdict;
use quorate_protocol_harness::{
    B, C, E, Settings, any_node_halted, play, random_scenario, set, violations,
};
use quorate_scenario::{Scenario, link};
use quorate_simulator::{Action, FaultIntensity, SAFETY_PHASE, ScheduledAction, Setup, Timestamp};
use quorate_test_tiers::seeds;

use crate::cluster::linearizability;
use crate::{RAFT, role};

const SETTINGS: Settings<'_> = &[
    ("membership", &[0, 1]),
    ("reads", &[0, 1, 2]),
    ("snapshot", &[0, 1, 4]),
    ("spares", &[0, 2]),
    ("prevote", &[0, 1]),
    ("checkquorum", &[0, 1]),
    ("autoleave", &[1, 0]),
    ("noop", &[1, 0]),
    ("batch", &[64, 1]),
    ("backoff", &[2, 1, 0]),
    ("sticky", &[0, 1]),
    ("fixedcheck", &[0, 1]),
];

/// Returns a scenario with heavy fault injection and random admin commands. Each command is sent to
/// all servers, so it reaches every leader.
fn with_random_admin_commands(seed: u64) -> Scenario {
    let random = Random::new(seed);
    let draw =
        |subject, count, bound| below(random.draw(Purpose::Choice, subject, 0, count), bound);
    let base_setup = RAFT.setup_for_seed(draw(0, 0, 1 << 20), &(2..7), SETTINGS);
    let setup = Setup { seed, workload: 150 * MILLISECOND, ..base_setup };
    let mut scenario = random_scenario(&setup, FaultIntensity::Heavy);
    let admin_commands = RAFT.0.meta().admin_commands;
    for count in 0..60 {
        // `add` is as likely as `remove` and `learner` combined, so that the voter set does not
        // keep shrinking.
        let kind = [0, 1, 1, 2, 3, 4][draw(1, count, 6) as usize];
        let subject = NodeId::new(draw(2, count, setup.nodes.into()) as u16);
        let command = AdminCommand::new(
            kind,
            admin_commands[usize::from(kind)].takes_node.then_some(subject),
        );
        let at = Timestamp::at(draw(3, count, SAFETY_PHASE));
        let schedule_for = |node| ScheduledAction {
            at,
            action: Action::AdminCommand { node: NodeId::new(node), command },
        };
        scenario.actions.extend((0..setup.nodes).map(schedule_for));
    }
    ScheduledAction::sort(&mut scenario.actions);
    scenario
}

#[test]
fn membership_changes_preserve_properties_and_linearizability_for_any_seed() {
    let check_seed = |seed| {
        let scenario = with_random_admin_commands(seed);
        let run = play(&scenario);
        let (violated, verdict) = (violations(&run), linearizability(&run));
        let passed = violated.is_empty() && !any_node_halted(&run) && verdict == Verdict::Yes;
        (!passed).then(|| format!("{violated:?} {verdict:?} {}", link(&scenario)))
    };
    let failures: Vec<String> = seeds(12, 200).filter_map(check_seed).take(5).collect();
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// In this run, only server E can win an election, but B and C have not yet received the
/// configuration that makes E a member.
#[test]
fn progress_is_not_required_while_new_voter_is_unknown() {
    let mut setup = Setup::new(RAFT.0, 6_816);
    for (id, value) in [("snapshot", 1), ("reads", 3)] {
        set(&mut setup.parameters, RAFT.0.meta(), id, value);
    }
    let run = play(&random_scenario(&setup, FaultIntensity::Heavy));
    assert!([B, C, E].iter().all(|node| role(&run, *node) != "leader"));
    assert_eq!(violations(&run), [""; 0]);
}
