//! The lesson bar below the cluster view, with a progress indicator and navigation buttons.

use gloo::utils::document;
use quorate_core::text::format_duration;
use quorate_core::{LessonPrompt, Phrase};
use web_sys::HtmlElement;
use yew::{
    Callback, Html, MouseEvent, NodeRef, component, hook, html, use_effect_with, use_node_ref,
};

use super::keys::use_lesson_keys;
use super::links::back_link;
use super::presentation::FullscreenExitListener;
use super::undo::{UndoButtons, use_undo_keys};
use super::{exit_lesson, go_back, resume_lesson};
use crate::platform::browser::{self, load_from_storage, save_to_storage};
use crate::session::ShownStep;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, CompletedLessons, DisplayMode, Source};
use crate::text::lesson as texts;
use crate::widgets::{Icon, icon};

/// Shows the lesson controls. If no lesson is active, offers to resume the lesson that the user
/// left, or to return from a bug demo.
#[component]
pub(crate) fn LessonBar() -> Html {
    let sim = use_simulator();
    let continue_button = use_node_ref();
    use_lesson_keys(&sim);
    use_undo_keys(&sim);
    let step = sim.session.current_step();
    use_continue_focus(&sim, step.as_ref(), &continue_button);
    use_save_completion(&sim, step.as_ref());
    if sim.app.presentation.display_mode == DisplayMode::Slide {
        return html! {
            <footer class="story-bar">
                <FullscreenExitListener />
                { progress(&sim, step.as_ref()) }
                <UndoButtons />
            </footer>
        };
    }
    if !sim.session.has_active_lesson() {
        return return_bar(&sim);
    }
    let on_continue = {
        let sim = sim.clone();
        let is_last = step.as_ref().is_some_and(ShownStep::is_last);
        Callback::from(
            move |_: MouseEvent| if is_last { finish(&sim) } else { sim.continue_lesson() },
        )
    };
    let can_go_back = sim.session.can_go_back();
    let label = step.as_ref().map_or(&texts::CONTINUE, continue_label);
    let is_question =
        step.as_ref().is_some_and(|step| step.is_prompting && !step.requests_action());
    let kind = if is_question { "" } else { " is-primary" };
    let should_open_details = !sim.app.sheet_open;
    // If a user action has made the next step unreachable, the continue button undoes that action.
    let is_blocked = step.as_ref().is_some_and(|step| step.blocker.is_some());
    html! {
        <footer class="story-bar" aria-label={sim.tr(&texts::LESSON)}>
            <button type="button" class="button story-exit" onclick={on_click(&sim, exit_lesson)}>
                { icon(Icon::Compass) }{ sim.tr(&texts::LEAVE) }
            </button>
            { progress(&sim, step.as_ref()) }
            if !sim.app.presentation.is_embedded() {
                <button type="button" class="button is-quiet story-details"
                    aria-pressed={sim.app.sheet_open.to_string()}
                    onclick={sim.dispatch_on_click(AppAction::SetSheetOpen(should_open_details))}>
                    { sim.tr(&texts::DETAILS) }
                </button>
            }
            <div class="story-nav">
                if !is_blocked {
                    <UndoButtons />
                }
                <button type="button" class="button is-icon" disabled={!can_go_back}
                    onclick={on_click(&sim, go_back)} aria-label={sim.tr(&texts::GO_BACK)}
                    title={sim.tr(&texts::GO_BACK)}>
                    { icon(Icon::ChevronLeft) }
                </button>
                <button type="button" class={format!("button story-continue{kind}")}
                    ref={continue_button} onclick={on_continue}>
                    { sim.tr(label) }<kbd aria-hidden="true">{ "Space" }</kbd>
                </button>
            </div>
        </footer>
    }
}

/// Finishes the lesson. If the page has a follow-up button, such as one that submits answers or
/// returns to an assignment, this function clicks it. Otherwise, it exits the lesson.
///
/// The button is rendered by a lazily loaded chunk, so it is looked up by its `data-finish`
/// attribute.
fn finish(sim: &SimulatorContext) {
    if !browser::click("[data-finish]") {
        exit_lesson(sim);
    }
}

/// Marks a built-in lesson as finished when its last step is reached.
#[hook]
fn use_save_completion(sim: &SimulatorContext, step: Option<&ShownStep>) {
    let is_finished =
        step.is_some_and(|step| step.is_last() && !step.is_prompting && step.blocker.is_none());
    let source = sim.app.source().filter(|_| is_finished && !sim.app.presentation.is_embedded());
    let example = source.as_ref().and_then(Source::example);
    let name = example.map(|(group, id)| format!("{group}/{id}"));
    use_effect_with(name, |name| {
        if let Some(name) = name {
            let stored = load_from_storage(CompletedLessons::STORAGE_KEY).unwrap_or_default();
            let mut completed_lessons = CompletedLessons::parse(&stored);
            completed_lessons.add(name);
            save_to_storage(CompletedLessons::STORAGE_KEY, &completed_lessons.encode());
        }
    });
}

/// Focuses the continue button at each step, so that Space and Enter advance the lesson. Does
/// nothing while the user is typing.
#[hook]
fn use_continue_focus(sim: &SimulatorContext, step: Option<&ShownStep>, continue_button: &NodeRef) {
    let position = step.map(|step| (step.triggered_step.index, step.is_prompting));
    let takes_focus = !sim.app.presentation.is_embedded();
    let continue_button = continue_button.clone();
    use_effect_with((position, sim.session.clone()), move |(position, _)| {
        if position.is_some()
            && takes_focus
            && !is_editing_field()
            && let Some(button) = continue_button.cast::<HtmlElement>()
        {
            let _ = button.focus();
        }
    });
}

/// Returns the label of the continue button.
fn continue_label(step: &ShownStep) -> &'static Phrase<0> {
    match step.prompt {
        _ if step.blocker.is_some() => &texts::UNDO,
        Some(LessonPrompt::Question { .. }) if step.is_prompting => &texts::SHOW_ANSWER,
        Some(LessonPrompt::Task(_)) if step.is_prompting => &texts::APPLY_FOR_ME,
        _ if step.is_last() => &texts::FINISH,
        _ => &texts::CONTINUE,
    }
}

/// Renders the step indicator and the simulation time.
fn progress(sim: &SimulatorContext, step: Option<&ShownStep>) -> Html {
    let (steps_reached, count) = sim.session.progress();
    let current = step.filter(|step| step.blocker.is_none());
    let current = current.map_or(steps_reached, |step| step.triggered_step.index + 1);
    let dots = (1..=count).map(|position| {
        let class = match position {
            _ if position < current => "is-past",
            _ if position == current => "is-current-step",
            _ => "",
        };
        html! { <li {class} /> }
    });
    let step = texts::STEP.with([current.max(1).into()]).render(sim.language());
    let total = texts::OF_STEPS.with([count.into()]).render(sim.language());
    html! {
        <div class="story-progress">
            if count > 0 {
                <span><b>{ step }</b>{ total }</span>
                <ol aria-hidden="true">{ for dots }</ol>
            }
            <output>{ format_duration(sim.now.clock) }</output>
        </div>
    }
}

/// Renders the bar that is shown when no lesson is active. It contains either a back link (in a bug
/// demo) or a button that resumes the lesson.
fn return_bar(sim: &SimulatorContext) -> Html {
    if let Some(link) = back_link(sim) {
        return html! {
            <footer class="story-bar is-inactive" aria-label={sim.tr(&texts::LESSON)}>
                { link }
            </footer>
        };
    }
    if sim.session.can_return_to_lesson() {
        return html! {
            <footer class="story-bar is-inactive" aria-label={sim.tr(&texts::LESSON)}>
                <button type="button" class="button is-primary"
                    onclick={on_click(sim, resume_lesson)}>
                    { icon(Icon::ChevronLeft) }{ sim.tr(&texts::RETURN) }
                </button>
            </footer>
        };
    }
    Html::default()
}

/// Returns true if a form field has focus.
fn is_editing_field() -> bool {
    let focused = document().active_element();
    focused.is_some_and(|element| {
        ["INPUT", "TEXTAREA", "SELECT"].contains(&element.tag_name().as_str())
    })
}

fn on_click(sim: &SimulatorContext, act: fn(&SimulatorContext)) -> Callback<MouseEvent> {
    let sim = sim.clone();
    Callback::from(move |_| act(&sim))
}
