//! Presentation of a node in the cluster view and the inspector.

use quorate_core::diagrams::Note;
use quorate_core::{
    Cell, CellEquality, CellRow, Command, Fact, Field, Inspect, Meter, NodeGroup, NodeId, NodeSet,
    NodeView, Parameters, Position, Role, Row, RuleFired, Shape, Summary, Table, Text, Tone, Value,
    phrase, text,
};

use super::rules;
use crate::basic::message::short_label;
use crate::fast::coordinator::Phase;
use crate::fast::message::Proposal;
use crate::fast::round::Round;
use crate::fast::tally::Tally;
use crate::fast::{Disk, FastPaxos, ValueSelection};

/// A node that is not coordinating a round.
pub(crate) static ACCEPTOR: Role =
    Role::new("acceptor", phrase!("acceptor"), Shape::Ring, Tone::Neutral);
/// A coordinator in phase 1.
pub(crate) static PREPARING: Role =
    Role::new("preparing", phrase!("phase 1"), Shape::DashedRing, Tone::Request);
/// A coordinator that has sent Any.
pub(crate) static FAST_ROUND_OPEN: Role =
    Role::new("open", phrase!("fast round open"), Shape::DoubleRing, Tone::Leader).leading();
/// A coordinator that is in phase 2 and proposes a specific value.
pub(crate) static PROPOSING: Role =
    Role::new("proposing", phrase!("phase 2"), Shape::DoubleRing, Tone::Leader).leading();
/// A coordinator that is backing off after a rejection.
pub(crate) static BACKING_OFF: Role =
    Role::new("backing-off", phrase!("backoff"), Shape::DottedRing, Tone::Rejection);
/// A node that has learned the chosen value.
pub(crate) static LEARNED: Role =
    Role::new("learned", phrase!("learned"), Shape::Disc, Tone::Success);

impl Inspect<Disk> for FastPaxos {
    /// Returns the role and the promised round.
    fn summary(&self, disk: &Disk) -> Summary {
        Summary { role: role(self), epoch: epoch(disk) }
    }

    fn diagram_note(&self, _: &Disk, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        super::diagrams::note(self, fired)
    }

    fn inspect(&self, disk: &Disk, _: &Parameters) -> NodeView {
        let learned = self.learner.learned();
        let headline = match learned {
            Some(learned) => {
                text!("learned {value}", value = short_label(&learned.value.operation))
            }
            None => headline(disk),
        };
        let mut view = NodeView::new(self.summary(disk), headline);
        view.fact = Fact::Entry(headline);
        view.fields = disk_fields(disk);
        view.fields.push(Field::volatile(
            phrase!("chosen value"),
            learned.map_or(Value::Nothing, value_of),
        ));
        view.fields.extend(quorum_fields(self));
        view.meter = meter(self, disk);
        view.group = disk.last_vote.filter(|_| learned.is_none()).map(voter_group);
        view.cell_rows = vec![proposals_row(self, disk), vote(disk, learned)];
        view.tables.push(votes_table(self));
        view.tables
            .extend(self.selection.as_ref().map(|selection| selection_table(selection, self)));
        view
    }

    /// Builds the view of a crashed node from its disk.
    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &ACCEPTOR, epoch: epoch(disk) };
        let mut view = NodeView::new(summary, headline(disk));
        view.fact = Fact::Entry(view.headline);
        view.fields = disk_fields(disk);
        view.cell_rows.push(vote(disk, None));
        view
    }
}

fn epoch(disk: &Disk) -> u64 {
    disk.promised.map_or(0, |promised| promised.number)
}

fn role(node: &FastPaxos) -> &'static Role {
    if node.learner.learned().is_some() {
        return &LEARNED;
    }
    match node.coordinator.phase() {
        Phase::Idle => &ACCEPTOR,
        Phase::Preparing { .. } => &PREPARING,
        Phase::Open { .. } => &FAST_ROUND_OPEN,
        Phase::Ready { .. } | Phase::Proposing { .. } => &PROPOSING,
        Phase::BackingOff => &BACKING_OFF,
    }
}

fn headline(disk: &Disk) -> Text {
    match (disk.promised, disk.last_vote) {
        (promised, Some(vote)) if promised <= Some(vote.round) => {
            text!("voted {value}", value = short_label(&vote.value.operation))
        }
        (Some(promised), _) => text!("round {round}", round = promised.argument()),
        (None, _) => text!("–"),
    }
}

fn disk_fields(disk: &Disk) -> Vec<Field> {
    let last_vote = disk.last_vote;
    let last_started =
        if disk.last_tried == 0 { Value::Nothing } else { Value::Epoch(disk.last_tried) };
    vec![
        Field::durable(
            phrase!("promised round (rnd)"),
            disk.promised.map_or(Value::Nothing, Round::value),
        ),
        Field::durable(
            phrase!("last vote's round (vrnd)"),
            last_vote.map_or(Value::Nothing, |vote| vote.round.value()),
        ),
        Field::durable(
            phrase!("last vote's value (vval)"),
            last_vote.map_or(Value::Nothing, value_of),
        ),
        Field::durable(phrase!("last round started (crnd)"), last_started),
    ]
}

/// Builds one field for the latest fast round and one for the latest classic round. Each field
/// compares the highest vote count with the quorum size.
fn quorum_fields(node: &FastPaxos) -> [Field; 2] {
    let quorum = |label, is_fast| {
        let mut rounds = node.learner.rounds().iter().rev();
        let latest = rounds.find(|(round, _)| round.is_fast == is_fast);
        let leading = latest.and_then(|(_, votes)| votes.most_voted());
        let members = leading.map_or_default(|(_, voters)| voters.iter().collect());
        let needed = node.effective_quorums.0.size_for(Round { number: 0, is_fast });
        Field::volatile(label, Value::Quorum { members, needed })
    };
    [quorum(phrase!("fast quorum"), true), quorum(phrase!("classic quorum"), false)]
}

/// The progress toward a quorum. It counts promises for a coordinator in phase 1, and votes
/// otherwise.
fn meter(node: &FastPaxos, disk: &Disk) -> Option<Meter> {
    if let Phase::Preparing { round, promises } = node.coordinator.phase() {
        let label = text!("promises, round {round}", round = round.argument());
        let counted = promises.keys().copied().collect();
        let meter = Meter::new(label, counted, node.effective_quorums.0.size_for(*round));
        return Some(meter.quorum_for(&[
            rules::OPENS.info(),
            rules::IS_FREE.info(),
            rules::MUST_PICK.info(),
            rules::PICKS_ONLY_VALUE.info(),
            rules::MAY_PICK.info(),
        ]));
    }
    let rounds = node.learner.rounds();
    let learned = node.learner.learned();
    let (round, value, voters) = if let Some(Proposal { round, value }) = learned {
        // A node that learned the value from a Chosen message may not have received any votes for
        // it.
        (
            round,
            value,
            Some(rounds.get(&round)?.voters_of(&value)).filter(|voters| !voters.is_empty())?,
        )
    } else {
        let (round, votes) = rounds.iter().next_back()?;
        let (value, voters) = votes.most_voted()?;
        (*round, value, voters)
    };
    let phrase = if round.is_fast {
        phrase!("fast votes for {value}", value)
    } else {
        phrase!("votes for {value}", value)
    };
    let label = phrase.with([short_label(&value.operation)]);
    let voters = voters.iter().collect::<Vec<_>>();
    let needed = node.effective_quorums.0.size_for(round);
    // Every node counts the votes, but one tally is enough. The coordinator of a round keeps it,
    // also for the recovery round that follows.
    let is_tally = if learned.is_some() {
        disk.last_tried > 0
            && (disk.last_tried..=disk.last_tried + 1).contains(&round.number)
            && voters.len() >= needed
    } else {
        node.coordinator.phase().round().is_some()
    };
    let rivals = rounds.get(&round)?.iter().filter(|(other, _)| *other != value);
    let rivals = rivals.flat_map(|(other, voters)| voters.iter().map(move |it| (it, other.id)));
    // Show the quorum as complete once the value is learned, even if an injectable bug let the node
    // learn it with too few votes.
    let needed = if learned.is_some() { needed.min(voters.len()) } else { needed };
    let outcomes = [rules::CHOSEN_FAST.info(), rules::CHOSEN.info(), rules::SEES_COLLISION.info()];
    Some(Meter {
        is_tally,
        request: Some(value.id),
        rivals: rivals.collect(),
        ..Meter::new(label, voters, needed).quorum_for(&outcomes)
    })
}

/// Returns the display group for the nodes that voted for this value.
fn voter_group(vote: Proposal) -> NodeGroup {
    let id = vote.value.id.client.index() as u64 + 1;
    NodeGroup { id, label: text!("for {value}", value = short_label(&vote.value.operation)) }
}

/// The client proposals in arrival order, with the node's vote highlighted.
fn proposals_row(node: &FastPaxos, disk: &Disk) -> CellRow {
    let learned = node.learner.learned().map(|learned| learned.value);
    let cell = |(position, value): (u64, &Command)| {
        let last_vote = disk.last_vote.filter(|vote| vote.value == *value);
        Cell {
            label: Some(short_label(&value.operation)),
            committed: learned == Some(*value),
            durable: last_vote.is_some(),
            tone: if last_vote.is_some() { Tone::Success } else { Tone::Neutral },
            legend: last_vote.map(|_| phrase!("voted")),
            ..Cell::new(
                Position::Number(position),
                last_vote.map_or(0, |vote| vote.round.number),
                Value::Operation(value.operation),
            )
        }
    };
    CellRow {
        title: phrase!("Proposals in arrival order"),
        position: phrase!("position"),
        epoch: Some(phrase!("round")),
        value: phrase!("value"),
        equality: CellEquality::Value,
        base: None,
        cells: (1..).zip(&node.acceptor.proposals).map(cell).collect(),
    }
}

/// Builds a one-slot list that shows the node's last vote or the chosen value.
fn vote(disk: &Disk, learned: Option<Proposal>) -> CellRow {
    let proposal = learned.or(disk.last_vote);
    let cell = proposal.map(|proposal| Cell {
        label: Some(short_label(&proposal.value.operation)),
        committed: learned.is_some(),
        request: Some(proposal.value.id),
        durable: disk.last_vote.is_some_and(|vote| vote.value == proposal.value),
        ..Cell::new(Position::Number(1), proposal.round.number, value_of(proposal))
    });
    CellRow {
        title: phrase!("Vote"),
        position: phrase!("slot"),
        epoch: Some(phrase!("round")),
        value: phrase!("value"),
        equality: CellEquality::Value,
        base: None,
        cells: cell.into_iter().collect(),
    }
}

/// All votes that the node has received.
fn votes_table(node: &FastPaxos) -> Table {
    let rows = node.learner.rounds().iter().flat_map(|(round, votes)| {
        let needed = node.effective_quorums.0.size_for(*round);
        votes.iter().map(move |(value, voters)| {
            let members: Vec<NodeId> = voters.iter().collect();
            let committed = members.len() >= needed;
            let values = vec![
                round.value(),
                Value::Operation(value.operation),
                Value::Nodes(members.clone()),
                Value::Quorum { members, needed },
            ];
            Row { values, committed, depth: 0 }
        })
    });
    Table::new(
        phrase!("Votes by value"),
        vec![phrase!("round"), phrase!("value"), phrase!("voters"), phrase!("votes" as fast_paxos)],
        rows.collect(),
    )
}

/// Builds the value selection table, which lists each value's known voters and the acceptors whose
/// votes are unknown. A value may have been chosen if these two sets together form a quorum.
fn selection_table(selection: &ValueSelection, node: &FastPaxos) -> Table {
    let all_nodes: NodeSet = (0..node.quorums.nodes).map(NodeId::new).collect();
    let unknown: Vec<NodeId> = all_nodes.difference(selection.quorum).iter().collect();
    let selected_value = selection.value();
    let row = |(value, voters): (Command, NodeSet)| Row {
        values: vec![
            Value::Operation(value.operation),
            Value::Nodes(voters.iter().collect()),
            Value::Nodes(unknown.clone()),
            Value::Flag(selection.choosable_values.contains(&value)),
        ],
        committed: selected_value == Some(value),
        depth: 0,
    };
    let values: &Tally = &selection.votes;
    let selected_row = values.iter().position(|(value, _)| selected_value == Some(value));
    Table {
        deciding_index: selected_row.map(quorate_core::DecidingIndex::Row),
        note: selection.highest_round.map(|round| {
            text!("Only the highest reported round counts: round {round}.", round = round.number)
        }),
        ..Table::new(
            phrase!("Value selection"),
            vec![
                phrase!("value"),
                phrase!("voters"),
                phrase!("unknown votes"),
                phrase!("choosable in that round"),
            ],
            values.iter().map(row).collect(),
        )
    }
}

const fn value_of(proposal: Proposal) -> Value {
    Value::Operation(proposal.value.operation)
}
