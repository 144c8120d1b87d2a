//! # Comparing protocols by what their clients see
//!
//! A [`Comparison`] turns one scenario into a [`Row`] for each protocol. A [`RowRun`] simulates a
//! row in steps, and ends in a [`RowResult`]. A [`Spread`] collects a row's figures over several
//! seeds. The [`Table`], the [`summary`] and the [`Picture`] put the results into words and shapes,
//! for the CLI and the page alike.

mod comparable;
mod defaults;
mod fault;
mod figure;
mod picture;
mod rows;
mod run;
mod spread;
mod summary;
mod table;
mod timeouts;
mod warnings;

pub use comparable::remove_incomparable;
pub use fault::Fault;
pub use figure::{Figure, Value};
pub use picture::Picture;
pub use rows::{Comparison, Region, Row};
pub use run::{RowResult, RowRun, Violation};
pub use spread::{FigureRange, Sample, Spread, default_seeds};
pub use summary::summary;
pub use table::{Cell, Table, model_limits};
pub use timeouts::TimeoutFit;
