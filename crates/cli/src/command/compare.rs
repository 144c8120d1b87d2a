//! `quorate compare`: runs one scenario with several protocols or values, and reports what their
//! clients saw.

mod json;
mod text;

use std::collections::BTreeMap;
use std::ops::Range;

use clap::Args;
use quorate_assignment::escape_formulas;
use quorate_catalog::COMPARED_PROTOCOLS;
use quorate_comparison::{
    Coverage, Curve, CurveTable, Row, RowResult, RowRun, Sample, Spread, default_seeds,
};
use quorate_core::{Language, phrase, tr};
use quorate_scenario::{CurveScript, Scenario};

use super::{GlobalOptions, Out, ScenarioSource};
use crate::arguments::Seeds;
use crate::language::language;
use crate::parallel::{Jobs, default_jobs, for_each_parallel};
use crate::progress::Progress;
use crate::{CliError, Status, ignored_options, interrupt};

/// The number of events between two looks for an interruption.
const WORK_PER_STEP: u64 = 10_000;
/// More seeds would take hours.
const SEEDS_MAX: u64 = 100_000;

#[derive(Args)]
pub(super) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    #[arg(long, value_name = "A..B", value_parser = Seeds::parse,
        help = tr!(language(), "Report the first of these seeds, and ranges over all of them \
            (default: up to 20 seeds, starting with the scenario's)"))]
    seeds: Option<Seeds>,
    #[arg(long, help = tr!(language(), "Print CSV instead of a table"))]
    csv: bool,
    #[arg(long, help = tr!(language(), "Print only the tables, as Markdown"))]
    markdown: bool,
    #[command(flatten)]
    jobs: Jobs,
}

#[derive(Clone, Copy)]
enum Format {
    Text,
    Json,
    Csv,
    Markdown,
}

impl Options {
    fn format(&self, globals: &GlobalOptions) -> Result<Format, CliError> {
        match (globals.json, self.csv, self.markdown) {
            (false, false, false) => Ok(Format::Text),
            (true, false, false) => Ok(Format::Json),
            (false, true, false) => Ok(Format::Csv),
            (false, false, true) => Ok(Format::Markdown),
            (_, true, true) => Err(CliError::conflict("--csv", "--markdown")),
            (true, true, _) => Err(CliError::conflict("--csv", "--json")),
            (true, _, true) => Err(CliError::conflict("--markdown", "--json")),
        }
    }
}

/// How to run and report a comparison.
struct Plan {
    /// `None` for as many seeds as fit the budget.
    seeds: Option<Range<u64>>,
    jobs: usize,
    format: Format,
}

pub(super) fn compare(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let seeds = options.seeds.as_ref().map(Seeds::range);
    if seeds.as_ref().is_some_and(|seeds| seeds.end - seeds.start > SEEDS_MAX) {
        let cause = tr!(language(), "--seeds can cover at most {max} seeds", max = SEEDS_MAX);
        return Err(CliError::new(cause));
    }
    let plan = Plan { seeds, jobs: options.jobs.jobs, format: options.format(globals)? };
    plan.execute(options.source.read_curve(globals)?, globals, out)
}

/// Does what `compare` does without options.
pub(super) fn compare_script(
    source: CurveScript,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let format = if globals.json { Format::Json } else { Format::Text };
    Plan { seeds: None, jobs: default_jobs(), format }.execute(source, globals, out)
}

impl Plan {
    fn execute(
        &self,
        mut source: CurveScript,
        globals: &GlobalOptions,
        out: &mut Out,
    ) -> Result<Status, CliError> {
        if let Some(seeds) = &self.seeds {
            let setups = source.points.iter_mut().flat_map(Scenario::setups_mut);
            setups.for_each(|setup| setup.seed = seeds.start);
        }
        let defaults =
            Vec::from_iter(COMPARED_PROTOCOLS.iter().filter_map(|id| quorate_catalog::find(id)));
        let curve = Curve::new(source, &defaults, globals.language).map_err(CliError::new)?;

        interrupt::install_handler();
        let results = self.first_results(&curve);
        let spreads = self.spreads(&curve, &results, globals);

        let language = globals.language;
        let table = CurveTable { curve: &curve, results: &results, spreads: &spreads, language };
        let coverage = if globals.verbose { Coverage::All } else { Coverage::Main };
        match self.format {
            Format::Text => text::print(&table, coverage, globals, out),
            Format::Json => json::print(&CurveTable { language: Language::English, ..table }, out),
            Format::Csv => out.text(&table.csv(escape_formulas)),
            Format::Markdown => out.text(&table.markdown(coverage)),
        }
        Ok(status(&spreads))
    }

    /// Runs each row with the first seed.
    fn first_results(&self, curve: &Curve) -> Vec<RowResult> {
        let rows = Vec::from_iter(curve.rows());
        let mut results = BTreeMap::new();
        let run = |index: u64| Some(run_until_interrupted(rows[index as usize]));
        for_each_parallel(0..rows.len() as u64, self.jobs, run, |index, result| {
            results.insert(index, result);
        });
        results.into_values().collect()
    }

    /// Runs each row with the other seeds. `results` are those of the first.
    fn spreads(
        &self,
        curve: &Curve,
        results: &[RowResult],
        globals: &GlobalOptions,
    ) -> Vec<Spread> {
        let count = match &self.seeds {
            Some(seeds) => seeds.end - seeds.start,
            None => default_seeds(results),
        };
        let (mut spreads, numbers) = curve.start_spreads(results, count);
        let mut progress = Progress::new(globals, phrase!("runs"), Some(numbers.end));
        let run = |number: u64| {
            if interrupt::is_requested() {
                return None;
            }
            let (index, row) = curve.numbered_run(number);
            Some((index, Sample::new(&row, &RowRun::complete(&row))))
        };
        for_each_parallel(numbers, self.jobs, run, |number, (index, sample)| {
            spreads[index].add(&sample);
            progress.update(number, String::new);
        });
        spreads
    }
}

fn run_until_interrupted(row: &Row) -> RowResult {
    let mut run = RowRun::new(row);
    while !run.advance(WORK_PER_STEP) && !interrupt::is_requested() {}
    run.finish()
}

/// The worst status of any row, point and seed.
fn status(spreads: &[Spread]) -> Status {
    if interrupt::is_requested() {
        Status::Interrupted
    } else if spreads.iter().any(|spread| spread.violation.is_some()) {
        Status::Violation
    } else if spreads.iter().any(|spread| spread.is_inconclusive) {
        Status::Unknown
    } else {
        ignored_options::pass_status()
    }
}
