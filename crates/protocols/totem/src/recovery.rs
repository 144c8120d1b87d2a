//! The recovery protocol: members exchange messages from their old rings, then install the new ring
//! atomically (§7).

use quorate_core::{Argument, Cx, DeliveredContent, Delivery, NodeId, NodeSet, Subject};

use crate::bugs;
use crate::message::{CommitToken, Content, Message, RegularMessage, RingId, Token};
use crate::meta::notice;
use crate::presentation::rules;
use crate::state::ring::Ring;
use crate::state::{Phase, Recovery, Timer, Totem};

impl Totem {
    /// Starts recovery on the commit token's second rotation. By then, the token contains an entry
    /// from every member.
    pub(crate) fn enter_recovery(&mut self, token: &CommitToken, cx: &mut Cx<'_, Self>) {
        cx.durable_mut().ring_number = token.ring.number;
        let old_ring = self.ring.id;
        let same_ring_entries =
            token.entries.iter().filter(|(_, entry)| entry.old_ring == old_ring);
        let transitional_members: NodeSet =
            same_ring_entries.clone().map(|(node, _)| *node).collect();
        let aru = same_ring_entries.clone().map(|(_, entry)| entry.aru).min().unwrap_or(0);
        let high_ring_delivered =
            same_ring_entries.clone().map(|(_, entry)| entry.high_delivered).max().unwrap_or(0);
        let obligation_set = same_ring_entries
            .fold(transitional_members, |senders, (_, entry)| senders.union(entry.obligation_set));
        let needs_retransmit = |(number, content): (u64, &Content)| {
            (number > aru && matches!(content, Content::New(_))).then_some(number)
        };
        let mut retransmit_queue: Vec<u64> =
            self.ring.messages().filter_map(needs_retransmit).collect();
        if cx.bug(bugs::SKIPS_RECOVERY_RETRANSMISSION) {
            retransmit_queue.clear();
        }
        let arguments =
            [cx.me.into(), transitional_members.into(), aru.into(), retransmit_queue.len().into()];
        cx.rule(&rules::RECOVERS, arguments);
        self.phase = Phase::Recovery(Recovery {
            ring: Ring::new(token.ring, token.members),
            transitional_members,
            obligation_set,
            high_ring_delivered,
            retransmit_queue,
            flag_clear_visits: 0,
            install_seq: 0,
            caught_up_visits: 0,
        });
    }

    /// Creates the new ring's token. The representative calls this after the commit token's second
    /// rotation.
    pub(crate) fn create_token(&mut self, ring: RingId, cx: &mut Cx<'_, Self>) {
        cx.rule(&rules::STARTS_TOKEN, [cx.me.into(), ring.into()]);
        self.forwarded_token = None;
        cx.cancel_timer(Timer::TokenRetransmit);
        let token = Token {
            ring,
            token_seq: 0,
            seq: 0,
            aru: 0,
            aru_id: None,
            rtr: Vec::new(),
            fcc: 0,
            backlog: 0,
            retrans_flg: None,
        };
        self.process_token(token, cx);
    }

    /// Broadcasts messages from the old ring. Each message is assigned a sequence number in the new
    /// ring, so that the normal retransmission mechanism handles losses.
    pub(crate) fn send_recovered(
        &mut self,
        token: &mut Token,
        broadcast_budget: &mut u32,
        cx: &mut Cx<'_, Self>,
    ) {
        debug_assert!(matches!(self.phase, Phase::Recovery(_)), "not in the recovery phase");
        while let Phase::Recovery(recovery) = &mut self.phase
            && !recovery.retransmit_queue.is_empty()
            && *broadcast_budget > 0
        {
            let number = recovery.retransmit_queue.remove(0);
            let Some(Content::New(original)) = self.ring.get(number).copied() else { continue };
            token.seq += 1;
            *broadcast_budget -= 1;
            cx.rule(&rules::HANDS_ON, [cx.me.into(), number.into(), original.ring.into()]);
            recovery.ring.insert(token.seq, Content::Recovered(original));
            self.broadcast_unless_left(
                Message::Recovered { ring: token.ring, seq: token.seq, original },
                cx,
            );
        }
    }

    /// Handles a recovered message, which may come from any member's old ring.
    pub(crate) fn on_recovered(
        &mut self,
        from: NodeId,
        ring: RingId,
        number: u64,
        original: &RegularMessage,
        cx: &mut Cx<'_, Self>,
    ) {
        let Phase::Recovery(recovery) = &mut self.phase else {
            if ring == self.ring.id {
                self.ring.insert(number, Content::Recovered(*original));
                self.deliver_ready(cx);
            } else {
                self.on_foreign_message(from, ring, cx);
            }
            return;
        };
        let is_new =
            recovery.ring.id == ring && recovery.ring.insert(number, Content::Recovered(*original));
        if is_new && original.ring == self.ring.id {
            // Another member has retransmitted this message, so drop it from the queue.
            recovery.retransmit_queue.retain(|queued_seq| *queued_seq != original.seq);
        }
    }

    /// Advances recovery on a token visit. Installs the ring once every member has received all
    /// recovered messages. The token's `aru` must confirm this on two consecutive visits.
    pub(crate) fn advance_recovery(&mut self, token: &mut Token, cx: &mut Cx<'_, Self>) {
        let Phase::Recovery(recovery) = &mut self.phase else { return };
        // Only the member that set the flag may clear it.
        match token.retrans_flg {
            None if !recovery.retransmit_queue.is_empty() => token.retrans_flg = Some(cx.me),
            Some(setter) if setter == cx.me && recovery.retransmit_queue.is_empty() => {
                token.retrans_flg = None;
            }
            _ => {}
        }
        recovery.flag_clear_visits =
            if token.retrans_flg.is_none() { recovery.flag_clear_visits + 1 } else { 0 };
        if recovery.flag_clear_visits == 2 {
            recovery.install_seq = token.seq;
        }
        let has_all_recovered =
            recovery.flag_clear_visits >= 2 && recovery.ring.aru >= recovery.install_seq;
        let is_complete = recovery.flag_clear_visits >= 3 && token.aru >= recovery.install_seq;
        recovery.caught_up_visits = if is_complete { recovery.caught_up_visits + 1 } else { 0 };
        let should_install = recovery.caught_up_visits == 2;
        if cx.bug(bugs::DISCARDS_RECOVERED_MESSAGES) && !should_install {
            return;
        }
        if has_all_recovered {
            self.retain_recovered();
        }
        if should_install {
            self.install(cx);
        }
    }

    /// Adds the recovered messages to the old ring's buffer and records the obligation to deliver
    /// them. Forwarding the token acknowledges these messages. Other members may then assume that
    /// this processor will deliver them, even if it never installs the new ring.
    fn retain_recovered(&mut self) {
        let Phase::Recovery(recovery) = &self.phase else {
            unreachable!("the processor should be in the recovery phase")
        };
        self.obligation_set = recovery.obligation_set;
        for (_, content) in recovery.ring.messages() {
            match content {
                Content::Recovered(old) if old.ring == self.ring.id => {
                    self.ring.insert(old.seq, Content::New(*old));
                }
                Content::Recovered(_) | Content::New(_) => {}
            }
        }
    }

    /// Installs the new ring. Delivers the following, in order:
    ///
    /// 1. The messages that are still deliverable in the old regular configuration.
    /// 2. The transitional configuration.
    /// 3. The remaining old messages.
    /// 4. The new regular configuration.
    fn install(&mut self, cx: &mut Cx<'_, Self>) {
        let Phase::Recovery(recovery) = std::mem::replace(&mut self.phase, Phase::Operational)
        else {
            unreachable!("the processor should be in the recovery phase");
        };
        let Recovery { ring, transitional_members, obligation_set, high_ring_delivered, .. } =
            recovery;
        let old_ring_number = self.ring.id.number;
        if cx.bug(bugs::REDELIVERS_ON_INSTALL) {
            let first = self.ring.messages().next().map(|(number, _)| number);
            self.ring.delivered_seq = first.map_or(self.ring.delivered_seq, |first| first - 1);
        }
        while let Some(content) = self.ring.get(self.ring.delivered_seq + 1).copied() {
            match content {
                Content::New(old) if old.safe && old.seq > high_ring_delivered => break,
                Content::New(old) => self.deliver(&old, old_ring_number, cx),
                Content::Recovered(_) => self.ring.delivered_seq += 1,
            }
        }
        let epoch = self.deliver_transitional(ring.id, transitional_members, cx);
        self.deliver_remaining(obligation_set, epoch, cx);
        cx.rule(&rules::INSTALLS, [cx.me.into(), ring.id.into(), ring.members.into()]);
        self.deliver_configuration(ring.id, ring.members, cx);
        self.failed_attempts.clear();
        self.previous_ring = Some(self.ring.id);
        (self.proc_set, self.fail_set) = (ring.members, NodeSet::default());
        self.obligation_set = NodeSet::default();
        self.ring = ring;
        self.start_settling();
        self.start_announcing(cx);
    }

    /// Delivers the transitional configuration that leads to `new_ring`, and returns its number.
    fn deliver_transitional(
        &self,
        new_ring: RingId,
        members: NodeSet,
        cx: &mut Cx<'_, Self>,
    ) -> u64 {
        if cx.bug(bugs::SKIPS_TRANSITIONAL_CONFIGURATION) {
            return self.ring.id.number;
        }
        if members != self.ring.members {
            cx.rule(&rules::INSTALLS_TRANSITIONAL, [cx.me.into(), Argument::braced(members)]);
        }
        let transitional = new_ring.transitional(members);
        self.deliver_configuration(transitional, members, cx);
        transitional.number
    }

    /// Delivers the old ring's remaining messages. After a gap, only messages from senders in the
    /// obligation set are delivered, because messages from other senders may depend on the missing
    /// message.
    fn deliver_remaining(&mut self, obligation_set: NodeSet, epoch: u64, cx: &mut Cx<'_, Self>) {
        let delivered = self.ring.delivered_seq;
        let remaining = self.ring.messages().filter(|(number, _)| *number > delivered);
        let remaining: Vec<RegularMessage> = remaining
            .filter_map(|(_, content)| match content {
                Content::New(regular) => Some(*regular),
                Content::Recovered(_) => None,
            })
            .collect();
        let contiguous_seq = self.ring.aru;
        for regular in remaining {
            let mut must_deliver =
                regular.seq <= contiguous_seq || obligation_set.contains(regular.sender);
            if cx.bug(bugs::DROPS_BEYOND_GAP) {
                must_deliver = regular.seq <= contiguous_seq;
            }
            if cx.bug(bugs::DELIVERS_BEYOND_GAP) {
                must_deliver = true;
            }
            let arguments = [cx.me.into(), regular.command.operation.into(), regular.seq.into()];
            if must_deliver {
                cx.rule(&rules::DELIVERS_TRANSITIONAL, arguments);
                self.deliver(&regular, epoch, cx);
            } else {
                cx.rule(&rules::LEAVES_OUT, arguments);
            }
        }
    }

    /// Delivers a configuration change to the application.
    pub(crate) fn deliver_configuration(
        &self,
        id: RingId,
        members: NodeSet,
        cx: &mut Cx<'_, Self>,
    ) {
        let kind = if id.is_transitional() { notice::TRANSITIONAL } else { notice::REGULAR };
        cx.deliver(Delivery {
            log: id.code(),
            slot: 0,
            epoch: id.number,
            content: DeliveredContent::Notice { kind, subject: Subject::Nodes(members) },
        });
    }
}
