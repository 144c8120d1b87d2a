//! The diagrams: the keys at each replica, one exchange, and the comparisons that it makes.

use std::rc::Rc;

use quorate_core::diagrams::{DiagramSource, Fate, Figure, Look, Note, Panel, Step, Tile, Transit};
use quorate_core::{Argument, NodeId, Tone, tr};

use super::{diagram_trees, rules};
use crate::anti_entropy::message::{Message, last_digits};
use crate::anti_entropy::node::AntiEntropy;
use crate::anti_entropy::settings::{Exchange, Settings};
use crate::anti_entropy::state::{Disk, Item};
use crate::anti_entropy::tree::DEPTH;
use crate::presentation::diagram_store::{Snapshot, queues, replicas, timestamps};

/// Remembers the items that the site compared or stored.
pub(crate) fn note(site: &AntiEntropy, disk: &Disk) -> Note {
    Rc::new(Snapshot {
        items: disk.items.values().copied().collect(),
        offered: site.offered_items(disk).copied().collect(),
    })
}

/// One exchange between two sites.
pub(super) struct Conversation<'a> {
    pub(super) start: &'a Step,
    pub(super) partner: NodeId,
    pub(super) hops: Vec<Hop<'a>>,
}

/// A message of an exchange, and the last rule that it fired.
pub(super) struct Hop<'a> {
    pub(super) transit: &'a Transit,
    pub(super) message: &'a Message,
    pub(super) step: Option<&'a Step>,
}

/// Describes the diagrams of anti-entropy.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let certificate = |item: &Item| {
        if item.is_live() {
            Tile::new(Look::Solid(Tone::Rejection), tr!(run, "death certificate").to_owned())
                .symbol("×")
        } else {
            Tile::new(Look::Plain, tr!(run, "dormant certificate").to_owned()).symbol("(×)")
        }
    };
    let is_merkle = Settings::of(run.state.parameters).exchange == Exchange::Merkle;
    // The trees of the latest update's origin are the likeliest to differ from a partner's.
    let origin = run.propagation.filter(|_| is_merkle).and_then(|it| it.arrivals().get(0));
    let site = run.selected.or(origin.map(|it| it.node)).unwrap_or(NodeId::new(0));
    let conversation = conversation(run, site);
    let outbox = run.latest(&|step| step.fired.is(&rules::MAILS)).and_then(|step| {
        Some(queues(run, step.node, run.cluster::<AntiEntropy>().durable(step.node)?, &|_| true))
    });
    let panels = [
        is_merkle.then(|| diagram_trees::trees(run, conversation.as_ref())),
        Some(replicas::<_, AntiEntropy>(run, &certificate)),
        conversation.map(|conversation| exchange(run, &conversation)),
        decision(run),
        outbox,
        rumor(run),
    ];
    panels.into_iter().flatten().collect()
}

/// True if `next` can follow `previous` in an exchange. Most messages carry no exchange ID, and
/// the partner may have started an exchange of its own.
fn continues(previous: Option<&Message>, next: &Message) -> bool {
    use Message::{Checksum, Entries, Hashes, Pull, Recent};
    match (previous, next) {
        (Some(Hashes { level, .. }), Hashes { level: next, .. }) => level + 1 == *next,
        (Some(Hashes { level, .. }), Pull { leaves } | Entries { leaves, .. }) => {
            *level == DEPTH && !leaves.is_empty()
        }
        (Some(Recent { started_at, .. }), Recent { started_at: next, .. }) => started_at == next,
        (None, Checksum(..) | Hashes { level: 0, .. })
        | (
            None | Some(Checksum(..)),
            Pull { .. } | Entries { .. } | Recent { checksum: None, .. },
        )
        | (
            Some(Pull { .. } | Entries { wants_reply: true, .. }),
            Entries { wants_reply: false, .. },
        ) => true,
        _ => false,
    }
}

/// The latest exchange that a site started. Following one site keeps the picture steady while many
/// exchanges overlap.
fn conversation<'a>(run: &'a DiagramSource<'_>, node: NodeId) -> Option<Conversation<'a>> {
    let start =
        *run.steps.iter().rfind(|step| step.node == node && step.fired.is(&rules::COMPARES))?;
    let Argument::Node(partner) = start.fired.argument("partner")? else { return None };
    let mut hops: Vec<Hop<'_>> = Vec::new();
    for (transit, message) in run.messages::<Message>() {
        let last = hops.last();
        let link = last.map_or((node, partner), |hop| (hop.transit.to, hop.transit.from));
        if (transit.from, transit.to) == link
            && transit.sent_at >= last.map_or(start.at, |hop| hop.transit.ends_at)
            && continues(last.map(|hop| hop.message), message)
        {
            let step =
                run.steps.iter().copied().rfind(|step| transit.fate == Fate::Delivered(step.event));
            hops.push(Hop { transit, message, step });
            if !transit.arrived_by(u64::MAX) || step.is_some_and(|step| step.fired.is(&rules::SAME))
            {
                break;
            }
        }
    }
    Some(Conversation { start, partner, hops })
}

fn exchange(
    run: &DiagramSource<'_>,
    Conversation { start, partner, hops }: &Conversation<'_>,
) -> Panel {
    let node = start.node;
    let transits: Vec<_> = hops.iter().map(|hop| hop.transit).collect();
    let uses_checksums = hops.iter().any(|hop| matches!(hop.message, Message::Checksum(..)));
    let checksum = |node| {
        let site = run.cluster::<AntiEntropy>().volatile(node).filter(|_| uses_checksums);
        site.map(|site| site.checksum)
    };
    let lane = |node| {
        let digits = checksum(node).map(|checksum| format!("{:04}", last_digits(checksum)));
        (node, digits.map_or_else(String::new, |digits| tr!(run, "checksum now {digits}")))
    };
    let mut figure = run.lanes(vec![lane(node), lane(*partner)], &transits, &[]);
    if let Figure::Lanes(lanes) = &mut figure {
        for (arrow, hop) in lanes.arrows.iter_mut().zip(hops) {
            if let Message::Checksum(checksum, _) = hop.message {
                arrow.details.push(format!("{:04}", last_digits(*checksum)));
            }
        }
    }
    let panel = Panel::new("exchange", tr!(run, "{node}'s exchange with {partner}"), figure);
    let step = hops.iter().rev().find_map(|hop| hop.step).unwrap_or(start);
    let differ = checksum(node).zip(checksum(*partner)).is_some_and(|(own, other)| own != other);
    if differ && step.fired.is(&rules::SAME) {
        let text = tr!(run, "The compared checksums matched, but did not cover the latest updates");
        return panel.verdict(Tone::Request, text.to_owned());
    }
    panel.narrating(run, Some(step))
}

fn decision(run: &DiagramSource<'_>) -> Option<Panel> {
    let merges = [&rules::LEARNS, &rules::DELETES, &rules::REACTIVATES];
    let step = run.latest(&|step| merges.iter().any(|rule| step.fired.is(rule)))?;
    let Argument::Operation(operation) = step.fired.argument("operation")? else { return None };
    let (from, message) = step.message()?;
    let item = match message {
        Message::Mail(item) | Message::Rumor(item) => item,
        Message::Recent { items, .. } | Message::Entries { items, .. } => {
            items.iter().find(|item| item.key == operation.key())?
        }
        _ => return None,
    };
    Some(timestamps(run, step, (from, item)))
}

/// The latest push of a rumor, and the feedback to it.
fn rumor(run: &DiagramSource<'_>) -> Option<Panel> {
    let push = run.latest(&|step| step.fired.is(&rules::TELLS))?;
    let node = push.node;
    let Argument::Node(partner) = push.fired.argument("partner")? else {
        return None;
    };
    let mut transits = run.transits();
    transits.retain(|transit| match transit.message.downcast_ref() {
        _ if transit.sent_at < push.at => false,
        Some(Message::Rumor(_)) => (transit.from, transit.to) == (node, partner),
        Some(Message::Feedback { .. }) => (transit.from, transit.to) == (partner, node),
        _ => false,
    });
    let lanes = run.lanes(vec![(node, String::new()), (partner, String::new())], &transits, &[]);
    let stop = run.latest(&|step| {
        step.node == node && step.event > push.event && step.fired.is(&rules::LOSES_INTEREST)
    });
    Some(
        Panel::new("contact", tr!(run, "{node} contacts {partner}"), lanes)
            .narrating(run, stop.or(Some(push))),
    )
}
