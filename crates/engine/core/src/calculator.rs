//! Data for calculator panels, which show values derived from a protocol's settings.

use crate::meta::Tone;
use crate::text::Text;

/// The contents of a calculator panel, shown next to the cluster view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Calculator {
    /// The heading.
    pub title: Text,
    /// The settings that the user can edit in the panel, as indexes into
    /// [`Meta::parameters`](crate::Meta::parameters).
    pub inputs: Vec<usize>,
    /// The result tables.
    pub matrices: Vec<Matrix>,
    /// The summary shown below the results.
    pub conclusion: Text,
}

/// A table with one result for each combination of two inputs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Matrix {
    /// The table's heading, phrased as a question.
    pub title: Text,
    /// The column headings.
    pub columns: Vec<Text>,
    /// The rows. Empty if the table would be too large to display.
    pub rows: Vec<MatrixRow>,
    /// Notes shown below the table. They include a text description of the highlighted cell.
    pub notes: Vec<Text>,
}

/// One row of a [`Matrix`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MatrixRow {
    /// The heading.
    pub title: Text,
    /// A cell for each column.
    pub cells: Vec<MatrixCell>,
}

/// One result in a [`Matrix`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MatrixCell {
    /// The result.
    pub text: Text,
    /// [`Tone::Success`] for a favorable result, or [`Tone::Rejection`] for an unfavorable one.
    pub tone: Tone,
    /// True if the current run uses this combination.
    pub is_current: bool,
}
