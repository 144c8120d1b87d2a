//! Checks for agreement and total order of delivered commands.
//!
//! Each function takes (node, delivery) pairs. For each node, the pairs must be in delivery order.
//! A node may redeliver a command after a restart, but only the first delivery determines the
//! command's position in that node's order.

use std::collections::{BTreeMap, BTreeSet};

use crate::{Command, DeliveredContent, Delivery, NodeId, StableHash};

/// Two conflicting deliveries for the same slot.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Disagreement {
    /// The log.
    pub log: u64,
    /// The slot.
    pub slot: u64,
    /// The first delivery for the slot, and the node that made it.
    pub first: (NodeId, DeliveredContent),
    /// The conflicting delivery, and the node that made it.
    pub second: (NodeId, DeliveredContent),
}

/// Checks that all nodes deliver the same content in each slot of each log, and returns the first
/// violation. Deliveries without a slot are ignored.
#[must_use]
pub fn agreement(deliveries: impl IntoIterator<Item = (NodeId, Delivery)>) -> Option<Disagreement> {
    let mut first_deliveries: BTreeMap<(u64, u64), (NodeId, DeliveredContent)> = BTreeMap::new();
    deliveries.into_iter().filter(|(_, delivery)| delivery.slot > 0).find_map(|(node, delivery)| {
        let Delivery { log, slot, content, .. } = delivery;
        let second = (node, content);
        let first = *first_deliveries.entry((log, slot)).or_insert(second);
        (first.1 != second.1).then_some(Disagreement { log, slot, first, second })
    })
}

/// A cycle in the delivery order, which proves that no total order exists. Each command is paired
/// with a node that delivered it before the next command in the cycle. The last command is followed
/// by the first.
#[derive(Clone, PartialEq, Eq, StableHash, Debug)]
pub struct Cycle(pub Vec<(Command, NodeId)>);

/// Checks that the delivery orders of all nodes are consistent with one total order. Returns a
/// short cycle if they are not.
#[must_use]
pub fn total_order(deliveries: impl IntoIterator<Item = (NodeId, Delivery)>) -> Option<Cycle> {
    // Maps each command to its immediate successors. Each successor is paired with a node that
    // delivered the two commands in that order.
    let mut successors: BTreeMap<Command, BTreeMap<Command, NodeId>> = BTreeMap::new();
    let mut last: BTreeMap<NodeId, Command> = BTreeMap::new();
    let mut seen: BTreeSet<(NodeId, Command)> = BTreeSet::new();
    for (node, delivery) in deliveries {
        let Some(command) = delivery.command().filter(|command| seen.insert((node, *command)))
        else {
            continue;
        };
        if let Some(before) = last.insert(node, command) {
            successors.entry(before).or_default().entry(command).or_insert(node);
        }
    }
    let remaining = cycle_candidates(&successors);
    let cycles =
        remaining.iter().filter_map(|start| cycle_through(*start, &successors, &remaining));
    cycles.take(CYCLES_MAX).min_by_key(Vec::len).map(Cycle)
}

/// The maximum number of cycles to compare when looking for the shortest.
const CYCLES_MAX: usize = 64;

/// Returns the commands that may lie on a cycle. Repeatedly removes commands without a predecessor,
/// then does the same for commands without a successor.
fn cycle_candidates(
    successors: &BTreeMap<Command, BTreeMap<Command, NodeId>>,
) -> BTreeSet<Command> {
    let edges = |(before, after): (&Command, &BTreeMap<Command, NodeId>)| {
        after.keys().map(|after| (*before, *after)).collect::<Vec<_>>()
    };
    let edges: Vec<(Command, Command)> = successors.iter().flat_map(edges).collect();
    let all = edges.iter().flat_map(|(before, after)| [*before, *after]).collect();
    let reversed_edges: Vec<_> = edges.iter().map(|(before, after)| (*after, *before)).collect();
    prune_sources(&reversed_edges, prune_sources(&edges, all))
}

/// Repeatedly removes commands without a predecessor, as in Kahn's algorithm, and returns the rest.
fn prune_sources(
    edges: &[(Command, Command)],
    mut remaining: BTreeSet<Command>,
) -> BTreeSet<Command> {
    let mut in_degree: BTreeMap<Command, usize> = BTreeMap::new();
    let mut successors: BTreeMap<Command, Vec<Command>> = BTreeMap::new();
    let is_remaining =
        |edge: &&(Command, Command)| remaining.contains(&edge.0) && remaining.contains(&edge.1);
    for (before, after) in edges.iter().filter(is_remaining) {
        *in_degree.entry(*after).or_default() += 1;
        successors.entry(*before).or_default().push(*after);
    }
    let mut sources: Vec<Command> =
        remaining.iter().copied().filter(|command| !in_degree.contains_key(command)).collect();
    while let Some(command) = sources.pop() {
        remaining.remove(&command);
        for after in successors.get(&command).into_iter().flatten() {
            if let Some(count) = in_degree.get_mut(after) {
                *count -= 1;
                if *count == 0 {
                    sources.push(*after);
                }
            }
        }
    }
    remaining
}

/// Finds the shortest cycle through `start` by breadth-first search.
fn cycle_through(
    start: Command,
    successors: &BTreeMap<Command, BTreeMap<Command, NodeId>>,
    candidates: &BTreeSet<Command>,
) -> Option<Vec<(Command, NodeId)>> {
    let mut predecessors: BTreeMap<Command, (Command, NodeId)> = BTreeMap::new();
    let mut frontier = vec![start];
    while !frontier.is_empty() && !predecessors.contains_key(&start) {
        let mut next_frontier = Vec::new();
        for command in frontier {
            for (after, node) in successors.get(&command).into_iter().flatten() {
                if candidates.contains(after) && !predecessors.contains_key(after) {
                    predecessors.insert(*after, (command, *node));
                    next_frontier.push(*after);
                }
            }
        }
        frontier = next_frontier;
    }
    let mut cycle = Vec::new();
    let mut current = start;
    loop {
        let (before, node) = *predecessors.get(&current)?;
        cycle.push((before, node));
        if before == start {
            cycle.reverse();
            return Some(cycle);
        }
        current = before;
    }
}
