//! The membership baseline: a `foca` cluster that matches Quorate's SWIM cluster.
//!
//! Both clusters have the same size, probe period, indirect probe count, suspicion timeout, message
//! delay and loss rate. The `Runtime` implementation pushes events directly onto one queue, as the
//! authors of `foca` recommend.

use std::cmp::Ordering;
use std::collections::BinaryHeap;
use std::num::NonZeroU32;
use std::time::Duration;

use foca::{Config, Foca, Identity, Member, NoCustomBroadcast, Notification, PostcardCodec};
use foca::{Runtime, Timer};
use quorate_core::random::{Purpose, Random};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Parameters, Ratio, Tick};
use quorate_simulator::{Run, Setup};
use rand::SeedableRng;
use rand::rngs::SmallRng;
use serde::{Deserialize, Serialize};

use crate::protocol;

/// The message delay in both implementations.
const DELAY: Tick = MILLISECOND / 2;

/// Returns a SWIM cluster in which all members have already joined. The settings match
/// [`Config::new_lan`]: Lifeguard is disabled, and updates are gossiped to three members every 200
/// ms.
///
/// # Panics
///
/// If the protocol is not in the catalog.
#[must_use]
pub fn quorate_cluster(members: u16, loss: Ratio) -> Run {
    let mut setup = Setup::new(protocol("swim"), 1);
    let meta = setup.protocol.meta();
    setup.parameters = Parameters::defaults(meta);
    let settings = [
        ("period", 1_000),
        ("timeout", 500),
        ("helpers", 3),
        ("suspicion", 4),
        ("lifeguard", 0),
        ("repeats", 3), // 3 × ceil(log10(n + 1)) = 12 transmissions for n = 1,000, as in foca
        ("piggyback", 64),
        ("gossip", 200),
        ("pushpull", 30_000),
        ("seeds", 0),
    ];
    for (id, value) in settings {
        let index = meta.parameters.iter().position(|parameter| parameter.id == id);
        setup.parameters.set(meta, index.expect("the parameter should exist"), value);
    }
    (setup.nodes, setup.clients) = (members, 0);
    (setup.network.delay, setup.network.loss) = ((DELAY, DELAY), loss);
    Run::unchecked(&setup, &[])
}

/// A `foca` identity: the member's index and the number of times that it has rejoined.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct MemberId {
    index: u16,
    generation: u16,
}

impl Identity for MemberId {
    type Addr = u16;

    fn renew(&self) -> Option<Self> {
        Some(Self { generation: self.generation.wrapping_add(1), ..*self })
    }

    fn addr(&self) -> u16 {
        self.index
    }

    fn win_addr_conflict(&self, other: &Self) -> bool {
        self.generation > other.generation
    }
}

/// An incoming packet or an expired timer.
enum Event {
    Data(Box<[u8]>),
    Timer(Timer<MemberId>),
}

struct QueuedEvent {
    at: (Tick, u64),
    member: u16,
    payload: Event,
}

impl PartialEq for QueuedEvent {
    fn eq(&self, other: &Self) -> bool {
        self.at == other.at
    }
}

impl Eq for QueuedEvent {}

impl PartialOrd for QueuedEvent {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for QueuedEvent {
    /// Reverses the order, so that the max-heap pops the earliest entry first.
    fn cmp(&self, other: &Self) -> Ordering {
        other.at.cmp(&self.at)
    }
}

/// Simulates the network and the timers for all members.
struct SimRuntime {
    queue: BinaryHeap<QueuedEvent>,
    now: Tick,
    sequence: u64,
    random: Random,
    loss: Ratio,
    /// The member that is currently running.
    member: u16,
}

impl SimRuntime {
    fn push(&mut self, tick: Tick, member: u16, payload: Event) {
        self.sequence += 1;
        self.queue.push(QueuedEvent { at: (tick, self.sequence), member, payload });
    }
}

impl Runtime<MemberId> for SimRuntime {
    fn notify(&mut self, _: Notification<'_, MemberId>) {}

    fn send_to(&mut self, to: MemberId, data: &[u8]) {
        let draw =
            self.random.draw(Purpose::Loss, self.member.into(), to.index.into(), self.sequence);
        if !self.loss.sample(draw) {
            self.push(self.now + DELAY, to.index, Event::Data(data.into()));
        }
    }

    fn submit_after(&mut self, event: Timer<MemberId>, after: Duration) {
        self.push(self.now + after.as_micros() as Tick, self.member, Event::Timer(event));
    }
}

/// A `foca` cluster.
pub struct FocaCluster {
    members: Vec<Foca<MemberId, PostcardCodec, SmallRng, NoCustomBroadcast>>,
    runtime: SimRuntime,
}

impl FocaCluster {
    /// Creates a cluster in which all members have already joined.
    ///
    /// # Panics
    ///
    /// If there are no members or `foca` returns an error.
    #[must_use]
    pub fn new(members: u16, loss: Ratio) -> Self {
        let config = Config::new_lan(NonZeroU32::new(members.into()).expect("at least one member"));
        let member_ids = || (0..members).map(|index| MemberId { index, generation: 0 });
        let mut runtime = SimRuntime {
            queue: BinaryHeap::new(),
            now: 0,
            sequence: 0,
            random: Random::new(1),
            loss,
            member: 0,
        };
        let start = |member_id: MemberId| {
            let generator = SmallRng::seed_from_u64(member_id.index.into());
            let mut member = Foca::new(member_id, config.clone(), generator, PostcardCodec);
            // Stagger the members' start times.
            runtime.now = SECOND * Tick::from(member_id.index) / Tick::from(members);
            runtime.member = member_id.index;
            let others = member_ids().filter(|other| *other != member_id).map(Member::alive);
            member.apply_many(others, false, &mut runtime).expect("foca accepts the members");
            member
        };
        let members = member_ids().map(start).collect();
        runtime.now = 0;
        Self { members, runtime }
    }

    /// Advances the cluster by `duration` of simulated time and returns the number of events.
    pub fn run_for(&mut self, duration: Tick) -> u64 {
        let end = self.runtime.now + duration;
        let mut events = 0;
        while self.runtime.queue.peek().is_some_and(|entry| entry.at.0 < end) {
            let Some(QueuedEvent { at, member, payload }) = self.runtime.queue.pop() else { break };
            (self.runtime.now, self.runtime.member) = (at.0, member);
            let foca = &mut self.members[usize::from(member)];
            // Errors for late messages and stale identities are expected.
            let _ = match payload {
                Event::Data(data) => foca.handle_data(&data, &mut self.runtime),
                Event::Timer(timer) => foca.handle_timer(timer, &mut self.runtime),
            };
            events += 1;
        }
        self.runtime.now = end;
        events
    }
}
