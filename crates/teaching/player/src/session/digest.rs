//! Trace digest verification. A link can include the digest of its run's final state. If the replay
//! produces a different digest, it has diverged from the original run, and the user must be warned.

use quorate_scenario::Scenario;
use quorate_simulator::{Record, Timestamp};

use super::Session;
use super::start::EVENTS_MAX;
use crate::Player;

impl Session {
    /// Compares digests if the timeline has just reached the end of the opened scenario.
    pub(crate) fn check_digest(&mut self, reached_time: Timestamp) {
        if let Some(recorded_digest) = self.opened_scenario.digest
            && self.opened_scenario.end == Some(reached_time)
            && !self.is_changed()
        {
            self.digest_differs = recorded_digest != self.world().digest();
        }
    }

    /// Opens a scenario at its start, for a lesson. Playback may never reach the end of the
    /// scenario during a lesson, so the digest is checked in a separate replay of limited length.
    pub fn open_at_start(mut scenario: Scenario) -> Self {
        let digest_differs =
            scenario.end.take().zip(scenario.digest).is_some_and(|(end, digest)| {
                let mut run = scenario.start();
                run.run_until(end, EVENTS_MAX, &mut Record::default())
                    && run.world().digest() != digest
            });
        Self { digest_differs, ..Self::open(scenario) }
    }

    /// The current digest, or `None` if a replay up to `end` would not stop in exactly the current
    /// state.
    fn digest_at(&self, end: Timestamp) -> Option<u64> {
        let is_at_end =
            self.timeline.timestamp() <= end && !self.timeline.run().clone().has_work_before(end);
        is_at_end.then(|| self.world().digest())
    }
}

impl Player {
    /// True if a run's recorded digest does not match its replay.
    pub fn digest_differs(&self) -> bool {
        self.sessions().any(|session| session.digest_differs)
    }

    /// Adds the current digests to the scenario. Lessons and exercises are skipped, because they do
    /// not open at the scenario's end time.
    pub fn with_digests(&self, mut scenario: Scenario) -> Scenario {
        let Some(end) = scenario.end.filter(|_| scenario.annotations.is_empty()) else {
            return scenario;
        };
        let mut digests = self.sessions().map(|it| it.digest_at(end));
        scenario.digest = digests.next().flatten();
        for second_run in &mut scenario.further_runs {
            second_run.digest = digests.next().flatten();
        }
        scenario
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{PROTOCOLS, examples};
    use quorate_scenario::link;

    use super::*;
    use crate::testing::{open, scenario};
    use crate::{Command, Target};

    #[test]
    fn released_links_to_changed_protocols_report_mismatch() {
        for link in include_str!("changed_links.txt").lines() {
            assert!(open(link).digest_differs(), "{link}");
            assert!(Player::open(scenario(link), Session::replay).digest_differs(), "{link}");
            assert!(open(&format!("{link}~10.say.Look")).digest_differs(), "{link}");
        }
    }

    #[test]
    fn recorded_digest_always_matches_replay() {
        let mut digest_count = 0;
        for example in quorate_test_tiers::sample(examples(), 3) {
            let mut player = open(&link(&scenario(example.script())));
            if player.first.uses_grid_view() {
                continue;
            }
            // Stepping back also covers positions between the events and actions of a single tick.
            for _ in 0..8 {
                let shared = player.with_digests(player.scenario());
                digest_count += usize::from(shared.digest.is_some());
                let shared = link(&shared);
                assert!(!open(&shared).digest_differs(), "{shared}");
                player.command(Command::Seek(Target::PreviousMark));
                player.command(Command::Seek(Target::PreviousEvent));
            }
        }
        assert!(digest_count > 100, "{digest_count}");
    }

    #[test]
    fn either_run_of_a_comparison_can_differ() {
        let [first, second] = [0, 1].map(|at| PROTOCOLS[at].meta().id);
        let session = open(&format!("1.{first}.n3~vs.{second}~600.end"));
        let mut shared_scenario = session.with_digests(session.scenario());
        assert!(!open(&link(&shared_scenario)).digest_differs());
        let digest = shared_scenario
            .further_runs
            .first_mut()
            .and_then(|second_run| second_run.digest.as_mut());
        *digest.expect("the second run should have a digest") ^= 1;
        assert!(open(&link(&shared_scenario)).digest_differs());
    }
}
