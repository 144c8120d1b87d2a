//! Prints experiment results. CSV is streamed row by row; tables and JSON are printed at the end.

use quorate_core::{Language, Origin, tr};
use quorate_experiment::{Cell, Column, Experiment, ExperimentRun, Row, SettingValue, Settings};
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use super::Out;
use crate::arguments::GlobalOptions;
use crate::style;
use crate::table::Table;

/// The output format.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OutputFormat {
    /// An aligned text table.
    Table,
    /// Comma-separated values.
    Csv,
    /// A single JSON object.
    Json,
}

/// Prints the CSV row for one case (one combination of settings). The first row is preceded by the
/// column headers.
pub(super) fn csv_row(run: &ExperimentRun, case: usize, out: &mut Out) {
    let Some(row) = run.row(case) else { return };
    let columns = run.experiment().columns;
    if case == 0 {
        out.line(&Vec::from_iter(columns.iter().map(|column| column.id)).join(","));
    }
    // CSV output is often processed further, so it has one more decimal place than the table.
    let cells = columns.iter().zip(&row).map(|(column, cell)| cell.format(column.decimals + 1));
    out.line(&Vec::from_iter(cells).join(","));
}

/// Prints the table or the JSON report, once all cases have run.
pub(super) fn print_results(
    run: &ExperimentRun,
    format: OutputFormat,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    let (experiment, rows) = (run.experiment(), run.rows());
    match format {
        OutputFormat::Csv => {}
        OutputFormat::Json => out.json(&ExperimentReport {
            experiment: experiment.id,
            settings: JsonSettings(run.settings()),
            rows: rows.iter().map(|row| JsonRow(experiment, row)).collect(),
        }),
        OutputFormat::Table => {
            if !globals.quiet {
                out.paragraph(style::HEADING, experiment.title.as_str(globals.language));
                out.paragraph(style::DIM, experiment.source);
                out.line("");
            }
            // Rows with different sets of columns are printed as separate tables.
            let absent_cells =
                |row: &Row| Vec::from_iter(row.iter().map(|cell| *cell == Cell::Absent));
            for (index, rows) in
                rows.chunk_by(|one, other| absent_cells(one) == absent_cells(other)).enumerate()
            {
                if index > 0 {
                    out.line("");
                }
                print_table(experiment.columns, rows, globals.language, out);
            }
        }
    }
}

/// Prints rows that have the same columns. Each header shows the column's label and unit. A
/// published value appears below the corresponding measurement, and a value predicted by a formula
/// appears next to it.
fn print_table(columns: &[Column], rows: &[Row], language: Language, out: &mut Out) {
    let Some(first) = rows.first() else { return };
    let text = |row: &Row, index: usize| row[index].format(columns[index].decimals);
    let label = |index: usize| columns[index].label.as_str(language);
    let TableColumns { constants, visible, key_count } = TableColumns::new(columns, rows);

    if !constants.is_empty() {
        let colon = tr!(language, ": ");
        let values =
            constants.iter().map(|&index| format!("{}{colon}{}", label(index), text(first, index)));
        out.paragraph(style::PLAIN, &Vec::from_iter(values).join(" · "));
    }

    let headers = visible.iter().map(|&index| match columns[index].origin {
        Some(Origin::Formula) => tr!(language, "Formula").to_owned(),
        _ => label(index).to_owned(),
    });
    let mut table = Table { headers: headers.collect(), key_columns: key_count, rows: Vec::new() };
    for row in rows {
        table.rows.push((style::PLAIN, visible.iter().map(|&index| text(row, index)).collect()));

        let published_text = |&index: &usize| {
            let published = comparison(columns, first, index, Origin::Published);
            published.map_or_default(|column| text(row, column))
        };
        let mut published: Vec<String> = visible.iter().map(published_text).collect();
        if published.iter().any(|cell| !cell.is_empty()) {
            published[0] = tr!(language, "  published").to_owned();
            table.rows.push((style::DIM, published));
        }
    }
    table.print(out);
}

/// The indices of the columns to print.
struct TableColumns {
    /// The key columns that have one value in all rows, which is printed once above the table.
    constants: Vec<usize>,
    /// The other key columns, and then each measurement with its formula.
    visible: Vec<usize>,
    /// The number of key columns in `visible`.
    key_count: usize,
}

impl TableColumns {
    /// `rows` must not be empty.
    fn new(columns: &[Column], rows: &[Row]) -> Self {
        let first = &rows[0];
        let present = (0..columns.len()).filter(|&index| first[index] != Cell::Absent);

        let keys = present.clone().filter(|&index| columns[index].origin.is_none());
        let (mut constants, mut visible): (Vec<_>, Vec<_>) =
            keys.partition(|&index| rows.iter().all(|row| row[index] == first[index]));
        // Keep at least one key column in the table.
        if visible.is_empty() {
            visible.extend(constants.pop());
        }
        let key_count = visible.len();

        for index in present.filter(|&index| columns[index].origin == Some(Origin::Measured)) {
            visible.push(index);
            visible.extend(comparison(columns, first, index, Origin::Formula));
        }
        Self { constants, visible, key_count }
    }
}

/// The column of `row` that has the value from `origin` to compare with the column `measured`.
fn comparison(columns: &[Column], row: &Row, measured: usize, origin: Origin) -> Option<usize> {
    columns.iter().zip(row).rposition(|(column, cell)| {
        *cell != Cell::Absent
            && column.origin == Some(origin)
            && column.compares_with == Some(columns[measured].id)
    })
}

#[derive(Serialize)]
struct ExperimentReport<'a> {
    experiment: &'static str,
    settings: JsonSettings<'a>,
    rows: Vec<JsonRow<'a>>,
}

struct JsonSettings<'a>(&'a Settings);

impl Serialize for JsonSettings<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        for (setting, value) in self.0.iter() {
            let key = setting.id.replace('-', "_");
            match value {
                SettingValue::Number(number) => map.serialize_entry(&key, number)?,
                SettingValue::Numbers(numbers) => map.serialize_entry(&key, numbers)?,
                SettingValue::Thousandths(values) => {
                    let numbers: Vec<f64> = values.iter().map(|it| *it as f64 / 1_000.0).collect();
                    map.serialize_entry(&key, &numbers)?;
                }
                SettingValue::Range(min, max) => map.serialize_entry(&key, &(min, max))?,
                SettingValue::Ranges(ranges) => map.serialize_entry(&key, ranges)?,
                SettingValue::Choice(id) => map.serialize_entry(&key, id)?,
            }
        }
        map.end()
    }
}

struct JsonRow<'a>(&'a Experiment, &'a Row);

impl Serialize for JsonRow<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        for (column, cell) in self.0.columns.iter().zip(self.1) {
            match cell {
                Cell::Absent => {}
                Cell::Nothing => map.serialize_entry(column.id, &())?,
                Cell::Count(count) => map.serialize_entry(column.id, count)?,
                Cell::Number(number) => map.serialize_entry(column.id, number)?,
                Cell::Word(word) => map.serialize_entry(column.id, word)?,
            }
        }
        map.end()
    }
}
