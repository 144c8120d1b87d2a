//! The outcome of a cluster whose clients have seen an anomaly.

use quorate_core::{Language, Text, Tick, text, tr};
use quorate_simulator::{ClientAnomaly, World};

use super::{ClusterOutcome, NextAction, Observer, OutcomeKind};

/// The response that shows an anomaly.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Evidence {
    /// The time of the response.
    pub time: Tick,
    /// True if it is the response to a write.
    pub is_write: bool,
}

impl Evidence {
    /// Returns `None` if no single response shows the anomaly.
    #[must_use]
    pub fn of(anomaly: &ClientAnomaly) -> Option<Self> {
        Some(Self { time: anomaly.time()?, is_write: anomaly.operation()?.is_write() })
    }
}

impl ClusterOutcome {
    /// States an anomaly, and whether the protocol permits it.
    #[must_use]
    pub fn of_anomaly(anomaly: &ClientAnomaly, world: &World, language: Language) -> Self {
        let mut reason = String::new();
        if anomaly.is_permitted(world) {
            let protocol = world.setup().protocol.meta().title.as_str(language);
            reason = tr!(language, "{protocol} permits this.");
        }
        let headline = anomaly.sentence(world, language);
        Self { kind: OutcomeKind::Caution, headline, reason, next: None }
    }
}

pub(crate) fn undecided_history() -> Text {
    text!("Linearizability is unknown, because too many requests overlap.")
}

impl Observer<'_> {
    /// Puts the first anomaly before a settled outcome, which would otherwise look like a success.
    pub(super) fn with_anomaly(&self, settled: ClusterOutcome) -> ClusterOutcome {
        if settled.kind != OutcomeKind::Settled {
            return settled;
        }
        let Some(anomaly) = self.world.anomalies().into_iter().next() else {
            return self.unless_undecided(settled);
        };
        let mut outcome = ClusterOutcome::of_anomaly(&anomaly, self.world, self.language);
        // A list of conflicting operations leaves no room for the details of the state.
        let state = match anomaly {
            ClientAnomaly::NotLinearizable(_) => settled.headline.clone(),
            _ => settled.sentence(self.language),
        };
        outcome.reason =
            if outcome.reason.is_empty() { state } else { self.join(&outcome.reason, &state) };
        outcome.next = Evidence::of(&anomaly).map(NextAction::Show).or(settled.next);
        outcome
    }

    fn unless_undecided(&self, settled: ClusterOutcome) -> ClusterOutcome {
        if !self.world.is_history_undecided() {
            return settled;
        }
        ClusterOutcome {
            kind: OutcomeKind::Caution,
            headline: undecided_history().render(self.language),
            reason: settled.sentence(self.language),
            next: settled.next,
        }
    }
}
