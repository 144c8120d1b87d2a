//! Shared test helpers.

use quorate_core::Language;
use quorate_experiment::{ExperimentRun, find};

/// Starts an experiment with the given settings.
pub(crate) fn start_experiment(id: &str, settings: &[(&str, &str)]) -> ExperimentRun {
    let experiment = find(id).expect("experiment exists");
    let mut overridden = experiment.defaults();
    for (setting, text) in settings {
        overridden.set(setting, text, Language::English).expect("valid setting");
    }
    ExperimentRun::new(experiment, overridden)
}
