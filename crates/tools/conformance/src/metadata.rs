//! Checks a protocol's IDs, texts and default values.

use std::collections::BTreeSet;

use quorate_builtin_lessons::examples_of;
use quorate_core::{
    AnyProtocol, CorrectRules, Language, Meta, Phrase, SearchDefault, Template, Unit,
};
use quorate_lesson::LessonStep;
use quorate_scenario::decode;
use quorate_scenario::limits::{CLIENTS_MAX, NODES_MAX};

use crate::common::Failures;

pub fn metadata_is_complete(protocol: &'static dyn AnyProtocol) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    check_names(meta, &mut failures);
    check_values(meta, &mut failures);
    let properties = protocol.properties();
    check_unique(meta, "property", properties.iter().map(|property| property.id), &mut failures);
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
    failures.report();
}

pub fn every_bug_states_its_correct_rule(protocol: &'static dyn AnyProtocol, rules: CorrectRules) {
    let mut failures = Failures::default();
    let meta = protocol.meta();
    assert!(meta.bugs.iter().map(|bug| bug.id).eq(rules.iter().map(|(id, _)| *id)));
    for (_, rule) in rules {
        phrase(meta, rule, &mut failures);
    }
    failures.report();
}

pub fn search_default_is_valid(protocol: &'static dyn AnyProtocol, default: SearchDefault) {
    let meta = protocol.meta();
    assert!(meta.bugs.iter().any(|bug| bug.id == default.bug), "no bug {}", default.bug);
    assert!(meta.nodes.contains(&default.nodes), "unsupported cluster size {}", default.nodes);
    if let Some((id, value)) = default.parameter {
        let parameter = meta.parameters.iter().find(|parameter| parameter.id == id).expect(id);
        assert!(parameter.range.contains(&value), "{id} cannot be {value}");
    }
}

/// Checks the IDs that links use for the parts of a protocol, and the texts that users read.
fn check_names(meta: &'static Meta, failures: &mut Failures) {
    // Each ID must be usable in a link, and unique among those of its category.
    for (category, ids) in ids_by_category(meta) {
        check_ids(meta, category, &ids, failures);
    }
    check_heartbeat_kinds(meta, failures);
    check_parameter_ids(meta, failures);

    // Each text must be complete in every language.
    for step in examples_of(meta.id).flat_map(|example| &example.lesson().steps) {
        check_lesson_step(meta, step, failures);
    }
    for label in labels(meta) {
        phrase(meta, label, failures);
    }
    for rule in meta.rules {
        check_template(meta, &rule.template, failures);
        failures.check(!rule.source.is_empty(), || format!("{}: {}", meta.id, rule.id));
    }
}

/// The IDs that a protocol declares. Each category is a namespace of its own.
fn ids_by_category(meta: &'static Meta) -> [(&'static str, Vec<&'static str>); 7] {
    [
        ("protocol", vec![meta.id]),
        ("kind", meta.message_kinds.iter().map(|kind| kind.id).collect()),
        ("timer", meta.timers.iter().map(|timer| timer.id).collect()),
        ("role", meta.roles.iter().map(|role| role.id).collect()),
        ("bug", meta.bugs.iter().map(|bug| bug.id).collect()),
        ("example", examples_of(meta.id).map(|example| example.id).collect()),
        ("parameter", meta.parameters.iter().map(|parameter| parameter.id).collect()),
    ]
}

fn check_ids(meta: &'static Meta, category: &str, ids: &[&'static str], failures: &mut Failures) {
    for id in ids {
        failures.check(is_valid_in_link(id), || {
            format!("{}: {category} {id:?} is not valid in a link", meta.id)
        });
    }
    check_unique(meta, category, ids.iter().copied(), failures);
}

fn is_valid_in_link(id: &str) -> bool {
    !id.is_empty() && id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

/// Checks that every heartbeat and its response are declared message kinds.
fn check_heartbeat_kinds(meta: &Meta, failures: &mut Failures) {
    for id in meta.heartbeats.iter().flat_map(|heartbeat| [heartbeat.kind, heartbeat.response]) {
        let is_known = meta.message_kinds.iter().any(|kind| kind.id == id);
        failures.check(is_known, || {
            format!("{}: heartbeat refers to unknown message kind {id}", meta.id)
        });
    }
}

/// Unlike other IDs, a parameter's may not contain a hyphen. Its choices have IDs of their own.
fn check_parameter_ids(meta: &'static Meta, failures: &mut Failures) {
    for parameter in meta.parameters {
        let id = parameter.id;
        failures.check(!id.contains('-'), || format!("{}: hyphen in parameter {id}", meta.id));
        check_unique(meta, id, parameter.choices.iter().map(|choice| choice.id), failures);
    }
}

/// Checks a step's heading, text and prompt, and the choices of its prediction.
fn check_lesson_step(meta: &Meta, step: &'static LessonStep, failures: &mut Failures) {
    let mut texts = vec![&step.heading, &step.text];
    if let Some(prompt) = &step.prompt {
        texts.push(prompt.text());
    }
    if let Some(prediction) = step.prediction() {
        texts.extend(prediction.choices.iter().map(|choice| &choice.text));
    }

    for text in texts {
        check_text(meta, |language| text.as_str(language), failures);
    }
}

/// The names and descriptions of a protocol and its parts.
fn labels(meta: &'static Meta) -> Vec<&'static Phrase<0>> {
    let mut labels = vec![meta.title, meta.summary];
    labels.extend(meta.message_kinds.iter().map(|kind| kind.label));
    labels.extend(meta.timers.iter().map(|timer| timer.label));
    labels.extend(meta.roles.iter().map(|role| role.label));
    labels.extend(meta.parameters.iter().map(|parameter| parameter.label));
    labels.extend(meta.bugs.iter().map(|bug| bug.description));
    labels.extend(examples_of(meta.id).flat_map(|example| [example.title(), example.summary()]));
    labels.extend(meta.metrics.iter().map(|metric| metric.label));
    labels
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
    check(examples_of(meta.id).next().is_some(), "no examples");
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

fn check_template(meta: &'static Meta, template: &'static Template, failures: &mut Failures) {
    check_text(meta, |language| template.as_str(language), failures);
}

/// Checks that the text is non-empty and trimmed in every language, and that the English text
/// contains no Chinese characters.
fn check_text(
    meta: &Meta,
    translation: impl Fn(Language) -> &'static str,
    failures: &mut Failures,
) {
    for language in Language::ALL {
        let text = translation(language);
        let is_trimmed = !text.trim().is_empty() && text.trim() == text;
        let has_chinese =
            text.chars().any(|character| matches!(u32::from(character), 0x3000..=0x9FFF));
        let is_wrong_language = language == Language::English && has_chinese;
        failures.check(is_trimmed && !is_wrong_language, || format!("{}: {text:?}", meta.id));
    }
}

/// A protocol that accepts an initial durable state must document the syntax for that state, and
/// the documented example must parse.
pub fn disk_notation_examples_parse(protocol: &'static dyn AnyProtocol) {
    let texts = ["", "1", "1-1", "8", "p1", "a1_2"];
    let id = protocol.meta().id;
    let Some(notation) = protocol.disk_notation() else {
        assert!(texts.iter().all(|text| protocol.initial_disk(text).is_none()), "{id}");
        return;
    };
    assert!(protocol.initial_disk(notation.example).is_some(), "{id}: {}", notation.example);
    assert!(Language::ALL.iter().all(|it| !notation.description.as_str(*it).is_empty()), "{id}");
    let error = decode(&format!("1.{id}~0.init.A.no-disk"), &[protocol]).expect_err("invalid disk");
    assert!(error.render(Language::English).contains(notation.example), "{id}: {error:?}");
}
