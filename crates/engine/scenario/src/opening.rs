//! The scenario with which a protocol starts when a user selects it from a menu.

use quorate_core::{AnyProtocol, phrase, text};
use quorate_simulator::{ScheduledAction, Setup};

use crate::error::ScenarioError;
use crate::error_detail::ErrorDetail;
use crate::further_run::is_valid;
use crate::read;
use crate::scenario::Scenario;

/// Returns the settings and actions of a new run. They cannot be defaults, because links omit
/// defaults and must keep their runs.
///
/// # Errors
/// Returns the first error in the opening that a script declares.
pub fn opening(protocol: &'static dyn AnyProtocol, seed: u64) -> Result<Scenario, ScenarioError> {
    let Some(opening) = protocol.opening() else {
        return Ok(Scenario::new(Setup::new(protocol, seed).with_tcp_streams()));
    };
    // A second protocol could have an opening of its own, without end.
    if opening.split(|it: char| !it.is_alphanumeric()).any(|word| word == read::VERSUS) {
        let help = text!("an opening cannot compare protocols");
        let detail = ErrorDetail::without_input(phrase!("too many protocols"), help);
        return Err(*ScenarioError::for_entire_input(detail, opening));
    }
    let text = format!("{} seed={seed}\n{opening}", protocol.meta().id);
    read::text(&text, &[protocol]).map(|it| it.scenario).map_err(|error| *error)
}

/// Returns the actions of the protocol's opening that are valid with other settings.
#[must_use]
pub fn opening_actions(setup: &Setup) -> Vec<ScheduledAction> {
    let mut actions = opening(setup.protocol, setup.seed).map_or(Vec::new(), |it| it.actions);
    actions.retain(|it| is_valid(&it.action, setup) && setup.validate([&it.action]).is_none());
    actions
}
