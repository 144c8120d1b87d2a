//! Adapts the default timeouts to the network. Otherwise, a comparison across continents would only
//! show whose defaults are shortest.

use quorate_core::Parameter;
use quorate_simulator::{Record, Run, ScheduledAction, Setup, Timestamp};

const FACTOR_MAX: u32 = 20;

/// How a row's timeouts suit the slowest link at the start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TimeoutFit {
    /// They suit it when multiplied by this factor, which may be 1.
    Factor(u32),
    /// They do not suit it, and are unchanged.
    TooShort,
}

impl TimeoutFit {
    /// The factor, unless the timeouts are too short.
    #[must_use]
    pub const fn factor(self) -> Option<u32> {
        match self {
            Self::Factor(factor) => Some(factor),
            Self::TooShort => None,
        }
    }
}

/// Scales the timeouts of each row that has typed none. Alike rows get the same factor, because a
/// difference in timeouts would otherwise pass for a difference between their protocols.
pub(crate) fn fit_timeouts(
    setups: &[Setup],
    actions: &[ScheduledAction],
) -> Vec<(Setup, TimeoutFit)> {
    let needs = Vec::from_iter(setups.iter().map(|setup| {
        let max = if has_typed_timeout(setup) { 1 } else { FACTOR_MAX };
        (1..=max).find(|factor| suits_network(&scaled(setup, *factor), actions))
    }));
    let fit = |(setup, need): (&Setup, &Option<u32>)| {
        let Some(mut factor) = *need else { return (*setup, TimeoutFit::TooShort) };
        for (other, other_need) in setups.iter().zip(&needs) {
            if !has_typed_timeout(setup) && are_alike(setup, other) {
                factor = factor.max(other_need.unwrap_or(1));
            }
        }
        (scaled(setup, factor), TimeoutFit::Factor(factor))
    };
    setups.iter().zip(&needs).map(fit).collect()
}

/// The parameters that follow the delay, with their indexes.
fn timeouts(setup: &Setup) -> impl Iterator<Item = (usize, &'static Parameter)> + use<> {
    let parameters = setup.protocol.meta().parameters.iter().enumerate();
    parameters.filter(|(_, parameter)| parameter.follows_delay)
}

fn has_typed_timeout(setup: &Setup) -> bool {
    timeouts(setup).any(|(index, timeout)| {
        setup.typed.parameters[index] || setup.parameters.get(index) != timeout.default
    })
}

/// True if two protocols have the same timeouts, with the same defaults.
fn are_alike(one: &Setup, other: &Setup) -> bool {
    let defaults = |setup| timeouts(setup).map(|(_, timeout)| (timeout.id, timeout.default));
    defaults(one).eq(defaults(other))
}

fn scaled(setup: &Setup, factor: u32) -> Setup {
    let mut scaled = *setup;
    for (index, _) in timeouts(setup) {
        let value = setup.parameters.get(index).saturating_mul(factor);
        scaled.parameters.set(setup.protocol.meta(), index, value);
    }
    scaled
}

fn suits_network(setup: &Setup, actions: &[ScheduledAction]) -> bool {
    if setup.validate(actions.iter().map(|scheduled| &scheduled.action)).is_some() {
        return false;
    }
    let mut run = Run::unchecked(setup, actions);
    run.run_until(Timestamp::at(0), u64::MAX, &mut Record::default());
    run.world().has_timely_links()
}
