//! The data of a matrix.

use super::{Arrow, DiagramSource, Tile, Transit};
use crate::NodeId;

/// Labels a message, or returns `None` if it is irrelevant to the figure.
pub type LabelMessage = fn(&DiagramSource<'_>, &Transit) -> Option<Arrow>;

/// A table of tiles.
#[derive(Clone, Debug, Default)]
pub struct Matrix {
    /// The column headers.
    pub columns: Vec<Header>,
    /// The rows.
    pub rows: Vec<Row>,
    /// True if the columns form a growing sequence, of which the latest matter most.
    pub is_sequence: bool,
    /// True if the columns have equal widths that do not depend on their contents.
    pub has_fixed_widths: bool,
    /// Labels the messages between the nodes of the rows. Without it, none are drawn.
    pub arrows: Option<LabelMessage>,
    /// The text above the row headers.
    pub corner: String,
    /// The heading of the rows' captions.
    pub caption_heading: String,
    /// The sets of cells within a column.
    pub column_sets: Vec<ColumnSet>,
    /// The ID of the column that a vertical line follows, and the line's label.
    pub divider: Option<(String, String)>,
    /// The number of rows that the protocol left out. The drawing adds those that do not fit.
    pub omitted_rows: usize,
    /// The number of columns that the protocol left out. In a sequence, they precede the first.
    pub omitted_columns: usize,
    /// True if a sequence has no earlier columns besides [`Self::omitted_columns`].
    pub is_fully_counted: bool,
    /// The meaning of the rows' cursors. It keeps its place while there are none.
    pub cursor_legend: Vec<(CursorShape, &'static str)>,
}

/// A position between two cells of a row, such as the end of what a follower has acknowledged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cursor {
    /// The ID within the row. A lesson shows cursors only if it highlights one.
    pub id: &'static str,
    /// The symbol.
    pub shape: CursorShape,
    /// The number of columns to its left.
    pub boundary: usize,
    /// The text alternative.
    pub description: String,
}

/// The symbol of a [`Cursor`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CursorShape {
    /// It ends the cells to its left.
    Dot,
    /// It points at the cell to its right.
    Arrow,
}

/// A labeled set of cells in one column, such as the majority that stores an entry.
#[derive(Clone, Debug)]
pub struct ColumnSet {
    /// The ID of the column.
    pub column: String,
    /// The IDs of the rows.
    pub rows: Vec<String>,
    /// The label and color.
    pub label: Tile,
}

/// The header of a row or column.
#[derive(Clone, Debug, Default)]
pub struct Header {
    /// The ID.
    pub id: String,
    /// The node that the row or column belongs to.
    pub node: Option<NodeId>,
    /// The main text.
    pub text: String,
    /// A second line.
    pub note: String,
    /// The name of a bracket over adjacent columns.
    pub group: String,
}

impl Header {
    /// Creates a text header.
    #[must_use]
    pub fn new(id: impl ToString, text: String) -> Self {
        Self { id: id.to_string(), text, ..Self::default() }
    }

    /// Creates the header of a node.
    #[must_use]
    pub fn of(node: NodeId) -> Self {
        Self { node: Some(node), ..Self::new(node, String::new()) }
    }

    /// Sets the note.
    #[must_use]
    pub fn note(self, note: String) -> Self {
        Self { note, ..self }
    }
}

/// A row of a [`Matrix`].
#[derive(Clone, Debug)]
pub struct Row {
    /// The header.
    pub header: Header,
    /// One tile per column.
    pub tiles: Vec<Tile>,
    /// The outcome, shown beside the row, or below it in a narrow panel.
    pub caption: Option<Tile>,
    /// The IDs of the columns that form the set that the caption describes, such as a quorum.
    pub set: Vec<String>,
    /// The label of the set.
    pub set_name: String,
    /// The marked positions between the tiles.
    pub cursors: Vec<Cursor>,
}

impl Row {
    /// Creates a row without a caption.
    #[must_use]
    pub fn new(header: Header, tiles: impl IntoIterator<Item = Tile>) -> Self {
        let tiles = tiles.into_iter().collect();
        Self {
            header,
            tiles,
            caption: None,
            set: Vec::new(),
            set_name: String::new(),
            cursors: Vec::new(),
        }
    }
}
