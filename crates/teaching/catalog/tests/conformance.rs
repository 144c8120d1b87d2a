//! The conformance suite that every protocol must pass.

use std::collections::BTreeSet;

use proptest::prelude::*;
use quorate_catalog::PROTOCOLS;
use quorate_core::{
    Bugs, Compartment, Language, LessonPrompt, LessonStep, Meta, NodeId, Phrase, Template, Unit,
};
use quorate_diagram::compartments;
use quorate_scenario::limits::{CLIENTS_MAX, NODES_MAX};
use quorate_scenario::{decode, link, script};
use quorate_simulator::{
    Action, Detail, FaultIntensity, Group, Record, Run, ScheduledAction, Setup, Timestamp, World,
    generate_trial,
};

use crate::common::{Failures, end_time, run_scenario, scenario};

#[test]
fn bugs_violate_exactly_their_declared_properties() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for (index, bug) in meta.bugs.iter().enumerate() {
            let name = format!("{}, bug {}", meta.id, bug.id);
            let Some(mut scenario) = scenario(&name, bug.script, &mut failures) else { continue };
            let is_only_bug = scenario.setup.bugs == Bugs::default().with(index, true);
            failures
                .check(is_only_bug, || format!("{name}: the script must enable exactly this bug"));
            let with_bug = run_scenario(&scenario);
            let set = |properties: &[&'static str]| -> BTreeSet<_> {
                properties.iter().copied().collect()
            };
            failures.check(set(&with_bug.violated) == set(bug.breaks), || {
                format!("{name}: violates {:?}, but declares {:?}", with_bug.violated, bug.breaks)
            });
            scenario.setup.bugs = Bugs::default();
            let without_bug = run_scenario(&scenario);
            failures.check(without_bug.violated.is_empty() && !without_bug.halted, || {
                format!(
                    "{name}: the script fails with the bug disabled: {:?}",
                    without_bug.violated
                )
            });
        }
    }
    failures.report();
}

#[test]
fn examples_run_deterministically() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for example in meta.examples {
            let name = format!("{}/{}", meta.id, example.id);
            let Some(scenario) = scenario(&name, example.script, &mut failures) else { continue };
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
            let is_safe = first.violated.is_empty() && !first.halted;
            failures.check(!is_bug_free || is_safe, || {
                format!("{name}: violates {:?} with no bug enabled", first.violated)
            });
            failures
                .check(scenario.end.is_some(), || format!("{name}: the script has no end time"));
        }
    }
    failures.report();
}

#[test]
fn scripts_round_trip_through_both_syntaxes() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        let examples = meta.examples.iter().map(|example| (example.id, example.script));
        let bugs = meta.bugs.iter().map(|bug| (bug.id, bug.script));
        for (id, text) in examples.chain(bugs) {
            let name = format!("{}, {id}", meta.id);
            let Some(scenario) = scenario(&name, text, &mut failures) else { continue };
            for text in [link(&scenario), script(&scenario)] {
                let decoded_again = decode(&text, PROTOCOLS).map(|decoded| decoded.scenario);
                failures
                    .check(decoded_again.as_ref() == Ok(&scenario), || format!("{name}: {text}"));
            }
        }
    }
    failures.report();
}

#[test]
fn views_are_valid_after_every_event() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        for example in meta.examples {
            let name = format!("{}/{}", meta.id, example.id);
            let Some(scenario) = scenario(&name, example.script, &mut failures) else { continue };
            let mut run = Run::new(&scenario.setup, &scenario.actions);
            let mut record = Record::new(Detail::All);
            let end = end_time(&scenario);
            while run.has_work_before(end) && run.step(&mut record) {
                let world = run.world();
                let processes = world.processes();
                for process in
                    changed_nodes(world, &record).iter().filter_map(|index| processes.get(*index))
                {
                    let view = process.node.view(&world.setup().parameters);
                    let is_known = meta.roles.iter().any(|role| role.id == view.role.id);
                    failures.check(is_known, || format!("{name}: unknown role {}", view.role.id));
                    let has_zero_threshold =
                        view.meter.as_ref().is_some_and(|meter| meter.needed == 0);
                    failures.check(!has_zero_threshold, || {
                        format!("{name}: a progress indicator has a threshold of zero")
                    });
                    for table in &view.tables {
                        // Table titles are headings and must be capitalized. Other view text can
                        // appear mid-sentence.
                        let title = table.title.as_str(Language::English);
                        let is_lowercase =
                            title.starts_with(|character: char| character.is_lowercase());
                        failures.check(!is_lowercase, || {
                            format!("{name}: table title {title:?} is not capitalized")
                        });
                    }
                    for language in Language::ALL {
                        let headline = view.headline.render(language);
                        failures.check(!headline.trim().is_empty(), || {
                            format!("{name}: a node has no status label")
                        });
                    }
                }
                for fired in record.events.drain(..).flat_map(|event| event.rules) {
                    // Client rules do not cite a paper and are not listed in the protocol's
                    // metadata.
                    let is_listed = fired.rule.source.is_empty()
                        || meta.rules.iter().any(|rule| **rule == *fired.rule);
                    let id = fired.rule.id;
                    failures.check(is_listed, || format!("{name}: rule {id} is not in META.rules"));
                    let narrations = Language::ALL.map(|language| fired.text.render(language));
                    failures.check(narrations.iter().all(|text| !text.trim().is_empty()), || {
                        format!("{name}: rule {id} has empty narration")
                    });
                }
            }
        }
    }
    failures.report();
}

#[test]
fn compartment_counts_match_node_states() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS.iter().filter(|protocol| protocol.epidemic().is_some()) {
        let meta = protocol.meta();
        for example in meta.examples {
            let name = format!("{}/{}", meta.id, example.id);
            let Some(scenario) = scenario(&name, example.script, &mut failures) else { continue };
            let mut run = Run::new(&scenario.setup, &scenario.actions);
            for sample in 1..=SAMPLE_COUNT {
                let time = end_time(&scenario).tick / SAMPLE_COUNT * sample;
                run.run_until(Timestamp::at(time), 2_000_000, &mut Record::default());
                let world = run.world();
                let Some(propagation) = world.history().and_then(|history| history.propagation())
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
    }
    failures.report();
}

/// How many times per run the test counts the nodes in each epidemic state (compartment).
const SAMPLE_COUNT: u64 = 20;

/// Returns the nodes whose views may have changed. In a large cluster, returns only the nodes that
/// recently handled an event.
fn changed_nodes(world: &World, record: &Record) -> Vec<usize> {
    if world.processes().len() <= usize::from(NODES_MAX) {
        return (0..world.processes().len()).collect();
    }
    let locations = record.events.iter().filter_map(|event| event.location);
    locations.filter(|location| !location.is_client()).map(NodeId::index).collect()
}

#[test]
fn crash_at_any_point_violates_no_property() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        let setup = Setup::new(*protocol, 3);
        let end = Timestamp::at(2_500_000);
        let mut run = Run::new(&setup, &[]);
        let mut record = Record::default();
        let mut timestamps = BTreeSet::new();
        while run.has_work_before(end) && run.step(&mut record) {
            timestamps.insert(run.world().timestamp());
        }
        for (iteration, at) in timestamps.into_iter().take(400).enumerate() {
            let node = NodeId::new(iteration as u16 % setup.nodes);
            let start = Timestamp::at(at.tick + 60_000);
            let actions = [
                ScheduledAction { at, action: Action::Crash(Group::one(node)) },
                ScheduledAction { at: start, action: Action::Start(Group::one(node)) },
            ];
            let scenario = quorate_scenario::Scenario {
                actions: actions.into(),
                end: Some(end),
                ..quorate_scenario::Scenario::new(setup)
            };
            let result = run_scenario(&scenario);
            failures.check(result.violated.is_empty(), || {
                let link = link(&scenario);
                format!("{}: {:?}: {link}", protocol.meta().id, result.violated)
            });
        }
    }
    failures.report();
}

#[test]
fn random_faults_violate_no_property() {
    let mut failures = Failures::default();
    for protocol in PROTOCOLS {
        for seed in 0..40 {
            for intensity in [FaultIntensity::Light, FaultIntensity::Heavy] {
                let trial = generate_trial(&Setup::new(*protocol, seed), intensity);
                let scenario = quorate_scenario::Scenario {
                    actions: trial.actions,
                    end: Some(trial.end),
                    ..quorate_scenario::Scenario::new(trial.setup)
                };
                let result = run_scenario(&scenario);
                failures.check(result.violated.is_empty(), || {
                    let link = link(&scenario);
                    format!("{}: {:?}: {link}", protocol.meta().id, result.violated)
                });
                let decoded_again =
                    decode(&link(&scenario), PROTOCOLS).map(|it| run_scenario(&it.scenario).digest);
                failures.check(decoded_again.as_ref() == Ok(&result.digest), || {
                    format!(
                        "{}: the link replays differently: {}",
                        protocol.meta().id,
                        link(&scenario)
                    )
                });
            }
        }
    }
    failures.report();
}

#[test]
fn metadata_is_complete() {
    let mut failures = Failures::default();
    let mut ids = BTreeSet::new();
    for protocol in PROTOCOLS {
        let meta = protocol.meta();
        failures.check(ids.insert(meta.id), || format!("{}: duplicate protocol ID", meta.id));
        check_names(meta, &mut failures);
        check_values(meta, &mut failures);
        let properties = protocol.properties();
        check_unique(
            meta,
            "property",
            properties.iter().map(|property| property.id),
            &mut failures,
        );
        for bug in meta.bugs {
            failures.check(!bug.breaks.is_empty(), || {
                format!("{}: {} declares no violated property", meta.id, bug.id)
            });
            for property_id in bug.breaks {
                let is_known = properties.iter().any(|property| property.id == *property_id);
                failures.check(is_known, || format!("{}: no property {property_id}", meta.id));
            }
        }
        for property in properties {
            phrase(meta, property.statement, &mut failures);
            failures.check(!property.source.is_empty(), || format!("{}: {}", meta.id, property.id));
        }
    }
    failures.report();
}

fn check_names(meta: &'static Meta, failures: &mut Failures) {
    let is_valid_id = |id: &str| {
        !id.is_empty()
            && id
                .bytes()
                .all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
    };
    let mut check_ids = |description: &str, ids: Vec<&'static str>| {
        for id in &ids {
            failures.check(is_valid_id(id), || {
                format!("{}: {description} {id:?} is not valid in a link", meta.id)
            });
        }
        check_unique(meta, description, ids.into_iter(), failures);
    };
    check_ids("protocol", vec![meta.id]);
    check_ids("kind", meta.message_kinds.iter().map(|kind| kind.id).collect());
    check_ids("timer", meta.timers.iter().map(|timer| timer.id).collect());
    check_ids("role", meta.roles.iter().map(|role| role.id).collect());
    check_ids("bug", meta.bugs.iter().map(|bug| bug.id).collect());
    check_ids("example", meta.examples.iter().map(|example| example.id).collect());
    check_ids("parameter", meta.parameters.iter().map(|parameter| parameter.id).collect());
    for id in meta.heartbeats.iter().flat_map(|heartbeat| [heartbeat.kind, heartbeat.response]) {
        let is_known = meta.message_kinds.iter().any(|kind| kind.id == id);
        failures.check(is_known, || {
            format!("{}: heartbeat refers to unknown message kind {id}", meta.id)
        });
    }
    for parameter in meta.parameters {
        let id = parameter.id;
        failures.check(!id.contains('-'), || format!("{}: hyphen in parameter {id}", meta.id));
        check_unique(meta, id, parameter.choices.iter().map(|choice| choice.id), failures);
    }
    let labels = [meta.title, meta.summary].into_iter();
    let labels = labels.chain(meta.message_kinds.iter().map(|kind| kind.label));
    let labels = labels.chain(meta.timers.iter().map(|timer| timer.label));
    let labels = labels.chain(meta.roles.iter().map(|role| role.label));
    let labels = labels.chain(meta.parameters.iter().map(|parameter| parameter.label));
    let labels = labels.chain(meta.bugs.iter().map(|bug| bug.description));
    let labels =
        labels.chain(meta.examples.iter().flat_map(|example| [example.title, example.summary]));
    let labels = labels.chain(
        meta.misconceptions
            .iter()
            .flat_map(|misconception| [misconception.claim, misconception.correction]),
    );
    let steps = meta.examples.iter().flat_map(|example| example.steps);
    let phrases = |step: &'static LessonStep| {
        let prompt_phrases = step.prompt.iter().flat_map(LessonPrompt::phrases);
        [step.title, step.text].into_iter().chain(prompt_phrases)
    };
    let labels = labels.chain(steps.flat_map(phrases));
    let labels = labels.chain(meta.metrics.iter().map(|metric| metric.label));
    for label in labels {
        phrase(meta, label, failures);
    }
    for rule in meta.rules {
        check_template(meta, &rule.template, failures);
        failures.check(!rule.source.is_empty(), || format!("{}: {}", meta.id, rule.id));
    }
}

fn check_values(meta: &'static Meta, failures: &mut Failures) {
    let mut check = |holds: bool, description: &str| {
        failures.check(holds, || format!("{}: {description}", meta.id));
    };
    check(meta.nodes.contains(&meta.default_nodes), "default_nodes is out of range");
    check(meta.default_nodes <= NODES_MAX, "default_nodes exceeds the limit for links");
    check(meta.environment.clients <= CLIENTS_MAX, "the client count exceeds the limit for links");
    check(meta.environment.delay.0 <= meta.environment.delay.1, "empty delay range");
    check(
        meta.environment.disk_latency.0 <= meta.environment.disk_latency.1,
        "empty disk latency range",
    );
    check(meta.parameters.len() <= quorate_core::meta::PARAMETERS_MAX, "too many parameters");
    check(meta.bugs.len() <= 64, "too many bugs");
    check(!meta.examples.is_empty(), "no examples");
    check(!meta.sources.is_empty(), "no source");
    for parameter in meta.parameters {
        let (min, max) = parameter.range.clone().into_inner();
        check(parameter.range.contains(&parameter.default), parameter.id);
        let count = max.abs_diff(min) as usize + 1;
        let choices = parameter.choices.len();
        check(choices == 0 || choices == count, parameter.id);
        check((parameter.unit == Unit::Choice) == (choices > 0), parameter.id);
    }
}

fn check_unique(
    meta: &'static Meta,
    description: &str,
    ids: impl Iterator<Item = &'static str>,
    failures: &mut Failures,
) {
    let mut seen = BTreeSet::new();
    for id in ids {
        failures.check(seen.insert(id), || format!("{}: duplicate {description} {id}", meta.id));
    }
}

fn phrase(meta: &'static Meta, phrase: &'static Phrase<0>, failures: &mut Failures) {
    check_template(meta, phrase.template(), failures);
}

/// Checks that the text is non-empty and trimmed in every language, and that the English text
/// contains no Chinese characters.
fn check_template(meta: &'static Meta, template: &'static Template, failures: &mut Failures) {
    for language in Language::ALL {
        let text = template.as_str(language);
        let is_trimmed = !text.trim().is_empty() && text.trim() == text;
        let has_chinese =
            text.chars().any(|character| matches!(u32::from(character), 0x3000..=0x9FFF));
        let is_wrong_language = language == Language::English && has_chinese;
        failures.check(is_trimmed && !is_wrong_language, || format!("{}: {text:?}", meta.id));
    }
}

/// A protocol that accepts an initial durable state must document the syntax for that state, and
/// the documented example must parse.
#[test]
fn disk_notation_examples_parse() {
    let texts = ["", "1", "1-1", "8", "p1", "a1_2"];
    for protocol in PROTOCOLS {
        let id = protocol.meta().id;
        let Some(notation) = protocol.disk_notation() else {
            assert!(texts.iter().all(|text| protocol.initial_disk(text).is_none()), "{id}");
            continue;
        };
        assert!(protocol.initial_disk(notation.example).is_some(), "{id}: {}", notation.example);
        assert!(
            Language::ALL.iter().all(|it| !notation.description.as_str(*it).is_empty()),
            "{id}"
        );
        let error =
            decode(&format!("1.{id}~0.init.A.no-disk"), PROTOCOLS).expect_err("invalid disk");
        assert!(error.render(Language::English).contains(notation.example), "{id}: {error:?}");
    }
}

proptest! {
    #[test]
    fn arbitrary_initial_disk_never_panics(
        text in "[0-9a-z_.-]{0,40}|.{0,20}|([0-9]{1,20}[-._]?){0,9}",
    ) {
        for protocol in PROTOCOLS {
            let meta = protocol.meta();
            if protocol.initial_disk(&text).is_some() {
                let line = format!("1.{}~0.init.A.{text}~300.end", meta.id);
                if let Ok(decoded) = decode(&line, PROTOCOLS) {
                    run_scenario(&decoded.scenario);
                }
            }
        }
    }
}
