//! Operates the gradebook as the page does.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use quorate_assignment::backup::{self, Documents, keys};
use quorate_assignment::{
    CsvFormat, Decisions, Gradebook, Input, InputRole, PublishedAssignment, Row, Spreadsheet,
    Table, Visit, change_spreadsheets, record_decisions, start_export_log,
};
use quorate_core::Language::English;
use serde::{Deserialize, Serialize};

use super::super::common::{CATALOG, salt, text_input};
use super::course::NAMES;

/// A name and a text.
pub(super) type File = (String, String);

/// The result of each student who has a final grade.
pub(super) type Results = BTreeMap<usize, Final>;

/// Earlier releases recorded it as an array, so the order of the fields must stay.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(super) struct Final {
    pub(super) grade: String,
    /// The teacher's comment, without the feedback on the items.
    pub(super) comment: String,
    pub(super) student_id: String,
}

type Reading = (Rc<PublishedAssignment>, Vec<Input>, Gradebook);

const READ_MAX: usize = 8;

thread_local! {
    /// The latest gradebooks that were read. Each step opens the same files several times.
    static READ: RefCell<VecDeque<Reading>> = RefCell::default();
}

/// What one browser has stored, and what its tab knows.
#[derive(Clone)]
pub(super) struct Desk {
    pub(super) published: Rc<PublishedAssignment>,
    pub(super) files: Vec<File>,
    pub(super) sheets: Vec<File>,
    pub(super) saved: Decisions,
    pub(super) visit: Visit,
    /// The time in milliseconds.
    pub(super) now: u64,
    /// When a backup was restored. Unlike the visit, it outlasts a reload.
    pub(super) restored_at: Option<u64>,
}

impl Desk {
    pub(super) fn new(published: Rc<PublishedAssignment>) -> Self {
        let mut saved = Decisions::new();
        start_export_log(&mut saved);
        Self {
            published,
            files: vec![],
            sheets: vec![],
            saved,
            visit: Visit::default(),
            now: 0,
            restored_at: None,
        }
    }

    /// Adds a file that was last written at `modified`.
    pub(super) fn add(&mut self, file: File, modified: u64) {
        self.visit.add(&file_input(&file), modified, self.now);
        if !self.files.contains(&file) {
            self.files.push(file);
        }
    }

    /// Another computer, on which a backup of this one has been restored.
    pub(super) fn restored(&mut self) -> Self {
        record_decisions(&mut self.saved, salt());
        let key = format!("{}homework", keys::DECISIONS);
        let text = serde_json::to_string(&Vec::from_iter(&self.saved)).expect("JSON");
        let file = Documents::from([(key.clone(), text)]);
        let merged = backup::merge(&Documents::new(), &file, &backup::Choices::new(), salt());
        let (_, text) = merged.changes.into_iter().find(|(other, _)| *other == key).expect(&key);
        let pairs: Vec<(String, String)> = serde_json::from_str(&text.expect(&key)).expect("JSON");
        Self { saved: pairs.into_iter().collect(), visit: Visit::default(), ..self.clone() }
    }

    pub(super) fn read(&self) -> Gradebook {
        let files = self.files.iter().map(file_input);
        let inputs = Vec::from_iter(files.chain(self.sheets.iter().map(sheet_input)));
        READ.with_borrow_mut(|read| {
            let mut known = read.iter().filter(|(old, ..)| Rc::ptr_eq(old, &self.published));
            if let Some((.., book)) = known.find(|(_, old, _)| *old == inputs) {
                return book.clone();
            }
            let book = Gradebook::new(&self.published, inputs.clone(), &CATALOG, English);
            let book = book.expect("valid items");
            read.truncate(READ_MAX - 1);
            read.push_front((self.published.clone(), inputs, book.clone()));
            book
        })
    }

    pub(super) fn open(&mut self) -> Gradebook {
        let mut book = self.read();
        if let Some(time) = self.restored_at {
            self.visit.note_restore(time);
        }
        book.set_time(&self.visit, self.now);
        book.apply_imported(&mut self.saved, salt());
        while book.step() {}
        book
    }

    pub(super) fn export(&mut self) -> Sheet {
        record_decisions(&mut self.saved, salt());
        Sheet::of(&self.open())
    }

    /// Another computer, which has nothing but an export.
    pub(super) fn with_only(&self, sheet: &Sheet) -> Self {
        let mut other = Self { now: self.now, ..Self::new(self.published.clone()) };
        other.import(sheet.file());
        other
    }

    pub(super) fn import(&mut self, file: File) {
        self.change(None, Some(&file));
        self.sheets.push(file);
    }

    pub(super) fn remove_last_sheet(&mut self) {
        let removed = self.sheets.pop();
        self.change(removed.as_ref(), None);
    }

    fn change(&mut self, removed: Option<&File>, added: Option<&File>) {
        let read = |file: &File| Spreadsheet::read(&sheet_input(file), English);
        let kept = Vec::from_iter(self.sheets.iter().map(read));
        let [removed, added] = [removed, added].map(|file| file.map(read));
        change_spreadsheets(&mut self.saved, &kept, removed.as_ref(), added.as_ref(), salt());
    }
}

fn file_input((name, text): &File) -> Input {
    let role = if name.contains('/') { InputRole::Collected } else { InputRole::Selected };
    text_input(name, text, role)
}

fn sheet_input((name, text): &File) -> Input {
    text_input(name, text, InputRole::Scores)
}

/// Returns the student whom a row shows. The rosters give each student a seat.
pub(super) fn student_in(row: &Row) -> Option<usize> {
    let seat = row.cells.iter().find_map(|cell| cell.strip_prefix("Seat ")?.parse().ok());
    seat.or_else(|| NAMES.iter().position(|name| *name == row.name))
}

pub(super) fn results(book: &Gradebook) -> Result<Results, String> {
    let mut results = Results::new();
    for (index, row) in book.rows().iter().enumerate() {
        let Some(grade) = row.final_grade() else { continue };
        let comment = book.decision(index, quorate_assignment::Decision::Comment);
        let comment = String::from_iter(comment);
        let student = student_in(row).ok_or_else(|| format!("a grade for {}", row.label()))?;
        let result =
            Final { grade: grade.to_string(), comment, student_id: row.student_id.clone() };
        if results.insert(student, result).is_some() {
            return Err(format!("two grades for {}", row.label()));
        }
    }
    Ok(results)
}

/// The cells of an export. Row 0 is the header.
#[derive(Clone, PartialEq)]
pub(super) struct Sheet(pub(super) Vec<Vec<String>>);

impl Sheet {
    pub(super) fn of(book: &Gradebook) -> Self {
        let rows = Table::parse(&book.to_csv(CsvFormat::Full)).rows;
        Self(rows.into_iter().map(|row| row.cells).collect())
    }

    /// Returns the cell for a row of the gradebook. An item's title is its number and a period.
    pub(super) fn cell(&mut self, row: usize, title: &str) -> &mut String {
        let is_titled = |cell: &String| {
            if title.ends_with('.') { cell.starts_with(title) } else { cell == title }
        };
        let column = self.0[0].iter().position(is_titled).expect(title);
        &mut self.0[row + 1][column]
    }

    pub(super) fn file(&self) -> File {
        ("grades.csv".into(), self.0.iter().map(|row| row.join("\t") + "\n").collect())
    }
}
