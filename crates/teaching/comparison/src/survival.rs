//! Whether a row's clients could go on writing after its faults.

use quorate_core::text::format_rounded_duration;
use quorate_core::{CompactSort, Language, Tick, tr};
use quorate_diagram::ClientMark;
use quorate_simulator::Wait;

use crate::{Figure, RowResult};

/// A stall goes unnoticed if it is shorter than this many of the region's usual writes.
const USUAL_WRITES_PER_STALL: u64 = 3;
/// Fewer writes after a fault could have missed a stall.
const WRITES_AFTER_FAULT_MIN: usize = 10;

/// What became of the writes in one run. A worse outcome sorts later.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Survival {
    /// No region stalled noticeably, and each wrote enough to tell.
    KeepsWriting,
    /// The run does not tell.
    Unknown,
    /// A region stalled, and all were served again.
    Resumes(Stall),
    /// Every region is served, but one has a backlog until the end.
    FallsBehind,
    /// A region is not served again.
    NeverResumes,
}

/// The longest write stall of any region.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Stall {
    /// Its length.
    pub time: Tick,
    /// True if the cluster could serve throughout, and clients only waited for dead servers.
    pub is_client_timeout: bool,
}

/// What one region's writes show.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Evidence {
    Steady,
    Insufficient,
    Stalled { has_timed_out: bool },
}

impl Survival {
    /// Returns `None` for a run without faults.
    #[must_use]
    pub fn of(result: &RowResult) -> Option<Self> {
        let first_fault = result.faults.first()?.time;
        let last_fault = result.faults.iter().rfind(|fault| !fault.is_repair);
        let last_fault = last_fault.map_or(first_fault, |fault| fault.time);
        if !result.is_finished || result.faults.iter().any(|fault| fault.is_unmatched) {
            return Some(Self::Unknown);
        }

        let stalls = Vec::from_iter(result.regions.iter().filter_map(|region| region.writes.stall));
        let is_every_stall_known = stalls.len() == result.regions.len();
        // A stall that never ends is the longest, and decides even if another is unknown.
        let longest_stall = match stalls.iter().copied().max() {
            Some(Wait::Never) if result.is_still_serving(Figure::WriteStall) => {
                return Some(Self::FallsBehind);
            }
            Some(Wait::Never) => return Some(Self::NeverResumes),
            Some(Wait::Time(time)) if is_every_stall_known => time,
            _ => return Some(Self::Unknown),
        };

        // Each region now has one lane and one stall.
        let regions = result.lanes.0.iter().zip(stalls);
        let evidence = Vec::from_iter(
            regions.map(|(lane, stall)| Evidence::of(lane, stall, first_fault, last_fault)),
        );
        if evidence.iter().any(|region| matches!(region, Evidence::Stalled { .. })) {
            let has_other_cause = evidence.contains(&Evidence::Stalled { has_timed_out: false });
            let is_client_timeout = result.has_only_waited_for_dead_servers && !has_other_cause;
            Some(Self::Resumes(Stall { time: longest_stall, is_client_timeout }))
        } else if evidence.contains(&Evidence::Insufficient) {
            Some(Self::Unknown)
        } else {
            Some(Self::KeepsWriting)
        }
    }
}

impl Evidence {
    fn of(lane: &[ClientMark], stall: Wait, first_fault: Tick, last_fault: Tick) -> Self {
        let writes =
            || lane.iter().map(|mark| &mark.operation).filter(|request| request.is_write());
        // A write that the fault caught on its way must not raise the usual latency.
        let mut before = Vec::from_iter(writes().filter_map(|write| {
            let served = write.served_at().filter(|served| *served <= first_fault)?;
            Some(served - write.arrived)
        }));
        before.compact_sort_by(Ord::cmp);
        let Some(usual) = before.get(before.len().saturating_sub(1) / 2) else {
            return Self::Insufficient;
        };

        let after =
            writes().filter(|write| write.arrived >= last_fault && write.served_at().is_some());
        if stall >= Wait::Time(USUAL_WRITES_PER_STALL * usual) {
            Self::Stalled { has_timed_out: writes().any(|write| write.has_timed_out) }
        } else if after.count() < WRITES_AFTER_FAULT_MIN {
            Self::Insufficient
        } else {
            Self::Steady
        }
    }
}

/// The worst outcome of several seeds, so that lucky runs cannot hide it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SurvivalVerdict {
    /// That outcome. A stall is the median of the runs that stalled.
    pub worst: Survival,
    /// The number of runs that had it.
    pub runs: usize,
    /// The number of all runs.
    pub total: usize,
}

impl SurvivalVerdict {
    /// Returns `None` if there are no outcomes.
    #[must_use]
    pub fn new(outcomes: &[Survival]) -> Option<Self> {
        let worst = *outcomes.iter().max()?;
        let mut stalls = Vec::from_iter(outcomes.iter().filter_map(|outcome| match outcome {
            Survival::Resumes(stall) => Some(*stall),
            _ => None,
        }));
        stalls.compact_sort_by(Ord::cmp);
        let total = outcomes.len();
        if let Survival::Resumes(_) = worst {
            let time = stalls[(stalls.len() - 1) / 2].time;
            let is_client_timeout = stalls.iter().all(|stall| stall.is_client_timeout);
            let worst = Survival::Resumes(Stall { time, is_client_timeout });
            return Some(Self { worst, runs: stalls.len(), total });
        }
        let runs = outcomes.iter().filter(|outcome| **outcome == worst).count();
        Some(Self { worst, runs, total })
    }

    /// The outcome in two or three words.
    #[must_use]
    pub fn headline(self, language: Language) -> String {
        match self.worst {
            Survival::KeepsWriting => tr!(language, "Keeps writing").to_owned(),
            Survival::Unknown => tr!(language, "Unknown" as survival).to_owned(),
            Survival::Resumes(stall) => {
                tr!(language, "Resumes after {time}", time = format_rounded_duration(stall.time))
            }
            Survival::FallsBehind => tr!(language, "Falls behind").to_owned(),
            Survival::NeverResumes => tr!(language, "Never resumes").to_owned(),
        }
    }

    /// What the headline leaves out.
    #[must_use]
    pub fn remarks(self, language: Language) -> Vec<String> {
        let Self { worst, runs, total } = self;
        let mut remarks = Vec::new();
        if runs < total {
            remarks.push(tr!(language, "in {runs} of {total} runs"));
        }
        match worst {
            Survival::Resumes(Stall { is_client_timeout: true, .. }) => {
                remarks.push(tr!(language, "only a client’s timeout on a dead server").to_owned());
            }
            Survival::Unknown => {
                remarks.push(tr!(language, "too few completed writes around the fault").to_owned());
            }
            _ => {}
        }
        remarks
    }
}
