//! Builds the node and message views for the UI.

use quorate_core::diagrams::Note;
use quorate_core::{
    Argument, Cell, CellEquality, CellRow, Command, ENTRIES_SHOWN_MAX, Fact, Field, Inspect,
    MessageView, Meter, NodeGroup, NodeId, NodeSet, NodeView, Operation, Parameters, Position,
    Relation, RingMember, Role, Row, RuleFired, Shape, Summary, Table, Tone, Value, phrase, text,
};

use crate::message::{CommitToken, Content, Message, RegularMessage, RingId, Token};
use crate::state::visits::TokenVisit;
use crate::state::{Disk, Phase, Recovery, Totem};

/// The ring is installed.
pub(crate) static OPERATIONAL: Role =
    Role::new("operational", phrase!("operational"), Shape::Ring, Tone::Neutral);
/// The processor is negotiating a new membership.
pub(crate) static GATHER: Role =
    Role::new("gather", phrase!("gather"), Shape::DashedRing, Tone::Request);
/// The processor has committed to joining a new ring.
pub(crate) static COMMIT: Role =
    Role::new("commit", phrase!("commit" as totem), Shape::DottedRing, Tone::Success);
/// The members of the new ring are exchanging messages from their old rings.
pub(crate) static RECOVERY: Role =
    Role::new("recovery", phrase!("recovery"), Shape::DoubleRing, Tone::Repair);
/// The processor has left the cluster in response to an admin command.
pub(crate) static LEFT: Role = Role::new("left", phrase!("left"), Shape::Disc, Tone::Neutral);

impl Inspect<Disk> for Totem {
    fn summary(&self, _: &Disk) -> Summary {
        let role = match &self.phase {
            _ if self.has_left => &LEFT,
            Phase::Operational => &OPERATIONAL,
            Phase::Gather { .. } => &GATHER,
            Phase::Commit { .. } => &COMMIT,
            Phase::Recovery(_) => &RECOVERY,
        };
        Summary { role, epoch: self.ring.id.number }
    }

    fn diagram_note(&self, _: &Disk, fired: &RuleFired, _: &Parameters) -> Option<Note> {
        super::diagrams::note(self, fired)
    }

    fn inspect(&self, disk: &Disk, _: &Parameters) -> NodeView {
        let ring = &self.ring;
        // With the word "ring", the name would not fit inside the node.
        let headline = text!("{value}", value = ring.id);
        let mut view = NodeView::new(self.summary(disk), headline);
        view.badge = match (ring.gaps().count(), self.send_queue.len()) {
            (0, 0) => {
                (ring.safe_seq > 0).then(|| text!("safe to {number}", number = ring.safe_seq))
            }
            (0, queued) => Some(text!("{count} queued" as totem, count = queued)),
            (missing, _) => Some(text!("{count} missing", count = missing)),
        };
        view.fields = vec![
            Field::durable(phrase!("ring number"), Value::Epoch(disk.ring_number)),
            Field::volatile(phrase!("ring"), ring_id(ring.id)),
            Field::volatile(phrase!("members"), nodes(ring.members)),
            Field::volatile(phrase!("seq"), number(ring.high_seq)),
            Field::volatile(phrase!("aru"), number(ring.aru)),
            Field::volatile(phrase!("delivered up to"), number(ring.delivered_seq)),
            Field::volatile(phrase!("safe up to"), number(ring.safe_seq)),
            Field::volatile(phrase!("send queue"), queued_operations(self)),
        ];
        if !self.obligation_set.is_empty() {
            view.fields
                .push(Field::volatile(phrase!("obligation set"), nodes(self.obligation_set)));
        }
        match &self.phase {
            Phase::Operational => {}
            Phase::Gather { agreed } => {
                view.fields.extend([
                    Field::volatile(phrase!("proc_set"), nodes(self.proc_set)),
                    Field::volatile(phrase!("fail_set"), nodes(self.fail_set)),
                ]);
                let proposed_members: Vec<_> = self.proposed_members().iter().collect();
                let agreed = proposed_members
                    .iter()
                    .copied()
                    .filter(|node| agreed.contains(*node))
                    .collect();
                // This is no tally, because a row of seats would suggest a quorum.
                let meter = Meter::new(text!("matching Joins"), agreed, proposed_members.len());
                view.meter = Some(Meter { eligible: proposed_members, ..meter });
            }
            Phase::Commit { members, .. } => {
                view.fields.push(Field::volatile(phrase!("new ring members"), nodes(*members)));
            }
            Phase::Recovery(recovery) => view.fields.extend(recovery_fields(recovery)),
        }
        view.cell_caption = Some(phrase!("messages by sequence number"));
        view.cell_rows = vec![message_row(self)];
        view.fact = match self.phase {
            _ if let Some(fact) = undelivered_writes(self) => fact,
            Phase::Gather { agreed } => missing_joins(self.proposed_members(), agreed),
            _ => fact(&view.cell_rows[0]),
        };
        view.group = Some(NodeGroup {
            id: ring.id.code(),
            label: text!(
                "ring {ring}: {members}",
                ring = ring.id,
                members = Argument::CompactNodes(ring.members)
            ),
        });
        view.tables = vec![visits(&self.visits), store_table(self)];
        view.relations = successor_relation(self).into_iter().collect();
        view.ring = Some(RingMember {
            successor: view.relations.first().map(|link| link.to).filter(|_| !self.has_left),
            is_installed: matches!(self.phase, Phase::Operational),
            tokens: &["token", "commit"],
        });
        view.set_store(self.application.store.iter());
        view
    }

    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &GATHER, epoch: disk.ring_number };
        // The disk does not store the representative, so the processor is not in any named ring.
        let headline = text!("ring number {number}", number = disk.ring_number);
        let mut view = NodeView::new(summary, headline);
        view.fields = vec![Field::durable(phrase!("ring number"), Value::Epoch(disk.ring_number))];
        view.ring = Some(RingMember { successor: None, is_installed: false, tokens: &[] });
        view
    }
}

/// No client waits for a write, so only its processor can show that it is unfinished.
fn undelivered_writes(node: &Totem) -> Option<Fact> {
    let mut writes = node.undelivered_commands();
    writes.retain(|command| !matches!(command.operation, Operation::Get { .. }));
    let Command { id, operation } = *writes.last()?;
    let text = match writes.len() {
        1 => text!("holds {operation}"),
        count => text!("holds {count} write" | "holds {count} writes"),
    };
    Some(Fact::Undelivered(text, id))
}

/// Names the processors whose matching Join has not arrived, because they hold up the new ring.
fn missing_joins(proposed: NodeSet, agreed: NodeSet) -> Fact {
    const NAMED_MAX: usize = 3;
    let missing = proposed.difference(agreed);
    Fact::Tally(match missing.len() {
        0 if proposed.len() == 1 => text!("alone so far"),
        0 => text!("all Joins match"),
        1..=NAMED_MAX => text!("waiting for {nodes}", nodes = Argument::CompactNodes(missing)),
        count => text!("needs {count} Join" | "needs {count} Joins"),
    })
}

/// The state of the latest message. Its sequence number alone would look the same in every ring.
fn fact(messages: &CellRow) -> Fact {
    let Some(last) = messages.cells.last() else { return Fact::Nothing };
    match (&last.value, last.position) {
        (&Value::Operation(operation), _) if last.committed => {
            Fact::Entry(text!("delivered {operation}"))
        }
        (&Value::Operation(operation), _) => Fact::Entry(text!("holds {operation}")),
        (_, Position::Pair(_, seq)) => Fact::Entry(text!("missing #{seq}")),
        _ => Fact::Nothing,
    }
}

fn store_table(node: &Totem) -> Table {
    let bindings =
        node.application.store.iter().map(|(key, value)| vec![Value::Binding(key, value)]);
    let rows = bindings.map(|values| Row { values, committed: true, depth: 0 });
    Table::new(phrase!("Key-value state"), vec![phrase!("value")], rows.collect())
}

fn recovery_fields(recovery: &Recovery) -> [Field; 3] {
    [
        Field::volatile(phrase!("new ring members"), nodes(recovery.ring.members)),
        Field::volatile(phrase!("transitional members"), nodes(recovery.transitional_members)),
        Field::volatile(
            phrase!("old messages to retransmit"),
            Value::Number(recovery.retransmit_queue.len() as i64),
        ),
    ]
}

/// Returns the edge from this processor to its successor in the ring.
fn successor_relation(node: &Totem) -> Option<Relation> {
    let members = match &node.phase {
        Phase::Operational => node.ring.members,
        Phase::Recovery(recovery) => recovery.ring.members,
        Phase::Commit { members, .. } => *members,
        Phase::Gather { .. } => return None,
    };
    let to = members.iter().find(|member| *member > node.me).or(members.iter().next())?;
    (to != node.me).then(|| Relation {
        to,
        text: text!("forwards the token to {node}", node = to),
        tone: Tone::Leader,
        has_arrow: false,
    })
}

/// Builds the row of message cells: the delivered messages from all rings, followed by the pending
/// and missing messages.
fn message_row(node: &Totem) -> CellRow {
    let ring = &node.ring;
    let count = node.log.len();
    let first_shown = count.saturating_sub(ENTRIES_SHOWN_MAX);
    let delivered = node.log.range(first_shown, count).map(|regular| {
        let safe = regular.ring == ring.id && regular.seq <= ring.safe_seq;
        let (tone, legend) = if safe {
            (Tone::Success, phrase!("safe: every member has it"))
        } else {
            (Tone::Neutral, phrase!("delivered"))
        };
        Cell { tone, legend: Some(legend), ..message_cell(regular) }
    });
    let undelivered =
        (ring.delivered_seq + 1..=ring.high_seq).filter_map(|index| match ring.get(index) {
            Some(Content::New(regular)) => {
                let legend = Some(phrase!("not yet deliverable"));
                Some(Cell { committed: false, legend, ..message_cell(regular) })
            }
            Some(Content::Recovered(_)) => None,
            None => {
                let legend = Some(phrase!("not received" as totem));
                let gap = Cell::gap(Position::Pair(ring.id.number, index));
                Some(Cell { tone: Tone::Rejection, legend, ..gap })
            }
        });
    CellRow {
        title: phrase!("Messages"),
        position: phrase!("seq"),
        epoch: Some(phrase!("ring")),
        value: phrase!("operation"),
        equality: CellEquality::EpochAndValue,
        base: first_shown.checked_sub(1).and_then(|last| node.log.get(last)).map(position),
        cells: delivered.chain(undelivered.take(ENTRIES_SHOWN_MAX)).collect(),
    }
}

fn message_cell(regular: &RegularMessage) -> Cell {
    let value = Value::Operation(regular.command.operation);
    let label = Some(regular.seq.into());
    Cell {
        label,
        durable: false,
        request: Some(regular.command.id),
        ..Cell::new(position(regular), regular.ring.number, value)
    }
}

/// Returns a message's position in the row of cells. The position includes the ring number, because
/// sequence numbers restart in each ring.
const fn position(regular: &RegularMessage) -> Position {
    Position::Pair(regular.ring.number, regular.seq)
}

fn visits(visits: &[TokenVisit]) -> Table {
    let row = |visit: &TokenVisit| Row {
        values: vec![
            number(visit.token_seq),
            number(visit.sent.into()),
            number(visit.retransmitted.into()),
            number(visit.seq),
            number(visit.aru.0),
            visit.aru.1.map_or(Value::Nothing, Value::Node),
            numbers(&visit.rtr),
        ],
        committed: visit.aru.1.is_none(),
        depth: 0,
    };
    let columns = vec![
        phrase!("token_seq"),
        phrase!("sent"),
        phrase!("retransmitted"),
        phrase!("seq"),
        phrase!("aru"),
        phrase!("aru_id"),
        phrase!("rtr"),
    ];
    Table::new(phrase!("Recent token visits"), columns, visits.iter().map(row).collect())
}

/// Builds the view of a message.
pub(crate) fn message(message: &Message) -> MessageView {
    match message {
        Message::Regular(regular) => {
            let operation = regular.command.operation;
            MessageView {
                label: text!("Msg #{number} {operation}", number = regular.seq),
                fields: regular_fields(regular, regular.ring),
            }
        }
        Message::Recovered { ring, seq: new_seq, original } => {
            let mut fields = regular_fields(&RegularMessage { seq: *new_seq, ..*original }, *ring);
            fields.push(Field::volatile(phrase!("seq in the old ring"), number(original.seq)));
            MessageView { label: text!("Recovered #{number}", number = original.seq), fields }
        }
        Message::Token(token) => token_view(token),
        Message::Join { proc_set, fail_set, ring_number } => {
            let proposed_members = proc_set.difference(*fail_set);
            MessageView {
                label: text!("Join {members}", members = Argument::CompactNodes(proposed_members)),
                fields: vec![
                    Field::volatile(phrase!("proc_set"), nodes(*proc_set)),
                    Field::volatile(phrase!("fail_set"), nodes(*fail_set)),
                    Field::volatile(phrase!("ring number"), Value::Epoch(*ring_number)),
                ],
            }
        }
        Message::Commit(token) => commit_view(token),
        Message::Announce(ring) => MessageView {
            label: text!("Announce ring {ring}", ring = *ring),
            fields: vec![Field::volatile(phrase!("ring"), ring_id(*ring))],
        },
    }
}

fn regular_fields(regular: &RegularMessage, ring: RingId) -> Vec<Field> {
    vec![
        Field::volatile(phrase!("ring"), ring_id(ring)),
        Field::volatile(phrase!("seq"), number(regular.seq)),
        Field::volatile(phrase!("sender"), Value::Node(regular.sender)),
        Field::volatile(phrase!("operation"), Value::Operation(regular.command.operation)),
        Field::volatile(phrase!("client"), Value::Node(regular.command.id.client)),
        Field::volatile(phrase!("delivery"), guarantee(regular)),
    ]
}

fn token_view(token: &Token) -> MessageView {
    let node_or_none = |node: Option<NodeId>| node.map_or(Value::Nothing, Value::Node);
    let [seq, aru] = [token.seq, token.aru];
    let label = match token.rtr[..] {
        [] => text!("Token seq {seq}, aru {aru}"),
        [only] => text!("Token seq {seq}, aru {aru}, rtr {first}{more}", first = only, more = ""),
        [first, ..] => text!("Token seq {seq}, aru {aru}, rtr {first}{more}", more = "…"),
    };
    MessageView {
        label,
        fields: vec![
            Field::volatile(phrase!("ring"), ring_id(token.ring)),
            Field::volatile(phrase!("token_seq"), number(token.token_seq)),
            Field::volatile(phrase!("seq"), number(token.seq)),
            Field::volatile(phrase!("aru"), number(token.aru)),
            Field::volatile(phrase!("aru_id"), node_or_none(token.aru_id)),
            Field::volatile(phrase!("rtr"), numbers(&token.rtr)),
            Field::volatile(phrase!("fcc"), number(token.fcc.into())),
            Field::volatile(phrase!("backlog"), number(token.backlog.into())),
            Field::volatile(phrase!("retrans_flg set by"), node_or_none(token.retrans_flg)),
        ],
    }
}

fn commit_view(token: &CommitToken) -> MessageView {
    let committed_members = token.entries.keys().copied().collect();
    MessageView {
        label: text!("Commit token {members}", members = Argument::CompactNodes(token.members)),
        fields: vec![
            Field::volatile(phrase!("ring"), ring_id(token.ring)),
            Field::volatile(phrase!("members"), nodes(token.members)),
            Field::volatile(phrase!("confirmed members"), Value::Nodes(committed_members)),
        ],
    }
}

fn guarantee(regular: &RegularMessage) -> Value {
    Value::Phrase(if regular.safe { phrase!("safe") } else { phrase!("agreed") })
}

fn ring_id(ring: RingId) -> Value {
    Value::Text(text!("{value}", value = ring))
}

fn queued_operations(node: &Totem) -> Value {
    let queued = node.send_queue.iter().take(ENTRIES_SHOWN_MAX);
    Value::List(queued.map(|message| Value::Operation(message.command.operation)).collect())
}

fn nodes(nodes: NodeSet) -> Value {
    Value::Nodes(nodes.iter().collect())
}

fn numbers(values: &[u64]) -> Value {
    Value::List(values.iter().take(ENTRIES_SHOWN_MAX).map(|value| number(*value)).collect())
}

const fn number(number: u64) -> Value {
    Value::Number(number as i64)
}
