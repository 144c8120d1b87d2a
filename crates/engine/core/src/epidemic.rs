//! The SIR epidemic model, for visualizing how an update spreads among thousands of nodes.
//!
//! At that scale, the web app shows the number of nodes in each state instead of individual
//! messages. To support this view, a protocol provides an [`Epidemic`] description, and its monitor
//! exposes the [`Propagation`] of the latest update.

use crate::meta::{Parameters, RuleInfo};
use crate::shared_vec::SharedVec;
use crate::text::{Argument, Phrase, Text};
use crate::time::Tick;
use crate::{NodeId, StableHash};

/// A node's state with respect to one update. A node moves through the states in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug, Default)]
pub enum Compartment {
    /// The node has not received the update.
    #[default]
    Susceptible,
    /// The node has the update and is spreading it.
    Infective,
    /// The node has the update but has stopped spreading it.
    Removed,
}

impl Compartment {
    /// All compartments, in order.
    pub const ALL: [Self; 3] = [Self::Susceptible, Self::Infective, Self::Removed];
}

/// The fraction of nodes in each compartment.
pub type Fractions = [f64; Compartment::ALL.len()];

/// A protocol's epidemic model.
#[derive(Debug)]
pub struct Epidemic {
    /// The display name of each compartment.
    pub names: [&'static Phrase<0>; Compartment::ALL.len()],
    /// The indexes of the susceptible and infective fractions in
    /// [`Meta::metrics`](crate::Meta::metrics).
    pub metrics: [usize; 2],
    /// Predicts how an update spreads in a very large cluster. The arguments are the settings, the
    /// mean message delay and the initial fractions. Returns `None` if no formula applies to the
    /// settings.
    pub predict: fn(&Parameters, Tick, Fractions) -> Option<Trajectory>,
}

/// The predicted fractions over time.
#[derive(Clone, PartialEq, Debug)]
pub struct Trajectory {
    /// The time between consecutive samples.
    pub step: Tick,
    /// The fractions at each time step, until no infective nodes remain.
    pub fractions: Vec<Fractions>,
}

/// One transmission of the update between nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transmission {
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The send time.
    pub at: Tick,
}

/// The first arrival of the update at a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Arrival {
    /// The node.
    pub node: NodeId,
    /// The sender, or `None` if the update came from a client.
    pub from: Option<NodeId>,
    /// The arrival time.
    pub at: Tick,
}

/// How guided playback narrates an update's spread, with one sentence for each round.
#[derive(Clone, Copy, Debug)]
pub struct Rounds {
    /// The length of a round.
    pub period: Tick,
    /// What the nodes do in a round. The argument is its number.
    pub activity: &'static Phrase<1>,
    /// True if a node that has the update opens its contact by sending the update.
    pub pushes: bool,
    /// The rule by which a node accepts an update from a client.
    pub start: &'static RuleInfo,
    /// The rules by which a node stores an update from a peer.
    pub arrivals: &'static [&'static RuleInfo],
    /// Given the sentences of a start and of an arrival, true if the arrival brings that update.
    pub brings: fn(&Text, &Text) -> bool,
    /// The rules by which a node loses updates that it has stored.
    pub resets: &'static [&'static RuleInfo],
}

impl Rounds {
    /// The update that a sentence names.
    #[must_use]
    pub fn named_update(text: &Text) -> Option<Argument> {
        text.arguments().iter().find(|it| matches!(it, Argument::Operation(_))).copied()
    }

    /// The value of [`Self::brings`] if an arrival names its update.
    #[must_use]
    pub fn names_same_update(start: &Text, arrival: &Text) -> bool {
        Self::named_update(start) == Self::named_update(arrival)
    }
}

/// The spread of the latest update, as recorded by the monitor.
pub trait Propagation {
    /// The first arrival at each node, in chronological order.
    fn arrivals(&self) -> &SharedVec<Arrival>;

    /// All transmissions, in chronological order, if the monitor records them.
    fn transmissions(&self) -> Option<&SharedVec<Transmission>> {
        None
    }

    /// The rounds in which an update spreads, if it does with these settings.
    fn rounds(&self, parameters: &Parameters) -> Option<Rounds>;

    /// The compartment of a node.
    fn compartment(&self, node: NodeId) -> Compartment;
}
