//! The logs of all nodes in one table, with a row per node and a column per log position.

use quorate_core::{NodeId, NodeView, Status};
use quorate_diagram::{AlignedCell, AlignedColumn, AlignedRow, AlignedRows, CellVisual, class};
use quorate_simulator::World;
use yew::{Html, classes, component, html};

use super::calculator::calculator;
use super::inspector::node_chip;
use crate::session::Session;
use crate::simulator::context::{SimulatorContext, use_simulator};
use crate::text::panels as texts;

/// The number of recent log positions to show.
const COLUMNS_MAX: usize = 40;
/// The maximum number of nodes to show.
const ROWS_MAX: usize = 24;
/// The maximum numbers of columns and rows for which a table uses larger cells.
const SHORT_LOG_MAX: usize = 5;
const FEW_ROWS_MAX: usize = 5;

/// Shows the logs at the current playback time.
#[component]
pub(crate) fn LogsPanel() -> Html {
    let sim = &use_simulator();
    let logs = sim.session.read(|session| logs(sim, session.world()));
    html! { <div class="panel-body logs">{ calculator(sim) }{ logs }</div> }
}

/// Renders a table for each kind of list-valued state, such as logs or votes, followed by the
/// legend.
pub(crate) fn logs(sim: &SimulatorContext, world: &World) -> Html {
    let visible_nodes = (0..).map(NodeId::new).zip(world.processes()).take(ROWS_MAX);
    let views: Vec<_> = visible_nodes
        .map(|(id, process)| (id, process.node.view(&world.setup().parameters)))
        .collect();
    let mut aligned = AlignedRows::from_views(&views, COLUMNS_MAX, sim.language());
    // In a lesson about logs, hide the vote tables, which would push the logs off screen.
    if sim.session.lesson_shows_logs() && aligned.iter().any(|table| table.shows_epoch) {
        aligned.retain(|table| table.shows_epoch);
    }
    let hidden_count = world.processes().len().saturating_sub(ROWS_MAX);
    html! {
        <>
            if aligned.is_empty() {
                <p class="empty">{ sim.tr(&texts::LOGS_EMPTY) }</p>
            }
            { for aligned.iter().map(|table| aligned_table(sim, world, &views, table)) }
            if hidden_count > 0 {
                <p class="faint">
                    { texts::LOGS_MORE.with([hidden_count.into()]).render(sim.language()) }
                </p>
            }
            if !aligned.is_empty() {
                { legend(sim, &aligned) }
            }
        </>
    }
}

fn aligned_table(
    sim: &SimulatorContext,
    world: &World,
    views: &[(NodeId, NodeView)],
    table: &AlignedRows,
) -> Html {
    let column_header = |column: &AlignedColumn| {
        let class = classes!(column.is_committed.then_some("is-committed"));
        let title = column.is_committed.then(|| sim.tr(&texts::LOG_COMMITTED));
        html! { <th scope="col" {class} {title}>{ &column.label }</th> }
    };
    let row = |row: &AlignedRow| {
        let view = views.iter().find(|(node, _)| *node == row.node).map(|(_, view)| view);
        let status = world.processes().get(row.node.index()).map(|process| process.status);
        self::row(sim, table, row, view, status.unwrap_or(Status::Crashed))
    };
    // Omit the commands so that entire logs fit on a phone screen.
    let shows_epochs_only = if sim.session.lesson_shows_logs() {
        !sim.session.lesson_mentions_commands()
    } else {
        // Entries created by the initial state editor contain only placeholder commands.
        table.columns.len() > SHORT_LOG_MAX && sim.session.read(Session::has_initial_state)
    };
    let class = classes!(
        "aligned",
        (shows_epochs_only && table.shows_epoch).then_some("is-brief"),
        (table.columns.len() <= SHORT_LOG_MAX).then_some("is-short"),
        (table.rows.len() > FEW_ROWS_MAX).then_some("is-tall"),
    );
    // The scroll container has a right-to-left layout, so that it stays scrolled to the newest
    // entries.
    html! {
        <section class="part">
            <h2>{ sim.tr(table.title) }</h2>
            <div class="aligned-frame" dir="rtl" tabindex="0" role="region"
                aria-label={sim.tr(table.title)}>
                <table {class} dir="ltr">
                    <thead><tr>
                        <th scope="col">{ sim.tr(table.position) }</th>
                        if table.omitted_positions > 0 {
                            <th scope="col">{ format!("+{}", table.omitted_positions) }</th>
                        }
                        { for table.columns.iter().map(column_header) }
                    </tr></thead>
                    <tbody>{ for table.rows.iter().map(row) }</tbody>
                </table>
            </div>
        </section>
    }
}

fn row(
    sim: &SimulatorContext,
    table: &AlignedRows,
    row: &AlignedRow,
    view: Option<&NodeView>,
    status: Status,
) -> Html {
    let is_down = matches!(status, Status::Crashed | Status::Halted);
    let tone = view.filter(|_| !is_down).map(|view| class::tone(view.role.tone));
    let render_cell = |cell| self::cell(sim, table, cell);
    html! {
        <tr class={classes!(class::status(status), tone)}>
            <th scope="row">
                { node_chip(sim, row.node) }
                if let Some(view) = view.filter(|_| !is_down) {
                    <span class="role">{ sim.tr(view.role.label) }</span>
                }
            </th>
            if table.omitted_positions > 0 {
                <td class="faint">{ "…" }</td>
            }
            { for row.cells.iter().map(render_cell) }
        </tr>
    }
}

fn cell(sim: &SimulatorContext, table: &AlignedRows, cell: &AlignedCell) -> Html {
    match cell {
        AlignedCell::Missing => html! { <td class="faint">{ "–" }</td> },
        AlignedCell::Compacted => {
            html! { <td class="faint" title={sim.tr(&texts::LOGS_SUMMARIZED)}>{ "…" }</td> }
        }
        AlignedCell::Cell { visual, differs } => {
            let differs = differs.then_some("is-different");
            html! {
                <td>
                    <span class={classes!(class::cell(visual), differs)} title={visual.title()}>
                        { cell_content(table, visual) }
                        if differs.is_some() {
                            <span class="visually-hidden">{ sim.tr(&texts::LOGS_DIFFERS) }</span>
                        }
                    </span>
                </td>
            }
        }
    }
}

/// Renders a cell's epoch above its value. The epoch is omitted if the table has no epochs.
fn cell_content(table: &AlignedRows, visual: &CellVisual) -> Html {
    html! {
        <>
            if table.shows_epoch {
                <strong>{ visual.epoch }</strong>
            }
            <span>{ &visual.value }</span>
        </>
    }
}

/// Renders the legend for the cell outlines.
fn legend(sim: &SimulatorContext, aligned: &[AlignedRows]) -> Html {
    let leader = aligned.iter().find_map(|table| table.leader);
    let differs = leader.map_or_else(
        || sim.tr(&texts::LOGS_DIFFER).to_owned(),
        |leader| texts::LOGS_DIFFER_FROM.with([leader.into()]).render(sim.language()),
    );
    let entry = |class: &'static str, text: String| {
        html! { <li><span class={classes!("cell", "epoch-1", class)} />{ text }</li> }
    };
    let translate = |phrase| sim.tr(phrase).to_owned();
    html! {
        <ul class="plain aligned-legend">
            { entry("is-committed", translate(&texts::LOGS_COMMITTED)) }
            { entry("is-open", translate(&texts::LOGS_UNCOMMITTED)) }
            { entry("is-different", differs) }
        </ul>
    }
}
