//! Reads operations from CSV and similar tables.

use quorate_core::text;

use csv::{ReaderBuilder, StringRecord, Trim};

use super::ReadError;
use super::line::{FIELDS, REQUIRED_FIELDS, is_call};
use super::value::{Reader, Value};

/// The maximum number of rows, such as title rows, that may precede the header.
const PREAMBLE_ROWS_MAX: usize = 10;

/// A table with one column per operation field.
pub(super) struct Table<'a> {
    text: &'a str,
    delimiter: u8,
    /// The names of the columns, in lowercase.
    columns: Vec<String>,
    /// The line number of the header, and the number of rows up to and including the header.
    header_line: usize,
    header_rows: usize,
}

impl<'a> Table<'a> {
    /// Finds the header: the row near the top that has the most known column names. The row must
    /// have at least two. Semicolons and tabs are also tried as delimiters, because spreadsheets
    /// use them in locales where the comma is the decimal separator.
    pub(super) fn detect(text: &'a str) -> Option<Self> {
        let candidates = b",;\t".iter().copied().flat_map(|delimiter| {
            let rows = rows(text, delimiter).take(PREAMBLE_ROWS_MAX + 1).enumerate();
            rows.filter_map(move |(index, row)| {
                let (header_line, row) = row.ok()?;
                let columns = row.iter().map(str::to_ascii_lowercase).collect();
                Some(Self { text, delimiter, columns, header_line, header_rows: index + 1 })
            })
        });
        let count_known_columns =
            |table: &Self| FIELDS.iter().filter(|name| table.has_column(name)).count();
        let header_candidate =
            candidates.min_by_key(|table| std::cmp::Reverse(count_known_columns(table)));
        header_candidate.filter(|table| count_known_columns(table) >= 2)
    }

    fn has_column(&self, name: &str) -> bool {
        self.columns.iter().any(|column| column == name)
    }

    /// Returns each operation with its line number.
    pub(super) fn records(
        &self,
    ) -> Result<impl Iterator<Item = Result<(usize, Value<'static>), ReadError>>, ReadError> {
        if let Some(name) = FIELDS[..REQUIRED_FIELDS].iter().find(|name| !self.has_column(name)) {
            let problem = text!("missing column \"{name}\" in the header", name = *name);
            return Err(ReadError::new(self.header_line, problem, &self.columns.join(", ")));
        }
        self.reject_rows_before_header()?;
        let decimal_marks: Vec<char> =
            ['.', ','].into_iter().filter(|mark| self.is_decimal_mark(*mark)).collect();
        Ok(self.data_rows().map(move |row| {
            let (line, row) = row?;
            let cells = row.iter().enumerate().filter(|(_, cell)| !cell.is_empty());
            let fields = cells.map(|(column, cell)| {
                let name = self.columns.get(column).filter(|name| !name.is_empty()).cloned();
                let name = name.unwrap_or_else(|| format!("column {}", column + 1));
                let time = self
                    .is_timestamp_column(column)
                    .then(|| parse_decimal(cell, &decimal_marks))
                    .flatten();
                (Value::Text(name.into()), time.unwrap_or_else(|| parse_cell(cell)))
            });
            Ok((line, Value::Map(fields.collect())))
        }))
    }

    /// Sorting a file can move operations above the header, where they would pass for titles.
    fn reject_rows_before_header(&self) -> Result<(), ReadError> {
        for (line, row) in rows(self.text, self.delimiter).take(self.header_rows - 1).flatten() {
            let call = self.columns.iter().zip(&row).find(|(name, _)| *name == "call");
            if let Some((_, call)) = call.filter(|(_, call)| is_call(call)) {
                return Err(ReadError::new(
                    line,
                    text!(
                        "an operation precedes the header\nmove the header to the top of the file"
                    ),
                    call,
                ));
            }
        }
        Ok(())
    }

    fn data_rows(&self) -> impl Iterator<Item = Result<(usize, StringRecord), ReadError>> {
        let rows = rows(self.text, self.delimiter).skip(self.header_rows);
        rows.filter(|row| !row.as_ref().is_ok_and(|(_, row)| row.iter().all(str::is_empty)))
    }

    fn is_timestamp_column(&self, column: usize) -> bool {
        self.columns.get(column).is_some_and(|name| name == "invoked" || name == "returned")
    }

    /// Returns true if `mark` can be treated as a decimal separator in timestamps, rather than a
    /// thousands separator. This is safe if `mark` can only be a decimal separator in at least one
    /// timestamp, such as `0.125`. It is also safe if all timestamps look like `1.250`, because
    /// both interpretations then produce the same order.
    fn is_decimal_mark(&self, mark: char) -> bool {
        let mut all_are_grouped = true;
        for (_, row) in self.data_rows().map_while(Result::ok) {
            let times = row
                .iter()
                .enumerate()
                .filter(|(column, it)| self.is_timestamp_column(*column) && !it.is_empty());
            for (_, cell) in times.filter(|(_, cell)| !parse_cell(cell).is_nil()) {
                let is_grouped = may_be_thousands_separator(cell, mark);
                if !is_grouped && cell.contains(mark) && parse_decimal(cell, &[mark]).is_some() {
                    return true;
                }
                all_are_grouped &= is_grouped;
            }
        }
        all_are_grouped
    }
}

/// Returns each row of `text` with its starting line number.
fn rows(
    text: &str,
    delimiter: u8,
) -> impl Iterator<Item = Result<(usize, StringRecord), ReadError>> {
    let mut builder = ReaderBuilder::new();
    builder.delimiter(delimiter).has_headers(false).flexible(true).trim(Trim::All);
    let mut reader = builder.from_reader(text.as_bytes());
    std::iter::from_fn(move || {
        let (start, mut row) = (reader.position().clone(), StringRecord::new());
        // This cannot fail, because row lengths are flexible and the input is valid UTF-8.
        reader.read_record(&mut row).ok().filter(|found| *found)?;
        let source = text.get(start.byte() as usize..reader.position().byte() as usize)?;
        // The reader may be positioned before blank lines or before the LF of a CRLF. Skip them to
        // find the line on which the row starts.
        let skipped = &source[..source.len() - source.trim_start_matches(['\r', '\n']).len()];
        let line = start.line() as usize + skipped.matches('\n').count();
        // An unclosed quote would make the following rows part of this cell.
        if source.trim().contains('\n') && source.matches('"').count() % 2 == 1 {
            return Some(Err(ReadError::new(
                line,
                text!("unclosed quote or bracket"),
                source.trim(),
            )));
        }
        Some(Ok((line, row)))
    })
}

/// Parses a number that uses one of `marks` as its decimal separator.
fn parse_decimal(cell: &str, marks: &[char]) -> Option<Value<'static>> {
    cell.contains(marks).then(|| Value::parse_number(&cell.replace(marks, "."))).flatten()
}

/// Parses a cell as a number, a constant, or a JSON string or collection. Falls back to plain text.
fn parse_cell(cell: &str) -> Value<'static> {
    // Spreadsheets capitalize Booleans.
    let boolean = ["true", "false"].into_iter().find(|word| cell.eq_ignore_ascii_case(word));
    let parsed = if let Some(word) = boolean {
        Some(Value::Word(word))
    } else if cell.starts_with(['[', '(', '{', '"']) || cell.starts_with("#{") {
        Reader::parse_single(cell, 0).ok().map(Value::into_owned)
    } else if ["null", "nil"].contains(&cell) {
        Some(Value::Word("null"))
    } else {
        Value::parse_number(cell).filter(|_| !may_be_thousands_separator(cell, '.'))
    };
    parsed.unwrap_or_else(|| Value::Text(cell.to_owned().into()))
}

/// True if `mark` could be a thousands separator: `400.000` is 400 or 400,000, depending on the
/// locale.
fn may_be_thousands_separator(cell: &str, mark: char) -> bool {
    let is_digits = |group: &str| group.bytes().all(|byte| byte.is_ascii_digit());
    cell.trim_start_matches('-').split_once(mark).is_some_and(|(first, second)| {
        let is_first_group = (1..=3).contains(&first.len()) && !first.starts_with('0');
        is_first_group && second.len() == 3 && is_digits(first) && is_digits(second)
    })
}
