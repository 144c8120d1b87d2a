//! A node's overrides of the cluster-wide settings.

use quorate_core::{NodeId, Text};
use quorate_scenario::parameter_value;
use quorate_simulator::World;
use yew::{Html, html};

use crate::simulator::context::SimulatorContext;
use crate::text::scenario as texts;

/// Renders a note that lists the node's overridden settings, if there are any.
pub(super) fn setting_overrides(sim: &SimulatorContext, node: NodeId) -> Option<Html> {
    let differences = sim.session.read(|session| differences(node, session.world()));
    let items = differences.iter().map(|it| html! { <li>{ it.render(sim.language()) }</li> });
    (!differences.is_empty()).then(|| {
        html! {
            <div class="own-settings">
                <p>{ sim.tr(&texts::NODE_DIFFERS) }</p>
                <ul class="plain">{ for items }</ul>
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
        (node_value != cluster_value)
            .then(|| texts::SETTING_DIFFERS.with([parameter.label.into(), values[0], values[1]]))
    });
    let bugs = meta.bugs.iter().enumerate().filter_map(|(index, bug)| {
        let is_enabled = world.bugs_of(node).contains(index);
        let phrase = if is_enabled { &texts::BUG_ONLY_HERE } else { &texts::BUG_NOT_HERE };
        (is_enabled != setup.bugs.contains(index)).then(|| phrase.with([bug.id.into()]))
    });
    parameters.chain(bugs).collect()
}
