//! Splits CSV text into rows, and recovers from stray quotation marks.
//!
//! The `csv` crate silently treats everything from an unclosed quote to the end of the file as one
//! cell. In a pasted or edited class list, that would drop all subsequent rows.

use super::TableWarning;

/// The supported delimiters. In a tie, the later one wins. The comma has the lowest priority
/// because it also occurs in names and numbers.
const DELIMITERS: [char; 4] = [',', '|', ';', '\t'];

/// The non-empty rows of a CSV file or worksheet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Table {
    /// The rows, including any header.
    pub rows: Vec<TableRow>,
    /// Warnings about input that may have been misparsed.
    pub warnings: Vec<TableWarning>,
}

/// A row with at least one non-empty cell.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TableRow {
    /// The 1-based number of the line on which the row starts.
    pub line: usize,
    /// The cells, without surrounding whitespace.
    pub cells: Vec<String>,
}

impl Table {
    /// Parses CSV text. The delimiter can be a comma, a vertical bar, a semicolon or a tab.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut warnings = Vec::new();
        Self { rows: read_rows(text, &mut warnings), warnings }
    }
}

fn read_rows(text: &str, warnings: &mut Vec<TableWarning>) -> Vec<TableRow> {
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace("&amp;", "&");
    let delimiter = detect_delimiter(&text);
    let mut parser = Parser { rest: &text, delimiter, line: 1, warnings };
    let mut rows = Vec::new();
    while !parser.rest.is_empty() {
        let row = parser.row();
        if row.cells.iter().any(|cell| !cell.is_empty()) {
            rows.push(row);
        }
    }
    rows
}

/// Returns the delimiter that occurs in the most rows, not counting the text in quoted cells.
fn detect_delimiter(text: &str) -> char {
    let mut unquoted = String::new();
    let mut rest = text;
    let is_separator = |it: char| it == '\n' || DELIMITERS.contains(&it);
    while let Some((before, after)) = rest.split_once('"') {
        unquoted.push_str(before);
        let starts_cell = unquoted.chars().next_back().is_none_or(is_separator);
        let end = starts_cell.then(|| after_closing_quote(after)).flatten();
        rest = end.filter(|it| it.chars().next().is_none_or(is_separator)).unwrap_or(after);
        unquoted.push('"');
    }
    unquoted.push_str(rest);
    let rows_with = |it: &char| unquoted.lines().filter(|line| line.contains(*it)).count();
    DELIMITERS.into_iter().max_by_key(rows_with).unwrap_or(',')
}

/// Returns the text after the first quotation mark that is not doubled.
fn after_closing_quote(mut text: &str) -> Option<&str> {
    loop {
        let (_, after) = text.split_once('"')?;
        let Some(rest) = after.strip_prefix('"') else { return Some(after) };
        text = rest;
    }
}

struct Parser<'a> {
    rest: &'a str,
    delimiter: char,
    line: usize,
    warnings: &'a mut Vec<TableWarning>,
}

impl<'a> Parser<'a> {
    fn row(&mut self) -> TableRow {
        let mut row = TableRow { line: self.line, cells: Vec::new() };
        loop {
            row.cells.push(self.cell().trim().to_owned());
            let mut characters = self.rest.chars();
            let separator = characters.next();
            self.rest = characters.as_str();
            if separator != Some(self.delimiter) {
                self.line += 1;
                return row;
            }
        }
    }

    fn cell(&mut self) -> String {
        if let Some(rest) = self.rest.strip_prefix('"') {
            self.rest = rest;
            if let Some(cell) = self.quoted_cell() {
                return cell;
            }
            self.warn(TableWarning::UnclosedQuote { line: self.line });
        }
        let (cell, rest) = self.split_at_separator(self.rest);
        self.rest = rest;
        cell.to_owned()
    }

    /// Reads the cell after an opening quote. Consumes nothing if the quote is not closed.
    fn quoted_cell(&mut self) -> Option<String> {
        let mut cell = String::new();
        let mut rest = self.rest;
        loop {
            let (text, after_quote) = rest.split_once('"')?;
            cell.push_str(text);
            rest = after_quote.strip_prefix('"').unwrap_or(after_quote);
            if rest.len() == after_quote.len() {
                break;
            }
            cell.push('"');
        }
        let (tail, rest) = self.split_at_separator(rest);
        let line_breaks = cell.matches('\n').count();
        // `"Ada" King` is one cell. In `"Bo,"link"`, the second quote opens the next cell.
        let has_later_cells = line_breaks > 0 || (cell.contains(self.delimiter) && !is_prose(tail));
        if has_later_cells && !tail.trim().is_empty() {
            return None;
        }
        // Two stray quotes can merge several rows into one valid CSV cell. Warn about such a cell,
        // but do not split it. Splitting would let a student inject rows by submitting a multi-line
        // answer.
        if line_breaks > 0 && self.has_link_column(&cell) {
            let (first, last) = (self.line, self.line + line_breaks);
            self.warn(TableWarning::MergedLines { first, last });
        }
        self.line += line_breaks;
        self.rest = rest;
        Some(cell + tail)
    }

    /// True if a delimiter in the cell is directly followed by a link.
    fn has_link_column(&self, cell: &str) -> bool {
        let mut fields = cell.split(self.delimiter).skip(1);
        fields.any(|field| field.split(char::is_whitespace).next().is_some_and(super::is_link))
    }

    fn split_at_separator(&self, text: &'a str) -> (&'a str, &'a str) {
        // Both are ASCII, so the bytes need no decoding.
        let end = text.bytes().position(|byte| byte == b'\n' || char::from(byte) == self.delimiter);
        text.split_at(end.unwrap_or(text.len()))
    }

    fn warn(&mut self, warning: TableWarning) {
        if self.warnings.last() != Some(&warning) {
            self.warnings.push(warning);
        }
    }
}

/// True if the text after a closing quote looks like more words in the same cell, as in
/// `"King, Ada" link`.
fn is_prose(tail: &str) -> bool {
    tail.starts_with(' ') && !tail.contains('"')
}
