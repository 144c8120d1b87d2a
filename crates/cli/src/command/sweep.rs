//! `quorate sweep`: randomized testing of one protocol over a range of seeds.

mod summary;

use std::ops::Range;

use clap::Args;
use quorate_core::{phrase, text, tr};

use quorate_scenario::Scenario;
use quorate_scenario::custom::Host;
use quorate_simulator::{Detail, PropertyStatus, Setup, Trial, Variation, generate_trial};

use super::{GlobalOptions, Out};
use crate::arguments::Seeds;
use crate::drive::{Replay, drive, replay};
use crate::language::language;
use crate::out::warning;
use crate::parallel::for_each_parallel;
use crate::progress::Progress;
use crate::search::plan::{Plan, RandomRunOptions};
use crate::search::report::{SweepReport, Violation};
use crate::search::seeds::SeedSet;
use crate::stopwatch::Stopwatch;
use crate::verdict::code_warnings::CodeWarnings;
use crate::verdict::not_checked::NotChecked;
use crate::{CliError, Status};
use crate::{ignored_options, interrupt};

pub(super) use summary::print;

#[derive(Args)]
pub(super) struct Options {
    #[command(flatten)]
    draw: RandomRunOptions,
    #[
        arg(
            long,
            help = tr!(
                language(),
                "Randomize the cluster size (3 to 9 nodes) and settings for each seed, except \
                 those given by --nodes and --set",
            ),
        )
    ]
    vary: bool,
    #[arg(long, value_name = "A..B", value_parser = Seeds::parse, default_value = "0..1000",
        help = tr!(language(), "Seed range (B is exclusive)"))]
    seeds: Seeds,
    #[arg(long, value_name = "I/N", value_parser = parse_shard, default_value = "1/1",
        help = tr!(language(), "Run only shard I of N, counting from 1"))]
    shard: ShardSpec,
    #[
        arg(
            long,
            value_name = "FORMAT",
            value_parser = ["ndjson"],
            help = tr!(language(), "Stream results, printing a one-line report every 100 seeds"),
        )
    ]
    format: Option<String>,
}

/// A shard index and the shard count. The index is zero-based here and one-based on the command
/// line.
type ShardSpec = (u64, u64);

/// The number of seeds per NDJSON line. If a worker is killed, the results of at most this many
/// seeds are lost.
const CHUNK_SIZE: u64 = 100;

/// The seeds of one shard, in ascending order.
struct Shard {
    first: u64,
    step: u64,
    count: u64,
}

impl Shard {
    /// Selects one shard of a seed range.
    fn new(seeds: &Range<u64>, (shard_index, shard_count): ShardSpec) -> Self {
        let first = seeds.start.saturating_add(shard_index);
        Self {
            first,
            step: shard_count,
            count: seeds.end.saturating_sub(first).div_ceil(shard_count),
        }
    }

    const fn seed(&self, index: u64) -> u64 {
        self.first + index * self.step
    }

    /// Splits the shard's seed indices into ranges of at most `size` indices each.
    fn chunks(&self, size: u64) -> impl Iterator<Item = Range<u64>> {
        let count = self.count;
        let size = size.max(1);
        (0..count.div_ceil(size)).map(move |chunk| {
            let from = chunk * size;
            from..count.min(from.saturating_add(size))
        })
    }
}

pub(super) fn sweep(
    options: &Options,
    globals: &GlobalOptions,
    out: &mut Out,
) -> Result<Status, CliError> {
    let plan = options.draw.plan(&options.seeds, globals)?;
    let is_streaming = options.format.is_some();
    if globals.json && is_streaming {
        return Err(CliError::conflict("--json", "--format"));
    }
    let variation = if options.vary { options.draw.variation(&plan) } else { Variation::default() };
    interrupt::install_handler();
    let started = Stopwatch::start();
    let shard = Shard::new(&plan.seeds, options.shard);
    let mut on_chunk = |report: &SweepReport, progress: &Progress| {
        if is_streaming {
            progress.print(out, |out| out.json(report));
            out.flush();
        }
        out.is_open()
    };
    let chunk = if is_streaming { CHUNK_SIZE } else { shard.count };
    let mut report = run_shard(&plan, &variation, &shard, chunk, globals, &mut on_chunk);
    report.seconds = Some(started.elapsed().as_secs_f64());
    let status =
        if interrupt::is_requested() { Status::Interrupted } else { status(&report, globals) };
    if globals.json {
        out.json(&report);
    } else if !is_streaming {
        print(&report, status, globals, out);
    }
    Ok(status)
}

/// Returns the exit status for a report.
pub(super) fn status(report: &SweepReport, globals: &GlobalOptions) -> Status {
    if !report.violations.is_empty() {
        Status::Violation
    } else if report.unfinished > 0 {
        warning(&globals.render(text!(
            "some runs stopped early: event or message limit reached, or simulated time stopped \
             advancing"
        )));
        Status::Unknown
    } else if report.not_checked.is_empty()
        && report.missing.is_empty()
        && report.unknown_histories == 0
    {
        ignored_options::pass_status()
    } else {
        Status::Unknown
    }
}

fn parse_shard(text: &str) -> Result<ShardSpec, String> {
    let part = text.split_once('/').and_then(|(part, shard_count)| {
        let (part, shard_count): (u64, u64) = (part.parse().ok()?, shard_count.parse().ok()?);
        (1..=shard_count).contains(&part).then(|| (part - 1, shard_count))
    });
    part.ok_or_else(|| {
        tr!(language(), "use the form I/N, where I is from 1 to N, such as 2/4").to_owned()
    })
}

/// Runs every seed of the shard. `on_chunk` receives the report for each completed chunk and
/// returns whether to continue. Reports do not depend on thread scheduling.
fn run_shard(
    plan: &Plan,
    variation: &Variation,
    shard: &Shard,
    chunk_size: u64,
    globals: &GlobalOptions,
    on_chunk: &mut dyn FnMut(&SweepReport, &Progress) -> bool,
) -> SweepReport {
    let mut progress = Progress::new(globals, phrase!("seeds"), Some(shard.count));
    let empty_report =
        SweepReport { varied: varied_names(plan, variation), ..SweepReport::new(plan) };
    let mut total_report = empty_report.clone();
    let mut covered = SeedSet::default();
    for indices in shard.chunks(chunk_size) {
        let mut chunk_report = empty_report.clone();
        let mut seeds = SeedSet::default();
        let work = |index| run_seed(plan, variation, shard.seed(index));
        for_each_parallel(indices, plan.jobs, work, |index, result: SeedResult| {
            seeds.insert(shard.seed(index));
            chunk_report.seeds += 1;
            chunk_report.events += result.events;
            chunk_report.unfinished += u64::from(!result.finished);
            chunk_report.unknown_histories += u64::from(result.is_history_unknown);
            chunk_report.not_checked.add(result.not_checked);
            for property in result.pending {
                *chunk_report.owed.entry(property.to_owned()).or_default() += 1;
            }
            chunk_report.violations.extend(result.violations);
            let violations = total_report.violations.len() + chunk_report.violations.len();
            progress.update(total_report.seeds + chunk_report.seeds, || {
                quorate_core::tr!(
                    globals.language,
                    "{count} violation" | "{count} violations",
                    count = violations,
                )
            });
        });
        chunk_report.violations.sort();
        chunk_report.warnings = CodeWarnings::new(plan.setup.protocol, Host::Simulator);
        total_report.warnings = chunk_report.warnings.clone();
        chunk_report.covers = seeds.progressions();
        covered.extend(&seeds);
        // Do not report a partial chunk, because a rerun repeats the whole chunk.
        let should_continue = !interrupt::is_requested() && on_chunk(&chunk_report, &progress);
        total_report.add(chunk_report);
        if !should_continue {
            break;
        }
    }

    total_report.covers = covered.progressions();
    total_report
}

/// Returns the names of the randomized setup values. Each name is `nodes` or a setting ID.
fn varied_names(plan: &Plan, variation: &Variation) -> Vec<String> {
    let parameters = plan.setup.protocol.meta().parameters;
    let ids = variation.parameters.iter().filter_map(|position| parameters.get(*position));
    let nodes = variation.nodes.then_some("nodes");
    nodes.into_iter().chain(ids.map(|parameter| parameter.id)).map(String::from).collect()
}

/// The result of running one seed.
struct SeedResult {
    events: u64,
    finished: bool,
    is_history_unknown: bool,
    not_checked: NotChecked,
    pending: Vec<&'static str>,
    violations: Vec<Violation>,
}

/// Runs one seed. Returns `None` if interrupted.
///
/// A run that partitions a stream and passes is repeated over TCP. Choosing one transport at random
/// would change the run that a seed in a stored report stands for.
fn run_seed(plan: &Plan, variation: &Variation, seed: u64) -> Option<SeedResult> {
    let mut trial = generate_trial(&variation.draw(&Setup { seed, ..plan.setup }), plan.intensity);
    quorate_random_testing::mix_operations(&mut trial);
    let tcp_variant = trial.tcp_variant();
    let mut result = run_trial(trial)?;
    if let Some(trial) = tcp_variant.filter(|_| result.violations.is_empty()) {
        let mut second = run_trial(trial)?;
        second.pending.retain(|property| !result.pending.contains(property));
        result.events += second.events;
        result.finished &= second.finished;
        result.is_history_unknown |= second.is_history_unknown;
        result.not_checked.add(second.not_checked);
        result.pending.extend(second.pending);
        result.violations = second.violations;
    }
    Some(result)
}

/// Runs one trial. Returns `None` if interrupted.
fn run_trial(trial: Trial) -> Option<SeedResult> {
    let seed = trial.setup.seed;
    let scenario =
        Scenario { actions: trial.actions, end: Some(trial.end), ..Scenario::new(trial.setup) };
    let outcome = drive(&scenario, Detail::Off, &mut |_, _| true, &interrupt::is_requested);
    if interrupt::is_requested() && !outcome.finished {
        return None;
    }
    let verdicts = outcome.world.verdicts();
    let violations = outcome.violations.iter().filter_map(|at| {
        let property = verdicts.get(at.property)?.property.id;
        let Replay { time, link, is_minimized } = replay(&scenario, at);
        Some(Violation {
            property: property.to_owned(),
            seed,
            time,
            link,
            is_shortened: is_minimized,
        })
    });
    let pending =
        outcome.world.results().filter(|it| matches!(it.status, PropertyStatus::Pending(_)));
    Some(SeedResult {
        events: outcome.world.events(),
        finished: outcome.finished,
        is_history_unknown: outcome.is_history_unknown,
        not_checked: NotChecked::new(outcome.world.not_checked()),
        pending: pending.map(|verdict| verdict.property.id).collect(),
        violations: violations.collect(),
    })
}
