//! Compares the nodes' logs, or other sequences of cells (cell rows), in a table with one row per
//! node and one column per position.
//!
//! The table highlights gaps, lagging replicas and divergent suffixes.

use quorate_core::{
    Cell, CellEquality, CellRow, Language, NodeId, NodeView, Phrase, Position, Tone,
};

use crate::cell_row::CellVisual;
use crate::cluster::EntryText;

/// A table that compares one kind of cell row, such as the log, across all nodes.
#[derive(Clone, PartialEq, Debug)]
pub struct AlignedRows {
    /// The title of the cell rows.
    pub title: &'static Phrase<0>,
    /// The label for positions, such as "index".
    pub position: &'static Phrase<0>,
    /// True if cells show their epoch next to their value.
    pub shows_epoch: bool,
    /// The leader, which is the reference for the comparison. If there is no unique leader, each
    /// cell is compared with the committed value in the node's group. If no value is committed, the
    /// most common value is used.
    pub leader: Option<NodeId>,
    /// The number of earlier positions that are omitted.
    pub omitted_positions: usize,
    /// The columns for the latest positions, in ascending order.
    pub columns: Vec<AlignedColumn>,
    /// One row for each node that has this cell row, in node order.
    pub rows: Vec<AlignedRow>,
}

/// A table column, which corresponds to one position, such as a log index.
#[derive(Clone, PartialEq, Debug)]
pub struct AlignedColumn {
    /// The formatted position.
    pub label: String,
    /// True if any node has committed its cell at this position.
    pub is_committed: bool,
}

/// The cell row of one node.
#[derive(Clone, PartialEq, Debug)]
pub struct AlignedRow {
    /// The node.
    pub node: NodeId,
    /// The cell in each column.
    pub cells: Vec<AlignedCell>,
}

/// The content of a node's cell row at a position.
#[derive(Clone, PartialEq, Debug)]
pub enum AlignedCell {
    /// The node has no cell at this position.
    Missing,
    /// The position has been compacted into a snapshot.
    Compacted,
    /// The node has a cell at this position.
    Cell {
        /// The cell's display data.
        visual: CellVisual,
        /// True if the cell differs from the reference cell.
        differs: bool,
    },
}

impl AlignedRows {
    /// Groups the cell rows by title and builds one table per title, in order of first appearance.
    /// Each table shows at most the last `columns_max` positions.
    #[must_use]
    pub fn from_views<'a>(
        views: &'a [(NodeId, NodeView)],
        columns_max: usize,
        language: Language,
    ) -> Vec<AlignedRows> {
        let mut titles: Vec<&'static Phrase<0>> = Vec::new();
        for cell_row in views.iter().flat_map(|(_, view)| &view.cell_rows) {
            if titles.iter().all(|title| !std::ptr::eq(*title, cell_row.title)) {
                titles.push(cell_row.title);
            }
        }
        let leader = leader(views);
        let aligned = titles.into_iter().filter_map(|title| {
            let member = |(node, view): &'a (NodeId, NodeView)| {
                let cell_row =
                    view.cell_rows.iter().find(|cell_row| std::ptr::eq(cell_row.title, title))?;
                let group = view.group.filter(|_| leader.is_none());
                Some(NodeCellRow { node: *node, group: group.map(|group| group.id), cell_row })
            };
            let members: Vec<_> = views.iter().filter_map(member).collect();
            Self::new(&members, leader, columns_max, language)
        });
        aligned.collect()
    }

    /// Builds one comparison, or returns `None` if all cell rows are empty.
    fn new(
        members: &[NodeCellRow<'_>],
        leader: Option<NodeId>,
        columns_max: usize,
        language: Language,
    ) -> Option<Self> {
        let CellRow { title, position, epoch, equality, .. } = members.first()?.cell_row;
        let cells = members.iter().flat_map(|member| &member.cell_row.cells);
        let mut positions: Vec<Position> = cells.map(|cell| cell.position).collect();
        positions.sort();
        positions.dedup();
        let omitted_positions = positions.len().saturating_sub(columns_max);
        positions.drain(..omitted_positions);
        if positions.is_empty() {
            return None;
        }
        let rows = members.iter().map(|member| {
            let cell = |position: &Position| {
                let Some(cell) = member.cell(*position) else {
                    let is_compacted = member.cell_row.base >= Some(*position);
                    return if is_compacted {
                        AlignedCell::Compacted
                    } else {
                        AlignedCell::Missing
                    };
                };
                let reference_cell =
                    || reference_cell(members, *position, member.group, leader, *equality);
                let differs = *equality != CellEquality::Always
                    && !cell.is_gap()
                    && reference_cell()
                        .is_none_or(|reference_cell| !is_same(*equality, reference_cell, cell));
                AlignedCell::Cell {
                    visual: CellVisual::new(cell, language, EntryText::Epoch),
                    differs,
                }
            };
            AlignedRow { node: member.node, cells: positions.iter().map(cell).collect() }
        });
        let column = |position: &Position| AlignedColumn {
            label: position.render(),
            is_committed: members.iter().filter_map(|it| it.cell(*position)).any(|it| it.committed),
        };
        Some(Self {
            title,
            position,
            shows_epoch: epoch.is_some(),
            leader,
            omitted_positions,
            rows: rows.collect(),
            columns: positions.iter().map(column).collect(),
        })
    }
}

/// One node's cell row in a comparison.
struct NodeCellRow<'a> {
    node: NodeId,
    /// The node's group. Nodes in different groups are not compared.
    group: Option<u64>,
    cell_row: &'a CellRow,
}

impl<'a> NodeCellRow<'a> {
    fn cell(&self, position: Position) -> Option<&'a Cell> {
        let cells = &self.cell_row.cells;
        let index = cells.binary_search_by_key(&position, |cell| cell.position).ok()?;
        cells.get(index)
    }
}

/// Returns the leader with the highest epoch, or `None` if there is no leader or several leaders
/// share that epoch.
fn leader(views: &[(NodeId, NodeView)]) -> Option<NodeId> {
    let leaders = || views.iter().filter(|(_, view)| view.role.tone == Tone::Leader);
    let latest = leaders().map(|(_, view)| view.epoch).max()?;
    let mut latest = leaders().filter(|(_, view)| view.epoch == latest);
    let (leader, _) = latest.next()?;
    latest.next().is_none().then_some(*leader)
}

fn is_same(equality: CellEquality, one: &Cell, other: &Cell) -> bool {
    match equality {
        CellEquality::EpochAndValue => one.epoch == other.epoch && one.value == other.value,
        CellEquality::Value => one.value == other.value,
        CellEquality::Always => true,
    }
}

/// Returns the reference cell for a position, which is normally the leader's cell.
///
/// If there is no leader, or the leader has compacted the position, the reference is chosen from
/// the cells of the nodes in `group`. A committed cell is preferred, then the most common cell.
/// Returns `None` on a tie.
fn reference_cell<'a>(
    members: &[NodeCellRow<'a>],
    position: Position,
    group: Option<u64>,
    leader: Option<NodeId>,
    equality: CellEquality,
) -> Option<&'a Cell> {
    if let Some(member) = members.iter().find(|member| Some(member.node) == leader)
        && (member.cell_row.base < Some(position) || member.cell(position).is_some())
    {
        return member.cell(position);
    }
    let same_group = members.iter().filter(|member| member.group == group);
    let cells: Vec<&Cell> = { same_group }
        .filter_map(|member| member.cell(position))
        .filter(|cell| !cell.is_gap())
        .collect();
    let weight = |cell: &&Cell| {
        let same = cells.iter().filter(|other| is_same(equality, cell, other));
        same.fold((false, 0), |(committed, count), other| (committed || other.committed, count + 1))
    };
    let top_ranked_cell = cells.iter().copied().max_by_key(weight)?;
    let mut tied_cells = cells.iter().filter(|cell| weight(cell) == weight(&top_ranked_cell));
    tied_cells.all(|cell| is_same(equality, cell, top_ranked_cell)).then_some(top_ranked_cell)
}

#[cfg(test)]
mod tests {
    use quorate_core::{NodeGroup, Role, Shape, Summary, Value, phrases};

    use super::*;

    phrases! {
        LOG = "Log", "日志";
        INDEX = "index", "索引";
        NAME = "name", "名称";
    }

    static LEADER: Role = Role::new("leads", &NAME, Shape::Ring, Tone::Leader);
    static FOLLOWER: Role = Role::new("follows", &NAME, Shape::Ring, Tone::Neutral);

    /// Builds a node with one log entry per element of `terms`. The first `committed` entries are
    /// committed.
    fn node(
        index: u16,
        role: &'static Role,
        terms: &[u64],
        committed: usize,
    ) -> (NodeId, NodeView) {
        let mut view = NodeView::new(Summary { role, epoch: 8 }, NAME.text());
        let cell = |(index, term): (usize, &u64)| Cell {
            committed: index < committed,
            ..Cell::new(Position::Number(index as u64 + 1), *term, Value::Number(*term as i64))
        };
        view.cell_rows.push(CellRow {
            title: &LOG,
            position: &INDEX,
            epoch: Some(&NAME),
            value: &NAME,
            equality: CellEquality::EpochAndValue,
            base: None,
            cells: terms.iter().enumerate().map(cell).collect(),
        });
        (NodeId::new(index), view)
    }

    /// Renders each cell as a character: `=` matching, `!` different, `-` missing, `.` compacted.
    fn rows(views: &[(NodeId, NodeView)], columns_max: usize) -> Vec<String> {
        let [aligned] = &AlignedRows::from_views(views, columns_max, Language::English)[..] else {
            panic!("expected exactly one cell row title")
        };
        assert!(aligned.rows.iter().all(|row| row.cells.len() == aligned.columns.len()));
        let symbol = |cell: &AlignedCell| match cell {
            AlignedCell::Missing => '-',
            AlignedCell::Compacted => '.',
            AlignedCell::Cell { differs: false, .. } => '=',
            AlignedCell::Cell { differs: true, .. } => '!',
        };
        aligned.rows.iter().map(|row| row.cells.iter().map(symbol).collect()).collect()
    }

    /// The logs are from figure 7 of Ongaro and Ousterhout, "In Search of an Understandable
    /// Consensus Algorithm".
    #[test]
    fn finds_divergence_in_six_follower_logs() {
        let logs: [&[u64]; 7] = [
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6],
            &[1, 1, 1, 4],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
            &[1, 1, 1, 4, 4, 4, 4],
            &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
        ];
        let role = |index| if index == 0 { &LEADER } else { &FOLLOWER };
        let views = logs.iter().enumerate();
        let views: Vec<_> =
            views.map(|(index, log)| node(index as u16, role(index), log, 0)).collect();
        let expected = [
            "==========--",
            "=========---",
            "====--------",
            "==========!-",
            "==========!!",
            "=====!!-----",
            "===!!!!!!!!-",
        ];
        assert_eq!(rows(&views, 99), expected);
        assert_eq!(rows(&views, 2), ["--", "--", "--", "!-", "!!", "--", "!-"]);
    }

    #[test]
    fn leaderless_reference_prefers_committed_then_most_common() {
        let logs = |committed| {
            vec![
                node(0, &FOLLOWER, &[1, 2, 2], committed),
                node(1, &FOLLOWER, &[1, 3, 3], 0),
                node(2, &FOLLOWER, &[1, 3, 4], 0),
            ]
        };
        assert_eq!(rows(&logs(0), 9), ["=!!", "==!", "==!"]);
        assert_eq!(rows(&logs(2), 9), ["==!", "=!!", "=!!"]);
    }

    #[test]
    fn different_groups_are_not_compared() {
        let logs = [[1, 2], [1, 2], [3, 4]];
        let views = logs.iter().zip(0..).map(|(log, index)| node(index, &FOLLOWER, log, 2));
        let mut views: Vec<_> = views.collect();
        assert_eq!(rows(&views, 9), ["==", "==", "!!"]);
        views[2].1.group = Some(NodeGroup { id: 7, label: NAME.text() });
        assert_eq!(rows(&views, 9), ["==", "==", "=="]);
    }

    #[test]
    fn compacted_entries_are_not_missing() {
        let mut views = vec![node(0, &LEADER, &[1, 1, 1], 3), node(1, &FOLLOWER, &[1, 1, 1], 3)];
        let cell_row = &mut views[1].1.cell_rows[0];
        cell_row.cells.drain(..2);
        cell_row.base = Some(Position::Number(2));
        assert_eq!(rows(&views, 9), ["===", "..="]);
    }

    #[test]
    fn entries_compacted_by_the_leader_do_not_differ() {
        let mut views = vec![node(0, &LEADER, &[], 0), node(1, &FOLLOWER, &[1, 1, 1], 2)];
        views[0].1.cell_rows[0].base = Some(Position::Number(2));
        assert_eq!(rows(&views, 9), ["..-", "==!"]);
    }
}
