//! Selection, focus and lesson highlights in the cluster view.

use quorate_core::staging::{CLUSTER_PANEL, Highlight, SECOND_RUN};
use quorate_core::{Language, NodeId};
use quorate_simulator::{Group, MessageId};

use crate::cluster::emphasis::Emphasis;
use crate::graphics::marks::with_mark_numbers;
use crate::graphics::shape::Shape;

/// An element that the user can select.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Selection {
    /// Nothing is selected.
    #[default]
    Nothing,
    /// A node or a client.
    Node(NodeId),
    /// A message, whether in flight or already delivered.
    Message(MessageId),
    /// A bidirectional link between two nodes. The lower node ID comes first.
    Link(NodeId, NodeId),
    /// An event, identified by its sequence number.
    Event(u64),
}

impl Selection {
    /// Selects the link between two nodes. The argument order does not matter.
    #[must_use]
    pub fn link(one: NodeId, other: NodeId) -> Self {
        Self::Link(one.min(other), one.max(other))
    }

    /// The selected node or client.
    #[must_use]
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Self::Node(node) => Some(node),
            Self::Nothing | Self::Message(_) | Self::Link(..) | Self::Event(_) => None,
        }
    }

    /// The ID of the selected element's shape.
    #[must_use]
    pub fn shape_id(self) -> Option<String> {
        match self {
            Self::Node(node) => Some(format!("node-{node}")),
            Self::Message(message) => Some(format!("message-{message}")),
            Self::Link(one, other) => Some(format!("link-{one}-{other}")),
            Self::Event(number) => Some(format!("event-{number}")),
            Self::Nothing => None,
        }
    }
}

/// The elements of the cluster view to emphasize.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Highlights {
    /// The selected element.
    pub selection: Selection,
    /// True if the user can select elements, which makes them buttons for screen readers.
    pub is_operable: bool,
    /// The element with keyboard focus.
    pub focus: Selection,
    /// The nodes that the user has selected for one side of a new partition.
    pub partition: Group,
    /// The nodes at which properties were violated.
    pub violations: Group,
    /// True for a static view, such as a lesson step or an exported image. A static view places
    /// labels wherever they fit. Playback uses fixed positions to keep labels from moving between
    /// frames.
    pub is_static: bool,
    /// The numbered highlights of a lesson step.
    pub marks: Vec<Highlight>,
    /// True for the second of two side-by-side runs, whose element IDs have a prefix.
    pub is_second: bool,
    /// The participants that the current lesson step describes. If the step has no
    /// [`Self::marks`], they get an unnumbered mark.
    pub subjects: Group,
    /// The styles of the messages outside lessons.
    pub emphasis: Emphasis,
}

impl Highlights {
    /// The full ID of the element with this name, such as `A/cells`.
    pub(crate) fn element_id(&self, name: &str) -> String {
        format!("{}{CLUSTER_PANEL}/{name}", if self.is_second { SECOND_RUN } else { "" })
    }

    /// True if a numbered highlight includes the element with this name.
    pub(super) fn is_marked(&self, name: &str) -> bool {
        self.marks.iter().any(|mark| mark.includes(&self.element_id(name)))
    }

    /// Appends the numbers of the highlights that include one of the named elements to a text.
    pub(super) fn numbered(
        &self,
        text: String,
        names: &dyn Fn() -> Vec<String>,
        language: Language,
    ) -> String {
        if self.marks.is_empty() {
            return text;
        }
        let ids: Vec<_> = names().iter().map(|name| self.element_id(name)).collect();
        with_mark_numbers(text, &ids, &self.marks, language)
    }

    /// Exposes a selectable shape to screen readers.
    pub(super) fn exposed(&self, shape: Shape, name: &str) -> Shape {
        shape.set("role", if self.is_operable { "button" } else { "img" }).set("aria-label", name)
    }

    /// Creates the shape group for a selectable element, adding highlight classes to `class`.
    pub(super) fn group(&self, target: Selection, class: &str) -> Shape {
        let is_in = |group: &Group| target.node().is_some_and(|node| group.contains(node));
        let mut classes = class.to_owned();
        for (applies, class) in [
            (self.selection == target, " is-chosen"),
            (self.focus == target, " is-focused"),
            (is_in(&self.partition), " is-marked"),
            (is_in(&self.violations), " is-broken"),
        ] {
            if applies {
                classes.push_str(class);
            }
        }
        Shape::group(&classes).with_id(&target.shape_id().unwrap_or_default())
    }
}
