//! Tests of grading a class and exporting the gradebook.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use quorate_assignment::limits::{DOCUMENT_BYTES_MAX, INPUT_CONTENT_BYTES_MAX};
use quorate_assignment::{
    CsvFormat, Decision, FlagKind, Gradebook, LabResult, Lms, MarkStatus, Points,
    PublishedAssignment, Response, RowStatus, Scaling, StudentCopy, Submission, Table,
};

use super::common::{
    CATALOG, grade, grade_files, grade_with_scores, homework, new_submission, overwrite_all,
    publish, solve,
};

/// Returns a submission that answers every homework item correctly. The free-text answer earns its
/// four points only after manual scoring.
fn correct_submission(published: &PublishedAssignment, student_id: &str, name: &str) -> Submission {
    let mut submission = new_submission(published, student_id, name);
    solve(published, &mut submission, 0, "300001u cut B-ACDE");
    solve(published, &mut submission, 6, "100001u fire B election");
    submission.answer_mut("6").finished = true;
    for (id, response) in [
        ("2", Response::Choices(vec![1])),
        ("3", Response::Choices(vec![2, 0])),
        ("4", Response::Text("0,35".into())),
        ("essay", Response::Text(format!("=Terms,\n\"says\" {name}"))),
        ("7", Response::Choices(vec![0])),
    ] {
        submission.answer_mut(id).set_response(0, response);
    }
    submission
}

fn link(submission: &Submission) -> String {
    submission.link("https://example.org/")
}

/// Formats each row as `name|status|total`.
fn summary(book: &Gradebook) -> Vec<String> {
    let rows = book.rows().iter().map(|row| {
        let total = row.total().map_or_default(|it| it.to_string());
        format!("{}|{}|{total}", row.name, row.status.label().as_str(Default::default()))
    });
    rows.collect()
}

fn flags(book: &Gradebook) -> Vec<(usize, FlagKind)> {
    let rows = book.rows().iter().enumerate();
    rows.flat_map(|(index, row)| row.flags.iter().map(move |flag| (index, flag.kind))).collect()
}

/// Returns the CSV file for a class of four students. Two submit their own work, one submits a
/// classmate's link, and one submits nothing.
fn class_csv(published: &PublishedAssignment) -> String {
    let ada = link(&correct_submission(published, "1001", "Ada"));
    let mut bo = correct_submission(published, "1002", "Bo");
    bo.answers.remove("4");
    bo.answer_mut("3").set_response(0, Response::Choices(vec![0]));
    bo.answer_mut("7").set_response(0, Response::Choices(vec![1]));
    format!(
        "ID,Full name,ID number,Email address,Online text\n1,Ada,1001,a@example.org,{ada}\n\
         2,Bo,1002,b@example.org,{}\n3,Cem,1003,c@example.org,{ada}\n4,Dee,1004,d@example.org,\n",
        link(&bo)
    )
}

#[test]
fn class_is_graded_and_copied_solution_scores_zero() {
    let published = homework();
    let book = grade(&published, &class_csv(&published));
    assert_eq!(
        summary(&book),
        ["Ada|Graded|9.5", "Bo|Graded|6.5", "Cem|Graded|6.5", "Dee|No submission|0"]
    );
    let bo = &book.rows()[1];
    let points: Vec<String> = bo.marks.iter().map(|mark| mark.points.to_string()).collect();
    assert_eq!(points, ["3", "1", "1", "0", "0", "0.5", "1"]);
    assert_eq!((bo.unanswered_items(), bo.needs_scoring()), (vec![3], true));
    assert_eq!(flags(&book), [(2, FlagKind::PossiblePlagiarism)]);
    assert!(book.rows()[2].marks[0].reason.contains("another variant"));
    assert_eq!(book.notes(), ["Student IDs were read from the column “ID number”."]);
    assert!(book.replay(0, 0).is_some_and(|run| run.actions.len() == 2));
}

#[test]
fn forged_completion_earns_no_points() {
    let published = homework();
    let mut submission = new_submission(&published, "1", "Ada");
    solve(&published, &mut submission, 0, "350 bug r2 on ~ 350 cut B-ACDE");
    for id in ["1", "7"] {
        submission.answer_mut(id).finished = true;
    }
    submission.answer_mut("2").set_response(0, Response::Choices(vec![0, 1, 2]));
    submission.answer_mut("3").set_response(0, Response::Choices(vec![0, 1, 2, 3, 99]));
    assert_eq!(summary(&grade(&published, &link(&submission))), ["Ada|Graded|0"]);
}

#[test]
fn invalid_submissions_are_rejected_without_affecting_other_rows() {
    let published = homework();
    let ada = link(&correct_submission(&published, "1001", "Ada"));
    let other = publish("id = 'other'\n[[item]]\nlesson = 'raft/tour'");
    let grade_with_middle_row = |text: &str| {
        let cem = link(&correct_submission(&published, "1003", "Cem"));
        grade(&published, &format!("Name,ID,Link\nAda,1001,{ada}\nBo,1002,{text}\nCem,1003,{cem}"))
    };
    let expected = grade_with_middle_row("");
    for (text, reason) in [
        (ada[..ada.len() - 30].to_owned(), "incomplete"),
        (format!("\"{}{}", &ada[..90], &ada[94..]), "corrupted"),
        (link(&new_submission(&other, "1001", "Ada")), "”, but this definition has “"),
        (published.student_copy().link(""), "a student link"),
        ("https://example.org/#/lab?s=1.raft~5.end".to_owned(), "not a submission"),
    ] {
        let book = grade_with_middle_row(&text);
        let status = &book.rows()[1].status;
        assert!(matches!(status, RowStatus::Rejected(it) if it.contains(reason)), "{status:?}");
        assert_eq!([&book.rows()[0], &book.rows()[2]], [&expected.rows()[0], &expected.rows()[2]]);
    }
}

#[test]
fn last_valid_undated_submission_counts_provisionally() {
    let published = homework();
    let (first, second) =
        (new_submission(&published, "7", "Ada"), correct_submission(&published, "7", "Ada"));
    let list = format!(
        "Name,ID,Link\nAda,7,{}\nAda,007,{}\nAda,7,quorate-s1.x",
        link(&first),
        link(&second)
    );
    let book = grade(&published, &list);
    assert_eq!(summary(&book), ["Ada|Duplicate|0", "Ada|Graded|9.5", "Ada|Duplicate|0"]);
    assert_eq!(book.to_csv(CsvFormat::Moodle).lines().count(), 1);
    assert!(book.rows()[1].needs_review());

    // Even without a class roster, a submission that uses a classmate's ID does not replace the
    // classmate's submission.
    let book = grade(
        &published,
        &format!("{}\n{}", link(&second), link(&new_submission(&published, "7", "Eve"))),
    );
    assert_eq!(summary(&book), ["Ada|Graded|9.5", "Eve|Graded|0"]);
    assert_eq!(flags(&book), [(0, FlagKind::PossibleOwner), (1, FlagKind::Unmatched)]);
}

#[test]
fn file_with_a_classmates_id_is_flagged() {
    let published = homework();
    let [ada, eve] = ["Ada", "Eve"].map(|name| link(&new_submission(&published, "1001", name)));
    let roster = "Name,ID number\nAda,1001\nEve,1002";
    let flags_with = |second: &str| {
        let files = [("roster.csv", roster), ("a.txt", &*ada), ("b.txt", second)];
        flags(&grade_files(&published, &files))
    };
    assert_eq!(
        flags_with(&eve),
        [(0, FlagKind::PossibleOwner), (1, FlagKind::PossibleOwner), (2, FlagKind::Unmatched)]
    );
    assert!(flags_with(&ada).is_empty());
}

#[test]
fn scores_count_only_if_the_teacher_imports_them() {
    let published = homework();
    let ada = link(&correct_submission(&published, "1001", "Ada"));
    let forged = format!("Quorate status,[essay],Submitted link\nGraded,4,{ada}");
    let book = grade_files(&published, &[("ada.txt", &*forged)]);
    assert_eq!(summary(&book), ["Ada|Graded|9.5"]);
    let is_hint = |note: &String| note.starts_with("ada.txt: ") && note.contains("--scores");
    assert!(book.notes().iter().any(is_hint), "{:?}", book.notes());

    let import = |scores: &str| grade_with_scores(&published, &[], Some(scores));
    assert_eq!(summary(&import(&forged)), ["Ada|Graded|13.5"]);
    // Exporting and reimporting the gradebook does not restore the ignored score.
    assert_eq!(summary(&import(&book.to_csv(CsvFormat::Full))), ["Ada|Graded|9.5"]);
    assert!(import(&ada).notes().iter().any(|note| note.contains("no scores to import")));
}

#[test]
fn answer_and_column_counts_are_limited() {
    let published = homework();
    let mut submission = new_submission(&published, "1001", "Ada");
    submission.answer_mut("2").set_response(5_000, Response::Choices(vec![0]));
    let error = Submission::read(&link(&submission)).expect_err("too many responses");
    assert!(error.to_string().contains("too many answers"), "{error}");

    let titles: Vec<String> = (0..5_000).map(|number| format!("c{number}")).collect();
    let book = grade(&published, &format!("Name,{}\nAda,1", titles.join(",")));
    assert!(book.columns().len() <= 1_024, "{} columns", book.columns().len());
}

#[test]
fn decompressed_size_is_limited_for_each_file() {
    let published = homework();
    let [ada, bo] = [("1001", "Ada"), ("1002", "Bo")]
        .map(|it| link(&correct_submission(&published, it.0, it.1)));
    let data = miniz_oxide::deflate::compress_to_vec_zlib(&vec![0; DOCUMENT_BYTES_MAX], 6);
    let large = format!("quorate-s1.{}.end\n", URL_SAFE_NO_PAD.encode(data));
    let links = large.repeat(INPUT_CONTENT_BYTES_MAX / DOCUMENT_BYTES_MAX) + ada.as_str();
    let book = grade_files(&published, &[("large.txt", &links), ("bo.txt", &bo)]);
    let [.., skipped_row, other] = book.rows() else { panic!("too few rows") };
    assert!(matches!(&skipped_row.status, RowStatus::Rejected(it) if it.contains("256 MB")));
    assert_eq!(other.status, RowStatus::Graded);
}

#[test]
fn mistyped_id_is_flagged_but_keeps_its_score() {
    let published = homework();
    let [ada, bo] = [("1001", "Ada"), ("10O2", "Bo")]
        .map(|it| link(&correct_submission(&published, it.0, it.1)));
    let book = grade(
        &published,
        &format!("```\n姓名;学号;链接\nAda;1001;{ada}\nBo;1002;{bo}\n合计;2\n```"),
    );
    assert_eq!(summary(&book), ["Ada|Graded|9.5", "Bo|Graded|9.5"]);
    assert_eq!(
        (flags(&book), &*book.rows()[1].student_id),
        (vec![(1, FlagKind::IdMismatch)], "1002")
    );
}

#[test]
fn corrected_answer_key_regrades_and_other_changes_are_flagged() {
    let item = "[[item]]\nquestion = 'Quorum?'\ntype = 'number'\nanswer = 2";
    let mut submission = new_submission(&publish(item), "1", "Ada");
    submission.answer_mut("1").set_response(0, Response::Text("3".into()));
    let corrected = grade(&publish(&item.replace('2', "3")), &link(&submission));
    assert_eq!((summary(&corrected), flags(&corrected)), (vec!["Ada|Graded|1".into()], vec![]));
    let reworded = grade(&publish(&item.replace("Quorum", "Majority")), &link(&submission));
    assert_eq!(flags(&reworded), [(0, FlagKind::OtherVersion)]);
}

#[test]
fn manual_scores_survive_export_import_and_resubmission() {
    let published = homework();
    let mut book = grade(&published, &class_csv(&published));
    book.decide(0, Decision::Score(4), "5");
    assert_eq!(flags(&book)[0], (0, FlagKind::InvalidDecision));
    let mut stored = book.decide(0, Decision::Score(4), "3.25");
    stored.extend(book.decide(1, Decision::Score(4), "0"));
    let export = book.to_csv(CsvFormat::Full);
    let reimported = grade_with_scores(&published, &[], Some(&export));
    assert_eq!(reimported.to_csv(CsvFormat::Full), export);
    let statuses: Vec<_> =
        reimported.rows().iter().take(3).map(|row| row.marks[4].status).collect();
    assert_eq!(statuses, [MarkStatus::Scored, MarkStatus::Scored, MarkStatus::NeedsScoring]);

    let edited = export.replace(",3.25,", ",\"4,5\",");
    let edited = grade_with_scores(&published, &[], Some(&edited));
    assert_eq!(flags(&edited)[0], (0, FlagKind::InvalidDecision));

    let mut changed = correct_submission(&published, "1002", "Bo");
    changed.answer_mut("essay").set_response(0, Response::Text("A new answer".into()));
    let [ada, bo] = [&correct_submission(&published, "1001", "Ada"), &changed].map(link);
    let resubmitted =
        grade_with_scores(&published, &[("a.txt", &ada), ("b.txt", &bo)], Some(&export));
    let graded_rows = || resubmitted.rows().iter().filter(|row| row.status == RowStatus::Graded);
    let totals: Vec<_> =
        graded_rows().map(|row| (row.total(), row.needs_scoring())).take(2).collect();
    assert_eq!(totals, [(Points::parse("12.75"), false), (Points::parse("9.5"), true)]);

    let mut rebuilt = grade(&published, &class_csv(&published));
    rebuilt.restore(stored);
    while rebuilt.step() {}
    assert_eq!(summary(&rebuilt), summary(&book));
}

#[test]
fn exports_keep_input_columns_and_neutralize_formulas() {
    let published = homework();
    let book = grade(&published, &class_csv(&published).replace("Dee", "=cmd()"));
    let files = [book.to_csv(CsvFormat::Full), overwrite_all(&book, Lms::Moodle).file(0)];
    let [full, moodle] = files.map(|text| Table::parse(&text).rows);
    for (rows, results) in [(&full, "Quorate status,Student ID"), (&moodle, "Student ID,Grade")] {
        let expected = format!("ID,Full name,ID number,Email address,Online text,{results}");
        assert!(rows[0].cells.join(",").starts_with(&expected), "{:?}", rows[0]);
        assert!(rows.iter().flat_map(|row| &row.cells).all(|cell| !cell.starts_with('=')));
    }
    assert!(full[1].cells.contains(&"'=Terms, \"says\" Ada".to_owned()), "{:?}", full[1]);
    assert_eq!(moodle[1].cells[5..7], ["1004", "0"], "the essays have no scores yet");
}

#[test]
fn files_are_matched_to_a_canvas_roster() {
    let published = homework();
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section,Homework (12)\n\
                  Points Possible,,,,,5\n\
                  \"King, Ada\",51,1001,ada,A,\n\"Li, Bo\",52,1002,bo,A,5";
    let bo = link(&correct_submission(&published, "1002", "bo"));
    let wrapped = format!("{}\n{}\n{}\n", &bo[..76], &bo[76..152], &bo[152..]);
    let files = [("bo.txt", &*wrapped), ("notes.txt", "Sorry\nNo time"), ("roster.csv", roster)];
    let mut book = grade_files(&published, &files);
    assert_eq!(summary(&book), ["|Rejected|", "King, Ada|No submission|", "Li, Bo|Graded|9.5"]);
    assert_eq!(summary(&grade(&published, &book.to_csv(CsvFormat::Full))), summary(&book));
    assert!(book.rows().iter().all(|row| row.final_grade().is_none()));
    book.decide(0, Decision::Ruling, "ignore");
    book.decide(2, Decision::Score(4), "0");
    book.restore(
        book.plan_export(Lms::Canvas)
            .other_maximum()
            .expect("5 points in Canvas")
            .choose(Scaling::Keep),
    );
    while book.step() {}
    assert_eq!(
        overwrite_all(&book, Lms::Canvas).file(0),
        "\u{feff}Student,ID,SIS User ID,SIS Login ID,Section,Homework (12)\r\n\
         Points Possible,,,,,5\r\n\
         \"King, Ada\",51,1001,ada,A,0\r\n\"Li, Bo\",52,1002,bo,A,9.5\r\n"
    );
}

#[test]
fn labs_are_tested_once_per_distinct_program() {
    let published = publish("[[item]]\nlab = 'test/1'\npoints = 5");
    let links =
        [("1", "good"), ("2", "bad"), ("3", "good"), ("4", "// TODO")].map(|(id, source)| {
            let mut submission = new_submission(&published, id, id);
            submission.answer_mut("1").source = source.into();
            link(&submission)
        });
    let mut book = grade(&published, &links.join("\n"));
    let sources: Vec<_> = book.lab_jobs().iter().map(|job| job.source.as_str()).collect();
    assert_eq!(sources, ["good", "bad"]);
    book.set_lab_result(0, LabResult::Passed);
    book.set_lab_result(1, LabResult::invalid("Two leaders".into()));
    assert_eq!(summary(&book), ["1|Graded|5", "2|Graded|0", "3|Graded|5", "4|Graded|0"]);
    assert_eq!(
        (&*book.rows()[1].marks[0].reason, book.rows()[3].unanswered_items()),
        ("Two leaders", vec![0])
    );

    book.set_lab_result(0, LabResult::NotReached("Not reached".into()));
    let row = &book.rows()[0];
    assert!(book.row_notes(row).concat().contains("needs a manual score. Not reached"));
    assert!(row.needs_review());
    assert_eq!(row.final_grade(), None);
}

#[test]
fn custom_protocol_exercise_is_published_with_variants_and_graded() {
    quorate_custom_protocol::install();
    let published = publish(
        r#"[[item]]
solution = "20 cut B-A"
exercise = '''
custom n3 c0 d10
10 say Make A take over, although B is running.
10 goal A leader and not C leader for 300
10 limit only cut
--- protocol ---
fn on_start() { this.role = "follower"; set_timer("ping", 50); set_timer("silence", 200); }
fn on_message(from, msg) { if from == 1 { set_timer("silence", 200); } }
fn on_timer(name) {
    if name == "silence" { this.role = "leader"; return; }
    broadcast(#{ type: "Ping" });
    set_timer("ping", 50);
}
'''"#,
    );
    // The Rhai source refers to node B by its index, so no variant may rename that node.
    let variant = |id: usize| published.student_copy().variant(0, &id.to_string(), &CATALOG);
    assert!((1..40).all(|id| variant(id).is_some_and(|it| it.rename("B") == "B")));
    assert!((1..40).any(|id| variant(id).is_some_and(|it| it.rename("A") == "C")));
    let copy = StudentCopy::read(&published.student_copy().encode());
    assert_eq!(copy.as_ref(), Ok(published.student_copy()));
    let links = [("Ada", "20 cut B-A"), ("Bo", "20 cut B-C")].map(|(name, actions)| {
        let mut submission = new_submission(&published, name, name);
        solve(&published, &mut submission, 0, actions);
        link(&submission)
    });
    assert_eq!(summary(&grade(&published, &links.join("\n"))), ["Ada|Graded|1", "Bo|Graded|0"]);
}

#[test]
fn median_of_an_even_class_is_between_the_middle_grades() {
    let totals = [1, 4, 9].map(Points::whole);
    assert_eq!(Points::median(&totals), Points::parse("4"));
    assert_eq!(Points::median(&totals[..2]), Points::parse("2.5"));
    assert_eq!(Points::median(&[]), None);
}
