//! Opens what a release stored and exported at the end of random sequences.
//!
//! `tests/released/sequences-VERSION.txt` has one compressed [`Recorded`] per line. To record a
//! release, run the generator with `SEQUENCES` set to the new file.

use std::rc::Rc;

use quorate_assignment::Decisions;
use quorate_scenario::deflate::{Framing, pack, unpack};

use super::super::common::{open_old, publish};
use super::desk::{Desk, File, Results, results, student_in};
use super::steps::Sequence;
use super::{STEPS, files};

/// The seed, the items, the files, the spreadsheets, the stored decisions, an export, and the
/// results on which the release and the model agreed: in that browser, with the export alone, and
/// after removing the last spreadsheet.
type Recorded = (u64, String, Vec<File>, Vec<File>, Decisions, File, [Results; 3]);

fn record(seed: u64) -> Recorded {
    let mut sequence = Sequence::new(seed);
    let mut last_valid = (sequence.course.clone(), sequence.desk.clone(), sequence.roster);
    let mut undone = Results::new();
    let agreed = |sequence: &Sequence, mut desk: Desk| {
        let all = results(&desk.open()).unwrap_or_default();
        let mut agreed = all.clone();
        agreed.retain(|student, _| sequence.check_student(*student, &all).is_ok());
        agreed
    };
    for _ in 0..STEPS {
        let before = agreed(&sequence, sequence.desk.clone());
        if sequence.step().is_err() {
            break;
        }
        let (_, desk, _) = &last_valid;
        let is_import = sequence.desk.sheets.len() == desk.sheets.len() + 1
            && sequence.desk.files == desk.files;
        undone = if is_import { before } else { Results::new() };
        last_valid = (sequence.course.clone(), sequence.desk.clone(), sequence.roster);
    }
    (sequence.course, sequence.desk, sequence.roster) = last_valid;

    let mut desk = sequence.desk.clone();
    let stored = agreed(&sequence, desk.clone());
    desk.open();
    let export = desk.clone().export();
    let exported = agreed(&sequence, desk.with_only(&export));
    let items = files::definition(&sequence.course.questions);
    (seed, items, desk.files, desk.sheets, desk.saved, export.file(), [stored, exported, undone])
}

#[test]
#[ignore = "records a release"]
fn generator_of_released_sequences() {
    let count = std::env::var("COUNT").map_or(200, |count| count.parse().expect("a number"));
    let lines = (0..count)
        .map(|seed| pack(&serde_json::to_vec(&record(seed)).expect("JSON"), Framing::Zlib) + "\n");
    let path = std::env::var("SEQUENCES").expect("SEQUENCES names the file");
    std::fs::write(path, lines.collect::<String>()).expect("a writable file");
}

#[test]
fn sequences_of_1_10_keep_their_correct_grades() {
    check_record("1.10.0", |desk, mut old| open_old(&mut desk.read(), &mut old, &mut desk.saved));
}

#[test]
fn sequences_of_1_11_keep_their_correct_grades() {
    check_record("1.11.0", |desk, decisions| desk.saved = decisions);
}

#[test]
fn sequences_of_1_12_keep_their_correct_grades() {
    check_record("1.12.0", |desk, decisions| desk.saved = decisions);
}

/// `restore` gives a desk the decisions that the release stored.
fn check_record(version: &str, restore: fn(&mut Desk, Decisions)) {
    let path = quorate_tests::repository().join(format!("tests/released/sequences-{version}.txt"));
    let mut differences = Vec::new();
    for line in std::fs::read_to_string(path).expect("the record").lines() {
        let json = unpack(line, Framing::Zlib, 1 << 24).expect("a compressed line");
        let (seed, items, files, sheets, decisions, export, expected): Recorded =
            serde_json::from_slice(&json).expect("a sequence");
        let published = Rc::new(publish(&items));
        let mut stored = Desk { files, sheets, saved: Decisions::new(), ..Desk::new(published) };
        restore(&mut stored, decisions);
        let exported =
            Desk { files: vec![], sheets: vec![export], saved: Decisions::new(), ..stored.clone() };
        let mut undone = stored.clone();
        undone.remove_last_sheet();
        for (case, (mut desk, expected)) in
            [stored, exported, undone].into_iter().zip(expected).enumerate()
        {
            let book = desk.open();
            let results = results(&book).expect("one grade per student");
            for (student, old) in expected.iter().filter(|(it, old)| results.get(it) != Some(old)) {
                let rows = book.rows().iter().filter(|row| student_in(row) == Some(*student));
                let notes = Vec::from_iter(rows.map(|row| book.row_notes(row)));
                let new = results.get(student);
                differences.push(format!("seed {seed}, case {case}: {old:?}, {new:?}, {notes:?}"));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
}
