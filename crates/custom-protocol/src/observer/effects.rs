//! The fields of an event that list what a handler did, so that a property can detect an omission.

use quorate_core::time::MILLISECOND;
use quorate_core::{AnyCluster, AnyObservation, Effect, NodeId, Outcome};
use rhai::{Array, Dynamic, Map};

use crate::message::RhaiMessage;
use crate::node::RhaiNode;
use crate::plan::{MESSAGES, RESPONSES, ReadSet, TIMERS};
use crate::value::Size;

/// Adds the fields that a property function mentions to the event of a handler call.
pub(super) fn add_to(
    (mut event, mut size): (Dynamic, Size),
    reads: &ReadSet,
    observation: AnyObservation<'_>,
    cluster: AnyCluster<'_>,
) -> (Dynamic, Size) {
    if let AnyObservation::Stepped(id) = observation
        && let Some(node) = RhaiNode::in_cluster(cluster, id)
        && let Ok(mut fields) = event.as_map_mut()
    {
        if reads.mentions(MESSAGES) {
            fields.insert(MESSAGES.into(), messages(id, node, &mut size).into());
        }
        if reads.mentions(TIMERS) {
            fields.insert(TIMERS.into(), timers(node).into());
        }
        if reads.mentions(RESPONSES) {
            fields.insert(RESPONSES.into(), responses(node).into());
        }
    }
    (event, size)
}

fn number(node: NodeId) -> Dynamic {
    Dynamic::from_int(node.index() as i64)
}

fn messages(id: NodeId, node: &RhaiNode, size: &mut Size) -> Array {
    let entries = node.last_effects.iter().filter_map(|effect| {
        let (to, message): (Array, _) = match effect {
            Effect::Send { to, message, .. } => (vec![number(*to)], message),
            Effect::Broadcast { message, .. } => {
                (id.peers(node.node_count).map(number).collect(), message)
            }
            _ => return None,
        };
        let message = &message.downcast_ref::<RhaiMessage>()?.value;
        *size = *size + message.measure();
        size.values += to.len();
        Some(Map::from([("to".into(), to.into()), ("msg".into(), message.to_dynamic())]).into())
    });
    entries.collect()
}

fn timers(node: &RhaiNode) -> Map {
    let entries = node.last_effects.iter().filter_map(|effect| {
        let (timer, duration) = match effect {
            Effect::SetTimer { timer, min, max } => {
                let range = [min, max].map(|it| Dynamic::from_int((it / MILLISECOND) as i64));
                (timer, Dynamic::from_array(range.into()))
            }
            Effect::CancelTimer { timer } => (timer, Dynamic::UNIT),
            _ => return None,
        };
        Some((node.definition.vocabulary.timers.get(usize::from(timer.kind))?.into(), duration))
    });
    entries.collect()
}

fn responses(node: &RhaiNode) -> Array {
    let entries = node.last_effects.iter().filter_map(|effect| {
        let Effect::Reply { outcome, .. } = effect else { return None };
        let (kind, target) = match outcome {
            Outcome::Done(_) => ("result", None),
            Outcome::Redirect(target) => ("redirect", *target),
            Outcome::Rejected => ("rejection", None),
        };
        let target = target.map_or(Dynamic::UNIT, number);
        Some(Map::from([("kind".into(), kind.into()), ("target".into(), target)]).into())
    });
    entries.collect()
}
