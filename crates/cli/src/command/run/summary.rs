//! Prints the summary that follows the trace: the setup, the properties, the violations and the
//! verdict.

use quorate_core::text::format_duration;
use quorate_core::{Language, Phrase, phrase, tr};
use quorate_player::{ClusterOutcome, has_occurred};
use quorate_simulator::{PropertyStatus, Setup};

use super::{CompletedRun, ExpectedCondition, IneffectiveAction, final_state};
use crate::Status;
use crate::arguments::GlobalOptions;
use crate::counts;
use crate::language::language;
use crate::narrate::in_script_syntax;
use crate::out::Out;
use crate::style::{self, Line};
use crate::verdict::finding::{
    Explanation, Finding, detail_line, print_optional_replay, print_replay,
};
use crate::verdict::not_checked::print_not_applicable;
use crate::verdict::setup::{
    TEXT_COLUMN, changed_settings, enabled_bugs, print_changes, print_heading,
};
use crate::verdict_suffix::verdict_suffix;

/// Returns labels for the two runs of a comparison. Each label shows the run's protocol and bugs,
/// and any settings that distinguish it from the other run.
pub(super) fn labels(first: &Setup, second: &Setup) -> [String; 2] {
    [("1", first, second), ("2", second, first)].map(|(number, setup, other)| {
        let meta = setup.protocol.meta();
        let is_same_protocol = meta.id == other.protocol.meta().id;
        let mut parts = vec![meta.title.as_str(language()).to_owned()];
        parts.extend(
            enabled_bugs(meta, setup.bugs).map(|bug| tr!(language(), "bug {id}", id = bug.id)),
        );
        if is_same_protocol && setup.bugs.is_empty() && !other.bugs.is_empty() {
            parts.push(tr!(language(), "no bugs enabled").to_owned());
        }
        if is_same_protocol {
            let other_settings = changed_settings(other);
            parts.extend(
                changed_settings(setup).into_iter().filter(|it| !other_settings.contains(it)),
            );
        }
        tr!(language(), "Run {number}: {name}", name = parts.join(tr!(language(), ", " as clause)))
    })
}

pub(super) fn print(runs: &[CompletedRun], status: Status, globals: &GlobalOptions, out: &mut Out) {
    for run in runs.iter().filter(|_| !globals.quiet) {
        print_setup(run, globals.language, out);
        run.report.requests.iter().for_each(|counts| counts.print(globals.language, out));
        run.report.clients.iter().for_each(|clients| clients.print(globals.language, out));
        final_state::print_nodes(&run.outcome.world, globals.language, out);
        let outcome = ClusterOutcome::new(&run.outcome.world, globals.language);
        final_state::print_outcome(&outcome, globals.language, out);
        print_properties(run, globals, out);
        run.report.not_checked.print(out);
        print_anomalies(run, &outcome.sentence(globals.language), globals, out);
        out.line("");
    }
    for (index, run) in runs.iter().enumerate() {
        for violation in &run.report.violations {
            let mut verdicts = run.outcome.world.verdicts().iter();
            let verdict = verdicts.find(|it| it.property.id == violation.property);
            let explanation = verdict.map(|it| Explanation::from_verdict(it, globals.language));
            let mut context = vec![format_duration(violation.time)];
            context.extend(
                (runs.len() > 1).then(|| tr!(language(), "run {number}", number = index + 1)),
            );
            Finding {
                property: violation.property,
                context,
                explanation: explanation.unwrap_or_default(),
            }
            .print(globals, out);
            print_optional_replay(violation.link.as_deref(), violation.is_shortened, globals, out);
            out.line("");
        }
    }
    let reason = match runs {
        [run] => reason(run),
        _ => {
            let reasons: Vec<String> = runs.iter().enumerate().map(short_reason).collect();
            reasons.join(tr!(globals.language, "; "))
        }
    };
    runs.iter().for_each(|run| run.report.warnings.print(out));
    out.verdict(status, &reason);
}

fn print_setup(run: &CompletedRun, language: Language, out: &mut Out) {
    let CompletedRun { scenario, report, label, .. } = run;
    let (setup, meta) = (&scenario.setup, scenario.setup.protocol.meta());
    let cluster = [
        counts::nodes(setup.nodes),
        counts::clients(setup.clients),
        format!("{} {}", tr!(language, "seed"), setup.seed),
    ];
    print_heading(label.as_deref().unwrap_or(meta.title.as_str(language)), &cluster, out);
    // A script can also enable a bug in the middle of the run.
    let actions = scenario.actions.iter().filter(|it| it.at.tick <= report.time);
    let bugs = actions.fold(setup.bugs, |bugs, it| match it.action.bug_change() {
        Some((index, true)) => bugs.with(index, true),
        _ => bugs,
    });
    print_changes(meta, &changed_settings(setup), bugs, out);
    let disks = setup.initial_disks(scenario.actions.iter().map(|it| &it.action));
    if !disks.texts.is_empty() {
        out.print(
            &detail_line(phrase!("init"), language).wrap().plain(tr!(
                language,
                "this run does not prove that the initial state is reachable"
            )),
        );
    }
    let totals = [
        format_duration(report.time),
        counts::events(report.events),
        format!("{} {}", tr!(language, "digest"), report.digest),
    ];
    out.print(&detail_line(phrase!("simulated"), language).wrap().plain(&totals.join(" · ")));
}

/// Lists the properties that hold, followed by the reachability properties that were never
/// satisfied. With `--verbose`, each property is printed on its own line.
fn print_properties(run: &CompletedRun, globals: &GlobalOptions, out: &mut Out) {
    let world = &run.outcome.world;
    let holds =
        if run.outcome.finished { phrase!("holds") } else { phrase!("not violated so far") };
    for (status, label, style) in [
        (PropertyStatus::Holds, holds, style::SUCCESS),
        (PropertyStatus::Unreached, phrase!("unreached"), style::DIM),
    ] {
        let start_line =
            || Line::labeled(style, label.as_str(globals.language), TEXT_COLUMN).wrap();
        let verdicts = world.results().filter(|it| it.status == status && !has_occurred(it));
        let properties: Vec<_> = verdicts.map(|verdict| verdict.property).collect();
        if globals.verbose {
            for property in properties {
                out.print(&append_entry(
                    start_line(),
                    property.id,
                    property.statement.as_str(globals.language),
                ));
            }
        } else if !properties.is_empty() {
            let ids: Vec<&str> = properties.iter().map(|property| property.id).collect();
            out.print(&start_line().plain(&ids.join(", ")));
        }
    }
    print_not_applicable(world.results().map(|it| (it.property.id, it.status)), out);
}

fn append_entry(line: Line, name: &str, text: &str) -> Line {
    line.styled(style::HEADING, name).plain(tr!(language(), ": ")).plain(text)
}

/// Prints the liveness properties that are pending, the reachability properties that were
/// satisfied, the actions that had no effect, and the linearizability verdict.
fn print_anomalies(run: &CompletedRun, outcome: &str, globals: &GlobalOptions, out: &mut Out) {
    let language = globals.language;
    let (world, report) = (&run.outcome.world, &run.report);
    let start_line = |label: &Phrase<0>| {
        Line::labeled(style::WARNING, label.as_str(language), TEXT_COLUMN).wrap()
    };
    for verdict in world.results() {
        let id = verdict.property.id;
        if let PropertyStatus::Pending(obligation) = verdict.status {
            out.print(&append_entry(
                start_line(phrase!("pending")),
                id,
                &obligation.text().render(language),
            ));
        }
        // A reachability property often describes an anomaly. Label it "occurred", because "holds"
        // would suggest that a check passed.
        if let Some((_, occurrence)) =
            report.occurred.0.iter().find(|(property, _)| *property == id)
        {
            let Explanation { statement, cause, .. } =
                Explanation::from_verdict(&verdict, language);
            let name = format!("{id} · {}", format_duration(occurrence.time));
            out.print(&append_entry(
                start_line(phrase!("occurred")),
                &name,
                cause.as_deref().or(statement).unwrap_or_default(),
            ));
            // This link ends at the occurrence, and is easily mistaken for that of the whole run.
            if let Some(link) = &occurrence.link
                && globals.verbose
            {
                print_replay(link, false, globals, out);
            }
        }
    }
    for IneffectiveAction { time, action, why } in &report.without_effect {
        let action = format!("{} {}", format_duration(*time), in_script_syntax(action));
        out.print(&append_entry(start_line(phrase!("no effect")), &action, why));
    }
    if let Some(history) = &report.history {
        let is_linearizable = history.linearizable == Some(true);
        let line = if is_linearizable {
            detail_line(phrase!("history"), language).wrap()
        } else {
            start_line(phrase!("history"))
        };
        out.print(&line.plain(&history.describe(outcome, language)));
        if let Some(link) = history.response.as_ref().and_then(|it| it.link.as_ref()) {
            print_replay(link, false, globals, out);
        }
    }
}

/// Returns the explanation that is printed with the verdict of a single run.
fn reason(run: &CompletedRun) -> String {
    let report = &run.report;
    let end = format_duration(report.time);
    match (&report.expected, report.violations.as_slice()) {
        (Some(ExpectedCondition { condition, unknown: true, .. }), _) => {
            tr!(language(), "condition “{condition}” cannot be decided")
                + report.not_checked.suffix().as_str()
        }
        (Some(ExpectedCondition { condition, reached: Some(time), .. }), _) => {
            tr!(
                language(),
                "condition “{condition}” was met at {time}",
                time = format_duration(*time)
            )
        }
        (Some(ExpectedCondition { condition, .. }), _) => {
            tr!(language(), "condition “{condition}” was not met within {time}", time = end)
        }
        (None, [only]) => {
            tr!(
                language(),
                "{property} was violated at {time}",
                property = only.property,
                time = format_duration(only.time)
            )
        }
        (None, all @ [first, ..]) => tr!(
            language(),
            "{count} properties were violated, starting with {property} at {time}",
            count = all.len(),
            property = first.property,
            time = format_duration(first.time)
        ),
        (None, []) if report.unfinished => {
            tr!(language(), "the run stopped at {time}, with no violation so far", time = end)
                + caveats(run).as_str()
        }
        (None, []) => {
            tr!(language(), "no property was violated in {time}", time = end)
                + caveats(run).as_str()
        }
    }
}

/// Lists the open questions of a run that violated no property, for the end of the verdict line.
fn caveats(run: &CompletedRun) -> String {
    let report = &run.report;
    let mut text = report.not_checked.suffix();
    text += &verdict_suffix(phrase!("pending"), report.owed.0.iter().map(|(id, _)| *id));
    let history = match report.history.as_ref().map(|it| it.linearizable) {
        Some(Some(false)) => phrase!("the history is not linearizable"),
        Some(None) => phrase!("the history's linearizability is unknown"),
        Some(Some(true)) | None => return text,
    };
    text + tr!(language(), "; ") + history.as_str(language())
}

/// Returns a short explanation of the verdict for one run of a comparison.
fn short_reason((index, run): (usize, &CompletedRun)) -> String {
    let number = (index + 1).to_string();
    match run.report.violations.as_slice() {
        [] if run.report.unfinished => tr!(language(), "run {number} stopped early"),
        [] => tr!(language(), "run {number} violated no property") + caveats(run).as_str(),
        [only] => tr!(language(), "run {number} violated {property}", property = only.property),
        all => tr!(
            language(),
            "run {number} violated {count} property" | "run {number} violated {count} properties",
            count = all.len(),
        ),
    }
}
