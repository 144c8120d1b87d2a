//! Reconfiguration: membership changes are decided in the log (*Paxos Made Simple* §3).
//!
//! A non-member still learns decisions, but can neither lead nor depose a leader.

use quorate_core::{AdminCommand, Cx, DeliveredContent, Delivery, NodeId, NodeSet, Subject};

use crate::multi::message::Message;
use crate::multi::presentation::rules;
use crate::multi::settings::Settings;
use crate::multi::state::{Decree, LeaderState, MultiPaxos, Proposal, Role};
use crate::multi::{bugs, meta};

impl MultiPaxos {
    /// Handles a membership change command. Non-leaders ignore it.
    pub(crate) fn handle_admin_command(&mut self, command: AdminCommand, cx: &mut Cx<'_, Self>) {
        let (Role::Leader(leadership), Some(node)) = (&mut self.role, command.subject) else {
            cx.rule(&rules::IGNORES_ORDER, [cx.me.into()]);
            return;
        };
        leadership
            .requests
            .push_back(Decree::Member(node, command.kind == meta::ADD_MEMBER_COMMAND));
        self.propose(cx);
    }

    /// Reports the membership changes that a former leader had accepted, but not seen chosen.
    pub(crate) fn report_unfinished_changes(
        &self,
        leadership: &LeaderState,
        cx: &mut Cx<'_, Self>,
    ) {
        for slot in self.last_executed + 1..leadership.slot_in {
            let decree = cx.durable().accepted.get(slot).map(|proposal| proposal.decree);
            if matches!(decree, Some(Decree::Member(..))) && !self.decisions.contains(slot) {
                cx.rule(&rules::ABANDONS_CHANGE, [cx.me.into(), slot.into()]);
            }
        }
        if leadership.requests.iter().any(|decree| matches!(decree, Decree::Member(..))) {
            cx.rule(&rules::DROPS_CHANGE, [cx.me.into()]);
        }
    }

    /// True if `command` adds an existing member or removes a non-member, according to this
    /// server's latest configuration. A leader still proposes such a command.
    #[must_use]
    pub fn is_redundant(&self, command: AdminCommand) -> bool {
        let is_addition = command.kind == meta::ADD_MEMBER_COMMAND;
        command
            .subject
            .is_some_and(|node| self.config.members.is_member(node, u64::MAX) == is_addition)
    }

    /// Applies a membership change, which takes effect α slots later (*Paxos Made Simple* §3).
    pub(crate) fn change_members(
        &mut self,
        node: NodeId,
        is_addition: bool,
        slot: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        let first_slot = slot.saturating_add(Settings::of(cx).window);
        let nodes = cx.nodes;
        self.config.members.apply_change(node, is_addition, first_slot, nodes);
        if !is_addition && self.config.members.is_member(node, first_slot) {
            cx.rule(&rules::KEEPS_MEMBER, [cx.me.into(), node.into()]);
        } else {
            cx.rule(&rules::CHANGES_MEMBERS, [cx.me.into(), first_slot.into()]);
        }
        let non_members = self.config.members.non_members(first_slot);
        let members =
            (0..nodes as u16).map(NodeId::new).collect::<NodeSet>().difference(non_members);
        let content = DeliveredContent::Notice { kind: 0, subject: Subject::Nodes(members) };
        cx.deliver(Delivery { log: 0, slot, epoch: 0, content });
    }

    /// Returns a no-op if a membership change takes effect only after `slot`, so that the change
    /// completes without client traffic.
    pub(crate) fn reconfiguration_no_op(&self, slot: u64) -> Option<Decree> {
        (slot < self.config.members.latest_first_slot()).then_some(Decree::NoOp)
    }

    /// Persists the decisions once a new configuration takes over, so that a restarted server does
    /// not need the old members to learn them again.
    pub(crate) fn persist_handover(&self, cx: &mut Cx<'_, Self>) {
        let first_slot = self.config.members.first_slot_of(self.last_executed + 1);
        if cx.durable().chosen().max(cx.durable().snapshot.slot) + 1 < first_slot {
            self.persist_decisions(cx);
        }
    }

    /// True if `node` is a member for the next slot, according to this server's configuration.
    /// Non-members can neither lead nor depose a leader.
    pub(crate) fn is_member(&self, node: NodeId, cx: &Cx<'_, Self>) -> bool {
        if cx.bug(bugs::IGNORES_MEMBERSHIP) {
            return true;
        }
        self.config.members.is_member(node, self.last_executed + 1)
    }

    /// Requests more promises if a membership change has left the next slot without a phase 1
    /// quorum.
    pub(crate) fn prepare_new_members(&mut self, cx: &mut Cx<'_, Self>) {
        let ballot = cx.durable().promised;
        let first_slot = self.last_executed + 1;
        let leadership = self.role.leadership();
        let promised = leadership.scout.promised_by;
        if !self.config.is_phase_1_quorum(leadership.slot_in, promised) {
            for peer in cx.peers().filter(|peer| !promised.contains(*peer)) {
                cx.send_unsynced(peer, Message::Prepare { ballot, first_slot });
            }
        }
    }

    /// Records a promise that arrives after the election. Later slots may have a different
    /// membership and need this promise to form a quorum.
    pub(crate) fn on_late_promise(
        &mut self,
        from: NodeId,
        accepted: &[(u64, Proposal)],
        cx: &mut Cx<'_, Self>,
    ) {
        let leadership = self.role.leadership_mut();
        let unproposed = accepted.iter().filter(|(slot, _)| *slot >= leadership.slot_in).copied();
        let unproposed: Vec<_> = unproposed.collect();
        let last = unproposed.last().map_or(0, |(slot, _)| *slot);
        leadership.recovered_up_to = leadership.recovered_up_to.max(last);
        leadership.scout.add(from, &unproposed);
        self.propose(cx);
    }

    /// Gives up leadership or a campaign if this server is no longer a member.
    pub(crate) fn step_down_if_removed(&mut self, cx: &mut Cx<'_, Self>) {
        if self.config.members.is_member(self.me, self.last_executed + 1) {
            return;
        }
        if self.role.is_leader() {
            // A final heartbeat lets the others learn the new membership.
            self.broadcast_heartbeat(cx);
            self.step_down(cx);
        } else if !self.is_member(self.me, cx) {
            self.role = Role::Follower;
        }
    }

    /// Handles a non-member's election timeout. Returns false if this server is a member.
    pub(crate) fn abstains_as_non_member(&mut self, cx: &mut Cx<'_, Self>) -> bool {
        let me = cx.me;
        if self.is_member(me, cx) {
            return false;
        }
        // Clear the known leader. Otherwise, this server would redirect clients to that leader
        // forever.
        self.leader = None;
        // Broadcast the log, because this may be the only remaining server that has the current
        // membership.
        cx.rule(&rules::TELLS_MEMBERS, [me.into()]);
        cx.broadcast(Message::Learn(self.collect_chosen_slots(1, cx.durable())));
        true
    }

    /// The timeout of a non-member is three times as long.
    pub(crate) fn election_timeout_multiplier(&self) -> u64 {
        if self.config.members.is_member(self.me, self.last_executed + 1) { 1 } else { 3 }
    }

    /// Follows a leader despite its stale ballot, because a non-member's promise does not count
    /// toward any quorum. Returns false if this server is a member.
    pub(crate) fn follows_as_non_member(&mut self, leader: NodeId, cx: &mut Cx<'_, Self>) -> bool {
        if self.is_member(cx.me, cx) {
            return false;
        }
        self.follow(leader, cx);
        true
    }

    /// Rejects a candidate that is not a member, and sends the chosen slots that the candidate is
    /// missing. Returns true if the candidate was rejected. A candidate that has executed more
    /// slots than this server is never rejected, because it may have a newer configuration.
    pub(crate) fn rejects_non_member(
        &self,
        candidate: NodeId,
        first_slot: u64,
        cx: &mut Cx<'_, Self>,
    ) -> bool {
        if first_slot > self.last_executed + 1 || self.is_member(candidate, cx) {
            return false;
        }
        cx.rule(&rules::TURNS_AWAY, [cx.me.into(), candidate.into()]);
        if first_slot <= self.last_executed {
            cx.send(candidate, Message::Learn(self.collect_chosen_slots(first_slot, cx.durable())));
        }
        true
    }

    /// Sends the chosen slots to a leader that has missed a membership change. Such a leader
    /// ignores the Nacks of new members, and its heartbeats could keep them from electing a
    /// successor.
    pub(crate) fn update_outdated_leader(
        &self,
        leader: NodeId,
        chosen: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if chosen + 1 < self.config.members.first_slot_of(self.last_executed + 1) {
            self.send_catch_up(leader, chosen + 1, cx);
        }
    }

    /// True unless the sender is a member of the current configuration or of a known future one.
    pub(crate) fn ignores_non_member_nack(&self, from: NodeId, cx: &mut Cx<'_, Self>) -> bool {
        let mut is_member = self.config.members.is_member_from(from, self.last_executed + 1);
        if cx.bug(bugs::IGNORES_MEMBERSHIP) {
            is_member = true;
        }
        if !is_member && !matches!(self.role, Role::Follower) {
            cx.rule(&rules::IGNORES_REFUSAL, [cx.me.into(), from.into()]);
        }
        !is_member
    }
}
