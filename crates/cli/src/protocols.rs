//! Looks up the built-in protocols and the scripted topics, which are compiled on first use.

use clap::builder::PossibleValue;
use quorate_catalog::{Entry, entries};
use quorate_core::AnyProtocol;
use quorate_scenario::custom::{protocol_names, uses_custom_protocol};
use quorate_scenario::find_protocol;

use crate::CliError;
use crate::language::language;

pub(crate) fn ids() -> impl Iterator<Item = &'static str> {
    entries().map(|entry| entry.id)
}

pub(crate) fn exists(id: &str) -> bool {
    Entry::find(id).is_some()
}

/// The IDs as the values of an argument. Help leaves the topics to `quorate list`, so that adding
/// one does not change the manual.
pub(crate) fn possible_values() -> impl Iterator<Item = PossibleValue> {
    entries().map(|entry| PossibleValue::new(entry.id).hide(entry.code().is_some()))
}

pub(crate) fn load(id: &str) -> Result<&'static dyn AnyProtocol, CliError> {
    find_protocol(id, &[]).map_err(|error| CliError::new(error.render(language())))
}

/// Returns the ID of the first topic that a link or script names.
pub(crate) fn topic_in(text: &str) -> Option<String> {
    protocol_names(text).into_iter().find(|name| Entry::find(name).and_then(Entry::code).is_some())
}

/// True if a link or script contains Rhai code, or names a topic.
pub(crate) fn runs_rhai(text: &str) -> bool {
    uses_custom_protocol(text) || topic_in(text).is_some()
}
