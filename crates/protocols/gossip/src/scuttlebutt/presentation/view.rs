//! Renders a participant's state for the UI.

use quorate_core::diagrams::Note;
use quorate_core::{
    Argument, Cell, CellEquality, CellRow, ENTRIES_SHOWN_MAX, Field, Inspect, Meter, NodeId,
    NodeView, Parameters, Position, Relation, Role, Row, RuleFired, Shape, Summary, Table, Tone,
    Value,
};

use super::texts;
use crate::scuttlebutt::node::is_dead;
use crate::scuttlebutt::settings::Settings;
use crate::scuttlebutt::{Disk, Entry, Replica, Scuttlebutt};

/// The node has caught up with every version that its peers have advertised.
pub(crate) static UP_TO_DATE: Role =
    Role::new("current", &texts::ROLE_UP_TO_DATE, Shape::Disc, Tone::Success);
/// A peer has advertised a version that the node has not yet received.
pub(crate) static BEHIND: Role =
    Role::new("behind", &texts::BEHIND, Shape::DashedRing, Tone::Request);
/// The node has not discovered any peers.
pub(crate) static ISOLATED: Role = Role::new("alone", &texts::ISOLATED, Shape::Ring, Tone::Neutral);
/// The node has left the cluster.
pub(crate) static LEFT: Role = Role::new("left", &texts::LEFT, Shape::DottedRing, Tone::Neutral);

impl Inspect<Disk> for Scuttlebutt {
    fn summary(&self, _: &Disk) -> Summary {
        let role = if self.has_left() {
            &LEFT
        } else if self.replicas.len() <= 1 {
            &ISOLATED
        } else if self.replicas.values().any(Replica::is_behind) {
            &BEHIND
        } else {
            &UP_TO_DATE
        };
        Summary { role, epoch: self.generation().into() }
    }

    fn diagram_note(&self, _: &Disk, fired: &RuleFired, parameters: &Parameters) -> Option<Note> {
        super::diagrams::note(self, fired, parameters)
    }

    fn inspect(&self, disk: &Disk, parameters: &Parameters) -> NodeView {
        let settings = Settings::of(parameters);
        let local_writes = self.own_replica().version.max;
        let mut view =
            NodeView::new(self.summary(disk), texts::HEADLINE.with([local_writes.into()]));
        view.badge = if self.queued_writes.is_empty() {
            (self.generation() > 1)
                .then(|| texts::BADGE_GENERATION.with([self.generation().into()]))
        } else {
            Some(texts::BADGE_QUEUED.with([self.queued_writes.len().into()]))
        };
        view.fields = vec![
            Field::durable(&texts::GENERATION, Value::Epoch(self.generation().into())),
            Field::volatile(&texts::LOCAL_WRITES, Value::Number(local_writes as i64)),
        ];
        if settings.flow_control {
            let rates = self.rates();
            view.fields.push(Field::volatile(&texts::RATE, Value::Number(rates.max.into())));
            view.fields
                .push(Field::volatile(&texts::DESIRED_RATE, Value::Number(rates.desired.into())));
        }
        view.cell_caption = Some(&texts::CELL_CAPTION);
        view.cell_rows = vec![versions_row(self, settings), keys_row(self)];
        let current = self.replicas.iter().filter(|(_, replica)| !replica.is_behind());
        let current = current.map(|(participant, _)| *participant).collect();
        view.meter = Some(Meter::new(texts::UP_TO_DATE.text(), current, self.replicas.len()));
        view.tables.push(participants_table(self, settings));
        view.relations = relations(self, settings);
        view
    }

    /// Renders a crashed node, which retains only its generation.
    fn inspect_disk(disk: &Disk) -> NodeView {
        let summary = Summary { role: &ISOLATED, epoch: disk.generation.into() };
        let mut view = NodeView::new(summary, texts::NO_STATE.text());
        view.fields.push(Field::durable(&texts::GENERATION, Value::Epoch(disk.generation.into())));
        view
    }
}

/// Returns a participant's status from this node's point of view.
fn status(node: &Scuttlebutt, replica: &Replica, settings: Settings) -> (Tone, StatusLabel) {
    let clock = node.own_replica().last_heartbeat_at;
    if replica.heartbeat_state.has_left {
        (Tone::Neutral, &texts::HAS_LEFT)
    } else if is_dead(replica, settings, clock) {
        (Tone::Down, &texts::STATUS_DOWN)
    } else if replica.is_behind() {
        (Tone::Request, &texts::STATUS_BEHIND)
    } else {
        (Tone::Success, &texts::STATUS_CURRENT)
    }
}

type StatusLabel = &'static quorate_core::Phrase<0>;

/// Renders the maximum version of each replica.
fn versions_row(node: &Scuttlebutt, settings: Settings) -> CellRow {
    let cell = |(participant, replica): &(NodeId, Replica)| {
        let (tone, legend_text) = status(node, replica, settings);
        let version = replica.version;
        Cell {
            label: Some(version.max.into()),
            committed: !replica.is_behind(),
            durable: false,
            tone,
            legend: Some(legend_text),
            ..Cell::new(
                Position::Node(*participant),
                version.generation.into(),
                Value::Number(version.max as i64),
            )
        }
    };
    CellRow {
        title: &texts::VERSIONS,
        position: &texts::PARTICIPANT,
        epoch: Some(&texts::GENERATION),
        value: &texts::VERSION,
        equality: CellEquality::EpochAndValue,
        base: None,
        cells: node.replicas.iter().take(ENTRIES_SHOWN_MAX).map(cell).collect(),
    }
}

/// Renders the keys of every participant, including tombstones.
fn keys_row(node: &Scuttlebutt) -> CellRow {
    let cell = |owner: NodeId, entry: &Entry| Cell {
        label: Some(entry.value.map_or(Argument::Literal("✗"), Argument::Number)),
        durable: false,
        tone: if entry.value.is_some() { Tone::Neutral } else { Tone::Rejection },
        legend: entry.value.is_none().then_some(&texts::IS_TOMBSTONE),
        ..Cell::new(
            Position::OwnedKey(owner, entry.key),
            entry.version,
            Value::Operation(entry.operation()),
        )
    };
    let cells = node.replicas.iter();
    let cells =
        cells.flat_map(|(owner, replica)| replica.entries().map(|entry| cell(*owner, entry)));
    CellRow {
        title: &texts::KEYS,
        position: &texts::KEY,
        epoch: Some(&texts::VERSION),
        value: &texts::WRITE,
        equality: CellEquality::EpochAndValue,
        base: None,
        cells: cells.take(ENTRIES_SHOWN_MAX).collect(),
    }
}

/// Renders a table with each participant's versions and status.
fn participants_table(node: &Scuttlebutt, settings: Settings) -> Table {
    let row = |(participant, replica): &(NodeId, Replica)| Row {
        values: vec![
            Value::Node(*participant),
            Value::Epoch(replica.version.generation.into()),
            Value::Number(replica.version.max as i64),
            Value::Number(replica.max_advertised as i64),
            Value::Number(replica.version.last_gc as i64),
            Value::Phrase(status(node, replica, settings).1),
        ],
        committed: !replica.is_behind(),
        depth: 0,
    };
    let columns = vec![
        &texts::PARTICIPANT,
        &texts::GENERATION,
        &texts::VERSION,
        &texts::MAX_ADVERTISED,
        &texts::LAST_GC,
        &texts::STATUS,
    ];
    let rows = node.replicas.iter().take(ENTRIES_SHOWN_MAX).map(row).collect();
    Table::new(&texts::PARTICIPANTS, columns, rows)
}

fn relations(node: &Scuttlebutt, settings: Settings) -> Vec<Relation> {
    let clock = node.own_replica().last_heartbeat_at;
    let is_dead =
        |replica: &Replica| !replica.heartbeat_state.has_left && is_dead(replica, settings, clock);
    let dead = node.replicas.iter().filter(|(_, replica)| is_dead(replica));
    let dead = dead.map(|(participant, _)| Relation {
        to: *participant,
        text: texts::CONSIDERS_DOWN.text(),
        tone: Tone::Down,
        has_arrow: true,
    });
    let exchanges = node.open_exchanges.iter().map(|(_, partner)| Relation {
        to: *partner,
        text: texts::RECONCILING_WITH.text(),
        tone: Tone::Heartbeat,
        has_arrow: false,
    });
    dead.chain(exchanges).collect()
}
