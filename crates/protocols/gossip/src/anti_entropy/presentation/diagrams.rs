//! The diagrams: the keys at each replica, one exchange, and the Merkle trees that it compares.

use std::rc::Rc;

use quorate_core::diagrams::{
    self, DiagramSource, Fate, Figure, Look, Note, Panel, Tile, Transit, names,
};
use quorate_core::{Argument, NodeId, RuleFired, Tone, tr};

use super::rules;
use crate::anti_entropy::message::{Message, last_digits};
use crate::anti_entropy::node::AntiEntropy;
use crate::anti_entropy::settings::{Exchange, Settings};
use crate::anti_entropy::tree::{DEPTH, Tree, leaf};
use crate::presentation::diagram_store::replicas;

/// Remembers the start of each exchange.
pub(crate) fn note(fired: &RuleFired) -> Option<Note> {
    fired.is(&rules::COMPARES).then(|| Rc::new(()) as Note)
}

/// Describes the diagrams of anti-entropy.
#[must_use]
pub fn describe(run: &DiagramSource<'_>) -> Vec<Panel> {
    let mut panels = vec![replicas::<_, AntiEntropy>(run)];
    // Following one node keeps the picture steady while many exchanges overlap.
    let node = run.selected.unwrap_or(NodeId::new(0));
    let Some(start) = run.steps.iter().rfind(|step| step.node == node) else { return panels };
    let Some([_, Argument::Node(partner)]) = start.of(&rules::COMPARES) else { return panels };
    let mut messages = run.transits();
    messages.retain(|it| {
        it.sent_at >= start.at && [(node, partner), (partner, node)].contains(&(it.from, it.to))
    });
    let lanes = run.lanes(vec![(node, String::new()), (partner, String::new())], &messages, &[]);
    let title = tr!(run, "{node}'s exchange with {partner}", "{node} 与 {partner} 的同步");
    panels.push(Panel::new("exchange", title, lanes).note(tr!(
        run,
        "Select a node to follow it.",
        "选中节点即可跟踪它。"
    )));
    if Settings::of(run.state.parameters).exchange == Exchange::Merkle {
        panels.swap(0, 1);
        panels.insert(0, trees(run, [node, partner], &messages));
    }
    panels
}

fn trees(run: &DiagramSource<'_>, nodes: [NodeId; 2], messages: &[&Transit]) -> Panel {
    let cluster = run.cluster::<AntiEntropy>();
    let items = nodes.map(|node| {
        let state = cluster.volatile(node);
        let live =
            cluster.durable(node).into_iter().flat_map(crate::anti_entropy::disk::Disk::live_items);
        live.filter(move |item| state.is_none_or(|it| !it.fresh_keys.contains(&item.key)))
    });
    let hashes = items.clone().map(Tree::from_items);
    let differs = |level, index| hashes[0].hash(level, index) != hashes[1].hash(level, index);
    let look = |level: u8, index: u8| {
        let carriers = messages.iter().filter(|it| match it.message.downcast_ref() {
            Some(Message::Hashes { level: sent, nodes }) => {
                *sent == level && nodes.iter().any(|it| it.0 == index)
            }
            _ => false,
        });
        if carriers.clone().any(|it| it.arrived_by(u64::MAX)) {
            Look::Solid(if differs(level, index) { Tone::Rejection } else { Tone::Success })
        } else if carriers.clone().any(|it| it.fate == Fate::InFlight) {
            Look::Pending(Tone::Leader)
        } else {
            Look::Quiet
        }
    };
    let trees = (0..2).map(|side| {
        let hash = |level, index| {
            let digits = format!("{:04}", last_digits(hashes[side].hash(level, index)));
            let sign = if differs(level, index) { '≠' } else { '=' };
            match look(level, index) {
                look @ Look::Solid(_) => Tile::new(look, format!("{sign}{digits}")).symbol(sign),
                look => Tile::new(look, digits),
            }
        };
        let keys = |index| {
            let under_leaf = items[side].clone().filter(|item| leaf(item.key) == index);
            let mut entries =
                under_leaf.map(|item| format!("{}={}", item.key, names(item.value())));
            let Some(first) = entries.next() else { return Tile::new(Look::Empty, "") };
            let look = Some(look(DEPTH, index)).filter(|it| *it == Look::Solid(Tone::Rejection));
            Tile::new(look.unwrap_or(Look::Plain), first)
                .note(entries.collect::<Vec<_>>().join(" "))
        };
        let mut levels: Vec<Vec<_>> = (0..=DEPTH)
            .map(|level| (0..1 << level).map(|index| hash(level, index)).collect())
            .collect();
        levels.push((0..1 << DEPTH).map(keys).collect());
        diagrams::Tree { owner: nodes[side], levels }
    });
    Panel::new("trees", tr!(run, "Merkle trees", "Merkle 树"), Figure::Tree(trees.collect()))
        .note(tr!(run, "A hash covers all the keys below it.", "每个哈希值涵盖其下方所有的键。"))
        .key(Look::Solid(Tone::Rejection), tr!(run, "≠ differs", "≠ 不同"))
        .key(Look::Solid(Tone::Success), tr!(run, "= matches", "= 相同"))
        .key(Look::Pending(Tone::Leader), tr!(run, "in flight", "传输中"))
        .key(Look::Quiet, tr!(run, "not compared", "未比较"))
}
