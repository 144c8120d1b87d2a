//! Loop markers for liveness counterexamples.
//!
//! A liveness counterexample is an infinite loop, and its replay shows the first few iterations.
//! Markers in the scenario show where each iteration ends, and whether the cluster has returned to
//! its state at the start of the loop.
//!
//! If terms, ballots or counters keep growing, the behavior repeats, but the exact state does not.
//! States are therefore also compared by an abstract digest, which is a hash that ignores those
//! numbers.

use quorate_core::{CompactSort, Digest, Tick};

use crate::network::flight::{InFlightMessage, Packet};
use crate::record::Record;
use crate::world::World;

quorate_core::rules! {
    LOOP_BEGINS from "quorate explore --liveness" marks Iteration =
        "A loop starts here";
    COMES_BACK(iteration) from "quorate explore --liveness" marks Iteration =
        "Iteration {iteration} ends: every node is in the same state as at the start of the loop";
    COMES_LIKE(iteration) from "quorate zoo" marks Iteration =
        "Iteration {iteration} ends: the state is the same as at the start of the loop, except for \
         counters";
    COMES_OUT(iteration) from "quorate explore --liveness" marks Iteration =
        "Iteration {iteration} ends: at least one node's state differs from its state at the start \
         of the loop";
}

/// The state of the current loop.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Loop {
    /// The hash of all node states at the start of the loop.
    start_digest: u64,
    /// The abstract digest at the start of the loop.
    start_abstract_digest: u64,
    /// The number of completed iterations.
    iterations: u32,
}

impl World {
    /// Marks the start of a loop or the end of an iteration.
    pub(crate) fn mark_loop(&mut self, record: &mut Record) {
        let (digest, abstract_digest) =
            (self.digest_of_nodes(), self.abstract_digest(self.kernel.now));
        let fired = match &mut self.current_loop {
            None => {
                self.current_loop = Some(Loop {
                    start_digest: digest,
                    start_abstract_digest: abstract_digest,
                    iterations: 0,
                });
                LOOP_BEGINS.fired([])
            }
            Some(Loop { start_digest, start_abstract_digest, iterations }) => {
                *iterations = iterations.saturating_add(1);
                let rule = match () {
                    () if *start_digest == digest => &COMES_BACK,
                    () if *start_abstract_digest == abstract_digest => &COMES_LIKE,
                    () => &COMES_OUT,
                };
                rule.fired([(*iterations).into()])
            }
        };
        record.update_current(|event| event.rules.push(fired));
    }

    /// Returns a digest that ignores counters and clients. It covers each node's status, role,
    /// timers and number of pending writes. It also covers the kind and link of each message in
    /// flight. Times are relative to `since`.
    #[must_use]
    pub fn abstract_digest(&self, since: Tick) -> u64 {
        let mut digest = Digest::default();
        for (process, host) in self.nodes.processes().iter().zip(self.nodes.hosts().iter()) {
            digest.word(process.status as u64);
            digest.word(Digest::of(&process.node.summary().map(|summary| summary.role.id)));
            let mut timers: Vec<_> = host.timers().map(|it| (it.code, it.deadline)).collect();
            timers.compact_sort_by(Ord::cmp);
            for (code, deadline) in &timers {
                digest.word(u64::from(code.kind) << 16 | u64::from(code.subject));
                digest.word(deadline.saturating_sub(since));
            }
            digest.word(timers.len() as u64);
            digest.word(host.writes_pending() as u64);
        }
        let mut messages: Vec<_> =
            self.in_flight().filter_map(|it| Some((it.arrives_at, message_hash(it)?))).collect();
        messages.compact_sort_by(Ord::cmp);
        for (arrives, hash) in &messages {
            digest.word(arrives.saturating_sub(since));
            digest.word(*hash);
        }
        digest.word(messages.len() as u64);
        digest.finish()
    }

    /// Returns a hash of the volatile and durable state of all nodes.
    #[must_use]
    pub fn digest_of_nodes(&self) -> u64 {
        let protocol = self.kernel.setup.protocol;
        let mut digest = Digest::default();
        for process in self.nodes.processes() {
            digest.word(process.status as u64);
            digest.word(process.node.digest());
            digest.word(protocol.disk_digest(&*process.image));
        }
        digest.finish()
    }
}

/// Hashes the link, kind and loss status of a protocol message. Returns `None` for client traffic.
fn message_hash(flight: &InFlightMessage) -> Option<u64> {
    match &flight.packet {
        Packet::Message(message) => {
            let kind = message.kind() as u64;
            Some(Digest::of(&(flight.id.from, flight.id.to, kind, flight.loss)))
        }
        Packet::Request(..) | Packet::Reply(..) => None,
    }
}
