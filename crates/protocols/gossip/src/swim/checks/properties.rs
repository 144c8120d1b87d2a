//! The properties of SWIM and the monitor that checks them.
//!
//! No failure detector can be both complete and accurate on a lossy network, so each property
//! states its assumptions. The liveness properties apply only while all members are connected with
//! bounded delay. The invariants hold under any faults.

use quorate_core::time::Tick;
use quorate_core::{
    Cluster, Digest, NodeId, Observation, Parameters, Phrase, PropertyReport, Ratio, SharedVec,
    StableHash, Status, Text, Unhashed, phrase, text,
};

use crate::pause::PauseDetector;
use crate::swim::presentation::names;
use crate::swim::settings::Settings;
use crate::swim::{Body, MemberStatus, Message, State, Swim};

type View<'a> = Cluster<'a, Swim>;

quorate_core::properties! {
    COMPLETENESS = eventually "Completeness" from "SWIM §4.3, time-bounded strong completeness"
        pending Explicit within detection_deadline:
        "While all members are connected with bounded delay, every member detects each crash or \
         departure within two passes over its membership list plus two suspicion timeouts, even \
         without gossip.";
    ACCURACY = eventually "Accuracy" from "Quorate; cf. memberlist, refute"
        pending Explicit within accuracy_deadline:
        "While all members are connected with bounded delay and push-pull is enabled, a member \
         that was wrongly marked dead is marked alive again within a bounded time.";
    AGREEMENT = eventually "Agreement" from "SWIM §3.2; memberlist, push/pull"
        pending Explicit within agreement_deadline:
        "While all members, including a seed, are connected with bounded delay and push-pull is \
         enabled, their membership lists converge.";
    PRECEDENCE = always "Precedence" from "SWIM §4.2":
        "A membership entry is replaced only by an update with higher precedence.";
    OWN_INCARNATION = always "OwnIncarnation" from "SWIM §4.2":
        "A member's incarnation number is incremented only by that member.";
    INDIRECT_PROBES = always "IndirectProbes" from "SWIM §3.1":
        "When a ping times out, the prober sends ping-req to k other members, or to all eligible \
         members if there are fewer.";
    TIME_BOUNDED_DETECTION = always "TimeBoundedDetection"
        from "SWIM §4.3, round-robin probe target selection":
        "A member probes each of its n peers at least once every 2n − 1 periods, so it detects a \
         crash in bounded time even without gossip.";
    CONSTANT_LOAD = always "ConstantLoad" from "SWIM §3.1":
        "Regardless of cluster size, each member initiates one ping and at most k ping-req \
         messages per period.";
    DISSEMINATION = always "Dissemination" from "SWIM §4.1":
        "A member piggybacks each new update on every message that has space, until it has sent \
         the update λ log n times.";
    AWAKE_OBSERVER = always "AwakeObserver" from "Apache Cassandra, FailureDetector":
        "A member never declares another member dead at the moment it resumes from a pause.";
    TRUSTED_AGAIN = sometimes "TrustedAgain" from "SWIM §4.2":
        "A suspected member refutes the suspicion in time and is marked alive again.";
}

/// The deadline for detecting a crash: two passes over the membership list at the longest probe
/// interval, plus two suspicion timeouts. The second timeout is needed because a refutation sent
/// just before the crash can cancel the first suspicion.
fn detection_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    2 * nodes as Tick * settings.max_period() + 2 * settings.max_suspicion_timeout(nodes)
}

/// The deadline for marking a member alive again after it was falsely declared dead. The deadline
/// allows several full push-pull cycles, because merging lists can cause new false suspicions.
fn accuracy_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    let sync_cycle = nodes as Tick * settings.push_pull_interval(nodes);
    3 * sync_cycle + 2 * settings.max_period() + 2 * settings.max_suspicion_timeout(nodes)
}

/// The deadline for agreement: the time to detect all crashes, correct all false positives, and run
/// one more push-pull cycle.
fn agreement_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    let sync_cycle = nodes as Tick * settings.push_pull_interval(nodes);
    detection_deadline(parameters, nodes) + accuracy_deadline(parameters, nodes) + sync_cycle
}

/// The monitor's state for one run.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    /// A snapshot of each node after its latest step.
    observers: SharedVec<Observer>,
    /// Whether completeness, accuracy and agreement currently hold, or `None` before the first
    /// step.
    satisfied: [Option<bool>; 3],
}

/// A snapshot of a node after its latest step.
#[derive(Clone, Default, StableHash)]
struct Observer {
    /// The highest incarnation number that the node has ever had.
    max_incarnation: u32,
    /// The status of each member in the node's membership list. Empty before the node's first step.
    statuses: Vec<Option<MemberStatus>>,
    /// The number of changes to the node's membership list.
    changes: u32,
    /// A hash of the node's membership list.
    list_hash: u64,
    /// True if the node lists a crashed or departed node as a member.
    has_false_negative: bool,
    /// True if the node lists a running member as dead.
    has_false_positive: bool,
    /// The members with pending updates, and the number of times each update has been sent.
    pending_updates: Vec<(NodeId, usize)>,
    /// The sequence number of the node's latest indirect probe.
    last_indirect_probe: u32,
    /// Maps each peer to the value of this node's probe counter when the peer was last probed.
    /// Entries for non-members always equal the current counter.
    last_probed: Vec<u32>,
    /// The number of pings and ping-reqs sent since the node's latest step.
    probe_messages_sent: Unhashed<usize>,
    /// The number of members that the node has declared dead.
    deaths_declared: u32,
    /// The monitor's own pause detector for this node, or `None` before the node's first step.
    pause_detector: Unhashed<Option<PauseDetector>>,
    /// The longest expected time until the node's next step.
    interval: Unhashed<Tick>,
    /// True if the node has left the group.
    has_left: bool,
}

/// The liveness properties, in the order of [`Monitor::satisfied`].
const LIVENESS_PROPERTIES: [usize; 3] = [COMPLETENESS, ACCURACY, AGREEMENT];

/// Returns true if a node is up and has not left.
pub(crate) fn is_active(node: NodeId, cluster: &View<'_>) -> bool {
    cluster.status(node) == Status::Up
        && cluster.volatile(node).is_some_and(|member| !member.has_left())
}

/// Returns true if a node is down or has left. A paused node is neither active nor down.
fn is_down_or_left(node: NodeId, cluster: &View<'_>) -> bool {
    matches!(cluster.status(node), Status::Crashed | Status::Halted)
        || cluster.volatile(node).is_some_and(Swim::has_left)
}

/// True if the members know each other from the start, or can find each other through a seed.
fn can_discover(seeds: u16, cluster: &View<'_>) -> bool {
    seeds == 0 || (0..seeds).any(|index| is_active(NodeId::new(index), cluster))
}

impl quorate_core::PropertyMonitor<Swim> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Swim>,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Stepped { node } => {
                if let Some(member) = cluster.volatile(node) {
                    self.on_step(node, member, cluster, report);
                }
            }
            Observation::Sent { from, message, .. } => {
                self.check_sent_message(from, message, cluster, report);
            }
            Observation::Started { node } | Observation::Crashed { node } => {
                self.observer(node).into_iter().for_each(Observer::reset);
            }
            Observation::Durable { .. }
            | Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    fn measure(&self, cluster: &View<'_>) -> Vec<Ratio> {
        let members = || cluster.nodes().filter_map(|node| cluster.volatile(node));
        let sum =
            |count: fn(&Swim) -> u32| members().map(|member| u64::from(count(member))).sum::<u64>();
        let false_positives = |observer: &Swim| {
            let dead = observer.members.iter().filter(|(_, status)| status.state == State::Dead);
            dead.filter(|(member, _)| is_active(*member, cluster)).count() as u64
        };
        vec![
            Ratio::new(sum(|member| member.failed_probes), sum(|member| member.probe_count).max(1)),
            Ratio::new(members().filter(|member| !member.has_left()).map(false_positives).sum(), 1),
        ]
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &View<'_>,
    ) -> Option<&'static Phrase<0>> {
        let settings = Settings::of(cluster.parameters);
        match property {
            ACCURACY | AGREEMENT if settings.base_push_pull_interval == 0 => {
                Some(phrase!("push-pull is disabled"))
            }
            AGREEMENT if !can_discover(settings.seeds, cluster) => {
                Some(phrase!("no seed is running"))
            }
            _ => None,
        }
    }
}

impl Monitor {
    fn observer(&mut self, node: NodeId) -> Option<&mut Observer> {
        while self.observers.len() <= node.index() {
            self.observers.push(Observer::default());
        }
        self.observers.get_mut(node.index())
    }

    /// Updates the snapshot after a member has handled an event.
    fn on_step(
        &mut self,
        node: NodeId,
        member: &Swim,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let settings = Settings::of(cluster.parameters_of(node));
        let Some(observer) = self.observer(node) else { return };
        if observer.has_left && !member.has_left() {
            observer.reset(); // The member has rejoined.
        }
        observer.has_left = member.has_left();
        *observer.probe_messages_sent = 0;
        observer.max_incarnation = observer.max_incarnation.max(member.incarnation().number);
        observer.check_pause(node, member, settings, report);
        observer.check_indirect_probes(node, member, settings, report);
        observer.check_probe_gaps(node, member, cluster.nodes().count(), report);
        if observer.statuses.is_empty() || observer.changes != member.members.change_count() {
            observer.check_precedence(node, member, settings, report);
        }
        let peers = || member.members.iter().filter(|(peer, _)| *peer != node);
        observer.has_false_negative = peers()
            .any(|(peer, status)| status.state.is_member() && is_down_or_left(peer, cluster));
        observer.has_false_positive =
            peers().any(|(peer, status)| status.state == State::Dead && is_active(peer, cluster));
        self.check_liveness(settings, cluster, report);
    }

    /// Evaluates the liveness properties over all membership lists. A property is vacuously
    /// satisfied if its assumptions are not met.
    fn check_liveness(
        &mut self,
        settings: Settings,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let has_push_pull = settings.base_push_pull_interval > 0;
        let can_discover = can_discover(settings.seeds, cluster);
        let mut holds = [true; 3];
        let mut list = None;
        for (observer, node) in self.observers.iter().zip(cluster.nodes()) {
            if observer.statuses.is_empty() || !is_active(node, cluster) {
                continue;
            }
            let lists_match = *list.get_or_insert(observer.list_hash) == observer.list_hash;
            let observer_holds = [
                !observer.has_false_negative,
                !observer.has_false_positive || !has_push_pull,
                lists_match || !has_push_pull || !can_discover,
            ];
            holds
                .iter_mut()
                .zip(observer_holds)
                .for_each(|(holds, observer_holds)| *holds &= observer_holds);
        }
        for ((satisfied, holds), property) in
            self.satisfied.iter_mut().zip(holds).zip(LIVENESS_PROPERTIES)
        {
            if satisfied.replace(holds) != Some(holds) {
                report.reached_or_pending(property, holds);
            }
        }
    }

    /// Checks an outgoing message.
    fn check_sent_message(
        &mut self,
        from: NodeId,
        message: &Message,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        self.check_incarnations(from, message, report);
        self.check_probe_load(from, message, cluster, report);
        self.check_dissemination(from, message, cluster, report);
    }

    /// Checks that no incarnation in a message exceeds the highest that its member has reached.
    fn check_incarnations(&self, from: NodeId, message: &Message, report: &mut PropertyReport) {
        let mut check = |member: NodeId, number| {
            let max_incarnation =
                self.observers.get(member.index()).map_or(0, |observer| observer.max_incarnation);
            if number > max_incarnation {
                let text = text!(
                    "{sender} sent an update with incarnation {number} for {member}, but {member} \
                     never reached that incarnation",
                    sender = from
                );
                report.violated(OWN_INCARNATION, text);
            }
        };

        for update in &message.updates {
            check(update.member, update.status.incarnation.number);
        }
        if let Body::PushPull { list, .. } = &message.body {
            for (member, status) in list.iter() {
                check(member, status.incarnation.number);
            }
        }
        check(from, message.incarnation.number);
    }

    /// Checks that one step sends at most one direct Ping, or one request to each helper.
    fn check_probe_load(
        &mut self,
        from: NodeId,
        message: &Message,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let Some(observer) = self.observer(from) else { return };
        let limit = match message.body {
            Body::Ping { origin: None, .. } => 1,
            Body::PingRequest { .. } => Settings::of(cluster.parameters_of(from)).helpers,
            _ => return,
        };

        *observer.probe_messages_sent += 1;
        let messages = *observer.probe_messages_sent;
        if messages > limit {
            let text = text!(
                "{observer} sent {count} probe message at once, but the limit is {limit}"
                    | "{observer} sent {count} probe messages at once, but the limit is {limit}",
                count = messages,
                observer = from
            );
            report.violated(CONSTANT_LOAD, text);
        }
    }

    /// Checks that a member piggybacks each pending update until it has been sent often enough.
    /// This does not apply to push-pull messages, or to a member that has left.
    fn check_dissemination(
        &mut self,
        from: NodeId,
        message: &Message,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let Some(member) = cluster.volatile(from) else { return };
        let has_pending = self
            .observers
            .get(from.index())
            .is_some_and(|observer| !observer.pending_updates.is_empty());
        if !has_pending || member.has_left() || matches!(message.body, Body::PushPull { .. }) {
            return;
        }

        let settings = Settings::of(cluster.parameters_of(from));
        let required = settings.max_transmissions(member.members.member_count());
        let has_space = message.updates.len() < settings.max_piggyback;
        let Some(observer) = self.observer(from) else { return };
        let omitted = observer.count_transmissions(message, required, has_space);
        if let Some((subject, transmissions)) = omitted {
            let text = text!(
                "{sender} stopped sending its update about {member} after {sent} of {count} \
                 transmission"
                    | "{sender} stopped sending its update about {member} after {sent} of {count} \
                       transmissions",
                count = required,
                sender = from,
                member = subject,
                sent = transmissions
            );
            report.violated(DISSEMINATION, text);
        }
    }
}

impl Observer {
    /// Clears the snapshot after a restart, except for the highest incarnation number.
    fn reset(&mut self) {
        *self = Self { max_incarnation: self.max_incarnation, ..Self::default() };
    }

    /// Checks that the member does not declare another member dead immediately after a pause.
    fn check_pause(
        &mut self,
        node: NodeId,
        member: &Swim,
        settings: Settings,
        report: &mut PropertyReport,
    ) {
        let now = member.pause_detector.last_step_at;
        let pause_detector = self.pause_detector.get_or_insert(PauseDetector::new(now));
        pause_detector.record_step(now, *self.interval);
        if member.deaths_declared != self.deaths_declared && pause_detector.has_just_resumed() {
            report.violated(
                AWAKE_OBSERVER,
                text!(
                    "{observer} declared a member dead immediately after resuming from a pause",
                    observer = node
                ),
            );
        }
        self.deaths_declared = member.deaths_declared;
        *self.interval = member.probe_interval(settings);
    }

    /// Checks that the member contacted enough helpers after a ping timeout.
    fn check_indirect_probes(
        &mut self,
        node: NodeId,
        member: &Swim,
        settings: Settings,
        report: &mut PropertyReport,
    ) {
        let Some(current_probe) = member.probe else { return };
        let Some(contacted) =
            current_probe.helpers.filter(|_| current_probe.sequence != self.last_indirect_probe)
        else {
            return;
        };
        self.last_indirect_probe = current_probe.sequence;
        let eligible =
            member.members.iter().filter(|(peer, _)| member.can_help(*peer, current_probe.target));
        let required = eligible.count().min(settings.helpers);
        if usize::from(contacted) < required {
            let contacted = usize::from(contacted);
            report.violated(
                INDIRECT_PROBES,
                text!(
                    "{observer}'s ping to {target} timed out, but {observer} sent {count} ping-req \
                     message instead of {required}"
                        | "{observer}'s ping to {target} timed out, but {observer} sent {count} \
                           ping-req messages instead of {required}",
                    observer = node,
                    target = current_probe.target,
                    count = contacted
                ),
            );
        }
    }

    /// Checks that no member goes unprobed for too long. In the worst case, a member is probed
    /// first in one pass and last in the next.
    fn check_probe_gaps(
        &mut self,
        node: NodeId,
        member: &Swim,
        nodes: usize,
        report: &mut PropertyReport,
    ) {
        let is_new_period = self.last_probed.get(node.index()) != Some(&member.probe_count);
        if !is_new_period && self.changes == member.members.change_count() {
            return;
        }
        let peer_count = nodes - 1;
        let target = member.probe.map(|current_probe| current_probe.target);
        self.last_probed.resize(nodes, member.probe_count);
        for (last_probe, peer) in self.last_probed.iter_mut().zip((0..).map(NodeId::new)) {
            if peer == node || target == Some(peer) || !member.members.is_member(peer) {
                *last_probe = member.probe_count;
            }
            let periods = member.probe_count.wrapping_sub(*last_probe) as usize;
            if periods > 0 && periods >= 2 * peer_count - 1 {
                report.violated(
                    TIME_BOUNDED_DETECTION,
                    text!(
                        "{observer} has not probed {member} in the last {count} period"
                            | "{observer} has not probed {member} in the last {count} periods",
                        count = periods,
                        observer = node,
                        member = peer,
                    ),
                );
            }
        }
    }

    /// Checks that every change to the membership list follows the precedence rules.
    fn check_precedence(
        &mut self,
        node: NodeId,
        member: &Swim,
        settings: Settings,
        report: &mut PropertyReport,
    ) {
        let is_first = self.statuses.is_empty();
        let nodes = member.members.iter().last().map_or(0, |(last, _)| last.index() + 1);
        self.statuses.resize(nodes.max(self.statuses.len()), None);
        let mut digest = Digest::default();
        for (peer, status) in member.members.iter() {
            (peer, status).stable_hash(&mut digest);
            let previous = self.statuses[peer.index()].replace(status);
            if previous == Some(status) || is_first {
                continue;
            }
            if let Some(previous) = previous {
                if !status.overrides(previous, settings.dead_is_final()) {
                    report.violated(PRECEDENCE, precedence_violation(node, peer, previous, status));
                }
                if (previous.state, status.state) == (State::Suspect, State::Alive) {
                    report.reached(TRUSTED_AGAIN);
                }
            }
            self.pending_updates.retain(|(member, _)| *member != peer);
            self.pending_updates.push((peer, 0));
        }
        self.list_hash = digest.finish();
        self.changes = member.members.change_count();
    }

    /// Increments the transmission count of each pending update that the message carries. If the
    /// message had room for a pending update but omitted it, returns that update's member and
    /// transmission count.
    fn count_transmissions(
        &mut self,
        message: &Message,
        required_transmissions: usize,
        has_space: bool,
    ) -> Option<(NodeId, usize)> {
        let mut omitted = None;
        self.pending_updates.retain_mut(|(member, transmissions)| {
            if *transmissions >= required_transmissions {
                return false;
            }
            if message.updates.iter().any(|update| update.member == *member) {
                *transmissions += 1;
            } else if has_space {
                omitted = Some((*member, *transmissions));
            }
            *transmissions < required_transmissions
        });
        omitted
    }
}

/// Describes a violation of the precedence rules.
fn precedence_violation(
    observer: NodeId,
    member: NodeId,
    before: MemberStatus,
    after: MemberStatus,
) -> Text {
    let state = |status: MemberStatus| names::state(status.state);
    let number = after.incarnation.number;
    text!(
        "{observer} marked {member} as {state} (incarnation {number}), overwriting a \
         higher-precedence {previous} entry",
        state = state(after),
        previous = state(before)
    )
}
