//! `quorate merge`: combines shard reports into one report, equivalent to that of an unsharded
//! sweep.

use clap::{Args, ValueHint};

use super::report::{MergeError, SweepReport, UNKNOWN_VERSION, merge as merge_reports, versions};
use super::seeds::Progression;
use super::sweep::{print, status};
use super::{GlobalOptions, Out};
use crate::arguments::text;
use crate::messages::format_phrase;
use crate::out::warning;
use crate::{CliError, Status, input, messages};

#[derive(Args)]
pub(super) struct Options {
    #[arg(value_name = "FILE", required = true, value_hint = ValueHint::FilePath, help = text(
        "Shard reports from one sweep, or - for standard input",
        "同一次随机测试的各分片报告，- 表示标准输入",
    ))]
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
        return Err(CliError::with(&NO_REPORTS, []).help(format_phrase(&USE_JSON, [])));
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
        Some(globals.render(MIXED_VERSIONS.text()) + versions.join(", ").as_str())
    } else {
        (versions == [UNKNOWN_VERSION] && reports.len() > 1)
            .then(|| globals.render(NO_VERSIONS.text()))
    }
}

/// Returns a warning that lists the seeds missing from all reports.
fn missing_seeds_warning(merged: &SweepReport, globals: &GlobalOptions) -> String {
    let count: u64 = merged.missing.iter().map(Progression::count).sum();
    let text = globals.render(SEEDS_MISSING.with([count.into()]));
    let colon = messages::COLON.as_str(globals.language);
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
        CliError::with(&NOT_A_REPORT, [&error.to_string()])
            .at(&location)
            .help(format_phrase(&USE_JSON, []))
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
    let seeds =
        |index: usize| reports.get(index).map(|it| list_seeds(&it.covers)).unwrap_or_default();
    let sweep = |index: usize| reports.get(index).map(SweepReport::describe).unwrap_or_default();
    let (index, error, help) = match error {
        MergeError::DifferentSweep(index) => {
            (index, CliError::with(&DIFFERENT_SWEEP, [&sweep(index), &sweep(0)]), &USE_SAME_OPTIONS)
        }
        MergeError::InvalidSeeds(index) => (index, CliError::with(&INVALID_SEEDS, []), &RUN_AGAIN),
        MergeError::Overlap(index) => {
            (index, CliError::with(&PARTIAL_OVERLAP, [&seeds(index)]), &USE_DISJOINT)
        }
        MergeError::Conflict(index) => {
            (index, CliError::with(&CONFLICT, [&seeds(index)]), &USE_ONE_VERSION)
        }
    };
    error.at(locations.get(index).map_or("", String::as_str)).help(format_phrase(help, []))
}

quorate_core::phrases! {
    MIXED_VERSIONS =
        "these reports come from different versions of Quorate, in which the same seed \
         may produce different runs. Repeat the sweep with one version. Versions: ",
        "这些报告来自不同版本的 Quorate，同一随机种子的运行结果可能不同。\
         请用同一版本重新测试。版本：";
    NO_VERSIONS =
        "these reports do not record a Quorate version. If they come from different versions, the \
         same seed may produce different runs",
        "这些报告未注明 Quorate 的版本。若版本不同，同一随机种子的运行结果可能不同";
    SEEDS_MISSING(count) =
        "no report covers {count} of the sweep's seeds", "报告中缺少 {count} 个种子的结果";
    NO_REPORTS = "the input contains no sweep reports", "输入中没有 sweep 报告";
    NOT_A_REPORT(reason) = "not a sweep report: {reason}", "不是 sweep 报告：{reason}";
    USE_JSON =
        "pass the output of “quorate sweep --json” or “--format ndjson”",
        "请传入“quorate sweep --json”或“--format ndjson”的输出";
    DIFFERENT_SWEEP(own, first) =
        "this report has the configuration “{own}”, but the first report has “{first}”",
        "此报告的配置为“{own}”，而第一份报告的配置为“{first}”";
    USE_SAME_OPTIONS = "run every shard with the same options", "请用相同的选项运行每个分片";
    INVALID_SEEDS =
        "this report's seed count or violations are inconsistent with its seed range",
        "报告中的种子数或反例与其覆盖的种子范围不符";
    RUN_AGAIN = "run this shard again", "请重新运行此分片";
    PARTIAL_OVERLAP(seeds) =
        "this report (seeds {seeds}) partly overlaps the others, so some seeds would be counted \
         twice",
        "此报告（种子 {seeds}）与其他报告部分重叠，合并会导致重复计数";
    USE_DISJOINT =
        "use disjoint --seeds ranges, or split one range with --shard",
        "请使用互不相交的 --seeds 区间，或用 --shard 划分同一区间";
    CONFLICT(seeds) =
        "this report (seeds {seeds}) and another report give different results for the same seeds",
        "此报告（种子 {seeds}）与另一份报告重叠，但相同种子的结果不一致";
    USE_ONE_VERSION =
        "run all shards with one version of Quorate, and do not edit the reports",
        "请用同一版本的 Quorate 运行所有分片，且不要修改报告";
}
