//! The code pane: the Run and Test buttons, the source code and a status line.

use quorate_core::{phrase, text, tr};
use quorate_custom_protocol::Diagnostic;
use yew::{Html, component, html, use_effect_with};

use super::code_area::CodeArea;
use super::document::Document;
use super::highlight::LineMark;
use super::menus::Menus;
use super::trace::CallTrace;
use super::workspace::{Workspace, use_workspace};
use crate::drafts;
use crate::navigation::assignment_item;
use crate::platform::browser;
use crate::shortcuts::{EditorKey, Shortcut};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::state::{EditorPage, Page};
use crate::students::has_unclaimed_work;
use crate::widgets::{Icon, code_spans, embedded_storage_warning, icon};

#[component]
pub(super) fn CodePane() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    let trace =
        CallTrace::current(&sim).filter(|it| it.last_line > 0 && workspace.is_run_current());
    let marks = match (workspace.error(), &trace) {
        (Some(error), _) if error.in_checker => Vec::new(),
        (Some(error), _) => {
            vec![LineMark { line: error.line, class: "is-last is-failed", label: String::new() }]
        }
        (None, Some(trace)) => trace.marks(&sim),
        (None, None) => Vec::new(),
    };
    // Scroll to the last executed line while the user steps through the run, but not during typing.
    let followed_trace = trace.as_ref().filter(|_| !sim.is_playing() && sim.now.clock > 0);
    let editor = workspace.editor.clone();
    use_effect_with(
        followed_trace.map(|it| (it.last_line, it.time, it.error.is_some())),
        move |call| {
            if let (Some((line, _, has_error)), Some(editor)) = (*call, editor.get())
                && (has_error || !browser::has_element(".code-area:focus-within"))
            {
                editor.scroll_to_line(line);
            }
        },
    );
    let onedit = {
        let workspace = workspace.clone();
        move |code: String| workspace.edit(&code)
    };
    let tab_route = match workspace.document() {
        // Code written in a new tab would never reach the assignment in this iframe.
        _ if assignment_item().is_some() => None,
        // A draft's number means nothing in the new tab's storage.
        Document::Draft(_) => Some(EditorPage::Latest.route()),
        document => Some(document.route()),
    };
    html! {
        <>
            { toolbar(&sim, &workspace) }
            { embedded_storage_warning(tab_route.as_ref(), sim.language()) }
            if drafts::has_unsaved_changes() {
                <p class="note is-warning" role="alert">
                    { tr!(
                        sim,
                        "Browser storage is unavailable or full. Save your code as a file.",
                    ) }
                </p>
            }
            if workspace.document().saved_code().is_none() && has_unclaimed_work() {
                <p class="note">
                    <a href={Page::Assignments.href()}>
                        { tr!(sim, "Missing your earlier code? Open an assignment to claim it.") }
                    </a>
                </p>
            }
            <CodeArea editor={workspace.editor.clone()} code={workspace.code()} {marks}
                is_invalid={workspace.error().is_some()} {onedit} />
            <div class="code-status meta">
                <div role="status">
                    { workspace.error().map(|error| error_message(&sim, &workspace, error, "")) }
                </div>
                if workspace.error().is_none() {
                    { run_status(&sim, &workspace, trace.as_ref()) }
                }
                <p class="code-keys">{ tr!(sim, "To leave the editor, press Esc, then Tab") }</p>
            </div>
        </>
    }
}

fn toolbar(sim: &SimulatorContext, workspace: &Workspace) -> Html {
    let is_testing = workspace.tests.state().is_busy();
    let ontest = workspace.command(|workspace| {
        if workspace.tests.state().is_busy() { workspace.tests.stop() } else { workspace.test() }
    });
    let (symbol, label) =
        if is_testing { (Icon::Close, phrase!("Stop")) } else { (Icon::Check, phrase!("Test")) };
    let (run_class, test_class) = if workspace.document().step().is_some() {
        ("button", "button is-primary")
    } else {
        ("button is-primary", "button")
    };
    let onfind = workspace.command(|workspace| {
        if let Some(editor) = workspace.editor.get() {
            editor.open_find_and_replace();
        }
    });
    html! {
        <div class="code-toolbar wrap-row">
            <button type="button" class={run_class}
                title={EditorKey::Run.tooltip(
                    phrase!("Restart with the same seed and faults"),
                    sim.language(),
                )}
                aria-keyshortcuts="Control+Enter Meta+Enter"
                onclick={workspace.command(|workspace| _ = workspace.run())}>
                { icon(Icon::Play) }{ tr!(sim, "Run") }
                <kbd aria-hidden="true">{ "Ctrl ↵" }</kbd>
            </button>
            <button type="button" class={test_class} onclick={ontest}
                title={EditorKey::Test.tooltip(
                    phrase!("Try many seeds with random faults"),
                    sim.language(),
                )}
                aria-keyshortcuts="Control+Shift+Enter Meta+Shift+Enter">
                { icon(symbol) }{ sim.tr(label) }
            </button>
            <button type="button" class="button is-icon is-quiet" onclick={onfind}
                aria-label={tr!(sim, "Find and replace")} title={tr!(sim, "Find and replace")}>
                { icon(Icon::Search) }
            </button>
            <Menus />
        </div>
    }
}

/// Renders a button that moves the cursor to a line.
pub(super) fn line_link(
    sim: &SimulatorContext,
    workspace: &Workspace,
    line: u32,
    column: u32,
) -> Html {
    html! {
        <button type="button" class="line-button"
            onclick={workspace.command(move |workspace| workspace.go_to(line, column))}>
            { text!("Line {number}", number = line).render(sim.language()) }
        </button>
    }
}

fn error_message(
    sim: &SimulatorContext,
    workspace: &Workspace,
    error: &Diagnostic,
    context: &str,
) -> Html {
    html! {
        <p class="code-problem">
            { icon(Icon::Warning) }
            if error.line > 0 && !error.in_checker {
                { line_link(sim, workspace, error.line, error.column) }
            }
            <span>{ code_spans(error.message(sim.language())) }{ " " }{ context }</span>
        </p>
    }
}

fn run_status(sim: &SimulatorContext, workspace: &Workspace, trace: Option<&CallTrace>) -> Html {
    match trace {
        Some(trace @ CallTrace { error: Some(error), .. }) => {
            error_message(sim, workspace, error, &trace.summary(sim))
        }
        Some(trace) => html! {
            <p>
                { line_link(sim, workspace, trace.last_line, 0) }<span>{ trace.summary(sim) }</span>
            </p>
        },
        None if workspace.is_run_current() => {
            html! { <p>{ tr!(sim, "The run is using the current code.") }</p> }
        }
        None => {
            html! {
                <p>{ tr!(sim, "The run is using older code. Click Run to apply your changes.") }</p>
            }
        }
    }
}
