//! Records a student's work on an item that is open on the simulator page.

use std::rc::Rc;

use quorate_assignment::{Activity, Progress, Solution, Variant};
use quorate_catalog::BuiltinExercise;
use quorate_core::{Language, tr};
use quorate_lesson::{DeadEnd, Exercise};
use quorate_player::{Mode, Player, Session};
use quorate_scenario::Scenario;
use yew::{Html, Properties, component, hook, html, use_context, use_effect_with, use_memo};

use super::SavedWork;
use crate::pages::assignment::CATALOG;
use crate::pages::assignment::needs::use_task_needs;
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::alert;
use crate::platform::browser::use_sliced_memo;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::exercise::Attempt;
use crate::simulator::lesson::use_steps_taken;
use crate::state::{AppAction, Page, use_app};
use crate::widgets::{HEADER_BUTTONS, Icon, Portal, icon};

/// The item that the URL refers to.
#[derive(PartialEq)]
struct Item {
    work: SavedWork,
    id: String,
    /// The student's variant of the activity.
    activity: Option<Activity>,
    /// The ID of the built-in exercise that the activity derives from.
    builtin: Option<String>,
    variant: Option<Variant>,
    /// The URL fragment of the student page.
    return_fragment: String,
}

impl Item {
    fn find(work: &SavedWork, id: &str, progress: &Progress) -> Option<Self> {
        let Progress { copy, submission, .. } = progress;
        let tasks = copy.tasks(&submission.student_id, &CATALOG, Language::default()).ok()?;
        let (index, task) = tasks.into_iter().enumerate().find(|(_, task)| task.id == id)?;
        Some(Self {
            work: work.clone(),
            id: id.to_owned(),
            activity: task.activity,
            builtin: copy.builtin_exercise(index).map(str::to_owned),
            variant: copy.variant(index, &submission.student_id, &CATALOG),
            return_fragment: work.fragment(copy),
        })
    }

    /// Returns the dead ends of the student's variant.
    fn dead_ends(&self, language: Language) -> Vec<DeadEnd> {
        let builtin = self.builtin.as_deref().and_then(BuiltinExercise::find);
        let dead_ends = builtin.map_or_default(|it| it.dead_ends(language));
        match &self.variant {
            Some(variant) => dead_ends.iter().map(|it| variant.dead_end(it)).collect(),
            None => dead_ends,
        }
    }

    /// Returns the student's variant of the exercise, or `None` if the run does not begin with that
    /// variant's scenario. This can happen if the student ID was changed in another tab.
    fn exercise_for(&self, run: &Scenario) -> Option<&Exercise> {
        let Activity::Exercise(material) = self.activity.as_ref()? else { return None };
        material.exercise.as_ref().filter(|exercise| exercise.matches_initial_state(run))
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct WithTasksProps {
    pub(crate) children: Html,
}

/// Shows its children once the tasks of the assignment that the URL refers to can be derived.
#[component]
pub(crate) fn WithTasks(props: &WithTasksProps) -> Html {
    use_store();
    let progress = SavedWork::from_url().and_then(|(work, _)| work.slot().get());
    let is_ready = use_task_needs(progress.map(|progress| progress.copy.clone()));
    html! { if is_ready { { props.children.clone() } } }
}

#[hook]
fn use_item() -> Option<Rc<Item>> {
    use_store();
    let target = SavedWork::from_url();
    let progress = target.as_ref().and_then(|(work, _)| work.slot().get());
    let student_id = progress.as_ref().map(|it| it.submission.student_id.clone());
    let item = use_memo((target, student_id), |(target, _)| {
        let (work, id) = target.as_ref()?;
        Item::find(work, id, &*progress?).map(Rc::new)
    });
    (*item).clone()
}

fn return_fragment(item: Option<&Item>) -> String {
    item.map_or(Page::Assignments.href(), |item| &item.return_fragment).to_owned()
}

/// Records lesson completion and unfinished exercise attempts. Also renders a link back to the
/// assignment.
#[component]
pub(crate) fn OpenItem() -> Html {
    let (sim, item) = (use_simulator(), use_item());
    use_lesson_completion(&sim, item.clone());
    use_unfinished_attempt(&sim, item.clone());
    use_dead_ends(&sim, item.clone());
    html! { <ReturnLink /> }
}

/// Passes the exercise's dead ends to the task panel.
#[hook]
fn use_dead_ends(sim: &SimulatorContext, item: Option<Rc<Item>>) {
    let dispatcher = sim.app.dispatcher();
    let dependencies = (item, sim.session.clone(), sim.language());
    use_effect_with(dependencies, move |(item, session, language)| {
        if let Some(item) = item
            && item.exercise_for(&session.read(Session::scenario)).is_some()
        {
            dispatcher.dispatch(AppAction::SetAssignedDeadEnds(item.dead_ends(*language)));
        }
        move || dispatcher.dispatch(AppAction::SetAssignedDeadEnds(Vec::new()))
    });
}

/// The link in the header that leads back to the assignment. The Finish button of a lesson also
/// follows this link.
#[component]
pub(crate) fn ReturnLink() -> Html {
    let (app, item) = (use_app(), use_item());
    let link = html! {
        <a class="button is-primary assignment-return" href={return_fragment(item.as_deref())}
            data-finish="">
            { icon(Icon::ChevronLeft) }{ tr!(app.language(), "Back to assignment") }
        </a>
    };
    html! {
        if app.display_options.is_embedded() {
            <div class="assignment-return-bar">{ link }</div>
        } else {
            <Portal target_id={HEADER_BUTTONS}>{ link }</Portal>
        }
    }
}

#[hook]
fn use_lesson_completion(sim: &SimulatorContext, item: Option<Rc<Item>>) {
    let source = sim.app.source();
    let example =
        source.as_ref().and_then(|it| it.example()).map(|(group, id)| format!("{group}/{id}"));
    let is_lesson = |item: &Rc<Item>| match &item.activity {
        Some(Activity::Example(name)) => example.as_ref() == Some(name),
        Some(Activity::Lesson(_)) => true,
        _ => false,
    };
    let item = item.filter(is_lesson);
    use_steps_taken(&sim.session, item.clone(), move |_, step| {
        if let Some(item) = item.as_ref().filter(|_| step.is_last) {
            item.work.update_answer(&item.id, |answer| answer.finished = true);
        }
    });
}

/// Saves the student's actions so that the attempt can be resumed. A finished solution is never
/// replaced.
#[hook]
fn use_unfinished_attempt(sim: &SimulatorContext, item: Option<Rc<Item>>) {
    let actions = sim.session.read(|session| session.timeline().branch().actions().to_vec());
    let session = sim.session.clone();
    use_effect_with(
        (item, actions, session.mode() == Mode::Exercise, session.player(Player::is_users_run)),
        move |(item, actions, has_exercise, is_users_run)| {
            let Some(item) = item.as_ref().filter(|_| *has_exercise) else { return };
            let Some(exercise) = item.exercise_for(&session.read(Session::scenario)) else {
                return;
            };
            let actions = exercise.student_actions(actions);
            // An old link to the untouched exercise must not erase the saved attempt.
            if actions.is_empty() && !is_users_run {
                return;
            }
            let attempt = actions.last().map(|last| Solution::new(exercise, actions, last.at.tick));
            item.work.update_answer(&item.id, |answer| {
                if !answer.finished {
                    answer.solution = attempt;
                }
            });
        },
    );
}

/// Saves the solution to an exercise, and shows a confirmation in the task panel.
#[component]
pub(crate) fn SavedSolution() -> Html {
    let (sim, item) = (use_simulator(), use_item());
    let attempt = use_context::<Attempt>();
    let solution = use_sliced_memo((item.clone(), attempt), async |(item, attempt)| {
        let Attempt { assignment, actions, tick, .. } = attempt.as_ref()?;
        let exercise = item.as_ref()?.exercise_for(&assignment.handout())?;
        // Check against the goal in the saved assignment, because the goal in the URL may be
        // outdated.
        exercise.judge_incrementally(actions, tick + 1).await.solved_at()?;
        Some(Solution::new(exercise, actions, tick + 1))
    });
    use_effect_with((item.clone(), solution.clone()), |(item, solution)| {
        if let (Some(item), Some(Some(solution))) = (item, solution.as_deref()) {
            item.work.update_answer(&item.id, |answer| {
                (answer.finished, answer.solution) = (true, Some(solution.clone()));
            });
        }
    });
    let Some(solution) = solution else { return Html::default() };
    html! {
        <div class="saved-solution">
            if solution.is_some() {
                <p>{ tr!(sim, "Your solution has been added to the assignment.") }</p>
            } else {
                { alert(Some(tr!(
                    sim,
                    "This solution was not saved, because the run does not match your assignment. \
                     Open the exercise again from the assignment.",
                ))) }
            }
            <a class="button is-primary is-large" href={return_fragment(item.as_deref())}>
                { tr!(sim, "Continue the assignment") }{ icon(Icon::ChevronRight) }
            </a>
        </div>
    }
}
