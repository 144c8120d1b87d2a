//! Tracks how the latest rumor spreads, for display in the epidemic view.

use quorate_core::{
    Arrival, Compartment, NodeId, Parameters, Propagation, Rounds, RuleInfo, SharedVec,
    Transmission,
};

use super::rules;
use crate::rumor::Monitor;
use crate::rumor::settings::Settings;

static ARRIVALS: &[&RuleInfo] = &[rules::LEARNS.info()];

/// Records each transmission of the latest rumor, and when each site first received it. For earlier
/// rumors, the property monitor keeps only totals.
#[derive(Clone, Default)]
pub(crate) struct PropagationLog {
    pub(crate) transmissions: SharedVec<Transmission>,
    pub(crate) arrivals: SharedVec<Arrival>,
}

impl Propagation for Monitor {
    fn arrivals(&self) -> &SharedVec<Arrival> {
        &self.latest.0.arrivals
    }

    fn transmissions(&self) -> Option<&SharedVec<Transmission>> {
        Some(&self.latest.0.transmissions)
    }

    fn rounds(&self, parameters: &Parameters) -> Option<Rounds> {
        let Settings { mode, period, .. } = Settings::of(parameters);
        Some(Rounds {
            period,
            activity: mode.rumor_round(),
            pushes: mode.pushes(),
            start: rules::TAKES_UPDATE.info(),
            arrivals: ARRIVALS,
            brings: Rounds::names_same_update,
            resets: &[],
        })
    }

    fn compartment(&self, site: NodeId) -> Compartment {
        match (self.has_latest(site), self.is_spreading_latest(site)) {
            (false, _) => Compartment::Susceptible,
            (true, true) => Compartment::Infective,
            (true, false) => Compartment::Removed,
        }
    }
}
