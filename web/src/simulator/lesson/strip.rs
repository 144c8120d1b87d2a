//! The lesson strip, which shows a lesson's text below its picture. It never covers the picture,
//! and grows only for a text that would otherwise be cut.

use quorate_catalog::CatalogExample;
use quorate_core::{phrase, tr};
use quorate_lesson::{LessonPrompt, LessonStep, RunSide};
use quorate_player::{Blocker, Player, Session, ShownStep};
use quorate_scenario::describe_action;
use web_sys::Element;
use yew::{
    Html, UseStateHandle, classes, component, html, use_effect_with, use_node_ref, use_state_eq,
};

use super::lesson_title;
use super::links::back_link;
use super::question::{prediction_feedback, prompt_parts};
use super::speech::use_lesson_speech;
use super::takeaway::summary;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::simulator::citation::step_link;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Announce, Icon, icon, step_text};

/// Shows the introduction, what to watch during motion, or the current step, question or task.
#[component]
pub(crate) fn LessonStrip() -> Html {
    let sim = use_simulator();
    use_lesson_speech(&sim);
    let strip = use_node_ref();
    let current = sim.current_step();
    let (reached, _) = sim.player(Player::progress);
    let (class, content) = match &current {
        Some(step) if step.is_prompting => ("is-prompt", paused(&sim, step)),
        Some(_) if sim.shows_summary() => ("is-step is-summary", summary(&sim)),
        Some(step) => ("is-step", paused(&sim, step)),
        None if reached == 0 => ("is-opening", opening(&sim)),
        None => ("is-moving", moving(&sim)),
    };
    use_effect_with((strip.clone(), reached, class), |(strip, ..)| {
        strip.cast::<Element>().inspect(|strip| strip.set_scroll_top(0));
    });
    // The strip takes the focus so that a long text can be scrolled with the keyboard.
    html! {
        <section class={classes!("story-strip", class)} ref={strip} tabindex="0"
            aria-label={tr!(sim, "Lesson")}>
            { content }
        </section>
    }
}

/// Arranges the strip's content. The head is beside the body, or above it in a narrow window.
pub(crate) fn strip_parts(head: Html, body: Html) -> Html {
    html! { <><div class="story-head">{ head }</div><div class="story-body">{ body }</div></> }
}

pub(crate) fn strip_heading(text: impl Into<Html>) -> Html {
    html! { <h2 id="story-title" tabindex="-1">{ text.into() }</h2> }
}

/// The title and the introduction.
pub(super) fn opening_text(sim: &SimulatorContext) -> [String; 2] {
    let title = lesson_title(sim)
        .or_else(|| sim.session.read(|session| session.opened_scenario().title.clone()));
    let title = title.unwrap_or_else(|| tr!(sim, "Lesson").to_owned());
    let lesson = sim.player(Player::lesson);
    let text = lesson.as_ref().and_then(|it| it.content().summary.optional(sim.language()));
    let text = text.unwrap_or(tr!(sim, "Follow the messages until the next step."));
    [title, text.to_owned()]
}

fn opening(sim: &SimulatorContext) -> Html {
    let [title, text] = opening_text(sim);
    let body = html! {
        <>
            <p class="story-text">{ text }</p>
            if let Some(watch) = watch(sim).filter(|_| sim.is_playing()) {
                <p class="story-hint">{ watch }</p>
            }
            // There is no task yet, but this also translates a built-in quiz.
            if sim.session.read(|session| session.opened_scenario().has_lesson()) {
                <Deferred part={DeferredComponent::StepTask} />
            }
        </>
    };
    strip_parts(html! { <>{ strip_heading(title) }{ skipping_label(sim) }</> }, body)
}

/// Keeps the introduction until the user first continues, if it had no screen of its own: the
/// lesson starts with a prompt, plays by itself, or is a teacher's and was shared at step 1.
pub(super) fn introduction_text<'a>(
    sim: &SimulatorContext,
    current: &'a ShownStep,
) -> Option<&'a str> {
    let had_no_screen = match sim.app.source()?.step_number() {
        None => current.is_prompting || current.prompt().is_none() && sim.app.autoplays(),
        Some(number) => number == 1 && current.lesson.content().name.is_none(),
    };
    let is_shown = current.triggered_step.index == 0 && had_no_screen && !sim.app.route.is_course();
    current.lesson.content().summary.optional(sim.language()).filter(|_| is_shown)
}

fn introduction(sim: &SimulatorContext, current: &ShownStep) -> Option<Html> {
    let text = introduction_text(sim, current)?;
    Some(html! {
        <p class="story-introduction">
            <b>{ tr!(sim, "In this lesson") }</b>{ " " }{ text }
        </p>
    })
}

fn moving(sim: &SimulatorContext) -> Html {
    let text = watch(sim)
        .unwrap_or_else(|| tr!(sim, "Follow the messages until the next step.").to_owned());
    strip_parts(
        html! { <><h2>{ tr!(sim, "What to watch") }</h2>{ skipping_label(sim) }</> },
        html! { <p class="story-text">{ text }</p> },
    )
}

pub(super) fn watch(sim: &SimulatorContext) -> Option<String> {
    let lesson = sim.player(Player::lesson)?;
    lesson.step(sim.player(Player::progress).0)?.watch.optional(sim.language()).map(str::to_owned)
}

/// The label keeps its space while it is hidden, so that the heading does not move.
fn skipping_label(sim: &SimulatorContext) -> Html {
    let is_active = sim.is_playing() && sim.player(Player::is_skipping);
    html! {
        <p class={classes!("story-skipping", "flex-row", is_active.then_some("is-active"))}
            aria-hidden="true">
            { icon(Icon::FastForward) }{ tr!(sim, "Fast-forwarding") }
        </p>
    }
}

fn paused(sim: &SimulatorContext, current: &ShownStep) -> Html {
    if let Some(blocker) = &current.blocker {
        return blocked_notice(sim, blocker, current.step());
    }
    if let Some(prompt) = current.prompt().filter(|_| current.is_prompting) {
        let (head, body) = prompt_parts(sim, prompt);
        return strip_parts(head, html! { <>{ introduction(sim, current) }{ body }</> });
    }
    // The key closes the further explanation when the step changes.
    html! { <Step key={format!("{:p}", current.step())} /> }
}

/// Arranges a step. Without a heading, its body has the whole width.
pub(crate) fn step_parts(heading: &str, below_heading: Html, body: Html) -> Html {
    if heading.is_empty() {
        return html! { <div class="story-body">{ body }</div> };
    }
    // A line must not break inside an equation.
    let heading = strip_heading(heading.replace(" = ", "\u{a0}=\u{a0}"));
    strip_parts(html! { <>{ heading }{ below_heading }</> }, body)
}

/// Shows the current step. On request, its further explanation replaces its text.
#[component]
fn Step() -> Html {
    let sim = use_simulator();
    let is_expanded = use_state_eq(|| false);
    let Some(current) = sim.current_step() else { return Html::default() };
    let step = current.step();
    let details = if *is_expanded { step.details.optional(sim.language()) } else { None };
    let waits = sim.player(Player::open_choice).is_some();
    let heading = step_heading(&sim, &current);

    let below_heading = html! {
        <>
            if waits {
                <p class="story-hint">{ tr!(sim, "The run waits for your choice.") }</p>
            }
            <p class="story-links">
                if !step.details.is_empty() {
                    { details_button(&sim, is_expanded, details.is_some()) }
                }
                { step_link(&sim) }
            </p>
        </>
    };

    // Without a heading, the text stands in as the title, and the link back joins the body.
    let earlier = &current.lesson.content().steps[..current.triggered_step.index];
    let body = html! {
        <>
            if let Some(details) = details {
                <Announce text={details.to_owned()} />
                <p class="story-explanation">{ details }</p>
            } else {
                { introduction(&sim, &current) }
                { prediction_feedback(&sim, &current) }
                <p class="story-text" id={heading.is_empty().then_some("story-title")}>
                    { step_text(step, earlier, &sim.app) }
                </p>
            }
            if waits {
                <Deferred part={DeferredComponent::ChoicePrompt} />
            }
            if sim.session.read(|session| session.opened_scenario().has_lesson()) {
                <Deferred part={DeferredComponent::StepTask} />
            } else if let Some(link) = back_link(&sim).filter(|_| heading.is_empty()) {
                <p class="story-next">{ link }</p>
            }
        </>
    };
    step_parts(&heading, below_heading, body)
}

/// The step's heading, after the label of its run. The result of a task has a default heading.
fn step_heading(sim: &SimulatorContext, current: &ShownStep) -> String {
    let step = current.step();
    let heading = match (step.heading.optional(sim.language()), &step.prompt) {
        (Some(heading), _) => heading,
        (None, Some(LessonPrompt::Task(_))) => tr!(sim, "Done" as exercise),
        (None, _) => "",
    };
    incident_run_label(sim, current).unwrap_or_default() + heading
}

/// Switches between the step's text and its further explanation.
fn details_button(
    sim: &SimulatorContext,
    is_expanded: UseStateHandle<bool>,
    shows_details: bool,
) -> Html {
    let label = if *is_expanded { phrase!("Back to the step") } else { phrase!("Explain more") };
    html! {
        <button type="button" class="story-more" aria-expanded={shows_details.to_string()}
            onclick={move |_| is_expanded.set(!*is_expanded)}>
            { sim.tr(label) }
        </button>
    }
}

/// Explains that the user's action made the next step unreachable. The continue button in the
/// lesson bar undoes the action.
fn blocked_notice(sim: &SimulatorContext, obstacle: &Blocker, next: &LessonStep) -> Html {
    let meta = sim.session.read(Session::meta);
    let next = unreachable_text(sim, next);
    let body = html! {
        <>
            if let Some(action) = obstacle.action.as_ref().map(|it| describe_action(it, meta)) {
                <p class="story-action">{ icon(Icon::Warning) }{ action.render(sim.language()) }</p>
            }
            <p class="story-text">{ next }</p>
        </>
    };
    strip_parts(strip_heading(tr!(sim, "The lesson cannot continue")), body)
}

pub(super) fn unreachable_text(sim: &SimulatorContext, next: &LessonStep) -> String {
    match next.heading.optional(sim.language()) {
        Some(next) => tr!(sim, "After this action, the step “{next}” is unreachable."),
        None => tr!(sim, "After this action, the end of the lesson is unreachable.").to_owned(),
    }
}

/// In a lesson about a real-world incident, returns a label that indicates whether the step
/// describes the buggy run or the fixed run.
pub(super) fn incident_run_label(sim: &SimulatorContext, current: &ShownStep) -> Option<String> {
    sim.app.source()?.example().filter(|(group, _)| *group == CatalogExample::INCIDENT)?;
    let run = match current.triggered_step.side {
        RunSide::First => phrase!("With the bug"),
        RunSide::Second => phrase!("With the fix"),
    };
    Some([sim.tr(run), tr!(sim, ": ")].concat())
}
