//! The state machine that gossips heartbeats and runs the four failure detectors.

use quorate_core::status::ProtocolStatus;
use quorate_core::{
    AnyObservation, Argument, Cluster, Command, Cx, DeliveredContent, Delivery, HoldingVisitor,
    Meta, NodeId, NodeSet, Parameters, Phrase, Property, Protocol, SortedMap, StableHash, Status,
    Subject, Tick, Unhashed, phrase,
};

use super::accrual::Window;
use super::bugs;
use super::checks::properties::{self, Monitor};
use super::meta::{self, notice};
use super::presentation::rules;
use super::settings::Settings;
use super::state::Disk;
use super::{Counter, Detector, Member, Message, Vote};
use crate::pause::PauseDetector;

/// The volatile state of a node.
#[derive(Clone, StableHash, Debug)]
pub struct Heartbeats {
    /// This node's ID.
    pub me: NodeId,
    /// This node's heartbeat counter.
    pub counter: Counter,
    /// The known peers. A failed member is retained for a while so that a stale counter cannot
    /// resurrect it.
    pub members: SortedMap<NodeId, Member>,
    /// Detects local pauses.
    pub pause_detector: Unhashed<PauseDetector>,
}

quorate_core::timers! {
    /// The timers of a node.
    pub enum Timer {
        /// Starts the next gossip round.
        Round = "round" phrase!("next heartbeat");
        /// The fixed timeout for a member.
        Fixed(member) = "fixed" phrase!("fixed timeout");
        /// The random timeout for a member.
        Random(member) = "random" phrase!("random timeout");
        /// Fires when a member's φ reaches the threshold.
        Accrual(member) = "accrual" phrase!("φ accrual timeout");
        /// The deadline for replies to a report about a member.
        Report(member) = "report" phrase!("next report");
        /// Removes a failed member.
        Cleanup(member) = "cleanup" phrase!("cleanup timeout");
    }
}

impl Timer {
    /// Returns the timer that `detector` uses for `member`.
    const fn for_detector(detector: Detector, member: NodeId) -> Self {
        match detector {
            Detector::Fixed => Self::Fixed(member),
            Detector::Random => Self::Random(member),
            Detector::Accrual => Self::Accrual(member),
            Detector::Quorum => Self::Report(member),
        }
    }
}

impl Protocol for Heartbeats {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Monitor = Monitor;

    const META: &'static Meta = &meta::META;
    const PROPERTIES: &'static [Property] = properties::PROPERTIES;
    const REQUIRED_NODES: &'static Phrase<0> = phrase!("all running nodes");
    const SUCCESS_DESCRIPTION: &'static Phrase<0> = phrase!("a crashed node is detected");

    /// Starts a new generation with an empty member table.
    fn boot(cx: &mut Cx<'_, Self>) -> Self {
        // The counter starts over, so without a new generation, peers would ignore it as stale.
        let mut generation = cx.durable().generation.saturating_add(1);
        if cx.bug(bugs::REUSES_GENERATION) {
            generation = cx.durable().generation.max(1);
        }
        cx.durable_mut().generation = generation;
        cx.set_timer(Timer::Round, 1..=Settings::of(cx).gossip_interval);
        let counter = Counter { generation, beat: 0 };
        Self {
            me: cx.me,
            counter,
            members: SortedMap::new(),
            pause_detector: Unhashed(PauseDetector::new(cx.clock)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Cx<'_, Self>) {
        self.detect_pause(cx);
        match *message {
            Message::Gossip(ref table) => {
                let mut updated_members = NodeSet::default();
                for (member, counter) in table {
                    if self.merge_counter(from, *member, *counter, cx) {
                        updated_members = updated_members.with(*member);
                    }
                }
                if cx.bug(bugs::INCREMENTS_PEER_COUNTER)
                    && let Some(mut counter) = self.members.get(&from).map(|entry| entry.counter)
                {
                    counter.beat = counter.beat.saturating_add(1);
                    self.merge_counter(from, from, counter, cx);
                }
                if !updated_members.is_empty() {
                    cx.rule(
                        &rules::HEARS,
                        [cx.me.into(), Argument::Nodes(updated_members), from.into()],
                    );
                }
            }
            Message::Report { subject, counter } => self.on_report(from, subject, counter, cx),
            Message::Deny { subject, .. } => self.record_vote(from, subject, false, cx),
            Message::Confirm { subject, .. } => self.record_vote(from, subject, true, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<'_, Self>) {
        let was_paused = self.detect_pause(cx);
        match timer {
            Timer::Round => self.gossip(cx),
            Timer::Report(member) => self.tally_votes(member, cx),
            // The node was paused and `detect_pause` has restarted this timer, so ignore this
            // timeout.
            Timer::Fixed(_) | Timer::Random(_) | Timer::Accrual(_) if was_paused => {}
            Timer::Fixed(member) => self.suspect(member, Detector::Fixed, cx),
            Timer::Random(member) => self.suspect(member, Detector::Random, cx),
            Timer::Accrual(member) => self.suspect(member, Detector::Accrual, cx),
            Timer::Cleanup(member) => self.remove_failed_member(member, cx),
        }
    }

    /// Declines all client requests because this protocol stores no data.
    fn on_request(&mut self, _: &Command, cx: &mut Cx<'_, Self>) {
        cx.decline();
    }

    fn status(
        _: &Self::Monitor,
        cluster: &Cluster<'_, Self>,
        nodes: &[NodeId],
    ) -> Option<ProtocolStatus> {
        Some(ProtocolStatus::Membership(super::status::status(cluster, nodes)))
    }

    /// Liveness requires all running nodes to be connected.
    fn can_progress(cluster: &Cluster<'_, Self>, connected: &[NodeId]) -> bool {
        let is_running = |node: &NodeId| cluster.status(*node) == Status::Up;
        let running = cluster.nodes().filter(is_running).count();
        running == connected.iter().filter(|node| is_running(node)).count()
    }

    fn needs_clock(property: usize, _: &Cluster<'_, Self>) -> bool {
        matches!(property, properties::DETECTION_TIME | properties::SPREAD_TIMEOUTS)
    }

    fn needs_pause(property: usize) -> bool {
        property == properties::AWAKE_OBSERVER
    }

    /// Checks the timing assumptions. A message must arrive within one round, and replies to a
    /// report must arrive before the quorum detector counts the votes.
    fn is_timely(parameters: &Parameters, _: usize, delay: Tick, disk: Tick) -> bool {
        let settings = Settings::of(parameters);
        delay.max(disk) <= settings.gossip_interval
            && delay.saturating_mul(4) <= settings.vote_validity
    }

    fn validate_settings(parameters: &Parameters, nodes: usize) -> Option<&'static Phrase<0>> {
        let settings = Settings::of(parameters);
        if settings.min_timeout > settings.max_timeout {
            Some(phrase!("a minimum random timeout no greater than the maximum"))
        } else if settings.cleanup_timeout < 2 * settings.fail_timeout {
            Some(phrase!(
                "a T_cleanup of at least twice T_fail (to see the effect of early cleanup, enable \
                 bug g15)"
            ))
        } else if settings.detector == Detector::Quorum && !(1..nodes).contains(&settings.quorum) {
            Some(phrase!(
                "a quorum size between 1 and n − 1 (for n nodes) when the quorum detector is the \
                 primary detector"
            ))
        } else {
            None
        }
    }

    fn settings_warning(parameters: &Parameters) -> Option<&'static Phrase<0>> {
        let settings = Settings::of(parameters);
        (settings.max_interval <= settings.gossip_interval).then_some(phrase!(
            "The accrual detector discards normal heartbeat intervals as outages, so it may never \
             compute φ. Set the maximum sampled interval (outage) above the gossip interval."
        ))
    }

    fn is_success(observation: AnyObservation<'_>, cluster: &Cluster<'_, Self>) -> bool {
        let AnyObservation::Delivered(_, delivery) = observation else { return false };
        let DeliveredContent::Notice { kind, subject: Subject::Node(member) } = delivery.content
        else {
            return false;
        };
        !matches!(kind, notice::ALIVE | notice::REMOVED) && cluster.volatile(member).is_none()
    }

    /// The nodes store no client operations.
    fn visit_holdings(
        _: &Self::Monitor,
        _: &Cluster<'_, Self>,
        _: NodeId,
        _: &mut HoldingVisitor<'_>,
    ) {
    }
}

impl Heartbeats {
    /// Returns the peers that this node considers alive.
    pub fn live_members(&self) -> impl Iterator<Item = &(NodeId, Member)> {
        self.members.iter().filter(|(_, member)| !member.has_failed)
    }

    // ---- Heartbeats

    /// Increments the local counter and sends the heartbeat table to random peers. Members that are
    /// marked as failed can also be chosen, so that the two sides of a partition reconnect after it
    /// heals.
    fn gossip(&mut self, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        self.counter.beat = self.counter.beat.saturating_add(1);
        let peer_counters = self.live_members().map(|(member, entry)| (*member, entry.counter));
        let table: Vec<_> = [(cx.me, self.counter)].into_iter().chain(peer_counters).collect();
        let mut partners: Vec<NodeId> = cx.peers().collect();
        if cx.bug(bugs::SKIPS_FAILED_PEERS) {
            partners.retain(|peer| self.members.get(peer).is_none_or(|entry| !entry.has_failed));
        }
        for _ in 0..settings.fanout.min(partners.len()) {
            let partner = partners.swap_remove(cx.choose(partners.len() as u32) as usize);
            cx.rule(&rules::GOSSIPS, [cx.me.into(), self.counter.beat.into(), partner.into()]);
            cx.send(partner, Message::Gossip(table.clone()));
        }
        cx.set_timer(Timer::Round, settings.gossip_interval..=settings.gossip_interval);
    }

    /// Stores a member's counter if it is higher than the known value. Returns true if it was
    /// stored.
    fn merge_counter(
        &mut self,
        from: NodeId,
        subject: NodeId,
        counter: Counter,
        cx: &mut Cx<'_, Self>,
    ) -> bool {
        if subject == cx.me || subject.index() >= cx.nodes {
            return false;
        }
        let settings = Settings::of(cx);
        let is_known = self.members.contains_key(&subject);
        let member = self.members.get_or_insert_with(subject, Member::default);
        let has_failed = member.has_failed;
        // Old counters keep circulating after a crash, so only a higher one counts as a heartbeat.
        let mut is_newer = counter > member.counter;
        if cx.bug(bugs::LAST_ARRIVAL_WINS) {
            is_newer = counter != member.counter;
        }
        if is_known && !is_newer {
            if cx.bug(bugs::RESETS_ON_DUPLICATE) && counter == member.counter {
                self.mark_alive(subject, cx);
                return false;
            }
            if has_failed {
                cx.rule(&rules::STAYS_FAILED, [cx.me.into(), subject.into(), from.into()]);
            }
            return false;
        }
        let interval = member.silence(cx.clock);
        let is_restarted = counter.generation != member.counter.generation;
        // Sampling an outage would inflate the mean interval and delay the next detection.
        let mut is_outage = settings.is_outage(interval, member);
        if cx.bug(bugs::SAMPLES_OUTAGES) {
            is_outage = false;
        }
        if is_restarted {
            *member.window = Window::default();
        } else if !is_outage {
            member.window.push(interval, settings.window);
        }
        let was_suspected = member.suspicions.iter().any(Option::is_some);
        member.counter = counter;
        self.mark_alive(subject, cx);
        let arguments = [cx.me.into(), subject.into()];
        if !is_known {
            cx.rule(&rules::TAKES_IN, arguments);
        } else if has_failed && is_restarted {
            cx.rule(&rules::RETURNS, arguments);
        } else if has_failed {
            cx.rule(&rules::TRUSTS_AGAIN, arguments);
        }
        if !is_known || was_suspected {
            notify(notice::ALIVE, subject, counter, cx);
        }
        true
    }

    // ---- Detectors

    /// Clears all suspicions of a member and restarts its timeouts.
    fn mark_alive(&mut self, subject: NodeId, cx: &mut Cx<'_, Self>) {
        let member = self.members.get_mut(&subject).expect("the member should be in the table");
        member.suspicions = Default::default();
        member.has_failed = false;
        member.votes.clear();
        self.restart_timeouts(subject, cx);
        cx.cancel_timer(Timer::Report(subject));
        cx.cancel_timer(Timer::Cleanup(subject));
    }

    /// Restarts the timeout of every detector that does not already suspect the member.
    fn restart_timeouts(&mut self, subject: NodeId, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        let member = self.members.get_mut(&subject).expect("the member should be in the table");
        *member.last_heartbeat_at = cx.clock;
        for detector in Detector::LOCAL {
            if member.is_suspected_by(detector) {
                continue;
            }
            let (min, mut max) = settings.timeout_range(detector, &member.window);
            if cx.bug(bugs::NO_RANDOMIZATION) && detector == Detector::Random {
                max = min;
            }
            cx.set_timer(Timer::for_detector(detector, subject), min..=max);
        }
    }

    /// Records that `detector` suspects a member. If `detector` is the primary detector, also
    /// declares the member failed.
    fn suspect(&mut self, subject: NodeId, detector: Detector, cx: &mut Cx<'_, Self>) {
        let Some(member) = self.members.get_mut(&subject) else { return };
        if member.is_suspected_by(detector) {
            return;
        }
        let silence = member.silence(cx.clock);
        member.suspicions[detector as usize] = Some(Unhashed(silence));
        let is_primary = detector == Settings::of(cx).detector;
        member.has_failed |= is_primary;
        let counter = member.counter;
        let has_phi = Settings::of(cx).intervals(&member.window).is_some();
        let arguments = [cx.me.into(), subject.into(), Argument::Duration(silence)];
        match detector {
            Detector::Fixed => cx.rule(&rules::FIXED_EXPIRES, arguments),
            Detector::Random => cx.rule(&rules::RANDOM_EXPIRES, arguments),
            Detector::Accrual if has_phi => cx.rule(&rules::PHI_EXCEEDS, arguments),
            Detector::Accrual => cx.rule(&rules::PHI_FALLS_BACK, arguments),
            Detector::Quorum => cx.rule(&rules::ENOUGH_REPORT, arguments),
        }
        notify(notice::for_detector(detector), subject, counter, cx);
        if is_primary {
            cx.rule(&rules::FAILS, [cx.me.into(), subject.into()]);
            let retention = retention(cx);
            cx.set_timer(Timer::Cleanup(subject), retention..=retention);
        }
        if detector == Detector::Fixed && Settings::of(cx).quorum > 0 {
            self.broadcast_report(subject, cx);
        }
    }

    /// Removes a failed member once no peer can still be gossiping its last heartbeat.
    fn remove_failed_member(&mut self, subject: NodeId, cx: &mut Cx<'_, Self>) {
        let settings = Settings::of(cx);
        let Some(member) = self.members.get(&subject) else { return };
        let Some(failed_after) = member.suspicions[settings.detector as usize] else { return };
        // A scenario can fire the timer early, so check the remaining time.
        let remaining = (*failed_after + retention(cx)).saturating_sub(member.silence(cx.clock));
        if remaining > 0 {
            let remaining = remaining.max(settings.gossip_interval);
            return cx.set_timer(Timer::Cleanup(subject), remaining..=remaining);
        }
        let counter = member.counter;
        self.members.remove(&subject);
        for detector in Detector::ALL {
            cx.cancel_timer(Timer::for_detector(detector, subject));
        }
        cx.rule(&rules::FORGETS, [cx.me.into(), subject.into()]);
        notify(notice::REMOVED, subject, counter, cx);
    }

    /// Returns true if this node has just resumed from a pause. In that case, the timeouts are
    /// restarted, because the node could not receive heartbeats while it was paused. Members that
    /// were already marked as failed remain failed.
    fn detect_pause(&mut self, cx: &mut Cx<'_, Self>) -> bool {
        let mut interval = Settings::of(cx).gossip_interval;
        if cx.bug(bugs::IGNORES_PAUSE) {
            interval = Tick::MAX;
        }
        let Some(paused_for) = self.pause_detector.record_step(cx.pause_clock(), interval) else {
            return false;
        };
        cx.rule(&rules::STOOD_STILL, [cx.me.into(), Argument::Duration(paused_for)]);
        let members: Vec<_> =
            self.members.iter().map(|(id, entry)| (*id, entry.has_failed)).collect();
        for (member, has_failed) in members {
            if has_failed {
                self.restart_timeouts(member, cx);
            } else {
                self.mark_alive(member, cx);
            }
        }
        true
    }

    // ---- Quorum detector (its votes do not affect the other detectors)

    /// Broadcasts a timeout report for a member and waits for votes.
    fn broadcast_report(&self, subject: NodeId, cx: &mut Cx<'_, Self>) {
        let member = self.members.get(&subject).expect("the member should be in the table");
        cx.rule(&rules::REPORTS, [cx.me.into(), subject.into()]);
        cx.broadcast(Message::Report { subject, counter: member.counter });
        let (min, max) = Settings::of(cx).timeout_range(Detector::Quorum, &member.window);
        cx.set_timer(Timer::Report(subject), min..=max);
    }

    /// Replies to a report with a confirmation or a denial. Sends no reply if this node has neither
    /// timed out waiting for the member nor received a newer heartbeat.
    fn on_report(
        &mut self,
        from: NodeId,
        subject: NodeId,
        counter: Counter,
        cx: &mut Cx<'_, Self>,
    ) {
        self.record_vote(from, subject, true, cx);
        if subject == cx.me {
            return cx.send(from, Message::Deny { subject, counter: self.counter });
        }
        let entry = self.members.get(&subject);
        let has_timed_out = match entry {
            Some(entry) => entry.has_failed || entry.is_suspected_by(Detector::Fixed),
            // A node that has just started knows no members, but has not waited for any either.
            None => Settings::of(cx).has_run_for_fail_timeout(self.counter),
        };
        if has_timed_out {
            cx.send(from, Message::Confirm { subject, counter });
        } else if let Some(newer_counter) =
            entry.map(|entry| entry.counter).filter(|local_counter| *local_counter > counter)
        {
            cx.rule(&rules::HAS_HEARD, [cx.me.into(), subject.into(), from.into()]);
            cx.send(from, Message::Deny { subject, counter: newer_counter });
        }
    }

    /// Records a vote, replacing any earlier vote from the same node. Otherwise, one node could
    /// form a quorum by repeating its report.
    fn record_vote(&mut self, voter: NodeId, subject: NodeId, timed_out: bool, cx: &Cx<'_, Self>) {
        let Some(member) = self.members.get_mut(&subject) else { return };
        let vote = Vote { voter, timed_out, received_at: Unhashed(cx.clock) };
        if cx.bug(bugs::COUNTS_DUPLICATE_REPORTS) {
            return member.votes.push(vote);
        }
        member.votes.retain(|earlier| earlier.voter != voter);
        member.votes.push(vote);
    }

    /// Suspects the member if a quorum has confirmed the report and no node has denied it.
    /// Otherwise, repeats the report.
    fn tally_votes(&mut self, subject: NodeId, cx: &mut Cx<'_, Self>) {
        let Some(member) = self.members.get(&subject) else { return };
        if !member.is_suspected_by(Detector::Fixed) || member.is_suspected_by(Detector::Quorum) {
            return;
        }
        let Settings { vote_validity, quorum, .. } = Settings::of(cx);
        let confirmations = member.voters(true, cx.clock, vote_validity).count();
        // A denial proves a newer heartbeat, so overruling it could declare a live member failed.
        let mut denier = member.voters(false, cx.clock, vote_validity).next();
        if cx.bug(bugs::IGNORES_DENIALS) {
            denier = None;
        }
        if let Some(voter) = denier {
            cx.rule(&rules::WAITS_ON, [cx.me.into(), subject.into(), voter.into()]);
            self.broadcast_report(subject, cx);
        } else if confirmations + 1 >= quorum {
            self.suspect(subject, Detector::Quorum, cx);
        } else {
            self.broadcast_report(subject, cx);
        }
    }
}

/// Returns how long a member is retained after it fails.
fn retention(cx: &Cx<'_, Heartbeats>) -> Tick {
    // Without the entry, a stale counter from a peer would add the member again.
    let mut retention = Settings::of(cx).retention();
    if cx.bug(bugs::REMOVES_IMMEDIATELY) {
        retention = 0;
    }
    retention
}

/// Delivers a membership notice to the application.
fn notify(kind: u8, subject: NodeId, counter: Counter, cx: &mut Cx<'_, Heartbeats>) {
    let content = DeliveredContent::Notice { kind, subject: Subject::Node(subject) };
    cx.deliver(Delivery { log: 0, slot: 0, epoch: counter.generation.into(), content });
}
