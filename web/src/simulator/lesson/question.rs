//! A lesson's prediction questions and tasks, and the feedback on a prediction.

use quorate_core::{LessonPrompt, Phrase};
use quorate_lesson::StepText;
use quorate_scenario::describe_action;
use quorate_simulator::Action;
use yew::{Callback, Html, MouseEvent, classes, html};

use super::answer;
use crate::session::{Session, ShownStep};
use crate::simulator::context::SimulatorContext;
use crate::text::lesson as texts;
use crate::widgets::{Icon, icon};

/// Renders a question with its choices, or the task that the user must perform.
pub(super) fn question(sim: &SimulatorContext, prompt: &'static LessonPrompt) -> Html {
    let concealed_class = (!sim.is_revealed()).then_some("is-concealed");
    match prompt {
        LessonPrompt::Question { question, options, correct } => html! {
            <>
                <h2 id="story-title" aria-live="polite">{ sim.tr(question) }</h2>
                <ol class={classes!("story-answers", concealed_class)}>
                    { for options.iter().enumerate().map(|(i, it)| choice(sim, i, it, *correct)) }
                </ol>
            </>
        },
        LessonPrompt::Task(task) => html! {
            <>
                <h2 id="story-title" aria-live="polite">{ sim.tr(task) }</h2>
                { custom_task(sim) }
                <p>{ sim.tr(task_instructions(sim)) }</p>
            </>
        },
    }
}

/// Returns instructions for performing the required action. The instructions depend on which
/// controls are available: an embedded app has no toolbar, and the menus cannot enable a bug or
/// change a parameter.
fn task_instructions(sim: &SimulatorContext) -> &'static Phrase<0> {
    let is_in_menus = sim
        .session
        .requested_action()
        .is_some_and(|action| !matches!(action, Action::SetBug(..) | Action::SetParameter(..)));
    match (is_in_menus, sim.app.presentation.is_embedded()) {
        (false, _) => &texts::CONTINUE_ACTION_HINT,
        (true, true) => &texts::MENU_ACTION_HINT,
        (true, false) => &texts::TOOLBAR_ACTION_HINT,
    }
}

/// Describes the action required by a step of a custom lesson. Built-in lessons describe the action
/// in the step's heading instead.
fn custom_task(sim: &SimulatorContext) -> Option<Html> {
    sim.session
        .current_step()
        .filter(|step| matches!(step.step_text, StepText::ActionResult(_)))?;
    let text = describe_action(&sim.session.requested_action()?, sim.session.read(Session::meta));
    Some(html! { <p><strong>{ text.render(sim.language()) }</strong></p> })
}

fn choice(
    sim: &SimulatorContext,
    position: usize,
    text: &'static Phrase<0>,
    correct: usize,
) -> Html {
    let is_marked = position == correct && sim.is_revealed();
    let onclick = {
        let sim = sim.clone();
        Callback::from(move |_: MouseEvent| answer(&sim, position))
    };
    html! {
        <li>
            <button type="button" class={classes!("button", is_marked.then_some("is-met"))}
                {onclick}>
                { is_marked.then(|| icon(Icon::Check)) }
                <span>{ sim.tr(text) }</span>
                <kbd aria-hidden="true">{ position + 1 }</kbd>
            </button>
        </li>
    }
}

/// Renders the correct answer, preceded by the user's prediction if it was wrong.
pub(super) fn answer_feedback(sim: &SimulatorContext, step: &ShownStep) -> Html {
    let Some(LessonPrompt::Question { options, correct, .. }) = step.prompt else {
        return Html::default();
    };
    let row = |class: &'static str, symbol, label, index: usize| {
        html! {
            <li {class}>
                { icon(symbol) }
                <span><b>{ sim.tr(label) }</b>{ options.get(index).map(|it| sim.tr(it)) }</span>
            </li>
        }
    };
    let rows = match step.user_answer {
        // The presenter has already revealed the answer on the question's card.
        None if sim.is_presenting() => return Html::default(),
        None => row("", Icon::Info, &texts::ANSWER, *correct),
        Some(guess) if guess == *correct => row("is-true", Icon::Check, &texts::CORRECT, guess),
        Some(guess) => html! {
            <>
                { row("is-false", Icon::Close, &texts::INCORRECT, guess) }
                { row("", Icon::Info, &texts::ANSWER, *correct) }
            </>
        },
    };
    html! { <ul class="story-outcome" aria-live="polite">{ rows }</ul> }
}
