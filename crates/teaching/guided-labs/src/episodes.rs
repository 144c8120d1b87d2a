//! The actions of one run, grouped for minimization.

use quorate_core::time::MILLISECOND;
use quorate_core::{Ratio, Tick};
use quorate_simulator::{Action, NetworkChange, ScheduledAction, Setup, Timestamp, Trial};

use crate::cues::Cues;

/// The index of the parameter that holds a custom protocol's deadline for liveness properties.
pub(crate) const DEADLINE: usize = 0;
/// How long a run continues after its last action.
pub(crate) const SETTLE_TIME: Tick = 300 * MILLISECOND;

/// A run as a list of *episodes*. An episode is a group of actions that must stay together, such as
/// a crash and the matching restart. Minimization removes whole episodes, so a minimized run stays
/// within the fault model of its lab step.
#[derive(Clone)]
pub(crate) struct Episodes {
    pub(crate) setup: Setup,
    pub(crate) list: Vec<Vec<ScheduledAction>>,
    pub(crate) min_duration: Tick,
    pub(crate) cues: Cues,
}

impl Episodes {
    /// Builds the simulator input.
    pub(crate) fn to_trial(&self) -> Trial {
        let mut actions = self.list.concat();
        ScheduledAction::sort(&mut actions);
        // Unused clients would only clutter the cluster view.
        let clients = actions.iter().filter_map(|scheduled| match scheduled.action {
            Action::Request { client, .. }
            | Action::RequestVia { client, .. }
            | Action::Retry { client, .. } => Some(client),
            _ => None,
        });
        let clients = clients.map(|client| client.index() as u16 + 1).max().unwrap_or(0);
        let last_action = actions.last().map_or(0, |scheduled| scheduled.at.tick);
        let end = Timestamp::at((last_action + SETTLE_TIME).max(self.min_duration));
        Trial { setup: Setup { clients, ..self.setup }, actions, end }
    }
}

/// True if the action ends a fault.
pub(crate) fn is_repair(action: &Action) -> bool {
    match action {
        Action::Start(_)
        | Action::Resume(_)
        | Action::Heal { .. }
        | Action::HealAll
        | Action::ClearRules(_)
        | Action::LinkLoss { loss: None, .. } => true,
        Action::SetNetwork(NetworkChange::Duplication(rate)) => *rate == Ratio::ZERO,
        _ => false,
    }
}
