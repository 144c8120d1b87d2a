//! Operates the gradebook as the page does.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use quorate_assignment::{
    CsvFormat, Decisions, Gradebook, Input, InputRole, PublishedAssignment, Row, Spreadsheet,
    Table, change_spreadsheets, record_decisions,
};
use quorate_core::Language::English;

use super::super::common::{CATALOG, salt, text_input};
use super::course::NAMES;

/// A name and a text.
pub(super) type File = (String, String);

/// The final grade, the comment and the exported ID of each student who has a final grade.
pub(super) type Results = BTreeMap<usize, [String; 3]>;

type Reading = (Rc<PublishedAssignment>, Vec<Input>, Gradebook);

const READ_MAX: usize = 8;

thread_local! {
    /// The latest gradebooks that were read. Each step opens the same files several times.
    static READ: RefCell<VecDeque<Reading>> = RefCell::default();
}

/// What one browser has stored.
#[derive(Clone)]
pub(super) struct Desk {
    pub(super) published: Rc<PublishedAssignment>,
    pub(super) files: Vec<File>,
    pub(super) sheets: Vec<File>,
    pub(super) saved: Decisions,
}

impl Desk {
    pub(super) fn read(&self) -> Gradebook {
        let files = self.files.iter().map(|(name, text)| {
            let role = if name.contains('/') { InputRole::Collected } else { InputRole::Selected };
            text_input(name, text, role)
        });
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
        book.apply_imported(&mut self.saved, salt());
        while book.step() {}
        book
    }

    pub(super) fn export(&mut self) -> Sheet {
        record_decisions(&mut self.saved, salt());
        let rows = Table::parse(&self.open().to_csv(CsvFormat::Full)).rows;
        Sheet(rows.into_iter().map(|row| row.cells).collect())
    }

    /// Another computer, or the CLI, which has nothing but an export.
    pub(super) fn with_only(&self, sheet: &Sheet) -> Self {
        let published = self.published.clone();
        Self { published, files: Vec::new(), sheets: vec![sheet.file()], saved: Decisions::new() }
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
        if results.insert(student, [grade.to_string(), comment, row.student_id.clone()]).is_some() {
            return Err(format!("two grades for {}", row.label()));
        }
    }
    Ok(results)
}

/// The cells of an export. Row 0 is the header.
#[derive(Clone, PartialEq)]
pub(super) struct Sheet(pub(super) Vec<Vec<String>>);

impl Sheet {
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
