//! Runs a protocol's examples, bug scripts and released links.

use std::collections::BTreeSet;

use quorate_builtin_lessons::examples_of;
use quorate_core::{
    AnyProtocol, Bugs, Compartment, Language, Meta, NodeId, NodeView, RuleFired, Text,
};
use quorate_diagram::compartments;
use quorate_protocol_harness::released;
use quorate_scenario::limits::NODES_MAX;
use quorate_scenario::{decode, link, script};
use quorate_simulator::{Action, Detail, Record, ScheduledAction, Timestamp, World};

use crate::common::{EVENTS_MAX, Failures, end_time, parse, run_scenario};

pub fn bugs_violate_exactly_their_declared_properties(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    for (index, bug) in meta.bugs.iter().enumerate() {
        let name = format!("{}, bug {}", meta.id, bug.id);
        let mut scenario = parse(protocol, bug.script);
        let is_only_bug = scenario.setup.bugs == Bugs::default().with(index, true);
        failures.check(is_only_bug, || format!("{name}: the script must enable exactly this bug"));
        let with_bug = run_scenario(&scenario);
        let set =
            |properties: &[&'static str]| -> BTreeSet<_> { properties.iter().copied().collect() };
        failures.check(set(&with_bug.violated) == set(bug.breaks), || {
            format!("{name}: violates {:?}, but declares {:?}", with_bug.violated, bug.breaks)
        });
        scenario.setup.bugs = Bugs::default();
        let without_bug = run_scenario(&scenario);
        failures.check(without_bug.passed(), || {
            format!("{name}: the script fails with the bug disabled: {without_bug:?}")
        });
    }
    failures.report();
}

pub fn examples_run_deterministically(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    for example in examples_of(meta.id) {
        let name = format!("{}/{}", meta.id, example.id);
        let scenario = parse(protocol, example.script());
        let first = run_scenario(&scenario);
        failures.check(first.digest == run_scenario(&scenario).digest, || {
            format!("{name}: not deterministic")
        });
        failures.check(first.events > 0, || format!("{name}: no events"));
        // A clock jump violates the assumption behind leases, so the protocol is not at fault.
        let breaks_assumptions = |scheduled: &ScheduledAction| {
            matches!(scheduled.action, Action::SetBug(..) | Action::ClockJump { .. })
        };
        let is_bug_free =
            scenario.setup.bugs.is_empty() && !scenario.actions.iter().any(breaks_assumptions);
        failures.check(!is_bug_free || first.passed(), || {
            format!("{name}: fails with no bug enabled: {first:?}")
        });
        failures.check(scenario.end.is_some(), || format!("{name}: the script has no end time"));
    }
    failures.report();
}

pub fn scripts_round_trip_through_both_syntaxes(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    let examples = examples_of(meta.id).map(|example| (example.id, example.script()));
    let bugs = meta.bugs.iter().map(|bug| (bug.id, bug.script));
    for (id, text) in examples.chain(bugs) {
        let name = format!("{}, {id}", meta.id);
        let scenario = parse(protocol, text);
        for text in [link(&scenario), script(&scenario)] {
            let decoded_again = decode(&text, &[protocol]).map(|decoded| decoded.scenario);
            failures.check(decoded_again.as_ref() == Ok(&scenario), || format!("{name}: {text}"));
        }
    }
    failures.report();
}

/// Steps through every example, and checks what the user would see after each event.
pub fn views_are_valid_after_every_event(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    for example in examples_of(meta.id) {
        let name = format!("{}/{}", meta.id, example.id);
        let scenario = parse(protocol, example.script());
        let end = end_time(&scenario);

        let mut run = scenario.start();
        let mut record = Record::new(Detail::All);
        while run.has_work_before(end) && run.step(&mut record) {
            for view in changed_views(run.world(), &record) {
                check_view(meta, &view, &name, &mut failures);
            }
            // Draining the record leaves only the next step's events in it.
            for fired in record.events.drain(..).flat_map(|event| event.rules) {
                check_fired_rule(meta, &fired, &name, &mut failures);
            }
        }
    }
    failures.report();
}

/// Checks a node's role, progress indicator, table titles and status label.
fn check_view(meta: &Meta, view: &NodeView, example: &str, failures: &mut Failures) {
    let is_known_role = meta.roles.iter().any(|role| role.id == view.role.id);
    failures.check(is_known_role, || format!("{example}: unknown role {}", view.role.id));

    if let Some(meter) = &view.meter {
        failures.check(meter.needed > 0, || {
            format!("{example}: a progress indicator has a threshold of zero")
        });
    }

    // Table titles are headings and must be capitalized. Other view text can appear mid-sentence.
    for table in &view.tables {
        let title = table.title.as_str(Language::English);
        failures.check(!title.starts_with(char::is_lowercase), || {
            format!("{example}: table title {title:?} is not capitalized")
        });
    }

    failures
        .check(is_never_blank(&view.headline), || format!("{example}: a node has no status label"));
}

/// Checks that the protocol declares a rule that fired, and narrates it.
fn check_fired_rule(meta: &Meta, fired: &RuleFired, example: &str, failures: &mut Failures) {
    let id = fired.rule.id;

    // Client rules do not cite a paper and are not listed in the protocol's metadata.
    let is_client_rule = fired.rule.source.is_empty();
    let is_listed = meta.rules.iter().any(|rule| **rule == *fired.rule);
    failures.check(is_client_rule || is_listed, || {
        format!("{example}: rule {id} is not in META.rules")
    });

    failures
        .check(is_never_blank(&fired.text), || format!("{example}: rule {id} has empty narration"));
}

/// True if a text has visible characters in every language.
fn is_never_blank(text: &Text) -> bool {
    Language::ALL.iter().all(|language| !text.render(*language).trim().is_empty())
}

/// Returns the views that may have changed. In a large cluster, returns only those of the nodes
/// that recently handled an event.
fn changed_views(world: &World, record: &Record) -> Vec<NodeView> {
    let processes = world.processes();
    let indices: Vec<usize> = if processes.len() <= usize::from(NODES_MAX) {
        (0..processes.len()).collect()
    } else {
        let locations = record.events.iter().filter_map(|event| event.location);
        locations.filter(|location| !location.is_client()).map(NodeId::index).collect()
    };
    let changed = indices.into_iter().filter_map(|index| processes.get(index));
    changed.map(|process| process.node.view(&world.setup().parameters)).collect()
}

pub fn compartment_counts_match_node_states(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    if protocol.epidemic().is_none() {
        return;
    }
    let meta = protocol.meta();
    for example in examples_of(meta.id) {
        let name = format!("{}/{}", meta.id, example.id);
        let scenario = parse(protocol, example.script());
        let mut run = scenario.start();
        for sample in 1..=SAMPLE_COUNT {
            let time = end_time(&scenario).tick / SAMPLE_COUNT * sample;
            assert!(
                run.run_until(Timestamp::at(time), EVENTS_MAX, &mut Record::default()),
                "{name}"
            );
            let world = run.world();
            let Some(propagation) = world.monitor().and_then(|monitor| monitor.propagation())
            else {
                break;
            };
            let mut counts = [0; Compartment::ALL.len()];
            for node in (0..world.processes().len()).map(|index| NodeId::new(index as u16)) {
                counts[propagation.compartment(node) as usize] += 1;
            }
            let displayed_counts = compartments(world);
            failures.check(displayed_counts == Some(counts), || {
                format!("{name} at {time}: {counts:?}, but shows {displayed_counts:?}")
            });
        }
    }
    failures.report();
}

/// How many times per run the test counts the nodes in each epidemic state (compartment).
const SAMPLE_COUNT: u64 = 20;

pub fn released_links_replay_unchanged(protocol: &'static dyn AnyProtocol) {
    let records = released::records().filter(|record| record.needs_only(protocol));
    released::assert_unchanged(records, &[protocol]);
}
