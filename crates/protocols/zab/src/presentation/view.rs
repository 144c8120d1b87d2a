//! Builds the node and message views for the UI.

use quorate_core::diagrams::Note;
use quorate_core::{
    Cell, CellEquality, CellRow, Command, DecidingIndex, ENTRIES_SHOWN_MAX, Fact, Field, Inspect,
    MessageView, Meter, NodeGroup, NodeId, NodeSet, NodeView, Operation, Parameters, Phrase,
    Position, Relation, Role, Row, RuleFired, RuleInfo, Shape, Summary, Table, Text, Tone, Value,
    phrase, text,
};

use super::rules;
use crate::message::{Message, Notification, Repair, ServerState, Vote};
use crate::state::extensions::{Comparison, SyncDecision, SyncReason};
use crate::state::log::Log;
use crate::state::quorum::Quorums;
use crate::state::zxid::Zxid;
use crate::state::{
    Disk, Election, HandshakeStage, Leadership, Learner, LearnerHandler, Phase, RoleState,
    Transaction, Zab,
};

pub(crate) static LOOKING: Role =
    Role::new("looking", phrase!("looking"), Shape::DashedRing, Tone::Request);
pub(crate) static FOLLOWING: Role =
    Role::new("following", phrase!("following"), Shape::Ring, Tone::Neutral);
pub(crate) static OBSERVING: Role =
    Role::new("observing", phrase!("observing"), Shape::DottedRing, Tone::Neutral);
pub(crate) static LEADING: Role =
    Role::new("leading", phrase!("leading"), Shape::DoubleRing, Tone::Leader).leading();
pub(crate) static PREPARING: Role =
    Role::new("preparing", phrase!("prospective leader"), Shape::Disc, Tone::Request);

impl Inspect<Disk> for Zab {
    fn summary(&self, disk: &Disk) -> Summary {
        let (role, epoch) = match &self.role {
            RoleState::Looking(_) => (&LOOKING, disk.current_epoch),
            RoleState::Learning(_) => {
                (if self.is_observer { &OBSERVING } else { &FOLLOWING }, disk.current_epoch)
            }
            RoleState::Leading(leadership) if leadership.phase == Phase::Broadcast => {
                (&LEADING, leadership.epoch)
            }
            RoleState::Leading(leadership) if leadership.is_epoch_fixed => {
                (&PREPARING, leadership.epoch)
            }
            RoleState::Leading(_) => (&PREPARING, disk.current_epoch),
        };
        Summary { role, epoch: epoch.into() }
    }

    fn is_inactive_leader(&self, _: &Disk) -> bool {
        matches!(&self.role, RoleState::Leading(leadership) if leadership.phase != Phase::Broadcast)
    }

    fn diagram_note(&self, disk: &Disk, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        crate::presentation::diagrams::note(self, disk, fired)
    }

    fn inspect(&self, disk: &Disk, parameters: &Parameters) -> NodeView {
        let summary = self.summary(disk);
        let is_voting = matches!(self.role, RoleState::Looking(_)) && !self.is_observer;
        let candidate = self.vote.leader.filter(|_| is_voting);
        let headline = candidate.map_or_else(
            || text!("epoch {epoch}", epoch = summary.epoch),
            |candidate| text!("votes for {leader}", leader = candidate),
        );
        let mut view = NodeView::new(summary, headline);
        view.fact = match &self.role {
            RoleState::Looking(_) if candidate.is_some() => Fact::Tally(headline),
            RoleState::Looking(_) => Fact::Inferred,
            RoleState::Learning(learner) => phase_fact(learner.phase, disk),
            RoleState::Leading(leadership) => phase_fact(leadership.phase, disk),
        };
        let quorums = Quorums::new(parameters, self.nodes.into());
        view.group = self.is_observer.then(|| NodeGroup { id: 0, label: text!("observers") });
        view.fields = disk_fields(disk);
        view.fields.extend([
            Field::volatile(phrase!("lastCommitted"), self.applied_zxid(disk).into()),
            Field::volatile(phrase!("election round"), Value::Number(self.round.into())),
            Field::volatile(phrase!("leader"), self.leader().map_or(Value::Nothing, Value::Node)),
        ]);
        let mut first_unpersisted_zxid = None;
        match &self.role {
            RoleState::Looking(election) => show_election(&mut view, self, election, &quorums),
            RoleState::Learning(learner) => {
                first_unpersisted_zxid = first_unpersisted(self, learner, disk);
                view.relations.push(Relation {
                    to: learner.leader,
                    text: text!("follows {node}", node = learner.leader),
                    tone: Tone::Leader,
                    has_arrow: false,
                });
            }
            RoleState::Leading(leadership) => {
                let is_unpersisted =
                    |other: &&crate::state::OutstandingProposal| !other.acks.contains(self.me);
                first_unpersisted_zxid =
                    leadership.outstanding.iter().find(is_unpersisted).map(|other| other.zxid);
                show_leadership(&mut view, leadership, &quorums);
            }
        }
        view.cell_rows.push(log(&disk.log, self.applied_slot, first_unpersisted_zxid));
        view.set_store(self.state_machine.store().iter());
        view.tables.push(store_table(self));
        view
    }

    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &LOOKING, epoch: disk.current_epoch.into() };
        let mut view = NodeView::new(summary, text!("epoch {epoch}", epoch = disk.current_epoch));
        view.fields = disk_fields(disk);
        view.cell_rows.push(log(&disk.log, disk.log.snapshot.slot, None));
        view
    }
}

/// A server's phase, until the epoch's first transaction makes the end of the log more telling.
fn phase_fact(phase: Phase, disk: &Disk) -> Fact {
    match phase {
        Phase::Discovery => Fact::Note(text!("discovery" as zab_phase), Tone::Leader),
        Phase::Synchronization => Fact::Note(text!("syncing" as zab_phase), Tone::Repair),
        Phase::Broadcast if disk.log.last().epoch < disk.current_epoch => {
            Fact::Note(text!("broadcast" as zab_phase), Tone::Success)
        }
        Phase::Broadcast => Fact::Inferred,
    }
}

fn disk_fields(disk: &Disk) -> Vec<Field> {
    vec![
        Field::durable(phrase!("acceptedEpoch"), Value::Epoch(disk.accepted_epoch.into())),
        Field::durable(phrase!("currentEpoch"), Value::Epoch(disk.current_epoch.into())),
        Field::durable(phrase!("lastZxid"), disk.log.last().into()),
    ]
}

/// Returns the zxid of the first transaction that a learner has received but not yet persisted. The
/// learner updates `currentEpoch` only after the disk write completes.
fn first_unpersisted(server: &Zab, learner: &Learner, disk: &Disk) -> Option<Zxid> {
    let is_writing = learner.phase == Phase::Synchronization
        && disk.current_epoch < learner.epoch
        && !learner.has_unpersisted_snapshot();
    if !is_writing {
        return None;
    }
    let transactions = &disk.log.transactions;
    let mut zxids = transactions.range(0, transactions.len()).map(|transaction| transaction.zxid);
    zxids.find(|zxid| *zxid > server.committed_log.last())
}

/// Builds the log view from the most recent transactions, including those that are not yet durable.
fn log(log: &Log, applied: u64, first_unpersisted_zxid: Option<Zxid>) -> CellRow {
    let count = log.transactions.len();
    let skipped = count.saturating_sub(ENTRIES_SHOWN_MAX);
    let base = log.zxid_at(log.snapshot.slot + skipped as u64).filter(|base| *base > Zxid::ZERO);
    // A cell label is limited to three characters. If any zxid is longer, all cells show only their
    // epoch.
    let is_short =
        |transaction: &Transaction| transaction.zxid.epoch < 10 && transaction.zxid.counter < 10;
    let shows_zxids = log.transactions.range(skipped, count).all(is_short);
    let cell = |(slot, transaction): (u64, &Transaction)| Cell {
        label: shows_zxids.then(|| transaction.zxid.into()),
        committed: slot <= applied,
        request: Some(transaction.command.id),
        durable: first_unpersisted_zxid.is_none_or(|first| transaction.zxid < first),
        ..Cell::new(
            position(transaction.zxid),
            transaction.zxid.epoch.into(),
            Value::Operation(transaction.command.operation),
        )
    };
    CellRow {
        title: phrase!("Log"),
        position: phrase!("zxid"),
        epoch: Some(phrase!("epoch")),
        value: phrase!("command"),
        equality: CellEquality::EpochAndValue,
        base: base.map(position),
        cells: (log.snapshot.slot + skipped as u64 + 1..)
            .zip(log.transactions.range(skipped, count))
            .map(cell)
            .collect(),
    }
}

pub(super) fn position(zxid: Zxid) -> Position {
    Position::Pair(zxid.epoch.into(), zxid.counter.into())
}

fn store_table(server: &Zab) -> Table {
    let row =
        |(key, value)| Row { values: vec![Value::Binding(key, value)], committed: true, depth: 0 };
    let rows = server.state_machine.store().iter().map(row).collect();
    Table::new(phrase!("Key-value state"), vec![phrase!("value")], rows)
}

// ---- Election

fn show_election(view: &mut NodeView, server: &Zab, election: &Election, quorums: &Quorums) {
    let own_ballot = server.ballot();
    if let Some(leader) = own_ballot.vote.leader {
        let supporters = election.supporters(&own_ballot);
        let label = text!("votes for {leader}" as matching_votes);
        let needed = quorums.min_quorum_size(supporters);
        view.meter = Some(Meter {
            eligible: quorums.voters().collect(),
            ..Meter::new(label, supporters.iter().collect(), needed)
                .quorum_for(&[rules::WAITS.info()])
        });
        if leader != server.me && !server.is_observer {
            view.relations.push(Relation {
                to: leader,
                text: text!("votes for {node}", node = leader),
                tone: Tone::Request,
                has_arrow: true,
            });
        }
    }
    let cell = |(from, ballot): &(NodeId, Notification)| {
        let is_match = (ballot.round, ballot.vote) == (own_ballot.round, own_ballot.vote);
        let candidate = ballot.vote.leader.map_or(Value::Nothing, Value::Node);
        Cell {
            label: ballot.vote.leader.map(Into::into),
            committed: is_match,
            tone: if is_match { Tone::Success } else { Tone::Neutral },
            legend: Some(if is_match {
                phrase!("matches this server's vote")
            } else {
                phrase!("differs from this server's vote")
            }),
            ..Cell::new(Position::Node(*from), ballot.vote.epoch.into(), candidate)
        }
    };
    view.cell_rows.push(CellRow {
        title: phrase!("Votes" as zab),
        position: phrase!("from"),
        epoch: None,
        value: phrase!("vote" as zab),
        equality: CellEquality::Always,
        base: None,
        cells: election.received_votes.iter().map(cell).collect(),
    });
    view.tables.push(votes_table(election, &own_ballot));
    view.tables
        .extend((*election.last_comparison).map(|compared| comparison_table(server.me, compared)));
}

/// Lists all notifications received in this election, including those from servers that already
/// have a leader.
fn votes_table(election: &Election, own_ballot: &Notification) -> Table {
    let row = |(from, ballot): &(NodeId, Notification)| {
        let Vote { epoch, zxid, leader } = ballot.vote;
        let values = vec![
            Value::Node(*from),
            Value::Phrase(state(ballot.state)),
            Value::Number(ballot.round.into()),
            Value::Epoch(epoch.into()),
            zxid.into(),
            leader.map_or(Value::Nothing, Value::Node),
        ];
        Row {
            values,
            committed: (ballot.round, ballot.vote) == (own_ballot.round, own_ballot.vote),
            depth: 0,
        }
    };
    let out_of_election = election.out_of_election.iter();
    let out_of_election =
        out_of_election.filter(|(from, _)| !election.received_votes.contains_key(from));
    Table::new(
        phrase!("Votes" as zab),
        vec![
            phrase!("from"),
            phrase!("state"),
            phrase!("election round"),
            phrase!("epoch"),
            phrase!("zxid"),
            phrase!("server" as zab),
        ],
        election.received_votes.iter().chain(out_of_election).map(row).collect(),
    )
}

/// Builds a table of the most recently compared pair of votes, and highlights the field that
/// decided the comparison.
fn comparison_table(me: NodeId, Comparison { own_vote, peer_vote, from }: Comparison) -> Table {
    let row = |node: NodeId, vote: &Vote, wins: bool| {
        let leader = vote.leader.map_or(Value::Nothing, Value::Node);
        let values =
            vec![Value::Node(node), Value::Epoch(vote.epoch.into()), vote.zxid.into(), leader];
        Row { values, committed: wins, depth: 0 }
    };
    let fields = [
        own_vote.epoch != peer_vote.epoch,
        own_vote.zxid != peer_vote.zxid,
        own_vote.leader != peer_vote.leader,
    ];
    let deciding_field = fields.iter().position(|differs| *differs);
    Table {
        deciding_index: deciding_field.map(|field| DecidingIndex::Column(field + 1)),
        ..Table::new(
            phrase!("Latest vote comparison"),
            vec![phrase!("voter"), phrase!("epoch"), phrase!("zxid"), phrase!("server" as zab)],
            vec![
                row(me, &own_vote, own_vote >= peer_vote),
                row(from, &peer_vote, peer_vote >= own_vote),
            ],
        )
    }
}

const fn state(state: ServerState) -> &'static Phrase<0> {
    match state {
        ServerState::Looking => phrase!("looking"),
        ServerState::Following => phrase!("following"),
        ServerState::Observing => phrase!("observing"),
        ServerState::Leading => phrase!("leading"),
    }
}

// ---- Leadership

fn show_leadership(view: &mut NodeView, leadership: &Leadership, quorums: &Quorums) {
    view.meter = pending_quorum(leadership).map(|(label, counted, rule)| {
        let voters = counted.iter().filter(|node| quorums.is_voter(*node)).collect();
        let meter = Meter::new(label, voters, quorums.min_quorum_size(counted)).quorum_for(&[rule]);
        Meter { eligible: quorums.voters().collect(), ..meter }
    });
    let sync_relation = |(learner, handler): &(NodeId, LearnerHandler)| {
        let (decision, count) =
            handler.decision.filter(|_| handler.stage == HandshakeStage::Synchronizing)?;
        let tone =
            if let SyncDecision::Trunc(..) = decision { Tone::Rejection } else { Tone::Repair };
        Some(Relation { to: *learner, text: repair_label(decision, count), tone, has_arrow: true })
    };
    view.relations.extend(leadership.learners.iter().filter_map(sync_relation));
    view.tables.push(learners_table(leadership));
    if leadership.phase > Phase::Discovery {
        view.tables.push(rules_table(leadership));
    }
}

/// Returns a label for the quorum that the leader is waiting for, the servers that have responded
/// so far, and the rule that the quorum enables.
fn pending_quorum(leadership: &Leadership) -> Option<(Text, NodeSet, &'static RuleInfo)> {
    let epoch = leadership.epoch;
    Some(match leadership.phase {
        Phase::Discovery if !leadership.is_epoch_fixed => {
            let connected = leadership.accepted_epochs.keys().copied().collect();
            (text!("servers connected"), connected, rules::PROPOSES_EPOCH.info())
        }
        Phase::Discovery => {
            (text!("accepted epoch {epoch}"), leadership.epoch_acks, rules::ADOPTS_HISTORY.info())
        }
        Phase::Synchronization => {
            (text!("synced to epoch {epoch}"), leadership.new_leader_acks, rules::LEADS.info())
        }
        Phase::Broadcast => {
            let first = leadership.outstanding.first()?;
            (text!("ACKs for {zxid}", zxid = first.zxid), first.acks, rules::COMMITS.info())
        }
    })
}

fn learners_table(leadership: &Leadership) -> Table {
    let row = |(learner, handler): &(NodeId, LearnerHandler)| {
        let stage = match handler.stage {
            HandshakeStage::Connected => phrase!("connected"),
            HandshakeStage::EpochAccepted => phrase!("epoch accepted"),
            HandshakeStage::Synchronizing => phrase!("synchronizing"),
            HandshakeStage::Ready => phrase!("synchronized"),
            HandshakeStage::UpToDate => phrase!("serving clients"),
        };
        let sync_method = handler.decision.map(|(decision, count)| repair_label(decision, count));
        let values = vec![
            Value::Node(*learner),
            Value::Phrase(stage),
            handler.last_zxid.into(),
            sync_method.map_or(Value::Nothing, Value::Text),
        ];
        Row { values, committed: handler.stage == HandshakeStage::UpToDate, depth: 0 }
    };
    Table::new(
        phrase!("Learners"),
        vec![
            phrase!("server" as zab),
            phrase!("stage"),
            phrase!("lastZxid"),
            phrase!("sync method"),
        ],
        leadership.learners.iter().map(row).collect(),
    )
}

fn repair_label(decision: SyncDecision, count: u32) -> Text {
    match decision {
        SyncDecision::Diff(..) => text!("DIFF +{count}"),
        SyncDecision::Trunc(zxid, _) => text!("TRUNC {zxid}"),
        SyncDecision::Snap(_) => text!("SNAP"),
    }
}

/// Lists the rules for choosing DIFF, TRUNC or SNAP, and the learners that matched each one.
fn rules_table(leadership: &Leadership) -> Table {
    let row = |(reason, condition, action): (SyncReason, _, _)| {
        let matches_rule = |(_, handler): &&(NodeId, LearnerHandler)| {
            handler.decision.is_some_and(|(decision, _)| decision.reason() == reason)
        };
        let learners = leadership.learners.iter().filter(matches_rule).map(|(node, _)| *node);
        let learners: Vec<NodeId> = learners.collect();
        let committed = !learners.is_empty();
        let values = vec![Value::Phrase(condition), Value::Phrase(action), Value::Nodes(learners)];
        Row { values, committed, depth: 0 }
    };
    let rules: [(_, &'static Phrase<0>, &'static Phrase<0>); 6] = [
        (
            SyncReason::Equal,
            phrase!("equals the leader's"),
            phrase!("empty DIFF" as action_empty_diff),
        ),
        (
            SyncReason::Proposed,
            phrase!("is an outstanding proposal from this leader"),
            phrase!("empty DIFF" as action_empty_diff),
        ),
        (SyncReason::Ahead, phrase!("is higher than the leader's"), phrase!("TRUNC")),
        (
            SyncReason::InMemory,
            phrase!("is within the leader's in-memory log, and needs no TRUNC across epochs"),
            phrase!("DIFF, or TRUNC if the leader lacks that transaction"),
        ),
        (
            SyncReason::OnDisk,
            phrase!("is within the leader's on-disk log, and needs no TRUNC across epochs"),
            phrase!("DIFF, or TRUNC if the leader lacks that transaction"),
        ),
        (
            SyncReason::TooOld,
            phrase!("is outside the leader's available log, or needs a TRUNC across epochs"),
            phrase!("SNAP"),
        ),
    ];
    Table {
        note: Some(text!("The first matching rule applies.")),
        ..Table::new(
            phrase!("Synchronization rules"),
            vec![phrase!("learner's lastZxid"), phrase!("action" as zab), phrase!("applied to")],
            rules.into_iter().map(row).collect(),
        )
    }
}

// ---- Messages

/// Builds the view of a message.
pub(crate) fn message(message: &Message) -> MessageView {
    let (label, fields) = match message {
        Message::Notification(ballot) => return notification_view(ballot),
        Message::LearnerInfo { accepted_epoch } => {
            (text!("FOLLOWERINFO epoch {epoch}", epoch = *accepted_epoch), epoch(*accepted_epoch))
        }
        Message::LeaderInfo { epoch: proposed } => {
            (text!("LEADERINFO epoch {epoch}", epoch = *proposed), epoch(*proposed))
        }
        Message::AckEpoch(summary) => {
            let current =
                summary.current_epoch.map_or(Value::Nothing, |epoch| Value::Epoch(epoch.into()));
            let fields = vec![
                Field::volatile(phrase!("currentEpoch"), current),
                Field::volatile(phrase!("lastZxid"), summary.last_zxid.into()),
            ];
            (text!("ACKEPOCH {zxid}", zxid = summary.last_zxid), fields)
        }
        Message::Synchronize(sent) => {
            let count = sent.transactions.len() as u32;
            let (label, snapshot) = match &sent.repair {
                Repair::Keep => (text!("DIFF +{count}"), None),
                Repair::Truncate(zxid) => (text!("TRUNC {zxid}", zxid = *zxid), None),
                Repair::Replace(snapshot) => (text!("SNAP"), Some(snapshot.last_zxid)),
            };
            let snapshot =
                snapshot.map(|last| Field::volatile(phrase!("snapshot zxid"), last.into()));
            let sent = transactions(&sent.transactions);
            (label, snapshot.into_iter().chain(sent).collect())
        }
        Message::NewLeader { epoch: new_epoch } => {
            (text!("NEWLEADER epoch {epoch}", epoch = *new_epoch), epoch(*new_epoch))
        }
        Message::Persisted { epoch: persisted_epoch } => {
            (text!("Persisted epoch {epoch}", epoch = *persisted_epoch), epoch(*persisted_epoch))
        }
        Message::UpToDate { committed } => (
            text!("UPTODATE"),
            vec![Field::volatile(phrase!("lastCommitted"), (*committed).into())],
        ),
        Message::Proposal(transaction) => {
            (text!("PROPOSAL {zxid}", zxid = transaction.zxid), transactions(&[*transaction]))
        }
        Message::Ack { zxid } => (text!("ACK {zxid}", zxid = *zxid), zxid_fields(*zxid)),
        Message::Commit { zxid } => (text!("COMMIT {zxid}", zxid = *zxid), zxid_fields(*zxid)),
        Message::Inform(transaction) => {
            (text!("INFORM {zxid}", zxid = transaction.zxid), transactions(&[*transaction]))
        }
        Message::Request(Command { id, operation }) => (
            text!("REQUEST {operation}", operation = *operation),
            vec![client(id.client), operation_field(*operation)],
        ),
        Message::Sync { request } => (text!("SYNC"), vec![client(request.client)]),
        Message::SyncReply { request } => (text!("SYNC reply"), vec![client(request.client)]),
        Message::Ping { round } => (
            text!("PING"),
            vec![Field::volatile(phrase!("ping round"), Value::Number((*round).into()))],
        ),
    };
    MessageView { label, fields }
}

fn notification_view(ballot: &Notification) -> MessageView {
    let Vote { epoch, zxid, leader } = ballot.vote;
    let label = match (ballot.state, leader) {
        (ServerState::Leading, _) => text!("LEADING"),
        (_, None) => text!("LOOKING"),
        (ServerState::Looking, Some(leader)) => text!("Vote {leader}"),
        (_, Some(leader)) => text!("FOLLOWING {leader}"),
    };
    let fields = vec![
        Field::volatile(phrase!("state"), Value::Phrase(state(ballot.state))),
        Field::volatile(phrase!("round"), Value::Number(ballot.round.into())),
        Field::volatile(phrase!("epoch"), Value::Epoch(epoch.into())),
        Field::volatile(phrase!("zxid"), zxid.into()),
        Field::volatile(phrase!("server" as zab), leader.map_or(Value::Nothing, Value::Node)),
    ];
    MessageView { label, fields }
}

fn epoch(epoch: u32) -> Vec<Field> {
    vec![Field::volatile(phrase!("epoch"), Value::Epoch(epoch.into()))]
}

fn zxid_fields(zxid: Zxid) -> Vec<Field> {
    vec![Field::volatile(phrase!("zxid"), zxid.into())]
}

fn transactions(transactions: &[Transaction]) -> Vec<Field> {
    let shown = transactions.iter().take(ENTRIES_SHOWN_MAX);
    let values = shown.clone().map(|transaction| Value::Operation(transaction.command.operation));
    let zxids = shown.map(|transaction| transaction.zxid.into());
    vec![
        Field::volatile(phrase!("transactions"), Value::List(values.collect())),
        Field::volatile(phrase!("zxid"), Value::List(zxids.collect())),
    ]
}

fn client(client: NodeId) -> Field {
    Field::volatile(phrase!("client"), Value::Node(client))
}

fn operation_field(operation: Operation) -> Field {
    Field::volatile(phrase!("command"), Value::Operation(operation))
}
