//! Writes the definition, the links, the rosters and the downloads of a modeled course.

use std::fmt::Write;

use quorate_assignment::{PublishedAssignment, Response};

use super::super::common::new_submission;
use super::course::{Attempt, CHOICES, Course, NAMES, Question, id};
use super::desk::File;
use super::lms::{MAXIMUM, Record, Server};

/// The student whose ID is wrong in the first roster.
pub(super) const MISLISTED: usize = 3;
pub(super) const WRONG_ID: &str = "1040";

/// The items have no `id` keys, so their IDs are their positions.
pub(super) fn definition(questions: &[Question]) -> String {
    let mut text = String::new();
    for &Question { id, is_essay, wording, first_choice, correct, points } in questions {
        let _ = writeln!(text, "[[item]]\nquestion = 'Question {id}.{wording}'\npoints = {points}");
        if is_essay {
            text += "type = 'text'\n";
            continue;
        }
        let choices =
            (0..CHOICES).map(|place| format!("{id}/{}", (first_choice + place) % CHOICES));
        let correct = 1 + (correct + CHOICES - first_choice) % CHOICES;
        let choices = Vec::from_iter(choices);
        let _ = writeln!(text, "type = 'single'\nchoices = {choices:?}\ncorrect = [{correct}]");
    }
    text
}

/// Returns the link of the course's latest attempt. Its creation time is its index.
pub(super) fn link(course: &Course, published: &PublishedAssignment) -> String {
    let Attempt { author, typed_id, answers, .. } = course.attempts.last().expect("an attempt");
    let mut work = new_submission(published, typed_id, NAMES[*author]);
    for (position, question) in (1..).zip(&course.questions) {
        let Some(answer) = answers[&question.id].1 else { continue };
        let response = if question.is_essay {
            Response::Text(format!("Essay {answer} on {}", question.id))
        } else {
            Response::Choices(vec![(answer + CHOICES - question.first_choice) % CHOICES])
        };
        work.answer_mut(&format!("{position}")).set_response(0, response);
    }
    work.created = Some(course.attempts.len() as u64 - 1);
    work.first_created = Some(*author as u64);
    work.encode()
}

fn table(name: &str, header: &str, rows: impl Iterator<Item = String>) -> File {
    (name.to_owned(), rows.fold(header.to_owned(), |text, row| format!("{text}\n{row}")))
}

pub(super) fn roster(is_correct: bool) -> File {
    let rows = NAMES.iter().enumerate().map(|(student, name)| {
        let id = if student == MISLISTED && !is_correct { WRONG_ID.into() } else { id(student) };
        format!("{id},{name},s{student}@example.org,Seat {student}")
    });
    table("roster.csv", "Student ID,Name,Email,Place", rows)
}

pub(super) fn roster_of_names(order: &[usize]) -> File {
    let rows = order.iter().map(|&student| format!("{},Seat {student}", NAMES[student]));
    table("roster.csv", "Name,Place", rows)
}

/// A Moodle worksheet with each student's latest link. `hour` stands for the time zone.
pub(super) fn worksheet(course: &Course, links: &[String], hour: usize, server: &Server) -> File {
    let rows = NAMES.iter().enumerate().map(|(student, name)| {
        let work = match course.attempts_of(student).last() {
            Some(last) => {
                format!("Submitted for grading,2027-03-08 {hour}:{last:02},{}", links[last])
            }
            None => "No submission,-,".into(),
        };
        let record = &server.records[student];
        let grade = grade(record);
        let date = date(record);
        format!(
            "Participant 4{student},{name},s{student}@example.org,Seat {student},{grade},{MAXIMUM},\
             {work},{date},{}",
            comment(record)
        )
    });
    let header = "Identifier,Full name,Email address,Place,Grade,Maximum grade,Status,\
                  Last modified (submission),Online text,Last modified (grade),Feedback comments";
    table(&format!("worksheet-{}.csv", course.time), header, rows)
}

fn grade(record: &Record) -> String {
    record.grade.map_or_default(|grade| grade.to_string())
}

fn date(record: &Record) -> String {
    match record.modified {
        Some(minute) => format!("2027-04-01 {}:{:02}", 10 + minute / 60, minute % 60),
        None => "-".into(),
    }
}

/// Moodle's download has only the text, without the tags.
fn comment(record: &Record) -> String {
    let pieces = record.comment.split('<');
    pieces.map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text)).collect()
}

/// The worksheet of a course that collects the work elsewhere.
pub(super) fn worksheet_with_ids(server: &Server) -> String {
    let rows = NAMES.iter().zip(&server.records).enumerate().map(|(student, (name, record))| {
        let cells = [id(student), grade(record), date(record), comment(record)].join(",");
        format!("Participant 4{student},{name},No submission,{MAXIMUM},{cells}")
    });
    let header = "Identifier,Full name,Status,Maximum grade,ID number,Grade,\
                  Last modified (grade),Feedback comments";
    table("", header, rows).1
}

pub(super) fn canvas_gradebook(server: &Server) -> File {
    let rows = NAMES.iter().zip(&server.records).enumerate().map(|(student, (name, record))| {
        format!("{name},5{student},{},Seat {student},{}", id(student), grade(record))
    });
    let header =
        format!("Student,ID,SIS User ID,Section,Homework (8)\nPoints Possible,,,,{MAXIMUM}");
    table("canvas.csv", &header, rows)
}

/// Moodle's download of each student's latest link.
pub(super) fn archive(course: &Course, links: &[String]) -> Vec<File> {
    let files = NAMES.iter().enumerate().filter_map(|(student, name)| {
        let path = format!("{}.zip/{name}_4{student}_assignsubmission_file_a.txt", course.time);
        Some((path, links[course.attempts_of(student).last()?].clone()))
    });
    files.collect()
}

/// The responses to a form that has every link.
pub(super) fn form(course: &Course, links: &[String]) -> File {
    let rows = course.attempts.iter().zip(links).enumerate().map(|(minute, (attempt, link))| {
        format!("2027-03-08 10:{minute:02},{},{},{link}", attempt.typed_id, NAMES[attempt.author])
    });
    table(&format!("form-{}.csv", course.time), "Timestamp,Student ID,Name,Link", rows)
}
