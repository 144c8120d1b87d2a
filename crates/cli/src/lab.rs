//! Resolves the `--lab` option, and finds the code of a solution.

use quorate_catalog::PROTOCOLS;
use quorate_core::phrase;
use quorate_guided_labs::{LABS, Lab, Step, find_lab, find_step};
use quorate_scenario::decode;

use crate::CliError;

/// Looks up a step by name. If no step matches, the error suggests similar names.
pub(crate) fn step(name: &str) -> Result<Step, CliError> {
    find_step(name).ok_or_else(|| {
        let names: Vec<_> = LABS.iter().flat_map(Lab::steps).map(|it| it.to_string()).collect();
        CliError::unknown(
            phrase!("lab step"),
            name,
            &names.iter().map(String::as_str).collect::<Vec<_>>(),
        )
    })
}

/// Like [`step`], but a lab's name selects its last step, which includes the earlier steps' tests.
pub(crate) fn step_or_lab(name: &str) -> Result<Step, CliError> {
    find_lab(name).map_or_else(|| step(name), |lab| Ok(lab.last_step()))
}

/// Returns the code in a Rhai source file or a scenario. A scenario's own checker is ignored.
pub(crate) fn solution_code(text: &str) -> &str {
    let scenario =
        crate::protocols::runs_rhai(text).then(|| decode(text, PROTOCOLS).ok()).flatten();
    let source = scenario.and_then(|decoded| decoded.scenario.setup.protocol.source());
    source.map_or(text, |source| source.code)
}
