//! Presentation of a node in the cluster view and the inspector.

use quorate_core::diagrams::Note;
use quorate_core::{
    Cell, CellEquality, CellRow, DecidingIndex, Fact, Field, Inspect, Meter, NodeId, NodeView,
    Parameters, Phrase, Position, Relation, Role, Row, RuleFired, Shape, Summary, Table, Text,
    Tone, Value, phrase, text,
};

use super::rules;
use crate::basic::acceptor::NumberComparison;
use crate::basic::message::{Proposal, short_label};
use crate::basic::number::ProposalId;
use crate::basic::proposer::Phase;
use crate::basic::{BasicPaxos, Disk};

/// A node that has all roles and nothing to propose. It is labeled as an acceptor because that is
/// its only active role.
pub(crate) static IDLE: Role = Role::new("idle", phrase!("acceptor"), Shape::Ring, Tone::Neutral);
/// A proposer in phase 1.
pub(crate) static PREPARING: Role =
    Role::new("preparing", phrase!("phase 1"), Shape::DashedRing, Tone::Request);
/// A proposer in phase 2.
pub(crate) static PROPOSING: Role =
    Role::new("proposing", phrase!("phase 2"), Shape::Disc, Tone::Leader);
/// A proposer that is backing off after a rejection.
pub(crate) static BACKING_OFF: Role =
    Role::new("backing-off", phrase!("backoff"), Shape::DottedRing, Tone::Rejection);
/// A node that has learned the chosen value.
pub(crate) static LEARNED: Role =
    Role::new("knows", phrase!("learned"), Shape::Disc, Tone::Success);
/// A dedicated acceptor.
pub(crate) static ACCEPTOR: Role =
    Role::new("acceptor", phrase!("acceptor"), Shape::Ring, Tone::Neutral);
/// An idle dedicated proposer.
pub(crate) static PROPOSER: Role =
    Role::new("proposer", phrase!("proposer"), Shape::DashedRing, Tone::Neutral);
/// A dedicated learner that has not learned a value yet.
pub(crate) static LEARNER: Role =
    Role::new("learner", phrase!("learner"), Shape::DottedRing, Tone::Neutral);
/// A node that is down.
pub(crate) static DOWN: Role = Role::new("down", phrase!("down"), Shape::DottedRing, Tone::Down);

impl Inspect<Disk> for BasicPaxos {
    /// Returns the role and the promised round. If the node has made no promise, returns the last
    /// round that it used as a proposer instead.
    fn summary(&self, disk: &Disk) -> Summary {
        Summary { role: role(self), epoch: display_round(disk) }
    }

    fn diagram_note(&self, _: &Disk, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        super::diagrams::note(self, fired)
    }

    fn inspect(&self, disk: &Disk, _: &Parameters) -> NodeView {
        let learned = self.learner.learned();
        let mut view = NodeView::new(self.summary(disk), headline(self, disk));
        view.meter = meter(self);
        view.fact = match learned {
            Some(learned) => {
                Fact::Entry(text!("learned {value}", value = short_label(&learned.value.operation)))
            }
            None => acceptor_fact(disk),
        };
        show_attempt(&mut view, self);
        if self.layout.is_acceptor(self.me) {
            view.fields.extend(acceptor_fields(disk));
        }
        if self.layout.is_proposer(self.me) {
            view.fields.push(last_tried(disk));
            view.fields.extend(proposer_fields(self));
        }
        if self.layout.is_learner(self.me) {
            view.fields.push(Field::volatile(
                phrase!("chosen value"),
                learned.map_or(Value::Nothing, value_of),
            ));
        }
        view.cell_rows.push(accepted(disk, learned));
        view.tables.extend(self.last_comparison.map(comparison_table));
        view.relations = relations(self, disk);
        view
    }

    /// Builds the view of a crashed node from its disk.
    fn inspect_disk(disk: &Disk) -> NodeView {
        let headline = promise_line(disk);
        let summary = Summary { role: &DOWN, epoch: display_round(disk) };
        let mut view = NodeView::new(summary, headline);
        view.fact = acceptor_fact(disk);
        view.fields = acceptor_fields(disk).to_vec();
        view.fields.push(last_tried(disk));
        view.cell_rows.push(accepted(disk, None));
        view
    }
}

fn display_round(disk: &Disk) -> u64 {
    disk.promised.map_or(disk.last_tried, |promised| promised.round)
}

fn role(node: &BasicPaxos) -> &'static Role {
    let layout = node.layout;
    if node.learner.learned().is_some() {
        return &LEARNED;
    }
    match node.proposer.phase() {
        Phase::Preparing { .. } => &PREPARING,
        Phase::Accepting { .. } => &PROPOSING,
        Phase::BackingOff => &BACKING_OFF,
        Phase::Idle if !layout.is_separate() => &IDLE,
        Phase::Idle if layout.is_acceptor(node.me) => &ACCEPTOR,
        Phase::Idle if layout.is_proposer(node.me) => &PROPOSER,
        Phase::Idle => &LEARNER,
    }
}

fn headline(node: &BasicPaxos, disk: &Disk) -> Text {
    if node.layout.is_acceptor(node.me) {
        return promise_line(disk);
    }
    match (node.proposer.current_number(), node.learner.learned()) {
        (Some(id), _) => text!("proposal {number}", number = id.argument()),
        (None, Some(learned)) => {
            text!("learned {value}", value = short_label(&learned.value.operation))
        }
        (None, None) => text!("–"),
    }
}

/// The acceptor's latest step: its vote, unless it has since promised a higher number.
fn acceptor_fact(disk: &Disk) -> Fact {
    let value = |accepted: Proposal| short_label(&accepted.value.operation);
    match (disk.promised, disk.accepted) {
        (Some(promised), Some(accepted)) if accepted.id < promised => {
            let (number, value) = (promised.argument(), value(accepted));
            Fact::Promise(text!("promised {number}, has {value}"), promised.node)
        }
        (_, Some(accepted)) => {
            let (number, value) = (accepted.id.argument(), value(accepted));
            Fact::Entry(text!("accepted {value} in {number}"))
        }
        (Some(promised), None) => Fact::Promise(promise_line(disk), promised.node),
        (None, None) => Fact::Inferred,
    }
}

/// Names the value that a proposer works for. In phase 2, it may be another client's.
fn show_attempt(view: &mut NodeView, node: &BasicPaxos) {
    let command = match node.proposer.phase() {
        Phase::Accepting { proposal } => Some(proposal.value),
        _ => node.proposer.own_value(),
    };
    let Some(command) = command else { return };
    view.request = Some(command.id);
    view.attempt = node.proposer.current_number().map(|id| {
        let number = id.argument();
        if node.proposer.own_value() != Some(command) {
            text!("{number} adopts {value}", value = short_label(&command.operation))
        } else if matches!(node.proposer.phase(), Phase::Accepting { .. }) {
            text!("phase 2 of {number}")
        } else {
            text!("phase 1 of {number}")
        }
    });
}

fn promise_line(disk: &Disk) -> Text {
    match disk.promised {
        Some(promised) => text!("promised {number}", number = promised.argument()),
        None => text!("no promise"),
    }
}

/// The proposer's progress toward a quorum.
fn meter(node: &BasicPaxos) -> Option<Meter> {
    let (label, counted, value, rule) = match node.proposer.phase() {
        Phase::Preparing { promises, .. } => {
            let counted = promises.keys().copied().collect();
            (phrase!("promises"), counted, node.proposer.own_value(), rules::LEADS.info())
        }
        Phase::Accepting { proposal } => {
            let counted = node.learner.voters(proposal);
            (phrase!("votes"), counted, Some(proposal.value), rules::CHOSEN.info())
        }
        Phase::Idle | Phase::BackingOff => return None,
    };
    Some(Meter {
        eligible: node.layout.acceptors().collect(),
        request: value.map(|value| value.id),
        ..Meter::new(label.text(), counted, node.layout.quorum()).quorum_for(&[rule])
    })
}

/// Builds a table of the two most recently compared proposal numbers. The table highlights the
/// component that determined the result.
fn comparison_table(NumberComparison { requested, promised }: NumberComparison) -> Table {
    let row = |name: &'static Phrase<1>, id: ProposalId| Row {
        values: vec![
            Value::Text(name.with([id.argument()])),
            Value::Epoch(id.round),
            Value::Number(id.node.code().into()),
        ],
        committed: id == requested.max(promised),
        depth: 0,
    };
    let column = if requested.round == promised.round { 2 } else { 1 };
    Table {
        deciding_index: (requested != promised).then_some(DecidingIndex::Column(column)),
        ..Table::new(
            phrase!("Last number comparison"),
            vec![phrase!("number"), phrase!("round"), phrase!("node")],
            vec![
                row(phrase!("request {number}", number), requested),
                row(phrase!("promised {number}", number), promised),
            ],
        )
    }
}

fn acceptor_fields(disk: &Disk) -> [Field; 3] {
    let durable = |label, value| Field { label, value, durable: true };
    [
        durable(
            phrase!("promised (maxBal)"),
            disk.promised.map_or(Value::Nothing, ProposalId::value),
        ),
        durable(
            phrase!("accepted number (maxVBal)"),
            disk.accepted.map_or(Value::Nothing, |accepted| accepted.id.value()),
        ),
        durable(phrase!("accepted value (maxVal)"), disk.accepted.map_or(Value::Nothing, value_of)),
    ]
}

fn last_tried(disk: &Disk) -> Field {
    let value = match i64::try_from(disk.last_tried) {
        Ok(0) => Value::Nothing,
        Ok(last_tried) => Value::Number(last_tried),
        Err(_) => Value::Epoch(disk.last_tried),
    };
    Field { label: phrase!("highest round used"), value, durable: true }
}

fn proposer_fields(node: &BasicPaxos) -> Vec<Field> {
    let client_value = node.proposer.own_value();
    let client_value = client_value
        .map_or(Value::Nothing, |client_value| Value::Operation(client_value.operation));
    let mut fields = vec![Field::volatile(phrase!("client's value"), client_value)];
    match node.proposer.phase() {
        Phase::Idle | Phase::BackingOff => {}
        Phase::Preparing { id, .. } => {
            fields.push(Field::volatile(phrase!("proposal number"), id.value()));
        }
        Phase::Accepting { proposal } => {
            fields.push(Field::volatile(phrase!("proposal number"), proposal.id.value()));
            fields.push(Field::volatile(phrase!("proposed value"), value_of(*proposal)));
        }
    }
    fields
}

/// Builds a one-slot list that shows the node's last vote or the chosen value.
fn accepted(disk: &Disk, learned: Option<Proposal>) -> CellRow {
    let cell = |proposal: Proposal, committed, durable| {
        let value = value_of(proposal);
        Cell {
            label: Some(proposal.id.argument()),
            request: Some(proposal.value.id),
            committed,
            durable,
            ..Cell::new(Position::Number(1), proposal.id.round, value)
        }
    };
    let cell = match (disk.accepted, learned) {
        (None, None) => None,
        (Some(accepted), None) => Some(cell(accepted, false, true)),
        (None, Some(learned)) => Some(cell(learned, true, false)),
        (Some(accepted), Some(learned)) => {
            let is_same_value = accepted.value == learned.value;
            Some(cell(if is_same_value { accepted } else { learned }, true, is_same_value))
        }
    };
    CellRow {
        title: phrase!("Accepted value"),
        position: phrase!("slot"),
        epoch: Some(phrase!("round")),
        value: phrase!("value"),
        equality: CellEquality::Value,
        base: None,
        cells: cell.into_iter().collect(),
    }
}

fn relations(node: &BasicPaxos, disk: &Disk) -> Vec<Relation> {
    let mut relations = Vec::new();
    if let Some(promised) = disk.promised.filter(|promised| promised.node != node.me) {
        relations.push(Relation {
            to: promised.node,
            text: text!("has promised {number}", number = promised.argument()),
            tone: Tone::Success,
            has_arrow: false,
        });
    }
    let (members, text): (Vec<NodeId>, _) = match node.proposer.phase() {
        Phase::Idle | Phase::BackingOff => return relations,
        Phase::Preparing { id, promises } => (
            promises.keys().copied().collect(),
            text!("promised {number} to this node", number = id.argument()),
        ),
        Phase::Accepting { proposal } => (
            node.learner.voters(proposal),
            text!("accepted this node's proposal {number}", number = proposal.id.argument()),
        ),
    };
    let others = members.into_iter().filter(|member| *member != node.me);
    relations.extend(others.map(|to| Relation { to, text, tone: Tone::Leader, has_arrow: false }));
    relations
}

const fn value_of(proposal: Proposal) -> Value {
    Value::Operation(proposal.value.operation)
}
