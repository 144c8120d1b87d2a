//! `quorate hunt`: finds a violation by randomized testing and minimizes the counterexample.

use clap::Args;
use quorate_core::text::format_duration;
use quorate_core::time::SECOND;
use quorate_core::{Bugs, Tick, phrase, tr};
use quorate_random_testing::{Search, Shrinker};
use quorate_scenario::Scenario;
use quorate_scenario::custom::Host;
use quorate_simulator::{PropertyStatus, Record, Run, Setup, Timestamp, Trial, property_id};
use serde::Serialize;

use super::{GlobalOptions, Out};
use crate::arguments::Seeds;
use crate::drive::replay_link;
use crate::interrupt;
use crate::language::language;
use crate::narrate::{format_action, in_script_syntax};
use crate::out::{note, warning};
use crate::parallel::for_each_parallel;
use crate::progress::Progress;
use crate::search::plan::{Plan, RandomRunOptions};
use crate::search::suggestion::{Suggestion, recorded_runs};
use crate::stopwatch::Stopwatch;
use crate::style::{Line, pad_right};
use crate::verdict::code_warnings::CodeWarnings;
use crate::verdict::finding::{Explanation, Finding, detail_line, print_optional_replay};
use crate::verdict::not_checked::NotChecked;
use crate::verdict::setup::{
    TEXT_COLUMN, changed_settings, enabled_bugs, print_changes, print_heading,
};
use crate::{CliError, Status, counts};

#[derive(Args)]
pub(super) struct Options {
    // The cluster size and settings are randomized unless the user sets them.
    #[command(flatten)]
    draw: RandomRunOptions,
    #[arg(long, value_name = "A..B", value_parser = Seeds::parse, default_value = "0..100000",
        help = tr!(language(), "Seed range (B is exclusive)"))]
    seeds: Seeds,
    #[arg(long, help = tr!(language(), "Use coverage-guided mutation for half of the runs"))]
    guided: bool,
}

/// The JSON output of `quorate hunt`.
#[derive(Serialize)]
struct HuntReport {
    protocol: &'static str,
    /// The enabled bugs, separated by commas.
    bug: Option<String>,
    property: Option<&'static str>,
    /// The number of seeds tried, including the failing one.
    seeds: u64,
    events: u64,
    seconds: f64,
    /// The number of actions after minimization.
    actions: Option<usize>,
    link: Option<String>,
    seed: Option<u64>,
    /// The time of the violation in the minimized run.
    time: Option<Tick>,
    /// The number of actions before minimization.
    drawn_actions: Option<usize>,
    /// The number of distinct coverage points reached. Set only with `--guided`.
    coverage: Option<usize>,
    /// True if the counterexample is 1-minimal: removing any single action makes the violation
    /// disappear.
    minimal: Option<bool>,
    #[serde(skip_serializing_if = "NotChecked::is_empty")]
    not_checked: NotChecked,
    #[serde(skip_serializing_if = "CodeWarnings::is_empty")]
    warnings: CodeWarnings,
}

pub(super) fn hunt(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let plan = options.draw.plan(&options.seeds, globals)?;
    interrupt::install_handler();
    let started = Stopwatch::start();
    let mut progress =
        Progress::new(globals, phrase!("seeds"), Some(plan.seeds.end - plan.seeds.start));
    let mut result = search(&plan, options.guided, &mut progress);
    drop(progress);
    if let Some(counterexample) = &mut result.counterexample {
        shrink(&mut counterexample.shrinker, &mut Progress::new(globals, phrase!("batches"), None));
    }
    let report = report(&plan, &result, started.elapsed().as_secs_f64());
    if result.counterexample.as_ref().is_some_and(|it| fails_without_bugs(&it.shrinker)) {
        warning(tr!(language(), "this schedule also violates the property without the bug"));
    }
    let status = match result.counterexample {
        _ if interrupt::is_requested() => Status::Interrupted,
        Some(_) => Status::Violation,
        None => Status::Unknown,
    };
    let suggestions =
        if status == Status::Unknown { recorded_runs(&plan.setup, globals) } else { Vec::new() };
    if !globals.json {
        print(&plan, &result, &report, globals, out);
        for suggestion in &suggestions {
            suggestion.print(out);
        }
        report.warnings.print(out);
        out.verdict(status, &reason(&report));
        return Ok(status);
    }
    if status == Status::Unknown {
        note(&reason(&report));
        suggestions.iter().for_each(Suggestion::note);
    }
    out.json(&report);
    Ok(status)
}

/// The search's control run ends at a safety violation, but a bug may only make it happen sooner.
fn fails_without_bugs(shrinker: &Shrinker) -> bool {
    let Trial { setup, actions, end } = shrinker.trial();
    !setup.bugs.is_empty() && {
        let mut run = Run::new(&Setup { bugs: Bugs::default(), ..*setup }, actions);
        let end = Timestamp::at(end.tick + SECOND);
        run.run_until(end, u64::MAX, &mut Record::default());
        run.finish(end);
        let verdict = run.world().verdicts().get(shrinker.violation().property);
        verdict.is_some_and(|it| it.status == PropertyStatus::Violated)
    }
}

/// The result and statistics of a search.
pub(super) struct HuntResult {
    pub(super) seeds: u64,
    pub(super) events: u64,
    coverage: Option<usize>,
    not_checked: NotChecked,
    pub(super) counterexample: Option<Counterexample>,
}

/// A run that violates a property.
pub(super) struct Counterexample {
    pub(super) seed: u64,
    pub(super) original_action_count: usize,
    pub(super) shrinker: Shrinker,
}

/// Tries seeds until a run violates a property. The lowest failing seed is reported, so the result
/// does not depend on the number of threads.
pub(super) fn search(plan: &Plan, guided: bool, progress: &mut Progress) -> HuntResult {
    let mut search = Search::new(&plan.setup, plan.intensity, plan.seeds.clone());
    if !plan.has_fixed_setup {
        search = search.with_random_settings();
    }
    search = if guided { search.guided() } else { search.without_coverage() };
    let mut result = HuntResult {
        seeds: 0,
        events: 0,
        coverage: None,
        not_checked: NotChecked::default(),
        counterexample: None,
    };
    while !search.generation().is_empty()
        && result.counterexample.is_none()
        && !interrupt::is_requested()
    {
        let mut outcomes = Vec::new();
        let work = |seed| search.run_seed(seed, &interrupt::is_requested);
        for_each_parallel(search.generation(), plan.jobs, work, |_, outcome| {
            outcomes.push(outcome);
        });
        outcomes.sort_by_key(|outcome| outcome.seed);
        let first = outcomes.iter().position(|outcome| outcome.violation.is_some());
        let counted_outcomes = outcomes.get(..first.map_or(outcomes.len(), |first| first + 1));
        for outcome in counted_outcomes.unwrap_or_default() {
            result.seeds += 1;
            result.events += outcome.events;
        }
        if let Some(outcome) = first.and_then(|first| outcomes.get(first))
            && let Some(violation) = &outcome.violation
        {
            result.counterexample = Some(Counterexample {
                seed: outcome.seed,
                original_action_count: outcome.trial.actions.len(),
                shrinker: Shrinker::new(&outcome.trial, violation, search.goal()),
            });
        } else if !interrupt::is_requested() {
            search.finish_generation(outcomes);
        }
        result.coverage = guided.then(|| search.coverage());
        progress.update(result.seeds, || counts::events(result.events));
    }
    result.not_checked = NotChecked::new(search.not_checked().clone());
    result
}

/// Minimizes a counterexample. Stops early if the user presses Ctrl+C.
pub(super) fn shrink(shrink: &mut Shrinker, progress: &mut Progress) {
    /// The number of events between checks for Ctrl+C. It is small because an event of a custom
    /// protocol can take milliseconds.
    const BATCH_SIZE: u64 = 1_000;
    let mut batches = 0;
    while !interrupt::is_requested() && !shrink.advance(BATCH_SIZE) {
        batches += 1;
        let actions = shrink.trial().actions.len();
        progress.update(batches, || {
            tr!(language(), "minimizing, {actions} left", actions = counts::actions(actions))
        });
    }
}

/// Builds a link that replays a random run up to its violation, unless it would be too long.
pub(super) fn trial_link(trial: &Trial) -> Option<String> {
    let Trial { setup, actions, end } = trial.clone();
    replay_link(&Scenario { actions, end: Some(end), ..Scenario::new(setup) })
}

fn report(plan: &Plan, result: &HuntResult, seconds: f64) -> HuntReport {
    let protocol = plan.setup.protocol;
    let bugs: Vec<&str> =
        enabled_bugs(protocol.meta(), plan.setup.bugs).map(|bug| bug.id).collect();
    let counterexample = result.counterexample.as_ref();
    let shrink = counterexample.map(|counterexample| &counterexample.shrinker);
    HuntReport {
        protocol: protocol.meta().id,
        bug: (!bugs.is_empty()).then(|| bugs.join(",")),
        property: shrink.map(|it| property_id(protocol.properties(), it.violation().property)),
        seeds: result.seeds,
        events: result.events,
        seconds,
        actions: shrink.map(|shrink| shrink.trial().actions.len()),
        link: shrink.and_then(|shrink| trial_link(shrink.trial())),
        seed: counterexample.map(|counterexample| counterexample.seed),
        time: shrink.map(|shrink| shrink.violation().time),
        drawn_actions: counterexample.map(|counterexample| counterexample.original_action_count),
        coverage: result.coverage,
        minimal: shrink.map(Shrinker::is_minimal),
        not_checked: result.not_checked.clone(),
        warnings: CodeWarnings::new(protocol, Host::Simulator),
    }
}

fn print(
    plan: &Plan,
    result: &HuntResult,
    report: &HuntReport,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    let language = globals.language;
    let trial = result.counterexample.as_ref().map(|it| it.shrinker.trial());
    let setup = trial.map_or(&plan.setup, |trial| &trial.setup);
    let meta = setup.protocol.meta();
    if !globals.quiet {
        let details = [
            counts::nodes(setup.nodes),
            counts::seeds(report.seeds),
            counts::events(report.events),
            format!("{:.1} s", report.seconds),
        ];
        print_heading(meta.title.as_str(language), &details, out);
        print_changes(meta, &changed_settings(setup), setup.bugs, out);
        report.not_checked.print(out);
        out.line("");
    }
    let (Some(trial), Some(property), Some(time)) = (trial, report.property, report.time) else {
        return;
    };
    let link = report.link.as_deref();
    let explanation = link.map_or_default(|link| Explanation::from_link(link, property, language));
    Finding { property, context: vec![format_duration(time)], explanation }.print(globals, out);
    for (index, scheduled) in trial.actions.iter().enumerate() {
        let start = if index == 0 {
            detail_line(phrase!("actions"), language)
        } else {
            Line::indented(TEXT_COLUMN)
        };
        let time = pad_right(&format_duration(scheduled.at.tick), 9);
        let action = in_script_syntax(&format_action(&scheduled.action, meta));
        out.print(&start.plain(&time).plain(&action));
    }
    print_optional_replay(link, false, globals, out);
    out.line("");
}

fn reason(report: &HuntReport) -> String {
    let seeds = counts::seeds(report.seeds);
    match (report.property, report.drawn_actions, report.actions) {
        (Some(property), Some(original_count), Some(actions)) if original_count > actions => {
            tr!(
                language(),
                "{property} was violated; counterexample minimized from {drawn} to {actions}",
                drawn = original_count,
                actions = counts::actions(actions)
            )
        }
        (Some(property), _, Some(actions)) => {
            tr!(
                language(),
                "{property} was violated; the counterexample has {actions}",
                actions = counts::actions(actions)
            )
        }
        _ => {
            tr!(language(), "no violation found in {seeds}; other seeds may still trigger one")
                + report.not_checked.suffix().as_str()
        }
    }
}
