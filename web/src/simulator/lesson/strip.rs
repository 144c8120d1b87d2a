//! The lesson strip, which shows a lesson's text below its picture. It never covers the picture,
//! and grows only for a text that would otherwise be cut.

use quorate_catalog::CatalogExample;
use quorate_core::{LessonStep, phrase, text, tr};
use quorate_lesson::{RunSide, StepText};
use quorate_scenario::describe_action;
use web_sys::Element;
use yew::{Html, classes, component, html, use_effect_with, use_node_ref, use_state_eq};

use super::current_example;
use super::links::back_link;
use super::question::{answer_feedback, prompt_parts};
use super::takeaway::summary;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::session::{Blocker, Session, ShownStep};
use crate::simulator::citation::step_link;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::{Icon, icon, step_text};

/// Shows the introduction, what to watch during motion, or the current step, question or task.
#[component]
pub(crate) fn LessonStrip() -> Html {
    let sim = use_simulator();
    let strip = use_node_ref();
    let current = sim.session.current_step();
    let (reached, _) = sim.session.progress();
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
            aria-label={tr!(sim, "Lesson")} aria-live="polite">
            { content }
        </section>
    }
}

/// Arranges the strip's content. The head is beside the body, or above it in a narrow window.
pub(crate) fn strip_parts(head: Html, body: Html) -> Html {
    html! { <><div class="story-head">{ head }</div><div class="story-body">{ body }</div></> }
}

pub(crate) fn strip_heading(text: impl Into<Html>) -> Html {
    html! { <h2 id="story-title">{ text.into() }</h2> }
}

/// Renders the title and the introduction.
fn opening(sim: &SimulatorContext) -> Html {
    let example = current_example(sim);
    let title = example
        .map(|example| sim.tr(example.title).to_owned())
        .or_else(|| sim.session.read(|session| session.opened_scenario().title.clone()));
    let title = title.unwrap_or_else(|| tr!(sim, "Lesson").to_owned());
    let text = example
        .map_or(phrase!("Follow the messages until the next step."), |example| example.summary);
    let body = html! {
        <>
            <p class="story-text">{ sim.tr(text) }</p>
            if let Some(watch) = watch(sim).filter(|_| sim.app.playing) {
                <p class="story-hint">{ watch }</p>
            }
        </>
    };
    strip_parts(html! { <>{ strip_heading(title) }{ skipping_label(sim) }</> }, body)
}

/// Keeps the introduction until the user first continues, if it had no screen of its own: the
/// lesson starts with a prompt, or plays by itself.
fn introduction(sim: &SimulatorContext, current: &ShownStep) -> Option<Html> {
    let is_first_pause = current.triggered_step.index == 0
        && (current.is_prompting || current.prompt.is_none() && sim.app.autoplays());
    let opened_at_start = sim.app.source()?.step_number().is_none();
    let is_shown = is_first_pause && opened_at_start && !sim.app.route.is_course();
    let example = current_example(sim).filter(|_| is_shown)?;
    Some(html! {
        <p class="story-introduction">
            <b>{ tr!(sim, "In this lesson") }</b>{ " " }{ sim.tr(example.summary) }
        </p>
    })
}

fn moving(sim: &SimulatorContext) -> Html {
    let text = watch(sim).unwrap_or(tr!(sim, "Follow the messages until the next step."));
    strip_parts(
        html! { <><h2>{ tr!(sim, "What to watch") }</h2>{ skipping_label(sim) }</> },
        html! { <p class="story-text">{ text }</p> },
    )
}

fn watch(sim: &SimulatorContext) -> Option<&'static str> {
    Some(sim.tr(sim.session.lesson()?.builtin(sim.session.progress().0)?.watch?))
}

/// The label keeps its space while it is hidden, so that the heading does not move.
fn skipping_label(sim: &SimulatorContext) -> Html {
    let is_active = sim.app.playing && sim.session.is_skipping();
    html! {
        <p class={classes!("story-skipping", is_active.then_some("is-active"))} aria-hidden="true">
            { icon(Icon::FastForward) }{ tr!(sim, "Fast-forwarding") }
        </p>
    }
}

fn paused(sim: &SimulatorContext, current: &ShownStep) -> Html {
    if let Some(blocker) = &current.blocker {
        return blocked_notice(sim, blocker, &current.step_text);
    }
    if let Some(prompt) = current.prompt.filter(|_| current.is_prompting) {
        let (head, body) = prompt_parts(sim, prompt);
        return strip_parts(head, html! { <>{ introduction(sim, current) }{ body }</> });
    }
    match &current.step_text {
        // The key closes the further explanation when the step changes.
        StepText::Builtin(step) => html! { <BuiltinStep key={format!("{:p}", *step)} /> },
        StepText::Authored(_) | StepText::ActionResult(_) => {
            html! { <Deferred part={DeferredComponent::CustomStep} /> }
        }
        StepText::Annotation(text) => html! {
            <div class="story-body">
                <p class="story-text story-note" id="story-title">{ &**text }</p>
                if let Some(link) = back_link(sim) {
                    <p class="story-next">{ link }</p>
                }
            </div>
        },
    }
}

/// Shows a step of a built-in lesson. On request, its further explanation replaces its text.
#[component]
fn BuiltinStep() -> Html {
    let sim = use_simulator();
    let is_expanded = use_state_eq(|| false);
    let Some(current) = sim.session.current_step() else { return Html::default() };
    let StepText::Builtin(step) = current.step_text else { return Html::default() };
    let details = step.details.filter(|_| *is_expanded);
    let label = if *is_expanded { phrase!("Back to the step") } else { phrase!("Explain more") };
    let waits = sim.session.open_choice().is_some();
    let title = incident_run_label(&sim, &current).unwrap_or_default() + sim.tr(step.title);
    // A line must not break inside an equation.
    let title = title.replace(" = ", "\u{a0}=\u{a0}");
    let head = html! {
        <>
            { strip_heading(title) }
            if waits {
                <p class="story-hint">{ tr!(sim, "The run waits for your choice.") }</p>
            }
            <p class="story-links">
                if step.details.is_some() {
                    <button type="button" class="story-more"
                        aria-expanded={details.is_some().to_string()}
                        onclick={move |_| is_expanded.set(!*is_expanded)}>
                        { sim.tr(label) }
                    </button>
                }
                { step_link(&sim) }
            </p>
        </>
    };
    let body = match details {
        Some(details) => html! { <p class="story-explanation">{ sim.tr(details) }</p> },
        None => step_body(&sim, &current, step),
    };
    let options = waits.then(|| html! { <Deferred part={DeferredComponent::ChoicePrompt} /> });
    strip_parts(head, html! { <>{ body }{ options }</> })
}

fn step_body(sim: &SimulatorContext, current: &ShownStep, step: &'static LessonStep) -> Html {
    html! {
        <>
            { introduction(sim, current) }
            { answer_feedback(sim, current) }
            <p class="story-text">
                { step_text(step, current_example(sim).map_or(&[], |it| it.steps), &sim.app) }
            </p>
        </>
    }
}

/// Explains that the user's action made the next step unreachable. The continue button in the
/// lesson bar undoes the action.
fn blocked_notice(sim: &SimulatorContext, obstacle: &Blocker, next: &StepText) -> Html {
    let meta = sim.session.read(Session::meta);
    let next = match next {
        StepText::Builtin(step) => {
            text!("After this action, the step “{next}” is unreachable.", next = step.title)
        }
        StepText::Annotation(_) | StepText::Authored(_) | StepText::ActionResult(_) => {
            text!("After this action, the end of the lesson is unreachable.")
        }
    };
    let body = html! {
        <>
            if let Some(action) = obstacle.action.as_ref().map(|it| describe_action(it, meta)) {
                <p class="story-action">{ icon(Icon::Warning) }{ action.render(sim.language()) }</p>
            }
            <p class="story-text">{ next.render(sim.language()) }</p>
        </>
    };
    strip_parts(strip_heading(tr!(sim, "The lesson cannot continue")), body)
}

/// In a lesson about a real-world incident, returns a label that indicates whether the step
/// describes the buggy run or the fixed run.
fn incident_run_label(sim: &SimulatorContext, current: &ShownStep) -> Option<String> {
    sim.app.source()?.example().filter(|(group, _)| *group == CatalogExample::INCIDENT)?;
    let run = match current.triggered_step.side {
        RunSide::First => phrase!("With the bug"),
        RunSide::Second => phrase!("With the fix"),
    };
    Some([sim.tr(run), tr!(sim, ": ")].concat())
}
