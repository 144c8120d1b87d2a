//! Shows in free play which nodes have the latest gossip update, and who told whom.

use quorate_core::{Compartment, NodeId, Propagation, Role, Shape as Outline, Tone, phrase};
use quorate_simulator::World;

use crate::cluster::node::NodeVisual;
use crate::cluster::{ClusterDiagram, ClusterOptions};
use crate::graphics::number::{push_line, push_point};
use crate::graphics::shape::Shape;

/// The length and half-width of an arrowhead.
const HEAD: (f64, f64) = (8.0, 3.5);

/// The role of each [`Compartment`]. A protocol's own roles combine all of its updates.
static ROLES: [Role; Compartment::ALL.len()] = [
    Role::new("susceptible", phrase!("has not heard"), Outline::Ring, Tone::Neutral),
    Role::new("infective", phrase!("spreading"), Outline::Ring, Tone::Leader),
    Role::new("removed", phrase!("has it, stopped"), Outline::Ring, Tone::Leader),
];

/// A lesson names the protocol's own roles, so it keeps them.
fn propagation<'a>(world: &'a World, options: &ClusterOptions) -> Option<&'a dyn Propagation> {
    world.monitor()?.propagation().filter(|it| options.shows_facts && !it.arrivals().is_empty())
}

pub(super) fn compartment(
    node: NodeId,
    world: &World,
    options: &ClusterOptions,
) -> Option<Compartment> {
    Some(propagation(world, options)?.compartment(node))
}

pub(super) fn role(compartment: Compartment) -> &'static Role {
    &ROLES[compartment as usize]
}

/// The classes that fill a node, each after a space.
pub(super) const fn fill(node: &NodeVisual) -> &'static str {
    match node.compartment {
        _ if node.is_down() => "",
        None | Some(Compartment::Susceptible) => "",
        Some(Compartment::Infective) => " is-own has-update is-spreading",
        Some(Compartment::Removed) => " is-own has-update",
    }
}

/// Draws an arrow for each delivery that brought the update to a node.
pub(super) fn trace(world: &World, diagram: &ClusterDiagram) -> Option<Shape> {
    let (mut path, (length, half_width)) = (String::new(), HEAD);
    for arrival in propagation(world, &diagram.options)?.arrivals().iter() {
        let Some(sender) = arrival.from else { continue };
        let (from, to) = (diagram.position(sender)?, diagram.position(arrival.node)?);
        let forward = from.direction(to);
        let tip = to.translated(forward, -diagram.edge_distance(arrival.node));
        let base = tip.translated(forward, -length);
        push_line(&mut path, from.translated(forward, diagram.edge_distance(sender)), base);
        push_point(&mut path, 'M', tip);
        for side in [-half_width, half_width] {
            push_point(&mut path, 'L', base.translated(forward.right(), side));
        }
        path.push('Z');
    }
    Some(Shape::path("spread-trace", &path))
}
