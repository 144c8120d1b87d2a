//! The simulation kernel: simulated time, randomness and the event queue.

use quorate_core::random::Random;
use quorate_core::{Digest, Tick, Transport};

use crate::action::Timestamp;
use crate::client::{Arrivals, ClientPolicy};
use crate::queue::Queue;
use crate::setup::{NODES_MAX, Setup};

/// The state shared by the network, clients, disks and timers. Each component borrows it while
/// handling an event.
#[derive(Clone)]
pub(crate) struct Kernel {
    pub(crate) setup: Setup,
    pub(crate) random: Random,
    pub(crate) now: Tick,
    /// The number of events in the current tick so far.
    pub(crate) index: u32,
    /// The number of the current event, starting at 1.
    pub(crate) events: u64,
    pub(crate) digest: Digest,
    pub(crate) queue: Queue,
    /// The most by which granularity and jitter can lengthen any timeout that was set so far.
    pub(crate) timer_lateness_percent: u64,
    pub(crate) client_policy: ClientPolicy,
    pub(crate) arrivals: Arrivals,
}

impl Kernel {
    pub(crate) fn new(setup: &Setup) -> Self {
        let (random, digest, queue) =
            (Random::new(setup.seed), Digest::default(), Queue::default());
        Self {
            setup: *setup,
            random,
            now: 0,
            index: 0,
            events: 0,
            digest,
            queue,
            timer_lateness_percent: 0,
            client_policy: ClientPolicy::Scripted,
            arrivals: Arrivals::default(),
        }
    }

    pub(crate) fn cluster_size(&self) -> usize {
        self.setup.nodes.min(NODES_MAX).into()
    }

    /// False if every link ignores the loss rates.
    pub(crate) fn applies_loss_rates(&self) -> bool {
        self.setup.network.transport != Transport::Stream || self.client_policy.has_own_transport()
    }

    pub(crate) const fn timestamp(&self) -> Timestamp {
        Timestamp { tick: self.now, index: self.index }
    }

    /// Advances the clock to `tick`. Does nothing if `tick` is in the past.
    pub(crate) const fn advance_to(&mut self, tick: Tick) {
        if tick > self.now {
            (self.now, self.index) = (tick, 0);
        }
    }

    /// Increments the event count for a new event or action.
    pub(crate) const fn count_event(&mut self) {
        self.events += 1;
        self.digest.word(self.now);
    }
}
