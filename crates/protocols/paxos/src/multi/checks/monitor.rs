//! The Multi-Paxos monitor, which checks the properties.
//!
//! The monitor counts votes by inspecting the disks, independently of the leaders, and applies
//! chosen commands to a reference state machine. Servers never read the monitor's state.

use std::ops::RangeInclusive;

use quorate_core::{
    Cluster, Command, DeliveredContent, FaultState, LivenessGoal, NodeId, NodeSet, Observation,
    Operation, Outcome, PropertyReport, RequestId, SharedVec, SortedMap, StableHash, StateMachine,
    Text, Unhashed, text,
};

use crate::multi::checks::assumptions::has_quorums;
use crate::multi::checks::lemmas::Lemmas;
use crate::multi::checks::properties as property;
use crate::multi::message::Message;
use crate::multi::settings::Settings;
use crate::multi::state::ballot::Ballot;
use crate::multi::state::log::Slots;
use crate::multi::state::members::{QuorumConfig, QuorumSizes};
use crate::multi::state::{Decree, Disk, MultiPaxos, Proposal};

type Servers<'a> = Cluster<'a, MultiPaxos>;

/// The state needed to check the properties.
#[derive(Clone, Debug, Default, StableHash)]
pub struct Monitor {
    /// One record per server, by index.
    servers: Vec<ServerRecord>,
    /// One record per slot, starting at slot 1.
    slots: SharedVec<Slot>,
    /// The reference state machine, with the contiguous prefix of chosen slots applied.
    state: StateMachine,
    config: QuorumConfig,
    /// The digest of the reference state after each slot.
    state_digests: SharedVec<u64>,
    /// The highest slot whose result may have been exposed to a client.
    observed_slot: u64,
    /// Maps each client to the sequence number of its latest read and the value of `observed_slot`
    /// when that read was issued.
    latest_reads: SortedMap<NodeId, (u32, u64)>,
    lemmas: Lemmas,
}

/// The record of one server.
#[derive(Clone, Debug, Default, StableHash)]
struct ServerRecord {
    /// The contents of the server's disk.
    disk: Disk,
    /// The highest ballot that the server has sent in a Promise or an Accepted message.
    highest_ballot_sent: Ballot,
    /// The highest ballot promised since the server last started.
    promised: Ballot,
    /// The last executed slot. The `state` field is the expected result of executing the server's
    /// log up to this slot.
    executed: u64,
    state: StateMachine,
    /// True if the server has handled an event since it last started.
    has_handled_event: bool,
    /// True if the server is a leader.
    is_leader: bool,
    /// The last slot that the server has announced as chosen. It only saves repeated checks.
    announced: Unhashed<u64>,
    /// The last slot that the server has ever executed and had the time to persist. It affects
    /// only deadlines.
    ever_executed: Unhashed<u64>,
}

/// The record of one slot.
#[derive(Clone, Debug, Default, StableHash)]
struct Slot {
    ballots: Vec<Tally>,
    /// The proposal that a quorum accepted in one ballot.
    chosen: Option<Decree>,
    /// The value delivered by the first server that executed this slot.
    delivered: Option<DeliveredContent>,
}

/// The proposal and the votes for one slot in one ballot.
#[derive(Clone, Debug, StableHash)]
struct Tally {
    ballot: Ballot,
    proposed: Option<Decree>,
    accepted: Option<Decree>,
    voters: NodeSet,
}

impl quorate_core::PropertyMonitor<MultiPaxos> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, MultiPaxos>,
        cluster: &Servers<'_>,
        report: &mut PropertyReport,
    ) {
        if self.config.nodes == 0 {
            self.config.nodes = cluster.len() as u16;
            self.config.quorums = QuorumSizes::new(cluster.parameters);
        }
        self.lemmas.observe(observation, cluster, report);
        match *observation {
            Observation::Started { node } => self.record_start(node, cluster, report),
            Observation::Stepped { node } => self.record_step(node, cluster, report),
            Observation::Durable { node } => self.record_disk(node, cluster, report),
            Observation::Sent { from, message, .. } => {
                self.record_sent(from, message, cluster, report);
            }
            Observation::Delivered { node, delivery } => {
                let slot = self.slot_mut(delivery.slot);
                let first = slot.map(|slot| *slot.delivered.get_or_insert(delivery.content));
                if first != Some(delivery.content) {
                    report.violated(
                        property::R1,
                        text!(
                            "{node} and another server executed different commands in slot {slot}",
                            slot = delivery.slot,
                        ),
                    );
                }
            }
            Observation::Requested { command, .. } => {
                if let Operation::Get { .. } = command.operation {
                    let read_start = (command.id.sequence, self.observed_slot);
                    self.latest_reads.insert(command.id.client, read_start);
                }
            }
            Observation::Replied { node, request, outcome: Outcome::Done(_), .. } => {
                report.check(property::READ_FRESH, self.record_response(node, request, cluster));
                report.reached(property::PROGRESS);
            }
            Observation::Replied { .. } | Observation::Crashed { .. } => {}
        }
    }

    /// Judges by the chosen membership changes. A configuration takes over only once one of the
    /// connected servers has executed the last slot before it, because only its predecessor's
    /// quorums can tell what was chosen until then. A server that forgets that slot is no excuse.
    fn can_progress(&self, _: &Servers<'_>, connected: &[NodeId]) -> Option<bool> {
        let records = connected.iter().filter_map(|node| self.servers.get(node.index()));
        let executed = records.map(|it| it.executed.max(*it.ever_executed)).max()?;
        Some(has_quorums(&self.config, executed + 1, connected.iter().copied().collect()))
    }

    fn obstruction(
        &self,
        _: LivenessGoal,
        _: &Cluster<'_, MultiPaxos>,
        faults: &dyn FaultState,
    ) -> Option<Text> {
        faults.stalled_leader()
    }
}

impl Monitor {
    /// Records a client response. Returns a violation if it is a stale read.
    fn record_response(
        &mut self,
        node: NodeId,
        request: RequestId,
        cluster: &Servers<'_>,
    ) -> Option<Text> {
        let executed = cluster.volatile(node).map_or(0, |server| server.last_executed);
        self.observed_slot = self.observed_slot.max(executed);
        let (sequence, observed_slot) = *self.latest_reads.get(&request.client)?;
        let is_stale = sequence == request.sequence && observed_slot > executed;
        is_stale.then(|| {
            text!(
                "{node} served a stale read from its state as of slot {executed}: a client had \
                 already seen the result of slot {observed}",
                observed = observed_slot
            )
        })
    }

    fn server_mut(&mut self, node: NodeId) -> &mut ServerRecord {
        let index = node.index();
        if self.servers.len() <= index {
            self.servers.resize_with(index + 1, ServerRecord::default);
        }
        &mut self.servers[index]
    }

    /// The commands that were chosen in the slots up to and including `last`.
    pub(crate) fn chosen_commands(&self, last: u64) -> impl Iterator<Item = Command> {
        self.slots.iter().take(last as usize).filter_map(|slot| match slot.chosen? {
            Decree::Command(command) => Some(command),
            Decree::NoOp | Decree::Member(..) => None,
        })
    }

    fn slot_mut(&mut self, slot: u64) -> Option<&mut Slot> {
        let position = slot.checked_sub(1)? as usize;
        while self.slots.len() <= position {
            self.slots.push(Slot::default());
        }
        self.slots.get_mut(position)
    }

    // ---- Disks

    /// Records a server start and checks that its earlier promises survived the crash.
    fn record_start(&mut self, node: NodeId, cluster: &Servers<'_>, report: &mut PropertyReport) {
        let Some(disk) = cluster.image(node) else { return };
        self.record_initial_disk(disk);
        self.record_disk(node, cluster, report);
        let record = self.server_mut(node);
        report.check(
            property::A1,
            promise_decreased(node, record.highest_ballot_sent, disk.promised),
        );
        (record.promised, record.is_leader, record.has_handled_event) =
            (disk.promised, false, false);
        record.executed = disk.snapshot.slot;
        *record.announced = disk.snapshot.slot;
        record.state = disk.snapshot.state.clone();
    }

    /// Records the slots that a server's initial durable state marks as chosen.
    fn record_initial_disk(&mut self, disk: &Disk) {
        for slot in self.state_digests.len() as u64 + 1..=disk.chosen() {
            if let Some(Proposal { decree, .. }) = disk.accepted.get(slot).copied()
                && let Some(slot) = self.slot_mut(slot)
            {
                slot.chosen.get_or_insert(decree);
            }
        }
    }

    /// Records the changes to a disk. To keep this fast, it skips the chosen prefix, where votes
    /// are rare. Those votes are counted from Accepted messages ([`Self::record_accepted`]).
    fn record_disk(&mut self, node: NodeId, cluster: &Servers<'_>, report: &mut PropertyReport) {
        let Some(disk) = cluster.image(node) else { return };
        let record = self.server_mut(node);
        *record.ever_executed = disk.chosen().max(*record.ever_executed);
        let before = std::mem::replace(&mut record.disk, disk.clone());
        if !disk.accepted.shares_storage_with(&before.accepted) {
            let chosen_up_to = disk.chosen().max(disk.accepted.compacted_up_to);
            for slot in
                chosen_up_to + 1..=disk.accepted.last_slot().max(before.accepted.last_slot())
            {
                let old = before.accepted.get(slot);
                let new = disk.accepted.get(slot);
                let old_ballot = old.map_or(Ballot::NONE, |old| old.ballot);
                match new {
                    Some(new) if old_ballot <= new.ballot => {
                        if old != Some(new) {
                            let promised = before.promised;
                            report.check(
                                property::A2,
                                accepted_below_promise(node, slot, new.ballot, promised),
                            );
                            self.record_vote(node, slot, *new, report);
                        }
                    }
                    None if old.is_none() => {}
                    Some(_) | None => {
                        report.violated(
                            property::A3,
                            text!(
                                "the proposal that {node} accepted in slot {slot} is not on its \
                                 disk"
                            ),
                        );
                    }
                }
            }
            self.apply_chosen(cluster);
        }
        let dropped = prematurely_compacted_slot(disk, cluster);
        let describe = |slot: u64| {
            text!(
                "{node} discarded slot {slot} without a snapshot of it, although some server has \
                 not executed that slot yet"
            )
        };
        report.check(property::GCSAFE, dropped.map(describe));
    }

    fn record_vote(
        &mut self,
        node: NodeId,
        slot: u64,
        proposal: Proposal,
        report: &mut PropertyReport,
    ) {
        let Proposal { ballot, decree } = proposal;
        let quorum_size = self.config.quorum_sizes(slot).1;
        let non_members = self.config.members.non_members(slot);
        let Some(slot_record) = self.slot_mut(slot) else { return };
        let tally = slot_record.tally_mut(ballot);
        let is_split = *tally.accepted.get_or_insert(decree) != decree;
        tally.voters = tally.voters.with(node);
        let has_quorum = |tally: &&Tally| tally.voters.difference(non_members).len() >= quorum_size;
        if has_quorum(&&*tally) {
            slot_record.chosen.get_or_insert(decree);
        }
        // Once a value is chosen, every higher ballot must propose the same value.
        let conflicting_ballot = |chosen: &Tally| {
            let differs = |tally: &&Tally| {
                tally.ballot > chosen.ballot
                    && tally.accepted.is_some()
                    && tally.accepted != chosen.accepted
            };
            slot_record.ballots.iter().find(differs).map(|tally| tally.ballot)
        };
        let conflict = slot_record.ballots.iter().filter(has_quorum).find_map(conflicting_ballot);
        if is_split {
            report.violated(
                property::A4,
                text!("two different commands with ballot {ballot} were accepted in slot {slot}"),
            );
        }
        if let Some(conflict) = conflict {
            report.violated(
                property::A5,
                text!(
                    "a command other than the chosen one was accepted in slot {slot} with ballot \
                     {ballot}",
                    ballot = conflict
                ),
            );
        }
    }

    /// Applies chosen slots to the reference state machine, up to the first gap.
    fn apply_chosen(&mut self, cluster: &Servers<'_>) {
        while let Some(slot) = self.slots.get(self.state_digests.len())
            && let Some(decree) = slot.chosen
        {
            let slot = self.state_digests.len() as u64 + 1;
            match decree {
                Decree::NoOp => {}
                Decree::Command(command) => _ = self.state.apply_once(&command),
                Decree::Member(node, joins) => {
                    let first = slot + Settings::of(cluster.parameters).window;
                    self.config.members.apply_change(node, joins, first, cluster.len());
                }
            }
            self.state_digests.push(self.state.fingerprint());
        }
    }

    /// The length of the chosen prefix of the log, and the membership that it determines.
    pub(crate) const fn chosen_prefix(&self) -> (u64, &QuorumConfig) {
        (self.state_digests.len() as u64, &self.config)
    }

    /// The digest of the reference state after `slot`, if known.
    fn state_after(&self, slot: u64) -> Option<u64> {
        let position = usize::try_from(slot.checked_sub(1)?).ok()?;
        self.state_digests.get(position).copied()
    }

    // ---- Steps and messages

    fn record_step(&mut self, node: NodeId, cluster: &Servers<'_>, report: &mut PropertyReport) {
        let Some((server, disk)) = cluster.state(node) else { return };
        let is_leader = server.role.is_leader();
        let record = self.server_mut(node);
        report.check(property::A1, promise_decreased(node, record.promised, disk.promised));
        if is_leader && !record.is_leader {
            report.check(property::LED_BY_MEMBER, non_member_leader(server));
            report.reached(property::LEADER_ELECTED);
        }
        let has_executed = server.last_executed != record.executed;
        if has_executed || !record.has_handled_event {
            report.check(property::QUORUMS_INTERSECT, disjoint_quorums(server, cluster.len()));
        }
        (record.promised, record.is_leader, record.has_handled_event) =
            (disk.promised, is_leader, true);
        if has_executed {
            self.record_executed(node, server, disk, report);
        }
        // A crash may discard the decisions of a write that is still pending.
        let record = self.server_mut(node);
        if record.disk.chosen() == disk.chosen() {
            *record.ever_executed = server.last_executed.max(*record.ever_executed);
        }
    }

    /// Checks a server's state after it has executed slots or installed a snapshot.
    fn record_executed(
        &mut self,
        node: NodeId,
        server: &MultiPaxos,
        disk: &Disk,
        report: &mut PropertyReport,
    ) {
        let record = self.server_mut(node);
        let before = record.executed;
        let after = server.last_executed;
        if after < before {
            report.violated(
                property::R4,
                text!("the last executed slot of {node} decreased from {before} to {after}"),
            );
        }
        let is_replayable = record.execute_up_to(after, Slots::of(server, disk));
        // Replaying a log with a gap would skip the same slots as the server did.
        let is_complete =
            is_replayable && (before + 1..=after).all(|slot| server.decisions.contains(slot));
        let expected = if is_complete { None } else { self.state_after(after) };
        let record = self.server_mut(node);
        let actual = server.state_machine.fingerprint();
        let is_as_replayed = record.state.fingerprint() == actual;
        let differs = match expected {
            Some(expected) => expected != actual,
            None => is_replayable && !is_as_replayed,
        };
        if !is_as_replayed {
            record.state = server.state_machine.clone();
        }
        if differs {
            report.violated(
                property::R3,
                text!(
                    "the state of {node} differs from the result of applying slots 1 to {slot}",
                    slot = after
                ),
            );
        }
        let applied_count = self.state_digests.len() as u64;
        let is_undecided = |slot: &u64| {
            let slot_record = self.slots.get(*slot as usize - 1);
            *slot > applied_count && slot_record.is_none_or(|record| record.chosen.is_none())
        };
        if let Some(slot) = (before + 1..=after).find(is_undecided) {
            report.violated(
                property::R2,
                text!("{node} executed past slot {slot}, which is not chosen yet"),
            );
        }
    }

    fn record_sent(
        &mut self,
        from: NodeId,
        message: &Message,
        cluster: &Servers<'_>,
        report: &mut PropertyReport,
    ) {
        match message {
            Message::Accept { ballot, first_slot, decrees, chosen } => {
                report.check(property::R1, self.record_announcement(from, *ballot, *chosen));
                for (slot, decree) in (*first_slot..).zip(decrees) {
                    let Some(slot_record) = self.slot_mut(slot) else { continue };
                    let tally = slot_record.tally_mut(*ballot);
                    if *tally.proposed.get_or_insert(*decree) != *decree {
                        report.violated(
                            property::C1,
                            text!(
                                "{node} proposed two different commands in slot {slot} with ballot \
                                 {ballot}",
                                node = from,
                                ballot = *ballot
                            ),
                        );
                    }
                }
                let last = (first_slot + decrees.len() as u64).saturating_sub(1);
                let window = Settings::of(cluster.parameters).window;
                let executed =
                    cluster.volatile(from).map_or(u64::MAX, |server| server.last_executed);
                if last > executed.saturating_add(window) {
                    report.violated(
                        property::R5,
                        text!(
                            "{node} proposed a command in slot {slot} before that slot's \
                             membership was determined",
                            node = from,
                            slot = last
                        ),
                    );
                }
            }
            Message::Heartbeat { ballot, chosen, .. } => {
                report.check(property::R1, self.record_announcement(from, *ballot, *chosen));
            }
            Message::Promise { ballot, .. } => {
                let record = self.server_mut(from);
                record.highest_ballot_sent = record.highest_ballot_sent.max(*ballot);
            }
            Message::Accepted { ballot, first_slot, last_slot } => {
                self.record_accepted(from, *ballot, *first_slot..=*last_slot, cluster, report);
            }
            Message::Prepare { .. }
            | Message::Nack { .. }
            | Message::HeartbeatResponse { .. }
            | Message::Learn(_)
            | Message::PreVote { .. }
            | Message::PreVoteGranted { .. } => {}
        }
    }

    /// Records that a leader announces the slots up to `last` as chosen. A follower then executes
    /// whatever it accepted in that leader's ballot, so none of those proposals may have lost.
    fn record_announcement(&mut self, node: NodeId, ballot: Ballot, last: u64) -> Option<Text> {
        let previous = std::mem::replace(&mut *self.server_mut(node).announced, last);
        for slot in previous + 1..=last {
            let record = self.slots.get(slot as usize - 1)?;
            if let Some(tally) = record.ballots.iter().find(|tally| tally.ballot == ballot)
                && let (Some(proposed), Some(chosen)) = (tally.proposed, record.chosen)
                && proposed != chosen
            {
                return Some(text!(
                    "{node} announced slot {slot} as chosen, but its proposal with ballot {ballot} \
                     is not the chosen command"
                ));
            }
        }
        None
    }

    /// Records an Accepted message for `slots`.
    fn record_accepted(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        slots: RangeInclusive<u64>,
        cluster: &Servers<'_>,
        report: &mut PropertyReport,
    ) {
        let Some(disk) = cluster.image(from) else { return };
        let record = self.server_mut(from);
        let highest_ballot_sent = record.highest_ballot_sent;
        record.highest_ballot_sent = highest_ballot_sent.max(ballot);
        report.check(
            property::A2,
            accepted_below_promise(from, *slots.start(), ballot, highest_ballot_sent),
        );
        let lost_vote = |slot: u64| {
            text!(
                "the proposal that {node} accepted in slot {slot} is not on its disk",
                node = from
            )
        };
        let chosen_up_to = disk.chosen().max(disk.accepted.compacted_up_to);
        for slot in slots {
            let stored = disk.accepted.get(slot);
            if slot > chosen_up_to {
                if stored.is_none_or(|stored| stored.ballot < ballot) {
                    report.violated(property::A3, lost_vote(slot));
                }
                continue;
            }
            let Some(slot_record) = self.slot_mut(slot) else { continue };
            let chosen = slot_record.chosen;
            let proposed = slot_record.tally_mut(ballot).proposed;
            if let Some(decree) = proposed {
                self.record_vote(from, slot, Proposal { ballot, decree }, report);
            }
            // The accepted proposal may since have been overwritten by a higher-ballot proposal.
            let differs =
                chosen.is_some_and(|chosen| stored.is_some_and(|stored| stored.decree != chosen));
            if ballot < highest_ballot_sent && differs {
                report.violated(property::A3, lost_vote(slot));
            }
        }
        self.apply_chosen(cluster);
    }
}

impl ServerRecord {
    /// Applies the server's log entries up to `last`. Returns false if the entries are unavailable,
    /// for example after a snapshot was installed.
    fn execute_up_to(&mut self, last: u64, slots: Slots<'_>) -> bool {
        let first = std::mem::replace(&mut self.executed, last) + 1;
        let is_replayable = first <= last && slots.accepted.compacted_up_to < first;
        for slot in (first..=last).filter(|_| is_replayable) {
            if let Some(Decree::Command(command)) = slots.get(slot).map(|stored| stored.decree) {
                let _ = self.state.apply_once(&command);
            }
        }
        is_replayable
    }
}

impl Slot {
    fn tally_mut(&mut self, ballot: Ballot) -> &mut Tally {
        let existing = self.ballots.iter().position(|tally| tally.ballot == ballot);
        let position = existing.unwrap_or_else(|| {
            let voters = NodeSet::default();
            self.ballots.push(Tally { ballot, proposed: None, accepted: None, voters });
            self.ballots.len() - 1
        });
        &mut self.ballots[position]
    }
}

/// Detects premature compaction. Returns the last compacted slot if the local snapshot does not
/// cover it and some server has not executed it.
fn prematurely_compacted_slot(disk: &Disk, cluster: &Servers<'_>) -> Option<u64> {
    let log = &disk.accepted;
    if log.compacted_up_to <= disk.snapshot.slot {
        return None;
    }
    let executed = |node: NodeId| match cluster.volatile(node) {
        Some(server) => server.last_executed,
        None => cluster.image(node).map_or(0, Disk::chosen),
    };
    cluster.nodes().any(|node| executed(node) < log.compacted_up_to).then_some(log.compacted_up_to)
}

/// Returns a violation if a server's promised ballot decreased.
fn promise_decreased(node: NodeId, before: Ballot, after: Ballot) -> Option<Text> {
    (after < before)
        .then(|| text!("the promised ballot of {node} decreased from {before} to {after}"))
}

/// Returns a violation if a server accepted a ballot below its promise.
fn accepted_below_promise(
    node: NodeId,
    slot: u64,
    ballot: Ballot,
    promised: Ballot,
) -> Option<Text> {
    (ballot < promised).then(|| {
        text!(
            "{node} accepted a proposal with ballot {ballot} in slot {slot} after promising ballot \
             {promised}"
        )
    })
}

/// Returns a violation if a server's quorum sizes do not guarantee quorum intersection.
fn disjoint_quorums(server: &MultiPaxos, nodes: usize) -> Option<Text> {
    let config = &server.config;
    let non_members = config.members.non_members(server.last_executed + 1).len();
    let members = nodes.saturating_sub(non_members).max(1);
    let (promises, accepts) = config.quorums.sizes(members);
    (!config.quorums.always_intersect(members)).then(|| {
        text!(
            "with {count} member, quorums of {promises} (phase 1) and {accepts} (phase 2) may not \
             intersect"
                | "with {count} members, quorums of {promises} (phase 1) and {accepts} (phase 2) \
                   may not intersect",
            count = members
        )
    })
}

/// Returns a violation if a leader is not a member of its own configuration.
fn non_member_leader(server: &MultiPaxos) -> Option<Text> {
    let next = server.last_executed + 1;
    let is_member = server.config.members.is_member(server.me, next);
    (!is_member).then(|| {
        text!(
            "{node} became leader although it is not a member as of slot {slot}",
            node = server.me,
            slot = next
        )
    })
}
