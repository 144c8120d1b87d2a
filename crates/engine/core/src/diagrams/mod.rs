//! Protocol diagrams as data, without coordinates or colors.
//!
//! A protocol provides a [`Describe`] function, which reads a [`DiagramSource`] and returns a list
//! of [`Panel`]s. Each panel holds one kind of [`PanelContent`]. The function must report what
//! the nodes did, and never recompute what a correct node would do, because bugs may be enabled.
//! It takes a panel's subject from the state, or marks the panel as [past](Tense::Past).
//!
//! An element's ID is its panel's ID followed by its own, such as `ballots/5.4/B`. IDs do not
//! depend on the language, the layout or the time.

mod common_panels;
mod lanes;
mod log_grid;
mod logs;
mod matrix;
mod narration;
mod node_views;
mod panel;
mod position_ring;
mod record;
mod source;
mod time;

pub use common_panels::{LeaseState, ReadNote};
pub use lanes::{Cut, Lane, LaneEvent, Lanes};
pub use log_grid::LogGrid;
pub use logs::{LogTail, LogWords, LoggedEntry, log_panel};
pub use matrix::{ColumnSet, Cursor, CursorShape, Header, LabelMessage, Matrix, Row};
pub use node_views::node_state;
pub use panel::{
    Arrow, Band, Bar, CHIP_DELIMITERS, Candidate, Comparison, Field, Interval, Look, Marker,
    Milestone, NamedSet, Panel, PanelContent, PanelPriority, Plot, Progress, Ring, Sets, Span,
    Stage, Tense, Tile, Token, Tree, chip,
};
pub use position_ring::{PositionRing, RingKey, RingLink, RingMember};
pub use record::{CutLinks, DiagramRecord, Fate, Note, RoleChange, Step, Transit};
pub use source::{DiagramSource, names};
pub use time::DisplayTime;

/// Describes the current state of a run. The first panel that is not a [`PanelContent::Phases`]
/// is the main one.
pub type Describe = fn(&DiagramSource<'_>) -> Vec<Panel>;

/// The size of the largest cluster for which a [`Describe`] function is called.
pub const NODES_MAX: usize = 64;

impl crate::text::HasLanguage for DiagramSource<'_> {
    fn language(&self) -> crate::Language {
        self.language
    }
}
