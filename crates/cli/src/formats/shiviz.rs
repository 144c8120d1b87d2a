//! Export for ShiViz, which draws the happened-before relation from vector clocks.

use quorate_core::{Language, Meta, NodeId};
use quorate_diagram::{LogicalClocks, Timestamp};
use quorate_simulator::{Event, EventKind, Setup};
use serde_json::{Map, Value};

use crate::narrate;

/// The pseudo-host for events that belong to no single node or client. Message losses are also
/// assigned to it, because they must not advance the receiver's clock.
const PSEUDO_HOST: &str = "outside";

/// A streaming ShiViz log writer. The hosts are the pseudo-host, the clients and the nodes, in that
/// order.
pub(crate) struct ShiVizWriter {
    clients: usize,
    /// The logical timestamps of all events so far. All are kept, because any past event may be the
    /// cause of a later one.
    events: Vec<Option<Timestamp>>,
    clocks: LogicalClocks,
    /// Each host's boot event, which is not written until the host has another event. This keeps
    /// idle hosts out of the diagram, which matters in a cluster with thousands of nodes.
    deferred_boot: Vec<Option<[String; 2]>>,
}

impl ShiVizWriter {
    /// The log header. ShiViz parses the first line as the regular expression for an event, and the
    /// second as the execution delimiter.
    pub(crate) const HEADER: [&str; 2] = [r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)", ""];

    /// Creates a writer for an empty log.
    pub(crate) fn new(setup: &Setup) -> Self {
        let clients = usize::from(setup.clients);
        let hosts = 1 + clients + usize::from(setup.nodes);
        let clocks = LogicalClocks::new(hosts);
        Self { clients, events: Vec::new(), clocks, deferred_boot: vec![None; hosts] }
    }

    /// Returns the two log lines for an event. If the host has a deferred boot event, its lines
    /// come first. Events must be passed in order.
    pub(crate) fn event(
        &mut self,
        event: &Event,
        meta: &'static Meta,
        language: Language,
    ) -> Vec<String> {
        let location = event.location.filter(|_| !matches!(event.kind, EventKind::Lost(_)));
        let host = location.map_or(0, |location| self.host(location));
        let cause = usize::try_from(event.cause).ok().and_then(|number| number.checked_sub(1));
        let cause = cause.and_then(|position| self.events.get(position)?.as_ref());
        let clock = self.clocks.tick(host, cause).cloned();
        let counts = clock.iter().flat_map(|clock| clock.vector.iter());
        let entries = counts.enumerate().filter(|(_, count)| **count > 0);
        let entries: Map<_, _> =
            entries.map(|(host, count)| (self.name(host), Value::from(*count))).collect();
        let line = format!("{} {}", self.name(host), Value::Object(entries));
        self.events.push(clock);
        let lines = [line, narrate::event_summary(event, meta, language)];
        let Some(deferred_boot) = self.deferred_boot.get_mut(host) else { return lines.into() };
        if matches!(event.kind, EventKind::Booted) && event.sent.is_empty() {
            *deferred_boot = Some(lines);
            return Vec::new();
        }
        deferred_boot.take().into_iter().flatten().chain(lines).collect()
    }

    fn host(&self, location: NodeId) -> usize {
        1 + location.index() + if location.is_client() { 0 } else { self.clients }
    }

    fn name(&self, host: usize) -> String {
        let Some(position) = host.checked_sub(1) else { return PSEUDO_HOST.to_owned() };
        let location = match position.checked_sub(self.clients) {
            Some(node) => NodeId::new(node as u16),
            None => NodeId::client(position as u16),
        };
        location.to_string()
    }
}
