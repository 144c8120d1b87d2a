//! Checkpoints that let a modified run skip its common prefix with the original run.
//!
//! Minimization tries thousands of candidates. Each candidate is identical to the current run up to
//! the first changed action. A snapshot is taken before each action, and a candidate resumes from
//! the last snapshot in the common prefix. Skipped events still count toward the event limit, so
//! checkpoints do not affect the result.

use quorate_simulator::{Record, Run, ScheduledAction, Setup, Trial};

use super::super::probe::EVENTS_MAX;

/// Snapshots of a run before each of its actions.
pub(super) struct Checkpoints {
    setup: Setup,
    actions: Vec<ScheduledAction>,
    /// The snapshot before each action. If the run exceeds the event limit, the later snapshots are
    /// missing.
    snapshots: Vec<Run>,
}

impl Checkpoints {
    /// Simulates a trial up to its last action or the event limit, taking snapshots.
    pub(super) fn from_trial(trial: &Trial) -> Self {
        let mut actions = trial.actions.clone();
        ScheduledAction::sort(&mut actions);
        let mut snapshots: Vec<Run> = Vec::new();
        for (index, action) in actions.iter().enumerate() {
            let applied = actions.get(..index).unwrap_or_default();
            let previous = match snapshots.last() {
                Some(previous) => previous.with_schedule(applied),
                None => Some(Run::new(&trial.setup, applied)),
            };
            let Some(mut run) = previous else { break };
            let budget = EVENTS_MAX.saturating_sub(run.world().events());
            if !run.run_until(action.at, budget, &mut Record::default()) {
                break;
            }
            snapshots.push(run);
        }
        Self { setup: trial.setup, actions, snapshots }
    }

    /// Starts a trial from the latest usable checkpoint, or from the beginning.
    pub(super) fn resume(&self, trial: &Trial) -> Run {
        let mut actions = trial.actions.clone();
        ScheduledAction::sort(&mut actions);
        let common_prefix_len =
            self.actions.iter().zip(&actions).take_while(|(it, other)| it == other).count();
        let resumed = || {
            let snapshots = self.snapshots.iter().take(common_prefix_len + 1).rev();
            let mut snapshots = snapshots.filter(|run| run.world().timestamp() <= trial.end);
            snapshots.find_map(|run| run.with_schedule(&actions))
        };
        let resumed = (self.setup == trial.setup).then(resumed).flatten();
        resumed.unwrap_or_else(|| Run::new(&trial.setup, &actions))
    }
}
