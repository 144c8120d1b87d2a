//! The diagrams: the delivery of the latest update, the replicas and the sender's queues.

use std::rc::Rc;

use quorate_core::diagrams::{DiagramSource, Look, Note, Panel, PanelPriority, Tile};
use quorate_core::{RuleFired, tr};

use super::rules;
use crate::direct_mail::Disk;
use crate::direct_mail::message::Message;
use crate::direct_mail::node::DirectMail;
use crate::direct_mail::settings::Settings;
use crate::presentation::diagram_store::{Snapshot, binding, origin, queues, replicas, timestamps};

/// Remembers the site's items whenever it handles an update.
pub(crate) fn note(disk: &Disk, fired: &RuleFired) -> Option<Note> {
    let is_update =
        fired.is(&rules::TAKES_UPDATE) || fired.is(&rules::LEARNS) || fired.is(&rules::KEEPS_LATER);
    let snapshot =
        || Snapshot { items: disk.items.values().copied().collect(), offered: Vec::new() };
    is_update.then(|| Rc::new(snapshot()) as Note)
}

/// Describes the diagrams of direct mail.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let replicas =
        replicas::<_, DirectMail>(run, &|item| Tile::new(Look::Plain, binding(run, item)));
    [delivery(run), Some(replicas), outbox(run), decision(run)].into_iter().flatten().collect()
}

fn outbox(run: &DiagramSource<'_>) -> Option<Panel> {
    let cluster = run.cluster::<DirectMail>();
    let (sender, store) = origin::<_, DirectMail>(run)?;
    let settings = Settings::of(cluster.parameters_of(sender));
    let is_listed =
        |node| settings.recipients(sender, cluster.len()).any(|recipient| recipient == node);
    Some(queues(run, sender, store, &is_listed))
}

fn decision(run: &DiagramSource<'_>) -> Option<Panel> {
    let step = run.latest(&|step| step.input.is_some())?;
    let (from, Message::Mail(update)) = step.message()? else { return None };
    Some(timestamps(run, step, (from, update)))
}

/// The messages of the latest update, and any older Mail that it may overtake.
fn delivery(run: &DiagramSource<'_>) -> Option<Panel> {
    let messages = run.messages::<Message>();
    let (sender, store) = origin::<_, DirectMail>(run)?;
    let update = store.accepted.last()?;
    let first = messages.iter().find(|(_, message)| match message {
        Message::Mail(mail) => mail.timestamp == update.timestamp,
        Message::Ack(_) => false,
    });
    let start = first.map_or(run.state.now, |(transit, _)| transit.sent_at);
    let related = messages.iter().filter(|(transit, message)| match message {
        Message::Mail(other) => {
            transit.from == sender && other.key == update.key && transit.ends_at >= start
        }
        Message::Ack(timestamp) => *timestamp == update.timestamp,
    });
    let related: Vec<_> = related.map(|&(transit, _)| transit).collect();
    let mut nodes = vec![(sender, tr!(run, "origin").to_owned())];
    nodes.extend(run.nodes().map(|node| (node, String::new())));
    let operation = update.operation();
    let title = tr!(run, "{sender} mails {operation}");
    let is_queued = store.outbox.unacked.iter().any(|mail| mail.id().1 == update.timestamp);
    Some(
        Panel::new("messages", title, run.lanes(nodes, &related, &[]))
            .priority(PanelPriority::Redundant)
            .past_unless(is_queued),
    )
}
