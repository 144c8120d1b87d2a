//! Renders the state variables, tables and peer relationships that a node exposes.

use quorate_core::{DecidingIndex, Field, Meter, NodeView, Relation, Row, Table, Value, text, tr};
use quorate_diagram::class;
use yew::{Html, classes, html};

use super::value::{node_chip, value};
use crate::simulator::context::SimulatorContext;

/// Maximum indentation level of a row.
const DEPTH_MAX: u8 = 4;

/// Renders the node's volatile state.
pub(super) fn volatile_fields(sim: &SimulatorContext, view: &NodeView) -> Html {
    let fields: Vec<&Field> = view.fields.iter().filter(|field| !field.durable).collect();
    if fields.is_empty() {
        return Html::default();
    }
    html! {
        <section class="part">
            <h3>
                { tr!(sim, "In memory") }
                <small>{ tr!(sim, "lost on crash") }</small>
            </h3>
            { field_list(sim, fields) }
        </section>
    }
}

/// Renders the node's durable state.
pub(super) fn durable_fields(
    sim: &SimulatorContext,
    view: &NodeView,
    writes_pending: usize,
) -> Html {
    let fields: Vec<&Field> = view.fields.iter().filter(|field| field.durable).collect();
    if fields.is_empty() {
        return Html::default();
    }
    let unflushed_warning = if writes_pending > 0 {
        let text =
            text!("{count} unflushed write" | "{count} unflushed writes", count = writes_pending)
                .render(sim.language());
        html! { <p class="note is-warning">{ text }</p> }
    } else {
        Html::default()
    };
    html! {
        <section class="part on-disk">
            <h3>
                { tr!(sim, "On disk") }
                <small>{ tr!(sim, "survives a crash") }</small>
            </h3>
            { field_list(sim, fields) }
            { unflushed_warning }
        </section>
    }
}

/// Renders a list of name-value pairs.
pub(super) fn field_list<'a>(
    sim: &SimulatorContext,
    fields: impl IntoIterator<Item = &'a Field>,
) -> Html {
    let pairs = fields.into_iter().map(|field| {
        html! {
            <div class="fact">
                <dt>{ sim.tr(field.label) }</dt>
                <dd>{ value(sim, &field.value) }</dd>
            </div>
        }
    });
    html! { <dl class="facts">{ for pairs }</dl> }
}

/// Renders a table, or nothing if it has no rows.
pub(crate) fn table(sim: &SimulatorContext, table: &Table) -> Html {
    if table.rows.is_empty() {
        return Html::default();
    }
    let columns = table.columns.iter().enumerate().map(|(index, name)| {
        let decided = table.deciding_index == Some(DecidingIndex::Column(index));
        html! {
            <th scope="col" class={classes!(decided.then_some("is-decided"))}>
                { sim.tr(name) }
                if decided {
                    <span class="decided">{ tr!(sim, "deciding factor") }</span>
                }
            </th>
        }
    });
    let rows = table.rows.iter().enumerate();
    let rows = rows.map(|(index, row)| self::row(sim, row, index, table.deciding_index));
    html! {
        <section class="part">
            <h3>{ sim.tr(table.title) }</h3>
            <div class="table-frame">
                <table>
                    <thead><tr>{ for columns }</tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            </div>
            if let Some(note) = table.note {
                <p class="faint">{ note.render(sim.language()) }</p>
            }
        </section>
    }
}

fn row(sim: &SimulatorContext, row: &Row, index: usize, decided: Option<DecidingIndex>) -> Html {
    let is_deciding_row = decided == Some(DecidingIndex::Row(index));
    let last = row.values.len().saturating_sub(1);
    let cells = row.values.iter().enumerate().map(|(column, cell)| {
        let is_deciding_column = decided == Some(DecidingIndex::Column(column));
        html! {
            <td class={classes!(is_deciding_column.then_some("is-decided"))}>
                { value(sim, cell) }
                if is_deciding_row && column == last {
                    <span class="decided">{ tr!(sim, "deciding factor") }</span>
                }
            </td>
        }
    });
    let uncommitted_class = (!row.committed).then_some("is-open");
    let depth = (row.depth > 0).then(|| format!("depth-{}", row.depth.min(DEPTH_MAX)));
    let class = classes!(uncommitted_class, is_deciding_row.then_some("is-decided"), depth);
    html! { <tr {class}>{ for cells }</tr> }
}

/// Renders the node's progress toward a quorum.
pub(super) fn quorum_progress(sim: &SimulatorContext, quorum_progress: &Meter) -> Html {
    let count =
        Value::Quorum { members: quorum_progress.counted.clone(), needed: quorum_progress.needed };
    html! {
        <section class="part">
            <h3>
                { tr!(sim, "Current tally") }
                <small>{ quorum_progress.label.render(sim.language()) }</small>
            </h3>
            { value(sim, &count) }
        </section>
    }
}

/// Renders the state that the node tracks for each of its peers.
pub(super) fn relations(sim: &SimulatorContext, relations: &[Relation]) -> Html {
    if relations.is_empty() {
        return Html::default();
    }
    let items = relations.iter().map(|relation| {
        html! {
            <li class={class::tone(relation.tone)}>
                { node_chip(sim, relation.to) }
                <span>{ relation.text.render(sim.language()) }</span>
            </li>
        }
    });
    html! {
        <section class="part">
            <h3>{ tr!(sim, "Peer state") }</h3>
            <ul class="relations">{ for items }</ul>
        </section>
    }
}
