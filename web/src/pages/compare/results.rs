//! Simulates a comparison, and shows its summary, its picture and its table.

use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;

use quorate_comparison::{
    Cell, Comparison, Figure, Row, RowResult, RowRun, Sample, Spread, Table, default_seeds,
    model_limits, summary,
};
use quorate_core::{Language, Tick, tr};
use quorate_scenario::address_of_link;
use yew::{Callback, Html, Properties, classes, component, html, use_memo, use_node_ref};

use super::share::ShareComparison;
use crate::platform::browser::{self, use_element_size, use_sliced_memo};
use crate::state::use_app;
use crate::widgets::{Picture, loading_text};

/// The number of events between two looks at the clock.
const WORK_PER_STEP: u64 = 500;

#[derive(Properties, PartialEq)]
pub(super) struct ResultsProps {
    pub(super) comparison: Rc<Comparison>,
    /// What a built-in scenario teaches.
    pub(super) note: Option<&'static str>,
    /// Closes the Share dialog, if it is open.
    pub(super) onclose_share: Option<Callback<()>>,
}

/// Everything that has been computed so far.
#[derive(Clone, PartialEq)]
pub(super) struct Computed {
    comparison: Rc<Comparison>,
    results: Rc<Vec<RowResult>>,
    spreads: Option<Rc<Vec<Spread>>>,
}

impl Computed {
    pub(super) fn table(&self, language: Language) -> Table<'_> {
        let spreads = self.spreads.as_deref().map_or(&[][..], Vec::as_slice);
        Table { comparison: &self.comparison, results: &self.results, spreads, language }
    }
}

async fn simulate(row: &Row) -> RowResult {
    let mut run = RowRun::new(row);
    poll_fn(|_| if run.advance(WORK_PER_STEP) { Poll::Ready(()) } else { Poll::Pending }).await;
    run.finish()
}

async fn spreads(comparison: &Comparison, results: &[RowResult]) -> Vec<Spread> {
    let (mut spreads, numbers) = comparison.start_spreads(results, default_seeds(results));
    for (index, row) in numbers.map(|number| comparison.numbered_run(number)) {
        spreads[index].add(&Sample::new(&row, &simulate(&row).await));
    }
    spreads
}

#[component]
pub(super) fn Results(ResultsProps { comparison, note, onclose_share }: &ResultsProps) -> Html {
    let app = use_app();
    let (language, host) = (app.language(), use_node_ref());
    let width = use_element_size(&host).map(|(width, _)| width);
    let results = use_sliced_memo(Rc::clone(comparison), async |comparison| {
        let mut results = Vec::new();
        for row in &comparison.rows {
            results.push(simulate(row).await);
        }
        results
    });
    // The ranges wait until the picture has a width, so that they do not delay it.
    let inputs = results.clone().filter(|_| width.is_some()).map(|it| (Rc::clone(comparison), it));
    let ranges = use_sliced_memo(inputs, async |inputs| {
        let (comparison, results) = inputs?;
        Some(Rc::new(spreads(&comparison, &results).await))
    });
    let spreads = ranges.and_then(Rc::unwrap_or_clone);
    let is_busy = spreads.is_none();
    let computed =
        results.map(|results| Computed { comparison: Rc::clone(comparison), results, spreads });

    let inputs = (computed.clone(), width, language, app.display_options.is_embedded());
    let shape = use_memo(inputs, |(computed, width, language, is_embedded)| {
        // An embed has no way back, so it opens a run in a new tab.
        let (base, target, options) = if *is_embedded {
            (browser::absolute_url(""), "_blank", format!("&lang={}", language.tag()))
        } else {
            (String::new(), "_self", String::new())
        };
        let url = |row: &Row, time: Tick| {
            let (link, title) = (row.link(Some(time))?, row.scenario.title.as_deref());
            Some(address_of_link(&base, &link, title) + options.as_str())
        };
        let (table, width) = (computed.as_ref()?.table(*language), f64::from((*width)?));
        Some(quorate_comparison::Picture { table, width, url: Some(&url), target }.shape())
    });
    let table = computed.as_ref().map(|computed| computed.table(language));
    html! {
        <>
            <p class="compare-sentence" role="status">{ table.as_ref().map(summary) }</p>
            <div class="compare-picture" ref={host} data-pending={is_busy.then_some("ranges")}>
                if let Some(shape) = (*shape).clone() {
                    <Picture {shape} />
                } else {
                    { loading_text(language) }
                }
            </div>
            if let Some(table) = &table {
                if let Some(note) = note {
                    <p class="compare-note">{ *note }</p>
                }
                <p class="meta">{ table.conditions() }</p>
                <p class="meta">{ model_limits(language) }</p>
                <details class="fold">
                    <summary>{ tr!(language, "All figures") }</summary>
                    { all_figures(table) }
                </details>
            }
            if let Some((computed, onclose)) = computed.clone().zip(onclose_share.clone()) {
                <ShareComparison {computed} {onclose} />
            }
        </>
    }
}

fn figure_cell(cell: Cell) -> Html {
    html! {
        <td class={classes!(cell.is_anomaly.then_some("is-anomaly"))}>
            { cell.value }
            if let Some(range) = cell.range {
                <span class="faint">{ " (" }{ range }{ ")" }</span>
            }
        </td>
    }
}

/// The table of every figure, which is also the picture's text alternative.
fn all_figures(table: &Table<'_>) -> Html {
    let (language, rows) = (table.language, &table.comparison.rows);
    let texts = |heading: &str, text: &dyn Fn(usize) -> String| {
        let texts = Vec::from_iter((0..rows.len()).map(text));
        html! {
            if texts.iter().any(|text| !text.is_empty()) {
                <tr class="is-text">
                    <th scope="row">{ heading }</th>
                    for text in texts {
                        <td>{ text }</td>
                    }
                </tr>
            }
        }
    };
    // Rows share their sites, and only a site's figures are listed.
    let regions = rows[0].regions().into_iter().enumerate();
    let sites =
        regions.filter(|(_, region)| region.is_site).map(|(index, site)| (Some(index), site.name));
    let scopes = Vec::from_iter([(None, String::new())].into_iter().chain(sites));
    let heading = |heading: &str, site: &str| {
        if site.is_empty() { heading.to_owned() } else { format!("{heading} · {site}") }
    };
    let warnings = |row| table.warnings(row).join(tr!(language, "; "));
    html! {
        <div class="table-frame" tabindex="0" role="region"
            aria-label={tr!(language, "All figures")}>
            <table>
                <thead>
                    <tr>
                        <td />
                        for row in rows {
                            <th scope="col">{ row.name(language) }</th>
                        }
                    </tr>
                </thead>
                <tbody>
                    for (region, site) in &scopes {
                        <tr>
                            <th scope="row">{ heading(tr!(language, "Writes / reads"), site) }</th>
                            for row in 0..rows.len() {
                                <td>{ table.request_counts(row, *region) }</td>
                            }
                        </tr>
                    }
                    for figure in table.all_figures() {
                        for (region, site) in &scopes {
                            if region.is_none() || Figure::BY_REGION.contains(&figure) {
                                <tr>
                                    <th scope="row">
                                        { heading(figure.heading().as_str(language), site) }
                                    </th>
                                    { for (0..rows.len()).map(|row| {
                                        figure_cell(table.cell(row, *region, figure))
                                    }) }
                                </tr>
                            }
                        }
                    }
                    { texts(tr!(language, "Settings"), &|row| table.details(row)) }
                    { texts(tr!(language, "Faults"), &|row| table.faults(row)) }
                    { texts(tr!(language, "Warnings"), &warnings) }
                </tbody>
            </table>
        </div>
    }
}
