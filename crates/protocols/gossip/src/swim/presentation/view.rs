//! Renders a member's state for the UI.

use quorate_core::diagrams::Note;
use quorate_core::{
    Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Fact, Field, Inspect, Meter, NodeId, NodeView,
    Parameters, Position, Relation, Role, Row, RuleFired, Shape, Summary, Table, Tone, Value,
    phrase, text,
};

use super::names;
use crate::swim::settings::Settings;
use crate::swim::status;
use crate::swim::{MemberStatus, State, Swim};

/// The node has peers and suspects none of them.
pub(crate) static MEMBER: Role = Role::new("member", phrase!("member"), Shape::Disc, Tone::Success);
/// The node suspects at least one member. It is healthy, so it must not look like a suspect.
pub(crate) static SUSPECTING: Role =
    Role::new("suspecting", phrase!("suspecting"), Shape::Ring, Tone::Success);
/// The node has no active peers.
pub(crate) static ISOLATED: Role = Role::new("alone", phrase!("alone"), Shape::Ring, Tone::Neutral);
/// The node has left the group.
pub(crate) static LEFT: Role = Role::new("left", phrase!("left"), Shape::DottedRing, Tone::Neutral);

impl Inspect<()> for Swim {
    fn summary(&self, _: &()) -> Summary {
        let role = if self.has_left() {
            &LEFT
        } else if !self.suspicions.is_empty() {
            &SUSPECTING
        } else if self.is_isolated() {
            &ISOLATED
        } else {
            &MEMBER
        };
        Summary { role, epoch: self.incarnation().number.into() }
    }

    fn diagram_note(&self, _: &(), fired: &RuleFired, parameters: &Parameters) -> Option<Note> {
        super::diagrams::note(self, fired, parameters)
    }

    fn inspect(&self, disk: &(), parameters: &Parameters) -> NodeView {
        let settings = Settings::of(parameters);
        let mut view = NodeView::new(
            self.summary(disk),
            text!("{count} member" | "{count} members", count = self.members.member_count()),
        );
        let scale = self.timeout_scale(settings);
        view.badge = match (self.incarnation().identity, scale > 1) {
            (0, false) => None,
            (0, true) => Some(text!("timeout × {factor}", factor = scale)),
            (identity, false) => Some(text!("identity {identity}")),
            (identity, true) => {
                Some(text!("identity {identity} · timeout × {factor}", factor = scale))
            }
        };
        let number = |label, number: u32| Field::volatile(label, Value::Number(number.into()));
        view.fields = vec![
            number(phrase!("Incarnation"), self.incarnation().number),
            number(phrase!("Probes"), self.probe_count),
            number(phrase!("Failed probes"), self.failed_probes),
            number(phrase!("Members declared dead"), self.deaths_declared),
            number(phrase!("Local health multiplier (0–7)"), self.health_multiplier.into()),
            number(phrase!("List changes"), self.members.change_count()),
        ];
        if settings.dead_is_final() {
            view.fields.insert(1, number(phrase!("Identity"), self.incarnation().identity));
        }
        if let Some(probe) = self.probe {
            view.fields.push(Field::volatile(phrase!("Probe target"), Value::Node(probe.target)));
        }
        view.cell_caption = Some(phrase!("each member's incarnation number"));
        view.cell_rows.push(members_row(self));
        view.meter = confirmations_meter(self, settings);
        view.tables =
            vec![members_table(self), probe_order_table(self), pending_updates_table(self)];
        view.relations = relations(self);
        let accused =
            self.members.iter().filter(|it| matches!(it.1.state, State::Suspect | State::Dead));
        view.accusations = accused.map(|(peer, it)| (peer, status::opinion(it.state))).collect();
        view.fact = Fact::Suspicion;
        view
    }

    /// Renders a crashed node, which retains no state.
    fn inspect_disk(_: &()) -> NodeView {
        let view = NodeView::new(Summary { role: &ISOLATED, epoch: 0 }, text!("–"));
        NodeView { fact: Fact::Suspicion, ..view }
    }
}

/// Renders the membership list in ID order, so that the lists of different nodes line up.
fn members_row(node: &Swim) -> CellRow {
    let cell = |(member, status): (NodeId, MemberStatus)| Cell {
        label: Some(match status.state {
            State::Alive | State::Suspect => status.incarnation.number.into(),
            State::Dead => "✗".into(),
            State::Left => "–".into(),
        }),
        committed: status.state != State::Suspect,
        durable: false,
        tone: tone(status.state),
        legend: Some(names::state(status.state)),
        ..Cell::new(
            Position::Node(member),
            status.incarnation.number.into(),
            Value::Phrase(names::state(status.state)),
        )
    };
    CellRow {
        title: phrase!("Members" as swim),
        position: phrase!("member"),
        epoch: Some(phrase!("Incarnation")),
        value: phrase!("State"),
        equality: CellEquality::EpochAndValue,
        base: None,
        cells: node.members.iter().take(ENTRIES_SHOWN_MAX).map(cell).collect(),
    }
}

const fn tone(state: State) -> Tone {
    match state {
        State::Alive => Tone::Success,
        State::Suspect => Tone::Request,
        State::Dead => Tone::Rejection,
        State::Left => Tone::Neutral,
    }
}

/// Renders a progress indicator for the first suspicion. It shows the confirmations received so far
/// and the number needed to reach the minimum timeout.
fn confirmations_meter(node: &Swim, settings: Settings) -> Option<Meter> {
    let needed = settings.confirmations(node.members.member_count());
    let (member, suspicion) = node.suspicions.iter().next().filter(|_| needed > 0)?;
    let label = text!("suspect {member}", member = *member);
    Some(Meter::new(label, suspicion.suspecters.clone(), needed + 1))
}

fn members_table(node: &Swim) -> Table {
    let row = |(member, status): (NodeId, MemberStatus)| {
        let suspicion = node.suspicions.get(&member);
        Row {
            values: vec![
                Value::Node(member),
                Value::Phrase(names::state(status.state)),
                Value::Epoch(status.incarnation.number.into()),
                suspicion
                    .map_or(Value::Nothing, |suspicion| Value::Nodes(suspicion.suspecters.clone())),
            ],
            committed: status.state != State::Suspect,
            depth: 0,
        }
    };
    let columns =
        vec![phrase!("member"), phrase!("State"), phrase!("Incarnation"), phrase!("Reported by")];
    let rows = node.members.iter().take(ENTRIES_SHOWN_MAX).map(row);
    Table::new(phrase!("Members" as swim), columns, rows.collect())
}

/// Renders the probe order and shows which members have been probed in the current pass.
fn probe_order_table(node: &Swim) -> Table {
    let (probed, remaining) = node.probe_order.split_at_cursor();
    let row = |member: &NodeId, label, committed| Row {
        values: vec![Value::Node(*member), Value::Phrase(label)],
        committed,
        depth: 0,
    };
    let probed = probed.iter().map(|member| row(member, phrase!("probed"), true));
    let remaining = remaining.iter().map(|member| row(member, phrase!("pending" as swim), false));
    let rows = probed.chain(remaining).take(ENTRIES_SHOWN_MAX).collect();
    Table::new(phrase!("Probe order"), vec![phrase!("member"), phrase!("Current pass")], rows)
}

fn pending_updates_table(node: &Swim) -> Table {
    let row = |(member, transmissions): (NodeId, u8)| Row {
        values: vec![Value::Node(member), Value::Number(transmissions.into())],
        committed: false,
        depth: 0,
    };
    let rows = node.pending_updates.iter().take(ENTRIES_SHOWN_MAX).map(row).collect();
    Table::new(
        phrase!("Updates to disseminate"),
        vec![phrase!("Member"), phrase!("Transmissions")],
        rows,
    )
}

fn relations(node: &Swim) -> Vec<Relation> {
    let suspects = node.suspicions.keys().map(|member| Relation {
        to: *member,
        text: text!("suspects"),
        tone: Tone::Request,
        has_arrow: true,
    });
    let probe = node.probe.map(|probe| Relation {
        to: probe.target,
        text: text!("probing"),
        tone: Tone::Heartbeat,
        has_arrow: false,
    });
    let dead = node.members.iter().take(ENTRIES_SHOWN_MAX).filter(|it| it.1.state == State::Dead);
    let text = text!("considers failed");
    let dead = dead.map(|(to, _)| Relation { to, text, tone: Tone::Rejection, has_arrow: false });
    suspects.chain(dead).chain(probe).collect()
}
