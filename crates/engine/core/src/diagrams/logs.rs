//! The matrix of a replicated log, with its snapshots and overwritten entries.

use std::rc::Rc;

use super::node_views::views;
use super::{DiagramSource, Header, LogGrid, Look, Matrix, Note, Panel, PanelContent, Tile};
use crate::{Argument, CellEquality, NodeId, Phrase, Position, SortedSet, Status, tr};

/// A protocol's terms for its replicated log.
pub struct LogWords {
    /// The title of the [`CellRow`](crate::CellRow) that holds the log.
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

/// An entry that a log once held.
pub struct LoggedEntry {
    /// The position.
    pub position: Position,
    /// The term, ballot or epoch.
    pub epoch: u64,
    /// The content. An entry without one is named by its epoch.
    pub value: Option<Argument>,
}

/// The note of a step that loads or extends a log. [`log_panel`] compares it with the current log
/// to find the entries that have since been deleted.
pub struct LogTail(Vec<LoggedEntry>);

impl LogTail {
    /// The maximum number of log positions in a note or a matrix.
    pub const LENGTH: usize = 12;

    /// Creates the note from the last [`Self::LENGTH`] entries of a log.
    #[must_use]
    pub fn note(entries: impl Iterator<Item = LoggedEntry>) -> Note {
        Rc::new(Self(entries.take(Self::LENGTH).collect()))
    }
}

struct Logs<'a> {
    run: &'a DiagramSource<'a>,
    words: &'a LogWords,
    grid: LogGrid<'a>,
}

impl Logs<'_> {
    /// The positions of all entries and snapshots, and of each node's `deleted` entries.
    fn positions(&self, deleted: &[Vec<&LoggedEntry>]) -> SortedSet<Position> {
        let mut positions: SortedSet<_> =
            deleted.iter().flatten().map(|entry| entry.position).collect();
        for log in self.grid.0.iter().flatten() {
            positions
                .extend(log.base.into_iter().chain(log.cells.iter().map(|cell| cell.position)));
        }
        // Numbered positions have no gaps, even if every log has compacted some of them.
        let last = positions.iter().next_back().copied();
        if let Some(Position::Number(last)) = last {
            positions.extend((1..=last).rev().take(LogTail::LENGTH).map(Position::Number));
        }
        positions
    }

    /// The recorded entries that a node's log no longer holds, latest first.
    fn deleted(&self, node: NodeId) -> Vec<&LoggedEntry> {
        const TAILS_MAX: usize = 8;
        let Some(log) = self.grid.log(node) else { return Vec::new() };
        let steps = self.run.steps.iter().rev().filter(|it| it.node == node);
        let tails = steps.filter_map(|it| it.note.downcast_ref::<LogTail>()).take(TAILS_MAX);
        let is_deleted = |entry: &&LoggedEntry| match self.grid.entry(node, entry.position) {
            None => log.base < Some(entry.position),
            Some(cell) if cell.epoch == entry.epoch => false,
            Some(cell) => {
                log.equality == CellEquality::EpochAndValue
                    || cell.value.render(self.run.language) != self.name(entry)
            }
        };
        tails.flat_map(|tail| &tail.0).filter(is_deleted).collect()
    }

    fn name(&self, entry: &LoggedEntry) -> String {
        let epoch = || format!("{} {}", self.words.epoch, entry.epoch);
        entry.value.map_or_else(epoch, |value| value.render(self.run.language))
    }

    fn tile(&self, node: NodeId, position: Position) -> Tile {
        let run = self.run;
        let Some(log) = self.grid.log(node) else { return Tile::default() };
        let Some(cell) = self.grid.entry(node, position) else {
            return if self.grid.is_in_snapshot(node, position) {
                Tile { spans: true, ..Tile::new(Look::Quiet, tr!(run, "snapshot").to_owned()) }
            } else {
                Tile::new(Look::Empty, "")
            };
        };
        let note = match position {
            _ if !cell.durable => tr!(run, "not on disk").to_owned(),
            Position::Pair(..) => String::new(),
            _ if cell.epoch == 0 => String::new(),
            _ => format!("{} {}", self.words.epoch, cell.epoch),
        };
        let is_conflicting = self.grid.entries(position).any(|other| {
            let epochs_differ =
                log.equality == CellEquality::EpochAndValue && other.epoch != cell.epoch;
            (other.committed || cell.committed) && (epochs_differ || other.value != cell.value)
        });
        let look = if cell.committed { Look::Committed } else { Look::Uncommitted };
        Tile {
            note,
            is_conflicting,
            request: cell.request,
            ..Tile::new(look(cell.epoch), cell.value.render(run.language))
        }
    }
}

/// Describes the end of each node's log, aligned by position. `annotate` receives the matrix, which
/// has one row per node, and the position of each column.
#[must_use]
pub fn log_panel(
    run: &DiagramSource<'_>,
    words: LogWords,
    annotate: &dyn Fn(&mut Matrix, &[Position]),
) -> Panel {
    let views = views(run);
    let rows = views.iter().map(|view| view.cell_rows.iter().find(|row| row.title == words.row));
    let logs = Logs { run, words: &words, grid: LogGrid(rows.collect()) };
    let deleted: Vec<_> = run.nodes().map(|node| logs.deleted(node)).collect();

    // The columns are the last positions.
    let known = logs.positions(&deleted);
    let skipped = known.len().saturating_sub(LogTail::LENGTH);
    let positions: Vec<_> = known.iter().copied().skip(skipped).collect();
    let columns = positions.iter().map(|position| Header {
        group: match position {
            Position::Pair(epoch, _) => format!("{} {epoch}", words.epoch),
            _ => String::new(),
        },
        ..Header::new(position.render(), format!("{} {}", words.position, position.label()))
    });
    let mut matrix = run.node_matrix(columns.collect(), &|node, column| {
        let position = positions[column];
        let former = deleted[node.index()].iter().find(|entry| entry.position == position);
        logs.tile(node, position).former(former.map_or_default(|entry| logs.name(entry)))
    });

    matrix.is_sequence = true;
    if let Some(Position::Number(first)) = positions.first() {
        matrix.omitted_columns = first.saturating_sub(1) as usize;
        matrix.is_fully_counted = true;
    } else {
        // Other positions do not tell how many entries a snapshot has replaced.
        matrix.omitted_columns = skipped;
        matrix.is_fully_counted = logs.grid.0.iter().flatten().all(|log| log.base.is_none());
    }

    // Each row's header shows the node's epoch, or its status if it is not running.
    for ((row, view), process) in matrix.rows.iter_mut().zip(&views).zip(run.state.processes) {
        if process.status != Status::Up {
            row.header.note = run.status_name(process.status);
        } else if view.epoch > 0 {
            row.header.note = format!("{} {}", words.epoch, view.epoch);
        }
    }

    annotate(&mut matrix, &positions);
    Panel::new("logs", words.title, PanelContent::Matrix(matrix))
        .key(Look::Committed(0), words.committed)
        .key(Look::Uncommitted(0), words.uncommitted)
}
