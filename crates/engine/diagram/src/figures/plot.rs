//! Draws a chart with a threshold, events and status bands. [`crate::Plot`] lays out the chart.

use quorate_core::diagrams::Plot;
use quorate_core::text::format_decimal;
use quorate_core::time::SECOND;
use quorate_core::{Axis, Tick, Tone, tr};

use super::canvas::{Canvas, Pen, area};
use super::lanes::{draw_span, label_span};
use crate::{Area, Coordinate, PlotOptions, Point, Shape, Size, class};

/// The shift that removes the part of the chart's left margin that is meant for an axis name.
const SHIFT: f64 = -28.0;

fn fraction(axis: &Axis, value: f64) -> f64 {
    let (min, max) = axis.bounds.unwrap_or((0.0, 1.0));
    ((value - min) / (max - min)).clamp(0.0, 1.0)
}

pub(super) fn draw(canvas: &mut Canvas<'_>, plot: &Plot) {
    let size = Size::new(canvas.width - SHIFT + 16.0, (canvas.width * 0.4).clamp(160.0, 280.0));
    let options = PlotOptions { size, language: canvas.options.language, is_compact: true };
    let layout = crate::Plot::new(&plot.chart, options);
    let left = layout.plot_origin.x + SHIFT;
    let width = layout.plot_size.width;
    let x_of =
        |tick: Tick| left + width * fraction(&plot.chart.x_axis, tick as f64 / SECOND as f64);
    if let Some((name, ticks)) = &plot.events {
        canvas.element("events", format!("{name}: {}", ticks.len()), |canvas| {
            canvas.paragraph(Pen::NOTE.start(), name);
            let y = canvas.y + 7.0;
            canvas.line("fig-rule", Point::new(left, y), Point::new(left + width, y));
            let dots = ticks.iter().map(|tick| {
                Shape::circle("fig-fill tone-beat", 3.5).at(Point::new(x_of(*tick), y))
            });
            canvas.shapes.extend(dots);
        });
        canvas.y += 18.0;
    }
    canvas.paragraph(Pen::NOTE.start(), &layout.y_axis.name);
    let frame = area(left, canvas.y + layout.plot_origin.y, width, layout.plot_size.height);
    draw_chart(canvas, plot, &layout, frame);
    if let Some((value, name)) = &plot.threshold {
        let y = frame.bottom - frame.height() * fraction(&plot.chart.y_axis, *value);
        canvas.element("threshold", name.clone(), |canvas| {
            canvas.line(
                "fig-stroke is-dashed tone-refuse",
                Point::new(left, y),
                Point::new(frame.right, y),
            );
            canvas.text(
                Pen::bold(12.0).toned(Tone::Rejection).start(),
                Point::new(left + 6.0, y - 10.0),
                width - 6.0,
                name,
            );
        });
    }
    for band in &plot.bands {
        canvas.text(Pen::bold(12.0).start(), Point::new(left, canvas.y + 10.0), width, &band.name);
        for span in &band.spans {
            let bounds =
                area(x_of(span.from), canvas.y + 20.0, x_of(span.to) - x_of(span.from), 22.0);
            draw_span(canvas, &band.id, span, bounds);
            label_span(canvas, span, bounds);
        }
        canvas.y += 46.0;
    }
    if layout.legend.len() > 1 {
        let entries = layout
            .legend
            .iter()
            .map(|it| (format!("fig-series {}", class::group(it.group)), it.name.as_str()));
        canvas.swatches(&entries.collect::<Vec<_>>(), 0.1);
    }
}

fn draw_chart(canvas: &mut Canvas<'_>, plot: &Plot, layout: &crate::Plot, frame: Area) {
    let origin = Point::new(SHIFT, canvas.y);
    canvas.shapes.push(Shape::path("fig-rule", &layout.grid).at(origin));
    for tick in &layout.y_axis.ticks {
        canvas.label(Pen::NOTE, Point::new(frame.left - 16.0, origin.y + tick.at), &tick.label);
    }
    for tick in &layout.x_axis.ticks {
        canvas.label(Pen::NOTE, Point::new(origin.x + tick.at, frame.bottom + 15.0), &tick.label);
    }
    canvas.text(
        Pen::NOTE.end(),
        Point::new(frame.right, frame.bottom + 31.0),
        frame.width(),
        &layout.x_axis.name,
    );
    for line in &layout.lines {
        let series = &plot.chart.series[line.series];
        let name = &layout.legend[line.series].name;
        let last = format_decimal(series.points.last().map_or(0.0, |point| point.1), 1);
        let max = format_decimal(series.points.iter().map(|point| point.1).fold(0.0, f64::max), 1);
        let description = tr!(
            canvas.run,
            "{name}: highest point shown {max}, last point shown {last}",
            "{name}：图中最高点 {max}，图中末点 {last}"
        );
        canvas.element(&format!("series-{}", line.series), description, |canvas| {
            let tint = class::group(series.group);
            if let (0, Some(first)) = (line.series, layout.points_of(0).first()) {
                let outline = format!(
                    "{}V{}H{}Z",
                    line.path,
                    Coordinate(frame.bottom - origin.y),
                    Coordinate(first.at.x)
                );
                canvas.shapes.push(Shape::path(&format!("fig-area {tint}"), &outline).at(origin));
            }
            canvas.shapes.push(Shape::path(&format!("fig-series {tint}"), &line.path).at(origin));
        });
    }
    canvas.y = frame.bottom + 38.0;
}
