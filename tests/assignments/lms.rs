//! Tests that an export changes only what the gradebook has decided, and reports each change.

use quorate_assignment::{CsvFormat, Decision, Gradebook, Table};

use super::common::{grade_files, grade_with_scores, grades, publish};
use super::review::{link, quiz};

const CANVAS: &str = "Student,ID,SIS User ID,Homework (12)\nPoints Possible,,,100.00";
const WORKSHEET: &str =
    "Identifier,Full name,ID number,Status,Grade,Maximum Grade,Feedback comments";

/// Grades a class in which only Ada has submitted, for 3 points. Also returns the result of
/// exporting and importing that gradebook.
fn grade_twice(roster: &str) -> [Gradebook; 2] {
    let published = publish(&quiz());
    let book = grade_files(&published, &[("r.csv", roster), ("a.txt", &link("s1", "Ada", 1))]);
    let imported = grade_with_scores(&published, &[], Some(&book.to_csv(CsvFormat::Full)));
    [book, imported]
}

#[test]
fn existing_grades_are_protected_in_every_kind_of_roster() {
    let moodle = "First name,ID number,Assignment: Homework (Real)";
    let scale = "Identifier,Name,ID number,Grade,Scale";
    let german = "ID,Name,Matrikelnummer,Status,Bewertung,Bestwertung\nTeilnehmer/in7,Ada,s1,,,3";
    let spanish = "Identificador;Nombre;Número de ID;Calificación;Calificación máxima";
    for (header, rows, expected, warning) in [
        (CANVAS, "Ada,1,s1,\nCy,3,s3,A-", "3,", "maximum grade is 100"),
        (CANVAS, "Ada,1,s1,complete\nCy,3,s3,0.00", ",0", "1 grade is not final"),
        ("Student,SIS User ID,Result", "Ada,s1,\nCy,s3,2", "3,", "no recognized grade column"),
        (moodle, "Ada,s1,-\nBo,s2,-\nCy,s3,2.00", "3,0,", "1 grade is not final"),
        (scale, "Participant 7,Ada,s1,,F P\nParticipant 9,Cy,s3,P,F P", "3,", "scale is “F P”"),
        (german, "Teilnehmer/in9,Cy,s3,Zur Bewertung abgegeben,,3", "3,", "1 grade is not final"),
        (german, "Teilnehmer/in9,Cy,s3,Keine Abgabe,,3", "3,0", ""),
        (
            spanish,
            "Participante 7;Ada;s1;;9,00\nParticipante\u{a0}9;Cy;s3;8,00;9,00",
            "3,",
            "not checked",
        ),
    ] {
        for book in grade_twice(&format!("{header}\n{rows}")) {
            assert_eq!(grades(&book).join(","), expected, "{rows}");
            assert!(book.export_warnings().concat().contains(warning), "{rows}");
        }
    }
}

#[test]
fn preview_lists_replaced_grades_and_comments() {
    let roster = format!(
        "{WORKSHEET}\nParticipant 1,Ada,s1,Submitted,2.00,3.00,\"- Appeal\nupheld\"\n\
         Participant 2,Bo,s2,No submission,0.00,3.00,\nParticipant 3,Cy,s3,No submission,,3.00,\n\
         Participant 4,Di,s4,No submission,1.00,3.00,On paper"
    );
    let changes = |book: &Gradebook, format| {
        let changes = book.export_preview(format).changes;
        Vec::from_iter(changes.iter().map(|it| format!("{} > {}", it.old, it.new)))
    };
    let comments = |book: &Gradebook| {
        let cells = Table::parse(&book.to_csv(CsvFormat::Moodle)).rows.swap_remove(1).cells;
        [6, 9].map(|column| cells[column].clone())
    };
    for mut book in grade_twice(&roster) {
        let preview = book.export_preview(CsvFormat::Moodle);
        assert_eq!([preview.new, preview.unchanged, preview.changed, preview.withheld], [1; 4]);
        assert_eq!(changes(&book, CsvFormat::Moodle), ["2.00 > 3"]);
        assert_eq!(comments(&book), ["\u{2060}- Appeal\nupheld"; 2]);

        book.decide(0, Decision::Comment, "See me; +1\n=2");
        assert_eq!(changes(&book, CsvFormat::Moodle)[1], "- Appeal\nupheld > See me; +1\n=2");
        assert_eq!(changes(&book, CsvFormat::Canvas).len(), 1);
        assert_eq!(comments(&book), ["See me;\u{2060} +1\n\u{2060}=2"; 2]);
    }
}

#[test]
fn new_roster_replaces_an_export_but_two_rosters_must_agree() {
    let published = publish(&quiz());
    let [old, new, commented] = [("1", "A"), ("2", "A"), ("1", "B")].map(|(grade, comment)| {
        let link = link("s1", "Ada", 1);
        format!("{WORKSHEET},Text\nParticipant 1,Ada,s1,Submitted,{grade},3,{comment},{link}")
    });
    let export = grade_files(&published, &[("old.csv", &old)]).to_csv(CsvFormat::Full);
    let book = grade_with_scores(&published, &[("new.csv", &new)], Some(&export));
    assert_eq!(book.export_preview(CsvFormat::Moodle).changes[0].old, "2");
    for other in [new, commented] {
        assert_eq!(grades(&grade_files(&published, &[("old.csv", &old), ("b.csv", &other)])), [""]);
    }
}

#[test]
fn identifying_columns_come_only_from_the_lms() {
    let list = "ID,Student ID,Email address\n2,s1,home@example.org\n3,s9,";
    let ada = link("s1", "Ada", 1);
    let moodle = "ID number,Email address,Assignment: Homework (Real)\ns1,ada@example.org,-";
    for (roster, format, expected) in [
        (format!("{CANVAS}\nAda,501,s1,"), CsvFormat::Canvas, "Ada,501,s1,,,3"),
        (moodle.to_owned(), CsvFormat::Moodle, "ada@example.org"),
    ] {
        for list in [list, list.trim_end_matches("\n3,s9,")] {
            let files = [("r.csv", &*roster), ("list.csv", list), ("a.txt", &ada)];
            let export = grade_files(&publish(&quiz()), &files).to_csv(format);
            assert!(export.contains(expected) && !export.contains(",3,s9,,,0"), "{export}");
        }
    }
}
