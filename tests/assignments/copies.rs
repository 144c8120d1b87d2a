//! Tests of plagiarism detection: copied solutions are flagged, and independent solutions are not.

use quorate_assignment::{FileContent, FlagKind, Gradebook, LinkReport, Response};
use quorate_core::Language::English;
use quorate_core::random::{Purpose, Random, below};

use super::common::{CATALOG, grade, new_submission, publish, solve};

fn flagged_rows(book: &Gradebook) -> Vec<usize> {
    let is_flagged = |row: &usize| {
        book.rows()[*row].flags.iter().any(|it| it.kind == FlagKind::PossiblePlagiarism)
    };
    (0..book.rows().len()).filter(is_flagged).collect()
}

/// Grades solutions to a standalone exercise. For each solution, returns the line number of the
/// solution that it matches, or `None` if it is not flagged as possible plagiarism.
fn plagiarism_matches(solutions: &[&str]) -> Vec<Option<usize>> {
    let links = solutions.iter().enumerate().map(|(student, actions)| {
        format!(
            "1.raft.n5.c1.x1.w0~100.fire.B.election~{actions}~0.exercise.two-leaders\
                 ~0.by.S{student}~900.end"
        )
    });
    let list = FileContent::Text(links.collect::<Vec<_>>().join("\n"));
    let report = LinkReport::new(&list, None, &CATALOG, English).finish();
    report.results().iter().map(|result| result.copy_of).collect()
}

#[test]
fn standalone_solutions_are_flagged_only_with_evidence_of_copying() {
    let [one_click_solution, edited] = ["300001u.cut.B-ACDE", "300003u.cut.B-ACDE"];
    assert_eq!(
        plagiarism_matches(&[edited, one_click_solution, one_click_solution]),
        [Some(2), None, None]
    );
    assert_eq!(plagiarism_matches(&["350.cut.B-ACDE"; 2]), [None, None]);
    let paused_solution = "312345u.cut.B-AC~337891u.cut.B-D~351717u.cut.B-E";
    let [last_digit, other_digit] =
        [paused_solution.replace("345u", "346u"), paused_solution.replace("337", "327")];
    let independent = "319876u.cut.B-AC~331234u.cut.B-D~359999u.cut.B-E";
    assert_eq!(
        plagiarism_matches(&[paused_solution, independent, &last_digit, &other_digit])
            .iter()
            .map(Option::is_some)
            .collect::<Vec<_>>(),
        [true, false, true, true]
    );
}

#[test]
fn only_the_copied_solution_is_flagged_in_a_large_class() {
    let published = publish("[[item]]\nexercise = 'exercise/two-leaders'");
    // Students pause the simulation after a whole number of animation frames, so two students often
    // perform an action at the same simulated time by chance.
    let frames = |student, draw| below(Random::new(student).draw(Purpose::Choice, 0, 0, draw), 60);
    let solution = |student: u64| {
        let times = [0, 1, 2].map(|step| 300_101 + 833 * (60 * step + frames(student, step)));
        format!("{}u cut B-AC ~ {}u cut B-D ~ {}u cut B-E", times[0], times[1], times[2])
    };
    let links = (0..100).map(|student| {
        let mut submission = new_submission(&published, &format!("s{student}"), "");
        solve(&published, &mut submission, 0, &solution(if student == 90 { 7 } else { student }));
        submission.encode()
    });
    assert_eq!(flagged_rows(&grade(&published, &links.collect::<Vec<_>>().join("\n"))), [7, 90]);
}

#[test]
fn only_long_identical_text_and_code_are_flagged() {
    let published = publish("[[item]]\nquestion = 'Why?'\ntype = 'text'\n[[item]]\nlab = 'test/1'");
    let essay = "The two leaders have different terms, and any two majorities share a server, so \
                 the older leader can never collect enough acknowledgments to commit an entry.";
    let code: String = (0..40).map(|it| format!("let value{it} = {it};\n")).collect();
    let answers = [
        ("Majorities intersect.", "vote();"),
        ("Majorities intersect.", "vote();"),
        (essay, ""),
        (&essay.to_uppercase().replace(',', ""), ""),
        ("", &code),
        ("", &code.replace(" = ", "=").replace(";\n", "; // mine\n\n")),
    ];
    let links = answers.iter().enumerate().map(|(student, (text, code))| {
        let mut submission = new_submission(&published, &format!("s{student}"), "");
        submission.answer_mut("1").set_response(0, Response::Text((*text).into()));
        submission.answer_mut("2").source = (*code).into();
        submission.encode()
    });
    assert_eq!(
        flagged_rows(&grade(&published, &links.collect::<Vec<_>>().join("\n"))),
        [2, 3, 4, 5]
    );
}
