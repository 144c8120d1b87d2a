//! Checks that links from earlier releases still parse, replay the same events and violate the same
//! properties. The files in `released` have one record per line, with fields separated by tabs:
//!
//! | File | Fields |
//! |---|---|
//! | `links.txt` | Name, link and violated properties, up to release c752342d |
//! | `digests.txt` | Name and trace digests of the same runs, in the same order |
//! | `runs.txt` | Name, link, violated properties and trace digests, from release 1fe78828 on |
//! | `scripts.txt` | Name and text of a script whose link is in `runs.txt`; `;` ends a line |
//!
//! Before a release, add scripts that use its new syntax, and append the new runs with
//! `RECORD=1 cargo test -p quorate-tests --test workspace released::`. If you correct a protocol or
//! a verdict, edit the affected lines by hand and list the correction in the changelog.

use std::collections::BTreeSet;
use std::fs;

use quorate_catalog::{CatalogExample, PROTOCOLS, examples, exercises};
use quorate_core::Language;
use quorate_guided_labs::templates::TEMPLATES;
use quorate_scenario::{Scenario, decode, link, script};
use quorate_simulator::{
    FaultIntensity, PropertyStatus, Record, Run, Setup, Timestamp, generate_trial,
};
use quorate_tests::repository;

const LINKS: &str = include_str!("released/links.txt");
const DIGESTS: &str = include_str!("released/digests.txt");
const RUNS: &str = include_str!("released/runs.txt");
const SCRIPTS: &str = include_str!("released/scripts.txt");
/// The number of random runs recorded per protocol.
const TRIALS_PER_PROTOCOL: u64 = 8;
/// The default end time for exercises, whose scripts do not specify one. It is later than the start
/// of every exercise.
const EXERCISE_END: Timestamp = Timestamp::at(1_000_000);
/// An upper bound on the number of events in a recorded run.
const EVENTS_MAX: u64 = 2_000_000;

#[test]
fn released_links_replay_unchanged() {
    assert!(LINKS.lines().count() > 570, "links.txt is missing entries");
    assert_eq!(DIGESTS.lines().count(), LINKS.lines().count());
    let records = LINKS.lines().zip(DIGESTS.lines()).map(|(link_line, digest_line)| {
        let [name, text, violated] = fields(link_line);
        let [digest_name, digests] = fields(digest_line);
        assert_eq!(digest_name, name, "digests.txt is out of order");
        [name, text, violated, digests]
    });
    assert_unchanged("links.txt and digests.txt", records);
}

#[test]
fn released_runs_replay_unchanged() {
    assert!(RUNS.lines().count() > 50, "runs.txt is missing entries");
    assert_unchanged("runs.txt", RUNS.lines().map(fields));
    if std::env::var_os("RECORD").is_some() {
        record_new_runs();
    }
}

#[test]
fn released_scripts_keep_their_meaning() {
    for (name, text) in scripts() {
        let record = RUNS.lines().map(fields).find(|[recorded, _, _, _]| *recorded == name);
        let [_, expected, _, _] = record.unwrap_or_else(|| panic!("{name} is not in runs.txt"));
        assert_eq!(link(&parse_released(name, &text)), expected, "{name}");
    }
}

/// Replays all records, and reports every changed result with its new value.
fn assert_unchanged<'a>(files: &str, records: impl Iterator<Item = [&'a str; 4]>) {
    let mut mismatches = Vec::new();
    for (line, [name, text, old_violated, old_digests]) in (1..).zip(records) {
        let scenario = parse_released(name, text);
        assert_eq!(link(&scenario), text, "{name}");
        assert_eq!(parse_released(name, &script(&scenario)), scenario, "{name} as a script");
        let Outcome { violated, digests } = replay(scenario);
        if violated != old_violated {
            mismatches.push(format!("{line}: {name} violates [{violated}], not [{old_violated}]"));
        }
        if digests != old_digests {
            mismatches.push(format!("{line}: {name}\t{old_digests} is now {digests}"));
        }
    }
    assert!(mismatches.is_empty(), "changed lines in {files}:\n{}", mismatches.join("\n"));
}

fn parse_released(name: &str, text: &str) -> Scenario {
    quorate_custom_protocol::install();
    let decoded = decode(text, PROTOCOLS);
    let decoded = decoded.unwrap_or_else(|error| panic!("{name}: {error:?}\n{text}"));
    assert!(decoded.warnings.is_empty(), "{name}: {:?}", decoded.warnings);
    decoded.scenario
}

fn scripts() -> impl Iterator<Item = (&'static str, String)> {
    SCRIPTS.lines().map(fields).map(|[name, text]| (name, text.replace("; ", "\n")))
}

fn fields<const N: usize>(line: &str) -> [&str; N] {
    let fields: Vec<&str> = line.split('\t').collect();
    fields.try_into().unwrap_or_else(|_| panic!("expected {N} fields: {line}"))
}

/// Appends the new scenarios to `runs.txt`. Reworded lesson text does not make a scenario new.
fn record_new_runs() {
    let without_text = |scenario| link(&Scenario { annotations: Vec::new(), ..scenario });
    let recorded = LINKS.lines().chain(RUNS.lines()).filter_map(|line| line.split('\t').nth(1));
    let mut known: BTreeSet<String> =
        recorded.map(|text| without_text(parse_released("a record", text))).collect();
    let mut lines = RUNS.to_owned();
    for (name, scenario) in current_scenarios() {
        if known.insert(without_text(scenario.clone())) {
            let text = link(&scenario);
            let Outcome { violated, digests } = replay(scenario);
            lines += &format!("{name}\t{text}\t{violated}\t{digests}\n");
        }
    }
    fs::write(repository().join("tests/released/runs.txt"), lines).expect("failed to write runs");
}

/// Returns a scenario for every example, exercise, injectable bug, template and line of
/// `scripts.txt`, plus random runs with heavy faults.
fn current_scenarios() -> Vec<(String, Scenario)> {
    let parse =
        |script: &str| decode(script, PROTOCOLS).expect("catalog script should parse").scenario;
    let mut scenarios = Vec::new();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for builtin_example in meta.examples {
            scenarios.push((
                format!("{}/{}", meta.id, builtin_example.id),
                parse(builtin_example.script),
            ));
        }
        for (bug_index, bug) in meta.bugs.iter().enumerate() {
            let mut scenario = parse(bug.script);
            scenario.setup.bugs = scenario.setup.bugs.with(bug_index, true);
            scenarios.push((format!("{} with {}", meta.id, bug.id), scenario));
        }
        for seed in 0..TRIALS_PER_PROTOCOL {
            let trial = generate_trial(&Setup::new(*protocol, seed), FaultIntensity::Heavy);
            let mut scenario = Scenario::new(trial.setup);
            (scenario.actions, scenario.end) = (trial.actions, Some(trial.end));
            scenarios.push((format!("{} trial {seed}", meta.id), scenario));
        }
    }
    let has_two_runs = |it: &CatalogExample| {
        [CatalogExample::COMPARISON, CatalogExample::INCIDENT].contains(&it.group)
    };
    for example in examples().filter(has_two_runs) {
        scenarios.push((example.name(), parse(example.example.script)));
    }
    for exercise in exercises() {
        let mut scenario = parse(&exercise.script(Language::English));
        scenario.end.get_or_insert(EXERCISE_END);
        scenarios.push((format!("exercise/{}", exercise.id), scenario));
    }
    for template in TEMPLATES {
        let mut scenario = parse(&template.script(Language::English));
        scenario.annotations.clear();
        scenarios.push((format!("template {}", template.id), scenario));
    }
    for (name, text) in scripts() {
        scenarios.push((name.to_owned(), parse(&text)));
    }
    // Remove the titles, because a title is a separate URL parameter and is not part of the link.
    scenarios.iter_mut().for_each(|(_, scenario)| scenario.title = None);
    scenarios
}

/// The violated properties and the trace digests of a scenario, each as a comma-separated list. For
/// a comparison, the lists cover both runs.
struct Outcome {
    violated: String,
    digests: String,
}

fn replay(scenario: Scenario) -> Outcome {
    let (first, second) = scenario.split_runs();
    let (mut violated, mut digests) = (Vec::new(), Vec::new());
    for scenario in [first].into_iter().chain(second) {
        let mut run = Run::new(&scenario.setup, &scenario.actions);
        let end = scenario.end.expect("scenario should have an end time");
        assert!(
            run.run_until(end, EVENTS_MAX, &mut Record::default()),
            "run exceeded the event limit"
        );
        let verdicts = run.world().verdicts().iter();
        let violations = verdicts.filter(|verdict| verdict.status == PropertyStatus::Violated);
        violated.extend(violations.map(|verdict| verdict.property.id));
        digests.push(format!("{:016x}", run.world().digest()));
    }
    Outcome { violated: violated.join(","), digests: digests.join(",") }
}
