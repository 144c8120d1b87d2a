//! Checks that `--expect` and an exercise's goal give the same, correct answer for each condition.

use quorate_catalog::PROTOCOLS;
use quorate_core::time::MILLISECOND;
use quorate_core::{PropertyKind, Tick};
use quorate_lesson::{
    ActionKind, Exercise, GoalTask, Lesson, LessonContent, LessonPlayer, Rejection,
};
use quorate_scenario::{Scenario, decode};
use serde_json::Value;

use crate::common::{parse_json_output, quorate, run_with_stdin, stderr};

fn read(script: &str) -> Scenario {
    quorate_catalog::install();
    decode(script, PROTOCOLS).expect(script).scenario
}

fn report(script: &str, options: &[&str]) -> Value {
    parse_json_output(&run_with_stdin(&[&["run", "-", "--json"], options].concat(), script), &[])
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Answer {
    /// The condition is met in this millisecond.
    At(Tick),
    Never,
    Unknown,
    Invalid,
}
use Answer::{At, Invalid, Never, Unknown};

/// Evaluates a condition as a goal and with `--expect`, and requires both to give this answer.
#[track_caller]
fn check(script: &str, condition: &str, expected: Answer) {
    let place = format!("“{condition}” in {script}");
    let output = run_with_stdin(&["run", "-", "--json", "--expect", condition], script);
    let scenario = read(script);
    let mut goal = GoalTask { condition: condition.to_owned(), ..GoalTask::default() };
    goal.limits.allow(ActionKind::Disk, true);
    let Ok(exercise) = Exercise::new(&scenario, 0, &goal) else {
        assert_eq!((Invalid, output.status.code()), (expected, Some(2)), "{place}");
        return;
    };
    let end = scenario.end.expect("an end time").tick;
    let judgment = exercise.judge(exercise.student_actions(&scenario.actions), end);
    let (answer, status) = match (judgment.reached_at, &judgment.rejection) {
        (Some(time), _) => (At(time / MILLISECOND), 0),
        (None, Some(rejection)) if rejection.is_inconclusive() => (Unknown, 3),
        (None, _) => (Never, 1),
    };
    assert_eq!(answer, expected, "{place}");
    let reached = parse_json_output(&output, &[])["expected"]["reached"].as_u64();
    assert_eq!((reached, output.status.code()), (judgment.reached_at, Some(status)), "{place}");
}

/// A protocol of each family, with its words for those in [`RAFT_WORDS`].
const FAMILIES: [(&str, [&str; 4]); 5] = [
    ("raft", RAFT_WORDS),
    ("basic-paxos", ["proposing", "knows", "CHOSEN", "ACCEPTS"]),
    ("zab", ["leading", "following", "LEADS", "CHANGES_VOTE_BY_SERVER"]),
    ("totem", ["recovery", "operational", "INSTALLS", "LEARNS_SETS"]),
    ("rumor", ["infective", "susceptible", "LEARNS", "PUSHES"]),
];
const RAFT_WORDS: [&str; 4] = ["leader", "follower", "WINS_ELECTION", "STARTS_ELECTION"];
const RUN: &str = "n5 c1 w0 d10 k1~1000 X L S5~1500 X L G~1900 crash C~1910 cut AB-CDE\
                   ~1920 delay A-B 50~1930 end";

/// The examples in the reference, with the answer for each of [`FAMILIES`] in [`RUN`].
const EXAMPLES: &[(&str, [Answer; 5])] = &[
    ("2 leader", [Never, Never, Never, At(82), At(1210)]),
    ("A follower", [At(0), At(1063), At(220), At(276), At(0)]),
    ("C WINS_ELECTION", [Never, Never, Never, At(296), At(1610)]),
    ("WINS_ELECTION", [At(173), At(1053), At(274), At(276), At(1210)]),
    ("B counts 2", [Never, Never, At(10), At(21), Never]),
    ("compares", [Never, Never, At(10), Never, Never]),
    ("3 have SET x 5", [At(1040), At(1042), At(1020), At(1026), At(1410)]),
    ("A has committed SET x 5", [At(1051), At(1063), At(1041), At(1076), At(1410)]),
    ("500 heard", [Invalid, Invalid, Invalid, Invalid, At(1610)]),
    ("X answered 2", [At(1541), At(1520), At(1520), Never, Never]),
    ("X told 5", [At(1061), At(1063), At(1041), Never, Never]),
    ("X told nothing", [Never; 5]),
    ("ElectionSafety violated", [Never; 5]),
    ("crash C", [At(1900); 5]),
    ("cut AB-CDE", [At(1910); 5]),
    ("A-B delayed", [At(1920); 5]),
    ("at 400", [At(400); 5]),
    ("violated ElectionSafety", [Never; 5]),
    ("reached LeaderElected", [At(173), At(1043), At(274), Invalid, At(1610)]),
    ("not 1 leader", [At(0); 5]),
    ("1 leader and 4 follower for 1000", [At(1183), Never, At(1274), Never, Never]),
    ("2 leader then A follower", [Never, Never, Never, At(276), At(1210)]),
    ("STARTS_ELECTION 10 times", [Never, Never, At(10), At(11), At(1800)]),
];

/// The conditions in the first column of the reference's two tables.
fn documented_conditions() -> Vec<&'static str> {
    let page = include_str!("../../../docs/reference/scenarios.md");
    let section = page.lines().skip_while(|line| *line != "## Conditions").skip(1);
    let rows = section.take_while(|line| !line.starts_with('#'));
    let cells = rows.filter_map(|row| row.split('|').nth(1));
    cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).collect()
}

#[test]
fn expect_and_goal_agree_on_every_documented_condition() {
    let conditions = documented_conditions();
    assert!(EXAMPLES.iter().all(|(example, _)| conditions.contains(example)));
    for (index, (id, words)) in FAMILIES.into_iter().enumerate() {
        let script = format!("{id} {RUN}");
        let protocol = read(&script).setup.protocol;
        for documented in &conditions {
            let row = EXAMPLES.iter().find(|(example, _)| example == documented);
            let (_, answers) = row.unwrap_or_else(|| panic!("add “{documented}” to EXAMPLES"));
            let mut condition = documented.replace("500 heard", "5 heard");
            for (raft_word, word) in RAFT_WORDS.into_iter().zip(words) {
                condition = condition.replace(raft_word, word);
            }
            for property in protocol.properties() {
                if matches!(property.expectation, PropertyKind::Sometimes) {
                    condition = condition.replace("LeaderElected", property.id);
                    break;
                }
            }
            // Only a run with a bug can meet a condition on a violation.
            if condition.contains("ElectionSafety") {
                let bug = protocol.meta().bugs[0].script;
                let violation = &report(bug, &[])["first_break"];
                let time = violation["time"].as_u64().expect("a violation");
                let property = violation["property"].as_str().expect("a property");
                condition = condition.replace("ElectionSafety", property);
                check(bug, &condition, At(time / MILLISECOND));
            }
            check(&script, &condition, answers[index]);
        }
    }
}

/// A condition, the actions of a run, and the answer.
const ACTION_CASES: &[(&str, &str, Answer)] = &[
    ("crash C 2 times", "5 crash C~6 crash B", Never),
    ("crash C 2 times", "5 crash C~6 crash BC", Never),
    ("crash C 2 times", "5 crash C~6 crash C", At(6)),
    ("crash C 2 times", "5 crash AC~6 start C~7 crash BC", At(7)),
    ("crash BC", "5 crash B~6 crash C", At(6)),
    ("start A", "5 crash D~6 start AD", Never),
    ("start A", "5 crash AD~6 start AD", At(6)),
    ("start A", "5 pause A~6 resume A", Never),
    ("pause C", "5 pause BC", At(5)),
    ("resume C", "5 pause BC~6 resume BC", At(6)),
    ("resume C", "5 crash C~6 start C", Never),
    ("cut A-C 2 times", "5 cut A-C~6 cut A-BC", Never),
    ("cut A-C", "5 block A-C~6 block C-A", At(6)),
    ("block A-C", "5 block C-A~6 cut A-B-C", At(6)),
    ("cut A-B-C", "5 cut A-BC~6 cut B-C", At(6)),
    ("heal A-B", "5 cut A-B~6 heal", At(6)),
    ("heal A-B", "5 cut A-C~6 heal", Never),
    ("heal", "4 heal A-B~5 cut A-BC~6 heal A-B~7 heal A-C", At(7)),
    ("crash B and crash C", "5 crash B~6 crash C", At(6)),
    ("crash B and crash C", "5 crash B~6 start B~7 crash C", Never),
    ("crash B and crash C and at 7", "5 crash BC~8 crash D", Never),
    ("crash B and crash C 1 times", "5 crash B~6 crash C", At(6)),
    ("crash B and cut A-C", "5 crash B~6 cut A-C", At(6)),
    ("crash B and not start A", "5 crash B", At(5)),
];

#[test]
fn another_action_matches_only_if_it_completes_the_effect() {
    for ((condition, actions, answer), (id, _)) in ACTION_CASES.iter().zip(FAMILIES.iter().cycle())
    {
        check(&format!("{id} n4~{actions}~9 end"), condition, *answer);
    }
    let script = "raft n3 c0~10 fire B election~100 crash A~110 crash B~120 end";
    check(script, "crash leader", At(110));
}

#[test]
fn lesson_steps_match_the_same_actions_as_goals() {
    for (condition, actions, answer) in ACTION_CASES {
        if condition.contains("times") || condition.contains("not") {
            continue;
        }
        let scenario = read(&format!("totem n4~0 when {condition}~{actions}~9 end"));
        let content = LessonContent::read(&scenario).expect(condition);
        let lesson = Lesson::new(&content, &scenario).expect(condition).expect("a step");
        let step = LessonPlayer::from_scenario(&lesson, &scenario, false).next();
        assert_eq!(step.map_or(Never, |step| At(step.tick / MILLISECOND)), *answer, "{condition}");
    }
}

#[test]
fn time_passes_in_a_quiet_run() {
    let script = "basic-paxos n3 c1 w0 d10 k1~100 X A S5~3000 end";
    for (condition, answer) in [
        ("at 2500 and 3 have SET x 5", At(2500)),
        ("3 knows for 500 then 3 have SET x 5 for 500", At(1163)),
        ("not at 2600 for 2900", Never),
        ("not at 2600 for 2600", At(2600)),
        ("at 1000 for 500 then at 3000", At(3000)),
        ("at 100 then X A S5", At(100)),
        ("at 3001", Never),
    ] {
        check(script, condition, answer);
    }
}

#[test]
fn deadline_expires_without_an_event() {
    let custom = "custom\n10 fire A t\n8s end\n--- protocol ---\n\
                  fn on_start() { set_timer(\"t\", 50); }\nfn on_timer(n) {}\n\
                  fn eventually_done(nodes) { false }";
    let paxos = "1.basic-paxos.n1.c1.x1.Bp5~1u.X.L.S5~14000002u.end";
    for (script, property) in [(custom, "Done"), (paxos, "Progress")] {
        let time = report(script, &[])["first_break"]["time"].as_u64().expect("a violation");
        check(script, &format!("violated {property}"), At(time / MILLISECOND));
        check(script, &format!("not violated {property} for {}us", time + 1), Never);
    }
}

#[test]
fn event_at_the_end_meets_a_condition_but_stays_out_of_the_report() {
    let script = "basic-paxos n3 c1 w0 d10~100 X A S5~110 end";
    check(script, "A PREPARES", At(110));
    let mut with_condition = report(script, &["--expect", "at 105 then A PREPARES"]);
    with_condition.as_object_mut().expect("an object").remove("expected");
    assert_eq!(with_condition, report(script, &[]));
}

#[test]
fn expect_sees_the_events_of_the_boot_but_not_its_states() {
    check("raft n3 c0~50 end", "not 2 follower", Never);
    for (condition, reached) in
        [("crash C", Some(0)), ("STARTS 3 times", Some(0)), ("crash D", None)]
    {
        let report = report("raft n5 c0~0 crash BC~50 end", &["--expect", condition]);
        assert_eq!(report["expected"]["reached"].as_u64(), reached, "{condition}");
    }
}

#[test]
fn expect_has_no_grading_budget() {
    let script = "anti-entropy n64 c0~40s end";
    let goal = GoalTask { condition: "at 40s and at 1".to_owned(), ..GoalTask::default() };
    let end = 40_000 * MILLISECOND;
    let judgment = Exercise::new(&read(script), 0, &goal).expect("an exercise").judge(&[], end);
    assert_eq!(judgment.rejection, Some(Rejection::TooLong));
    assert_eq!(report(script, &["--expect", &goal.condition])["expected"]["reached"], end);
}

#[test]
fn times_counts_every_firing_in_an_event() {
    let script = "zab n5 c0 d10 k1~300 end";
    check(script, "SENDS_EMPTY_DIFF 4 times", At(252));
    check(script, "SENDS_EMPTY_DIFF 5 times", Never);
}

#[test]
fn counts_sees_only_an_unfinished_quorum() {
    let script = "raft n5 c0 d10 k1~60 fire B election~600 end";
    check(script, "B counts 2", At(82));
    check(script, "B counts 3", Never);
    check(script, "B WINS_ELECTION", At(82));
}

#[test]
fn linearizability_is_a_property_where_it_is_promised() {
    let script = "raft n1 c1 w0~500 X L S5~900 X L G~2000 end";
    check(script, "Linearizability violated", Never);
    check(script, "not violated Linearizability for 2000", At(2000));
    // The wipe violates another property first, which ends the check.
    let wiped = format!("{script}~700 crash A~701 disk A wipe~702 start A");
    check(&wiped, "not violated Linearizability for 2000", Unknown);
    check("totem~10 end", "Linearizability violated", Invalid);
}

#[test]
fn second_is_rejected_with_its_purpose() {
    let output = quorate(&["run", "raft~vs zab", "--expect", "second 1 leading"]);
    assert!(stderr(&output).contains("can only start the “when”"), "{}", stderr(&output));
}

#[test]
fn waiting_for_a_response_warns_if_the_protocol_sends_none() {
    let warns = |arguments: &[&str]| stderr(&quorate(arguments)).contains("never responds");
    for (id, expected) in [("totem", true), ("rumor", true), ("raft", false)] {
        let script = format!("{id} n3 c1~9 end");
        assert_eq!(warns(&["run", &script, "--expect", "not X answered 1"]), expected, "{id}");
        assert_eq!(warns(&["link", &format!("{script}~5 goal at 6 then X told 5")]), expected);
        let comparison = format!("zab n3 c1~vs {id}~5 when second X told 5");
        assert_eq!(warns(&["link", &comparison]), expected, "{id}");
    }
}
