//! Makes mistakes in exported spreadsheets. Each must be refused, or be visible and reversible.

use std::collections::BTreeMap;
use std::ops::Range;

use quorate_assignment::{
    CsvFormat, Decision, DecisionChange, Decisions, EditOutcome, Gradebook, Input, InputRole,
    PublishedAssignment, Response, Spreadsheet, Table, change_spreadsheets, merge_backup,
    record_decisions, without_spare_histories,
};
use quorate_core::Language::English;
use quorate_scenario::deflate::{Framing, pack, unpack};
use quorate_test_tiers::seeds;

use super::classes::Dice;
use super::common::{
    CATALOG, grade_inputs, grades, new_submission, open_old, publish, salt, text_input,
};
use super::moodle::INVISIBLE;

const ESSAY: &str = "1. Question [1]";
const NUMBER: &str = "2. Question [2]";
const OVERRIDE: &str = "Grade override";
const ASSIGN: &str = "Assign to student";
const COMMENT: &str = "Comment for the student";
/// The students, by row. The last has no submission.
const NAMES: [&str; 5] = ["Ada Quill", "Bo Marsh", "Cy Dunn", "Dee Park", "Eve Stone"];

fn id(row: usize) -> String {
    format!("020270101000{row}")
}

const ITEMS: &str = "[[item]]\nquestion = 'Why?'\ntype = 'text'\npoints = 10\n\
                     [[item]]\nquestion = 'How many?'\ntype = 'number'\nanswer = 4";

/// Returns a submission with the essay of this number, which is also its creation time.
fn link(id: &str, name: &str, essay: usize) -> String {
    let mut work = new_submission(&publish(ITEMS), id, name);
    work.answer_mut("1").set_response(0, Response::Text(format!("Essay {essay}")));
    work.answer_mut("2").set_response(0, Response::Text("4".into()));
    work.created = Some(essay as u64);
    work.encode()
}

/// Returns an export or the stored decisions of release 1.10, for one of the classes in this file.
fn released<T: serde::de::DeserializeOwned>(name: &str) -> T {
    let mut lines = include_str!("../released/spreadsheets-1.10.0.txt").lines();
    let json = lines.find_map(|line| line.strip_prefix(name)?.strip_prefix('\t')).expect(name);
    serde_json::from_str(json).expect(name)
}

/// The cells of an export. Row 0 is the header.
#[derive(Clone, PartialEq)]
struct Sheet(Vec<Vec<String>>);

impl Sheet {
    fn column(&self, title: &str) -> usize {
        self.0[0].iter().position(|cell| cell == title).expect(title)
    }

    fn with(&self, row: usize, title: &str, text: &str) -> Self {
        let mut edited = self.clone();
        edited.0[row][self.column(title)] = text.into();
        edited
    }

    /// Gives each row the cells that the row in `order` had in these columns.
    fn sorted(&self, columns: Range<usize>, order: &[usize]) -> Self {
        let mut sorted = self.clone();
        for (row, &from) in sorted.0[1..].iter_mut().zip(order) {
            row[columns.clone()].clone_from_slice(&self.0[from][columns.clone()]);
        }
        sorted
    }

    fn with_copy_of(&self, row: usize) -> Self {
        Self([&self.0[..], &self.0[row..=row]].concat())
    }

    /// Returns an export of release 1.10, without what release 1.8 did not record.
    fn released(name: &str) -> Self {
        let mut sheet = Self(released(name));
        for cell in sheet.0[1..].iter_mut().filter_map(|row| row.last_mut()) {
            let json = unpack(&cell[3..], Framing::Zlib, 1 << 20).expect("a record");
            let mut record: serde_json::Map<_, _> = serde_json::from_slice(&json).expect("JSON");
            record.remove("identifying_cells").expect("the cells are recorded");
            record.remove("assignment").expect("the assignment is recorded");
            record.remove("lms_cells");
            let json = serde_json::to_vec(&record).expect("JSON");
            *cell = format!("r1.{}", pack(&json, Framing::Zlib));
        }
        sheet
    }

    fn input(&self) -> Input {
        let text: String = self.0.iter().map(|row| row.join("\t") + "\n").collect();
        text_input("grades.csv", &text, InputRole::Scores)
    }

    fn read(&self) -> Spreadsheet {
        Spreadsheet::read(&self.input(), English)
    }

    fn error(&self) -> String {
        self.read().error().cloned().unwrap_or_default()
    }
}

/// What the gradebook page stores.
#[derive(Clone)]
struct Browser {
    published: PublishedAssignment,
    class: Vec<Input>,
    sheets: Vec<Sheet>,
    saved: Decisions,
}

impl Browser {
    /// Each submission has an unscored essay, and one point for a number.
    fn new() -> Self {
        let mut class = "Student,ID,SIS User ID,SIS Login ID,Section,Homework (8),Link".to_owned();
        for (row, name) in (1..).zip(NAMES) {
            let link = if row < NAMES.len() { link(&id(row), name, row) } else { String::new() };
            class += &format!("\n{name},{row},{},user{row},S{},,{link}", id(row), row % 2);
        }
        Self::with_files(&[("class.csv", &class)])
    }

    fn with_files(files: &[(&str, &str)]) -> Self {
        let class = files.iter().map(|(name, text)| text_input(name, text, InputRole::Selected));
        Self {
            published: publish(ITEMS),
            class: class.collect(),
            sheets: Vec::new(),
            saved: Decisions::new(),
        }
    }

    fn grade(&mut self) -> Gradebook {
        let inputs = self.sheets.iter().map(Sheet::input).chain(self.class.clone());
        let mut book = grade_inputs(&self.published, inputs.collect());
        book.apply_imported(&mut self.saved, salt());
        while book.step() {}
        book
    }

    fn upgrade(&mut self, mut old: Decisions) {
        let inputs = self.sheets.iter().map(Sheet::input).chain(self.class.clone());
        let mut book = grade_inputs(&self.published, inputs.collect());
        open_old(&mut book, &mut old, &mut self.saved);
        // These tests follow the decisions into a first export, without its question.
        self.saved.remove("lms exports");
    }

    fn grades(&mut self) -> String {
        grades(&self.grade()).join(",")
    }

    fn score_essay(&mut self, row: usize, text: &str) {
        let changes = self.grade().decide(row - 1, Decision::Score(0), text);
        self.saved.extend(changes);
    }

    fn export(&mut self) -> Sheet {
        record_decisions(&mut self.saved, salt());
        let rows = Table::parse(&self.grade().to_csv(CsvFormat::Full)).rows;
        Sheet(rows.into_iter().map(|row| row.cells).collect())
    }

    fn change(&mut self, removed: Option<&Sheet>, added: Option<&Sheet>) -> Vec<DecisionChange> {
        if let Some(position) = self.sheets.iter().position(|sheet| Some(sheet) == removed) {
            self.sheets.remove(position);
        }
        let kept = Vec::from_iter(self.sheets.iter().map(Sheet::read));
        self.sheets.extend(added.cloned());
        let [removed, added] = [removed, added].map(|sheet| sheet.map(Sheet::read));
        change_spreadsheets(&mut self.saved, &kept, removed.as_ref(), added.as_ref(), salt())
    }

    fn import(&mut self, sheet: &Sheet) -> String {
        assert_eq!(sheet.error(), "");
        self.change(None, Some(sheet));
        self.grades()
    }

    fn remove(&mut self, sheet: &Sheet) -> String {
        self.change(Some(sheet), None);
        self.grades()
    }
}

/// Returns a browser in which Ada's essay has 7 points and Bo's 5, and its export.
fn partly_scored() -> (Browser, Sheet) {
    let mut browser = Browser::new();
    browser.score_essay(1, "7");
    browser.score_essay(2, "5");
    let sheet = browser.export();
    (browser, sheet)
}

/// Returns that browser and export, first as an earlier release left them.
fn in_both_releases() -> [(Browser, Sheet); 2] {
    let mut browser = Browser::new();
    browser.upgrade(released("stored"));
    [(browser, Sheet::released("partly scored")), partly_scored()]
}

#[test]
fn import_is_listed_undone_and_repeated() {
    let (mut browser, sheet) = partly_scored();
    let sheet = sheet.with(1, NUMBER, "0").with(2, ESSAY, "9").with(3, OVERRIDE, "11");
    for _ in 0..2 {
        let changes = browser.change(None, Some(&sheet));
        let lines = browser.grade().describe_changes(&changes, Some(0)).into_iter();
        let lines = lines
            .map(|line| format!("{}, {}: {}", line.name, line.subject, line.values.join(" to ")));
        assert_eq!(
            Vec::from_iter(lines),
            [
                "Ada Quill, 2. How many?: 1 to 0",
                "Bo Marsh, 1. Why?: 5 to 9",
                "Cy Dunn, Grade override: — to 11"
            ]
        );
        assert_eq!(browser.grades(), "7,10,11,,0");
        assert_eq!(browser.remove(&sheet), "8,6,,,0");
    }
}

#[test]
fn later_correction_survives_replacing_and_removing_the_file() {
    let (mut browser, sheet) = partly_scored();
    let first = sheet.with(1, ESSAY, "9").with(2, ESSAY, "9");
    let second = first.with(2, ESSAY, "8");
    browser.import(&first);
    browser.score_essay(1, "2");
    browser.change(Some(&first), Some(&second));
    assert_eq!(browser.grades(), "3,9,,,0");
    assert_eq!(browser.remove(&second), "3,6,,,0");
}

#[test]
fn files_are_removed_in_any_order() {
    let (mut browser, sheet) = partly_scored();
    let files = ["1", "2"].map(|score| sheet.with(1, ESSAY, score).with(3, ESSAY, "4"));
    for (first, remaining) in [(0, "3,6,5,,0"), (1, "2,6,5,,0")] {
        browser.import(&files[0]);
        assert_eq!(browser.import(&files[1]), ",6,5,,0");
        assert_eq!(browser.remove(&files[first]), remaining);
        assert_eq!(browser.remove(&files[1 - first]), "8,6,,,0");
    }
}

#[test]
fn co_grader_gets_a_restored_score_and_is_asked_about_a_restored_blank() {
    let (mut teacher, sheet) = partly_scored();
    let sheet = sheet.with(1, ESSAY, "9").with(3, ESSAY, "4");
    teacher.import(&sheet);
    let mut assistant = Browser { saved: Decisions::new(), ..teacher.clone() };
    merge_backup(&mut assistant.saved, &teacher.saved, false, salt());
    assert_eq!(assistant.clone().remove(&sheet), "8,6,,,0");

    teacher.remove(&sheet);
    assert_eq!(merge_backup(&mut teacher.saved, &assistant.saved, false, salt()).changed, []);
    merge_backup(&mut assistant.saved, &teacher.saved, false, salt());
    assert_eq!(assistant.grades(), "8,6,,,0");
    assert_eq!(
        assistant.grade().decision(2, Decision::Score(0)).as_deref(),
        Some("[conflict] 4 | —")
    );
}

#[test]
fn file_that_an_earlier_release_imported_leaves_its_decisions_unless_they_are_misaligned() {
    let mut browser = Browser::new();
    let sheet = Sheet::released("partly scored").with(1, ESSAY, "9").with(3, ESSAY, "4");
    browser.sheets.push(sheet.clone());
    browser.upgrade(released("imported"));
    assert_eq!(browser.grades(), "10,6,5,,0");
    assert_eq!(browser.clone().remove(&sheet), "10,6,5,,0");

    let swapped = sheet.sorted(0..6, &[2, 1]);
    browser.sheets = vec![swapped.clone()];
    let book = grade_inputs(&browser.published, vec![swapped.input()]);
    assert!(book.rows()[..4].iter().all(|row| row.submission.is_some()));
    assert!(book.row_notes(&book.rows()[0]).concat().contains("Lines 2, 3 are misaligned"));
    assert_eq!(browser.grades(), ",,5,,0");
    assert_eq!(browser.remove(&swapped), ",6,5,,0");
}

#[test]
fn misaligned_file_is_refused_with_its_rows_and_the_cause() {
    let (_, sheet) = partly_scored();
    assert!(sheet.sorted(3..4, &[2, 1]).error().contains("“user2”"));
    for sheet in [Sheet::released("partly scored"), sheet] {
        let width = sheet.0[0].len();
        let mut title_last = sheet.clone();
        title_last.0.rotate_left(1);
        for (edited, rows, cause) in [
            (sheet.sorted(0..6, &[3, 2, 1]), "Lines 2, 4 ", "sorted"),
            (sheet.sorted(0..1, &[2, 1]), "Lines 2, 3 ", "sorted"),
            (sheet.sorted(1..2, &[2, 1]), "Lines 2, 3 ", "sorted"),
            (sheet.sorted(0..width - 3, &[5, 2, 3, 4, 1]), "Lines 2, 6 ", "sorted"),
            (sheet.sorted(width - 1..width, &[1, 1]), "Lines 2, 3 ", "filled down"),
            (sheet.with_copy_of(4).with(6, "Student ID", "77"), "Lines 5, 7 ", "copied"),
            (sheet.with(1, "Student ID", &id(2)), "Line 2 ", "overwritten"),
            (sheet.with(1, "SIS User ID", &id(5)), "Line 2 ", "overwritten"),
            (sheet.with(0, OVERRIDE, "Extra"), OVERRIDE, "missing"),
            (title_last, "Some rows", "above the column titles"),
        ] {
            let error = edited.error();
            assert!(error.contains(rows) && error.contains(cause), "{rows}{cause}: {error}");
        }
    }
}

#[test]
fn ordinary_edits_are_accepted() {
    for (browser, sheet) in in_both_releases() {
        let sheet = sheet.with(3, ESSAY, "4");
        let with_ids = |text: fn(usize) -> String| {
            (1..=5).fold(sheet.clone(), |sheet, row| {
                sheet.with(row, "Student ID", &text(row)).with(row, "SIS User ID", &text(row))
            })
        };
        let rounded = with_ids(|_| "2.02701E+11".into()).with(4, ESSAY, "2");
        let pasted = Sheet([sheet.0.clone(), rounded.0].concat());
        for (edited, expected, has_note) in [
            (sheet.sorted(0..sheet.0[0].len(), &[5, 4, 3, 2, 1]), "0,,5,6,8", false),
            (with_ids(|row| id(row)[1..].into()), "8,6,5,,0", false),
            (pasted, "8,6,5,3,0", false),
            (sheet.with(1, "Section", "S0").with(2, "Student", "Bob Marsh"), "8,6,5,,0", false),
            (sheet.with(1, "Student ID", &id(5)), "8,6,5,,0", true),
        ] {
            let mut browser = browser.clone();
            assert_eq!(browser.import(&edited), expected);
            assert_eq!(browser.grade().unused_edits().concat().contains("Student ID"), has_note);
        }
    }
}

#[test]
fn reassigned_row_may_show_its_new_student() {
    let roster = "Student ID,Name\n1,Ada Quill\n2,Bo Marsh\n3,Cy Dunn";
    let [ada, typo] = [link("1", "Ada Quill", 1), link("22", "马波", 2)];
    let mut browser = Browser::with_files(&[("r.csv", roster), ("a.txt", &ada), ("b.txt", &typo)]);
    let sheet = browser.export();
    let contradictory = sheet.with(4, "Student name", "Bo Marsh").with(4, ASSIGN, "3");
    assert!(contradictory.error().contains("misaligned"));
    for sheet in [Sheet::released("mistyped"), sheet] {
        let sheet = sheet.with(1, ESSAY, "5").with(4, ESSAY, "7");
        let renamed = sheet.with(4, "Student ID", "2").with(4, "Student name", "Bo Marsh");
        let filled = renamed.with(4, "Student ID (input)", "2").with(4, "Name", "Bo Marsh");
        for (edited, assignee) in [(&renamed, "2"), (&filled, "2"), (&filled, "Bo Marsh")] {
            let mut browser = browser.clone();
            assert_eq!(browser.import(&edited.with(4, ASSIGN, assignee)), "6,8,0");
            assert_eq!(browser.grade().unused_edits(), [""; 0]);
        }
    }
}

#[test]
fn former_student_of_a_reassigned_row_keeps_the_rosters_cells() {
    for (browser, sheet) in in_both_releases() {
        let edited = sheet.with(1, ASSIGN, &id(5)).with(1, "SIS User ID", &id(5));
        assert_eq!(edited.error(), "");
        let book = grade_inputs(&browser.published, vec![edited.input()]);
        let ada = book.rows().iter().find(|row| row.name == NAMES[0]).expect("Ada's row");
        assert_eq!((ada.is_submission(), &ada.cells[2]), (false, &id(1)));
    }
}

#[test]
fn part_of_a_name_identifies_no_student_unless_it_was_sorted() {
    let roster = "Student ID,Last name,First name,Full name\n\
                  1,Yang,Wei,Wei Yang\n2,Liu,Yang,Yang Liu\n3,Ash,Jon,Jon Ash\n4,Elm,John,John Elm";
    let sheet = Browser::with_files(&[("r.csv", roster)]).export();
    for sheet in [Sheet::released("split names"), sheet] {
        assert_eq!(sheet.error(), "");
        assert_eq!(sheet.with(3, "First name", "John").error(), "");
        for (columns, order) in [(1..2, [1, 2, 4, 3]), (1..4, [2, 1, 3, 4]), (1..4, [1, 2, 3, 3])] {
            assert!(sheet.sorted(columns, &order).error().contains("misaligned"), "{order:?}");
        }
    }
}

#[test]
fn export_without_its_own_columns_is_rejected_unlike_a_handmade_sheet() {
    let (browser, mut sheet) = partly_scored();
    let status = sheet.column("Quorate status");
    for row in &mut sheet.0 {
        row.pop();
        row.remove(status);
    }
    let book = grade_inputs(&browser.published, vec![sheet.input()]);
    assert!(book.import_error().is_some_and(|error| error.contains("“Quorate record” is missing")));

    let handmade = text_input("own.csv", "Student ID,Grade\n1,5", InputRole::Scores);
    assert_eq!(grade_inputs(&browser.published, vec![handmade]).import_error(), None);
}

#[test]
fn grade_that_is_corrected_back_to_the_sum_removes_the_override() {
    for title in ["Grade", "Grade for the LMS"] {
        let (mut browser, sheet) = partly_scored();
        assert_eq!(browser.import(&sheet.with(1, title, "9")), "9,6,,,0");
        let sheet = browser.export();
        assert_eq!(
            browser.clone().import(&sheet.with(1, title, "8").with(1, OVERRIDE, "8")),
            "8,6,,,0"
        );
        assert_eq!(browser.import(&sheet.with(1, title, "8")), "8,6,,,0");
        browser.score_essay(1, "2");
        assert_eq!(browser.grades(), "3,6,,,0");
    }
}

/// Cy has 1 point and an unscored essay, so only an override gives the LMS a grade.
#[test]
fn lms_grade_that_equals_an_incomplete_sum_stays_an_override() {
    let (mut browser, sheet) = partly_scored();
    assert_eq!(browser.import(&sheet.with(3, OVERRIDE, "9")), "8,6,9,,0");
    let sheet = browser.export();
    assert_eq!(browser.import(&sheet.with(3, "Grade for the LMS", "1")), "8,6,1,,0");
}

#[test]
fn row_for_a_late_link_is_listed_and_must_stay_aligned() {
    let (mut browser, mut sheet) = partly_scored();
    let mut work = new_submission(&browser.published, &id(6), "Fay Reed");
    work.answer_mut("1").set_response(0, Response::Text("Late".into()));
    sheet.0.push(vec![String::new(); sheet.0[0].len()]);
    let sheet =
        sheet.with(6, "SIS User ID", &id(6)).with(6, "Link", &work.encode()).with(6, ESSAY, "3");
    assert_eq!(browser.import(&sheet), "8,6,,,0,3");
    let book = Gradebook::new(&browser.published, vec![sheet.input()], &CATALOG, English);
    let lines = book.expect("valid items").edited_cells();
    assert_eq!((&*lines[1].name, &*lines[1].values[1]), ("Fay Reed", "3"));
    assert!(sheet.sorted(0..6, &[6, 2, 3, 4, 5, 1]).error().contains("Line 2 "));
}

#[test]
fn rounded_id_does_not_undo_a_reassignment() {
    let mut browser = Browser::new();
    browser.saved = browser.grade().decide(0, Decision::Student, &id(5));
    let sheet = browser.export();
    let title = ASSIGN;
    let row = sheet.0.iter().position(|row| row[sheet.column(title)] == id(5)).expect(title);
    for (text, changes) in [
        ("2.02701E+11", 0),
        ("2,03E+11", 0),
        ("202701010005", 0),
        ("2.02702E+11", 1),
        ("202701010004", 1),
    ] {
        let edited = sheet.with(row, title, text);
        assert_eq!(browser.clone().change(None, Some(&edited)).len(), changes, "{text}");
    }
}

#[test]
fn histories_are_small_and_only_those_of_stored_spreadsheets_are_required() {
    let json = |saved: &Decisions| serde_json::json!(Vec::from_iter(saved)).to_string();
    let scores = (0..500).map(|n| (format!("score {n:016} entry {n:016}"), (n % 5).to_string()));
    let mut saved = Decisions::from_iter(scores);
    let released = json(&saved);
    record_decisions(&mut saved, salt());
    assert!(json(&saved).len() < released.len() * 4 / 3);
    assert_eq!(without_spare_histories(&json(&saved)), Some(released));

    let (mut browser, sheet) = partly_scored();
    browser.import(&sheet.with(1, ESSAY, "9"));
    browser.score_essay(1, "7");
    browser.score_essay(3, "1");
    browser.export();
    let shortened = without_spare_histories(&json(&browser.saved)).expect("Cy's is spare");
    let pairs: Vec<(String, String)> = serde_json::from_str(&shortened).expect("JSON");
    browser.saved = pairs.into_iter().collect();
    assert_eq!(browser.grades(), "8,6,2,,0");
}

/// Returns an edited sheet, and whether the edit may have separated the cells of a row.
fn random_edit(sheet: &Sheet, dice: &mut Dice) -> (Sheet, bool) {
    let width = sheet.0[0].len();
    let mut order = Vec::from_iter(1..sheet.0.len());
    dice.shuffle(&mut order);
    let row = order[0];
    let split = 1 + dice.below(width - 1);
    let some_columns = if dice.below(2) == 0 { 0..split } else { split..width };
    let filled = Vec::from_iter((1..sheet.0.len()).map(|other| other.min(row)));
    let score = dice.below(11).to_string();
    match dice.below(10) {
        0 => (sheet.sorted(0..width, &order), false),
        1 => (sheet.sorted(some_columns, &order), true),
        2 => (sheet.sorted(some_columns, &filled), true),
        3 => {
            let last = sheet.0.len();
            let copy = sheet.with_copy_of(row).with(last, OVERRIDE, &score);
            (copy.with(last, dice.pick(&["Student", "SIS User ID", "Student ID"]), "Fay"), true)
        }
        4 => {
            let column = sheet.column(dice.pick(&[ESSAY, OVERRIDE]));
            (sheet.sorted(column..column + 1, &filled), false)
        }
        // The teacher moves a value that was in the wrong row.
        5 | 6 => {
            let title = dice.pick(&[ESSAY, OVERRIDE]);
            let value = &sheet.0[row][sheet.column(title)];
            (sheet.with(row, title, "").with(order[1], title, value), false)
        }
        7 => (sheet.with(row, NUMBER, dice.pick(&["0", "1"])), false),
        _ => (sheet.with(row, dice.pick(&[ESSAY, OVERRIDE]), &score), false),
    }
}

/// The grade that a reader of the sheet would give each name. It knows nothing of records.
fn shown_grades(sheet: &Sheet) -> BTreeMap<String, u32> {
    let mut shown = BTreeMap::new();
    for row in &sheet.0[1..] {
        let [essay, number, total] =
            [ESSAY, NUMBER, OVERRIDE].map(|title| row[sheet.column(title)].parse::<u32>().ok());
        let is_scored = essay.is_some() || row[sheet.column("Link")].is_empty();
        let sum = is_scored.then_some(essay.unwrap_or(0) + number.unwrap_or(0));
        shown.extend(total.or(sum).map(|grade| (row[0].clone(), grade)));
    }
    shown
}

fn check_export(browser: &mut Browser, sheet: &Sheet, context: &str) {
    let book = browser.grade();
    let rows = Table::parse(&book.to_csv(CsvFormat::Canvas)).rows;
    let exported =
        rows[2..].iter().map(|row| (row.cells[0].clone(), row.cells[5].parse().expect(context)));
    let mut expected = shown_grades(sheet);
    // Without a submission, item scores and an override are two competing grades.
    for row in book.rows().iter().filter(|row| !row.is_submission() && row.needs_review()) {
        assert!(book.row_notes(row).concat().contains("disagree"), "{context}");
        expected.remove(&row.name);
    }
    assert_eq!(BTreeMap::from_iter(exported), expected, "{context}");
}

#[test]
fn exported_grades_are_those_that_the_sheet_shows_for_any_seed() {
    let starts = in_both_releases();
    for seed in seeds(6, 150) {
        let dice = &mut Dice::new(seed);
        let (mut browser, original) = starts[usize::from(seed % 2 == 0)].clone();
        let mut sheet = original.clone();
        for step in 0..12 {
            let context = format!("seed {seed}, step {step}");
            let (edited, is_risky) = random_edit(&sheet, dice);
            if let Some(error) = edited.read().error() {
                assert!(is_risky && error.contains("misaligned"), "{context}: {error}");
                continue;
            }
            sheet = edited;
            let earlier = browser.sheets.first().cloned();
            browser.change(earlier.as_ref(), Some(&sheet));
            check_export(&mut browser, &sheet, &context);
            match dice.below(5) {
                0 => {
                    browser.change(Some(&sheet), None);
                    check_export(&mut browser, &original, &context);
                }
                1 => {
                    assert_eq!(browser.change(None, Some(&sheet)), [], "{context}");
                    assert_eq!(browser.change(Some(&sheet), None), [], "{context}");
                }
                _ => {}
            }
        }
    }
}

/// What the teacher has meant to give a student. This model knows nothing of rows or records.
#[derive(Clone, Default)]
struct Intention {
    essay: usize,
    total: Option<usize>,
    comment: String,
}

impl Intention {
    const fn sum(&self) -> usize {
        self.essay + 1
    }

    fn grade(&self) -> usize {
        self.total.unwrap_or(self.sum())
    }

    /// Returns false if the column is not one that Quorate imports.
    fn enter(&mut self, title: &str, text: &str) -> bool {
        let number = text.parse().ok();
        match (title, number) {
            (ESSAY, Some(score)) => self.essay = score,
            (OVERRIDE, _) => self.total = number,
            ("Grade", Some(grade)) if grade == self.sum() => self.total = None,
            ("Grade", Some(_)) => self.total = number,
            (COMMENT, _) => text.clone_into(&mut self.comment),
            _ => return false,
        }
        true
    }
}

/// Returns a Moodle class whose essays have 0 points. Ada's link is in the worksheet and in the
/// archive, and Bo has an earlier attempt with another essay.
fn moodle_class() -> Browser {
    let mut worksheet =
        "Identifier,Full name,Grade,Maximum grade,Online text,Feedback comments".to_owned();
    for (row, name) in (1..).zip(&NAMES[..3]) {
        worksheet += &format!("\nParticipant {row},{name},,11,{},", link(&id(row), name, row));
    }
    let mut browser = Browser::with_files(&[
        ("worksheet.csv", &worksheet),
        ("Ada Quill_1_assignsubmission_file_a.txt", &link(&id(1), NAMES[0], 1)),
        ("Bo Marsh_2_assignsubmission_file_b.txt", &link(&id(2), NAMES[1], 0)),
    ]);
    for row in 1..=4 {
        if browser.grade().rows()[row - 1].counts_toward_grade() {
            browser.score_essay(row, "0");
        }
    }
    browser
}

/// Compares the Moodle export with the intentions. Only the student `reported` may be withheld.
fn check_moodle_export(book: &Gradebook, meant: &[Intention], reported: &str, context: &str) {
    let rows = Table::parse(&book.to_csv(CsvFormat::Moodle)).rows;
    for (name, meant) in NAMES.into_iter().zip(meant) {
        let Some(row) = rows.iter().find(|row| row.cells[1] == name) else {
            assert_eq!(name, reported, "{context}");
            continue;
        };
        // A worksheet spells 0 so that newer Moodle does not skip it.
        let grade = row.cells[2].replace("1e-9", "0");
        assert_eq!(grade, meant.grade().to_string(), "{context}: {name}");
        let feedback = row.cells[5].replace(INVISIBLE, "");
        let comment = feedback.split(" / ").next().filter(|part| !part.starts_with("Item "));
        assert_eq!(comment.unwrap_or_default(), meant.comment, "{context}: {name}");
    }
}

#[test]
fn comments_in_both_rows_of_a_student_conflict_only_in_one_round() {
    let mut browser = moodle_class();
    let sheet = browser.export();
    let rows = Vec::from_iter((1..sheet.0.len()).filter(|row| sheet.0[*row][1] == NAMES[1]));
    let both = sheet.with(rows[0], COMMENT, "Good").with(rows[1], COMMENT, "Weak");
    assert_eq!(browser.clone().import(&both), "1,,1");
    for (row, comment) in [(0, "1"), (1, "2"), (0, ""), (1, "4"), (0, "1")] {
        let sheet = browser.export().with(rows[row], COMMENT, comment);
        assert_eq!(browser.import(&sheet), "1,1,1");
        assert_eq!(browser.grade().decision(1, Decision::Comment).as_deref(), Some(comment));
    }
}

#[test]
fn score_in_a_duplicate_row_is_reported_once_and_withholds_the_grade_until_it_is_cleared() {
    let mut browser = moodle_class();
    let sheet = browser.export();
    let status = sheet.column("Quorate status");
    let row =
        sheet.0.iter().position(|row| row[status] == "Duplicate").expect("Bo's first attempt");
    let sheet = sheet.with(row, ESSAY, "9");
    let changes = browser.change(None, Some(&sheet));
    let lines = browser.grade().describe_changes(&changes, Some(0));
    assert_eq!(Vec::from_iter(lines.iter().map(|it| it.outcome)), [Some(EditOutcome::NoEffect)]);
    assert_eq!(browser.grades(), "1,,1");
    let sheet = browser.export();
    let row = sheet.0.iter().position(|row| row[status] == "Duplicate").expect("Bo's attempt");
    assert_eq!(browser.import(&sheet.with(row, ESSAY, "")), "1,1,1");
}

#[test]
fn edit_that_was_corrected_later_is_reported_without_effect() {
    let mut browser = Browser::new();
    let first = browser.export().with(1, ESSAY, "1");
    browser.import(&first);
    let corrected = browser.export().with(1, ESSAY, "2");
    browser.import(&corrected);
    let outcomes = browser.grade().edited_cells().into_iter().map(|line| line.outcome);
    assert_eq!(Vec::from_iter(outcomes), [EditOutcome::NoEffect, EditOutcome::Applied].map(Some));
}

#[test]
fn sum_in_a_duplicate_row_is_reported_and_keeps_the_override() {
    let mut browser = moodle_class();
    for (total, grades) in [("", "1,1,1"), ("7", "1,7,1")] {
        let changes = browser.grade().decide(1, Decision::Total, total);
        browser.saved.extend(changes);
        let sheet = browser.export();
        let status = sheet.column("Quorate status");
        let row = sheet.0.iter().position(|row| row[status] == "Duplicate").expect("Bo's attempt");
        let mut browser = browser.clone();
        assert_eq!(browser.import(&sheet.with(row, "Grade", "1")), grades);
        assert_eq!(browser.grade().unused_edits().len(), 1);
    }
}

#[test]
fn spreadsheet_that_release_1_7_applied_does_not_dispute_a_later_correction() {
    let mut old: Decisions = released("corrected");
    let stored: Decisions = released("stored");
    for key in Vec::from_iter(old.keys().filter(|key| !stored.contains_key(*key)).cloned()) {
        old.insert(format!("imported {key}"), "4".into());
    }
    let mut browser = Browser::new();
    browser.sheets.push(Sheet::released("partly scored").with(3, ESSAY, "4"));
    browser.upgrade(old);
    for _ in 0..2 {
        assert_eq!(browser.grades(), "8,6,3,,0");
    }
}

#[test]
fn each_edit_reaches_the_export_or_is_reported_for_any_seed() {
    let start = moodle_class();
    for seed in seeds(4, 100) {
        let dice = &mut Dice::new(seed);
        let mut browser = start.clone();
        let mut meant = vec![Intention::default(); 3];
        for step in 0..12 {
            let sheet = browser.export();
            let row = 1 + dice.below(sheet.0.len() - 1);
            let cell = |title| sheet.0[row][sheet.column(title)].as_str();
            let student = NAMES.iter().position(|name| *name == cell("Full name")).expect("a name");
            let number = dice.below(11).to_string();
            let sum = meant[student].sum().to_string();
            let note = format!("Note {step}");
            let (title, text) = dice.pick(&[
                (ESSAY, &*number),
                ("Grade", &number),
                ("Grade", &sum),
                ("Grade", ""),
                (OVERRIDE, &number),
                (OVERRIDE, ""),
                (COMMENT, &note),
                ("Grade (input)", &number),
                ("Feedback comments", "Late"),
            ]);
            if cell(title) == text || (title == "Grade (input)" && cell(OVERRIDE) == text) {
                continue;
            }

            let context = format!("seed {seed}, step {step}: {title} {text:?} in row {row}");
            let edited = sheet.with(row, title, text);
            browser.import(&edited);
            let book = browser.grade();
            if let [report] = &book.unused_edits()[..] {
                assert!(report.contains(&format!("“{title}”")), "{context}: {report}");
                assert!(report.contains(&format!("(line {}). Use “", row + 1)), "{context}");
                let is_imported = meant[student].clone().enter(title, text);
                assert!(!is_imported || cell("Quorate status") == "Duplicate", "{context}");
                check_moodle_export(&book, &meant, NAMES[student], &context);
                browser.remove(&edited);
            } else {
                assert!(meant[student].enter(title, text), "{context}");
            }
            check_moodle_export(&browser.grade(), &meant, "", &context);
        }
    }
}
