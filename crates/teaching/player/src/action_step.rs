//! Makes a step of a teacher's lesson ask the student for one of the run's actions.
//!
//! The student acts at the step's time. The step therefore moves to the action's time, so that the
//! run stays the one that the later steps describe.

use quorate_core::{Language, Meta, Phrase, phrase};
use quorate_lesson::{LessonStep, Task};
use quorate_scenario::action;
use quorate_simulator::{ScheduledAction, Timestamp};

/// The text of a step whose own text has become the completion message.
static LEAD_IN: &Phrase<0> = phrase!("The next action is yours.");

/// True if the step pauses just after the action, as a drafted step that describes it does.
fn describes(step: &LessonStep, scheduled: &ScheduledAction) -> bool {
    step.when.is_empty() && step.at.tick == scheduled.at.tick + 1
}

/// The actions that the step at `index` can ask for, without passing another step.
pub fn askable_actions<'a>(
    steps: &[LessonStep],
    index: usize,
    actions: &'a [ScheduledAction],
) -> Vec<&'a ScheduledAction> {
    let Some(step) = steps.get(index) else { return Vec::new() };
    let previous = steps[..index].last();
    let next = steps.get(index + 1);
    let is_askable = |scheduled: &&ScheduledAction| {
        if describes(step, scheduled) {
            return previous.is_none_or(|previous| previous.at < scheduled.at);
        }
        let precedes = |next: &LessonStep| scheduled.at < next.at && !describes(next, scheduled);
        scheduled.at >= step.at && next.is_none_or(precedes)
    };
    actions.iter().filter(is_askable).collect()
}

/// Gives the step the task of performing one of its [`askable_actions`].
pub fn ask_for_action(
    step: &mut LessonStep,
    scheduled: &ScheduledAction,
    meta: &Meta,
    language: Language,
) {
    let mut explanation = match std::mem::take(&mut step.task) {
        Task::PerformAction { explanation, .. } => explanation,
        _ => String::new(),
    };
    // The text would now appear before what it describes.
    if describes(step, scheduled) {
        explanation = std::mem::replace(&mut step.text, lead_in(language).into()).to_string();
        step.highlights.clear();
    }
    let action = action(&scheduled.action, meta).replace('.', " ");
    step.task = Task::PerformAction { action, explanation };
    step.at = scheduled.at;
}

/// Reverses [`ask_for_action`] for a step that described its action, unless it has a new text.
pub fn stop_asking_for_action(step: &mut LessonStep, language: Language) {
    if *step.text == lead_in(language)
        && let Task::PerformAction { explanation, .. } = std::mem::take(&mut step.task)
    {
        step.text = explanation.into();
        step.highlights.clear();
        step.at = Timestamp::at(step.at.tick + 1);
    }
}

fn lead_in(language: Language) -> String {
    LEAD_IN.as_str(language).to_owned()
}

#[cfg(test)]
mod tests {
    use quorate_core::Language::English;
    use quorate_lesson::{Lesson, LessonContent};
    use quorate_scenario::{Scenario, link};

    use super::*;
    use crate::testing::scenario;
    use crate::{Player, draft_steps};

    fn run(actions: &str) -> Scenario {
        scenario(&format!(
            "1.{}.n5.c2.x1.w0~{actions}",
            quorate_catalog::DEFAULT_PROTOCOL.meta().id
        ))
    }

    /// Opens the student link, and takes the lesson. Returns the time and the digest at its end.
    fn take(run: &Scenario, steps: Vec<LessonStep>) -> (u64, u64) {
        let annotations = LessonContent { steps, ..LessonContent::default() }.annotations();
        let shared = scenario(&link(&Scenario { annotations, ..run.clone() }));
        let content = LessonContent::read(&shared).expect("valid steps");
        let lesson = Lesson::new(&content, &shared).expect("valid steps").expect("steps");
        let player = Player::open_lesson(shared, lesson).at_step(usize::MAX);
        (player.clock(), player.first.world().digest())
    }

    #[test]
    fn each_drafted_action_can_be_asked_for_by_its_own_step_without_changing_the_run() {
        let run = run("500.X.L.S5~560.crash.C~1100.X.L.S6~2200.start.C~2600.cut.AB-CDE~5500.end");
        let drafted = draft_steps(&run, English);
        let mut steps = drafted.clone();
        let mut asked = Vec::new();
        for index in 0..steps.len() {
            for scheduled in askable_actions(&steps, index, &run.actions) {
                ask_for_action(&mut steps[index], scheduled, run.setup.protocol.meta(), English);
                asked.push(scheduled.clone());
            }
        }
        assert_eq!(asked, run.actions);
        let crash =
            Task::PerformAction { action: "crash C".into(), explanation: "C crashes.".into() };
        assert!(steps.iter().any(|step| step.task == crash), "{steps:#?}");
        assert_eq!(take(&run, steps.clone()), take(&run, drafted.clone()));

        for step in &mut steps {
            stop_asking_for_action(step, English);
        }
        assert_eq!(steps, drafted);
    }

    #[test]
    fn a_step_moves_to_a_later_action_but_never_past_the_next_step() {
        let run = run("400.crash.A~900.crash.B~2000.end");
        let step = |tick| LessonStep {
            text: "Look".to_owned().into(),
            ..LessonStep::at(Timestamp::at(tick))
        };
        let written = vec![step(300_000), step(800_000)];
        assert_eq!(askable_actions(&written, 0, &run.actions), [&run.actions[0]]);

        let mut steps = written.clone();
        ask_for_action(&mut steps[0], &run.actions[0], run.setup.protocol.meta(), English);
        assert_eq!(&*steps[0].text, "Look");
        assert_eq!(take(&run, steps), take(&run, written));
    }
}
