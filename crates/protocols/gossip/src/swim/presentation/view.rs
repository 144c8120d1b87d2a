//! Renders a member's state for the UI.

use quorate_core::diagrams::Note;
use quorate_core::{
    Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Field, Inspect, Meter, NodeId, NodeView,
    Parameters, Position, Relation, Role, Row, RuleFired, Shape, Summary, Table, Tone, Value,
};

use super::texts;
use crate::swim::settings::Settings;
use crate::swim::{MemberStatus, State, Swim};

/// The node has peers and suspects none of them.
pub(crate) static MEMBER: Role = Role::new("member", &texts::MEMBER, Shape::Disc, Tone::Success);
/// The node suspects at least one member.
pub(crate) static SUSPECTING: Role =
    Role::new("suspecting", &texts::SUSPECTING, Shape::DashedRing, Tone::Request);
/// The node has no active peers.
pub(crate) static ISOLATED: Role = Role::new("alone", &texts::ISOLATED, Shape::Ring, Tone::Neutral);
/// The node has left the group.
pub(crate) static LEFT: Role = Role::new("left", &texts::LEFT, Shape::DottedRing, Tone::Neutral);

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
            texts::HEADLINE.with([self.members.member_count().into()]),
        );
        let scale = self.timeout_scale(settings);
        view.badge = match (self.incarnation().identity, scale > 1) {
            (0, false) => None,
            (0, true) => Some(texts::BADGE_SLOWDOWN.with([scale.into()])),
            (identity, false) => Some(texts::BADGE_IDENTITY.with([identity.into()])),
            (identity, true) => {
                Some(texts::BADGE_IDENTITY_SLOWDOWN.with([identity.into(), scale.into()]))
            }
        };
        let number = |label, number: u32| Field::volatile(label, Value::Number(number.into()));
        view.fields = vec![
            number(&texts::INCARNATION, self.incarnation().number),
            number(&texts::PROBES, self.probe_count),
            number(&texts::FAILURES, self.failed_probes),
            number(&texts::DEATHS_DECLARED, self.deaths_declared),
            number(&texts::HEALTH, self.health_multiplier.into()),
            number(&texts::CHANGES, self.members.change_count()),
        ];
        if settings.dead_is_final() {
            view.fields.insert(1, number(&texts::IDENTITY, self.incarnation().identity));
        }
        if let Some(probe) = self.probe {
            view.fields.push(Field::volatile(&texts::TARGET, Value::Node(probe.target)));
        }
        view.cell_caption = Some(&texts::CELL_CAPTION);
        view.cell_rows.push(members_row(self));
        view.meter = confirmations_meter(self, settings);
        view.tables =
            vec![members_table(self), probe_order_table(self), pending_updates_table(self)];
        view.relations = relations(self);
        view
    }

    /// Renders a crashed node, which retains no state.
    fn inspect_disk(_: &()) -> NodeView {
        NodeView::new(Summary { role: &ISOLATED, epoch: 0 }, texts::NO_STATE.text())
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
        legend: Some(texts::state(status.state)),
        ..Cell::new(
            Position::Node(member),
            status.incarnation.number.into(),
            Value::Phrase(texts::state(status.state)),
        )
    };
    CellRow {
        title: &texts::MEMBERS,
        position: &texts::MEMBER,
        epoch: Some(&texts::INCARNATION),
        value: &texts::STATE,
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
    let label = texts::SUSPECTERS.with([(*member).into()]);
    Some(Meter::new(label, suspicion.suspecters.clone(), needed + 1))
}

fn members_table(node: &Swim) -> Table {
    let row = |(member, status): (NodeId, MemberStatus)| {
        let suspicion = node.suspicions.get(&member);
        Row {
            values: vec![
                Value::Node(member),
                Value::Phrase(texts::state(status.state)),
                Value::Epoch(status.incarnation.number.into()),
                suspicion.map_or(Value::Nothing, |it| Value::Nodes(it.suspecters.clone())),
            ],
            committed: status.state != State::Suspect,
            depth: 0,
        }
    };
    let columns = vec![&texts::MEMBER, &texts::STATE, &texts::INCARNATION, &texts::SUSPECTED_BY];
    let rows = node.members.iter().take(ENTRIES_SHOWN_MAX).map(row);
    Table::new(&texts::MEMBERS, columns, rows.collect())
}

/// Renders the probe order and shows which members have been probed in the current pass.
fn probe_order_table(node: &Swim) -> Table {
    let (probed, remaining) = node.probe_order.split_at_cursor();
    let row = |member: &NodeId, label, committed| Row {
        values: vec![Value::Node(*member), Value::Phrase(label)],
        committed,
        depth: 0,
    };
    let probed = probed.iter().map(|member| row(member, &texts::PROBED, true));
    let remaining = remaining.iter().map(|member| row(member, &texts::NOT_PROBED, false));
    let rows = probed.chain(remaining).take(ENTRIES_SHOWN_MAX).collect();
    Table::new(&texts::PROBE_ORDER, vec![&texts::MEMBER, &texts::CURRENT_PASS], rows)
}

fn pending_updates_table(node: &Swim) -> Table {
    let row = |(member, transmissions): (NodeId, u8)| Row {
        values: vec![Value::Node(member), Value::Number(transmissions.into())],
        committed: false,
        depth: 0,
    };
    let rows = node.pending_updates.iter().take(ENTRIES_SHOWN_MAX).map(row).collect();
    Table::new(&texts::PENDING_UPDATES, vec![&texts::UPDATE_SUBJECT, &texts::TRANSMISSIONS], rows)
}

fn relations(node: &Swim) -> Vec<Relation> {
    let suspects = node.suspicions.keys().map(|member| Relation {
        to: *member,
        text: texts::SUSPECTS.text(),
        tone: Tone::Request,
        has_arrow: true,
    });
    let probe = node.probe.map(|probe| Relation {
        to: probe.target,
        text: texts::PROBING.text(),
        tone: Tone::Heartbeat,
        has_arrow: false,
    });
    suspects.chain(probe).collect()
}
