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
//! [`ClusterDrawing`] converts a diagram and a frame into shapes, in the places that the
//! [`Layout`] reserves.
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

mod cluster;
mod graphics;
mod history;
mod lanes;
mod panels;
mod plot;
mod space_time;
pub mod svg;

pub use cluster::cell_row::{CellRowVisual, CellVisual, MeterVisual};
pub use cluster::draw::{CROWN, ClusterDrawing, Highlights, Selection};
pub use cluster::emphasis::{Emphasis, MessageStyle};
pub use cluster::frame::{Frame, MessagePosition};
pub use cluster::grid::{GridCell, GridCut, GridDiagram, count_cells};
pub use cluster::group_background::GroupBackground;
pub use cluster::layout::{Insets, Layout};
pub use cluster::marker::Marker;
pub use cluster::message::{Delivery, MessageVisual};
pub use cluster::node::{NodeVisual, TimerVisual};
pub use cluster::partition::{Partition, Region};
pub use cluster::picture::ClusterPicture;
pub use cluster::reveal::{node_fields, packet_fields};
pub use cluster::trail::{MessageTrail, Sighting};

pub use cluster::spread::{PropagationTrace, SpreadCurves, compartments};
pub use cluster::state_table::StateRow;
pub use cluster::tally::FinalTally;
pub use cluster::{
    ClientVisual, ClusterDiagram, ClusterOptions, Density, EntryText, LinkState, LinkVisual,
    RelationPaths,
};
pub use graphics::class;
pub use graphics::font::Font;
pub use graphics::geometry::{Area, Direction, Point, Size};
pub use graphics::marks::{Element, Outline, badge, marks, with_mark_numbers};
pub use graphics::number::Coordinate;
pub use graphics::shape::{AttributeValue, Shape};
pub use graphics::style::{Style, StyleResolver};
pub use graphics::text::{shortened, wrap};
pub use history::operation_timeline::OperationTimeline;
pub use history::{HistoryBar, HistoryDiagram, HistoryOptions, OperationVerdict};
pub use lanes::clients::{ClientLanes, ClientMark, ClientMarkKind};
pub use lanes::message_paths::{LaneMessage, MessageLines};
pub use lanes::{LaneChart, TimeAxis};
pub use panels::{
    DiagramCache, LessonLayout, LessonPicture, LessonPictureOptions, PanelCache, PanelChoice,
    PanelDemands, PanelPlaces, PanelText, PictureTab, ProtocolDiagram, ProtocolDiagramOptions,
    Structure,
};
pub use plot::curve::{curve, round_upper_bound};
pub use plot::{
    AxisScale, LabeledPlot, LegendEntry, Plot, PlotAxis, PlotDot, PlotLine, PlotOptions, PlotTick,
    PointReadout, bar_chart, origin_label,
};
pub use space_time::causality::{CausalCone, CausalRelation};
pub use space_time::clock_labels::ClockLabel;
pub use space_time::clocks::{ClockKind, EventTimestamps, LogicalClocks, Timestamp};
pub use space_time::{ConePaths, EventPoint, Lane, SpaceTimeDiagram, SpaceTimeOptions};
