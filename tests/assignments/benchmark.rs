//! Generates the input for the grading benchmark.
//!
//! ```text
//! cargo test -p quorate-tests --test workspace write_benchmark -- --ignored
//! time quorate grade target/tmp/class-300.csv --assignment target/tmp/benchmark.toml
//! time quorate grade target/tmp/class-3000.csv --assignment target/tmp/benchmark.toml
//! ```
//!
//! To include matching in the measurement, grade `roster-N.csv` and `class-N.zip` instead.

use std::fmt::Write;
use std::path::Path;

use quorate_assignment::Response;

use super::common::{attempts, new_submission, publish, solve};
use super::xlsx::archive;

const EXERCISES: [&str; 6] =
    ["two-leaders", "unanswered", "late-commit", "figure-8", "late-accept", "block-everybody"];
const QUESTIONS: &str = "
[[item]]\nquestion = 'Who?'\ntype = 'single'\nchoices = ['A', 'B']\ncorrect = [1]
[[item]]\nquestion = 'Which?'\ntype = 'multiple'\nchoices = ['A', 'B']\ncorrect = [1, 2]
[[item]]\nquestion = 'How many?'\ntype = 'number'\nanswer = 3
[[item]]\nquestion = 'Why?'\ntype = 'text'";

/// Writes an assignment with six exercises and four questions, and the submissions for two classes,
/// one of 300 students and one of 3,000. One in five solutions is wrong. The grader replays each
/// wrong solution for five simulated seconds.
#[test]
#[ignore = "generator"]
fn write_benchmark_classes() {
    let exercises = EXERCISES.map(|id| format!("[[item]]\nexercise = 'exercise/{id}'"));
    let items = exercises.join("\n") + QUESTIONS;
    let published = publish(&items);
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let write = |name: &str, text: &str| {
        std::fs::write(directory.join(name), text).expect("the directory should be writable");
    };
    write("benchmark.toml", &format!("version = 1\ntitle = 'Homework'\n{items}"));
    let mut class_csv = "Name,ID number,Link\n".to_owned();
    let mut roster = "Name,ID number\n".to_owned();
    let mut files = Vec::new();
    for student in 1..=3_000 {
        let mut submission = new_submission(&published, &student.to_string(), "");
        for (item, id) in EXERCISES.iter().enumerate() {
            let marker = if (student + item) % 5 == 0 { '-' } else { '+' };
            solve(&published, &mut submission, item, attempts(id, marker)[0]);
        }
        let essay = format!("Student {student} says that majorities intersect. ").repeat(10);
        for (id, response) in [
            ("7", Response::Choices(vec![student % 2])),
            ("8", Response::Choices(vec![0, 1])),
            ("9", Response::Text((student % 4).to_string())),
            ("10", Response::Text(essay)),
        ] {
            submission.answer_mut(id).set_response(0, response);
        }
        let _ = writeln!(roster, "Student {student},{student}");
        let folder = format!("Student {student}_{student}_assignsubmission_file_");
        files.push((folder + "/submission.txt", submission.encode()));
        let _ = writeln!(class_csv, "Student {student},{student},{}", submission.encode());
        if [300, 3_000].contains(&student) {
            write(&format!("class-{student}.csv"), &class_csv);
            write(&format!("roster-{student}.csv"), &roster);
            std::fs::write(directory.join(format!("class-{student}.zip")), archive(files.clone()))
                .expect("the directory should be writable");
        }
    }
}
