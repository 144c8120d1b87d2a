//! The properties of extended virtual synchrony (Moser et al., "Extended Virtual Synchrony", §2.1)
//! and of the membership service (Totem §4.1). This module also checks the invariants that the
//! correctness proofs rely on.
//!
//! Specifications 1.1 (events are partially ordered) and 1.2 (each processor's events are totally
//! ordered) of Moser et al. hold trivially in a simulator with one clock, so they are not checked.
//! Specification 2.1 is checked by the liveness property `Termination`.

use quorate_core::time::Tick;
use quorate_core::{
    Cluster, FaultState, LivenessGoal, NodeId, NodeSet, Observation, Parameters, Phrase,
    PropertyReport, Text, phrase, text,
};

use crate::checks::monitor::{
    Configuration, DeliveryEvent, InstallEvent, MessageId, Monitor, SendEvent, TokenVisitEvent,
    Transition, all_rings_installed,
};
use crate::message::{Message, RingId};
use crate::settings::{Guarantee, Settings};
use crate::state::ring::Ring;
use crate::state::{Phase, Timer, Totem};

type ClusterState<'a> = Cluster<'a, Totem>;

quorate_core::properties! {
    DELIVERED_WAS_SENT = always "DeliveredWasSent" from "Moser et al., Specification 1.3":
        "Every delivered message was sent earlier. It is delivered in the configuration in which \
         it was sent, or in the transitional configuration that follows.";
    DELIVERED_ONCE = always "DeliveredOnce" from "Moser et al., Specification 1.4":
        "No node delivers a message twice.";
    SENT_IN_CONFIGURATION = always "SentInConfiguration" from
        "Moser et al., Specifications 2.2-2.4":
        "A node sends messages only in the configuration that it most recently installed.";
    SELF_DELIVERY = always "SelfDelivery" from "Moser et al., Specification 3":
        "Unless it fails, a node delivers all of its own messages before it installs the next \
         ring.";
    FAILURE_ATOMICITY = always "FailureAtomicity" from "Moser et al., Specification 4":
        "If two nodes move together from one configuration to the next, they have delivered the \
         same messages in the first configuration.";
    CAUSAL_DELIVERY = always "CausalDelivery" from "Moser et al., Specification 5":
        "A node that delivers a message has already delivered all of its causal predecessors from \
         the same ring.";
    TOTAL_ORDER = always "TotalOrder" from "Moser et al., Specifications 6.1, 6.2":
        "Each sequence number in a ring identifies one message. Nodes deliver messages in sequence \
         number order and install rings in ring number order.";
    NO_GAPS = always "NoGaps" from "Moser et al., Specification 6.3":
        "No node skips a message. The only exception is a transitional configuration, in which a \
         node may skip messages from non-members.";
    SAFE_DELIVERY = always "SafeDelivery" from "Moser et al., Specification 7.1":
        "If a node delivers a message as safe, every member of that configuration also delivers \
         it, unless that member fails.";
    SAFE_INSTALLED = always "SafeInstalled" from "Moser et al., Specification 7.2":
        "A node delivers a safe message in a regular configuration only after all members have \
         installed that configuration.";
    UNIQUE_CONFIGURATIONS = always "UniqueConfigurations" from "Totem §4.1":
        "Each configuration ID identifies one set of members, and no node installs a configuration \
         twice.";
    CONSENSUS = always "Consensus" from "Totem §4.1":
        "A node installs a ring only after all of its members have committed to joining it.";
    CONSISTENT_CHANGE = always "ConsistentChange" from "Totem §4.1":
        "Nodes that move from the same old ring to the same new ring install the same transitional \
         configuration.";
    ONE_TOKEN = always "OneToken" from "Totem §5.2":
        "Each ring has a single token, and duplicate tokens are never processed.";
    SAFE_IS_EVERYWHERE = always "SafeIsEverywhere" from "Totem §5.2":
        "If a node considers a message safe, every member of its ring has received it.";
    FLOW_CONTROL = always "FlowControl" from "Totem §8":
        "The number of broadcasts in one token rotation never exceeds the window size.";
    TERMINATION = eventually "Termination" from "Totem §4.1; Moser et al., Specification 2.1"
        pending Explicit within formation_deadline:
        "Within a bounded time, every node installs a ring. Unless a partition is one-way or \
         partial, all members of that ring install it.";
    PROGRESS = eventually "Progress" from "Totem §4.2"
        pending Explicit within delivery_deadline:
        "Every queued message is delivered within a bounded time, on each side of any partition.";
}

/// Returns the deadline by which every processor must be in a fully installed ring. Each attempt to
/// form a ring can take a token loss timeout plus a consensus timeout. The bound allows one attempt
/// per unresponsive processor, plus a few extra attempts in case the network latency is close to
/// the timeouts.
fn formation_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let duration = |timer| Settings::of(parameters).timer_duration(timer, nodes);
    let attempt = duration(Timer::TokenLoss) + duration(Timer::Consensus);
    (nodes as Tick + 4) * attempt + 2 * duration(Timer::Announce)
}

/// Returns the deadline for delivering a message: the ring formation deadline plus several token
/// rotations.
fn delivery_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let rotation = Settings::of(parameters).timer_duration(Timer::TokenLoss, nodes);
    formation_deadline(parameters, nodes) + 8 * rotation
}

impl quorate_core::PropertyMonitor<Totem> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Totem>,
        cluster: &ClusterState<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Stepped { node } => {
                if let Some(visit) = self.record_step(node, cluster) {
                    check_visit(&visit, cluster, report);
                }
                report.check(SAFE_DELIVERY, self.check_safe_messages_kept(node, cluster));
            }
            Observation::Sent { from, message: Message::Regular(regular), .. } => {
                let Some(send) = self.record_send(from, regular) else { return };
                check_send(&send, report);
            }
            Observation::Delivered { node, delivery } => {
                if let Some(delivery_event) = self.record_delivery(node, delivery, cluster) {
                    self.check_delivery(&delivery_event, report);
                } else if let Some(installation) = self.record_installation(node, delivery) {
                    self.check_installation(&installation, report);
                }
            }
            Observation::Started { node } => self.record_start(node),
            Observation::Crashed { node } => self.record_crash(node),
            Observation::Sent { .. }
            | Observation::Durable { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => return,
        }
        if let Some(all_installed) = self.track_ring_installation(cluster) {
            report.reached_or_pending(TERMINATION, all_installed);
        }
        if let Some(made_progress) = self.track_progress(cluster) {
            report.reached_or_pending(PROGRESS, made_progress);
        }
    }

    fn is_satisfied(&self, property: usize, cluster: &ClusterState<'_>) -> bool {
        // Check the current state, because a processor with a pending message may have been paused
        // since the last step. A paused processor is not required to make progress.
        let nothing_pending =
            || !cluster.nodes().any(|node| self.has_pending_message(node, cluster));
        (property == TERMINATION && all_rings_installed(cluster))
            || (property == PROGRESS && nothing_pending())
    }

    /// In a one-way or partial partition, some ring may always be changing. That excuses the
    /// cluster only as long as each processor installs its next ring in time. This is checked when
    /// the deadline expires, so a processor without a ring is reported within two time limits.
    fn obstruction(
        &self,
        goal: LivenessGoal,
        cluster: &ClusterState<'_>,
        faults: &dyn FaultState,
    ) -> Option<Text> {
        if goal.property != TERMINATION || faults.is_cleanly_partitioned() {
            return None;
        }
        let nodes = cluster.nodes().count();
        let limit = cluster.node_parameters().map(|it| formation_deadline(it, nodes)).max()?;
        if self.longest_wait_for_ring(cluster) >= limit {
            return None;
        }
        Some(text!("a partition is one-way or partial, so the rings may keep changing"))
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &ClusterState<'_>,
    ) -> Option<&'static Phrase<0>> {
        let mut settings = cluster.node_parameters().map(Settings::of);
        (matches!(property, SAFE_DELIVERY | SAFE_INSTALLED)
            && settings.all(|settings| settings.guarantee == Guarantee::Agreed))
        .then_some(phrase!("no message requests safe delivery"))
    }
}

/// Checks the first transmission of a message.
fn check_send(send: &SendEvent, report: &mut PropertyReport) {
    let regular = &send.regular;
    if regular.ring.code() != send.configuration {
        report.violated(
            SENT_IN_CONFIGURATION,
            text!(
                "{node} sends message #{number} outside its current configuration",
                node = regular.sender,
                number = regular.seq,
            ),
        );
    }
    if let Some(other) = send.conflicting_message {
        report.violated(
            TOTAL_ORDER,
            text!(
                "{first} and {second} sent different messages with sequence number {number}",
                number = regular.seq,
                first = other.sender,
                second = regular.sender,
            ),
        );
    }
}

/// Checks a token visit.
fn check_visit(visit: &TokenVisitEvent, cluster: &ClusterState<'_>, report: &mut PropertyReport) {
    let (previous_seq, current_seq) = visit.token_seqs;
    if current_seq <= previous_seq {
        report.violated(
            ONE_TOKEN,
            text!(
                "{node} processes token_seq {token_seq} after token_seq {previous}, so the token \
                 has been duplicated",
                node = visit.node,
                token_seq = current_seq,
                previous = previous_seq
            ),
        );
    }
    report.check(SAFE_IS_EVERYWHERE, check_safe_is_everywhere(visit.node, cluster));
    report.check(FLOW_CONTROL, check_flow_control(visit.node, cluster));
}

impl Monitor {
    /// Checks the delivery of a message.
    fn check_delivery(&mut self, delivery_event: &DeliveryEvent, report: &mut PropertyReport) {
        let DeliveryEvent {
            node,
            message_id: MessageId { ring, seq },
            previous_seq,
            is_duplicate,
            ..
        } = *delivery_event;
        let sent = self.message_record(delivery_event.message_id);
        let was_sent = sent.is_some_and(|sent| sent.regular.command == delivery_event.command);
        let current_ring = self.nodes.get(node.index()).map(|record| record.ring);
        if !was_sent || current_ring != Some(ring) {
            report.violated(
                DELIVERED_WAS_SENT,
                text!(
                    "{node} delivers message #{number}, which was not sent in {node}'s current \
                     ring",
                    number = seq
                ),
            );
        }
        if is_duplicate {
            report.violated(
                DELIVERED_ONCE,
                text!("{node} delivers message #{number} twice", number = seq),
            );
        } else if seq <= previous_seq {
            report.violated(
                TOTAL_ORDER,
                text!(
                    "{node} delivers message #{number} after #{previous}",
                    number = seq,
                    previous = previous_seq,
                ),
            );
        }
        report.check(CAUSAL_DELIVERY, self.check_causal_delivery(delivery_event));
        report.check(NO_GAPS, self.check_no_gaps(delivery_event));
        report.check(SAFE_DELIVERY, self.check_safe_delivery(delivery_event));
        report.check(SAFE_INSTALLED, self.check_safe_installed(delivery_event));
    }

    /// Checks the installation of a configuration.
    fn check_installation(&mut self, installation: &InstallEvent, report: &mut PropertyReport) {
        let InstallEvent { node, configuration, members, previous, .. } = *installation;
        let ring = RingId::from_code(configuration);
        if let Some(undelivered) = installation.undelivered {
            report.violated(
                SELF_DELIVERY,
                text!(
                    "{node} installs a new ring without delivering its own message #{number}",
                    number = undelivered,
                ),
            );
        }
        report.check(FAILURE_ATOMICITY, self.check_failure_atomicity(installation));
        // Ring numbers must increase, or the delivery order across rings could contain a cycle.
        let previous = RingId::from_code(previous.ring);
        if ring.number <= previous.number {
            report
                .violated(TOTAL_ORDER, text!("{node} installs ring {ring} after ring {previous}"));
        }
        let recorded = self.configurations.get(&configuration).map(|record| record.members);
        if installation.is_duplicate || recorded != Some(members) {
            report.violated(
                UNIQUE_CONFIGURATIONS,
                text!("{node} installs ring {ring}, whose ID has already been used"),
            );
        }
        if !ring.is_transitional() {
            report.check(SAFE_DELIVERY, self.check_safe_delivery_on_install(installation));
            report.check(CONSENSUS, self.check_consensus(installation));
            report.check(CONSISTENT_CHANGE, self.check_consistent_change(installation));
        }
    }

    fn check_failure_atomicity(&mut self, installation: &InstallEvent) -> Option<Text> {
        let InstallEvent { node, configuration, previous, .. } = *installation;
        let from = previous.configuration;
        let deliveries = previous.deliveries;
        let transition = || Transition { node, deliveries };
        let first = *self.transitions.get_or_insert_with((from, configuration), transition);
        let has_same_deliveries = from == 0 || first.deliveries == deliveries;
        let counts = [first.deliveries.count, deliveries.count];
        (!has_same_deliveries).then(|| {
            text!(
                "{first} and {second} move to the same configuration after delivering different \
                 messages ({first} delivered {first_count}, {second} delivered {second_count})",
                first = first.node,
                second = node,
                first_count = counts[0],
                second_count = counts[1]
            )
        })
    }

    /// Checks that no causal predecessor was skipped. A message's predecessors are the messages in
    /// the same ring that its sender had previously sent or delivered.
    fn check_causal_delivery(&self, delivery_event: &DeliveryEvent) -> Option<Text> {
        let DeliveryEvent { node, message_id: MessageId { ring, seq }, .. } = *delivery_event;
        let sent = self.message_record(MessageId { ring, seq })?;
        let is_predecessor = |earlier: &&u64| {
            let has_same_sender = |record: &crate::checks::monitor::MessageRecord| {
                record.regular.sender == sent.regular.sender
            };
            let recorded = self.message_record(MessageId { ring, seq: **earlier });
            recorded.is_some_and(|record| {
                **earlier <= sent.sender_delivered_seq || has_same_sender(record)
            })
        };
        let earlier = self.nodes.get(node.index())?.skipped_seqs.iter().find(is_predecessor)?;
        Some(text!(
            "{node} delivers message #{number} without its causal predecessor #{earlier}",
            number = seq,
            earlier = *earlier
        ))
    }

    fn check_no_gaps(&self, delivery_event: &DeliveryEvent) -> Option<Text> {
        let DeliveryEvent {
            node,
            configuration,
            message_id: MessageId { ring, seq },
            previous_seq,
            ..
        } = *delivery_event;
        let members = self.configurations.get(&configuration).map(|record| record.members);
        let members = members.unwrap_or_default();
        let transitional = RingId::from_code(configuration).is_transitional();
        let is_required = |number: &u64| {
            let sent = self.message_record(MessageId { ring, seq: *number });
            sent.is_some_and(|sent| !transitional || members.contains(sent.regular.sender))
        };
        let gap = (previous_seq + 1..seq).find(is_required)?;
        Some(text!("{node} delivers message #{number} but skips #{gap}", number = seq))
    }

    /// Records that all members must deliver a safe message. Reports a violation if a member that
    /// has not failed has already moved to another ring without delivering the message.
    fn check_safe_delivery(&mut self, delivery_event: &DeliveryEvent) -> Option<Text> {
        let DeliveryEvent { node, configuration, message_id, .. } = *delivery_event;
        let safe_message =
            self.message_record(message_id).filter(|sent| sent.regular.safe).copied()?;
        let members = self.configurations.get(&configuration).map(|record| record.members);
        let failed =
            self.configurations.get(&message_id.ring).map_or_default(|record| record.failed);
        let members = members.unwrap_or_default();
        self.require_delivery(message_id, members);
        let ring = |member: NodeId| self.nodes.get(member.index()).map(|state| state.ring);
        let missing_member = members.iter().find(|member| {
            !safe_message.delivered_by.contains(*member)
                && !failed.contains(*member)
                && ring(*member) != Some(message_id.ring)
        });
        Some(safe_delivery_violation(node, missing_member?, message_id.seq))
    }

    /// Checks that a processor moving to a new ring has delivered all required safe messages.
    fn check_safe_delivery_on_install(&self, installation: &InstallEvent) -> Option<Text> {
        let node = installation.node;
        let old_configuration = self.configurations.get(&installation.previous.ring)?;
        let is_missed = |sent: &&crate::checks::monitor::MessageRecord| {
            sent.must_deliver.contains(node) && !sent.delivered_by.contains(node)
        };
        let sent = old_configuration.messages.iter().flatten().find(is_missed)?;
        let deliverer = sent.delivered_by.iter().next().unwrap_or(node);
        Some(safe_delivery_violation(deliverer, node, sent.regular.seq))
    }

    /// Checks that a processor between two rings still holds every safe message that it must
    /// deliver. The proof of Agarwal's Theorem 4.15 relies on this.
    fn check_safe_messages_kept(&self, node: NodeId, cluster: &ClusterState<'_>) -> Option<Text> {
        let state = cluster.volatile(node)?;
        if matches!(state.phase, Phase::Operational | Phase::Recovery(_)) {
            return None;
        }
        let messages = &self.configurations.get(&state.ring.id.code())?.messages;
        let mut unreceived = messages.range(state.ring.aru as usize, messages.len()).flatten();
        let lost = unreceived.find(|sent| {
            sent.must_deliver.contains(node) && state.ring.get(sent.regular.seq).is_none()
        })?;
        Some(text!(
            "{node} delivered message #{number} as safe, but {peer} does not hold it",
            node = lost.delivered_by.first()?,
            number = lost.regular.seq,
            peer = node
        ))
    }

    fn check_safe_installed(&self, delivery_event: &DeliveryEvent) -> Option<Text> {
        let DeliveryEvent { node, configuration, message_id: MessageId { ring, seq }, .. } =
            *delivery_event;
        let is_safe =
            self.message_record(delivery_event.message_id).is_some_and(|sent| sent.regular.safe);
        let recorded =
            self.configurations.get(&ring).filter(|_| is_safe && configuration == ring)?;
        let not_installed = recorded.members.difference(recorded.installed_by).first()?;
        Some(text!(
            "{node} delivers message #{number} as safe in a ring that {peer} has not installed",
            number = seq,
            peer = not_installed
        ))
    }

    fn check_consensus(&self, installation: &InstallEvent) -> Option<Text> {
        let InstallEvent { node, configuration, members, .. } = *installation;
        if members.len() == 1 && members.contains(node) {
            return None;
        }
        let recorded = self.configurations.get(&configuration);
        let committed =
            recorded.map_or(NodeSet::default(), |record: &Configuration| record.committed_by);
        let uncommitted = members.difference(committed).first()?;
        let ring = RingId::from_code(configuration);
        Some(text!(
            "{node} installs ring {ring}, but {peer} has not committed to joining it",
            peer = uncommitted
        ))
    }

    fn check_consistent_change(&mut self, installation: &InstallEvent) -> Option<Text> {
        let InstallEvent { node, configuration, previous, .. } = *installation;
        if previous.ring == 0 {
            return None;
        }
        let transition = (node, previous.configuration);
        let first = *self
            .ring_transitions
            .get_or_insert_with((previous.ring, configuration), || transition);
        (first.1 != transition.1).then(|| {
            text!(
                "{first} and {second} move between the same two rings through different \
                 transitional configurations",
                first = first.0,
                second = node
            )
        })
    }
}

fn safe_delivery_violation(deliverer: NodeId, missing_member: NodeId, number: u64) -> Text {
    text!(
        "{node} delivered message #{number} as safe, but {peer} will never deliver it",
        node = deliverer,
        peer = missing_member
    )
}

/// Returns a processor's state for the given ring, if the processor has installed that ring or is
/// about to install it.
fn find_ring(state: &Totem, id: RingId) -> Option<&Ring> {
    let recovering_ring = match &state.phase {
        Phase::Recovery(recovery) => Some(&recovery.ring),
        Phase::Operational | Phase::Gather { .. } | Phase::Commit { .. } => None,
    };
    [Some(&state.ring), recovering_ring].into_iter().flatten().find(|ring| ring.id == id)
}

fn check_safe_is_everywhere(node: NodeId, cluster: &ClusterState<'_>) -> Option<Text> {
    let state = cluster.volatile(node)?;
    let ring = match &state.phase {
        Phase::Recovery(recovery) => &recovery.ring,
        Phase::Operational | Phase::Gather { .. } | Phase::Commit { .. } => &state.ring,
    };
    let is_behind = |member: &NodeId| {
        let member_ring = cluster.volatile(*member).and_then(|state| find_ring(state, ring.id));
        member_ring.is_some_and(|member_ring| member_ring.aru < ring.safe_seq)
    };
    let member = ring.members.iter().find(is_behind)?;
    Some(text!(
        "{node} considers all messages up to #{number} safe, but {peer} is missing at least one",
        number = ring.safe_seq,
        peer = member
    ))
}

fn check_flow_control(node: NodeId, cluster: &ClusterState<'_>) -> Option<Text> {
    let state = cluster.volatile(node)?;
    let (_, Message::Token(token)) = state.forwarded_token.as_ref()? else { return None };
    let window = Settings::of(cluster.parameters_of(node)).window;
    let has_broadcast =
        state.visits.last().is_some_and(|visit| visit.sent + visit.retransmitted > 0);
    (has_broadcast && token.fcc > window).then(|| {
        text!(
            "after {node} sends, the broadcast count for this token rotation is {broadcasts}, \
             above the window size of {window}",
            broadcasts = token.fcc
        )
    })
}
