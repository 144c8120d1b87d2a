//! Describes how the latest update spreads, for the cluster view and the narration.

use quorate_core::{
    Arrival, Compartment, NodeId, Parameters, Propagation, Rounds, RuleInfo, SharedVec, phrase,
};

use super::rules;
use crate::anti_entropy::Monitor;
use crate::anti_entropy::settings::{Dissemination, Exchange, Settings};
use crate::cycle::Mode;

static ARRIVALS: &[&RuleInfo] = &[rules::LEARNS.info(), rules::DELETES.info()];

impl Propagation for Monitor {
    fn arrivals(&self) -> &SharedVec<Arrival> {
        &self.latest_arrivals
    }

    fn rounds(&self, parameters: &Parameters) -> Option<Rounds> {
        let Settings { dissemination, exchange, period, .. } = Settings::of(parameters);
        let activity = match (dissemination, exchange) {
            // Mail reaches every site at once.
            (Dissemination::Mail, _) => return None,
            (Dissemination::Rumor, _) => Mode::Push.rumor_round(),
            (_, Exchange::Checksum | Exchange::PeelBack) => {
                phrase!(
                    "Round {round}: random pairs compare checksums and repair differences",
                    round
                )
            }
            (_, Exchange::Merkle) => {
                phrase!("Round {round}: random pairs compare Merkle trees", round)
            }
            (_, Exchange::Full | Exchange::Recent) => {
                phrase!("Round {round}: random pairs exchange their items", round)
            }
        };
        Some(Rounds {
            period,
            activity,
            pushes: dissemination == Dissemination::Rumor,
            start: rules::TAKES_UPDATE.info(),
            arrivals: ARRIVALS,
            brings: Rounds::names_same_update,
            resets: &[],
        })
    }

    /// A site offers its items in every exchange, so it never stops spreading one.
    fn compartment(&self, site: NodeId) -> Compartment {
        if self.has_latest(site) { Compartment::Infective } else { Compartment::Susceptible }
    }
}
