//! # Experiments that reproduce published results
//!
//! Each experiment runs protocols from the catalog in the simulator, under the conditions described
//! in a paper. Experiments treat the protocols as black boxes. Published values are shown next to
//! the measurements and never used to compute them.
//!
//! **Trials are deterministic and independent.** A [`Plan`] has a few *cases*, one per table row
//! (such as a timeout range or a number of failures), and each case has many *trials*. A trial is a
//! pure function of its case and its index, because the seed is derived from the index. The results
//! therefore do not depend on the order of the trials, the number of threads or the platform.
//!
//! **Experiments run incrementally.** The caller advances an [`ExperimentRun`] a few trials at a
//! time and can read rows and charts at any point. The runner uses no threads or clocks, so the web
//! app stays responsive and the CLI can print partial results when interrupted. A trial that takes
//! too long is aborted, and aborted trials are counted separately.
//!
//! **Results have sampling error.** Tests allow for the standard error of the values they compare,
//! and tables include the number of trials. If a published value cannot be reproduced, the table
//! shows both the published and the measured value.
//!
//! **The default results are recorded**, so that the web app opens with them. The full test tier
//! compares the files in `recorded` with fresh runs.
//!
//! **All experiments share one interface.** An [`Experiment`] declares its title and description in
//! both languages, its [`Setting`]s, its [`Column`]s and its [`Plan`]. The CLI and the web app
//! build their interfaces from these declarations, so a new experiment only needs an entry in
//! [`EXPERIMENTS`] and a recording.

mod anti_entropy;
mod availability;
mod bully;
mod cluster;
mod collision;
mod delays;
mod demers;
mod detectors;
mod epidemic;
mod labels;
mod pbs;
mod published;
mod raft_election;
mod results;
mod runner;
mod settings;
mod split_vote;
mod statistics;
mod swim;
mod table;
mod totem;
pub mod tradeoffs;

use quorate_catalog::TextFile;
use quorate_core::{Chart, Language, Phrase};

pub use results::Results;
pub use runner::{ExperimentRun, Progress, TRIALS_MAX};
pub use settings::{Domain, Setting, SettingError, SettingValue, Settings};
pub use table::{Cell, Column, Row};

/// The definition of an experiment.
pub struct Experiment {
    /// The stable ID used by the CLI: lowercase letters and hyphens.
    pub id: &'static str,
    /// The display name.
    pub title: &'static Phrase<0>,
    /// One sentence that says what the results for the default settings show.
    pub finding: &'static Phrase<0>,
    /// The results for the default settings, which [`Results::recorded`] reads.
    pub recording: TextFile,
    /// A description that explains how to interpret the results.
    pub description: &'static Phrase<0>,
    /// A citation of the result that the experiment reproduces: paper, section and figure.
    pub source: &'static str,
    /// The settings.
    pub settings: &'static [Setting],
    /// The columns of the result table.
    pub columns: &'static [Column],
    /// Returns the IDs of the protocols that the trials run.
    pub protocols: fn() -> Vec<&'static str>,
    /// Builds the plan for the given settings. The web app shows the recording before it has the
    /// protocols, so the plan's cases and series must not depend on them.
    pub plan: fn(&Settings) -> Box<dyn Plan>,
}

/// The maximum number of metrics per trial.
pub const METRICS_MAX: usize = 4;

/// The metrics measured in one trial.
pub type Sample = [f64; METRICS_MAX];

/// The cases and trials of an experiment.
pub trait Plan: Send + Sync {
    /// Returns an error if the settings conflict with each other. A plan with conflicting settings
    /// has no cases.
    fn settings_error(&self, _language: Language) -> Option<SettingError> {
        None
    }

    /// Returns the number of trials for each case.
    fn trials(&self) -> Vec<u32>;

    /// Runs one trial. This is a pure function of its arguments and may be called from any thread.
    /// Returns `None` if the trial took too long and was aborted.
    fn trial(&self, case: usize, index: u32) -> Option<Sample>;

    /// Builds the table row for a case from the samples collected so far. `samples` is never empty.
    fn row(&self, case: usize, samples: &[Option<Sample>]) -> Row;

    /// Builds the line charts from the samples collected so far for all cases. The samples may
    /// determine only the points, and not which series exist.
    fn charts(&self, _samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        Vec::new()
    }

    /// The same for bar charts, which have a row for each group and a column for each x value. They
    /// suit a few values that would coincide as lines.
    fn bar_charts(&self, _samples: &[Vec<Option<Sample>>]) -> Vec<Chart> {
        Vec::new()
    }
}

/// All experiments, in display order.
pub static EXPERIMENTS: &[&Experiment] = &[
    &demers::DEMERS,
    &raft_election::RAFT_ELECTION,
    &split_vote::SPLIT_VOTE,
    &bully::BULLY,
    &availability::AVAILABILITY,
    &delays::DELAYS,
    &totem::TOTEM,
    &collision::COLLISION,
    &detectors::DETECTORS,
    &swim::SWIM,
    &swim::SWIM_PROBES,
    &anti_entropy::ANTI_ENTROPY,
    &pbs::PBS,
    &tradeoffs::TRADEOFFS,
];

/// Looks up an experiment by ID.
#[must_use]
pub fn find(id: &str) -> Option<&'static Experiment> {
    EXPERIMENTS.iter().copied().find(|experiment| experiment.id == id)
}

impl Experiment {
    /// Returns the default settings.
    #[must_use]
    pub fn defaults(&self) -> Settings {
        Settings::defaults(self.settings)
    }
}
