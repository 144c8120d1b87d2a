//! Warns that a property may not check what its author meant. A warning never changes a verdict:
//! that takes evidence from the run itself, which the audits collect.
//!
//! A run reveals the problem, but its cause is in the code. Warnings are therefore kept with the
//! compiled code, which all runs and threads share, and are no part of any run's state.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use quorate_core::PropertyKind;
use quorate_scenario::custom::Host;

use super::{EventType, PropertyFunction};
use crate::diagnostic::{Diagnostic, Localized, localized};

/// The value of [`Evidence::copy_operations`] above which a run is noticeably slow.
const COPY_OPERATIONS_MAX: u64 = 5_000_000;

/// The evidence against one property function.
#[derive(Default)]
pub(crate) struct Evidence {
    /// The event types that the function does not name, but that would affect it.
    pub(crate) missed_events: BTreeSet<EventType>,
    /// True if the search for such types exceeded a limit.
    pub(crate) has_untested_events: bool,
    /// True if the function failed with whole nodes, but not with the fields that it names.
    pub(crate) has_partial_nodes: bool,
    /// True if an invariant holds for every event type without reading anything else.
    pub(crate) dismisses_every_event: bool,
    /// The highest cost of excessive copies in any run, in operations.
    pub(crate) copy_operations: u64,
    /// The built-in fields that hide a different value in a node's state, each with the line that
    /// reads it.
    pub(crate) hidden_fields: BTreeMap<&'static str, u32>,
    /// A case or list element that is not an event type.
    pub(crate) unknown_event: Option<Diagnostic>,
}

/// The [`Evidence`] from all runs so far.
#[derive(Default)]
pub(crate) struct Doubts(Mutex<Evidence>);

impl Doubts {
    pub(crate) fn evidence(&self) -> MutexGuard<'_, Evidence> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(crate) fn warnings(function: &PropertyFunction, host: Host) -> Vec<Diagnostic> {
    let name = &function.name;
    let evidence = function.doubts.evidence();
    let mut warnings = Vec::from_iter(evidence.unknown_event.clone());
    if evidence.dismisses_every_event {
        let message = localized!(
            "`{name}` checks nothing, because it skips every type of event; check the spelling of \
             the types that it tests for, such as \"send\" or \"receive\""
        );
        warnings.push(message.at(function.line, 0));
    }
    if !evidence.missed_events.is_empty() || evidence.has_untested_events {
        warnings.push(event_warning(function, &evidence.missed_events).at(function.line, 0));
    }
    if evidence.has_partial_nodes {
        let message = localized!(
            "`{name}` exceeded a limit or failed with whole nodes, so it received only the fields \
             that it names; name every field that it needs, and avoid copying nodes, as in \
             `nodes[i].term`"
        );
        warnings.push(message.at(function.line, 0));
    } else if evidence.copy_operations > COPY_OPERATIONS_MAX {
        let message = localized!(
            "`{name}` slows the run down by copying large values; loops and closures copy whole \
             nodes, so write `for i in 0..nodes.len()` and read fields as in `nodes[i].term`"
        );
        warnings.push(message.at(function.line, 0));
    }
    for (field, line) in &evidence.hidden_fields {
        let message = localized!(
            "`{name}` receives the built-in field `{field}`, which hides the node's own \
             `this.{field}`; rename your field"
        );
        warnings.push(message.at(*line, 0));
    }
    if let (Some(line), Host::ModelChecker) = (function.ambiguous_time, host) {
        let message = localized!(
            "`{name}` may read an event's `time` here, which is always 0 in the model checker; \
             write `event.time` if it does, or else rename the field"
        );
        warnings.push(message.at(line, 0));
    }
    warnings
}

fn event_warning(function: &PropertyFunction, missed: &BTreeSet<EventType>) -> Localized {
    let name = &function.name;
    let named = function.events.iter().flatten();
    let result = !matches!(function.expectation, PropertyKind::Sometimes);
    let all = quoted(named.clone().chain(missed));
    let event = &function.event_parameter;
    let guard = format!("if {event}.type !in [{all}] {{ return {result}; }}");
    let named = quoted(named);
    if missed.is_empty() {
        return localized!(
            "`{name}` runs only after the event types that it names ({named}), and is too costly \
             to try on the others; list every type to check in its first line, as in `{guard}`"
        );
    }
    localized!(
        "`{name}` runs only after the event types that it names ({named}), but others would affect \
         it; list every type to check in its first line, as in `{guard}`"
    )
}

fn quoted<'a>(types: impl Iterator<Item = &'a EventType>) -> String {
    types.map(|event| format!("\"{}\"", event.name())).collect::<Vec<_>>().join(", ")
}
