//! Tests whether a user's invariant passes only because a built-in field hides a node's own.
//!
//! Released scripts rely on receiving the built-in field. While it hides another value, the
//! invariant is also called with the nodes' own fields, and with a separate `this`.

use quorate_core::{Digest, StableHash, Text, text};

use super::call::{Account, Evaluator, Event, Verdict};
use super::inputs::Inputs;
use super::nodes::{self, Fields, NodesArgument};
use crate::plan::PropertyFunction;
use crate::value::{State, Value};

/// The calls of one invariant with the nodes' own fields.
#[derive(Clone, Default)]
pub(super) struct HiddenFieldAudit {
    /// `None` until a field is hidden.
    evaluator: Option<Box<Evaluator>>,
}

impl StableHash for HiddenFieldAudit {
    fn stable_hash(&self, digest: &mut Digest) {
        if let Some(evaluator) = &self.evaluator {
            evaluator.this.value().stable_hash(digest);
        }
    }
}

impl HiddenFieldAudit {
    /// Repeats a regular call, which began with `this`. If the invariant then fails, returns the
    /// reason why it is not checked.
    pub(super) fn repeat_call(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        fields: Fields,
        event: Option<&Event<'_>>,
        this: Value,
    ) -> Option<Text> {
        let hidden = nodes::hidden_fields(function, inputs.cluster);
        let field = *hidden.first()?;
        let evaluator = self.evaluator.get_or_insert_with(|| {
            let mut evaluator = Evaluator::new(Account::Extra);
            evaluator.this = State::new(this);
            Box::new(evaluator)
        });

        let mut nodes = NodesArgument::with_own_fields(fields, hidden);
        nodes.refresh(&function.reads, inputs.cluster);
        let fails = match evaluator.call(function, inputs, &mut nodes, event) {
            Ok(verdict) => matches!(verdict, Verdict::Violated(_)),
            // Code that was written for the built-in field may fail on a value of another type.
            Err(error) => error.is_asserted(),
        };
        fails.then(|| {
            text!("the invariant fails with the nodes' own `{field}`, which a built-in field hides")
        })
    }
}
