//! The monitor, which records all promises, proposals, votes and learned values in a run.
//!
//! The monitor's state survives crashes, and the protocol never reads it. [`Monitor::record`]
//! processes one observation and stores the resulting changes in [`Monitor::changes`]. The property
//! checks examine only those changes, unless a disk lost data.

use std::rc::Rc;

use quorate_core::{
    Cluster, Command, Digest, NodeId, Observation, SortedMap, SortedSet, StableHash, Tick, Unhashed,
};

use crate::basic::BasicPaxos;
use crate::basic::layout::RoleLayout;
use crate::basic::message::{Message, Proposal};
use crate::basic::number::ProposalId;
use crate::basic::proposer::Phase;

/// An acceptor's vote. A vote is recorded when the acceptor persists the proposal or sends Accepted
/// for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Vote {
    /// The voter.
    pub acceptor: NodeId,
    /// The accepted proposal.
    pub proposal: Proposal,
}

/// A set of acceptors as a bit mask.
pub type AcceptorMask = u64;

/// The votes for one proposal number, grouped by value. All of them are for the same value unless a
/// bug is enabled.
pub type Ballot = Vec<(Command, AcceptorMask)>;

/// All votes, by proposal number.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Votes(Rc<SortedMap<ProposalId, Ballot>>);

/// The requested commands, grouped by client. A client's sequence numbers increase, so a new
/// command is always appended to the end of that client's set.
#[derive(Clone, Debug, Default)]
pub struct RequestedCommands(Rc<SortedMap<NodeId, SortedSet<Command>>>);

/// The changes made by one observation.
#[derive(Clone, Debug, Default)]
pub struct Changes {
    /// New votes.
    pub votes: Vec<Vote>,
    /// Proposals that entered phase 2.
    pub proposals: Vec<Proposal>,
    /// True if an acceptor's promise decreased.
    pub promise_decreased: bool,
    /// Newly chosen proposals.
    pub chosen: Vec<Proposal>,
}

/// The monitor state for one run.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Monitor {
    /// The changes made by the latest observation.
    pub changes: Unhashed<Changes>,
    /// All votes.
    pub votes: Votes,
    /// Each acceptor's current promise (maxBal).
    pub promised: Vec<Option<ProposalId>>,
    /// The time at which each acceptor's promise last changed.
    pub promised_at: Unhashed<Vec<Tick>>,
    /// The highest proposal number that each acceptor has sent in a Promise.
    pub highest_promise_sent: Vec<Option<ProposalId>>,
    /// The values that clients requested or that appear in the initial durable state.
    pub requested_commands: RequestedCommands,
    /// The distinct chosen or learned values, in order. There is at most one unless a bug is
    /// enabled.
    pub decided_values: Vec<Proposal>,
    /// The latest proposal of each node.
    latest_proposals: Vec<Option<Proposal>>,
    /// True if any node has started.
    has_started: bool,
    /// The role assignment at the start of the run.
    layout: Option<RoleLayout>,
}

/// Hashes the commands as one flat set, independent of the grouping.
impl StableHash for RequestedCommands {
    fn stable_hash(&self, digest: &mut Digest) {
        self.0.values().map(SortedSet::len).sum::<usize>().stable_hash(digest);
        self.0.values().flat_map(SortedSet::iter).for_each(|command| command.stable_hash(digest));
    }
}

impl Votes {
    /// Returns the votes for proposal `id`.
    #[must_use]
    pub fn for_number(&self, id: ProposalId) -> &[(Command, AcceptorMask)] {
        self.0.get(&id).map_or(&[], Vec::as_slice)
    }

    /// Iterates in descending order over the nonempty ballots with numbers below `id`.
    pub fn below(&self, id: ProposalId) -> impl Iterator<Item = (ProposalId, &Ballot)> {
        self.0.below(&id).iter().rev().map(|(id, ballot)| (*id, ballot))
    }

    /// Iterates over the proposals that have a number of at least `id` and at least one vote.
    pub fn proposals_from(&self, id: ProposalId) -> impl Iterator<Item = Proposal> {
        let ballots = self.0.starting_at(&id);
        ballots
            .iter()
            .flat_map(|(id, ballot)| ballot.iter().map(|vote| Proposal { id: *id, value: vote.0 }))
    }

    /// True if `vote` was cast.
    #[must_use]
    pub fn contains(&self, vote: &Vote) -> bool {
        let acceptor_mask = acceptor_mask(vote.acceptor);
        let is_match = |(value, voters): &(Command, AcceptorMask)| {
            *value == vote.proposal.value && voters & acceptor_mask != 0
        };
        self.for_number(vote.proposal.id).iter().any(is_match)
    }

    /// Records a vote. Returns the proposal's vote count, or `None` if the vote is a duplicate.
    pub fn insert(&mut self, vote: &Vote) -> Option<usize> {
        if self.contains(vote) {
            return None;
        }
        let ballot = Rc::make_mut(&mut self.0).get_or_insert_with(vote.proposal.id, Vec::new);
        let value = vote.proposal.value;
        let position =
            ballot.iter().position(|(existing, _)| *existing == value).unwrap_or_else(|| {
                ballot.push((value, 0));
                ballot.len() - 1
            });
        let (_, voters) = ballot.get_mut(position)?;
        *voters |= acceptor_mask(vote.acceptor);
        Some(voters.count_ones() as usize)
    }
}

impl RequestedCommands {
    /// True if a client requested `command`.
    #[must_use]
    pub fn contains(&self, command: &Command) -> bool {
        self.0.get(&command.id.client).is_some_and(|commands| commands.contains(command))
    }

    /// Records a request. Duplicates are ignored.
    pub fn insert(&mut self, command: Command) {
        if !self.contains(&command) {
            let clients = Rc::make_mut(&mut self.0);
            clients.get_or_insert_with(command.id.client, SortedSet::new).insert(command);
        }
    }
}

/// Returns the bit mask for one acceptor.
#[must_use]
pub fn acceptor_mask(acceptor: NodeId) -> AcceptorMask {
    1_u64.checked_shl(acceptor.index() as u32).unwrap_or(0)
}

impl Monitor {
    /// Returns the role assignment at the start of the run.
    #[must_use]
    pub fn layout(&self) -> RoleLayout {
        self.layout.unwrap_or_default()
    }

    /// Records one observation.
    pub fn record(
        &mut self,
        observation: &Observation<'_, BasicPaxos>,
        cluster: &Cluster<'_, BasicPaxos>,
    ) {
        self.changes = Unhashed::default();
        let nodes = cluster.len();
        if self.layout.is_none() {
            self.layout = Some(RoleLayout::new(cluster.parameters, nodes));
            self.promised.resize(nodes, None);
            self.promised_at.resize(nodes, 0);
            self.highest_promise_sent.resize(nodes, None);
            self.latest_proposals.resize(nodes, None);
        }
        match *observation {
            Observation::Started { node } => {
                if !std::mem::replace(&mut self.has_started, true) {
                    self.record_initial_disks(cluster);
                }
                self.record_promise(node, cluster);
            }
            Observation::Stepped { node } => {
                self.record_promise(node, cluster);
                self.record_proposal(node, cluster);
            }
            Observation::Durable { node } => self.record_durable_vote(node, cluster),
            Observation::Crashed { node } => self.record_promise(node, cluster),
            Observation::Sent { from, message, .. } => self.record_sent(from, message),
            Observation::Requested { command, .. } => {
                self.requested_commands.insert(*command);
            }
            Observation::Delivered { delivery, .. } => {
                if let Some(value) = delivery.command() {
                    // A delivery contains only the round, not the full proposal number.
                    let id = ProposalId { round: delivery.epoch, node: NodeId::new(0) };
                    self.record_decision(Proposal { id, value });
                }
            }
            Observation::Replied { .. } => {}
        }
    }

    /// Records each node's initial durable state without checking properties.
    fn record_initial_disks(&mut self, cluster: &Cluster<'_, BasicPaxos>) {
        for node in cluster.nodes() {
            self.record_promise(node, cluster);
            if let Some(accepted) = cluster.image(node).and_then(|disk| disk.accepted) {
                self.requested_commands.insert(accepted.value);
                self.record_durable_vote(node, cluster);
            }
        }
    }

    fn record_promise(&mut self, node: NodeId, cluster: &Cluster<'_, BasicPaxos>) {
        let current = cluster.durable(node).and_then(|disk| disk.promised);
        if let Some(promised) = self.promised.get_mut(node.index()) {
            self.changes.promise_decreased = current < *promised;
            if std::mem::replace(promised, current) != current {
                self.promised_at[node.index()] = cluster.now;
            }
        }
    }

    fn record_proposal(&mut self, node: NodeId, cluster: &Cluster<'_, BasicPaxos>) {
        let phase = cluster.volatile(node).map(|node| node.proposer.phase());
        let Some(Phase::Accepting { proposal }) = phase else { return };
        if let Some(latest) = self.latest_proposals.get_mut(node.index())
            && latest.replace(*proposal) != Some(*proposal)
        {
            self.changes.proposals.push(*proposal);
        }
    }

    /// Records the vote that the node has persisted, if any.
    fn record_durable_vote(&mut self, node: NodeId, cluster: &Cluster<'_, BasicPaxos>) {
        if let Some(proposal) = cluster.image(node).and_then(|disk| disk.accepted) {
            self.record_vote(Vote { acceptor: node, proposal });
        }
    }

    fn record_sent(&mut self, from: NodeId, message: &Message) {
        match message {
            Message::Promise { id, .. } => {
                if let Some(highest_promise_sent) = self.highest_promise_sent.get_mut(from.index())
                {
                    *highest_promise_sent = (*highest_promise_sent).max(Some(*id));
                }
            }
            Message::Accepted { proposal } => {
                self.record_vote(Vote { acceptor: from, proposal: *proposal });
            }
            Message::Prepare { .. }
            | Message::Nack { .. }
            | Message::Accept { .. }
            | Message::Decide { .. } => {}
        }
    }

    fn record_vote(&mut self, vote: Vote) {
        let Some(count) = self.votes.insert(&vote) else { return };
        self.changes.votes.push(vote);
        if count == self.layout().quorum() {
            self.changes.chosen.push(vote.proposal);
            self.record_decision(vote.proposal);
        }
    }

    fn record_decision(&mut self, proposal: Proposal) {
        if self.decided_values.iter().all(|decided_values| decided_values.value != proposal.value) {
            self.decided_values.push(proposal);
        }
    }

    /// True if a quorum has voted for `value` with the same proposal number.
    #[must_use]
    pub fn is_chosen(&self, value: &Command) -> bool {
        let quorum = self.layout().quorum();
        let chosen = |(voted, voters): &(Command, AcceptorMask)| {
            voted == value && voters.count_ones() as usize >= quorum
        };
        self.votes.0.values().flatten().any(chosen)
    }
}
