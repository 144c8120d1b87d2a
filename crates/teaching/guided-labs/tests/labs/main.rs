//! Acceptance tests for the guided labs.

mod content;
mod designs;
mod explanations;
mod gossip;
mod mistakes;
mod names;
mod runner;
mod solutions;
mod token_ring;
mod variants;

use quorate_core::Language;
use quorate_guided_labs::{LABS, Step, TestReport, TestRun, find_step};

fn all_steps() -> impl Iterator<Item = Step> {
    LABS.iter().flat_map(quorate_guided_labs::Lab::steps)
}

fn step(name: &str) -> Step {
    find_step(name).unwrap_or_else(|| panic!("there is no step {name}"))
}

/// Returns the reference solution of a step.
fn solution(step: Step) -> String {
    if let Some(next) = step.next() {
        return next.starter(Language::English);
    }
    let path = format!("{}/tests/solutions/{}.rhai", env!("CARGO_MANIFEST_DIR"), step.lab().id);
    std::fs::read_to_string(path).expect("each lab should have a final solution")
}

/// Applies replacements to the reference solution of a step.
fn patched_solution(step: Step, patch: &[(&str, &str)]) -> String {
    patch.iter().fold(solution(step), |code, (old, new)| {
        assert!(code.contains(old), "the solution of {step} does not contain `{old}`");
        code.replace(old, new)
    })
}

fn test_run(step: Step, code: &str) -> TestRun {
    let run = TestRun::new(step, code);
    run.unwrap_or_else(|error| panic!("{step}: {}", error.render(Language::English)))
}

/// Describes every failure in a report.
fn failures(step: Step, report: &TestReport) -> Vec<String> {
    let results = step.tests().iter().zip(&report.tests);
    let failures = results.filter_map(|(test, result)| Some((test, result.failure.as_ref()?)));
    failures.map(|(test, it)| format!("{step}: {}", it.describe(test, Language::English))).collect()
}
