//! The GitHub workflows. actionlint checks their syntax, but not what their commands need.

use super::{File, assert_none, files};
use crate::tiers::Selection;

const SET_UP: &str = "uses: ./.github/actions/setup";

#[test]
fn every_job_that_runs_cargo_uses_the_shared_set_up() {
    let workflows = files().filter(|file| file.path.starts_with(".github/workflows/"));
    assert_none(workflows.flat_map(|file| commands_without_set_up(&file)));
}

fn commands_without_set_up(workflow: &File) -> Vec<String> {
    let mut violations = Vec::new();
    let mut is_set_up = false;
    for (number, line) in workflow.lines() {
        let line = line.trim();
        if line == "steps:" {
            is_set_up = false;
        } else if line.ends_with(SET_UP) {
            is_set_up = true;
        } else if runs_cargo(line) && !is_set_up {
            violations.push(format!("{}:{number}: add the step `{SET_UP}`", workflow.path));
        }
    }
    violations
}

fn runs_cargo(line: &str) -> bool {
    !line.starts_with('#') && (line.contains("cargo ") || line.contains(".ci/run"))
}

#[test]
fn a_job_cannot_rely_on_the_set_up_of_another() {
    let text = format!("steps:\n- {SET_UP}\n- run: cargo test\nsteps:\n- run: cargo xtask soak");
    let violations = commands_without_set_up(&File { path: "nightly.yml".to_owned(), text });
    assert_eq!(violations, [format!("nightly.yml:5: add the step `{SET_UP}`")]);
}

#[test]
fn the_parallel_jobs_run_every_check_of_ci_once() {
    let workflow = files().find(|file| file.path == ".github/workflows/checks.yml");
    let workflow = workflow.expect("the workflow exists").text;
    let lists =
        workflow.lines().filter_map(|line| line.split_once("parts: ")?.1.strip_suffix(" }"));
    let parts: Vec<&str> = lists.flat_map(str::split_whitespace).collect();

    for tier in [&[][..], &["--ci"]] {
        for check in Selection::parse(tier).expect("the tier exists").checks() {
            let jobs = parts.iter().filter(|part| **part == check.part.name()).count();
            assert_eq!(jobs, 1, "{}", check.name);
        }
    }
}
