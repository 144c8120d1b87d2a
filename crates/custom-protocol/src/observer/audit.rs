//! Tests whether a user's property function misses events.
//!
//! A function runs only after the event types that it names, so one that skips `"start"` runs after
//! nothing else. Released scripts rely on this rule. The audit calls the function after the other
//! events too, with a copy of `this`, and warns if they matter. An invariant that fails there is
//! not checked.

use quorate_core::{Digest, PropertyKind, StableHash, Text, text};
use rhai::{Dynamic, Map};

use super::call::{Account, Evaluator, Event, Verdict};
use super::inputs::Inputs;
use super::nodes::NodesArgument;
use crate::plan::{EventType, PropertyFunction};
use crate::program::{Call, Program};
use crate::sandbox::{Opaque, OpaqueEvent};
use crate::value::{Size, State, Value};

/// A test of the event's type needs only a few operations.
const GUARD_OPERATIONS_MAX: u64 = 1_000;

/// The function's verdict on an event, if it follows from the event's type and `this` alone.
fn verdict_by_type(
    function: &PropertyFunction,
    code: &Program,
    event: EventType,
    this: &mut Dynamic,
) -> Option<Verdict> {
    let call = Call {
        function: &function.name,
        this,
        arguments: vec![Dynamic::from(Opaque), Dynamic::from(OpaqueEvent(event.name()))],
        size: Size::default(),
        operations_max: GUARD_OPERATIONS_MAX,
        operations_used: 0,
    };
    let returned = code.call_as(call, None).value.ok()?;
    Some(Verdict::new(function.expectation, &returned))
}

/// True if an invariant fails for an event whatever the nodes did, as `event.type == "send" && …`
/// does for the other types. It relies on not being called then.
pub(super) fn rejects(function: &PropertyFunction, code: &Program, event: EventType) -> bool {
    let verdict = verdict_by_type(function, code, event, &mut Dynamic::from_map(Map::new()));
    matches!(verdict, Some(Verdict::Violated(_)))
}

/// True if the function dismisses an event by its type alone. Such events need no audit, so the
/// model checker can still prune them.
pub(super) fn dismisses(function: &PropertyFunction, code: &Program, event: EventType) -> bool {
    let mut this = Dynamic::from(Opaque);
    let Some(verdict) = verdict_by_type(function, code, event, &mut this) else { return false };
    match function.expectation {
        _ if !this.is::<Opaque>() => false,
        // Only the start matters: a goal that is unmet there has no deadline until its first call.
        PropertyKind::Eventually { .. } if event != EventType::Start => true,
        expectation => !verdict.is_finding(expectation),
    }
}

/// The state of one function's audit in a run.
#[derive(Clone)]
pub(super) struct Audit {
    evaluator: Evaluator,
    /// The type of the event that added entries to the copy of `this`, while it differs from the
    /// original. Such entries are often just defaults, which the next regular call also sets.
    diverged_at: Option<EventType>,
    /// [`Verdict::is_finding`] for the last regular call.
    has_finding: bool,
    is_exhausted: bool,
}

/// The model checker must not merge states in which the audit would find different things.
impl StableHash for Audit {
    fn stable_hash(&self, digest: &mut Digest) {
        if self.diverged_at.is_some() {
            self.evaluator.this.value().stable_hash(digest);
        }
        if self.has_finding {
            digest.word(1);
        }
    }
}

impl Audit {
    pub(super) fn new() -> Self {
        let evaluator = Evaluator::new(Account::Extra);
        Self { evaluator, diverged_at: None, has_finding: false, is_exhausted: false }
    }

    /// Follows any event. `this` is the function's own state, and `verdict` is the result of its
    /// regular call for this event, if there was one. Returns the reason if the event shows that an
    /// invariant is not checked.
    pub(super) fn observe(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        nodes: &mut NodesArgument,
        event: &Event<'_>,
        (this, verdict): (&Value, Option<Verdict>),
    ) -> Option<Text> {
        if let Some(verdict) = verdict {
            self.has_finding = verdict.is_finding(function.expectation);
        }
        let cause = match (verdict, self.diverged_at) {
            _ if self.is_exhausted => return None,
            (Some(_), None) => return None,
            (Some(_), Some(cause)) => cause,
            (None, _) => event.kind,
        };
        if self.diverged_at.is_none() && !is_equal(self.evaluator.this.value(), this) {
            self.evaluator.this = State::new(this.clone());
        }
        let before = self.evaluator.this.value().clone();
        let is_finding = match self.evaluator.call(function, inputs, nodes, Some(event)) {
            Ok(verdict) => verdict.is_finding(function.expectation),
            Err(error) if error.is_over_budget() => {
                function.doubts.evidence().has_untested_events = true;
                self.is_exhausted = true;
                self.diverged_at = None;
                return None;
            }
            Err(error) if error.is_asserted() => true,
            // Code that was written for other events usually fails on a missing field.
            Err(_) => return None,
        };
        let changes_result = match function.expectation {
            PropertyKind::Always | PropertyKind::Sometimes if verdict.is_none() => {
                is_finding && !self.has_finding
            }
            _ => is_finding != self.has_finding,
        };
        let after = self.evaluator.this.value();
        if changes_result || (verdict.is_none() && !only_adds(&before, after)) {
            function.doubts.evidence().missed_events.insert(cause);
            self.diverged_at = None;
        } else if is_equal(after, this) {
            self.diverged_at = None;
        } else if verdict.is_none() && !is_equal(after, &before) {
            self.diverged_at = Some(cause);
        }

        let is_missed_violation = matches!(function.expectation, PropertyKind::Always)
            && is_finding
            && changes_result
            && !function.rejected_events.contains(&event.kind);
        is_missed_violation.then(|| {
            text!(
                "the invariant fails if it also runs after “{event}” events, which it does not \
                 name",
                event = cause.name()
            )
        })
    }
}

fn is_equal(one: &Value, other: &Value) -> bool {
    Digest::of(one) == Digest::of(other)
}

/// True if `new` differs from `old` only in additional map entries.
fn only_adds(old: &Value, new: &Value) -> bool {
    match (old, new) {
        _ if is_equal(old, new) => true,
        (Value::Unit, _) => true,
        (Value::Map(_), Value::Map(_)) => {
            old.entries().iter().all(|(key, value)| only_adds(value, new.field(key)))
        }
        _ => false,
    }
}
