//! Grades a class in random sequences of ordinary steps, and compares it with a reference model.
//!
//! After each step:
//!
//! 1. Each final grade and comment equals the model's, or the grade is withheld.
//! 2. The grade is final, except in the situations that [`course::Review`] names.
//! 3. Exporting and importing without edits changes nothing.
//! 4. File order, repeated files and a link's route change nothing.
//! 5. A decision about one student's work never changes another student's result.
//! 6. An edit in a sheet equals the same decision in the page.
//! 7. Each edited cell appears once in the report.
//! 8. Removing a file right after adding it restores everything.
//!
//! At each export for an LMS:
//!
//! 9. A grade that was changed in the LMS is not replaced without a decision.
//! 10. After a fresh download, every other final grade arrives, in the chosen scale.
//! 11. A comment that was typed in Moodle stays as it is.
//! 12. After a fresh download, every other comment of such a grade arrives.
//! 13. Once the teacher keeps the LMS's grade, it is not held until Quorate's changes.
//! 14. After a fresh download, the teacher is told if outdated feedback stays with a final grade.

mod course;
mod desk;
mod files;
mod lms;
mod rare;
mod released;
mod steps;

use quorate_assignment::Gradebook;
use quorate_test_tiers::by_tier;

use course::{Expected, NAMES, id};
use desk::{Desk, Final, Results, results, student_in};
use files::{MISLISTED, WRONG_ID};
use steps::{Roster, Sequence};

const STEPS: usize = 14;
/// The number of the checks of invariants 3 and 4. A random step gets at most one.
const OTHER_CHECKS: usize = 3;
type Checked = Result<(), String>;

fn ensure_same<T: PartialEq + std::fmt::Debug>(rule: &str, one: &T, other: &T) -> Checked {
    if one == other { Ok(()) } else { Err(format!("{rule}:\n{one:?}\n{other:?}")) }
}

/// The results, and the state of each row in an order that does not depend on the files.
fn snapshot(book: &Gradebook) -> Result<(Results, Vec<String>), String> {
    let mut rows = Vec::from_iter(book.rows().iter().map(|row| {
        let attempt = row.submission.as_ref().map(|work| work.created);
        let scores = Vec::from_iter(row.marks.iter().map(|mark| mark.points.to_string()));
        let state = (row.counts_toward_grade(), row.needs_review(), row.total_override);
        format!("{:?} {attempt:?} {scores:?} {state:?}", student_in(row))
    }));
    rows.sort();
    Ok((results(book)?, rows))
}

impl Sequence {
    /// Invariants 1 and 2, for one student.
    fn check_student(&self, student: usize, results: &Results) -> Checked {
        let checked = self.compare(student, self.course.expected(student), results);
        if checked.is_err() && self.is_restructured {
            let expected = self.course.without_reworded_scores(student);
            return self.compare(student, expected, results).or(checked);
        }
        checked
    }

    fn compare(&self, student: usize, expected: Expected, results: &Results) -> Checked {
        let Some(Final { grade, comment, student_id: shown_id }) = results.get(&student) else {
            if !expected.reviews.is_empty() || expected.result.is_none() {
                return Ok(());
            }
            return Err(format!("2: student {student} is withheld, but has {expected:?}"));
        };
        let shown = grade.parse().ok().map(|grade| (grade, comment.clone()));
        let standing =
            self.course.standing_override(student).filter(|result| Some(result) == shown.as_ref());
        let meant = standing.or(expected.result);
        ensure_same(&format!("1: student {student}"), &shown, &meant)?;
        match self.roster {
            Roster::Mistaken if student == MISLISTED => ensure_same("1", &&**shown_id, &WRONG_ID),
            Roster::Mistaken | Roster::Correct => ensure_same("1: ID", shown_id, &id(student)),
            Roster::Names | Roster::Worksheet => Ok(()),
        }
    }

    /// Checks the grades against the model, and the invariant with the index `other`, if any.
    fn check(&mut self, other: usize) -> Checked {
        let book = self.desk.open();
        let before = snapshot(&book)?;
        let explain = |error: String| {
            let rows = book.rows().iter().map(|row| (row.label(), book.row_notes(row)));
            format!("{error}\n{:?}", Vec::from_iter(rows.filter(|(_, notes)| !notes.is_empty())))
        };
        for student in 0..NAMES.len() {
            self.check_student(student, &before.0).map_err(explain)?;
        }
        let same = |rule, mut desk: Desk| ensure_same(rule, &before, &snapshot(&desk.open())?);

        let mut desk = self.desk.clone();
        match other {
            0 => {
                let sheet = desk.export();
                let mut other = desk.with_only(&sheet);
                ensure_same("3: titles", &sheet.0[0], &other.export().0[0])?;
                same("3: another computer", other)
            }
            1 => {
                let sheet = desk.export();
                desk.import(sheet.file());
                let [mut old, mut new] = [sheet, desk.export()].map(|sheet| sheet.0[0].clone());
                old.sort();
                new.sort();
                ensure_same("3: titles", &old, &new)?;
                same("3: the same computer", desk)
            }
            2 => {
                desk.files.push(desk.files.first().map_or_else(Default::default, Clone::clone));
                desk.files.retain(|(name, _)| !name.is_empty());
                self.dice.shuffle(&mut desk.files);
                self.dice.shuffle(&mut desk.sheets);
                same("4", desk)
            }
            _ => Ok(()),
        }
    }
}

/// Returns the first violation, with the steps that led to it.
fn run(seed: u64) -> Checked {
    run_sequence(Sequence::new(seed)).map_err(|error| format!("seed {seed}: {error}"))
}

fn run_sequence(mut sequence: Sequence) -> Checked {
    for _ in 0..STEPS {
        let checked = sequence.step().and_then(|()| sequence.use_lms());
        let other = sequence.dice.below(OTHER_CHECKS + 1);
        let checked = checked.and_then(|()| sequence.check(other));
        checked.map_err(|error| format!("{error}\n{}", sequence.log.join("\n")))?;
    }
    Ok(())
}

#[test]
fn gradebook_follows_the_model() {
    for seed in 0..by_tier(6, 60) {
        run(seed).unwrap_or_else(|error| panic!("{error}"));
    }
}

#[test]
fn withholding_every_grade_violates_the_model() {
    let mut sequence = Sequence::new(0);
    while sequence.links.is_empty() {
        sequence.step().expect("a valid step");
    }
    assert!(
        (0..NAMES.len()).any(|student| sequence.check_student(student, &Results::new()).is_err())
    );
}

/// Runs the sequences from `FIRST` to `LAST`, and lists every violation before it fails.
#[test]
#[ignore = "takes as long as it is told to"]
fn generator_of_violations() {
    let bound = |name| std::env::var(name).expect(name).parse::<u64>().expect(name);
    let mut failed = Vec::new();
    for seed in bound("FIRST")..=bound("LAST") {
        if let Err(error) = run(seed) {
            println!("{error}\n");
            failed.push(seed);
        }
    }
    assert!(failed.is_empty(), "these seeds violate the model: {failed:?}");
}
