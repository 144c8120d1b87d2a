//! The timers of one node.

use quorate_core::random::{Purpose, between};
use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, SortedMap, Tick, TimerCode};

use crate::clock::Clock;
use crate::kernel::Kernel;
use crate::queue::{Entry, PendingEvent, Queue, Wakeup};

/// One of a node's timers. A stopped timer is retained, because its next random duration depends on
/// how many times it has been set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timer {
    /// The code that identifies the timer within the protocol.
    pub code: TimerCode,
    /// The time when the timer was set.
    pub started_at: Tick,
    /// The expiry time.
    pub deadline: Tick,
    /// The time at which manual delivery mode suspended the timer.
    pub suspended_at: Option<Tick>,
    pub(crate) running: bool,
    /// The sequence number of the expiry event, which orders events within a tick.
    sequence: u64,
    pub(crate) wakeup: Wakeup,
    /// The number of times that the timer has been set.
    set_count: u64,
    /// The number of the event that set the timer.
    pub(crate) cause: u64,
}

impl Timer {
    /// The time left until the timer expires. It stays constant while the timer is suspended.
    #[must_use]
    pub fn remaining(&self, now: Tick) -> Tick {
        self.deadline.saturating_sub(self.suspended_at.unwrap_or(now))
    }

    /// Starts the timer with a random duration in the given range, measured on the node's clock.
    pub(crate) fn set(
        &mut self,
        node: NodeId,
        duration: (Tick, Tick),
        clock: &Clock,
        kernel: &mut Kernel,
    ) {
        self.set_count += 1;
        let subject = u32::from(self.code.kind) << 16 | u32::from(self.code.subject);
        let draw =
            |purpose| kernel.random.draw(purpose, node.code().into(), subject, self.set_count);
        let accuracy = kernel.setup.timer_accuracy;
        let lateness = accuracy.actual_range(duration.0, duration.1).1.saturating_sub(duration.1);
        if lateness > 0 {
            let percent = lateness.saturating_mul(100) / duration.1.max(MILLISECOND);
            kernel.timer_lateness_percent = kernel.timer_lateness_percent.max(percent);
        }
        let duration =
            accuracy.round_duration(between(draw(Purpose::Timer), duration.0, duration.1));
        let jitter = between(draw(Purpose::TimerJitter), 0, accuracy.jitter);
        (self.running, self.started_at, self.cause) = (true, kernel.now, kernel.events);
        self.deadline =
            kernel.now.saturating_add(clock.global_duration(duration)).saturating_add(jitter);
        self.sequence = kernel.queue.next_sequence();
        self.schedule(node, kernel);
    }

    /// Requeues an expiry event that was deferred while the node was paused. Does nothing if the
    /// event is stale.
    pub(crate) fn resume(&mut self, node: NodeId, deferred_sequence: u64, kernel: &mut Kernel) {
        if self.running && self.sequence == deferred_sequence {
            (self.deadline, self.sequence) = (kernel.now, kernel.queue.next_sequence());
            self.schedule(node, kernel);
        }
    }

    /// Returns true if the entry at the front of the queue is this timer's expiry.
    pub(crate) fn poll(&mut self, front: Entry, queue: &mut Queue) -> bool {
        self.wakeup.poll(front, self.running.then_some((self.deadline, self.sequence)), queue)
    }

    /// Queues the expiry event, or suspends the timer in manual delivery mode.
    fn schedule(&mut self, node: NodeId, kernel: &mut Kernel) {
        self.suspended_at = kernel.setup.is_manual.then_some(kernel.now);
        if kernel.setup.is_manual {
            self.wakeup.clear();
        } else {
            let event = PendingEvent::Timer(node, self.code);
            self.wakeup.schedule(self.deadline, self.sequence, event, &mut kernel.queue);
        }
    }
}

/// All timers that a node has used, in order of first use.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timers {
    timers: Vec<Timer>,
    indexes: SortedMap<TimerCode, usize>,
    /// The latest expiry of the timers that were running when a timeout setting was last lowered.
    pub(crate) outdated_until: Tick,
}

impl Timers {
    pub(crate) fn running(&self) -> impl Iterator<Item = &Timer> {
        self.timers.iter().filter(|timer| timer.running)
    }

    pub(crate) fn is_running(&self, code: TimerCode) -> bool {
        self.indexes.get(&code).is_some_and(|index| self.timers[*index].running)
    }

    /// Returns a timer, creating it on first use.
    pub(crate) fn entry(&mut self, code: TimerCode) -> &mut Timer {
        let index = *self.indexes.get_or_insert_with(code, || {
            self.timers.push(Timer {
                code,
                started_at: 0,
                deadline: 0,
                suspended_at: None,
                running: false,
                sequence: 0,
                wakeup: Wakeup::default(),
                set_count: 0,
                cause: 0,
            });
            self.timers.len() - 1
        });
        &mut self.timers[index]
    }

    /// Adjusts the deadlines after a change of clock rate, so that each timer's remaining time
    /// stays the same on the node's local clock.
    pub(crate) fn rescale(&mut self, node: NodeId, old: &Clock, new: &Clock, kernel: &mut Kernel) {
        for timer in self.timers.iter_mut().filter(|timer| timer.running) {
            let remaining = old.local_duration(timer.remaining(kernel.now));
            timer.deadline = kernel.now.saturating_add(new.global_duration(remaining));
            timer.schedule(node, kernel);
        }
    }

    /// Suspends or resumes the timers when manual delivery is switched on or off. Each timer keeps
    /// its remaining time.
    pub(crate) fn on_mode_change(&mut self, node: NodeId, kernel: &mut Kernel) {
        for timer in self.timers.iter_mut().filter(|timer| timer.running) {
            timer.deadline = kernel.now.saturating_add(timer.remaining(kernel.now));
            timer.started_at += timer.suspended_at.map_or(0, |since| kernel.now - since);
            timer.sequence = kernel.queue.next_sequence();
            timer.schedule(node, kernel);
        }
    }

    /// Records that the running timers may be longer than the current settings allow.
    pub(crate) fn mark_outdated(&mut self) {
        self.outdated_until = self.running().map(|timer| timer.deadline).max().unwrap_or(0);
    }

    pub(crate) fn cancel_all(&mut self) {
        self.outdated_until = 0;
        for timer in &mut self.timers {
            timer.running = false;
        }
    }
}
