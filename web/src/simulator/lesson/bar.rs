//! The lesson bar below the strip, with a progress indicator and navigation buttons.

use quorate_core::{Phrase, phrase, text, tr};
use quorate_lesson::LessonPrompt;
use quorate_player::{Command, Mode, Player, ShownStep};
use yew::{Callback, Html, MouseEvent, NodeRef, classes, component, html, use_node_ref};

use super::ending::{can_go_forward, finish, finish_label};
use super::exit_lesson;
use super::focus::{use_focus_after_leaving, use_lesson_focus};
use super::keys::use_lesson_keys;
use super::links::back_link;
use super::presentation::FullscreenExitListener;
use super::steps_taken::use_save_steps;
use super::undo::{UndoButtons, use_undo_keys};
use crate::shortcuts::{LessonKey, Shortcut};
use crate::simulator::citation::has_side_panel;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::use_simulation::Clock;
use crate::state::{AppAction, DisplayMode};
use crate::widgets::{Icon, icon};

/// Shows the lesson controls. If no lesson is active, offers to resume the lesson that the user
/// left, or to return from a bug demo.
#[component]
pub(crate) fn LessonBar() -> Html {
    let sim = use_simulator();
    let continue_button = use_node_ref();
    use_lesson_keys(&sim);
    use_undo_keys(&sim);
    let step = sim.current_step();
    use_lesson_focus(&sim, step.as_ref(), &continue_button);
    use_focus_after_leaving(&sim);
    use_save_steps(&sim);
    if sim.app.display_options.display_mode == DisplayMode::Slide {
        return html! {
            <footer class="story-bar">
                <FullscreenExitListener />
                { progress(&sim, step.as_ref()) }
                <UndoButtons />
            </footer>
        };
    }
    if sim.mode() != Mode::Lesson {
        return return_bar(&sim);
    }
    let is_course = sim.app.route.is_course();
    let toggle_details = sim.dispatch_on_click(AppAction::SetSheetOpen(!sim.app.sheet_open));
    html! {
        <footer class="story-bar">
            if !is_course {
                <button type="button" class="button is-large story-exit"
                    title={tr!(sim, "Explore freely")} onclick={on_click(&sim, exit_lesson)}>
                    { icon(Icon::Compass) }<span>{ tr!(sim, "Explore freely") }</span>
                </button>
                { view_switch(&sim) }
            }
            { progress(&sim, step.as_ref()) }
            if has_side_panel(&sim) {
                <button type="button" class="button is-quiet is-large story-details"
                    aria-pressed={sim.app.sheet_open.to_string()} onclick={toggle_details}>
                    { tr!(sim, "Details") }
                </button>
            }
            { navigation(&sim, step.as_ref(), continue_button) }
        </footer>
    }
}

/// Renders the switch between the step's diagrams and the cluster view, if the two differ. A phone
/// has room only for the cluster's button, so that button also switches back.
fn view_switch(sim: &SimulatorContext) -> Option<Html> {
    let button = |label, is_cluster: bool| {
        let is_pressed = sim.app.run.lesson_shows_cluster == is_cluster;
        let shows_cluster = is_cluster && !is_pressed;
        html! {
            <button type="button" aria-pressed={is_pressed.to_string()}
                onclick={sim.dispatch_on_click(AppAction::ShowLessonCluster(shows_cluster))}>
                { sim.tr(label) }
            </button>
        }
    };
    sim.player(Player::scene_has_diagrams).then(|| {
        html! {
            <div class="segmented story-views" role="group" aria-label={tr!(sim, "Views")}>
                { button(phrase!("Diagram"), false) }{ button(phrase!("Cluster"), true) }
            </div>
        }
    })
}

fn navigation(sim: &SimulatorContext, step: Option<&ShownStep>, continue_button: NodeRef) -> Html {
    let is_course = sim.app.route.is_course();
    let is_last = step.is_some_and(ShownStep::is_last) && !sim.precedes_summary();
    let on_continue = if is_last { on_click(sim, finish) } else { sim.send_on(Command::Continue) };
    let label = step.map_or(phrase!("Continue"), |step| continue_label(sim, step));
    let skips = step.is_some_and(|it| it.is_prompting && (is_course || !it.requests_action()));
    let class = classes!("button", "is-large", "story-continue", (!skips).then_some("is-primary"));
    // If a user action has made the next step unreachable, the continue button undoes that action.
    let is_blocked = step.is_some_and(|step| step.blocker.is_some());
    let replay_label =
        sim.tr(if is_course { phrase!("Watch it again") } else { phrase!("Replay") });
    html! {
        <div class="story-nav">
            if !is_blocked && !is_course {
                <UndoButtons />
            }
            if sim.app.animates() {
                <button type="button" class="button is-quiet is-large story-replay"
                    title={replay_label} disabled={!sim.player(Player::can_replay)}
                    onclick={sim.send_on(Command::Replay)}>
                    { icon(Icon::Replay) }<span>{ replay_label }</span>
                </button>
            }
            <button
                type="button"
                class="button is-icon is-large story-back"
                title={tr!(sim, "Back" as lesson)}
                aria-label={tr!(sim, "Back" as lesson)} disabled={!sim.player(Player::can_go_back)}
                onclick={sim.send_on(Command::Back)}>
                { icon(Icon::ChevronLeft) }
            </button>
            <button type="button" {class} ref={continue_button} onclick={on_continue}
                disabled={!can_go_forward(sim) || sim.player(Player::open_choice).is_some()}>
                { sim.tr(label) }<kbd aria-hidden="true">{ LessonKey::Continue.label() }</kbd>
            </button>
        </div>
    }
}

/// Returns the label of the continue button.
fn continue_label(sim: &SimulatorContext, step: &ShownStep) -> &'static Phrase<0> {
    match step.prompt() {
        _ if step.blocker.is_some() => phrase!("Undo"),
        _ if sim.player(Player::open_choice).is_some() => phrase!("Choose to continue"),
        Some(LessonPrompt::Question(_)) if step.is_prompting && sim.app.route.is_course() => {
            phrase!("Skip the question and watch")
        }
        Some(LessonPrompt::Question(_)) if step.is_prompting => phrase!("Show answer"),
        Some(LessonPrompt::Task(_)) if step.is_prompting => phrase!("Do it for me"),
        _ if step.is_last() && !sim.precedes_summary() => finish_label(sim),
        _ => phrase!("Continue"),
    }
}

/// Renders the step indicator and the simulation time.
fn progress(sim: &SimulatorContext, step: Option<&ShownStep>) -> Html {
    let (steps_reached, count) = sim.player(Player::progress);
    let current = step.filter(|step| step.blocker.is_none());
    // A question and the motion after it both belong to the step that they lead to.
    let upcoming = (steps_reached + 1).min(count);
    let current = current.map_or(upcoming, |step| step.triggered_step.index + 1);
    let dots = (1..=count).map(|position| {
        let class = match position {
            _ if position < current => "is-past",
            _ if position == current => "is-current-step",
            _ => "",
        };
        html! { <li {class} /> }
    });
    let step = text!("Step {step}", step = current).render(sim.language());
    let total = text!(" of {count}").render(sim.language());
    html! {
        <div class="story-progress flex-row">
            if count > 0 {
                <span><b>{ step }</b><span class="story-total">{ total }</span></span>
                <ol aria-hidden="true">{ for dots }</ol>
            }
            <output aria-live="off" translate="no"><Clock /></output>
        </div>
    }
}

/// Renders the bar that is shown when no lesson is active. It contains either a back link (in a bug
/// demo) or a button that resumes the lesson.
fn return_bar(sim: &SimulatorContext) -> Html {
    if let Some(link) = back_link(sim) {
        return html! {
            <footer class="story-bar is-inactive" aria-label={tr!(sim, "Lesson")}>
                { link }
            </footer>
        };
    }
    if sim.player(Player::suspended_step).is_some() {
        return html! {
            <footer class="story-bar is-inactive" aria-label={tr!(sim, "Lesson")}>
                <button type="button" class="button is-primary is-large"
                    onclick={sim.send_on(Command::ReturnToLesson)}>
                    { icon(Icon::ChevronLeft) }{ tr!(sim, "Back to lesson") }
                </button>
            </footer>
        };
    }
    Html::default()
}

fn on_click(sim: &SimulatorContext, act: fn(&SimulatorContext)) -> Callback<MouseEvent> {
    let sim = sim.clone();
    Callback::from(move |_| act(&sim))
}
