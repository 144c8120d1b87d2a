//! Builds the scenario for the Run button, which repeats the previous run with the edited code.

use quorate_player::initial_scenario;
use quorate_scenario::custom::CODE_MARKER;
use quorate_scenario::{Scenario, action, decode, parse_action, script};
use quorate_simulator::{ScheduledAction, Setup};

/// Copies the settings and actions of `previous` into `fresh`, the scenario for the edited code.
///
/// If the edit changed a declared setting (such as the number of nodes or the opening) or removed a
/// message type that an action uses, the run gets the new defaults. It keeps the seed, and those of
/// the user's actions and bugs that still exist.
pub(super) fn repeat(previous: &Scenario, fresh: Scenario) -> Scenario {
    let (old, new) = (previous.setup.protocol, fresh.setup.protocol);
    let has_same_defaults = old.opening() == new.opening()
        && Setup::new(old, 0) == Setup { protocol: old, ..Setup::new(new, 0) };
    let repeated_scenario = has_same_defaults.then(|| replace_code(previous, &fresh)).flatten();
    let mut scenario = repeated_scenario.unwrap_or_else(|| carry_over(previous, fresh));
    scenario.setup.seed = previous.setup.seed;
    scenario
}

/// Adds each bug and action that still means something with the new code.
fn carry_over(previous: &Scenario, mut fresh: Scenario) -> Scenario {
    let old = previous.setup.protocol.meta();
    for (index, bug) in fresh.setup.protocol.meta().bugs.iter().enumerate() {
        if let Some(old_index) = old.bugs.iter().position(|other| other.id == bug.id) {
            fresh.setup.bugs =
                fresh.setup.bugs.with(index, previous.setup.bugs.contains(old_index));
        }
    }

    // The new opening replaces the old one.
    let opening = initial_scenario(previous.setup).actions;
    for scheduled in previous.actions.iter().filter(|scheduled| !opening.contains(scheduled)) {
        let Ok(action) = parse_action(&action(&scheduled.action, old), &fresh.setup) else {
            continue;
        };
        let translated = ScheduledAction { at: scheduled.at, action };
        if !fresh.actions.contains(&translated) {
            fresh.actions.push(translated);
        }
    }
    fresh.retain_valid_actions();
    fresh.sort();
    fresh
}

/// Replaces the protocol's source code by editing the scenario's script. Parsed actions refer to
/// message types and timers by index, and an edit can change those indexes. A script refers to them
/// by name.
fn replace_code(previous: &Scenario, fresh: &Scenario) -> Option<Scenario> {
    let mut without_annotations = Scenario::new(previous.setup);
    without_annotations.actions.clone_from(&previous.actions);
    let (previous, fresh) = (script(&without_annotations), script(fresh));
    let (schedule, _) = previous.split_once(CODE_MARKER)?;
    let (_, code) = fresh.split_once(CODE_MARKER)?;
    Some(decode(&format!("{schedule}{CODE_MARKER}{code}"), &[]).ok()?.scenario)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pages::editor::document::Document;

    const TIMERS: &str = r#"fn on_start() { set_timer("a", 50); set_timer("b", 60); }"#;

    fn repeated_scenario(code: &str) -> Scenario {
        quorate_custom_protocol::install();
        let previous =
            format!("custom seed=9\n10 fire A b\n20 crash C\n30 crash B\n{CODE_MARKER}\n{TIMERS}");
        let previous = decode(&previous, &[]).expect("the script should parse").scenario;
        repeat(&previous, Document::Draft(1).scenario(code).expect("the code should compile"))
    }

    #[test]
    fn actions_still_match_a_timer_whose_index_changes() {
        let scenario = repeated_scenario(r#"fn on_start() { set_timer("b", 60); }"#);
        assert!(script(&scenario).contains("fire A b"), "{}", script(&scenario));
        assert_eq!(scenario.setup.seed, 9);
    }

    #[test]
    fn edited_declarations_replace_the_previous_settings() {
        let scenario = repeated_scenario(&format!("const PROTOCOL = #{{ nodes: 5 }};\n{TIMERS}"));
        assert_eq!((scenario.setup.nodes, scenario.setup.seed), (5, 9));
    }

    fn repeated_actions(code: &str) -> Vec<String> {
        let Scenario { setup, actions, .. } = repeated_scenario(code);
        actions.iter().map(|scheduled| action(&scheduled.action, setup.protocol.meta())).collect()
    }

    #[test]
    fn a_change_of_size_keeps_the_faults_whose_nodes_still_exist() {
        let with_nodes =
            |count| repeated_actions(&format!("const PROTOCOL = #{{ nodes: {count} }};\n{TIMERS}"));
        assert_eq!(with_nodes(5), ["fire.A.b", "crash.C", "crash.B"]);
        assert_eq!(with_nodes(2), ["fire.A.b", "crash.B"]);
    }

    #[test]
    fn only_the_actions_on_a_removed_timer_are_dropped() {
        assert_eq!(repeated_actions("fn on_start() {}"), ["crash.C", "crash.B"]);
    }
}
