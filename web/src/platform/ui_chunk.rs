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
    /// The inspector, the dialogs, and the panels that every kind of run has.
    Tools,
    /// The pseudocode, the checkers' forms, and the forms that start a new run.
    Panels,
    /// The lesson editor and the handouts.
    Authoring,
    /// The pages that list lessons, exercises and incidents. They run no protocol.
    Lists,
    /// The search results.
    Search,
    /// All Rust protocols, and the components that need them.
    Catalog,
    /// The manual, the reference pages, and the checker for history files.
    Rest,
    /// The experiments, without their protocols.
    Experiments,
    /// What a worker runs: model checking, randomized testing and the experiments' trials.
    Jobs,
    /// The page of an incident, which simulates it in order to draw it.
    Previews,
    /// The protocol editor and the guided labs.
    Editor,
    /// The assignment pages.
    Assignments,
}

impl UiChunk {
    pub(crate) const ALL: [Self; 17] = [
        Self::Simulator,
        Self::Diagrams,
        Self::Views,
        Self::Exercises,
        Self::Controls,
        Self::Tools,
        Self::Panels,
        Self::Authoring,
        Self::Lists,
        Self::Search,
        Self::Catalog,
        Self::Rest,
        Self::Experiments,
        Self::Jobs,
        Self::Previews,
        Self::Editor,
        Self::Assignments,
    ];

    /// The chunks that this one builds on directly. They precede it in [`Self::ALL`].
    const fn dependencies(self) -> &'static [Self] {
        match self {
            Self::Simulator => &[],
            Self::Diagrams | Self::Lists => &[Self::Simulator],
            Self::Views | Self::Exercises | Self::Controls | Self::Experiments | Self::Previews => {
                &[Self::Diagrams]
            }
            Self::Tools => &[Self::Views, Self::Exercises, Self::Controls],
            Self::Panels | Self::Editor | Self::Assignments => &[Self::Tools],
            Self::Authoring => &[Self::Panels],
            Self::Search => &[Self::Lists],
            Self::Catalog => &[Self::Lists, Self::Authoring],
            Self::Rest => &[Self::Catalog],
            Self::Jobs => &[Self::Experiments],
        }
    }

    /// True if `other` is this chunk or one of its direct or indirect dependencies.
    pub(crate) const fn includes(self, other: Self) -> bool {
        let mut remaining = self.dependencies();
        while let [dependency, rest @ ..] = remaining {
            if dependency.includes(other) {
                return true;
            }
            remaining = rest;
        }
        other as usize == self as usize
    }

    /// The name of the chunk's split point and file.
    pub(crate) fn name(self) -> String {
        format!("{self:?}").to_ascii_lowercase()
    }
}
