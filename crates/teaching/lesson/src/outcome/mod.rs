//! The outcome of a run: whether the cluster is settled, stuck or not yet agreed, and why.
//!
//! An outcome is a function of the current state. It is derived from the verdicts, the conditions
//! for progress and the nodes' views, so a protocol needs no code for it. `quorum` describes the
//! protocols that promise a response, and `agreement` all others.

mod agreement;
mod quorum;

use quorate_core::{Language, NodeId, NodeView, Service, Status, Summary, tr};
use quorate_simulator::{Action, Group, PropertyStatus, World};

/// The category of an outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutcomeKind {
    /// A property is violated.
    Violated,
    /// The running nodes have reached the protocol's goal.
    Settled,
    /// No write can commit until a fault is repaired.
    Stuck,
    /// The nodes do not agree yet, or a fault voids the guarantee of progress.
    Unsettled,
    /// No goal is known, so the outcome only states facts.
    Neutral,
}

/// What the user could do next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextAction {
    /// Repair a fault.
    Repair(Action),
    /// Start a [race](quorate_scenario::race).
    Race,
}

/// A description of the whole cluster at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClusterOutcome {
    /// The category.
    pub kind: OutcomeKind,
    /// A few words, such as "Stuck."
    pub headline: String,
    /// The reason for the headline.
    pub reason: String,
    /// The action to offer, if any.
    pub next: Option<NextAction>,
}

impl ClusterOutcome {
    /// Describes the current state.
    #[must_use]
    pub fn new(world: &World, language: Language) -> Self {
        let cluster = Observer { world, language, running: nodes_in(world, Status::Up).collect() };
        let protocol = world.setup().protocol;
        if let Some(violation) = cluster.violation() {
            violation
        } else if protocol.source().is_some() {
            cluster.script()
        } else if cluster.running.is_empty() {
            cluster.stuck(tr!(language, "No node is running.").to_owned())
        } else if protocol.meta().service == Service::SingleDecision {
            cluster.decision()
        } else if cluster.response_goal().is_some() {
            cluster.service()
        } else {
            cluster.agreement()
        }
    }

    /// The headline and its reason.
    #[must_use]
    pub fn sentence(&self, language: Language) -> String {
        tr!(language, "{headline} {reason}", headline = self.headline, reason = self.reason)
    }
}

fn nodes_in(world: &World, status: Status) -> impl Iterator<Item = NodeId> {
    let processes = (0..).zip(world.processes());
    processes.filter(move |(_, it)| it.status == status).map(|(index, _)| NodeId::new(index))
}

/// Looks at all nodes at once, which no node can do.
struct Observer<'a> {
    world: &'a World,
    language: Language,
    running: Vec<NodeId>,
}

impl Observer<'_> {
    fn outcome(&self, kind: OutcomeKind, headline: &str, reason: String) -> ClusterOutcome {
        let next = self.repair().map(NextAction::Repair);
        ClusterOutcome { kind, headline: headline.to_owned(), reason, next }
    }

    fn stuck(&self, reason: String) -> ClusterOutcome {
        self.outcome(OutcomeKind::Stuck, tr!(self.language, "Stuck."), reason)
    }

    fn not_agreed(&self, reason: String) -> ClusterOutcome {
        self.outcome(OutcomeKind::Unsettled, tr!(self.language, "Not yet agreed."), reason)
    }

    fn settled(&self, reason: String) -> ClusterOutcome {
        self.outcome(OutcomeKind::Settled, tr!(self.language, "Settled."), reason)
    }

    fn repair(&self) -> Option<Action> {
        if self.world.has_cuts() && !self.running.is_empty() {
            Some(Action::HealAll)
        } else {
            self.revival()
        }
    }

    /// The action that makes one more node run.
    fn revival(&self) -> Option<Action> {
        let first = |status| nodes_in(self.world, status).next().map(Group::one);
        first(Status::Crashed).map(Action::Start).or(first(Status::Paused).map(Action::Resume))
    }

    fn summary(&self, node: NodeId) -> Option<Summary> {
        self.world.processes().get(node.index())?.node.summary()
    }

    fn view(&self, node: NodeId) -> NodeView {
        self.world.processes()[node.index()].node.view(self.world.parameters_of(node))
    }

    fn running_count(&self) -> String {
        let (count, total) = (self.running.len(), self.world.processes().len());
        tr!(
            self.language,
            "{count} of {total} nodes is running." | "{count} of {total} nodes are running."
        )
    }

    /// The ID of the first liveness property whose goal is outstanding.
    fn pending_property(&self) -> Option<&'static str> {
        let mut verdicts = self.world.verdicts().iter().enumerate();
        let (_, verdict) = verdicts.find(|(index, _)| self.world.obligation(*index).is_some())?;
        Some(verdict.property.id)
    }

    fn violation(&self) -> Option<ClusterOutcome> {
        let violated =
            self.world.verdicts().iter().filter(|it| it.status == PropertyStatus::Violated);
        let first = violated.min_by_key(|it| it.site.map(|site| site.timestamp))?;
        Some(ClusterOutcome {
            kind: OutcomeKind::Violated,
            headline: tr!(self.language, "{property} is violated.", property = first.property.id),
            reason: self.running_count(),
            // No repair takes back a violation.
            next: None,
        })
    }

    /// A script's roles and its default quorum may mean anything, so only its verdicts count.
    fn script(&self) -> ClusterOutcome {
        let (kind, headline) = if let Some(property) = self.pending_property() {
            (OutcomeKind::Unsettled, tr!(self.language, "{property} is pending."))
        } else if let Some((property, _)) = self.world.not_checked().next() {
            (OutcomeKind::Neutral, tr!(self.language, "{property} was not checked."))
        } else {
            (OutcomeKind::Neutral, tr!(self.language, "No violation so far.").to_owned())
        };
        self.outcome(kind, &headline, self.running_count())
    }
}
