//! What a visitor can see at the nodes and clients of the cluster view.

use std::collections::BTreeMap;

use quorate_diagram::{ClusterOptions, ClusterPicture, Highlights, Shape, Size};
use quorate_player::Session;

/// The cluster view of the smallest embed.
const SIZE: Size = Size::new(312.0, 262.0);

/// The drawing of each node and client, by name.
fn participants(session: &Session) -> BTreeMap<String, Shape> {
    let options = ClusterOptions {
        size: SIZE,
        shows_facts: true,
        request: session.own_request(),
        ..ClusterOptions::default()
    };
    let picture = ClusterPicture::new(session.timeline(), &options, &Highlights::default(), true);
    let named = |shape: &Shape| Some((shape.attribute("data-node")?.to_string(), shape.clone()));
    descendants(&picture.shape).into_iter().filter_map(named).collect()
}

fn descendants(shape: &Shape) -> Vec<&Shape> {
    [shape].into_iter().chain(shape.children().iter().flat_map(descendants)).collect()
}

/// The text that is drawn at each node and client, without tooltips.
pub(super) fn labels(session: &Session) -> BTreeMap<String, String> {
    let text = |shape: &Shape| {
        let lines = descendants(shape).into_iter().filter(|part| part.tag() == "text");
        Vec::from_iter(lines.map(Shape::content)).join(" ")
    };
    participants(session).into_iter().map(|(name, shape)| (name, text(&shape))).collect()
}

/// The number of nodes that are filled with the color of the latest gossip update.
pub(super) fn filled_nodes(session: &Session) -> usize {
    participants(session).values().filter(|shape| shape.class().contains("has-update")).count()
}
