//! Tests of human-readable output: order, width, color and links.

use textwrap::core::display_width;

use crate::common::{command, parse_json_output, quorate, stderr, stdout};

/// A run in which a server votes twice.
const VIOLATION: &str = "1.raft.n2.c0.x1.d1-200.Br2~300.crash.B~300.start.B~335.end";

fn text(line: &str) -> String {
    stdout_with_env(line, &[])
}

fn stdout_with_env(line: &str, variables: &[(&str, &str)]) -> String {
    let arguments: Vec<&str> = line.split(' ').collect();
    stdout(
        &command(&arguments).envs(variables.iter().copied()).output().expect("the command starts"),
    )
}

#[test]
fn the_last_line_is_a_verdict_that_matches_the_exit_status() {
    for (line, verdict, status) in [
        ("run raft/partition", "PASS: no property was violated", 0),
        (&format!("run {VIOLATION}"), "FAIL: VoteOnce was violated at 334 ms", 1),
        ("run incident/etcd-741", "FAIL: run 1 violated ReadFresh; run 2 violated no", 1),
        ("sweep raft --seeds 0..2", "PASS: no property was violated in 2 seeds", 0),
        ("sweep raft --seeds 0..2 --bug r9", "FAIL: 2 of 2 seeds", 1),
        ("hunt raft --bug r3", "FAIL: Order was violated; counterexample minimized from", 1),
        ("hunt raft --seeds 0..1", "UNKNOWN: no violation found in 1 seed;", 3),
        ("explore model:two-phase", "PASS: all reachable states", 0),
        ("explore model:two-phase --max-states 5", "UNKNOWN: search incomplete", 3),
        ("explore 1.raft.n2.c0.Br2 --crashes 1 --timers 2", "FAIL: VoteOnce was violated", 1),
        ("story raft/single", "PASS: reached", 0),
    ] {
        let output = quorate(&Vec::from_iter(line.split(' ')));
        let text = stdout(&output);
        assert!(
            text.lines().last().is_some_and(|last| last.starts_with(verdict)),
            "{line}: {text}"
        );
        assert_eq!(output.status.code(), Some(status), "{line}");
    }
}

#[test]
fn quiet_prints_only_violations_and_the_verdict() {
    assert_eq!(text("run raft/partition -q").lines().count(), 1);
    for line in [
        &format!("run {VIOLATION} -q"),
        "sweep raft --seeds 0..1 --bug r9 -q",
        "hunt raft --bug r3 -q",
    ] {
        let text = text(line);
        let labels: Vec<_> = text.lines().filter_map(|it| it.split_whitespace().next()).collect();
        assert_eq!(labels[..3], ["violated", "property", "cause"], "{text}");
        assert!(text.contains("replay      quorate run 1.raft."), "{text}");
    }
}

#[test]
fn the_default_trace_has_only_significant_events() {
    let (short, long) = (text("run raft/partition"), text("run raft/partition --verbose"));
    assert!(short.lines().count() < 40 && long.lines().count() > 500, "{short}");
    for event in ["{A, B} | {C, D, E}", "leader of term 2", "steps down", "truncates"] {
        assert!(short.contains(event), "{event}: {short}");
    }
}

#[test]
fn the_runs_of_a_comparison_are_labeled() {
    let text = text("run incident/etcd-741");
    for label in ["Run 1: Raft, bug r13", "Run 2: Raft, no bugs"] {
        assert_eq!(text.lines().filter(|line| line.starts_with(label)).count(), 2, "{text}");
    }
    assert!(text.contains("reads=index, message delay 10 ms"), "{text}");
}

#[test]
fn run_options_are_equivalent_to_the_scenario_header() {
    let report = |arguments: &[&str]| {
        parse_json_output(&quorate(&[&["run", "--json"], arguments].concat()), &[])
    };
    let expected = report(&["raft x7 Pheartbeat-40 vs raft~1500 end"]);
    assert_eq!(
        report(&["raft h1 vs raft", "--seed", "7", "--set", "heartbeat=40", "--until", "1.5s"]),
        expected
    );
    assert_ne!(report(&["raft vs raft~1500 end"]), expected);
}

#[test]
fn single_seed_prints_a_note() {
    let single_seed_output = quorate(&["sweep", "raft", "--seeds", "20", "--json"]);
    assert_eq!(parse_json_output(&single_seed_output, &[])["seeds"], 1);
    assert!(
        stderr(&single_seed_output).contains("use --seeds 0..20"),
        "{}",
        stderr(&single_seed_output)
    );
    assert_eq!(stderr(&quorate(&["sweep", "raft", "--seeds", "20..21"])), "");
}

#[test]
fn color_follows_the_option_and_the_environment() {
    const FORCE: (&str, &str) = ("CLICOLOR_FORCE", "1");
    const NO_COLOR: (&str, &str) = ("NO_COLOR", "1");
    for (option, variables, has_color) in [
        ("--color=auto", &[][..], false),
        ("--color=auto", &[FORCE], true),
        ("--color=auto", &[FORCE, NO_COLOR], false),
        ("--color=always", &[NO_COLOR], true),
        ("--color=never", &[FORCE], false),
    ] {
        for line in [["run", VIOLATION], ["run", "--help"], ["run", "missing.txt"]] {
            let mut command = command(&[line[0], line[1], option]);
            let output =
                command.envs(variables.iter().copied()).output().expect("the command starts");
            let text = stdout(&output) + stderr(&output).as_str();
            assert_eq!(text.contains('\u{1b}'), has_color, "{line:?} {option} {variables:?}");
        }
    }
    for line in ["run raft/single --json", "export raft/single --format ndjson", "link raft/single"]
    {
        assert_eq!(text(&format!("{line} --color always")), text(line));
    }
}

#[test]
fn a_base_url_turns_links_into_urls_that_replay() {
    let variable = [("QUORATE_BASE_URL", "https://example.org/q/#/gallery")];
    let report = stdout_with_env(&format!("run {VIOLATION} -q"), &variable);
    let url =
        report.split_whitespace().find(|word| word.starts_with("https://example.org/q/#/lab?s=1."));
    assert_eq!(quorate(&["run", url.expect(&report)]).status.code(), Some(1));
    let link = stdout_with_env("link raft/single --base-url http://localhost:8080/", &variable);
    assert!(link.starts_with("http://localhost:8080/#/lab?s=1.raft."), "{link}");
    let json = format!("run {VIOLATION} --json");
    assert_eq!(stdout_with_env(&json, &variable), text(&json));
}

#[test]
fn output_fits_80_columns_in_both_languages() {
    for language in ["en", "zh-CN"] {
        for line in [
            "help",
            "help explore",
            "list",
            "list raft",
            "list examples",
            "run incident/etcd-741",
            "run raft/single -v",
            "story raft/partition -v",
            "hunt raft --bug r3",
            "explore 1.raft.n2.c0.Br2 --crashes 1 --timers 2",
            "experiment raft-election --trials 2",
            "experiment demers --sites 20 --runs 2",
        ] {
            let text =
                stdout_with_env(&format!("{line} --language {language}"), &[("COLUMNS", "80")]);
            assert!(text.lines().count() > 5, "{line}: {text}");
            // Links are never wrapped.
            for row in text.lines().filter(|row| !row.contains("quorate run 1.")) {
                assert!(display_width(row) <= 80, "{line}: {row}");
            }
        }
    }
}

#[test]
fn list_has_one_line_and_a_reference_for_each_protocol() {
    let protocols = quorate_catalog::entries().count();
    assert!(stdout_with_env("list", &[("COLUMNS", "80")]).lines().count() <= protocols + 6);
    let reference = text("list raft");
    for entry in
        ["raft/partition", "prevote=0", "VoteOnce", "r2", "election", "transfer NODE", "0 init A"]
    {
        assert!(reference.contains(&format!("\n  {entry} ")), "{entry}: {reference}");
    }
    let json = parse_json_output(&quorate(&["list", "zab", "--json"]), &["incidents"]);
    assert_eq!((&json["protocols"][0]["id"], json["protocols"].get(1)), (&"zab".into(), None));
}

#[test]
fn a_lesson_shows_its_step_titles_and_takeaway() {
    let lesson = quorate_catalog::example("raft/partition").expect("an example").lesson();
    let text = text("story raft/partition");
    for phrase in lesson.steps.iter().map(|step| &step.heading).chain([&lesson.takeaway]) {
        assert!(text.contains(phrase.as_str(quorate_core::Language::English)), "{text}");
    }
}

#[test]
fn incident_steps_name_their_run() {
    let text = text("story incident/nuraft-185");
    assert!(text.contains("With the fix: Y reads 5"), "{text}");
    assert!(text.contains("With the bug: Y reads nil"), "{text}");
}

#[test]
fn protocol_view_is_exported_with_its_text_alternative() {
    let svg = text("export raft/three --format svg --view protocol");
    assert!(svg.contains("data-element=\"logs/A/1\""), "{svg}");
    assert!(svg.contains("Vote: granted"), "{svg}");
}

#[test]
fn a_figure_shows_the_step_of_an_option_or_a_link() {
    let svg = text("export raft/partition --format svg --step 3");
    assert!(svg.contains(">Two leaders at once<") && svg.contains("data-mark=\"4\""), "{svg}");
    let url = "https://example.org/#/lab?preset=raft/partition&stop=3";
    assert_eq!(text(&format!("export {url} --format svg --panel screen")), svg);
    let svg = text("export raft/three --format svg --panel space-time --from 50 --to 300");
    assert!(svg.contains("Messages from 50 ms to 300 ms"), "{svg}");
}

#[test]
fn former_option_names_are_aliases() {
    let export = |option| text(&format!("export raft/three --format svg {option}"));
    assert_eq!(export("--picture stage"), export("--view cluster"));
    let explore = |options| {
        let report = text(&format!("explore 1.raft.n2.c0.x1.Br2 --depth 4 {options}"));
        // Compare only the start of the first line, because that line ends with the elapsed time.
        report.split(" · depth").next().map(str::to_owned)
    };
    let former = explore("--orders 0 --past VoteOnce");
    assert!(former.as_ref().is_some_and(|it| it.contains("states")), "{former:?}");
    assert_eq!(former, explore("--admin-commands 0 --continue-past VoteOnce"));
}

#[test]
fn experiment_tables_have_units() {
    let table = text("experiment availability --trials 2");
    assert!(table.contains("Mean (ms)") && table.contains("published"), "{table}");
}
