//! `quorate grade --assignment`: prints the gradebook of an assignment.

use quorate_assignment::{
    ChangeLine, CsvFormat, Decision, Decisions, EditOutcome, ExportPreview, FlagKind, Gradebook,
    HeldGrade, Input, LabResult, Mark, MarkStatus, Points, PublishedAssignment, Row, RowStatus,
    Tally,
};
use quorate_core::{Language, phrase, tr};
use quorate_guided_labs::{Depth, Step, TestPlan, TestReport, TestStatus};
use serde::Serialize;

use super::saved_results::SavedResults;
use super::test_batch::{TestBatch, tests_version};
use super::{GlobalOptions, Options, Out};
use super::{groups, lms};
use crate::assignment::CATALOG;
use crate::language::language;
use crate::out::{note, warning};
use crate::progress::Progress;
use crate::style::{self, Line};
use crate::table::Table;
use crate::{CliError, Status, interrupt, lab};

#[derive(Serialize)]
struct GradebookReport<'a> {
    assignment: &'a str,
    max_points: Points,
    items: Vec<ItemReport<'a>>,
    columns: &'a [String],
    students: Vec<StudentReport<'a>>,
    notes: Vec<String>,
    submissions: Tally,
    warnings: Vec<String>,
    export: ExportPreview,
    edits: Vec<ChangeLine>,
}

#[derive(Serialize)]
struct ItemReport<'a> {
    id: &'a str,
    title: &'a str,
    max_points: Points,
}

#[derive(Serialize)]
struct StudentReport<'a> {
    origin: &'a str,
    id: &'a str,
    name: &'a str,
    status: &'static str,
    points: Option<Points>,
    likely_copy: bool,
    notes: Vec<String>,
    marks: Vec<MarkReport<'a>>,
    cells: &'a [String],
    final_points: Option<Points>,
    needs_review: bool,
    comment: String,
}

#[derive(Serialize)]
struct MarkReport<'a> {
    status: &'static str,
    points: Points,
    reason: &'a str,
    text: Option<&'a str>,
}

pub(super) fn grade(
    published: &PublishedAssignment,
    inputs: Vec<Input>,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let times = lms::InputTimes::read(&inputs);
    let mut gradebook = Gradebook::new(published, inputs, &CATALOG, globals.language)
        .map_err(|error| CliError::new(error.render(globals.language)))?;
    if let Some(error) = gradebook.import_error() {
        return Err(CliError::new(error));
    }
    if gradebook.rows().is_empty() {
        return Err(CliError::new(tr!(
            language(),
            "the input contains no students or submissions"
        )));
    }
    times.set_time(&mut gradebook);
    gradebook.restore(Decisions::new());
    lms::require_history(&mut gradebook, options)?;
    groups::decide(&mut gradebook, options)?;
    interrupt::install_handler();
    let mut progress =
        Progress::new(globals, phrase!("submissions"), Some(gradebook.rows().len() as u64));
    while !interrupt::is_requested() && gradebook.step() {
        progress.update(gradebook.progress().0 as u64, String::new);
    }
    drop(progress);
    run_lab_tests(&mut gradebook, options, globals)?;
    if interrupt::is_requested() {
        // A partial gradebook would show zeros for the students who have not been graded yet.
        return Ok(Status::Interrupted);
    }
    // The lab tests can take longer than a download stays fresh.
    times.set_time(&mut gradebook);
    let export = options.lms.map(|name| lms::export(&mut gradebook, name.into(), &times, options));
    let export = export.transpose()?;
    let tally = globals.render(Tally::of(gradebook.rows()).text());
    let status = if gradebook.rows().iter().any(Row::is_rejected) {
        Status::Violation
    } else {
        Status::Success
    };
    if globals.json {
        out.json(&report(&gradebook));
    } else if options.csv || export.is_some() {
        gradebook.notes().iter().for_each(|text| note(text));
        edit_report(&gradebook, globals).iter().for_each(|text| note(text));
        let held = export.as_ref().map_or(&[][..], |(_, preview)| &preview.held);
        warnings(&gradebook, held).iter().for_each(|text| warning(text));
        export.iter().for_each(|(_, preview)| lms::report(&gradebook, preview));
        note(&tally);
        note(&summary(&gradebook, globals));
        out.text(&export.map_or_else(|| gradebook.to_csv(CsvFormat::Full), |(csv, _)| csv));
    } else {
        print(&gradebook, globals, out);
        out.paragraph(style::DIM, &tally);
        let summary = summary(&gradebook, globals);
        let is_open = |row: &Row| row.needs_review() || (row.is_absent() && row.total().is_none());
        if status == Status::Success && gradebook.rows().iter().any(is_open) {
            out.print(
                &Line::default()
                    .styled(style::WARNING, tr!(language(), "REVIEW: "))
                    .plain(&summary),
            );
        } else {
            out.verdict(status, &summary);
        }
    }
    Ok(status)
}

/// Reruns the tests on each submitted lab solution.
fn run_lab_tests(
    gradebook: &mut Gradebook,
    options: &Options,
    globals: &GlobalOptions,
) -> Result<(), CliError> {
    let mut saved = SavedResults::<LabResult>::open(options)?;
    let version = format!("{} {}", tests_version(), globals.language.tag());
    let keys: Vec<_> = gradebook.lab_jobs().iter().map(|job| job.cache_key(&version)).collect();
    let saved_count = keys.iter().filter_map(|key| saved.get(key)).count();
    let mut batch = TestBatch::new(keys.len(), saved_count, options, globals);
    for (index, key) in keys.iter().enumerate() {
        if let Some(result) = saved.get(key) {
            gradebook.set_lab_result(index, result.clone());
            continue;
        }
        let job = &gradebook.lab_jobs()[index];
        let step = lab::step(&job.name)?;
        let plan = TestPlan::new(step, Depth::Thorough).without_minimization();
        let plan = if job.runs_all_tests { plan } else { plan.stop_at_first_failure() };
        let Some(report) = batch.test(step, plan, &job.source) else { break };
        let result =
            report.map_or_else(LabResult::invalid, |it| lab_result(step, &it, globals.language));
        saved.save(key, &result)?;
        gradebook.set_lab_result(index, result);
    }
    Ok(())
}

fn lab_result(step: Step, report: &TestReport, language: Language) -> LabResult {
    let note = report.not_reached_note(step, language);
    let Some((test, failure)) = report.first_failure() else {
        return note.map_or(LabResult::Passed, LabResult::NotReached);
    };
    let mut reason = failure.describe(&step.tests()[test], language);
    if let Some(note) = note {
        reason = format!("{reason} {note}");
    }
    let failures = report.tests.iter().flat_map(|test| &test.failure);
    LabResult::Failed {
        reason,
        passed: report.count(TestStatus::Passed),
        total: report.tests.len(),
        unchecked: failures.filter(|failure| failure.is_unchecked).count(),
        not_reached: report.count(TestStatus::NotReached),
    }
}

/// Returns every message that can affect a grade. The rows that need review come last.
fn warnings(gradebook: &Gradebook, held: &[HeldGrade]) -> Vec<String> {
    let mut rows: Vec<&Row> = gradebook.rows().iter().collect();
    rows.sort_by_key(|row| row.needs_review());
    let notes = rows.into_iter().flat_map(|row| {
        let prefix = if row.needs_review() {
            tr!(language(), "Needs review: ").to_owned()
        } else {
            String::new()
        };
        let label = [prefix, row.label(), tr!(language(), ": ").to_owned()].concat();
        gradebook.row_notes(row).into_iter().map(move |text| format!("{label}{text}"))
    });
    let help = gradebook.rows().iter().any(Row::needs_review).then(|| {
        tr!(
            language(),
            "To review, export with --csv, fill in the last columns, and pass that file to \
             --scores."
        )
        .to_owned()
    });
    notes
        .chain(gradebook.unused_edits())
        .chain(groups::describe(gradebook, held))
        .chain(gradebook.export_warnings())
        .chain(help)
        .collect()
}

/// Lists and counts the edited cells of the imported files. Those that were applied are listed only
/// with `--verbose`.
fn edit_report(gradebook: &Gradebook, globals: &GlobalOptions) -> Vec<String> {
    let edits = gradebook.edited_cells();
    if edits.is_empty() {
        return Vec::new();
    }
    let mut lines = Vec::new();
    for ChangeLine { place, name, subject, values: [old, new], outcome, .. } in &edits {
        if let Some(outcome) = outcome.filter(|it| globals.verbose || *it != EditOutcome::Applied) {
            let outcome = outcome.label(globals.language);
            lines.push(format!("{place}: {name}: {subject}: {old} → {new} ({outcome})"));
        }
    }
    let count = |outcome| edits.iter().filter(|edit| edit.outcome == Some(outcome)).count();
    lines.push(tr!(
        globals.language,
        "Edited cells: {applied} applied, {conflicts} in conflict, {unused} without effect.",
        applied = count(EditOutcome::Applied),
        conflicts = count(EditOutcome::Conflict),
        unused = count(EditOutcome::NoEffect)
    ));
    lines
}

fn is_possible_plagiarism(row: &Row) -> bool {
    row.flags.iter().any(|flag| flag.kind == FlagKind::PossiblePlagiarism)
}

fn report(gradebook: &Gradebook) -> GradebookReport<'_> {
    let items = gradebook.items().iter();
    let students = gradebook.rows().iter().enumerate().map(|(index, row)| StudentReport {
        origin: &row.origin,
        id: &row.student_id,
        name: &row.name,
        status: match row.status {
            RowStatus::Graded => "graded",
            RowStatus::Superseded { .. } => "duplicate",
            RowStatus::Ignored => "ignored",
            RowStatus::Missing => "missing",
            RowStatus::Rejected(_) => "rejected",
        },
        points: row.total().filter(|_| row.counts_toward_grade()),
        likely_copy: is_possible_plagiarism(row),
        notes: gradebook.row_notes(row),
        marks: row.marks.iter().map(mark_report).collect(),
        cells: &row.cells,
        final_points: row.final_grade(),
        needs_review: row.needs_review(),
        comment: gradebook.decision(index, Decision::Comment).unwrap_or_default(),
    });
    GradebookReport {
        assignment: gradebook.title(),
        max_points: gradebook.total(),
        items: items
            .map(|it| ItemReport { id: &it.id, title: &it.title, max_points: it.points })
            .collect(),
        columns: gradebook.columns(),
        students: students.collect(),
        notes: [gradebook.notes(), &gradebook.unused_edits()].concat(),
        submissions: Tally::of(gradebook.rows()),
        warnings: gradebook.export_warnings(),
        export: gradebook.plan_export(gradebook.likely_lms()).preview(),
        edits: gradebook.edited_cells(),
    }
}

fn mark_report(mark: &Mark) -> MarkReport<'_> {
    let status = match mark.status {
        MarkStatus::Correct => "correct",
        MarkStatus::Partial => "partial",
        MarkStatus::Wrong => "wrong",
        MarkStatus::Missing => "missing",
        MarkStatus::NeedsScoring => "needs_scoring",
        MarkStatus::Scored => "scored",
        MarkStatus::Untested => "untested",
    };
    MarkReport { status, points: mark.points, reason: &mark.reason, text: mark.text.as_deref() }
}

/// Prints the score table, followed by the notes for each row. With `--quiet`, only the notes are
/// printed.
fn print(gradebook: &Gradebook, globals: &GlobalOptions, out: &mut Out) {
    if !globals.quiet {
        gradebook.notes().iter().for_each(|text| out.paragraph(style::DIM, text));
        edit_report(gradebook, globals).iter().for_each(|text| out.paragraph(style::DIM, text));
        score_table(gradebook).print(out);
        out.paragraph(style::DIM, tr!(language(), "“-” means no answer, and “?” means not final."));
    }
    let colon = tr!(globals.language, ": ");
    for row in gradebook.rows() {
        let label = row.label();
        let marks =
            (1_usize..).zip(&row.marks).filter(|it| globals.verbose && !it.1.reason.is_empty());
        let reasons = marks.map(|(item, mark)| {
            tr!(language(), "Item {number}: {reason}", number = item, reason = mark.reason)
        });
        for text in reasons {
            out.print(
                &Line::default().wrap().styled(style::WARNING, &label).plain(colon).plain(&text),
            );
        }
    }
    warnings(gradebook, &[]).iter().for_each(|text| out.paragraph(style::WARNING, text));

    // Without a download, there is nothing to compare with.
    let preview = gradebook.plan_export(gradebook.likely_lms()).preview();
    if let Some(error) = &preview.error {
        out.paragraph(style::WARNING, error);
    } else if preview.compared {
        lms::differences(&preview).iter().for_each(|text| out.paragraph(style::WARNING, text));
        if !globals.quiet {
            out.paragraph(style::DIM, &globals.render(preview.text()));
        }
    }
}

fn score_table(gradebook: &Gradebook) -> Table {
    let items = gradebook.items();
    let mut headers = vec![tr!(language(), "Student").to_owned(), tr!(language(), "ID").to_owned()];
    headers.extend((1..=items.len()).map(|number| number.to_string()));
    headers.push(tr!(language(), "Total").to_owned());

    let mut maximums = vec![tr!(language(), "Maximum").to_owned(), String::new()];
    maximums.extend(items.iter().map(|task| task.points.to_string()));
    maximums.push(gradebook.total().to_string());

    let mut rows = vec![(style::DIM, maximums)];
    for row in gradebook.rows().iter().filter(|row| row.counts_toward_grade()) {
        let is_settled = row.flags.is_empty() && row.total().is_some();
        let style = if is_settled { style::PLAIN } else { style::WARNING };
        rows.push((style, score_cells(row, items.len())));
    }
    Table { headers, key_columns: 2, rows }
}

/// Returns a student's name, ID, scores and total. `?` marks a score that is not final, and `-`
/// means that there is no work to score.
fn score_cells(row: &Row, item_count: usize) -> Vec<String> {
    let name = if row.name.is_empty() { &row.origin } else { &row.name };
    let mut cells = vec![name.clone(), row.student_id.clone()];
    cells.extend((0..item_count).map(|item| match row.marks.get(item) {
        Some(Mark { status: MarkStatus::NeedsScoring | MarkStatus::Untested, .. }) => {
            "?".to_owned()
        }
        Some(Mark { status: MarkStatus::Missing, .. }) | None => "-".to_owned(),
        Some(mark) => mark.points.to_string(),
    }));
    cells.push(match (row.final_grade(), row.total()) {
        (Some(grade), _) => grade.to_string(),
        (None, Some(total)) => format!("{total}?"),
        (None, None) if row.is_rejected() => "-".to_owned(),
        (None, None) => "?".to_owned(),
    });
    cells
}

fn summary(gradebook: &Gradebook, globals: &GlobalOptions) -> String {
    let count = |predicate: fn(&Row) -> bool| {
        gradebook.rows().iter().filter(|row| row.counts_toward_grade() && predicate(row)).count()
    };
    let problems = [
        (
            phrase!("{count} without a submission", count),
            count(|row| row.status == RowStatus::Missing),
        ),
        (phrase!("{count} rejected", count), count(Row::is_rejected)),
        (phrase!("{count} with unscored free-text answers", count), count(Row::needs_scoring)),
        (phrase!("{count} to review", count), count(Row::needs_review)),
        (phrase!("{count} flagged for possible plagiarism", count), count(is_possible_plagiarism)),
    ];
    let graded = (
        phrase!("{count} graded", count),
        count(|row| row.status == RowStatus::Graded && !row.needs_review()),
    );
    let parts = [graded].into_iter().chain(problems.into_iter().filter(|(_, count)| *count > 0));
    let parts: Vec<_> =
        parts.map(|(phrase, count)| globals.render(phrase.with([count.into()]))).collect();
    parts.join(tr!(globals.language, "; "))
}
