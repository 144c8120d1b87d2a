//! Suggests a smaller search to replace one that ran out of states or memory.

use quorate_core::ProtocolSource;
use quorate_scenario::{Scenario, link, timestamp};
use quorate_simulator::Setup;

use super::{Budget, Options};
use crate::custom::shell_quote;

/// Successively tighter limits on the nodes, the timeouts and each kind of fault.
const LEVELS: [(u16, u16, u16); 4] = [(3, 1, 1), (3, 1, 0), (2, 1, 0), (2, 0, 0)];

/// Returns the command for the first level that tightens a bound, or `None` if none does.
pub(super) fn smaller_search(options: &Options, scenario: &Scenario) -> Option<String> {
    let (budget, setup) = (&options.budget, scenario.setup);
    for (nodes, timers, faults) in LEVELS {
        let smaller = Budget {
            crashes: budget.crashes.min(faults),
            losses: budget.losses.min(faults),
            duplicates: budget.duplicates.min(faults),
            timers: Some(budget.timers.unwrap_or(timers).min(timers)),
            orders: 0,
            requests: budget.requests.min(1),
        };
        let nodes = setup.nodes.min(nodes.max(*setup.protocol.meta().nodes.start()));
        let resized = Setup { nodes, clients: setup.clients.min(1), ..setup };
        let resized = resized.with_fitted_initial_values();
        // Actions may name any node or client, and a link to custom code is too long to read.
        let is_resized = (resized.nodes, resized.clients) != (setup.nodes, setup.clients)
            && scenario.actions.is_empty()
            && setup.protocol.meta().id != ProtocolSource::ID
            && resized.validate([]).is_none();
        if is_resized {
            let subject = link(&Scenario { end: scenario.end, ..Scenario::new(resized) });
            return Some(command(shell_quote(&subject), &smaller, options));
        }
        if smaller != *budget {
            return Some(command(subject_with_changes(options), &smaller, options));
        }
    }
    None
}

/// Repeats the arguments that select the starting state.
fn subject_with_changes(options: &Options) -> String {
    let mut words = shell_quote(&options.subject);
    for (name, values) in [("set", &options.changes.settings), ("bug", &options.changes.bugs)] {
        for value in values {
            words += &format!(" --{name} {}", shell_quote(value));
        }
    }
    if let Some(from) = options.from {
        words += &format!(" --from {}", shell_quote(&timestamp(from)));
    }
    words
}

fn command(subject: String, budget: &Budget, options: &Options) -> String {
    let mut command = format!("quorate explore {subject}");
    for (name, value, default) in [
        ("timers", budget.timers, None),
        ("admin-commands", Some(budget.orders), Some(1)),
        ("requests", Some(budget.requests), Some(1)),
        ("crashes", Some(budget.crashes), Some(0)),
        ("losses", Some(budget.losses), Some(0)),
        ("duplicates", Some(budget.duplicates), Some(0)),
    ] {
        if let Some(value) = value.filter(|_| value != default) {
            command += &format!(" --{name} {value}");
        }
    }
    for (name, is_on) in [("symmetry", options.symmetry), ("liveness", options.liveness)] {
        if is_on {
            command += &format!(" --{name}");
        }
    }
    if let Some(property) = &options.past {
        command += &format!(" --continue-past {property}");
    }
    command
}
