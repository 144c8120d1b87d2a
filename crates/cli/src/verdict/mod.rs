//! Prints what a run or a search found, and the setup that it used.

pub(crate) mod clients;
pub(crate) mod code_warnings;
pub(crate) mod finding;
pub(crate) mod not_checked;
pub(crate) mod setup;
