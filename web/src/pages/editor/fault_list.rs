//! The numbered list of faults in the current run. The Run button injects the same faults again.

use quorate_core::{Argument, tr};
use quorate_player::{Command, Session, Target};
use quorate_scenario::describe_action;
use quorate_simulator::ScheduledAction;
use yew::{Html, classes, component, html};

use super::workspace::{Workspace, use_workspace};
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::widgets::Switch;

/// The maximum number of faults listed. A minimized run has only a few.
const FAULTS_MAX: usize = 60;

#[component]
pub(super) fn FaultList() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    let faults: Vec<ScheduledAction> = sim.session.read(|session| {
        let actions = session.timeline().branch().actions().iter();
        actions.filter(|it| it.action.is_fault()).take(FAULTS_MAX).cloned().collect()
    });
    if faults.is_empty() {
        return Html::default();
    }
    html! {
        <div class="fault-list flex-row">
            <ol aria-label={tr!(sim, "Faults in this run")}>
                { for faults.iter().map(|fault| item(&sim, fault)) }
            </ol>
            <button
                type="button"
                class="button is-quiet is-small"
                title={tr!(sim, "Restart without these faults")}
                onclick={workspace.command(run_without_faults)}>
                { tr!(sim, "Clear faults") }
            </button>
        </div>
    }
}

/// A switch for each bug that the code declares. Toggling one restarts the run.
#[component]
pub(super) fn BugSwitches() -> Html {
    let (sim, workspace) = (use_simulator(), use_workspace());
    let (meta, enabled) = sim.session.read(|it| (it.meta(), it.world().setup().bugs));
    let switches = meta.bugs.iter().enumerate().map(|(index, bug)| {
        let workspace = workspace.clone();
        let onchange = move |on: bool| {
            workspace.run_with(|scenario| {
                // An edit may have moved or removed the bug.
                let setup = &mut scenario.setup;
                let index = setup.protocol.meta().bugs.iter().position(|it| it.id == bug.id);
                setup.bugs = index.map_or(setup.bugs, |index| setup.bugs.with(index, on));
            });
        };
        html! { <Switch label={sim.tr(bug.description)} on={enabled.contains(index)} {onchange} /> }
    });
    html! {
        if !meta.bugs.is_empty() {
            <details class="fold"><summary>{ tr!(sim, "Bugs") }</summary>{ for switches }</details>
        }
    }
}

fn run_without_faults(workspace: &Workspace) {
    let document = workspace.document();
    // A lab step returns to its original run, because a failed test's replay has its own network
    // settings and number of nodes.
    let default_scenario = document.step().and_then(|_| document.scenario(&workspace.code()).ok());
    workspace.run_with(|scenario| match default_scenario {
        Some(default_scenario) => *scenario = default_scenario,
        None => scenario.actions.retain(|it| !it.action.is_fault()),
    });
}

fn item(sim: &SimulatorContext, fault: &ScheduledAction) -> Html {
    let text = describe_action(&fault.action, sim.session.read(Session::meta));
    let tick = fault.at.tick;
    let onclick = sim.send_on(Command::PauseAt(Target::Time(tick)));
    html! {
        <li class={classes!((tick > sim.now.clock).then_some("is-future"))}>
            <button type="button" {onclick} title={tr!(sim, "Go to this event")}>
                { text.render(sim.language()) }
                <small>{ Argument::Duration(tick).render(sim.language()) }</small>
            </button>
        </li>
    }
}
