//! The script panel, where the user can view the current run as a script, edit it and apply it.

use quorate_core::{Language, phrase, tr};
use quorate_lesson::condition_warnings;
use quorate_player::{Command, Mode, Player};
use quorate_scenario::{Decoded, ParseWarning, Scenario, ScenarioError, decode, readable_script};
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::{Callback, Html, MouseEvent, NodeRef, component, html, use_node_ref, use_state_eq};

use super::draft::{DraftHandle, use_draft};
use crate::navigation::start_run;
use crate::platform::needs::Needs;
use crate::shortcuts::{ScriptKey, Shortcut};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{AppAction, HelpPage, SetupTab};
use crate::widgets::{ScriptBox, show_position};

const DRAFT_NAME: &str = "script";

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
    scenario.further_runs.iter_mut().for_each(|run| run.digest = None);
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
                <ScriptBox text={script} />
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
    let applied = editor.clone();
    let onapply = move |()| applied.apply();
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
            <ScriptBox {text} error={draft.error.clone()} warnings={draft.warnings.clone()}
                text_area={editor.text_area.clone()} oninput={editor.oninput()} {onapply}
                {onfocus} />
            { editor.footer(&draft, &run) }
        </>
    }
}

/// The event handlers of the editor.
#[derive(Clone)]
struct Editor {
    sim: SimulatorContext,
    handle: DraftHandle<Draft>,
    text_area: NodeRef,
}

impl Editor {
    fn oninput(&self) -> Callback<String> {
        let session = self.sim.session.clone();
        self.handle.edit(move |draft, text: String| {
            let run_fingerprint = if draft.is_edited() {
                draft.run_fingerprint.clone()
            } else {
                fingerprint(&session.player(Player::scenario))
            };
            *draft = Draft { text: Some(text), run_fingerprint, ..Draft::default() };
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
                show_position(&text_area, error.position);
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
