//! The columns, rows and cells of result tables.

use quorate_core::text::format_decimal;
use quorate_core::{Origin, Phrase};

/// A column of an experiment's table.
#[derive(Debug)]
pub struct Column {
    /// The stable ID used in CSV and JSON output: lowercase letters, digits and underscores.
    pub id: &'static str,
    /// The display name.
    pub label: &'static Phrase<0>,
    /// The source of the values. `None` marks a key column (one that identifies the row).
    pub origin: Option<Origin>,
    /// The ID of the measured column that this column is compared with.
    pub compares_with: Option<&'static str>,
    /// The number of decimal places to display.
    pub decimals: usize,
}

impl Column {
    /// A column that identifies the row.
    pub(crate) const fn key(id: &'static str, label: &'static Phrase<0>) -> Self {
        Self { id, label, origin: None, compares_with: None, decimals: 0 }
    }

    /// A column of measurements.
    pub(crate) const fn measured(
        id: &'static str,
        label: &'static Phrase<0>,
        decimals: usize,
    ) -> Self {
        Self { id, label, origin: Some(Origin::Measured), compares_with: None, decimals }
    }

    /// A column of predicted values, to compare with a measured column.
    pub(crate) const fn formula(
        id: &'static str,
        label: &'static Phrase<0>,
        compares_with: &'static str,
        decimals: usize,
    ) -> Self {
        Self {
            id,
            label,
            origin: Some(Origin::Formula),
            compares_with: Some(compares_with),
            decimals,
        }
    }

    /// A column of published values, to compare with a measured column.
    pub(crate) const fn published(
        id: &'static str,
        label: &'static Phrase<0>,
        compares_with: &'static str,
        decimals: usize,
    ) -> Self {
        Self {
            id,
            label,
            origin: Some(Origin::Published),
            compares_with: Some(compares_with),
            decimals,
        }
    }
}

/// A table cell.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Cell {
    /// The value is missing because it was not published or could not be measured.
    Nothing,
    /// The column does not apply to this kind of row. JSON output omits the key.
    Absent,
    /// A count.
    Count(u64),
    /// A floating-point number.
    Number(f64),
    /// An identifier.
    Word(&'static str),
}

impl Cell {
    /// Formats the cell for display with `decimals` decimal places.
    #[must_use]
    pub fn format(self, decimals: usize) -> String {
        match self {
            Self::Nothing | Self::Absent => String::new(),
            Self::Count(count) => count.to_string(),
            Self::Number(number) => format_decimal(number, decimals),
            Self::Word(word) => word.to_owned(),
        }
    }
}

impl From<Option<f64>> for Cell {
    fn from(number: Option<f64>) -> Self {
        number.filter(|number| number.is_finite()).map_or(Self::Nothing, Self::Number)
    }
}

/// A table row, with one cell per column.
pub type Row = Vec<Cell>;
