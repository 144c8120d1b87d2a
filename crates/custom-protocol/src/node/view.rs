//! Builds a node's view. Fields are recognized by their conventional names.

use quorate_core::{
    Cell, CellEquality, CellRow, CompactSort, DeliveredContent, ENTRIES_SHOWN_MAX, Holding,
    HoldingVisitor, Key, Meter, NodeView, Position, Summary, Text, Value as Shown, majority,
    phrase,
};

use super::RhaiNode;
use crate::definition::Definition;
use crate::metadata::DEFAULT_ROLE;
use crate::names::DISK_FIELD;
use crate::request;
use crate::value::Value;
use crate::view::{
    CONTENT_FIELDS, EPOCH_FIELDS, LABEL_CHARACTERS_MAX, QUORUM_FIELDS, as_nodes, fields,
    first_present_field, format_brief, labeled_text, short_text, to_view_value,
};

/// Field names for the status label of a node that has no epoch.
const HEADLINE_FIELDS: &[&str] = &["clock", "value"];
const COMMIT_FIELDS: &[&str] = &["commit_index", "commit"];
const HEADLINE_CHARACTERS_MAX: usize = 18;

/// Formats a state field, optionally after its name.
fn field_text(
    definition: &Definition,
    (name, value): (&str, &Value),
    is_named: bool,
    characters_max: usize,
) -> Text {
    let binding = |(key, value): &(_, Value)| format!("{key} = {value}");
    let brief = match value {
        Value::Map(_) if value.entries().is_empty() => "empty".to_owned(),
        Value::Map(_) => value.entries().iter().map(binding).collect::<Vec<_>>().join(", "),
        _ => format_brief(name, value),
    };
    labeled_text(definition, characters_max, &|language| {
        let [name, brief] = [name, &brief].map(|word| {
            definition.declarations.label_text(word).map_or(word, |it| it.get(language))
        });
        if is_named { format!("{name} {brief}") } else { brief.to_owned() }
    })
}

fn as_count(field: Option<(&str, &Value)>) -> Option<u64> {
    field?.1.as_int()?.try_into().ok()
}

pub(crate) fn summary(node: &RhaiNode) -> Summary {
    let role = node.lookup("role").and_then(Value::as_str);
    Summary {
        role: role.map_or(&DEFAULT_ROLE, |role| node.definition.vocabulary.role(role)),
        epoch: as_count(first_present_field(EPOCH_FIELDS, |name| node.lookup(name))).unwrap_or(0),
    }
}

/// Returns `(name, value, is_durable)` for each state field.
pub(crate) fn state_fields(node: &RhaiNode) -> impl Iterator<Item = (&str, &Value, bool)> {
    let volatile = node.state().entries().iter().filter(|(name, _)| name != DISK_FIELD);
    let durable = node.disk().entries().iter().map(|(name, value)| (name.as_str(), value, true));
    volatile.map(|(name, value)| (name.as_str(), value, false)).chain(durable)
}

pub(crate) fn node(node: &RhaiNode) -> NodeView {
    let (definition, lookup) = (node.definition, |name: &str| node.lookup(name));
    let show = &definition.declarations.show;
    let (field, is_named) = match (&show.headline, first_present_field(EPOCH_FIELDS, lookup)) {
        (Some(name), _) => (first_present_field(&[name], lookup), false),
        // A Paxos node that has not proposed anything is only an acceptor.
        (None, Some(("ballot", Value::Int(0)))) if let Some(promised) = lookup("promised") => {
            (Some(("promised", promised)), true)
        }
        (None, Some((name, value))) => (Some((name.trim_start_matches("current_"), value)), true),
        (None, None) => (first_present_field(HEADLINE_FIELDS, lookup), false),
    };
    let headline = field.map(|it| field_text(definition, it, is_named, HEADLINE_CHARACTERS_MAX));
    let headline = headline.unwrap_or_else(|| short_text("", 0));
    let mut view = NodeView::new(summary(node), headline);
    let badge = show.badge.as_ref().and_then(|name| first_present_field(&[name], lookup));
    view.badge = badge.map(|it| field_text(definition, it, true, LABEL_CHARACTERS_MAX));
    view.fields = fields(definition, state_fields(node));
    view.cell_rows = cell_rows(node);
    view.meter = quorum_meter(node, &view);
    view.store = store(node, headline);
    view
}

/// The recent entries of the node's log, and its recent deliveries.
fn cell_rows(node: &RhaiNode) -> Vec<CellRow> {
    let mut rows = Vec::new();
    let log_field = node.definition.declarations.show.log.as_deref().unwrap_or("log");
    if let Some(log @ Value::Array(_)) = node.lookup(log_field) {
        rows.push(log_row(node, log));
    }
    if !node.delivered.is_empty() {
        rows.push(delivered_row(node));
    }
    rows
}

/// A script cannot state what a node holds, so it holds the requests that its rows show.
pub(crate) fn visit_holdings(node: &RhaiNode, visit: &mut HoldingVisitor<'_>) {
    for cell in cell_rows(node).iter().flat_map(|row| &row.cells) {
        if let Shown::Operation(operation) = cell.value {
            visit(operation, Holding::committed_if(cell.committed));
        }
    }
}

/// Returns the application's data: the map `store`, or else a status label that the script chose.
fn store(node: &RhaiNode, headline: Text) -> Option<Vec<Shown>> {
    let Some(store) = node.lookup("store") else {
        return node
            .definition
            .declarations
            .show
            .headline
            .as_ref()
            .map(|_| vec![Shown::Text(headline)]);
    };
    let entries = store.entries().iter().take(ENTRIES_SHOWN_MAX);
    let bindings = entries.filter_map(|(key, value)| Key::new(key.as_str()).zip(value.as_int()));
    Some(bindings.map(|(key, value)| Shown::Binding(key, value)).collect())
}

/// Returns the node's progress toward a majority. Followers and leaders are skipped, because their
/// vote lists are often stale.
fn quorum_meter(node: &RhaiNode, view: &NodeView) -> Option<Meter> {
    let (name, value) = first_present_field(QUORUM_FIELDS, |name| node.lookup(name))?;
    let counted = as_nodes(value).filter(|nodes| !nodes.is_empty())?;
    let is_outdated = matches!(view.role.id, "follower" | "leader");
    let label = node.definition.vocabulary.label(name).filter(|_| !is_outdated)?;
    Some(Meter::new(label.text(), counted, majority(node.node_count)).quorum_for(&[]))
}

fn log_row(node: &RhaiNode, log: &Value) -> CellRow {
    let committed =
        as_count(first_present_field(COMMIT_FIELDS, |name| node.lookup(name))).unwrap_or(u64::MAX);
    let cell = |index: u64, entry: &Value| {
        let epoch =
            as_count(first_present_field(EPOCH_FIELDS, |name| entry.get(name))).unwrap_or(0);
        let content = CONTENT_FIELDS.iter().find_map(|name| entry.get(name)).unwrap_or(entry);
        // If the entry has no term, the cell shows the request instead. The whole request does not
        // fit, so show only its argument.
        let label = match content {
            Value::Request(request) if epoch == 0 => Some(request::operand(request).into()),
            _ => None,
        };
        let value = match content {
            Value::Unit => Shown::Phrase(phrase!("no-op")),
            content => to_view_value("", content),
        };
        let cell = Cell::new(Position::Number(index), epoch, value);
        Cell { committed: index <= committed, label, ..cell }
    };
    let hidden_count = log.elements().len().saturating_sub(ENTRIES_SHOWN_MAX);
    let entries = (1..).zip(log.elements()).skip(hidden_count);
    cell_row(
        phrase!("Log"),
        hidden_count,
        entries.map(|(index, entry)| cell(index, entry)).collect(),
    )
}

fn delivered_row(node: &RhaiNode) -> CellRow {
    let length = node.delivered.len();
    let hidden_count = length.saturating_sub(ENTRIES_SHOWN_MAX);
    let cell = |(index, (slot, delivered)): (u64, &(u64, DeliveredContent))| {
        let (value, label) = match delivered {
            DeliveredContent::Command(it) => {
                (Shown::Operation(it.operation), Some(request::operand(it)))
            }
            _ => match request::delivered_integer(delivered) {
                Some(integer) => (Shown::Number(integer), None),
                None => (Shown::Phrase(phrase!("no-op")), None),
            },
        };
        let position = Position::Number(if *slot > 0 { *slot } else { index });
        Cell { label: label.map(Into::into), ..Cell::new(position, 0, value) }
    };
    let recent = || node.delivered.range(hidden_count, length);
    let mut cells: Vec<Cell> = (hidden_count as u64 + 1..).zip(recent()).map(cell).collect();
    // A node may deliver a slot again after a restart.
    cells.compact_sort_by_key(|cell| cell.position);
    cells.dedup_by_key(|cell| cell.position);
    let has_slots = recent().all(|(slot, _)| *slot > 0);
    let equality = if has_slots { CellEquality::Value } else { CellEquality::Always };
    CellRow {
        equality,
        ..cell_row(phrase!("Delivered"), if has_slots { 0 } else { hidden_count }, cells)
    }
}

fn cell_row(
    title: &'static quorate_core::Phrase<0>,
    hidden_count: usize,
    cells: Vec<Cell>,
) -> CellRow {
    CellRow {
        title,
        position: phrase!("index"),
        epoch: cells.iter().any(|cell| cell.epoch > 0).then_some(phrase!("term")),
        value: phrase!("value"),
        equality: CellEquality::EpochAndValue,
        base: (hidden_count > 0).then_some(Position::Number(hidden_count as u64)),
        cells,
    }
}
