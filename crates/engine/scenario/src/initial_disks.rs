//! Completes and validates the initial disk contents in a scenario. Omitted fields are inferred,
//! and the resulting cluster state must be reachable.

use quorate_core::initial::DiskProblem;
use quorate_core::{Phrase, phrase};
use quorate_simulator::{Action, InitialDisks, ScheduledAction, Setup};

use crate::error::{BoxedError, Position, ScenarioError};
use crate::error_detail::ErrorDetail;
use crate::scenario::Scenario;
use crate::token::Statement;

static UNREACHABLE: &Phrase<0> = phrase!(
    "unreachable initial state (to use it anyway, add “unchecked” after the disk contents)"
);

impl Scenario {
    /// Returns an error if the initial state is unreachable. This error prevents the run from
    /// starting.
    #[must_use]
    pub fn initial_state_error(&self) -> Option<ErrorDetail> {
        first_error(self).map(|error| ErrorDetail::without_input(UNREACHABLE, error.text))
    }

    /// Returns a warning if the initial state is unreachable but still allowed.
    /// [`decode`](crate::decode) does not report it, so that links from earlier releases still open
    /// without warnings.
    #[must_use]
    pub fn initial_state_warning(&self) -> Option<ErrorDetail> {
        let warning = runs(self).find_map(|(setup, actions)| {
            let disks = disks_of(setup, actions);
            disks.problems(setup).into_iter().find(|it| it.is_warning && !disks.is_unchecked)
        });
        warning.map(|warning| {
            ErrorDetail::without_input(phrase!("unreachable initial state"), warning.text)
        })
    }
}

/// Replaces the `InitialDisk` actions with `disks`. The new actions are placed first, because they
/// have no effect once a node has started or crashed.
pub fn replace_initial_disks(actions: &mut Vec<ScheduledAction>, mut disks: Vec<ScheduledAction>) {
    disks.extend(actions.drain(..).filter(|it| !matches!(it.action, Action::InitialDisk { .. })));
    *actions = disks;
}

/// Writes the inferred fields into the scenario's actions, so that they appear explicitly in the
/// link.
pub(crate) fn infer_omitted_fields(scenario: &mut Scenario) {
    let complete_run = |setup: &Setup, actions: &mut Vec<ScheduledAction>| {
        let mut disks = disks_of(setup, actions);
        if disks.infer_missing_fields(setup) {
            replace_initial_disks(actions, disks.actions());
        }
    };
    complete_run(&scenario.setup, &mut scenario.actions);
    for second_run in &mut scenario.further_runs {
        complete_run(&second_run.setup, &mut second_run.actions);
    }
}

/// Rejects an unreachable initial state. The error points to the `init` statement for the offending
/// node.
pub(crate) fn check_reachable(
    scenario: &Scenario,
    statements: &[Statement<'_>],
) -> Result<(), BoxedError> {
    let Some(error) = first_error(scenario) else { return Ok(()) };
    let name = error.node.to_string();
    let mut windows = statements.iter().rev().flat_map(|statement| statement.tokens.windows(3));
    let disk = windows.find_map(|window| match window {
        [verb, node, disk] if verb.text == "init" && node.text == name => Some(*disk),
        _ => None,
    });
    let problem = ErrorDetail::without_input(UNREACHABLE, error.text);
    Err(match disk {
        Some(disk) => ScenarioError::at(disk, problem),
        None => ScenarioError::missing(Position::EntireInput, problem),
    })
}

pub(crate) fn disks_of(setup: &Setup, actions: &[ScheduledAction]) -> InitialDisks {
    setup.initial_disks(actions.iter().map(|it| &it.action))
}

fn first_error(scenario: &Scenario) -> Option<DiskProblem> {
    runs(scenario).find_map(|(setup, actions)| disks_of(setup, actions).error(setup))
}

fn runs(scenario: &Scenario) -> impl Iterator<Item = (&Setup, &[ScheduledAction])> {
    let further = scenario.further_runs.iter().map(|run| (&run.setup, run.actions.as_slice()));
    [(&scenario.setup, scenario.actions.as_slice())].into_iter().chain(further)
}
