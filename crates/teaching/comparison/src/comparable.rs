//! Decides whether a scenario means the same in every row.

use quorate_core::{Language, tr};
use quorate_scenario::limits::supported_nodes;
use quorate_scenario::{Scenario, Sites, applies_to_both, readable_action};
use quorate_simulator::{Action, Setup};

/// False for an action on what only one protocol has, such as a timer or a kind of message.
fn is_comparable(action: &Action, first: &Setup, row: &Setup) -> bool {
    applies_to_both(action, first, row)
        && !matches!(action, Action::AdminCommand { .. } | Action::SetManual(_))
}

/// Removes manual delivery and the actions that no comparison can use from a single run. Returns
/// them as a script spells them, each once.
pub fn remove_incomparable(scenario: &mut Scenario) -> Vec<String> {
    let mut removed = Vec::new();
    if scenario.second_run().is_some() {
        return removed;
    }
    if std::mem::take(&mut scenario.setup.is_manual) {
        removed.push("manual=1".to_owned());
    }
    let setup = &scenario.setup;
    let sites = Sites::new(setup, &scenario.actions);
    for scheduled in
        scenario.actions.extract_if(.., |scheduled| !is_comparable(&scheduled.action, setup, setup))
    {
        let action = readable_action(&scheduled.action, setup.protocol.meta(), &sites);
        if !removed.contains(&action) {
            removed.push(action);
        }
    }
    removed
}

/// Fails unless the row's protocol answers reads and writes, and can run every action.
pub(crate) fn check(scenario: &Scenario, row: &Setup, language: Language) -> Result<(), String> {
    let protocol = row.protocol.meta().title.as_str(language);
    let first = &scenario.setup;
    let (min, max) = supported_nodes(row.protocol).into_inner();
    let actions = || scenario.actions.iter().map(|scheduled| &scheduled.action);
    Err(if row.protocol.consistency(&row.parameters).is_none() {
        tr!(language, "{protocol} does not answer reads and writes, so it cannot be compared")
    } else if row.clients == 0 {
        tr!(language, "a comparison needs a client; add clients=3 to the first line").to_owned()
    } else if !(min..=max).contains(&row.nodes) {
        tr!(language, "{protocol} supports only {min} to {max} nodes")
    } else if row.is_manual {
        tr!(language, "a comparison cannot use manual delivery").to_owned()
    } else if let Some(action) = actions().find(|action| !is_comparable(action, first, row)) {
        explain_refusal(action, scenario, language)
    } else if scenario.further_runs.iter().any(|run| run.actions != scenario.actions) {
        tr!(language, "all rows need the same actions; remove those for one run only").to_owned()
    } else if let Some(error) = row.validate(actions()) {
        [protocol, tr!(language, ": "), &error.render(language)].concat()
    } else {
        return Ok(());
    })
}

fn explain_refusal(refused: &Action, scenario: &Scenario, language: Language) -> String {
    let sites = Sites::new(&scenario.setup, &scenario.actions);
    let action = readable_action(refused, scenario.setup.protocol.meta(), &sites);
    match refused {
        Action::Fire { node, .. } => tr!(
            language,
            "a comparison cannot use “{action}”, because each protocol has its own timers; to \
             place the leader, write “0 leader {node}”"
        ),
        _ => tr!(
            language,
            "a comparison can use only actions that every protocol has; remove “{action}”"
        ),
    }
}
