//! Checks how the panels of a drawing show the network: its messages and its partitions.

use quorate_core::{Kind, Language, NodeId};
use quorate_diagram::Shape;
use quorate_simulator::World;

use crate::diagrams::find_all;

fn descendants(shape: &Shape) -> Vec<&Shape> {
    [shape].into_iter().chain(shape.children().iter().flat_map(descendants)).collect()
}

fn texts(shape: &Shape) -> Vec<&str> {
    let texts = descendants(shape).into_iter().filter(|it| it.tag() == "text");
    texts.map(|it| it.content().trim_end_matches('…')).filter(|it| !it.is_empty()).collect()
}

fn id(shape: &Shape) -> String {
    shape.attribute("data-element").map_or_default(ToString::to_string)
}

fn node(name: &str) -> Option<NodeId> {
    NodeId::parse_prefix(name).filter(|it| it.1.is_empty()).map(|it| it.0)
}

/// Describes the first unlabeled message or missing partition.
pub fn problem(drawing: &Shape, world: &World) -> Option<String> {
    find_all(drawing, "fig-panel").into_iter().find_map(|panel| {
        let problem =
            unlabeled_message(panel, world).or_else(|| missing_partition(panel, world))?;
        Some(format!("{problem} in `{}`", id(panel)))
    })
}

/// Every pill has text, and the panel labels each kind of message whose line it draws.
fn unlabeled_message(panel: &Shape, world: &World) -> Option<String> {
    let pills = [find_all(panel, "fig-message"), find_all(panel, "fig-label")].concat();
    if has_blank_pill(panel, &pills) {
        return Some("draws a message without text".to_owned());
    }

    let shown_names = shown_names(panel, &pills);
    for kind in world.setup().protocol.meta().message_kinds {
        let line_labels = line_labels(panel, kind);
        let Some(example) = line_labels.first() else { continue };

        // The panel may show a message's label or its kind's name, and may cut off the end.
        let kind_names = Language::ALL.map(|language| kind.label.as_str(language));
        let is_shown = |full: &&str| shown_names.iter().any(|shown| full.starts_with(shown));
        if !line_labels.iter().chain(&kind_names).any(is_shown) {
            return Some(format!("does not label the message {example:?}"));
        }
    }
    None
}

/// True if a pill lacks text. A ring's token needs none: it is a symbol, which its card explains.
fn has_blank_pill(panel: &Shape, pills: &[&Shape]) -> bool {
    let blank_pills = pills.iter().filter(|pill| texts(pill).is_empty()).count();
    let tokens =
        descendants(panel).iter().filter(|shape| shape.class().starts_with("fig-token")).count();
    blank_pills > tokens
}

/// The texts in a panel that could name a message.
fn shown_names<'a>(panel: &'a Shape, pills: &[&'a Shape]) -> Vec<&'a str> {
    // Outside a pill, a single letter is a node's name.
    let mut candidates = texts(panel);
    candidates.retain(|text| text.len() > 1);
    for pill in pills {
        candidates.extend(texts(pill));
    }
    candidates.into_iter().map(without_remark).filter(|name| !name.is_empty()).collect()
}

/// Removes the remark in parentheses with which the label of a lost message ends.
fn without_remark(label: &str) -> &str {
    let end = label.find(['(', '（']).unwrap_or(label.len());
    label[..end].trim_end()
}

/// The label and fate of each message of this kind whose line the panel draws.
fn line_labels<'a>(panel: &'a Shape, kind: &Kind) -> Vec<&'a str> {
    let suffix = format!("/{}", kind.id);
    let mut lines = find_all(panel, "fig-element");
    lines.retain(|element| id(element).ends_with(&suffix));

    // A line's tooltip reads "A → B: label, fate".
    let mut labels = Vec::new();
    for child in lines.into_iter().flat_map(Shape::children) {
        if child.tag() == "title"
            && let Some((link, label)) = child.content().split_once(": ")
            && link.contains('→')
        {
            labels.push(label);
        }
    }
    labels
}

/// A panel with a row, lane or member at each end of a cut link shows the cut.
fn missing_partition(panel: &Shape, world: &World) -> Option<String> {
    let shapes = descendants(panel);
    let prefix = format!("{}/", id(panel));
    let ids: Vec<_> = shapes.iter().map(|it| id(it)).collect();
    let has = |name: &str| ids.iter().any(|it| it.strip_prefix(&prefix) == Some(name));
    // A disc inside another element, such as a ballot or a configuration, only mentions its node.
    let owners = panel.children().iter().filter(|it| {
        let id = id(it);
        let name = id.rsplit('/').next().unwrap_or_default();
        name.is_empty() || name == "members" || node(name).is_some()
    });
    let discs = owners.flat_map(|it| find_all(it, "fig-node")).flat_map(texts);
    let nodes: Vec<NodeId> = discs.filter_map(node).collect();
    let is_cut = nodes.iter().any(|from| nodes.iter().any(|to| world.is_cut(*from, *to)));
    (is_cut && !has("partition")).then(|| "does not show the partition".to_owned())
}
