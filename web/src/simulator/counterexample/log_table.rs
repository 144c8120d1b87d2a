//! The logs of all nodes, with a mark on the entry that a violation names.

use std::ops::RangeInclusive;

use quorate_core::diagrams::LogGrid;
use quorate_core::{Argument, CellRow, Language, NodeId, NodeView, Position, Status, tr};
use quorate_player::Session;
use yew::{Html, classes, html};

use super::Trace;

const COLUMNS_MAX: u64 = 4;

/// What the description of a violation refers to, taken from the arguments of its text.
#[derive(Default)]
pub(crate) struct Evidence {
    /// The first node that it names.
    pub(crate) node: Option<NodeId>,
    /// The log position, from an argument called `index` or `slot`.
    pub(crate) index: Option<u64>,
    /// The name of an array in the node's state, which holds one log index per node.
    pub(crate) field: Option<String>,
}

impl Evidence {
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut evidence = Self::default();
        let Some(text) = trace.site.text else { return evidence };
        for (name, argument) in text.template().parameters().zip(text.arguments()) {
            match (name, *argument) {
                (_, Argument::Node(node)) => evidence.node = evidence.node.or(Some(node)),
                ("index" | "slot", Argument::Number(it @ 1..)) => evidence.index = Some(it as u64),
                ("field", Argument::Pooled(it)) => {
                    evidence.field = Some(it.render(Language::English));
                }
                _ => {}
            }
        }
        evidence
    }
}

/// The log index that one node has recorded for each node.
pub(crate) struct IndexColumn {
    pub(crate) title: String,
    pub(crate) indexes: Vec<u64>,
}

fn last_index(log: &CellRow) -> Option<u64> {
    match log.cells.last().map(|cell| cell.position).or(log.base) {
        Some(Position::Number(index)) => Some(index),
        Some(_) => None,
        None => Some(0),
    }
}

/// Renders a few positions around the evidence. Returns `None` if no node has a numbered log.
pub(crate) fn log_table(
    session: &Session,
    trace: &Trace,
    column: Option<&IndexColumn>,
    language: Language,
) -> Option<Html> {
    let evidence = Evidence::of(trace);
    let nodes = (0..session.world().setup().nodes).map(NodeId::new);
    let views: Vec<_> = nodes.filter_map(|node| Some((node, session.view(node)?))).collect();
    let grid = LogGrid(views.iter().map(|(_, view)| view.cell_rows.first()).collect());
    let logs = || grid.0.iter().flatten().copied();
    let longest = logs().filter_map(last_index).max()?;
    let indexes = shown_indexes(longest, evidence.index);
    let unit = logs().next()?.position.as_str(language);

    let is_at_violation = session.world().events() == trace.site.event;
    let cells = Cells {
        grid: &grid,
        named_index: if is_at_violation { evidence.index } else { None },
        named_node: evidence.node,
        violation_number: trace.steps.len(),
        column,
        language,
    };
    let rows = views.iter().map(|(node, view)| {
        html! {
            <tr>
                { row_heading(*node, view, session.status(*node), language) }
                { for indexes.clone().map(|index| cells.entry(*node, index)) }
                { cells.recorded(*node) }
            </tr>
        }
    });

    Some(html! {
        <div class="evidence-logs" role="group" tabindex="0" aria-label={tr!(language, "Logs")}>
            <table>
                <thead><tr>
                    <td />
                    for index in indexes.clone() {
                        <th scope="col">{ format!("{unit} {index}") }</th>
                    }
                    if let Some(column) = column {
                        <th scope="col">{ &column.title }</th>
                    }
                </tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            if logs().flat_map(|log| &log.cells).any(|cell| !cell.committed) {
                <p>{ tr!(language, "Dashed entries are not known to be committed.") }</p>
            }
        </div>
    })
}

/// The positions that get a column. They end with the longest log. If the violation names an index,
/// they end at that index instead, or at the next one if a log reaches it.
fn shown_indexes(longest: u64, named_index: Option<u64>) -> RangeInclusive<u64> {
    let last = match named_index {
        Some(index) if longest > index => index + 1,
        Some(index) => index,
        None => longest.max(1),
    };
    last.saturating_sub(COLUMNS_MAX) + 1..=last
}

/// Renders the cells of a node's row, given what the violation names.
struct Cells<'a> {
    grid: &'a LogGrid<'a>,
    /// The index that the violation names, but only while the run is at the violation.
    named_index: Option<u64>,
    named_node: Option<NodeId>,
    /// The number of the violation's step in the trace.
    violation_number: usize,
    column: Option<&'a IndexColumn>,
    language: Language,
}

impl Cells<'_> {
    /// The named index is marked in the named node's row, or in every row if no node is named.
    fn entry(&self, node: NodeId, index: u64) -> Html {
        let language = self.language;
        let is_named = self.named_index == Some(index);
        let is_marked = is_named && self.named_node.is_none_or(|named| named == node);
        let mark = is_marked.then_some(self.violation_number);
        let position = Position::Number(index);
        let (class, content) = match self.grid.log(node).zip(self.grid.entry(node, position)) {
            Some((log, cell)) => {
                let note = match log.epoch {
                    _ if !cell.durable => tr!(language, "not on disk").to_owned(),
                    Some(name) if cell.epoch > 0 => {
                        format!("{} {}", name.as_str(language), cell.epoch)
                    }
                    _ => String::new(),
                };
                let content =
                    html! { <><b>{ cell.value.render(language) }</b><small>{ note }</small></> };
                (if cell.committed { "is-committed" } else { "is-stored" }, content)
            }
            None if self.grid.is_in_snapshot(node, position) => ("is-recorded", "…".into()),
            None if is_named => ("is-missing", tr!(language, "missing" as log_entry).into()),
            None => ("", Html::default()),
        };
        html! {
            <td class={classes!(class, mark.map(|_| "is-violation"))}>
                { content }
                if let Some(number) = mark {
                    <span class="trace-number" title={tr!(language, "violation")}>{ number }</span>
                }
            </td>
        }
    }

    /// The index that the named node has recorded for `node`. Its own row has a dash. The index is
    /// marked if the two logs do not match up to it.
    fn recorded(&self, node: NodeId) -> Option<Html> {
        let index = *self.column?.indexes.get(node.index())?;
        if self.named_node == Some(node) {
            return Some(html! { <td class="is-recorded">{ "–" }</td> });
        }
        let language = self.language;
        let length = self.grid.log(node).and_then(last_index).unwrap_or(0);
        let epoch = |node| Some(self.grid.entry(node, Position::Number(index))?.epoch);
        let conflict = match [epoch(node), self.named_node.and_then(epoch)] {
            _ if index > length => Some(tr!(language, "but the log ends at {length}")),
            [Some(epoch), Some(own)] if epoch != own => {
                Some(tr!(language, "but entry {index} differs"))
            }
            _ => None,
        };
        Some(html! {
            <td class={classes!("is-recorded", conflict.is_some().then_some("is-bug"))}>
                <b>{ index }</b><small>{ conflict }</small>
            </td>
        })
    }
}

fn row_heading(node: NodeId, view: &NodeView, status: Status, language: Language) -> Html {
    let is_down = status == Status::Crashed;
    let role = if is_down { tr!(language, "crashed") } else { view.role.label.as_str(language) };
    html! {
        <th scope="row" class={classes!((view.role.is_leader && !is_down).then_some("is-leading"))}>
            <b>{ node.to_string() }</b>
            <span>{ role }<small>{ view.headline.render(language) }</small></span>
        </th>
    }
}
