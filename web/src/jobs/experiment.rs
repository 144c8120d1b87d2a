//! The job that runs an experiment's trials. The main thread builds tables and charts from the
//! samples.

use quorate_core::Language;
use quorate_experiment::{Plan, Sample, TRIALS_MAX, find};

use super::{ExperimentRequest, Job, JobReport};

/// A running experiment. Trials are scheduled round-robin across the cases, so that all chart
/// series accumulate samples at the same rate.
pub(super) struct ExperimentJob {
    plan: Box<dyn Plan>,
    /// The trial count for each case.
    trial_counts: Vec<u32>,
    /// The trial index and case index of the next trial.
    next_trial: (u32, usize),
    trials_left: u64,
    /// Results that have not been reported yet.
    unreported_samples: Vec<(usize, Option<Sample>)>,
}

impl ExperimentJob {
    pub(super) fn new(request: &ExperimentRequest) -> Result<Self, String> {
        let experiment =
            find(&request.id).ok_or_else(|| format!("unknown experiment: {}", request.id))?;
        let mut settings = experiment.defaults();
        for (name, value) in &request.settings {
            settings
                .set(name, value, Language::English)
                .map_err(|error| format!("{name}: expected {}, found {value}", error.expected))?;
        }
        let plan = (experiment.plan)(&settings);
        let trial_counts = plan.trials();
        let (next_trial, trials_left) = ((0, 0), TRIALS_MAX);
        Ok(Self { plan, trial_counts, next_trial, trials_left, unreported_samples: Vec::new() })
    }
}

impl Job for ExperimentJob {
    fn advance(&mut self) -> bool {
        let max_trials = self.trial_counts.iter().copied().max().unwrap_or(0);
        loop {
            let (index, case) = self.next_trial;
            let Some(count) = self.trial_counts.get(case) else {
                self.next_trial = (index + 1, 0);
                if index + 1 >= max_trials {
                    return false;
                }
                continue;
            };
            self.next_trial = (index, case + 1);
            if index < *count {
                if self.trials_left == 0 {
                    return false;
                }
                self.trials_left -= 1;
                self.unreported_samples.push((case, self.plan.trial(case, index)));
                return true;
            }
        }
    }

    fn report(&mut self) -> JobReport {
        JobReport::Experiment(std::mem::take(&mut self.unreported_samples))
    }
}
