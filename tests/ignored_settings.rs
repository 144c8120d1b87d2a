//! Checks what Quorate says about the settings that a run ignores.

use std::collections::BTreeSet;

use quorate_catalog::{PROTOCOLS, ignored_parameter_reason};
use quorate_core::Language::English;
use quorate_core::Unit;
use quorate_protocol_harness::{play, play_and_record};
use quorate_scenario::{Scenario, decode};

fn scenario(text: &str) -> Scenario {
    decode(text, PROTOCOLS).expect(text).scenario
}

#[test]
fn a_reliable_transport_reports_the_settings_that_it_ignores() {
    for (script, reasons, warnings) in [
        ("zab ttcp ~ 1 net loss 1000", 1, 1),
        ("raft tstream ~ 1 net duplicate 500", 1, 1),
        ("zab ~ 1 net fifo 0", 1, 1),
        ("zab loss=100", 0, 1),
        ("zab loss=100 ~ 1 net loss 0", 0, 1),
        ("zab ~ 1 net transport datagram ~ 2 net loss 100", 0, 0),
        ("zab loss=100 ~ 1 net transport datagram", 0, 0),
        ("totem ~ 1 net loss 100", 0, 0),
    ] {
        let scenario = scenario(&format!("{script} ~ 5 end"));
        let (_, record) = play_and_record(&scenario);
        let found = record.events.iter().filter_map(|event| event.rejection);
        let found = found.filter(|reason| reason.render(English).contains("datagram"));
        assert_eq!(
            (found.count(), scenario.input_warnings().len()),
            (reasons, warnings),
            "{script}"
        );
    }
}

#[test]
fn a_note_names_the_setting_to_change() {
    for (header, id, expected) in [
        ("raft", "lease", Some("No effect unless “Read mode” is “leader lease”.")),
        ("raft reads=lease", "lease", None),
        ("raft checkquorum=1 prevote=1", "sticky", Some("No effect while “PreVote” is on.")),
        ("raft checkquorum=1", "sticky", None),
    ] {
        let setup = scenario(header).setup;
        let note = ignored_parameter_reason(setup.protocol.meta(), id, &setup.parameters);
        assert_eq!(note.map(|note| note.render(English)).as_deref(), expected, "{header}");
    }
}

fn with_parameter(scenario: &Scenario, index: usize, value: u32) -> Scenario {
    let mut changed = scenario.clone();
    changed.setup.parameters.set(scenario.setup.protocol.meta(), index, value);
    changed
}

/// Returns the valid scenarios in which one parameter has any of its choices, or is 0 or 1.
fn variations(base: &Scenario) -> Vec<Scenario> {
    let mut all = Vec::new();
    for (index, parameter) in base.setup.protocol.meta().parameters.iter().enumerate() {
        let last = if parameter.unit == Unit::Choice { *parameter.range.end() } else { 1 };
        if parameter.range.contains(&0) {
            all.extend((0..=last).map(|value| with_parameter(base, index, value)));
        }
    }
    all.retain(|scenario| scenario.validation_error().is_none());
    all
}

#[test]
fn a_parameter_that_is_said_to_have_no_effect_does_not_change_the_run() {
    let mut checked = BTreeSet::new();
    for meta in PROTOCOLS.iter().map(|protocol| protocol.meta()) {
        let base = scenario(&format!("{} n5 ~ 600 crash A ~ 2400 start A ~ 3000 end", meta.id));
        for original in variations(&base) {
            for (index, parameter) in meta.parameters.iter().enumerate() {
                let values = &original.setup.parameters;
                if ignored_parameter_reason(meta, parameter.id, values).is_none() {
                    continue;
                }
                let [low, high] = [parameter.range.start(), parameter.range.end()]
                    .map(|value| play(&with_parameter(&original, index, *value)).world().digest());
                assert_eq!(low, high, "{} in {:?}", parameter.id, original.setup);
                checked.insert((meta.id, parameter.id));
            }
        }
    }
    assert_eq!(checked.len(), 19, "a misspelled ID would go unchecked: {checked:?}");
}
