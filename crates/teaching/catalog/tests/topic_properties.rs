//! Tests that a topic's property holds only if it was evaluated, and fails only if the algorithm
//! promises it.

use std::collections::BTreeSet;

use quorate_catalog::examples_of;
use quorate_core::time::SECOND;
use quorate_core::{Language, PropertyKind, Tick};
use quorate_custom_protocol::{compile, final_state, property_warnings};
use quorate_protocol_harness::{play, play_and_record, violations};
use quorate_scenario::custom::Host;
use quorate_scenario::{Scenario, opening};
use quorate_simulator::{Action, NetworkChange, PropertyStatus, Run, Setup, Timestamp, Verdict};

use crate::topic_guarantees::{assumption, scenario};
use crate::topics::for_each_topic;

/// The script of a lesson, named `TOPIC/LESSON`, or of an opening, named `TOPIC`.
fn example(name: &str) -> String {
    if let Some((topic, id)) = name.split_once('/') {
        return examples_of(topic).find(|it| it.id == id).expect(name).script().to_owned();
    }
    format!("{name}\n{}3s end\n", scenario(name).setup.protocol.opening().expect(name))
}

fn verdict(run: &Run, property: &str) -> Verdict {
    run.world().results().find(|it| it.property.id == property).expect(property)
}

/// The time in which a property's pending goal must be reached, or 0 if it has no goals.
fn time_limit(setup: &Setup, kind: PropertyKind) -> Tick {
    match kind {
        PropertyKind::Eventually { within, .. } => within(&setup.parameters, setup.nodes.into()),
        PropertyKind::Always | PropertyKind::Sometimes => 0,
    }
}

/// Checks a line of `evaluated-properties.txt`.
fn check_evaluation(line: &[&str]) -> Result<(), String> {
    let [name, needs, id, mistake @ ..] = line else { panic!("{line:?}") };
    let mut scenario = scenario(&format!("{}\n{needs}", example(name)));
    let protocol = scenario.setup.protocol;
    let kind = protocol.properties().iter().find(|it| it.id == *id).expect(id).expectation;
    // A lesson ends long before a deadline could pass.
    let end = scenario.end.expect("an end").tick + time_limit(&scenario.setup, kind) * 11 / 10;
    scenario.end = Some(Timestamp::at(end));
    if let [right, wrong] = mistake {
        let status = verdict(&play(&scenario), id).status;
        if status != PropertyStatus::Holds {
            return Err(format!("{line:?}: {status:?} without the mistake"));
        }
        let code = protocol.source().expect("Rhai code").code;
        assert_eq!(code.matches(right).count(), 1, "{right}");
        scenario.setup.protocol = compile(&code.replace(right, wrong)).expect(wrong);
    }
    let Verdict { status, site, .. } = verdict(&play(&scenario), id);
    let cause = site.and_then(|it| it.text).map(|it| it.render(Language::English));
    let expected = match kind {
        PropertyKind::Sometimes => PropertyStatus::Holds,
        PropertyKind::Always | PropertyKind::Eventually { .. } => PropertyStatus::Violated,
    };
    if status != expected || cause.as_ref().is_some_and(|it| it.contains("could not be checked")) {
        return Err(format!("{line:?}: {status:?}, {cause:?}"));
    }
    Ok(())
}

/// A property that is skipped, or whose deadline is suspended, would miss the mistake.
#[test]
fn each_property_detects_a_mistake_in_a_lesson_or_opening() {
    let lines = include_str!("evaluated-properties.txt").lines().skip(1);
    let lines: Vec<Vec<_>> = lines.map(|it| it.split('¦').map(str::trim).collect()).collect();
    for_each_topic(|topic, protocol| {
        let lines = lines.iter().filter(|line| line[0].split('/').next() == Some(topic.id));
        let listed: BTreeSet<_> = lines.clone().map(|line| line[2]).chain(["NoErrors"]).collect();
        let declared: BTreeSet<_> = protocol.properties().iter().map(|it| it.id).collect();
        assert_eq!(listed, declared, "evaluated-properties.txt needs a line for each property");
        let failures: Vec<_> = lines.filter_map(|line| check_evaluation(line).err()).collect();
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    });
}

/// A copy is a user's code, so it receives whole nodes, and its event types are audited.
#[test]
fn an_unedited_copy_has_the_same_verdicts_and_no_warnings() {
    for_each_topic(|topic, protocol| {
        let copy = compile(protocol.source().expect("Rhai code").code).expect("valid code");
        let statuses = |run: Run| Vec::from_iter(run.world().results().map(|it| it.status.id()));
        for lesson in examples_of(topic.id) {
            let mut scenario = scenario(lesson.script());
            let expected = statuses(play(&scenario));
            scenario.setup.protocol = copy;
            assert_eq!(statuses(play(&scenario)), expected, "{}", lesson.id);
        }
        assert_eq!(property_warnings(copy, Host::ModelChecker), []);
    });
}

#[test]
fn the_delay_bound_covers_the_opening_and_the_lessons() {
    for_each_topic(|topic, protocol| {
        let bound = protocol.delay_bound().expect("a script has a bound");
        let lessons = examples_of(topic.id).map(|lesson| scenario(lesson.script()));
        for Scenario { setup, actions, .. } in lessons.chain([opening(protocol, 1).unwrap()]) {
            let changes = actions.iter().filter_map(|it| match it.action {
                Action::Delay { delay: Some((_, max)), .. }
                | Action::SetNetwork(NetworkChange::Delay(_, max)) => Some(max),
                _ => None,
            });
            let longest = changes.fold(setup.network.delay.1, Tick::max);
            assert!(longest <= bound, "a delay of {longest} µs exceeds `delay_bound`");
        }
    });
}

/// The bound is a promise, so the largest cluster must meet its deadlines there.
#[test]
fn a_raised_delay_bound_causes_no_violation() {
    for_each_topic(|topic, protocol| {
        let bound = protocol.delay_bound().expect("a script has a bound");
        let mut setup = Setup::new(protocol, 1);
        if bound == setup.network.delay.1 {
            return;
        }
        setup.network.delay = (bound, bound);
        setup.nodes = *topic.test_nodes.iter().max().unwrap_or(protocol.meta().nodes.end());
        let limits = protocol.properties().iter().map(|it| time_limit(&setup, it.expectation));
        let end = Some(Timestamp::at(limits.max().unwrap_or(0) + 4 * SECOND));
        assert_eq!(violations(&play(&Scenario { end, ..Scenario::new(setup) })), [""; 0]);
    });
}

#[test]
fn three_generals_fail_without_a_late_message() {
    assert_eq!(assumption(&play(&scenario(&example("byzantine-generals/three")))), None);
    let late = assumption(&play(&scenario("byzantine-generals d300~1s end")));
    assert!(late.is_some_and(|it| it.starts_with("A delay was added")));
}

#[test]
fn a_deadlock_in_a_new_run_is_a_violation() {
    let text = "mutual-exclusion c0 delay=40 timestamp=8,1,12 bug=m3~50 admin A request\
                ~60 admin C request~60s end";
    assert_eq!(violations(&play(&scenario(text))), ["NoDeadlock"]);
}

#[test]
fn a_property_that_checks_nothing_gives_the_reason() {
    let departures = "chord n10 c0 d40 joiners=0 id=1,8,14,21,32,38,42,48,51,56\
        ~100 admin B leave~100 admin C leave~100 admin D leave~100 admin E leave\
        ~100 admin F leave~100 admin G leave~5s admin A lookup 45~18s end";
    let small_ring = "chord n5 c0 joiners=0 away=BCDE~100 admin B join A~500 crash A~20s end";
    let open = "concurrency-control auto=0 method=snapshot~10 admin B read t1 x~50 end";
    let no_gossip = "crdt-counter c0 gossip=0 durable=1 d50~50 admin A increment 2~9s end";
    let false_report = "ring-election automatic=0 d40~50 admin B elect~1s admin A report C~20s end";
    let write_skew = &example("concurrency-control/write-skew");
    let lying_commander = &example("byzantine-generals/lying-commander");
    for (text, properties, reason) in [
        (departures, "OneOrderedRing RingStabilizes LookupsAndJoinsEnd", "tolerates 4"),
        (small_ring, "OneOrderedRing RingStabilizes", "tolerates 0"),
        (write_skew, "Serializable CommandsRun", "no transaction has been entered"),
        (write_skew, "NoOverdraft", "T2 overdrew"),
        (open, "Serializable", "still open"),
        ("1.clock-sync.n2.d700~30000.end", "ErrorBound", "no correction"),
        ("clock-sync auto=0~1s end", "ErrorBound", "no correction"),
        (no_gossip, "Convergence", "gossip is off"),
        ("crdt-set durable=1~1s end", "RepliesMatch", "waits for the disk"),
        (lying_commander, "Validity", "the commander is a traitor"),
        (false_report, "OneLeader", "C was falsely reported"),
        ("ring-election~3s crash C~9s end", "LeaderIsKnown", "the ring is broken"),
    ] {
        let run = play(&scenario(text));
        for property in properties.split(' ') {
            let status = verdict(&run, property).status;
            let PropertyStatus::NotApplicable(given) = status else {
                panic!("{text}: {property} is {status:?}")
            };
            assert!(given.render(Language::English).contains(reason), "{text}: {property}");
            assert_ne!(given.render(Language::English), given.render(Language::Chinese));
        }
    }
}

#[test]
fn crdts_converge_while_the_updates_continue() {
    for topic in ["crdt-counter", "crdt-set compact=1"] {
        let run = play(&scenario(&format!("{topic} nodes=5 clients=4 workload=100~10s end")));
        assert!(run.world().passes(), "{topic}: {:?}", violations(&run));
    }
}

/// The leader that each running node of a ring knows.
fn ring_leaders(actions: &str) -> String {
    let run = play(&scenario(&format!("ring-election automatic=0 d40~50 admin B elect~{actions}")));
    assert_eq!(verdict(&run, "LeaderIsKnown").status, PropertyStatus::Holds, "{actions}");
    assert!(run.world().passes(), "{actions}");
    let leader = |process| {
        let fields = final_state(process, Language::English)?;
        fields.iter().find_map(|it| it.strip_prefix("leader: ")?.chars().next())
    };
    run.world().processes().iter().map(|process| leader(process).unwrap_or('-')).collect()
}

#[test]
fn a_ring_replaces_its_leader_whichever_nodes_start_and_report() {
    for starter in ["A", "B", "D", "E"] {
        for reporter in ["A", "B", "D", "E"] {
            let actions = format!(
                "1s crash C~1100 admin {starter} elect~1500 admin {reporter} report C~8s end"
            );
            assert_eq!(ring_leaders(&actions), "EE-EE", "{actions}");
        }
    }
}

#[test]
fn a_reported_node_stays_out_of_the_ring_after_a_restart() {
    let actions = "1s crash C~1100 admin B report C~2s crash E~2100 admin D report E~3s start C";
    assert_eq!(ring_leaders(&format!("{actions}~20s end")), "BB-B-");
    assert_eq!(ring_leaders(&format!("{actions}~4s admin C elect~20s end")), "BB-B-");
}

#[test]
fn optimistic_validation_covers_changes_before_the_read() {
    let text = "concurrency-control auto=0 method=optimistic~50 admin B read t1 y\
        ~100 admin B write t2 x 5~150 admin B commit t2~200 admin B read t1 x\
        ~250 admin B commit t1~500 end";
    let (_, record) = play_and_record(&scenario(text));
    let mut rules = record.events.iter().flat_map(|event| &event.rules);
    let last = rules.rfind(|it| ["COMMITS", "FAILS_VALIDATION"].contains(&it.rule.id));
    assert_eq!(last.map(|it| it.rule.id), Some("FAILS_VALIDATION"));
}
