//! The nodes' state as a table of text, for questions and handouts.
//!
//! The cluster view shows only the end of a log, and may show an entry's term only as a color.

use quorate_core::diagrams::LogGrid;
use quorate_core::{CellRow, Language, NodeId, NodeView, Position, Service, SortedSet, Value, tr};
use quorate_simulator::World;

use crate::cluster::EntryText;
use crate::cluster::cell_row::{CellVisual, has_log};

/// A small cluster view fits no more commands beside a node.
const LATEST_ENTRIES: usize = 4;

/// A field or a log position.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StateRow {
    /// The name, such as "votedFor" or "index 3".
    pub heading: String,
    /// The lines of text for each node, the most important first. A node may have none.
    pub cells: Vec<Vec<String>>,
}

impl StateRow {
    /// The durable fields that some node has set, followed by the logs.
    pub fn durable_state(world: &World, language: Language) -> Vec<Self> {
        let views = views(world);
        let none = tr!(language, "none" as field);
        let mut rows: Vec<Self> = Vec::new();
        for (node, view) in views.iter().enumerate() {
            for field in view.fields.iter().filter(|field| field.durable) {
                let heading = field.label.as_str(language).to_owned();
                let index =
                    rows.iter().position(|row| row.heading == heading).unwrap_or(rows.len());
                if index == rows.len() {
                    rows.push(Self { heading, cells: vec![Vec::new(); views.len()] });
                }
                rows[index].cells[node].push(match &field.value {
                    Value::Nothing => none.to_owned(),
                    value => value.render(language),
                });
            }
        }
        // An initial state may leave out the votes. Saying that no node has voted would make a
        // state with an entry of the current term unreachable.
        rows.retain(|row| row.cells.iter().flatten().any(|value| value != none));

        // Without a log, the cells only repeat the fields.
        if world.setup().protocol.meta().service != Service::SingleDecision {
            rows.extend(log_rows(&views, usize::MAX, language));
        }
        rows
    }

    /// The end of each log. Empty if all entries have the same term, and so the same color.
    pub fn latest_entries(world: &World, language: Language) -> Vec<Self> {
        let views = views(world);
        let cells = views.iter().filter_map(log).flat_map(|log| &log.cells);
        let mut epochs = cells.map(|cell| cell.epoch).filter(|epoch| *epoch > 0);
        let first = epochs.next();
        if epochs.all(|epoch| Some(epoch) == first) {
            return Vec::new();
        }
        log_rows(&views, LATEST_ENTRIES, language)
    }
}

fn views(world: &World) -> Vec<NodeView> {
    let processes = world.processes().iter().zip((0..).map(NodeId::new));
    processes.map(|(process, id)| process.node.view(world.parameters_of(id))).collect()
}

fn log(view: &NodeView) -> Option<&CellRow> {
    view.cell_rows.first().filter(|row| has_log(view) && row.epoch.is_some())
}

/// A row for each position that is among the last `count` of some node's log.
fn log_rows(views: &[NodeView], count: usize, language: Language) -> Vec<StateRow> {
    let grid = LogGrid(views.iter().map(log).collect());
    let mut positions = SortedSet::new();
    let mut name = "";
    for log in grid.0.iter().flatten() {
        name = log.position.as_str(language);
        positions.extend(log.cells.iter().rev().take(count).map(|cell| cell.position));
    }
    let rows = positions.iter().map(|&position| StateRow {
        heading: format!("{name} {}", position.label()),
        cells: (0..views.len() as u16)
            .map(|node| entry(&grid, NodeId::new(node), position, language).unwrap_or_default())
            .collect(),
    });
    rows.collect()
}

fn entry(
    grid: &LogGrid<'_>,
    node: NodeId,
    position: Position,
    language: Language,
) -> Option<Vec<String>> {
    let Some(cell) = grid.entry(node, position) else {
        return grid.is_in_snapshot(node, position).then(|| vec!["…".to_owned()]);
    };
    let cell = CellVisual::new(cell, language, EntryText::Command);

    let mut lines = Vec::new();
    if cell.epoch > 0 {
        let epoch = cell.ballot.unwrap_or_else(|| cell.epoch.to_string());
        lines.push(format!("{} {epoch}", grid.log(node)?.epoch?.as_str(language)));
    }
    lines.push(cell.value);
    if cell.committed {
        lines.push(tr!(language, "committed").to_owned());
    }
    Some(lines)
}

#[cfg(test)]
mod tests {
    use quorate_core::{Cell, CellEquality, Role, Shape, Summary, Tone, phrase, text};

    use super::*;

    static SERVER: Role = Role::new("server", phrase!("Log"), Shape::Ring, Tone::Neutral);

    fn view(base: Option<Position>, cells: Vec<Cell>) -> NodeView {
        let mut view = NodeView::new(Summary { role: &SERVER, epoch: 0 }, text!("Log"));
        view.cell_rows.push(CellRow {
            title: phrase!("Log"),
            position: phrase!("zxid"),
            epoch: Some(phrase!("epoch")),
            value: phrase!("command"),
            equality: CellEquality::EpochAndValue,
            base,
            cells,
        });
        view
    }

    fn uncommitted(counter: u64, value: i64) -> Cell {
        Cell { committed: false, ..Cell::new(Position::Pair(1, counter), 0, Value::Number(value)) }
    }

    #[test]
    fn a_reused_position_shows_its_last_entry() {
        let views = [view(None, vec![uncommitted(1, 5), uncommitted(1, 7)])];
        assert_eq!(log_rows(&views, usize::MAX, Language::English)[0].cells, [["7"]]);
    }

    #[test]
    fn a_later_snapshot_lacks_a_discarded_entry() {
        let committed = Cell { committed: true, ..uncommitted(1, 5) };
        let former_leader = view(None, vec![committed, uncommitted(2, 7)]);
        let views = [former_leader, view(Some(Position::Pair(2, 1)), Vec::new())];
        let rows = log_rows(&views, usize::MAX, Language::English);
        assert_eq!(rows[0].cells[1], ["…"]);
        assert_eq!(rows[1].cells[1], Vec::<String>::new());
    }
}
