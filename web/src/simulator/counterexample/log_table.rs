//! The logs of all nodes, with a mark on the entry that a violation names.

use std::ops::RangeInclusive;

use quorate_core::{Argument, Cell, CellRow, Language, NodeId, NodeView, Position, Status, tr};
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
    let logs = || views.iter().filter_map(|(_, view)| view.cell_rows.first());
    let longest = logs().filter_map(last_index).max()?;
    let indexes = shown_indexes(longest, evidence.index);
    let unit = logs().next()?.position.as_str(language);

    let is_at_violation = session.world().events() == trace.site.event;
    let cells = Cells {
        named_index: if is_at_violation { evidence.index } else { None },
        named_node: evidence.node,
        named_log: evidence.node.and_then(|node| views.get(node.index())?.1.cell_rows.first()),
        violation_number: trace.steps.len(),
        column,
        language,
    };
    let rows = views.iter().map(|(node, view)| {
        let log = view.cell_rows.first();
        html! {
            <tr>
                { row_heading(*node, view, session.status(*node), language) }
                { for indexes.clone().map(|index| cells.entry(*node, log, index)) }
                { cells.recorded(*node, log) }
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
    /// The index that the violation names, but only while the run is at the violation.
    named_index: Option<u64>,
    named_node: Option<NodeId>,
    named_log: Option<&'a CellRow>,
    /// The number of the violation's step in the trace.
    violation_number: usize,
    column: Option<&'a IndexColumn>,
    language: Language,
}

impl Cells<'_> {
    /// The named index is marked in the named node's row, or in every row if no node is named.
    fn entry(&self, node: NodeId, log: Option<&CellRow>, index: u64) -> Html {
        let is_named = self.named_index == Some(index);
        let is_marked = is_named && self.named_node.is_none_or(|named| named == node);
        entry(log, index, is_named, is_marked.then_some(self.violation_number), self.language)
    }

    /// The index that the named node has recorded for `node`. Its own row has a dash.
    fn recorded(&self, node: NodeId, log: Option<&CellRow>) -> Option<Html> {
        let index = *self.column?.indexes.get(node.index())?;
        if self.named_node == Some(node) {
            return Some(html! { <td class="is-recorded">{ "–" }</td> });
        }
        Some(recorded_index(index, log, self.named_log, self.language))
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

fn entry(
    log: Option<&CellRow>,
    index: u64,
    is_named: bool,
    mark: Option<usize>,
    language: Language,
) -> Html {
    let position = Position::Number(index);
    let (class, content) = match log.map(|log| (log, cell_at(log, index))) {
        Some((log, Some(cell))) => {
            let note = match log.epoch {
                _ if !cell.durable => tr!(language, "not on disk").to_owned(),
                Some(name) if cell.epoch > 0 => format!("{} {}", name.as_str(language), cell.epoch),
                _ => String::new(),
            };
            let content =
                html! { <><b>{ cell.value.render(language) }</b><small>{ note }</small></> };
            (if cell.committed { "is-committed" } else { "is-stored" }, content)
        }
        Some((log, None)) if log.base >= Some(position) => ("is-recorded", "…".into()),
        _ if is_named => ("is-missing", tr!(language, "missing" as log_entry).into()),
        _ => ("", Html::default()),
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

fn cell_at(log: &CellRow, index: u64) -> Option<&Cell> {
    log.cells.iter().rfind(|cell| cell.position == Position::Number(index) && !cell.is_gap())
}

/// Renders the index up to which a node believes that `log` matches `own_log`, and marks it if the
/// logs contradict that.
fn recorded_index(
    index: u64,
    log: Option<&CellRow>,
    own_log: Option<&CellRow>,
    language: Language,
) -> Html {
    let length = log.and_then(last_index).unwrap_or(0);
    let conflict = match [log, own_log].map(|log| Some(cell_at(log?, index)?.epoch)) {
        _ if index > length => Some(tr!(language, "but the log ends at {length}")),
        [Some(epoch), Some(own)] if epoch != own => {
            Some(tr!(language, "but entry {index} differs"))
        }
        _ => None,
    };
    html! {
        <td class={classes!("is-recorded", conflict.is_some().then_some("is-bug"))}>
            <b>{ index }</b><small>{ conflict }</small>
        </td>
    }
}
