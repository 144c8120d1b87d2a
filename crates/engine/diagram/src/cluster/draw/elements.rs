//! Lists the parts of the cluster view that a lesson can name.

use super::Highlights;
use super::caption::Caption;
use crate::cluster::ClusterDiagram;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::marks::{Element, Outline, enclosing};
use crate::graphics::shape::Shape;
use crate::graphics::text::join_phrases;

/// How far an element's area lies inside a node, and inside a client or a row of a caption.
const NODE_INSET: f64 = 2.0;
const BOX_INSET: f64 = 1.0;
/// The space on each side of a caption's text.
const TEXT_PADDING: f64 = 3.0;

/// Returns every element except the messages, which move.
pub(super) fn fixed_elements(
    diagram: &ClusterDiagram,
    captions: &mut dyn Iterator<Item = &Caption>,
    highlights: &Highlights,
) -> Vec<Element> {
    let language = diagram.options.language;
    let mut elements = Vec::new();
    let mut add = |name: String, area, outline, description: &str| {
        let id = highlights.element_id(&name);
        elements.push(Element { id, area, outline, description: description.to_owned() });
    };

    for node in &diagram.nodes {
        let area = diagram.layout.node_body(node.at).expanded(-NODE_INSET);
        add(node.id.to_string(), area, Outline::Round, &node.name);
        if let Some(timer) = node.timer {
            add(format!("{}/timer", node.id), area, Outline::Round, timer.label);
        }
    }
    for client in &diagram.clients {
        let area = Area::around(client.at, diagram.layout.client_size()).expanded(-BOX_INSET);
        add(client.id.to_string(), area, Outline::Box, &client.name);
    }

    // The captions are in the order of the nodes, followed by the clients.
    let nodes = diagram.nodes.iter().map(|node| node.id);
    let clients = diagram.clients.iter().map(|client| client.id);
    for (id, caption) in nodes.chain(clients).zip(captions) {
        for part in ["caption", "cells", "field"] {
            if let Some((area, texts)) = caption_part(caption, part) {
                add(format!("{id}/{part}"), area, Outline::Box, &join_phrases(language, &texts));
            }
        }
    }

    for link in &diagram.links {
        let area = span(link.start, link.end);
        let line = Outline::Line(link.start, link.end);
        add(format!("{}-{}", link.from, link.to), area, line, &link.name);

        // A lesson can name a link from either end.
        let reverse = format!("{}-{}", link.to, link.from);
        if highlights.is_marked(&reverse) {
            add(reverse, area, line, &link.name);
        }
    }

    let partition = &diagram.partition;
    let sides: Vec<_> = partition.regions.iter().map(|side| side.caption(language)).collect();
    let description = join_phrases(language, &sides);
    for &[from, to] in &partition.boundaries {
        add("partition".to_owned(), span(from, to), Outline::Line(from, to), &description);
    }
    elements
}

/// The area and the texts of the rows that form one part of a caption, if it has any.
fn caption_part(caption: &Caption, part: &str) -> Option<(Area, Vec<String>)> {
    let rows = || caption.rows.iter().filter(|((detail, _), _)| detail.element() == part);
    let bounds = rows().map(|(_, area)| *area).reduce(enclosing)?;
    let area = if part == "caption" {
        Area { left: bounds.left - TEXT_PADDING, right: bounds.right + TEXT_PADDING, ..bounds }
    } else {
        bounds.expanded(-BOX_INSET)
    };
    Some((area, rows().flat_map(|((_, label), _)| texts(&label.shape)).collect()))
}

fn span(from: Point, to: Point) -> Area {
    let [from, to] = [from, to].map(|it| Area::around(it, Size::new(8.0, 8.0)));
    enclosing(from, to)
}

/// The visible text in a shape.
fn texts(shape: &Shape) -> Vec<String> {
    let own = (shape.tag() == "text").then(|| shape.content().to_owned());
    own.into_iter().chain(shape.children().iter().flat_map(texts)).collect()
}
