//! Parameters and bugs that apply to a single node.

use quorate_core::{NodeId, tr};
use quorate_lesson::ActionKind;
use quorate_player::Command;
use quorate_simulator::{Action, Group, World};
use yew::{Callback, Html, Properties, component, html};

use super::LiveParameters;
use crate::simulator::context::use_simulator;
use crate::widgets::{Switch, bug_text};

#[derive(Properties, PartialEq)]
pub(crate) struct NodeSettingsProps {
    pub(crate) node: NodeId,
}

/// Lets the user override the cluster's settings on one node.
#[component]
pub(crate) fn NodeSettings(&NodeSettingsProps { node }: &NodeSettingsProps) -> Html {
    let sim = use_simulator();
    let (meta, enabled, mut reset) = sim.session.read(|session| {
        (session.meta(), session.world().bugs_of(node), reset_actions(node, session.world()))
    });
    reset.retain(|action| sim.allows_action(action));
    let bugs = meta.bugs.iter().enumerate().map(|(index, bug)| {
        let session = sim.session.clone();
        let onchange = Callback::from(move |enabled| {
            session.act(Action::SetNodeBug { nodes: Group::one(node), index, enabled });
        });
        html! {
            <li key={bug.id}>
                <Switch label={bug_text(meta, bug, sim.language())} on={enabled.contains(index)}
                    {onchange} />
            </li>
        }
    });
    let (session, is_default) = (sim.session.clone(), reset.is_empty());
    html! {
        <div class="node-settings stack is-compact">
            <p class="note">
                { tr!(
                    sim,
                    "Changes apply immediately and only to this node, as in a rolling upgrade.",
                ) }
            </p>
            if sim.allows(ActionKind::Set) {
                <LiveParameters {node} />
            }
            if sim.allows(ActionKind::Bug) && !meta.bugs.is_empty() {
                <details class="fold">
                    <summary>{ tr!(sim, "Bugs on this node") }</summary>
                    <ul class="bugs">{ for bugs }</ul>
                </details>
            }
            <button type="button" class="button" aria-disabled={is_default.to_string()}
                onclick={move |_| session.send(Command::Act(reset.clone()))}>
                { tr!(sim, "Use the cluster's settings") }
            </button>
        </div>
    }
}

/// Returns the actions that reset a node to the cluster-wide settings. Parameters can depend on
/// each other, so they are reset in an order that keeps every intermediate configuration valid.
fn reset_actions(node: NodeId, world: &World) -> Vec<Action> {
    let (setup, mut node_parameters) = (world.setup(), *world.parameters_of(node));
    let (meta, mut actions) = (setup.protocol.meta(), Vec::new());
    let count = meta.parameters.len();
    for index in (0..count).cycle().take(count * count) {
        let (mut candidate, value) = (node_parameters, setup.parameters.get(index));
        candidate.set(meta, index, value);
        let is_valid =
            || setup.protocol.validate_settings(&candidate, setup.nodes.into()).is_none();
        if candidate != node_parameters && is_valid() {
            node_parameters = candidate;
            actions.push(Action::SetNodeParameter { nodes: Group::one(node), index, value });
        }
    }
    for index in 0..meta.bugs.len() {
        let enabled = setup.bugs.contains(index);
        if world.bugs_of(node).contains(index) != enabled {
            actions.push(Action::SetNodeBug { nodes: Group::one(node), index, enabled });
        }
    }
    actions
}

#[cfg(test)]
mod tests {
    use quorate_catalog::DEFAULT_PROTOCOL;

    use super::*;
    use quorate_player::Session;

    #[test]
    fn reset_handles_parameters_that_depend_on_each_other() {
        let (mut session, node) = (Session::new_run(DEFAULT_PROTOCOL, 7), NodeId::new(1));
        for (id, value) in [("electionmin", 60), ("electionmax", 70)] {
            let index = session.meta().parameters.iter().position(|it| it.id == id).unwrap();
            session.act(Action::SetNodeParameter { nodes: Group::one(node), index, value });
        }
        session.act(Action::SetNodeBug { nodes: Group::one(node), index: 0, enabled: true });
        let actions = reset_actions(node, session.world());
        assert_eq!(actions.len(), 3);
        actions.into_iter().for_each(|action| session.act(action));
        assert!(session.world().processes()[node.index()].settings.is_none());
    }
}
