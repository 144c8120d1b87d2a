//! The scenario that replaces a run when the user changes a setting that cannot change live.

use quorate_core::{Text, text};
use quorate_lesson::RunSide;
use quorate_scenario::limits::supported_nodes;
use quorate_scenario::{FurtherRun, Scenario};
use quorate_simulator::{Action, Setup};

use crate::{Player, Session, initial_scenario};

/// The actions with which a restarted run begins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RestartActions {
    /// Those of the current branch that are still possible.
    Current,
    /// Those of a new run: a script's opening, or the automatic write.
    Initial,
    /// None.
    Empty,
}

impl Player {
    /// Returns the scenario that starts the run on `side` again with `setup`. The other run of a
    /// comparison keeps its current settings, except that a setting that both share stays shared.
    ///
    /// # Errors
    /// Returns the requirement that the settings do not meet.
    pub fn restarted(
        &self,
        side: RunSide,
        setup: Setup,
        actions: RestartActions,
    ) -> Result<Scenario, Box<Text>> {
        let before = self.session(side).world().setup();
        let restart = |own_side| {
            let session = self.session(own_side);
            let own = *session.world().setup();
            let own = if own_side == side { setup } else { with_shared(own, before, &setup) };
            session.restarted(own.with_fitted_initial_values(), actions)
        };

        let mut scenario = restart(RunSide::First)?;
        if self.is_comparison() {
            let Scenario { setup, actions, .. } = restart(RunSide::Second)?;
            scenario.further_runs = vec![FurtherRun { setup, actions, digest: None }];
        }
        match scenario.validation_error() {
            Some(requirement) => Err(requirement.into()),
            None => Ok(scenario),
        }
    }
}

impl Session {
    fn restarted(&self, setup: Setup, actions: RestartActions) -> Result<Scenario, Box<Text>> {
        // A released link may have an unsupported size, and can keep it.
        let (min, max) = supported_nodes(setup.protocol).into_inner();
        if setup.nodes != self.world().setup().nodes && !(min..=max).contains(&setup.nodes) {
            return Err(text!("between {min} and {max} nodes").into());
        }

        // The opening must not return to a user who has left it for an example of their own.
        let has_left_opening = setup.protocol.meta().id == self.meta().id
            && setup.protocol.opening().is_some()
            && !self.has_opening();
        Ok(match actions {
            RestartActions::Current => self.replayed(setup),
            RestartActions::Initial if !has_left_opening => initial_scenario(setup),
            RestartActions::Initial | RestartActions::Empty => Scenario::new(setup),
        })
    }

    fn replayed(&self, setup: Setup) -> Scenario {
        let run = self.timeline.run();
        let (past, future) = run.actions().split_at(run.applied());
        // The setup already has the result of the changes so far.
        let past = past.iter().filter(|scheduled| {
            !matches!(
                scheduled.action,
                Action::SetNetwork(_) | Action::SetParameter(..) | Action::SetBug(..)
            )
        });
        let actions = past.chain(future).cloned().collect();
        let mut scenario = Scenario { actions, ..Scenario::new(setup) };
        scenario.retain_valid_actions();
        scenario
    }
}

/// Repeats the change from `before` to `after` in `other`, for each setting that they shared.
fn with_shared(other: Setup, before: &Setup, after: &Setup) -> Setup {
    fn follow<T: PartialEq + Copy>(other: T, before: T, after: T) -> T {
        if other == before { after } else { other }
    }
    Setup {
        nodes: follow(other.nodes, before.nodes, after.nodes),
        clients: follow(other.clients, before.clients, after.clients),
        seed: follow(other.seed, before.seed, after.seed),
        disk: follow(other.disk, before.disk, after.disk),
        workload: follow(other.workload, before.workload, after.workload),
        keys: follow(other.keys, before.keys, after.keys),
        timer_accuracy: follow(other.timer_accuracy, before.timer_accuracy, after.timer_accuracy),
        is_manual: follow(other.is_manual, before.is_manual, after.is_manual),
        ..other
    }
}

#[cfg(test)]
mod tests {
    use quorate_scenario::link;

    use super::*;
    use crate::testing::open;

    fn restarted(text: &str, change: fn(&mut Setup)) -> String {
        let player = open(text);
        let mut setup = *player.first.world().setup();
        change(&mut setup);
        let scenario = player.restarted(RunSide::First, setup, RestartActions::Current);
        link(&scenario.expect("the settings are valid"))
    }

    #[test]
    fn a_smaller_cluster_keeps_the_actions_that_still_fit() {
        let actions = "400 ask X E S6~410 Y L S5~420 crash A~430 cut A-DE";
        let run = format!("raft n5 c2 x1 w0~{actions}"); // tidy: input
        let smaller = restarted(&run, |setup| (setup.nodes, setup.clients) = (3, 1));
        assert_eq!(smaller, "1.raft.n3.c1.x1.w0~420.crash.A"); // tidy: expected result
    }

    #[test]
    fn a_setting_that_has_changed_applies_from_the_start() {
        let run = "raft n5 c1 x1 w0~500 net loss 300~700 net loss 0~600 end"; // tidy: input
        let expected = "1.raft.n5.c1.x2.w0.l300~700.net.loss.0"; // tidy: expected result
        assert_eq!(restarted(run, |setup| setup.seed = 2), expected);
    }

    #[test]
    fn a_comparison_keeps_both_runs_and_their_differences() {
        let run = "1.raft.n5.c1.x1.w0~vs.zab.n4~900.end"; // tidy: input
        let expected = "1.raft.n3.c1.x2.w0~vs.zab.n4"; // tidy: expected result
        assert_eq!(restarted(run, |setup| (setup.nodes, setup.seed) = (3, 2)), expected);
    }
}
