//! Tracks how the latest rumor spreads, for display in the epidemic view.

use quorate_core::{Arrival, Compartment, NodeId, Propagation, SharedVec, Transmission};

use crate::rumor::History;

/// Records each transmission of the latest rumor, and when each site first received it. For earlier
/// rumors, the property monitor keeps only totals.
#[derive(Clone, Default)]
pub(crate) struct PropagationLog {
    pub(crate) transmissions: SharedVec<Transmission>,
    pub(crate) arrivals: SharedVec<Arrival>,
}

impl Propagation for History {
    fn arrivals(&self) -> &SharedVec<Arrival> {
        &self.latest.0.arrivals
    }

    fn transmissions(&self) -> &SharedVec<Transmission> {
        &self.latest.0.transmissions
    }

    fn compartment(&self, site: NodeId) -> Compartment {
        match (self.has_latest(site), self.is_spreading_latest(site)) {
            (false, _) => Compartment::Susceptible,
            (true, true) => Compartment::Infective,
            (true, false) => Compartment::Removed,
        }
    }
}
