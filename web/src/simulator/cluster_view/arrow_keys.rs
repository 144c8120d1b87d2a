//! Arrow key navigation within the cluster view, which is a single tab stop.

use crate::shortcuts::ViewKey;
use crate::state::Selection;

/// The focusable items in three rows: nodes and clients, messages, and links.
pub(super) type FocusRows = [Vec<Selection>; 3];

/// Returns the item to focus after a key press. Left and right move within a row; up and down move
/// between rows. If nothing is focused, any key focuses the first item.
pub(crate) fn next_focus(rows: &FocusRows, focused: Selection, key: ViewKey) -> Selection {
    let position = rows
        .iter()
        .enumerate()
        .find_map(|(row, items)| Some((row, items.iter().position(|item| *item == focused)?)));
    let Some((row, column)) = position else {
        return rows.iter().flatten().next().copied().unwrap_or_default();
    };
    let in_row = |column: usize| rows.get(row).and_then(|items| items.get(column)).copied();
    let length = rows.get(row).map_or(1, Vec::len).max(1);
    let in_other_row = |step: usize| {
        let others = (1..=rows.len()).map(|count| (row + step * count) % rows.len());
        others.filter_map(|row| rows.get(row)?.first()).next().copied()
    };
    let next = match key {
        ViewKey::Right => in_row((column + 1) % length),
        ViewKey::Left => in_row((column + length - 1) % length),
        ViewKey::Down => in_other_row(1),
        ViewKey::Up => in_other_row(rows.len() - 1),
        ViewKey::First => in_row(0),
        ViewKey::Last => in_row(length - 1),
        ViewKey::Activate | ViewKey::Deselect => None,
    };
    next.unwrap_or(focused)
}

#[cfg(test)]
mod tests {
    use quorate_core::NodeId;

    use super::*;

    fn node(index: u16) -> Selection {
        Selection::Node(NodeId::new(index))
    }

    #[test]
    fn arrow_keys_cycle_through_a_row_and_skip_empty_rows() {
        let link = Selection::link(NodeId::new(0), NodeId::new(1));
        let rows = [vec![node(0), node(1), node(2)], Vec::new(), vec![link]];
        assert_eq!(next_focus(&rows, Selection::Nothing, ViewKey::Up), node(0));
        assert_eq!(next_focus(&rows, node(2), ViewKey::Right), node(0));
        assert_eq!(next_focus(&rows, node(0), ViewKey::Left), node(2));
        assert_eq!(next_focus(&rows, node(1), ViewKey::Down), link);
        assert_eq!(next_focus(&rows, link, ViewKey::Down), node(0));
        assert_eq!(next_focus(&rows, node(1), ViewKey::Last), node(2));
        assert_eq!(next_focus(&rows, node(1), ViewKey::Activate), node(1));
    }

    #[test]
    fn empty_view_has_no_focus() {
        let rows = [Vec::new(), Vec::new(), Vec::new()];
        assert_eq!(next_focus(&rows, Selection::Nothing, ViewKey::Right), Selection::Nothing);
        assert_eq!(next_focus(&rows, node(0), ViewKey::Right), Selection::Nothing);
    }
}
