//! The nodes' logs, aligned by position, as every table of logs reads them.

use crate::{Cell, CellRow, NodeId, Position};

/// The log of each node that has one.
pub struct LogGrid<'a>(pub Vec<Option<&'a CellRow>>);

impl<'a> LogGrid<'a> {
    /// A node's log.
    #[must_use]
    pub fn log(&self, node: NodeId) -> Option<&'a CellRow> {
        *self.0.get(node.index())?
    }

    /// True if the node's snapshot, or the part of its log that is not listed, has this position.
    #[must_use]
    pub fn is_in_snapshot(&self, node: NodeId, position: Position) -> bool {
        let base = self.log(node).and_then(|log| log.base);
        match (base, position) {
            // A snapshot from a later epoch omits the entries that were discarded.
            (Some(Position::Pair(later, _)), Position::Pair(epoch, _)) if later > epoch => {
                self.0.iter().flatten().any(|log| log.base == Some(position))
                    || self.entries(position).any(|entry| entry.committed)
            }
            _ => base >= Some(position),
        }
    }

    /// A node's entry. If a bug has reused the position, it is the one that was appended last.
    #[must_use]
    pub fn entry(&self, node: NodeId, position: Position) -> Option<&'a Cell> {
        self.log(node)?.cells.iter().rfind(|cell| cell.position == position && !cell.is_gap())
    }

    /// The entries of all nodes at one position.
    pub(super) fn entries(&self, position: Position) -> impl Iterator<Item = &'a Cell> {
        (0..self.0.len() as u16).filter_map(move |node| self.entry(NodeId::new(node), position))
    }
}
