//! `quorate grade --lab`: runs the tests for one step of a guided lab on submitted solutions.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use quorate_assignment::{LabJob, escape_formulas};
use quorate_core::{Argument, Language, Text, phrase, text, tr};
use quorate_custom_protocol::check;
use quorate_guided_labs::{Depth, Failure, Step, TestPlan, TestReport, TestStatus};
use serde_json::{Value, json};

use super::Options;
use super::counterexample_file::CounterexampleFile;
use super::saved_results::SavedResults;
use super::test_batch::{TestBatch, tests_version};
use crate::arguments::{GlobalOptions, Seeds};
use crate::error::abbreviate;
use crate::language::language;
use crate::out::Out;
use crate::style::{self, Line};
use crate::{CliError, Status, input, interrupt, lab};

/// The maximum number of seeds for each test.
const SEEDS_MAX: u64 = 1_000_000;
/// The column at which test titles start.
const TITLE_COLUMN: usize = 10;

/// The test outcome for one submitted file.
struct GradedSolution {
    file: String,
    /// Warnings about the code, which never affect the grade.
    warnings: Vec<String>,
    /// The test results, or an error message if the tests could not run.
    report: Result<TestReport, String>,
}

impl GradedSolution {
    fn passed(&self) -> bool {
        self.report.as_ref().is_ok_and(TestReport::passed)
    }

    /// True if the code does not compile or violates a property. A skipped check is inconclusive.
    fn is_incorrect(&self) -> bool {
        let Ok(report) = &self.report else { return true };
        report.tests.iter().flat_map(|test| &test.failure).any(|failure| !failure.is_unchecked)
    }

    fn passed_tests(&self) -> usize {
        self.report.as_ref().map_or(0, |report| report.count(TestStatus::Passed))
    }

    fn first_failure(&self) -> Option<(usize, &Failure)> {
        self.report.as_ref().ok()?.first_failure()
    }

    fn reason(&self, step: Step, language: Language) -> Option<String> {
        match &self.report {
            Ok(report) => report.reason(step, language),
            Err(reason) => Some(reason.clone()),
        }
    }
}

/// The options that affect the test results.
struct TestSettings {
    depth: Depth,
    seeds: Option<Range<u64>>,
    minimizes: bool,
}

impl TestSettings {
    fn new(options: &Options) -> Result<Self, CliError> {
        let seeds = options.seeds.as_ref().map(Seeds::range);
        if seeds.as_ref().is_some_and(|seeds| seeds.end - seeds.start > SEEDS_MAX) {
            let message = tr!(
                language(),
                "the range has more than {max} seeds",
                max = abbreviate(&SEEDS_MAX.to_string())
            );
            return Err(CliError::new(message).at("--seeds"));
        }
        Ok(Self {
            depth: options.depth.unwrap_or(Depth::Thorough),
            seeds,
            // The CSV output describes only the original runs.
            minimizes: !options.csv || options.counterexample.is_some(),
        })
    }

    fn plan(&self, step: Step) -> TestPlan {
        let mut plan = TestPlan::new(step, self.depth);
        if let Some(seeds) = &self.seeds {
            plan = plan.with_seeds(seeds.start..=seeds.end - 1);
        }
        if self.minimizes { plan } else { plan.without_minimization() }
    }

    /// Identifies the tests and these settings. A saved result is reused only under the same text.
    fn version(&self) -> String {
        let Self { depth, seeds, minimizes } = self;
        format!("{} {depth:?} {seeds:?} {minimizes}", tests_version())
    }
}

/// A file that is waiting for its tests.
struct SubmittedFile {
    name: String,
    /// The code to test, or `None` if the file is not text.
    job: Option<LabJob>,
    /// The result of an earlier run, for `--resume`.
    saved_report: Option<TestReport>,
}

impl SubmittedFile {
    fn read(path: &str, step: Step) -> Result<Self, CliError> {
        let (name, bytes) = input::bytes(path)?;
        let source = input::decode_text(&bytes, &name).ok();
        let job =
            source.map(|source| LabJob { name: step.to_string(), source, runs_all_tests: true });
        Ok(Self { name, job, saved_report: None })
    }

    fn warnings(&self, language: Language) -> Vec<String> {
        let Some(job) = &self.job else { return Vec::new() };
        let warnings = check(lab::solution_code(&job.source)).into_iter().flatten();
        warnings.map(|warning| warning.render(language)).collect()
    }
}

/// An event in the testing of one file.
enum Progress<'a> {
    Started { file: &'a str, warnings: &'a [String] },
    Finished(Box<GradedSolution>),
}

/// Runs the lab step's tests on each submitted file.
pub(super) fn grade(
    name: &str,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let step = lab::step_or_lab(name)?;
    let counterexample = CounterexampleFile::claim(options)?;
    let mut solutions = Vec::new();
    test_files(step, options, globals, |progress| {
        print_progress(&progress, step, options, globals, out);
        out.flush();
        if let Progress::Finished(solution) = progress {
            solutions.push(*solution);
        }
    })?;

    if let Some(file) = counterexample
        && let Some((_, failure)) = solutions.iter().find_map(GradedSolution::first_failure)
    {
        file.write(&failure.minimized_or_original().script)?;
    }

    let status = if interrupt::is_requested() {
        Status::Interrupted
    } else if solutions.iter().all(GradedSolution::passed) {
        Status::Success
    } else if solutions.iter().any(GradedSolution::is_incorrect) {
        Status::Violation
    } else {
        Status::Unknown
    };

    let language = globals.language;
    if globals.json {
        let rows: Vec<_> =
            solutions.iter().map(|solution| to_json(step, solution, language)).collect();
        out.json(&json!({"lab": step.to_string(), "rows": rows}));
    } else if options.csv {
        out.text(&to_csv(step, &solutions, language));
    } else {
        out.verdict(status, &globals.render(summary(step, &solutions)));
    }
    Ok(status)
}

/// Counts the passed tests of a single solution, or else the solutions that passed.
fn summary(step: Step, solutions: &[GradedSolution]) -> Text {
    match solutions {
        [only] => text!(
            "{passed} of {count} test passed" | "{passed} of {count} tests passed",
            passed = only.passed_tests(),
            count = step.tests().len()
        ),
        all => text!(
            "{passed} of {count} solution passed all tests"
                | "{passed} of {count} solutions passed all tests",
            passed = all.iter().filter(|solution| solution.passed()).count(),
            count = all.len(),
        ),
    }
}

/// Tests the files in order, until the user interrupts.
fn test_files(
    step: Step,
    options: &Options,
    globals: &GlobalOptions,
    mut on_progress: impl FnMut(Progress<'_>),
) -> Result<(), CliError> {
    let settings = TestSettings::new(options)?;
    let version = settings.version();

    // Read all files first, so that a mistyped path is reported before any test runs.
    let mut files = Vec::new();
    for path in &options.files {
        files.push(SubmittedFile::read(path, step)?);
    }

    let mut saved = SavedResults::<TestReport>::open(options)?;
    for file in &mut files {
        if let Some(job) = &file.job
            && let Some(report) = saved.get(&job.cache_key(&version))
            && report.tests.len() == step.tests().len()
        {
            file.saved_report = Some(report.clone());
        }
    }
    let saved_count = files.iter().filter(|file| file.saved_report.is_some()).count();

    // Students often submit the same code, such as the starter, and it needs only one test.
    let mut reports = BTreeMap::<String, Result<TestReport, String>>::new();
    let untested = files.iter().filter(|file| file.saved_report.is_none());
    let programs =
        BTreeSet::from_iter(untested.filter_map(|file| Some(&file.job.as_ref()?.source)));
    let mut batch = TestBatch::new(saved_count + programs.len(), saved_count, options, globals);
    interrupt::install_handler();
    for file in files {
        let warnings = file.warnings(globals.language);
        on_progress(Progress::Started { file: &file.name, warnings: &warnings });

        let report = if let Some(report) = file.saved_report {
            Ok(report)
        } else if let Some(report) = file.job.as_ref().and_then(|job| reports.get(&job.source)) {
            report.clone()
        } else if let Some(job) = &file.job {
            let code = lab::solution_code(&job.source);
            let Some(report) = batch.test(step, settings.plan(step), code) else { break };
            if let Ok(report) = &report {
                saved.save(&job.cache_key(&version), report)?;
            }
            reports.insert(job.source.clone(), report.clone());
            report
        } else {
            Err(tr!(language(), "this is not a text file").to_owned())
        };
        let solution = GradedSolution { file: file.name, warnings, report };
        on_progress(Progress::Finished(Box::new(solution)));
    }
    Ok(())
}

/// Prints a file's heading and results as text. With `--quiet`, a file appears only after its
/// tests, and only if it did not pass.
fn print_progress(
    progress: &Progress<'_>,
    step: Step,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    let language = globals.language;
    let is_text = !globals.json && !options.csv;
    match progress {
        // The tests of a faulty solution can take minutes, and a warning may name the cause.
        Progress::Started { file, warnings } if is_text && !globals.quiet => {
            print_heading(file, warnings, language, out);
        }
        Progress::Started { .. } => {}
        Progress::Finished(solution) => {
            if is_text && !globals.quiet {
                print(step, solution, globals, out);
            } else if is_text && !solution.passed() {
                print_heading(&solution.file, &solution.warnings, language, out);
                print(step, solution, globals, out);
            }
        }
    }
}

fn print_heading(file: &str, warnings: &[String], language: Language, out: &mut Out) {
    out.paragraph(style::HEADING, file);
    for warning in warnings {
        let line = Line::indented(2).styled(style::WARNING, tr!(language, "warning"));
        out.print(&line.pad(TITLE_COLUMN).wrap().plain(warning));
    }
}

/// Prints one line per test. With `--quiet`, only failed and unreached tests are listed.
fn print(step: Step, solution: &GradedSolution, globals: &GlobalOptions, out: &mut Out) {
    let language = globals.language;
    let report = match &solution.report {
        Ok(report) => report,
        Err(reason) => return out.print(&Line::indented(2).wrap().styled(style::ERROR, reason)),
    };
    let mut inherited_count = 0_usize;
    for (test, result) in step.tests().iter().zip(&report.tests) {
        let is_not_reached = result.status == TestStatus::NotReached;
        let (style, status_label) = match &result.failure {
            Some(failure) if failure.is_unchecked => (style::WARNING, phrase!("UNKNOWN")),
            Some(_) => (style::ERROR, phrase!("FAIL")),
            None if is_not_reached => (style::WARNING, phrase!("UNKNOWN")),
            None if globals.quiet => continue,
            None if test.inherited_from.is_some() && !globals.verbose => {
                inherited_count += 1;
                continue;
            }
            None => (style::SUCCESS, phrase!("PASS")),
        };
        let line = Line::indented(2).styled(style, status_label.as_str(language)).pad(TITLE_COLUMN);
        let details = match &result.failure {
            None if is_not_reached => text!(" (not reached)"),
            None => text!(" ({count} run)" | " ({count} runs)", count = result.runs),
            Some(failure) => {
                let (seed, run) =
                    (Argument::Number(failure.seed as i64), failure.minimized_or_original());
                text!(
                    " (seed {seed}, at {time}, {count} fault after minimization)"
                        | " (seed {seed}, at {time}, {count} faults after minimization)",
                    time = Argument::Duration(run.time),
                    count = run.faults
                )
            }
        };
        out.print(&line.plain(test.title(language)).styled(style::DIM, &globals.render(details)));
        if let Some(failure) = &result.failure {
            let run = failure.minimized_or_original();
            for text in [run.message.get(language).to_owned()]
                .into_iter()
                .chain(run.ballots.lines(language))
            {
                out.print(&Line::indented(TITLE_COLUMN).wrap().plain(&text));
            }
        }
    }
    if inherited_count > 0 {
        let line = Line::indented(2).styled(style::SUCCESS, tr!(language, "PASS"));
        out.print(&line.pad(TITLE_COLUMN).plain(&globals.render(text!(
            "{count} test from earlier steps" | "{count} tests from earlier steps",
            count = inherited_count,
        ))));
    }
    if let Some(note) = report.not_reached_note(step, language) {
        out.print(&Line::indented(2).wrap().styled(style::WARNING, &note));
    }
    if report.passed() {
        out.print(&Line::indented(2).wrap().styled(style::DIM, &report.effort.describe(language)));
    }
}

fn to_json(step: Step, solution: &GradedSolution, language: Language) -> Value {
    let results = solution.report.iter().flat_map(|report| &report.tests);
    let tests = step.tests().iter().zip(results).map(|(test, result)| {
        let failure = result.failure.as_ref().map(|failure| {
            let run = failure.minimized_or_original();
            json!({
                "property": failure.property,
                "replay_property": run.property,
                "not_checked": failure.is_unchecked,
                "convention": failure.is_convention(),
                "message": run.message.get(language),
                "seed": failure.seed,
                "time": run.time,
                "faults": run.faults,
                "script": run.script,
            })
        });
        json!({
            "id": test.id,
            "pass": result.status == TestStatus::Passed,
            "runs": result.runs,
            "failure": failure,
            "not_reached": result.status == TestStatus::NotReached,
        })
    });
    json!({
        "file": solution.file,
        "warnings": solution.warnings,
        "pass": solution.passed(),
        "reason": solution.reason(step, language),
        "effort": solution.report.as_ref().ok().map(|report| &report.effort),
        "tests": tests.collect::<Vec<_>>(),
    })
}

fn to_csv(step: Step, solutions: &[GradedSolution], language: Language) -> String {
    let header = ["file", "lab", "pass", "tests_passed", "tests", "reason"].map(str::to_owned);
    let rows = solutions.iter().map(|solution| {
        [
            escape_formulas(&solution.file),
            step.to_string(),
            solution.passed().to_string(),
            solution.passed_tests().to_string(),
            step.tests().len().to_string(),
            escape_formulas(&solution.reason(step, language).unwrap_or_default()),
        ]
    });
    let mut writer = csv::Writer::from_writer(Vec::new());
    for row in [header].into_iter().chain(rows) {
        writer.write_record(row).expect("writing to memory cannot fail");
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}
