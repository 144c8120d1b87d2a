//! Draws the candidates of a decision.

use quorate_core::diagrams::Comparison;
use quorate_core::{Tone, tr};

use super::canvas::{Canvas, Pen, area};
use crate::Point;

const CANDIDATES_MAX: usize = 9;
const ROW_HEIGHT: f64 = 34.0;
const INSET: f64 = 10.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, comparison: &Comparison) {
    let Comparison { headings, candidates, deciding_field } = comparison;
    let shown = &candidates[..candidates.len().min(CANDIDATES_MAX)];
    let widths = headings.iter().enumerate().map(|(column, heading)| {
        let texts = shown
            .iter()
            .map(|it| column.checked_sub(1).map_or(&it.name, |field| &it.fields[field]));
        texts.chain([heading]).map(|it| canvas.measure(Pen::NOTE, it)).fold(28.0, f64::max) + INSET
    });
    let widths: Vec<f64> = widths.collect();
    let scale = (canvas.width - 3.0 * INSET) / widths.iter().sum::<f64>();
    let write = |canvas: &mut Canvas<'_>, column: usize, y, pen: Pen, text: &str| {
        let x = INSET + widths[..column].iter().sum::<f64>() * scale;
        canvas.text(pen.start(), Point::new(x, y), widths[column] * scale - 4.0, text);
    };
    let decides = |column| deciding_field.is_some_and(|field| field + 1 == column);
    for (column, heading) in headings.iter().enumerate() {
        let pen = if decides(column) { Pen::bold(12.0).toned(Tone::Leader) } else { Pen::NOTE };
        write(canvas, column, canvas.y + 7.0, pen, heading);
    }
    canvas.y += 20.0;
    for candidate in shown {
        let values = [&candidate.name].into_iter().chain(&candidate.fields);
        let mut parts: Vec<_> =
            headings.iter().zip(values).map(|(name, value)| format!("{name}: {value}")).collect();
        parts.extend(candidate.wins.then(|| tr!(canvas.run, "picked", "被选中")));
        let y = canvas.y + ROW_HEIGHT / 2.0;
        canvas.element(&candidate.name, parts.join(", "), |canvas| {
            if candidate.wins {
                canvas.rect("fig-winner", area(0.0, canvas.y, canvas.width, ROW_HEIGHT), 7.0);
                canvas.check_mark(Point::new(canvas.width - 14.0, y));
            }
            match candidate.node {
                Some(node) => canvas.node(node, Point::new(INSET + 13.0, y), 13.0),
                None => write(canvas, 0, y, Pen::bold(13.0), &candidate.name),
            }
            for (column, field) in (1..).zip(&candidate.fields) {
                let pen = if decides(column) { Pen::bold(13.0) } else { Pen::regular(13.0) };
                write(canvas, column, y, pen, field);
            }
        });
        canvas.y += ROW_HEIGHT + 2.0;
    }
    if let count @ 1.. = candidates.len() - shown.len() {
        canvas.remark(tr!(canvas.run, "Rows not shown: {count}", "另有 {count} 行未显示"));
    }
}
