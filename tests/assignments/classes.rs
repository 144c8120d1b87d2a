//! Generates classes with known grades, and grades them in every supported input form.

use std::collections::BTreeMap;

use quorate_assignment::{
    Archive, CsvFormat, FileContent, Gradebook, Input, InputRole, Lms, Progress,
    PublishedAssignment, Response, Table, Tally, read_archive,
};
use quorate_core::random::{Purpose, Random, below};
use quorate_test_tiers::by_tier;

use super::common::{grade_inputs, grade_with_scores, overwrite_all, publish, text_input};
use super::xlsx::{archive, workbook};

pub(super) const STUDENTS: usize = 12;
/// Item `n` is worth 2^n points, so each grade corresponds to one set of correct answers.
const ITEMS: usize = 4;

#[derive(Clone, Copy, Debug)]
enum Form {
    Links,
    Files,
    Letters,
    Folder,
    MoodleZip,
    CanvasZip,
    Csv,
    Semicolons,
    Workbook,
    Survey,
    CanvasQuiz,
    Worksheet,
}

const FORMS: [Form; 12] = {
    use Form::*;
    [
        Links, Files, Letters, Folder, MoodleZip, CanvasZip, Csv, Semicolons, Workbook, Survey,
        CanvasQuiz, Worksheet,
    ]
};

pub(super) struct Dice {
    seed: u64,
    draws: u64,
}

impl Dice {
    pub(super) const fn new(seed: u64) -> Self {
        Self { seed, draws: 0 }
    }

    pub(super) fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())]
    }

    pub(super) fn below(&mut self, bound: usize) -> usize {
        self.draws += 1;
        below(Random::new(self.seed).draw(Purpose::Choice, 0, 0, self.draws), bound as u64) as usize
    }

    pub(super) fn shuffle<T>(&mut self, items: &mut [T]) {
        (1..items.len()).for_each(|index| items.swap(index, self.below(index + 1)));
    }
}

pub(super) struct Attempt {
    pub(super) student: usize,
    pub(super) number: usize,
    pub(super) is_last: bool,
    entered_id: String,
    pub(super) link: String,
}

pub(super) fn id(student: usize) -> String {
    (1001 + student).to_string()
}

pub(super) fn name(student: usize) -> String {
    format!("{} {}", ["Ada", "Bo", "Zoë", "伟"][student % 4], ["Ash", "Li", "O'Neil"][student / 4])
}

/// Returns the attempts in random order, and the grade for each student's last attempt.
pub(super) fn generate(
    published: &PublishedAssignment,
    is_clean: bool,
    has_dates: bool,
    dice: &mut Dice,
) -> (Vec<Attempt>, Vec<usize>) {
    let mut attempts = Vec::new();
    let mut grades = vec![0; STUDENTS];
    for (student, grade) in grades.iter_mut().enumerate() {
        let mut progress = Progress::new(published.student_copy().clone());
        let count = [0, 1, 1, 1, 2, 3][dice.below(6)];
        let is_dated = has_dates && (is_clean || dice.below(5) > 0);
        for number in 1..=count {
            let fault = (!is_clean).then(|| dice.below(16));
            let entered_id = match fault {
                Some(0) => id(student + 500),
                Some(1) => id((student + 1) % STUDENTS),
                _ => id(student),
            };
            *grade = dice.below(1 << ITEMS);
            for item in 0..ITEMS {
                let answer = progress.submission.answer_mut(&(item + 1).to_string());
                answer.set_response(0, Response::Choices(vec![*grade >> item & 1]));
            }
            progress.submission.student_id.clone_from(&entered_id);
            progress.submission.name = name(student);
            if is_dated {
                progress.prepare_submission((1_000 * number + student) as u64);
            }
            let mut link = progress.submission.link("https://example.org/");
            match fault {
                Some(2) => link.truncate(link.len() - 20),
                Some(3) => link.replace_range(90..94, ""),
                _ => {}
            }
            attempts.push(Attempt { student, number, is_last: number == count, entered_id, link });
        }
    }
    dice.shuffle(&mut attempts);
    (attempts, grades)
}

fn table(header: &str, rows: impl Iterator<Item = String>) -> String {
    [header.to_owned()].into_iter().chain(rows).collect::<Vec<_>>().join("\r\n")
}

fn unzip(bytes: &[u8]) -> Vec<Input> {
    match read_archive(bytes).expect("a valid archive") {
        Archive::Workbook(content) => {
            vec![Input::new("class.xlsx", content, InputRole::Selected)]
        }
        Archive::Files(files) => Vec::from_iter(files.into_iter().map(|(path, bytes)| {
            let text = String::from_utf8(bytes.expect("a valid entry")).expect("UTF-8");
            Input::new(
                &String::from_utf8_lossy(&path.bytes),
                FileContent::Text(text),
                InputRole::Collected,
            )
        })),
    }
}

/// Returns an attempt's file name, and the text of its file or row.
fn write_attempt(
    form: Form,
    Attempt { student, number, entered_id, link, .. }: &Attempt,
) -> (String, String) {
    let id = id(*student);
    let name = name(*student);
    let file = format!("Homework-{entered_id}-submission ({}).txt", 99 - 3 * student - number);
    let file = match form {
        Form::MoodleZip => format!("{name}_{student}_assignsubmission_file_/{file}"),
        Form::CanvasZip => {
            let name: String = name.to_lowercase().replace('\'', "").rsplit(' ').collect();
            format!("{name}_LATE_{student}_{number}_{file}")
        }
        _ => file,
    };
    let text = match form {
        Form::Letters => format!("Dear Dr. Elm,\n\nMy answer, at last:\n{link}\n\nBest,\n{name}"),
        Form::CanvasZip => format!("<p style=\"a: b; c: d;\">\n<a href=\"{link}\">{link}</a>"),
        Form::Csv => format!("{id},{name},{link},\"a = 1;\nb = 2;\nc = 3;\""),
        Form::Semicolons => format!("00{id};\"{name}\";{link}"),
        Form::Workbook => sheet_row([&id, &name, link]),
        Form::Survey => {
            format!("11/{}/2026 {}:00:00,{name},{link}", 8 + number, 12 - number)
        }
        Form::CanvasQuiz => format!("{name},{student},{id},{number},{link}"),
        Form::Worksheet => format!("Participant {student},{name},,15.00,<p>{link}</p>"),
        _ => link.clone(),
    };
    (file, text)
}

pub(super) fn sheet_row(cells: [&str; 3]) -> String {
    let cells = cells.map(|it| format!("<c t='inlineStr'><is><t>{it}</t></is></c>"));
    format!("<row>{}</row>", cells.concat())
}

fn write_class(form: Form, attempts: &[&Attempt]) -> Vec<Input> {
    let files = || attempts.iter().map(|attempt| write_attempt(form, attempt));
    let rows = || files().map(|(_, text)| text);
    let csv = |header| vec![text_input("class.csv", &table(header, rows()), InputRole::Selected)];
    let each = |role| files().map(|(name, text)| text_input(&name, &text, role)).collect();
    let mut inputs = match form {
        Form::Links => vec![text_input("", &table("", rows()), InputRole::Selected)],
        Form::Files | Form::Letters => each(InputRole::Selected),
        Form::Folder => each(InputRole::Collected),
        Form::MoodleZip | Form::CanvasZip => unzip(&archive(files())),
        Form::Csv => csv("Student ID,Name,Link,Comment"),
        Form::Semicolons => csv("\u{feff}学号;姓名;链接"),
        Form::Workbook => unzip(&workbook(
            table(&sheet_row(["ID number", "Name", "Link"]), rows()).as_bytes(),
            "",
        )),
        Form::Survey => csv("Timestamp,Your name,Link"),
        Form::CanvasQuiz => csv("name,id,sis_id,attempt,71: Paste your link"),
        Form::Worksheet => csv("Identifier,Full name,Grade,Maximum Grade,Online text"),
    };
    let roster = (0..STUDENTS).map(|it| format!("{},{it},{}", name(it), id(it)));
    let roster = table("Student,ID,SIS User ID\n,,,Manual Posting\nPoints Possible,,", roster);
    inputs.push(text_input("roster.csv", &roster, InputRole::Selected));
    inputs
}

fn exported_grades(book: &Gradebook) -> BTreeMap<String, String> {
    let plan = overwrite_all(book, Lms::Canvas);
    let rows = Table::parse(&plan.file(0)).rows;
    assert_eq!(rows.len() + plan.preview().withheld, 2 + STUDENTS);
    rows[2..].iter().map(|row| (row.cells[2].clone(), row.cells[5].clone())).collect()
}

pub(super) fn quiz() -> PublishedAssignment {
    let question = "type = 'single'\nchoices = ['No', 'Yes']\ncorrect = [2]";
    let items = (0..ITEMS)
        .map(|it| format!("[[item]]\nquestion = '{it}?'\npoints = {}\n{question}", 1 << it));
    publish(&table("", items))
}

fn check_class(seed: u64, is_clean: bool) {
    let published = quiz();
    let mut dice = Dice::new(seed);
    let (attempts, grades) = generate(&published, is_clean, true, &mut dice);
    for form in FORMS {
        let context = format!("seed {seed}, {form:?}");
        let attempts = attempts.iter().filter(|it| it.is_last || !matches!(form, Form::Worksheet));
        let attempts: Vec<_> = attempts.collect();
        let mut inputs = write_class(form, &attempts);
        dice.shuffle(&mut inputs);
        let book = grade_inputs(&published, inputs);
        let Tally { graded, superseded, needs_review } = Tally::of(book.rows());
        assert_eq!(graded + superseded + needs_review, attempts.len(), "{context}");
        let flags: Vec<_> = book.rows().iter().flat_map(|row| &row.flags).collect();
        assert!(!is_clean || (flags.is_empty() && needs_review == 0), "{context}: {flags:?}");
        let exported = exported_grades(&book);
        for (student, grade) in grades.iter().enumerate() {
            let mut rows =
                book.rows().iter().filter(|row| row.is_matched() && row.student_id == id(student));
            let expected =
                (!rows.any(quorate_assignment::Row::needs_review)).then(|| grade.to_string());
            assert_eq!(
                exported.get(&id(student)),
                expected.as_ref(),
                "{context}: {}",
                name(student)
            );
        }
        let reimported = grade_with_scores(&published, &[], Some(&book.to_csv(CsvFormat::Full)));
        assert_eq!(exported_grades(&reimported), exported, "{context}");
        assert_eq!(Tally::of(reimported.rows()), Tally::of(book.rows()), "{context}");
    }
}

#[test]
fn clean_class_is_graded_without_flags() {
    (0..by_tier(1, 10)).for_each(|seed| check_class(seed, true));
}

#[test]
fn every_grade_is_right_or_withheld_for_review() {
    (2..by_tier(3, 44)).for_each(|seed| check_class(seed, false));
}
