//! The properties of Raft. Their names come from the Raft paper, Ongaro's thesis and the published
//! specifications.
//!
//! Three plausible invariants are omitted because a correct Raft implementation can violate them:
//!
//! - A candidate whose log is more up-to-date than a voter's has every committed entry.
//!   This is guaranteed only for candidates that win the election.
//! - A server has persisted every entry that it knows to be committed. In fact, a leader may commit
//!   an entry while its own write is still pending.
//! - `VotesGrantedInv` from etcdraft.tla.
//!
//! `LogInv` (committed prefixes agree) is not checked separately. A server commits and applies an
//! entry in the same step, so `StateMachineSafety` is equivalent.

use quorate_core::time::MILLISECOND;
use quorate_core::{
    Cluster, Command, Delivery, FaultState, LivenessGoal, NO_CLIENT, NodeId, NodeSet, Observation,
    Operation, OperationResult, Outcome, Parameters, Phrase, PropertyReport, RequestId, Text, Tick,
    majority, phrase, text,
};

use crate::checks::monitor::{
    AppliedEntry, Monitor, ObservedEntry, ReadRecord, ServerChange, ServerRecord, has_entry,
    initial_configuration,
};
use crate::checks::progress::election_livelock;
use crate::checks::step_checks::{
    check_append_only, check_ordering, no_append_in_transfer, persist_before_send, pre_vote_quorum,
    transfer_target_is_ready, transfer_target_skips_pre_vote, vote_in_message, vote_not_withheld,
};
use crate::checks::stuck_followers::lags_behind;
use crate::message::Message;
use crate::settings::{ReadMode, Settings};
use crate::state::configuration::{Configurations, intersection};
use crate::state::{Disk, Raft};

pub(crate) type RaftCluster<'a> = Cluster<'a, Raft>;

quorate_core::properties! {
    ELECTION_SAFETY = always "ElectionSafety" from "Raft §5.2, Figure 3":
        "Election Safety: at most one leader is elected in each term.";
    VOTE_ONCE = always "VoteOnce" from "Raft §5.2":
        "A server votes for at most one candidate per term, even across restarts.";
    LEADER_APPEND_ONLY = always "LeaderAppendOnly" from "Raft §5.3, Figure 3":
        "Leader Append-Only: a leader never overwrites or deletes entries in its own log.";
    LOG_MATCHING = always "LogMatching" from "Raft §5.3, Figure 3":
        "Log Matching: two logs that have an entry with the same index and term are identical up \
         to that index.";
    LEADER_COMPLETENESS = always "LeaderCompleteness" from "Raft §5.4, Figure 3":
        "Leader Completeness: a leader has every entry that was committed in earlier terms.";
    STATE_MACHINE_SAFETY = always "StateMachineSafety" from "Raft §5.4.3, Figure 3":
        "State Machine Safety: no two servers apply different entries at the same index, and \
         no server applies an entry before a leader has committed it.";
    COMMIT_QUORUM = always "CommitQuorum" from "Raft §5.3":
        "A leader commits an entry only when a majority has it on disk.";
    QUORUM_LOG = always "QuorumLog" from "etcdraft.tla, QuorumLogInv":
        "Every majority includes a server that has all committed entries on disk.";
    ORDER = always "Order" from "Raft Figure 2":
        "Snapshot index ≤ lastApplied ≤ commitIndex ≤ last log index. The terms in a log never \
         decrease, currentTerm never decreases, and commitIndex decreases only on restart.";
    PERSIST_BEFORE_SEND = always "PersistBeforeSend" from "Raft Figure 2":
        "A server sends a vote or an acknowledgment only after persisting the corresponding state.";
    SESSION_ONCE = always "SessionOnce" from "Thesis §6.3":
        "Each client request is applied at most once, and all responses to it are identical.";
    LEADER_ELECTED = sometimes "LeaderElected" from "Raft §5.2":
        "Some server wins an election.";
    PROGRESS = eventually "Progress" from "Raft §5.6"
        pending ClientRequest within progress_time_limit:
        "A waiting client gets a response within a time limit, as long as a majority is up and \
         connected and message delays are short relative to the timeouts.";
    PRE_VOTE_QUORUM = always "PreVoteQuorum" from "Thesis §9.6":
        "With PreVote, a new term starts only after a majority has granted pre-votes, or through a \
         leadership transfer.";
    TRANSFER_READY = always "TransferReady" from "Thesis §3.10":
        "During a transfer, the leader appends nothing and sends TimeoutNow only after the target \
         has caught up. The target skips PreVote.";
    ELECTION_SAFETY_INV = always "ElectionSafetyInv" from "etcdraft.tla, ElectionSafetyInv":
        "Entries from a leader's term never extend past the end of that leader's log on any \
         server.";
    CONFIG_CHAIN = always "ConfigChain" from "Thesis §4.1, §4.3; Ongaro, raft-dev, 2015":
        "A server uses the latest configuration in its log. Each change affects one voter or uses \
         joint consensus. A leader must first commit the previous change and an entry from its own \
         term.";
    SNAPSHOT_HASH = always "SnapshotHash" from "Thesis §5.1":
        "A snapshot's state, sessions and configuration equal the result of applying the committed \
         entries up to its index.";
    READ_FRESH = always "ReadFresh" from "Thesis §6.4":
        "A ReadIndex or lease read reflects every write committed before the read began (leases \
         assume bounded clock drift). A local read reflects some committed state.";
    VOTE_NOT_WITHHELD = always "VoteNotWithheld" from "Raft Figure 2, RequestVote 2":
        "A server that has voted for a candidate, or is following it, never rejects the candidate \
         for that reason.";
    #[allow(dead_code, reason = "the host reports halts")]
    NO_ERRORS = always "NoErrors" from "Quorate":
        "No server halts on a failed assertion.";
    CATCH_UP = eventually "CatchUp" from "Raft §5.3, §7"
        pending PerNode within progress_time_limit:
        "The repair of a follower's log makes progress within a time limit, as long as the \
         follower lacks committed entries and is connected to the leader.";
}

/// The minimum number of election timeouts that fit within the time limit of the `Progress`
/// property.
const MIN_ELECTION_ATTEMPTS: Tick = 12;

/// The time limit of the `Progress` property. It allows for several consecutive split votes, and
/// for a client to find the leader by trying each server in turn.
fn progress_time_limit(parameters: &Parameters, nodes: usize) -> Tick {
    let Settings { election_min, election_max, reads, lease, .. } = Settings::of(parameters);
    let lease = if reads == ReadMode::Lease { lease } else { 0 };
    MIN_ELECTION_ATTEMPTS * election_max.max(election_min)
        + 2 * lease
        + nodes as Tick * 700 * MILLISECOND
}

/// Returns true if split votes are unlikely to continue until the time limit of `Progress` expires.
/// `hop` is the time to persist a vote and send one message.
///
/// If only a bare majority is up, an election fails whenever a second server times out within one
/// hop of the first. The timeout range must therefore span one hop for each server in the majority,
/// plus one hop as a margin. The range may be proportionally narrower if the time limit allows more
/// than [`MIN_ELECTION_ATTEMPTS`] attempts.
pub(crate) fn resolves_split_votes(parameters: &Parameters, nodes: usize, hop: Tick) -> bool {
    let Settings { election_min, election_max, .. } = Settings::of(parameters);
    let timeout_range = election_max.saturating_sub(election_min);
    let attempts = progress_time_limit(parameters, nodes) / election_max.max(1);
    hop <= timeout_range
        && hop * (majority(nodes) as Tick + 1) * MIN_ELECTION_ATTEMPTS <= timeout_range * attempts
}

impl quorate_core::PropertyMonitor<Raft> for Monitor {
    fn observe(
        &mut self,
        observation: &Observation<'_, Raft>,
        cluster: &RaftCluster<'_>,
        report: &mut PropertyReport,
    ) {
        match *observation {
            Observation::Started { node } => {
                let Some(disk) = cluster.durable(node) else { return };
                let mut change = ServerChange::empty(node, cluster.volatile(node), disk);
                self.record_start(&mut change, cluster);
                self.check_change(&change, cluster, report);
            }
            Observation::Stepped { node } => {
                if let Some((server, disk)) = cluster.state(node)
                    && self.is_changed(node, server, disk)
                {
                    self.check_step(node, server, disk, cluster, report);
                }
            }
            Observation::Durable { node } => {
                self.record_durable(node, cluster);
                report.check(QUORUM_LOG, self.check_quorum_log(Some(node), cluster));
            }
            Observation::Crashed { node } => {
                self.stuck_followers.interrupt(node, report);
                self.repairs.reset(cluster);
                report.check(QUORUM_LOG, self.check_quorum_log(Some(node), cluster));
            }
            Observation::Sent { from, to, message } => {
                self.record_sent(from, to, message);
                self.repairs.on_sent(from, to, message, cluster, report);
                if let Message::AppendRejected { rejected_index, .. } = *message
                    && lags_behind(from, to, cluster)
                {
                    self.stuck_followers.on_rejection(from, rejected_index, report);
                }
                if self.needs_check(from, message, cluster) {
                    report.check(VOTE_ONCE, self.check_vote_once(from, to, message));
                    report.check(VOTE_NOT_WITHHELD, vote_not_withheld(from, to, message));
                    report.check(TRANSFER_READY, transfer_target_skips_pre_vote(from, cluster));
                    let violation = persist_before_send(from, to, message, cluster);
                    report.check(PERSIST_BEFORE_SEND, violation);
                    report.check(
                        TRANSFER_READY,
                        transfer_target_is_ready(from, to, message, cluster),
                    );
                }
            }
            Observation::Delivered { node, delivery } => {
                report.check(STATE_MACHINE_SAFETY, self.check_state_machine_safety(node, delivery));
                let command = delivery.command().filter(|command| command.id.client != NO_CLIENT);
                report.check(
                    SESSION_ONCE,
                    command.and_then(|command| self.check_applied_once(&command, delivery)),
                );
            }
            Observation::Replied { node, request, outcome: Outcome::Done(response), .. } => {
                match self.request_mut(request).and_then(|request| request.read) {
                    Some(read) => {
                        report.check(
                            READ_FRESH,
                            self.check_read_freshness(node, read, response, cluster),
                        );
                    }
                    None => report.check(SESSION_ONCE, self.consistent_response(request, response)),
                }
                report.reached(PROGRESS);
            }
            Observation::Requested { command, .. } => self.record_read(command, cluster),
            Observation::Replied { .. } => {}
        }
    }

    fn waiting_nodes(&self, _: usize) -> NodeSet {
        self.stuck_followers.pending()
    }

    fn can_progress(&self, cluster: &RaftCluster<'_>, connected: &[NodeId]) -> Option<bool> {
        Some(self.is_sufficient(connected.iter().copied().collect(), cluster))
    }

    fn obstruction(
        &self,
        goal: LivenessGoal,
        cluster: &RaftCluster<'_>,
        faults: &dyn FaultState,
    ) -> Option<Text> {
        let Some(follower) = goal.node else {
            return faults.stalled_leader().or_else(|| election_livelock(cluster, faults));
        };
        self.stuck_followers.obstruction(follower, cluster, faults)
    }

    fn unmet_precondition(
        &self,
        property: usize,
        cluster: &RaftCluster<'_>,
    ) -> Option<&'static Phrase<0>> {
        let mut settings = cluster.node_parameters().map(Settings::of);
        match property {
            PRE_VOTE_QUORUM if settings.all(|settings| !settings.pre_vote) => {
                Some(phrase!("PreVote is disabled"))
            }
            READ_FRESH if settings.all(|settings| settings.reads == ReadMode::Log) => {
                Some(phrase!("reads go through the log"))
            }
            _ => None,
        }
    }
}

impl Monitor {
    fn check_step(
        &mut self,
        node: NodeId,
        server: &Raft,
        disk: &Disk,
        cluster: &RaftCluster<'_>,
        report: &mut PropertyReport,
    ) {
        let mut change = ServerChange::empty(node, Some(server), disk);
        self.record_step(&mut change, server, cluster);
        self.check_change(&change, cluster, report);
        if self.checked_commit_index != self.committed.len() as u64 {
            report.check(QUORUM_LOG, self.check_quorum_log(None, cluster));
        }
    }

    /// Checks the properties that a change to one server can violate. Most steps only append or
    /// commit entries, so each check runs only if the change can affect its result.
    fn check_change(
        &mut self,
        change: &ServerChange<'_>,
        cluster: &RaftCluster<'_>,
        report: &mut PropertyReport,
    ) {
        let has_new_members = change.was_leader && change.replaced_configuration_index.is_some();
        if change.became_leader || has_new_members {
            let members = change.server.map_or_default(Raft::members_and_joining);
            for node in cluster.nodes() {
                if node != change.node && members.contains(node) {
                    self.stuck_followers.interrupt(node, report);
                } else {
                    self.stuck_followers.forget(node, report);
                }
            }
        } else if !change.was_leader && change.new_commit_index.is_some() {
            self.stuck_followers.on_commit(change.node, report);
        }
        self.repairs.on_change(change, cluster, report);
        if change.became_leader {
            report.check(ELECTION_SAFETY, self.check_election_safety(change));
            report.reached(LEADER_ELECTED);
        }
        if change.first_new_index.is_some() {
            report.check(LOG_MATCHING, self.check_log_matching(change));
            if change.was_leader {
                report.check(LEADER_APPEND_ONLY, check_append_only(change));
                report.check(TRANSFER_READY, no_append_in_transfer(change));
            }
        }
        if change.became_leader || change.first_new_index.is_some() {
            report.check(ELECTION_SAFETY_INV, self.no_log_ahead_of_leader());
        }
        if change.became_leader || (change.was_leader && change.new_commit_index.is_some()) {
            report.check(LEADER_COMPLETENESS, self.check_leader_completeness(change, cluster));
            report.check(COMMIT_QUORUM, self.check_commit_quorum(change, cluster));
        }
        if let Some(index) = change.new_commit_index {
            report.check(STATE_MACHINE_SAFETY, self.check_commit_index(change.node, index));
        }
        if change.uses_stale_configuration || change.replaced_configuration_index.is_some() {
            report.check(CONFIG_CHAIN, self.check_config_chain(change));
        }
        if change.has_new_snapshot {
            report.check(SNAPSHOT_HASH, self.check_snapshot(change.node, cluster));
        }
        if change.term_without_pre_vote.is_some() {
            report.check(PRE_VOTE_QUORUM, pre_vote_quorum(change));
        }
        report.check(ORDER, check_ordering(change));
    }

    /// Checks that a term has at most one leader.
    fn check_election_safety(&mut self, change: &ServerChange<'_>) -> Option<Text> {
        let node = change.node;
        let term = change.disk.current_term;
        let existing = self.leaders.iter().rev().find(|(recorded_term, _)| *recorded_term == term);
        let Some((_, first)) = existing.copied() else {
            self.leaders.push((term, node));
            return None;
        };
        (first != node)
            .then(|| text!("term {term} has two leaders: {first} and {second}", second = node))
    }

    /// Checks that a server votes for at most one candidate per term, even across restarts. A
    /// candidate's vote for itself also counts.
    fn check_vote_once(&mut self, from: NodeId, to: NodeId, message: &Message) -> Option<Text> {
        let (term, candidate) = vote_in_message(from, to, message)?;
        let record = self.record_mut(from);
        // Without a quorum, terms never stop rising, so a new one must not scan the earlier votes.
        let existing = if term > *record.highest_vote_term {
            None
        } else {
            record.votes.iter().rev().find(|(recorded_term, _)| *recorded_term == term)
        };
        let Some((_, first)) = existing.copied() else {
            record.votes.push((term, candidate));
            *record.highest_vote_term = term.max(*record.highest_vote_term);
            return None;
        };
        (first != candidate).then(|| {
            text!(
                "{node} voted twice in term {term}: for {first} and for {second}",
                node = from,
                second = candidate,
            )
        })
    }

    /// Checks that if two logs have an entry with the same index and term, the entries are
    /// identical and their predecessors have the same term. All logs seen during the run are
    /// compared. By induction, the logs are then identical up to that index.
    fn check_log_matching(&mut self, change: &ServerChange<'_>) -> Option<Text> {
        let disk = change.disk;
        for index in change.first_new_index?..=disk.last_index() {
            let entry = *disk.entry(index)?;
            let observed = ObservedEntry { entry, previous_term: disk.term_at(index - 1)? };
            if self.get_or_record_entry(index, observed) != observed {
                return Some(text!(
                    "{node}'s log and another log both contain entry {index} (term {term}), but \
                     they differ at or before that entry",
                    node = change.node,
                    term = entry.term
                ));
            }
        }
        None
    }

    /// Checks that a committed entry is in the log of every leader of a later term, whether that
    /// leader was elected before or after the commit. By Log Matching, comparing one entry is
    /// enough.
    fn check_leader_completeness(
        &self,
        change: &ServerChange<'_>,
        cluster: &RaftCluster<'_>,
    ) -> Option<Text> {
        let disk = change.disk;
        let violation = |leader: NodeId, term: u64, index: u64| {
            Some(text!(
                "{node} is the leader of term {term} but lacks the committed entry {index}",
                node = leader
            ))
        };
        if change.became_leader {
            let indexes = (1..=self.committed.len()).rev();
            let mut entries =
                indexes.filter_map(|index| Some((index, *self.committed.get(index - 1)?)));
            let last = entries.find(|(_, entry)| entry.commit_term < disk.current_term);
            if let Some((index, entry)) = last
                && !has_entry(Some(disk), index as u64, entry.term)
            {
                return violation(change.node, disk.current_term, index as u64);
            }
        }
        let index = change.new_commit_index.filter(|_| change.was_leader)?;
        let is_leader = |record: &&ServerRecord| record.is_leader;
        let term = disk.term_at(index)?;
        cluster.nodes().find_map(|other| {
            let record = self.servers.get(other.index()).filter(is_leader)?;
            let is_later = record.term > disk.current_term;
            let lacks_entry = is_later && !has_entry(cluster.durable(other), index, term);
            if lacks_entry { violation(other, record.term, index) } else { None }
        })
    }

    /// Checks that all servers apply the same entry at each index.
    fn check_state_machine_safety(&mut self, node: NodeId, delivery: &Delivery) -> Option<Text> {
        let observed = AppliedEntry { term: delivery.epoch, content: delivery.content };
        let position = delivery.slot.saturating_sub(1) as usize;
        while self.applied.len() <= position {
            self.applied.push((self.applied.len() == position).then_some(observed));
        }
        let first = match *self.applied.get(position)? {
            Some(first) => first,
            None => *self.applied.get_mut(position)?.insert(observed),
        };
        (first != observed).then(|| {
            text!(
                "{node} applied an entry at index {index}, but a different entry had already been \
                 applied there",
                index = delivery.slot
            )
        })
    }

    /// Checks that a server applies only committed entries (Thesis, Appendix B, Theorem 1).
    fn check_commit_index(&self, node: NodeId, index: u64) -> Option<Text> {
        (index > self.committed.len() as u64).then(|| {
            text!("{node} advanced its commit index to {index} before any leader had done so")
        })
    }

    /// Checks that a newly committed entry is durable on a quorum. Also records the committed
    /// entries for the other checks.
    fn check_commit_quorum(
        &mut self,
        change: &ServerChange<'_>,
        cluster: &RaftCluster<'_>,
    ) -> Option<Text> {
        let index = change.new_commit_index.filter(|_| change.was_leader)?;
        let disk = change.disk;
        let Configurations { latest, previous, .. } = self.record_mut(change.node).configurations;
        // Within a step, a leader commits before it appends the next configuration.
        let configuration =
            if change.replaced_configuration_index.is_some() { previous } else { latest };
        self.record_commit(index, disk, configuration);
        let term = disk.term_at(index).or_else(|| Some(self.committed.last()?.term))?;
        let replicas = cluster.nodes().filter(|node| has_entry(cluster.image(*node), index, term));
        let replicas: NodeSet = replicas.collect();
        (!configuration.is_quorum(replicas)).then(|| {
            let voters = configuration.voters_lacking_majority(replicas);
            let count = intersection(replicas, voters).len();
            let needed = majority(voters.len());
            text!(
                "{node} committed entry {index} with only {count} of the {needed} required copies \
                 on disk",
                node = change.node
            )
        })
    }

    /// Checks that every quorum still has a durable copy of the committed entries. If `changed`
    /// names a server, only that server's disk is inspected. Otherwise, all disks are inspected
    /// after each new commit.
    fn check_quorum_log(
        &mut self,
        changed: Option<NodeId>,
        cluster: &RaftCluster<'_>,
    ) -> Option<Text> {
        let index = self.committed.len() as u64;
        let is_new = index != self.checked_commit_index;
        let nodes = match changed {
            Some(node) => node.index()..node.index() + 1,
            None if is_new => 0..cluster.len(),
            None => return None,
        };
        let term = self.committed.last()?.term;
        self.checked_commit_index = index;
        let mut needs_quorum_check = is_new;
        for node in nodes.map(|position| NodeId::new(position as u16)) {
            let has_all_committed = has_entry(cluster.image(node), index, term);
            let record = self.record_mut(node);
            needs_quorum_check |= record.has_all_committed && !has_all_committed;
            record.has_all_committed = has_all_committed;
        }
        if !needs_quorum_check {
            return None;
        }
        let has_all_committed = |node: &NodeId| {
            self.servers.get(node.index()).is_some_and(|record| record.has_all_committed)
        };
        let incomplete_replicas: NodeSet =
            cluster.nodes().filter(|node| !has_all_committed(node)).collect();
        let count = cluster.len() - incomplete_replicas.len();
        let is_lost = self.commit_configuration.is_quorum(incomplete_replicas);
        is_lost.then(|| {
            text!(
                "committed entry {index} is stored on only {count} of the servers, so a majority \
                 lacks it"
            )
        })
    }

    /// Checks that no log has more entries from a term than the leader of that term.
    fn no_log_ahead_of_leader(&self) -> Option<Text> {
        for (leader, leader_record) in
            self.servers.iter().enumerate().filter(|(_, record)| record.is_leader)
        {
            let is_ahead = |record: &ServerRecord| {
                record.last_id.index > leader_record.last_id.index
                    && record.last_id.term == leader_record.term
            };
            if let Some(node) = self.servers.iter().position(is_ahead) {
                let index = self.servers[node].last_id.index;
                let [node, leader] = [node, leader].map(|index| NodeId::new(index as u16));
                return Some(text!(
                    "{node} has entry {index} from term {term}, but {leader}, the leader of that \
                     term, does not",
                    term = leader_record.term
                ));
            }
        }
        None
    }

    /// Checks that a server uses the latest configuration in its log, and that a leader's new
    /// configuration is a valid successor of the previous one.
    fn check_config_chain(&self, change: &ServerChange<'_>) -> Option<Text> {
        let node = change.node;
        let record = self.servers.get(change.node.index())?;
        let Configurations { latest, index, previous } = record.configurations;
        let active_configuration = change.server?.configurations.latest;
        if active_configuration != latest {
            return Some(text!(
                "{node} is using a configuration with voters {used}, but the latest configuration \
                 in its log has voters {logged}",
                used = active_configuration.all_voters(),
                logged = latest.all_voters()
            ));
        }
        let previous_index = change.replaced_configuration_index.filter(|_| change.was_leader)?;
        let is_valid_successor = if previous.is_joint() {
            latest == previous.without_old_voters()
        } else if latest.is_joint() {
            latest.old_voters == previous.voters
        } else {
            let old = previous.voters;
            let new = latest.voters;
            old.difference(new).len() + new.difference(old).len() <= 1
        };
        let last_committed =
            record.commit_index.checked_sub(1).and_then(|last| self.committed.get(last as usize));
        let message = if !is_valid_successor {
            phrase!(
                "the configuration that {node} appended at index {index} changes several voters at \
                 once",
                node,
                index
            )
        } else if previous_index > record.commit_index {
            phrase!(
                "{node} appended a configuration at index {index} before the previous one was \
                 committed",
                node,
                index
            )
        } else if last_committed.is_none_or(|entry| entry.term != record.term) {
            phrase!(
                "{node} appended a configuration at index {index} before committing an entry from \
                 its current term",
                node,
                index
            )
        } else {
            return None;
        };
        Some(message.with([node.into(), index.into()]))
    }

    /// Checks that a new snapshot matches the result of replaying the committed log up to the
    /// snapshot's index.
    fn check_snapshot(&mut self, node: NodeId, cluster: &RaftCluster<'_>) -> Option<Text> {
        let snapshot = cluster.durable(node)?.snapshot.as_ref()?;
        let is_correct = self.replay().matches_snapshot(snapshot, initial_configuration(cluster));
        (!is_correct).then(|| {
            text!(
                "{node}'s snapshot does not match the committed entries up to index {index}",
                index = snapshot.last.index
            )
        })
    }

    /// Records the highest committed index at the start of a read that bypasses the log.
    fn record_read(&mut self, command: &Command, cluster: &RaftCluster<'_>) {
        let commit_index_at_start = self.committed.len() as u64;
        if let Operation::Get { key } = command.operation
            && Settings::of(cluster.parameters).reads != ReadMode::Log
            && let Some(request) = self.request_mut(command.id)
        {
            request.read.get_or_insert(ReadRecord { key, commit_index_at_start });
        }
    }

    /// Checks that a read returned a value that was current at some point since the read began.
    fn check_read_freshness(
        &mut self,
        node: NodeId,
        read: ReadRecord,
        response: OperationResult,
        cluster: &RaftCluster<'_>,
    ) -> Option<Text> {
        let is_local = Settings::of(cluster.parameters).reads == ReadMode::Local;
        let min_index = if is_local { 0 } else { read.commit_index_at_start };
        let replay = self.replay();
        let mut indexes = (min_index..=replay.applied_count() as u64).rev();
        let is_fresh = indexes
            .any(|index| response == OperationResult::Value(replay.value_at(read.key, index)));
        let operation = Operation::Get { key: read.key };
        (!is_fresh).then(|| {
            text!(
                "{node} returned a stale value for {operation}: index {index} was committed before \
                 the read began",
                index = min_index
            )
        })
    }

    /// Checks that a request is applied at only one index.
    fn check_applied_once(&mut self, command: &Command, delivery: &Delivery) -> Option<Text> {
        let RequestId { client, sequence } = command.id;
        let request = self.request_mut(command.id)?;
        let first = if request.index == 0 { delivery.slot } else { request.index };
        request.index = first;
        (first != delivery.slot)
            .then(|| text!("request {sequence} from {client} was applied twice"))
    }

    /// Checks that all responses to a request are equal.
    fn consistent_response(
        &mut self,
        request: RequestId,
        response: OperationResult,
    ) -> Option<Text> {
        let first = *self.request_mut(request)?.response.get_or_insert(response);
        (first != response).then(|| {
            text!(
                "request {sequence} from {client} received two different responses",
                client = request.client,
                sequence = request.sequence,
            )
        })
    }
}
