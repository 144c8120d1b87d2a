//! Message complexity of a bully election among n nodes, after the node with the highest ID
//! crashes.
//!
//! If the node with the lowest ID detects the crash first, every node sends Election to all
//! higher-ID nodes. The nodes send n (n − 1) / 2 Election messages, and live nodes reply to each
//! with an Answer. The winner then sends n − 2 Coordinator messages, for a total of n² − n − 1
//! messages. If the surviving node with the highest ID detects the crash first, it sends one
//! Election message, which is not answered, and then n − 2 Coordinator messages.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyProtocol, Axis, Chart, NodeId, Origin, Phrase, Scale, Series, Stroke, Tick, TimerCode,
    phrase, text,
};
use quorate_simulator::{
    Action, Detail, Event, EventKind, Group, Network, Packet, Record, Run, ScheduledAction, Setup,
    Timestamp,
};

use crate::results::recording;
use crate::{Cell, Column, Domain, Experiment, Plan, Row, Sample, Setting, Settings};

const PROTOCOL: &str = "bully";

/// The `bully` experiment.
pub(crate) static BULLY: Experiment = Experiment {
    id: "bully",
    title: phrase!("Bully election message complexity"),
    finding: phrase!(
        "Among ten nodes, an election takes 89 messages if the lowest ID starts it, but only 9 if \
         the highest survivor does."
    ),
    recording: recording!("bully"),
    description: phrase!(
        "The node with the highest ID crashes. If the node with the lowest ID detects the crash \
         first, every node sends an Election message to all higher-ID nodes, and the election \
         takes n^2 - n - 1 messages for n nodes. If the surviving node with the highest ID detects \
         the crash first, the election takes only n - 1 messages."
    ),
    source: "Garcia-Molina: Elections in a Distributed Computing System, IEEE Transactions on \
             Computers, 1982",
    settings: &[Setting {
        id: "nodes",
        label: phrase!("Cluster size"),
        domain: Domain::Numbers(3..=16, &[3, 4, 5, 6, 8, 10]),
    }],
    columns: &[
        Column::key("nodes", phrase!("Cluster size")),
        Column::key("starter", phrase!("Initiator")),
        Column::measured("messages", phrase!("Messages between servers"), 0),
        Column::formula("formula", phrase!("Messages between servers"), "messages", 0),
    ],
    protocols: || vec![PROTOCOL],
    plan: |settings| Box::new(Bully::new(settings)),
};

/// The time at which the node with the highest ID crashes. It has become the coordinator by then.
const CRASH_TIME: Tick = 500 * MILLISECOND;
/// The time at which the experiment fires the initiator's timer. No timer expires on its own before
/// this time.
const DETECTION_TIME: Tick = 505 * MILLISECOND;
/// The end of the run. By then, every node has recognized the new coordinator.
const END_TIME: Tick = 1_000 * MILLISECOND;
const DELAY: Tick = 10 * MILLISECOND;

/// The node that detects the crash first and starts the election.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Initiator {
    Lowest,
    HighestSurvivor,
}

impl Initiator {
    const ALL: [Self; 2] = [Self::Lowest, Self::HighestSurvivor];

    const fn id(self) -> &'static str {
        match self {
            Self::Lowest => "lowest",
            Self::HighestSurvivor => "highest",
        }
    }

    const fn title(self) -> &'static Phrase<0> {
        match self {
            Self::Lowest => phrase!("Lowest-ID node initiates"),
            Self::HighestSurvivor => phrase!("Highest survivor initiates"),
        }
    }

    fn node(self, nodes: u16) -> NodeId {
        NodeId::new(if self == Self::Lowest { 0 } else { nodes.saturating_sub(2) })
    }

    fn formula(self, nodes: u16) -> u64 {
        let nodes = u64::from(nodes);
        if self == Self::Lowest { nodes * nodes - nodes - 1 } else { nodes - 1 }
    }
}

/// The experiment plan, with one case per cluster size and initiator.
struct Bully {
    cases: Vec<(u16, Initiator)>,
}

impl Bully {
    fn new(settings: &Settings) -> Self {
        let sizes = settings.numbers("nodes").iter().filter_map(|it| u16::try_from(*it).ok());
        let cases = sizes.flat_map(|nodes| Initiator::ALL.map(|initiator| (nodes, initiator)));
        Self { cases: cases.collect() }
    }

    fn series(&self, initiator: Initiator, samples: &[Vec<Option<Sample>>]) -> [Series; 2] {
        let matching = || self.cases.iter().zip(samples).filter(|((_, it), _)| *it == initiator);
        let predicted =
            matching().map(|((nodes, _), _)| (f64::from(*nodes), initiator.formula(*nodes) as f64));
        let measured = matching().filter_map(|((nodes, _), samples)| {
            Some((f64::from(*nodes), samples.first()?.as_ref()?[0]))
        });
        let (name, group) =
            (initiator.title().text(), usize::from(initiator == Initiator::HighestSurvivor));
        let series = |origin, stroke, points| Series { name, origin, stroke, group, points };
        [
            series(Origin::Formula, Stroke::Straight, predicted.collect()),
            series(Origin::Measured, Stroke::Dots, measured.collect()),
        ]
    }
}

impl Plan for Bully {
    fn trials(&self) -> Vec<u32> {
        vec![1; self.cases.len()]
    }

    fn trial(&self, case: usize, _: u32) -> Option<Sample> {
        let (nodes, initiator) = *self.cases.get(case)?;
        let protocol = quorate_catalog::find(PROTOCOL)?;
        Some([measure(protocol, nodes, initiator.node(nodes))? as f64, 0.0, 0.0, 0.0])
    }

    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row {
        let Some((nodes, initiator)) = self.cases.get(case) else { return Row::new() };
        let messages = samples.first().copied().flatten().map(|[messages, ..]| messages);
        vec![
            Cell::Count((*nodes).into()),
            Cell::Word(initiator.id()),
            messages.map_or(Cell::Nothing, |messages| Cell::Count(messages as u64)),
            Cell::Count(initiator.formula(*nodes)),
        ]
    }

    fn charts(&self, samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        let axis = |label| Axis { label, unit: "", scale: Scale::Linear, bounds: None };
        vec![Chart {
            title: text!("Messages between servers"),
            x_axis: axis(phrase!("Cluster size")),
            y_axis: axis(phrase!("Messages between servers")),
            series: Initiator::ALL.into_iter().flat_map(|it| self.series(it, samples)).collect(),
        }]
    }
}

/// Runs one election and counts its messages.
fn measure(protocol: &'static dyn AnyProtocol, nodes: u16, initiator: NodeId) -> Option<usize> {
    let meta = protocol.meta();
    let timer_index = meta.timers.iter().position(|timer| timer.id == "silence")?;
    let timer = TimerCode { kind: timer_index as u8, subject: 0 };
    let coordinator = NodeId::new(nodes.checked_sub(1)?);
    let at = |tick, action| ScheduledAction { at: Timestamp::at(tick), action };
    let actions = [
        at(CRASH_TIME, Action::Crash(Group::one(coordinator))),
        at(DETECTION_TIME, Action::Fire { node: initiator, timer }),
    ];
    let setup = Setup::new(protocol, 1);
    let network = Network { delay: (DELAY, DELAY), ..setup.network };
    let mut run = Run::unchecked(&Setup { nodes, network, ..setup }, &actions);
    run.run_until(Timestamp::at(CRASH_TIME), u64::MAX, &mut Record::default());
    let is_election_message = |event: &Event| {
        let packet = match (&event.kind, &event.lost) {
            (EventKind::Received { packet, .. }, _) => packet,
            (EventKind::Lost(lost), _) | (_, Some(lost)) => &lost.packet,
            _ => return false,
        };
        let Packet::Message(message) = packet else { return false };
        let kind = meta.message_kinds.get(message.kind()).map_or("", |kind| kind.id);
        matches!(kind, "election" | "answer" | "coordinator")
    };
    let mut record = Record::new(Detail::Steps);
    let mut messages = 0;
    while run.has_work_before(Timestamp::at(END_TIME)) && run.step(&mut record) {
        messages += record.events.drain(..).filter(is_election_message).count();
    }
    Some(messages)
}
