//! Withholds a pass if the scenario has an unknown option.
//!
//! Such a scenario still runs, because it may come from a later release. But `bugs=r1` enables no
//! bug, so its run says nothing about the one that was meant.

use std::cell::RefCell;

use quorate_core::phrase;
use quorate_scenario::ParseWarning;

use crate::Status;
use crate::verdict_suffix::verdict_suffix;

thread_local! {
    /// The unknown options in the input of the command that this thread executes.
    static IGNORED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Forgets the options of an earlier command.
pub(crate) fn reset() {
    IGNORED.take();
}

/// Remembers the unknown options among a scenario's warnings.
pub(crate) fn note(warnings: &[ParseWarning]) {
    let unknown = warnings.iter().filter(|warning| warning.is_unknown_option);
    IGNORED.with_borrow_mut(|ignored| ignored.extend(unknown.map(|warning| warning.found.clone())));
}

/// The status of a command whose checks have all passed.
pub(crate) fn pass_status() -> Status {
    if IGNORED.with_borrow(Vec::is_empty) { Status::Success } else { Status::Unknown }
}

/// Names the options at the end of a verdict line.
pub(crate) fn suffix() -> String {
    IGNORED.with_borrow(|ignored| {
        verdict_suffix(phrase!("ignored options"), ignored.iter().map(String::as_str))
    })
}
