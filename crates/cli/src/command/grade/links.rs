//! Prints the result of each link to a standalone exercise.

use quorate_assignment::{Document, Input, LinkReport, LinkResult, Outcome};
use quorate_core::{Tick, phrase, text, tr};
use quorate_lesson::Assignment;
use serde::Serialize;

use super::{GlobalOptions, Options, Out};
use crate::assignment::CATALOG;
use crate::error::abbreviate;
use crate::language::language;
use crate::out::{note, warning};
use crate::progress::Progress;
use crate::style::{self, Line, pad_right, width};
use crate::{CliError, Status, interrupt};

#[derive(Serialize)]
struct GradeReport<'a> {
    rows: Vec<Row<'a>>,
    /// The input's column headers.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    columns: &'a [String],
    /// The headers of the columns that contain student names.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    name_columns: &'a [String],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    warnings: &'a [String],
}

#[derive(Serialize)]
struct Row<'a> {
    line: usize,
    name: &'a str,
    exercise: &'a str,
    pass: bool,
    stars: u8,
    actions: Option<usize>,
    digest: Option<String>,
    reason: Option<&'a str>,
    judged: bool,
    time: Option<Tick>,
    right: usize,
    questions: usize,
    same_as: Option<usize>,
    signed: &'a str,
    copy_of: Option<usize>,
    /// The cells of the input row, or `None` if the input contains only links.
    #[serde(skip_serializing_if = "Option::is_none")]
    cells: Option<&'a [String]>,
}

impl<'a> Row<'a> {
    fn new(grade: &'a LinkResult, report: &LinkReport) -> Self {
        let pass = grade.outcome == Outcome::Solved;
        let stars = match grade.actions.zip(grade.best_action_count.map(usize::from)) {
            _ if !pass => 0,
            Some((actions, optimal_count)) if actions > 2 * optimal_count => 1,
            Some((actions, optimal_count)) if actions > optimal_count => 2,
            _ => 3,
        };
        Self {
            line: grade.line,
            name: &grade.name,
            exercise: &grade.exercise,
            pass,
            stars,
            actions: grade.actions,
            digest: grade.digest.map(|digest| format!("{digest:x}")),
            reason: (!grade.reason.is_empty()).then_some(&grade.reason),
            judged: grade.outcome != Outcome::Ungradable,
            time: grade.solved_at,
            right: grade.correct_answers,
            questions: grade.questions,
            same_as: grade.same_as,
            signed: &grade.name_in_link,
            copy_of: grade.copy_of,
            cells: (!report.columns.is_empty()).then_some(&grade.cells),
        }
    }
}

/// Reports the result of each link to a standalone exercise, without grouping links by student.
pub(super) fn grade(
    input: &Input,
    reference: Option<&Assignment>,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let language = globals.language;
    let mut report = LinkReport::new(&input.content, reference, &CATALOG, language);
    require_links(report.rows(), &input.name)?;
    report.warnings.iter().for_each(|text| warning(text));
    interrupt::install_handler();
    let mut progress =
        Progress::new(globals, phrase!("submissions"), Some(report.rows().len() as u64));
    while !interrupt::is_requested() && report.step() {
        progress.update(report.results().len() as u64, String::new);
    }
    drop(progress);
    let grades = report.results();
    let solved = grades.iter().filter(|grade| grade.outcome == Outcome::Solved).count();
    let status = match (interrupt::is_requested(), solved == grades.len()) {
        (true, _) => Status::Interrupted,
        (false, true) => Status::Success,
        (false, false) => Status::Violation,
    };
    if globals.json {
        out.json(&GradeReport {
            rows: grades.iter().map(|grade| Row::new(grade, &report)).collect(),
            columns: &report.columns,
            name_columns: &report.name_columns,
            warnings: &report.warnings,
        });
    } else if options.csv {
        report.describe().inspect(|description| note(description));
        out.text(&report.to_csv());
    } else {
        if let Some(description) = report.describe().filter(|_| !globals.quiet) {
            out.paragraph(style::DIM, &description);
        }
        print(grades, globals, out);
        out.verdict(
            status,
            &globals.render(text!(
                "{solved} of {count} submission solved the exercise"
                    | "{solved} of {count} submissions solved the exercise",
                count = grades.len()
            )),
        );
    }
    Ok(status)
}

fn require_links(rows: &[LinkResult], name: &str) -> Result<(), CliError> {
    let mut cells = rows.iter().flat_map(|row| row.cells.iter());
    let has_submissions = cells.any(|it| Document::detect(it) == Some(Document::Submission));
    let is_exercise_link = |link: &str| !link.is_empty() && Document::detect(link).is_none();
    if has_submissions && !rows.iter().any(|row| is_exercise_link(&row.link)) {
        return Err(CliError::new(tr!(
            language(),
            "the file contains submissions for an assignment, not a standalone exercise"
        ))
        .at(name)
        .help(tr!(language(), "pass the assignment definition with --assignment")));
    }
    if rows.iter().all(|row| row.link.is_empty()) {
        let found = rows.first().map_or("", |row| &row.name);
        let error = match found {
            "" => CliError::new(tr!(language(), "the file contains no submission links")),
            _ => CliError::new(tr!(
                language(),
                "the file contains no submission links; it starts with “{text}”",
                text = abbreviate(found)
            )),
        };
        return Err(error.at(name).help(tr!(
            language(),
            "pass one link per line, or a CSV file with a column of links"
        )));
    }
    Ok(())
}

/// Prints one row per submission. With `--quiet`, correct submissions are omitted.
fn print(grades: &[LinkResult], globals: &GlobalOptions, out: &mut Out) {
    /// The maximum column width. Longer cells overflow.
    const COLUMN_MAX: usize = 20;
    let visible_grades =
        || grades.iter().filter(|grade| !globals.quiet || grade.outcome != Outcome::Solved);
    let cells = |grade: &LinkResult| {
        [
            grade.name.clone(),
            grade.exercise.clone(),
            grade.outcome.label().as_str(language()).to_owned(),
        ]
    };
    let widths = [0, 1, 2].map(|column| {
        visible_grades()
            .map(|grade| width(&cells(grade)[column]))
            .max()
            .unwrap_or(0)
            .min(COLUMN_MAX)
    });
    for grade in visible_grades() {
        let outcome_style = match grade.outcome {
            Outcome::Solved => style::SUCCESS,
            Outcome::Ungradable => style::WARNING,
            _ => style::ERROR,
        };
        let mut line = Line::default().styled(style::DIM, &format!("{:>3}  ", grade.line));
        let styles = [style::PLAIN, style::PLAIN, outcome_style];
        for ((cell, width), style) in cells(grade).iter().zip(widths).zip(styles) {
            if width > 0 {
                line = line.styled(style, &pad_right(cell, width)).plain("  ");
            }
        }
        out.print(&line.wrap().plain(&details(grade, globals)));
    }
}

fn details(grade: &LinkResult, globals: &GlobalOptions) -> String {
    let is_solved = grade.outcome == Outcome::Solved;
    let details = [
        grade
            .actions
            .filter(|_| is_solved)
            .map(|actions| text!("{count} action" | "{count} actions" as grade, count = actions)),
        (grade.questions > 0).then(|| {
            text!(
                "correct answers: {right} of {all}",
                right = grade.correct_answers,
                all = grade.questions
            )
        }),
        grade.copy_of.map(|line| text!("possible plagiarism: matches line {line}")),
    ];
    let details = details.into_iter().flatten().map(|text| globals.render(text));
    let name_in_link = Some(&grade.name_in_link).filter(|it| !it.is_empty() && **it != grade.name);
    let details =
        details.chain(name_in_link.map(|name| tr!(language(), "the name in the link is “{name}”")));
    let details: Vec<_> =
        details.chain((!grade.reason.is_empty()).then(|| grade.reason.clone())).collect();
    details.join(tr!(globals.language, "; "))
}
