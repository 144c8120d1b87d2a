//! Follows a run during playback, and spreads the check of its client history over frames.

use quorate_core::{RequestId, SortedMap};
use quorate_diagram::{HistoryDiagram, OperationVerdict};
use quorate_history_checker::Verdict;
use quorate_player::Session;
use quorate_simulator::{NoVerdict, RunHistory, WeakerModel, World};

/// The number of search steps in one update, which keeps the page responsive.
const STEPS_PER_UPDATE: u64 = 20_000;
/// The weaker models of a longer history are checked only when playback is paused.
const LIVE_WEAKER_OPERATIONS_MAX: usize = 120;

/// Tracks the client history of one timeline branch. Rewinding does not remove operations from the
/// history.
pub(super) struct HistoryMonitor {
    branch: usize,
    /// The latest simulation state that playback has reached on this branch.
    world: World,
    history: Result<RunHistory, NoVerdict>,
    /// `None` while the search is in progress.
    analysis: Option<Analysis>,
}

/// The evidence for a verdict.
pub(super) struct Analysis {
    /// Maps each operation to its position in the linearization, or to the reason why it cannot be
    /// linearized.
    pub(super) operation_verdicts: SortedMap<RequestId, OperationVerdict>,
    /// The verdicts for weaker consistency models, once they are checked. A linearizable history
    /// needs no such check.
    pub(super) weaker_models: Option<Vec<(WeakerModel, Verdict)>>,
}

impl HistoryMonitor {
    /// Creates a monitor from the session's current state.
    pub(super) fn new(session: &Session) -> Self {
        let world = session.world().clone();
        let history = world.client_history();
        Self { branch: session.timeline().current(), world, history, analysis: None }
    }

    /// Catches up with the session, and continues the search.
    pub(super) fn update(&mut self, session: &Session, playing: bool) {
        if session.timeline().current() != self.branch {
            *self = Self::new(session);
        } else if session.world().events() > self.world.events() {
            let counts = HistoryDiagram::event_counts;
            let has_same_operations = counts(session.world()) == counts(&self.world);
            // An action can change whether the check applies.
            if has_same_operations
                && session.world().history_exemption() == self.world.history_exemption()
            {
                self.world = session.world().clone();
            } else {
                *self = Self::new(session);
            }
        }
        let Ok(history) = &mut self.history else { return };
        if !history.advance(STEPS_PER_UPDATE) {
            return;
        }
        let analysis = self.analysis.get_or_insert_with(|| Analysis {
            operation_verdicts: operation_verdicts(history),
            weaker_models: None,
        });
        let has_time = !playing || history.operation_count() <= LIVE_WEAKER_OPERATIONS_MAX;
        if has_time && history.verdict() != Some(Verdict::Yes) {
            analysis.weaker_models.get_or_insert_with(|| history.weaker_models());
        }
    }

    /// Returns the latest simulation state that playback has reached.
    pub(super) const fn world(&self) -> &World {
        &self.world
    }

    /// Returns the history of [`Self::world`], or the reason why it has no verdict.
    pub(super) const fn history(&self) -> &Result<RunHistory, NoVerdict> {
        &self.history
    }

    /// Returns the evidence for the verdict, once the search has ended.
    pub(super) const fn analysis(&self) -> Option<&Analysis> {
        self.analysis.as_ref()
    }

    /// True if the search needs another update.
    pub(super) const fn is_searching(&self) -> bool {
        self.history.is_ok() && self.analysis.is_none()
    }
}

fn operation_verdicts(history: &RunHistory) -> SortedMap<RequestId, OperationVerdict> {
    let verdicts = history.bars().map(|(operation, bar)| {
        let rank = bar.point.and_then(|(_, rank)| u32::try_from(rank + 1).ok());
        (operation.command.id, OperationVerdict { rank, mark: bar.mark })
    });
    verdicts.collect()
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{DEFAULT_PROTOCOL, PROTOCOLS};
    use quorate_core::time::MILLISECOND;
    use quorate_scenario::decode;

    use super::*;

    #[test]
    fn history_follows_playback_and_is_retained_after_rewinding() {
        let id = DEFAULT_PROTOCOL.meta().id;
        let script = format!("{id} n3 c2 w0~100 fire A election~400 X A S5~600 Y A S6~900 end");
        let mut session = Session::open(decode(&script, PROTOCOLS).expect(&script).scenario);
        session.seek(0);
        let mut monitor = HistoryMonitor::new(&session);
        let mut operations_at = |milliseconds| {
            session.seek(milliseconds * MILLISECOND);
            monitor.update(&session, true);
            monitor.analysis().map(|analysis| analysis.operation_verdicts.len())
        };
        assert_eq!([300, 590, 900, 0].map(&mut operations_at), [None, Some(1), Some(2), Some(2)]);
    }
}
