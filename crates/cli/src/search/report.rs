//! Sweep reports and the logic for merging them.

use std::collections::{BTreeMap, BTreeSet};

use quorate_core::Tick;
use quorate_scenario::{Scenario, link};
use quorate_simulator::Setup;
use serde::{Deserialize, Serialize};

use super::plan::{FAULT_INTENSITIES, Plan};
use super::seeds::{Progression, SeedSet};
use crate::verdict::code_warnings::CodeWarnings;
use crate::verdict::not_checked::NotChecked;

/// The version of this program, with a hash of its sources (see `build.rs`).
const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), "+", env!("QUORATE_SOURCE_HASH"));
/// The version assumed for a report that does not record its program version.
pub(crate) const UNKNOWN_VERSION: &str = "unknown";

/// The result of a sweep.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct SweepReport {
    pub(crate) protocol: String,
    pub(crate) seeds: u64,
    pub(crate) events: u64,
    /// The elapsed time. Omitted from merged reports, where it would be meaningless.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) seconds: Option<f64>,
    pub(crate) violations: Vec<Violation>,
    /// The setup under test (cluster size, settings and bugs), encoded as a scenario header.
    #[serde(default)]
    pub(crate) setup: String,
    #[serde(default)]
    pub(crate) faults: String,
    /// The names of the `setup` values that were randomized per seed. Each name is `nodes` or a
    /// setting ID.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) varied: Vec<String>,
    /// The seeds that this report covers.
    #[serde(default)]
    pub(crate) covers: Vec<Progression>,
    /// The number of runs that hit a limit before finishing.
    #[serde(default)]
    pub(crate) unfinished: u64,
    /// The properties that were not checked in at least one run.
    #[serde(default, skip_serializing_if = "NotChecked::is_empty")]
    pub(crate) not_checked: NotChecked,
    #[serde(default, skip_serializing_if = "CodeWarnings::is_empty")]
    pub(crate) warnings: CodeWarnings,
    /// The number of runs in which the check of the client history reached its limit.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub(crate) unknown_histories: u64,
    /// For each property, the number of runs that ended while it was pending.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) owed: BTreeMap<String, u64>,
    /// The seed range of the whole sweep. A shard covers only part of it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) range: Vec<Progression>,
    /// The seeds that no input report covers. This field is set only in a merged report, and only
    /// if the missing seeds can be determined.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) missing: Vec<Progression>,
    /// The program versions that produced the results. Only a merged report can list more than one
    /// version.
    #[serde(default = "unknown_version")]
    pub(crate) versions: BTreeSet<String>,
}

fn unknown_version() -> BTreeSet<String> {
    BTreeSet::from([UNKNOWN_VERSION.to_owned()])
}

/// A violation found with one seed.
#[derive(Clone, Serialize, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Violation {
    // The derived ordering follows the field order, so violations sort by seed.
    pub(crate) seed: u64,
    pub(crate) time: Tick,
    pub(crate) property: String,
    pub(crate) link: Option<String>,
    /// True if the link omits some of the actions generated from this seed.
    #[serde(default, rename = "shortened", skip_serializing_if = "is_false")]
    pub(crate) is_shortened: bool,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "`skip_serializing_if` passes a reference")]
pub(crate) const fn is_false(it: &bool) -> bool {
    !*it
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "`skip_serializing_if` passes a reference")]
const fn is_zero(it: &u64) -> bool {
    *it == 0
}

impl SweepReport {
    /// Creates an empty report.
    pub(crate) fn new(plan: &Plan) -> Self {
        let faults = FAULT_INTENSITIES.iter().find(|(_, intensity)| *intensity == plan.intensity);
        Self {
            protocol: plan.setup.protocol.meta().id.to_owned(),
            seeds: 0,
            events: 0,
            seconds: None,
            violations: Vec::new(),
            setup: link(&Scenario::new(Setup { seed: 1, ..plan.setup })),
            faults: faults.map_or_default(|(name, _)| (*name).to_owned()),
            varied: Vec::new(),
            covers: Vec::new(),
            unfinished: 0,
            not_checked: NotChecked::default(),
            warnings: CodeWarnings::default(),
            unknown_histories: 0,
            owed: BTreeMap::new(),
            range: vec![Progression {
                first: plan.seeds.start,
                last: plan.seeds.end.saturating_sub(1),
                step: 1,
            }],
            missing: Vec::new(),
            versions: BTreeSet::from([VERSION.to_owned()]),
        }
    }

    /// Adds the results of a report that covers different seeds.
    pub(crate) fn add(&mut self, other: Self) {
        self.seeds = self.seeds.saturating_add(other.seeds);
        self.events = self.events.saturating_add(other.events);
        self.unfinished = self.unfinished.saturating_add(other.unfinished);
        self.not_checked.add(other.not_checked);
        self.unknown_histories = self.unknown_histories.saturating_add(other.unknown_histories);
        for (property, runs) in other.owed {
            let total = self.owed.entry(property).or_default();
            *total = total.saturating_add(runs);
        }
        self.violations.extend(other.violations);
        self.violations.sort();
    }

    /// Returns the covered seeds, or `None` if they are inconsistent with the rest of the report.
    pub(crate) fn covered_seeds(&self) -> Option<SeedSet> {
        let seeds = SeedSet::from_progressions(&self.covers)?;
        let has_valid_violations =
            self.violations.iter().all(|violation| seeds.contains(violation.seed));
        (has_valid_violations && seeds.count() == self.seeds).then_some(seeds)
    }

    /// True if both reports have the same protocol, setup, fault intensity and randomized settings.
    pub(crate) fn is_same_sweep(&self, other: &Self) -> bool {
        (&self.protocol, &self.setup, &self.faults, &self.varied)
            == (&other.protocol, &other.setup, &other.faults, &other.varied)
    }

    /// Describes the sweep's configuration, for error messages.
    pub(crate) fn describe(&self) -> String {
        let describe = format!("{} {}", self.setup, self.faults);
        match self.varied.as_slice() {
            [] => describe,
            varied => format!("{describe} --vary ({})", varied.join(", ")),
        }
    }
}

/// An error that prevents reports from being merged. Each variant contains the index of the
/// offending report.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum MergeError {
    /// The report and the first report come from different sweeps.
    DifferentSweep(usize),
    /// The report's seed list is inconsistent.
    InvalidSeeds(usize),
    /// The report partly overlaps the others. Its totals are not broken down by seed, so they
    /// cannot be deduplicated.
    Overlap(usize),
    /// The report disagrees with another report about the results for the same seeds.
    Conflict(usize),
}

/// Merges shard reports. The result is independent of their order, and a shard that was run twice
/// is counted once.
pub(crate) fn merge(parts: &[SweepReport]) -> Result<Option<SweepReport>, MergeError> {
    let Some(first) = parts.first() else { return Ok(None) };
    let mut covered_seeds = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        if !first.is_same_sweep(part) {
            return Err(MergeError::DifferentSweep(index));
        }
        covered_seeds.push((part.covered_seeds().ok_or(MergeError::InvalidSeeds(index))?, index));
    }
    // Process the largest reports first, so that smaller ones are recognized as subsets.
    covered_seeds.sort_by_key(|(seeds, index)| {
        (std::cmp::Reverse(seeds.count()), parts.get(*index).map(|part| part.covers.clone()))
    });
    let mut merged =
        SweepReport { seeds: 0, events: 0, seconds: None, unfinished: 0, ..first.clone() };
    merged.violations.clear();
    merged.owed.clear();
    merged.unknown_histories = 0;
    let mut seen = SeedSet::default();
    let mut merged_reports: Vec<(&SeedSet, &SweepReport)> = Vec::new();
    for (seeds, index) in &covered_seeds {
        let Some(part) = parts.get(*index) else { continue };
        // An older report for the same seeds may not record the checks that were skipped.
        merged.not_checked.add(part.not_checked.clone());
        merged.warnings.add(&part.warnings);
        if seeds.is_disjoint(&seen) {
            seen.extend(seeds);
            merged_reports.push((seeds, part));
            merged.add(part.clone());
        } else if !seeds.is_subset(&seen) {
            return Err(MergeError::Overlap(*index));
        } else if contradicts(seeds, part, &merged_reports, &merged) {
            return Err(MergeError::Conflict(*index));
        }
    }
    merged.versions = versions(parts);
    merged.covers = seen.progressions();
    merged.range = ranges(parts);
    merged.missing = seen.missing_in(&merged.range).map_or_else(Vec::new, |it| it.progressions());
    Ok(Some(merged))
}

/// Returns the program versions that produced these reports.
pub(crate) fn versions(parts: &[SweepReport]) -> BTreeSet<String> {
    parts.iter().flat_map(|part| &part.versions).cloned().collect()
}

/// Returns the union of the reports' seed ranges. If a report does not record a range, the first
/// and last seeds of each progression in its `covers` field define the ranges.
fn ranges(parts: &[SweepReport]) -> Vec<Progression> {
    let progressions = parts.iter().flat_map(|part| match part.range.as_slice() {
        [] => &part.covers,
        _ => &part.range,
    });
    let mut ranges: Vec<_> = progressions.map(|it| Progression { step: 1, ..*it }).collect();
    ranges.sort_unstable();
    let mut merged_ranges: Vec<Progression> = Vec::new();
    for range in ranges {
        match merged_ranges.last_mut() {
            Some(last) if range.first <= last.last.saturating_add(1) => {
                last.last = last.last.max(range.last);
            }
            _ => merged_ranges.push(range),
        }
    }
    merged_ranges
}

/// True if `part` disagrees with the results merged so far on any seed that both cover.
fn contradicts(
    seeds: &SeedSet,
    part: &SweepReport,
    merged_reports: &[(&SeedSet, &SweepReport)],
    merged: &SweepReport,
) -> bool {
    let merged_violations =
        merged.violations.iter().filter(|violation| seeds.contains(violation.seed));
    let mut sorted_violations = part.violations.clone();
    sorted_violations.sort();
    let duplicate = merged_reports.iter().find(|(other, _)| *other == seeds);
    !merged_violations.eq(&sorted_violations)
        || duplicate.is_some_and(|(_, duplicate)| duplicate.events != part.events)
}
