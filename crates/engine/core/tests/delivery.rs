//! Tests for the agreement and total order checks.

use quorate_core::delivery::{Cycle, agreement, total_order};
use quorate_core::{Command, DeliveredContent, Delivery, Key, NodeId, Operation, RequestId};

fn command(sequence: u32) -> Command {
    let id = RequestId { client: NodeId::client(0), sequence };
    Command { id, operation: Operation::Get { key: Key::X } }
}

fn node(index: u16) -> NodeId {
    NodeId::new(index)
}

/// Builds deliveries from (node, slot, sequence number) triples. Sequence number 0 denotes a no-op.
fn deliveries(list: &[(u16, u64, u32)]) -> Vec<(NodeId, Delivery)> {
    let delivery = |(index, slot, sequence): &(u16, u64, u32)| {
        let command = (*sequence > 0).then(|| command(*sequence));
        (node(*index), Delivery::new(*slot, 1, command))
    };
    list.iter().map(delivery).collect()
}

#[test]
fn agreement_detects_conflicting_slot() {
    let valid = deliveries(&[(0, 1, 7), (1, 1, 7), (1, 2, 0), (2, 2, 0), (0, 0, 1), (1, 0, 2)]);
    assert_eq!(agreement(valid.clone()), None);
    let conflicting = [valid, deliveries(&[(0, 2, 5)])].concat();
    let disagreement = agreement(conflicting).expect("expected a disagreement");
    assert_eq!(
        (disagreement.slot, disagreement.first.0, disagreement.second.0),
        (2, node(1), node(0))
    );
    assert_eq!(
        (disagreement.first.1, disagreement.second.1),
        (DeliveredContent::NoOp, DeliveredContent::Command(command(5)))
    );
}

/// A protocol can have several logs. In Totem, for example, each ring has its own log, with slots
/// numbered from 1.
#[test]
fn slots_in_different_logs_are_independent() {
    let [(one, first), (other, second)] = deliveries(&[(0, 5, 7), (1, 5, 8)])[..] else {
        panic!("expected two deliveries")
    };
    let second = Delivery { log: 1, ..second };
    assert_eq!(agreement([(one, first), (other, second)]), None);
}

#[test]
fn total_order_detects_cycles() {
    let valid = deliveries(&[(0, 0, 1), (0, 0, 2), (1, 0, 1), (1, 0, 3), (2, 0, 2), (2, 0, 3)]);
    assert_eq!(total_order(valid.clone()), None);
    let redelivered = [valid.clone(), deliveries(&[(0, 0, 1), (0, 0, 2)])].concat();
    assert_eq!(total_order(redelivered), None, "redelivery after a restart is allowed");
    let two_node_cycle = [valid, deliveries(&[(3, 0, 3), (3, 0, 1)])].concat();
    let cycle = vec![(command(1), node(1)), (command(3), node(3))];
    assert_eq!(total_order(two_node_cycle), Some(Cycle(cycle)));
    // Every pair of nodes is consistent, but the three together form a cycle.
    let three_node_cycle =
        deliveries(&[(0, 0, 1), (0, 0, 2), (1, 0, 2), (1, 0, 3), (2, 0, 3), (2, 0, 1)]);
    let cycle = total_order(three_node_cycle).expect("expected a cycle").0;
    assert_eq!(cycle.len(), 3);
    assert_eq!(cycle[0], (command(1), node(0)));
}

#[test]
fn total_order_scales_to_long_histories() {
    let long_history = |index: u16| (1..=5_000).map(move |sequence| (index, 0, sequence));
    let mut list: Vec<_> = long_history(0).chain(long_history(1)).collect();
    assert_eq!(total_order(deliveries(&list)), None);
    list.extend([(2, 0, 5_000), (2, 0, 1)]);
    let cycle = total_order(deliveries(&list)).expect("expected a cycle").0;
    assert_eq!(cycle.len(), 5_000);
}
