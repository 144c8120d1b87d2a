//! Decides when to call a script's property functions, and with which fields.
//!
//! A user's function receives whole nodes. That costs up to several times as much, so a function of
//! a topic or a lab's checker receives only the fields that its code names.

use quorate_core::{Digest, PropertyKind, PropertyReport, StableHash, Text, text};

use super::audit::Audit;
use super::call::{Account, Evaluator, Event, Verdict};
use super::hidden_fields::HiddenFieldAudit;
use super::inputs::Inputs;
use super::nodes::{Fields, NodesArgument};
use crate::plan::{PropertyFunction, ReadSet};
use crate::value::State;

/// The state of one property function in a run.
#[derive(Clone)]
pub(super) struct FunctionState {
    evaluator: Evaluator,
    nodes: NodesArgument,
    /// The input digest and verdict of the last call.
    last_call: Option<(u64, Verdict)>,
    audit: Option<Box<Audit>>,
    hidden_fields: HiddenFieldAudit,
}

impl StableHash for FunctionState {
    fn stable_hash(&self, digest: &mut Digest) {
        self.evaluator.this.value().stable_hash(digest);
        if let Some(audit) = &self.audit {
            audit.stable_hash(digest);
        }
        self.hidden_fields.stable_hash(digest);
    }
}

impl FunctionState {
    pub(super) fn new(function: &PropertyFunction) -> Self {
        let (fields, account) = if function.is_users && function.reads.nodes {
            (Fields::All, Account::Extra)
        } else {
            (Fields::Named, Account::Regular)
        };
        Self {
            evaluator: Evaluator::new(account),
            nodes: NodesArgument::new(fields),
            last_call: None,
            audit: (!function.audited_events.is_empty()).then(|| Box::new(Audit::new())),
            hidden_fields: HiddenFieldAudit::default(),
        }
    }

    /// True if the function has failed. It is then not called again.
    pub(super) const fn has_failed(&self) -> bool {
        matches!(self.last_call, Some((_, Verdict::Failed(_))))
    }

    /// Evaluates a property function that has no `event` parameter.
    pub(super) fn check_state(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        report: &mut PropertyReport,
    ) {
        let digest = self.digest(&function.reads, inputs);
        let verdict = match self.last_call {
            Some((_, verdict @ (Verdict::Failed(_) | Verdict::Exhausted(_)))) => verdict,
            Some((previous, verdict)) if previous == digest => {
                self.check_unnamed_fields(function, inputs, verdict)
            }
            _ => self.audited_call(function, inputs, None),
        };
        self.last_call = Some((digest, verdict));
        // Report the verdict even if it is unchanged, because the model checker reuses this state
        // on several execution paths.
        verdict.report(function, report);
    }

    /// Returns the verdict when no field that the function names has changed.
    ///
    /// A function may rely on running only when its inputs change, for example to compare them with
    /// those in `this`. The call therefore counts only if the changed fields make a difference.
    fn check_unnamed_fields(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        previous: Verdict,
    ) -> Verdict {
        let Some(mut old_nodes) = self.nodes.outdated() else { return previous };
        let before = self.evaluator.this.value().clone();
        let verdict = self.call(function, inputs, None);
        let after = Digest::of(self.evaluator.this.value());
        if self.nodes.fields == Fields::Named {
            // The call with whole nodes failed, so the changed fields remain unchecked.
            function.doubts.evidence().has_partial_nodes = true;
            self.evaluator.this = State::new(before);
            return previous;
        }
        if verdict == previous && after == Digest::of(&before) {
            return previous;
        }
        let mut control = Evaluator::new(Account::Extra);
        control.this = State::new(before.clone());
        let repeated = control.call(function, inputs, &mut old_nodes, None);
        let repeated = repeated.unwrap_or_else(|error| Verdict::of_error(error, function, inputs));
        if verdict != repeated {
            return verdict;
        }
        if after == Digest::of(control.this.value()) {
            self.evaluator.this = State::new(before);
        }
        previous
    }

    /// Evaluates a property function after an event of a type that it names or is audited for.
    pub(super) fn check_event(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        event: &Event<'_>,
        report: &mut PropertyReport,
    ) {
        let is_named = !function.audited_events.contains(&event.kind);
        if let Some((_, verdict @ (Verdict::Failed(_) | Verdict::Exhausted(_)))) = self.last_call {
            if is_named {
                verdict.report(function, report);
            }
            return;
        }
        self.nodes.refresh(&function.reads, inputs.cluster);
        let verdict = is_named.then(|| self.audited_call(function, inputs, Some(event)));
        if let Some(verdict) = verdict {
            self.last_call = Some((0, verdict));
            verdict.report(function, report);
        }
        if !self.has_failed()
            && let Some(audit) = &mut self.audit
        {
            let this = self.evaluator.this.value();
            let missed = audit.observe(function, inputs, &mut self.nodes, event, (this, verdict));
            if let Some(reason) = missed {
                report.not_checked(function.index, reason);
            }
        }
    }

    /// The reason that the latest call gave for checking nothing.
    pub(super) const fn unmet_precondition(&self) -> Option<Text> {
        match self.last_call {
            Some((_, Verdict::NotApplicable(reason))) => Some(reason),
            _ => None,
        }
    }

    /// Returns a digest of the function's inputs, excluding `this` and the unnamed fields.
    fn digest(&mut self, reads: &ReadSet, inputs: &Inputs<'_>) -> u64 {
        let mut digest = Digest::default();
        self.nodes.refresh(reads, inputs.cluster).stable_hash(&mut digest);
        reads.delivered.then_some(inputs.deliveries).stable_hash(&mut digest);
        reads.client_history.then_some(inputs.clients).stable_hash(&mut digest);
        inputs.cluster.parameters.stable_hash(&mut digest);
        digest.finish()
    }

    /// Like [`Self::call`], but an invariant holds only if it has looked at what its author meant.
    fn audited_call(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        event: Option<&Event<'_>>,
    ) -> Verdict {
        let this = self.evaluator.this.value().clone();
        let verdict = self.call(function, inputs, event);
        if verdict != Verdict::Holds || !matches!(function.expectation, PropertyKind::Always) {
            return verdict;
        }
        if function.dismisses_every_event {
            return Verdict::NotChecked(text!("the invariant skips every type of event"));
        }
        match self.hidden_fields.repeat_call(function, inputs, self.nodes.fields, event, this) {
            Some(reason) => Verdict::NotChecked(reason),
            None => verdict,
        }
    }

    fn call(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        event: Option<&Event<'_>>,
    ) -> Verdict {
        let mut result = self.evaluator.call(function, inputs, &mut self.nodes, event);
        // Whole nodes must not break a script that was written for the named fields.
        if let Err(error) = &result
            && self.nodes.fields == Fields::All
            && !error.is_asserted()
        {
            self.evaluator.switch_to(Account::Regular);
            self.nodes = NodesArgument::new(Fields::Named);
            self.nodes.refresh(&function.reads, inputs.cluster);
            result = self.evaluator.call(function, inputs, &mut self.nodes, event);
            function.doubts.evidence().has_partial_nodes |= result.is_ok();
        }
        result.unwrap_or_else(|error| Verdict::of_error(error, function, inputs))
    }
}
