//! Follows grades and comments into Moodle and back.
//!
//! The worksheets in `moodle/` are downloads from Moodle 4.4, with invented students. The graded
//! ones followed an upload from release 1.9, which also made the other CSV files.

use quorate_assignment::{
    Assignment, CsvFormat, Decision, Decisions, Gradebook, InputRole, Lms, Response, Spreadsheet,
    Table, Visit,
};
use quorate_core::Language::{self, English};
use quorate_scenario::decode;
use quorate_scenario::deflate::{Framing, pack, unpack};

use super::common::{
    CATALOG, LIBRARY, grade_files, grade_with_scores, grades, new_submission, overwrite_all,
    publish, publish_file, text_input,
};
use super::review::{link, quiz};

const HOMEWORK: &str = include_str!("moodle/homework.toml");
const UNGRADED: &str = include_str!("moodle/worksheet.csv");
const GRADED: &str = include_str!("moodle/worksheet-graded.csv");
const REGRADED: &str = include_str!("moodle/worksheet-overridden.csv");
const GERMAN: &str = include_str!("moodle/worksheet-graded-de.csv");
const CHINESE: &str = include_str!("moodle/worksheet-graded-zh_cn.csv");
/// An export of [`UNGRADED`], in which the second 伟 王 was given full marks.
const SCORES: &str = include_str!("moodle/regrade.csv");

const DATE: &str = "Last modified (grade)";
const COMMENTS: &str = "Feedback comments";

/// Returns a column's cells in the order of the students' email addresses.
fn column(csv: &str, title: &str) -> Vec<String> {
    let mut rows = Vec::from_iter(Table::parse(csv).rows.into_iter().map(|row| row.cells));
    // Moodle reads the last column with a title.
    let column = rows.remove(0).iter().rposition(|cell| cell == title).expect(title);
    rows.sort_by_key(|row| row.iter().find(|cell| cell.ends_with("@example.org")).cloned());
    rows.into_iter().map(|mut row| row.swap_remove(column)).collect()
}

fn regrade(worksheets: &[&str]) -> Gradebook {
    let names = ["1.csv", "2.csv", "3.csv"];
    let files = Vec::from_iter(names.into_iter().zip(worksheets.iter().copied()));
    grade_with_scores(&publish_file(HOMEWORK), &files, Some(SCORES))
}

pub(super) const INVISIBLE: [char; 5] =
    ['\u{2060}', '\u{2061}', '\u{2062}', '\u{2063}', '\u{2064}'];

/// The size of the class in the worksheets.
const STUDENTS: usize = 7;

/// Regrades with worksheets, and also on another computer with the spreadsheet alone. Every grade
/// is overridden, because only a row that changes is exported.
fn changed_gradebooks(worksheets: &[&str]) -> [Gradebook; 2] {
    let book = regrade(worksheets);
    let sheet = book.to_csv(CsvFormat::Full);
    let imported = grade_with_scores(&publish_file(HOMEWORK), &[], Some(&sheet));
    assert_eq!(imported.unused_edits(), [""; 0]);
    [book, imported].map(|mut book| {
        for row in 0..book.rows().len() {
            if book.rows()[row].counts_toward_grade() {
                book.decide(row, Decision::Total, "1");
            }
        }
        book
    })
}

/// Checks that an export repeats the dates of `newest`, which are under `title`. Returns whether
/// it advises Moodle's option to allow outdated rows.
fn check_dates(worksheets: &[&str], newest: &str, title: &str) -> bool {
    let [advice, imported_advice] = changed_gradebooks(worksheets).map(|book| {
        let plan = overwrite_all(&book, Lms::Moodle);
        let export = plan.file(0) + plan.file(1).as_str();
        assert_eq!(plan.preview().rows, STUDENTS);
        for date in column(newest, title) {
            assert!(export.contains(&date), "{date}, {} worksheets", worksheets.len());
        }
        plan.preview().notes.concat().contains("Allow updating")
    });
    assert_eq!(advice, imported_advice, "{title}");
    advice
}

#[test]
fn export_has_the_dates_of_the_newest_worksheet() {
    // This changes "Grade can be changed".
    let unlocked = REGRADED.replace(",No,", ",Yes,");
    for (worksheets, newest) in [
        (&[GRADED][..], GRADED),
        (&[UNGRADED, GRADED], GRADED),
        (&[UNGRADED, GRADED, &unlocked], &unlocked),
        (&[&unlocked, GRADED, UNGRADED], &unlocked),
    ] {
        let advises_option = check_dates(worksheets, newest, DATE);
        assert!(!advises_option);
    }
}

#[test]
fn upload_option_is_advised_if_moodle_cannot_parse_its_own_dates() {
    for (worksheet, title) in
        [(GERMAN, "Zuletzt geändert (Bewertung)"), (CHINESE, "上次修改（评分）")]
    {
        let advises_option = check_dates(&[worksheet], worksheet, title);
        assert!(advises_option, "{title}");
    }
}

#[test]
fn chinese_worksheet_gets_the_grades_in_its_own_column() {
    let export = overwrite_all(&regrade(&[CHINESE]), Lms::Moodle).file(0);
    assert_eq!(column(&export, "成绩"), column(&export, "Grade"));
}

/// Ada's row in a Moodle assignment. She has 1 of 3 points, unless the answer key is corrected.
#[derive(Default)]
struct Moodle {
    grade: String,
    html: String,
    /// What the gradebook has recorded about its exports.
    saved: Decisions,
    downloads: usize,
}

impl Moodle {
    /// The comment as Ada reads it, or as Moodle 5.1 downloads it: it decodes the entities, and
    /// then removes whatever resembles a tag.
    fn text(&self) -> String {
        let html = self.html.replace("&lt;", "<").replace("&gt;", ">");
        let mut pieces = html.split('<');
        let start = pieces.next().unwrap_or_default().to_owned();
        pieces.fold(start, |text, piece| match piece.split_once('>') {
            Some((tag, rest)) if tag.starts_with(|first: char| first.is_ascii()) => text + rest,
            _ => text + "<" + piece,
        })
    }

    fn worksheet(&self) -> String {
        format!(
            "Identifier,Full name,Grade,Maximum grade,Online text,{DATE},{COMMENTS}\n\
             Participant 1,Ada,{},3.00,{},-,\"{}\"",
            self.grade,
            link("s1", "Ada", 0),
            self.text()
        )
    }

    fn open(&mut self, items: &str, language: Language) -> Gradebook {
        self.downloads += 1;
        let name = format!("{}.csv", self.downloads);
        let input = text_input(&name, &self.worksheet(), InputRole::Selected);
        let mut visit = Visit::default();
        visit.add(&input, 0, 0);
        let mut book =
            Gradebook::new(&publish(items), vec![input], &CATALOG, language).expect("items");
        book.set_time(&visit, 0);
        book.restore(self.saved.clone());
        while book.step() {}
        book
    }

    /// Grades a fresh worksheet and uploads the export. Returns the comment that Ada reads.
    fn upload(&mut self, items: &str, comment: &str, language: Language) -> String {
        let mut book = self.open(items, language);
        book.decide(0, Decision::Comment, comment);
        let plan = overwrite_all(&book, Lms::Moodle);
        self.saved.extend(plan.record());
        if let [titles, row] = &Table::parse(&plan.file(0)).rows[..] {
            self.grade.clone_from(&row.cells[2]);
            if let Some(column) = titles.cells.iter().position(|title| title == COMMENTS) {
                self.html.clone_from(&row.cells[column]);
            }
        }
        self.text().replace(INVISIBLE, "")
    }
}

#[test]
fn exported_feedback_is_replaced_until_a_teacher_edits_it() {
    let corrected = quiz().replace("[2]", "[1]");
    let comment = "If a<b && b>c:\n- use <T>;=O(n)";
    for language in Language::ALL {
        let mut moodle = Moodle::default();
        assert!(moodle.upload(&quiz(), comment, language).starts_with(&format!("{comment} / ")));
        assert_eq!(moodle.upload(&quiz(), "Better", English), "Better / Item 2: 0/2 (Incorrect).");
        assert_eq!(moodle.upload(&corrected, "", language), "");
        assert_eq!(moodle.upload(&corrected, "Good", language), "Good");

        moodle.html += " Read <a href='paper'>this</a>.";
        let typed = moodle.html.clone();
        moodle.upload(&quiz(), "Worse", language);
        assert_eq!((&*moodle.grade, &moodle.html), ("1", &typed));
    }
}

#[test]
fn feedback_that_another_gradebook_exported_or_a_teacher_deleted_stays_so() {
    let mut moodle = Moodle::default();
    let first = moodle.upload(&quiz(), "Good start", English);
    let saved = std::mem::take(&mut moodle.saved);
    assert_eq!(moodle.upload(&quiz(), "", English), first);

    moodle.saved = saved;
    moodle.html.clear();
    assert_eq!(moodle.upload(&quiz(), "Good start", English), "");
}

#[test]
fn comments_in_the_exports_of_1_11_are_replaced_unless_they_repeat_typed_text() {
    let own = "\u{2063}\u{2061}\u{2062}Good.\u{2064} / Item 2: 0/2 (Incorrect).";
    for (comment, is_replaced) in [
        (own.to_owned(), true),
        ("第 2 题：0/2（错误）。".to_owned(), true),
        (format!("{own}\nSee me."), false),
        ("See me.".to_owned(), false),
    ] {
        let export = format!(
            "Identifier,Full name,Grade (input),Maximum grade,Student ID,Grade,Feedback\n\
             Participant 1,Ada,1,3.00,s1,1,\"{comment}\""
        );
        let mut moodle = Moodle { grade: "1".into(), html: comment.clone(), ..Moodle::default() };
        let mut book = moodle.open(&quiz().replace("[2]", "[1]"), English);
        let file = text_input("first.csv", &export, InputRole::Selected);
        book.add_export(&file, Lms::Moodle, |_| false).expect("an export");
        let plan = book.plan_export(Lms::Moodle);
        assert_eq!(
            (plan.preview().rows, plan.file(0).contains(COMMENTS)),
            (1, is_replaced),
            "{comment}"
        );
    }
}

#[test]
fn only_the_moodle_export_is_escaped() {
    let mut book = Moodle::default().open(&quiz(), English);
    book.decide(0, Decision::Comment, "O(n) if a<b &amp; c");
    let moodle = book.to_csv(CsvFormat::Moodle);
    assert!(moodle.replace(INVISIBLE, "").contains("O(n) if a&lt;b &amp;amp; c"), "{moodle}");
    assert!(!moodle.contains("(n)"), "Moodle would show an emoticon");

    let full = book.to_csv(CsvFormat::Full);
    assert!(full.contains("\"O(n) if a<b &amp; c / Item 2") && !full.contains(INVISIBLE));
    let imported = grade_with_scores(&publish(&quiz()), &[], Some(&full));
    assert_eq!(imported.decision(0, Decision::Comment).as_deref(), Some("O(n) if a<b &amp; c"));
}

#[test]
fn feedback_for_grade_import_needs_a_gradebook_that_shows_no_comment() {
    let header = "ID number,Assignment: Homework (Real),Assignment: Homework (Feedback)";
    for (roster, has_feedback) in [
        (format!("{header}\ns1,-,"), true),
        (format!("{header}\ns1,-,a &lt; b"), false),
        ("ID number,Assignment: Homework (Real)\ns1,-".to_owned(), false),
    ] {
        let files = [("r.csv", &*roster), ("a.txt", &link("s1", "A", 0))];
        let export = grade_files(&publish(&quiz()), &files).to_csv(CsvFormat::Moodle);
        assert_eq!(
            (export.lines().count(), export.contains("Feedback")),
            (2, has_feedback),
            "{roster}"
        );
    }
}

#[test]
fn edits_in_moodles_columns_of_an_earlier_export_are_reported() {
    let edited = include_str!("moodle/edited-moodle-columns.csv");
    let book = grade_with_scores(&publish_file(HOMEWORK), &[], Some(edited));
    assert_eq!(
        book.unused_edits(),
        [
            "Changes to “Feedback comments” are not imported (line 3). Use “Comment for the \
             student”.",
            "Changes to “Grade (input)” are not imported (line 3). Use “Grade override”."
        ]
    );
    assert_eq!(regrade(&[GRADED]).unused_edits(), [""; 0]);
}

/// Returns the reason for rejecting a spreadsheet, on which the page and the CLI must agree.
fn mismatch(definition: &str, scores: &str) -> String {
    let published = publish_file(definition);
    let assignment = Assignment::read(definition).expect("a definition");
    let file = Spreadsheet::read(&text_input("", scores, InputRole::Scores), English);
    let error = file.mismatch(&assignment, &CATALOG, English);
    let book = grade_with_scores(&published, &[], Some(scores));
    assert_eq!(book.import_error(), error.as_ref());
    assert!(error.is_none() || grades(&book).iter().all(String::is_empty));
    error.unwrap_or_default()
}

#[test]
fn spreadsheet_of_another_assignment_is_rejected_but_not_that_of_another_version() {
    let last_week = include_str!("moodle/last-week.csv");
    assert!(mismatch(HOMEWORK, last_week).contains("belongs to another assignment"));

    let current = regrade(&[]).to_csv(CsvFormat::Full);
    let only_roster = [("r.csv", "Student ID,Name\ns1,Ada")];
    let without_links = grade_files(&publish_file(HOMEWORK), &only_roster).to_csv(CsvFormat::Full);
    let next = HOMEWORK.replace("ds27-hw3", "ds27-hw4");
    let corrected = HOMEWORK.replace("Homework 3", "Third homework").replace("seven", "six");
    for scores in [SCORES, &current, &without_links] {
        assert!(mismatch(&next, scores).contains("Its ID is “ds27-hw3”"));
        assert!(mismatch(&next.replace("work 3", "work 4"), scores).contains("“Homework 3”"));
        assert_eq!(mismatch(&corrected, scores), "");
    }

    // The only submission is for another assignment, but the spreadsheet is not.
    let book = grade_files(&publish_file(HOMEWORK), &[("a.txt", &link("s1", "Ada", 1))]);
    assert_eq!(mismatch(HOMEWORK, &book.to_csv(CsvFormat::Full)), "");
}

/// The ID of a standalone exercise is a digest of all its text.
#[test]
fn reworded_standalone_exercise_accepts_its_own_spreadsheet() {
    let exercise = |task: &str| {
        let script = format!("raft n3 c0\n10 say {task}\n10 goal A leader");
        let scenario = decode(&script, CATALOG.library.protocols).expect(task).scenario;
        LIBRARY.resolve_assignment(&scenario, English).expect(task)
    };
    let publish = |exercise| Assignment::standalone(exercise).publish(&CATALOG).expect("valid");
    let original = exercise("Elcet A.");
    let link = quorate_scenario::link(&original.handout());
    let class = format!("Student ID,Link\ns1,https://example.org/#/lab?s={link}");
    let scores = grade_files(&publish(&original), &[("a.csv", &class)]).to_csv(CsvFormat::Full);

    let reworded = exercise("Elect A.");
    assert_eq!(grade_with_scores(&publish(&reworded), &[], Some(&scores)).import_error(), None);
    let other = LIBRARY.builtin("two-leaders", English).expect("an exercise");
    assert!(grade_with_scores(&publish(&other), &[], Some(&scores)).import_error().is_some());
}

#[test]
fn links_contain_no_emoticon() {
    let published = publish("[[item]]\nquestion = 'Why?'\ntype = 'text'");
    let mut reencoded = 0;
    for seed in 0..120_u32 {
        let numbers = (0..300).map(|n: u32| (n * n + seed).wrapping_mul(2_654_435_761).to_string());
        let text: String = numbers.collect();
        let mut work = new_submission(&published, "s1", "Ada");
        for item in 1..=5 {
            let essay = text.replace('1', &item.to_string());
            work.answer_mut(&item.to_string()).set_response(0, Response::Text(essay));
        }
        let link = work.encode();
        assert!(["8-o", "xx-P", "8-.", "V-."].iter().all(|text| !link.contains(text)), "{seed}");

        let data = link.split('.').nth(1).expect("a token");
        let json = unpack(data, Framing::Zlib, 1 << 20).expect("a readable token");
        reencoded += usize::from(pack(&json, Framing::Zlib) != data);
    }
    assert!(reencoded > 0, "no link would have had an emoticon");
}

#[test]
fn released_comment_in_moodle_stays_because_nothing_recorded_it() {
    let html = include_str!("../released/comment-1.10.0.html");
    let mut moodle = Moodle { html: html.into(), ..Moodle::default() };
    moodle.upload(&quiz().replace("[2]", "[1]"), "Well done", English);
    assert_eq!((&*moodle.grade, &*moodle.html), ("3", html));
}

#[test]
fn released_spreadsheet_knows_its_assignment_and_moodles_cells() {
    let sheet = include_str!("../released/grades-1.10.0.csv").trim_start_matches('\u{feff}');
    let import = |text: &str| grade_with_scores(&publish(&quiz()), &[], Some(text));
    let book = import(sheet);
    assert_eq!((grades(&book), book.unused_edits()), (vec!["1".to_owned()], Vec::new()));
    assert_eq!(book.decision(0, Decision::Comment).as_deref(), Some("Check a<b"));
    assert_eq!(import(&sheet.replace("\"Late", "\"Early")).unused_edits().len(), 1);
    assert!(mismatch(HOMEWORK, sheet).contains("belongs to another assignment"));
}
