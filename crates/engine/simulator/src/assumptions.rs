//! Records the faults of a run that its protocol does not claim to tolerate, so that a violation
//! can name the assumption that the run broke. The fault is not necessarily the violation's cause.

use quorate_core::{Argument, Faults, NodeId, Phrase, Status, Text, Tick, Transport, phrase, text};

use crate::action::{Action, ActionFault, Fault, Targets};
use crate::status::Caveat;
use crate::tolerated_faults::is_tolerated;
use crate::world::World;

/// The first fault that broke one of the protocol's assumptions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BrokenAssumption {
    cause: Cause,
    /// The affected node or, for a network fault, the only affected sender.
    node: Option<NodeId>,
    time: Tick,
}

/// What broke an assumption.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Cause {
    /// A fault that the protocol does not tolerate.
    Fault(Fault),
    /// An admin command, with this ID, that bypasses the protocol's checks.
    UnsafeCommand(&'static str),
    /// A one-way or partial partition when a deadline passed. It cannot break a safety property.
    PartialPartition,
    /// A node's queues delayed a message by more than the timeouts allow. It excuses only a missed
    /// deadline.
    Overload,
}

impl BrokenAssumption {
    /// The clause by which an outcome refers to this assumption, if outcomes depend on it.
    #[must_use]
    pub fn caveat(&self) -> Option<Caveat> {
        match self.cause {
            Cause::Fault(Fault::LostWrites) => Some(Caveat::LostWrites),
            Cause::Fault(_) | Cause::Overload => None,
            Cause::UnsafeCommand(_) => self.node.map(Caveat::UnsafeCommand),
            Cause::PartialPartition => Some(Caveat::PartialPartition),
        }
    }

    /// States the fault and the assumption.
    #[must_use]
    pub fn text(&self) -> Text {
        let time = Argument::Duration(self.time);
        let node = self.node.map_or(Argument::Literal(""), Argument::from);
        match self.cause {
            Cause::Fault(fault) => Self::fault_text(fault, node, time),
            Cause::UnsafeCommand(id) => text!(
                "{node} executed the unsafe command “{command}” at {time}. This algorithm assumes \
                 that operators do not bypass its checks.",
                command = Argument::Literal(id)
            ),
            Cause::Overload => text!(
                "{node} was overloaded at {time}. Progress is not guaranteed while messages are \
                 late."
            ),
            Cause::PartialPartition => text!(
                "A partition was one-way or partial at {time}. Many algorithms do not guarantee \
                 progress in such a network."
            ),
        }
    }

    fn fault_text(fault: Fault, node: Argument, time: Argument) -> Text {
        let at_node = |phrase: &'static Phrase<2>| phrase.with([node, time]);
        let in_network = |phrase: &'static Phrase<1>| phrase.with([time]);
        match fault {
            Fault::Crash => at_node(phrase!(
                "{node} crashed at {time}. This algorithm assumes that nodes do not crash.",
                node,
                time
            )),
            Fault::Restart => at_node(phrase!(
                "{node} restarted at {time}. This algorithm assumes that nodes do not restart.",
                node,
                time
            )),
            Fault::Pause => at_node(phrase!(
                "{node} was paused at {time}. This algorithm assumes that nodes do not pause.",
                node,
                time
            )),
            Fault::Clock => at_node(phrase!(
                "{node}'s clock was changed at {time}. This algorithm assumes accurate clocks.",
                node,
                time
            )),
            Fault::SlowDisk => at_node(phrase!(
                "{node}'s disk became slow at {time}. This algorithm assumes timely writes.",
                node,
                time
            )),
            Fault::LostWrites => at_node(phrase!(
                "{node}'s disk failed at {time}. This algorithm assumes that disks keep what was \
                 written.",
                node,
                time
            )),
            Fault::Partition => in_network(phrase!(
                "A partition began at {time}. This algorithm assumes a connected network.",
                time
            )),
            Fault::Loss => in_network(phrase!(
                "Message loss began at {time}. This algorithm assumes that every message arrives.",
                time
            )),
            Fault::Duplication => in_network(phrase!(
                "Duplication began at {time}. This algorithm assumes that no message arrives \
                 twice.",
                time
            )),
            Fault::Delay => in_network(phrase!(
                "A delay was added at {time}. This algorithm assumes that messages arrive on time.",
                time
            )),
            Fault::Reordering => in_network(phrase!(
                "Reordering became possible at {time}. This algorithm assumes FIFO links.",
                time
            )),
        }
    }
}

impl World {
    /// Notes the fault that an action is about to inject, unless the protocol tolerates it.
    pub(crate) fn note_action(&mut self, action: &Action) {
        if let Action::AdminCommand { node, command } = action
            && let Some(info) =
                self.setup().protocol.meta().admin_commands.get(usize::from(command.kind))
            && info.is_unsafe
        {
            self.note(Cause::UnsafeCommand(info.id), Some(*node));
        }
        let tolerated = self.setup().protocol.tolerated_faults();
        let Some((fault, node)) = self.injected_fault(action) else { return };
        if fault == Fault::Crash && tolerated.contains(Faults::OMISSION) {
            // What the node failed to send before it crashed was an omission.
            let has_crashed = |it| match action.targets() {
                Targets::Nodes(group) => group.contains(it),
                _ => node == Some(it),
            };
            self.broken_assumptions.retain(|it| {
                !matches!(it.cause, Cause::Fault(Fault::Partition | Fault::Loss))
                    || !it.node.is_some_and(has_crashed)
            });
        }
        // No protocol can declare that it tolerates lost writes.
        if fault == Fault::LostWrites || !is_tolerated(action, tolerated) {
            self.note(Cause::Fault(fault), node);
        }
    }

    /// Notes the faults of the current network settings that the protocol does not tolerate.
    pub(crate) fn note_network(&mut self) {
        let (protocol, network) = (self.setup().protocol, self.setup().network);
        let (meta, is_stream) = (protocol.meta(), network.transport.is_stream());
        let retransmits = network.transport == Transport::Tcp && network.loss.numerator > 0;
        let is_slow =
            network.delay.1 > self.delay_bound() || network.tail.numerator > 0 || retransmits;
        for (fault, kind, is_present) in [
            (Fault::Loss, Faults::LOSS, !is_stream && network.loss.numerator > 0),
            (
                Fault::Duplication,
                Faults::DUPLICATION,
                !is_stream && network.duplication.numerator > 0,
            ),
            (Fault::Delay, Faults::DELAY, is_slow),
        ] {
            if is_present && !protocol.tolerated_faults().contains(kind) {
                self.note(Cause::Fault(fault), None);
            }
        }
        if meta.transport.is_stream() && !network.is_ordered() {
            self.note(Cause::Fault(Fault::Reordering), None);
        }
    }

    pub(crate) fn note_overload(&mut self, node: NodeId) {
        if self.overload().is_none() {
            self.note(Cause::Overload, Some(node));
        }
    }

    /// The first time that a node's queues delayed a message by more than the timeouts allow.
    #[must_use]
    pub fn overload(&self) -> Option<BrokenAssumption> {
        self.broken_assumptions.iter().copied().find(|broken| broken.cause == Cause::Overload)
    }

    fn note(&mut self, cause: Cause, node: Option<NodeId>) {
        // Snapshots copy the list, so it stays short.
        const NOTED_MAX: usize = 32;
        let (time, noted) = (self.now(), &mut self.broken_assumptions);
        if noted.len() < NOTED_MAX && noted.iter().all(|it| (it.cause, it.node) != (cause, node)) {
            noted.push(BrokenAssumption { cause, node, time });
        }
    }

    /// The assumption to name beside a violation that has just occurred: the first that was broken.
    /// A disk fault counts only if the node uses its disk.
    pub(crate) fn broken_assumption(&self, is_missed_deadline: bool) -> Option<BrokenAssumption> {
        let first = self.broken_assumptions.iter().copied().find(|it| match (it.cause, it.node) {
            (Cause::Fault(Fault::SlowDisk | Fault::LostWrites), Some(node)) => {
                self.nodes.host(node).disk.write_count > 0
            }
            (Cause::Overload, _) => is_missed_deadline,
            _ => true,
        });
        if first.is_none() && is_missed_deadline && !self.faults().is_cleanly_partitioned() {
            let cause = Cause::PartialPartition;
            return Some(BrokenAssumption { cause, node: None, time: self.now() });
        }
        first
    }

    /// True if no bug was ever enabled, and no fault was beyond the protocol's assumptions.
    pub(crate) fn has_kept_assumptions(&self) -> bool {
        !self.has_had_bug && self.broken_assumptions.is_empty()
    }

    /// The first lost write or unsafe command, after which even a safety property may fail.
    #[must_use]
    pub fn lost_safety(&self) -> Option<Caveat> {
        self.broken_assumptions.iter().find_map(BrokenAssumption::caveat)
    }

    /// The fault that an action is about to inject, and its [node](BrokenAssumption::node).
    fn injected_fault(&self, action: &Action) -> Option<(Fault, Option<NodeId>)> {
        let ActionFault::Injects(fault) = action.fault() else { return None };
        if self.is_within_model(action) {
            return None;
        }
        // Only a node that is down can restart, and only one that is not down can crash or pause.
        let is_affected = |node: &NodeId| {
            let is_down = self.nodes.host(*node).booted
                && matches!(self.nodes.status(*node), Status::Crashed | Status::Halted);
            is_down == (fault == Fault::Restart)
        };
        let node = match action.targets() {
            Targets::Node(node) => Some(node),
            Targets::Nodes(group) => {
                Some(group.iter().filter(|it| self.nodes.contains(*it)).find(is_affected)?)
            }
            Targets::Links(senders, _) => senders.sole_member(),
            Targets::Message(message) => Some(message.from),
            Targets::Messages(pattern) => pattern.from.sole_member(),
            Targets::All | Targets::Role(_) | Targets::Client(..) | Targets::Sides(_) => None,
        };
        Some((fault, node))
    }

    /// True if a fault is too small to break an assumption, or the transport masks it.
    fn is_within_model(&self, action: &Action) -> bool {
        let setup = self.setup();
        let clock_bounds =
            |node| setup.protocol.clock_error(node, &setup.parameters).unwrap_or_default();
        match *action {
            Action::ClockJump { node, offset } => {
                let clock = self.nodes.host(node).clock.with_jump(self.now(), offset);
                clock.error(self.now()) <= u128::from(clock_bounds(node).0)
            }
            Action::Skew { node, rate_ppm } => rate_ppm.unsigned_abs() <= clock_bounds(node).1,
            Action::LinkLoss { .. } if setup.network.transport == Transport::Tcp => {
                setup.protocol.tolerated_faults().contains(Faults::DELAY)
            }
            Action::LinkLoss { .. } => setup.network.transport.is_stream(),
            Action::Delay { delay: Some((_, max)), .. } => max <= self.delay_bound(),
            _ => false,
        }
    }

    /// The longest message delay that is not a fault.
    fn delay_bound(&self) -> Tick {
        let protocol = self.setup().protocol;
        protocol.delay_bound().unwrap_or(protocol.meta().environment.delay.1)
    }
}
