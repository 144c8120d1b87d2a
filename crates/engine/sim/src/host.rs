//! The host of one node: its clock, its timers and its disk.

use std::any::Any;
use std::num::NonZeroU8;
use std::rc::Rc;

use quorate_proto::order::take_first;
use quorate_proto::random::{Series, below};
use quorate_proto::{Choices, Effect, NodeId, Phrase, SortedMap, Tick, TimerCode};

use crate::action::DiskMode;
use crate::clock::Clock;
use crate::queue::{Due, Queue};

/// A node's surroundings.
#[derive(Clone, Debug, Default)]
pub struct Host {
    pub(crate) clock: Clock,
    pub(crate) timers: Vec<Timer>,
    places: Places,
    pub(crate) disk: Disk,
    pub(crate) choices: KeyedChoices,
    /// Broadcasts made so far.
    pub(crate) broadcasts: u32,
    /// The events that fell due while the node was paused.
    pub(crate) waiting: Vec<(Due, u64)>,
    /// True if the node has ever started.
    pub(crate) booted: bool,
    /// The rule of its own that a halted node found broken.
    pub(crate) halted_by: Option<&'static Phrase<0>>,
}

/// A timer of a node. A stopped one is kept for its count of uses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timer {
    /// The code by which the protocol names it.
    pub code: TimerCode,
    /// When it was set.
    pub started: Tick,
    /// When it expires.
    pub deadline: Tick,
    pub(crate) running: bool,
    /// Sequence number under which it counts in the order of events.
    pub(crate) sequence: u64,
    /// Tick and sequence number of its earliest entry in the queue, if there is one.
    pub(crate) queued: Option<(Tick, u64)>,
    /// The number of times that it was set.
    pub(crate) uses: u64,
    /// Number of the event that set it.
    pub(crate) cause: u64,
}

/// Where each timer of a node is among all of them: every event looks for some.
#[derive(Clone, Debug, Default)]
struct Places {
    /// Those with subject 0, by their kind, counted from 1.
    first: [Option<NonZeroU8>; 16],
    /// All others. There may be several for each other node.
    others: SortedMap<TimerCode, usize>,
}

impl Places {
    #[inline]
    fn get_first(&self, code: TimerCode) -> Option<usize> {
        let place = self.first.get(usize::from(code.kind)).filter(|_| code.subject == 0)?;
        place.map(|place| usize::from(place.get()) - 1)
    }

    fn get(&self, code: TimerCode) -> Option<usize> {
        self.get_first(code).or_else(|| self.others.get(&code).copied())
    }

    fn insert(&mut self, code: TimerCode, place: usize) {
        let short = u8::try_from(place + 1).ok().and_then(NonZeroU8::new);
        match self.first.get_mut(usize::from(code.kind)) {
            Some(first) if code.subject == 0 && short.is_some() => *first = short,
            _ => _ = self.others.insert(code, place),
        }
    }
}

/// A node's choices, each under its own key.
#[derive(Clone, Debug, Default)]
pub(crate) struct KeyedChoices {
    /// The draws, from the node's first start on.
    pub(crate) series: Series,
    /// The number made so far.
    uses: u64,
    /// The next ones, as actions have fixed them.
    pub(crate) settled: Vec<u32>,
}

impl Choices for KeyedChoices {
    fn choose(&mut self, count: u32) -> u32 {
        self.uses += 1;
        let settled = take_first(&mut self.settled).filter(|choice| *choice < count);
        settled.unwrap_or_else(|| below(self.series.draw(self.uses), u64::from(count)) as u32)
    }
}

/// A node's disk: images in the order in which they were issued, each with what waits for it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    pub(crate) mode: DiskMode,
    pub(crate) writes: Vec<Write>,
    /// The number of writes ever issued.
    pub(crate) issued: u64,
    /// When the latest write so far will be durable.
    pub(crate) done_last: Tick,
}

/// A write that was issued and is not yet durable.
#[derive(Clone, Debug)]
pub(crate) struct Write {
    pub(crate) image: Rc<dyn Any>,
    pub(crate) held: Vec<Effect>,
    /// Number of the event that issued it.
    pub(crate) cause: u64,
    /// Sequence number of its entry in the queue.
    pub(crate) sequence: u64,
}

impl Timer {
    /// Makes sure that the queue has an entry for the timer of a node no later than its deadline.
    pub(crate) fn join(&mut self, queue: &mut Queue, node: NodeId) {
        if self.queued.is_none_or(|(tick, _)| tick > self.deadline) {
            self.queued = Some((self.deadline, self.sequence));
            queue.push_as(self.deadline, self.sequence, Due::Timer(node.code(), self.code));
        }
    }
}

impl Host {
    /// The node's clock.
    #[must_use]
    pub const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// The timers that run.
    pub fn timers(&self) -> impl Iterator<Item = &Timer> {
        self.timers.iter().filter(|timer| timer.running)
    }

    /// The rule of its own that a halted node found broken.
    #[must_use]
    pub const fn halted_by(&self) -> Option<&'static Phrase<0>> {
        self.halted_by
    }

    /// The behaviour of the disk.
    #[must_use]
    pub const fn disk_mode(&self) -> DiskMode {
        self.disk.mode
    }

    /// True if the node has a disk that it can rely on.
    pub(crate) fn is_sound(&self) -> bool {
        matches!(self.disk.mode, DiskMode::Honest | DiskMode::Torn)
    }

    /// The number of writes that are not yet durable.
    #[must_use]
    pub fn writes_pending(&self) -> usize {
        self.disk.writes.len()
    }

    /// The writes that are not yet durable, oldest first: the image, and what waits for it.
    pub fn writes(&self) -> impl Iterator<Item = (&Rc<dyn Any>, &[Effect])> {
        self.disk.writes.iter().map(|write| (&write.image, write.held.as_slice()))
    }

    /// True if the write with this sequence number is the next to become durable. At a node that
    /// stands still the earlier ones wait too, so there it may be any.
    pub(crate) fn is_next_write(&self, sequence: u64, paused: bool) -> bool {
        let writes = self.disk.writes.iter();
        self.disk.mode != DiskMode::Stalled
            && writes.take(if paused { usize::MAX } else { 1 }).any(|it| it.sequence == sequence)
    }

    #[inline]
    pub(crate) fn timer_mut(&mut self, code: TimerCode) -> &mut Timer {
        self.timer_and_clock(code).0
    }

    #[inline]
    pub(crate) fn timer_and_clock(&mut self, code: TimerCode) -> (&mut Timer, &Clock) {
        let place = self.places.get_first(code).unwrap_or_else(|| self.find_or_add_timer(code));
        (&mut self.timers[place], &self.clock)
    }

    #[inline(never)]
    fn find_or_add_timer(&mut self, code: TimerCode) -> usize {
        if let Some(place) = self.places.get(code) {
            return place;
        }
        let place = self.timers.len();
        self.places.insert(code, place);
        self.timers.push(Timer {
            code,
            started: 0,
            deadline: 0,
            running: false,
            sequence: 0,
            queued: None,
            uses: 0,
            cause: 0,
        });
        place
    }

    pub(crate) fn timer(&self, code: TimerCode) -> Option<&Timer> {
        self.timers.get(self.places.get(code)?).filter(|timer| timer.running)
    }

    /// A crash: timers, held effects and unfinished writes are gone.
    pub(crate) fn crash(&mut self) {
        for timer in &mut self.timers {
            timer.running = false;
        }
        self.disk.writes.clear();
        self.disk.done_last = 0;
    }
}
