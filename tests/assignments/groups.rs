//! Tests of missing work, signs of unread work, and the decisions about many students at once.

use quorate_assignment::{CsvFormat, Decision, Gradebook, GroupKind};

use super::common::{grade_files, grade_with_scores, grades, publish};
use super::review::{link, quiz};

/// Grades the tables and Ada's submission, which earns 3 points.
fn grade_class(tables: &[(&str, &str)]) -> Gradebook {
    grade_files(&publish(&quiz()), &[tables, &[("a.txt", &link("1001", "Ada", 1))]].concat())
}

fn reimport(book: &Gradebook, files: &[(&str, &str)]) -> Gradebook {
    grade_with_scores(&publish(&quiz()), files, Some(&book.to_csv(CsvFormat::Full)))
}

fn decide_first_group(book: &mut Gradebook) -> String {
    book.restore(book.groups().remove(0).changes);
    while book.step() {}
    grades(book).join(",")
}

#[test]
fn cells_are_signs_of_work_under_any_title() {
    let grade = |[ada, bo, cy]: [&str; 3]| {
        let roster = format!("Student ID;Name;X\n1001;Ada;{ada}\n1002;Bo;{bo}\n1003;Cy;{cy}");
        grade_class(&[("r.csv", &roster)])
    };
    let signs = "25.12.2026|9:05|12月25日 9:05|https://a.example|example.org/f|\
                 作业.PDF (2 kB)|2,5|80%|B+|Submitted";
    for sign in signs.split('|') {
        let book = grade(["", sign, ""]);
        assert_eq!(grades(&book), ["3", "", "0"], "{sign}");
        assert_eq!(book.rows()[1].total(), None, "{sign}");
    }
    assert_eq!(grades(&grade(["9", "7", "0"])), ["3", "", "0"]);
    for cells in [
        ["1", "2", "3"],
        ["A", "B", "A"],
        ["M", "F", "F"],
        ["4", "4", "4"],
        ["", "bo.li", "cy@example.md"],
        ["", "2027", "555-123-4567"],
    ] {
        assert_eq!(grades(&grade(cells)), ["3", "0", "0"], "{cells:?}");
    }
}

#[test]
fn ignoring_a_column_affects_one_file_and_survives_an_export() {
    let roster = ("r.csv", "Student ID,Date\n1001,2026-09-01\n1002,2026-09-01\n1003,2026-09-02");
    let mut book = reimport(&grade_class(&[roster]), &[]);
    assert_eq!(grades(&book), ["3", "", ""]);
    assert!(book.ungrouped_reviews().is_empty());
    assert_eq!(decide_first_group(&mut book), "3,0,0");
    let form = ("form.csv", "Student ID,Date\n1002,2026-12-01");
    assert_eq!(grades(&reimport(&book, &[roster, form])), ["3", "", "0"]);
    assert_eq!(decide_first_group(&mut book), "3,,", "the decision should be withdrawn");
}

#[test]
fn accepted_zero_covers_neither_new_students_nor_new_work() {
    let mut book = grade_class(&[("r.csv", "Student ID,Name\n1001,Ada\n1002,Bo")]);
    book.withhold_missing();
    assert_eq!(grades(&book), ["3", ""]);
    assert_eq!(decide_first_group(&mut book), "3,0");
    for (file, expected) in [
        (("evening.csv", "Student ID,Name\n1003,Cy"), "3,0,"),
        (("form.csv", "Student ID,File\n1002,late.pdf"), "3,"),
        (("b.txt", &link("1002", "Bo", 0)), "3,1"),
    ] {
        let mut book = reimport(&book, &[file]);
        book.withhold_missing();
        assert_eq!(grades(&book).join(","), expected, "{file:?}");
    }
}

#[test]
fn response_without_a_link_needs_review_unless_it_is_earlier() {
    for (time, expected) in [("2026-12-25 8:00", "3"), ("2026-12-25 10:00", ""), ("", "")] {
        let link = link("1001", "Ada", 1);
        let form = format!("Wann,Student ID,Link\n2026-12-25 9:00,1001,{link}\n{time},1001,");
        let files = [("form.csv", form.as_str())];
        let mut book = grade_files(&publish(&quiz()), &files);
        assert_eq!(grades(&reimport(&book, &[])), [expected], "{time}");
        book.decide(0, Decision::Ruling, "accept");
        assert_eq!(grades(&reimport(&book, &files)), ["3"], "{time}");
    }
}

#[test]
fn matching_by_id_skips_ids_that_may_be_mistyped() {
    let roster = "Student ID,Name\n1001,Ada\n1002,Li Er\n1003,Wang San\n1004,Zhao Si";
    let links =
        [("1001", "周六"), ("1002", "李二"), ("1003", "王三"), ("1003", "赵四"), ("1004", "Ada")];
    let links = links.map(|(id, name)| link(id, name, 0)).join("\n");
    let mut book = grade_class(&[("r.csv", roster), ("links.txt", &links)]);
    assert_eq!(book.groups()[0].kind, GroupKind::MatchById);
    assert_eq!(book.groups()[0].members.len(), 1);
    assert_eq!(decide_first_group(&mut book), ",1,,");
}
