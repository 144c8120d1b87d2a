//! Checks that the picture of every lesson step shows the elements that its text names.

use std::collections::BTreeSet;

use quorate_builtin_lessons::{CatalogExample, examples_of};
use quorate_core::diagrams::Describe;
use quorate_core::staging::{Highlight, Staging, matches};
use quorate_core::{AnyProtocol, Language, NodeId};
use quorate_diagram::{
    Element, LessonPicture, LessonPictureOptions, Size, node_fields, packet_fields,
};
use quorate_lesson::{Lesson, Pace, Storyboard};
use quorate_scenario::Scenario;
use quorate_simulator::{Packet, Timeline};

use crate::common::{Failures, parse};
use crate::legibility::{Cause, defects};

/// For a laptop and a phone, the size of a single run's picture and of each side of two runs.
const SCREENS: [[Size; 2]; 2] = [
    [Size::new(1280.0, 540.0), Size::new(640.0, 508.0)],
    [Size::new(390.0, 470.0), Size::new(390.0, 300.0)],
];

/// Maps a protocol ID to its diagrams.
pub type Diagrams<'a> = &'a dyn Fn(&str) -> Describe;

pub fn every_step_highlights_visible_elements(
    protocol: &'static dyn AnyProtocol,
    describe: Describe,
) {
    let mut failures = Failures::default();
    for example in examples_of(protocol.meta().id) {
        check(
            example.id,
            example,
            &parse(protocol, example.script()),
            &|_| describe,
            &mut failures,
        );
    }
    failures.report();
}

pub fn check(
    name: &str,
    example: CatalogExample,
    scenario: &Scenario,
    diagrams: Diagrams<'_>,
    failures: &mut Failures,
) {
    let lesson = Lesson::new(example.lesson(), scenario).expect(name).expect(name);
    let mut storyboard = Storyboard::new(&lesson, scenario);
    let mut fields = BTreeSet::new();
    for (index, step) in example.lesson().steps.iter().enumerate() {
        let pace = storyboard.pace(index);
        let duration_ms = pace.duration_ms();
        storyboard.seek_step(index);
        let runs = storyboard.timelines();
        if !step.staging.revealed.is_empty() {
            fields.extend(runs.iter().flat_map(field_ids));
        }
        let prompt =
            example.lesson().steps.get(index + 1).map_or(&[][..], |next| &next.prompt_highlights);
        let view = |highlights| LessonPictureOptions {
            staging: step.staging,
            shows_commands: lesson.shows_commands(),
            highlights,
            ..LessonPictureOptions::default()
        };
        let problems = [
            step.highlights.is_empty().then(|| "has no highlight".to_owned()),
            (duration_ms > 6_000.0).then(|| format!("takes {duration_ms} ms to reach")),
            missed_period(&pace, step.staging),
            unknown_message(runs, step.staging),
            invisible_element(diagrams, runs, &view(&step.highlights)),
            invisible_element(diagrams, runs, &view(prompt)),
        ];
        for problem in problems.into_iter().flatten() {
            failures.add(format!("{name}: step {} {problem}", index + 1));
        }
    }
    for field in example.lesson().steps.iter().flat_map(|step| step.staging.revealed) {
        let pattern = format!("{}/{}", field.owners, field.id);
        failures.check(fields.iter().any(|id| matches(&pattern, id)), || {
            format!("{name}: reveals the unknown field `{pattern}`; the fields are {fields:?}")
        });
    }
}

/// The fields of the nodes, and of the recent and current messages, as `reveal` names them.
fn field_ids(run: &Timeline) -> Vec<String> {
    let world = run.world();
    let nodes = world.processes().iter().zip((0..).map(NodeId::new));
    let nodes =
        nodes.map(|(it, id)| (id.to_string(), node_fields(&it.node.view(world.parameters_of(id)))));
    let in_flight = world.in_flight().map(|it| (it.id.from, it.id.to, it.packet.clone()));
    let past = run.diagram_record().messages();
    let past = past.map(|it| (it.from, it.to, Packet::Message(it.message.clone())));
    let messages = past.chain(in_flight).map(|(from, to, packet)| {
        let kind = packet.kind_id(world.setup().protocol.meta());
        (format!("{from}-{to}/{kind}"), packet_fields(&packet))
    });
    let ids = nodes.chain(messages).flat_map(|(owner, fields)| {
        fields.into_iter().map(move |it| format!("{owner}/{}", it.label.as_str(Language::English)))
    });
    ids.collect()
}

fn missed_period(pace: &Pace, staging: Staging) -> Option<String> {
    let (from, to) = staging.watched?;
    let watched_ms = pace.elapsed_at(to) - pace.elapsed_at(from);
    (watched_ms <= pace.duration_ms() / 2.0)
        .then(|| "has a `watch_ms` outside the motion that leads to it".to_owned())
}

fn unknown_message(runs: &[Timeline], staging: Staging) -> Option<String> {
    let kinds = runs.iter().flat_map(|run| run.world().setup().protocol.meta().message_kinds);
    let kinds: Vec<_> = kinds.map(|kind| kind.id).chain(["request", "reply"]).collect();
    let is_known = |(_, pattern)| kinds.iter().any(|kind| matches(pattern, kind));
    let mut patterns = staging.messages.unwrap_or_default().iter().chain(staging.past_messages);
    let unknown = patterns.find(|it| !it.split_once('/').is_some_and(is_known))?;
    Some(format!("shows the unknown message `{unknown}`; the kinds are {kinds:?}"))
}

fn invisible_element(
    diagrams: Diagrams<'_>,
    runs: &[Timeline],
    view: &LessonPictureOptions<'_>,
) -> Option<String> {
    let LessonPictureOptions { staging, highlights, .. } = *view;
    highlights.first()?;
    let mut views = SCREENS.iter().flat_map(|sizes| Language::ALL.map(|it| (sizes, it)));
    views.find_map(|(sizes, language)| {
        let size = sizes[runs.len() - 1];
        let elements = runs.iter().zip([false, true]).flat_map(|(run, is_second)| {
            visible_elements(
                diagrams,
                run,
                &LessonPictureOptions { size, language, is_second, ..*view },
            )
        });
        let ids: Vec<_> = elements.map(|element| element.id).collect();
        let mut patterns = highlights.iter().flat_map(Highlight::patterns);
        let missing = patterns.find(|pattern| !ids.iter().any(|id| matches(pattern, id)))?;
        let panels = runs.iter().flat_map(|run| {
            LessonPicture::panel_ids(
                diagrams(run.world().setup().protocol.meta().id),
                run,
                &staging,
            )
        });
        Some(format!(
            "does not show `{missing}` at {} px in {language:?}\n  panels: {}\n  elements: {}",
            size.width,
            Vec::from_iter(panels).join(" "),
            ids.join(" "),
        ))
    })
}

/// Includes the elements of the tabs that announce a highlight.
fn visible_elements(
    diagrams: Diagrams<'_>,
    run: &Timeline,
    options: &LessonPictureOptions<'_>,
) -> Vec<Element> {
    let describe = diagrams(run.world().setup().protocol.meta().id);
    let picture = LessonPicture::new(describe, run, *options);
    let covered = defects(&picture.shape).into_iter().find(|it| it.cause == Cause::Mark);
    assert_eq!(covered, None, "{options:?}");
    let mut elements = picture.elements;
    for tab in &picture.tabs {
        if picture.is_tabbed && tab.id != picture.active_tab && !tab.marks.is_empty() {
            let options = LessonPictureOptions { tab: Some(&tab.id), ..*options };
            elements.extend(LessonPicture::new(describe, run, options).elements);
        }
    }
    elements.retain(|element| {
        let center = element.area.center();
        (0.0..=options.size.width).contains(&center.x)
            && (0.0..=options.size.height).contains(&center.y)
    });
    elements
}
