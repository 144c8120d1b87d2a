//! `quorate run`: runs a scenario and reports a verdict for each property.

mod expect;
mod final_state;
mod linearizability;
mod summary;

use clap::Args;
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, Meta, NodeId, Tick, phrase, text, tr};
use quorate_lesson::Goal;
use quorate_player::has_occurred;
use quorate_scenario::Scenario;
use quorate_scenario::custom::Host;
use quorate_simulator::{Detail, Event, EventKind, PropertyStatus, Timestamp, World};
use serde::Serialize;

use super::by_property::{ByProperty, verdict_id};
use super::compare::compare_script;
use super::export::{Format, SvgOptions, last_tick, write};
use super::{GlobalOptions, Out, ScenarioSource};
use crate::arguments::{number, parse_time};
use crate::drive::{Replay, RunOutcome, drive, end_time, link_until, replay};
use crate::language::language;
use crate::narrate::{EventSelection, Narrator, format_action};
use crate::out::warning;
use crate::progress::Progress;
use crate::search::report::is_false;
use crate::verdict::clients::Clients;
use crate::verdict::code_warnings::CodeWarnings;
use crate::verdict::not_checked::NotChecked;
use crate::verdict::setup::{SetupOverrides, validate};
use crate::{CliError, Status, counts, ignored_options, input, interrupt, style};
use expect::{Expectation, ExpectedCondition};
use final_state::RequestCounts;
use linearizability::LinearizabilityReport;

#[derive(Args)]
pub(super) struct Options {
    #[command(flatten)]
    source: ScenarioSource,
    #[arg(long, value_name = "N", value_parser = number(0..=u64::MAX),
        help = tr!(language(), "Override the scenario's random seed"))]
    seed: Option<u64>,
    #[command(flatten)]
    changes: SetupOverrides,
    #[
        arg(
            long,
            value_name = "TIME",
            value_parser = parse_time,
            help = tr!(language(), "Stop at this time, such as 400ms or 2s"),
        )
    ]
    until: Option<Timestamp>,
    #[
        arg(
            long,
            value_name = "CONDITION",
            help = tr!(
                language(),
                "Exit with status 0 if the run meets this condition, ignoring property violations. \
                 For example, '2 leader' means that at least two nodes are leaders",
            ),
        )
    ]
    expect: Option<String>,
    #[
        arg(
            long = "hide",
            value_name = "KIND",
            help = tr!(language(), "Print every event except messages of this kind (repeatable)"),
        )
    ]
    hidden: Vec<String>,
    #[
        arg(
            long,
            value_name = "FORMAT",
            help = tr!(language(), "Export the run in this format instead of printing a report"),
        )
    ]
    format: Option<Format>,
}

/// A run that has ended.
struct CompletedRun {
    scenario: Scenario,
    outcome: RunOutcome,
    report: RunReport,
    /// The name of this run in a comparison, such as "Run 1: …".
    label: Option<String>,
}

#[derive(Serialize)]
struct RunReport {
    protocol: &'static str,
    digest: String,
    events: u64,
    time: Tick,
    verdicts: ByProperty<&'static str>,
    /// The start time and deadline of each pending liveness property. In `verdicts`, a pending
    /// property has the value `owed`.
    #[serde(skip_serializing_if = "ByProperty::is_empty")]
    owed: ByProperty<PendingObligation>,
    #[serde(skip_serializing_if = "NotChecked::is_empty")]
    not_checked: NotChecked,
    #[serde(skip_serializing_if = "CodeWarnings::is_empty")]
    warnings: CodeWarnings,
    /// The reason why each property with a false precondition does not apply.
    #[serde(skip_serializing_if = "ByProperty::is_empty")]
    not_applicable: ByProperty<String>,
    /// The nodes that are halted at the end of the run.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    halted: Vec<HaltedNode>,
    first_break: Option<Violation>,
    /// The first violation of each property, in chronological order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    violations: Vec<Violation>,
    /// The reachability properties whose conditions were met. They are reported as "holds" in
    /// `verdicts`.
    #[serde(skip_serializing_if = "ByProperty::is_empty")]
    occurred: ByProperty<Occurrence>,
    /// The linearizability verdict for the whole client history, including local reads. Only a
    /// broken promise of linearizability is among the `violations`.
    #[serde(skip_serializing_if = "Option::is_none")]
    history: Option<LinearizabilityReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    requests: Option<RequestCounts>,
    #[serde(skip_serializing_if = "Option::is_none")]
    clients: Option<Clients>,
    outcome: final_state::OutcomeReport,
    /// True if the run stopped before its end time.
    #[serde(skip_serializing_if = "is_false")]
    unfinished: bool,
    /// The actions that had no effect.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    without_effect: Vec<IneffectiveAction>,
    /// The condition passed to `--expect`, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    expected: Option<ExpectedCondition>,
    /// The trace digest recorded in the scenario, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded_digest: Option<String>,
    /// The report for the second run, if the scenario is a side-by-side comparison.
    #[serde(skip_serializing_if = "Option::is_none")]
    beside: Option<Box<RunReport>>,
}

#[derive(Serialize)]
struct PendingObligation {
    since: Tick,
    /// The deadline, or `None` while it is suspended.
    due: Option<Tick>,
    /// Why the deadline is suspended, or was last restarted.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

#[derive(Serialize)]
struct HaltedNode {
    node: String,
    reason: String,
}

#[derive(Serialize)]
struct Occurrence {
    time: Tick,
    /// A link that replays the run up to this time, or `None` if the scenario is too long to fit in
    /// a link.
    link: Option<String>,
}

#[derive(Clone, Serialize)]
struct Violation {
    property: &'static str,
    /// A description of the violation, in English.
    reason: Option<String>,
    time: Tick,
    link: Option<String>,
    /// True if the link omits some of the actions that precede the violation.
    #[serde(rename = "shortened", skip_serializing_if = "is_false")]
    is_shortened: bool,
}

#[derive(Serialize)]
struct IneffectiveAction {
    time: Tick,
    /// The action in script syntax.
    action: String,
    why: String,
}

pub(super) fn run(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let source = options.source.read_curve(globals)?;
    if !source.variables.is_empty() && options.are_defaults() {
        return compare_script(source, globals, out);
    }
    let mut scenario = options.apply_to(input::only_scenario(source)?)?;
    if let Some(format) = options.format {
        return export(scenario, format, options, globals, out);
    }
    let goal = options.expect.as_deref().map(|text| expect::parse(text, &scenario)).transpose()?;
    if goal.is_some() {
        scenario = input::require_single_run(scenario)?;
    }

    if scenario.has_over_two_runs() {
        return compare_script(scenario.into(), globals, out);
    }

    // A comparison has two runs, and a label for each.
    let (first, second) = scenario.split_runs();
    let (scenarios, labels) = match second {
        Some(second) => {
            let labels = summary::labels(&first.setup, &second.setup);
            (vec![first, second], labels.map(Some))
        }
        None => (vec![first], [None, None]),
    };
    let metas: Vec<_> = scenarios.iter().map(|scenario| scenario.setup.protocol.meta()).collect();
    let hidden = hidden_kinds(&options.hidden, &metas)?;

    interrupt::install_handler();
    let mut runs = Vec::new();
    for ((scenario, label), hidden) in scenarios.into_iter().zip(labels).zip(hidden) {
        let narrator = options.narrator(&scenario, hidden, globals, out);
        if let Some(narrator) = &narrator {
            if let Some(heading) = label.as_ref().or(scenario.title.as_ref()) {
                out.paragraph(style::HEADING, heading);
            }
            out.print(&narrator.header());
        }
        let (outcome, report) = simulate(&scenario, narrator, goal.as_ref(), options, globals, out);
        runs.push(CompletedRun { scenario, outcome, report, label });
    }

    let status = runs.iter().map(CompletedRun::status).fold(Status::Success, more_severe);
    if globals.json {
        print_json(runs, out);
    } else {
        summary::print(&runs, status, globals, out);
    }
    Ok(status)
}

/// Prints one report. In a comparison, the first run's report contains that of the second.
fn print_json(runs: Vec<CompletedRun>, out: &mut Out) {
    let mut reports = runs.into_iter().map(|run| run.report);
    let Some(first) = reports.next() else { return };
    out.json(&RunReport { beside: reports.next().map(Box::new), ..first });
}

impl Options {
    /// True if no option concerns a single run.
    fn are_defaults(&self) -> bool {
        self.seed.is_none()
            && self.changes.is_empty()
            && self.until.is_none()
            && self.expect.is_none()
            && self.hidden.is_empty()
            && self.format.is_none()
    }

    /// Reads the scenario and applies the command-line overrides.
    fn apply_to(&self, mut scenario: Scenario) -> Result<Scenario, CliError> {
        scenario.end = self.until.or(scenario.end);
        scenario.end = Some(end_time(&scenario));
        self.changes.apply_to(&mut scenario)?;
        if self.seed.is_none() && self.changes.settings.is_empty() {
            return Ok(scenario);
        }
        // A different seed or setting produces a different run, so the recorded trace digest no
        // longer applies.
        scenario.setups_mut().for_each(|setup| setup.seed = self.seed.unwrap_or(setup.seed));
        scenario.digest = None;
        for second in &mut scenario.further_runs {
            second.digest = None;
        }
        validate(&scenario).map(|()| scenario)
    }

    /// Creates the narrator that prints the trace, or returns `None` if no trace is printed.
    fn narrator(
        &self,
        scenario: &Scenario,
        hidden: u64,
        globals: &GlobalOptions,
        out: &Out,
    ) -> Option<Narrator> {
        let shows_all = globals.verbose || !self.hidden.is_empty();
        let selection = if shows_all { EventSelection::All } else { EventSelection::Significant };
        (!globals.json && !globals.quiet).then(|| {
            Narrator::new(&scenario.setup, selection, hidden, out.columns(), globals.language)
        })
    }
}

impl CompletedRun {
    fn status(&self) -> Status {
        match &self.report.expected {
            _ if interrupt::is_requested() => Status::Interrupted,
            Some(ExpectedCondition { reached: Some(_), .. }) => Status::Success,
            Some(expected) if self.outcome.finished && !expected.unknown => Status::Violation,
            Some(_) => Status::Unknown,
            None => status(&self.outcome),
        }
    }
}

/// Runs a scenario and exports it in the format given by `--format`.
fn export(
    scenario: Scenario,
    format: Format,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let conflicting_options = [
        ("--json", globals.json),
        ("--hide", !options.hidden.is_empty()),
        ("--expect", options.expect.is_some()),
    ];
    if let Some((option, _)) = conflicting_options.iter().find(|(_, is_given)| *is_given) {
        return Err(CliError::conflict(option, "--format"));
    }
    let scenario = input::require_single_run(scenario)?;
    format.check_size(&scenario)?;
    if let Some(skipped) =
        scenario.warning_for_actions_after_end().filter(|_| options.until.is_none())
    {
        warning(&skipped.render(globals.language));
    }
    interrupt::install_handler();
    Ok(status(&write(&scenario, format, SvgOptions::DEFAULT, globals.language, out)))
}

/// For each protocol, returns a bit mask of the message kinds to hide. Each of `names` must be a
/// message kind in at least one of the protocols.
fn hidden_kinds(names: &[String], metas: &[&'static Meta]) -> Result<Vec<u64>, CliError> {
    let bit = |name: &str, meta: &Meta| {
        let position = meta.message_kinds.iter().position(|kind| kind.id == name)?;
        1_u64.checked_shl(position as u32)
    };
    for name in names {
        if metas.iter().all(|meta| bit(name, meta).is_none()) {
            let known = metas.iter().flat_map(|meta| meta.message_kinds).map(|kind| kind.id);
            return Err(CliError::unknown(phrase!("message kind"), name, &Vec::from_iter(known)));
        }
    }
    let kinds = |meta: &&Meta| {
        names.iter().filter_map(|name| bit(name, meta)).fold(0, |kinds, kind| kinds | kind)
    };
    Ok(metas.iter().map(kinds).collect())
}

/// Simulates a single run, and prints its trace if `narrator` is set.
fn simulate(
    scenario: &Scenario,
    mut narrator: Option<Narrator>,
    goal: Option<&Goal>,
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> (RunOutcome, RunReport) {
    let meta = scenario.setup.protocol.meta();
    let mut expectation = goal.map(|goal| Expectation::new(goal, scenario));
    let mut without_effect = Vec::new();
    let has_trace = narrator.is_some();
    let detail = if has_trace || goal.is_some() { Detail::All } else { Detail::Actions };

    let mut progress =
        Progress::new(globals, phrase!("ms"), Some(end_time(scenario).tick / MILLISECOND));
    let mut on_event = |event: Event, world: &World| {
        without_effect.extend(ineffective_action(&event, meta, globals.language));
        if let Some(expectation) = &mut expectation {
            expectation.follow(world);
        }
        if let Some(line) = narrator.as_mut().and_then(|narrator| narrator.line(&event, world)) {
            progress.print(out, |out| out.print(&line));
        }
        progress.update(world.now() / MILLISECOND, || counts::events(world.events()));
        out.is_open()
    };
    let outcome = drive(scenario, detail, &mut on_event, &interrupt::is_requested);
    drop(progress);

    // With `--until`, later actions are skipped on purpose, so do not report them.
    if options.until.is_none() {
        without_effect.extend(actions_after_end(scenario, globals.language));
    }
    let expected = match (expectation, &options.expect) {
        (Some(expectation), Some(text)) => Some(expectation.finish(text, &outcome)),
        _ => None,
    };
    let report = RunReport { without_effect, expected, ..report(scenario, &outcome) };

    if let Some(narrator) = &narrator {
        for line in narrator.footer(report.events) {
            out.print(&line);
        }
        out.line("");
    }

    // The warnings follow the trace, unless the reader has closed the output.
    out.flush();
    if out.is_open() {
        warn(&report, &outcome, globals);
        if !options.source.is_builtin() {
            let has_ended = outcome.finished && options.until.is_none();
            for text in outcome.world.choice_warnings(has_ended) {
                warning(&globals.render(text));
            }
        }
    }
    (outcome, report)
}

/// The actions that never happen, because the scenario ends before them.
fn actions_after_end(scenario: &Scenario, language: Language) -> Vec<IneffectiveAction> {
    let meta = scenario.setup.protocol.meta();
    let why = tr!(language, "This action is scheduled after the “end” of the run");
    let skipped = scenario.actions_after_end().iter().map(|scheduled| IneffectiveAction {
        time: scheduled.at.tick,
        action: format_action(&scheduled.action, meta),
        why: why.to_owned(),
    });
    skipped.collect()
}

/// Returns the event's action if it had no effect.
fn ineffective_action(
    event: &Event,
    meta: &'static Meta,
    language: Language,
) -> Option<IneffectiveAction> {
    let EventKind::Action(action) = &event.kind else { return None };
    let why = event.rejection?.render(language);
    Some(IneffectiveAction { time: event.timestamp.tick, action: format_action(action, meta), why })
}

/// Returns the more severe of two exit statuses.
fn more_severe(one: Status, other: Status) -> Status {
    let worst = [Status::Interrupted, Status::Violation, Status::Unknown];
    worst.into_iter().find(|worst| [one, other].contains(worst)).unwrap_or(Status::Success)
}

/// Returns the exit status for a run's outcome.
pub(super) fn status(outcome: &RunOutcome) -> Status {
    if interrupt::is_requested() {
        Status::Interrupted
    } else if !outcome.violations.is_empty() {
        Status::Violation
    } else if outcome.finished && outcome.world.passes() && !outcome.is_history_unknown {
        ignored_options::pass_status()
    } else {
        Status::Unknown
    }
}

fn report(scenario: &Scenario, outcome: &RunOutcome) -> RunReport {
    let world = &outcome.world;
    let verdicts = world.verdicts();
    let id = |position: usize| verdicts.get(position).map_or("unknown", |it| it.property.id);
    let verdict_ids = world.results().map(|verdict| {
        let is_partial = !outcome.finished && !has_occurred(&verdict);
        (verdict.property.id, verdict_id(verdict.status, is_partial))
    });
    let pending_obligations = world.results().filter_map(|verdict| {
        let PropertyStatus::Pending(goal) = verdict.status else { return None };
        let reason = goal.reason.map(|it| it.render(Language::English));
        Some((
            verdict.property.id,
            PendingObligation { since: goal.since, due: goal.deadline, reason },
        ))
    });
    let violations = outcome.violations.iter().map(|at| {
        let Replay { time, link, is_minimized } = replay(scenario, at);
        let reason = verdicts[at.property].site.and_then(|site| site.text);
        let reason = reason.map(|text| text.render(Language::English));
        Violation { property: id(at.property), reason, time, link, is_shortened: is_minimized }
    });
    let violations: Vec<Violation> = violations.collect();
    let occurred = verdicts.iter().filter(|it| has_occurred(it)).filter_map(|it| {
        let time = it.site?.timestamp.tick;
        Some((it.property.id, Occurrence { time, link: link_until(scenario, time) }))
    });
    let halted = (0..).map(NodeId::new).zip(world.hosts().iter()).filter_map(|(node, host)| {
        let reason = host.halt_reason()?.render(Language::English);
        Some(HaltedNode { node: node.to_string(), reason })
    });
    let clients = world.client_report();
    RunReport {
        protocol: scenario.setup.protocol.meta().id,
        digest: format_digest(world.digest()),
        events: world.events(),
        time: last_tick(scenario, outcome),
        verdicts: ByProperty(verdict_ids.collect()),
        owed: ByProperty(pending_obligations.collect()),
        not_checked: NotChecked::new(world.not_checked()),
        not_applicable: ByProperty::not_applicable(
            world.results().map(|it| (it.property.id, it.status)),
        ),
        warnings: CodeWarnings::new(scenario.setup.protocol, Host::Simulator),
        halted: halted.collect(),
        first_break: violations.first().cloned(),
        violations,
        occurred: ByProperty(occurred.collect()),
        history: LinearizabilityReport::check_run(scenario, world),
        requests: RequestCounts::new(world),
        clients: (clients.total.operations > 0).then(|| Clients::from(&clients)),
        outcome: final_state::OutcomeReport::new(world),
        unfinished: !outcome.finished,
        without_effect: Vec::new(),
        expected: None,
        recorded_digest: scenario.digest.map(format_digest),
        beside: None,
    }
}

/// Formats a trace digest as it appears in scenarios and reports.
fn format_digest(digest: u64) -> String {
    format!("{digest:x}")
}

fn warn(report: &RunReport, outcome: &RunOutcome, globals: &GlobalOptions) {
    let setup = outcome.world.setup();
    if let Some(settings_warning) = setup.protocol.settings_warning(&setup.parameters) {
        warning(settings_warning.as_str(globals.language));
    }
    for diagnostic in quorate_custom_protocol::run_warnings(outcome.world.processes()) {
        warning(&diagnostic.render(globals.language));
    }
    let recorded = report.recorded_digest.as_ref();
    if outcome.finished && recorded.is_some_and(|recorded| *recorded != report.digest) {
        warning(&globals.render(text!(
            "digest mismatch: this scenario was recorded with a different version of the simulator"
        )));
    }
    if !interrupt::is_requested() && !outcome.finished {
        let reason = outcome.world.stall_reason();
        warning(
            &globals.render(reason.unwrap_or_else(|| text!("stopped early: event limit reached"))),
        );
    }
}
