//! `quorate merge`: combines shard reports into one report, equivalent to that of an unsharded
//! sweep.

use clap::{Args, ValueHint};
use quorate_core::{phrase, text, tr};

use super::sweep::{print, status};
use super::{GlobalOptions, Out};
use crate::error::abbreviate;
use crate::language::language;
use crate::out::warning;
use crate::search::report::{
    MergeError, SweepReport, UNKNOWN_VERSION, merge as merge_reports, versions,
};
use crate::search::seeds::Progression;
use crate::{CliError, Status, input};

#[derive(Args)]
pub(super) struct Options {
    #[
        arg(
            value_name = "FILE",
            required = true,
            value_hint = ValueHint::FilePath,
            help = tr!(language(), "Shard reports from one sweep, or - for standard input"),
        )
    ]
    files: Vec<String>,
}

pub(super) fn merge(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let (mut reports, mut locations) = (Vec::new(), Vec::new());
    for name in &options.files {
        for (line, report) in read(name)? {
            reports.push(report);
            locations.push(format!("{name}:{line}"));
        }
    }
    // Warn before merging, because a version mismatch may be the cause of a merge error.
    if let Some(mismatch) = version_warning(&reports, globals) {
        warning(&mismatch);
    }
    let merged = merge_reports(&reports)
        .map_err(|merge_error| describe_merge_error(merge_error, &reports, &locations))?;
    let Some(merged) = merged else {
        return Err(CliError::new(tr!(language(), "the input contains no sweep reports")).help(
            tr!(language(), "pass the output of “quorate sweep --json” or “--format ndjson”"),
        ));
    };
    if !merged.missing.is_empty() {
        warning(&missing_seeds_warning(&merged, globals));
    }
    let status = status(&merged, globals);
    if globals.json {
        out.json(&merged);
    } else {
        print(&merged, status, globals, out);
    }
    Ok(status)
}

/// Returns a warning if the reports may come from different versions of Quorate.
fn version_warning(reports: &[SweepReport], globals: &GlobalOptions) -> Option<String> {
    let versions = Vec::from_iter(versions(reports));
    if versions.len() > 1 {
        Some(
            globals.render(text!(
                "these reports come from different versions of Quorate, in which the same seed may \
                 produce different runs. Repeat the sweep with one version. Versions: "
            )) + versions.join(", ").as_str(),
        )
    } else {
        (versions == [UNKNOWN_VERSION] && reports.len() > 1).then(|| {
            globals.render(text!(
                "these reports do not record a Quorate version. If they come from different \
                 versions, the same seed may produce different runs"
            ))
        })
    }
}

/// Returns a warning that lists the seeds missing from all reports.
fn missing_seeds_warning(merged: &SweepReport, globals: &GlobalOptions) -> String {
    let count: u64 = merged.missing.iter().map(Progression::count).sum();
    let text = globals.render(text!("no report covers {count} of the sweep's seeds"));
    let colon = tr!(globals.language, ": ");
    format!("{text}{colon}{}", list_seeds(&merged.missing))
}

fn list_seeds(seeds: &[Progression]) -> String {
    const RANGES_MAX: usize = 3;
    let ranges: Vec<_> = seeds.iter().take(RANGES_MAX).map(ToString::to_string).collect();
    ranges.join("; ") + if seeds.len() > RANGES_MAX { "; …" } else { "" }
}

/// Reads the reports in a file and returns each with its line number. The file may contain one
/// report per line, pretty-printed reports, or a JSON array (such as `jq` output). A truncated last
/// line is ignored, because a worker may be killed in the middle of a write.
fn read(name: &str) -> Result<Vec<(usize, SweepReport)>, CliError> {
    let (name, text) = input::file(name)?;
    let invalid = |error: serde_json::Error| {
        let location = format!("{name}:{}", error.line());
        CliError::new(tr!(
            language(),
            "not a sweep report: {reason}",
            reason = abbreviate(&error.to_string())
        ))
        .at(&location)
        .help(tr!(language(), "pass the output of “quorate sweep --json” or “--format ndjson”"))
    };
    if text.trim_start().starts_with('[') {
        let reports: Vec<SweepReport> = serde_json::from_str(&text).map_err(invalid)?;
        return Ok(reports.into_iter().map(|report| (1, report)).collect());
    }
    let mut stream = serde_json::Deserializer::from_str(&text).into_iter();
    let (mut reports, mut line, mut scanned_offset) = (Vec::new(), 1, 0);
    loop {
        let rest = text[stream.byte_offset()..].trim_start();
        let start = text.len() - rest.len();
        line += text[scanned_offset..start].matches('\n').count();
        scanned_offset = start;
        match stream.next() {
            Some(Ok(report)) => reports.push((line, report)),
            Some(Err(error)) if !error.is_eof() || rest.contains('\n') => {
                return Err(invalid(error));
            }
            _ => return Ok(reports),
        }
    }
}

fn describe_merge_error(
    error: MergeError,
    reports: &[SweepReport],
    locations: &[String],
) -> CliError {
    let seeds = |index: usize| reports.get(index).map_or_default(|it| list_seeds(&it.covers));
    let sweep = |index: usize| reports.get(index).map_or_default(SweepReport::describe);
    let (index, error, help) = match error {
        MergeError::DifferentSweep(index) => (
            index,
            CliError::new(tr!(
                language(),
                "this report has the configuration “{own}”, but the first report has “{first}”",
                own = abbreviate(&sweep(index)),
                first = abbreviate(&sweep(0))
            )),
            phrase!("run every shard with the same options"),
        ),
        MergeError::InvalidSeeds(index) => (
            index,
            CliError::new(tr!(
                language(),
                "this report's seed count or violations are inconsistent with its seed range"
            )),
            phrase!("run this shard again"),
        ),
        MergeError::Overlap(index) => (
            index,
            CliError::new(tr!(
                language(),
                "this report (seeds {seeds}) partly overlaps the others, so some seeds would be \
                 counted twice",
                seeds = abbreviate(&seeds(index))
            )),
            phrase!("use disjoint --seeds ranges, or split one range with --shard"),
        ),
        MergeError::Conflict(index) => (
            index,
            CliError::new(tr!(
                language(),
                "this report (seeds {seeds}) and another report give different results for the \
                 same seeds",
                seeds = abbreviate(&seeds(index))
            )),
            phrase!("run all shards with one version of Quorate, and do not edit the reports"),
        ),
    };
    error.at(locations.get(index).map_or("", String::as_str)).help(help.as_str(language()))
}
