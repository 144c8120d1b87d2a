//! The anomalies at the playback position, and the one whose operation has just returned.

use quorate_core::text::format_duration;
use quorate_core::time::SECOND;
use quorate_core::{Language, Text, Tick, text, tr};
use quorate_simulator::{ClientAnomaly, Record, Timestamp};

use super::{EVENTS_MAX, Session};
use crate::ClusterOutcome;
use crate::outcome::undecided_history;

/// During playback, the search for a linearization of a longer history would drop frames.
const LIVE_SEARCH_OPERATIONS_MAX: usize = 400;
/// The times after a run's last action at which its replicas may have settled.
const SETTLING_TIMES: [Tick; 3] = [SECOND, 2 * SECOND, 5 * SECOND];

/// The latest result of [`Session::anomaly_here`], which may have simulated the rest of the run.
pub(super) struct AnomalyHere {
    revision: u64,
    language: Language,
    outcome: Option<ClusterOutcome>,
}

impl Session {
    /// Every anomaly that the clients have seen so far.
    pub fn anomalies(&self, is_playing: bool) -> Vec<ClientAnomaly> {
        let world = self.world();
        if self.defers_search(is_playing) {
            world.evident_anomalies()
        } else {
            world.all_anomalies()
        }
    }

    /// The reason why a promise of linearizability has no verdict here, if it has none.
    pub fn unchecked_history(&self, is_playing: bool) -> Option<Text> {
        let world = self.world();
        if world.needs_history_search() && self.defers_search(is_playing) {
            return Some(text!("Pause the run to check its linearizability."));
        }
        world.is_history_undecided().then(undecided_history)
    }

    fn defers_search(&self, is_playing: bool) -> bool {
        let clients = self.world().clients().iter();
        let operations: usize = clients.map(|client| client.operations().len()).sum();
        is_playing && operations > LIVE_SEARCH_OPERATIONS_MAX
    }

    /// Describes the operation that has just returned, if it is a stale read or a write that the
    /// run goes on to lose.
    pub(crate) fn anomaly_here(&self, language: Language) -> Option<ClusterOutcome> {
        if self.pending_seek.is_some() {
            return None;
        }
        let mut cache = self.anomaly_here.borrow_mut();
        cache.take_if(|known| known.revision != self.revision || known.language != language);
        let known = cache.get_or_insert_with(|| AnomalyHere {
            revision: self.revision,
            language,
            outcome: self.stale_read_here(language).or_else(|| self.lost_write_here(language)),
        });
        known.outcome.clone()
    }

    /// A link to a response opens the run one tick after it.
    fn is_here(&self, time: Tick) -> bool {
        (time..=time.saturating_add(1)).contains(&self.clock())
    }

    fn find_here(&self, mut anomalies: Vec<ClientAnomaly>) -> Option<ClientAnomaly> {
        anomalies.retain(|anomaly| {
            matches!(anomaly, ClientAnomaly::StaleRead(_) | ClientAnomaly::LostWrite(_))
                && anomaly.time().is_some_and(|time| self.is_here(time))
        });
        anomalies.pop()
    }

    fn stale_read_here(&self, language: Language) -> Option<ClusterOutcome> {
        let anomaly = self.find_here(self.world().evident_anomalies())?;
        Some(ClusterOutcome::of_anomaly(&anomaly, self.world(), language))
    }

    /// Nothing is lost yet when a write is acknowledged, so this plays a copy of the run.
    fn lost_write_here(&self, language: Language) -> Option<ClusterOutcome> {
        if !self.has_just_written() || self.end_tick() <= self.clock() {
            return None;
        }
        let mut run = self.timeline.run_from_now();
        let work_max = run.world().work().saturating_add(EVENTS_MAX);
        let last_action = run.actions().last().map_or(0, |scheduled| scheduled.at.tick);
        let played = self.timeline.branch().frontier().tick;
        let settled = SETTLING_TIMES.map(|time| last_action.saturating_add(time));

        for time in [played].into_iter().chain(settled.into_iter().filter(|time| *time > played)) {
            let work = work_max.saturating_sub(run.world().work());
            if !run.run_until(Timestamp::at(time.saturating_add(1)), work, &mut Record::default()) {
                return None;
            }
            if let Some(anomaly) = self.find_here(run.world().evident_anomalies()) {
                let mut outcome = ClusterOutcome::of_anomaly(&anomaly, run.world(), language);
                outcome.headline = tr!(
                    language,
                    "Later in this run, at {time}: {anomaly}",
                    time = format_duration(time),
                    anomaly = outcome.headline
                );
                return Some(outcome);
            }
        }
        None
    }

    fn has_just_written(&self) -> bool {
        let mut operations =
            self.world().clients().iter().flat_map(|client| client.operations().iter());
        operations.any(|operation| {
            operation.is_write()
                && operation.acknowledgment().is_some_and(|(time, _)| self.is_here(time))
        })
    }
}
