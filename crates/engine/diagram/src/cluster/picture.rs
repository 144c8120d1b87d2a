//! The cluster view or the grid at one moment of a run, as a panel of a larger picture.

use quorate_core::diagrams::NODES_MAX;
use quorate_simulator::Timeline;

use crate::cluster::draw::{ClusterDrawing, Highlights, Selection, grid};
use crate::cluster::frame::Frame;

use crate::cluster::{ClusterDiagram, ClusterOptions};
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::mark_outline::text_areas;
use crate::graphics::marks::{Element, marks_avoiding};
use crate::graphics::number::Coordinate;
use crate::graphics::shape::Shape;

/// A drawing of the cluster, with its marks.
#[derive(Clone, PartialEq, Debug)]
pub struct ClusterPicture {
    /// A group that extends from the origin to the requested size.
    pub shape: Shape,
    /// The visible parts that a lesson can name.
    pub elements: Vec<Element>,
    /// The text alternative.
    pub description: String,
    /// The selectable participants and messages, and their positions.
    pub targets: Vec<(Selection, Point)>,
}

impl ClusterPicture {
    /// Draws the timeline's current moment.
    #[must_use]
    pub fn new(
        timeline: &Timeline,
        options: &ClusterOptions,
        highlights: &Highlights,
        animates: bool,
    ) -> Self {
        let world = timeline.world();
        let panel = Shape::group("stage").set("text-anchor", "middle");
        if world.processes().len() > NODES_MAX {
            let (shape, element) = grid(world, options, highlights.element_id("grid"));
            let description = element.description.clone();
            let elements = vec![element];
            let frame = Area::at(Point::default(), options.size);
            let texts = text_areas([&shape]);
            let marks = marks_avoiding(&elements, &highlights.marks, frame, Vec::new(), &texts);
            let shape = panel.with(shape).with(marks);
            return Self { shape, elements, description, targets: Vec::new() };
        }
        // Numbers in the output have one decimal place.
        let scale = (options.scale() * 10.0).floor() / 10.0;
        let options = ClusterOptions {
            size: Size::new(options.size.width / scale, options.size.height / scale),

            shows_unsent: highlights.is_static,
            ..*options
        };
        let mut diagram = ClusterDiagram::new(world, &options);
        diagram.emphasize(&highlights.emphasis);
        diagram.show_loss(&highlights.emphasis, timeline);
        if highlights.is_static {
            diagram.show_past_messages(timeline);
        }
        let mut frame = Frame::default();
        diagram.frame(timeline.clock(), &mut frame);
        if !animates {
            diagram.pin_messages(&mut frame);
        }
        let mut drawing = ClusterDrawing::default();
        drawing.update(&diagram, highlights);
        let layers = Shape::group("")
            .set("transform", &format!("scale({})", Coordinate(scale)))
            .with_all(drawing.shape(&diagram, &frame).children().iter().cloned());
        let mut elements = drawing.elements(&diagram, &frame);
        elements.iter_mut().for_each(|it| it.transform(Point::default(), scale));
        let nodes = diagram.nodes.iter().map(|it| (Selection::Node(it.id), it.at, &*it.name));
        let clients = diagram.clients.iter().map(|it| (Selection::Node(it.id), it.at, &*it.name));
        let messages = diagram.messages.iter().zip(&frame.messages).filter(|it| !it.0.is_unsent());
        let messages = messages.map(|(it, place)| (Selection::Message(it.id), place.at, &*it.name));
        let (targets, names): (Vec<_>, Vec<_>) = nodes
            .chain(clients)
            .chain(messages)
            .map(|(target, at, name)| ((target, Point::default().lerp(at, scale)), name))
            .unzip();
        Self { shape: panel.with(layers), elements, description: names.join("\n"), targets }
    }
}
