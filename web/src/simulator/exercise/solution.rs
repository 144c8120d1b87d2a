//! Saves a solved exercise or quiz, and reports it to the host page.

use quorate_lesson::Submission;
use quorate_scenario::{LinkUse, NoLink, link, usable_link};
use yew::{hook, use_effect_with};

use super::{Attempt, assignment_key, submission};
use crate::navigation::use_codec_for;
use crate::simulator::context::SimulatorContext;
use crate::simulator::lesson::{
    Achievement, Bookmark, StoredProgress, notify_achievement, save_achievement,
};

fn achievement(attempt: &Attempt, link: String) -> Achievement {
    let name = assignment_key(&attempt.assignment);
    Achievement::Solved { name, actions: attempt.actions.len(), link }
}

/// The link to the solution, without the student's name.
fn anonymous_link(sim: &SimulatorContext, attempt: &Attempt) -> String {
    let anonymous = Submission { name: String::new(), ..submission(sim) };
    let scenario = attempt.assignment.with_submission(&anonymous, &attempt.actions, attempt.tick);
    // Even a link that does not open marks the exercise as solved, and keeps its actions.
    usable_link(&scenario, LinkUse::Replay).unwrap_or_else(|_| link(&scenario))
}

/// Saves the student's own solution. After the first one, the course goes on from its week.
pub(super) fn save_solution(sim: &SimulatorContext, attempt: &Attempt) {
    let name = assignment_key(&attempt.assignment);
    if !sim.app.display_options.is_embedded() && !StoredProgress::load().contains(&name) {
        Bookmark::move_to(&name, None);
    }
    save_achievement(&achievement(attempt, anonymous_link(sim, attempt)));
}

/// Calls [`save_solution`] for each new solution.
#[hook]
pub(super) fn use_save_solution(sim: &SimulatorContext, attempt: &Attempt, is_due: bool) {
    // The link changes once the codec has loaded.
    let link = is_due.then(|| anonymous_link(sim, attempt));
    let sim = sim.clone();
    let attempt = attempt.clone();
    use_effect_with(link, move |link| {
        if link.is_some() {
            save_solution(&sim, &attempt);
        }
    });
}

/// Reports the solution to the host page of an embed. The report is sent again whenever the name
/// changes, so that the host page always has an up-to-date submission link.
#[hook]
pub(super) fn use_solution_report(sim: &SimulatorContext, attempt: &Attempt, is_solved: bool) {
    let Attempt { assignment, actions, tick, .. } = attempt;
    let scenario = assignment.with_submission(&submission(sim), actions, *tick);
    use_codec_for(&scenario);
    let report = match is_solved.then(|| usable_link(&scenario, LinkUse::Replay)) {
        None | Some(Err(NoLink::NeedsCodec)) => None,
        Some(link) => Some(achievement(attempt, link.unwrap_or_default())),
    };
    use_effect_with(report, |report| report.iter().for_each(notify_achievement));
}
