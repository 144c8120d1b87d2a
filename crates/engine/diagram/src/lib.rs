//! # Visualizations of a run
//!
//! Every visualization is a pure function. The cluster view is computed from a simulator state and
//! a time. The space-time diagram is computed from recorded events and a time range. This crate
//! does not depend on a browser, a color scheme or a specific protocol.
//!
//! **One renderer.** Each visualization is a tree of [`Shape`]s. A style sheet assigns their colors
//! by CSS [`class`]. [`svg`] serializes the tree, and the web app writes the same tree to the DOM,
//! so tests and exports show exactly what users see.
//!
//! **Static and animated state are separate.** [`ClusterDiagram`] stores the parts of the cluster
//! view that stay the same between events, and updates only the nodes that changed. [`Frame`]
//! stores the positions of messages and the progress of timers. A frame depends only on the diagram
//! and the time, so pausing, slow motion and reverse playback need no extra state.
//! [`ClusterDrawing`] converts a diagram and a frame into shapes and places labels without
//! overlaps.
//!
//! **Logical time.** [`EventTimestamps`] assigns Lamport timestamps and vector clocks to events. A
//! [`CausalCone`] represents an event's causal past and future.
//!
//! **Protocol diagrams.** A [`ProtocolDiagram`] lays out the figures that a protocol describes. A
//! [`LessonPicture`] shows those that a lesson step chose, and marks the [`Element`]s it names.
//!
//! **Time lanes.** Every picture with lanes along a [`TimeAxis`] is drawn on a [`LaneChart`].
//!
//! **Charts.** A [`Plot`] is computed from the plain data in [`quorate_core::chart`].
//!
//! **Client histories show order, not duration.** Linearizability depends only on the real-time
//! order of operations. In a [`HistoryDiagram`], two bars overlap exactly when their operations are
//! concurrent.
//!
//! **All protocols use the same elements** ([`quorate_core::view`]). A row of cells shows a node's
//! log or collected votes, and a meter shows progress toward a quorum. A wide arrow shows a
//! relation between two nodes, and a tinted background marks a group. Relation arrows are static;
//! only messages move.
//!
//! **Color is never the only cue.** A role has an outline, a label and a tone (a semantic color). A
//! message has a label, a direction and a tone. Lost messages have a dashed trail. Every element
//! has an accessible name.

mod causality;
mod cell_row;
pub mod class;
mod clocks;
mod cluster;
mod cluster_picture;
mod curve;
mod draw;
mod emphasis;
mod figures;
mod font;
mod font_widths;
mod frame;
mod geometry;
mod grid;
mod group_background;
mod history;
mod lanes;
mod layout;
mod mark_outline;
mod marks;
mod message;
mod message_paths;
mod node;
mod number;
mod operation_timeline;
mod partition;
mod placement;
mod plot;
mod reveal;
mod shape;
mod sides;
mod slot;
mod space_time;
mod spread;
mod style;
pub mod svg;
mod token_ring;
mod track;

pub use causality::{CausalCone, CausalRelation};
pub use cell_row::{CellRowVisual, CellVisual, MeterVisual};
pub use clocks::{ClockKind, EventTimestamps, LogicalClocks, Timestamp};
pub use cluster::{
    ClientVisual, ClusterDiagram, ClusterOptions, Density, EntryText, LinkState, LinkVisual,
    RelationPaths,
};
pub use cluster_picture::ClusterPicture;
pub use curve::{curve, round_upper_bound};
pub use draw::{ClockLabel, ClusterDrawing, Highlights, Selection};
pub use emphasis::{Emphasis, MessageStyle};
pub use figures::{
    LessonLayout, LessonPicture, LessonPictureOptions, PanelChoice, PanelDemands, PanelPlaces,
    PictureTab, ProtocolDiagram, ProtocolDiagramOptions,
};
pub use font::Font;
pub use frame::{Frame, MessagePosition};
pub use geometry::{Area, Direction, Point, Size};
pub use grid::{GridCell, GridCut, GridDiagram, count_cells};
pub use group_background::GroupBackground;
pub use history::{Anomaly, HistoryBar, HistoryDiagram, HistoryOptions, OperationVerdict};
pub use lanes::{LaneChart, TimeAxis};
pub use layout::{DetailLevel, Insets, Layout};
pub use marks::{Element, Outline, marks};
pub use message::{Delivery, MessageVisual};
pub use message_paths::MessageLines;
pub use node::{NodeVisual, TimerVisual};
pub use number::Coordinate;
pub use operation_timeline::{OperationTimeline, TimelineOperation, TimelineRole};
pub use partition::{Partition, Region};
pub use plot::{
    LegendEntry, Plot, PlotAxis, PlotDot, PlotLine, PlotOptions, PlotTick, PointReadout,
};
pub use reveal::{node_fields, packet_fields};
pub use shape::{AttributeValue, Shape};
pub use sides::Sides;
pub use space_time::{
    ConePaths, EventMarker, EventPoint, Lane, RoleBar, SpaceTimeDiagram, SpaceTimeOptions,
};
pub use spread::{PropagationTrace, SpreadCurves, compartments};
pub use style::Style;
