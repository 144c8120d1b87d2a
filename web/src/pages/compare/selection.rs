//! The selected point of a curve with costs: each row's figures there, and its busiest node.

use quorate_comparison::{Cell, CurveTable, Figure};
use quorate_core::tr;
use quorate_diagram::class;
use yew::{Callback, Html, classes, html};

use crate::widgets::{Icon, Select, icon};

/// The height of the bar, and of a card with a typical warning.
const BAR_HEIGHT: f64 = 60.0;
const CARD_HEIGHT: f64 = 130.0;
const CARDS_PER_LINE_IN_EMBED: usize = 2;

pub(super) fn height_in_embed(table: &CurveTable<'_>) -> f64 {
    BAR_HEIGHT + CARD_HEIGHT * table.curve.width().div_ceil(CARDS_PER_LINE_IN_EMBED) as f64
}

/// `url` opens the point's timelines.
pub(super) fn selected_point(
    table: &CurveTable<'_>,
    point: usize,
    url: Option<String>,
    onselect: &Callback<usize>,
) -> Html {
    let CurveTable { curve, language, .. } = *table;
    let label = curve.variable_heading(language);
    let options = Vec::from_iter(
        (0..curve.points.len()).map(|point| (point.to_string(), curve.value_label(point))),
    );
    let onchange = onselect.reform(move |value: String| value.parse().unwrap_or(point));
    html! {
        <>
            <div class="compare-selection-bar">
                <span aria-hidden="true">{ &label }</span>
                <Select {label} {options} value={point.to_string()} {onchange} />
                if let Some(url) = url {
                    <a href={url}>
                        { tr!(language, "Open timelines") }{ icon(Icon::ChevronRight) }
                    </a>
                }
            </div>
            <ul class="client-answer">
                for row in 0..curve.width() {
                    { card(table, point, row) }
                }
            </ul>
        </>
    }
}

fn card(table: &CurveTable<'_>, point: usize, row: usize) -> Html {
    let CurveTable { curve, language, .. } = *table;
    let point = table.point(point);
    // The load has a bar of its own, and names the node, which can differ between seeds.
    let figures = curve.plot.iter().filter(|figure| **figure != Figure::Load).map(|figure| {
        let Cell { value, .. } = point.median_cell(row, None, *figure);
        html! { <p><span>{ figure.heading().as_str(language) }</span>{ " " }<b>{ value }</b></p> }
    });
    html! {
        <li class={classes!(class::group(row))}>
            <h3>{ curve.row_name(row, language) }</h3>
            { for figures }
            if let Some(busiest) = point.results[row].bottleneck() {
                <p>
                    <span>{ busiest.describe(language) }</span>
                    <meter aria-hidden="true" max="100" value={busiest.load.to_string()} />
                    <b>{ format!("{}%", busiest.load) }</b>
                </p>
            }
            for finding in point.anomalies(row).into_iter().chain(point.warnings(row)) {
                <p class="is-anomaly">{ finding }</p>
            }
        </li>
    }
}
