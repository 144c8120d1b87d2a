//! Arranges the code, the cluster view, the inspector and the timeline.

use quorate_core::{PropertyKind, text, tr};
use quorate_player::{Player, Session};
use yew::{Html, KeyboardEvent, classes, component, html, use_node_ref};

use super::code_pane::CodePane;
use super::console::OutputPanel;
use super::diagrams::ScriptDiagrams;
use super::failure::FailureView;
use super::fault_list::{BugSwitches, FaultList};
use super::guide::Guide;
use super::header::HeaderItems;
use super::inspector::{Inspector, StepInspector};
use super::state_table::StateTable;
use super::workspace::{RunKind, Workspace, use_workspace};
use crate::shortcuts::{EditorKey, Shortcut};
use crate::simulator::cluster_view::{ClusterView, Narration, NoticeBar};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::simulator::idle_pause::use_quiet_run_pause;
use crate::simulator::playback::{Announcer, PlaybackBar};
use crate::simulator::use_simulation::use_simulation;
use crate::widgets::{Icon, code_spans, icon};

#[component]
pub(super) fn Layout() -> Html {
    let (sim, workspace, main) = (use_simulator(), use_workspace(), use_node_ref());
    use_simulation(&sim, &main);
    use_quiet_run_pause(&sim);
    let step = workspace.document().step();
    // After an action, the steps of a failure no longer describe the run.
    let failure = workspace.failure().cloned().filter(|_| !sim.session.read(Session::is_changed));
    let close_failure = workspace.command(|workspace| workspace.switch_to(RunKind::Own));
    let switch = run_switch(&sim, &workspace);
    let class = classes!(
        "lab",
        "workspace",
        step.map(|_| "has-guide"),
        failure.is_some().then_some("has-failure")
    );
    let onkeydown = move |event: KeyboardEvent| {
        let Some(key) = EditorKey::of(&event) else { return };
        event.prevent_default();
        match key {
            EditorKey::Run => _ = workspace.run(),
            EditorKey::Test => workspace.test(),
        }
    };
    html! {
        <main {class} ref={main} {onkeydown}>
            <HeaderItems />
            if let Some(step) = step {
                <Guide {step} />
            }
            <section class="workspace-code flex-column" aria-label={tr!(sim, "Code")}>
                if failure.is_some() {
                    <button type="button" class="button failure-return" onclick={close_failure}>
                        { icon(Icon::ChevronLeft) }{ tr!(sim, "Instructions and tests") }
                    </button>
                }
                <CodePane />
                <OutputPanel />
            </section>
            <section class="workspace-view flex-column" aria-label={tr!(sim, "Simulation")}>
                if let Some(failure) = failure.clone() {
                    <FailureView ..failure />
                } else {
                    if let Some(switch) = switch {
                        { switch }
                    }
                    { run_view(&sim, step.is_some()) }
                }
            </section>
            <div class="workspace-time">
                // The numbers of the faults would compete with those of the steps.
                if failure.is_none() {
                    <BugSwitches />
                    <FaultList />
                }
                <PlaybackBar />
            </div>
            if step.is_none() {
                <aside class="workspace-side side-body" aria-label={tr!(sim, "Details" as shell)}>
                    <Inspector />
                </aside>
            }
            <Announcer />
        </main>
    }
}

/// Switches between the user's own run and the replay of a failed test, once there is one.
fn run_switch(sim: &SimulatorContext, workspace: &Workspace) -> Option<Html> {
    let shown = workspace.shown_run()?;
    let button = |kind: RunKind, label: &'static str| {
        html! {
            <button type="button" aria-pressed={(kind == shown).to_string()}
                onclick={workspace.command(move |workspace| workspace.switch_to(kind))}>
                { label }
            </button>
        }
    };
    Some(html! {
        <div class="segmented workspace-runs" role="group" aria-label={tr!(sim, "Run to show")}>
            { button(RunKind::Own, tr!(sim, "Your run")) }
            { button(RunKind::Replay, tr!(sim, "Failed test")) }
        </div>
    })
}

fn run_view(sim: &SimulatorContext, is_lab: bool) -> Html {
    let banner = violation_banner(sim);
    let has_violation = banner.is_some();
    html! {
        <>
            <div role="status">{ banner }</div>
            <div class="lab-stage">
                <ClusterView />
                <NoticeBar />
                if !has_violation {
                    <Narration />
                }
            </div>
            <ScriptDiagrams />
            if is_lab {
                <StepInspector />
            } else if has_violation {
                <div class="workspace-details flex-column"><StateTable /></div>
            }
        </>
    }
}

/// Describes the first violation, once playback has reached it.
fn violation_banner(sim: &SimulatorContext) -> Option<Html> {
    let verdict = sim.player(Player::first_violation)?;
    let title =
        text!("{property} is violated: ", property = verdict.property.id).render(sim.language());
    let details = verdict.site.and_then(|site| site.text).map(|text| text.render(sim.language()));
    // The message for a liveness violation does not say what failed to happen, so also show the
    // property's statement.
    let is_safety = matches!(verdict.property.expectation, PropertyKind::Always);
    let statement = (details.is_none() || !is_safety).then(|| sim.tr(verdict.property.statement));
    Some(html! {
        <p class="violation-banner">
            { icon(Icon::Warning) }
            <span>
                <b>{ title }</b>{ details.as_deref().map(code_spans) }
                if let Some(statement) = statement {
                    <small>{ code_spans(statement) }</small>
                }
                if let Some(assumption) = verdict.site.and_then(|site| site.assumption) {
                    <small>{ assumption.text().render(sim.language()) }</small>
                }
            </span>
        </p>
    })
}
