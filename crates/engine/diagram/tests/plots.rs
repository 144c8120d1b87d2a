//! Golden tests for charts in both languages. Set `UPDATE_EXPECT=1` to regenerate the files,
//! then review them.

use std::collections::BTreeSet;

use expect_test::expect_file;
use quorate_core::chart::empirical_cdf;
use quorate_core::{Axis, Chart, Language, Origin, Phrase, Scale, Series, Stroke};
use quorate_diagram::{Plot, PlotOptions, Style, svg};

use crate::plain;

// The PO files hold no test strings, so these carry their own translations.
static TITLE: Phrase<0> = Phrase::new("\0How long a watched pot takes\0盯着的水壶多久才开");
static TIME: Phrase<0> = Phrase::new("\0time\0时间");
static SHARE: Phrase<0> = Phrase::new("\0share of pots\0水壶占比");
static POTS: Phrase<1> = Phrase::new("litres,\0{litres} litres & more\0{litres} 升 <及以上>");

/// A chart with a logarithmic x axis. It contains two distributions of 200 values each, published
/// data points for the first distribution, and a curve computed from a formula.
fn chart() -> Chart {
    let values = |scale: f64| -> Vec<f64> {
        let quantiles = (0..200).map(|index| (f64::from(index) + 0.5) / 200.0);
        // A bimodal distribution, in which the slow mode models a retry.
        let steps = quantiles
            .map(|fraction| if fraction < 0.6 { 60.0 + 90.0 * fraction } else { 500.0 * fraction });
        steps.map(|value| value * scale).collect()
    };
    let series = |litres: u64, origin, stroke, points| Series {
        name: POTS.with([litres.into()]),
        origin,
        stroke,
        group: litres as usize - 1,
        points,
    };
    let formula = (0..=40).map(|index| f64::from(index) / 40.0);
    let formula = formula.map(|fraction| (60.0 + 1_500.0 * fraction * fraction, fraction));
    Chart {
        title: TITLE.text(),
        x_axis: Axis { label: &TIME, unit: "s", scale: Scale::Logarithmic, bounds: None },
        y_axis: Axis { label: &SHARE, unit: "", scale: Scale::Linear, bounds: Some((0.0, 1.0)) },
        series: vec![
            series(1, Origin::Measured, Stroke::Steps, empirical_cdf(&values(1.0), 200)),
            series(1, Origin::Published, Stroke::Dots, vec![(66.0, 0.05), (105.0, 0.5)]),
            series(2, Origin::Measured, Stroke::Steps, empirical_cdf(&values(2.0), 250)),
            series(3, Origin::Formula, Stroke::Straight, formula.collect()),
        ],
    }
}

/// Browsers have supported `light-dark()` only since 2024. Older browsers ignore declarations that
/// use it.
#[test]
fn every_color_has_a_value_in_old_browsers() {
    let is_supported = |line: &&str| !line.contains("light-dark(");
    let tokens: String = plain::SHEETS[0].split_inclusive('\n').filter(is_supported).collect();
    let plot = Plot::new(&chart(), PlotOptions::default());
    let names = plain::SHEETS[0].lines().filter_map(|line| line.trim().split_once(": "));
    let names = names.map(|(name, _)| name).filter(|name| name.starts_with("--"));
    let names = names.filter(|name| !["--light", "--dark"].contains(name));
    let names = names.filter(|name| !name.ends_with("-font"));
    let scales = ["--text-", "--space-", "--radius-"];
    let names = names.filter(|name| !scales.iter().any(|scale| name.starts_with(scale)));
    let mut colors = BTreeSet::new();
    for name in names {
        let background = format!(".background {{ fill: var({name}) }}");
        for theme in ["light", "dark"] {
            let style = Style::new(&[&tokens, &background], theme);
            let text = svg::plot(&plot, &svg::DocumentOptions { title: "", style: Some(&style) });
            let color = text.split_once(" fill=\"#").and_then(|(_, rest)| rest.split_once('"'));
            let (color, _) = color.unwrap_or_else(|| panic!("{name} has no value: {theme}"));
            colors.insert((name, color.to_owned()));
        }
    }
    assert!(colors.len() > 50, "the light and dark themes must differ: {colors:?}");
}

#[test]
fn chart_matches_golden_files() {
    for language in Language::ALL {
        let plot = Plot::new(&chart(), PlotOptions { language, ..PlotOptions::default() });
        let options = svg::DocumentOptions { title: &plot.title, style: None };
        let text = svg::plot(&plot, &options);
        plain::assert_portable_svg(|options| svg::plot(&plot, options));
        expect_file![format!("golden/plot-{}.svg", language.tag())].assert_eq(&text);
    }
}
