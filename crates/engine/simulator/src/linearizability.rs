//! Checks the client history, where a protocol [promises linearizability](Linearizable).
//!
//! A protocol's monitor checks the invariants of its paper, which do not cover additions such as
//! client sessions. This check needs only the clients' requests and responses, so it catches the
//! faults that those invariants miss. It is a last resort: it ends once a property is violated, and
//! its verdict is listed only if it is a violation, after those of the protocol's own properties.

use std::rc::Rc;

use quorate_core::{
    Command, Linearizable, NodeId, Operation, Outcome, Property, PropertyKind, SortedMap, Text,
    phrase, text,
};
use quorate_history_checker::{Bounds, OnlineChecker, OnlineStatus, ServiceModel, Verdict, check};

use crate::action::Action;
use crate::analysis::{NoVerdict, calls, model};
use crate::client::ClientOperation;
use crate::record::Record;
use crate::setup::Setup;
use crate::world::World;

pub(crate) static LINEARIZABILITY: Property = Property {
    id: "Linearizability",
    statement: phrase!(
        "Each client operation appears to take effect at one instant between its request and its \
         response. Local reads are exempt."
    ),
    source: "Herlihy and Wing, 1990",
    expectation: PropertyKind::Always,
};

/// Each response takes time in proportion to the number of possible linearizations. Above this
/// number, the check is left to [`crate::Run::finish`], so that playback stays smooth.
const LINEARIZATIONS_MAX: usize = 256;

/// With more pending requests, even counting the linearizations can take too long.
const PENDING_MAX: usize = 16;

/// The ID of the property with this index in [`World::verdicts`], given the protocol's properties.
#[must_use]
pub fn property_id(properties: &[Property], index: usize) -> &'static str {
    properties.get(index).unwrap_or(&LINEARIZABILITY).id
}

/// The state of the check in one run.
#[derive(Clone)]
pub(crate) struct HistoryCheck {
    /// The weakest promise of any settings that a node has had so far.
    promise: Linearizable,
    /// `None` once there are too many possible linearizations.
    online: Option<Rc<OnlineCheck>>,
}

#[derive(Clone)]
struct OnlineCheck {
    checker: OnlineChecker<ServiceModel>,
    /// The checker's index of each session's pending request.
    pending: SortedMap<NodeId, usize>,
}

impl HistoryCheck {
    pub(crate) fn new(setup: &Setup) -> Self {
        let promise = setup.protocol.linearizable(&setup.parameters);
        let online = (promise != Linearizable::Nothing).then(|| {
            let checker = OnlineChecker::new(model(setup));
            Rc::new(OnlineCheck { checker, pending: SortedMap::new() })
        });
        Self { promise, online }
    }

    /// Ends the check.
    pub(crate) fn cancel(&mut self) {
        *self = Self { promise: Linearizable::Nothing, online: None };
    }

    fn covers(&self, operation: Operation) -> bool {
        match self.promise {
            Linearizable::Nothing => false,
            Linearizable::Writes => !matches!(operation, Operation::Get { .. }),
            Linearizable::All => true,
        }
    }
}

impl World {
    /// True if every response so far has been checked against the promise of linearizability.
    pub fn is_checking_history(&self) -> bool {
        self.checker.as_ref().is_some_and(|checker| checker.client_history.online.is_some())
    }

    /// True if the history has outgrown the check during the run, so that only a search can tell
    /// whether it keeps the promise.
    pub fn needs_history_search(&self) -> bool {
        self.checker.as_ref().is_some_and(|checker| {
            let check = &checker.client_history;
            check.promise != Linearizable::Nothing && check.online.is_none()
        })
    }

    /// True if that search reaches its limit.
    pub fn is_history_undecided(&self) -> bool {
        self.needs_history_search()
            && self.history_verdict().is_some_and(|verdict| verdict.is_linearizable.is_none())
    }

    /// Weakens the promise, or exempts the history from all checks, if the action calls for it.
    pub(crate) fn update_history_promise(&mut self, action: &Action) {
        let protocol = self.setup().protocol;
        if matches!(action, Action::InitialDisk { .. }) {
            self.history_exemption.get_or_insert(NoVerdict::InitialState);
        }
        let weakest = self.all_parameters().map(|it| protocol.linearizable(it)).min();
        let Some(checker) = &mut self.checker else { return };
        let check = &mut checker.client_history;
        check.promise = check.promise.min(weakest.unwrap_or(check.promise));
        if check.promise == Linearizable::Nothing || self.history_exemption.is_some() {
            check.cancel();
        }
    }

    /// Records that a client has sent a new request.
    pub(crate) fn record_invocation(&mut self, command: &Command) {
        let Some(checker) = &mut self.checker else { return };
        let check = &mut checker.client_history;
        if check.covers(command.operation)
            && let Some(online) = &mut check.online
        {
            let (online, client) = (Rc::make_mut(online), command.id.client);
            let process = client.code().into();
            let call = online.checker.invoke(process, self.kernel.now, command.operation);
            online.pending.insert(client, call);
            if online.pending.len() > PENDING_MAX {
                check.online = None;
            }
        }
    }

    /// Records that a session no longer waits for its latest request, and checks any response.
    pub(crate) fn record_completion(&mut self, session: NodeId, record: &mut Record) {
        let Some(checker) = &mut self.checker else { return };
        let Some(latest) = self.clients[session.owner().index()].latest_operation(session) else {
            return;
        };
        let check = &mut checker.client_history;
        let is_covered = check.covers(latest.command.operation);
        let Some(online) = check.online.as_mut().map(Rc::make_mut) else { return };
        let Some(call) = online.pending.remove(&session) else { return };
        match latest.response() {
            Some((time, Outcome::Done(result))) if is_covered => {
                online.checker.complete(call, time, Some(result));
            }
            Some((_, Outcome::Rejected)) => _ = online.checker.reject(call),
            _ => online.checker.abandon(call),
        }
        let status = online.checker.status();
        if let OnlineStatus::Violated(_) = status {
            let description = describe(latest);
            self.report_history_violation(description, record);
        } else if status == OnlineStatus::Overflowed
            || online.checker.configurations() > LINEARIZATIONS_MAX
        {
            check.online = None;
        }
    }

    /// Searches for a linearization if the history had too many concurrent operations to be checked
    /// during the run. Returns false if the search reached its limit.
    pub(crate) fn finish_history_check(&mut self) -> bool {
        let Some(checker) = self.checker.as_ref().filter(|_| self.needs_history_search()) else {
            return true;
        };
        let state = &checker.client_history;
        let is_linearizable = if state.promise == Linearizable::All {
            // The reports of the run need the same search. An empty history keeps the promise.
            self.history_verdict().map_or(Some(true), |verdict| verdict.is_linearizable)
        } else {
            let history = calls(&self.client_operations(&|operation| state.covers(operation)));
            let bounds = Bounds { explanation_steps: 0, ..self.history_bounds };
            let verdict = check(model(self.setup()), &history, bounds).verdict;
            (verdict != Verdict::Unknown).then_some(verdict == Verdict::Yes)
        };
        if is_linearizable == Some(false) {
            let description = text!("the replies so far are not linearizable");
            self.report_history_violation(description, &mut Record::default());
        }
        is_linearizable.is_some()
    }
}

fn describe(latest: &ClientOperation) -> Text {
    text!(
        "no order of the client operations explains the response that {client} received for \
         {operation}",
        client = latest.command.id.client,
        operation = latest.command.operation
    )
}
