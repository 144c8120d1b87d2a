//! Counts with their nouns, which the summaries of several commands share.

use std::fmt::Display;

use quorate_core::tr;

use crate::language::language;

pub(crate) fn steps(count: impl Display) -> String {
    tr!(language(), "{count} step" | "{count} steps")
}

pub(crate) fn states(count: impl Display) -> String {
    tr!(language(), "{count} state" | "{count} states")
}

pub(crate) fn nodes(count: impl Display) -> String {
    tr!(language(), "{count} node" | "{count} nodes")
}

pub(crate) fn clients(count: impl Display) -> String {
    tr!(language(), "{count} client" | "{count} clients")
}

pub(crate) fn events(count: impl Display) -> String {
    tr!(language(), "{count} event" | "{count} events")
}

pub(crate) fn seeds(count: impl Display) -> String {
    tr!(language(), "{count} seed" | "{count} seeds")
}

pub(crate) fn actions(count: impl Display) -> String {
    tr!(language(), "{count} action" | "{count} actions")
}
