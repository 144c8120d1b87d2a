//! The form for editing one lesson step.

use std::cell::RefCell;
use std::mem::discriminant;
use std::rc::Rc;

use quorate_core::{NodeId, phrase, tr};
use quorate_lesson::{CHOICES_MAX, Choice, GoalTask, LessonPrompt, LessonStep, Question, Task};
use quorate_player::{Session, ask_for_action, stop_asking_for_action};
use quorate_scenario::limits::{ANNOTATION_CHARACTERS_MAX, NODES_MAX, PARAGRAPH_CHARACTERS_MAX};
use quorate_scenario::{action, describe_action};
use quorate_simulator::ScheduledAction;
use yew::{Callback, Html, MouseEvent, html};

use super::edit;
use super::goal_form::goal_form;
use super::marked_text::{SelectedPhrase, marked_text_field};
use crate::simulator::context::SimulatorContext;
use crate::simulator::exercise::button;
use crate::widgets::{Icon, SelectField, Switch, TextBox, once};

/// The steps as they were before a change of their type or prediction, oldest first. Changing back
/// restores what the teacher had written.
pub(super) type EarlierSteps = Rc<RefCell<Vec<LessonStep>>>;

/// Renders the fields of a step, which can ask for one of the `askable` actions.
pub(super) fn step_form(
    sim: &SimulatorContext,
    step: &LessonStep,
    askable: &[ScheduledAction],
    earlier: &EarlierSteps,
    onchange: &Callback<LessonStep>,
    on_select: &Callback<Option<SelectedPhrase>>,
) -> Html {
    let set_task = edit(step, onchange, |step, task| step.task = task);
    let task_form = match &step.task {
        Task::Continue => Html::default(),
        Task::Question(question) => question_form(sim, question, &set_task.reform(Task::Question)),
        Task::Goal(goal) => goal_form(sim, goal, &set_task.reform(Task::Goal)),
        Task::PerformAction { .. } => action_form(sim, step, askable, onchange),
    };
    let set_type = change_type(sim, step, askable.first().cloned(), earlier, onchange);
    let prompt_label = match &step.prompt {
        Some(LessonPrompt::Question(_)) => Some(tr!(sim, "Prediction")),
        Some(LessonPrompt::Task(_)) => Some(tr!(sim, "Your turn")),
        None => None,
    };
    let set_prediction = edit(step, onchange, |step, question| {
        step.prompt = Some(LessonPrompt::Question(question));
    });
    html! {
        <>
            <TextBox limit={ANNOTATION_CHARACTERS_MAX} label={tr!(sim, "Heading")}
                value={step.heading.to_string()}
                oninput={edit(step, onchange, |it, text: String| it.heading = text.into())} />
            { marked_text_field(sim, tr!(sim, "Text"), false, step, onchange, on_select) }
            { options(sim, step, earlier, onchange) }
            { prompt_label.map(|it| marked_text_field(sim, it, true, step, onchange, on_select)) }
            { step.prediction().map(|question| choices_form(sim, question, &set_prediction)) }
            { task_buttons(sim, step, !askable.is_empty(), &set_type) }
            { task_form }
        </>
    }
}

/// Returns a callback that gives the step a blank task, or its earlier task of that type. A blank
/// action is the first one that the step can ask for.
fn change_type(
    sim: &SimulatorContext,
    step: &LessonStep,
    first_action: Option<ScheduledAction>,
    earlier: &EarlierSteps,
    onchange: &Callback<LessonStep>,
) -> Callback<Task> {
    let earlier = Rc::clone(earlier);
    let meta = sim.session.read(Session::meta);
    let language = sim.language();
    edit(step, onchange, move |step, blank: Task| {
        let mut earlier = earlier.borrow_mut();
        earlier.push(step.clone());
        stop_asking_for_action(step, language);
        let written = earlier
            .iter()
            .rfind(|old| old.at == step.at && discriminant(&old.task) == discriminant(&blank));
        match (written, blank, &first_action) {
            (Some(old), ..) => step.task = old.task.clone(),
            (None, Task::PerformAction { .. }, Some(scheduled)) => {
                ask_for_action(step, scheduled, meta, language);
            }
            (None, blank, _) => step.task = blank,
        }
    })
}

/// Adds a blank prediction or the step's earlier one, or removes the prediction.
fn switch_prediction(step: &mut LessonStep, earlier: &mut Vec<LessonStep>) {
    if step.prompt.is_some() {
        earlier.push(step.clone());
        step.prompt = None;
        step.prompt_highlights.clear();
    } else if let Some(old) = earlier.iter().rfind(|old| old.at == step.at && old.prompt.is_some())
    {
        step.prompt.clone_from(&old.prompt);
        step.prompt_highlights.clone_from(&old.prompt_highlights);
    } else {
        let question = Question { choices: vec![Choice::default(); 2], ..Question::default() };
        step.prompt = Some(LessonPrompt::Question(question));
    }
}

/// Renders the fields that most steps leave empty.
fn options(
    sim: &SimulatorContext,
    step: &LessonStep,
    earlier: &EarlierSteps,
    onchange: &Callback<LessonStep>,
) -> Html {
    let setup = sim.session.read(|session| *session.world().setup());
    let nodes = (0..setup.nodes.min(NODES_MAX)).map(NodeId::new);
    let endpoints = nodes.chain((0..setup.clients).map(NodeId::client));
    let no_target = (String::new(), tr!(sim, "none").to_owned());
    let options: Vec<_> = [no_target]
        .into_iter()
        .chain(endpoints.map(|it| (it.to_string(), it.to_string())))
        .collect();
    let set_highlight = edit(step, onchange, |step, name: String| {
        step.highlighted_node = NodeId::parse_prefix(&name).map(|(node, _)| node);
    });
    let earlier = Rc::clone(earlier);
    let set_prompt =
        edit(step, onchange, move |step, _| switch_prediction(step, &mut earlier.borrow_mut()));
    let unfilter = edit(step, onchange, |step, ()| step.staging.messages = None);
    html! {
        <details class="fold">
            <summary>{ tr!(sim, "More options" as step) }</summary>
            <TextBox limit={PARAGRAPH_CHARACTERS_MAX} label={tr!(sim, "Explain more")} rows=3
                value={step.details.to_string()}
                oninput={edit(step, onchange, |it, text: String| it.details = text.into())} />
            <TextBox limit={ANNOTATION_CHARACTERS_MAX} label={tr!(sim, "What to watch")}
                value={step.watch.to_string()}
                oninput={edit(step, onchange, |it, text: String| it.watch = text.into())} />
            if step.when.is_empty() {
                <SelectField label={tr!(sim, "Highlight")} {options} onchange={set_highlight}
                    value={step.highlighted_node.map_or_default(|it| it.to_string())} />
            } else {
                <p class="faint">{ tr!(sim, "Pauses at: ") }<code>{ &step.when }</code></p>
            }
            if !matches!(step.prompt, Some(LessonPrompt::Task(_))) {
                <Switch label={tr!(sim, "Ask for a prediction first")} on={step.prompt.is_some()}
                    onchange={set_prompt} />
            }
            if step.staging.messages.is_some() {
                { button(Icon::Plus, tr!(sim, "Draw all messages"), move || unfilter.emit(())) }
            }
        </details>
    }
}

fn task_buttons(
    sim: &SimulatorContext,
    step: &LessonStep,
    has_action: bool,
    set_task: &Callback<Task>,
) -> Html {
    let choices = vec![Choice::default(); 2];
    let blank_action = Task::PerformAction { action: String::new(), explanation: String::new() };
    let offers_action = has_action || matches!(step.task, Task::PerformAction { .. });
    let action_task = offers_action.then_some((phrase!("Action"), blank_action));
    let tasks = [
        (phrase!("Text only"), Task::Continue),
        (phrase!("Question"), Task::Question(Question { choices, ..Question::default() })),
        (phrase!("Goal"), Task::Goal(GoalTask::default())),
    ];
    let buttons = tasks.into_iter().chain(action_task).map(|(label, task)| {
        let is_selected = discriminant(&task) == discriminant(&step.task);
        let onclick =
            (!is_selected).then(|| once(set_task.reform(move |_: MouseEvent| task.clone())));
        html! {
            <button type="button" class="button" aria-pressed={is_selected.to_string()} {onclick}>
                { sim.tr(label) }
            </button>
        }
    });
    let label = tr!(sim, "Step type");
    html! { <div class="buttons" role="group" aria-label={label}>{ for buttons }</div> }
}

fn question_form(
    sim: &SimulatorContext,
    question: &Question,
    onchange: &Callback<Question>,
) -> Html {
    html! {
        <>
            <TextBox limit={ANNOTATION_CHARACTERS_MAX} label={tr!(sim, "Question")}
                value={question.text.to_string()}
                oninput={edit(question, onchange, |it, text: String| it.text = text.into())} />
            { choices_form(sim, question, onchange) }
        </>
    }
}

fn choices_form(
    sim: &SimulatorContext,
    question: &Question,
    onchange: &Callback<Question>,
) -> Html {
    let choices = question.choices.iter().enumerate().map(|(index, choice)| {
        let set =
            edit(question, onchange, move |question, choice| question.choices[index] = choice);
        html! {
            <fieldset>
                <legend>{ index + 1 }</legend>
                <TextBox limit={ANNOTATION_CHARACTERS_MAX} label={tr!(sim, "Answer" as editor)}
                    value={choice.text.to_string()}
                    oninput={edit(choice, &set, |it, text: String| it.text = text.into())} />
                <TextBox limit={ANNOTATION_CHARACTERS_MAX} label={tr!(sim, "Explanation")}
                    value={choice.explanation.to_string()}
                    oninput={edit(choice, &set, |it, text: String| it.explanation = text.into())} />
                <Switch label={tr!(sim, "Correct answer")} on={choice.is_correct}
                    onchange={edit(choice, &set, |choice, on| choice.is_correct = on)} />
            </fieldset>
        }
    });
    let add = edit(question, onchange, |question, ()| question.choices.push(Choice::default()));
    html! {
        <>
            { for choices }
            if question.choices.len() < CHOICES_MAX {
                { button(Icon::Plus, tr!(sim, "Add answer"), move || add.emit(())) }
            }
        </>
    }
}

fn action_form(
    sim: &SimulatorContext,
    step: &LessonStep,
    askable: &[ScheduledAction],
    onchange: &Callback<LessonStep>,
) -> Html {
    let Task::PerformAction { action: selected, explanation } = &step.task else {
        return Html::default();
    };
    let meta = sim.session.read(Session::meta);
    let language = sim.language();
    let script_text =
        move |scheduled: &ScheduledAction| action(&scheduled.action, meta).replace('.', " ");
    let mut options = Vec::from_iter(askable.iter().map(|scheduled| {
        (script_text(scheduled), describe_action(&scheduled.action, meta).render(language))
    }));
    // A script may ask for an action that comes after later steps.
    if options.iter().all(|(text, _)| text != selected) {
        options.push((selected.clone(), selected.clone()));
    }

    let askable = askable.to_vec();
    let on_action = edit(step, onchange, move |step, text: String| {
        if let Some(scheduled) = askable.iter().find(|scheduled| script_text(scheduled) == text) {
            ask_for_action(step, scheduled, meta, language);
        }
    });
    let oninput = edit(step, onchange, |step, text| {
        if let Task::PerformAction { explanation, .. } = &mut step.task {
            *explanation = text;
        }
    });
    html! {
        <>
            <SelectField label={tr!(sim, "Action")} {options} value={selected.clone()}
                onchange={on_action} />
            <TextBox limit={ANNOTATION_CHARACTERS_MAX} label={tr!(sim, "Completion message")}
                value={explanation.clone()} {oninput} />
        </>
    }
}
