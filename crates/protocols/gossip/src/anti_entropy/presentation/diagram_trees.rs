//! The Merkle trees of two sites, with the hashes that one exchange compared.

use quorate_core::diagrams::{
    self, Arrow, DiagramSource, Figure, Look, Panel, PanelPriority, Step, Tile, names,
};
use quorate_core::{NodeId, SortedMap, Tone, tr};

use super::diagrams::{Conversation, Hop};
use crate::anti_entropy::message::{Message, last_digits};
use crate::anti_entropy::node::AntiEntropy;
use crate::anti_entropy::state::{Content, Disk, Item};
use crate::anti_entropy::tree::{DEPTH, Tree, leaf};
use crate::presentation::diagram_store::Snapshot;

/// A hash that arrived, and the receiver's own hash at that moment.
struct Compared {
    sender: NodeId,
    sent: u64,
    own: u64,
}

/// The comparisons by level and index.
type Comparisons = SortedMap<(u8, u8), Compared>;

fn snapshot(step: &Step) -> Option<&Snapshot<Content>> {
    step.note.downcast_ref()
}

/// Until the first exchange, the trees are those of the first two sites.
pub(super) fn trees(run: &DiagramSource<'_>, conversation: Option<&Conversation<'_>>) -> Panel {
    let hops = conversation.map_or(&[][..], |it| &it.hops);
    let mut compared = Comparisons::new();
    let mut hashes = 0;
    for hop in hops {
        let Message::Hashes { level, nodes } = hop.message else { continue };
        hashes += nodes.len();
        let Some(Snapshot { offered, .. }) = hop.step.and_then(snapshot) else { continue };
        let offered = Tree::from_items(offered.iter());
        for &(index, sent) in nodes {
            compared.insert(
                (*level, index),
                Compared { sender: hop.transit.from, sent, own: offered.hash(*level, index) },
            );
        }
    }
    let start = conversation.map(|it| it.start);
    let owners = run.nodes().filter(|node| match conversation {
        Some(it) => [it.start.node, it.partner].contains(node),
        None => node.index() < 2,
    });
    let trees = owners.map(|node| tree(run, node, start, hops, &compared));
    let keys: usize = hops.iter().map(|hop| hop.message.items()).sum();
    let total = (2 << DEPTH) - 1;
    Panel::new("trees", tr!(run, "Merkle trees").to_owned(), Figure::Tree(trees.collect()))
        .priority(PanelPriority::Main)
        .note(tr!(run, "A hash covers all the keys below it.").to_owned())
        .key(Look::Solid(Tone::Rejection), tr!(run, "≠ differs: descend").to_owned())
        .key(Look::Solid(Tone::Success), tr!(run, "= matches: skip").to_owned())
        .key(Look::Pending(Tone::Request), tr!(run, "changed since").to_owned())
        .key(Look::Plain, tr!(run, "not compared").to_owned())
        .verdict(
            Tone::Leader,
            tr!(
                run,
                "Sent {hashes} of {total} hashes and {count} key."
                    | "Sent {hashes} of {total} hashes and {count} keys.",
                count = keys,
            ),
        )
}

fn tree(
    run: &DiagramSource<'_>,
    owner: NodeId,
    start: Option<&Step>,
    hops: &[Hop<'_>],
    compared: &Comparisons,
) -> diagrams::Tree {
    let disk = run.cluster::<AntiEntropy>().durable(owner);
    let items: Vec<&Item> = disk.into_iter().flat_map(Disk::live_items).collect();
    let current = Tree::from_items(items.iter().copied());
    let first_step = start
        .into_iter()
        .chain(hops.iter().filter_map(|hop| hop.step))
        .find(|step| step.node == owner);
    let earlier = first_step
        .and_then(snapshot)
        .map(|stored| Tree::from_items(stored.items.iter().filter(|item| item.is_live())));
    let digits = |hash| format!("{:04}", last_digits(hash));
    let hash = |level, index| {
        let now = current.hash(level, index);
        if earlier.as_ref().is_some_and(|tree| tree.hash(level, index) != now) {
            return Tile::new(Look::Pending(Tone::Request), digits(now));
        }
        let Some(&Compared { sender, sent, own }) = compared.get(&(level, index)) else {
            return Tile::new(Look::Plain, digits(now));
        };
        let (tone, sign) =
            if sent == own { (Tone::Success, '=') } else { (Tone::Rejection, '≠') };
        let hash = digits(if sender == owner { sent } else { own });
        Tile::new(Look::Solid(tone), format!("{sign}{hash}")).symbol(sign)
    };
    let below = |level: u8, index: u8| {
        items.iter().filter(move |item| leaf(item.key) >> (DEPTH - level) == index)
    };
    let keys = |index| {
        let mut entries =
            below(DEPTH, index).map(|item| format!("{}={}", item.key, names(item.value())));
        let Some(first) = entries.next() else { return Tile::new(Look::Empty, "") };
        let look = Some(hash(DEPTH, index).look).filter(|look| *look != Look::Solid(Tone::Success));
        Tile::new(look.unwrap_or(Look::Plain), first).note(entries.collect::<Vec<_>>().join(" "))
    };
    let mut levels: Vec<Vec<_>> = (0..=DEPTH)
        .map(|level| (0..1 << level).map(|index| hash(level, index)).collect())
        .collect();
    levels.push((0..1 << DEPTH).map(keys).collect());
    let skipped = compared.keys().filter(|(level, index)| {
        *level < DEPTH && hash(*level, *index).look == Look::Solid(Tone::Success)
    });
    let shaded = skipped.map(|&(level, index)| {
        let count = below(level, index).count();
        (level.into(), index.into(), tr!(run, "{count} key skipped" | "{count} keys skipped"))
    });
    // A reply to the entries has no level of its own.
    let sent =
        hops.iter().take(levels.len()).enumerate().filter(|(_, hop)| hop.transit.from == owner);
    let arrows = sent.map(|(level, hop)| (level, arrow(run, hop, compared))).collect();
    let count = items.len();
    diagrams::Tree {
        owner,
        note: tr!(run, "{count} key stored" | "{count} keys stored"),
        levels,
        arrows,
        shaded: shaded.collect(),
    }
}

fn arrow(run: &DiagramSource<'_>, hop: &Hop<'_>, compared: &Comparisons) -> Arrow {
    let mut arrow = run.arrow(hop.transit);
    if let (Message::Hashes { level, nodes }, Some(_)) = (hop.message, hop.step) {
        let count = compared
            .iter()
            .filter(|(at, hashes)| at.0 == *level && hashes.sent != hashes.own)
            .count();
        let total = nodes.len();
        arrow.details.push(tr!(run, "{count} of {total} different"));
    }
    arrow
}
