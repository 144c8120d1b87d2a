//! The lesson editor: a form next to the cluster view, with a live preview of the lesson card.

mod goal_form;
mod marked_text;
mod picture;
mod preview;
mod step_form;
mod student_link;

use std::rc::Rc;

use quorate_core::text::format_duration;
use quorate_core::{Phrase, phrase, tr};
use quorate_lesson::{LessonContent, LessonStep, LessonText, Task};
use quorate_player::{
    Command, LessonDraft as Draft, LessonEdit, Mode, Player, askable_actions, draft_steps,
};
use quorate_scenario::Scenario;
use quorate_scenario::limits::{ANNOTATIONS_MAX, PARAGRAPH_CHARACTERS_MAX, TITLE_CHARACTERS_MAX};
use quorate_simulator::Timestamp;
use yew::{
    Callback, Html, MouseEvent, component, hook, html, use_effect_with, use_memo, use_mut_ref,
    use_state_eq,
};

use crate::navigation::start_run;
use crate::platform::browser;
use crate::platform::needs::{Needs, use_needs};
use crate::session::SessionHandle;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::exercise::button;
use crate::simulator::lesson::UndoButtons;
use crate::state::AppAction;
use crate::widgets::{Icon, Switch, TextBox, Typing, icon, once, when_valid};
use marked_text::SelectedPhrase;
use picture::StepPicture;
use preview::Preview;
use step_form::step_form;
use student_link::student_link;

const HEADING_ID: &str = "writer-heading";

/// Gives the player a draft of the run's steps, of its narration, or of a new step at `now`.
fn open_draft(sim: &SimulatorContext, now: Timestamp) {
    let scenario = sim.player(Player::scenario);
    let mut lesson = LessonContent::read(&scenario).unwrap_or_default();
    lesson.title = scenario.title.clone().unwrap_or_default().into();
    let mut draft = Draft { lesson, expanded_index: 0 };

    if sim.app.run.drafts_lesson && draft.lesson.steps.is_empty() {
        sim.send(Command::ShowDraft(Rc::new(draft.clone())));
        draft.lesson.steps = draft_steps(&scenario, sim.language());
        if !draft.lesson.steps.is_empty() {
            return save_draft(&sim.session, draft, false);
        }
    }
    if draft.lesson.steps.is_empty() || now.tick > 0 {
        expand_step_at(&mut draft, now);
    }
    sim.send(Command::ShowDraft(Rc::new(draft)));
}

/// Expands the step at the given time, creating it if necessary.
fn expand_step_at(draft: &mut Draft, at: Timestamp) {
    let steps = &mut draft.lesson.steps;
    draft.expanded_index = steps.partition_point(|step| step.at.tick < at.tick);
    let is_new = steps.get(draft.expanded_index).is_none_or(|step| step.at.tick != at.tick);
    if is_new && steps.len() < ANNOTATIONS_MAX {
        steps.insert(draft.expanded_index, LessonStep::at(at));
    }
}

fn expanded_step(draft: &Draft) -> Option<&LessonStep> {
    draft.lesson.steps.get(draft.expanded_index)
}

/// Returns a callback that applies `change` to a copy of `value` and emits the result.
fn edit<Value: Clone + 'static, Input>(
    value: &Value,
    onchange: &Callback<Value>,
    change: impl Fn(&mut Value, Input) + 'static,
) -> Callback<Input> {
    let value = value.clone();
    onchange.reform(move |input| {
        let mut value = value.clone();
        change(&mut value, input);
        value
    })
}

/// The run with its steps. Rewinding to a step must not shorten it.
fn edited_scenario(sim: &SimulatorContext) -> Scenario {
    let scenario = sim.player(Player::scenario);
    let end = sim.session.read(|session| session.opened_scenario().end);
    Scenario { end: scenario.end.max(end), ..scenario }
}

/// Turns the lesson that is playing, if any, into a run with editable steps.
fn stop_lesson(sim: &SimulatorContext) {
    let Some(lesson) = sim.player(Player::lesson) else { return };
    let current = edited_scenario(sim);
    let original = Scenario { end: current.end, ..sim.player(Player::unchanged_scenario) };
    let is_builtin = lesson.content().name.is_some();
    if is_builtin || original != current {
        // The reader's own actions are not part of the lesson, so open its scenario again.
        let copy = if is_builtin { lesson.copy(&original, sim.language()) } else { original };
        start_run(&copy, &sim.app.dispatcher());
    } else {
        sim.session.seek(0);
        sim.send(Command::Edit);
    }
    sim.app.dispatch(AppAction::SetEditing(true));
}

/// The button that opens the lesson that is playing in the editor.
#[component]
pub(crate) fn EditCopyButton() -> Html {
    let sim = use_simulator();
    let teacher = sim.clone();
    html! {
        if sim.mode() == Mode::Lesson && !sim.app.display_options.is_embedded() {
            <div class="buttons">
                { button(Icon::Flag, tr!(sim, "Edit a copy"),
                    move || teacher.pause_for(AppAction::SetEditing(true))) }
            </div>
        }
    }
}

/// The lesson editor. It applies edits immediately.
#[component]
pub(crate) fn LessonEditor() -> Html {
    let sim = use_simulator();
    let is_ready = !sim.app.is_opening && sim.mode() != Mode::Lesson;
    use_effect_with((sim.session.clone(), sim.app.is_opening), move |(_, is_opening)| {
        if !is_opening {
            stop_lesson(&sim);
        }
    });
    html! { if is_ready { <Steps /> } }
}

/// Lists the steps, with a form for the expanded one. While the run is at that step's time, the
/// step also appears as students will see it.
#[component]
fn Steps() -> Html {
    // The student link is compressed once it is long.
    use_needs(Some(Needs::codec()));
    let sim = use_simulator();
    let now = sim.session.read(|session| session.timeline().timestamp());
    use_memo(sim.session.clone(), |_| open_draft(&sim, now));
    let earlier_steps = use_mut_ref(Vec::new);
    let selected = use_state_eq(|| None::<SelectedPhrase>);
    let shows_run = use_state_eq(|| false);
    let draft = &sim.player(Player::lesson_draft).unwrap_or_default();
    let onchange = use_save_draft(&sim);
    use_initial_step(&sim, draft, now);

    // A selected phrase belongs to the expanded step, so it does not survive a change of step.
    let (steps, index) = (&draft.lesson.steps, draft.expanded_index);
    let on_select = selected.setter().to_callback();
    use_effect_with((index, steps.len()), {
        let on_select = on_select.clone();
        move |_| on_select.emit(None)
    });

    let expanded = expanded_step(draft);
    let set_step = set_expanded_step(&sim, draft, &onchange);
    let askable: Vec<_> = sim.session.read(|session| {
        let actions = session.timeline().branch().actions();
        askable_actions(steps, index, actions).into_iter().cloned().collect()
    });
    let form =
        expanded.map(|step| step_form(&sim, step, &askable, &earlier_steps, &set_step, &on_select));
    let shown = expanded.filter(|step| step.at.tick == now.tick);
    // At a goal, the teacher tries out a solution in the run itself.
    let has_picture = shown.is_some_and(|step| !matches!(step.task, Task::Goal(_)));

    let teacher = sim.clone();
    html! {
        <>
            if let Some(step) = shown {
                <Preview step={step.clone()} />
            }
            <section class="task lesson-editor" aria-labelledby={HEADING_ID} data-form="">
                <header class="buttons">
                    <h2 id={HEADING_ID} tabindex="-1">{ tr!(sim, "Lesson steps") }</h2>
                    <UndoButtons />
                    { button(Icon::Close, tr!(sim, "Close"),
                        move || teacher.pause_for(AppAction::SetEditing(false))) }
                </header>
                { lesson_form(&sim, draft, &onchange) }
                { step_list(&sim, draft, form, &onchange) }
                { add_step_button(&sim, draft, now, &onchange) }
                if has_picture {
                    <Switch label={tr!(sim, "Show the run, to add actions")} on={*shows_run}
                        onchange={shows_run.setter().to_callback()} />
                }
                <footer class="lesson-editor-foot">{ student_link(&sim, &draft.lesson) }</footer>
            </section>
            if has_picture && !*shows_run {
                <StepPicture lesson={draft.lesson.clone()} {index} selected={*selected}
                    onchange={set_step} />
            }
        </>
    }
}

/// Returns a callback that replaces the expanded step. If that moves the step, the run follows.
fn set_expanded_step(
    sim: &SimulatorContext,
    draft: &Draft,
    onchange: &Callback<Draft>,
) -> Callback<LessonStep> {
    let old_tick = expanded_step(draft).map(|step| step.at.tick);
    let save = edit(draft, onchange, |draft, step| draft.lesson.steps[draft.expanded_index] = step);
    let session = sim.session.clone();
    Callback::from(move |step: LessonStep| {
        let tick = step.at.tick;
        save.emit(step);
        if Some(tick) != old_tick {
            session.seek(tick);
        }
    })
}

/// Stores an edited draft, and writes its title and complete steps to the run.
fn save_draft(session: &SessionHandle, mut draft: Draft, continues: bool) {
    draft.lesson.derive_staging();
    let title = Some(draft.lesson.title.to_string()).filter(|title| !title.is_empty());
    let annotations = draft.lesson.annotations();
    let edit = LessonEdit { draft: Some(Rc::new(draft)), title, annotations };
    session.send(Command::EditLesson(edit, continues));
}

/// Returns a callback for [`save_draft`]. The typing in one field is one undo step.
#[hook]
fn use_save_draft(sim: &SimulatorContext) -> Callback<Draft> {
    let typing = use_mut_ref(Typing::default);
    let session = sim.session.clone();
    Callback::from(move |draft| {
        let continues = typing.borrow_mut().continues();
        save_draft(&session, draft, continues);
    })
}

/// When the editor opens, takes the focus and moves the run to the expanded step.
#[hook]
fn use_initial_step(sim: &SimulatorContext, draft: &Draft, now: Timestamp) {
    let step_tick = expanded_step(draft).map(|step| step.at.tick);
    let session = sim.session.clone();
    use_effect_with((), move |()| {
        browser::focus(HEADING_ID);
        if let Some(tick) = step_tick
            && tick != now.tick
        {
            session.seek(tick);
        }
    });
}

/// Renders the fields that belong to no step.
fn lesson_form(sim: &SimulatorContext, draft: &Draft, onchange: &Callback<Draft>) -> Html {
    let field =
        |label: &'static Phrase<0>, limit, of: fn(&mut LessonContent) -> &mut LessonText| {
            let value = of(&mut draft.lesson.clone()).to_string();
            let oninput = edit(draft, onchange, move |draft, text: String| {
                *of(&mut draft.lesson) = text.into();
            });
            html! { <TextBox label={sim.tr(label)} {limit} rows=2 {value} {oninput} /> }
        };
    html! {
        <details class="fold">
            <summary>{ tr!(sim, "Title, introduction and takeaway") }</summary>
            { field(phrase!("Title"), TITLE_CHARACTERS_MAX, |it| &mut it.title) }
            { field(phrase!("Introduction"), PARAGRAPH_CHARACTERS_MAX, |it| &mut it.summary) }
            { field(phrase!("Takeaway"), PARAGRAPH_CHARACTERS_MAX, |it| &mut it.takeaway) }
        </details>
    }
}

/// Adds a step at the playback time. The run must be paused, at a time that has no step yet.
fn add_step_button(
    sim: &SimulatorContext,
    draft: &Draft,
    now: Timestamp,
    onchange: &Callback<Draft>,
) -> Html {
    let has_step = draft.lesson.steps.iter().any(|step| step.at.tick == now.tick);
    let add = edit(draft, onchange, move |draft, ()| expand_step_at(draft, now));
    html! {
        if draft.lesson.steps.len() >= ANNOTATIONS_MAX {
            <p class="faint">
                { tr!(sim, "A lesson can have at most {max} steps.", max = ANNOTATIONS_MAX) }
            </p>
        } else if sim.is_playing() || has_step {
            <p class="faint">{ tr!(sim, "To add a step, pause the run at another time.") }</p>
        } else {
            { button(Icon::Plus, tr!(sim, "Add a step here"), move || add.emit(())) }
        }
    }
}

/// Renders a row for each step, and `form` below the expanded one.
fn step_list(
    sim: &SimulatorContext,
    draft: &Draft,
    mut form: Option<Html>,
    onchange: &Callback<Draft>,
) -> Html {
    let items = (0..draft.lesson.steps.len()).map(|index| {
        let form = if index == draft.expanded_index { form.take() } else { None };
        step_item(sim, draft, index, form, onchange)
    });
    html! { <ol>{ for items }</ol> }
}

fn step_item(
    sim: &SimulatorContext,
    draft: &Draft,
    index: usize,
    form: Option<Html>,
    onchange: &Callback<Draft>,
) -> Html {
    let step = &draft.lesson.steps[index];
    let title = if step.heading.is_empty() { &*step.text } else { &*step.heading };
    let (session, tick) = (sim.session.clone(), step.at.tick);
    let show = Callback::from(move |draft| {
        session.send(Command::ShowDraft(Rc::new(draft)));
        session.seek(tick);
    });
    let onclick =
        once(when_valid(edit(draft, &show, move |draft, _| draft.expanded_index = index)));

    // The run moves after the edit, so that an undo returns to the step that was shown.
    let (session, onchange) = (sim.session.clone(), onchange.clone());
    let save_and_show = Callback::from(move |draft: Draft| {
        let tick = expanded_step(&draft).map(|step| step.at.tick);
        onchange.emit(draft);
        if let Some(tick) = tick {
            session.seek(tick);
        }
    });
    let delete = once(edit(draft, &save_and_show, move |draft, _: MouseEvent| {
        draft.lesson.steps.remove(index);
        draft.expanded_index -= usize::from(index < draft.expanded_index);
    }));
    let label = tr!(sim, "Delete step {number}", number = index + 1);
    html! {
        <li>
            <div class="lesson-editor-row">
                <button type="button" class="lesson-editor-step" {onclick}
                    aria-expanded={form.is_some().to_string()}>
                    <kbd>{ index + 1 }</kbd>
                    <span>{ title }</span>
                    <small>{ format_duration(tick) }</small>
                </button>
                <button type="button" class="button is-quiet is-icon" title={label.clone()}
                    aria-label={label} onclick={delete}>
                    { icon(Icon::Close) }
                </button>
            </div>
            { form }
        </li>
    }
}
