//! Tests that a decision stays with its work, in cases that the [model](super::model) leaves open.

use quorate_assignment::{
    CsvFormat, Decision, Decisions, Gradebook, GroupKind, Response, Submission, record_decisions,
};

use super::common::{
    grade_files, grade_with_scores, grades, new_submission, open_old, publish, publish_file, salt,
};
use super::review::{link, quiz};

const ROSTER: (&str, &str) = ("roster.csv", "Student ID,Name\n1001,Ada\n1002,Bo\n1003,Cy");

fn regrade(items: &str, files: &[(&str, &str)], saved: &Decisions) -> Gradebook {
    let mut book = grade_files(&publish(items), files);
    book.restore(saved.clone());
    while book.step() {}
    book
}

#[test]
fn one_decision_keeps_all_scores_and_overrides_after_the_points_change() {
    let links = [link("1001", "Ada", 0), link("1002", "Bo", 0), link("1003", "Cy", 1)].join("\n");
    let files = [ROSTER, ("links.txt", &*links)];
    let mut book = grade_files(&publish(&quiz()), &files);
    let mut saved = book.decide(0, Decision::Score(1), "1.5");
    saved.extend(book.decide(1, Decision::Total, "2"));

    let items = quiz().replace("points = 2", "points = 4");
    let book = regrade(&items, &files, &saved);
    assert_eq!(grades(&book), ["", "", "5"]);
    assert_eq!(book.ungrouped_reviews(), [0; 0]);
    let group = book.groups().remove(0);
    assert_eq!((group.kind, group.members.len()), (GroupKind::KeepScores, 2));
    saved.extend(group.changes);
    assert_eq!(grades(&regrade(&items, &files, &saved)), ["2.5", "2", "5"]);
}

#[test]
fn upgraded_scores_have_the_points_of_the_day_of_their_upgrade() {
    let items = "[[item]]\nquestion = 'Why?'\ntype = 'text'\npoints = 10";
    let mut work = new_submission(&publish(items), "1001", "Ada");
    work.answer_mut("1").set_response(0, Response::Text("Because".into()));
    let files = [ROSTER, ("a.txt", &*work.encode())];
    let mut old = Decisions::from([("total student 1002".into(), "4".into())]);
    old.insert("total entry 1".into(), "5".into());

    let (mut book, mut saved) = (grade_files(&publish(items), &files), Decisions::new());
    open_old(&mut book, &mut old, &mut saved);
    assert_eq!(Vec::from_iter(old.keys()), ["total entry 1"], "its file may be added later");
    assert_eq!(grades(&regrade(items, &files, &saved)), ["", "4", "0"]);
    assert_eq!(grades(&regrade(&items.replace("10", "20"), &files, &saved)), ["", "", "0"]);
}

#[test]
fn doubt_about_an_ignored_copy_stays_only_if_it_affects_the_grade() {
    let attempt = |choice, created| {
        let mut work = Submission::read(&link("1001", "Ada", choice)).expect("a link");
        (work.first_created, work.created) = (Some(0), Some(created));
        work.encode()
    };
    for (choices, doubted, expected) in [([0, 1], 1, ""), ([0, 1], 0, "3"), ([1, 1], 1, "3")] {
        let links = [attempt(choices[0], 1), attempt(choices[1], 2)].join("\n");
        let mut book = grade_files(&publish(&quiz()), &[("links.txt", &links)]);
        let mut saved = book.decide(doubted, Decision::Ruling, "[conflict] ignore | —");
        book.apply_imported(&mut saved, salt());
        while book.step() {}
        assert_eq!(grades(&book), [expected], "{choices:?} {doubted}");
    }
}

#[test]
fn scores_and_comments_outlive_the_file_of_an_earlier_attempt() {
    let mut book = grade_files(&publish(&quiz()), &[ROSTER, ("a.txt", &link("1001", "Ada", 0))]);
    let mut saved = book.decide(0, Decision::Score(0), "0.5");
    saved.extend(book.decide(0, Decision::Score(1), "1"));
    saved.extend(book.decide(0, Decision::Comment, "Late"));
    let book = regrade(&quiz(), &[ROSTER, ("b.txt", &link("1001", "Ada", 1))], &saved);
    assert_eq!(grades(&book)[0], "2.5");
    assert_eq!(book.decision(0, Decision::Comment).as_deref(), Some("Late"));
}

#[test]
fn copied_link_stays_two_attempts_with_their_own_decisions() {
    let ada = link("1001", "Ada", 1);
    let [own, copy] = ["Ada_7", "Bo_8"].map(|it| format!("{it}_assignsubmission_file_a.txt"));
    let worksheet =
        "Identifier,Full name,Grade,Maximum grade\nParticipant 7,Ada,,3\nParticipant 8,Bo,,3";
    let files = [("w.csv", worksheet), ("a.txt", &ada), (&copy, &ada), (&own, &ada)];
    let mut book = grade_files(&publish(&quiz()), &files[..2]);
    let saved = book.decide(0, Decision::Total, "2");
    let book = regrade(&quiz(), &files, &saved);
    assert_eq!((book.rows().len(), grades(&book).join(",")), (2, "2,".into()));
    let book = regrade(&quiz(), &[files[0], files[2]], &saved);
    assert_eq!(grades(&book), ["", "3"]);
}

#[test]
fn comment_leaves_with_a_reassigned_attempt_and_uncovers_the_earlier_one() {
    let [own, other] = [link("1001", "Ada", 0), link("1001", "", 1)];
    let mut book = grade_files(&publish(&quiz()), &[ROSTER, ("a.txt", &own), ("b.txt", &other)]);
    book.decide(0, Decision::Comment, "For Ada");
    book.decide(1, Decision::Comment, "For Bo");
    book.decide(1, Decision::Student, "1002");
    let comments = [0, 1].map(|row| book.decision(row, Decision::Comment).unwrap_or_default());
    assert_eq!(comments, ["For Ada", "For Bo"]);
}

#[test]
fn link_for_another_assignment_withholds_only_its_author() {
    let other = publish_file(&format!("version = 1\ntitle = 'Other'\n{}", quiz()));
    let links = [link("1001", "Ada", 1), new_submission(&other, "1002", "Bo").encode()].join("\n");
    let book = grade_files(&publish(&quiz()), &[ROSTER, ("links.txt", &links)]);
    assert_eq!(grades(&book), ["3", "", "0"]);
}

#[test]
fn assignee_must_be_in_a_roster_with_ids_unless_it_is_the_submitted_id() {
    let [ada, di] = [link("1001", "Ada", 1), link("1004", "Di", 0)];
    for (files, row, assignee, expected) in [
        (vec![ROSTER, ("a.txt", &*ada)], 0, "9999", ",0,0"),
        (vec![ROSTER, ("d.txt", &*di)], 3, "1004", "0,0,0,1"),
        (vec![("a.txt", &*ada)], 0, "9999", "3"),
    ] {
        let mut book = grade_files(&publish(&quiz()), &files);
        let identity = book.rows()[row].identity();
        book.decide(row, Decision::Ruling, "accept");
        book.decide(book.find_row(row, &identity).expect("the row"), Decision::Student, assignee);
        assert_eq!(grades(&book).join(","), expected, "{files:?}");
    }
}

#[test]
fn roster_corrects_the_id_in_an_export_but_not_in_another_roster() {
    let [old, new] =
        ["1020", "1002"].map(|id| format!("Student ID,Name,Email\n{id},Bo,bo@example.org"));
    let mut book = grade_files(&publish(&quiz()), &[("old.csv", &old)]);
    let saved = book.decide(0, Decision::Total, "2");
    let export = book.to_csv(CsvFormat::Full);
    let book = grade_with_scores(&publish(&quiz()), &[("new.csv", &new)], Some(&export));
    assert_eq!((&*book.rows()[0].student_id, grades(&book).concat()), ("1002", "2".into()));
    assert_eq!(grades(&regrade(&quiz(), &[("old.csv", &old), ("new.csv", &new)], &saved)), [""]);

    // Without a common account, the two may be namesakes.
    let book = regrade(&quiz(), &[ROSTER], &saved);
    assert_eq!(book.decision(1, Decision::Total).as_deref(), Some("[conflict] 2 | —"));
}

#[test]
fn position_identifies_a_namesake_only_in_the_same_roster() {
    let ada = ("a.txt", &*link("1001", "Ada", 1));
    let roster = ("r.csv", "Name,Group\nWei,north\nWei,south\nAda,north");
    let reordered = ("r.csv", "Name,Group\nWei,south\nWei,north\nAda,north");
    let mut saved = grade_files(&publish(&quiz()), &[roster, ada]).decide(0, Decision::Total, "2");
    assert_eq!(grades(&regrade(&quiz(), &[roster, ada], &saved)), ["2", "0", "3"]);

    let mut book = regrade(&quiz(), &[reordered, ada], &saved);
    assert_eq!(grades(&book), ["", "", "3"]);
    saved.extend(book.decide(0, Decision::Total, ""));
    assert_eq!(grades(&book), ["0", "", "3"]);
    saved.extend(book.decide(1, Decision::Total, "2"));
    assert_eq!(grades(&regrade(&quiz(), &[reordered, ada], &saved)), ["0", "2", "3"]);
}

#[test]
fn decision_of_an_unknown_kind_is_kept() {
    let mut book = grade_files(&publish(&quiz()), &[ROSTER, ("a.txt", &link("1001", "Ada", 1))]);
    let unknown = book.decide(1, Decision::Comment, "7").into_iter();
    let unknown =
        Decisions::from_iter(unknown.map(|(it, text)| (it.replace("comment", "new"), text)));
    let mut saved = unknown.clone();
    book.apply_imported(&mut saved, salt());
    record_decisions(&mut saved, salt());
    assert!(unknown.iter().all(|(key, text)| saved.get(key) == Some(text)));
    assert_eq!(grades(&regrade(&quiz(), &[ROSTER], &saved)), ["", "", ""]);
}
