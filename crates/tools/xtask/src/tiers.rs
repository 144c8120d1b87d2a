//! The test tiers: which checks each one runs, and in what order.

use std::env;

use crate::checks::{Check, Part, STAGES, Tier};
use crate::install::{self, WASM};
use crate::prerequisites::{self, Prerequisite, WASM_TARGET, instructions};
use crate::shell::{Failure, Priority, Repository};
use crate::steps::{run_concurrently, step, timed};
use crate::summary::{summary, verdict};
use crate::times::{self, Measurement};

/// The command of xtask that runs one check. `cargo xtask test` calls it, to measure the check.
pub(crate) const CHECK_RUNNER: &str = "run-check";

/// The checks that a `cargo xtask test` command line asks for.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Selection {
    pub(crate) tier: Tier,
    /// An empty list selects every part.
    pub(crate) parts: Vec<Part>,
}

impl Selection {
    pub(crate) fn parse(arguments: &[&str]) -> Result<Selection, Failure> {
        let (tier, names) = match arguments {
            ["--ci", rest @ ..] => (Tier::Ci, rest),
            ["--full", rest @ ..] => (Tier::Full, rest),
            rest => (Tier::Quick, rest),
        };

        let mut parts = Vec::new();
        for name in names {
            let Some(part) = Part::ALL.into_iter().find(|part| part.name() == *name) else {
                let parts = Part::ALL.map(Part::name).join("|");
                let usage = format!("usage: cargo xtask test [--ci|--full] [{parts}]...");
                return Err(Failure::new(usage));
            };
            // A part without checks would pass, although nothing has run.
            if (Selection { tier, parts: vec![part] }).checks().next().is_none() {
                let full = Selection { tier: Tier::Full, parts: vec![part] }.command();
                return Err(Failure::new(format!("this tier has no such checks; try `{full}`")));
            }
            parts.push(part);
        }
        Ok(Selection { tier, parts })
    }

    pub(crate) fn includes(&self, check: &Check) -> bool {
        (self.tier == check.tier || self.tier == Tier::Full)
            && (self.parts.is_empty() || self.parts.contains(&check.part))
    }

    pub(crate) fn checks(&self) -> impl Iterator<Item = &'static Check> {
        all_checks().filter(|check| self.includes(check))
    }

    /// The arguments of `cargo xtask test` that [`Selection::parse`] turns into this selection.
    fn arguments(&self) -> Vec<&'static str> {
        let mut arguments = match self.tier {
            Tier::Quick => Vec::new(),
            Tier::Ci => vec!["--ci"],
            Tier::Full => vec!["--full"],
        };
        arguments.extend(self.parts.iter().map(|part| part.name()));
        arguments
    }

    pub(crate) fn command(&self) -> String {
        [vec!["cargo xtask test"], self.arguments()].concat().join(" ")
    }
}

pub(crate) fn all_checks() -> impl Iterator<Item = &'static Check> {
    STAGES.iter().flatten().copied().flatten()
}

pub(crate) struct Outcome {
    pub(crate) check: &'static Check,
    /// `None` if the check was skipped, because a prerequisite is missing.
    pub(crate) measurement: Option<Measurement>,
}

impl Outcome {
    pub(crate) fn has_failed(&self) -> bool {
        self.measurement.as_ref().is_some_and(|measurement| !measurement.has_passed)
    }
}

/// Runs the selected checks, and prints their times and the checks that did not run.
pub(crate) fn run(repository: &Repository, selection: &Selection) -> Result<(), Failure> {
    // Override the caller's value, so that the table is true.
    repository.set_variable("QUORATE_FULL", if selection.tier == Tier::Full { "1" } else { "0" });

    let (missing, set_up_time) = timed(|| set_up(repository, selection));
    let missing = missing?;
    let (outcomes, time) = timed(|| run_stages(repository, selection, &missing));

    print!("{}", summary(selection, &outcomes, set_up_time + time));
    if !missing.is_empty() {
        println!("\nSome checks were SKIPPED; {}", instructions(repository, &missing));
    }
    verdict(selection, &outcomes)
}

/// Runs the check with this name in the current process.
pub(crate) fn run_check(repository: &Repository, name: &str, tier: Tier) -> Result<(), Failure> {
    let Some(check) = all_checks().find(|check| check.name == name) else {
        return Err(Failure::new(format!("no check is named `{name}`")));
    };
    step(check.name, || (check.run)(repository, tier))
}

/// Installs what the checks need where possible, and returns the prerequisites that are missing.
fn set_up(repository: &Repository, selection: &Selection) -> Result<Vec<Prerequisite>, Failure> {
    let needs: Vec<_> = selection.checks().flat_map(|check| check.needs).copied().collect();
    let missing = prerequisites::install_missing(repository, &needs);
    // A skipped check must not let a change through. `.ci/run` sets the second variable.
    let is_on = |name| env::var(name).is_ok_and(|value| !["", "0", "false"].contains(&&*value));
    if !missing.is_empty() && (is_on("CI") || is_on("QUORATE_CI")) {
        return Err(Failure::new(instructions(repository, &missing)));
    }
    if needs.contains(&WASM_TARGET) && !missing.contains(&WASM_TARGET) {
        install::target(repository, WASM)?;
    }
    Ok(missing)
}

fn run_stages(
    repository: &Repository,
    selection: &Selection,
    missing: &[Prerequisite],
) -> Vec<Outcome> {
    let mut outcomes = Vec::new();
    for [first, second] in STAGES {
        let run_list = |repository: &Repository, checks: &'static [Check], priority| {
            let measure = |check: &Check| measure_check(repository, selection, check, priority);
            run_in_order(selection, checks, &outcomes, missing, measure)
        };
        // A build of the web app ends with minutes on one core. The native checks can use every
        // core, so they go last, and no core is idle at the end.
        let results = run_concurrently(
            repository,
            |repository| run_list(repository, first, Priority::Low),
            |repository| run_list(repository, second, Priority::Normal),
        );
        outcomes.extend(results.into_iter().flatten());
    }
    outcomes
}

/// A failure skips the rest of its part, which may need the failed step's output.
fn run_in_order(
    selection: &Selection,
    checks: impl IntoIterator<Item = &'static Check>,
    earlier: &[Outcome],
    missing: &[Prerequisite],
    measure: impl Fn(&Check) -> Measurement,
) -> Vec<Outcome> {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for check in checks.into_iter().filter(|check| selection.includes(check)) {
        let blocks = |other: &Outcome| other.check.part == check.part && other.has_failed();
        if earlier.iter().chain(&outcomes).any(blocks) {
            continue;
        }
        let is_skipped = check.needs.iter().any(|prerequisite| missing.contains(prerequisite));
        let measurement = if is_skipped { None } else { Some(measure(check)) };
        outcomes.push(Outcome { check, measurement });
    }
    outcomes
}

/// Runs a check in a process of its own. A check that cannot start counts as failed.
fn measure_check(
    repository: &Repository,
    selection: &Selection,
    check: &Check,
    priority: Priority,
) -> Measurement {
    let command =
        repository.xtask(priority).args([CHECK_RUNNER, check.name]).args(selection.arguments());
    let log = repository.target(format!("test-times/{}.tsv", check.name));
    times::measure(command.into(), &log).unwrap_or_else(|failure| {
        eprintln!("xtask: {}: {failure}", check.name);
        Measurement { has_passed: false, ..Measurement::default() }
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn outcome(has_passed: bool) -> Measurement {
        Measurement { has_passed, ..Measurement::default() }
    }

    #[test]
    fn a_command_line_selects_some_checks_or_is_rejected() -> Result<(), Failure> {
        assert_eq!(Selection::parse(&["--full"])?.checks().count(), all_checks().count());
        let two_parts = Selection::parse(&["--ci", "lint", "wasm"])?;
        assert_eq!(two_parts.command(), "cargo xtask test --ci lint wasm");
        assert!(two_parts.checks().all(|check| [Part::Lint, Part::Wasm].contains(&check.part)));
        for arguments in [&["models"][..], &["--fast"], &["native", "models"]] {
            assert!(Selection::parse(arguments).is_err(), "{arguments:?}");
        }
        Ok(())
    }

    #[test]
    fn a_missing_prerequisite_skips_only_the_checks_that_need_it() -> Result<(), Failure> {
        let selection = Selection::parse(&[])?;
        for (missing, skipped) in [
            (prerequisites::BROWSER, &["browser smoke tests"][..]),
            (prerequisites::NODE, &["wasm tests"]),
            (WASM_TARGET, &["development build", "wasm tests", "browser smoke tests"]),
        ] {
            let outcomes =
                run_in_order(&selection, all_checks(), &[], &[missing], |_| outcome(true));
            let text = summary(&selection, &outcomes, Duration::ZERO);
            for Check { name, .. } in selection.checks() {
                let status = if skipped.contains(name) { "skipped; see below" } else { " ok" };
                let row = text.lines().find(|line| line.starts_with(name));
                assert!(row.is_some_and(|row| row.ends_with(status)), "{name}:\n{text}");
            }
            verdict(&selection, &outcomes)?;
        }
        Ok(())
    }

    #[test]
    fn a_failure_skips_the_rest_of_its_part_and_is_reported() -> Result<(), Failure> {
        let selection = Selection::parse(&[])?;
        let fail_the_build = |check: &Check| outcome(check.name != "development build");
        let outcomes = run_in_order(&selection, all_checks(), &[], &[], fail_the_build);

        let text = summary(&selection, &outcomes, Duration::ZERO);
        for (start, expected) in [
            ("development build", "FAILED"),
            ("wasm tests", "ok"),
            ("browser smoke tests", "not run"),
            ("  cargo xtask test --ci", "Clippy"),
        ] {
            let line = text.lines().find(|line| line.starts_with(start));
            assert!(line.is_some_and(|line| line.contains(expected)), "{start}:\n{text}");
        }
        assert_eq!(
            verdict(&selection, &outcomes).expect_err("a step failed").to_string(),
            "development build failed; see its output above\nTo repeat it: cargo xtask test browser"
        );
        Ok(())
    }
}
