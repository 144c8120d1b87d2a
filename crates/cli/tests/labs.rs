//! Tests of the commands that work with guided labs.

use quorate_assignment::{StudentCopy, Submission};
use quorate_guided_labs::{Depth, LABS, Lab, TestPlan, TestRun, find_step};
use serde_json::{Value, json};

use crate::common::{array, parse_json_output, quorate, run_with_stdin, stderr, stdout};

/// Saves a lab step's starter code, which is the solution to the previous step.
fn save_starter(step: &str, name: &str) -> String {
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, stdout(&quorate(&["labs", step, "--starter"]))).expect("a file");
    path
}

#[test]
fn lab_solutions_are_tested_and_failures_replay() {
    let correct = save_starter("broadcast/2", "lab-correct.rhai");
    let wrong = save_starter("broadcast/1", "lab-wrong.rhai");
    let failure = write("lab-failure.txt", "");
    let grade = |extra_arguments: &[&str]| {
        quorate(&[&["grade", "--lab", "broadcast/1"], extra_arguments].concat())
    };
    assert_eq!(grade(&[&correct]).status.code(), Some(0));

    let output = grade(&[&correct, &wrong, "--json", "--counterexample", &failure]);
    assert_eq!(output.status.code(), Some(1));
    let report = parse_json_output(&output, &["lab", "rows"]);
    assert_eq!(report["rows"][0]["pass"], true);
    assert_eq!(report["rows"][1]["tests"][0]["failure"]["property"], "Validity");
    let replay = quorate(&["run", &failure]);
    assert_eq!(replay.status.code(), Some(1), "{}", stderr(&replay));
    assert!(stdout(&replay).contains("--code "), "{}", stdout(&replay));

    // The replay command has the code from `--code`, and not the scenario's own.
    let edited = format!("{}/lab-edited.rhai", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&edited, starter("broadcast/1") + "// Edited").expect("a writable file");
    let output = stdout(&quorate(&["run", &failure, "--code", &edited]));
    let (_, command) = output.split_once("quorate run ").expect("a replay command");
    let link = command.lines().next().expect("a link");
    assert!(stdout(&quorate(&["script", link])).contains("// Edited"), "{command}");

    // Rhai source that is embedded in a scenario can also be graded.
    let csv = stdout(&grade(&[&failure, "--csv"]));
    let tests = array(&report["rows"][1]["tests"]).len();
    assert!(
        csv.contains(&format!(",broadcast/1,false,0,{tests},")) && csv.contains("seed 1"),
        "{csv}"
    );
}

#[test]
fn warning_is_shown_without_changing_the_grade() {
    let code = starter("broadcast/2") + "fn on_disconnect(peer) { print(this.sean); }";
    let output = run_with_stdin(&["grade", "--lab", "broadcast/1", "-", "--seeds", "1..2"], code);
    assert_eq!(output.status.code(), Some(0));
    assert!(stdout(&output).contains("`this.sean` is never set"), "{}", stdout(&output));
}

#[test]
fn unreached_test_makes_the_verdict_unknown() {
    let code = starter("paxos/2")
        .replace("this.start_ballot();", "if this.ballot == 0 { this.start_ballot(); }");
    let grade = |format| {
        let arguments = ["grade", "--lab", "paxos/1", "-", "--seeds", "1..2", format];
        let output = run_with_stdin(&arguments, code.clone());
        assert_eq!(output.status.code(), Some(3), "{}", stdout(&output));
        output
    };
    let text = stdout(&grade("--quiet"));
    assert!(text.contains("old ballot (not reached)") && text.contains("UNKNOWN: "), "{text}");
    let csv = stdout(&grade("--csv"));
    assert!(csv.contains(",paxos/1,false,") && csv.contains("Not reached"), "{csv}");
    let report = parse_json_output(&grade("--json"), &["rows"]);
    let tests = &report["rows"][0]["tests"];
    assert_eq!([&tests[0]["not_reached"], &tests[5]["not_reached"]], [false, true]);
    assert_eq!([&tests[0]["pass"], &tests[5]["pass"]], [true, false]);
}

#[test]
fn hunt_says_if_the_bug_is_not_the_cause() {
    for is_unrelated in [true, false] {
        let code = format!(
            r#"const PROTOCOL = #{{ bugs: #{{ a: #{{ text: "A bug." }} }} }};
            fn on_start() {{ assert(!bug("a")); set_timer("later", 500); }}
            fn on_timer(name) {{ assert(!{is_unrelated}); }}"#
        );
        let output = run_with_stdin(&["hunt", "-", "--bug", "a", "--seeds", "0..20"], code);
        assert_eq!(output.status.code(), Some(1), "{}", stderr(&output));
        assert_eq!(stderr(&output).contains("without the bug"), is_unrelated);
    }
}

#[test]
fn lab_errors_are_reported() {
    let output = run_with_stdin(&["grade", "--lab", "paxos/1", "-"], "fn on_start( {");
    assert_eq!(output.status.code(), Some(1));
    assert!(stdout(&output).contains("line 1"), "{}", stdout(&output));
    let unknown_step = quorate(&["grade", "--lab", "paxos/9", "-"]);
    assert_eq!(unknown_step.status.code(), Some(2));
    assert!(stderr(&unknown_step).contains("paxos/1"), "{}", stderr(&unknown_step));
}

#[test]
fn labs_lists_steps_and_hides_hints_by_default() {
    assert!(stdout(&quorate(&["labs"])).contains("raft/6"));
    let has_hint = |arguments: &[&str]| stdout(&quorate(arguments)).contains("Hint 1");
    assert!(!has_hint(&["labs", "raft/2"]) && has_hint(&["labs", "raft/2", "--hints"]));
}

fn starter(step: &str) -> String {
    stdout(&quorate(&["labs", step, "--starter"]))
}

fn write(name: &str, text: &str) -> String {
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text).expect("a writable file");
    path
}

/// Grades one submission per program for a lab item worth 12 points. Returns the final grades.
fn class_grades(name: &str, item: &str, programs: &[String], options: &[&str]) -> Value {
    let definition =
        format!("version = 1\nid = 'lab'\ntitle = 'Lab'\n[[item]]\npoints = 12\n{item}");
    let file = write(name, &definition);
    let copy = StudentCopy::read(&stdout(&quorate(&["link", &file]))).expect("a valid link");
    let links = programs.iter().enumerate().map(|(student, code)| {
        let mut submission = Submission::new(&copy);
        submission.student_id = student.to_string();
        // Every student claims that the code passes.
        submission.answer_mut("1").finished = true;
        submission.answer_mut("1").source.clone_from(code);
        submission.link("https://example.org/") + "\n"
    });
    let arguments = [&["grade", "-", "--assignment", &file, "--json"], options].concat();
    let report =
        parse_json_output(&run_with_stdin(&arguments, links.collect::<String>()), &["students"]);
    array(&report["students"]).iter().map(|it| it["final_points"].clone()).collect()
}

#[test]
fn token_ring_and_gossip_steps_are_graded_in_an_assignment() {
    for lab in ["token-ring", "gossip"] {
        // The starter code of step 2 solves step 1.
        let programs = [starter(&format!("{lab}/2")), starter(&format!("{lab}/1")) + "// Edited"];
        let grades =
            class_grades(&format!("{lab}.toml"), &format!("lab = '{lab}/1'"), &programs, &[]);
        assert_eq!(grades, json!([12, 0]), "{lab}");
    }
}

#[test]
fn lab_items_are_retested_and_grading_resumes() {
    let saved = write("class-results", "");
    let programs = [starter("broadcast/2"), starter("broadcast/1") + "// Edited"];
    let grade =
        || class_grades("lab.toml", "lab = 'broadcast/1'", &programs, &["--resume", &saved]);
    assert_eq!(grade(), json!([12, 0]));

    // Edit the first result to tell it from a new one, and cut the second one short.
    let text = std::fs::read_to_string(&saved).expect("saved results");
    let failed = r#"{"Failed":{"reason":"","passed":0,"total":1,"unchecked":0}}"#;
    write("class-results", &text[..text.len() - 5].replace(r#""Passed""#, failed));
    for _ in 0..2 {
        assert_eq!(grade(), json!([0, 0]));
        assert_eq!(std::fs::read_to_string(&saved).expect("saved results").lines().count(), 4);
    }
}

#[test]
fn identical_files_are_tested_once() {
    let [one, other] = ["one.rhai", "other.rhai"].map(|name| save_starter("broadcast/2", name));
    let saved = write("identical-results", "");
    let output =
        quorate(&["grade", &one, &other, "--lab=broadcast/1", "--json", "--resume", &saved]);
    let report = parse_json_output(&output, &["lab", "rows"]);
    assert_eq!([0, 1].map(|row| report["rows"][row]["pass"].as_bool()), [Some(true); 2]);
    // The header, and a line for each test.
    assert_eq!(std::fs::read_to_string(&saved).expect("saved results").lines().count(), 2);
}

#[test]
fn results_are_reused_only_for_the_same_tests() {
    let code = save_starter("broadcast/2", "resumed.rhai");
    let saved = write("file-results", "");
    let grade = |seeds: &str, saved: &str| {
        quorate(&["grade", &code, "--lab", "broadcast/1", "--seeds", seeds, "--resume", saved])
    };
    let outputs = ["1..2", "1..3", "1..2"].map(|seeds| grade(seeds, &saved));
    assert_eq!(outputs.each_ref().map(|it| stderr(it).contains("reusing")), [false, false, true]);
    assert_eq!(stdout(&outputs[0]), stdout(&outputs[2]));

    assert_eq!(grade("1..2", &code).status.code(), Some(2));
    assert_eq!(std::fs::read_to_string(&code).expect("the code"), starter("broadcast/2"));
    assert_eq!(grade("0..99999999999", &saved).status.code(), Some(2));
}

#[test]
fn whole_lab_gives_the_students_result_on_any_number_of_threads() {
    let step = find_step("broadcast/1").expect("a step").lab().last_step();
    let code = save_starter("broadcast/1", "whole-lab.rhai");
    let [one, three] = ["1", "3"].map(|jobs| {
        parse_json_output(
            &quorate(&["grade", &code, "--lab", "broadcast", "--json", "--jobs", jobs]),
            &["rows"],
        )
    });
    assert_eq!(one, three);
    assert_eq!(one["lab"], step.to_string());
    let plan = TestPlan::new(step, Depth::Thorough).without_minimization();
    let mut run = TestRun::with_plan(plan, &starter("broadcast/1")).expect("valid code");
    for (index, expected) in run.finish().tests.iter().enumerate() {
        let test = &one["rows"][0]["tests"][index];
        assert_eq!(test["runs"], expected.runs);
        assert_eq!(test["failure"]["seed"], json!(expected.failure.as_ref().map(|it| it.seed)));
    }
}

#[test]
fn randomized_testing_uses_the_labs_checker() {
    let wrong = save_starter("broadcast/1", "hunted.rhai");
    let correct = save_starter("broadcast/2", "swept.rhai");
    let test = |command: &str, file: &str| {
        quorate(&[command, "--lab", "broadcast/1", file, "--seeds", "0..10"])
    };
    assert_eq!(test("sweep", &correct).status.code(), Some(0));
    assert_eq!(test("sweep", &wrong).status.code(), Some(1));
    assert_eq!(test("hunt", "raft").status.code(), Some(2));
    let found = stdout(&test("hunt", &wrong));
    let (_, replay) = found.split_once("quorate run ").expect("a replay command");
    assert!(replay.contains("--lab broadcast/1"), "{found}");
    let link = replay.split(' ').next().expect("a link");
    for (file, status) in [(&wrong, 1), (&correct, 0)] {
        let output = quorate(&["run", link, "--code", file, "--lab", "broadcast/1"]);
        assert_eq!(output.status.code(), Some(status), "{}", stderr(&output));
    }
}

fn assert_starter_earns_nothing(name: &str, step: &str) {
    let item = format!("lab = '{step}'\npartial_credit = true");
    let programs = [starter(step) + "// Edited", "// Nothing".to_owned()];
    assert_eq!(class_grades(name, &item, &programs, &[]), json!([0, 0]), "{step}");
}

#[test]
fn inherited_tests_earn_no_partial_credit() {
    assert_starter_earns_nothing("inherited.toml", "broadcast/2");
}

#[test]
#[ignore = "slow: grades the starter code of every step"]
fn no_starter_code_earns_partial_credit() {
    for step in LABS.iter().flat_map(Lab::steps) {
        assert_starter_earns_nothing("starters.toml", &step.to_string());
    }
}
