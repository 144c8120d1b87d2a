//! Checks what an outcome says against the state of the nodes, and against what happens next.

use quorate_catalog::PROTOCOLS;
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{
    AnyProtocol, Key, Language, Mark, NodeId, Operation, OperationResult, Outcome, PropertyKind,
    Service, Status, Tick, Tone, Value,
};
use quorate_lesson::{ClusterOutcome, NextAction, OutcomeKind};
use quorate_scenario::{Scenario, action, decode, link, race};
use quorate_simulator::{
    Action, Detail, DiskMode, FaultIntensity, Group, RandomStream, Record, Run, SAFETY_PHASE,
    ScheduledAction, Setup, StreamId, Timestamp, World, components, generate_trial,
};

use crate::common::Failures;

const NEW_VALUE: i64 = 77;

fn run_for(run: &mut Run, duration: Tick) {
    let end = Timestamp::at(run.world().now() + duration);
    run.run_until(end, u64::MAX, &mut Record::default());
}

fn sentence(world: &World) -> String {
    ClusterOutcome::new(world, Language::English).sentence(Language::English)
}

#[test]
fn each_kind_of_run_says_how_it_ended() {
    quorate_catalog::install();
    let mut report = String::new();
    for script in [
        "raft n5 x7 w0 ~ 1000 crash L ~ 3000 end",
        "raft n5 x7 w0 ~ 1000 crash A ~ 2000 cut BC-DE ~ 4000 end",
        "raft n5 x7 w0 ~ 1000 crash ABC ~ 2000 cut D-E ~ 4000 end",
        "raft n5 x7 w0 ~ 1000 cut AB-CDE ~ 4000 end",
        "raft n5 x7 w0 ~ 1000 crash L ~ 1010 end",
        "raft n5 x7 w0 loss=5% ~ 1000 end",
        "1.raft.n5.c1.x1.d20-50.w0.f1.Pheartbeat-100~10.fire.A.election~642.end",
        "multi-paxos n3 x7 w0 ~ 1000 pause AB ~ 2000 end",
        "zab n3 x7 w0 ~ 2000 end",
        "nwr x7 w0 ~ 100 X L S5 ~ 1000 end",
        "basic-paxos n3 x7 w0 ~ 10 end",
        "basic-paxos n3 x7 w0 ~ 10 X L S5 ~ 1000 end",
        "fast-paxos n5 x7 w0 ~ 100 crash CDE ~ 200 X L S5 ~ 1000 end",
        "two-phase-commit n3 x7 w0 d10-10 ~ 100 X L S5 ~ 135 crash A ~ 3000 end",
        "two-phase-commit n3 x7 w0 ~ 100 X L S5 ~ 3000 end",
        "bully n5 x7 ~ 1000 crash E ~ 4000 end",
        "totem n5 x7 w0 ~ 1000 crash C ~ 1010 end",
        "totem n5 x7 w0 ~ 1000 cut AB-CDE ~ 4000 end",
        "rumor n16 x3 w0 ~ 40 X L S5 ~ 5000 end",
        "rumor n8 x7 w0 ~ 0 cut A-BCDEFGH ~ 40 X B S5 ~ 20000 end",
        "anti-entropy n8 x7 w0 ~ 0 cut AB-CDEFGH ~ 40 X C S5 ~ 5000 end",
        "swim n6 c0 x2226571734 ~ 63319u crash C ~ 1503949u cut B-ACDEF ~ 9953895u heal ~ 9960 end",
        "swim n6 c0 x7 ~ 100 crash C ~ 20000 end",
        "vector-clocks n3 ~ 100 crash A ~ 200 end",
    ] {
        let Scenario { setup, actions, end, .. } = decode(script, &[]).expect(script).scenario;
        let mut run = Run::new(&setup, &actions);
        run.run_until(end.expect(script), u64::MAX, &mut Record::default());
        let next = match ClusterOutcome::new(run.world(), Language::English).next {
            Some(NextAction::Repair(repair)) => action(&repair, setup.protocol.meta()),
            other => format!("{other:?}"),
        };
        report += &format!("{script}\n    {} [{next}]\n", sentence(run.world()));
    }
    expect_test::expect_file!["golden/outcomes.txt"].assert_eq(&report);
}

#[test]
fn a_violation_takes_precedence() {
    for protocol in PROTOCOLS {
        let script = protocol.meta().bugs[0].script;
        let Scenario { setup, actions, end, .. } =
            decode(script, PROTOCOLS).expect(script).scenario;
        let mut run = Run::new(&setup, &actions);
        run.run_until(end.expect(script), u64::MAX, &mut Record::default());
        let outcome = ClusterOutcome::new(run.world(), Language::English);
        assert_eq!((outcome.kind, outcome.next), (OutcomeKind::Violated, None), "{script}");
    }
}

#[test]
fn a_race_is_contested_and_ends_with_one_value_for_any_seed() {
    for protocol in PROTOCOLS {
        for seed in quorate_test_tiers::seeds(8, 200) {
            let scenario = race(&Setup { clients: 0, ..Setup::new(*protocol, seed) });
            assert_eq!(scenario.is_some(), protocol.meta().service == Service::SingleDecision);
            let Some(scenario) = scenario else { continue };
            let mut run = Run::new(&scenario.setup, &scenario.actions);
            let mut record = Record::new(Detail::All);
            run.run_until(Timestamp::at(10 * SECOND), u64::MAX, &mut record);
            let rules = || record.events.iter().flat_map(|it| &it.rules).map(|it| it.rule);
            let is_duel = rules().filter(|it| it.id == "PREPARES").count() > 1;
            let is_collision = rules().any(|it| it.mark == Some(Mark::Fault));
            assert!(is_duel || is_collision, "{}", link(&scenario));
            assert!(sentence(run.world()).contains(" is chosen."), "{}", link(&scenario));
        }
    }
}

/// The longest liveness deadline.
fn time_limit(setup: &Setup) -> Tick {
    let limits = setup.protocol.properties().iter().map(|it| match it.expectation {
        PropertyKind::Eventually { within, .. } => within(&setup.parameters, setup.nodes.into()),
        _ => 0,
    });
    limits.fold(SECOND, Tick::max)
}

/// Sends a write, and returns the value in its response if one arrives within the deadline.
fn write(mut run: Run) -> Option<i64> {
    let (client, operation) = (NodeId::client(0), Operation::Set { key: Key::X, value: NEW_VALUE });
    run.apply_action(Action::Request { client, to: None, operation }, &mut Record::default());
    let limit = run.world().extend_for_late_timers(time_limit(run.world().setup()));
    let start = run.world().now();
    loop {
        // The write may have to wait for the client's earlier requests, which get a full deadline.
        let latest = *run.world().client(client)?.operations().last()?;
        match latest.returned.filter(|_| latest.command.operation == operation) {
            Some((_, Outcome::Done(OperationResult::Value(value)))) => return value,
            Some(_) => return None,
            None if run.world().now() > latest.invoked.max(start) + limit => return None,
            None => run_for(&mut run, 20 * MILLISECOND),
        }
    }
}

/// Checks the outcome of a run that has no further actions, and returns the claim that it tested.
fn check(run: &Run) -> Result<&'static str, String> {
    let (world, text) = (run.world(), sentence(run.world()));
    let nodes = || (0..world.setup().nodes).map(NodeId::new);
    let is_up = |node: &NodeId| world.processes()[node.index()].status == Status::Up;
    let view = |node: NodeId| world.processes()[node.index()].node.view(world.parameters_of(node));
    let running = || nodes().filter(is_up);
    let members = || running().filter(|it| view(*it).role.id != "left");
    let words: Vec<_> = text.split([' ', '.']).collect();
    let numbers: Vec<usize> = words.iter().filter_map(|it| it.parse().ok()).collect();
    let from_end = |index: usize| numbers[numbers.len() - 1 - index];
    let leader = NodeId::parse_prefix(&text).filter(|it| it.1.starts_with(" leads")).map(|it| it.0);
    let side_of = |one| running().filter(|it| !world.is_cut(one, *it)).count();
    let (count, actual) = if text.contains("Its side has") || text.contains("is a quorum") {
        (from_end(1), leader.map_or(0, side_of))
    } else if text.contains("side has") {
        let sides = components(world.processes().len(), &|from, to| {
            !is_up(&from) || !is_up(&to) || world.is_cut(from, to)
        });
        (numbers[0], sides.last().map_or(0, Vec::len))
    } else if text.contains("nodes are running") || text.contains(" is running") {
        (numbers.iter().rev().nth(1).copied().unwrap_or(0), running().count())
    } else if text.contains("running nodes ha") && text.contains("SET") {
        let key = Key::new(words[words.len() - 3]).expect("a key");
        let entry = Value::Binding(key, from_end(0) as i64);
        let holders = running().filter(|it| view(*it).store.is_some_and(|it| it.contains(&entry)));
        (numbers[0], holders.count())
    } else if text.contains("believed dead") {
        let accuses = |one, other| {
            view(one).relations.iter().any(|it| (it.to, it.tone) == (other, Tone::Rejection))
        };
        (numbers[0], members().filter(|other| members().any(|one| accuses(one, *other))).count())
    } else if text.contains("The ring has") {
        (numbers[0], members().count())
    } else {
        (0, 0)
    };
    if count != actual || leader.is_some_and(|it| !is_up(&it) || !view(it).role.is_leader) {
        return Err(format!("“{text}” does not match the nodes ({actual})"));
    }
    let (claim, is_true) = if text.contains("writes can commit") {
        ("commits", write(run.clone()).is_some())
    } else if text.starts_with("Stuck") && world.setup().clients > 0 {
        // A proposal may still be answered with a value that was chosen earlier.
        let decides_once = world.setup().protocol.meta().service == Service::SingleDecision;
        ("stuck", write(run.clone()).is_none_or(|value| decides_once && value != NEW_VALUE))
    } else if text.contains("is chosen") {
        ("chosen", write(run.clone()).is_none_or(|value| value == numbers[0] as i64))
    } else {
        ("other", true)
    };
    if is_true { Ok(claim) } else { Err(format!("“{text}” turned out to be false")) }
}

/// The start of a random trial, followed by crashes and a partition that may leave no quorum.
fn faulty_run(protocol: &'static dyn AnyProtocol, seed: u64) -> Scenario {
    let intensity = [FaultIntensity::Light, FaultIntensity::Heavy][seed as usize % 2];
    let trial = generate_trial(&Setup { workload: 0, ..Setup::new(protocol, seed) }, intensity);
    let mut random = RandomStream::new(!seed, StreamId::Faults);
    let at = Timestamp::at(random.between(0, SAFETY_PHASE + SECOND));
    let mut actions: Vec<_> = trial.actions.into_iter().filter(|it| it.at < at).collect();
    let nodes = || (0..trial.setup.nodes).map(NodeId::new);
    let crashed = Group::new(nodes().filter(|_| random.chance(25)));
    let (left, right): (Vec<_>, Vec<_>) = nodes().partition(|_| random.chance(30));
    let (left, right) = (Group::new(left), Group::new(right));
    if !left.is_empty() && !right.is_empty() && random.chance(50) {
        actions.push(ScheduledAction { at, action: Action::Cut { left, right, one_way: false } });
    }
    if !crashed.is_empty() {
        actions.push(ScheduledAction { at, action: Action::Crash(crashed) });
    }
    Scenario { actions, end: Some(at), ..Scenario::new(trial.setup) }
}

#[test]
fn an_outcome_agrees_with_the_continuation_for_any_seed() {
    let (mut failures, mut claims) = (Failures::default(), Vec::new());
    for protocol in PROTOCOLS {
        for seed in quorate_test_tiers::seeds(12, 300) {
            let scenario = faulty_run(*protocol, seed);
            let mut run = Run::new(&scenario.setup, &scenario.actions);
            run.run_until(scenario.end.expect("an end"), u64::MAX, &mut Record::default());
            for wait in [0, 2 * SECOND] {
                run_for(&mut run, wait);
                match check(&run) {
                    Ok(claim) => claims.push(claim),
                    Err(error) => failures.add(format!("{} + {wait}: {error}", link(&scenario))),
                }
            }
        }
    }
    failures.report();
    for claim in ["commits", "stuck", "chosen"] {
        assert!(claims.contains(&claim), "no run tested the claim “{claim}”");
    }
}

/// A membership change is in flight when two nodes crash, so the remaining nodes can still commit.
#[test]
fn a_membership_change_is_not_mistaken_for_a_lost_quorum() {
    let protocol = PROTOCOLS.iter().find(|it| it.meta().id == "multi-paxos").expect("Multi-Paxos");
    let scenario = faulty_run(*protocol, 3_023_187_301);
    let mut run = Run::new(&scenario.setup, &scenario.actions);
    run.run_until(scenario.end.expect("an end"), u64::MAX, &mut Record::default());
    assert!(write(run.clone()).is_some());
    assert_eq!(check(&run), Ok("other"));
}

#[test]
fn a_healed_run_ends_settled_for_any_seed() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        for seed in quorate_test_tiers::seeds(3, 100) {
            let setup = Setup { workload: 0, ..Setup::new(*protocol, seed) };
            let trial = generate_trial(&setup, FaultIntensity::Light);
            let mut run = Run::new(&trial.setup, &trial.actions);
            run_for(&mut run, SAFETY_PHASE + SECOND);
            for node in (0..setup.nodes).map(NodeId::new) {
                let repair = Action::Disk { node, mode: DiskMode::Healthy };
                run.apply_action(repair, &mut Record::default());
            }
            // The offered actions repair all other faults.
            let outcome = |run: &Run| ClusterOutcome::new(run.world(), Language::English);
            while let Some(NextAction::Repair(repair)) = outcome(&run).next {
                run.apply_action(repair, &mut Record::default());
                run_for(&mut run, MILLISECOND);
            }
            let deadline = run.world().now() + 2 * time_limit(&setup);
            while outcome(&run).kind != OutcomeKind::Settled && run.world().now() < deadline {
                run_for(&mut run, 100 * MILLISECOND);
            }
            // These two are best-effort protocols, which may leave a residue.
            let mut may_differ = ["rumor", "direct-mail"].contains(&protocol.meta().id);
            // Healing does not help a node that is alone because the peers that it knew have left.
            let text = sentence(run.world());
            may_differ |= text.contains(": left") && text.contains(": alone");
            failures.check(outcome(&run).kind == OutcomeKind::Settled || may_differ, || {
                let actions = run.actions().to_vec();
                let scenario = Scenario { actions, ..Scenario::new(trial.setup) };
                format!("{}: {}", link(&scenario), sentence(run.world()))
            });
        }
    }
    failures.report();
}
