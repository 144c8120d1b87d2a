//! Metrics that the protocol reports during a run.

use quorate_core::{Argument, Metric, MetricUnit, Ratio, Tick, phrase, tr};
use quorate_diagram::{Size, curve, round_upper_bound};
use yew::{Html, html};

use crate::simulator::context::SimulatorContext;

/// Size of a sparkline, in SVG units.
const SPARKLINE_SIZE: Size = Size::new(280.0, 48.0);

/// Renders the current value and a sparkline for each metric.
pub(super) fn metrics(sim: &SimulatorContext) -> Html {
    let (definitions, current, series) = sim.session.read(|session| {
        let definitions = session.meta().metrics;
        let samples = session.timeline().branch().samples();
        let series: Vec<Vec<(Tick, Ratio)>> = (0..definitions.len())
            .map(|index| {
                let values = samples.iter();
                values.filter_map(|s| Some((s.tick, *s.metrics.get(index)?))).collect()
            })
            .collect();
        let current = if definitions.is_empty() { Vec::new() } else { session.world().measure() };
        (definitions, current, series)
    });
    if definitions.is_empty() {
        return Html::default();
    }
    let items = definitions.iter().zip(current).zip(series);
    let items =
        items.map(|((metric, current), series)| self::metric(sim, metric, current, &series));
    html! {
        <section class="part">
            <h3>{ tr!(sim, "Live metrics") }</h3>
            <ul class="figures">{ for items }</ul>
        </section>
    }
}

fn metric(
    sim: &SimulatorContext,
    metric: &Metric,
    current: Ratio,
    series: &[(Tick, Ratio)],
) -> Html {
    let until = sim.now.clock.max(1);
    let past_samples: Vec<_> =
        series.iter().copied().take_while(|(tick, _)| *tick <= until).collect();
    let upper_bound = match metric.unit {
        MetricUnit::Fraction => Ratio::new(1, 1),
        MetricUnit::Number => round_upper_bound(series),
    };
    let path = curve(&past_samples, 0, until, upper_bound, SPARKLINE_SIZE);
    let range = [Argument::Duration(0), Argument::Duration(until)];
    let label = sim.tr(metric.label);
    let value = format_metric(metric.unit, current, sim);
    let name = format!("{label}: {value}");
    html! {
        <li class="figure">
            <span class="figure-name">{ label }</span>
            <strong class="number">{ value }</strong>
            <svg viewBox="-1 -2 282 52" role="img" aria-label={name} preserveAspectRatio="none">
                <title>
                    { phrase!("{from} to {to}", from, to).with(range).render(sim.language()) }
                </title>
                <path class="baseline" d="M0 48H280" />
                <path class="curve" d={path} />
            </svg>
        </li>
    }
}

fn format_metric(unit: MetricUnit, value: Ratio, sim: &SimulatorContext) -> String {
    match unit {
        MetricUnit::Fraction => Argument::Percentage(value).render(sim.language()),
        MetricUnit::Number => {
            let hundredths = value.of(100);
            let (whole, rest) = (hundredths / 100, hundredths % 100);
            if rest == 0 { whole.to_string() } else { format!("{whole}.{rest:02}") }
        }
    }
}
