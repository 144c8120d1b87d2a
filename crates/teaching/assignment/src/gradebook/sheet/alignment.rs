//! Finds the rows of an edited export that show one student, but hold the record of another.
//!
//! The record decides whose grade a row changes, whereas the teacher goes by the ID and the name.
//! Sorting only some columns, copying a row and filling down can each separate the two.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::{Language, tr};

use super::columns::{ExportedColumns, cell};
use super::record::Record;
use crate::error::excerpt;
use crate::gradebook::model::identity::{is_rounded, unquote};
use crate::gradebook::model::row::{Owner, Row};
use crate::gradebook::model::titles::original_title;
use crate::gradebook::read::columns::identifying_columns;
use crate::submission::normalize_id;
use crate::table::{fold_title, is_id_title, name_columns, unescape_formulas};

/// The number of rows that a message names.
const NAMED_ROWS_MAX: usize = 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The export's own *Student ID*.
    StudentId,
    RosterId,
    Name,
    /// One of a roster's several name columns, which alone may fit many students.
    NamePart,
    /// An email address, a login or a user number.
    Account,
}

impl Kind {
    const fn is_name(self) -> bool {
        matches!(self, Self::Name | Self::NamePart)
    }
}

/// A column that says who a row's student is.
pub(crate) struct IdentifyingColumn {
    position: usize,
    /// The [folded](fold_title) title.
    pub(crate) title: String,
    pub(crate) kind: Kind,
    /// True for a column of the roster, whose cells go to the LMS.
    is_input: bool,
}

/// Returns the input columns that tell students apart by their titles.
fn titled_columns(titles: &[String]) -> BTreeSet<usize> {
    let columns = identifying_columns(titles).into_iter();
    columns.filter(|column| !titles[*column].eq_ignore_ascii_case("section")).collect()
}

/// Returns the input columns whose cells an export records: those with a known title, and those
/// that mostly hold the rows' IDs or names.
pub(crate) fn columns_to_record(titles: &[String], rows: &[Row]) -> BTreeSet<usize> {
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
pub(crate) fn find_columns<'a>(
    titles: &[String],
    exported: &ExportedColumns,
    records: impl Iterator<Item = &'a Record>,
) -> Vec<IdentifyingColumn> {
    let mut inputs = Vec::from_iter(titles.iter().map(|title| fold_title(original_title(title))));
    for column in &exported.results {
        inputs[*column].clear();
    }
    let titled = titled_columns(&inputs);
    let names = name_columns(&inputs);
    let recorded = records.flat_map(|record| &record.cells.identifying);
    let recorded = BTreeSet::from_iter(recorded.map(|(title, _)| title));

    let mut columns = Vec::new();
    for (position, title) in titles.iter().map(|title| fold_title(title)).enumerate() {
        let kind = if Some(position) == exported.student_id {
            Kind::StudentId
        } else if names.len() > 1 && names.contains(&position) {
            Kind::NamePart
        } else if Some(position) == exported.student_name || names.contains(&position) {
            Kind::Name
        } else if is_id_title(&inputs[position]) {
            Kind::RosterId
        } else if titled.contains(&position) || recorded.contains(&title) {
            Kind::Account
        } else {
            continue;
        };
        let is_input = !exported.results.contains(&position);
        columns.push(IdentifyingColumn { position, title, kind, is_input });
    }
    columns
}

impl IdentifyingColumn {
    /// Returns what this column may show in the row of `record`, or nothing if that is unknown.
    fn expected<'a>(&self, record: &'a Record) -> Vec<&'a str> {
        if self.kind == Kind::StudentId {
            return vec![&record.cells.student_id];
        }
        let cells = record.cells.identifying.iter().chain(&record.cells.possibly_identifying);
        cells.filter(|(title, _)| *title == self.title).map(|(_, cell)| cell.as_str()).collect()
    }

    /// Returns the exported text of this column in the row of a student from a roster.
    fn original<'a>(&self, record: &'a Record) -> Option<&'a str> {
        record.student.as_ref()?;
        let mut cells = record.cells.identifying.iter();
        cells.find(|(title, _)| *title == self.title).map(|(_, cell)| cell.as_str())
    }
}

/// A reassigned row is also the roster's row for its former student. If the teacher has entered the
/// new student's ID or name in it, the LMS would give that student two grades.
pub(crate) fn with_original_roster_cells(
    titles: &[String],
    exported: &ExportedColumns,
    cells: &[String],
    record: &Record,
) -> Vec<String> {
    let mut cells = cells.to_vec();
    for column in find_columns(titles, exported, [record].into_iter()) {
        if let Some(original) = column.original(record)
            && let Some(cell) = cells.get_mut(column.position)
        {
            original.clone_into(cell);
        }
    }
    cells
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
    /// False if the text would reach the LMS even after the row is reassigned.
    is_reassignable: bool,
}

impl ShownCell<'_> {
    fn differs_from_record(&self) -> bool {
        let is_known = !self.value.is_empty() && !self.expected.is_empty();
        is_known && !self.expected.iter().any(|expected| is_same(&self.value, expected))
    }
}

/// What a row shows of its student, and what its record says.
pub(crate) struct ShownRow<'a> {
    /// The line number, for messages.
    place: String,
    cells: Vec<ShownCell<'a>>,
    /// `None` if the row has no record.
    owner: Option<Owner>,
    is_submission: bool,
    record_text: &'a str,
    /// The [normalized](normalize) text under *Assign to student*.
    assignee: String,
}

impl<'a> ShownRow<'a> {
    pub(crate) fn new(
        place: String,
        cells: &'a [String],
        columns: &[IdentifyingColumn],
        record: Option<&Record>,
        exported: &ExportedColumns,
    ) -> Self {
        let shown = columns.iter().filter_map(|column| {
            let text = cells.get(column.position)?;
            let expected = record.map_or_default(|record| column.expected(record));
            Some(ShownCell {
                title: column.title.clone(),
                kind: column.kind,
                text,
                value: normalize(text),
                expected: expected.into_iter().map(normalize).collect(),
                is_reassignable: record.is_some_and(|record| {
                    !column.is_input
                        || column.kind.is_name()
                        || record.student.is_none()
                        || column.original(record).is_some()
                }),
            })
        });
        Self {
            place,
            cells: shown.collect(),
            owner: record.map(Record::owner),
            is_submission: record.is_some_and(|record| record.case.target.work.is_some()),
            record_text: cell(cells, exported.record),
            assignee: normalize(exported.assignee(cells)),
        }
    }
}

/// A column's title and a normalized value.
type TitledValue<'a> = (&'a str, &'a str);

/// The identifying cells of a file, by their values.
#[derive(Default)]
struct CellIndex<'a> {
    /// The students whose records have a value.
    owners: BTreeMap<TitledValue<'a>, BTreeSet<&'a Owner>>,
    /// The students to whom an entry under *Assign to student* can refer.
    assignees: BTreeMap<&'a str, BTreeSet<&'a Owner>>,
    /// The values that differ from their row's record.
    changed: BTreeSet<TitledValue<'a>>,
    /// The IDs and accounts in rows without a record.
    unrecorded: BTreeSet<TitledValue<'a>>,
}

impl<'a> CellIndex<'a> {
    fn new(rows: &'a [ShownRow<'_>]) -> Self {
        let mut index = Self::default();
        for row in rows {
            if let Some(owner @ Owner::Student(key)) = &row.owner {
                index.assignees.entry(key).or_default().insert(owner);
            }
            for cell in &row.cells {
                let Some(owner) = &row.owner else {
                    if !cell.kind.is_name() && !cell.value.is_empty() {
                        index.unrecorded.insert((&cell.title, &cell.value));
                    }
                    continue;
                };
                for value in &cell.expected {
                    index.owners.entry((&cell.title, value)).or_default().insert(owner);
                    if cell.kind != Kind::NamePart {
                        index.assignees.entry(value).or_default().insert(owner);
                    }
                }
                if cell.differs_from_record() {
                    index.changed.insert((&cell.title, &cell.value));
                }
            }
        }
        index
    }

    fn owners(&self, cell: &'a ShownCell<'_>) -> impl Iterator<Item = &'a Owner> {
        self.owners.get(&(cell.title.as_str(), cell.value.as_str())).into_iter().flatten().copied()
    }

    fn is_owner(&self, owner: &Owner, cell: &'a ShownCell<'_>) -> bool {
        let owners = self.owners.get(&(cell.title.as_str(), cell.value.as_str()));
        owners.is_some_and(|owners| owners.contains(owner))
    }

    /// True if a changed cell does not mislead, although it may fit another student.
    fn is_correction(&self, row: &'a ShownRow<'_>, cell: &'a ShownCell<'_>) -> bool {
        // The row shows the student to whom it is assigned.
        if row.is_submission
            && cell.is_reassignable
            && !row.assignee.is_empty()
            && let Some(assignees) = self.assignees.get(row.assignee.as_str())
            && assignees.iter().any(|assignee| self.is_owner(assignee, cell))
        {
            return true;
        }
        if cell.kind != Kind::NamePart {
            return false;
        }

        // A part of a name misleads if all parts name another student. A sort also moves the row's
        // own part to another row.
        let mut parts = Vec::from_iter(&row.cells);
        parts.retain(|part| part.kind == Kind::NamePart && !part.value.is_empty());
        let names_other =
            self.owners(cell).any(|other| parts.iter().all(|part| self.is_owner(other, part)));
        !names_other && !contains_expected(&self.changed, cell)
    }
}

/// True if one of the values is what the cell should have shown.
fn contains_expected<'a>(values: &BTreeSet<TitledValue<'a>>, cell: &'a ShownCell<'_>) -> bool {
    cell.expected.iter().any(|own| values.contains(&(cell.title.as_str(), own.as_str())))
}

/// The misaligned rows of a file.
#[derive(Default)]
pub(crate) struct Misalignment {
    pub(crate) message: String,
    /// Their indexes.
    pub(crate) rows: BTreeSet<usize>,
    /// The students whom they show, or whose records they hold.
    pub(crate) owners: BTreeSet<Owner>,
}

impl Misalignment {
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
        let index = CellIndex::new(rows);
        let submitters = rows.iter().filter(|row| row.is_submission);
        let submitters = BTreeSet::from_iter(submitters.filter_map(|row| row.owner.as_ref()));

        let mut example = None;
        let mut corrections = BTreeMap::new();
        for (position, row) in rows.iter().enumerate() {
            let Some(owner) = &row.owner else { continue };
            for cell in row.cells.iter().filter(|cell| cell.differs_from_record()) {
                if index.is_correction(row, cell) {
                    continue;
                }
                if let Some(other) = index.owners(cell).find(|other| *other != owner) {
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
                } else if !contains_expected(&index.unrecorded, cell) {
                    // Nor has the cell changed places with that of a row added for a late link.
                    continue;
                }
                self.add(position, row);
                example.get_or_insert(cell.text);
            }
        }
        example
    }
}

/// Lists the first of the rows that a message is about.
pub(crate) fn list_places<'a>(places: impl Iterator<Item = &'a str>, language: Language) -> String {
    let mut places = Vec::from_iter(places.take(NAMED_ROWS_MAX + 1));
    if let Some(excess) = places.get_mut(NAMED_ROWS_MAX) {
        *excess = "…";
    }
    places.join(tr!(language, ", "))
}

/// Returns the misaligned rows of a file, if it has any.
pub(crate) fn check(rows: &[ShownRow<'_>], language: Language) -> Option<Misalignment> {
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
