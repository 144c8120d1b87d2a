//! `quorate grade --lab`: runs the tests for one step of a guided lab on submitted solutions.

use quorate_catalog::PROTOCOLS;
use quorate_labs::{Failure, Step, TestReport, TestRun, TestStatus};
use quorate_proto::{Argument, Language};
use quorate_scenario::{decode, uses_custom_protocol};
use quorate_story::escape_formulas;
use serde_json::{Value, json};

use super::{Options, UNIT_SUBMISSIONS};
use crate::arguments::GlobalOptions;
use crate::command::labs;
use crate::messages::{self, format_phrase};
use crate::out::Out;
use crate::progress::Progress;
use crate::style::{self, Line};
use crate::{CliError, Status, input, interrupt};

/// The number of events between checks for Ctrl+C.
const INTERRUPT_CHECK_INTERVAL: u64 = 2_000;
/// The column at which test titles start.
const TITLE_COLUMN: usize = 10;

/// The test outcome for one submitted file.
struct GradedSolution {
    file: String,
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
        let failure = self.first_failure();
        let failure = failure.map(|(test, it)| it.describe(&step.tests()[test], language));
        failure.or_else(|| self.report.as_ref().err().cloned())
    }
}

/// Runs the lab step's tests on each submitted file.
pub(super) fn grade(
    name: &str,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let (step, language) = (labs::step(name)?, globals.language);
    // Read all files first, so that a mistyped path is reported before any test runs.
    let files = options.files.iter().map(|file| input::bytes(file));
    let files = files.collect::<Result<Vec<_>, _>>()?;
    interrupt::install_handler();
    let mut progress = Progress::new(globals, &UNIT_SUBMISSIONS, Some(files.len() as u64));
    let is_text = !globals.json && !options.csv;
    let mut solutions = Vec::new();
    for (file, bytes) in files {
        let report = match compile_solution(step, bytes, &file, language).map(run_tests) {
            Ok(None) => break,
            Ok(Some(report)) => Ok(report),
            Err(reason) => Err(reason),
        };
        let solution = GradedSolution { file, report };
        if is_text && !(globals.quiet && solution.passed()) {
            progress.print(out, |out| print(step, &solution, globals, out));
        }
        solutions.push(solution);
        progress.update(solutions.len() as u64, String::new);
    }
    drop(progress);
    let first_failure = solutions.iter().find_map(GradedSolution::first_failure);
    if let Some((path, (_, failure))) = options.counterexample.as_ref().zip(first_failure) {
        std::fs::write(path, &failure.minimized_or_original().script)
            .map_err(|error| CliError::write_failed(&error).at(path))?;
    }
    let passed = solutions.iter().filter(|solution| solution.passed()).count();
    let status = match (interrupt::is_requested(), passed == solutions.len()) {
        (true, _) => Status::Interrupted,
        (false, true) => Status::Success,
        (false, false) if solutions.iter().any(GradedSolution::is_incorrect) => Status::Violation,
        (false, false) => Status::Unknown,
    };
    if globals.json {
        let rows: Vec<_> = solutions.iter().map(|it| to_json(step, it, language)).collect();
        out.json(&json!({"lab": step.to_string(), "rows": rows}));
    } else if options.csv {
        out.text(&to_csv(step, &solutions, language));
    } else {
        let total = match solutions.as_slice() {
            [only] => TESTS_PASSED.with([only.passed_tests().into(), step.tests().len().into()]),
            all => FILES_PASSED.with([passed.into(), all.len().into()]),
        };
        out.verdict(status, &globals.render(total));
    }
    Ok(status)
}

/// Compiles a Rhai source file, or the custom protocol embedded in a scenario. Any property checker
/// embedded in the scenario is ignored.
fn compile_solution(
    step: Step,
    bytes: Vec<u8>,
    file: &str,
    language: Language,
) -> Result<TestRun, String> {
    let text =
        input::decode_text(bytes, file).map_err(|_| format_phrase(&input::NOT_UNICODE, []))?;
    let scenario = uses_custom_protocol(&text).then(|| decode(&text, PROTOCOLS).ok()).flatten();
    let source = scenario.and_then(|decoded| decoded.scenario.setup.protocol.source());
    let code = source.map_or(text.as_str(), |source| source.code);
    TestRun::new(step, code).map_err(|error| error.render(language))
}

/// Runs all tests. Returns `None` if the user interrupts them.
fn run_tests(mut run: TestRun) -> Option<TestReport> {
    while !interrupt::is_requested() {
        if run.advance(INTERRUPT_CHECK_INTERVAL) {
            return Some(run.report().clone());
        }
    }
    None
}

/// Prints one line per test. With `--quiet`, only failed tests are listed.
fn print(step: Step, solution: &GradedSolution, globals: &GlobalOptions, out: &mut Out) {
    let language = globals.language;
    out.paragraph(style::HEADING, &solution.file);
    let report = match &solution.report {
        Ok(report) => report,
        Err(reason) => return out.print(&Line::indented(2).wrap().styled(style::ERROR, reason)),
    };
    for (test, result) in step.tests().iter().zip(&report.tests) {
        let (style, status_label) = match &result.failure {
            Some(failure) if failure.is_unchecked => (style::WARNING, &messages::UNKNOWN),
            Some(_) => (style::ERROR, &messages::FAIL),
            None if globals.quiet => continue,
            None => (style::SUCCESS, &messages::PASS),
        };
        let line = Line::indented(2).styled(style, status_label.as_str(language)).pad(TITLE_COLUMN);
        let details = result.failure.as_ref().map_or(RUNS.with([result.runs.into()]), |failure| {
            let (seed, run) =
                (Argument::Number(failure.seed as i64), failure.minimized_or_original());
            FAILED_RUN.with([seed, Argument::Duration(run.time), run.faults.into()])
        });
        out.print(&line.plain(test.title(language)).styled(style::DIM, &globals.render(details)));
        if let Some(failure) = &result.failure {
            let message = failure.minimized_or_original().message.get(language);
            out.print(&Line::indented(TITLE_COLUMN).wrap().plain(message));
        }
    }
}

fn to_json(step: Step, solution: &GradedSolution, language: Language) -> Value {
    let results = solution.report.iter().flat_map(|report| &report.tests);
    let tests = step.tests().iter().zip(results).map(|(test, result)| {
        let failure = result.failure.as_ref().map(|failure| {
            let run = failure.minimized_or_original();
            json!({
                "property": failure.property,
                "not_checked": failure.is_unchecked,
                "message": run.message.get(language),
                "seed": failure.seed,
                "time": run.time,
                "faults": run.faults,
                "script": run.script,
            })
        });
        json!({"id": test.id, "pass": failure.is_none(), "runs": test.runs, "failure": failure})
    });
    json!({
        "file": solution.file,
        "pass": solution.passed(),
        "reason": solution.reason(step, language),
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

quorate_proto::phrases! {
    RUNS(count) = " ({count} runs)", "（运行 {count} 次）";
    FAILED_RUN(seed, time, faults) =
        " (seed {seed}, at {time}, faults after minimization: {faults})",
        "（随机种子 {seed}，发生于 {time}，最小化后有 {faults} 个故障）";
    TESTS_PASSED(passed, all) =
        "{passed} of {all} tests passed", "共 {all} 项测试，通过 {passed} 项";
    FILES_PASSED(passed, all) =
        "{passed} of {all} solutions passed all tests",
        "{all} 份解答中有 {passed} 份通过了全部测试";
}
