//! The form for editing the nodes' durable state at time 0.

mod draft;
mod grid;

use quorate_catalog::disk_form;
use quorate_core::initial::{DiskForm, DiskProblem};
use quorate_core::{phrase, text, tr};
use quorate_player::{Mode, Session};
use quorate_scenario::initial_state::{DiskRow, StateCheckResult};
use yew::{Callback, Html, MouseEvent, classes, component, html};

use super::draft::{DraftHandle, use_draft};
use crate::navigation::start_run;
use crate::platform::browser;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, Panel};
use crate::widgets::Switch;
use draft::Draft;
use grid::{Cell, Grid, table};

/// The maximum number of validation errors to show. One invalid cell often causes several errors.
const PROBLEMS_SHOWN_MAX: usize = 4;

/// True if the protocol's durable state is editable. The initial state of an exercise or a
/// side-by-side comparison cannot be edited.
pub(super) fn is_editable(sim: &SimulatorContext) -> bool {
    sim.mode() != Mode::Exercise
        && sim.session.other_session().is_none()
        && disk_form(sim.session.read(Session::meta).id).is_some()
}

/// A handle to the state being edited. Until the first edit, the editor shows the current run's
/// initial state.
#[derive(Clone)]
struct Editor {
    sim: SimulatorContext,
    form: &'static DiskForm,
    handle: DraftHandle<Option<Draft>>,
}

impl Editor {
    fn draft(&self) -> Draft {
        self.handle.get().unwrap_or_else(|| self.sim.session.read(|it| Draft::read(self.form, it)))
    }

    fn edit<T: 'static>(&self, change: impl Fn(&mut Draft, T) + 'static) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |input: T| {
            let mut draft = editor.draft();
            change(&mut draft, input);
            editor.handle.set(Some(draft));
        })
    }

    /// Starts a run from the edited state, if it is valid.
    fn start(&self) {
        let draft = self.draft();
        let scenario = self.sim.session.read(|session| {
            let check = draft.check(self.form, session);
            Some(draft.scenario(check.actions?, session))
        });
        let Some(scenario) = scenario.filter(|it| it.validation_error().is_none()) else {
            return;
        };
        self.handle.set(None);
        start_run(&scenario, &self.sim.app.dispatcher());
        self.sim.app.dispatch(AppAction::ShowPanel(Panel::Diagram));
    }
}

#[component]
pub(super) fn InitialStateForm() -> Html {
    let sim = use_simulator();
    let handle = use_draft("initial state".to_owned());
    let form = disk_form(sim.session.read(Session::meta).id);
    let Some(form) = form else { return Html::default() };
    let editor = Editor { sim: sim.clone(), form, handle };
    let draft = editor.draft();
    let check = sim.session.read(|session| draft.check(form, session));
    let row_limits = sim.session.read(Draft::row_count_range);
    let onpaste = editor.edit(move |draft, (cell, text): (Cell, String)| {
        draft.paste(cell, &text, row_limits.1);
    });
    let onchange = editor.edit(|draft, (cell, text)| draft.set(cell, text));
    let grid = Grid { rows: &draft.state.rows, check: &check, onchange, onpaste };
    html! {
        <div class="initial-state stack">
            <p>
                { tr!(
                    sim,
                    "Each row is a node's durable state at time 0. A state that passes the checks \
                     may still be unreachable.",
                ) }
                { " " }
                { form.log.as_ref().map(|log| sim.tr(log.help)) }
            </p>
            { table(&sim, form, &grid) }
            { row_buttons(&editor, &draft, row_limits) }
            { problems(&editor, &draft, &check) }
            { footer(&editor, &draft, &check) }
            { column_help(&sim, form) }
        </div>
    }
}

fn row_buttons(editor: &Editor, draft: &Draft, (min, max): (usize, usize)) -> Html {
    let count = draft.state.rows.len();
    let resize = |label, step: isize| {
        let onclick = editor.edit(move |draft, _: MouseEvent| {
            let count = draft.state.rows.len().saturating_add_signed(step).clamp(min, max);
            draft.state.rows.resize(count, DiskRow::default());
        });
        let is_at_limit = !(min..=max).contains(&count.saturating_add_signed(step));
        html! {
            <button type="button" class="button" aria-disabled={is_at_limit.to_string()} {onclick}>
                { editor.sim.tr(label) }
            </button>
        }
    };
    let clear = editor.edit(|draft, _: MouseEvent| draft.state.rows.fill(DiskRow::default()));
    html! {
        <div class="buttons">
            { resize(phrase!("Add node"), 1) }
            { resize(phrase!("Remove last node"), -1) }
            <button type="button" class="button" onclick={clear}>
                { tr!(editor.sim, "Clear all" as scenario) }
            </button>
        </div>
    }
}

/// Lists the validation errors. If the state is well formed but unreachable, offers to use it
/// anyway.
fn problems(editor: &Editor, draft: &Draft, check: &StateCheckResult) -> Html {
    let sim = &editor.sim;
    let item = |problem: &DiskProblem| {
        let id = Cell::from_problem(problem, editor.form).id();
        html! {
            <li>
                <button type="button" onclick={move |_| browser::focus(&id)}>
                    { problem.text.render(sim.language()) }
                </button>
            </li>
        }
    };
    let heading = if check.is_malformed {
        phrase!("Some cells are invalid")
    } else {
        phrase!("The protocol cannot reach this state")
    };
    let is_blocking = check.actions.is_none();
    let hidden_count = check.problems.len().saturating_sub(PROBLEMS_SHOWN_MAX);
    let allow = editor.edit(|draft, on| draft.state.allow_unreachable = on);
    html! {
        <div aria-live="polite" class="state-status">
            if !check.problems.is_empty() {
                <div class={classes!(
                    "state-problems", "tinted", "stack", "is-compact",
                    is_blocking.then_some("is-blocking"),
                )}>
                    <h3>{ sim.tr(heading) }</h3>
                    <ul>{ for check.problems.iter().take(PROBLEMS_SHOWN_MAX).map(item) }</ul>
                    if hidden_count > 0 {
                        <p class="note">
                            { text!("and {count} more", count = hidden_count)
                                .render(sim.language()) }
                        </p>
                    }
                    if !check.is_malformed && (is_blocking || draft.state.allow_unreachable) {
                        <Switch label={tr!(sim, "Use this state anyway, for example in a question")}
                            on={draft.state.allow_unreachable} onchange={allow} />
                    }
                </div>
            }
        </div>
    }
}

fn column_help(sim: &SimulatorContext, form: &DiskForm) -> Html {
    let fields = form.fields.iter().map(|field| {
        html! {
            <li><b>{ sim.tr(field.label) }</b>{ " · " }{ sim.tr(field.help) }</li>
        }
    });
    html! {
        <ul class="note">
            { for fields }
            if form.log.is_some() {
                <li>
                    { tr!(
                        sim,
                        "Press Space for the next entry and Enter for the next node, or use the \
                         arrow keys. You can also paste one or more rows.",
                    ) }
                </li>
            }
        </ul>
    }
}

fn footer(editor: &Editor, draft: &Draft, check: &StateCheckResult) -> Html {
    let sim = &editor.sim;
    let (action_count, error) = sim.session.read(|session| {
        let scenario = check.actions.clone().map(|disks| draft.scenario(disks, session));
        (Draft::other_actions(session).len(), scenario.and_then(|it| it.validation_error()))
    });
    let start = {
        let editor = editor.clone();
        move |_| editor.start()
    };
    let is_invalid = check.actions.is_none() || error.is_some();
    let replay =
        text!("Replay existing actions ({count})", count = action_count).render(sim.language());
    html! {
        <>
            <div class="buttons">
                <Switch label={tr!(sim, "Start with manual delivery")} on={draft.is_manual}
                    onchange={editor.edit(|draft, on| draft.is_manual = on)} />
                if action_count > 0 {
                    <Switch label={replay} on={draft.replays_actions}
                        onchange={editor.edit(|draft, on| draft.replays_actions = on)} />
                }
            </div>
            if let Some(error) = error {
                <p class="note is-error" role="alert">
                    { tr!(sim, "Settings not applied. The run requires ") }
                    { error.render(sim.language()) }
                </p>
            }
            <div class="buttons">
                <button type="button" class="button is-primary" onclick={start}
                    aria-disabled={is_invalid.to_string()}>
                    { tr!(sim, "Start from this state") }
                </button>
                <button type="button" class="button"
                    aria-disabled={editor.handle.get().is_none().to_string()}
                    onclick={editor.handle.edit(|draft, _: MouseEvent| *draft = None)}>
                    { tr!(sim, "Discard changes") }
                </button>
            </div>
        </>
    }
}
