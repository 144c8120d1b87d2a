//! Checks safety properties and enforces liveness deadlines. The protocol's monitor receives a
//! series of *observations* from the simulator, and checks the safety properties after each one.

use std::rc::Rc;

use quorate_proto::{
    AnyCluster, AnyHistory, AnyObservation, AnyProtocol, Argument, Finding, NodeId, Parameters,
    PendingTrigger, Property, PropertyKind, PropertyReport, Ratio, Text, Tick, Transport, make_mut,
};

use crate::action::Timestamp;
use crate::host::Host;
use crate::kernel::Kernel;
use crate::record::Record;
use crate::world::World;

quorate_proto::phrases! {
    PENDING_WITH_DEADLINE(since, deadline) =
        "pending since {since}, deadline at {deadline}",
        "自 {since} 起待满足，截止时间为 {deadline}";
    PENDING(since) =
        "pending since {since}; the time limit starts once enough nodes are up and connected",
        "自 {since} 起待满足；等到有足够多的节点在线且互通，才开始计时";
    NO_PROGRESS(duration) =
        "no progress for {duration}, although enough nodes were up and connected",
        "已有足够多的节点在线且互通，但 {duration} 内没有任何进展";
}

/// The current result of checking one property.
#[derive(Clone, Debug)]
pub struct Verdict {
    /// The property.
    pub property: Property,
    /// The property's status.
    pub status: PropertyStatus,
    /// The event at which the property was violated, first reached its goal or was first skipped.
    pub site: Option<ViolationSite>,
}

/// The status of a property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PropertyStatus {
    /// A safety property has held so far, or the goal of a reachability or liveness property was
    /// reached.
    Holds,
    /// The property was violated. This status is permanent.
    Violated,
    /// The goal of a reachability or liveness property has not been reached yet.
    Unreached,
    /// The goal of a liveness property is outstanding, and its deadline has not passed. Only
    /// [`World::results`] reports this status.
    Pending(LivenessObligation),
    /// A check was skipped for the given reason. Only a violation replaces this status.
    NotChecked(Text),
}

impl PropertyStatus {
    /// The ID used in reports.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Violated => "broken",
            Self::Unreached => "unreached",
            Self::Pending(_) => "owed",
            Self::NotChecked(_) => "not_checked",
        }
    }

    /// The reason why the property was not checked, or `None` if it was checked.
    #[must_use]
    pub const fn not_checked_reason(self) -> Option<Text> {
        if let Self::NotChecked(reason) = self { Some(reason) } else { None }
    }
}

/// The event at which a property was violated, or at which its goal was first reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ViolationSite {
    /// The event number.
    pub event: u64,
    /// The point in the run just before the event.
    pub timestamp: Timestamp,
    /// The description of a violation.
    pub text: Option<Text>,
}

/// The pending goal of a liveness property.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LivenessObligation {
    /// The time at which the goal became pending.
    pub since: Tick,
    /// The deadline, or `None` while a fault such as a partition prevents progress.
    pub deadline: Option<Tick>,
}

impl LivenessObligation {
    /// Returns a description of the start time and the deadline.
    #[must_use]
    pub fn text(&self) -> Text {
        let since = Argument::Duration(self.since);
        self.deadline.map_or_else(
            || PENDING.with([since]),
            |deadline| PENDING_WITH_DEADLINE.with([since, Argument::Duration(deadline)]),
        )
    }
}

/// Checks the properties of one run.
#[derive(Clone)]
pub(crate) struct Monitor {
    history: Rc<dyn AnyHistory>,
    verdicts: Vec<Verdict>,
    report: PropertyReport,
    liveness: Vec<LivenessTracker>,
    /// The time at which the cluster became stable. A cluster is stable if enough nodes are up,
    /// connected and free of faults.
    stable_since: Option<Tick>,
    /// The earliest time at which a liveness deadline can expire, including the deadlines of goals
    /// that are not pending yet.
    next_check: Tick,
}

/// The tracking state of one liveness property.
#[derive(Clone, Copy)]
struct LivenessTracker {
    index: usize,
    trigger: PendingTrigger,
    time_limit: fn(&Parameters, usize) -> Tick,
    /// The time at which the protocol's monitor reported the goal as pending.
    pending_since: Option<Tick>,
    last_reached: Tick,
    /// The time at which the time limit last restarted. A response to one client does not extend
    /// the deadlines of other clients.
    restarted_at: Tick,
}

impl Monitor {
    pub(crate) fn new(protocol: &'static dyn AnyProtocol) -> Self {
        let status = |expectation| match expectation {
            PropertyKind::Always => PropertyStatus::Holds,
            PropertyKind::Sometimes | PropertyKind::Eventually { .. } => PropertyStatus::Unreached,
        };
        let properties = protocol.properties();
        let liveness = properties.iter().enumerate().filter_map(|(index, property)| {
            let PropertyKind::Eventually { pending: trigger, within: time_limit } =
                property.expectation
            else {
                return None;
            };
            Some(LivenessTracker {
                index,
                trigger,
                time_limit,
                pending_since: None,
                last_reached: 0,
                restarted_at: 0,
            })
        });
        Self {
            history: protocol.history(),
            liveness: liveness.collect(),
            verdicts: properties
                .iter()
                .map(|property| Verdict {
                    property: *property,
                    status: status(property.expectation),
                    site: None,
                })
                .collect(),
            report: PropertyReport::default(),
            stable_since: None,
            next_check: 0,
        }
    }

    pub(crate) fn verdicts(&self) -> &[Verdict] {
        &self.verdicts
    }

    pub(crate) fn last_reached(&self, property: &str) -> Tick {
        let found = self.liveness.iter().find(|it| self.verdicts[it.index].property.id == property);
        found.map_or(0, |liveness| liveness.last_reached)
    }

    /// The indexes of the liveness properties that the protocol's monitor has reported as pending.
    pub(crate) fn pending_properties(&self) -> impl Iterator<Item = usize> + '_ {
        let pending = self.liveness.iter().filter(|liveness| {
            liveness.trigger == PendingTrigger::Explicit && liveness.pending_since.is_some()
        });
        pending.map(|liveness| liveness.index)
    }

    pub(crate) const fn history(&self) -> &Rc<dyn AnyHistory> {
        &self.history
    }

    pub(crate) fn measure(&self, cluster: AnyCluster<'_>) -> Vec<Ratio> {
        self.history.measure(cluster)
    }

    /// Restarts the time limit of a liveness property. If the property's trigger is
    /// [`PendingTrigger::ClientRequest`], a response does not restart the limit, because each
    /// client has its own deadline.
    fn restart_time_limit(&mut self, index: usize, now: Tick, is_response: bool) {
        let liveness = self.liveness.iter_mut().find(|liveness| liveness.index == index);
        if let Some(liveness) =
            liveness.filter(|it| !is_response || it.trigger != PendingTrigger::ClientRequest)
        {
            liveness.restarted_at = now;
        }
    }

    /// Updates the verdicts with the findings that the protocol's monitor reported for the latest
    /// observation.
    fn apply_report(&mut self, is_response: bool, kernel: &Kernel, record: &mut Record) {
        if self.report.is_empty() {
            return;
        }
        let mut report = std::mem::take(&mut self.report);
        for (index, finding) in report.drain() {
            if finding == Finding::Reached {
                self.restart_time_limit(index, kernel.now, is_response);
            }
            let newly_violated =
                self.apply_finding(index, finding, kernel.events, kernel.timestamp());
            if let (true, Finding::Violated(text)) = (newly_violated, finding) {
                record.update_current(|event| event.violations.push((index, text)));
            }
        }
        self.report = report;
    }

    /// Applies one finding. Returns true if it is the property's first violation.
    fn apply_finding(
        &mut self,
        index: usize,
        finding: Finding,
        event: u64,
        timestamp: Timestamp,
    ) -> bool {
        let tracker = self.liveness.iter_mut().find(|liveness| liveness.index == index);
        let (status, text) = match finding {
            Finding::Pending => {
                if let Some(liveness) = tracker {
                    liveness.pending_since = liveness.pending_since.or(Some(timestamp.tick));
                }
                return false;
            }
            Finding::Reached => {
                if let Some(liveness) = tracker {
                    (liveness.last_reached, liveness.pending_since) = (timestamp.tick, None);
                }
                (PropertyStatus::Holds, None)
            }
            Finding::Violated(text) => (PropertyStatus::Violated, Some(text)),
            Finding::NotChecked(reason) => (PropertyStatus::NotChecked(reason), None),
        };
        let verdict = &mut self.verdicts[index];
        let is_unchanged = match verdict.status {
            PropertyStatus::Violated => true,
            PropertyStatus::NotChecked(_) => status != PropertyStatus::Violated,
            current => current == status,
        };
        if is_unchanged {
            return false;
        }
        verdict.status = status;
        verdict.site = Some(ViolationSite { event, timestamp, text });
        status == PropertyStatus::Violated
    }
}

impl World {
    /// Returns the cluster state against which properties are checked.
    pub(crate) const fn cluster(&self) -> AnyCluster<'_> {
        AnyCluster {
            processes: self.nodes.processes(),
            parameters: &self.kernel.setup.parameters,
            bugs: self.kernel.setup.bugs,
            now: self.kernel.now,
        }
    }

    /// Passes an observation to the protocol's monitor, if property checking is enabled.
    pub(crate) fn observe(&mut self, observation: AnyObservation<'_>, record: &mut Record) {
        let Some(monitor) = &mut self.monitor else { return };
        let history = make_mut(&mut monitor.history, AnyHistory::fork);
        let (processes, parameters, bugs) =
            (self.nodes.processes(), &self.kernel.setup.parameters, self.kernel.setup.bugs);
        let cluster = AnyCluster { processes, parameters, bugs, now: self.kernel.now };
        history.observe(observation, cluster, &mut monitor.report);
        let is_response = matches!(observation, AnyObservation::Replied(..));
        monitor.apply_report(is_response, &self.kernel, record);
    }

    /// Checks the liveness deadlines after an event.
    pub(crate) fn check_liveness(&mut self, record: &mut Record) {
        if self.may_be_overdue() {
            self.check_deadlines(None, record);
        }
    }

    /// Checks the liveness deadlines after time has passed without an event. A violation's
    /// timestamp is derived from its deadline, so it is the same whether the clock advances in one
    /// step or in several.
    pub(crate) fn check_liveness_while_idle(&mut self) {
        if self.may_be_overdue() {
            self.check_deadlines(Some(1), &mut Record::default());
        }
    }

    fn may_be_overdue(&self) -> bool {
        self.monitor.as_ref().is_some_and(|monitor| self.kernel.now > monitor.next_check)
    }

    fn check_deadlines(&mut self, detection_delay: Option<Tick>, record: &mut Record) {
        let (mut index, mut next_check) = (0, Tick::MAX);
        while let Some((liveness, since)) = self.pending_start(index) {
            index += 1;
            let time_limit = self.time_limit(&liveness);
            let since = since.unwrap_or(self.kernel.now);
            let deadline = since.saturating_add(time_limit);
            if self.kernel.now <= deadline {
                next_check = next_check.min(deadline);
                continue;
            }
            let now = self.kernel.now.min(
                detection_delay
                    .map_or(Tick::MAX, |detection_delay| deadline.saturating_add(detection_delay)),
            );
            let elapsed = now.saturating_sub(since);
            // The membership may have changed, so recheck stability before reporting a violation.
            if !self.is_stable() || self.has_unreachable_client() {
                self.update_stable_since();
                return;
            }
            if self.restart_if_satisfied(liveness.index) {
                next_check = next_check.min(self.kernel.now.saturating_add(time_limit));
                continue;
            }
            let timestamp =
                if now < self.kernel.now { Timestamp::at(now) } else { self.timestamp() };
            let text = NO_PROGRESS.with([Argument::Duration(elapsed)]);
            let finding = Finding::Violated(text);
            let monitor = self.monitor.as_mut().expect("liveness properties require a monitor");
            if monitor.apply_finding(liveness.index, finding, self.kernel.events, timestamp) {
                record.update_current(|event| event.violations.push((liveness.index, text)));
            }
        }
        if let Some(monitor) = &mut self.monitor {
            monitor.next_check = next_check;
        }
    }

    /// The time limit of a liveness property. If nodes have different settings, the longest limit
    /// applies.
    fn time_limit(&self, liveness: &LivenessTracker) -> Tick {
        let limits = self.all_parameters().map(|it| (liveness.time_limit)(it, self.nodes.len()));
        limits.max().unwrap_or(0)
    }

    /// Returns the pending goal of the property with this index, if any.
    #[must_use]
    pub fn obligation(&self, property: usize) -> Option<LivenessObligation> {
        let monitor = self.monitor.as_ref()?;
        if monitor.history.is_satisfied(property, self.cluster()) {
            return None;
        }
        let mut liveness = monitor.liveness.iter();
        let index = liveness.position(|liveness| liveness.index == property)?;
        let (liveness, since) = self.pending_start(index)?;
        if let Some(since) = since {
            let time_limit = self.time_limit(&liveness);
            return Some(LivenessObligation {
                since,
                deadline: Some(since.saturating_add(time_limit)),
            });
        }
        let is_violated = self.verdicts().get(property)?.status == PropertyStatus::Violated;
        let since = liveness.pending_since.filter(|_| !is_violated)?;
        Some(LivenessObligation { since, deadline: None })
    }

    /// Returns true if the goal currently holds, even if no observation has reported it as reached.
    /// In that case, the time limit is restarted rather than stopped, because the monitor might not
    /// be notified when the goal stops holding.
    fn restart_if_satisfied(&mut self, index: usize) -> bool {
        let (cluster, now) = (self.cluster(), self.kernel.now);
        let is_satisfied =
            self.monitor.as_ref().is_some_and(|it| it.history.is_satisfied(index, cluster));
        let monitor = self.monitor.as_mut().filter(|_| is_satisfied);
        let tracker = monitor.and_then(|it| it.liveness.iter_mut().find(|it| it.index == index));
        if let Some(liveness) = tracker {
            (liveness.last_reached, liveness.restarted_at) = (now, now);
        }
        is_satisfied
    }

    /// Forces the deadlines to be recomputed after a settings change.
    pub(crate) const fn invalidate_deadlines(&mut self) {
        if let Some(monitor) = &mut self.monitor {
            monitor.next_check = 0;
        }
    }

    /// Returns the tracker at `index` in `Monitor::liveness` and the start of its time limit. The
    /// start is `None` if the limit is not running.
    fn pending_start(&self, index: usize) -> Option<(LivenessTracker, Option<Tick>)> {
        let monitor = self.monitor.as_ref()?;
        let liveness = *monitor.liveness.get(index)?;
        let verdict = &monitor.verdicts[liveness.index];
        let pending_start = match liveness.trigger {
            _ if verdict.status == PropertyStatus::Violated => None,
            PendingTrigger::ClientRequest => self.waiting_since(),
            PendingTrigger::Explicit => liveness.pending_since,
        };
        let since = monitor.stable_since.zip(pending_start);
        Some((
            liveness,
            since.map(|(stable, pending_start)| {
                stable.max(pending_start).max(liveness.restarted_at)
            }),
        ))
    }

    /// Reevaluates stability after a change that may affect progress. Requests sent before the
    /// change may have been lost, so the time limit of each pending request restarts when the
    /// client next retries.
    pub(crate) fn update_stable_since(&mut self) {
        // If there are no liveness properties, skip the stability check, which would scan all nodes
        // each time a node starts.
        let has_liveness =
            self.monitor.as_ref().is_some_and(|monitor| !monitor.liveness.is_empty());
        let stable = has_liveness && self.is_stable();
        let since = self.kernel.now.max(self.network.rules.delayed_until);
        if let Some(monitor) = &mut self.monitor {
            monitor.stable_since = stable.then_some(since);
        }
        for request in self.clients.iter_mut().filter_map(|client| client.pending.as_mut()) {
            request.liveness_start = None;
        }
    }

    /// True if property checking is enabled and the cluster is required to respond to this client.
    pub(crate) fn expects_response(&self, client: NodeId) -> bool {
        let stable_since = self.monitor.as_ref().and_then(|monitor| monitor.stable_since);
        stable_since.is_some_and(|since| since <= self.kernel.now) && self.reaches_cluster(client)
    }

    /// True if a client's liveness time limit is running, but the client cannot reach the current
    /// cluster members.
    fn has_unreachable_client(&self) -> bool {
        let pending = self.clients.iter().filter_map(|client| client.pending);
        let mut tracked_requests =
            pending.filter(|request| !request.pinned && request.liveness_start.is_some());
        tracked_requests.any(|request| !self.reaches_cluster(request.command.id.client))
    }

    /// True if a client is connected to a group of nodes that can make progress. The client must
    /// also be connected to every running node that can reach the group, because any of those nodes
    /// may be the leader.
    fn reaches_cluster(&self, client: NodeId) -> bool {
        if !self.network.links.any_cut() {
            return true;
        }
        let unreachable: Vec<NodeId> = self
            .nodes
            .ids()
            .filter(|node| {
                self.nodes.is_up(*node) && !self.network.links.are_connected(client, *node)
            })
            .collect();
        let is_separated = |member: &NodeId| {
            unreachable
                .iter()
                .all(|node| node != member && !self.network.links.are_connected(*node, *member))
        };
        unreachable.is_empty() || self.has_live_group(&|group| group.iter().all(is_separated))
    }

    /// Returns the earliest `liveness_start` among the pending requests that are not pinned to a
    /// node.
    fn waiting_since(&self) -> Option<Tick> {
        let pending = self.clients.iter().filter_map(|client| client.pending);
        pending.filter(|request| !request.pinned).filter_map(|it| it.liveness_start).min()
    }

    /// True if the cluster is required to make progress. Enough nodes must be up and fully
    /// connected, and their disks must be healthy. The network must be lossless and fast enough for
    /// the timeouts. Always false under manual delivery, where progress depends on the user.
    fn is_stable(&self) -> bool {
        !self.kernel.setup.is_manual
            && self.kernel.setup.network.loss.numerator == 0
            && self.lossy_links().next().is_none()
            && !self.network.rules.prevents_progress()
            && self.is_timely()
            && self.has_live_group(&|_| true)
    }

    /// True if some connected group of healthy nodes can make progress and satisfies `accepts`.
    fn has_live_group(&self, accepts: &dyn Fn(&[NodeId]) -> bool) -> bool {
        let is_working =
            |node: &NodeId| self.nodes.is_up(*node) && self.nodes.host(*node).disk.is_healthy();
        let up: Vec<NodeId> = self.nodes.ids().filter(is_working).collect();
        let protocol = self.kernel.setup.protocol;
        let can_progress =
            |group: &[NodeId]| !group.is_empty() && protocol.can_progress(self.cluster(), group);
        if !can_progress(&up) || !self.network.links.any_cut() {
            return can_progress(&up) && accepts(&up);
        }
        if self.kernel.setup.network.transport == Transport::Broadcast
            && !self.is_cleanly_partitioned(&up)
        {
            return false;
        }
        let mut groups = up.iter().map(|center| self.clique_around(*center, &up));
        groups.any(|group| can_progress(&group) && accepts(&group))
    }

    /// True if the timeouts are long enough for the message delay and disk latency.
    fn is_timely(&self) -> bool {
        let setup = &self.kernel.setup;
        let delay = setup.network.delay.1.max(self.network.links.max_delay_override());
        let count = if self.nodes.has_overrides { self.nodes.len() } else { 0 };
        let slow_disks = self.hosts().iter().take(count).filter_map(Host::disk_latency);
        let disk = slow_disks.fold(setup.disk.1, |slowest, (_, max)| slowest.max(max));
        self.all_parameters().all(|it| setup.protocol.is_timely(it, self.nodes.len(), delay, disk))
    }

    /// True if the cut links split the nodes into fully isolated groups. In a partial partition,
    /// the groups are not well defined, so a broadcast protocol is not required to make progress.
    fn is_cleanly_partitioned(&self, up: &[NodeId]) -> bool {
        up.iter().all(|center| {
            let group = self.clique_around(*center, up);
            let outsiders = up.iter().filter(|node| !group.contains(node));
            outsiders.copied().all(|outsider| {
                let is_cut = |one, other| self.network.links.is_cut(one, other);
                group.iter().all(|node| is_cut(*node, outsider) && is_cut(outsider, *node))
            })
        })
    }

    /// Greedily builds a fully connected group of nodes that contains `center`.
    fn clique_around(&self, center: NodeId, up: &[NodeId]) -> Vec<NodeId> {
        let mut group = vec![center];
        for node in up.iter().copied().filter(|node| *node != center) {
            if group.iter().all(|other| self.network.links.are_connected(node, *other)) {
                group.push(node);
            }
        }
        group
    }
}
