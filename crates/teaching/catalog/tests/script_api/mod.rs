//! Tests for the script API in `docs/reference/rhai-diagrams.md`.

mod choices;
mod declarations;
mod diagrams;
mod inputs;
mod random_panels;

use quorate_core::Language;
use quorate_core::time::SECOND;
use quorate_diagram::{ProtocolDiagram, ProtocolDiagramOptions};
use quorate_scenario::{Scenario, decode};
use quorate_simulator::Timeline;

fn manual_example() -> &'static str {
    let manual = include_str!("../../../../../docs/script-diagrams.md");
    manual.split("```").find_map(|it| it.strip_prefix("rhai")).expect("an example")
}

fn scenario(script: &str, code: &str) -> Scenario {
    quorate_custom_protocol::install();
    let decoded = decode(&format!("custom {script}\n--- protocol ---\n{code}"), &[]);
    decoded.unwrap_or_else(|error| panic!("{}\n{code}", error.render(Language::English))).scenario
}

fn play(script: &str, code: &str) -> Timeline {
    let scenario = scenario(script, code);
    let mut timeline = Timeline::new(&scenario.setup, &scenario.actions);
    timeline.advance(scenario.end.map_or(SECOND, |end| end.tick), u64::MAX);
    timeline
}

fn draw(timeline: &Timeline, options: ProtocolDiagramOptions) -> ProtocolDiagram {
    let (describe, record) = (quorate_catalog::diagrams("custom"), timeline.diagram_record());
    ProtocolDiagram::new(describe, timeline.world(), record, timeline.clock(), options)
}

fn description(timeline: &Timeline) -> String {
    draw(timeline, ProtocolDiagramOptions::default()).description.join("\n")
}

/// The rules and violations so far, one per line.
fn narration(timeline: &Timeline, language: Language) -> String {
    let texts = timeline.window().events.iter().flat_map(|event| {
        event.rules.iter().map(|it| it.text).chain(event.violations.iter().map(|it| it.1))
    });
    texts.map(|text| text.render(language)).collect::<Vec<_>>().join("\n")
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "expected {part:?} in:\n{text}");
}
