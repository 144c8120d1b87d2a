//! The hooks that distinguish two-phase commit, three-phase commit and Paxos Commit.

use std::fmt::Debug;

use quorate_core::diagrams::Note;
use quorate_core::status::Ability;
use quorate_core::{
    AdminCommand, Cluster, Meta, NodeId, NodeSet, NodeView, Parameters, Property, Role, RuleFired,
    RuleInfo, StableHash,
};

use crate::bugs::SharedBugs;
use crate::message::{Body, Message};
use crate::node::{Cx, Site};
use crate::state::ballot::QuorumTracker;
use crate::state::disk::{COORDINATOR, Decision, TransactionId};
use crate::status::Deciders;

/// An atomic commit protocol. `Self` is the volatile state that it adds to a [`Site`].
pub trait Variant: Clone + Default + StableHash + 'static {
    /// The protocol-specific message type.
    type Message: quorate_core::Message + Copy;
    /// The protocol-specific log record for a transaction.
    type Record: Copy + Default + StableHash + Debug;

    /// The protocol's metadata.
    const META: &'static Meta;
    /// The protocol's properties: a prefix of [`crate::checks::properties::PROPERTIES`].
    const PROPERTIES: &'static [Property];
    /// The indexes of the shared bugs in `META`.
    const BUGS: SharedBugs;
    /// The rules that a complete set of votes or replies enables.
    const QUORUM_RULES: &'static [&'static RuleInfo];

    /// The recipients of a Yes vote.
    fn vote_recipients(_cx: &Cx<'_, Self>) -> NodeSet {
        NodeSet::default().with(COORDINATOR)
    }

    /// True if a site that has not prepared the transaction has already aborted it. A protocol
    /// overrides this only to inject a bug of its own.
    fn has_aborted(transaction: TransactionId, cx: &Cx<'_, Self>) -> bool {
        cx.durable().entry(transaction).decision.is_some()
    }

    /// Handles one of the protocol's admin commands.
    fn on_admin_command(_site: &mut Site<Self>, _command: AdminCommand, cx: &mut Cx<'_, Self>) {
        cx.decline();
    }

    /// Handles a Yes vote for a transaction that this site has not decided.
    fn on_yes(
        site: &mut Site<Self>,
        from: NodeId,
        transaction: TransactionId,
        cx: &mut Cx<'_, Self>,
    );

    /// Handles a protocol-specific message.
    fn on_message(
        site: &mut Site<Self>,
        from: NodeId,
        transaction: TransactionId,
        message: Self::Message,
        cx: &mut Cx<'_, Self>,
    );

    /// Runs the termination protocol after the open transaction times out.
    fn terminate(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_, Self>);

    /// Resumes the transaction that was open when the site crashed.
    fn recover(site: &mut Site<Self>, transaction: TransactionId, cx: &mut Cx<'_, Self>) {
        Self::terminate(site, transaction, cx);
    }

    /// Logs the global decision and broadcasts it.
    fn decide(
        site: &mut Site<Self>,
        transaction: TransactionId,
        decision: Decision,
        cx: &mut Cx<'_, Self>,
    ) {
        site.log_decision(transaction, decision, cx);
        cx.broadcast(Message { transaction, body: Body::Decision(decision) });
    }

    /// Acknowledges the coordinator's decision, if the protocol requires it.
    fn acknowledge(_transaction: TransactionId, _decision: Decision, _cx: &mut Cx<'_, Self>) {}

    /// Resends unacknowledged decisions.
    fn resend(&self, _cx: &mut Cx<'_, Self>) {}

    /// Rebuilds the volatile state from the log, and resumes the work on decided transactions.
    fn restore(_cx: &mut Cx<'_, Self>) -> Self {
        Self::default()
    }

    /// Clears the volatile state of the open transaction. Called when the transaction is decided or
    /// another leader takes over.
    fn clear_transaction_state(&mut self) {
        *self = Self::default();
    }

    /// The sites that can end a site's uncertainty.
    fn deciders(parameters: &Parameters, nodes: usize) -> Deciders;

    /// True if the given sites can decide any transaction without the remaining sites.
    fn is_quorum(sites: NodeSet, cluster: &Cluster<'_, Site<Self>>) -> bool {
        Self::deciders(cluster.parameters, cluster.len()).ability(sites) == Ability::Able
    }

    /// True if a coordinator with this record may abort its open transaction on its own.
    fn coordinator_may_abort(record: Self::Record) -> bool;

    /// True if `record` supports `decision`. Once a quorum has logged such records, any site may
    /// make that decision without the coordinator.
    fn justifies(_record: Self::Record, _decision: Decision, _participants: NodeSet) -> bool {
        false
    }

    /// True if the protocol lets uncertain sites decide from their local state after a timeout.
    fn decides_by_timeout(_cluster: &Cluster<'_, Site<Self>>) -> bool {
        false
    }

    /// Returns the role to display for an undecided site, or `None` if `record` shows that the site
    /// is still in the prepared state.
    fn role(_record: Self::Record) -> Option<&'static Role> {
        None
    }

    /// Returns the other participants that are known to have voted Yes, based on `record`.
    fn known_votes(_record: Self::Record, _participants: NodeSet) -> NodeSet {
        NodeSet::default()
    }

    /// Returns the replies to the current ballot, or `None` if this site is not leading a ballot.
    fn tally(&self) -> Option<QuorumTracker> {
        None
    }

    /// Returns the diagram note for a rule, given the record of the site's current transaction.
    fn diagram_note(_record: Self::Record, _fired: &RuleFired) -> Option<Note> {
        None
    }

    /// Adds a record's fields to the site's view.
    fn add_record_fields(record: Self::Record, view: &mut NodeView);
}
