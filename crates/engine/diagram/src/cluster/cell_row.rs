//! Display data for two elements below a node in the cluster view: the cell row, which shows log
//! entries or votes, and the meter, which shows progress toward a quorum.

use std::borrow::Cow;

use quorate_core::staging::ClusterDetail;
use quorate_core::{
    Argument, Cell, CellRow, CompactSort, Key, Language, Meter, NodeId, NodeView, Operation,
    Position, Tone, Value, phrase, text, tr,
};

use crate::cluster::emphasis::holds_request;
use crate::cluster::{ClusterOptions, EntryText};
use crate::graphics::class;
use crate::graphics::text::truncated;

/// The visible cells at the end of a node's cell row.
#[derive(Clone, PartialEq, Debug)]
pub struct CellRowVisual {
    /// The last cells, oldest first.
    pub cells: Vec<CellVisual>,
    /// The number of earlier cells that are not shown.
    pub hidden_count: usize,
    /// True if there is one cell per node, labeled with the node's letter.
    pub is_by_node: bool,
    /// The protocol's name for an epoch, such as "term". `None` unless the cell row is a replicated
    /// log.
    pub epoch_name: Option<&'static str>,
    /// The meaning of the cells' labels, for the legend.
    pub caption: String,
    /// The protocol's name for a position, if the cells' own labels do not already identify them.
    pub(crate) position_name: Option<&'static str>,
}

/// One cell of a node's cell row.
#[derive(Clone, PartialEq, Debug)]
pub struct CellVisual {
    /// The cell's formatted position: a log index, a zxid or a sender.
    pub position: String,
    /// The term, ballot or version, which determines the cell's color.
    pub epoch: u64,
    /// A two-part ballot number such as 1.3, of which the epoch is only the first part.
    pub(crate) ballot: Option<String>,
    /// The short text shown in the cell.
    pub text: String,
    /// The text that the cell shows when commands are not shown.
    pub(crate) label: String,
    /// The command, abbreviated to fit in a wide cell.
    pub command: String,
    /// The full formatted value.
    pub value: String,
    /// The reason for highlighting the cell. May be empty.
    pub remark: &'static str,
    /// True if the cell's entry is committed. Uncommitted entries have a dashed outline.
    pub committed: bool,
    /// True if the cell's entry would survive a crash.
    pub durable: bool,
    /// The semantic color, which is neutral unless the cell is highlighted.
    pub tone: Tone,
    /// True if the cell is a placeholder for a missing entry.
    pub is_gap: bool,
    /// True if the cell holds the user's request.
    pub is_own: bool,
}

/// A node's progress toward a quorum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MeterVisual {
    /// The full text, such as "votes: 2 (needs 3)".
    pub text: String,
    /// The count alone, such as "2 (needs 3)".
    pub count: String,
    /// The name of the items that are counted.
    pub label: String,
    /// The number of nodes counted so far.
    pub counted: usize,
    /// The quorum size.
    pub needed: usize,
    /// The number of eligible nodes.
    pub eligible: usize,
}

/// The maximum number of cells shown for a log, and the maximum for a row with one cell per node.
const CELLS_MAX: usize = 13;
const CELLS_BY_NODE_MAX: usize = 8;
/// The maximum text length in a regular cell and in a cell that shows a command, respectively.
const CELL_CHARACTERS_MAX: usize = 3;
const COMMAND_CHARACTERS_MAX: usize = 9;

impl CellRowVisual {
    /// Lays out the last cells of a node's first cell row. Returns `None` if the row is empty, or
    /// if it has one cell per node and the cells do not all fit.
    pub(crate) fn new(view: &NodeView, nodes: usize, options: &ClusterOptions) -> Option<Self> {
        let language = options.language;
        let cell_row = view.cell_rows.first()?;
        if cell_row.cells.is_empty() && cell_row.base.is_none() {
            return None;
        }

        // A row with one cell per node also has a gap for each node that is missing.
        let is_by_node = cell_row.base.is_none()
            && cell_row.cells.iter().all(|cell| matches!(cell.position, Position::Node(_)));
        let cells = if is_by_node {
            Cow::Owned(with_gaps(&cell_row.cells, view.meter.as_ref(), nodes))
        } else {
            Cow::Borrowed(cell_row.cells.as_slice())
        };
        if is_by_node && cells.len() > CELLS_BY_NODE_MAX {
            return None;
        }
        let hidden_count = cells.len().saturating_sub(CELLS_MAX);

        // A lesson that hides terms or fields labels the entries with their commands.
        let is_simplified = options.staging.hides(ClusterDetail::Terms)
            || options.staging.hides(ClusterDetail::Fields);
        let entries = if is_simplified { EntryText::Command } else { options.entries };
        let visual = |cell: &Cell| {
            let visual = CellVisual::new(cell, language, entries);
            CellVisual {
                is_own: holds_request(options.request, cell.request, &visual.value),
                ..visual
            }
        };

        // A snapshot is shown as one cell before the remaining entries, if they are all visible.
        let mut visuals = Vec::with_capacity(CELLS_MAX + 1);
        if let Some(base) = cell_row.base
            && hidden_count == 0
        {
            let meaning = Value::Phrase(phrase!("snapshot of all entries up to this index"));
            let snapshot = visual(&Cell::new(base, 0, meaning));
            visuals.push(CellVisual { text: format!("≤{}", base.label()), ..snapshot });
        }
        visuals.extend(cells[hidden_count..].iter().map(visual));

        // The protocol's caption explains its own labels, which the commands replace.
        let shows_commands = entries == EntryText::Command
            && cell_row.cells.iter().any(|cell| matches!(cell.value, Value::Operation(_)));
        let caption = match view.cell_caption {
            Some(caption) if !shows_commands => caption.as_str(language).to_owned(),
            _ => default_caption(cell_row, entries, language),
        };
        let epoch_name = match cell_row.epoch {
            Some(name) if has_log(view) => Some(name.as_str(language)),
            _ => None,
        };
        let is_self_labeled =
            |cell: &Cell| matches!(cell.position, Position::Pair(..)) && cell.label.is_some();
        let position_name = if cell_row.cells.iter().any(is_self_labeled) {
            None
        } else {
            Some(cell_row.position.as_str(language))
        };
        Some(Self { cells: visuals, hidden_count, is_by_node, epoch_name, caption, position_name })
    }

    /// Lists the cells for screen readers, as in "index 1: SET x 8 (term 1)".
    pub(crate) fn describe(&self, shows_epochs: bool, language: Language) -> String {
        let mut entries = Vec::new();
        for cell in self.cells.iter().filter(|cell| !cell.is_gap) {
            let mut entry = cell.title();
            if let Some(name) = self.position_name {
                entry = format!("{name} {entry}");
            }
            if let Some(name) = self.epoch_name
                && shows_epochs
                && cell.epoch > 0
            {
                let epoch = cell.ballot.clone().unwrap_or_else(|| cell.epoch.to_string());
                entry = format!("{entry} ({name} {epoch})");
            }
            entries.push(entry);
        }
        entries.join(tr!(language, "; "))
    }
}

/// Names a row and the field that its cells show, as in "log, labeled by term".
fn default_caption(row: &CellRow, entries: EntryText, language: Language) -> String {
    let field = match row.cells.last().and_then(|cell| cell.label) {
        _ if entries == EntryText::Command => row.value,
        Some(Argument::EpochCounter(..)) => row.position,
        None | Some(Argument::Literal("±")) => row.epoch.unwrap_or(row.value),
        Some(_) => row.value,
    };
    let [title, name] = [row.title, field].map(|it| it.as_str(language).to_ascii_lowercase());
    if title.contains(&name) {
        return title;
    }
    text!(
        "{row}, labeled by {field}",
        row = Argument::Phrase(row.title),
        field = Argument::Phrase(field)
    )
    .render(language)
    .to_ascii_lowercase()
}

/// True if a node's first cell row is a sequence of numbered entries.
pub(crate) fn has_log(view: &NodeView) -> bool {
    view.cell_rows.first().is_some_and(|cell_row| {
        let first = cell_row.base.or(cell_row.cells.first().map(|cell| cell.position));
        matches!(first, Some(Position::Number(_) | Position::Pair(..)))
    })
}

/// Adds a placeholder for each eligible node that has no cell yet, so that positions stay fixed.
fn with_gaps(cells: &[Cell], meter: Option<&Meter>, nodes: usize) -> Vec<Cell> {
    let eligible = meter.map_or_default(|meter| meter.eligible.as_slice());
    let all_nodes = (0..nodes).map(|index| NodeId::new(index as u16));
    let senders = all_nodes.filter(|node| eligible.is_empty() || eligible.contains(node));
    let has_cell = |position: Position| cells.iter().any(|cell| cell.position == position);
    let missing = senders.map(Position::Node).filter(|position| !has_cell(*position));
    let mut all: Vec<Cell> = cells.iter().cloned().chain(missing.map(Cell::gap)).collect();
    all.compact_sort_by_key(|cell| cell.position);
    all
}

/// Returns the abbreviated text to show in a cell.
fn short_text(cell: &Cell, language: Language, entries: EntryText) -> String {
    let is_log_entry = matches!(cell.position, Position::Number(_) | Position::Pair(..));
    let shows_command = entries == EntryText::Command && (is_log_entry || cell.label.is_none());
    let text = match (cell.label, &cell.value) {
        (_, Value::Operation(operation)) if shows_command => {
            return truncated(&command(operation), COMMAND_CHARACTERS_MAX);
        }
        // A small cell has no room for both a ballot and its value.
        (Some(Argument::Pair(..)), Value::Operation(Operation::Set { value, .. })) => {
            value.to_string()
        }
        (Some(Argument::Pair(..)), value) => value.render(language),
        (Some(label), _) => label.render(language),
        (None, Value::Nothing) => String::new(),
        // An internal entry appended by a leader, such as a no-op.
        (None, value) if entries == EntryText::Command && cell.epoch > 0 => {
            return truncated(&value.render(language), COMMAND_CHARACTERS_MAX);
        }
        (None, _) if cell.epoch > 0 => cell.epoch.to_string(),
        (None, value) => value.render(language),
    };
    truncated(&text, CELL_CHARACTERS_MAX)
}

/// Formats a command in the notation that lessons use, which omits the default key `x`.
fn command(operation: &Operation) -> String {
    let key = Key::X.to_string();
    let command = operation.to_string();
    command.split(' ').filter(|word| *word != key).collect::<Vec<_>>().join(" ")
}

impl CellVisual {
    /// The tooltip: position, value and remark.
    #[must_use]
    pub fn title(&self) -> String {
        let separator = if self.remark.is_empty() { "" } else { " · " };
        format!("{}: {}{separator}{}", self.position, self.value, self.remark)
    }

    /// True if the cell has a non-neutral tone.
    pub(crate) fn is_highlighted(&self) -> bool {
        self.tone != Tone::Neutral
    }

    pub(crate) fn new(cell: &Cell, language: Language, entries: EntryText) -> Self {
        let ballot = cell.label.filter(|label| matches!(label, Argument::Pair(..)));
        Self {
            position: cell.position.label(),
            epoch: cell.epoch,
            ballot: ballot.map(|ballot| ballot.render(language)),
            text: short_text(cell, language, entries),
            label: short_text(cell, language, EntryText::Epoch),
            command: short_text(cell, language, EntryText::Command),
            value: cell.value.render(language),
            remark: cell.legend.map_or("", |remark| remark.as_str(language)),
            committed: cell.committed,
            durable: cell.durable,
            tone: cell.tone,
            is_gap: cell.is_gap(),
            is_own: false,
        }
    }
}

impl MeterVisual {
    pub(crate) fn new(meter: &Meter, nodes: usize, language: Language) -> Self {
        Self {
            text: meter_text(meter, language),
            count: meter_count(meter, language),
            label: meter.label.render(language),
            counted: meter.counted.len(),
            needed: meter.needed,
            eligible: if meter.eligible.is_empty() { nodes } else { meter.eligible.len() },
        }
    }
}

/// Formats the progress toward a quorum, such as "votes: 2 (needs 3)".
pub(crate) fn meter_text(meter: &Meter, language: Language) -> String {
    let (counted, label) = (meter.counted.len(), meter.label.render(language));
    let count =
        if counted > meter.needed { counted.to_string() } else { meter_count(meter, language) };
    // A language that omits the colon still needs one between two numbers.
    if label.ends_with(|last: char| last.is_ascii_digit()) {
        tr!(language, "{label}: {count}" as after_digit)
    } else {
        tr!(language, "{label}: {count}")
    }
}

/// Formats only the count, such as "2 (needs 3)".
pub(crate) fn meter_count(meter: &Meter, language: Language) -> String {
    let (counted, needed) = (meter.counted.len(), meter.needed);
    text!("{counted} (needs {needed})").render(language)
}

/// The classes for a cell, such as a log entry.
pub(crate) fn cell_class(cell: &CellVisual) -> String {
    let mut classes = format!("cell {} {}", class::epoch(cell.epoch), class::tone(cell.tone));
    for (applies, class) in [
        (cell.committed, " is-committed"),
        (!cell.durable, " is-volatile"),
        (cell.is_gap, " is-gap"),
        (cell.is_own, " is-own"),
        (cell.is_highlighted(), " is-highlighted"),
    ] {
        if applies {
            classes.push_str(class);
        }
    }
    classes
}

#[cfg(test)]
mod tests {
    use quorate_core::{CellEquality, CellRow, Role, Shape, Summary};

    use super::*;

    static LOOKING: Role = Role::new("looking", phrase!("Votes"), Shape::DashedRing, Tone::Request);

    /// The view of a node that has received `nodes` votes, all for node C.
    fn votes(nodes: u16) -> NodeView {
        let mut view = NodeView::new(Summary { role: &LOOKING, epoch: 0 }, text!("Votes"));
        let vote = |sender| Cell {
            tone: Tone::Success,
            legend: Some(phrase!("same as mine")),
            ..Cell::new(Position::Node(NodeId::new(sender)), 0, Value::Node(NodeId::new(2)))
        };
        view.cell_rows.push(CellRow {
            title: phrase!("Votes"),
            position: phrase!("from"),
            epoch: None,
            value: phrase!("Votes"),
            equality: CellEquality::Always,
            base: None,
            cells: (0..nodes).map(vote).collect(),
        });
        view
    }

    #[test]
    fn snapshot_is_shown_without_later_entries() {
        let mut view = votes(0);
        view.cell_rows[0].base = Some(Position::Number(4));
        let cell_row = CellRowVisual::new(&view, 5, &ClusterOptions::default())
            .expect("a snapshot alone produces a cell row");
        assert_eq!(cell_row.cells.iter().map(|cell| &cell.text).collect::<Vec<_>>(), ["≤4"]);
    }

    #[test]
    fn per_node_cell_row_shows_all_votes_or_none() {
        let options = ClusterOptions::default();
        let cell_row = |nodes| CellRowVisual::new(&votes(nodes), 5, &options);
        let five = cell_row(5).expect("five votes fit in the cell row");
        assert!(five.is_by_node && five.hidden_count == 0);
        assert_eq!(five.cells[4].title(), "E: C · same as mine");
        assert_eq!(five.cells[4].text, "C");
        let two = cell_row(2).expect("two votes fit in the cell row");
        assert_eq!(
            two.cells.iter().filter(|cell| cell.is_gap).count(),
            3,
            "missing votes have placeholders"
        );
        assert_eq!(cell_row(8).map(|cell_row| cell_row.cells.len()), Some(8));
        assert_eq!(cell_row(9), None, "showing only some of the votes would be misleading");
    }

    #[test]
    fn count_above_the_threshold_includes_context() {
        let meter = Meter::new(text!("Votes"), (0..4).map(NodeId::new).collect(), 3);
        let visual = MeterVisual::new(&meter, 5, Language::English);
        assert_eq!([visual.count, visual.text], ["4 (needs 3)", "Votes: 4"]);
    }
}
