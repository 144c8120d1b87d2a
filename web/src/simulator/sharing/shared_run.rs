//! Removes the user's name, answers and solution from a run before it is shared.

use quorate_lesson::Submission;
use quorate_player::Player;
use quorate_scenario::Scenario;
use quorate_simulator::Timestamp;

use crate::session::SessionHandle;

/// Removes the student's name and answers from a scenario.
pub(crate) fn anonymize(mut scenario: Scenario) -> Scenario {
    Submission::default().write(&mut scenario.annotations);
    scenario
}

/// Returns true if the user has entered a name or answered a question.
pub(super) fn has_submission(session: &SessionHandle) -> bool {
    session.player(|it| Submission::read(it.annotations())) != Submission::default()
}

/// Returns the start time of the current exercise, or `None` if the user has not performed any
/// action in it yet.
pub(super) fn attempt_start(session: &SessionHandle) -> Option<Timestamp> {
    // Skip quizzes, which start at time 0 and have no goal.
    let start = Timestamp::at(session.player(Player::exercise_start).filter(|start| *start > 0)?);
    session
        .player(Player::scenario)
        .actions
        .iter()
        .any(|action| action.at >= start)
        .then_some(start)
}

/// Returns the scenario to share. The user's actions in an exercise may reveal the solution, so
/// they are included only if `includes_attempt` is true.
pub(super) fn shared_scenario(session: &SessionHandle, includes_attempt: bool) -> Scenario {
    let mut scenario = anonymize(session.player(Player::scenario));
    if let Some(start) = attempt_start(session).filter(|_| !includes_attempt) {
        scenario.actions.retain(|action| action.at < start);
        for second_run in &mut scenario.further_runs {
            second_run.actions.retain(|action| action.at < start);
        }
        scenario.end = Some(start);
    }
    scenario
}
