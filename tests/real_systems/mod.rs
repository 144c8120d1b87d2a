//! Compares the simulated protocols with runs recorded on ZooKeeper, Corosync, etcd and Serf.
//! `README.md` in this directory explains how to add a scenario and how to record it.

mod measure;
mod system;
mod table;
mod timeline;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use quorate_core::Language;
use quorate_protocol_harness::manual::{assert_up_to_date, replace_section};
use quorate_tests::repository;

use self::system::{Case, DIRECTORY, System, parse, simulate_seeds};
use self::timeline::Timeline;

static SYSTEMS: LazyLock<[System; 4]> =
    LazyLock::new(|| ["raft", "swim", "totem", "zab"].map(System::load));

fn cases() -> impl Iterator<Item = &'static Case> {
    SYSTEMS.iter().flat_map(|system| &system.cases)
}

fn errors(case: &Case, simulated: &[Timeline]) -> String {
    let real = case.record().runs;
    let errors = case.checks.iter().filter_map(|check| check.error(&real, simulated));
    errors.map(|error| format!("{}: {error}\n", case.id)).collect()
}

#[test]
fn outcomes_differ_only_as_declared() {
    let errors: String = cases().map(|case| errors(case, case.simulated_runs())).collect();
    assert!(errors.is_empty(), "\n{errors}");
}

#[test]
fn changed_behavior_is_detected() {
    for (id, setting, replacement, expected) in [
        ("raft-06-one-link", "sticky=1", "", "undeclared"),
        ("swim-02-probe-rate", "ticker=1", "", "undeclared"),
        ("totem-01-crash", "tokennode=650", "tokennode=0", "undeclared"),
        ("zab-04-brief-cut", "transport=tcp", "", "undeclared"),
        ("zab-10-sync-read", "reads=sync", "", "disappeared"),
    ] {
        let case = cases().find(|case| case.id == id).expect(id);
        let runs = simulate_seeds(&case.script().replace(setting, replacement));
        assert!(errors(case, &runs).contains(expected), "{id} without {setting}");
    }
}

/// After a rule is renamed or a log format changes, a check that expects no event would still pass.
#[test]
fn both_sides_report_every_kind_of_event() {
    for system in SYSTEMS.iter() {
        let real: Vec<_> = system.cases.iter().flat_map(|case| case.record().runs).collect();
        for kind in system.cases.iter().flat_map(|case| &case.checks).map(|it| it.query.kind()) {
            let mut simulated = system.cases.iter().flat_map(Case::simulated_runs).flatten();
            assert!(real.iter().flatten().any(|it| it.kind == kind), "{}: {kind}", system.name);
            assert!(simulated.any(|it| it.kind == kind), "{}: {kind}", system.example);
        }
    }
}

#[test]
fn records_match_their_scenarios() {
    for case in cases() {
        let script = case.script();
        let mut lines = script.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        let header = lines.next().expect("a script should have a header");
        let settings: BTreeMap<_, _> =
            header.split(' ').filter_map(|word| word.split_once('=')).collect();
        let record = case.record();
        assert_eq!(lines.collect::<Vec<_>>(), record.schedule, "record {} again", case.id);
        let options = script.lines().filter_map(|line| line.strip_prefix("# recorder: "));
        assert_eq!(options.collect::<Vec<_>>(), record.options, "record {} again", case.id);
        for (key, value) in &record.settings {
            let current = settings.get(key.as_str()).copied();
            assert_eq!(current, value.as_deref(), "{key} changed; record {} again", case.id);
        }
    }
}

#[test]
fn every_scenario_and_record_is_checked() {
    let ids: BTreeSet<&str> = cases().map(|case| case.id.as_str()).collect();
    for directory in ["scenarios", "records"].map(|name| format!("{DIRECTORY}/{name}/")) {
        let files = repository().join(&directory).read_dir().expect(&directory).flatten();
        let files: Vec<_> = files.map(|file| file.file_name()).collect();
        // Hidden files have an empty name before the dot.
        let names = files
            .iter()
            .filter_map(|it| it.to_str()?.split('.').next())
            .filter(|it| !it.is_empty());
        assert_eq!(names.collect::<BTreeSet<_>>(), ids, "{directory}");
    }
}

/// A scenario may change a setting only if the recorder also applies it to the real servers.
#[test]
fn scenarios_use_the_settings_of_the_examples() {
    for system in SYSTEMS.iter() {
        let example = quorate_catalog::example(&system.example).expect(&system.example);
        let example = parse(example.script()).setup;
        for case in &system.cases {
            let setup = parse(&case.script()).setup;
            let applied = case.record().settings;
            assert_eq!(setup.network.transport, example.network.transport, "{}", case.id);
            assert_eq!(setup.bugs, example.bugs, "{}", case.id);
            for (index, parameter) in setup.protocol.meta().parameters.iter().enumerate() {
                let id = parameter.id;
                let is_equal = setup.parameters.get(index) == example.parameters.get(index);
                assert!(is_equal || applied.contains_key(id), "{}: {id}", case.id);
            }
        }
    }
}

#[test]
fn reference_pages_show_the_records() {
    for system in SYSTEMS.iter() {
        for (language, path) in Language::COMPLETE.into_iter().zip(&system.pages) {
            let section = table::section(system, language);
            assert_up_to_date(&format!("../{path}"), |page| {
                replace_section(page, "real-system", &section)
            });
        }
    }
}
