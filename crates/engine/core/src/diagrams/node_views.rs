//! Matrices that are derived from the nodes' [`NodeView`]s.

use super::{DiagramSource, Figure, Header, Look, Panel, Tile};
use crate::{Cell, CellEquality, CellRow, NodeView, Phrase, Position, SortedSet, tr};

/// The maximum number of log positions in a matrix.
const POSITIONS_MAX: usize = 12;

/// A protocol's terms for its replicated log.
pub struct LogWords {
    /// The title of the [`CellRow`] that holds the log.
    pub row: &'static Phrase<0>,
    /// The panel's title.
    pub title: String,
    /// The name of an entry's term, ballot or epoch.
    pub epoch: String,
    /// The name of a position.
    pub position: String,
    /// The legend for committed entries.
    pub committed: String,
    /// The legend for the other entries.
    pub uncommitted: String,
}

fn views(run: &DiagramSource<'_>) -> Vec<NodeView> {
    let views = run.state.processes.iter().map(|process| {
        let own = process.settings.as_deref();
        process.node.view(own.map_or(run.state.parameters, |own| &own.parameters))
    });
    views.collect()
}

fn cell_at(log: &CellRow, position: Position) -> Option<&Cell> {
    log.cells.iter().rfind(|cell| cell.position == position && !cell.is_gap())
}

/// Describes the end of each node's log, aligned by position.
#[must_use]
pub fn log_panel(run: &DiagramSource<'_>, words: LogWords) -> Panel {
    let views = views(run);
    let logs: Vec<_> =
        views.iter().map(|view| view.cell_rows.iter().find(|it| it.title == words.row)).collect();
    let mut positions = SortedSet::new();
    for log in logs.iter().flatten() {
        let latest_first = log.cells.iter().rev().map(|cell| cell.position).chain(log.base);
        positions.extend(latest_first.take(POSITIONS_MAX));
    }
    let skipped = positions.len().saturating_sub(POSITIONS_MAX);
    let positions: Vec<_> = positions.iter().copied().skip(skipped).collect();
    let columns = positions.iter().map(|position| match position {
        Position::Pair(epoch, counter) => Header {
            group: format!("{} {epoch}", words.epoch),
            ..Header::new(position.render(), format!("{} {epoch}:{counter}", words.position))
        },
        _ => Header::new(position.render(), format!("{} {}", words.position, position.render())),
    });
    let mut matrix = run.node_matrix(columns.collect(), &|node, column| {
        let position = positions[column];
        let Some(log) = logs[node.index()] else { return Tile::default() };
        let Some(cell) = cell_at(log, position) else {
            let is_committed = |log: &&CellRow| {
                log.base == Some(position) || cell_at(log, position).is_some_and(|it| it.committed)
            };
            let is_in_snapshot = match (log.base, position) {
                // A snapshot from a later epoch omits the entries that were discarded.
                (Some(Position::Pair(base, _)), Position::Pair(epoch, _)) if base > epoch => {
                    logs.iter().flatten().any(is_committed)
                }
                _ => log.base >= Some(position),
            };
            return if is_in_snapshot {
                Tile::new(Look::Quiet, tr!(run, "snapshot", "快照"))
            } else {
                Tile::new(Look::Empty, "")
            };
        };
        let note = match position {
            _ if !cell.durable => tr!(run, "unsynced", "未落盘"),
            Position::Pair(..) => String::new(),
            _ if cell.epoch == 0 => String::new(),
            _ => format!("{} {}", words.epoch, cell.epoch),
        };
        let mut others = logs.iter().flatten().filter_map(|log| cell_at(log, position));
        let is_conflicting = others.any(|other| {
            let epochs_differ =
                log.equality == CellEquality::EpochAndValue && other.epoch != cell.epoch;
            (other.committed || cell.committed) && (epochs_differ || other.value != cell.value)
        });
        let look = if cell.committed { Look::Committed } else { Look::Uncommitted };
        Tile {
            note,
            is_conflicting,
            ..Tile::new(look(cell.epoch), cell.value.render(run.language))
        }
    });
    matrix.is_sequence = true;
    for (row, view) in matrix.rows.iter_mut().zip(&views).filter(|(_, view)| view.epoch > 0) {
        row.header.note = format!("{} {}", words.epoch, view.epoch);
    }
    Panel::new("logs", words.title, Figure::Matrix(matrix))
        .key(Look::Committed(0), words.committed)
        .key(Look::Uncommitted(0), words.uncommitted)
}

/// Describes the fields of every node. This is the diagram of a custom protocol.
#[must_use]
pub fn node_state(run: &DiagramSource<'_>) -> Vec<Panel> {
    const COLUMNS_PER_PANEL: usize = 3;
    const PANELS_MAX: usize = 6;
    const CHARACTERS_MAX: usize = 120;
    let views = views(run);
    let mut labels = Vec::new();
    for field in views.iter().flat_map(|view| &view.fields) {
        if !labels.contains(&field.label) {
            labels.push(field.label);
        }
    }
    let count = labels.len().div_ceil(COLUMNS_PER_PANEL).max(1);
    let panels = (1..=count.min(PANELS_MAX)).map(|number| {
        let labels = labels.chunks(COLUMNS_PER_PANEL).nth(number - 1).unwrap_or_default();
        let columns =
            labels.iter().map(|it| Header::new(it.as_str(crate::Language::English), run.word(it)));
        let matrix = run.node_matrix(columns.collect(), &|node, column| {
            let field = views[node.index()].fields.iter().find(|it| it.label == labels[column]);
            let Some(field) = field else { return Tile::new(Look::Empty, "") };
            let text: String =
                field.value.render(run.language).chars().take(CHARACTERS_MAX).collect();
            Tile::new(if field.durable { Look::Committed(1) } else { Look::Uncommitted(0) }, text)
        });
        let title = match count {
            1 => tr!(run, "Node state", "节点状态"),
            _ => tr!(run, "Node state ({number} of {count})", "节点状态（{number}/{count}）"),
        };
        Panel::new(&format!("state-{number}"), title, Figure::Matrix(matrix))
            .key(Look::Committed(1), tr!(run, "durable", "持久状态"))
            .key(Look::Uncommitted(0), tr!(run, "lost in a crash", "宕机后丢失"))
    });
    panels.collect()
}
