//! An experiment's charts. Users inspect a curve's points with the pointer or the arrow keys.

use std::rc::Rc;

use quorate_core::{Chart, Language, SortedSet, tr};
use quorate_diagram::svg::{self, DocumentOptions};
use quorate_diagram::{LabeledPlot, Plot, PlotOptions, Point, Shape, Size, bar_chart, class};
use web_sys::Element;
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, PointerEvent, Properties, UseStateHandle, component,
    hook, html, use_memo, use_node_ref, use_state_eq,
};

use crate::platform::browser::{save_file, use_element_size};
use crate::simulator::sharing::export_style;
use crate::state::{AppContext, use_app};
use crate::widgets::{Picture, Switch};

/// The maximum distance at which the pointer selects a data point, in pixels.
const HOVER_DISTANCE_MAX: f64 = 28.0;
/// The chart's height divided by its width.
const ASPECT_RATIO: f64 = 0.62;
/// The minimum and maximum height, in pixels.
const HEIGHT_RANGE: (f64, f64) = (330.0, 420.0);
/// The width to use until the element has been measured, in pixels.
const WIDTH_INITIAL: u32 = 560;

#[derive(Properties, PartialEq)]
pub(super) struct ChartProps {
    /// The experiment ID, used to name exported files.
    pub(super) id: &'static str,
    pub(super) chart: Chart,
}

#[hook]
fn use_width(host: &NodeRef) -> f64 {
    f64::from(use_element_size(host).map_or(WIDTH_INITIAL, |(width, _)| width.max(1)))
}

/// A table of bars, which states every value.
#[component]
pub(super) fn BarChart(ChartProps { id, chart }: &ChartProps) -> Html {
    let app = use_app();
    let host = use_node_ref();
    let width = use_width(&host);
    let title = chart.title.render(app.language());
    let shape = bar_chart(chart, width, app.language());
    html! {
        <figure class="chart">
            <figcaption><h3>{ &title }</h3></figcaption>
            <div class="chart-host surface" ref={host} role="img" aria-label={title}>
                <Picture shape={shape.clone()} />
            </div>
            <div class="chart-tools">{ export_button(id, shape, chart.clone(), &app) }</div>
        </figure>
    }
}

/// A chart with a readout for the selected point, and switches that hide series.
#[component]
pub(super) fn LineChart(props: &ChartProps) -> Html {
    let app = use_app();
    let language = app.language();
    let host = use_node_ref();
    let width = use_width(&host);
    let hidden_groups = use_state_eq(SortedSet::new);
    // The series index and point index of the selected point.
    let selected_point = use_state_eq(|| None::<(usize, usize)>);

    let mut chart = props.chart.clone();
    chart.series.retain(|series| !hidden_groups.contains(&series.group));
    let chart = Rc::new(chart);
    let size = Size::new(width, (width * ASPECT_RATIO).clamp(HEIGHT_RANGE.0, HEIGHT_RANGE.1));
    // Placing the names takes too long to repeat for every move of the pointer.
    let layout =
        use_memo((Rc::clone(&chart), PlotOptions { size, language }), |(chart, options)| {
            LabeledPlot::new(chart, *options)
        });

    // The pointer selects the nearest point, and the arrow keys move from the selected one.
    let onpointermove = {
        let (host, selected_point) = (host.clone(), selected_point.setter());
        let (layout, chart) = (Rc::clone(&layout), Rc::clone(&chart));
        Callback::from(move |event: PointerEvent| {
            let Some(pointer) = position_in(&host, &event) else { return };
            let nearest = layout.plot.nearest(&chart, pointer, HOVER_DISTANCE_MAX);
            selected_point.set(nearest.map(|reading| (reading.series, reading.position)));
        })
    };
    let onkeydown = {
        let (layout, selected_point) = (Rc::clone(&layout), selected_point.clone());
        Callback::from(move |event: KeyboardEvent| {
            if let Some(next) = next_point(&layout.plot, *selected_point, &event.key()) {
                event.prevent_default();
                selected_point.set(Some(next));
            }
        })
    };

    let readout = selected_point.and_then(|(series, at)| layout.plot.read(&chart, series, at));
    let title = chart.title.render(language);
    let hint = tr!(language, "Use the arrow keys to move between data points.");
    html! {
        <figure class="chart">
            <figcaption><h3>{ &title }</h3></figcaption>
            <div class="chart-host surface" ref={host} tabindex="0" role="group"
                onpointerdown={onpointermove.clone()} {onpointermove} {onkeydown}
                aria-label={format!("{title}. {hint}")}>
                <Picture shape={layout.shape(readout.as_ref()).set("aria-hidden", "true")} />
            </div>
            <div class="chart-tools">
                <p class="chart-value meta" role="status">
                    { readout.map_or_else(|| hint.to_owned(), |reading| reading.name) }
                </p>
                { export_button(props.id, layout.shape(None), (*chart).clone(), &app) }
            </div>
            { series_switches(&props.chart, &hidden_groups, language) }
        </figure>
    }
}

/// The pointer's position relative to the top left corner of `host`.
fn position_in(host: &NodeRef, event: &PointerEvent) -> Option<Point> {
    let area = host.cast::<Element>()?.get_bounding_client_rect();
    let x = f64::from(event.client_x()) - area.left();
    let y = f64::from(event.client_y()) - area.top();
    Some(Point::new(x, y))
}

/// Returns the point to select after a key press. The left and right arrow keys move along a
/// series; the up and down arrow keys switch between series.
fn next_point(
    plot: &Plot,
    selected_point: Option<(usize, usize)>,
    key: &str,
) -> Option<(usize, usize)> {
    let nonempty_series: Vec<usize> =
        (0..plot.legend.len()).filter(|series| plot.points(*series) > 0).collect();
    let navigation_keys = ["ArrowRight", "ArrowLeft", "ArrowUp", "ArrowDown", "Home", "End"];
    let first = *nonempty_series.first().filter(|_| navigation_keys.contains(&key))?;
    let current_point = selected_point.and_then(|(series, point_index)| {
        Some((nonempty_series.iter().position(|it| *it == series)?, point_index))
    });
    let Some((row, point_index)) = current_point else { return Some((first, 0)) };
    let move_within_series = |point_index: usize| {
        let series = *nonempty_series.get(row)?;
        Some((series, point_index.min(plot.points(series) - 1)))
    };
    let switch_series = |step: usize| {
        let series = *nonempty_series.get((row + step) % nonempty_series.len())?;
        Some((series, point_index.min(plot.points(series) - 1)))
    };
    match key {
        "ArrowRight" => move_within_series(point_index + 1),
        "ArrowLeft" => move_within_series(point_index.saturating_sub(1)),
        "Home" => move_within_series(0),
        "End" => move_within_series(usize::MAX),
        "ArrowDown" => switch_series(1),
        _ => switch_series(nonempty_series.len() - 1),
    }
}

/// Renders a switch for each group of series, if there are enough of them to get in the way.
fn series_switches(
    chart: &Chart,
    hidden_groups: &UseStateHandle<SortedSet<usize>>,
    language: Language,
) -> Html {
    let groups: SortedSet<usize> = chart.series.iter().map(|series| series.group).collect();
    if groups.len() <= 2 && hidden_groups.is_empty() {
        return Html::default();
    }
    let switches = groups.iter().filter_map(|&group| {
        let label = chart.series.iter().find(|it| it.group == group)?.name.render(language);
        let state = hidden_groups.clone();
        let onchange = Callback::from(move |on: bool| {
            let mut hidden = (*state).clone();
            if on {
                hidden.remove(&group);
            } else {
                hidden.insert(group);
            }
            state.set(hidden);
        });
        Some(html! {
            <li key={group} class={class::group(group)}>
                <Switch {label} on={!hidden_groups.contains(&group)} {onchange} />
            </li>
        })
    });
    html! {
        <details class="fold">
            <summary>{ tr!(language, "Series") }</summary>
            <ul class="legend">{ for switches }</ul>
        </details>
    }
}

/// A button that saves a chart as SVG.
fn export_button(id: &'static str, shape: Shape, chart: Chart, app: &AppContext) -> Html {
    let (language, theme) = (app.language(), app.preferences.theme);
    let onclick = Callback::from(move |_| {
        let (title, style) = (chart.title.render(language), export_style(theme));
        let options = DocumentOptions { title: &title, style: Some(&style) };
        let text = svg::chart(shape.clone(), &chart, language, &options);
        save_file(&format!("{id}.svg"), "image/svg+xml", &text);
    });
    html! {
        <button type="button" class="button" {onclick}>{ tr!(language, "Export SVG") }</button>
    }
}
