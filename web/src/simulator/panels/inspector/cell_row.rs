//! Renders a node's list-valued state, such as its log or its received votes, as a table.

use quorate_core::Language::English;
use quorate_core::{Cell, CellRow, Phrase, Position, SortedMap, phrase, text, tr};
use quorate_player::Session;
use yew::{Callback, Html, Properties, classes, component, html, use_state_eq};

use super::value::{epoch_chip, value};
use crate::simulator::context::{SimulatorContext, use_simulator};

/// The number of recent entries shown before the table is expanded.
const COLLAPSED_ROWS_MAX: usize = 8;
/// The largest cluster in which replicas are drawn as dots. Larger clusters show only the replica
/// count.
const DOTS_MAX: usize = 9;

/// Identifies an entry by its table's title, its position, its epoch and its value. Outside a
/// replicated log, nodes can hold different values with the same position and epoch.
type EntryKey = (&'static str, Position, u64, String);

/// The number of nodes that store each entry.
pub(super) type ReplicaCounts = SortedMap<EntryKey, usize>;

/// Counts the replicas of each entry.
pub(super) fn replica_counts(session: &Session) -> ReplicaCounts {
    let mut replica_counts = ReplicaCounts::new();
    let parameters = &session.world().setup().parameters;
    for process in session.world().processes() {
        for cell_row in process.node.view(parameters).cell_rows {
            for cell in cell_row.cells.iter().filter(|cell| !cell.is_gap()) {
                *replica_counts.get_or_insert_with(key(&cell_row, cell), || 0) += 1;
            }
        }
    }
    replica_counts
}

fn key(cell_row: &CellRow, cell: &Cell) -> EntryKey {
    (cell_row.title.as_str(English), cell.position, cell.epoch, cell.value.render(English))
}

#[derive(Properties, PartialEq)]
pub(super) struct CellRowTableProps {
    pub(super) cell_row: CellRow,
    pub(super) replica_counts: ReplicaCounts,
    /// The cluster size.
    pub(super) nodes: usize,
}

/// Shows the entries, newest first.
#[component]
pub(super) fn CellRowTable(props: &CellRowTableProps) -> Html {
    let sim = &use_simulator();
    let is_expanded = use_state_eq(|| false);
    let cell_row = &props.cell_row;
    let count = cell_row.cells.len();
    if count == 0 {
        return Html::default();
    }
    let visible_count = if *is_expanded { count } else { COLLAPSED_ROWS_MAX };
    let rows = cell_row.cells.iter().rev().take(visible_count).map(|cell| row(sim, props, cell));
    let toggle = {
        let is_expanded = is_expanded.setter();
        let next = visible_count < count;
        Callback::from(move |_| is_expanded.set(next))
    };
    let label = if visible_count < count {
        text!("Show all {count}").render(sim.language())
    } else {
        tr!(sim, "Show latest only").to_owned()
    };
    let column = |name: &'static Phrase<0>| html! { <th scope="col">{ sim.tr(name) }</th> };
    html! {
        <section class="part">
            <h3>{ sim.tr(cell_row.title) }</h3>
            <div class="table-frame">
                <table class="log">
                    <thead><tr>
                        { column(cell_row.position) }
                        { for cell_row.epoch.map(column) }
                        { column(cell_row.value) }
                        { column(phrase!("replicas" as panels)) }
                        { column(phrase!("state")) }
                    </tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            if count > COLLAPSED_ROWS_MAX {
                <button type="button" class="quiet" onclick={toggle}>{ label }</button>
            }
        </section>
    }
}

fn row(sim: &SimulatorContext, props: &CellRowTableProps, cell: &Cell) -> Html {
    let CellRowTableProps { cell_row, replica_counts, nodes } = props;
    let count = replica_counts.get(&key(cell_row, cell)).copied().unwrap_or(0);
    let state = if cell.committed { phrase!("committed") } else { phrase!("uncommitted") };
    html! {
        <tr class={classes!((!cell.committed).then_some("is-open"))}>
            <td class="number">{ cell.position.label() }</td>
            if cell_row.epoch.is_some() {
                <td>{ epoch_chip(cell.epoch, &cell.epoch.to_string()) }</td>
            }
            <td>{ value(sim, &cell.value) }</td>
            <td>{ replica_indicator(sim, count, *nodes) }</td>
            <td>
                { sim.tr(cell.legend.unwrap_or(state)) }
                if !cell.durable {
                    <span class="note is-warning">{ tr!(sim, "not on disk") }</span>
                }
            </td>
        </tr>
    }
}

/// Renders an entry's replica count as a number and as dots.
fn replica_indicator(sim: &SimulatorContext, count: usize, nodes: usize) -> Html {
    let description = text!("on {count} of {total} nodes", total = nodes).render(sim.language());
    let dots = (0..nodes).filter(|_| nodes <= DOTS_MAX).map(|index| {
        let class = if index < count { "dot is-full" } else { "dot" };
        html! { <circle {class} cx={(index * 8 + 4).to_string()} cy="5" r="3" /> }
    });
    let width = (nodes * 8).to_string();
    html! {
        <span class="replica-count" title={description.clone()}>
            if nodes <= DOTS_MAX {
                <svg width={width} height="10" aria-hidden="true">{ for dots }</svg>
            }
            <span aria-hidden="true">{ format!("{count}/{nodes}") }</span>
            <span class="visually-hidden">{ description }</span>
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn votes_for_different_values_are_not_replicas_of_each_other() {
        let header = "fast-paxos n5 c2 w0 d40 k1 retrymin=5s retrymax=5s"; // tidy: a collision
        let script = format!("{header}~190 delay X-DE 70~200 X L S1~215 Y L S2~265 end");
        let decoded = quorate_scenario::decode(&script, quorate_catalog::PROTOCOLS);
        let counts = replica_counts(&Session::open(decoded.expect(&script).scenario));
        let votes = counts.iter().filter(|((title, ..), _)| *title == "Vote");
        assert_eq!(Vec::from_iter(votes.map(|(_, count)| *count)), [3, 2]);
    }
}
