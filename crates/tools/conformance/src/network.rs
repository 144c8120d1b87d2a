//! Checks how the panels of a drawing show the network: its messages and its partitions.

use quorate_core::{Language, NodeId};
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
    shape.attribute("data-element").map(ToString::to_string).unwrap_or_default()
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
    // A ring's token is a symbol, which its card explains.
    let symbols =
        descendants(panel).iter().filter(|it| it.class().starts_with("fig-token")).count();
    if pills.iter().filter(|it| texts(it).is_empty()).count() > symbols {
        return Some("draws a message without text".to_owned());
    }
    // Outside a pill, a single letter is a node's name.
    let words = texts(panel).into_iter().filter(|it| it.len() > 1);
    let texts: Vec<_> = words.chain(pills.iter().flat_map(|it| texts(it))).collect();
    let elements = find_all(panel, "fig-element");
    world.setup().protocol.meta().message_kinds.iter().find_map(|kind| {
        let suffix = format!("/{}", kind.id);
        let lines = elements.iter().filter(|it| id(it).ends_with(&suffix));
        // A line's tooltip reads "A → B: label, fate".
        let tooltips = lines.flat_map(|it| it.children()).filter(|it| it.tag() == "title");
        let labels = tooltips.filter_map(|it| it.content().split_once(": "));
        let labels = labels.filter(|it| it.0.contains('→'));
        let mut labels: Vec<_> = labels.map(|it| it.1).collect();
        let first = *labels.first()?;
        labels.extend(Language::ALL.map(|it| kind.label.as_str(it)));
        let is_named = texts.iter().any(|text| {
            // The label of a lost message ends with a remark in parentheses.
            let name = text.split(['(', '（']).next().unwrap_or_default().trim_end();
            !name.is_empty() && labels.iter().any(|label| label.starts_with(name))
        });
        (!is_named).then(|| format!("does not label the message {first:?}"))
    })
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
