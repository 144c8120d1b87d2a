//! The cost of one command in several protocols, with and without a collision between two clients.
//!
//! The method is the same as in [`delays`]. Every message has the same delay, and there is no other
//! traffic, so the elapsed time reveals the number of messages on the critical path. To add a
//! protocol, add an entry to [`CASES`]. Protocols that are not in the catalog are skipped.

use quorate_catalog::Entry;
use quorate_core::{Chart, Phrase, phrase};
use quorate_simulator::Setup;

use crate::cluster::parameter_index;
use crate::delays::{self, DELAYS_TO_LEARN, DELAYS_TO_RESPONSE, MESSAGES, WRITES};
use crate::results::recording;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings, labels};

/// The `collision` experiment.
pub(crate) static COLLISION: Experiment = Experiment {
    id: "collision",
    title: phrase!("Fast Paxos collision recovery"),
    finding: phrase!(
        "Fast Paxos decides in two message delays, but a collision raises that to three, four or \
         six, depending on the recovery."
    ),
    recording: recording!("collision"),
    description: phrase!(
        "Runs the same command on several protocols. Fast Paxos needs the fewest message delays, \
         unless two clients send requests concurrently and the servers receive them in different \
         orders. The cost of such a collision depends on the recovery strategy."
    ),
    source: "Lamport: Fast Paxos, 2005, section 3.4.3",
    settings: &[Setting {
        id: "nodes",
        label: phrase!("Cluster size"),
        // The minimum is four nodes. With three nodes, the coordinator and a single acceptor form a
        // quorum, so recovery takes one message delay less than in the paper.
        domain: Domain::Numbers(4..=9, &[5, 7]),
    }],
    columns: &[
        Column::key("protocol", phrase!("Protocol")),
        Column::key("recovery", phrase!("Collision recovery" as experiment)),
        Column::key("nodes", phrase!("Cluster size")),
        Column::measured("delays", labels::DELAYS_TO_LEARN, 0),
        Column::measured("writes", labels::WRITES, 0),
        Column::measured("answer_delays", labels::DELAYS_TO_RESPONSE, 0),
        Column::measured("messages", phrase!("Messages between servers"), 0),
        Column::published("theory_delays", labels::DELAYS_TO_LEARN, "delays", 0),
    ],
    protocols: || CASES.iter().map(|case| case.protocol).collect(),
    plan: |settings| Box::new(Collisions::new(settings)),
};

/// A protocol and its workload: either one client or two colliding clients.
struct Case {
    protocol: &'static str,
    collision: Option<Collision>,
}

/// A collision: two clients send requests concurrently, and each half of the cluster receives a
/// different request first.
struct Collision {
    name: &'static Phrase<0>,
    /// The ID of the recovery strategy and the corresponding value of the `recovery` parameter.
    recovery: (&'static str, u32),
    /// The number of additional message delays until the decision.
    extra_delays: u64,
}

const CASES: &[Case] = &[
    Case { protocol: "basic-paxos", collision: None },
    Case { protocol: "multi-paxos", collision: None },
    Case { protocol: "raft", collision: None },
    Case { protocol: "fast-paxos", collision: None },
    collision(phrase!("Fast Paxos, uncoordinated recovery"), ("uncoordinated", 1), 1),
    collision(phrase!("Fast Paxos, coordinated recovery"), ("coordinated", 0), 2),
    collision(phrase!("Fast Paxos, new round"), ("restart", 2), 4),
];

const fn collision(
    name: &'static Phrase<0>,
    recovery: (&'static str, u32),
    extra_delays: u64,
) -> Case {
    Case { protocol: "fast-paxos", collision: Some(Collision { name, recovery, extra_delays }) }
}

impl Case {
    fn theoretical_delays(&self) -> Option<u64> {
        let extra_delays = self.collision.as_ref().map_or(0, |collision| collision.extra_delays);
        Some(delays::theory(self.protocol)?.delays + extra_delays)
    }
}

/// The experiment plan, which runs every case at every cluster size.
struct Collisions {
    cases: Vec<(&'static Case, Entry, u16)>,
}

impl Collisions {
    fn new(settings: &Settings) -> Self {
        let mut cases = Vec::new();
        for case in CASES {
            let Some(protocol) = Entry::find(case.protocol) else { continue };
            let sizes = settings.numbers("nodes").iter();
            let sizes = sizes.filter_map(|nodes| u16::try_from(*nodes).ok());
            cases.extend(sizes.map(|nodes| (case, protocol, nodes)));
        }
        Self { cases }
    }

    /// Plots one metric against cluster size.
    fn chart(
        &self,
        title: &'static Phrase<0>,
        metric: usize,
        samples: &[Vec<Option<Sample>>],
        theory: fn(&Case) -> Option<u64>,
    ) -> Chart {
        let series = CASES.iter().enumerate().flat_map(|(group, case)| {
            let matching = || {
                let cases = self.cases.iter().zip(samples);
                cases.filter(|((other, ..), _)| std::ptr::eq(*other, case))
            };
            let measured = matching().filter_map(|((.., nodes), samples)| {
                Some((f64::from(*nodes), *samples.first()?.as_ref()?.get(metric)?))
            });
            let predicted = matching()
                .filter_map(|((.., nodes), _)| Some((f64::from(*nodes), theory(case)? as f64)));
            let title = matching().next().map(|((_, protocol, _), _)| protocol.title());
            let name = case.collision.as_ref().map(|collision| collision.name).or(title);
            let curves = |name: &'static Phrase<0>| {
                delays::curves(name.text(), group, measured.collect(), predicted.collect())
            };
            name.filter(|_| title.is_some()).map(curves).into_iter().flatten()
        });
        delays::chart_by_nodes(title, series.collect())
    }
}

impl Plan for Collisions {
    fn trials(&self) -> Vec<u32> {
        vec![1; self.cases.len()]
    }

    fn trial(&self, case: usize, index: u32) -> Option<Sample> {
        let (case, entry, nodes) = self.cases.get(case)?;
        let protocol = quorate_catalog::find(entry.id)?;
        let mut setup = Setup { nodes: *nodes, ..Setup::new(protocol, u64::from(index) + 1) };
        if let Some(Collision { recovery: (_, value), .. }) = case.collision {
            let meta = protocol.meta();
            setup.parameters.set(meta, parameter_index(meta, "recovery"), value);
        }
        delays::measure(&setup, case.collision.is_some())
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some((case, _, nodes)) = self.cases.get(case) else { return Row::new() };
        let sample = samples.first().copied().flatten();
        let measured = |metric: usize| match sample.and_then(|sample| sample.get(metric).copied()) {
            Some(count) => Cell::Count(count as u64),
            None => Cell::Nothing,
        };
        let recovery = case.collision.as_ref().map(|collision| collision.recovery.0);
        vec![
            Cell::Word(case.protocol),
            recovery.map_or(Cell::Nothing, Cell::Word),
            Cell::Count((*nodes).into()),
            measured(DELAYS_TO_LEARN),
            measured(WRITES),
            measured(DELAYS_TO_RESPONSE),
            measured(MESSAGES),
            case.theoretical_delays().map_or(Cell::Nothing, Cell::Count),
        ]
    }

    fn bar_charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        vec![
            self.chart(labels::DELAYS_TO_LEARN, DELAYS_TO_LEARN, samples, Case::theoretical_delays),
            self.chart(phrase!("Messages between servers"), MESSAGES, samples, |_| None),
        ]
    }
}
