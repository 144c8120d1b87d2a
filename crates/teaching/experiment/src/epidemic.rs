//! Helpers for the gossip experiments: injecting an update and reading protocol metrics.

use quorate_core::{Key, Meta, NodeId, Operation, Ratio};
use quorate_simulator::{Action, ScheduledAction, Timestamp, World};

/// Returns a client write to the first site, scheduled right after all sites have started.
pub(crate) fn initial_update() -> ScheduledAction {
    let action = Action::Request {
        client: NodeId::client(0),
        to: Some(NodeId::new(0)),
        operation: Operation::Set { key: Key::X, value: 1 },
    };
    ScheduledAction { at: Timestamp::at(1), action }
}

/// Returns the numeric value that represents the choice `id` of the parameter at `index`. Falls
/// back to the parameter's default if the choice does not exist.
pub(crate) fn choice(meta: &Meta, index: usize, id: &str) -> u32 {
    meta.parameters.get(index).map_or(0, |parameter| {
        let choices = parameter.choices.iter().zip(parameter.range.clone());
        let value = choices.into_iter().find(|(choice, _)| choice.id == id);
        value.map_or(parameter.default, |(_, value)| value)
    })
}

/// Returns the current value of a protocol metric.
pub(crate) fn metric(world: &World, id: &str) -> f64 {
    let metrics = world.setup().protocol.meta().metrics;
    let index = metrics.iter().position(|metric| metric.id == id);
    let value = index.and_then(|index| world.measure().get(index).copied());
    let Ratio { numerator, denominator } = value.unwrap_or(Ratio::ZERO);
    numerator as f64 / denominator.max(1) as f64
}
