//! The lab tests that the front end runs for the gradebook, and the credit that they earn.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::gradebook::model::row::{Mark, MarkStatus};
use crate::points::{Credit, Points};
use crate::student_copy::digest;

/// A request to run a lab step's tests on some code. Identical answers share one job.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct LabJob {
    /// The name of the step, `LAB/STEP`.
    pub name: String,
    /// The code.
    pub source: String,
    /// True if testing must continue after a failure, because the item gives partial credit.
    pub runs_all_tests: bool,
}

/// The result of a [`LabJob`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LabResult {
    /// All tests passed.
    Passed,
    /// No test failed, but some did not reach their situation. The text says so.
    #[serde(rename = "PassedWithNote")]
    NotReached(String),
    /// A test did not pass, or the code does not compile.
    Failed {
        /// The description of the first failure.
        reason: String,
        /// The number of tests that passed.
        passed: usize,
        /// The number of tests.
        total: usize,
        /// The number of tests that reached no verdict.
        unchecked: usize,
        /// The number of tests that did not reach their situation.
        #[serde(default)]
        not_reached: usize,
    },
}

/// The indexes of the jobs that determine one answer's score.
#[derive(Clone, Copy)]
pub(crate) struct LabTicket {
    answer: usize,
    /// The jobs for the starter code and an empty program, if the item gives partial credit.
    baselines: Option<[usize; 2]>,
}

#[derive(Clone, Default)]
pub(crate) struct LabQueue {
    pub(crate) jobs: Vec<LabJob>,
    pub(crate) results: BTreeMap<usize, LabResult>,
    indexes: BTreeMap<LabJob, usize>,
}

impl LabJob {
    /// Returns the key for saving this job's result. `tests` identifies the version of the tests,
    /// so that a pass is not reused after they change.
    #[must_use]
    pub fn cache_key(&self, tests: &str) -> String {
        format!("{:016x}", digest(&(tests, &self.name, self.runs_all_tests, &self.source)))
    }
}

impl LabResult {
    /// The result for code that does not compile.
    #[must_use]
    pub const fn invalid(reason: String) -> Self {
        Self::Failed { reason, passed: 0, total: 0, unchecked: 0, not_reached: 0 }
    }
}

impl LabTicket {
    pub(crate) fn depends_on(self, job: usize) -> bool {
        self.answer == job || self.baselines.is_some_and(|jobs| jobs.contains(&job))
    }
}

impl LabQueue {
    /// Queues the tests for an answer. `starter` is given if the item gives partial credit.
    pub(crate) fn add(&mut self, name: &str, source: &str, starter: Option<&str>) -> LabTicket {
        let mut add = |source: &str| {
            let job = LabJob {
                name: name.into(),
                source: source.into(),
                runs_all_tests: starter.is_some(),
            };
            *self.indexes.entry(job).or_insert_with_key(|job| {
                self.jobs.push(job.clone());
                self.jobs.len() - 1
            })
        };
        LabTicket { baselines: starter.map(|it| [it, ""].map(&mut add)), answer: add(source) }
    }

    /// Returns the mark, or `None` while a job is pending.
    pub(crate) fn mark(&self, ticket: LabTicket, points: Points) -> Option<Mark> {
        let (reason, passed, total, not_reached) = match self.results.get(&ticket.answer)? {
            LabResult::Passed => {
                return Some(Mark::from_parts(points, &[true.into()], String::new()));
            }
            LabResult::NotReached(reason) | LabResult::Failed { reason, unchecked: 1.., .. } => {
                return Some(Mark::unchecked(reason.clone()));
            }
            LabResult::Failed { reason, passed, total, not_reached, .. } => {
                (reason.clone(), *passed, *total, *not_reached)
            }
        };
        let Some(baselines) = ticket.baselines else {
            return Some(Mark { reason, ..Mark::without_points(MarkStatus::Wrong) });
        };
        // Some tests pass without any work. For example, a node that does nothing is safe.
        let mut free = 0;
        for job in baselines {
            free = free.max(match self.results.get(&job)? {
                // Counting too few free tests would give credit for the earlier steps.
                LabResult::Failed { reason, unchecked: 1.., .. } => {
                    return Some(Mark::unchecked(reason.clone()));
                }
                LabResult::Failed { passed, not_reached, .. } => passed + not_reached,
                LabResult::Passed | LabResult::NotReached(_) => total,
            });
        }
        // The tests that were not reached matter only if passing them would earn something.
        if not_reached > 0 && passed + not_reached > free {
            return Some(Mark::unchecked(reason));
        }
        let credit = Credit::new(passed.saturating_sub(free), total.saturating_sub(free));
        Some(Mark::from_parts(points, &[credit], reason))
    }
}
