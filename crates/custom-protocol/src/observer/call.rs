//! Calls a property function within its limits, and interprets the result.

use quorate_core::{NodeId, PropertyKind, PropertyReport, Text, text};
use rhai::Dynamic;

use super::inputs::Inputs;
use super::nodes::{Fields, NodesArgument};
use super::violation;
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::limits::{
    EVENT_PROPERTY_OPERATIONS_MAX, PROPERTY_OPERATIONS_MAX, PROPERTY_OPERATIONS_PER_SECOND_MAX,
};
use crate::node::RhaiNode;
use crate::plan::{EventType, PropertyFunction};
use crate::program::{Call, VALUES_PER_WORK, WORK_PER_CALL};
use crate::sandbox::{Caller, ClusterInfo, NotApplicable};
use crate::usage::RateCounter;
use crate::value::{Size, State, Value};
use crate::{topic, view};

/// A call that spends more operations than this on copies is copying large values, such as logs.
const ORDINARY_COPY_OPERATIONS: u64 = 1_000;

/// The budget that a call draws on.
#[derive(Clone, Copy)]
pub(super) enum Account {
    /// Exceeding it is a violation.
    Regular,
    /// For whole nodes and audits. Exceeding it causes only a warning, so that they cannot make a
    /// correct script fail.
    Extra,
}

/// The `event` argument of a property function.
pub(super) struct Event<'a> {
    pub(super) kind: EventType,
    /// Returns the value with its size. Each call consumes its own value.
    pub(super) build: &'a dyn Fn() -> (Dynamic, Size),
}

/// The outcome of a call.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Verdict {
    Holds,
    /// The condition of a liveness or reachability property is false.
    Unmet,
    Violated(Text),
    /// The function checked nothing, for the given reason.
    NotApplicable(Text),
    /// An invariant's result proves nothing, for the given reason.
    NotChecked(Text),
    /// The function failed or exceeded a limit.
    Failed(Text),
    /// The function of a topic exceeded a limit.
    Exhausted(Text),
}

/// Makes a series of calls to one function.
#[derive(Clone)]
pub(super) struct Evaluator {
    /// The value of `this`. A call that fails does not change it.
    pub(super) this: State,
    account: Account,
    operations: RateCounter,
    /// The total by which calls with whole nodes have exceeded [`ORDINARY_COPY_OPERATIONS`].
    copy_operations: u64,
}

impl Evaluator {
    pub(super) fn new(account: Account) -> Self {
        let this = State::new(Value::map(Vec::new()));
        Self { this, account, operations: RateCounter::default(), copy_operations: 0 }
    }

    /// Continues with the same `this` and the unused budgets of another account.
    pub(super) fn switch_to(&mut self, account: Account) {
        self.account = account;
        self.operations = RateCounter::default();
    }

    pub(super) fn call(
        &mut self,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
        nodes: &mut NodesArgument,
        event: Option<&Event<'_>>,
    ) -> Result<Verdict, Diagnostic> {
        let Inputs { definition, programs, cluster, clients, .. } = *inputs;
        let to_diagnostic = |message: Localized| message.at(function.line, 0);
        let spent = &inputs.operations[self.account as usize];
        let available = EVENT_PROPERTY_OPERATIONS_MAX.saturating_sub(spent.get());
        if available == 0 {
            return Err(to_diagnostic(event_budget_error()));
        }
        let program = if function.in_checker { &programs.checker } else { &programs.code };
        let is_shared = !program.mutates_argument(&function.name);
        let has_whole_nodes = nodes.fields == Fields::All;
        let (nodes, size, copied) = nodes.build(&function.reads, inputs, is_shared);
        let (event, event_size) = event.map(|event| (event.build)()).unzip();
        let compared = self.this.value().size() + event_size.map_or(0, |it| it.values);
        let mut this = self.this.begin();
        let call = Call {
            function: &function.name,
            this: &mut this,
            arguments: [nodes].into_iter().chain(event).collect(),
            size: size + self.this.value().measure() + event_size.unwrap_or_default(),
            operations_max: PROPERTY_OPERATIONS_MAX.min(available),
            operations_used: ((copied + compared) / VALUES_PER_WORK) as u64 + WORK_PER_CALL,
        };
        let cluster_info = ClusterInfo::of(definition, cluster);
        let caller =
            Caller::Property(cluster_info, clients.requests.clone(), clients.replies.clone());
        let result = program.call(call, caller);
        spent.set(spent.get() + result.operations);
        if has_whole_nodes && result.copy_operations > ORDINARY_COPY_OPERATIONS {
            self.copy_operations += result.copy_operations - ORDINARY_COPY_OPERATIONS;
            let mut evidence = function.doubts.evidence();
            evidence.copy_operations = evidence.copy_operations.max(self.copy_operations);
        }
        if available < PROPERTY_OPERATIONS_MAX && result.operations >= available {
            return Err(to_diagnostic(event_budget_error()));
        }
        // Time does not advance in the model checker, so the rate limit does not apply there.
        if cluster.now > 0
            && self.operations.add(cluster.now, result.operations)
                > PROPERTY_OPERATIONS_PER_SECOND_MAX
        {
            return Err(to_diagnostic(
                localized!(
                    "the function exceeded the limit of {PROPERTY_OPERATIONS_PER_SECOND_MAX} \
                 operations per simulated second"
                )
                .over_budget(),
            ));
        }
        let returned = result.value?;
        self.this.commit(this).map_err(to_diagnostic)?;
        Ok(Verdict::new(function.expectation, &returned))
    }
}

fn event_budget_error() -> Localized {
    localized!(
        "the properties exceeded their shared limit of {EVENT_PROPERTY_OPERATIONS_MAX} operations \
         per event"
    )
    .over_budget()
}

impl Verdict {
    pub(super) fn new(expectation: PropertyKind, returned: &Dynamic) -> Self {
        if let Some(skipped) = returned.read_lock::<NotApplicable>() {
            return Self::NotApplicable(view::text(skipped.0));
        }
        match (expectation, returned.as_bool()) {
            (_, Ok(true)) => Self::Holds,
            (PropertyKind::Always, Ok(false)) => {
                Self::Violated(text!("the invariant returned false"))
            }
            (PropertyKind::Always, Err(_)) if returned.is_unit() => Self::Holds,
            (PropertyKind::Always, Err(_)) => {
                let description =
                    Value::from_dynamic(returned).ok().and_then(|it| violation::describe(&it));
                match description {
                    Some(description) => Self::Violated(description),
                    None => Self::NotChecked(text!(
                        "the invariant returned a value that is not a Boolean, a description of a \
                         violation or ()"
                    )),
                }
            }
            _ => Self::Unmet,
        }
    }

    pub(super) fn of_error(
        error: Diagnostic,
        function: &PropertyFunction,
        inputs: &Inputs<'_>,
    ) -> Self {
        if let Some(reason) = topic::excuse(inputs.definition, &error) {
            return Self::Exhausted(reason);
        }
        let reason = error.in_checker(function.in_checker).with_line().pooled();
        let mut nodes = inputs.cluster.processes.iter().filter_map(RhaiNode::of);
        Self::Failed(match nodes.position(|node| node.node_count == 0) {
            Some(index) => text!(
                "the property could not be checked while {node} had not yet run `on_start`: \
                 {reason}",
                node = NodeId::new(index as u16)
            ),
            None => text!("the property could not be checked: {reason}"),
        })
    }

    /// True if an invariant is violated, a goal is pending or a situation has occurred.
    pub(super) const fn is_finding(&self, expectation: PropertyKind) -> bool {
        matches!(
            (self, expectation),
            (Self::Violated(_), _)
                | (Self::Unmet, PropertyKind::Eventually { .. })
                | (Self::Holds, PropertyKind::Sometimes)
        )
    }

    pub(super) fn report(&self, function: &PropertyFunction, report: &mut PropertyReport) {
        match (self, function.expectation) {
            (Self::Violated(text) | Self::Failed(text), _) => {
                report.violated(function.index, *text);
            }
            (Self::Exhausted(reason), _) => {
                report.not_checked(function.index, *reason);
                // This cancels the deadline of a pending goal, and leaves the status as it is.
                report.reached(function.index);
            }
            (Self::NotChecked(reason), _) => report.not_checked(function.index, *reason),
            (Self::Holds | Self::NotApplicable(_), PropertyKind::Always)
            | (Self::Unmet | Self::NotApplicable(_), PropertyKind::Sometimes) => {}
            // A goal that does not apply has no deadline. Its status comes from the precondition.
            (Self::Holds | Self::NotApplicable(_), _) => report.reached(function.index),
            (Self::Unmet, _) => report.pending(function.index),
        }
    }
}
