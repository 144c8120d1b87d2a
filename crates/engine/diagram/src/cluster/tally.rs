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
        match event.kind {
            EventKind::Received { message, .. } => add_voter(&mut before, message.from),
            EventKind::Written => add_voter(&mut before, node),
            // A node that waits for a timer has already counted its quorum.
            _ => {}
        }
        before.iter().all(Meter::is_reached).then_some(Self { node, meters: before })
    }
}

fn add_voter(meters: &mut [Meter], voter: NodeId) {
    for Meter { counted, eligible, .. } in meters {
        let is_eligible = !voter.is_client() && (eligible.is_empty() || eligible.contains(&voter));
        if is_eligible && !counted.contains(&voter) {
            counted.push(voter);
        }
    }
}

impl ClusterDiagram {
    /// The meters that the current sentence concerns, if the node no longer shows them itself.
    pub(crate) fn final_meters(&self, node: &NodeVisual) -> &[Meter] {
        let Some(FinalTally { node: id, meters }) = &self.final_tally else { return &[] };
        // A node that goes on counting beyond its quorum also shows the late votes.
        let is_still_shown = |meter: &Meter| {
            let mut current = node.fact.iter().flat_map(|fact| &fact.tallies);
            meter.is_reached() && current.any(|it| it.label == meter.label && it.is_reached())
        };
        if *id != node.id || node.is_down() || meters.iter().all(is_still_shown) {
            return &[];
        }
        meters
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
