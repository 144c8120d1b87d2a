//! The link, file or handout that gives the edited lesson to students.

use quorate_core::{text, tr};
use quorate_lesson::{LessonContent, LessonStep, Question, Task};
use quorate_scenario::limits::{LINK_CHARACTERS_MAX, SCRIPT_BYTES_MAX};
use quorate_scenario::{LinkUse, Scenario, address_of_link, readable_script, script, usable_link};
use yew::{Callback, Html, html};

use super::edited_scenario;
use crate::navigation::{navigate_with_document, start_run};
use crate::platform::browser;
use crate::simulator::context::SimulatorContext;
use crate::simulator::exercise::LIBRARY;
use crate::simulator::handout::{PrintButtons, draft_handout};
use crate::state::{Page, Route};
use crate::widgets::{CopyField, Icon, LocalLinkWarning, SubmitButton, icon, when_valid};

/// The number of characters in a link that are reserved for the student's name and actions.
const RESERVED_LINK_CHARACTERS: usize = 1_000;

/// True if the step contains text that cannot be saved yet, because it belongs to a question,
/// answer or goal condition that is still blank.
fn has_unsaved_text(step: &LessonStep) -> bool {
    let is_blank = |text: &str| text.trim().is_empty();
    let is_incomplete = |question: &Question| {
        question.choices.iter().any(|choice| {
            if is_blank(&choice.text) {
                !is_blank(&choice.explanation)
            } else {
                is_blank(&question.text)
            }
        })
    };
    match &step.task {
        _ if step.prediction().is_some_and(is_incomplete) => true,
        Task::Question(question) => is_incomplete(question),
        Task::Goal(goal) => {
            is_blank(&goal.condition) && !(is_blank(&goal.hint) && is_blank(&goal.explanation))
        }
        Task::Continue | Task::PerformAction { .. } => false,
    }
}

/// Returns the scenario to distribute to students, or an error message.
fn student_scenario(sim: &SimulatorContext, draft: &LessonContent) -> Result<Scenario, String> {
    draft.check_lengths().map_err(|error| error.render(sim.language()))?;
    if let Some(index) = draft.steps.iter().position(has_unsaved_text) {
        return Err(text!(
            "step {number} has a blank question, answer or goal",
            number = index + 1
        )
        .render(sim.language()));
    }
    let assignment = LIBRARY.resolve_assignment(&edited_scenario(sim), sim.language());
    let scenario = assignment.map_err(|error| error.render(sim.language()))?.handout();
    if readable_script(&scenario).len() > SCRIPT_BYTES_MAX {
        let problem = text!("a script can have at most {max} bytes", max = SCRIPT_BYTES_MAX);
        return Err(problem.render(sim.language()));
    }
    Ok(scenario)
}

/// Renders a button that hands on the lesson, unless a field is invalid.
fn button(symbol: Icon, label: &'static str, on_click: impl Fn() + 'static) -> Html {
    html! {
        <SubmitButton class="button" onsubmit={move |()| on_click()}>
            { icon(symbol) }{ label }
        </SubmitButton>
    }
}

/// Renders a button that adds the lesson to the assignment that is open in the composer (the
/// assignment editor). The actions after the goal step are included, because the composer uses them
/// as the reference solution.
fn add_to_assignment(sim: &SimulatorContext) -> Html {
    let editor = sim.clone();
    button(Icon::Plus, tr!(sim, "Add to assignment"), move || {
        let composer = Route::to(Page::Composer);
        navigate_with_document(
            composer,
            script(&edited_scenario(&editor)),
            &editor.app.dispatcher(),
        );
    })
}

fn print_buttons(sim: &SimulatorContext, scenario: Scenario) -> Html {
    let author = sim.clone();
    let render = Callback::from(move |audience| draft_handout(&author, &scenario, audience));
    html! { <PrintButtons {render} /> }
}

pub(super) fn student_link(sim: &SimulatorContext, draft: &LessonContent) -> Html {
    let scenario = match student_scenario(sim, draft) {
        Ok(scenario) => scenario,
        Err(reason) => {
            return html! {
                <p class="is-missing">{ tr!(sim, "Cannot create the link: ") }{ reason }</p>
            };
        }
    };
    let link = usable_link(&scenario, LinkUse::Share).unwrap_or_default();
    let fits = !link.is_empty() && link.len() <= LINK_CHARACTERS_MAX - RESERVED_LINK_CHARACTERS;
    let text = browser::absolute_url(&address_of_link("", &link, scenario.title.as_deref()));
    let note = text!("{count} character" | "{count} characters", count = text.len())
        .render(sim.language());
    let (file, dispatcher) = (readable_script(&scenario), sim.app.dispatcher());
    let save = move || browser::save_file("quorate-lesson.txt", "text/plain", &file);
    let print = print_buttons(sim, scenario.clone());
    html! {
        <>
            if fits {
                <LocalLinkWarning />
                <CopyField label={tr!(sim, "Student link")} text={text.clone()} {note}
                    button={tr!(sim, "Copy link")} />
                <a class="button" href={text} target="_blank" onclick={when_valid(|_| ())}>
                    { icon(Icon::Play) }{ tr!(sim, "Try it") }
                </a>
            } else {
                <p role="status">
                    { tr!(
                        sim,
                        "This lesson is too long for a link. Give students the file, which they \
                         drop on any Quorate page.",
                    ) }
                </p>
                { button(Icon::Play, tr!(sim, "Try it"),
                    move || start_run(&scenario, &dispatcher)) }
            }
            { button(Icon::Disk, tr!(sim, "Save as a file" as lesson), save) }
            { print }
            { add_to_assignment(sim) }
            <a href={Page::Grading.href()} target="_blank">
                { tr!(sim, "Grade submissions") }
            </a>
        </>
    }
}
