//! Checks the properties of a custom protocol: the built-in checks and the script's functions.

mod audit;
mod call;
mod clients;
mod deliveries;
mod distrust;
mod effects;
mod functions;
mod hidden_fields;
mod inputs;
mod nodes;
mod store;
mod violation;

use std::cell::Cell;
use std::rc::Rc;

use quorate_core::time::MILLISECOND;
use quorate_core::{
    AnyCluster, AnyMonitor, AnyObservation, Calculator, Delivery, Digest, Finding, HoldingVisitor,
    NodeId, Outcome, Parameters, Propagation, PropertyReport, Ratio, RequestId, Text, text,
};
use rhai::{Dynamic, Map};

use self::call::Event;
use self::clients::ClientLog;
use self::deliveries::DeliveryLog;
use self::functions::FunctionState;
use self::inputs::Inputs;
use crate::declarations::Check;
use crate::definition::Definition;
use crate::message::RhaiMessage;
use crate::node::{LastInput, RhaiNode};
use crate::plan::EventType;
use crate::program_cache::Programs;
use crate::value::Size;
use crate::{request, topic};

/// The monitor for a custom protocol. It records only the data that the properties need, because
/// the model checker treats the monitor as part of the state.
#[derive(Clone)]
pub(crate) struct Observer {
    definition: &'static Definition,
    programs: Rc<Programs>,
    deliveries: DeliveryLog,
    clients: ClientLog,
    /// The state of each function in the [plan](crate::plan::PropertyPlan::functions).
    functions: Vec<FunctionState>,
    /// See [`AnyMonitor::operation_count`].
    work: u64,
    /// Identifies the current handler call. The value is the running total of operations executed
    /// by the node whose effects are being observed.
    handler_call_id: u64,
    /// The number of operations spent on checking that handler call and its effects, for each
    /// [`call::Account`].
    operations_used: [u64; 2],
    /// True once a node of a topic has halted at a limit. The rest of the run proves nothing.
    is_exhausted: bool,
}

impl Observer {
    pub(crate) fn new(definition: &'static Definition) -> Self {
        Self {
            definition,
            programs: definition.programs(),
            deliveries: DeliveryLog::default(),
            clients: ClientLog::new(definition),
            functions: definition.plan.functions.iter().map(FunctionState::new).collect(),
            work: 0,
            handler_call_id: 0,
            operations_used: [0; 2],
            is_exhausted: false,
        }
    }

    /// Runs a built-in check if it is enabled, and reports any violation.
    fn check(
        &self,
        check: Check,
        report: &mut PropertyReport,
        find_violation: impl FnOnce() -> Option<Text>,
    ) {
        if let Some(index) = self.definition.plan.index(check) {
            report.check(index, find_violation());
        }
    }

    fn on_delivery(&mut self, node: NodeId, delivery: &Delivery, report: &mut PropertyReport) {
        if !self.definition.plan.needs_deliveries() {
            return;
        }
        let (log, content) = (&self.deliveries, delivery.content);
        self.check(Check::Validity, report, || self.clients.check_proposed(node, &content));
        self.check(Check::Integrity, report, || log.check_integrity(node, &content));
        self.check(Check::Agreement, report, || log.check_agreement(node, delivery));
        self.check(Check::TotalOrder, report, || log.check_order(node, &content));
        self.deliveries.record(node, delivery);
    }

    fn on_reply(
        &mut self,
        (node, request, outcome): (NodeId, RequestId, Outcome),
        report: &mut PropertyReport,
    ) {
        let plan = &self.definition.plan;
        if let (Some(index), Outcome::Done(_) | Outcome::Rejected) =
            (plan.index(Check::Progress), outcome)
        {
            report.reached(index);
        }
        let finding = match outcome {
            Outcome::Done(result) => self.clients.record_reply(node, request, result),
            Outcome::Rejected => self.clients.store().and_then(|it| it.on_rejection(node, request)),
            Outcome::Redirect(_) => None,
        };
        let is_consensus = self.definition.meta.service == quorate_core::Service::SingleDecision;
        let agreement = plan.index(Check::Agreement).filter(|_| is_consensus);
        for index in plan.index(Check::Linearizability).into_iter().chain(agreement) {
            match finding {
                Some(Finding::Violated(cause)) => report.violated(index, cause),
                Some(Finding::NotChecked(reason)) => report.not_checked(index, reason),
                _ => {}
            }
        }
    }

    /// Calls each property function that subscribes to this event or whose inputs have changed.
    fn call_functions(
        &mut self,
        observation: AnyObservation<'_>,
        cluster: AnyCluster<'_>,
        report: &mut PropertyReport,
    ) {
        self.track_step(observation, cluster);
        let Self { definition, programs, deliveries, clients, functions, .. } = self;
        let operations = &self.operations_used.map(Cell::new);
        let inputs = Inputs { definition, programs, cluster, deliveries, clients, operations };
        let event_type = event_type(observation, cluster);
        let changes_inputs = !matches!(observation, AnyObservation::Sent(..));
        for (function, state) in definition.plan.functions.iter().zip(functions) {
            if let AnyObservation::Stepped(node) = observation {
                nodes::find_hidden_fields(function, cluster, node);
            }
            match (&function.events, event_type) {
                (None, _) if changes_inputs => state.check_state(function, &inputs, report),
                (_, Some(kind)) if function.observes(kind) => {
                    let build = &|| {
                        let event = event(observation, &inputs).unwrap_or_default();
                        let size = message_size(observation, cluster).unwrap_or_default();
                        effects::add_to((event, size), &function.reads, observation, cluster)
                    };
                    state.check_event(function, &inputs, &Event { kind, build }, report);
                }
                _ => {}
            }
        }
        for (used, total) in self.operations_used.iter_mut().zip(operations) {
            self.work += total.get() - *used;
            *used = total.get();
        }
    }

    /// Resets the shared operation budget, unless the observation is another effect of the same
    /// handler call. Note that the model checker may reuse a monitor on a different path.
    fn track_step(&mut self, observation: AnyObservation<'_>, cluster: AnyCluster<'_>) {
        let (node, is_effect) = match observation {
            AnyObservation::Sent(node, ..)
            | AnyObservation::Delivered(node, _)
            | AnyObservation::Replied(node, ..) => (Some(node), true),
            AnyObservation::Stepped(node) => (Some(node), false),
            _ => (None, false),
        };
        let process = node.and_then(|node| cluster.processes.get(node.index()));
        let handler_call_id = process.map_or(0, |it| it.node.operation_count());
        if !is_effect || handler_call_id != self.handler_call_id {
            (self.handler_call_id, self.operations_used) = (handler_call_id, [0; 2]);
        }
    }
}

fn event_type(observation: AnyObservation<'_>, cluster: AnyCluster<'_>) -> Option<EventType> {
    Some(match observation {
        AnyObservation::Stepped(node) => match RhaiNode::in_cluster(cluster, node)?.last_input {
            LastInput::Start => EventType::Start,
            LastInput::Message(..) => EventType::Receive,
            LastInput::Timer(_) => EventType::Timer,
            LastInput::Request(_) => EventType::Arrive,
            LastInput::Command(_) => EventType::Command,
            LastInput::Refused(_) | LastInput::Other => return None,
        },
        AnyObservation::Crashed(_) => EventType::Crash,
        AnyObservation::Sent(..) => EventType::Send,
        AnyObservation::Delivered(..) => EventType::Deliver,
        AnyObservation::Requested(..) => EventType::Request,
        AnyObservation::Replied(_, _, Outcome::Done(_), _) => EventType::Reply,
        _ => return None,
    })
}

/// The size of the message that was sent or received, if any.
fn message_size(observation: AnyObservation<'_>, cluster: AnyCluster<'_>) -> Option<Size> {
    let message = match observation {
        AnyObservation::Sent(.., message) => &message.downcast_ref::<RhaiMessage>()?.value,
        AnyObservation::Stepped(node) => match &RhaiNode::in_cluster(cluster, node)?.last_input {
            LastInput::Message(_, message) => message,
            _ => return None,
        },
        _ => return None,
    };
    Some(message.measure())
}

/// Builds the `event` argument of a property function.
fn event(observation: AnyObservation<'_>, inputs: &Inputs<'_>) -> Option<Dynamic> {
    let id = |node: NodeId| Dynamic::from_int(node.index() as i64);
    let (node, fields) = match observation {
        AnyObservation::Stepped(node) => {
            let fields = match &RhaiNode::in_cluster(inputs.cluster, node)?.last_input {
                LastInput::Message(from, it) => vec![("from", id(*from)), ("msg", it.to_dynamic())],
                LastInput::Timer(name) => vec![("name", (*name).into())],
                LastInput::Request(command) => vec![("request", Dynamic::from(*command))],
                LastInput::Command(command) => vec![("command", command.to_dynamic())],
                LastInput::Start | LastInput::Refused(_) | LastInput::Other => Vec::new(),
            };
            (id(node), fields)
        }
        AnyObservation::Crashed(node) => (id(node), Vec::new()),
        AnyObservation::Sent(from, to, message) => {
            let message = message.downcast_ref::<RhaiMessage>()?.value.to_dynamic();
            (id(from), vec![("to", id(to)), ("msg", message)])
        }
        AnyObservation::Delivered(node, delivery) => {
            let value = request::delivered_to_dynamic(&delivery.content);
            (id(node), vec![("slot", (delivery.slot as i64).into()), ("value", value)])
        }
        AnyObservation::Requested(command, _) => {
            (Dynamic::UNIT, vec![("request", Dynamic::from(*command))])
        }
        AnyObservation::Replied(node, request, Outcome::Done(result), _) => {
            let command = inputs.clients.request(request).map_or(Dynamic::UNIT, Dynamic::from);
            (id(node), vec![("request", command), ("result", request::result_to_dynamic(result))])
        }
        _ => return None,
    };
    let name = event_type(observation, inputs.cluster)?.name();
    let time = (inputs.cluster.now / MILLISECOND) as i64;
    let common = [("type", name.into()), ("node", node), ("time", time.into())];
    let entries = fields.into_iter().chain(common).map(|(name, value)| (name.into(), value));
    Some(entries.collect::<Map>().into())
}

impl AnyMonitor for Observer {
    fn observe(
        &mut self,
        observation: AnyObservation<'_>,
        cluster: AnyCluster<'_>,
        report: &mut PropertyReport,
    ) {
        // The model checker may start in the middle of a run, so repeat these findings.
        for (index, reason) in &self.definition.skipped.properties {
            report.not_checked(*index, reason.text());
        }
        match observation {
            _ if self.is_exhausted => return,
            // Neither event affects properties: a node has no state until its first step, and
            // writes are visible to properties before they are synced.
            AnyObservation::Started(_) | AnyObservation::Durable(_) => return,
            AnyObservation::Stepped(node) => {
                let state = RhaiNode::in_cluster(cluster, node);
                if let Some(LastInput::Request(command)) = state.map(|it| &it.last_input)
                    && let Some(store) = self.clients.store()
                {
                    store.reopen(command.id);
                }
                if let Some(error) = state.and_then(|it| it.error.as_ref()) {
                    if let Some(reason) = topic::excuse(self.definition, error) {
                        self.is_exhausted = true;
                        let properties = 0..self.definition.properties.len();
                        return properties.for_each(|index| report.not_checked(index, reason));
                    }
                    let text =
                        text!("{node} halted at {reason}", reason = error.with_line().pooled());
                    return self.check(Check::NoErrors, report, || Some(text));
                }
            }
            AnyObservation::Delivered(node, delivery) => self.on_delivery(node, delivery, report),
            AnyObservation::Requested(command, _) => self.clients.record_request(command),
            AnyObservation::Replied(node, request, outcome, _) => {
                self.on_reply((node, request, outcome), report);
            }
            AnyObservation::Sent(..) | AnyObservation::Crashed(_) => {}
        }
        if let Some(index) = self.definition.plan.index(Check::Convergence)
            && !matches!(observation, AnyObservation::Sent(..))
        {
            self.deliveries.check_convergence(index, cluster, report);
        }
        self.call_functions(observation, cluster, report);
    }

    fn is_satisfied(&self, property: usize, cluster: AnyCluster<'_>) -> bool {
        self.is_exhausted
            || (self.definition.plan.index(Check::Convergence) == Some(property)
                && self.deliveries.has_converged(cluster))
    }

    fn unmet_precondition(&self, property: usize, _: AnyCluster<'_>) -> Option<Text> {
        let position = self.definition.plan.functions.iter().position(|it| it.index == property)?;
        self.functions[position].unmet_precondition()
    }

    fn fork(&self) -> Rc<dyn AnyMonitor> {
        Rc::new(self.clone())
    }

    fn digest(&self) -> u64 {
        Digest::of(&(&self.deliveries, &self.clients, &self.functions))
    }

    fn observes_ignored_inputs(&self) -> bool {
        let mut functions = self.definition.plan.functions.iter();
        functions.any(|it| it.observes(EventType::Receive) || it.observes(EventType::Arrive))
    }

    fn operation_count(&self) -> u64 {
        self.work + self.clients.work()
    }

    fn has_checker_error(&self, property: usize) -> bool {
        let mut functions = self.definition.plan.functions.iter().zip(&self.functions);
        functions.any(|(function, state)| function.index == property && state.has_failed())
    }

    fn visit_holdings(
        &self,
        cluster: AnyCluster<'_>,
        node: NodeId,
        visit: &mut HoldingVisitor<'_>,
    ) {
        if let Some(node) = RhaiNode::in_cluster(cluster, node) {
            crate::node::view::visit_holdings(node, visit);
        }
    }

    fn measure(&self, _: AnyCluster<'_>) -> Vec<Ratio> {
        Vec::new()
    }

    fn calculator(&self, _: &Parameters, _: usize) -> Option<Calculator> {
        None
    }

    fn propagation(&self) -> Option<&dyn Propagation> {
        None
    }
}
