//! The test tiers: which checks each one runs, in what order, and the closing table.

use std::env;
use std::time::Duration;

use crate::checks::{Check, Part, STAGES, Tier};
use crate::install::{self, WASM};
use crate::prerequisites::{self, Prerequisite, WASM_TARGET, instructions};
use crate::shell::{Failure, Repository};
use crate::steps::{run_concurrently, step, timed};

/// The checks that a `cargo xtask test` command line asks for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Selection {
    tier: Tier,
    part: Option<Part>,
}

impl Selection {
    pub(crate) fn parse(arguments: &[&str]) -> Result<Selection, Failure> {
        let (tier, rest) = match arguments {
            ["--ci", rest @ ..] => (Tier::Ci, rest),
            ["--full", rest @ ..] => (Tier::Full, rest),
            rest => (Tier::Quick, rest),
        };
        let part = Part::ALL.into_iter().find(|part| rest == [part.name()]);
        if part.is_none() && !rest.is_empty() {
            let parts = Part::ALL.map(Part::name).join("|");
            return Err(Failure::new(format!("usage: cargo xtask test [--ci|--full] [{parts}]")));
        }
        let selection = Selection { tier, part };
        if selection.checks().next().is_none() {
            let full = Selection { tier: Tier::Full, part }.command();
            return Err(Failure::new(format!("this tier has no such checks; try `{full}`")));
        }
        Ok(selection)
    }

    fn includes(self, check: &Check) -> bool {
        (self.tier == check.tier || self.tier == Tier::Full)
            && self.part.is_none_or(|part| part == check.part)
    }

    fn checks(self) -> impl Iterator<Item = &'static Check> {
        all_checks().filter(move |check| self.includes(check))
    }

    fn command(self) -> String {
        let option = match self.tier {
            Tier::Quick => "",
            Tier::Ci => " --ci",
            Tier::Full => " --full",
        };
        let part = self.part.map_or_default(|part| format!(" {}", part.name()));
        format!("cargo xtask test{option}{part}")
    }
}

fn all_checks() -> impl Iterator<Item = &'static Check> {
    STAGES.iter().flatten().copied().flatten()
}

struct Outcome {
    check: &'static Check,
    status: Status,
    duration: Duration,
}

enum Status {
    Passed,
    Failed(Failure),
    Skipped,
}

impl Outcome {
    fn failure(&self) -> Option<&Failure> {
        if let Status::Failed(failure) = &self.status { Some(failure) } else { None }
    }
}

/// Runs the selected checks, and prints their durations and the checks that did not run.
pub(crate) fn run(repository: &Repository, selection: Selection) -> Result<(), Failure> {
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

/// Installs what the checks need where possible, and returns the prerequisites that are missing.
fn set_up(repository: &Repository, selection: Selection) -> Result<Vec<Prerequisite>, Failure> {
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
    selection: Selection,
    missing: &[Prerequisite],
) -> Vec<Outcome> {
    let mut outcomes = Vec::new();
    for [first, second] in STAGES {
        let results = run_concurrently(
            repository,
            |repository| run_in_order(repository, selection, first, &outcomes, missing),
            |repository| run_in_order(repository, selection, second, &outcomes, missing),
        );
        outcomes.extend(results.into_iter().flatten());
    }
    outcomes
}

/// A failure skips the rest of its part, which may need the failed step's output.
fn run_in_order(
    repository: &Repository,
    selection: Selection,
    checks: &'static [Check],
    earlier: &[Outcome],
    missing: &[Prerequisite],
) -> Vec<Outcome> {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for check in checks.iter().filter(|check| selection.includes(check)) {
        let blocks = |other: &Outcome| other.check.part == check.part && other.failure().is_some();
        if earlier.iter().chain(&outcomes).any(blocks) {
            continue;
        }
        let (status, duration) = timed(|| {
            if check.needs.iter().any(|prerequisite| missing.contains(prerequisite)) {
                return Status::Skipped;
            }
            match step(check.name, || (check.run)(repository, selection.tier)) {
                Ok(()) => Status::Passed,
                Err(failure) => Status::Failed(failure),
            }
        });
        outcomes.push(Outcome { check, status, duration });
    }
    outcomes
}

fn summary(selection: Selection, outcomes: &[Outcome], total: Duration) -> String {
    let row = |name, time: Duration, note| format!("{name:<28}{:>5} s  {note}\n", time.as_secs());
    let mut text = format!("── {}\n", selection.command());
    for check in selection.checks() {
        text += &match outcomes.iter().find(|outcome| outcome.check.name == check.name) {
            Some(Outcome { status, duration, .. }) => match status {
                Status::Passed => row(check.name, *duration, "ok"),
                Status::Failed(_) => row(check.name, *duration, "FAILED"),
                Status::Skipped => format!("{:<37}skipped; see below\n", check.name),
            },
            None => format!("{:<37}not run, because an earlier step failed\n", check.name),
        };
    }
    text += &row("total", total, "with set-up; two steps can run at once");
    text += "\nNot run by this command:\n";
    for tier in [Tier::Quick, Tier::Ci, Tier::Full] {
        let omitted = all_checks().filter(|check| check.tier == tier && !selection.includes(check));
        let mut names: Vec<&str> = omitted.map(|check| check.name).collect();
        if tier == Tier::Full && selection.tier != Tier::Full {
            names.push("full seed counts and matrices, most long browser tests, ignored tests");
        }
        if !names.is_empty() {
            let command = Selection { tier, part: None }.command();
            text += &format!("  {command}: {}\n", names.join(", "));
        }
    }
    text + "  cargo xtask bench, soak and fuzz: benchmarks, soak test, coverage-guided fuzzing\n"
}

fn verdict(selection: Selection, outcomes: &[Outcome]) -> Result<(), Failure> {
    let describe = |outcome: &Outcome| {
        let check = outcome.check;
        let command = Selection { part: Some(check.part), ..selection }.command();
        Some(format!("{}: {}\nTo repeat it: {command}", check.name, outcome.failure()?))
    };
    let failures: Vec<String> = outcomes.iter().filter_map(describe).collect();
    if failures.is_empty() { Ok(()) } else { Err(Failure::new(failures.join("\n\n"))) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_line_selects_some_checks_or_is_rejected() -> Result<(), Failure> {
        assert_eq!(Selection::parse(&["--full"])?.checks().count(), all_checks().count());
        assert_eq!(Selection::parse(&["--ci", "lint"])?.command(), "cargo xtask test --ci lint");
        for arguments in [&["models"][..], &["--fast"], &["native", "wasm"]] {
            assert!(Selection::parse(arguments).is_err(), "{arguments:?}");
        }
        Ok(())
    }

    #[test]
    fn a_missing_prerequisite_skips_only_the_checks_that_need_it() -> Result<(), Failure> {
        let selection = Selection::parse(&[])?;
        let checks = all_checks().map(|check| Check { run: |_, _| Ok(()), ..*check });
        let checks = checks.collect::<Vec<_>>().leak();
        for (missing, skipped) in [
            (prerequisites::BROWSER, &["browser smoke tests"][..]),
            (prerequisites::NODE, &["wasm tests"]),
            (WASM_TARGET, &["development build", "wasm tests", "browser smoke tests"]),
        ] {
            let outcomes = run_in_order(&Repository::find()?, selection, checks, &[], &[missing]);
            let text = summary(selection, &outcomes, Duration::ZERO);
            for Check { name, .. } in selection.checks() {
                let status = if skipped.contains(name) { "skipped; see below" } else { " ok" };
                let row = text.lines().find(|line| line.starts_with(name));
                assert!(row.is_some_and(|row| row.ends_with(status)), "{name}:\n{text}");
            }
            verdict(selection, &outcomes)?;
        }
        Ok(())
    }

    #[test]
    fn a_failure_skips_the_rest_of_its_part_and_is_reported() -> Result<(), Failure> {
        let selection = Selection::parse(&[])?;
        let mut checks: Vec<_> =
            all_checks().map(|check| Check { run: |_, _| Ok(()), ..*check }).collect();
        let build = checks.iter_mut().find(|check| check.name == "development build");
        build.expect("the check exists").run = |_, _| Err(Failure::new("no space"));
        let outcomes = run_in_order(&Repository::find()?, selection, checks.leak(), &[], &[]);

        let text = summary(selection, &outcomes, Duration::ZERO);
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
            verdict(selection, &outcomes).expect_err("a step failed").to_string(),
            "development build: no space\nTo repeat it: cargo xtask test browser"
        );
        Ok(())
    }
}
