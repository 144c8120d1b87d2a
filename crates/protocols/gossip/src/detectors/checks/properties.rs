//! Failure detector properties, and the code that checks them.
//!
//! In an asynchronous network, a slow member is indistinguishable from a crashed one, so no
//! detector can be both complete and accurate (Chandra and Toueg, 1996). The *Completeness*
//! property therefore bounds the detection time, while *Accuracy* allows false positives and bounds
//! only their duration. Both apply only while the network is healthy. The invariants concern a
//! node's local state and hold under any faults.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Argument, Cluster, FaultState, LivenessGoal, NodeId, NodeSet, Observation, Parameters, Phrase,
    PropertyReport, Ratio, SharedVec, SortedMap, SortedSet, StableHash, Status, Text, Tick,
    Unhashed, phrase, text,
};

use crate::checks::obligation::Obligation;
use crate::detectors::checks::quality::Quality;
use crate::detectors::presentation::names;
use crate::detectors::settings::Settings;
use crate::detectors::{Counter, Detector, Heartbeats, Member, Message};
use crate::pause::PauseDetector;

type View<'a> = Cluster<'a, Heartbeats>;

quorate_core::properties! {
    COMPLETENESS = eventually "Completeness" from "Chandra, Toueg 1996, strong completeness"
        pending Explicit within detection_deadline:
        "While all nodes are connected with bounded delay, every running node declares a crashed \
         node failed within 2 × (propagation time + timeout). The quorum detector also requires a \
         quorum of running nodes.";
    ACCURACY = eventually "Accuracy" from "Chen, Toueg, Aguilera 2002, mistake duration"
        pending Explicit within propagation_deadline:
        "While all nodes are connected with bounded delay, a false positive lasts at most the time \
         that a heartbeat takes to reach every node.";
    DETECTION_TIME = always "DetectionTime" from "Chen, Toueg, Aguilera 2002, detection time":
        "Regardless of earlier faults, the fixed-timeout, random-timeout and accrual detectors \
         suspect a silent member within 2 × (maximum timeout + 2 gossip intervals).";
    MONOTONE_HEARTBEAT = always "MonotoneHeartbeat" from "van Renesse, Minsky, Hayden 1998, §2":
        "The heartbeat counter that a node stores for a member never decreases.";
    OWN_HEARTBEAT = always "OwnHeartbeat" from "van Renesse, Minsky, Hayden 1998, §2":
        "The heartbeat counter that a node gossips for a member never exceeds the highest value \
         that the member has actually reached.";
    NO_RETURN = always "NoReturn" from "van Renesse, Minsky, Hayden 1998, §2, T_cleanup":
        "Until the cleanup timeout (T_cleanup) expires, a node restores a failed member to its \
         table only after receiving a newer heartbeat.";
    SPREAD_TIMEOUTS = always "SpreadTimeouts" from "Raft §5.2":
        "Each random timeout is chosen independently. The minimum is never chosen three times in \
         a row, unless the range of timeouts is narrower than 10 ms.";
    ENOUGH_REPORTS = always "EnoughReports" from "Quorate; cf. Lifeguard, LHA-Suspicion":
        "The quorum detector suspects a member only if a quorum of distinct nodes have timed out \
         waiting for it and no node has reported a newer heartbeat.";
    AWAKE_OBSERVER = always "AwakeObserver" from "Apache Cassandra, FailureDetector":
        "A node never declares a member failed at the moment it resumes from a pause.";
    TRUSTED_AGAIN = sometimes "TrustedAgain" from "Chen, Toueg, Aguilera 2002, mistake duration":
        "A member that was declared failed sends a new heartbeat and is marked alive again.";
}

/// Returns a generous upper bound on the number of rounds that a heartbeat needs to reach every
/// node. Even without forwarding, a node contacts each peer about once every `nodes` rounds.
const fn max_propagation_rounds(nodes: usize) -> Tick {
    10 * nodes as Tick + 30
}

/// The deadline for correcting a false positive, which is the time that a heartbeat needs to reach
/// every node.
fn propagation_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    Settings::of(parameters).gossip_interval * max_propagation_rounds(nodes)
}

/// The deadline for detecting a crash, which covers the propagation of the last heartbeat and the
/// detector's timeout.
fn detection_deadline(parameters: &Parameters, nodes: usize) -> Tick {
    let settings = Settings::of(parameters);
    2 * (propagation_deadline(parameters, nodes) + settings.timeout_bound(settings.detector))
}

/// The checker's state for one run.
#[derive(Clone, Default, StableHash)]
pub struct Monitor {
    /// A snapshot of each node after its latest step.
    observers: SharedVec<Observer>,
    /// The crashed members that are being tracked. A member is done only once no observer considers
    /// it alive, because until then its last heartbeat can restore it at the others.
    completeness: Obligation<NodeSet>,
    /// The crashed members that a stale heartbeat has restored after a full retention period.
    restored_late: Unhashed<NodeSet>,
    /// The tracked false positives: observers that do not consider a running member alive.
    /// Those that occur or recur in the meantime belong to a later batch, so the property can hold
    /// even if the cluster is never free of them.
    accuracy: Obligation<Vec<(NodeId, NodeId)>>,
    /// All current false negatives and false positives.
    mistakes: Unhashed<Mistakes>,
    /// Every (reporter, member) pair for which a timeout has been reported.
    reports: SortedSet<(NodeId, NodeId)>,
    /// The duration of the latest random timeout, and the number of consecutive timeouts with that
    /// duration.
    last_random_timeout: Unhashed<(Tick, u32)>,
    /// The detector's quality of service.
    pub(crate) quality: Unhashed<Quality>,
}

/// A snapshot of a node after its latest step.
#[derive(Clone, Default, StableHash)]
struct Observer {
    /// The highest value that the node's own counter has reached.
    max_counter: Counter,
    /// The node's state for each peer.
    peers: SortedMap<NodeId, PeerSnapshot>,
    /// Maps each removed member to its last counter and the local time at which its cleanup timeout
    /// expires. Until then, receiving that counter must not add the member back.
    removed_members: SortedMap<NodeId, (Counter, Unhashed<Tick>)>,
    /// The checker's own pause detector for this node, or `None` before the node's first step.
    pause_detector: Unhashed<Option<PauseDetector>>,
}

/// A snapshot of a node's state for one peer.
#[derive(Clone, Copy, StableHash)]
struct PeerSnapshot {
    counter: Counter,
    suspected: [bool; Detector::ALL.len()],
    /// The local time at which the observer declared the member failed, or `None` if the member is
    /// considered alive.
    failed_at: Option<Unhashed<Tick>>,
}

/// The current mistakes as sorted (observer, member) pairs. As long as no node's status changes,
/// only the observer that just handled an event needs to be rechecked.
#[derive(Clone, Default)]
struct Mistakes {
    /// Crashed members that an observer considers alive.
    false_negatives: Vec<(NodeId, NodeId)>,
    /// Running members that an observer does not consider alive.
    false_positives: Vec<(NodeId, NodeId)>,
    /// The status of each node.
    statuses: Vec<Status>,
    /// True if enough nodes are running to declare a member failed.
    can_declare_failure: bool,
}

impl Mistakes {
    fn recheck(&mut self, observer: NodeId, cluster: &View<'_>) {
        let [mut false_negatives, mut false_positives] = [Vec::new(), Vec::new()];
        if let Some(state) =
            cluster.volatile(observer).filter(|_| cluster.status(observer) == Status::Up)
        {
            // Both sequences are sorted, so merge them instead of looking up each pair.
            let mut members = state.members.iter().peekable();
            for member in cluster.nodes().filter(|member| *member != observer) {
                let entry = members.next_if(|(subject, _)| *subject == member);
                let considers_alive = entry.is_some_and(|(_, entry)| !entry.has_failed);
                match self.statuses.get(member.index()) {
                    Some(Status::Up) if !considers_alive => {
                        false_positives.push((observer, member));
                    }
                    Some(Status::Crashed | Status::Halted)
                        if considers_alive && self.can_declare_failure =>
                    {
                        false_negatives.push((observer, member));
                    }
                    _ => {}
                }
            }
        }
        for (mistakes, observer_mistakes) in [
            (&mut self.false_negatives, false_negatives),
            (&mut self.false_positives, false_positives),
        ] {
            let start = mistakes.partition_point(|(earlier, _)| *earlier < observer);
            let end = mistakes.partition_point(|(earlier, _)| *earlier <= observer);
            mistakes.splice(start..end, observer_mistakes);
        }
    }
}

impl quorate_core::PropertyMonitor<Heartbeats> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Heartbeats>,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Stepped { node } => {
                if let Some(state) = cluster.volatile(node) {
                    self.on_step(node, state, cluster, report);
                }
            }
            Observation::Sent { from, message, .. } => {
                self.check_sent_message(from, message, cluster, report);
            }
            Observation::Started { node } | Observation::Crashed { node } => {
                if let Some(observer) = self.observer(node) {
                    *observer =
                        Observer { max_counter: observer.max_counter, ..Observer::default() };
                }
                self.quality.record_status(node, cluster);
                self.mistakes = Unhashed::default();
            }
            Observation::Durable { .. }
            | Observation::Delivered { .. }
            | Observation::Requested { .. }
            | Observation::Replied { .. } => {}
        }
    }

    fn measure(&self, _: &View<'_>) -> Vec<Ratio> {
        self.quality.metrics()
    }

    /// The paper assumes that a heartbeat reaches every node within the timeout. If a pause or a
    /// slow network keeps one beyond the cleanup, the nodes can keep passing it to each other.
    fn obstruction(&self, goal: LivenessGoal, _: &View<'_>, _: &dyn FaultState) -> Option<Text> {
        let member = self.restored_late.iter().next().filter(|_| goal.property == COMPLETENESS)?;
        Some(text!("a stale heartbeat of {member} outlasted the cleanup timeout and restored it"))
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &Cluster<'_, Heartbeats>,
    ) -> Option<&'static Phrase<0>> {
        if property == COMPLETENESS
            && !self.mistakes.can_declare_failure
            && !self.mistakes.statuses.is_empty()
        {
            return Some(phrase!("too few nodes are running to confirm a failure"));
        }
        let is_narrow = Settings::of(cluster.parameters).random_range_width() < MIN_RANDOM_RANGE;
        (property == SPREAD_TIMEOUTS && is_narrow)
            .then_some(phrase!("the range of random timeouts is too narrow"))
    }
}

impl Monitor {
    fn observer(&mut self, node: NodeId) -> Option<&mut Observer> {
        self.add_observers_up_to(node);
        self.observers.get_mut(node.index())
    }

    fn add_observers_up_to(&mut self, node: NodeId) {
        while self.observers.len() <= node.index() {
            self.observers.push(Observer::default());
        }
    }

    /// Checks every property after a node has handled an event.
    fn on_step(
        &mut self,
        node: NodeId,
        state: &Heartbeats,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let settings = Settings::of(cluster.parameters);
        let random_timeouts = self.check_members(node, state, settings, report);
        if cluster.now > 0 && settings.random_range_width() >= MIN_RANDOM_RANGE {
            for elapsed in random_timeouts {
                self.check_randomization(elapsed, settings, report);
            }
        }
        self.quality.record_step(node, state, cluster);
        self.check_liveness(node, settings, cluster, report);
    }

    /// Compares a node's member table with its snapshot, and then takes a new one. Returns the
    /// duration of each random timeout that has expired since.
    fn check_members(
        &mut self,
        node: NodeId,
        state: &Heartbeats,
        settings: Settings,
        report: &mut PropertyReport,
    ) -> Vec<Tick> {
        self.add_observers_up_to(node);
        let Some(observer) = self.observers.get_mut(node.index()) else { return Vec::new() };
        observer.max_counter = observer.max_counter.max(state.counter);
        observer.track_pause(state, settings);

        let now = state.pause_detector.last_step_at;
        let has_just_resumed = observer.pause_detector.is_some_and(PauseDetector::has_just_resumed);
        let silence_limits =
            Detector::LOCAL.map(|detector| (detector, max_silence(detector, settings)));
        let mut random_timeouts = Vec::new();
        for &(subject, ref member) in &state.members {
            let previous = observer.peers.get(&subject).copied();
            let entry = TableEntry { node, subject, member, previous };

            let is_restored_late = observer.check_counter(node, subject, member, previous, report);
            if is_restored_late {
                *self.restored_late = self.restored_late.with(subject);
            }
            entry.check_detection_time(observer.silence(member), &silence_limits, report);

            if entry.is_newly_suspected_by(Detector::Random)
                && let Some(elapsed) = member.suspicions[Detector::Random as usize]
            {
                random_timeouts.push(*elapsed);
            }
            if entry.is_newly_suspected_by(Detector::Quorum) {
                entry.check_quorum(&self.reports, now, settings, report);
            }
            if entry.is_newly_suspected_by(settings.detector) && has_just_resumed {
                report.violated(AWAKE_OBSERVER, awake_observer_violation(node, subject));
            }
        }

        observer.snapshot_members(state, settings);
        random_timeouts
    }

    /// Reports a violation if three consecutive random timeouts all equal the minimum timeout.
    /// Other values may repeat: after a pause, overdue timers fire together and so report the same
    /// elapsed time.
    fn check_randomization(
        &mut self,
        elapsed: Tick,
        settings: Settings,
        report: &mut PropertyReport,
    ) {
        let (last, count) = *self.last_random_timeout;
        let count = if last == elapsed { count + 1 } else { 1 };
        *self.last_random_timeout = (elapsed, count);
        if count >= 3 && elapsed.abs_diff(settings.min_timeout) < MILLISECOND {
            let elapsed = Argument::Duration(elapsed);
            report.violated(
                SPREAD_TIMEOUTS,
                text!(
                    "three consecutive random timeouts all had the minimum value, {silence}",
                    silence = elapsed
                ),
            );
        }
    }

    /// Updates the current false positives and false negatives after a node's step, and reports the
    /// status of the liveness properties.
    fn check_liveness(
        &mut self,
        node: NodeId,
        settings: Settings,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        let statuses: Vec<Status> = cluster.nodes().map(|node| cluster.status(node)).collect();
        let running = statuses.iter().filter(|status| **status == Status::Up).count();
        // The quorum detector cannot declare a failure without a quorum of running nodes.
        let can_declare_failure =
            settings.detector != Detector::Quorum || running >= settings.quorum;
        let mistakes = &mut *self.mistakes;
        if (&mistakes.statuses, mistakes.can_declare_failure) == (&statuses, can_declare_failure) {
            mistakes.recheck(node, cluster);
        } else {
            *mistakes = Mistakes { statuses, can_declare_failure, ..Mistakes::default() };
            cluster.nodes().for_each(|observer| mistakes.recheck(observer, cluster));
        }
        let undetected: NodeSet = mistakes.false_negatives.iter().map(|it| it.1).collect();
        let retain_undetected = |members: &mut NodeSet| {
            *members = members.iter().filter(|member| undetected.contains(*member)).collect();
            !members.is_empty()
        };
        retain_undetected(&mut self.restored_late);
        let next = || (!undetected.is_empty()).then_some(undetected);
        self.completeness.track(COMPLETENESS, retain_undetected, next, report);

        let false_positives = &mistakes.false_positives;
        let retain_uncorrected = |pending: &mut Vec<_>| {
            pending.retain(|mistake| false_positives.binary_search(mistake).is_ok());
            !pending.is_empty()
        };
        let next = || (!false_positives.is_empty()).then(|| false_positives.clone());
        self.accuracy.track(ACCURACY, retain_uncorrected, next, report);
    }

    /// Checks that no counter in an outgoing message exceeds the highest value that its owner has
    /// reached. If the message reports a timeout, records the report.
    fn check_sent_message(
        &mut self,
        from: NodeId,
        message: &Message,
        cluster: &View<'_>,
        report: &mut PropertyReport,
    ) {
        for (member, counter) in message.counters() {
            let max_counter = self
                .observers
                .get(member.index())
                .map_or(Counter::default(), |record| record.max_counter);
            if counter > max_counter {
                report.violated(
                    OWN_HEARTBEAT,
                    text!(
                        "{sender} sent a heartbeat counter that {member} never reached",
                        sender = from,
                    ),
                );
            }
        }
        if let Message::Report { subject, .. } | Message::Confirm { subject, .. } = *message
            && let Some(sender) = self.observers.get(from.index())
        {
            // A node cannot have timed out on a member that it never knew before it has waited.
            let has_waited =
                Settings::of(cluster.parameters).has_run_for_fail_timeout(sender.max_counter);
            if has_waited || sender.peers.contains_key(&subject) {
                self.reports.insert((from, subject));
            }
        }
    }
}

/// The longest silence that a detector may tolerate. The factor of two allows for clock drift.
fn max_silence(detector: Detector, settings: Settings) -> Tick {
    2 * (settings.timeout_bound(detector) + settings.pause_threshold())
}

/// What `node` knows about `subject` after a step, and what it knew before.
struct TableEntry<'a> {
    node: NodeId,
    subject: NodeId,
    member: &'a Member,
    previous: Option<PeerSnapshot>,
}

impl TableEntry<'_> {
    fn is_newly_suspected_by(&self, detector: Detector) -> bool {
        let was_suspected =
            self.previous.is_some_and(|previous| previous.suspected[detector as usize]);
        self.member.is_suspected_by(detector) && !was_suspected
    }

    /// Checks that each detector suspects the member once its silence exceeds the detector's limit.
    fn check_detection_time(
        &self,
        silence: Tick,
        limits: &[(Detector, Tick)],
        report: &mut PropertyReport,
    ) {
        for &(detector, limit) in limits {
            if silence > limit && !self.member.is_suspected_by(detector) {
                let text = detection_time_violation(self.node, self.subject, silence, detector);
                report.violated(DETECTION_TIME, text);
            }
        }
    }

    /// Checks that a quorum has confirmed the suspicion, and that no node has denied it. The node
    /// itself counts as one confirmation, and another node only if it is among the `reports`.
    fn check_quorum(
        &self,
        reports: &SortedSet<(NodeId, NodeId)>,
        now: Tick,
        settings: Settings,
        report: &mut PropertyReport,
    ) {
        let voters = |timed_out| self.member.voters(timed_out, now, settings.vote_validity);
        let reporters: NodeSet =
            voters(true).filter(|voter| reports.contains(&(*voter, self.subject))).collect();
        let confirmations = reporters.len() + 1;
        let denials = voters(false).count();
        if confirmations < settings.quorum || denials > 0 {
            let text = text!(
                "{observer}'s quorum detector suspected {member} without a quorum or despite a \
                 denial (confirmations: {confirmations}, denials: {denials})",
                observer = self.node,
                member = self.subject
            );
            report.violated(ENOUGH_REPORTS, text);
        }
    }
}

/// Random timeouts are expected to differ only if their range is at least this wide.
const MIN_RANDOM_RANGE: Tick = 10 * MILLISECOND;

impl Observer {
    /// Updates the pause detector. A running node handles at least one event per round, so a longer
    /// gap indicates a pause.
    fn track_pause(&mut self, state: &Heartbeats, settings: Settings) {
        let now = state.pause_detector.last_step_at;
        let pause_detector = self.pause_detector.get_or_insert(PauseDetector::new(now));
        if now < pause_detector.last_step_at {
            self.removed_members.clear(); // The clock jumped backward.
        }
        pause_detector.record_step(now, settings.gossip_interval);
    }

    /// Returns true if a stale counter has restored the member after its retention period.
    fn check_counter(
        &mut self,
        node: NodeId,
        subject: NodeId,
        member: &Member,
        previous: Option<PeerSnapshot>,
        report: &mut PropertyReport,
    ) -> bool {
        if previous.is_some_and(|previous| member.counter < previous.counter) {
            report.violated(
                MONOTONE_HEARTBEAT,
                text!(
                    "{observer}'s heartbeat counter for {member} decreased",
                    observer = node,
                    member = subject,
                ),
            );
        }
        let has_failed = previous.is_some_and(|previous| previous.failed_at.is_some());
        if has_failed && previous.is_some_and(|previous| member.counter > previous.counter) {
            report.reached(TRUSTED_AGAIN);
        }
        if previous.is_none()
            && let Some((counter, retained_until)) = self.removed_members.remove(&subject)
            && member.counter <= counter
        {
            if self.pause_detector.is_none_or(|it| it.last_step_at >= *retained_until) {
                return true;
            }
            report.violated(
                NO_RETURN,
                text!(
                    "{observer} restored the failed member {member} because of a stale heartbeat",
                    observer = node,
                    member = subject
                ),
            );
        }
        false
    }

    /// Returns the time since the member's last new heartbeat, or 0 if the observer has just
    /// resumed.
    fn silence(&self, member: &Member) -> Tick {
        let pause_detector =
            self.pause_detector.filter(|pause_detector| !pause_detector.has_just_resumed());
        pause_detector.map_or(0, |pause_detector| member.silence(pause_detector.last_step_at))
    }

    /// Takes a new snapshot of the node's member table.
    fn snapshot_members(&mut self, state: &Heartbeats, settings: Settings) {
        let now = state.pause_detector.last_step_at;
        for (subject, previous) in &self.peers {
            if let (Some(failed_at), false) =
                (previous.failed_at, state.members.contains_key(subject))
            {
                let retained_until = Unhashed(*failed_at + settings.retention());
                self.removed_members.insert(*subject, (previous.counter, retained_until));
            }
        }
        let snapshots = state.members.iter().map(|(subject, member)| {
            let previously_failed_at =
                self.peers.get(subject).and_then(|previous| previous.failed_at);
            let failed_at =
                member.has_failed.then(|| previously_failed_at.unwrap_or(Unhashed(now)));
            let suspected = member.suspicions.map(|suspicion| suspicion.is_some());
            (*subject, PeerSnapshot { counter: member.counter, suspected, failed_at })
        });
        self.peers = snapshots.collect();
    }
}

/// Returns the violation message for a detector that has exceeded its maximum timeout.
fn awake_observer_violation(observer: NodeId, member: NodeId) -> Text {
    text!("{observer} declared {member} failed immediately after resuming from a pause")
}

fn detection_time_violation(
    observer: NodeId,
    member: NodeId,
    silence: Tick,
    detector: Detector,
) -> Text {
    let detector = names::detector(detector);
    text!(
        "{observer} has received no new heartbeat from {member} for {silence}, but its detector \
         ({detector}) has not fired",
        silence = Argument::Duration(silence)
    )
}
