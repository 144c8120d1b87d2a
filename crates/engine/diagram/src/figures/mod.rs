//! Draws the diagrams that protocols describe with [`quorate_core::diagrams`].
//!
//! The caller chooses the width, and the content determines the height. In a narrow diagram, text
//! is shortened rather than scaled. The full text remains in tooltips and in the text alternative.

mod canvas;
mod comparison;
mod elements;
mod lanes;
mod matrix;
mod matrix_fit;
mod phases;
mod plot;
mod ring;
mod sets;
mod tree;

use quorate_core::diagrams::{
    Describe, DiagramRecord, DiagramSource, Figure, Look, NODES_MAX, Panel, Tile,
};
use quorate_core::{AnyCluster, Language, Tick, Tone, tr};
use quorate_simulator::{InFlightMessage, PropertyStatus, World};

use crate::{Point, Selection, Shape, Size};
use canvas::{Canvas, Pen, area};

/// From this width, the supporting panels are beside the main one.
const TWO_COLUMN_WIDTH: f64 = 960.0;
/// The same for a ring, which is no wider than it is high.
const RING_COLUMN_WIDTH: f64 = 740.0;
/// From this width, each panel is a card with a margin. Narrower diagrams only have dividers.
const CARD_WIDTH: f64 = 600.0;
/// Outside this range of widths, the diagram is scaled.
const UNSCALED_WIDTHS: (f64, f64) = (300.0, 1280.0);
const PADDING: f64 = 14.0;

/// The options of a [`ProtocolDiagram`].
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ProtocolDiagramOptions {
    /// The width in pixels.
    pub width: f64,
    /// The language of the labels.
    pub language: Language,
    /// The selected node or message.
    pub selection: Selection,
    /// If false, messages in flight stay halfway.
    pub animates: bool,
}

impl Default for ProtocolDiagramOptions {
    fn default() -> Self {
        Self {
            width: UNSCALED_WIDTHS.1,
            language: Language::English,
            selection: Selection::Nothing,
            animates: true,
        }
    }
}

/// A protocol's own diagram at one moment.
pub struct ProtocolDiagram {
    /// The drawing. Each element has a `data-element` attribute with its ID. Nodes and messages in
    /// flight also have a `data-target` attribute with their [`Selection::shape_id`].
    pub shape: Shape,
    /// The text alternative, with one line per element.
    pub description: Vec<String>,
    /// The nodes and messages that can be selected, in drawing order.
    pub targets: Vec<Selection>,
}

impl ProtocolDiagram {
    /// Draws the run at time `now`, which lies between the latest event and the next.
    #[must_use]
    pub fn new(
        describe: Describe,
        world: &World,
        record: &DiagramRecord,
        now: Tick,
        options: ProtocolDiagramOptions,
    ) -> Self {
        let setup = world.setup();
        let mut in_flight: Vec<_> =
            world.in_flight().filter_map(InFlightMessage::transit).collect();
        in_flight.sort_by_key(|it| (it.sent_at, it.from, it.to, it.number, it.copy));
        let run = DiagramSource {
            meta: setup.protocol.meta(),
            state: AnyCluster {
                processes: world.processes(),
                parameters: &setup.parameters,
                bugs: setup.bugs,
                now,
            },
            record,
            steps: record.steps(),
            in_flight,
            clock: &|node| world.hosts()[node.index()].clock().read(now),
            timer: &|node, code| {
                let mut timers = world.hosts()[node.index()].timers();
                Some(timers.find(|timer| timer.code == code)?.remaining(now))
            },
            selected: options
                .selection
                .node()
                .filter(|node| !node.is_client() && node.index() < world.processes().len()),
            language: options.language,
        };
        let panels = if world.processes().len() <= NODES_MAX { describe(&run) } else { Vec::new() };
        let width = options.width.clamp(UNSCALED_WIDTHS.0, UNSCALED_WIDTHS.1);
        let mut canvas = Canvas::new(&run, options);
        let (shapes, height) = arrange(&mut canvas, &panels, violation(world, options), width);
        let shape = Shape::root("protocol-diagram", Size::new(width, height))
            .number("width", options.width)
            .number("height", height * options.width / width)
            .with_all(shapes);
        Self { shape, description: canvas.description, targets: canvas.targets }
    }
}

/// Describes the first violation.
fn violation(world: &World, options: ProtocolDiagramOptions) -> Option<Tile> {
    let violated = world.verdicts().iter().filter(|it| it.status == PropertyStatus::Violated);
    let site = violated.filter_map(|it| it.site).min_by_key(|site| site.event)?;
    let report = site.text?.render(options.language);
    let text = tr!(options, "Property violated: {report}", "性质被违反：{report}");
    Some(Tile::new(Look::Solid(Tone::Rejection), text))
}

/// Draws the panels in one or two columns. Returns them with the total height.
fn arrange(
    canvas: &mut Canvas<'_>,
    panels: &[Panel],
    mut violation: Option<Tile>,
    width: f64,
) -> (Vec<Shape>, f64) {
    let gap = if width >= CARD_WIDTH { 12.0 } else { 0.0 };
    let main = panels.iter().position(|it| !matches!(it.figure, Figure::Phases(_))).unwrap_or(0);
    let main_share = match panels.get(main).map(|panel| &panel.figure) {
        _ if main + 1 >= panels.len() => None,
        Some(Figure::Tree(_)) => None,
        Some(Figure::Ring(_)) => (width >= RING_COLUMN_WIDTH).then_some(0.46),
        _ => (width >= TWO_COLUMN_WIDTH).then_some(0.62),
    };
    let mut bottoms = [gap; 2];
    let mut shapes = Vec::new();
    for (index, panel) in panels.iter().enumerate() {
        let split = main_share.filter(|_| index >= main).map(|share| (share * width).round());
        let column = usize::from(
            split.is_some() && index > main && !matches!(panel.figure, Figure::Ring(_)),
        );
        let (left, right) = match (split, column) {
            (None, _) => (gap, width - gap),
            (Some(split), 0) => (gap, split),
            (Some(split), _) => (split + gap, width - gap),
        };
        canvas.start_panel(panel, right - left - 2.0 * PADDING);
        draw_panel(canvas, panel, violation.take_if(|_| index == main));
        let height = canvas.y + 2.0 * PADDING;
        let frame = area(-PADDING, -PADDING, right - left, height);
        let frame =
            Shape::rect(if gap > 0.0 { "fig-card" } else { "fig-card is-flush" }, frame, gap);
        let divider = (gap == 0.0 && index > 0).then(|| {
            Shape::line(
                "fig-rule",
                Point::new(-PADDING, -PADDING),
                Point::new(width - PADDING, -PADDING),
            )
        });
        let group =
            Shape::group("fig-panel").set("data-element", &panel.id).with(frame).with_all(divider);
        shapes.push(
            canvas.finish_panel(group).at(Point::new(left + PADDING, bottoms[column] + PADDING)),
        );
        bottoms[column] += height + gap;
        if split.is_none() {
            bottoms[1] = bottoms[0];
        }
    }
    (shapes, bottoms[0].max(bottoms[1]))
}

fn draw_panel(canvas: &mut Canvas<'_>, panel: &Panel, violation: Option<Tile>) {
    let title = Pen::bold(15.0).start();
    let note = Pen::NOTE.start();
    let note_left = canvas.measure(title, &panel.title) + 12.0;
    canvas.description.push(format!("{}. {}", panel.title, panel.note));
    canvas.paragraph(title, &panel.title);
    if note_left + canvas.measure(note, &panel.note) <= canvas.width {
        canvas.text(note, Point::new(note_left, 11.0), canvas.width, &panel.note);
    } else {
        canvas.paragraph(note, &panel.note);
    }
    if let Some(violation) = violation {
        canvas.banner("violation", &violation);
    }
    canvas.y += 10.0;
    match &panel.figure {
        Figure::Matrix(data) => matrix::draw(canvas, data),
        Figure::Sets(data) => sets::draw(canvas, data),
        Figure::Ring(data) => ring::draw(canvas, data),
        Figure::Lanes(data) => lanes::draw(canvas, data),
        Figure::Comparison(data) => comparison::draw(canvas, data),
        Figure::Tree(data) => tree::draw(canvas, data),
        Figure::Plot(data) => plot::draw(canvas, data),
        Figure::Phases(data) => phases::draw(canvas, data),
    }
    canvas.legend(&panel.legend);
    if let Some(verdict) = &panel.verdict {
        canvas.banner("verdict", verdict);
    }
}
