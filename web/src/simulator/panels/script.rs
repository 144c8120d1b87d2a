//! The script panel, where the user can view the current run as a script, edit it and apply it.

use quorate_core::{Language, phrase, tr};
use quorate_lesson::condition_warnings;
use quorate_player::{Command, Mode, Player};
use quorate_scenario::{
    Decoded, ParseWarning, Position, Scenario, ScenarioError, decode, readable_script,
};
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::{
    Callback, Html, InputEvent, KeyboardEvent, MouseEvent, NodeRef, TargetCast, classes, component,
    html, use_node_ref, use_state_eq,
};

use super::draft::{DraftHandle, use_draft};
use crate::navigation::start_run;
use crate::platform::needs::Needs;
use crate::shortcuts::{ScriptKey, Shortcut};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, HelpPage, SetupTab};

const DRAFT_NAME: &str = "script";
/// The maximum number of numbered lines. Valid scripts are much shorter.
const NUMBERED_LINES_MAX: usize = 5_000;

/// The user's edits. If `text` is `None`, the editor shows the script of the current run.
#[derive(Clone, Default)]
struct Draft {
    text: Option<String>,
    /// The [`fingerprint`] of the run that was open when editing began. After the text is applied,
    /// this is the fingerprint of the new run.
    run_fingerprint: String,
    /// True if the text has been applied. Applied text stays in the editor, with its comments,
    /// until the run changes.
    is_applied: bool,
    error: Option<ScenarioError>,
    warnings: Vec<ParseWarning>,
}

impl Draft {
    /// Discards an applied draft if the run has since changed.
    fn for_run(self, run_fingerprint: &str) -> Self {
        if self.is_applied && self.run_fingerprint != run_fingerprint {
            Self::default()
        } else {
            self
        }
    }

    const fn is_edited(&self) -> bool {
        self.text.is_some() && !self.is_applied
    }
}

/// Returns a string that identifies a run's settings and actions, independent of the playback
/// position.
fn fingerprint(scenario: &Scenario) -> String {
    let mut scenario = Scenario { end: None, digest: None, ..scenario.clone() };
    scenario.second_run.iter_mut().for_each(|run| run.digest = None);
    readable_script(&scenario)
}

/// Shows the script. The script is read-only during an exercise. In a lesson that contains
/// questions, it is initially hidden.
#[component]
pub(crate) fn ScriptPanel() -> Html {
    let sim = use_simulator();
    let revealed_session = use_state_eq(|| None);
    let scenario = sim.player(Player::scenario);
    let has_answers = sim.mode() == Mode::Lesson && scenario.has_lesson();
    // Do not hide the answers from the user who wrote the script.
    let draft = use_draft::<Draft>(DRAFT_NAME.to_owned()).get();
    let has_answers = has_answers && draft.run_fingerprint != fingerprint(&scenario);
    let content = if sim.mode() == Mode::Exercise {
        // Omit the annotations, because they contain the hint and the answers.
        let script = readable_script(&Scenario { annotations: Vec::new(), ..scenario });
        html! {
            <>
                <p class="faint">{ tr!(sim, "The script is read-only during an exercise.") }</p>
                <div class="script-editor">
                    { lines(&script, &Draft::default()) }
                    <textarea readonly={true} aria-label={tr!(sim, "Script")}
                        value={script} />
                </div>
            </>
        }
    } else if has_answers && revealed_session.as_ref() != Some(&sim.session) {
        let session = sim.session.clone();
        html! {
            <div class="buttons">
                <p class="faint">
                    { tr!(sim, "The script may contain the answers to this lesson's questions.") }
                </p>
                <button type="button" class="button"
                    onclick={move |_| revealed_session.set(Some(session.clone()))}>
                    { tr!(sim, "Show script") }
                </button>
            </div>
        }
    } else {
        html! { <ScriptEditor /> }
    };
    html! {
        <div class="panel-body script flex-column">
            <h2 class="visually-hidden">{ tr!(sim, "Script") }</h2>
            { content }
        </div>
    }
}

#[component]
fn ScriptEditor() -> Html {
    let sim = use_simulator();
    let handle = use_draft::<Draft>(DRAFT_NAME.to_owned());
    let editor = Editor { sim: sim.clone(), handle, text_area: use_node_ref() };
    let scenario = sim.player(Player::scenario);
    let run = fingerprint(&scenario);
    let draft = editor.handle.get().for_run(&run);
    let text = draft.text.clone().unwrap_or_else(|| readable_script(&scenario));
    // Pause playback when the editor gains focus. Otherwise, the script's `end` line would keep
    // changing, and each change would reset the caret.
    let onfocus = sim.send_on(Command::Pause);
    let manual = AppAction::SetHelp(Some(HelpPage::Manual("links-and-scripts")));
    html! {
        <>
            <p class="faint">
                { tr!(
                    sim,
                    "This script reproduces the current run. Edit and apply it to start a new run.",
                ) }
                { " " }
                <button type="button" class="quiet" onclick={sim.dispatch_on_click(manual)}>
                    { tr!(sim, "Script syntax") }
                </button>
            </p>
            <div class="script-editor">
                { lines(&text, &draft) }
                <textarea ref={editor.text_area.clone()} value={text} {onfocus}
                    oninput={editor.oninput()} onkeydown={editor.onkeydown()}
                    aria-label={tr!(sim, "Script")} aria-describedby="script-status"
                    aria-invalid={draft.error.is_some().to_string()} spellcheck="false"
                    autocomplete="off" autocapitalize="off" />
            </div>
            { editor.footer(&draft, &run) }
        </>
    }
}

/// Renders the line numbers and line highlights behind the text area. Each row contains an
/// invisible copy of its line, so the rows stay aligned with the text when lines wrap.
fn lines(text: &str, draft: &Draft) -> Html {
    let lines = (1..).zip(text.split('\n').take(NUMBERED_LINES_MAX)).map(|(number, line)| {
        let is_at = |position| line_and_column(position).is_some_and(|(line, _)| line == number);
        let class = classes!(
            draft.error.iter().any(|error| is_at(error.position)).then_some("has-error"),
            draft.warnings.iter().any(|warning| is_at(warning.position)).then_some("has-warning"),
        );
        html! { <li {class}><span>{ line }</span></li> }
    });
    html! { <ol aria-hidden="true">{ for lines }</ol> }
}

const fn line_and_column(position: Position) -> Option<(usize, usize)> {
    match position {
        Position::Line { line, column } => Some((line as usize, column as usize)),
        Position::Character(column) => Some((1, column as usize)),
        Position::EntireInput => None,
    }
}

/// Converts a position to an offset in UTF-16 code units, which the DOM uses for the caret.
fn caret_offset(text: &str, position: Position) -> Option<u32> {
    let (line, column) = line_and_column(position)?;
    let mut lines = text.split_inclusive('\n');
    let before: String = lines.by_ref().take(line.checked_sub(1)?).collect();
    let in_line = lines.next().unwrap_or_default().chars().take(column.saturating_sub(1));
    u32::try_from(before.chars().chain(in_line).map(char::len_utf16).sum::<usize>()).ok()
}

/// The event handlers of the editor.
#[derive(Clone)]
struct Editor {
    sim: SimulatorContext,
    handle: DraftHandle<Draft>,
    text_area: NodeRef,
}

impl Editor {
    fn oninput(&self) -> Callback<InputEvent> {
        let session = self.sim.session.clone();
        self.handle.edit(move |draft, event: InputEvent| {
            let run_fingerprint = if draft.is_edited() {
                draft.run_fingerprint.clone()
            } else {
                fingerprint(&session.player(Player::scenario))
            };
            let text =
                event.target_dyn_into::<HtmlTextAreaElement>().map(|text_area| text_area.value());
            *draft = Draft { text, run_fingerprint, ..Draft::default() };
        })
    }

    fn onkeydown(&self) -> Callback<KeyboardEvent> {
        let editor = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            if ScriptKey::of(&event) == Some(ScriptKey::Apply) {
                event.prevent_default();
                editor.apply();
            }
        })
    }

    /// Starts a run from the edited script. If parsing fails, moves the caret to the first error.
    fn apply(&self) {
        let Some(text_area) = self.text_area.cast::<HtmlTextAreaElement>() else { return };
        let text = text_area.value();
        let needs = Needs::scenario(&text);
        if !needs.are_met() {
            let editor = self.clone();
            return spawn_local(async move {
                needs.load().await;
                editor.apply();
            });
        }
        match decode(&text, &[]) {
            Ok(Decoded { scenario, mut warnings }) => {
                warnings.extend(scenario.warning_for_actions_after_end());
                warnings.extend(scenario.warning_for_cluster_size());
                warnings.extend(scenario.input_warnings());
                warnings.extend(condition_warnings(&scenario));
                let has_warnings = !warnings.is_empty();
                let (text, run_fingerprint) = (Some(text), fingerprint(&scenario));
                let applied_draft =
                    Draft { text, run_fingerprint, is_applied: true, error: None, warnings };
                self.handle.set(applied_draft.clone());
                // Drafts are stored per protocol. If the script selects another protocol, copy the
                // text to that protocol's draft, unless that draft has unapplied edits.
                let next = self.handle.for_protocol(scenario.setup.protocol.meta().id, DRAFT_NAME);
                if !next.get().is_edited() {
                    next.set(applied_draft);
                }
                start_run(&scenario, &self.sim.app.dispatcher());
                // Keep the dialog open if there are warnings to read.
                self.sim
                    .app
                    .dispatch(AppAction::SetSetup(has_warnings.then_some(SetupTab::Script)));
            }
            Err(error) => {
                if let Some(offset) = caret_offset(&text, error.position) {
                    // Ignore errors, because the line is highlighted even if the caret cannot be
                    // moved.
                    let _ = text_area.set_selection_range(offset, offset);
                    let _ = text_area.focus();
                }
                self.handle.set(Draft { error: Some(error), ..self.handle.get() });
            }
        }
    }

    fn footer(&self, draft: &Draft, run: &str) -> Html {
        let (sim, editor) = (&self.sim, self.clone());
        let text_area = self.text_area.clone();
        let discard = self.handle.edit(move |draft, _: MouseEvent| {
            *draft = Draft::default();
            // Move the focus to the text area, because the button is about to disappear.
            let _ = text_area.cast::<HtmlTextAreaElement>().map(|text_area| text_area.focus());
        });
        // A run in the page can always continue, so an unused choice is no mistake yet.
        let choices = sim.session.read(|session| session.world().choice_warnings(false));
        html! {
            <div class="script-footer stack is-compact">
                <div id="script-status">
                    { status(draft, run, sim.language()) }
                    for warning in choices {
                        <p class="note is-warning">{ warning.render(sim.language()) }</p>
                    }
                </div>
                <div class="buttons">
                    <button type="button" class="button is-primary"
                        onclick={move |_| editor.apply()}
                        title={ScriptKey::Apply.tooltip(phrase!("Apply"), sim.language())}>
                        { tr!(sim, "Apply") }
                    </button>
                    if draft.is_edited() {
                        <button type="button" class="button" onclick={discard}>
                            { tr!(sim, "Discard changes") }
                        </button>
                        <span class="note">{ tr!(sim, "Changes not applied") }</span>
                    }
                </div>
            </div>
        }
    }
}

fn status(draft: &Draft, run: &str, language: Language) -> Html {
    let warnings = draft.warnings.iter().map(|warning| {
        html! { <p class="note is-warning" role="status">{ warning.render(language) }</p> }
    });
    html! {
        <>
            if let Some(error) = &draft.error {
                <p class="note is-error" role="alert">{ error.render(language) }</p>
            }
            { for warnings }
            if draft.is_edited() && draft.run_fingerprint != run {
                <p class="note is-warning">
                    { tr!(
                        language,
                        "The run has changed since you started editing. Applying the script will \
                         replace the run.",
                    ) }
                </p>
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn caret_offset_counts_utf16_code_units() {
        let text = "# \u{1d11e}中\nab cd";
        assert_eq!(caret_offset(text, Position::Line { line: 2, column: 4 }), Some(9));
        assert_eq!(caret_offset(text, Position::Line { line: 9, column: 9 }), Some(11));
        assert_eq!(caret_offset(text, Position::EntireInput), None);
    }
}
