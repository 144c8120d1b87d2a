//! The diagrams: the delivery of the latest update, and the keys at each replica.

use quorate_core::diagrams::{DiagramSource, Panel};
use quorate_core::tr;

use crate::direct_mail::message::Message;
use crate::direct_mail::node::DirectMail;
use crate::presentation::diagram_store::replicas;

/// Describes the diagrams of direct mail.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    delivery(run).into_iter().chain([replicas::<_, DirectMail>(run)]).collect()
}

fn delivery(run: &DiagramSource<'_>) -> Option<Panel> {
    let messages = run.messages::<Message>();
    let updates = messages.iter().filter_map(|(transit, message)| match message {
        Message::Mail(update) => Some((transit.from, update)),
        Message::Ack(_) => None,
    });
    let (sender, update) = updates.max_by_key(|it| (Some(it.0) == run.selected, it.1.timestamp))?;
    let related = messages.iter().filter(|it| match it.1 {
        Message::Mail(other) => other.timestamp == update.timestamp,
        Message::Ack(timestamp) => *timestamp == update.timestamp,
    });
    let related: Vec<_> = related.map(|it| it.0).collect();
    let mut nodes = vec![(sender, tr!(run, "origin", "源节点"))];
    nodes.extend(run.nodes().map(|node| (node, String::new())));
    let operation = update.operation();
    let title = tr!(run, "{sender} mails {operation}", "{sender} 发送 {operation}");
    Some(Panel::new("messages", title, run.lanes(nodes, &related, &[])))
}
