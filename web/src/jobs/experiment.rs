//! The job that runs an experiment's trials. The main thread builds tables and charts from the
//! samples.

use quorate_experiment::{Plan, Sample, TRIALS_MAX, find};
use quorate_proto::Language;

use super::{ExperimentRequest, Job, JobReport};

/// A running experiment. Trials are scheduled round-robin across the cases, so that all chart
/// series accumulate samples at the same rate.
pub(super) struct ExperimentJob {
    plan: Box<dyn Plan>,
    /// The trial count for each case.
    trials: Vec<u32>,
    /// The trial index and case index of the next trial.
    next: (u32, usize),
    trials_left: u64,
    /// Results that have not been reported yet.
    unreported: Vec<(usize, Option<Sample>)>,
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
        let trials = plan.trials();
        let (next, trials_left) = ((0, 0), TRIALS_MAX);
        Ok(Self { plan, trials, next, trials_left, unreported: Vec::new() })
    }
}

impl Job for ExperimentJob {
    fn advance(&mut self) -> bool {
        let max_trials = self.trials.iter().copied().max().unwrap_or(0);
        loop {
            let (index, case) = self.next;
            let Some(count) = self.trials.get(case) else {
                self.next = (index + 1, 0);
                if index + 1 >= max_trials {
                    return false;
                }
                continue;
            };
            self.next = (index, case + 1);
            if index < *count {
                if self.trials_left == 0 {
                    return false;
                }
                self.trials_left -= 1;
                self.unreported.push((case, self.plan.trial(case, index)));
                return true;
            }
        }
    }

    fn report(&mut self) -> JobReport {
        JobReport::Experiment(std::mem::take(&mut self.unreported))
    }
}
