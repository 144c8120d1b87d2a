//! An interactive chart. Users inspect data points with the pointer or the arrow keys.

use std::rc::Rc;

use quorate_core::{Language, SortedMap, SortedSet, phrase, tr};
use quorate_diagram::svg::{self, DocumentOptions};
use quorate_diagram::{Plot, PlotOptions, Point, Size, class};
use web_sys::Element;
use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, PointerEvent, Properties, UseStateHandle, component,
    html, use_node_ref, use_state_eq,
};

use super::table::origin_label;
use crate::platform::browser::{save_file, use_element_size};
use crate::simulator::sharing::export_style;
use crate::state::{Theme, use_app};
use crate::widgets::{Picture, Switch};

/// The maximum distance at which the pointer selects a data point, in pixels.
const HOVER_DISTANCE_MAX: f64 = 28.0;
/// The chart's height divided by its width.
const ASPECT_RATIO: f64 = 0.62;
/// The minimum and maximum height, in pixels.
const HEIGHT_RANGE: (f64, f64) = (280.0, 420.0);
/// The width to use until the element has been measured, in pixels.
const WIDTH_INITIAL: u32 = 560;

#[derive(Properties, PartialEq)]
pub(super) struct ChartProps {
    /// The experiment ID, used to name exported files.
    pub(super) id: &'static str,
    pub(super) chart: quorate_core::Chart,
}

/// A chart with a readout for the selected point and a legend that toggles series.
#[component]
pub(super) fn Chart(props: &ChartProps) -> Html {
    let app = use_app();
    let (language, theme) = (app.language(), app.preferences.theme);
    let host = use_node_ref();
    let width = f64::from(use_element_size(&host).map_or(WIDTH_INITIAL, |(width, _)| width.max(1)));
    let hidden_groups = use_state_eq(SortedSet::new);
    // The series index and point index of the selected point.
    let selected_point = use_state_eq(|| None::<(usize, usize)>);
    let mut chart = props.chart.clone();
    chart.series.retain(|series| !hidden_groups.contains(&series.group));
    let size = Size::new(width, (width * ASPECT_RATIO).clamp(HEIGHT_RANGE.0, HEIGHT_RANGE.1));
    let plot = Rc::new(Plot::new(&chart, PlotOptions { size, language, is_compact: false }));
    let chart = Rc::new(chart);
    let onpointermove = {
        let (host, set) = (host.clone(), selected_point.setter());
        let (plot, chart) = (Rc::clone(&plot), Rc::clone(&chart));
        Callback::from(move |event: PointerEvent| {
            let Some(area) = host.cast::<Element>().map(|host| host.get_bounding_client_rect())
            else {
                return;
            };
            let x = f64::from(event.client_x()) - area.left();
            let y = f64::from(event.client_y()) - area.top();
            let nearest = plot.nearest(&chart, Point::new(x, y), HOVER_DISTANCE_MAX);
            set.set(nearest.map(|reading| (reading.series, reading.position)));
        })
    };
    let onkeydown = {
        let (plot, selected_point) = (Rc::clone(&plot), selected_point.clone());
        Callback::from(move |event: KeyboardEvent| {
            if let Some(next) = next_point(&plot, *selected_point, &event.key()) {
                event.prevent_default();
                selected_point.set(Some(next));
            }
        })
    };
    let readout = selected_point.and_then(|(series, position)| plot.read(&chart, series, position));
    html! {
        <figure class="chart">
            <figcaption><h3>{ &plot.title }</h3></figcaption>
            <div class="chart-host surface" ref={host} tabindex="0" role="group" {onpointermove}
                {onkeydown}
                aria-label={format!(
                    "{}. {}",
                    plot.title,
                    tr!(language, "Use the arrow keys to move between data points."),
                )}>
                <Picture shape={plot.shape(readout.as_ref()).set("aria-hidden", "true")} />
            </div>
            <p class="chart-value meta" role="status">
                { readout.map_or_else(|| tr!(
                    language,
                    "Use the arrow keys to move between data points.",
                ).to_owned(),
                    |it| it.name) }
            </p>
            { legend(&props.chart, &hidden_groups, language) }
            <div class="buttons">
                <button type="button" class="button" onclick={save_on_click(props.id, plot, theme)}>
                    { tr!(language, "Export SVG") }
                </button>
            </div>
        </figure>
    }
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

/// Renders a toggle for each group of series.
fn legend(
    chart: &quorate_core::Chart,
    hidden_groups: &UseStateHandle<SortedSet<usize>>,
    language: Language,
) -> Html {
    let groups: SortedSet<usize> = chart.series.iter().map(|series| series.group).collect();
    let toggles = groups.iter().map(|group| {
        let members = chart.series.iter().filter(|series| series.group == *group);
        let mut names: SortedMap<String, Vec<&str>> = SortedMap::new();
        for series in members {
            let origin = origin_label(series.origin, language);
            names.get_or_insert_with(series.name.render(language), Vec::new).push(origin);
        }
        let [comma, colon] = [phrase!(", "), phrase!(": ")].map(|phrase| phrase.as_str(language));
        let names = names.into_iter().map(|(name, origins)| match origins.join(comma) {
            origins if origins == name => name,
            origins => format!("{name}{colon}{origins}"),
        });
        let onchange = {
            let (group, hidden_groups) = (*group, hidden_groups.clone());
            Callback::from(move |on: bool| {
                let mut new_hidden = (*hidden_groups).clone();
                if on {
                    new_hidden.remove(&group)
                } else {
                    new_hidden.insert(group)
                };
                hidden_groups.set(new_hidden);
            })
        };
        let separator = tr!(language, "; ");
        let label =
            format!("{} {}", circled_digit(*group), names.collect::<Vec<_>>().join(separator));
        html! {
            <li key={*group} class={class::group(*group)}>
                <Switch {label} on={!hidden_groups.contains(group)} {onchange} />
            </li>
        }
    });
    html! {
        <ul class="legend" aria-label={tr!(language, "Series")}>{ for toggles }</ul>
    }
}

/// The group number as a circled digit, matching the chart. A plain digit before a label such as
/// "5% lost" would look like part of the label.
fn circled_digit(group: usize) -> char {
    const ONE: u32 = '①' as u32;
    char::from_u32(ONE + group.min(19) as u32).unwrap_or('·')
}

/// A click handler that saves the chart as SVG.
fn save_on_click(id: &'static str, plot: Rc<Plot>, theme: Theme) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let style = export_style(theme);
        let text = svg::plot(&plot, &DocumentOptions { title: &plot.title, style: Some(&style) });
        save_file(&format!("{id}.svg"), "image/svg+xml", &text);
    })
}
