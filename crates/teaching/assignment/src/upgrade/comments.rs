//! Up to release 1.11: exports for Moodle whose comments repeat the text that was typed there.

use crate::gradebook::sheet::feedback::{END, SEPARATOR, START};

/// The text around an item's score and status, in each language of those releases.
const ITEM_LINES: [[&str; 2]; 2] = [["Item ", ")."], ["第 ", "）。"]];

/// True if an exported comment has nothing but marked text and one line of item scores.
pub(crate) fn has_only_own_text(comment: &str) -> bool {
    let mut pieces = comment.split(START);
    let mut unmarked = pieces.next().unwrap_or_default().to_owned();
    unmarked.extend(pieces.filter_map(|piece| Some(piece.split_once(END)?.1)));

    let is_item_line = |part: &str| {
        ITEM_LINES.iter().any(|[start, end]| part.starts_with(start) && part.ends_with(end))
    };
    let mut parts = unmarked.split(SEPARATOR).map(str::trim);
    !unmarked.contains('\n') && parts.all(|part| part.is_empty() || is_item_line(part))
}
