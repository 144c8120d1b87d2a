//! The outcome of a run: whether the cluster is settled, stuck or not yet agreed, and why.
//!
//! An outcome is a function of the current state. The protocol states its
//! [status](quorate_core::status) for the running nodes and for each side of a partition, and one
//! module for each shape of status puts it into words. Every statement about the future passes
//! through [`World::caveat`], which withholds it under a bug or a fault that voids it.

mod anomaly;
mod convergence;
mod decision;
mod groups;
mod requests;
mod service;
mod shortfall;
mod transaction;

use quorate_core::status::{Ability, ProtocolStatus, Shortfall};
use quorate_core::{Language, NodeId, Status, Text, text, tr};
use quorate_simulator::{Action, Caveat, DiskMode, Group, Promise, PropertyStatus, World};

pub use anomaly::Evidence;
pub(crate) use anomaly::undecided_history;
pub(crate) use requests::{is_lost, is_open, lost_latest_write};

/// The category of an outcome.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutcomeKind {
    /// A property is violated.
    Violated,
    /// The running nodes have reached the protocol's goal, and no caveat voids what the sentence
    /// promises.
    Settled,
    /// Like [`Self::Settled`], but the clients have seen an anomaly, such as a stale read, or may
    /// have.
    Caution,
    /// The goal is out of reach, and waiting cannot help.
    Stuck,
    /// Like [`Self::Stuck`], but a known cost of the protocol rather than a failure.
    Residue,
    /// The goal is not reached, but waiting can help.
    NotYet,
    /// A bug or a fault prevents any promise about the future.
    NoGuarantee,
    /// There is no goal, or none is known, so the outcome only states facts.
    Neutral,
}

impl OutcomeKind {
    /// The stable ID in the CLI's JSON output.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Violated => "violated",
            Self::Settled | Self::Caution => "settled",
            Self::Stuck | Self::Residue => "stuck",
            Self::NotYet => "not_yet",
            Self::NoGuarantee => "no_guarantee",
            Self::Neutral => "neutral",
        }
    }
}

/// What the user could do next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextAction {
    /// Repair a fault.
    Repair(Action),
    /// Start a [race](crate::race).
    Race,
    /// Go back to the response that shows an anomaly.
    Show(Evidence),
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
        let cluster = Observer { world, language, running: world.running_nodes() };
        if let Some(violation) = cluster.violation() {
            return violation;
        }
        let outcome = match world.status(&cluster.running) {
            Some(ProtocolStatus::Log(log)) => cluster.log(&log),
            Some(ProtocolStatus::Store(quorum)) => cluster.store(&*quorum),
            Some(ProtocolStatus::Decision(decision)) => cluster.decision(&decision),
            Some(ProtocolStatus::Transaction(status)) => cluster.transaction(&status),
            Some(ProtocolStatus::Dissemination(status)) => cluster.dissemination(&status),
            Some(ProtocolStatus::Membership(_)) => cluster.membership(),
            Some(ProtocolStatus::Ring(_)) => cluster.rings(),
            Some(ProtocolStatus::Election { .. }) => cluster.election(),
            None if cluster.running.is_empty() && world.setup().protocol.source().is_none() => {
                let reason = tr!(language, "No node is running.").to_owned();
                cluster.outcome(OutcomeKind::Stuck, tr!(language, "Stuck."), reason)
            }
            None => cluster.generic(),
        };
        cluster.with_waiting_clients(cluster.with_anomaly(outcome))
    }

    /// The headline and its reason.
    #[must_use]
    pub fn sentence(&self, language: Language) -> String {
        tr!(language, "{headline} {reason}", headline = self.headline, reason = self.reason)
    }
}

/// Pairs each side of a partition with its status, which has the given shape.
macro_rules! sides {
    ($observer:expr, $shape:pat => $status:expr) => {{
        let sides = $observer.world.running_sides().into_iter();
        let statuses = sides.filter_map(|side| match $observer.world.status(&side)? {
            $shape => Some((side, $status)),
            _ => None,
        });
        statuses.collect::<Vec<_>>()
    }};
}
use sides;

/// A goal that the running nodes have reached.
struct Goal<'a> {
    /// What it means for the future.
    promise: Promise,
    /// The state of the nodes, as a sentence that is true even if the promise is void.
    fact: String,
    /// A headline for the fact. Without one, the fact is the headline.
    headline: Option<&'a str>,
    /// The sentences that follow the fact if the promise holds.
    consequence: Option<String>,
    /// A reason, apart from the caveats, why a client may get no response.
    obstacle: Option<Text>,
}

impl<'a> Goal<'a> {
    /// A goal whose fact says everything.
    const fn new(promise: Promise, headline: &'a str, fact: String) -> Self {
        Self { promise, fact, headline: Some(headline), consequence: None, obstacle: None }
    }

    /// A goal whose fact is the headline.
    const fn with_consequence(promise: Promise, fact: String, consequence: String) -> Self {
        Self { promise, fact, headline: None, consequence: Some(consequence), obstacle: None }
    }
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

    /// The only definition of *Settled*: the goal is reached, and nothing voids its promise.
    fn settled(&self, goal: Goal<'_>) -> ClusterOutcome {
        let Goal { promise, fact, headline, consequence, obstacle } = goal;
        match (self.world.caveat(promise), obstacle) {
            (Some(caveat), _) if promise == Promise::Progress => {
                return self.no_guarantee(&fact, caveat.text());
            }
            (Some(caveat), _) if promise == Promise::Finality => {
                let caveat = caveat.text().render(self.language);
                let reason = tr!(self.language, "A later proposal might change it: {caveat}.");
                return self.outcome(OutcomeKind::NoGuarantee, &fact, reason);
            }
            (Some(caveat), _) => return self.voided(&fact, caveat),
            (None, Some(obstacle)) => return self.no_guarantee(&fact, obstacle),
            (None, None) => {}
        }
        let (headline, reason) = match (headline, consequence) {
            (Some(headline), Some(consequence)) => (headline, self.join(&fact, &consequence)),
            (Some(headline), None) => (headline, fact.clone()),
            (None, consequence) => (fact.as_str(), consequence.unwrap_or_default()),
        };
        self.outcome(OutcomeKind::Settled, headline, reason)
    }

    /// Says that waiting cannot help, unless a caveat applies.
    fn stuck(&self, reason: String) -> ClusterOutcome {
        match self.world.caveat(Promise::Stall) {
            Some(caveat) => self.voided(&reason, caveat),
            None => self.outcome(OutcomeKind::Stuck, tr!(self.language, "Stuck."), reason),
        }
    }

    /// States a fact that would be permanent without the caveat.
    fn voided(&self, fact: &str, caveat: Caveat) -> ClusterOutcome {
        let headline = tr!(self.language, "No guarantee.");
        self.outcome(OutcomeKind::NoGuarantee, headline, self.however(fact, caveat))
    }

    fn however(&self, fact: &str, caveat: Caveat) -> String {
        let caveat = caveat.text().render(self.language);
        self.join(fact, &tr!(self.language, "However, {caveat}."))
    }

    /// Like [`Self::stuck`], and offers the repair that gives the nodes what they lack.
    /// `when_healed` is the ability of all running nodes together.
    fn stuck_without(&self, reason: String, when_healed: Ability) -> ClusterOutcome {
        let mut outcome = self.stuck(reason);
        let needed = match when_healed {
            Ability::Unable(Shortfall::Quorum(count)) => count.members,
            Ability::Unable(Shortfall::Proposer(nodes) | Shortfall::Coordinator(nodes)) => nodes,
            _ => return outcome,
        };
        if let Some(revival) = self.revival(&|node| needed.contains(node)) {
            outcome.next = Some(NextAction::Repair(revival));
        }
        outcome
    }

    /// Says that waiting can help, unless a caveat applies.
    fn not_yet(&self, headline: &str, reason: String) -> ClusterOutcome {
        match self.world.caveat(Promise::Progress) {
            Some(caveat) => self.no_guarantee(&reason, caveat.text()),
            None => self.outcome(OutcomeKind::NotYet, headline, reason),
        }
    }

    fn not_agreed(&self, reason: String) -> ClusterOutcome {
        self.not_yet(tr!(self.language, "Not yet agreed."), reason)
    }

    /// States a fact, and why nothing follows from it.
    fn no_guarantee(&self, fact: &str, reason: Text) -> ClusterOutcome {
        let reason = reason.render(self.language);
        let reason = tr!(self.language, "Progress is not guaranteed: {reason}.");
        self.outcome(OutcomeKind::NoGuarantee, fact, reason)
    }

    /// For nodes that lack something, but may still receive what was sent before the latest fault.
    fn in_aftermath(&self, headline: &str, fact: &str) -> ClusterOutcome {
        let pending = tr!(self.language, "Earlier messages may still arrive.");
        self.not_yet(headline, self.join(fact, pending))
    }

    /// True if a running node will receive a message from a node that is now down.
    fn will_hear_from_absent_node(&self) -> bool {
        let mut senders = self.world.arriving().map(|message| message.id.from);
        senders.any(|sender| !sender.is_client() && self.running.binary_search(&sender).is_err())
    }

    /// Explains why a client may get no response from `servers`, which are able to respond.
    fn stranded(&self, client: NodeId, servers: &[NodeId]) -> Option<Text> {
        let pinned = self.world.client(client)?.pinned_node();
        if let Some(node) = pinned.filter(|node| !servers.contains(node)) {
            return Some(text!("{client} tries only {node}, which cannot complete its request"));
        }
        let is_separated = self.world.neighbors(client, servers).len() < servers.len();
        is_separated.then(|| text!("a partition separates {client} from a node that it may need"))
    }

    fn clients(&self) -> impl Iterator<Item = NodeId> {
        (0..self.world.clients().len() as u16).map(NodeId::client)
    }

    fn waiting_clients(&self) -> impl Iterator<Item = NodeId> {
        self.clients()
            .filter(|id| self.world.client(*id).is_some_and(|it| it.pending_request().is_some()))
    }

    /// Joins two sentences.
    fn join(&self, headline: &str, reason: &str) -> String {
        tr!(self.language, "{headline} {reason}")
    }

    fn repair(&self) -> Option<Action> {
        if self.world.has_cuts() && !self.running.is_empty() {
            Some(Action::HealAll)
        } else {
            self.revival(&|_| true)
        }
    }

    /// The running nodes that cannot take part in a quorum, because their disks are stalled.
    fn stalled_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.running.iter().copied().filter(|node| !self.world.can_join_quorum(*node))
    }

    /// The action that lets one more of the wanted nodes take part in a quorum.
    fn revival(&self, is_wanted: &dyn Fn(NodeId) -> bool) -> Option<Action> {
        let first = |status| {
            let mut nodes = (0..).map(NodeId::new).zip(self.world.processes());
            nodes
                .find(|(node, it)| it.status == status && is_wanted(*node))
                .map(|it| Group::one(it.0))
        };
        let stalled = self.stalled_nodes().find(|node| is_wanted(*node));
        (first(Status::Crashed).map(Action::Start))
            .or(first(Status::Paused).map(Action::Resume))
            .or(stalled.map(|node| Action::Disk { node, mode: DiskMode::Healthy }))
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
        let mut reason = self.running_count();
        if let Some(caveat) = first.site.and_then(|site| site.assumption?.caveat()) {
            reason = self.however(&reason, caveat);
        }
        Some(ClusterOutcome {
            kind: OutcomeKind::Violated,
            headline: tr!(self.language, "{property} is violated.", property = first.property.id),
            reason,
            // No repair takes back a violation.
            next: None,
        })
    }

    /// Without a status, only the verdicts count, and they cannot show success.
    fn generic(&self) -> ClusterOutcome {
        let (kind, headline) = if let Some(property) = self.pending_property() {
            (OutcomeKind::Neutral, tr!(self.language, "{property} is pending."))
        } else if let Some((property, _)) = self.world.not_checked().next() {
            (OutcomeKind::Neutral, tr!(self.language, "{property} was not checked."))
        } else {
            (OutcomeKind::Neutral, tr!(self.language, "No violation so far.").to_owned())
        };
        self.outcome(kind, &headline, self.running_count())
    }
}
