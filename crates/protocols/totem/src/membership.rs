//! The membership protocol: the gather phase, consensus and the commit token (§6).

use quorate_core::{Argument, Cx, NodeId, NodeSet, SortedMap};

use crate::bugs;
use crate::message::{CommitToken, MemberEntry, Message, RING_STEP, RingId};
use crate::presentation::rules;
use crate::state::ring::{Ring, successor};
use crate::state::{Phase, Timer, Totem, set_timer};

/// The number of failed attempts in a row that a processor attributes to crashes and lost messages.
/// After these, it follows the paper: `fail_set` only grows, and a repeated failure enlarges it.
const FRESH_STARTS_MAX: usize = 3;

impl Totem {
    /// Installs a single-member ring with a fresh ring number, then enters the gather phase
    /// (§6.2.2).
    pub(crate) fn start(cx: &mut Cx<'_, Self>) -> Self {
        let me = cx.me;
        let number = next_ring_number(cx);
        let members = NodeSet::default().with(me);
        let ring = RingId { number, representative: me };
        cx.rule(&rules::STARTS, [me.into(), ring.into()]);
        let mut node = Self::new(me, Ring::new(ring, members));
        node.deliver_configuration(ring, members, cx);
        node.enter_gather(cx);
        node
    }

    /// Enters the gather phase: broadcasts Join and waits for matching Joins from all live
    /// processors.
    pub(crate) fn enter_gather(&mut self, cx: &mut Cx<'_, Self>) {
        self.phase = Phase::Gather { agreed: NodeSet::default().with(cx.me) };
        (self.forwarded_token, self.idle_token) = (None, None);
        for timer in [Timer::TokenLoss, Timer::TokenRetransmit, Timer::Announce] {
            cx.cancel_timer(timer);
        }
        if self.skips_gather_after_leaving(cx) {
            return;
        }
        self.send_join(cx);
        set_timer(Timer::Consensus, cx);
    }

    /// Broadcasts Join and schedules its retransmission.
    pub(crate) fn send_join(&self, cx: &mut Cx<'_, Self>) {
        cx.broadcast(Message::Join {
            proc_set: self.proc_set,
            fail_set: self.fail_set,
            ring_number: self.ring_number,
        });
        set_timer(Timer::Join, cx);
    }

    /// Handles a message from another ring. Starts merging the two rings if the sender is unknown
    /// to this processor.
    pub(crate) fn on_foreign_message(&mut self, from: NodeId, ring: RingId, cx: &mut Cx<'_, Self>) {
        let is_known = match &self.phase {
            Phase::Operational => self.ring.members.contains(from),
            Phase::Gather { .. } => self.proc_set.contains(from),
            Phase::Commit { .. } | Phase::Recovery(_) => true,
        };
        if is_known || self.previous_ring == Some(ring) || self.postpones_merge_with(from) {
            return;
        }
        cx.rule(&rules::HEARS_STRANGER, [cx.me.into(), from.into(), ring.into()]);
        self.proc_set = self.proc_set.with(from);
        self.enter_gather(cx);
    }

    /// Handles a Join message (Figure 4).
    pub(crate) fn on_join(
        &mut self,
        from: NodeId,
        peer_proc_set: NodeSet,
        failed: NodeSet,
        ring_number: u64,
        cx: &mut Cx<'_, Self>,
    ) {
        if !self.accepts_join(from, failed, ring_number, cx) || self.postpones_merge_with(from) {
            return;
        }
        let starts_gather = !matches!(self.phase, Phase::Gather { .. });
        self.ring_number = self.ring_number.max(ring_number);
        self.abandon_attempt(cx);
        let sets_changed = self.merge_sets(from, peer_proc_set, failed, cx);
        match self.phase {
            Phase::Commit { .. } | Phase::Recovery(_) => {
                cx.rule(&rules::GIVES_UP_ATTEMPT, [cx.me.into(), from.into()]);
            }
            Phase::Operational if !sets_changed => {
                cx.rule(&rules::JOINS_GATHERING, [cx.me.into(), from.into()]);
            }
            Phase::Operational | Phase::Gather { .. } => {}
        }
        // New information restarts the consensus, and a Join with equal sets counts toward it.
        if starts_gather || sets_changed {
            self.enter_gather(cx);
        }
        if (peer_proc_set, failed) == (self.proc_set, self.fail_set) {
            self.record_agreement(from, cx);
        } else if sets_changed && failed.contains(cx.me) && self.proposed_members().len() == 1 {
            // The others have excluded this processor, so there is no Join left to wait for.
            self.propose_ring(cx);
        }
    }

    /// Returns false if a Join must be ignored in the current phase.
    fn accepts_join(
        &self,
        from: NodeId,
        failed: NodeSet,
        ring_number: u64,
        cx: &Cx<'_, Self>,
    ) -> bool {
        // All members know the current ring number, so a Join from a member that carries a lower
        // number must have been sent before the ring formed.
        let is_stale = self.ring.members.contains(from) && ring_number < self.ring.id.number;
        if is_stale {
            return false;
        }
        let is_current_member =
            |members: NodeSet, ring: RingId| members.contains(from) && ring_number >= ring.number;
        match &self.phase {
            // The Join lists this processor as failed. Its sender will form a separate ring, and
            // the two rings will merge later.
            #[expect(clippy::needless_bool, reason = "a bug has a block of its own")]
            Phase::Operational if failed.contains(cx.me) => {
                if cx.bug(bugs::ACCEPTS_JOIN_MARKING_IT_FAILED) {
                    return true;
                }
                false
            }
            // The sender is leaving, which concerns only its own ring.
            Phase::Operational if failed.contains(from) => self.ring.members.contains(from),
            Phase::Operational | Phase::Gather { .. } => true,
            Phase::Commit { members, ring, .. } => is_current_member(*members, *ring),
            Phase::Recovery(recovery) => is_current_member(recovery.ring.members, recovery.ring.id),
        }
    }

    /// Merges the `proc_set` and `fail_set` of a Join into the local sets. Returns true if either
    /// local set changed.
    fn merge_sets(
        &mut self,
        from: NodeId,
        peer_proc_set: NodeSet,
        failed: NodeSet,
        cx: &mut Cx<'_, Self>,
    ) -> bool {
        if failed.contains(from) {
            return self.on_leave(from, cx);
        }
        if self.fail_set.contains(from) {
            return false;
        }
        let accused = if failed.contains(cx.me) {
            NodeSet::default().with(from)
        } else if self.ring.members.contains(from) {
            failed
        } else {
            // Figure 4 merges the whole set. However, an excluded processor that resumes accuses
            // the members that excluded it, and adopting that accusation would split a healthy
            // ring. Accusations of non-members must still be adopted, or two rings that try to
            // merge can disagree forever.
            failed.difference(self.ring.members)
        };
        if peer_proc_set.is_subset(self.proc_set) && accused.is_subset(self.fail_set) {
            return false; // The sender will get our sets in the next Join.
        }
        self.proc_set = self.proc_set.union(peer_proc_set);
        self.fail_set = self.fail_set.union(accused);
        let members = Argument::braced(self.proposed_members());
        cx.rule(&rules::LEARNS_SETS, [cx.me.into(), from.into(), members]);
        true
    }

    /// Records a matching Join. Once all live processors agree, the processor with the lowest ID
    /// proposes the ring.
    fn record_agreement(&mut self, from: NodeId, cx: &mut Cx<'_, Self>) {
        let proposed_members = self.proposed_members();
        let Phase::Gather { agreed } = &mut self.phase else {
            unreachable!("not in the gather phase")
        };
        let previously_agreed = std::mem::replace(agreed, agreed.with(from));
        if proposed_members.is_subset(previously_agreed) || !proposed_members.is_subset(*agreed) {
            return;
        }
        if proposed_members.first() == Some(cx.me) {
            self.propose_ring(cx);
        } else {
            set_timer(Timer::TokenLoss, cx); // Wait for the commit token.
        }
    }

    /// Handles the consensus timeout. Marks the processors that have not agreed as failed, and
    /// forms a single-member ring if no other processor remains.
    pub(crate) fn on_consensus_timeout(&mut self, cx: &mut Cx<'_, Self>) {
        let Phase::Gather { agreed } = self.phase else { return };
        let unresponsive = self.proposed_members().difference(agreed);
        if !unresponsive.is_empty() {
            cx.rule(&rules::CONSIDERS_FAILED, [cx.me.into(), unresponsive.into()]);
            self.fail_set = self.fail_set.union(unresponsive);
        }
        if self.proposed_members().len() == 1 {
            self.propose_ring(cx);
        } else if !unresponsive.is_empty() {
            self.enter_gather(cx);
        }
    }

    /// Abandons a proposed ring that all members had agreed to.
    fn abandon_attempt(&mut self, cx: &mut Cx<'_, Self>) {
        let (ring, members) = match &self.phase {
            Phase::Operational | Phase::Gather { .. } => return,
            Phase::Commit { ring, members, .. } => (*ring, *members),
            Phase::Recovery(recovery) => (recovery.ring.id, recovery.ring.members),
        };
        // Any member that installed the ring has already cleared its `fail_set`. If this processor
        // did not do the same, it might never agree with that member on a new membership. However,
        // termination needs sets that only grow, so the number of fresh starts is limited.
        if self.failed_attempts.len() < FRESH_STARTS_MAX {
            (self.proc_set, self.fail_set) = (members, NodeSet::default());
        }
        self.record_failed_attempt(members, cx);
        if cx.bug(bugs::REPORTS_WRONG_OLD_RING) {
            self.ring.id = ring;
        }
    }

    /// Forces an additional failure if the same membership has failed before, so that it is not
    /// proposed forever (§6.2.2; Agarwal, Figure 4.7). A ring of one always forms.
    fn record_failed_attempt(&mut self, members: NodeSet, cx: &mut Cx<'_, Self>) {
        let is_repeated = self.failed_attempts.contains(&members);
        self.failed_attempts.push(members);
        if self.failed_attempts.len() <= FRESH_STARTS_MAX || !is_repeated || members.len() == 1 {
            return;
        }
        // Every member chooses the one with the highest ID, which continues alone.
        let excluded = match members.iter().last() {
            Some(last) if last != cx.me => NodeSet::default().with(last),
            _ => members.without(cx.me),
        };
        cx.rule(&rules::FORCES_FAILURE, [cx.me.into(), Argument::braced(members), excluded.into()]);
        self.fail_set = self.fail_set.union(excluded);
    }

    /// Handles the token loss timeout, for either the regular token or the commit token.
    pub(crate) fn on_token_loss(&mut self, cx: &mut Cx<'_, Self>) {
        match self.active_ring() {
            Some(ring) => cx.rule(&rules::LOSES_TOKEN, [cx.me.into(), ring.id.into()]),
            None => cx.rule(&rules::MISSES_COMMIT_TOKEN, [cx.me.into()]),
        }
        if matches!(self.phase, Phase::Gather { .. }) {
            self.record_failed_attempt(self.proposed_members(), cx);
        } else {
            self.abandon_attempt(cx);
        }
        self.enter_gather(cx);
    }

    /// Marks a processor as failed because it has prevented the token's `aru` from advancing for
    /// too long (§6.2.2).
    pub(crate) fn mark_receive_failure(&mut self, node: NodeId, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::ACCUSES, [cx.me.into(), node.into()]);
        self.abandon_attempt(cx);
        self.fail_set = self.fail_set.with(node);
        self.enter_gather(cx);
    }

    /// Creates and sends the commit token. Only the representative (the member with the lowest ID)
    /// calls this.
    pub(crate) fn propose_ring(&mut self, cx: &mut Cx<'_, Self>) {
        let members = self.proposed_members();
        let ring = RingId { number: self.ring_number + RING_STEP, representative: cx.me };
        cx.rule(&rules::PROPOSES_RING, [cx.me.into(), ring.into(), members.into()]);
        self.enter_commit(
            CommitToken { ring, members, entries: SortedMap::new(), hop_count: 0 },
            cx,
        );
    }

    /// Handles the commit token on its first rotation, on its second rotation, or on its final
    /// return to the representative.
    pub(crate) fn on_commit_token(&mut self, token: &CommitToken, cx: &mut Cx<'_, Self>) {
        let Some(position) = token.members.iter().position(|member| member == cx.me) else {
            return;
        };
        let position = position as u64;
        let size = token.members.len() as u64;
        match &self.phase {
            // First rotation: each member adds its entry.
            Phase::Gather { .. } if token.hop_count == position => {
                let mut members_match = token.members == self.proposed_members();
                if cx.bug(bugs::ACCEPTS_ANY_COMMIT_TOKEN) {
                    members_match = true;
                }
                if members_match && token.ring.number > cx.durable().ring_number {
                    self.enter_commit(token.clone(), cx);
                } else {
                    cx.rule(&rules::REFUSES_RING, [cx.me.into(), token.ring.into()]);
                }
            }
            // First rotation of a newer attempt with the same members.
            Phase::Commit { ring, members, .. }
                if token.hop_count == position
                    && *members == token.members
                    && token.ring.number > ring.number =>
            {
                self.enter_commit(token.clone(), cx);
            }
            // Second rotation. The token must contain the entry that this processor wrote, because
            // it may be a retransmission from an earlier attempt or from before a crash.
            Phase::Commit { ring, entry, .. }
                if *ring == token.ring
                    && token.hop_count == position + size
                    && token.entries.get(&cx.me) == Some(entry) =>
            {
                self.enter_recovery(token, cx);
                self.forward_commit_token(token.clone(), cx);
            }
            // Final return: the representative replaces the commit token with the regular token.
            Phase::Recovery(recovery) if position == 0 && token.hop_count == 2 * size => {
                let mut is_first_return = recovery.ring.visits == 0;
                if cx.bug(bugs::CREATES_DUPLICATE_TOKEN) {
                    is_first_return = true;
                }
                if recovery.ring.id == token.ring && is_first_return {
                    self.create_token(token.ring, cx);
                }
            }
            _ => {}
        }
    }

    /// Enters the commit phase when the commit token first arrives, and records the state of this
    /// processor's old ring in the token.
    fn enter_commit(&mut self, mut token: CommitToken, cx: &mut Cx<'_, Self>) {
        let CommitToken { ring, members, .. } = token;
        cx.rule(&rules::COMMITS_ITSELF, [cx.me.into(), ring.into(), members.into()]);
        let entry = MemberEntry {
            old_ring: self.ring.id,
            aru: self.ring.aru,
            high_delivered: self.ring.delivered_seq,
            obligation_set: self.obligation_set,
        };
        token.entries.insert(cx.me, entry);
        self.ring_number = self.ring_number.max(ring.number);
        self.phase = Phase::Commit { ring, members, entry };
        for timer in [Timer::Join, Timer::Consensus, Timer::Announce] {
            cx.cancel_timer(timer);
        }
        self.forward_commit_token(token, cx);
    }

    fn forward_commit_token(&mut self, mut token: CommitToken, cx: &mut Cx<'_, Self>) {
        token.hop_count += 1;
        let next = successor(token.members, cx.me);
        self.forward_token(next, Message::Commit(token), cx);
    }
}

/// Persists and returns a ring number that this processor has never used.
fn next_ring_number(cx: &mut Cx<'_, Totem>) -> u64 {
    if cx.bug(bugs::REUSES_RING_NUMBER) && cx.durable().ring_number > 0 {
        return cx.durable().ring_number;
    }
    cx.durable_mut().ring_number += RING_STEP;
    cx.durable().ring_number
}
