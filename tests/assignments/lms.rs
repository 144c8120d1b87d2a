//! Tests that an export changes only what the gradebook has decided, and reports each change.

use quorate_assignment::{
    CsvFormat, Decision, FileContent, Gradebook, HoldReason, LinkReport, Lms, Visit,
};
use quorate_core::Language::English;

use super::common::{
    CATALOG, grade_files, grade_with_scores, grades, overwrite_all, publish, publish_file,
};
use super::review::{link, quiz};

const CANVAS: &str = "Student,ID,SIS User ID,Homework (12)\nPoints Possible,,,3.00";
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
fn canvas_gradebook_with_numbered_logins_and_equal_grades_is_no_worksheet() {
    let roster = "Student,ID,SIS User ID,SIS Login ID,Homework (12)\nPoints Possible,,,,3.00\n\
                  Ada,1,s1,user1,0.00\nCy,3,s3,user3,0.00";
    for book in grade_twice(roster) {
        assert_eq!(grades(&book), ["3", "0"]);
        let held = book.plan_export(Lms::Canvas).preview().held;
        assert_eq!((&*held[0].id, held[0].reason), ("s1", HoldReason::Differs));
    }
}

#[test]
fn existing_grades_are_protected_in_every_kind_of_roster() {
    let moodle = "First name,ID number,Assignment: Homework (Real)";
    let scale = "Identifier,Name,ID number,Grade,Scale";
    let german = "ID,Name,Matrikelnummer,Status,Bewertung,Bestwertung\nTeilnehmer/in7,Ada,s1,,,3";
    let spanish = "Identificador;Nombre;Número de ID;Calificación;Calificación máxima";
    for (header, rows, expected, warning) in [
        (CANVAS, "Ada,1,s1,\nCy,3,s3,A-", "3,", "1 grade is not final"),
        (CANVAS, "Ada,1,s1,complete\nCy,3,s3,0.00", "3,0", "Differs"),
        ("Student,SIS User ID,Result", "Ada,s1,\nCy,s3,2", "3,", "no recognized grade column"),
        (moodle, "Ada,s1,-\nBo,s2,-\nCy,s3,2.00", "3,0,", "1 grade is not final"),
        (scale, "Participant 7,Ada,s1,,F P\nParticipant 9,Cy,s3,P,F P", "3,", "scale “F P”"),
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
            let preview = book.plan_export(book.likely_lms()).preview();
            let messages = format!("{:?} {preview:?}", book.export_warnings());
            assert!(messages.contains(warning), "{rows}: {messages}");
        }
    }
}

#[test]
fn preview_lists_replaced_grades_and_names_the_comments_that_stay() {
    let roster = format!(
        "{WORKSHEET}\nParticipant 1,Ada,s1,Submitted,2.00,3.00,\"- Appeal\nupheld\"\n\
         Participant 2,Bo,s2,No submission,0.00,3.00,\nParticipant 3,Cy,s3,No submission,,3.00,\n\
         Participant 4,Di,s4,No submission,1.00,3.00,On paper"
    );
    let notes = ["Quorate's current feedback", "The feedback for 1 student is left out"];
    for (mut book, note) in grade_twice(&roster).into_iter().zip(notes) {
        book.decide(0, Decision::Comment, "See me");
        let plan = overwrite_all(&book, Lms::Moodle);
        let preview = plan.preview();
        assert_eq!([preview.new, preview.unchanged, preview.changed, preview.withheld], [1; 4]);
        let changes = preview.changes.iter().map(|change| change.describe(English));
        assert_eq!(Vec::from_iter(changes), ["The grade changes from 2.00 to 3."]);
        assert!(preview.notes.concat().contains(note), "{:?}", preview.notes);
        assert!(plan.file_count() == 1 && !plan.file(0).contains("Feedback"));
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
    let held = |book: &Gradebook| book.plan_export(Lms::Moodle).preview().held.remove(0).lms;
    assert_eq!(held(&book), "2");
    assert_eq!(held(&grade_files(&published, &[("old.csv", &old), ("b.csv", &new)])), "1 | 2");
    assert_eq!(grades(&grade_files(&published, &[("old.csv", &old), ("b.csv", &commented)])), [""]);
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

#[test]
fn locked_grade_is_recognized_in_each_language() {
    for (header, yes, no) in [
        ("Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed", "Yes", "No"),
        ("ID,Name,Status,Bewertung,Bestwertung,Bewertung kann geändert werden", "Ja", "Nein"),
        ("识别码,全名,状态,成绩,最高成绩,可否更改", "是", "否"),
    ] {
        let roster = format!(
            "{header}\nParticipant 1,Ada,Submitted,,3.00,{no}\n\
             Participant 2,Bo,No submission,,3.00,{no}\nParticipant 3,Cy,No submission,,3.00,{yes}"
        );
        for mut book in grade_twice(&roster) {
            // Giving 0 to all absent students must not undo a correction in Moodle.
            book.decide(1, Decision::Ruling, "accept");
            assert_eq!(grades(&book), ["3", "", "0"], "{header}");
            let held = book.plan_export(Lms::Moodle).preview().held.remove(0);
            assert_eq!((&*held.name, held.reason), ("Ada", HoldReason::Locked));
        }
    }
}

#[test]
fn note_beside_a_moodle_upload_is_not_another_attempt() {
    let [ada, bo] = [link("s1", "Ada", 1), link("s2", "Bo", 0)];
    let upload = "Ada_1_assignsubmission_file/a.txt";
    for (text, path, expected) in [
        ("See the attached file.", upload, "3"),
        (&ada[..ada.len() - 9], upload, ""),
        ("See the attached file.", "emailed.txt", ""),
    ] {
        let roster = format!(
            "{WORKSHEET},Online text\nParticipant 1,Ada,s1,Submitted,,3,,{text}\n\
             Participant 2,Bo,s2,Submitted,,3,,{bo}"
        );
        let book = grade_files(&publish(&quiz()), &[("r.csv", &roster), (path, &ada)]);
        assert_eq!(grades(&book), [expected, "1"], "{text} {path}");
    }
}

#[test]
fn exercise_link_is_read_when_moodle_has_joined_its_lines() {
    quorate_catalog::install();
    let link = "https://example.org/#/lab?s=1.raft.n5.c1.x1.w0~100.fire.B.election\
                ~350.cut.B-ACDE~0.exercise.two-leaders~0.by.endre~900.end";
    for next_line in ["I cut B off.", ".Thanks", "2 actions", "谢谢"] {
        let table = FileContent::Text(format!("Name,Online text\nAda,Ada{link}{next_line}"));
        let report = LinkReport::new(&table, None, &CATALOG, English).finish();
        assert!(report.results()[0].solved_at.is_some(), "{}", report.results()[0].reason);
    }
}

#[test]
fn ids_that_were_saved_as_decimals_are_exported_as_integers() {
    let roster = format!("{CANVAS}\nAda,51.0,1001.0,\nBo,52.0,v2.0,");
    let files = [("r.csv", &*roster), ("a.txt", &link("1001", "Ada", 1))];
    let export = grade_files(&publish(&quiz()), &files).to_csv(CsvFormat::Canvas);
    assert!(export.contains("Ada,51,1001,,,3") && export.contains("Bo,52,v2.0,"), "{export}");
}

#[test]
fn ids_are_exported_without_thousands_separators() {
    let roster = "Student ID,Name\n\"2,027,001\",Ada\n\"2,027,002\",Bo";
    let files = [("r.csv", roster), ("a.txt", &link("2027001", "Ada", 1))];
    let export = grade_files(&publish(&quiz()), &files).to_csv(CsvFormat::Canvas);
    assert!(export.contains("Ada,,2027001,,,3"), "{export}");
}

#[test]
fn running_extension_withholds_only_that_students_zero() {
    /// Noon UTC on 29 March 2027, and a day, in milliseconds.
    const NOON: u64 = 1_806_321_600_000;
    const DAY: u64 = 86_400_000;
    for status in [
        "No submission - Extension granted until: Monday, 29 March 2027, 9:00 AM",
        "No submission - Extension granted until: Monday, March 29, 2027, 9:00 AM -  - ",
        "Keine Abgabe - Erweiterung der Abgabe möglich bis: Montag, 29. März 2027, 09:00",
        "没有作业 - 延期至：2027年03月29日 星期一 09:00",
    ] {
        let roster = format!(
            "{WORKSHEET}\nParticipant 1,Ada,s1,Submitted,,3,\n\
             Participant 2,Bo,s2,\"{status}\",,3,\n\
             Participant 3,Cy,s3,No submission - Assignment is overdue by: 3 days 2 hours,,3,"
        );
        for mut book in grade_twice(&roster) {
            // At noon in UTC, it is still night in the westernmost time zones.
            for (now, expected) in [(NOON - DAY, ""), (NOON, ""), (NOON + DAY, "0")] {
                book.set_time(&Visit::default(), now);
                book.restore(Default::default());
                while book.step() {}
                assert_eq!(grades(&book), ["3", expected, "0"], "{status}");
            }
        }
    }
}

#[test]
fn anonymous_worksheet_hides_what_the_students_typed() {
    let worksheet = format!(
        "Identifier,Status,Grade,Maximum grade,Online text\nParticipant 1,Submitted,,3,{}\n\
         Participant 2,No submission,,3,",
        link("s1", "Ada", 1)
    );
    let published = publish(&quiz());
    let shown = |book: &Gradebook| {
        Vec::from_iter(book.rows().iter().map(|row| format!("{}/{}", row.name, row.student_id)))
    };
    let book = grade_files(&published, &[("w.csv", &worksheet)]);
    let sheet = book.to_csv(CsvFormat::Full);
    for book in [book, grade_with_scores(&published, &[], Some(&sheet))] {
        assert_eq!(shown(&book), ["Participant 1/", "Participant 2/"]);
        assert_eq!(grades(&book), ["3", "0"]);
    }
    let revealed = format!("{WORKSHEET}\nParticipant 1,Ada,s1,Submitted,,3,");
    let book = grade_files(&published, &[("w.csv", &worksheet), ("named.csv", &revealed)]);
    assert_eq!(shown(&book)[0], "Ada/s1");
}

#[test]
fn canvas_export_is_refused_if_canvas_would_not_store_it() {
    for (title, column, grade, expected) in [
        ("Homework", "Homework (12)", "N/A", "Post the grades first"),
        ("Final Grade Quiz", "Final Grade Quiz (12)", "", "title contains “Final Grade”"),
        ("Homework", "HW (12)", "", "would create a new assignment"),
    ] {
        let published =
            publish_file(&format!("version = 1\nid = 'Homework'\ntitle = '{title}'\n{}", quiz()));
        let roster =
            format!("Student,ID,SIS User ID,{column}\nPoints Possible,,,3\nAda,1,s1,{grade}");
        let book = grade_files(&published, &[("r.csv", &roster), ("a.txt", &link("s1", "Ada", 1))]);
        let preview = book.plan_export(Lms::Canvas).preview();
        assert!(preview.error.is_some_and(|error| error.contains(expected)), "{column}");
        assert_eq!((preview.rows, grades(&book)), (0, vec!["3".to_owned()]));
    }
}
