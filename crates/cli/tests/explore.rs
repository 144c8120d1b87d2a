//! Tests of the stable interface of `quorate explore`: JSON keys, exit statuses and replay links.

use std::process::{Command, Output};

use serde_json::Value;

fn quorate(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    command.args(arguments).env("LC_ALL", "C.UTF-8");
    command.output().expect("the command starts")
}

/// Runs `explore --json` and returns its report and exit status.
fn explore(arguments: &[&str]) -> (Value, Option<i32>) {
    let arguments: Vec<&str> = ["explore", "--json"].iter().chain(arguments).copied().collect();
    let output = quorate(&arguments);
    let text = String::from_utf8(output.stdout).expect("valid UTF-8");
    let value: Value =
        serde_json::from_str(&text).unwrap_or_else(|_| panic!("invalid JSON: {text}"));
    for key in ["generated", "distinct", "depth", "complete", "seconds", "verdicts", "first_break"]
    {
        assert!(value.get(key).is_some(), "no {key} in {value}");
    }
    (value, output.status.code())
}

#[test]
fn model_state_counts_match_published_values() {
    let (report, status) = explore(&["model:two-phase", "--set", "rms=3"]);
    assert_eq!(status, Some(0));
    let numbers = [&report["generated"], &report["distinct"], &report["depth"]];
    assert_eq!(numbers.map(Value::as_u64), [Some(1_146), Some(288), Some(11)]);
    assert_eq!(report["complete"], true);
    assert_eq!(report["verdicts"]["TCConsistent"], "holds");
    assert!(report["first_break"].is_null());
    let (report, _) = explore(&["model:two-phase", "--set", "rms=4", "--symmetry"]);
    assert_eq!(report["distinct"], 166);
    let (report, _) = explore(&["model:transaction-commit", "--set", "rms=2"]);
    assert_eq!((&report["distinct"], &report["generated"]), (&12.into(), &23.into()));
}

#[test]
fn reaching_a_bound_exits_with_3() {
    for bound in [["--depth", "4"], ["--max-states", "40"], ["--search", "random"]] {
        let base_arguments = ["model:two-phase", bound[0], bound[1]];
        let random = bound[1] == "random";
        let arguments: Vec<&str> = if random {
            base_arguments.into_iter().chain(["--max-states", "500", "--depth", "9"]).collect()
        } else {
            base_arguments.into()
        };
        let (report, status) = explore(&arguments);
        assert_eq!(status, Some(3), "{report}");
        assert_eq!(report["complete"], false);
        assert!(report["distinct"].as_u64() > Some(10), "{report}");
    }
}

/// Tests the first bug for which the model checker finds a short counterexample in a small cluster.
#[test]
fn counterexample_link_reproduces_the_violation() {
    let list = quorate(&["list", "--json"]);
    let list: Value = serde_json::from_slice(&list.stdout).expect("JSON");
    let found = list["protocols"].as_array().expect("an array").iter().any(|protocol| {
        let name = protocol["id"].as_str().expect("a string");
        let bugs = protocol["bugs"].as_array().expect("an array").iter();
        bugs.filter_map(|bug| bug["id"].as_str()).any(|bug| has_shallow_counterexample(name, bug))
    });
    assert!(found, "no bug was found at a shallow depth");
}

fn has_shallow_counterexample(protocol: &str, bug: &str) -> bool {
    let scenario = format!("1.{protocol}.n3.c1");
    let budgets = ["--crashes", "1", "--timers", "2", "--max-states", "3000"];
    let arguments: Vec<&str> = [scenario.as_str()].into_iter().chain(budgets).collect();
    let (bug_free_report, status) = explore(&arguments);
    assert!(matches!(status, Some(0 | 3)), "{protocol} without a bug: {bug_free_report}");
    let arguments: Vec<&str> = arguments.into_iter().chain(["--bug", bug]).collect();
    let (report, status) = explore(&arguments);
    let first = &report["first_break"];
    let Some(link) = first["link"].as_str() else { return false };
    assert_eq!(status, Some(1), "{report}");
    assert!(first["steps"].as_u64() > Some(0), "{report}");
    let property = first["property"].as_str().expect("a string");
    assert_eq!(report["verdicts"][property], "broken");
    let run = quorate(&["run", link, "--json"]);
    assert_eq!(run.status.code(), Some(1), "{link}");
    let run: Value = serde_json::from_slice(&run.stdout).expect("JSON");
    assert_eq!(run["verdicts"][property], "broken", "{link}");
    true
}

#[test]
fn invalid_input_is_explained_and_exits_with_2() {
    let cases: [(&[&str], &str); 6] = [
        (&["explore"], "Scenario, or built-in model"),
        (&["explore", "model:perpetuum-mobile"], "unknown model “perpetuum-mobile”"),
        (&["explore", "model:two-phase", "--set", "rms=0"], "invalid value “0” for rms"),
        (&["explore", "model:two-phase", "--search", "sideways"], "use one of: bfs, dfs, random"),
        (&["explore", "model:two-phase", "--depth", "0"], "invalid value “0” for --depth"),
        (&["explore", "model:two-phase", "--from", "400"], "--from does not apply"),
    ];
    for (arguments, expected) in cases {
        let output = quorate(arguments);
        let stderr = String::from_utf8(output.stderr).expect("valid UTF-8");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}: {stderr}");

        assert!(stderr.contains(expected), "{arguments:?}: {stderr}");
        assert!(output.stdout.is_empty(), "{arguments:?}");
    }
}

#[test]
fn results_are_independent_of_thread_count() {
    for (line, status) in [
        ("model:two-phase --set rms=6", 0),
        ("model:two-phase --set rms=6 --max-states 9000", 3),
        ("model:raft-broadcast --depth 5", 3),
        ("1.raft.n3.c1 --depth 8 --crashes 1", 3),
        ("1.raft.n2.c0.Br2 --crashes 1 --timers 2", 1),
    ] {
        let [sequential_report, parallel_report] = ["1", "3"].map(|jobs| {
            let arguments: Vec<&str> = line.split(' ').chain(["--jobs", jobs]).collect();
            let (mut report, code) = explore(&arguments);
            assert_eq!(code, Some(status), "{line}");
            report["seconds"].take();
            report["bytes"].take();
            report
        });
        assert_eq!(sequential_report, parallel_report, "{line}");
    }
}

/// Runs `explore` with space-separated arguments, and returns its standard output and standard
/// error.
fn explore_text(line: &str) -> (String, String) {
    let output = quorate(&["explore"].into_iter().chain(line.split(' ')).collect::<Vec<_>>());
    let text = |bytes| String::from_utf8(bytes).expect("valid UTF-8");
    (text(output.stdout), text(output.stderr))
}

#[test]
fn commit_protocols_with_bugs_fail() {
    for scenario in ["three-phase-commit.n3.c1.w0.k0.Bc5", "two-phase-commit.n3.c1.w0.k1.Bc3"] {
        let link = format!("1.{scenario}~0.end");
        let (report, status) =
            explore(&[&link, "--timers", "3", "--losses", "1", "--crashes", "1"]);
        assert_eq!(status, Some(1), "{report}");
        let link = report["first_break"]["link"].as_str().expect("a link");
        assert_eq!(quorate(&["run", link]).status.code(), Some(1), "{link}");
    }
}

#[test]
fn only_exhaustive_search_reports_that_a_property_holds() {
    for (options, conclusions, labels) in [
        ("--timers 0", ["holds", "never_occurred", "not_checked"], ["holds", "never occurred"]),
        ("--timers 2", ["holds", "occurred", "not_checked"], ["holds", "occurred"]),
        (
            "--timers 0 --liveness",
            ["holds", "never_occurred", "undecided"],
            ["holds", "never occurred"],
        ),
        (
            "--max-states 3 --liveness",
            ["not_violated_so_far", "not_seen_so_far", "undecided"],
            ["not violated so far", "not seen so far"],
        ),
    ] {
        let line = format!("1.two-phase-commit.n2.c1.w0.k0 {options}");
        let (report, _) = explore(&line.split(' ').collect::<Vec<_>>());
        assert_eq!(["AC1", "Blocked", "AC5"].map(|id| &report["conclusions"][id]), conclusions);
        let verdict = if report["complete"] == true { "holds" } else { "not_checked" };
        assert_eq!(report["verdicts"]["AC1"], verdict, "{options}");
        let (text, _) = explore_text(&line);
        for (id, label) in ["AC1", "Blocked"].into_iter().zip(labels) {
            let mut lines = text.lines().filter(|line| line.trim_start().starts_with(label));
            assert!(lines.any(|line| line.contains(id)), "{text}");
        }
    }
}

#[test]
fn a_search_that_stops_at_a_violation_proves_no_other_property() {
    let (report, _) = explore(&["1.raft.n2.c0.Br2", "--crashes", "1", "--timers", "2"]);
    assert_eq!(report["conclusions"]["VoteOnce"], "violated");
    assert_eq!(report["conclusions"]["LogMatching"], "not_violated_so_far");
    assert_eq!(report["verdicts"]["LogMatching"], "not_checked");
}

#[test]
fn a_search_reports_whether_it_reached_the_success_case() {
    for (options, reached) in [("--requests 0", false), ("--jobs 1", true), ("--jobs 2", true)] {
        let line = format!("1.three-phase-commit.n4.c1.w0.k0 --timers 0 {options}");
        let (report, status) = explore(&line.split(' ').collect::<Vec<_>>());
        assert_eq!(status, Some(0), "{report}");
        let expected = serde_json::json!({"description": "a transfer commits", "reached": reached});
        assert_eq!(report["success_case"], expected);
        let (text, warnings) = explore_text(&line);
        assert_eq!(text.contains("success case reached: a transfer commits"), reached, "{text}");
        assert_eq!(warnings.contains("no path on which a transfer commits"), !reached);
    }
    assert!(explore(&["model:two-phase"]).0["success_case"].is_null());
}

/// Explores a custom protocol, and checks that a safety counterexample fails in the simulator too.
fn explore_code(code: &str, options: &str) -> (Value, Option<i32>) {
    let name = format!("explore-{:x}.rhai", quorate_core::Digest::of(code));
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, code).expect("the file is writable");
    let arguments: Vec<&str> =
        [path.as_str()].into_iter().chain(options.split_whitespace()).collect();
    let (report, status) = explore(&arguments);
    if status == Some(1) && !options.contains("--liveness") {
        let link = report["first_break"]["link"].as_str().expect("a link");
        assert_eq!(quorate(&["run", link]).status.code(), Some(1), "{link}");
    }
    (report, status)
}

#[test]
fn exhausted_timer_budget_leaves_liveness_undecided() {
    let code = r#"const PROTOCOL = #{ nodes: 1 };
        fn on_start() { this.done = false; set_timer("tick", 100); }
        fn on_timer(name) { set_timer("tick", 100); }
        fn eventually_done(nodes) { nodes[0].done }"#;
    let (report, status) = explore_code(code, "--liveness --timers 2");
    assert_eq!((status, &report["conclusions"]["Done"]), (Some(3), &"undecided".into()));
    assert!(report["not_checked"]["Done"].is_string());
    assert_eq!(explore_code(code, "--liveness").1, Some(1));
    let finishing = code.replace("(name) {", "(name) { this.done = true;");
    let (report, status) = explore_code(&finishing, "--liveness --timers 2");
    assert_eq!((status, &report["conclusions"]["Done"]), (Some(0), &"holds".into()));
}

#[test]
fn liveness_is_undecided_in_a_cluster_without_a_quorum() {
    let (report, status) =
        explore(&["raft n3 c1 w0 ~ 1 cut A-B-C ~ 2 X L S1 ~ 3 end", "--liveness", "--timers", "0"]);
    assert_eq!((status, &report["conclusions"]["Progress"]), (Some(3), &"undecided".into()));
}

#[test]
fn goal_that_a_crash_satisfies_is_not_a_deadlock() {
    let scenario = "two-phase-commit n2 c1 w0 ~ 10 X A A5 ~ 30 cut X-AB ~ 30 end";
    let (report, _) = explore(&[scenario, "--liveness", "--timers", "2", "--crashes", "1"]);
    assert_eq!((&report["complete"], &report["first_break"]), (&true.into(), &Value::Null));
}

#[test]
fn clients_share_the_keys_of_the_scenario() {
    let code = r#"const PROTOCOL = #{ nodes: 1, clients: 2, workload: 0 };
        fn on_start() { this.owner = #{}; }
        fn on_request(request) {
            assert((this.owner[request.key] ?? request.client) == request.client, "two writers");
            this.owner[request.key] = request.client;
            reply(request, request.value);
        }"#;
    assert_eq!(explore_code(code, "--requests 2").1, Some(1));
    let states = |keys: u8| {
        let scenario = format!("direct-mail n2 c1 w0 keys={keys}");
        explore(&[&scenario, "--timers", "0"]).0["distinct"].as_u64()
    };
    assert!(states(1) < states(2));
}

#[test]
fn duplicates_include_client_requests() {
    let code = r#"const PROTOCOL = #{ nodes: 1, clients: 1, checks: ["integrity"] };
        fn on_request(request) { deliver(request); reply(request, request.value); }"#;
    assert_eq!(explore_code(code, "").1, Some(0));
    assert_eq!(explore_code(code, "--duplicates 1").1, Some(1));
    let retried_elsewhere = r#"const PROTOCOL = #{ nodes: 2, clients: 1 };
        fn on_start() { this.applied = false; }
        fn on_request(request) { this.applied = true; reply(request, request.value); }
        fn invariant_once(nodes) { nodes[0].applied != true || nodes[1].applied != true }"#;
    assert_eq!(explore_code(retried_elsewhere, "--duplicates 1").1, Some(1));
}

#[test]
fn properties_observe_messages_that_a_node_ignores() {
    let code = r#"fn on_start() { if me() == 0 { send(1, #{ type: "Secret" }); } }
        fn on_message(from, msg) { }
        fn invariant_quiet(nodes, event) { event.type != "receive" }"#;
    assert_eq!(explore_code(code, "").1, Some(1));
}

#[test]
fn message_that_arrives_too_early_can_cause_a_deadlock() {
    let code = r#"const PROTOCOL = #{ nodes: 2 };
        fn on_start() {
            this.ready = false;
            this.done = false;
            if me() == 0 { send(1, #{ type: "Go" }); } else { set_timer("ready", 50); }
        }
        fn on_timer(name) { this.ready = true; }
        fn on_message(from, msg) { if this.ready { this.done = true; } }
        fn eventually_done(nodes) { nodes[1].done == true }"#;
    assert_eq!(explore_code(code, "--liveness").0["conclusions"]["Done"], "violated");
}

#[test]
fn skipped_check_makes_a_complete_search_unknown() {
    let code = r#"const PROTOCOL = #{ checks: ["linearizability"] };
        fn on_request(request) { }"#;
    let (report, status) = explore_code(code, "");
    assert_eq!((status, &report["complete"]), (Some(3), &true.into()), "{report}");
    assert_eq!(report["conclusions"]["Linearizability"], "not_checked");
    assert!(report["not_checked"]["Linearizability"].is_string());
}

#[test]
fn torn_writes_are_explored_or_listed_as_unmodeled() {
    let [healthy, torn] = ["ok", "torn"].map(|mode| {
        let scenario = format!("raft n1 c1 w0 ~ 0 disk A {mode} ~ 1 end");
        let (report, _) = explore(&[&scenario, "--crashes", "1", "--depth", "10"]);
        let unmodeled = report["unmodeled"].as_array().expect("an array");
        assert_eq!(unmodeled.contains(&"torn_writes".into()), mode == "ok");
        assert_eq!(report["bounds"]["crashes"], 1);
        report["distinct"].as_u64()
    });
    assert!(healthy < torn);
}

#[test]
fn memory_limit_stops_the_expansion_of_a_single_state() {
    let (report, status) =
        explore(&["rumor n300 mode=pull", "--max-states", "10", "--max-memory", "64"]);
    assert_eq!((status, &report["bound"]), (Some(3), &"bytes".into()), "{report}");
    assert_eq!(report["distinct"], 1);
}

#[test]
fn isolated_client_is_not_a_deadlock() {
    let scenario = "basic-paxos n1 c1 w0 ~ 1 cut X-A ~ 2 X L S1 ~ 3 end";
    let (report, status) = explore(&[scenario, "--liveness"]);
    assert_eq!((status, &report["complete"]), (Some(3), &true.into()), "{report}");
}

/// Runs the command that a text suggests on a line of its own.
fn run_suggestion(text: &str) -> Output {
    let command = text.lines().find_map(|line| line.strip_prefix("  quorate ")).expect(text);
    let words = command.split(' ').map(|word| word.trim_matches('\''));
    quorate(&words.collect::<Vec<_>>())
}

#[test]
fn state_limit_suggests_a_search_that_finishes() {
    for (subject, verdict) in [("raft", "PASS"), ("raft/election --set noop=0", "PASS")] {
        let (text, warnings) = explore_text(&format!("{subject} --max-states 50"));
        assert!(!warnings.contains("Raise"), "{warnings}");
        let result = String::from_utf8(run_suggestion(&text).stdout).expect("valid UTF-8");
        assert!(result.contains(verdict), "{text}{result}");
        assert_eq!(result.contains("noop"), subject.contains("noop"), "{result}");
    }
}

#[test]
fn examples_in_the_help_finish() {
    let help = String::from_utf8(quorate(&["help", "explore"]).stdout).expect("valid UTF-8");
    let examples: Vec<_> =
        help.lines().filter_map(|line| line.trim().strip_prefix("quorate explore ")).collect();
    assert!(examples.len() >= 2, "{help}");
    for example in examples {
        let parts = example.split('\'').enumerate();
        let words = parts.flat_map(|(index, part)| match index % 2 {
            0 => part.split_whitespace().collect(),
            _ => vec![part],
        });
        assert_eq!(explore(&words.collect::<Vec<_>>()).1, Some(0), "{example}");
    }
}

#[test]
fn search_that_misses_a_bug_offers_its_recorded_run() {
    for (command, status) in [
        ("hunt bully --bug b2 --seeds 0..1 --faults none", 3),
        ("hunt pbft --bug quorum --seeds 0..1 --set traitor=none", 3),
        ("explore 1.raft.n2.c0 --bug r6 --timers 0 --admin-commands 0", 0),
    ] {
        let output = quorate(&command.split(' ').collect::<Vec<_>>());
        let text = String::from_utf8(output.stdout).expect("valid UTF-8");
        assert_eq!(output.status.code(), Some(status), "{text}");
        assert!(text.contains("a recorded run"), "{text}");
        assert_eq!(run_suggestion(&text).status.code(), Some(1), "{text}");
    }
}

#[test]
fn a_replay_has_only_the_timeouts_that_the_search_chose() {
    let bounds = ["--timers", "2", "--crashes", "1", "--admin-commands", "0"];
    let (report, _) = explore(&[&["raft n3 c0 bug=r2"][..], &bounds].concat());
    let link = report["first_break"]["link"].as_str().expect("a replay");
    let output = quorate(&["run", link, "--verbose"]);
    let trace = String::from_utf8_lossy(&output.stdout);
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(trace.matches("times out, becomes a candidate").count(), 2, "{trace}");
}
