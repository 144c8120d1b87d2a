//! The chunks of the UI and their dependencies. The site builder includes this file too, because it
//! omits the code of a chunk's dependencies from that chunk's file.

/// The chunks of the UI. An embed loads only those before [`Self::Tools`] that it uses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum UiChunk {
    /// The yew framework, and the simulator page's controls and lesson strip.
    Simulator,
    /// The renderer for a protocol's diagrams.
    Diagrams,
    /// The views of two runs and of large clusters.
    Views,
    /// Goals, graded questions and submissions.
    Exercises,
    /// The menus, the space-time diagram and the scripting API, which follow the picture. A
    /// figure's layout is here too, so that no other embed waits for it.
    Controls,
    /// The remaining panels and dialogs.
    Tools,
    /// The pages that list lessons, exercises and incidents. They run no protocol.
    Lists,
    /// All Rust protocols, and the components that need them.
    Catalog,
    /// Model checking, randomized testing, experiments, the manual and the reference pages.
    Rest,
    /// The page of an incident, which simulates it in order to draw it.
    Previews,
    /// The protocol editor and the guided labs.
    Editor,
    /// The assignment pages.
    Assignments,
}

impl UiChunk {
    pub(crate) const ALL: [Self; 12] = [
        Self::Simulator,
        Self::Diagrams,
        Self::Views,
        Self::Exercises,
        Self::Controls,
        Self::Tools,
        Self::Lists,
        Self::Catalog,
        Self::Rest,
        Self::Previews,
        Self::Editor,
        Self::Assignments,
    ];

    /// The last chunk that this one depends on. It depends on all earlier ones too.
    const fn after(self) -> Option<Self> {
        Some(match self {
            Self::Simulator => return None,
            Self::Diagrams | Self::Lists => Self::Simulator,
            Self::Views | Self::Exercises | Self::Controls | Self::Previews => Self::Diagrams,
            Self::Tools => Self::Controls,
            Self::Editor | Self::Assignments => Self::Tools,
            Self::Catalog => Self::Lists,
            Self::Rest => Self::Catalog,
        })
    }

    /// True if `other` is this chunk or one of its dependencies.
    pub(crate) const fn includes(self, other: Self) -> bool {
        match self.after() {
            Some(last) if other as usize <= last as usize => true,
            _ => other as usize == self as usize,
        }
    }

    /// The name of the chunk's split point and file.
    pub(crate) fn name(self) -> String {
        format!("{self:?}").to_ascii_lowercase()
    }
}
