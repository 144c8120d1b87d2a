//! The text report of a sweep.

use std::collections::BTreeMap;

use quorate_catalog::PROTOCOLS;
use quorate_core::text::format_duration;
use quorate_core::{phrase, tr};
use quorate_scenario::decode;

use crate::Status;
use crate::arguments::GlobalOptions;
use crate::counts;
use crate::language::language;
use crate::out::Out;
use crate::search::report::{SweepReport, Violation};
use crate::search::seeds::Progression;
use crate::style::{self, Line};
use crate::verdict::finding::{Explanation, Finding, print_optional_replay};
use crate::verdict::setup::{TEXT_COLUMN, changed_settings, print_changes, print_heading};
use crate::verdict_suffix::verdict_suffix;

pub(in crate::command) fn print(
    report: &SweepReport,
    status: Status,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    if !globals.quiet {
        print_setup(report, globals, out);
        report.not_checked.print(out);
        out.line("");
    }
    let mut by_property: BTreeMap<&str, Vec<&Violation>> = BTreeMap::new();
    for violation in &report.violations {
        by_property.entry(&violation.property).or_default().push(violation);
    }
    for (property, mut violations) in by_property {
        let count = violations.len();
        if !globals.verbose {
            // Show the violation with the shortest link, which is the easiest to debug.
            let length = |it: &Violation| it.link.as_ref().map_or(usize::MAX, String::len);
            violations = Vec::from_iter(violations.into_iter().min_by_key(|it| length(it)));
        }
        for Violation { seed, time, link, is_shortened, .. } in &violations {
            let seed = format!("{} {seed}", tr!(globals.language, "seed"));
            let explain = |link| Explanation::from_link(link, property, globals.language);
            let explanation = link.as_deref().map_or_default(explain);
            Finding { property, context: vec![format_duration(*time), seed], explanation }
                .print(globals, out);
            print_optional_replay(link.as_deref(), *is_shortened, globals, out);
            if count > violations.len() {
                let more = tr!(
                    language(),
                    "(the shortest of {count} counterexample; --verbose shows all)"
                        | "(the shortest of {count} counterexamples; --verbose shows all)"
                );
                out.print(&Line::indented(TEXT_COLUMN).wrap().styled(style::DIM, &more));
            }
            out.line("");
        }
    }
    let pending = report.owed.keys().filter(|_| report.violations.is_empty());
    let pending =
        verdict_suffix(phrase!("pending at the end of some runs"), pending.map(String::as_str));
    let mut verdict = [reason(report), report.not_checked.suffix(), pending].concat();
    if report.unknown_histories > 0 {
        verdict += &tr!(
            language(),
            "; linearizability is unknown in {count} run"
                | "; linearizability is unknown in {count} runs",
            count = report.unknown_histories,
        );
    }
    report.warnings.print(out);
    out.verdict(status, &verdict);
}

fn print_setup(report: &SweepReport, globals: &GlobalOptions, out: &mut Out) {
    let setup = decode(&report.setup, PROTOCOLS).ok().map(|decoded| decoded.scenario.setup);
    let mut details = Vec::new();
    if !report.varied.iter().any(|name| name == "nodes") {
        details.extend(setup.map(|setup| counts::nodes(setup.nodes)));
    }
    details.extend([counts::seeds(report.seeds), counts::events(report.events)]);
    details.extend(report.seconds.map(|seconds| format!("{seconds:.1} s")));
    let Some(setup) = setup else { return print_heading(&report.protocol, &details, out) };
    let meta = setup.protocol.meta();
    print_heading(meta.title.as_str(globals.language), &details, out);
    let mut settings = vec![tr!(language(), "fault intensity: {level}", level = report.faults)];
    settings.extend(changed_settings(&setup));
    settings.extend(
        (!report.varied.is_empty())
            .then(|| tr!(language(), "other settings randomized per seed").to_owned()),
    );
    print_changes(meta, &settings, setup.bugs, out);
}

fn reason(report: &SweepReport) -> String {
    let mut failed: Vec<u64> = report.violations.iter().map(|violation| violation.seed).collect();
    failed.dedup();
    let seeds = counts::seeds(report.seeds);
    let reason = match failed.len() {
        0 => tr!(language(), "no property was violated in {seeds}"),
        failed => tr!(language(), "{failed} of {seeds} violated a property"),
    };
    let missing: u64 = report.missing.iter().map(Progression::count).sum();
    let gaps = [
        (phrase!("; {count} stopped early", count), report.unfinished),
        (phrase!("; {count} not covered by any report", count), missing),
    ]
    .into_iter();
    let gaps = gaps.filter(|(_, count)| *count > 0);
    gaps.fold(reason, |reason, (gap, count)| {
        reason + gap.format(language(), [&count.to_string()]).as_str()
    })
}
