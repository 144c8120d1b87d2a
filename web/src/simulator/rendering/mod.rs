//! Renders the cluster view's SVG. The diagram is rebuilt when an event changes the simulation;
//! between events, only message positions and timers are updated.

mod renderer;
mod static_image;

use quorate_core::{NodeId, Tick};
use quorate_diagram::{
    ClusterDiagram, ClusterDrawing, ClusterOptions, Frame, Highlights, MessageTrail, Point, Shape,
    Sighting,
};
use quorate_player::Session;
use yew::Html;

use crate::platform::browser::now_ms;
use crate::platform::browser::svg::ShapeElement;
use crate::state::Selection;
pub(crate) use renderer::{ClusterRenderer, PRESENTATION_SCALES, ViewOptions, id_prefix};
pub(crate) use static_image::static_svg;

/// The time that a frame may spend on the simulation, in wall-clock milliseconds.
const BUDGET_MS: f64 = 4.0;

/// Starts a frame's time budget. The returned function is true until the budget is spent.
pub(crate) fn frame_budget() -> impl Fn() -> bool {
    let started_ms = now_ms();
    move || now_ms() - started_ms < BUDGET_MS
}

/// The cluster view's SVG element and the diagram that it displays.
pub(crate) struct ClusterSvg {
    root: ShapeElement,
    diagram: Option<ClusterDiagram>,
    drawing: ClusterDrawing,
    frame: Frame,
    trail: MessageTrail,
    diagram_key: Option<DiagramKey>,
    /// True if nodes glide to their seats. They follow a change of size at once.
    is_gliding: bool,
    /// The line that the user is drawing with the partition tool.
    cut_line: Option<Shape>,
}

/// The cache key for the diagram. While the key is unchanged, only positions and timers are
/// redrawn.
#[derive(PartialEq)]
struct DiagramKey {
    branch: usize,
    events: u64,
    digest: u64,
    options: ClusterOptions,
    highlights: Highlights,
}

impl ClusterSvg {
    /// Creates an empty SVG. Returns `None` if the element cannot be created.
    pub(crate) fn new(id_prefix: &'static str) -> Option<Self> {
        let root = ShapeElement::root(id_prefix)?;
        // The nodes then belong directly to the view that contains the SVG.
        root.element.set_attribute("role", "none").ok()?;
        Some(Self {
            root,
            diagram: None,
            drawing: ClusterDrawing::default(),
            frame: Frame::default(),
            trail: MessageTrail::default(),
            diagram_key: None,
            cut_line: None,
            is_gliding: false,
        })
    }

    /// Returns the SVG element.
    pub(crate) const fn element(&self) -> &web_sys::Element {
        &self.root.element
    }

    /// Returns the SVG element as a Yew node.
    pub(crate) fn html(&self) -> Html {
        self.root.html()
    }

    /// Returns the positions of all nodes.
    pub(crate) fn nodes(&self) -> Vec<(NodeId, Point)> {
        let nodes = self.diagram.iter().flat_map(|diagram| &diagram.nodes);
        nodes.map(|node| (node.id, node.at)).collect()
    }

    /// Returns the position of `target` at time `clock`.
    pub(crate) fn position(&self, target: Selection, clock: Tick) -> Option<Point> {
        let diagram = self.diagram.as_ref()?;
        match target {
            Selection::Node(node) => diagram.position(node),
            Selection::Link(one, other) => {
                Some(diagram.position(one)?.lerp(diagram.position(other)?, 0.5))
            }
            Selection::Message(id) => {
                let message = diagram.messages.iter().find(|message| message.id == id)?;
                let duration = message.arrives.saturating_sub(message.sent).max(1) as f64;
                let progress = clock.saturating_sub(message.sent) as f64 / duration;
                Some(message.start.lerp(message.end, progress.min(1.0)))
            }
            Selection::Nothing | Selection::Event(_) => None,
        }
    }

    /// See [`MessageTrail::nearest`].
    pub(crate) fn message_near(
        &self,
        point: Point,
        reach: f64,
        is_moving: bool,
    ) -> Option<Sighting> {
        self.trail.nearest(point, reach, is_moving)
    }

    /// Draws the session at its current playback time.
    pub(crate) fn draw(
        &mut self,
        session: &Session,
        options: &ClusterOptions,
        highlights: &Highlights,
        animates: bool,
    ) {
        let (world, timeline) = (session.world(), session.timeline());
        let diagram_key = DiagramKey {
            branch: timeline.current(),
            events: world.events(),
            digest: world.digest(),
            options: *options,
            highlights: highlights.clone(),
        };
        let diagram = self.diagram.get_or_insert_with(|| ClusterDiagram::new(world, options));
        if self.diagram_key.as_ref() != Some(&diagram_key) {
            let before: Vec<_> = diagram.nodes.iter().map(|node| node.at).collect();
            let may_glide =
                animates && !highlights.is_static && diagram.options.size == options.size;
            diagram.set_options(world, options);
            diagram.update(world);
            self.is_gliding |= diagram.nodes.iter().zip(before).any(|(node, at)| node.at != at);
            self.is_gliding &= may_glide;
            diagram.emphasize(&highlights.emphasis);
            diagram.show_loss(&highlights.emphasis, timeline);
            if highlights.is_static {
                diagram.show_past_messages(timeline);
            }
            self.drawing.update(diagram, highlights);
            self.diagram_key = Some(diagram_key);
        }
        diagram.frame(timeline.clock(), &mut self.frame);
        if !animates {
            diagram.pin_messages(&mut self.frame);
        }
        self.trail.record(diagram, &self.frame, now_ms());
        self.update_dom();
    }

    fn update_dom(&mut self) {
        if let Some(diagram) = &self.diagram {
            let shape = self.drawing.shape(diagram, &self.frame);
            let shape =
                if self.is_gliding { shape.set("class", "stage is-gliding") } else { shape };
            self.root.update(&shape.with_all(self.cut_line.clone()));
        }
    }
}
