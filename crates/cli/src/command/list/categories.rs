//! The `quorate list` categories that are not specific to one protocol.

use quorate_catalog::{
    BuiltinExercise, CLIENT_SCENARIOS, CatalogExample, DEFAULT_PROTOCOL, Incident,
    VerificationStatus, examples, exercises, incidents,
};
use quorate_core::{Language, tr};
use quorate_reference_models::MODELS;
use quorate_scenario::{describe_action, parse_action};
use quorate_simulator::Setup;

use super::Entry;
use crate::language::language;

pub(super) const NAMES: [&str; 7] =
    ["examples", "comparisons", "questions", "incidents", "exercises", "models", "actions"];

/// Examples of the actions that every protocol supports.
const ACTIONS: [&str; 27] = [
    "X L S5",
    "X B G y",
    "retry X",
    "crash A",
    "start A",
    "pause AB",
    "resume AB",
    "cut AB-CDE",
    "block A-BC",
    "heal",
    "delay A-B 200-300",
    "skew A 50000",
    "jump A -200",
    "disk A stall",
    "disk A wipe",
    "deliver A-B 3",
    "drop A-B 3",
    "hold A-B 3 500",
    "copy A-B 3",
    "net delay 10-200",
    "net loss 100",
    "crash leader",
    "pause follower",
    "start all",
    "isolate minority",
    "probe 300ms timeout 1s",
    "probe off",
];

/// Returns the entries of a category, or `None` if the category does not exist.
pub(super) fn entries(category: &str, language: Language) -> Option<Vec<Entry>> {
    let entry = |name, title: &str| Entry { name, description: title.to_owned() };
    Some(match category {
        "examples" => examples().map(|it| example_entry(&it, language)).collect(),
        "comparisons" => {
            let comparisons = examples().filter(|it| it.group == CatalogExample::COMPARISON);
            comparisons.map(|it| example_entry(&it, language)).collect()
        }
        "questions" => CLIENT_SCENARIOS
            .iter()
            .map(|question| entry(question.id.to_owned(), question.title.as_str(language)))
            .collect(),
        "incidents" => incidents().map(|incident| incident_entry(incident, language)).collect(),
        "exercises" => exercises()
            .map(|it| {
                entry(format!("{}/{}", BuiltinExercise::GROUP, it.id), it.title.as_str(language))
            })
            .collect(),
        "models" => MODELS
            .iter()
            .map(|it| {
                entry(format!("model:{}", it.id()), it.protocol.meta().title.as_str(language))
            })
            .collect(),
        "actions" => ACTIONS.iter().filter_map(|action| action_entry(action, language)).collect(),
        _ => return None,
    })
}

/// Returns the introduction to print above a category's entries, if the category has one.
pub(super) fn introduction(category: &str) -> Option<String> {
    (category == "actions").then(|| {
        tr!(
            language(),
            "A script starts with a protocol and options, such as “{protocol} n5 c1 x7” for five \
             nodes, one client and seed 7. Each following line consists of a time in milliseconds \
             and an action, and “3000 end” stops the run. You can write “~” instead of a line \
             break.",
            protocol = DEFAULT_PROTOCOL.meta().id
        )
    })
}

pub(super) fn example_entry(example: &CatalogExample, language: Language) -> Entry {
    Entry { name: example.name(), description: example.title().as_str(language).to_owned() }
}

/// Builds an entry from an incident's title and verification status. The status of a hypothetical
/// incident is omitted, because it is already part of the title.
pub(super) fn incident_entry(incident: &Incident, language: Language) -> Entry {
    let title = incident.title.as_str(language);
    let description = match incident.verification.status {
        VerificationStatus::Hypothetical => title.to_owned(),
        status => format!("{title} · {}", status.label().as_str(language)),
    };
    Entry { name: incident.name(), description }
}

fn action_entry(text: &str, language: Language) -> Option<Entry> {
    let setup = Setup { nodes: 5, clients: 1, ..Setup::new(DEFAULT_PROTOCOL, 1) };
    let action = parse_action(text, &setup).ok()?;
    let description = describe_action(&action, setup.protocol.meta()).render(language);
    Some(Entry { name: format!("400 {text}"), description })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_category_has_entries_and_every_action_parses() {
        let count =
            |category| entries(category, Language::English).map_or(0, |entries| entries.len());
        assert!(NAMES.iter().all(|category| count(category) > 0));
        assert_eq!(count("actions"), ACTIONS.len());
    }
}
