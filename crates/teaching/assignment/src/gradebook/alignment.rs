//! Finds the rows of an edited export that show one student, but hold the record of another.
//!
//! The record decides whose grade a row changes, whereas the teacher goes by the ID and the name.
//! Sorting only some columns, copying a row and filling down can each separate the two.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{Language, tr};

use super::columns::identifying_columns;
use super::decisions::DecisionKeys;
use super::identity::{is_rounded, unquote};
use super::import::{ExportedColumns, export_language};
use super::record::Record;
use super::row::Row;
use crate::error::excerpt;
use crate::submission::normalize_id;
use crate::table::{fold_title, is_id_title, name_columns, unescape_formulas};

/// The number of rows that a message names.
const NAMED_ROWS_MAX: usize = 10;
/// The number of words that the first part of a name may have.
const NAME_PARTS_MAX: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// The export's own *Student ID*.
    StudentId,
    RosterId,
    Name,
    /// An email address, a login or a user number.
    Account,
}

/// A column that says who a row's student is.
pub(super) struct IdentifyingColumn {
    position: usize,
    /// The [folded](fold_title) title.
    title: String,
    kind: Kind,
}

/// Returns the input columns that tell students apart by their titles.
fn titled_columns(titles: &[String]) -> BTreeSet<usize> {
    let columns = identifying_columns(titles).into_iter();
    columns.filter(|column| !titles[*column].eq_ignore_ascii_case("section")).collect()
}

/// Returns the input columns whose cells an export records: those with a known title, and those
/// that mostly hold the rows' IDs or names.
pub(super) fn columns_to_record(titles: &[String], rows: &[Row]) -> BTreeSet<usize> {
    let mut columns = titled_columns(titles);
    columns.extend((0..titles.len()).filter(|&column| {
        let matching = rows.iter().filter(|row| {
            let cell = unquote(&row.cells[column]);
            !cell.is_empty() && (cell == row.student_id || cell == row.name)
        });
        2 * matching.count() > rows.len()
    }));
    columns
}

/// Finds the identifying columns of an edited export.
pub(super) fn find_columns(
    titles: &[String],
    exported: &ExportedColumns,
    records: &[Option<Record>],
) -> Vec<IdentifyingColumn> {
    let suffix = fold_title(tr!(export_language(titles).unwrap_or_default(), " (input)"));
    let mut inputs =
        Vec::from_iter(titles.iter().map(|title| fold_title(title).replace(&suffix, "")));
    for column in &exported.results {
        inputs[*column].clear();
    }
    let titled = titled_columns(&inputs);
    let names = name_columns(&inputs);
    let recorded = records.iter().flatten().flat_map(|record| &record.identifying_cells);
    let recorded = BTreeSet::from_iter(recorded.map(|(title, _)| title));

    let mut columns = Vec::new();
    for (position, title) in titles.iter().map(|title| fold_title(title)).enumerate() {
        let kind = if Some(position) == exported.student_id {
            Kind::StudentId
        } else if Some(position) == exported.student_name || names.contains(&position) {
            Kind::Name
        } else if is_id_title(&inputs[position]) {
            Kind::RosterId
        } else if titled.contains(&position) || recorded.contains(&title) {
            Kind::Account
        } else {
            continue;
        };
        columns.push(IdentifyingColumn { position, title, kind });
    }
    columns
}

impl IdentifyingColumn {
    /// Returns what this column may show in the row of `record`, or nothing if that is unknown.
    fn expected<'a>(&self, record: &'a Record) -> Vec<&'a str> {
        if self.kind == Kind::StudentId {
            return vec![&record.read_only[0]];
        }
        if !record.identifying_cells.is_empty() {
            let cells = record.identifying_cells.iter().filter(|(title, _)| *title == self.title);
            return cells.map(|(_, cell)| cell.as_str()).collect();
        }

        // A record of release 1.8 or earlier has only the identities that were read from the cells.
        let mut values = Vec::new();
        for sender in record.student.iter().chain(&record.source).map(|source| &source.sender) {
            match self.kind {
                Kind::StudentId | Kind::RosterId => values.push(sender.student_id.as_str()),
                Kind::Name => {
                    values.push(&sender.name);
                    // A roster can have the first and the last name in two columns.
                    for (space, _) in sender.name.match_indices(' ').take(NAME_PARTS_MAX) {
                        values.extend([&sender.name[..space], &sender.name[space..]]);
                    }
                }
                Kind::Account if self.title == "id" => values.extend(sender.account("canvas")),
                Kind::Account => values.extend(sender.accounts.iter().map(String::as_str)),
            }
        }
        values.retain(|value| !value.is_empty());
        values
    }
}

/// Ignores the changes that a spreadsheet program makes by itself, except for rounding.
fn normalize(text: &str) -> String {
    normalize_id(unquote(&unescape_formulas(text)))
}

fn is_same(one: &str, other: &str) -> bool {
    one == other || is_rounded(one, other) || is_rounded(other, one)
}

struct ShownCell<'a> {
    title: String,
    kind: Kind,
    text: &'a str,
    /// The text and the record's values, [normalized](normalize).
    value: String,
    expected: Vec<String>,
}

impl ShownCell<'_> {
    fn differs_from_record(&self) -> bool {
        let is_known = !self.value.is_empty() && !self.expected.is_empty();
        is_known && !self.expected.iter().any(|expected| is_same(&self.value, expected))
    }
}

/// The student of a row, or else its unmatched submission.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Owner {
    Student(String),
    Submission(Option<u64>),
}

impl Owner {
    fn of(keys: &DecisionKeys) -> Self {
        keys.student.clone().map_or(Self::Submission(keys.entry), Self::Student)
    }
}

/// What a row shows of its student, and what its record says.
pub(super) struct ShownRow<'a> {
    /// The line number, for messages.
    place: String,
    cells: Vec<ShownCell<'a>>,
    /// `None` if the row has no record.
    owner: Option<Owner>,
    is_submission: bool,
    record_text: &'a str,
}

impl<'a> ShownRow<'a> {
    pub(super) fn new(
        place: String,
        cells: &'a [String],
        columns: &[IdentifyingColumn],
        record: Option<&Record>,
        exported: &ExportedColumns,
    ) -> Self {
        let shown = columns.iter().filter_map(|column| {
            let text = cells.get(column.position)?;
            let expected = record.map(|record| column.expected(record)).unwrap_or_default();
            Some(ShownCell {
                title: column.title.clone(),
                kind: column.kind,
                text,
                value: normalize(text),
                expected: expected.into_iter().map(normalize).collect(),
            })
        });
        Self {
            place,
            cells: shown.collect(),
            owner: record.map(|record| Owner::of(&record.keys)),
            is_submission: record.is_some_and(|record| record.keys.entry.is_some()),
            record_text: exported.record_text(cells),
        }
    }
}

/// The misaligned rows of a file.
#[derive(Default)]
pub(super) struct Misalignment {
    pub(super) message: String,
    /// Their indexes.
    pub(super) rows: BTreeSet<usize>,
    /// The students whom they show, or whose records they hold.
    owners: BTreeSet<Owner>,
}

impl Misalignment {
    pub(super) fn affects(&self, row: &Row) -> bool {
        self.owners.contains(&Owner::of(&row.keys))
            || self.owners.contains(&Owner::Submission(row.keys.entry))
            || self.owners.contains(&Owner::Student(normalize(&row.student_id)))
    }

    fn add(&mut self, index: usize, row: &ShownRow<'_>) {
        self.rows.insert(index);
        self.owners.extend(row.owner.clone());
        // The record of the student who is shown may have been overwritten.
        let ids = row.cells.iter().filter(|cell| cell.kind == Kind::StudentId);
        self.owners.extend(ids.map(|cell| Owner::Student(cell.value.clone())));
    }

    /// Adds the rows that have one record under two students. Returns a differing pair of cells.
    fn add_copies<'a>(&mut self, rows: &[ShownRow<'a>]) -> Option<[&'a str; 2]> {
        let mut example = None;
        let mut first_rows = BTreeMap::new();
        for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.owner.is_some()) {
            let first = *first_rows.entry(row.record_text).or_insert(index);
            for (original, copy) in rows[first].cells.iter().zip(&row.cells) {
                let are_filled = !original.value.is_empty() && !copy.value.is_empty();
                if original.title == copy.title
                    && are_filled
                    && !is_same(&original.value, &copy.value)
                {
                    self.add(first, &rows[first]);
                    self.add(index, row);
                    example.get_or_insert([original.text, copy.text]);
                }
            }
        }
        example
    }

    /// Adds the rows in which a cell belongs to another student. Returns the first such cell.
    fn add_displaced<'a>(&mut self, rows: &[ShownRow<'a>]) -> Option<&'a str> {
        let mut owners: BTreeMap<_, BTreeSet<&Owner>> = BTreeMap::new();
        let mut unrecorded = BTreeSet::new();
        for row in rows {
            for cell in &row.cells {
                if let Some(owner) = &row.owner {
                    for value in &cell.expected {
                        owners.entry((&cell.title, value)).or_default().insert(owner);
                    }
                } else if cell.kind != Kind::Name && !cell.value.is_empty() {
                    unrecorded.insert((&cell.title, &cell.value));
                }
            }
        }
        let submitters = rows.iter().filter(|row| row.is_submission);
        let submitters = BTreeSet::from_iter(submitters.filter_map(|row| row.owner.as_ref()));

        let mut example = None;
        let mut corrections = BTreeMap::new();
        for (index, row) in rows.iter().enumerate() {
            let Some(owner) = &row.owner else { continue };
            for cell in row.cells.iter().filter(|cell| cell.differs_from_record()) {
                let mut others = owners.get(&(&cell.title, &cell.value)).into_iter().flatten();
                if let Some(&other) = others.find(|other| **other != owner) {
                    // The teacher may have corrected one ID to that of a student without work. A
                    // matched student's roster cells go to the LMS, and so must stay.
                    let is_correctable = cell.kind == Kind::StudentId
                        || (cell.kind == Kind::RosterId && matches!(owner, Owner::Submission(_)));
                    if is_correctable
                        && row.is_submission
                        && !submitters.contains(other)
                        && *corrections.entry(other).or_insert(owner) == owner
                    {
                        continue;
                    }
                    self.owners.insert(other.clone());
                } else if !cell.expected.iter().any(|own| unrecorded.contains(&(&cell.title, own)))
                {
                    // Nor has the cell changed places with that of a row added for a late link.
                    continue;
                }
                self.add(index, row);
                example.get_or_insert(cell.text);
            }
        }
        example
    }
}

/// Lists the first of the rows that a message is about.
pub(super) fn list_places<'a>(places: impl Iterator<Item = &'a str>, language: Language) -> String {
    let mut places = Vec::from_iter(places.take(NAMED_ROWS_MAX + 1));
    if let Some(excess) = places.get_mut(NAMED_ROWS_MAX) {
        *excess = "…";
    }
    places.join(tr!(language, ", "))
}

/// Returns the misaligned rows of a file, if it has any.
pub(super) fn check(rows: &[ShownRow<'_>], language: Language) -> Option<Misalignment> {
    let mut found = Misalignment::default();
    let copied = found.add_copies(rows);
    let displaced = found.add_displaced(rows);

    let count = found.rows.len();
    let lines = list_places(found.rows.iter().map(|index| rows[*index].place.as_str()), language);
    found.message = match copied {
        Some([one, other]) => tr!(
            language,
            "Lines {lines} are misaligned: “{one}” and “{other}” have the same “Quorate record”. A \
             row was probably copied or filled down. To grade another student, add that student to \
             the roster and export again.",
            one = excerpt(one),
            other = excerpt(other)
        ),
        None if count == 1 => tr!(
            language,
            "Line {lines} is misaligned: “{cell}” is in a row with another student's “Quorate \
             record”. The cell was probably overwritten. Restore it, and use “Assign to student” \
             to reassign work.",
            cell = excerpt(displaced?)
        ),
        None => tr!(
            language,
            "Lines {lines} are misaligned: “{cell}” is in a row with another student's “Quorate \
             record”. Probably only some columns were sorted, or cells were filled down. Undo that \
             in the spreadsheet, or export again.",
            cell = excerpt(displaced?)
        ),
    };
    Some(found)
}
