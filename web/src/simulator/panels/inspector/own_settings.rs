//! A node's overrides of the cluster-wide settings.

use quorate_core::{NodeId, Text, phrase, text, tr};
use quorate_scenario::parameter_value;
use quorate_simulator::World;
use yew::{Html, html};

use crate::simulator::context::SimulatorContext;

/// Renders a note that lists the node's overridden settings, if there are any.
pub(super) fn setting_overrides(sim: &SimulatorContext, node: NodeId) -> Option<Html> {
    let differences = sim.session.read(|session| differences(node, session.world()));
    let items = differences.iter().map(|it| html! { <li>{ it.render(sim.language()) }</li> });
    (!differences.is_empty()).then(|| {
        html! {
            <div class="own-settings tinted">
                <p>{ tr!(sim, "This node's settings differ from the cluster's:") }</p>
                <ul>{ for items }</ul>
            </div>
        }
    })
}

fn differences(node: NodeId, world: &World) -> Vec<Text> {
    let (setup, meta) = (world.setup(), world.setup().protocol.meta());
    let parameters = meta.parameters.iter().enumerate().filter_map(|(index, parameter)| {
        let (node_value, cluster_value) =
            (world.parameters_of(node).get(index), setup.parameters.get(index));
        let values = [node_value, cluster_value].map(|value| parameter_value(parameter, value));
        (node_value != cluster_value).then(|| {
            text!(
                "{setting}: {own} (cluster: {shared})",
                setting = parameter.label,
                own = values[0],
                shared = values[1]
            )
        })
    });
    let bugs = meta.bugs.iter().enumerate().filter_map(|(index, bug)| {
        let is_enabled = world.bugs_of(node).contains(index);
        let phrase = if is_enabled {
            phrase!("Bug {bug} is enabled", bug)
        } else {
            phrase!("Bug {bug} is disabled", bug)
        };
        (is_enabled != setup.bugs.contains(index)).then(|| phrase.with([bug.id.into()]))
    });
    parameters.chain(bugs).collect()
}
