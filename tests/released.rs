//! Checks that links from earlier releases still parse and violate the same properties.
//!
//! Each line of `released/links.txt` contains a name, a link and the violated properties. Before a
//! release, run `UPDATE=1 cargo test -p quorate-tests --test workspace released` to append new links.
//!
//! `released/digests.txt` lists the digests of the same runs in the same order, so that a
//! refactoring cannot change a run unnoticed. `UPDATE=1` only appends to this file. If you correct
//! a protocol or a verdict, edit the affected lines by hand and list the correction in the
//! changelog.

use std::collections::BTreeSet;
use std::fs;

use quorate_catalog::{CatalogExample, PROTOCOLS, examples, exercises};
use quorate_proto::Language;
use quorate_scenario::{Scenario, decode, link, script};
use quorate_sim::{FaultIntensity, PropertyStatus, Record, Run, Setup, Timestamp, generate_trial};
use quorate_tests::repository;

const LINKS: &str = include_str!("released/links.txt");
const DIGESTS: &str = include_str!("released/digests.txt");
/// The number of random runs recorded per protocol.
const TRIALS_PER_PROTOCOL: u64 = 8;
/// The default end time for exercises, whose scripts do not specify one. It is later than the start
/// of every exercise.
const EXERCISE_END: Timestamp = Timestamp::at(1_000_000);
/// An upper bound on the number of events in a recorded run.
const EVENTS_MAX: u64 = 2_000_000;

#[test]
fn released_links_replay_unchanged() {
    let (mut lines, mut digests) = (LINKS.to_owned(), DIGESTS.to_owned());
    if std::env::var_os("UPDATE").is_some() {
        let recorded_links: BTreeSet<&str> = LINKS.lines().map(|line| fields(line)[1]).collect();
        let new_scenarios = current_scenarios()
            .into_iter()
            .filter(|(_, it)| !recorded_links.contains(link(it).as_str()));
        lines.extend(new_scenarios.map(|(name, scenario)| {
            format!("{name}\t{}\t{}\n", link(&scenario), replay(scenario).violated)
        }));
        fs::write(repository().join("tests/released/links.txt"), &lines)
            .expect("failed to write links");
        for [name, text, _] in lines.lines().skip(DIGESTS.lines().count()).map(fields) {
            let scenario = decode(text, PROTOCOLS).expect("released link should parse").scenario;
            digests += &format!("{name}\t{}\n", replay(scenario).digests);
        }
        fs::write(repository().join("tests/released/digests.txt"), &digests)
            .expect("failed to write digests");
    }
    assert!(lines.lines().count() > 570, "links.txt is missing entries");
    assert_eq!(digests.lines().count(), lines.lines().count());
    let mut mismatches = Vec::new();
    for (line, digest) in lines.lines().zip(digests.lines()) {
        let [name, text, expected] = fields(line);
        let decoded = decode(text, PROTOCOLS);
        let decoded = decoded.unwrap_or_else(|error| panic!("{name}: {error:?}\n{text}"));
        assert!(decoded.warnings.is_empty(), "{name}: {:?}", decoded.warnings);
        let scenario = decoded.scenario;
        assert_eq!(link(&scenario), text, "{name}");
        let reparsed =
            decode(&script(&scenario), PROTOCOLS).expect("generated script should parse").scenario;
        assert_eq!(reparsed, scenario, "{name} as a script");
        let Outcome { violated, digests } = replay(scenario);
        if violated != expected {
            mismatches.push(format!("{name} violates [{violated}], not [{expected}]: {text}"));
        }
        if format!("{name}\t{digests}") != digest {
            mismatches.push(format!("{digest} is now {digests}"));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

fn fields(line: &str) -> [&str; 3] {
    let fields: Vec<&str> = line.split('\t').collect();
    fields.try_into().unwrap_or_else(|_| panic!("expected name, link and properties: {line}"))
}

/// Returns a scenario for every example, exercise and injectable bug, plus random runs with heavy
/// faults.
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
    for (exercise, language) in exercises().flat_map(|it| Language::ALL.map(|to| (it, to))) {
        let mut scenario = parse(&exercise.script(language));
        scenario.end.get_or_insert(EXERCISE_END);
        scenarios.push((format!("exercise/{} in {}", exercise.id, language.tag()), scenario));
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
