//! Tests of doubtful input, the teacher's decisions and changes to a shared assignment.

use quorate_assignment::limits::{ARCHIVE_ENTRIES_MAX, ARCHIVE_ENTRY_BYTES_MAX};
use quorate_assignment::{
    Archive, CsvFormat, Decision, Gradebook, InputRole, LabResult, Progress, Response, Table,
    read_archive,
};

use super::common::{
    grade, grade_files, grade_inputs, grade_with_scores, grades, new_submission, publish, solve,
    text_input,
};
use super::xlsx::archive;

/// The exported comment for a wrong answer to [`quiz`].
const FEEDBACK: &str = "\u{2063}Item 2: 0/2 (Incorrect).\u{2064}";

const NUMBER: &str = "[[item]]\nquestion = 'Majority of 7?'\ntype = 'number'\nanswer = 4\n";
const CHOICE: &str = "[[item]]\nquestion = 'Who writes?'\ntype = 'single'\npoints = 2\n\
                      choices = ['Folower', 'Leader']\ncorrect = [2]\n";
const ROSTER: (&str, &str) = ("roster.csv", "Student ID,Name\n1001,Ada\n1002,Bo\n1003,Cy");

pub(super) fn quiz() -> String {
    [NUMBER, CHOICE].concat()
}

/// Returns work that earns 1 point if `choice` is 0, and 3 points if it is 1.
fn work(id: &str, name: &str, choice: usize) -> Progress {
    let published = publish(&quiz());
    let mut submission = new_submission(&published, id, name);
    submission.answer_mut("1").set_response(0, Response::Text("4".into()));
    submission.answer_mut("2").set_response(0, Response::Choices(vec![choice]));
    let mut progress = Progress::new(published.student_copy().clone());
    progress.submission = submission;
    progress
}

pub(super) fn link(id: &str, name: &str, choice: usize) -> String {
    work(id, name, choice).submission.encode()
}

fn row_from(book: &Gradebook, file: &str) -> usize {
    book.rows().iter().position(|row| row.origin == file).expect(file)
}

/// A class in which Ada has two undated attempts and Bo entered Cy's ID.
fn doubtful_class(items: &str, scores: Option<&str>) -> Gradebook {
    let [first, second, bo] =
        [link("1001", "Ada", 1), link("1001", "Ada", 0), link("1003", "Bo", 1)];
    let files = [ROSTER, ("a1.txt", &first), ("a2.txt", &second), ("b.txt", &bo)];
    grade_with_scores(&publish(items), &files, scores)
}

#[test]
fn decisions_survive_regrading_and_reimport() {
    let mut book = doubtful_class(&quiz(), None);
    assert_eq!(grades(&book), ["", "", ""]);
    let decisions = [
        ("a1.txt", Decision::Ruling, "accept"),
        ("b.txt", Decision::Score(1), "0.5"),
        ("b.txt", Decision::Student, "1002"),
        ("b.txt", Decision::Comment, "=Late,\nsorry"),
    ];
    let stored = decisions.map(|(file, it, text)| book.decide(row_from(&book, file), it, text));
    assert_eq!(grades(&book), ["3", "1.5", "0"]);

    // The automatic scores must follow the corrected answer key.
    let corrected = quiz().replace("answer = 4", "answer = 5");
    let export = book.to_csv(CsvFormat::Full);
    let mut restored = doubtful_class(&corrected, None);
    restored.restore(stored.into_iter().flatten().collect());
    while restored.step() {}
    let imported = grade_with_scores(&publish(&corrected), &[], Some(&export));
    for other in [restored, imported, doubtful_class(&corrected, Some(&export))] {
        assert_eq!(grades(&other), ["2", "0.5", "0"]);
        assert_eq!(other.rows().len(), book.rows().len());
        assert_eq!(
            other.decision(row_from(&other, "b.txt"), Decision::Comment).as_deref(),
            Some("=Late,\nsorry")
        );
    }
}

#[test]
fn decisions_can_be_entered_in_the_exported_file() {
    let book = doubtful_class(&quiz(), None);
    let mut rows = Table::parse(&book.to_csv(CsvFormat::Full)).rows;
    for (origin, title, text) in [
        ("a1.txt", "Submission decision", "Accept"),
        ("a1.txt", "2. Question [2]", "1,5"),
        ("b.txt", "Assign to student", "Bo"),
        ("roster.csv: line 4", "Grade", "2"),
    ] {
        let column = rows[0].cells.iter().position(|it| it == title).expect(title);
        rows[1 + row_from(&book, origin)].cells[column] = text.into();
    }
    let edited: String = rows.iter().map(|row| row.cells.join("\t") + "\n").collect();
    assert_eq!(
        grades(&grade_with_scores(&publish(&quiz()), &[], Some(&edited))),
        ["2.5", "3", "2"]
    );
}

#[test]
fn upload_cannot_change_a_classmates_grade() {
    let [ada, forged] = [(1, 100), (0, 200)].map(|(choice, time)| {
        let mut progress = work("1001", "Ada", choice);
        progress.prepare_submission(time);
        progress.submission.encode()
    });
    let table = format!("Student ID,Name,Attempt,Link\n1001,Ada,9,{forged}");
    for role in [InputRole::Selected, InputRole::Collected] {
        for (name, text) in [("bo.txt", &forged), ("bo.csv", &table)] {
            let roster = text_input(ROSTER.0, ROSTER.1, InputRole::Selected);
            let inputs =
                vec![roster, text_input("ada.txt", &ada, role), text_input(name, text, role)];
            assert_eq!(grades(&grade_inputs(&publish(&quiz()), inputs))[0], "", "{role:?} {name}");
        }
    }
}

#[test]
fn time_column_orders_attempts_unless_it_is_ambiguous() {
    let [new, old] = [1, 0].map(|choice| link("1001", "Ada", choice));
    for (later, earlier, expected) in [
        ("2026-11-03T10:00:00Z", "2026-11-01T11:00:00Z", "3"),
        ("2026/11/3 下午1:00:00", "2026/11/3 上午11:00:00", "3"),
        ("Tuesday, 1 December 2026, 12:05 AM", "Monday, 30 November 2026, 11:00 PM", "3"),
        ("01.12.2026 9:00", "30.11.2026 10:00", "3"),
        ("2026-11-01T01:10:00.5-05:00", "2026-11-01T01:40:00-0400", "3"),
        ("2028-02-29 23:00 UTC", "2028/03/01 6:00 AM GMT+8", "3"),
        ("2026年11月3日 星期二 10:00", "2026年11月2日 星期一 11:00", "3"),
        ("28/12/2026 2:05:00 p. m.", "28/12/2026 9:30:00 a. m.", ""),
        ("2026/12/28 晚上8:05", "2026/12/28 早上9:30", ""),
        ("2026/11/01 1:10 AM EST", "2026/11/01 1:40 AM EDT", ""),
        ("27/01/02 10:00", "26/12/30 09:30", ""),
        ("2026-11-01", "2026-11-01 09:30", ""),
        ("1/2/2026 9:00", "2/1/2026 9:00", ""),
    ] {
        let form = format!("Timestamp\tName\tLink\n{later}\tAda\t{new}\n{earlier}\tAda\t{old}");
        assert_eq!(grades(&grade(&publish(&quiz()), &form)), [expected], "{later}");
    }
}

#[test]
fn creation_times_replace_an_unreadable_time_but_not_a_contradicting_one() {
    let [old, new] = [(0, 100), (1, 200)].map(|(choice, time)| {
        let mut progress = work("1001", "Ada", choice);
        progress.prepare_submission(time);
        progress.submission.encode()
    });
    for (time, expected) in [("2:05 μ.μ.", "3"), ("2:05", "")] {
        let form = format!(
            "Time,Student ID,Link\n2026-12-28 9:30,1001,{old}\n2026-12-28 {time},1001,{new}"
        );
        assert_eq!(grades(&grade(&publish(&quiz()), &form)), [expected], "{time}");
    }
}

#[test]
fn answers_follow_their_questions_and_choices() {
    let swapped =
        quiz().replace("'Folower', 'Leader'", "'Leader', 'Folower'").replace("[2]", "[1]");
    for (items, expected, is_certain) in [
        (swapped, "3", true),
        ([CHOICE, NUMBER].concat(), "3", true),
        (CHOICE.to_owned(), "2", true),
        (quiz().replace("Folower", "Follower"), "3", true),
        (quiz().replace("Leader", "The leader"), "3", false),
        (quiz().replace("of 7", "of 6"), "3", false),
        (NUMBER.replace('7', "6") + quiz().as_str(), "3", false),
    ] {
        let published = publish(&items);
        let original = work("1001", "Ada", 1);
        let mut book = grade(&published, &original.submission.encode());
        assert_eq!(grades(&book), [if is_certain { expected } else { "" }], "{items}");
        book.decide(0, Decision::Version, "accept");
        assert_eq!(grades(&book), [expected], "{items}");

        let mut progress = original.clone();
        progress.update(published.student_copy().clone());
        assert_eq!(
            grades(&grade(&published, &progress.submission.encode())),
            [expected],
            "{items}"
        );
        progress.update(original.copy);
        assert_eq!(progress.submission.answers, original.submission.answers, "{items}");
    }
}

#[test]
fn renumbered_exercise_keeps_its_variant() {
    let exercise = "[[item]]\nexercise = 'exercise/two-leaders'\n";
    let published = publish(&[NUMBER, exercise].concat());
    let mut submission = new_submission(&published, "1001", "Ada");
    solve(&published, &mut submission, 1, "350 cut B-ACDE");
    let mut book = grade(&publish(exercise), &submission.encode());
    assert_eq!(grades(&book), [""]);
    book.decide(0, Decision::Version, "accept");
    assert_eq!(grades(&book), ["1"]);
}

#[test]
fn exports_keep_excuses_and_fill_the_worksheet() {
    let published = publish(&quiz());
    let ada = link("1001", "Ada", 0);
    let canvas = "Student,ID,SIS User ID,Homework (88)\nAda,51,1001,\nBo,52,1002,EX";
    assert_eq!(
        grades(&grade_files(&published, &[("r.csv", canvas), ("a.txt", &ada)])),
        ["1", "EX"]
    );

    let worksheet = "Identifier,Full name,Status,Grade,Maximum Grade,Feedback comments\n\
                     Participant 7,Ada,Submitted,,3.00,\nParticipant 8,Bo,Submitted,,3.00,";
    let book = grade_files(
        &published,
        &[("w.csv", worksheet), ("Ada_7_assignsubmission_file_a.txt", &ada)],
    );
    let rows = Table::parse(&book.to_csv(CsvFormat::Moodle)).rows;
    assert_eq!(rows[1].cells[3..8], ["1", "3.00", FEEDBACK, "1001", "1"]);
    assert_eq!(rows.len(), 2, "Bo's file is missing");
}

#[test]
fn lab_credit_counts_only_the_tests_beyond_the_starter_code() {
    let lab = "[[item]]\nlab = 'test/1'\npoints = 6\n";
    let links = ["half", "// TODO, edited", "unchecked"].map(|source| {
        let mut submission = new_submission(&publish(lab), source, "");
        submission.answer_mut("1").source = source.into();
        submission.encode()
    });
    for (option, expected) in [("", ["0", "0", ""]), ("partial_credit = true", ["3", "0", ""])] {
        let mut book = grade(&publish(&[lab, option].concat()), &links.join("\n"));
        assert_eq!(grades(&book), ["", "", ""]);
        for job in 0..book.lab_jobs().len() {
            let (passed, unchecked) = match book.lab_jobs()[job].source.as_str() {
                "" => (0, 0),
                "half" => (3, 0),
                "unchecked" => (4, 1),
                _ => (1, 0),
            };
            book.set_lab_result(
                job,
                LabResult::Failed {
                    reason: "Why".into(),
                    passed,
                    total: 5,
                    unchecked,
                    not_reached: 0,
                },
            );
        }
        assert_eq!(grades(&book), expected);
        assert!(book.rows()[2].needs_review());
    }
}

#[test]
fn unreached_lab_tests_need_review_only_if_they_could_earn_credit() {
    let lab = "[[item]]\nlab = 'test/1'\npoints = 6\n";
    let links = ["half", "nothing"].map(|source| {
        let mut submission = new_submission(&publish(lab), source, "");
        submission.answer_mut("1").source = source.into();
        submission.encode()
    });
    for (option, expected) in [("", ["0", "0"]), ("partial_credit = true", ["", "0"])] {
        let mut book = grade(&publish(&[lab, option].concat()), &links.join("\n"));
        for job in 0..book.lab_jobs().len() {
            // The starter code and an empty program do not reach those tests either.
            let passed = if book.lab_jobs()[job].source == "half" { 2 } else { 0 };
            let reason = "Why".into();
            let result =
                LabResult::Failed { reason, passed, total: 5, unchecked: 0, not_reached: 2 };
            book.set_lab_result(job, result);
        }
        assert_eq!(grades(&book), expected);
    }
}

#[test]
fn exercise_without_a_verdict_has_no_final_grade() {
    let published = publish(
        "[[item]]\nexercise = 'raft n5~100 fire B election~\
         300 goal 1 leader and 4 follower for 30000~300 limit 200 seeds'",
    );
    let mut submission = new_submission(&published, "1001", "Ada");
    solve(&published, &mut submission, 0, "");
    submission.answer_mut("1").solution.as_mut().expect("a solution").end *= 10;
    let book = grade(&published, &submission.encode());
    assert!(book.rows()[0].needs_review());
    assert_eq!(grades(&book), [""]);
}

#[test]
fn archives_are_limited_and_skip_system_files() {
    let large = " ".repeat(ARCHIVE_ENTRY_BYTES_MAX + 1);
    let files = [("__MACOSX/a", ""), ("b/.DS_Store", ""), ("large", &large), ("small", "x")];
    let result = read_archive(&archive(files.map(|(name, text)| (name.into(), text.into()))));
    let Ok(Archive::Files(files)) = result else { panic!("{result:?}") };
    assert!(matches!(&files[..], [(_, Err(_)), (_, Ok(bytes))] if bytes == b"x"));
    let many = archive((0..=ARCHIVE_ENTRIES_MAX).map(|it| (it.to_string(), String::new())));
    assert!(read_archive(&many).is_err_and(|it| it.to_string().contains("20000 entries")));
}

#[test]
fn weak_evidence_neither_merges_nor_zeroes_students() {
    let published = publish(&quiz());
    let [ada, bo, cy] = [link("1001", "Adá", 1), link("1002", "Bo", 0), link("1001", "Cy", 0)];
    let form = format!("Time,Student ID,Link\n2026-11-01,1001,{ada}\n2026-11-02,1001,{cy}");
    let attachment = format!("Name,Link\nAda,{ada}\nBo,see my email");
    let damaged = format!("{bo} and {}", &link("1002", "Bo", 1)[..bo.len() - 12]);
    for (files, expected) in [
        (vec![ROSTER, ("hw_1_1001_a.txt", &ada), ("hw_1_1002_b.txt", &bo)], "3,1,0"),
        (vec![("form.csv", &form)], ""),
        (vec![("r.csv", &format!("Matrícula,Nombre,\n1001,Ada,\n1002,Bo,{bo}"))], "0,1"),
        (vec![ROSTER, ("a.txt", &ada), ("results.csv", "Name,Rounds\nraft,200")], "3,0,0"),
        (vec![("r.csv", "ID,Email\n1001,x@example.org"), ("a.txt", &ada)], "3"),
        (vec![("r.csv", "SIS User ID,Homework (8)\n1001,EX\n1002,2"), ("a.txt", &ada)], "3,"),
        (vec![("r.csv", "Homework（8）,Student\n3,Points Possible\nEX,Bo")], "EX"),
        (vec![ROSTER, ("form.csv", &attachment)], "3,,0"),
        (vec![ROSTER, ("a.txt", &ada), ("f.csv", "Time,Student ID\n9:00,1002")], "3,,0"),
        (vec![ROSTER, ("1002.txt", &damaged)], "0,,0"),
    ] {
        assert_eq!(grades(&grade_files(&published, &files)).join(","), expected, "{files:?}");
    }
    let other_key = publish(&quiz().replace("Leader", "Primary"));
    assert_eq!(grades(&grade(&other_key, &bo)), [""]);
}

#[test]
fn work_that_arrives_after_an_override_needs_review() {
    let published = publish(&quiz());
    let mut book = grade_files(&published, &[ROSTER]);
    book.decide(0, Decision::Total, "2");
    assert_eq!(grades(&book), ["2", "", ""]);
    let export = book.to_csv(CsvFormat::Full);
    let mut book =
        grade_with_scores(&published, &[("a.txt", &link("1001", "Ada", 1))], Some(&export));
    assert_eq!(grades(&book), ["", "0", "0"]);
    book.decide(0, Decision::Ruling, "accept");
    assert_eq!(grades(&book), ["3", "0", "0"]);
}

#[test]
fn second_table_adds_students_only_as_a_section_or_after_review() {
    let published = publish(&quiz());
    let extra = ("groups.csv", "Student ID,Name,Group\n1001,Ada,a\n1004,Di,b");
    for files in [[ROSTER, extra], [extra, ROSTER]] {
        let export = grade_files(&published, &files).to_csv(CsvFormat::Full);
        for mut book in
            [grade_files(&published, &files), grade_with_scores(&published, &[], Some(&export))]
        {
            assert_eq!(grades(&book).len(), 3);
            let row = row_from(&book, "groups.csv: line 3");
            assert!(book.rows()[row].needs_review());
            book.decide(row, Decision::Ruling, "accept");
            assert_eq!(book.rows().iter().filter(|row| row.is_absent()).count(), 4);
        }
    }
    let section = ("evening.csv", "Student ID,Name\n1004,Di");
    assert_eq!(grades(&grade_files(&published, &[ROSTER, section])).len(), 4);

    let class = format!("Student ID,Name,Link\n1001,Ada,{}\n1002,Bo,", link("1001", "Ada", 1));
    let late = format!("Student ID,Link\n1020,{}", link("1020", "Bo", 1));
    let book = grade_files(&published, &[("late.csv", &late), ("class.csv", &class)]);
    assert_eq!(grades(&book), ["3", ""]);
}

/// The worksheet's own titles and statuses are those of Moodle's `zh_cn` language pack.
#[test]
fn chinese_worksheet_is_recognized() {
    let worksheet = "识别码,全名,状态,成绩,最高成绩,评语反馈\n参与者7,陈伟,已经提交,,3.00,\n\
                     参与者8,李波,已经提交,,3.00,\n参与者9,王芳,未提交,,3.00,";
    let upload = link("1001", "Wei Chen", 0);
    let files = [("w.csv", worksheet), ("陈伟_7_assignsubmission_file_a.txt", &upload)];
    let book = grade_files(&publish(&quiz()), &files);
    assert_eq!(grades(&book), ["1", "", "0"]);
    let rows = Table::parse(&book.to_csv(CsvFormat::Moodle)).rows;
    assert_eq!(rows[1].cells[3..6], ["1", "3.00", FEEDBACK]);
}

#[test]
fn partial_credit_is_withheld_if_the_starter_code_was_not_checked() {
    let published = publish("[[item]]\nlab = 'test/1'\npartial_credit = true");
    let mut submission = new_submission(&published, "1001", "Ada");
    submission.answer_mut("1").source = "// TODO, edited".into();
    let mut book = grade(&published, &submission.encode());
    for job in 0..book.lab_jobs().len() {
        let (passed, unchecked) =
            if book.lab_jobs()[job].source.contains("edited") { (4, 0) } else { (0, 1) };
        book.set_lab_result(
            job,
            LabResult::Failed { reason: "Why".into(), passed, total: 5, unchecked, not_reached: 0 },
        );
    }
    assert!(book.rows()[0].needs_review());
}

#[test]
fn combining_accents_do_not_withhold_a_grade() {
    let roster = ("roster.csv", "Student ID,Name\n1001,Ada Lo\u{308}v");
    let submission = link("1001", "Ada Löv", 1);
    let book = grade_files(&publish(&quiz()), &[roster, ("a.txt", &submission)]);
    assert_eq!(grades(&book), ["3"]);
}

#[test]
fn scores_conflict_even_if_only_one_grader_matched_the_submission() {
    for (other, expected) in [("2", "3"), ("1", "")] {
        let exports = [("1002", "2"), ("", other)].map(|(student, score)| {
            let mut book = doubtful_class(&quiz(), None);
            book.decide(row_from(&book, "b.txt"), Decision::Student, student);
            let row = row_from(&book, "b.txt");
            assert_eq!(book.rows()[row].is_matched(), !student.is_empty());
            book.decide(row, Decision::Score(1), score);
            text_input("grades.csv", &book.to_csv(CsvFormat::Full), InputRole::Scores)
        });
        assert_eq!(grades(&grade_inputs(&publish(&quiz()), exports.into()))[1], expected);
    }
}

#[test]
fn row_is_found_after_a_decision_moves_it() {
    let mut book = doubtful_class(&quiz(), None);
    let before = row_from(&book, "b.txt");
    let identity = book.rows()[before].identity();
    book.decide(before, Decision::Student, "1002");
    let after = row_from(&book, "b.txt");
    assert_ne!(before, after);
    assert_eq!(book.find_row(before, &identity), Some(after));
}
