//! The faults and requests of one test run.

use std::ops::Range;

use quorate_core::time::MILLISECOND;
use quorate_core::{AnyProtocol, Digest, NodeId, Tick};
use quorate_scenario::parse_action;
use quorate_simulator::{Group, RandomStream, ScheduledAction, Setup, StreamId, Timestamp};

use crate::cues::Cues;
use crate::episodes::{DEADLINE, Episodes};
use crate::lab::Lab;
use crate::names::Names;
use crate::test::Test;

/// The percentage of variations that the nemesis continues. These runs cost several times as much.
const NEMESIS_PERCENT: u64 = 25;
/// The limit for [`Schedule::new_client`]. Each unanswered request slows the linearizability check.
const CLIENTS_MAX: u16 = 10;

/// Builds the [`Episodes`] of a test run from its seed. All times are in milliseconds.
pub(crate) struct Schedule {
    seed: u64,
    random: RandomStream,
    /// The nodes, in random order.
    nodes: Vec<NodeId>,
    /// The number of clients that [`Self::new_client`] has returned.
    clients: u16,
    /// The time and the text of each action, by episode.
    episodes: Vec<Vec<(u64, String)>>,
    min_duration: u64,
    deadline_extension: u64,
    has_fast_network: bool,
    /// The simulated duration of one millisecond of the schedule. A variation changes it, which
    /// shifts the actions relative to messages and timers but preserves their order.
    time_unit: Tick,
    nemesis_period: Option<Range<Tick>>,
}

impl Schedule {
    pub(crate) fn new(test: &Test, seed: u64) -> Self {
        let mut schedule = Self {
            seed,
            random: RandomStream::new(seed, StreamId::Faults),
            nodes: Vec::new(),
            clients: 0,
            episodes: Vec::new(),
            min_duration: 0,
            deadline_extension: 0,
            has_fast_network: false,
            time_unit: MILLISECOND,
            nemesis_period: None,
        };
        if let Some(further_schedule) = test.further_schedule(seed) {
            further_schedule(&mut schedule);
            return schedule;
        }
        (test.schedule)(&mut schedule);
        if test.is_variation(seed) {
            schedule.vary();
        }
        schedule
    }

    fn vary(&mut self) {
        self.time_unit = self.pick(&[70, 85, 100, 100, 120]) * MILLISECOND / 100;
        if self.chance(NEMESIS_PERCENT) {
            let end = self.episodes.iter().flatten().map(|(time, _)| *time).max().unwrap_or(0);
            let start = self.random_in(end / 3..end + 1) * self.time_unit;
            self.nemesis_period = Some(start..start + self.random_in(300..1000) * MILLISECOND);
        }
    }

    pub(crate) fn digest(&self) -> u64 {
        Digest::of(&(&self.nodes, &self.episodes, self.time_unit, &self.nemesis_period))
    }

    /// The period in which a nemesis should add faults, if any.
    pub(crate) fn nemesis_period(&self) -> Option<Range<Tick>> {
        self.nemesis_period.clone()
    }

    /// Sets the cluster size, and returns the nodes in random order.
    pub(crate) fn cluster<const N: usize>(&mut self) -> [NodeId; N] {
        let mut nodes = std::array::from_fn(|index| NodeId::new(index as u16));
        self.random.shuffle(&mut nodes);
        self.nodes = nodes.to_vec();
        nodes
    }

    /// Chooses one of the cluster sizes, and returns the nodes in random order.
    pub(crate) fn cluster_of(&mut self, sizes: &[u16]) -> Vec<NodeId> {
        self.nodes = (0..self.pick(sizes)).map(NodeId::new).collect();
        self.nodes()
    }

    /// Sets the cluster size to three, four or five nodes.
    pub(crate) fn random_cluster(&mut self) {
        self.cluster_of(&[3, 3, 3, 4, 5]);
    }

    /// Returns the nodes in a new random order.
    pub(crate) fn nodes(&mut self) -> Vec<NodeId> {
        self.random.shuffle(&mut self.nodes);
        self.nodes.clone()
    }

    /// Returns the other nodes in random order.
    pub(crate) fn peers(&mut self, node: NodeId) -> Vec<NodeId> {
        self.nodes().into_iter().filter(|peer| *peer != node).collect()
    }

    /// Returns a different client on each call, until the limit is reached.
    pub(crate) fn new_client(&mut self) -> Option<NodeId> {
        let client = (self.clients < CLIENTS_MAX).then(|| NodeId::client(self.clients))?;
        self.clients += 1;
        Some(client)
    }

    /// Returns a random operation. The values are small, so a compare-and-set often succeeds.
    pub(crate) fn operation(&mut self) -> &'static str {
        self.pick(&["S1", "S2", "S3", "A1", "A2", "C1_3", "C2_1", "D", "G", "G"])
    }

    /// Sets the message delay to between 2 and 4 ms for the whole run.
    pub(crate) const fn use_fast_network(&mut self) {
        self.has_fast_network = true;
    }

    /// Adds the actions of a schedule with their times multiplied by `factor`, for designs that
    /// wait for a timer before they send.
    pub(crate) fn stretch(&mut self, schedule: fn(&mut Self), factor: u64) {
        schedule(self);
        self.time_unit *= factor;
    }

    /// Adds an episode: timed actions in script syntax, separated by semicolons.
    pub(crate) fn add(&mut self, episode: impl Into<String>) {
        let split = |entry: &str| {
            let (time, action) = entry.split_once(' ')?;
            Some((time.parse().ok()?, action.to_owned()))
        };
        let entries: Option<_> = episode.into().split("; ").map(split).collect();
        self.episodes.push(entries.expect("every action should start with a time"));
    }

    /// Returns true with the given probability.
    pub(crate) fn chance(&mut self, percent: u64) -> bool {
        self.random.chance(percent)
    }

    /// Extends the run until at least `time`.
    pub(crate) const fn run_until(&mut self, time: u64) {
        self.min_duration = time;
    }

    /// Returns a random number in `range`.
    pub(crate) fn random_in(&mut self, range: Range<u64>) -> u64 {
        range.start + self.random.below(range.end - range.start)
    }

    /// Returns a random element.
    pub(crate) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.index(choices.len())]
    }

    /// Returns the next element for each seed, so that a few runs cover all of them.
    pub(crate) const fn cycle<T: Copy>(&self, choices: &[T]) -> T {
        choices[(self.seed.saturating_sub(1) % choices.len() as u64) as usize]
    }

    /// Gives the liveness properties more time than the lab's deadline.
    pub(crate) const fn extend_deadline(&mut self, time: u64) {
        self.deadline_extension += time;
    }

    /// Returns a random node.
    pub(crate) fn node(&mut self) -> NodeId {
        self.nodes[self.random.index(self.nodes.len())]
    }

    /// Reorders messages until `end` by widening the range of message delays.
    pub(crate) fn reorder_messages(&mut self, end: u64) {
        let max = self.pick(&[60, 120, 200]);
        self.add(format!("0 net delay 1-{max}; {end} net delay 10-20"));
    }

    /// Duplicates messages until `end`.
    pub(crate) fn duplicate_messages(&mut self, end: u64) {
        self.add(format!("0 net duplicate 30%; {end} net duplicate 0"));
    }

    /// Duplicates most messages during a short period.
    pub(crate) fn duplicate_messages_during(&mut self, Range { start, end }: Range<u64>) {
        self.add(format!("{start} net duplicate 60%; {end} net duplicate 0"));
    }

    /// Drops the messages of one kind that are sent during a period.
    pub(crate) fn drop_messages(
        &mut self,
        Range { start, end }: Range<u64>,
        from: &[NodeId],
        to: &[NodeId],
        kind: &str,
    ) {
        if let Some(pattern) = pattern(from, to, kind) {
            self.add(format!("{start} drop every {pattern}; {end} clear {pattern}"));
        }
    }

    /// Delays the messages of one kind that are sent during a period.
    pub(crate) fn delay_messages(
        &mut self,
        Range { start, end }: Range<u64>,
        (from, to): (&[NodeId], &[NodeId]),
        kind: &str,
        delay: u64,
    ) {
        if let Some(pattern) = pattern(from, to, kind) {
            self.add(format!("{start} hold every {pattern} {delay}; {end} clear {pattern}"));
        }
    }

    /// Crashes one, two or all nodes, and restarts them at once.
    pub(crate) fn restart_some(&mut self, time: u64) {
        let count = self.pick(&[1, 2, self.nodes.len()]);
        let nodes = group(&self.nodes()[..count]);
        self.add(format!("{time} crash {nodes}; {} start {nodes}", time + 1));
    }

    /// Randomly drops messages between nodes until `end`. Client requests still arrive.
    pub(crate) fn lose_messages(&mut self, end: u64) {
        let (all, percent) = (Group::new(self.nodes.clone()), self.pick(&[10, 25, 40]));
        self.add(format!("0 loss {all}-{all} {percent}%; {end} loss {all}-{all}"));
    }

    /// Enables reordering, duplication and loss independently, each with probability 0.5.
    pub(crate) fn unreliable_network(&mut self, end: u64) {
        for fault in [Self::reorder_messages, Self::duplicate_messages, Self::lose_messages] {
            if self.random.chance(50) {
                fault(self, end);
            }
        }
    }

    /// Adds partitions that start before `end` and heal later.
    pub(crate) fn add_partitions(&mut self, count: u64, end: u64) {
        for _ in 0..count {
            let mut nodes = self.nodes.clone();
            self.random.shuffle(&mut nodes);
            let minority = nodes.split_off(nodes.len() - 1 - self.random.index(nodes.len() / 2));
            let sides = format!("{}-{}", Group::new(minority), Group::new(nodes));
            let start = self.random_in(0..end);
            let heal = start + self.random_in(50..end / 2);
            self.add(format!("{start} cut {sides}; {heal} heal {sides}"));
        }
    }

    /// Adds crashes that occur before `end`, each followed by a restart.
    pub(crate) fn add_restarts(&mut self, count: u64, end: u64) {
        for _ in 0..count {
            let (node, crash) = (self.node(), self.random_in(1..end));
            let restart = crash + self.random.log_uniform(5, 300);
            self.add(format!("{crash} crash {node}; {restart} start {node}"));
        }
    }

    /// Parses the actions. `protocol` must have been compiled with the lab's checker, which
    /// declares every message type and timer that a schedule uses.
    pub(crate) fn parse(
        &self,
        lab: &Lab,
        protocol: &'static dyn AnyProtocol,
        names: &Names,
    ) -> Episodes {
        let nodes = self.nodes.len() as u16;
        let mut setup = Setup { nodes, clients: CLIENTS_MAX, ..Setup::new(protocol, self.seed) };
        if self.has_fast_network {
            setup.network.delay = (2 * MILLISECOND, 4 * MILLISECOND);
        }
        let deadline = setup.parameters.get(DEADLINE) + self.deadline_extension as u32;
        setup.parameters.set(protocol.meta(), DEADLINE, deadline);
        let opening_message = lab.messages.first().map_or("", |name| names.message(name));
        let mut cues = Cues { list: Vec::new(), opening_message: opening_message.to_owned() };
        let mut parse = |(time, text): &(u64, String)| {
            let mut action = parse_action(text, &setup)
                .unwrap_or_else(|_| unreachable!("invalid action in a lab's schedule: {text}"));
            // A solution may use one timer for two purposes, so find the goal before renaming.
            let goal = (lab.goal_of)(&action, protocol);
            names.adapt_action(&mut action, protocol);
            let scheduled = ScheduledAction { at: Timestamp::at(time * self.time_unit), action };
            if let Some(goal) = goal {
                cues.list.push((scheduled.clone(), goal));
            }
            scheduled
        };
        let list =
            self.episodes.iter().map(|episode| episode.iter().map(&mut parse).collect()).collect();
        Episodes { setup, list, min_duration: self.min_duration * MILLISECOND, cues }
    }
}

/// Returns the nodes as a group, which formats itself in script syntax.
pub(crate) fn group(nodes: &[NodeId]) -> Group {
    Group::new(nodes.iter().copied())
}

/// Formats a message pattern, unless it matches no link.
fn pattern(from: &[NodeId], to: &[NodeId], kind: &str) -> Option<String> {
    (!from.is_empty() && !to.is_empty()).then(|| format!("{}-{} {kind}", group(from), group(to)))
}
