//! Node and message views for the cluster view and the inspector.

use quorate_core::diagrams::Note;
use quorate_core::{
    Argument, Bugs, Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Fact, Field, Inspect, Lease,
    MessageView, Meter, NodeGroup, NodeId, NodeSet, NodeView, Parameters, Phrase, Position,
    Relation, Role as ViewRole, Row, RuleFired, Shape, Summary, Table, Tone, Value, phrase, text,
};

use super::rules;
use crate::multi::bugs::IGNORES_DRIFT;
use crate::multi::message::{ChosenSlots, Message};
use crate::multi::settings::{ReadMode, Settings};
use crate::multi::state::ballot::Ballot;
use crate::multi::state::log::Slots;
use crate::multi::state::{Decree, Disk, LeaderState, MultiPaxos, Proposal, Role};

pub(crate) static FOLLOWER: ViewRole =
    ViewRole::new("follower", phrase!("follower"), Shape::Ring, Tone::Neutral);
pub(crate) static CANDIDATE: ViewRole =
    ViewRole::new("candidate", phrase!("candidate"), Shape::DashedRing, Tone::Request);
pub(crate) static LEADER: ViewRole =
    ViewRole::new("leader", phrase!("leader"), Shape::DoubleRing, Tone::Leader).leading();
pub(crate) static PRE_CANDIDATE: ViewRole =
    ViewRole::new("pre-candidate", phrase!("pre-candidate"), Shape::DottedRing, Tone::Request);
/// A non-member, which only learns chosen slots.
pub(crate) static LEARNER: ViewRole =
    ViewRole::new("learner", phrase!("learner"), Shape::DottedRing, Tone::Neutral);

impl Decree {
    /// Converts the decree to an argument for event log text.
    pub(crate) const fn to_argument(self) -> Argument {
        match self {
            Self::NoOp => Argument::Phrase(phrase!("no-op" as multi_paxos_no_op)),
            Self::Command(command) => Argument::Operation(command.operation),
            Self::Member(..) => Argument::Phrase(phrase!("membership change")),
        }
    }

    /// Converts the decree to an inspector value.
    fn value(self) -> Value {
        match self {
            Self::NoOp => Value::Phrase(phrase!("no-op" as multi_paxos_no_op)),
            Self::Command(command) => Value::Operation(command.operation),
            Self::Member(node, true) => Value::Text(text!("+{node}")),
            Self::Member(node, false) => Value::Text(text!("−{node}")),
        }
    }
}

impl Inspect<Disk> for MultiPaxos {
    fn summary(&self, disk: &Disk) -> Summary {
        let is_member = self.config.members.is_member(self.me, self.last_executed + 1);
        let role = match &self.role {
            Role::Follower if !is_member => &LEARNER,
            Role::Follower => &FOLLOWER,
            Role::PreCandidate(_) => &PRE_CANDIDATE,
            Role::Candidate(_) => &CANDIDATE,
            Role::Leader(_) => &LEADER,
        };
        Summary { role, epoch: disk.promised.0 }
    }

    fn diagram_note(&self, disk: &Disk, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        super::diagrams::note(self, disk, fired)
    }

    fn held_lease(&self, parameters: &Parameters, bugs: Bugs) -> Option<Lease> {
        let Settings { reads, lease: duration, max_drift_percent, .. } = Settings::of(parameters);
        let drift = if bugs.contains(IGNORES_DRIFT) { 0 } else { max_drift_percent };
        (self.role.is_leader() && reads == ReadMode::Lease)
            .then(|| Lease { valid_interval: self.lease(drift), duration })
    }

    fn inspect(&self, disk: &Disk, parameters: &Parameters) -> NodeView {
        let headline = text!("ballot {ballot}", ballot = disk.promised);
        let mut view = NodeView::new(self.summary(disk), headline);
        let next_slot = self.last_executed + 1;
        let non_members = self.config.members.non_members(next_slot);
        view.fields = disk_fields(disk);
        view.fields.extend([
            Field::volatile(phrase!("executed up to"), Value::Number(self.last_executed as i64)),
            Field::volatile(phrase!("leader"), self.leader.map_or(Value::Nothing, Value::Node)),
            Field::volatile(phrase!("quorum sizes"), quorums(self, non_members)),
        ]);
        view.group =
            non_members.contains(self.me).then(|| NodeGroup { id: 0, label: text!("non-members") });
        view.relations = relations(self, disk);
        let slots = Slots::of(self, disk);
        let mut durable_up_to = slots.last_slot();
        let (promises_needed, votes_needed) = self.config.quorum_sizes(next_slot);
        match &self.role {
            Role::Follower => {}
            Role::PreCandidate(granted) => {
                let label = text!("pre-votes");
                let meter = quorum_progress(label, *granted, promises_needed, non_members);
                view.meter = Some(meter.quorum_for(&[rules::PREPARES.info()]));
            }
            Role::Candidate(scout) => {
                let label = text!("promises for ballot {ballot}", ballot = disk.promised);
                let meter = quorum_progress(label, scout.promised_by, promises_needed, non_members);
                view.meter = Some(meter.quorum_for(&[rules::LEADS.info()]));
            }
            Role::Leader(leadership) => {
                if leadership.slot_in > next_slot {
                    let label = text!("votes for slot {slot}", slot = next_slot);
                    let votes = leadership.commanders.voters(next_slot);
                    let meter = quorum_progress(label, votes, votes_needed, non_members);
                    view.meter = Some(meter.quorum_for(&[rules::CHOSEN.info()]));
                }
                let is_flushed = |slot: &u64| leadership.commanders.voters(*slot).contains(self.me);
                let first_unflushed =
                    (next_slot..leadership.slot_in).find(|slot| !is_flushed(slot));
                durable_up_to = first_unflushed.map_or(durable_up_to, |slot| slot - 1);
                view.tables.push(in_flight_table(self, leadership, disk));
                let fast_clocks = leadership.rounds.servers_with_fast_clocks();
                if !fast_clocks.is_empty() && Settings::of(parameters).reads == ReadMode::Lease {
                    let fast_clocks = Value::Nodes(fast_clocks.iter().collect());
                    view.fields.push(Field::volatile(
                        phrase!("clock appears fast, lease ignored"),
                        fast_clocks,
                    ));
                }
            }
        }
        view.fact = fact(self);
        let is_chosen = |slot| slot <= self.last_executed || self.decisions.contains(slot);
        view.cell_rows.push(log_row(slots, self.last_executed, durable_up_to, &is_chosen));
        view.set_store(self.state_machine.store().iter());
        view.tables.push(store_table(self));
        view
    }

    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &FOLLOWER, epoch: disk.promised.0 };
        let mut view = NodeView::new(summary, text!("ballot {ballot}", ballot = disk.promised));
        view.fields = disk_fields(disk);
        let (slots, chosen) = (Slots::on_disk(disk), disk.chosen());
        view.cell_rows.push(log_row(slots, chosen, slots.last_slot(), &|slot| slot <= chosen));
        view
    }
}

/// A candidate's promises, and otherwise the last slot.
fn fact(server: &MultiPaxos) -> Fact {
    let Role::Candidate(scout) = &server.role else { return Fact::Inferred };
    let count = server.config.count_members(server.last_executed + 1, scout.promised_by);
    Fact::Tally(text!("{count} promise" | "{count} promises"))
}

fn disk_fields(disk: &Disk) -> Vec<Field> {
    vec![
        Field::durable(phrase!("promised (ballot_num)"), disk.promised.into()),
        Field::durable(phrase!("snapshot up to"), Value::Number(disk.snapshot.slot as i64)),
    ]
}

/// Describes the sizes of both quorums, and whether the quorums always intersect.
fn quorums(server: &MultiPaxos, non_members: NodeSet) -> Value {
    let members = usize::from(server.config.nodes).saturating_sub(non_members.len()).max(1);
    let quorums = server.config.quorums;
    let (promises, accepts) = quorums.sizes(members);
    let phrase = if quorums.always_intersect(members) {
        phrase!(
            "phase 1: {promises}, phase 2: {accepts}, members: {members}",
            promises,
            accepts,
            members
        )
    } else {
        phrase!(
            "phase 1: {promises}, phase 2: {accepts}, members: {members} (unsafe: quorums may not \
             intersect)",
            promises,
            accepts,
            members
        )
    };
    Value::Text(phrase.with([promises.into(), accepts.into(), members.into()]))
}

fn quorum_progress(
    label: quorate_core::Text,
    from: NodeSet,
    needed: usize,
    non_members: NodeSet,
) -> Meter {
    Meter::new(label, from.difference(non_members).iter().collect(), needed)
}

fn relations(server: &MultiPaxos, disk: &Disk) -> Vec<Relation> {
    if let Some(leader) = server.leader {
        let text = text!("follows {node}", node = leader);
        let follows = Relation { to: leader, text, tone: Tone::Leader, has_arrow: false };
        return (leader != server.me).then_some(follows).into_iter().collect();
    }
    let nodes = usize::from(server.config.nodes);
    let is_owner = |node: &NodeId| disk.promised.is_owned_by(*node, nodes) && *node != server.me;
    let owner = (0..server.config.nodes).map(NodeId::new).find(is_owner);
    let promised = |to: NodeId| Relation {
        to,
        text: text!("has promised {node}", node = to),
        tone: Tone::Request,
        has_arrow: true,
    };
    owner.map(promised).into_iter().collect()
}

/// Builds the log view for the most recent slots. Empty slots are shown as gaps.
fn log_row(
    slots: Slots<'_>,
    executed: u64,
    durable_up_to: u64,
    is_chosen: &dyn Fn(u64) -> bool,
) -> CellRow {
    let last = slots.last_slot();
    let base_slot =
        slots.accepted.compacted_up_to.max(last.saturating_sub(ENTRIES_SHOWN_MAX as u64));
    let cell = |slot: u64| {
        let position = Position::Number(slot);
        let Some(Proposal { ballot, decree }) = slots.get(slot) else {
            return Cell::gap(position);
        };
        let is_blocked = slot > executed && is_chosen(slot);
        Cell {
            committed: is_chosen(slot),
            durable: slot <= durable_up_to,
            request: match decree {
                Decree::Command(command) => Some(command.id),
                _ => None,
            },
            tone: if is_blocked { Tone::Success } else { Tone::Neutral },
            legend: Some(match decree {
                _ if is_blocked => phrase!("chosen, blocked by an earlier gap"),
                Decree::Member(..) => phrase!("± membership change"),
                _ if is_chosen(slot) => phrase!("chosen"),
                _ => phrase!("accepted"),
            }),
            label: matches!(decree, Decree::Member(..)).then_some(Argument::Literal("±")),
            ..Cell::new(position, ballot.0, decree.value())
        }
    };
    CellRow {
        title: phrase!("Log"),
        position: phrase!("slot"),
        epoch: Some(phrase!("ballot" as ballot)),
        value: phrase!("command"),
        equality: CellEquality::Value,
        base: (base_slot > 0).then_some(Position::Number(base_slot)),
        cells: (base_slot + 1..=last).map(cell).collect(),
    }
}

/// The leader's in-flight slots and their progress toward a quorum.
fn in_flight_table(server: &MultiPaxos, leadership: &LeaderState, disk: &Disk) -> Table {
    let row = |slot: u64| {
        let non_members = server.config.members.non_members(slot);
        let members = leadership.commanders.voters(slot).difference(non_members).iter().collect();
        let needed = server.config.quorum_sizes(slot).1;
        let decree =
            disk.accepted.get(slot).map_or(Value::Nothing, |proposal| proposal.decree.value());
        Row {
            values: vec![Value::Number(slot as i64), decree, Value::Quorum { members, needed }],
            committed: server.decisions.contains(slot),
            depth: 0,
        }
    };
    let in_flight_slots = server.last_executed + 1..leadership.slot_in;
    Table::new(
        phrase!("In-flight slots"),
        vec![phrase!("slot"), phrase!("command"), phrase!("accepted by")],
        in_flight_slots.take(ENTRIES_SHOWN_MAX).map(row).collect(),
    )
}

fn store_table(server: &MultiPaxos) -> Table {
    let row =
        |(key, value)| Row { values: vec![Value::Binding(key, value)], committed: true, depth: 0 };
    let rows = server.state_machine.store().iter().map(row).collect();
    Table::new(phrase!("Key-value state"), vec![phrase!("value")], rows)
}

// ---- Messages

/// Builds the label and fields of a message.
pub(crate) fn message(message: &Message) -> MessageView {
    let (label, fields) = match message {
        Message::Prepare { ballot, first_slot } => (
            text!("Prepare {ballot}", ballot = *ballot),
            vec![ballot_field(*ballot), number(phrase!("first slot"), *first_slot)],
        ),
        Message::Promise { ballot, chosen, accepted } => {
            return promise_view(*ballot, chosen, accepted);
        }
        Message::Accept { ballot, first_slot, decrees, chosen } => {
            return accept_view(*ballot, *first_slot, decrees, *chosen);
        }
        Message::Accepted { ballot, first_slot, last_slot } => {
            let label = if first_slot == last_slot {
                text!("Accepted #{slot}", slot = *first_slot)
            } else {
                text!("Accepted #{first}–{last}", first = *first_slot, last = *last_slot)
            };
            let slots = [
                number(phrase!("first slot"), *first_slot),
                number(phrase!("last slot"), *last_slot),
            ];
            (label, std::iter::once(ballot_field(*ballot)).chain(slots).collect())
        }
        Message::Nack { rejected, promised } => (
            text!("Nack {ballot}", ballot = rejected.0),
            vec![Field::volatile(phrase!("promised (ballot_num)"), (*promised).into())],
        ),
        Message::Heartbeat { ballot, round, chosen, lease } => (
            text!("Heartbeat {ballot}", ballot = *ballot),
            vec![
                ballot_field(*ballot),
                number(phrase!("heartbeat number"), *round),
                number(phrase!("chosen up to"), *chosen),
                Field::volatile(phrase!("lease"), Value::Duration(*lease)),
            ],
        ),
        Message::HeartbeatResponse { ballot, round, first_missing, clock } => {
            let is_caught_up = *first_missing == 0;
            let missing_label = || text!("Heartbeat OK, need #{slot}", slot = *first_missing);
            let label = if is_caught_up { text!("Heartbeat OK") } else { missing_label() };
            let mut fields =
                vec![ballot_field(*ballot), number(phrase!("heartbeat number"), *round)];
            fields.extend(
                (!is_caught_up).then(|| number(phrase!("first missing slot"), *first_missing)),
            );
            fields.push(Field::volatile(phrase!("clock reading"), Value::Duration(*clock)));
            (label, fields)
        }
        Message::Learn(chosen) => {
            let label = match &chosen.snapshot {
                Some(snapshot) => text!("Learn snapshot #{slot}", slot = snapshot.slot),
                None => text!("Learn #{slot}", slot = chosen.last_slot()),
            };
            (label, chosen_fields(chosen))
        }
        Message::PreVote { first_slot } => {
            (text!("PreVote"), vec![number(phrase!("first slot"), *first_slot)])
        }
        Message::PreVoteGranted { promised } => (
            text!("PreVote granted"),
            vec![Field::volatile(phrase!("promised (ballot_num)"), (*promised).into())],
        ),
    };
    MessageView { label, fields }
}

fn promise_view(ballot: Ballot, chosen: &ChosenSlots, accepted: &[(u64, Proposal)]) -> MessageView {
    let values = accepted.iter().take(ENTRIES_SHOWN_MAX).map(|(slot, proposal)| {
        Value::List(vec![Value::Pair(*slot, proposal.ballot.0), proposal.decree.value()])
    });
    let accepted_proposals = Value::List(values.collect());
    let mut fields = vec![
        ballot_field(ballot),
        Field::volatile(phrase!("accepted (pvalues)"), accepted_proposals),
    ];
    fields.extend(chosen_fields(chosen));
    let label = match chosen.proposals.len() + accepted.len() {
        0 => text!("Promise {ballot}"),
        count => text!("Promise {ballot} ({count} slot)" | "Promise {ballot} ({count} slots)"),
    };
    MessageView { label, fields }
}

fn accept_view(ballot: Ballot, first_slot: u64, decrees: &[Decree], chosen: u64) -> MessageView {
    let last = (first_slot + decrees.len() as u64).saturating_sub(1);
    let label = match decrees {
        [decree] => {
            text!("Accept #{slot} {decree}", slot = first_slot, decree = decree.to_argument())
        }
        _ => text!("Accept #{first}–{last}", first = first_slot),
    };
    let values = decrees.iter().take(ENTRIES_SHOWN_MAX).map(|decree| decree.value());
    let fields = vec![
        ballot_field(ballot),
        number(phrase!("first slot"), first_slot),
        Field::volatile(phrase!("proposals"), Value::List(values.collect())),
        number(phrase!("chosen up to"), chosen),
    ];
    MessageView { label, fields }
}

const fn number(label: &'static Phrase<0>, number: u64) -> Field {
    Field::volatile(label, Value::Number(number as i64))
}

fn ballot_field(ballot: Ballot) -> Field {
    Field::volatile(phrase!("ballot" as ballot), ballot.into())
}

fn chosen_fields(chosen: &ChosenSlots) -> Vec<Field> {
    let snapshot = chosen.snapshot.as_ref().map(|snapshot| {
        Field::volatile(phrase!("snapshot up to"), Value::Number(snapshot.slot as i64))
    });
    let last = Field::volatile(phrase!("chosen up to"), Value::Number(chosen.last_slot() as i64));
    snapshot.into_iter().chain([last]).collect()
}
