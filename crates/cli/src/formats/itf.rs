//! Export in Apalache's Informal Trace Format (ADR 015), which TLA+ and Quint tools read. The trace
//! has one state per event.

use std::collections::BTreeSet;

use quorate_core::{DeliveredContent, Language, Meta, NodeId, Process, Status};
use quorate_simulator::{Event, EventKind, World};
use serde_json::{Value, json};

use crate::narrate;

const VARIABLES: [&str; 6] = ["time", "event", "status", "role", "epoch", "delivered"];

/// A streaming ITF writer.
#[derive(Default)]
pub(crate) struct ItfWriter {
    state_count: u64,
    /// Nodes that have started at least once.
    started_nodes: BTreeSet<NodeId>,
}

impl ItfWriter {
    /// Returns the JSON that precedes the first state. `source` is a link or a script.
    pub(crate) fn header(source: &str) -> String {
        let meta = json!({
            "format": "ITF",
            "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
            "source": source,
        });
        format!("{{\"#meta\":{meta},\"vars\":{},\"states\":[", json!(VARIABLES))
    }

    /// Returns the JSON that follows the last state.
    pub(crate) const fn footer() -> &'static str {
        "]}"
    }

    /// Serializes the state after an event. Every state except the first is preceded by a comma.
    pub(crate) fn state(&mut self, event: &Event, world: &World, meta: &'static Meta) -> String {
        let processes = world.processes();
        self.started_nodes
            .extend(event.location.filter(|_| matches!(event.kind, EventKind::Booted)));
        let status = |node: NodeId, process: &Process| match process.status {
            Status::Crashed if !self.started_nodes.contains(&node) => "new",
            status => status.id(),
        };
        let role =
            |process: &Process| json!(process.node.summary().map_or("", |summary| summary.role.id));
        let epoch =
            |process: &Process| integer(process.node.summary().map_or(0, |summary| summary.epoch));
        let delivered = event.delivered.iter().map(|delivery| {
            json!({
                "node": event.location.map_or_default(|location| location.to_string()),
                "slot": integer(delivery.slot),
                "epoch": integer(delivery.epoch),
                "command": command(&delivery.content),
            })
        });
        let state = json!({
            "#meta": { "index": self.state_count },
            "time": integer(world.now()),
            "event": narrate::event_summary(event, meta, Language::English),
            "status": node_map(processes, |node, process| json!(status(node, process))),
            "role": node_map(processes, |_, process| role(process)),
            "epoch": node_map(processes, |_, process| epoch(process)),
            "delivered": delivered.collect::<Vec<_>>(),
        });
        self.state_count += 1;
        format!("{}{state}", if self.state_count > 1 { "," } else { "" })
    }
}

/// Builds an ITF map keyed by node name.
fn node_map(processes: &[Process], value: impl Fn(NodeId, &Process) -> Value) -> Value {
    let nodes = (0..).map(NodeId::new).zip(processes);
    let pairs = nodes.map(|(node, process)| json!([node.to_string(), value(node, process)]));
    json!({ "#map": pairs.collect::<Vec<_>>() })
}

/// Encodes an integer as a string, because ITF integers are unbounded.
fn integer(value: u64) -> Value {
    json!({ "#bigint": value.to_string() })
}

fn command(content: &DeliveredContent) -> String {
    match content {
        DeliveredContent::Command(command) => command.operation.to_string(),
        DeliveredContent::NoOp => "no-op".to_owned(),
        DeliveredContent::Notice { .. } => "notice".to_owned(),
    }
}
