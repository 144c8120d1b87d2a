//! The traffic in the second half of the last probe. By then, a steady load has reached a steady
//! state.

use std::ops::Range;

use quorate_core::time::SECOND;
use quorate_core::{Language, NodeId, SortedMap, Tick, tr};
use quorate_diagram::ClientLanes;
use quorate_simulator::{Event, Usage, World};

/// The requests are queueing in the cluster if they take this many times as long as they could.
const QUEUEING_FACTOR: Tick = 3;

/// What the nodes and clients did in that period.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Window {
    pub(crate) period: Range<Tick>,
    /// The messages that nodes sent to other nodes.
    pub(crate) messages: u64,
    /// The requests that arrived at the clients.
    pub(crate) arrivals: u64,
    /// The requests that were served.
    pub(crate) responses: u64,
    /// True if those spent most of their time waiting in the cluster, after they were sent.
    pub(crate) is_queueing: bool,
    /// What each node had used at the start and then at the end. Only a run with costs has that.
    readings: Vec<Vec<Usage>>,
}

/// The busiest part of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bottleneck {
    /// The node.
    pub node: NodeId,
    /// What is busy there.
    pub resource: Resource,
    /// The percentage of the time for which it was busy.
    pub load: u64,
}

/// Something of which a node has a limited amount.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Resource {
    /// Its CPU.
    Cpu,
    /// Its link to the other nodes.
    Bandwidth,
}

impl Resource {
    /// Its name in the CLI's output.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Cpu => "cpu",
            Self::Bandwidth => "bandwidth",
        }
    }
}

impl Bottleneck {
    /// Names the node and its resource.
    #[must_use]
    pub fn describe(self, language: Language) -> String {
        match self.resource {
            Resource::Cpu => tr!(language, "{node}'s CPU", node = self.node),
            Resource::Bandwidth => tr!(language, "{node}'s bandwidth", node = self.node),
        }
    }
}

impl Window {
    pub(crate) const fn of_probe(probe: &Range<Tick>) -> Self {
        Self {
            period: probe.start.midpoint(probe.end)..probe.end,
            messages: 0,
            arrivals: 0,
            responses: 0,
            is_queueing: false,
            readings: Vec::new(),
        }
    }

    pub(crate) fn count_messages(&mut self, event: &Event) {
        if self.period.contains(&event.timestamp.tick) {
            let links = event.sent.iter().map(|sent| sent.message).filter(|id| id.copy == 0);
            let between_nodes =
                links.filter(|id| id.from != id.to && !id.from.is_client() && !id.to.is_client());
            self.messages += between_nodes.count() as u64;
        }
    }

    /// The time at which the nodes' usage must be read next.
    pub(crate) fn next_reading(&self, world: &World) -> Option<Tick> {
        world.costs()?;
        [self.period.start, self.period.end].get(self.readings.len()).copied()
    }

    pub(crate) fn read_usage(&mut self, world: &World, time: Tick) {
        let nodes = (0..world.setup().nodes).map(NodeId::new);
        self.readings.push(nodes.filter_map(|node| world.usage(node, time)).collect());
    }

    pub(crate) fn count_requests(&mut self, lanes: &ClientLanes) {
        let operations = || lanes.marks().map(|mark| &mark.operation);
        self.arrivals = operations()
            .filter(|operation| self.period.contains(&operation.arrived))
            .count() as u64;

        // A client's fastest read or write shows how long that takes without any queue.
        let mut fastest = SortedMap::new();
        for operation in operations() {
            let Some(served_at) = operation.served_at() else { continue };
            let kind = (operation.command.id.client.owner(), operation.is_write());
            let time = fastest.get_or_insert_with(kind, || Tick::MAX);
            *time = (served_at - operation.invoked).min(*time);
        }

        let mut spent = 0;
        let mut needed = 0;
        self.responses = 0;
        for operation in operations() {
            let served_at = operation.served_at().filter(|time| self.period.contains(time));
            let Some(served_at) = served_at else { continue };
            let kind = (operation.command.id.client.owner(), operation.is_write());
            self.responses += 1;
            spent += served_at - operation.invoked;
            needed += fastest.get(&kind).copied().unwrap_or(0);
        }
        self.is_queueing = spent > QUEUEING_FACTOR * needed;
    }

    /// What each node used. Returns `None` without costs, or if the run stopped before the end.
    fn usage(&self) -> Option<Vec<Usage>> {
        let [start, end] = &self.readings[..] else { return None };
        let usage = start.iter().zip(end).map(|(start, end)| Usage {
            cpu: end.cpu.saturating_sub(start.cpu),
            link: end.link.saturating_sub(start.link),
            bytes: end.bytes - start.bytes,
        });
        Some(usage.collect())
    }

    const fn length(&self) -> Tick {
        self.period.end - self.period.start
    }

    /// In tenths.
    pub(crate) const fn messages_per_request(&self) -> Option<u64> {
        rounded_quotient(10 * self.messages, self.responses)
    }

    /// In tenths of a response per second.
    pub(crate) fn throughput(&self) -> Option<u64> {
        self.usage()?;
        rounded_quotient(10 * self.responses * SECOND, self.length())
    }

    pub(crate) fn bytes_per_request(&self) -> Option<u64> {
        rounded_quotient(self.usage()?.iter().map(|node| node.bytes).sum(), self.responses)
    }

    /// Returns `None` also if nothing was busy.
    pub(crate) fn bottleneck(&self) -> Option<Bottleneck> {
        let mut busiest = None;
        let mut longest = 0;
        for (node, usage) in (0..).map(NodeId::new).zip(self.usage()?) {
            for (resource, time) in [(Resource::Cpu, usage.cpu), (Resource::Bandwidth, usage.link)]
            {
                if time > longest {
                    longest = time;
                    let load = rounded_quotient(100 * time, self.length())?.min(100);
                    busiest = Some(Bottleneck { node, resource, load });
                }
            }
        }
        busiest
    }

    pub(crate) fn load(&self) -> Option<u64> {
        self.usage()?;
        Some(self.bottleneck().map_or(0, |bottleneck| bottleneck.load))
    }
}

const fn rounded_quotient(dividend: u64, divisor: u64) -> Option<u64> {
    (dividend + divisor / 2).checked_div(divisor)
}
