//! Lists the parts of the cluster view that a lesson can name.

use super::Highlights;
use super::caption::Caption;
use crate::cluster::ClusterDiagram;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::marks::{Element, Outline, enclosing};
use crate::graphics::shape::Shape;
use crate::graphics::text::join_phrases;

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
    let sides: Vec<_> = diagram.partition.regions.iter().map(|it| it.caption(language)).collect();
    let sides = join_phrases(language, &sides);
    for node in &diagram.nodes {
        let area = diagram.layout.node_body(node.at).expanded(-2.0);
        add(node.id.to_string(), area, Outline::Round, &node.name);
        if let Some(timer) = node.timer {
            add(format!("{}/timer", node.id), area, Outline::Round, timer.label);
        }
    }
    for client in &diagram.clients {
        let area = Area::around(client.at, diagram.layout.client_size()).expanded(-1.0);
        add(client.id.to_string(), area, Outline::Box, &client.name);
    }
    let ids = diagram.nodes.iter().map(|it| it.id).chain(diagram.clients.iter().map(|it| it.id));
    for (id, caption) in ids.zip(captions) {
        for name in ["caption", "cells", "field"] {
            let rows = || caption.rows.iter().filter(|(row, _)| row.0.element() == name);
            if let Some(area) = rows().map(|row| row.1).reduce(enclosing) {
                let padded = Area { left: area.left - 3.0, right: area.right + 3.0, ..area };
                let texts: Vec<_> = rows().flat_map(|(row, _)| texts(&row.1.shape)).collect();
                add(
                    format!("{id}/{name}"),
                    if name == "caption" { padded } else { area.expanded(-1.0) },
                    Outline::Box,
                    &join_phrases(language, &texts),
                );
            }
        }
    }
    for link in &diagram.links {
        // A lesson can name a link from either end.
        let reverse = format!("{}-{}", link.to, link.from);
        let reverse = Some(reverse).filter(|name| highlights.is_marked(name));
        for name in [format!("{}-{}", link.from, link.to)].into_iter().chain(reverse) {
            add(name, span(link.start, link.end), Outline::Line(link.start, link.end), &link.name);
        }
    }
    for &[from, to] in &diagram.partition.boundaries {
        add("partition".to_owned(), span(from, to), Outline::Line(from, to), &sides);
    }
    elements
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
