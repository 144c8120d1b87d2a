//! A server's state as shown in the cluster view and the inspector.

use quorate_core::diagrams::Note;
use quorate_core::{
    Argument, Bugs, Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Fact, Field, Inspect, Lease,
    Meter, NO_CLIENT, NodeGroup, NodeId, NodeSet, NodeView, OperationResult, Parameters, Position,
    Relation, Row, RuleFired, RuleInfo, Shape, Summary, Table, Text, Tone, Value, majority, phrase,
    text,
};

use super::rules;
use crate::settings::{ReadMode, Settings};
use crate::state::configuration::{Configuration, intersection, is_majority};
use crate::state::extensions::MemberStatus;
use crate::state::{Disk, Entry, LeaderState, Payload, Raft, Role};

pub(crate) static FOLLOWER: quorate_core::Role =
    quorate_core::Role::new("follower", phrase!("follower"), Shape::Ring, Tone::Neutral);

pub(crate) static CANDIDATE: quorate_core::Role =
    quorate_core::Role::new("candidate", phrase!("candidate"), Shape::DashedRing, Tone::Request);

pub(crate) static LEADER: quorate_core::Role =
    quorate_core::Role::new("leader", phrase!("leader"), Shape::DoubleRing, Tone::Leader).leading();

pub(crate) static PRE_CANDIDATE: quorate_core::Role = quorate_core::Role::new(
    "pre-candidate",
    phrase!("pre-candidate"),
    Shape::DottedRing,
    Tone::Request,
);

pub(crate) static LEARNER: quorate_core::Role =
    quorate_core::Role::new("learner", phrase!("learner"), Shape::DottedRing, Tone::Repair);

pub(crate) static NON_MEMBER: quorate_core::Role =
    quorate_core::Role::new("non-member", phrase!("non-member"), Shape::DottedRing, Tone::Neutral);

impl Inspect<Disk> for Raft {
    fn summary(&self, disk: &Disk) -> Summary {
        let role = match &self.role {
            Role::Follower => match self.member_status {
                MemberStatus::Voter => &FOLLOWER,
                MemberStatus::Learner => &LEARNER,
                MemberStatus::NonMember => &NON_MEMBER,
            },
            Role::Candidate { .. } => &CANDIDATE,
            Role::Leader(_) => &LEADER,
            Role::PreCandidate { .. } => &PRE_CANDIDATE,
        };
        Summary { role, epoch: disk.current_term }
    }

    fn diagram_note(&self, disk: &Disk, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        crate::presentation::diagrams::note(self, disk, fired)
    }

    fn held_lease(&self, parameters: &Parameters, _: Bugs) -> Option<Lease> {
        let Role::Leader(leadership) = &self.role else { return None };
        lease(leadership, self, parameters)
    }

    fn inspect(&self, disk: &Disk, parameters: &Parameters) -> NodeView {
        let headline = text!("term {term}", term = disk.current_term);
        let mut view = NodeView::new(self.summary(disk), headline);
        view.relations = relations(self, disk);
        view.fact = fact(self, disk);
        view.group = voter_group(self, parameters);
        view.badge = snapshot_badge(self, disk);
        view.cell_rows.push(log_row(disk, self.commit_index, durable_index(self, disk)));
        view.set_store(self.state_machine.store().iter());

        let latest = &self.configurations.latest;
        let leader = self.leader.map_or(Value::Nothing, Value::Node);
        view.fields = durable_fields(disk);
        view.fields.extend([
            Field::volatile(phrase!("commitIndex"), Value::Number(self.commit_index as i64)),
            Field::volatile(phrase!("lastApplied"), Value::Number(self.last_applied as i64)),
            Field::volatile(phrase!("leader"), leader),
            Field::durable(phrase!("configuration"), Value::Text(voters(latest))),
        ]);
        if !latest.learners.is_empty() {
            view.fields.push(Field::durable(phrase!("learners"), nodes(latest.learners)));
        }

        if let Role::Leader(leadership) = &self.role {
            view.tables.push(followers_table(leadership, self, disk));
        }
        if let Some(tally) = current_tally(self, disk) {
            view.meter = Some(tally.meter(latest));
            if latest.is_joint() {
                view.joint_meters = tally.joint_meters(latest);
                view.tables.push(tally.joint_table(latest));
            }
        }
        view.tables.push(store_table(self));
        view.tables.push(sessions_table(self));
        view
    }

    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &FOLLOWER, epoch: disk.current_term };
        let mut view = NodeView::new(summary, text!("term {term}", term = disk.current_term));
        view.fields = durable_fields(disk);
        view.cell_rows.push(log_row(disk, 0, disk.last_index()));
        view
    }
}

/// The quorum that the server is collecting, if any.
fn current_tally(server: &Raft, disk: &Disk) -> Option<Tally> {
    match &server.role {
        Role::Follower => None,
        Role::Candidate { votes } => {
            let rule = rules::WINS_ELECTION.info();
            Some(Tally { label: text!("votes" as raft), servers: *votes, rule })
        }
        Role::PreCandidate { votes } => {
            let rule = rules::STARTS_ELECTION.info();
            Some(Tally { label: text!("pre-votes"), servers: *votes, rule })
        }
        Role::Leader(leadership) => {
            replication_tally(leadership, server, disk).or_else(|| confirmation_tally(leadership))
        }
    }
}

/// The last entry that is shown as durable. Only a leader tracks this, as its own match index.
fn durable_index(server: &Raft, disk: &Disk) -> u64 {
    let Role::Leader(leadership) = &server.role else { return disk.last_index() };
    let own_progress = server.leader.and_then(|me| leadership.progress.get(me.index()));
    own_progress.map_or(0, |progress| progress.match_index)
}

/// The group in which a voter is drawn. The cluster view shows it only if the membership can vary.
fn voter_group(server: &Raft, parameters: &Parameters) -> Option<NodeGroup> {
    const HASH_BASE: u64 = 131;
    let has_dynamic_membership =
        server.configurations.index > 0 || Settings::of(parameters).spares > 0;
    if !has_dynamic_membership || server.member_status != MemberStatus::Voter {
        return None;
    }

    // Hash the voter IDs into a group ID, so that servers with the same voters are drawn as one
    // group.
    let latest = &server.configurations.latest;
    let all_voters = latest.voters.iter().chain(latest.old_voters.iter());
    let digits = all_voters.map(|voter| voter.index() as u64 + 1);
    let id = digits.fold(0, |id: u64, digit| id.wrapping_mul(HASH_BASE).wrapping_add(digit));
    Some(NodeGroup { id, label: group_label(latest) })
}

/// The progress of an incoming snapshot, or else the extent of the stored one.
fn snapshot_badge(server: &Raft, disk: &Disk) -> Option<Text> {
    if let Some(transfer) = &server.incoming_snapshot {
        return Some(text!("snapshot chunk {count}", count = transfer.received_count));
    }
    let snapshot = disk.snapshot.as_ref()?;
    Some(text!("snapshot to #{index}", index = snapshot.last.index))
}

/// The votes during an election, and otherwise the last entry.
fn fact(server: &Raft, disk: &Disk) -> Fact {
    match (&server.role, disk.voted_for) {
        (Role::Candidate { votes }, _) => {
            Fact::Tally(text!("{count} vote" | "{count} votes", count = votes.len()))
        }
        (Role::PreCandidate { votes }, _) => {
            Fact::Tally(text!("{count} pre-vote" | "{count} pre-votes", count = votes.len()))
        }
        _ if server.leader.is_some() => Fact::Inferred,
        (_, Some(node)) => Fact::Note(text!("voted for {node}"), Tone::Success),
        (_, None) => Fact::Note(text!("no vote yet"), Tone::Neutral),
    }
}

fn durable_fields(disk: &Disk) -> Vec<Field> {
    let voted_for = disk.voted_for.map_or(Value::Nothing, Value::Node);
    let mut fields = vec![
        Field::durable(phrase!("currentTerm"), Value::Epoch(disk.current_term)),
        Field::durable(phrase!("votedFor"), voted_for),
        Field::durable(phrase!("lastLogIndex"), Value::Number(disk.last_index() as i64)),
    ];
    if let Some(snapshot) = &disk.snapshot {
        fields.extend([
            Field::durable(phrase!("lastIncludedIndex"), Value::Number(snapshot.last.index as i64)),
            Field::durable(phrase!("lastIncludedTerm"), Value::Number(snapshot.last.term as i64)),
        ]);
    }
    fields
}

fn nodes(servers: NodeSet) -> Value {
    Value::Nodes(servers.iter().collect())
}

/// Formats the voters of a configuration.
pub(crate) fn voters(configuration: &Configuration) -> Text {
    let Configuration { voters, old_voters, .. } = *configuration;
    if configuration.is_joint() {
        phrase!("{old} and {new}", old, new).with([old_voters, voters].map(Argument::CompactNodes))
    } else {
        text!("voters {voters}", voters = Argument::CompactNodes(voters))
    }
}

/// Names the servers that use a configuration, which need not be all of its voters.
fn group_label(configuration: &Configuration) -> Text {
    let Configuration { voters, old_voters, .. } = *configuration;
    if configuration.is_joint() {
        phrase!("their logs list voters {old} + {new}", old, new)
            .with([old_voters, voters].map(Argument::CompactNodes))
    } else {
        text!("their logs list voters {voters}", voters = Argument::CompactNodes(voters))
    }
}

/// The servers counted so far toward a quorum.
struct Tally {
    label: Text,
    servers: NodeSet,
    /// The rule that the quorum enables.
    rule: &'static RuleInfo,
}

impl Tally {
    /// Returns the progress indicator for the voter set that still lacks a majority.
    fn meter(&self, configuration: &Configuration) -> Meter {
        let voters = configuration.voters_lacking_majority(self.servers);
        let is_joint = configuration.is_joint();
        self.meter_for(
            voters,
            if is_joint {
                text!("among {voters}", voters = Argument::CompactNodes(voters))
            } else {
                self.label
            },
        )
    }

    /// Returns one progress indicator for the old voters and one for the new voters.
    fn joint_meters(&self, configuration: &Configuration) -> Vec<Meter> {
        let Configuration { voters, old_voters, .. } = *configuration;
        vec![
            self.meter_for(
                old_voters,
                text!("in old {voters}", voters = Argument::CompactNodes(old_voters)),
            ),
            self.meter_for(
                voters,
                text!("in new {voters}", voters = Argument::CompactNodes(voters)),
            ),
        ]
    }

    fn meter_for(&self, voters: NodeSet, label: Text) -> Meter {
        let counted = intersection(self.servers, voters).iter().collect();
        let meter = Meter::new(label, counted, majority(voters.len())).quorum_for(&[self.rule]);
        Meter { eligible: voters.iter().collect(), ..meter }
    }

    /// Builds a table with separate counts for the old and new voters.
    fn joint_table(&self, configuration: &Configuration) -> Table {
        let row = |voters: NodeSet| {
            let members = intersection(self.servers, voters).iter().collect();
            let count = Value::Quorum { members, needed: majority(voters.len()) };
            let committed = is_majority(self.servers, voters);
            Row { values: vec![Value::Text(self.label), nodes(voters), count], committed, depth: 0 }
        };
        let columns = vec![phrase!("counted"), phrase!("voters" as raft), phrase!("majority")];
        let rows = vec![row(configuration.old_voters), row(configuration.voters)];
        Table::new(phrase!("Joint quorum"), columns, rows)
    }
}

fn relations(server: &Raft, disk: &Disk) -> Vec<Relation> {
    let is_leader = server.role.is_leader();
    let leader_relation = server.leader.filter(|_| !is_leader).map(|to| Relation {
        to,
        text: text!("follows {node}", node = to),
        tone: Tone::Leader,
        has_arrow: false,
    });
    let transfer = match &server.role {
        Role::Leader(leadership) => leadership.transfer_target,
        _ => None,
    };
    let transfer = transfer.map(|to| Relation {
        to,
        text: text!("transferring to {node}", node = to),
        tone: Tone::Leader,
        has_arrow: true,
    });
    let vote_relation = disk.voted_for.filter(|_| server.leader.is_none()).map(|to| Relation {
        to,
        text: text!("voted for {node}", node = to),
        tone: Tone::Request,
        has_arrow: true,
    });
    leader_relation.into_iter().chain(transfer).chain(vote_relation).collect()
}

/// Counts the replicas of the first uncommitted entry from the leader's term. Committing that entry
/// also commits all earlier entries (§5.4.2).
fn replication_tally(leadership: &LeaderState, server: &Raft, disk: &Disk) -> Option<Tally> {
    let is_current_term =
        |index: &u64| disk.entry(*index).is_some_and(|entry| entry.term == disk.current_term);
    let index = (server.commit_index + 1..=disk.last_index()).find(is_current_term)?;
    let servers = leadership.servers_where(|progress| progress.match_index >= index);
    Some(Tally { label: text!("acks for entry {index}"), servers, rule: rules::COMMITS.info() })
}

/// Returns the leader's lease, which is valid while the leader holds unexpired grants from a
/// quorum. Returns `None` if the leader alone forms a quorum, because it then needs no lease.
fn lease(leadership: &LeaderState, server: &Raft, parameters: &Parameters) -> Option<Lease> {
    let Settings { reads, lease: duration, .. } = Settings::of(parameters);
    let me = server.leader.filter(|_| reads == ReadMode::Lease)?;
    let is_valid_until = |time: &u64| {
        let granted = leadership.servers_where(|progress| progress.lease_expiry >= *time);
        server.configurations.latest.is_quorum(granted.with(me))
    };
    let expiries = leadership.progress.iter().map(|progress| progress.lease_expiry);
    let until =
        expiries.filter(is_valid_until).max().filter(|_| !leadership.reads.is_lease_revoked);
    (!is_valid_until(&u64::MAX))
        .then_some(Lease { valid_interval: 0..until.unwrap_or(0), duration })
}

/// Counts the servers that have confirmed this server's leadership for the oldest pending read.
fn confirmation_tally(leadership: &LeaderState) -> Option<Tally> {
    let round = leadership.reads.pending.first()?.round;
    let servers = leadership.servers_where(|progress| progress.confirmed_round >= round);
    Some(Tally { label: text!("confirmations"), servers, rule: rules::IS_CONFIRMED.info() })
}

/// Builds the view of the most recent log entries.
fn log_row(disk: &Disk, commit: u64, durable_index: u64) -> CellRow {
    let base_index =
        disk.compacted.index + disk.log().len().saturating_sub(ENTRIES_SHOWN_MAX) as u64;
    let cell = |(index, entry): (u64, &Entry)| Cell {
        committed: index <= commit,
        durable: index <= durable_index,
        request: match &entry.content {
            Payload::Command(command) => Some(command.id),
            _ => None,
        },
        label: matches!(entry.content, Payload::Configuration(_)).then_some(Argument::Literal("±")),
        legend: matches!(entry.content, Payload::Configuration(_))
            .then_some(phrase!("± membership change")),
        ..Cell::new(Position::Number(index), entry.term, format_payload(entry))
    };
    CellRow {
        title: phrase!("Log"),
        position: phrase!("index"),
        epoch: Some(phrase!("term")),
        value: phrase!("command"),
        equality: CellEquality::EpochAndValue,
        base: (base_index > 0).then_some(Position::Number(base_index)),
        cells: disk.entries_after(base_index).map(cell).collect(),
    }
}

/// Formats the payload of a log entry.
pub(crate) fn format_payload(entry: &Entry) -> Value {
    match &entry.content {
        Payload::NoOp => Value::Phrase(phrase!("no-op" as multi_paxos_no_op)),
        Payload::Command(command) => Value::Operation(command.operation),
        Payload::Configuration(configuration) if configuration.learners.is_empty() => {
            Value::Text(voters(configuration))
        }
        Payload::Configuration(configuration) => {
            let learners = text!(
                "learners {learners}",
                learners = Argument::CompactNodes(configuration.learners)
            );
            Value::List(vec![Value::Text(voters(configuration)), Value::Text(learners)])
        }
    }
}

fn followers_table(leadership: &LeaderState, server: &Raft, disk: &Disk) -> Table {
    let followers = server.leader.map_or_default(|me| server.followers(me));
    let row = |peer: NodeId| {
        let progress = leadership.progress.get(peer.index())?;
        let state = if progress.needs_snapshot(disk) {
            phrase!("needs a snapshot")
        } else if progress.streaming {
            phrase!("replicating")
        } else {
            phrase!("probing" as raft)
        };
        let values = vec![
            Value::Node(peer),
            Value::Number(progress.next_index as i64),
            Value::Number(progress.match_index as i64),
            Value::Phrase(state),
        ];
        Some(Row { values, committed: progress.match_index == disk.last_index(), depth: 0 })
    };
    Table::new(
        phrase!("Followers"),
        vec![phrase!("server"), phrase!("nextIndex"), phrase!("matchIndex"), phrase!("state")],
        followers.iter().filter_map(row).collect(),
    )
}

fn store_table(server: &Raft) -> Table {
    let row =
        |(key, value)| Row { values: vec![Value::Binding(key, value)], committed: true, depth: 0 };
    let rows = server.state_machine.store().iter().map(row).collect();
    Table::new(phrase!("Key-value state"), vec![phrase!("value")], rows)
}

fn sessions_table(server: &Raft) -> Table {
    let row = |(client, sequence, result): (_, u32, OperationResult)| {
        let value = match result {
            OperationResult::Value(value) | OperationResult::Mismatch(value) => {
                value.map_or(Value::Nothing, Value::Number)
            }
        };
        let values = vec![Value::Node(client), Value::Number(i64::from(sequence)), value];
        Row { values, committed: true, depth: 0 }
    };
    Table::new(
        phrase!("Sessions"),
        vec![phrase!("client"), phrase!("latest request"), phrase!("result")],
        server
            .state_machine
            .sessions()
            .filter(|(client, ..)| *client != NO_CLIENT)
            .map(row)
            .collect(),
    )
}
