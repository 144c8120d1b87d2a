//! Follows a class through several exports, with edits in the LMS between them.

use quorate_assignment::backup::{Choices, Documents, keys, merge};
use quorate_assignment::{
    CsvFormat, Decision, Decisions, ExportPlan, Gradebook, HoldReason, InputRole, Lms, Scaling,
    Spreadsheet, Table, Visit, change_spreadsheets, merge_backup, record_decisions,
    start_export_log,
};

use quorate_core::Language::English;

use super::common::{
    grade_files, grade_inputs, grade_with_scores, grades, open_old, overwrite_all, publish, salt,
    text_input,
};
use super::review::{link, quiz};

const NAMES: [&str; 3] = ["Ada", "Bo", "Cy"];
const HOUR: u64 = 3_600_000;
const SYSTEMS: [Lms; 2] = [Lms::Moodle, Lms::Canvas];

/// A download with each student's grade, which may be followed by a comma and a comment.
fn download(lms: Lms, maximum: &str, grades: [&str; 3]) -> String {
    let rows = (1..).zip(NAMES).zip(grades).map(|((id, name), grade)| match lms {
        Lms::Moodle => format!("Participant {id},{name},s{id},No submission,{maximum},-,{grade}\n"),
        Lms::Canvas => format!("{name},5{id},s{id},{grade}\n"),
    });
    let header = match lms {
        Lms::Moodle => "Identifier,Full name,ID number,Status,Maximum grade,\
                        Last modified (grade),Grade,Feedback comments\n"
            .to_owned(),
        Lms::Canvas => {
            format!("Student,ID,SIS User ID,HOMEWORK (88)\nPoints Possible,,,{maximum}\n")
        }
    };
    String::from_iter([header].into_iter().chain(rows))
}

/// A gradebook in the page. Until the key is corrected, Ada has 3 points and Bo 1. Cy is absent.
struct Course {
    lms: Lms,
    items: String,
    files: Vec<(String, String)>,
    saved: Decisions,
    visit: Visit,
    now: u64,
}

impl Course {
    fn new(lms: Lms) -> Self {
        let links = [link("s1", "Ada", 1), link("s2", "Bo", 0)].join("\n");
        let mut saved = Decisions::new();
        start_export_log(&mut saved);
        Self {
            lms,
            items: quiz(),
            files: vec![("links.txt".into(), links)],
            saved,
            visit: Visit::default(),
            now: 0,
        }
    }

    fn download(&mut self, grades: [&str; 3]) -> &mut Self {
        self.add(download(self.lms, "3.00", grades))
    }

    fn add(&mut self, text: String) -> &mut Self {
        self.files.push((format!("{}.csv", self.files.len()), text));
        self.select_last_file(self.now)
    }

    fn select_last_file(&mut self, modified: u64) -> &mut Self {
        let (name, text) = self.files.last().expect("a file");
        self.visit.add(&text_input(name, text, InputRole::Selected), modified, self.now);
        self
    }

    /// Moves to another computer with a backup.
    fn restore(&mut self) -> &mut Self {
        let key = format!("{}a", keys::DECISIONS);
        let text = serde_json::to_string(&Vec::from_iter(&self.saved)).expect("JSON");
        let merged = merge(&Documents::new(), &[(key, text)].into(), &Choices::new(), salt());
        let text = merged.changes[0].1.as_ref().expect("the decisions");
        let pairs: Vec<(String, String)> = serde_json::from_str(text).expect("JSON");
        self.saved = pairs.into_iter().collect();
        self.visit = Visit::default();
        self.visit.note_restore(self.now);
        self.now += 1;
        self
    }

    fn correct_key(&mut self) -> &mut Self {
        self.items = self.items.replace("[2]", "[1]");
        self
    }

    fn open(&mut self) -> Gradebook {
        let files = Vec::from_iter(self.files.iter().map(|(name, text)| (&**name, &**text)));
        let mut book = grade_files(&publish(&self.items), &files);
        book.set_time(&self.visit, self.now);
        open_old(&mut book, &mut Decisions::new(), &mut self.saved);
        while book.step() {}
        book
    }

    fn export(&mut self) -> String {
        let book = self.open();
        let plan = book.plan_export(self.lms);
        self.saved.extend(plan.record());
        outcome(&plan)
    }
}

/// Lists the rows in the file, and then the held students.
fn outcome(plan: &ExportPlan<'_>) -> String {
    let mut written = Vec::new();
    for file in 0..plan.file_count() {
        let rows = Table::parse(&plan.file(file)).rows;
        let column = rows[0].cells.iter().rposition(|title| title != "Feedback").expect("titles");
        written.extend(rows.iter().filter_map(|row| {
            let name = NAMES.iter().find(|name| row.cells.iter().any(|cell| cell == *name))?;
            Some(format!("{name} {}", row.cells[column].replace("1e-9", "0")))
        }));
    }
    let held = plan.preview().held.into_iter().filter(|held| !held.is_overwritten);
    let held = held.map(|held| format!("{} {:?}", held.name, held.reason));
    Vec::from_iter(written.into_iter().chain(held)).join(", ")
}

fn uploaded(lms: Lms) -> Course {
    let mut course = Course::new(lms);
    assert_eq!(course.download(["", "", ""]).export(), "Ada 3, Bo 1, Cy 0");
    course
}

#[test]
fn regrade_needs_a_fresh_download_and_replaces_only_what_was_exported() {
    for lms in SYSTEMS {
        let mut course = uploaded(lms);
        assert_eq!(course.export(), "");
        assert_eq!(course.correct_key().export(), "Ada Unseen, Bo Unseen");
        assert_eq!(course.download(["3.00", "2.00", ""]).export(), "Ada 1, Bo Differs, Cy Cleared");
        // The outdated download still shows the appeal.
        assert_eq!(course.export(), "Bo Differs, Cy Cleared");

        let book = course.open();
        let plan = overwrite_all(&book, lms);
        assert_eq!(outcome(&plan), "Bo 3, Cy 0");
        course.saved.extend(plan.record());
        assert_eq!(
            course.download(["1", "2", "0"]).export().split(", ").last(),
            Some("Bo Differs")
        );
    }
}

#[test]
fn decision_lapses_when_the_lms_has_yet_another_grade() {
    let mut course = uploaded(Lms::Canvas);
    let held = course.download(["3", "2", "0"]).open().plan_export(Lms::Canvas).preview().held;
    course.files.pop();
    let book = course.download(["3", "2.5", "0"]).open();
    let plan = book.plan_export(Lms::Canvas).overwriting(&[held[0].key.clone()].into());
    assert_eq!(outcome(&plan), "Bo Differs");
}

#[test]
fn override_does_not_replace_a_later_excuse() {
    let mut course = Course::new(Lms::Canvas);
    let changes = course.download(["", "", ""]).open().decide(2, Decision::Total, "0");
    course.saved.extend(changes);
    course.export();
    assert_eq!(course.download(["3", "EX", "EX"]).export(), "Bo Differs, Cy Differs");
}

#[test]
fn zero_for_missing_work_needs_a_download_or_a_decision() {
    let roster = || "Student ID,Name\ns1,Ada\ns2,Bo\ns3,Cy".to_owned();
    let mut course = Course::new(Lms::Canvas);
    let accepted = course.add(roster()).open().decide(2, Decision::Ruling, "accept");
    assert_eq!(course.export(), "Ada 3, Bo 1, Cy Unseen");
    // Since that upload, Cy may have been graded in Canvas.
    course.saved.extend(accepted.clone());
    assert_eq!(course.export(), "Cy Unseen");

    let mut course = Course::new(Lms::Canvas);
    course.saved.extend(accepted);
    assert_eq!(course.add(roster()).export(), "Ada 3, Bo 1, Cy 0");

    let sheet = Course::new(Lms::Canvas).download(["", "", ""]).open().to_csv(CsvFormat::Full);
    let book = grade_with_scores(&publish(&quiz()), &[], Some(&sheet));
    assert_eq!(outcome(&book.plan_export(Lms::Canvas)), "Ada 3, Bo 1, Cy Unseen");
}

#[test]
fn last_export_can_be_repeated_until_a_download_shows_its_fate() {
    for lms in SYSTEMS {
        let mut course = Course::new(lms);
        course.download(["", "", ""]).export();
        let book = course.open();
        let plan = book.plan_export(lms).repeating().expect("an export");
        assert_eq!(outcome(&plan), "Ada 3, Bo 1, Cy 0");
        assert!(!plan.file(0).contains("Feedback"), "no fresh download shows the comments");
        course.saved.extend(plan.record());
        assert!(course.download(["", "", ""]).open().plan_export(lms).repeating().is_none());
        assert_eq!(course.export(), "Ada Cleared, Bo Cleared, Cy Cleared");
        course.files.pop();
        let feedback = if lms == Lms::Moodle { "Bo 1" } else { "" };
        assert_eq!(course.download(["3", "1", "0"]).export(), feedback);
    }
}

#[test]
fn spreadsheets_and_backups_carry_the_exports_without_listing_them() {
    let mut course = uploaded(Lms::Canvas);
    record_decisions(&mut course.saved, salt());
    let mut restored = Decisions::new();
    start_export_log(&mut restored);
    let differences = merge_backup(&mut restored, &course.saved, false, salt());
    assert!(differences.changed.is_empty() && differences.conflicting.is_empty());

    let sheet = course.open().to_csv(CsvFormat::Full);
    course.saved = restored;
    assert_eq!(course.correct_key().export(), "Ada Unseen, Bo Unseen");
    let fresh = download(Lms::Canvas, "3", ["3", "2", "0"]);
    let book = grade_with_scores(&publish(&course.items), &[("new.csv", &fresh)], Some(&sheet));
    assert_eq!(outcome(&book.plan_export(Lms::Canvas)), "Ada 1, Bo Differs");
}

#[test]
fn gradebook_of_release_1_10_may_have_been_uploaded() {
    for lms in SYSTEMS {
        let mut course = Course { saved: Decisions::new(), ..Course::new(lms) };
        course.download(["", "", ""]).correct_key();
        assert_eq!(course.export(), "Ada Unseen, Bo Unseen, Cy Unseen");
        let doubt = course.open().plan_export(lms).preview().doubt;
        assert!(doubt.is_some_and(|reason| reason.contains("1.10 or earlier")));
        assert_eq!(course.download(["3", "", "0"]).export(), "Bo 3, Ada Differs");
    }
}

#[test]
fn earlier_export_takes_the_place_of_storage() {
    for lms in SYSTEMS {
        let mut course = Course::new(lms);
        let first = course.download(["", "", ""]).open().plan_export(lms).file(0);
        course.correct_key().download(["3", "2", "0"]);
        for (fresh, expected) in [(2, "Ada 1, Bo Differs"), (3, "Ada Unseen, Bo Unseen")] {
            let mut book = course.open();
            let file = text_input("first.csv", &first, InputRole::Selected);
            book.add_export(&file, lms, |input| input < fresh).expect("an export");
            assert_eq!(outcome(&book.plan_export(lms)), expected);
        }
        let file = text_input("download.csv", &course.files[2].1, InputRole::Selected);
        assert!(course.open().add_export(&file, lms, |_| false).is_err());
    }
}

#[test]
fn moodle_row_is_written_only_if_it_changes() {
    let feedback = "1,Item 2: 0/2 (Incorrect).";
    let mut course = uploaded(Lms::Moodle);
    course.download(["3,See the solution.", feedback, "0"]);
    assert_eq!(course.open().plan_export(Lms::Moodle).preview().notes, ["Nothing to upload."]);
}

#[test]
fn students_whose_comments_must_stay_are_in_a_second_file() {
    let mut course = uploaded(Lms::Moodle);
    course.correct_key().download(["3,See the solution.", "1,Item 2: 0/2 (Incorrect).", "0"]);
    let book = course.open();
    let plan = book.plan_export(Lms::Moodle);
    assert_eq!(outcome(&plan), "Bo 3, Ada 1");
    let [first, second] = [0, 1].map(|file| plan.file(file));
    assert!(first.contains("Feedback comments") && !second.contains("Feedback"));
    let notes = plan.preview().notes.concat();
    assert!(notes.contains("did not export: Ada.") && !notes.contains("Allow updating"), "{notes}");

    // The CLI learns the same from both files.
    course.saved.clear();
    start_export_log(&mut course.saved);
    let mut book = course.download(["1,See the solution.", "3", "0"]).open();
    for file in [first, second] {
        let file = text_input("export.csv", &file, InputRole::Selected);
        book.add_export(&file, Lms::Moodle, |input| input < 3).expect("an export");
    }
    assert_eq!(book.plan_export(Lms::Moodle).preview().unchanged, 3);
}

#[test]
fn outdated_comment_that_must_stay_is_reported_even_without_new_feedback() {
    let lost_points = "1,\u{2063}Item 2: 0/2 (Incorrect).\u{2064}";
    let notes = |course: &mut Course| {
        let book = course.open();
        let plan = overwrite_all(&book, Lms::Moodle);
        (outcome(&plan), plan.preview().notes.concat())
    };

    // The backup is from before the export that wrote Bo's comment. He now has full marks.
    let mut course = Course::new(Lms::Moodle);
    course.download(["", "", ""]).restore().correct_key();
    assert!(notes(&mut course).1.contains("The feedback for 3 students is left out"));
    let (written, told) = notes(course.download(["3", lost_points, "0"]));
    assert_eq!(written, "Ada 1, Bo 3");
    assert!(told.contains("did not export: Bo."), "{told}");

    // This gradebook has exported Ada's empty feedback, but another has exported a regrade since.
    let mut course = uploaded(Lms::Moodle);
    let (written, told) = notes(course.download([lost_points, lost_points, "0"]));
    assert_eq!(written, "Ada 3");
    assert!(told.contains("did not export: Ada."), "{told}");
}

#[test]
fn upload_option_is_advised_for_a_worksheet_from_before_the_last_export() {
    let mut course = uploaded(Lms::Moodle);
    let book = course.correct_key().open();
    let plan = overwrite_all(&book, Lms::Moodle);
    assert!(plan.preview().notes.concat().contains("skips them: Ada; Bo."));
    assert!(!plan.file(0).contains("Feedback"));
}

#[test]
fn download_is_fresh_for_an_hour_in_one_visit() {
    type Change = fn(&mut Course);
    let changes: [(Change, &str); 5] = [
        (|course| course.now += HOUR - 1, "Ada 1, Bo 3"),
        (|course| course.now += HOUR, "Ada Unseen, Bo Unseen"),
        (|course| course.visit = Visit::default(), "Ada Unseen, Bo Unseen"),
        (|course| _ = course.restore(), "Ada Unseen, Bo Unseen"),
        (
            |course| {
                course.now += HOUR;
                course.select_last_file(0);
            },
            "Ada Unseen, Bo Unseen",
        ),
    ];
    for lms in SYSTEMS {
        for (change, expected) in changes {
            let mut course = uploaded(lms);
            change(course.download(["3", "1", "0"]).correct_key());
            assert_eq!(course.export(), expected);
        }
        let mut course = uploaded(lms);
        assert_eq!(course.select_last_file(0).correct_key().export(), "Ada Unseen, Bo Unseen");
    }
}

#[test]
fn download_says_nothing_about_the_other_lms() {
    let mut course = uploaded(Lms::Moodle);
    course.correct_key().add(download(Lms::Canvas, "3", ["3", "1", "0"]));
    assert_eq!(course.export(), "Ada Unseen, Bo Unseen");
    course.add(download(Lms::Canvas, "50", ["9", "9", "0"])).download(["3", "1", "0"]);
    assert_eq!(course.export(), "Ada 1, Bo 3");
}

#[test]
fn slow_first_export_sends_its_confirmed_zeros_but_a_restored_one_asks() {
    for lms in SYSTEMS {
        let mut course = Course::new(lms);
        let accepted = course.download(["", "", ""]).open().decide(2, Decision::Ruling, "accept");
        course.saved.extend(accepted);
        course.now += 5 * HOUR;
        assert_eq!(outcome(&course.open().plan_export(lms)), "Ada 3, Bo 1, Cy 0");

        assert_eq!(course.restore().export(), "Ada Unseen, Bo Unseen, Cy Unseen");
        let book = course.open();
        let plan = book.plan_export(lms);
        assert!(plan.preview().doubt.is_some_and(|reason| reason.contains("restored")));
        course.saved.extend(plan.dismiss_doubt());
        assert_eq!(course.export(), "Ada 3, Bo 1, Cy 0");
    }
}

#[test]
fn only_a_download_from_after_a_restore_answers_its_question() {
    for lms in SYSTEMS {
        let mut course = Course::new(lms);
        course.download(["", "", ""]).restore().select_last_file(0);
        assert_eq!(course.export(), "Ada Unseen, Bo Unseen, Cy Unseen");
        assert!(course.open().plan_export(lms).preview().doubt.is_some());

        // The backup need not have had the file.
        course.download(["3", "", ""]).select_last_file(0);
        assert_eq!(course.export(), "Bo Unseen, Cy Unseen");
        course.files.pop();

        // A new download can have the name and the content of the old one.
        course.select_last_file(course.now);
        assert_eq!(course.export(), "Ada 3, Bo 1, Cy 0");
    }
}

#[test]
fn only_a_spreadsheet_from_elsewhere_raises_the_question() {
    let start = || {
        let mut course = Course::new(Lms::Canvas);
        course.download(["", "", ""]).now += HOUR;
        record_decisions(&mut course.saved, salt());
        course
    };
    let mut own = start();
    let sheet = own.open().to_csv(CsvFormat::Full);
    let sheet = Spreadsheet::read(&text_input("", &sheet, InputRole::Scores), English);
    for (mut course, asks) in [(own, false), (start(), true)] {
        change_spreadsheets(&mut course.saved, &[], None, Some(&sheet), salt());
        assert_eq!(course.open().plan_export(Lms::Canvas).preview().doubt.is_some(), asks);
    }
}

#[test]
fn kept_grade_is_held_again_only_if_quorates_changes() {
    for lms in SYSTEMS {
        let mut course = uploaded(lms);
        course.download(["3", "2.50", "0"]);
        let held = course.open().plan_export(lms).preview().held.remove(0);
        assert_eq!(held.describe(English), "Last exported: 1. LMS: 2.50. Quorate: 1.");
        course.saved.extend(held.changes);
        course.now += HOUR;
        assert_eq!(course.export(), "");
        assert_eq!(course.download(["3", "2", "0"]).export(), "");

        let kept = course.open().plan_export(lms).preview().kept.remove(0);
        let decided = course.saved.clone();
        course.saved.extend(kept.changes);
        assert_eq!(course.export(), "Bo Differs");
        course.saved = decided;
        assert_eq!(course.correct_key().export(), "Ada 1, Bo Differs");
    }
}

#[test]
fn other_maximum_needs_a_choice_for_each_pair_of_maximums() {
    for lms in SYSTEMS {
        let mut course = Course::new(lms);
        let choose = |course: &mut Course, scaling| {
            let maximum = course.open().plan_export(lms).other_maximum().expect("another maximum");
            course.saved.extend(maximum.choose(scaling));
        };
        assert_eq!(course.add(download(lms, "100.00", ["", "", ""])).export(), "");
        choose(&mut course, Scaling::Scale);
        assert_eq!(course.export(), "Ada 100, Bo 33.33, Cy 0");
        course.correct_key().add(download(lms, "100.00", ["100.00", "33.33", "0.00"]));
        assert_eq!(course.export(), "Ada 33.33, Bo 100");

        course.add(download(lms, "2", ["", "", ""]));
        assert_eq!(course.open().plan_export(lms).other_maximum().map(|it| it.scaling), Some(None));
        choose(&mut course, Scaling::Keep);
        let error = course.open().plan_export(lms).preview().error.unwrap_or_default();
        assert_eq!(error.contains("would skip the grades above 2"), lms == Lms::Moodle);
        course.items = course.items.replace("points = 2", "points = 3");
        assert_eq!(course.open().plan_export(lms).other_maximum().map(|it| it.scaling), Some(None));
    }
}

#[test]
fn zero_in_a_worksheet_is_not_falsy() {
    let csv = Course::new(Lms::Moodle).download(["", "", ""]).open().to_csv(CsvFormat::Moodle);
    assert!(csv.ends_with(",1e-9,,s3,1e-9,\r\n"), "{csv}");
    let csv = Course::new(Lms::Canvas).download(["", "", ""]).open().to_csv(CsvFormat::Canvas);
    assert!(csv.ends_with(",0\r\n"), "{csv}");
}

#[test]
fn canvas_export_names_the_column_that_was_compared() {
    let mut course = Course::new(Lms::Canvas);
    let csv = course.download(["", "", ""]).open().to_csv(CsvFormat::Canvas);
    assert!(csv.contains("Section,HOMEWORK (88)\r\n"), "{csv}");
    course.files[1].1 = course.files[1].1.replace("(88)", "(88),Homework (89)");
    let error = course.open().plan_export(Lms::Canvas).preview().error;
    assert!(error.is_some_and(|error| error.starts_with("Several Canvas columns")));

    for title in ["Homework (2)", "+1 Bonus"] {
        let definition = format!("version = 1\ntitle = '{title}'\n{}", quiz());
        let book = grade_files(&super::common::publish_file(&definition), &[]);
        let error = book.plan_export(Lms::Canvas).preview().error;
        assert!(error.is_some_and(|error| error.starts_with("Canvas would not find")), "{title}");
    }
}

#[test]
fn canvas_export_has_the_account_that_uploaded_the_work() {
    let input = text_input("a.zip/bo_52_text.html", &link("s4", "Bo", 0), InputRole::Collected);
    let csv = grade_inputs(&publish(&quiz()), vec![input]).to_csv(CsvFormat::Canvas);
    assert!(csv.contains("Bo,52,s4,,,1"), "{csv}");
}

#[test]
fn canvas_markers_need_no_review() {
    let text = download(Lms::Canvas, "3", ["", "N/A", "N/A"])
        .replace("Points", ",,,Manual Posting (scores hidden from instructors)\nPoints");
    let mut course = Course::new(Lms::Canvas);
    assert!(course.add(text).open().rows().iter().all(|row| !row.needs_review()));
    assert_eq!(course.export(), "Ada 3");
}

#[test]
fn folder_of_a_group_is_not_that_of_the_participant_with_its_number() {
    let worksheet = download(Lms::Moodle, "3", ["", "", ""]);
    for (folder, expected) in [("Ada_1", "3,0,0"), ("Group A_3", ",,")] {
        let path = format!("a.zip/{folder}_assignsubmission_file/a.txt");
        let inputs = vec![
            text_input("w.csv", &worksheet, InputRole::Selected),
            text_input(&path, &link("s1", "Ada", 1), InputRole::Collected),
        ];
        assert_eq!(grades(&grade_inputs(&publish(&quiz()), inputs)).join(","), expected);
    }
}

#[test]
fn locked_grade_is_held_even_after_an_override() {
    let worksheet = "Identifier,Full name,Grade,Maximum grade,Grade can be changed\n\
                     Participant 1,Ada,,3,No";
    let files = [("w.csv", worksheet), ("a.txt", &link("s1", "Ada", 1))];
    let mut book = grade_files(&publish(&quiz()), &files);
    book.decide(0, Decision::Total, "2");
    assert_eq!(book.plan_export(Lms::Moodle).preview().held[0].reason, HoldReason::Locked);
    let notes = overwrite_all(&book, Lms::Moodle).preview().notes;
    assert!(notes.concat().contains("overridden in Moodle: Ada"));
}
