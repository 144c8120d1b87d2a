//! The *tallies* of free play, which show the quorum that a node is collecting.
//!
//! The event that completes a quorum usually starts the next step, and replaces the node's meter. A
//! [`FinalTally`] restores the complete count for as long as the narration describes that event.

use quorate_core::{Meter, NodeId};
use quorate_simulator::{EventKind, Timeline, World};

use crate::cluster::ClusterDiagram;
use crate::cluster::node::NodeVisual;

/// The count on which a node has acted: a complete quorum, or votes that collided.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FinalTally {
    /// The node that counted.
    pub node: NodeId,
    /// One meter for each quorum that the node needed.
    pub meters: Vec<Meter>,
}

impl FinalTally {
    /// The tally that a past event has concluded, if any. This replays the events since the
    /// previous snapshot, so keep the result.
    #[must_use]
    pub fn of_event(number: u64, timeline: &Timeline) -> Option<Self> {
        let event = timeline.window().find(number).filter(|event| !event.rules.is_empty())?;
        let node = event.location.filter(|node| !node.is_client())?;
        // A script does not say which rules need a quorum, and is costly to replay.
        if timeline.world().setup().protocol.source().is_some() {
            return None;
        }
        let meters = |world: World| {
            let process = world.processes().get(node.index())?;
            Some(process.node.view(world.parameters_of(node)).meters().to_vec())
        };
        let [before, after] = timeline.worlds_around(number)?.map(meters);
        let (mut before, after) = (before?, after?);
        let is_concluded = |meters: &[Meter]| {
            let mut rules = meters.iter().flat_map(|meter| &meter.concluded_by);
            rules.any(|rule| event.rules.iter().any(|fired| std::ptr::eq(fired.rule, *rule)))
        };
        let is_split = after.iter().any(|meter| !meter.rivals.is_empty());
        if is_concluded(&after) && (is_split || after.iter().all(Meter::is_reached)) {
            return Some(Self { node, meters: after });
        }
        // A meter that has not changed is not the one that the rule concerns, as when a later slot
        // is chosen first.
        if !is_concluded(&before) || before == after {
            return None;
        }
        let last_voter = match event.kind {
            EventKind::Received { message, .. } => message.from,
            EventKind::Written => node,
            _ => return None,
        };
        for Meter { counted, eligible, .. } in &mut before {
            let is_eligible = eligible.is_empty() || eligible.contains(&last_voter);
            if is_eligible && !last_voter.is_client() && !counted.contains(&last_voter) {
                counted.push(last_voter);
            }
        }
        before.iter().all(Meter::is_reached).then_some(Self { node, meters: before })
    }
}

impl ClusterDiagram {
    /// The node's meters that the current sentence concerns, or none.
    pub(crate) fn final_meters(&self, node: &NodeVisual) -> &[Meter] {
        match &self.final_tally {
            Some(tally) if tally.node == node.id && !node.is_down() => &tally.meters,
            _ => &[],
        }
    }

    /// The meters that free play draws beside a node.
    pub(crate) fn tallies<'a>(&'a self, node: &'a NodeVisual) -> &'a [Meter] {
        match (&node.fact, self.final_meters(node)) {
            (None, _) => &[],
            (Some(fact), []) => &fact.tallies,
            (Some(_), meters) => meters,
        }
    }
}
