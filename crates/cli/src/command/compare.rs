//! `quorate compare`: runs one scenario with several protocols, and reports what their clients saw.

mod json;

use std::ops::Range;

use clap::Args;
use quorate_catalog::COMPARED_PROTOCOLS;
use quorate_comparison::{
    Comparison, Row, RowResult, RowRun, Sample, Spread, Table, default_seeds, model_limits, summary,
};
use quorate_core::{Language, phrase, tr};
use quorate_scenario::Scenario;

use super::{GlobalOptions, Out, ScenarioSource};
use crate::arguments::{Seeds, language};
use crate::parallel::{Jobs, for_each_parallel};
use crate::progress::Progress;
use crate::style::{self, Line};
use crate::verdict::finding::{detail_line, print_optional_replay};
use crate::verdict::setup::TEXT_COLUMN;
use crate::{CliError, Status, interrupt, table};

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
    #[command(flatten)]
    jobs: Jobs,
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
    compare_scenario(
        options.source.read_comparison(globals)?,
        seeds,
        options.jobs.jobs,
        globals,
        out,
    )
}

pub(super) fn compare_scenario(
    mut scenario: Scenario,
    seeds: Option<Range<u64>>,
    jobs: usize,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    if let Some(seeds) = &seeds {
        scenario.setups_mut().for_each(|setup| setup.seed = seeds.start);
    }
    let defaults =
        Vec::from_iter(COMPARED_PROTOCOLS.iter().filter_map(|id| quorate_catalog::find(id)));
    let comparison =
        Comparison::new(&scenario, &defaults, globals.language).map_err(CliError::new)?;
    interrupt::install_handler();
    let results = Vec::from_iter(comparison.rows.iter().map(run_until_interrupted));
    let count = seeds.map_or_else(|| default_seeds(&results), |seeds| seeds.end - seeds.start);
    let spreads = spreads(&comparison, &results, count, jobs, globals);
    let table = Table {
        comparison: &comparison,
        results: &results,
        spreads: &spreads,
        language: globals.language,
    };
    if globals.json {
        out.json(&json::report(&Table { language: Language::English, ..table }));
    } else {
        print(&table, globals, out);
    }
    Ok(if interrupt::is_requested() {
        Status::Interrupted
    } else if spreads.iter().any(|spread| spread.violation.is_some()) {
        Status::Violation
    } else if spreads.iter().any(|spread| spread.is_inconclusive) {
        Status::Unknown
    } else {
        Status::Success
    })
}

fn run_until_interrupted(row: &Row) -> RowResult {
    let mut run = RowRun::new(row);
    while !run.advance(WORK_PER_STEP) && !interrupt::is_requested() {}
    run.finish()
}

/// Runs each row with `count` seeds. `results` are those of the first seed.
fn spreads(
    comparison: &Comparison,
    results: &[RowResult],
    count: u64,
    jobs: usize,
    globals: &GlobalOptions,
) -> Vec<Spread> {
    let (mut spreads, numbers) = comparison.start_spreads(results, count);
    let mut progress = Progress::new(globals, phrase!("runs"), Some(numbers.end));
    let run = |number: u64| {
        if interrupt::is_requested() {
            return None;
        }
        let (index, row) = comparison.numbered_run(number);
        Some((index, Sample::new(&row, &RowRun::complete(&row))))
    };
    for_each_parallel(numbers, jobs, run, |number, (index, sample)| {
        spreads[index].add(&sample);
        progress.update(number, String::new);
    });
    spreads
}

fn print(table: &Table<'_>, globals: &GlobalOptions, out: &mut Out) {
    let (rows, language) = (&table.comparison.rows, table.language);
    if let Some(title) = &table.comparison.scenario().title {
        out.paragraph(style::HEADING, title);
    }
    out.paragraph(style::DIM, &table.conditions());
    out.line("");

    figure_table(table, globals.verbose).print(out);
    out.line("");

    for (index, row) in rows.iter().enumerate() {
        let warnings = table.warnings(index);
        if globals.quiet && warnings.is_empty() {
            continue;
        }
        let heading = Line::default().wrap().styled(style::HEADING, &row.name(language));
        out.print(&heading.plain(" · ").plain(&table.details(index)));
        let faults = table.faults(index);
        if !faults.is_empty() {
            out.print(&detail_line(phrase!("faults"), language).wrap().plain(&faults));
        }
        for warning in warnings {
            let line = Line::labeled(style::WARNING, tr!(language, "warning"), TEXT_COLUMN);
            out.print(&line.wrap().plain(&warning));
        }
        print_optional_replay(row.link(None).as_deref(), false, globals, out);
        out.line("");
    }
    out.paragraph(style::PLAIN, &summary(table));
    out.paragraph(style::DIM, model_limits(language));
}

/// A line for each row, one for its ranges, and one for each of its sites.
fn figure_table(table: &Table<'_>, is_verbose: bool) -> table::Table {
    let language = table.language;
    let figures = if is_verbose { table.all_figures() } else { table.main_figures() };
    let has_leaders = table.results.iter().any(|result| result.leader().is_some());
    let line = |name: String, leader: String, counts: String, cells: Vec<String>| {
        let mut line = vec![name];
        line.extend(has_leaders.then_some(leader));
        line.extend(is_verbose.then_some(counts));
        line.extend(cells);
        line
    };

    let mut lines = Vec::new();
    for (index, row) in table.comparison.rows.iter().enumerate() {
        let cells = |region| figures.iter().map(move |figure| table.cell(index, region, *figure));
        let values = |region| cells(region).map(|cell| cell.value).collect();
        let leader = table.leader(index).unwrap_or_else(|| "–".to_owned());
        lines.push((
            style::PLAIN,
            line(row.name(language), leader, table.request_counts(index, None), values(None)),
        ));
        if cells(None).any(|cell| cell.range.is_some()) {
            let ranges = cells(None).map(|cell| cell.range.unwrap_or_default()).collect();
            lines.push((style::DIM, line(String::new(), String::new(), String::new(), ranges)));
        }
        for (region, site) in row.regions().iter().enumerate().filter(|(_, region)| region.is_site)
        {
            let counts = table.request_counts(index, Some(region));
            lines.push((
                style::PLAIN,
                line(format!("  {}", site.name), String::new(), counts, values(Some(region))),
            ));
        }
    }
    let headings = figures.iter().map(|figure| figure.heading().as_str(language).to_owned());
    let leader = tr!(language, "Leader" as column).to_owned();
    let headers =
        line(String::new(), leader, tr!(language, "Writes / reads").to_owned(), headings.collect());
    table::Table { headers, key_columns: 1, rows: lines }
}
