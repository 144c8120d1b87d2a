//! `quorate explore`: bounded model checking of a scenario or a built-in model.

mod memory;
mod smaller;

use clap::{Args, ValueHint};
use quorate_core::text::format_duration;
use quorate_core::{
    Argument, Bugs, Language, Meta, Parameters, Property, PropertyKind, Tick, phrase, text, tr,
};
use quorate_model_checker::{
    Bound, Conclusion, Counterexample, Exploration, Limits, Move, Replay, Search, StateSpace,
    Status as SearchStatus,
};
use quorate_random_testing::PropertyViolation;
use quorate_reference_models::{MODELS, Model};
use quorate_scenario::Scenario;
use quorate_scenario::custom::Host;
use quorate_simulator::Timestamp;
use serde::Serialize;

use super::by_property::{ByProperty, verdict_id};
use super::{GlobalOptions, Out};
use crate::arguments::{number, one_of, parse_time};
use crate::drive::{replay, replay_link};
use crate::language::language;
use crate::out::{note, warning};
use crate::parallel::default_jobs;
use crate::progress::Progress;
use crate::search::suggestion::{Suggestion, recorded_runs};
use crate::stopwatch::Stopwatch;
use crate::style::{self, Line};
use crate::verdict::code_warnings::CodeWarnings;
use crate::verdict::finding::{Explanation, Finding, detail_line, print_replay};
use crate::verdict::not_checked::{NotChecked, print_not_applicable};
use crate::verdict::setup::{
    SetupOverrides, TEXT_COLUMN, changed_parameters, print_changes, print_heading, validate,
};
use crate::{CliError, Status, counts, ignored_options, input, interrupt};

#[derive(Args)]
pub(super) struct Options {
    #[
        arg(
            value_name = "SCENARIO",
            value_hint = ValueHint::FilePath,
            help = tr!(
                language(),
                "Scenario, or built-in model written as model:NAME (such as model:two-phase)",
            ),
        )
    ]
    subject: String,
    #[command(flatten)]
    changes: SetupOverrides,
    #[
        arg(
            long,
            value_name = "TIME",
            value_parser = parse_time,
            help = tr!(
                language(),
                "Start the search at this time, such as 400ms (default: end of the scenario)",
            ),
        )
    ]
    from: Option<Timestamp>,
    #[
        arg(
            long,
            value_name = "D",
            value_parser = number(1..=u32::MAX),
            help = tr!(
                language(),
                "Maximum search depth (default: 100 when a scenario is explored with --search dfs \
                 or --search random)",
            ),
        )
    ]
    depth: Option<u32>,
    #[arg(long, value_name = "S", value_parser = number(1..=u64::MAX),
        help = tr!(language(), "Maximum number of distinct states"))]
    max_states: Option<u64>,
    #[arg(long, value_name = "MIB", value_parser = number(1..=u32::MAX), default_value = "6144",
        help = tr!(language(), "Memory limit in MiB"))]
    max_memory: u32,
    #[command(flatten)]
    budget: Budget,
    #[arg(long, value_name = "S", value_parser = one_of(SEARCHES), default_value = "bfs",
        help = tr!(language(), "Search strategy; bfs finds a shortest counterexample"))]
    search: Search,
    #[arg(long, value_name = "X", value_parser = number(0..=u64::MAX), default_value = "1",
        help = tr!(language(), "Seed for random search"))]
    seed: u64,
    #[arg(long, help = tr!(language(), "Enable symmetry reduction for interchangeable nodes"))]
    symmetry: bool,
    #[arg(long, help = tr!(language(), "Check liveness properties"))]
    liveness: bool,
    #[
        arg(
            long = "continue-past",
            alias = "past",
            value_name = "PROPERTY",
            help = tr!(
                language(),
                "Continue the search past violations of this property, to see their consequences",
            ),
        )
    ]
    past: Option<String>,
    #[arg(long, value_name = "J", value_parser = number(1..=256_u16), default_value = "1",
        help = tr!(language(), "Number of threads (bfs only; does not apply with --liveness)"))]
    jobs: u16,
}

/// Limits on how often each kind of event can occur along one execution path.
#[derive(Args, PartialEq)]
struct Budget {
    #[arg(long, value_name = "K", value_parser = number(0..=u16::MAX), default_value = "0",
        help = tr!(language(), "Maximum crashes per path"))]
    crashes: u16,
    #[arg(long, value_name = "K", value_parser = number(0..=u16::MAX), default_value = "0",
        help = tr!(language(), "Maximum lost messages per path"))]
    losses: u16,
    #[arg(long, value_name = "K", value_parser = number(0..=u16::MAX), default_value = "0",
        help = tr!(
            language(),
            "Maximum duplicated messages and repeated client requests per path",
        ))]
    duplicates: u16,
    #[arg(long, value_name = "K", value_parser = number(0..=u16::MAX),
        help = tr!(language(), "Maximum timer expirations per path (default: unlimited)"))]
    timers: Option<u16>,
    #[arg(long = "admin-commands", alias = "orders", value_name = "K",
        value_parser = number(0..=u16::MAX), default_value = "1",
        help = tr!(language(), "Maximum admin commands per path"))]
    orders: u16,
    #[arg(long, value_name = "K", value_parser = number(0..=u16::MAX), default_value = "1",
        help = tr!(language(), "Maximum client requests per path"))]
    requests: u16,
}

const SEARCHES: [(&str, Search); 3] = [
    ("bfs", Search::BreadthFirst),
    ("dfs", Search::DepthFirst),
    ("random", Search::Random { seed: 0 }),
];

#[derive(Serialize)]
struct ExploreReport {
    generated: u64,
    distinct: u64,
    depth: u32,
    complete: bool,
    seconds: f64,
    verdicts: ByProperty<&'static str>,
    /// The conclusion for each property. Unlike `verdicts`, it tells an incomplete check from a
    /// skipped one.
    conclusions: ByProperty<&'static str>,
    /// Whether the search reached a state in which the protocol has made progress. `null` for a
    /// built-in model.
    success_case: Option<SuccessCase>,
    first_break: Option<FirstViolation>,
    /// The probability that a state was missed because of a fingerprint collision.
    missed: f64,
    /// The approximate memory used for states, in bytes.
    bytes: u64,
    /// The bound that ended the exploration.
    bound: Option<&'static str>,
    /// The reason for each requested check that did not run, always in English.
    not_checked: ByProperty<String>,
    #[serde(skip_serializing_if = "ByProperty::is_empty")]
    not_applicable: ByProperty<String>,
    #[serde(skip_serializing_if = "CodeWarnings::is_empty")]
    warnings: CodeWarnings,
    /// The value of each bound, or `null` if it is unlimited.
    bounds: ByProperty<Option<u64>>,
    unmodeled: Vec<&'static str>,
}

#[derive(Serialize)]
struct SuccessCase {
    /// A description of the success case, always in English.
    description: &'static str,
    reached: bool,
}

#[derive(Serialize)]
struct FirstViolation {
    property: &'static str,
    /// A description of the violation, in English.
    reason: Option<String>,
    /// The reason why running `link` reports no violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    replay_caveat: Option<String>,
    steps: u32,
    /// A link that replays the counterexample. `None` for a built-in model, or if no simulation run
    /// reproduces the counterexample.
    link: Option<String>,
    /// The time at which the replay enters the cycle, followed by the end time of each iteration.
    /// Empty unless a liveness property was violated.
    turns: Vec<Tick>,
}

/// The state space to explore, and its limits.
struct Plan {
    /// Creates the state space. Each thread needs its own instance.
    space: Box<dyn Fn() -> StateSpace + Sync>,
    limits: Limits,
    meta: &'static Meta,
    /// The settings that differ from the defaults.
    settings: Vec<String>,
    bugs: Bugs,
    /// The starting scenario, or `None` for a model.
    scenario: Option<Scenario>,
}

/// The prefix that distinguishes a model name from a scenario argument.
const MODEL_PREFIX: &str = "model:";
/// Default state limits. A scenario's state space is usually infinite, while a model's is finite.
const DEFAULT_SCENARIO_STATES: u64 = 1_000_000;
const DEFAULT_MODEL_STATES: u64 = 200_000_000;
/// The default step limit for random walks, which never terminate on their own.
const DEFAULT_WALK_STEPS: u64 = 1_000_000;

pub(super) fn explore(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let plan = match options.subject.strip_prefix(MODEL_PREFIX) {
        Some(model) => model_plan(model, options)?,
        None => scenario_plan(options, globals)?,
    };
    interrupt::install_handler();
    let started = Stopwatch::start();
    let build_space = &plan.space;
    let space = || build_space().with_memory_probe(memory::resident_bytes);
    let mut exploration = Exploration::new(space(), plan.limits);
    // The size of the state space is unknown, so the progress bar uses the state limit as its
    // total.
    let total = options.max_states.or(plan.scenario.as_ref().map(|_| plan.limits.states));
    let mut progress = Progress::new(globals, phrase!("states"), total);
    // Use at most one thread per core. Each thread has its own cache, so extra threads would only
    // duplicate work.
    let threads = options.jobs.min(default_jobs() as u16);
    exploration.run(threads, &space, |counts| {
        progress.update(counts.distinct, || {
            globals.render(text!("depth {count}", count = counts.depth))
        });
        !interrupt::is_requested()
    });
    drop(progress);
    let report = report(&exploration, plan.scenario.as_ref(), started.elapsed().as_secs_f64());
    let status = match status(&exploration) {
        Status::Success => ignored_options::pass_status(),
        status => status,
    };
    let is_too_large =
        matches!(exploration.status(), SearchStatus::Bounded(Bound::States | Bound::Bytes));
    warn_if_vacuous(&exploration, is_too_large, globals);
    let mut suggestions = Vec::new();
    if let Some(scenario) = &plan.scenario {
        if is_too_large && let Some(command) = smaller::smaller_search(options, scenario) {
            let text = tr!(language(), "A search with smaller bounds is more likely to finish:");
            suggestions.push(Suggestion { text: text.to_owned(), command });
        }
        if matches!(status, Status::Success | Status::Unknown) {
            suggestions.extend(recorded_runs(&scenario.setup, globals));
        }
    }
    if globals.json {
        if self::status(&exploration) == Status::Unknown || report.bound.is_some() {
            note(&incomplete_reason(&exploration, globals));
            suggestions.iter().for_each(Suggestion::note);
        }
        out.json(&report);
        return Ok(status);
    }
    if !globals.quiet {
        print_summary(&report, &exploration, &plan, globals.language, out);
    }
    print_counterexample(&report, &exploration, &plan, globals, out);
    for suggestion in &suggestions {
        suggestion.print(out);
    }
    report.warnings.print(out);
    out.verdict(status, &reason(&exploration, globals));
    Ok(status)
}

/// Warns that the result may be vacuous if the search found no violation and the protocol never
/// made progress.
fn warn_if_vacuous(exploration: &Exploration, is_too_large: bool, globals: &GlobalOptions) {
    let Some(case) = exploration.success_case().filter(|case| !case.is_reached) else { return };
    if exploration.first_violation().is_some() {
        return;
    }
    let case = Argument::Phrase(case.description);
    // Larger bounds would only make a search that ran out of room stop at a smaller depth.
    warning(&globals.render(if is_too_large {
        text!("the search stopped before it found a path on which {case}")
    } else {
        text!(
            "the search found no path on which {case}, so it may have missed bugs. Raise \
             --requests, --timers, --crashes or --max-states, or set a later start time with \
             --from"
        )
    }));
}

impl Options {
    /// Returns the index of the property passed to `--continue-past`.
    fn ignored_property_index(&self, properties: &[Property]) -> Result<Option<usize>, CliError> {
        let Some(id) = &self.past else { return Ok(None) };
        let known: Vec<_> = properties.iter().map(|property| property.id).collect();
        let position = known.iter().position(|known| known == id).map(Some);
        position.ok_or_else(|| CliError::unknown(phrase!("property"), id, &known))
    }

    /// Combines the command-line options with the given defaults into search limits.
    fn limits(&self, states: u64, depth: Option<u32>, ignored_property: Option<usize>) -> Limits {
        let search = match self.search {
            Search::Random { .. } => Search::Random { seed: self.seed },
            other => other,
        };
        let budget = &self.budget;
        Limits {
            search,
            depth: self.depth.or(depth),
            states: self.max_states.unwrap_or(states),
            bytes: u64::from(self.max_memory) << 20,
            crashes: Some(budget.crashes),
            losses: Some(budget.losses),
            duplicates: Some(budget.duplicates),
            timers: budget.timers,
            requests: Some(budget.requests),
            admin_commands: Some(budget.orders),
            ignored_property,
            liveness: self.liveness,
            symmetry: self.symmetry,
            ..Limits::default()
        }
    }
}

fn model_plan(name: &str, options: &Options) -> Result<Plan, CliError> {
    let ids: Vec<_> = MODELS.iter().map(Model::id).collect();
    let model = Model::find(name).ok_or_else(|| CliError::unknown(phrase!("model"), name, &ids))?;
    if options.from.is_some() {
        return Err(CliError::new(tr!(language(), "--from does not apply to a built-in model"))
            .help(tr!(language(), "remove --from; a model always starts from its initial state")));
    }
    let meta = model.protocol.meta();
    let mut parameters = Parameters::defaults(meta);
    let mut bugs = Bugs::default();
    options.changes.apply(model.protocol, &mut parameters, &mut bugs)?;
    let settings = changed_parameters(model.protocol, &parameters);
    let (states, default_depth) = match options.search {
        Search::Random { .. } => (DEFAULT_WALK_STEPS, None),
        Search::BreadthFirst | Search::DepthFirst => (DEFAULT_MODEL_STATES, model.default_depth),
    };
    let ignored_property = options.ignored_property_index(model.protocol.properties())?;
    let limits = options.limits(
        states,
        default_depth.filter(|_| options.max_states.is_none()),
        ignored_property,
    );
    let space = Box::new(move || model.space(parameters).with_bugs(bugs));
    Ok(Plan { space, limits, meta, settings, bugs, scenario: None })
}

fn scenario_plan(options: &Options, globals: &GlobalOptions) -> Result<Plan, CliError> {
    let mut scenario = input::require_single_run(input::scenario(&options.subject, globals)?)?;
    let meta = scenario.setup.protocol.meta();
    options.changes.apply_to(&mut scenario)?;
    // A Rust protocol's requirements are mostly about timeouts, whose lengths the search ignores.
    if scenario.setup.protocol.source().is_some() {
        validate(&scenario)?;
    }
    scenario.end = options.from.or(scenario.end);
    // If the scenario has no end time, start just after all nodes have booted.
    let start_time = scenario.end.unwrap_or(Timestamp::at(1));
    let (setup, actions) = (scenario.setup, scenario.actions.clone());
    let build_space = move || StateSpace::at_time(&setup, &actions, start_time);
    build_space().map_err(|reason| CliError::new(globals.render(*reason)))?;
    warn_about_ignored_input(&scenario, start_time, options, globals);
    let space = Box::new(move || build_space().expect("the same run already reached this time"));
    let ignored_property = options.ignored_property_index(scenario.setup.protocol.properties())?;
    let limits =
        options.limits(DEFAULT_SCENARIO_STATES, options.search.default_depth(), ignored_property);
    Ok(Plan {
        space,
        limits,
        meta,
        settings: changed_parameters(setup.protocol, &setup.parameters),
        bugs: setup.bugs,
        scenario: Some(scenario),
    })
}

fn warn_about_ignored_input(
    scenario: &Scenario,
    start_time: Timestamp,
    options: &Options,
    globals: &GlobalOptions,
) {
    if options.from.is_none() && scenario.actions.iter().any(|it| it.at > start_time) {
        warning(&globals.render(text!(
            "the search starts at {time} and ignores later actions; pass --from to start later",
            time = Argument::Duration(start_time.tick)
        )));
    }
    if options.budget.losses > 0 && scenario.setup.network.transport.is_stream() {
        warning(tr!(
            globals.language,
            "--losses has no effect, because a stream does not lose individual messages"
        ));
    }
}

fn status(exploration: &Exploration) -> Status {
    let status = match exploration.status() {
        SearchStatus::Violated => Status::Violation,
        SearchStatus::Complete if !exploration.is_inconclusive() => Status::Success,
        SearchStatus::Running => Status::Interrupted,
        SearchStatus::Complete | SearchStatus::Bounded(_) => Status::Unknown,
    };
    // A violation that `--continue-past` ignores during the search still affects the exit status.
    let mut statuses = exploration.verdicts().iter().map(|verdict| verdict.status);
    let is_violated = statuses
        .any(|property_status| property_status == quorate_simulator::PropertyStatus::Violated);
    if is_violated && exploration.status() != SearchStatus::Running {
        Status::Violation
    } else {
        status
    }
}

const fn bound_label(bound: Bound) -> &'static quorate_core::Phrase<0> {
    match bound {
        Bound::Depth => phrase!("depth limit reached (--depth)"),
        Bound::States => phrase!("state limit reached (--max-states)"),
        Bound::Bytes => phrase!("memory limit reached (--max-memory)"),
        Bound::Choices => phrase!("a state has too many transitions"),
        Bound::Walks => phrase!("random walks are not exhaustive"),
    }
}

const fn conclusion_label(conclusion: Conclusion) -> &'static quorate_core::Phrase<0> {
    match conclusion {
        Conclusion::Holds => phrase!("holds"),
        Conclusion::NotViolatedSoFar => phrase!("not violated so far"),
        Conclusion::Violated => phrase!("violated"),
        Conclusion::Occurred => phrase!("occurred"),
        Conclusion::NeverOccurred => phrase!("never occurred"),
        Conclusion::NotSeenSoFar => phrase!("not seen so far"),
        Conclusion::NotChecked => phrase!("not checked"),
        Conclusion::NotApplicable => phrase!("n/a"),
        Conclusion::Undecided => phrase!("undecided"),
    }
}

const fn bound_id(bound: Bound) -> &'static str {
    match bound {
        Bound::Depth => "depth",
        Bound::States => "states",
        Bound::Bytes => "bytes",
        Bound::Choices => "choices",
        Bound::Walks => "walks",
    }
}

fn report(exploration: &Exploration, scenario: Option<&Scenario>, seconds: f64) -> ExploreReport {
    let progress = exploration.progress();
    let statuses = || exploration.results().map(|verdict| (verdict.property.id, verdict.status));
    let verdicts =
        statuses().zip(exploration.conclusions()).map(|((id, status), (_, conclusion))| {
            (id, verdict_id(status, conclusion == Conclusion::NotViolatedSoFar))
        });
    let conclusions =
        exploration.conclusions().map(|(property, conclusion)| (property.id, conclusion.id()));
    let scope = exploration.scope();
    let not_checked =
        exploration.not_checked().map(|(id, reason)| (id, reason.render(Language::English)));

    ExploreReport {
        generated: progress.generated,
        distinct: progress.distinct,
        depth: progress.depth,
        complete: exploration.status() == SearchStatus::Complete,
        seconds,
        verdicts: ByProperty(verdicts.collect()),
        conclusions: ByProperty(conclusions.collect()),
        success_case: exploration.success_case().map(|case| SuccessCase {
            description: case.description.as_str(Language::English),
            reached: case.is_reached,
        }),
        first_break: exploration
            .first_violation()
            .map(|found| violation_report(found, exploration, scenario)),
        missed: progress.collision_probability(),
        bytes: progress.bytes,
        bound: match exploration.status() {
            SearchStatus::Bounded(bound) => Some(bound_id(bound)),
            SearchStatus::Running | SearchStatus::Complete | SearchStatus::Violated => None,
        },
        not_checked: ByProperty(not_checked.collect()),
        not_applicable: ByProperty::not_applicable(statuses()),
        warnings: scenario.map_or_default(|scenario| {
            CodeWarnings::new(scenario.setup.protocol, Host::ModelChecker)
        }),
        bounds: ByProperty(scope.bounds.iter().map(|(item, value)| (item.id, *value)).collect()),
        unmodeled: scope.unmodeled.iter().map(|item| item.id).collect(),
    }
}

/// Describes a counterexample. It has a link only if a scenario can replay it.
fn violation_report(
    found: &Counterexample,
    exploration: &Exploration,
    scenario: Option<&Scenario>,
) -> FirstViolation {
    let replay = found.replay.as_ref();
    let link = scenario.zip(replay).and_then(|(scenario, replay)| {
        let mut verdicts = exploration.verdicts().iter();
        let property = verdicts.position(|verdict| verdict.property.id == found.property);
        counterexample_link(scenario, replay, property.unwrap_or_default())
    });
    let iterations = replay.into_iter().flat_map(|replay| &replay.iteration_boundaries);
    FirstViolation {
        property: found.property,
        reason: found.text.map(|text| text.render(Language::English)),
        replay_caveat: replay.and_then(Replay::caveat).map(|text| text.render(Language::English)),
        steps: found.steps(),
        link,
        turns: iterations.map(|iteration| iteration.tick).collect(),
    }
}

/// Builds a link that replays a counterexample. The replay ends at the violating event, or after
/// the last iteration of a cycle. A link that is too long is minimized, except for a cycle, which
/// has no single violating event.
fn counterexample_link(scenario: &Scenario, found: &Replay, property: usize) -> Option<String> {
    let end = found.end;
    let actions = found.actions.clone();
    let scenario = Scenario { actions, end: Some(end), digest: None, ..scenario.clone() };
    if found.iteration_boundaries.is_empty() {
        return replay(&scenario, &PropertyViolation { property, time: end.tick, end }).link;
    }
    replay_link(&scenario)
}

fn print_summary(
    report: &ExploreReport,
    exploration: &Exploration,
    plan: &Plan,
    language: Language,
    out: &mut Out,
) {
    let details = [
        text!("{count} generated", count = report.generated).render(language),
        counts::states(report.distinct),
        text!("depth {count}", count = report.depth).render(language),
        format!("{:.1} s", report.seconds),
    ];
    print_heading(plan.meta.title.as_str(language), &details, out);
    print_changes(plan.meta, &plan.settings, plan.bugs, out);
    let scope = exploration.scope();
    out.print(
        &detail_line(phrase!("bounds"), language).wrap().plain(&scope.describe_bounds(language)),
    );
    out.print(
        &detail_line(phrase!("unmodeled"), language)
            .wrap()
            .plain(&scope.describe_unmodeled(language)),
    );
    let mut coverage = Vec::from_iter(exploration.success_case().map(|case| {
        let text = if case.is_reached {
            phrase!("success case reached: {case}", case)
        } else {
            phrase!("success case not reached: {case}", case)
        };
        text.with([Argument::Phrase(case.description)]).render(language)
    }));
    let collisions = tr!(language, "fingerprint collision probability: ");
    coverage.push(format!("{collisions}{:.1e}", report.missed));
    out.print(
        &detail_line(phrase!("coverage"), language)
            .wrap()
            .plain(&coverage.join(tr!(language, "; "))),
    );
    let mut groups: Vec<(Conclusion, Vec<&str>)> = Vec::new();
    let has_reason = |id| exploration.not_checked().any(|(skipped, _)| skipped == id);
    for (property, conclusion) in exploration.conclusions() {
        if conclusion == Conclusion::NotChecked && has_reason(property.id) {
            continue;
        }
        match groups.iter_mut().find(|(known, _)| *known == conclusion) {
            Some((_, ids)) => ids.push(property.id),
            None => groups.push((conclusion, vec![property.id])),
        }
    }
    groups.retain(|(conclusion, _)| *conclusion != Conclusion::NotApplicable);
    for (conclusion, ids) in groups {
        let style = match conclusion {
            Conclusion::Holds => style::SUCCESS,
            Conclusion::Violated => style::ERROR,
            Conclusion::NotViolatedSoFar | Conclusion::Occurred => style::WARNING,
            _ => style::DIM,
        };
        let label = conclusion_label(conclusion).as_str(language);
        let mut line = Line::labeled(style, label, TEXT_COLUMN);
        if style::width(label) + 3 > TEXT_COLUMN && out.columns().is_some() {
            out.print(&line);
            line = Line::indented(TEXT_COLUMN);
        }
        out.print(&line.wrap().plain(&ids.join(", ")));
    }
    NotChecked::new(exploration.not_checked()).print(out);
    print_not_applicable(exploration.results().map(|it| (it.property.id, it.status)), out);
    out.line("");
}

fn print_counterexample(
    report: &ExploreReport,
    exploration: &Exploration,
    plan: &Plan,
    globals: &GlobalOptions,
    out: &mut Out,
) {
    let language = globals.language;
    let Some(found) = exploration.first_violation() else { return };
    let mut properties = exploration.conclusions().map(|(property, _)| property);
    let statement =
        properties.find(|it| it.id == found.property).map(|it| it.statement.as_str(language));
    let explanation = Explanation {
        statement,
        cause: found.text.map(|text| text.render(language)),
        assumption: None,
    };
    let mut context = Vec::from_iter(found.replay.as_ref().map(|it| format_duration(it.end.tick)));
    context.push(counts::steps(found.steps()));
    Finding { property: found.property, context, explanation }.print(globals, out);
    for (step, transition) in found.moves.iter().enumerate() {
        if found.cycle_start == Some(step as u32) {
            out.print(
                &Line::indented(TEXT_COLUMN)
                    .styled(style::WARNING, tr!(language, "the following steps repeat forever:")),
            );
        }
        let number = Line::labeled(style::DIM, &format!("{:>4}", step + 1), TEXT_COLUMN);
        out.print(&number.wrap().plain(&describe(transition, plan.meta, language)));
    }
    if let Some(link) = report.first_break.as_ref().and_then(|found| found.link.as_ref()) {
        print_replay(link, false, globals, out);
        if let Some(caveat) = found.replay.as_ref().and_then(Replay::caveat) {
            out.print(&Line::indented(TEXT_COLUMN).wrap().plain(&caveat.render(language)));
        }
    } else if plan.scenario.is_some() {
        out.print(&Line::indented(TEXT_COLUMN).wrap().plain(tr!(
            language,
            "There is no replay link: the path is too long, or the simulator could not reproduce \
             it."
        )));
    }
    out.line("");
}

/// Returns the explanation that is printed with the verdict.
fn reason(exploration: &Exploration, globals: &GlobalOptions) -> String {
    let mut violated = exploration.conclusions().filter(|(_, it)| *it == Conclusion::Violated);
    match (exploration.first_violation(), violated.next()) {
        (Some(found), _) => {
            tr!(
                language(),
                "{property} was violated after {steps}",
                property = found.property,
                steps = counts::steps(found.steps())
            )
        }
        (None, Some((property, _))) => {
            tr!(language(), "{property} was violated", property = property.id)
        }
        (None, None) if status(exploration) == Status::Success => {
            let mut conclusions = exploration.conclusions();
            let skips_liveness = conclusions.any(|(property, it)| {
                it == Conclusion::NotChecked
                    && matches!(property.expectation, PropertyKind::Eventually { .. })
            });
            let phrase = if skips_liveness {
                phrase!(
                    "all reachable states within the bounds explored ({states}), and none violates \
                     a safety property; liveness was not checked (--liveness)",
                    states
                )
            } else {
                phrase!(
                    "all reachable states within the bounds explored ({states}), and none violates \
                     a property",
                    states
                )
            };
            phrase.format(language(), [&counts::states(exploration.progress().distinct)])
        }
        (None, None) => incomplete_reason(exploration, globals),
    }
}

fn incomplete_reason(exploration: &Exploration, globals: &GlobalOptions) -> String {
    match exploration.status() {
        SearchStatus::Bounded(bound) => {
            globals.render(text!("search incomplete: {bound}", bound = bound_label(bound)))
        }
        SearchStatus::Complete => {
            let groups = NotChecked::new(exploration.not_checked()).by_reason();
            let reasons = groups
                .iter()
                .map(|(property, reason)| tr!(language(), "no result for {property}: {reason}"));
            reasons.collect::<Vec<_>>().join(tr!(globals.language, "; "))
        }
        _ => tr!(
            language(),
            "no violation in the first {states}",
            states = counts::states(exploration.progress().distinct)
        ),
    }
}

/// Describes one step of a counterexample.
fn describe(transition: &Move, meta: &Meta, language: Language) -> String {
    let message = |verb: &'static quorate_core::Phrase<0>,
                   message: &quorate_model_checker::Message| {
        let description = match &message.content {
            quorate_model_checker::Content::Message(message) => {
                message.view().label.render(language)
            }
            quorate_model_checker::Content::Request(command, _) => command.operation.to_string(),
            quorate_model_checker::Content::Disconnected => {
                text!("connection to {peer} lost", peer = message.from).render(language)
            }
        };
        format!("{} → {}  {}{description}", message.from, message.to, verb.as_str(language))
    };
    match transition {
        Move::Deliver(it) => message(phrase!("delivered: "), it),
        Move::Lose(it) => message(phrase!("lost: "), it),
        Move::Duplicate(it) => message(phrase!("duplicated: "), it),
        Move::Fire(node, timer) => {
            format!("{node}  {}", quorate_scenario::describe_timeout(*timer, meta, language))
        }
        Move::CompleteWrite(node) => {
            format!("{node}  {}", tr!(language, "completes a disk write"))
        }
        Move::Crash(node) => format!("{node}  {}", tr!(language, "crashes")),
        Move::Start(node) => format!("{node}  {}", tr!(language, "starts")),
        Move::AdminCommand(node, admin_command) => {
            let label = meta
                .admin_commands
                .get(usize::from(admin_command.kind))
                .map(|it| it.label.as_str(language));
            let subject = admin_command.subject.map_or_default(|subject| format!(" {subject}"));
            format!(
                "{node}  {}{}{subject}",
                tr!(language, "admin command: "),
                label.unwrap_or_default()
            )
        }
        Move::Request(node, command) => {
            format!("{} → {node}  {}", command.id.client, command.operation)
        }
        Move::RepeatedRequest { node, command, copy_to } => {
            let text = text!(
                "{operation} (a second copy is in flight to {node})",
                operation = command.operation,
                node = copy_to
            );
            format!("{} → {node}  {}", command.id.client, text.render(language))
        }
        Move::Retry(node, command) => {
            let retry_label = tr!(language, "retry: ");
            format!("{} → {node}  {retry_label}{}", command.id.client, command.operation)
        }
    }
}
