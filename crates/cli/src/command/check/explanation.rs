//! Prints the non-linearizable keys of a history, each with a short counterexample.

use anstyle::Style;
use quorate_core::{Language, phrase, tr};
use quorate_history_checker::diagnose::{Failure, Operation, Role};
use quorate_history_checker::read::{NeverWrittenValue, ParsedHistory};

use crate::out::{Out, prefix};
use crate::style::{self, Line, escape_controls, pad_right, width};

/// The output width when standard output is not a terminal.
const COLUMNS_DEFAULT: usize = 80;
/// The minimum width of the operation column.
const OPERATION_COLUMNS_MIN: usize = 24;
/// The width of the row marker. The gap between columns has the same width.
const GAP: usize = 2;

/// Explains each failure in `detailed_failures`, then lists `other_failures` in a table.
pub(super) fn print(
    detailed_failures: &[&Failure],
    other_failures: &[&Failure],
    history: &ParsedHistory,
    language: Language,
    out: &mut Out,
) {
    for failure in detailed_failures {
        explain(failure, history, language, out);
        out.line("");
    }
    if other_failures.is_empty() {
        return;
    }
    paragraph(
        style::HEADING,
        tr!(language, "Other failing keys, each with its first invalid response:"),
        out,
    );
    let mut rows = vec![Row::header(Some(tr!(language, "key")), None, history, language)];
    for failure in other_failures {
        let last = failure.witness.last().and_then(|call| history.operation(*call));
        rows.extend(last.map(|last| Row::new(Some(failure.key()), &last, None, false)));
    }
    print_rows(&rows, out);
    hint(tr!(language, "to see the counterexample for one of these keys, pass --explain KEY"), out);
    out.line("");
}

fn explain(failure: &Failure, history: &ParsedHistory, language: Language, out: &mut Out) {
    let key = Some(failure.key()).filter(|key| !key.is_empty());
    let heading = key.map_or_default(|key| tr!(language, "Key {key}: "));
    paragraph(style::HEADING, &(heading + failure.summary(history, language).as_str()), out);
    if let Some(conflict) = failure.conflict_message(history, language) {
        paragraph(style::PLAIN, &conflict, out);
    }
    if let Some(initial_state) = failure.initial_state_message(history, language) {
        paragraph(style::PLAIN, &initial_state, out);
    }
    let entries = failure.rows(history);
    let table = |has_times: bool| {
        let header =
            Row::header(None, has_times.then(|| tr!(language, "time" as cli)), history, language);
        let rows = entries.iter().map(|entry| {
            let time = has_times.then(|| entry.operation.interval(history));
            let row = Row::new(None, &entry.operation, time, entry.role == Role::NonLinearizable);
            Row { operation: entry.label(language), ..row }
        });
        [header].into_iter().chain(rows).collect::<Vec<_>>()
    };
    // Omit timestamps that are too wide (such as nanoseconds). Line numbers still identify the
    // operations.
    let mut rows = table(history.has_timestamps());
    if indent(&column_widths(&rows)) + OPERATION_COLUMNS_MIN > output_width(out) {
        rows = table(false);
    }
    print_rows(&rows, out);
    if let Some(omitted_note) = failure.omitted_operations_note(history, language) {
        print_wrapped(Line::indented(GAP), GAP, style::DIM, &omitted_note, out);
    }
    if let Some(unwritten) = failure.never_written_value(history) {
        paragraph(style::PLAIN, &unwritten.explanation(language), out);
        if unwritten.may_be_initial {
            let value = quoted_initial_value(&unwritten);
            hint(&tr!(language, "if this is the initial value, pass --start {value}"), out);
        }
    } else if let Some(expected_message) = failure.expected_result_message(language) {
        paragraph(style::PLAIN, &expected_message, out);
    }
    if let Some(note) = failure.failed_write_note(history, language) {
        paragraph(style::PLAIN, &note, out);
    }
    if let Some(note) = failure.nil_read_note(history, language) {
        paragraph(style::PLAIN, note, out);
        hint(tr!(language, "to treat nil as Knossos does, pass --ignore-nil-reads"), out);
    }
}

/// Returns the shell-quoted initial value, or a placeholder if the value is too long to retype.
fn quoted_initial_value(unwritten: &NeverWrittenValue) -> String {
    let start = &unwritten.initial_state_argument;
    if start.chars().count() > 40 {
        "VALUE".to_owned()
    } else if start.chars().all(|it| it.is_ascii_alphanumeric() || "-.:_".contains(it)) {
        start.clone()
    } else {
        format!("'{}'", start.replace('\'', r"'\''"))
    }
}

/// A table row. The last column contains the operation and is the only column that wraps.
struct Row {
    marker: &'static str,
    style: Style,
    cells: Vec<String>,
    operation: String,
}

impl Row {
    fn header(
        key: Option<&str>,
        time: Option<&str>,
        history: &ParsedHistory,
        language: Language,
    ) -> Self {
        let cells = [key, Some(tr!(language, "line")), Some(history.process_noun(language)), time];
        let cells = cells.into_iter().flatten().map(str::to_owned).collect();
        Self { marker: "", style: style::DIM, cells, operation: tr!(language, "operation").into() }
    }

    fn new(
        key: Option<String>,
        operation: &Operation,
        time: Option<String>,
        is_invalid: bool,
    ) -> Self {
        let cells = [key, Some(operation.lines()), Some(operation.process_label()), time];
        let (marker, style) = if is_invalid { (">", style::ERROR) } else { ("", style::PLAIN) };
        let cells = cells.into_iter().flatten().collect();
        Self { marker, style, cells, operation: operation.call_label() }
    }
}

fn column_widths(rows: &[Row]) -> Vec<usize> {
    let count = rows.first().map_or(0, |header| header.cells.len());
    let widest = |column: usize| rows.iter().map(|row| width(&row.cells[column])).max();
    (0..count).map(|column| widest(column).unwrap_or(0) + GAP).collect()
}

/// Returns the horizontal offset of the operation column.
fn indent(widths: &[usize]) -> usize {
    GAP + widths.iter().sum::<usize>()
}

fn print_rows(rows: &[Row], out: &mut Out) {
    let widths = column_widths(rows);
    let fits = indent(&widths) + OPERATION_COLUMNS_MIN <= output_width(out);
    for row in rows {
        let cells = row.cells.iter().zip(&widths).map(|(cell, width)| pad_right(cell, *width));
        let start = pad_right(row.marker, GAP) + cells.collect::<String>().as_str();
        if fits {
            let line = Line::default().styled(row.style, &start);
            print_wrapped(line, indent(&widths), row.style, &row.operation, out);
        } else {
            let text = format!("{}  {}", row.cells.join("  "), row.operation);
            let marker = Line::default().styled(row.style, &pad_right(row.marker, GAP));
            print_wrapped(marker, GAP, row.style, &text, out);
        }
    }
}

pub(super) fn paragraph(style: Style, text: &str, out: &mut Out) {
    print_wrapped(Line::default(), 0, style, text, out);
}

/// Prints a hint that suggests an option. Line wrapping never splits the option's argument, so the
/// user can copy it.
pub(super) fn hint(text: &str, out: &mut Out) {
    let line = prefix(style::LITERAL.bold(), phrase!("help")).wrap().plain(text);
    out.print_within(&line, Some(output_width(out)));
}

/// Prints `text` after the prefix `start`, which is `indent` columns wide. Unlike [`Line::wrap`],
/// this function also splits words, because a value in a history can be wider than the terminal.
fn print_wrapped(start: Line, indent: usize, style: Style, text: &str, out: &mut Out) {
    let available = output_width(out).saturating_sub(indent).max(OPERATION_COLUMNS_MIN);
    let (mut start, text) = (Some(start), escape_controls(text));
    for row in style::wrap(&text, available) {
        for part in textwrap::wrap(&row, available) {
            out.print(&start.take().unwrap_or_else(|| Line::indented(indent)).styled(style, &part));
        }
    }
}

fn output_width(out: &Out) -> usize {
    out.columns().unwrap_or(COLUMNS_DEFAULT)
}
