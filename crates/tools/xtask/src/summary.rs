//! The closing table of `cargo xtask test`, and its verdict.

use std::time::Duration;

use crate::checks::Tier;
use crate::shell::Failure;
use crate::tiers::{Outcome, Selection, all_checks};
use crate::times::{Measurement, Times};

const NAME_WIDTH: usize = 50;
const TIME_WIDTH: usize = 8;

/// Lists the times of each check and of its test binaries, and then the checks that did not run.
pub(crate) fn summary(selection: &Selection, outcomes: &[Outcome], wall_time: Duration) -> String {
    let mut text = format!("── {}\n", selection.command());
    text += &row("", "wall s", "CPU s", "");

    let mut cpu_time = Duration::ZERO;
    for check in selection.checks() {
        match outcomes.iter().find(|outcome| outcome.check.name == check.name) {
            Some(Outcome { measurement: Some(measurement), .. }) => {
                text += &measured_rows(check.name, measurement);
                cpu_time += measurement.times.cpu;
            }
            Some(Outcome { measurement: None, .. }) => {
                text += &row(check.name, "", "", "skipped; see below");
            }
            None => text += &row(check.name, "", "", "not run, because an earlier step failed"),
        }
    }
    let total = Times { wall: wall_time, cpu: cpu_time };
    text += &timed_row("total", total, "two steps can run at once");

    text + &checks_not_run(selection)
}

/// Returns a check's row, followed by those of its test binaries, the most expensive first.
fn measured_rows(name: &str, measurement: &Measurement) -> String {
    let status = if measurement.has_passed { "ok" } else { "FAILED" };
    let mut text = timed_row(name, measurement.times, status);

    let mut binaries = Vec::from_iter(&measurement.test_binaries);
    binaries.sort_by_key(|binary| std::cmp::Reverse(binary.times.cpu));
    for binary in binaries {
        text += &timed_row(&format!("  {}", binary.name), binary.times, "");
    }
    text
}

fn timed_row(name: &str, times: Times, note: &str) -> String {
    let seconds = |time: Duration| format!("{:.1}", time.as_secs_f64());
    row(name, &seconds(times.wall), &seconds(times.cpu), note)
}

fn row(name: &str, wall: &str, cpu: &str, note: &str) -> String {
    let row = format!("{name:<NAME_WIDTH$}{wall:>TIME_WIDTH$}{cpu:>TIME_WIDTH$}  {note}");
    format!("{}\n", row.trim_end())
}

fn checks_not_run(selection: &Selection) -> String {
    let mut text = "\nNot run by this command:\n".to_owned();
    for tier in [Tier::Quick, Tier::Ci, Tier::Full] {
        let omitted = all_checks().filter(|check| check.tier == tier && !selection.includes(check));
        let mut names: Vec<&str> = omitted.map(|check| check.name).collect();
        if tier == Tier::Full && selection.tier != Tier::Full {
            names.push("full seed counts and matrices, ignored tests");
        }
        if !names.is_empty() {
            let command = Selection { tier, parts: Vec::new() }.command();
            text += &format!("  {command}: {}\n", names.join(", "));
        }
    }
    text + "  cargo xtask bench, soak and fuzz: benchmarks, soak test, coverage-guided fuzzing\n"
}

/// Fails if any check has failed, with the command that repeats it.
pub(crate) fn verdict(selection: &Selection, outcomes: &[Outcome]) -> Result<(), Failure> {
    let mut failures = Vec::new();
    for Outcome { check, .. } in outcomes.iter().filter(|outcome| outcome.has_failed()) {
        let command = Selection { tier: selection.tier, parts: vec![check.part] }.command();
        failures
            .push(format!("{} failed; see its output above\nTo repeat it: {command}", check.name));
    }
    if failures.is_empty() { Ok(()) } else { Err(Failure::new(failures.join("\n\n"))) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::times::TestBinary;

    fn times(wall: u64, cpu: u64) -> Times {
        Times { wall: Duration::from_secs(wall), cpu: Duration::from_secs(cpu) }
    }

    #[test]
    fn the_table_has_both_times_of_each_check_and_test_binary() -> Result<(), Failure> {
        let selection = Selection::parse(&["native"])?;
        let binary = |name: &str, times| TestBinary { name: name.to_owned(), times };
        let test_binaries = vec![binary("cheap", times(3, 1)), binary("costly", times(2, 4))];
        let measurements = [
            Measurement { has_passed: true, times: times(10, 20), test_binaries: Vec::new() },
            Measurement { has_passed: true, times: times(5, 6), test_binaries },
        ];
        let outcomes = selection.checks().zip(measurements.map(Some));
        let outcomes = outcomes.map(|(check, measurement)| Outcome { check, measurement });

        let text = summary(&selection, &Vec::from_iter(outcomes), Duration::from_secs(15));
        let rows = text.lines().skip(2).take(5);
        let rows = rows.map(|row| Vec::from_iter(row.split_whitespace()).join(" "));
        assert_eq!(
            Vec::from_iter(rows),
            [
                "compile native tests 10.0 20.0 ok",
                "native tests 5.0 6.0 ok",
                "costly 2.0 4.0",
                "cheap 3.0 1.0",
                "total 15.0 26.0 two steps can run at once",
            ]
        );
        Ok(())
    }
}
