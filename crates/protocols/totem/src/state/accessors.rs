//! The constructor and queries for the state of a processor.

use quorate_core::{Command, NodeId, NodeSet, SharedVec, Unhashed};

use crate::message::{Content, RingId};
use crate::state::ring::Ring;
use crate::state::{Phase, Totem};

impl Totem {
    pub(crate) fn new(me: NodeId, ring: Ring) -> Self {
        let (number, members) = (ring.id.number, ring.members);
        Self {
            me,
            phase: Phase::Operational,
            ring,
            previous_ring: None,
            send_queue: Vec::new(),
            proc_set: members,
            fail_set: NodeSet::default(),
            failed_attempts: Vec::new(),
            settling_visits: 0,
            early_merges: 0,
            ring_number: number,
            obligation_set: NodeSet::default(),
            has_left: false,
            forwarded_token: None,
            idle_token: None,
            log: SharedVec::new(),
            application: Unhashed::default(),
            visits: Unhashed(Vec::new()),
        }
    }

    /// Returns the ring in which a token is circulating: the installed ring, or the new ring during
    /// recovery.
    pub(crate) const fn active_ring(&mut self) -> Option<&mut Ring> {
        match &mut self.phase {
            Phase::Operational => Some(&mut self.ring),
            Phase::Recovery(recovery) => Some(&mut recovery.ring),
            Phase::Gather { .. } | Phase::Commit { .. } => None,
        }
    }

    /// Returns the ring that is currently accepting messages, if its ID is `id`. This is the new
    /// ring during recovery, and the installed ring at all other times.
    pub(crate) fn receiving_ring(&mut self, id: RingId) -> Option<&mut Ring> {
        let ring = match &mut self.phase {
            Phase::Recovery(recovery) => &mut recovery.ring,
            Phase::Operational | Phase::Gather { .. } | Phase::Commit { .. } => &mut self.ring,
        };
        (ring.id == id).then_some(ring)
    }

    /// Returns the ring whose token this processor is holding.
    pub(crate) const fn ring_of_held_token(&mut self) -> &mut Ring {
        self.active_ring()
            .expect("a processor holds the token only while operational or recovering")
    }

    /// Returns the commands that this processor has received or queued, and has not delivered.
    pub(crate) fn undelivered_commands(&self) -> Vec<Command> {
        let ring = &self.ring;
        let mut commands = Vec::new();
        for (seq, content) in ring.messages() {
            // Once a ring is installed, its recovered messages only fill sequence numbers.
            if let Content::New(regular) = content
                && seq > ring.delivered_seq
            {
                commands.push(regular.command);
            }
        }

        // Until then, the new ring may have the only copy of a message.
        if let Phase::Recovery(recovery) = &self.phase {
            for (_, Content::New(regular) | Content::Recovered(regular)) in recovery.ring.messages()
            {
                let is_delivered = regular.ring == ring.id && regular.seq <= ring.delivered_seq;
                if !is_delivered && !commands.contains(&regular.command) {
                    commands.push(regular.command);
                }
            }
        }

        commands.extend(self.send_queue.iter().map(|queued| queued.command));
        commands
    }

    /// Returns the proposed members of the next ring: `proc_set` minus `fail_set`.
    #[must_use]
    pub fn proposed_members(&self) -> NodeSet {
        self.proc_set.difference(self.fail_set)
    }
}
