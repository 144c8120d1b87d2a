//! Golden tests for charts in both languages. Set `UPDATE_EXPECT=1` to regenerate the files,
//! then review them.

use std::collections::BTreeSet;

use expect_test::expect_file;
use quorate_core::chart::empirical_cdf;
use quorate_core::{Axis, Chart, Language, Origin, Phrase, Scale, Series, Stroke};
use quorate_diagram::{LabeledPlot, PlotOptions, Shape, Size, Style, bar_chart, svg};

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
    let shape = Shape::root("plot", Size::new(1.0, 1.0));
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
            let options = svg::DocumentOptions { title: "", style: Some(&style) };
            let text = svg::document(shape.clone(), "", &options);
            let color = text.split_once(" fill=\"#").and_then(|(_, rest)| rest.split_once('"'));
            let (color, _) = color.unwrap_or_else(|| panic!("{name} has no value: {theme}"));
            colors.insert((name, color.to_owned()));
        }
    }
    assert!(colors.len() > 50, "the light and dark themes must differ: {colors:?}");
}

/// A chart with a measured series for each list of values, at x = 5, 6 and so on.
fn counts(rows: &[&[f64]]) -> Chart {
    let axis = |label| Axis { label, unit: "", scale: Scale::Linear, bounds: None };
    let series = rows.iter().enumerate().map(|(group, values)| Series {
        name: POTS.with([group.into()]),
        origin: Origin::Measured,
        stroke: Stroke::Straight,
        group,
        points: (5..).map(f64::from).zip(values.iter().copied()).collect(),
    });
    let (x_axis, y_axis) = (axis(&TIME), axis(&SHARE));
    Chart { title: TITLE.text(), x_axis, y_axis, series: series.collect() }
}

/// The shapes with a class, at any depth.
fn find<'a>(shape: &'a Shape, class: &str) -> Vec<&'a Shape> {
    let own = shape.class().split(' ').any(|it| it == class).then_some(shape);
    own.into_iter().chain(shape.children().iter().flat_map(|it| find(it, class))).collect()
}

fn texts<'a>(shape: &'a Shape, class: &str) -> Vec<&'a str> {
    find(shape, class).into_iter().map(Shape::content).collect()
}

#[test]
fn charts_match_golden_files() {
    let mut bars = counts(&[&[4.0, 8.0], &[6.0, 20.0]]);
    for (origin, value) in [(Origin::Published, 4.0), (Origin::Formula, 5.0)] {
        bars.series.push(Series { origin, points: vec![(5.0, value)], ..bars.series[0].clone() });
    }
    for language in Language::ALL {
        let plot = LabeledPlot::new(&chart(), PlotOptions { language, ..PlotOptions::default() });
        for (name, shape, chart) in [
            ("plot", plot.shape(None), &chart()),
            ("bars", bar_chart(&bars, 400.0, language), &bars),
        ] {
            let draw = |options: &svg::DocumentOptions<'_>| {
                svg::chart(shape.clone(), chart, language, options)
            };
            plain::assert_portable_svg(draw);
            let title = TITLE.as_str(language);
            let text = draw(&svg::DocumentOptions { title, style: None });
            expect_file![format!("golden/{name}-{}.svg", language.tag())].assert_eq(&text);
        }
    }
}

#[test]
fn counts_have_whole_ticks() {
    let plot = LabeledPlot::new(&counts(&[&[0.0, 1.0, 2.0]]), PlotOptions::default());
    assert_eq!(texts(&plot.shape(None), "axis"), ["0", "1", "2", "5", "6", "7"]);
}

#[test]
fn a_line_under_another_is_wider_and_is_named_in_a_list() {
    let chart = counts(&[&[1.0, 2.0], &[3.0, 4.0], &[1.0, 2.0]]);
    let shape = LabeledPlot::new(&chart, PlotOptions::default()).shape(None);
    let covered = find(&shape, "is-covered");
    assert!(covered.len() == 1 && covered[0].class().contains("group-1"));
    assert_eq!([texts(&shape, "series-name").len(), find(&shape, "is-list").len()], [3, 1]);
    let apart = LabeledPlot::new(&counts(&[&[1.0, 2.0], &[3.0, 4.0]]), PlotOptions::default());
    assert!(find(&apart.shape(None), "is-list").is_empty());
}

#[test]
fn listed_curves_have_numbers_that_do_not_cover_each_other() {
    let chart = counts(&[&[1.0, 2.0], &[3.0, 4.0], &[1.0, 2.0]]);
    let shape = LabeledPlot::new(&chart, PlotOptions::default()).shape(None);
    assert_eq!(texts(&shape, "series-number"), ["1", "1", "2", "2", "3", "3"]);
    let list = find(&shape, "is-list")[0];
    let places: Vec<_> = list.children().iter().filter_map(Shape::offset).collect();
    for (index, place) in places.iter().enumerate() {
        assert!(places[..index].iter().all(|other| other.distance(*place) >= 15.0), "{places:?}");
    }
}

#[test]
fn bars_merge_equal_columns_and_never_show_a_missing_value_as_zero() {
    let draw = |rows: &[&[f64]]| bar_chart(&counts(rows), 300.0, Language::English);
    let equal = draw(&[&[3.0, 3.0], &[5.0, 5.0]]);
    assert_eq!([texts(&equal, "heading"), texts(&equal, "amount")], [&["5, 6"][..], &["3", "5"]]);
    assert_eq!(texts(&draw(&[&[3.0, 3.0], &[5.0]]), "amount"), ["3", "3", "5", "–"]);
    assert_eq!(texts(&draw(&[&[0.0; 30], &[0.5; 31]]), "amount").len(), 62);
    assert_eq!(texts(&draw(&[&[]]), "amount"), [""; 0]);
}
