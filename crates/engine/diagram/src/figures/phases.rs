//! Draws stages as a row of chevrons, which wraps in a narrow panel.

use quorate_core::diagrams::{Progress, Stage, names};
use quorate_core::tr;

use super::canvas::{Canvas, Pen, area};
use super::elements::polyline;
use crate::{Area, Point};

const TIP: f64 = 9.0;
const HEIGHT: f64 = 44.0;
const NAME: Pen = Pen::bold(13.0).start();
/// The width of a chevron that its name cannot use.
const MARGINS: f64 = 36.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, stages: &[Stage]) {
    let natural = |stage: &Stage| {
        canvas
            .measure(Pen::bold(12.0), &stage.name)
            .max(canvas.measure(Pen::NOTE, &stage.note) - 14.0)
            + MARGINS
    };
    let widths: Vec<f64> = stages.iter().map(natural).collect();
    let fits = widths.iter().sum::<f64>() <= canvas.width;
    let per_row = if fits { stages.len().max(1) } else { 2 };
    for (row, widths) in stages.chunks(per_row).zip(widths.chunks(per_row)) {
        let available = canvas.width - TIP + 3.0;
        let mut left = 0.0;
        for (stage, width) in row.iter().zip(widths) {
            let width = available * if fits { width / widths.iter().sum::<f64>() } else { 0.5 };
            draw_stage(canvas, stage, area(left, canvas.y, width - 3.0, HEIGHT));
            left += width;
        }
        canvas.y += HEIGHT + 4.0;
    }
    canvas.y -= 4.0;
}

fn draw_stage(canvas: &mut Canvas<'_>, stage: &Stage, bounds: Area) {
    let Area { left, top, right, bottom } = bounds;
    let y = bounds.center().y;
    let notch = if left > 0.0 { TIP } else { 0.0 };
    let corners = [
        (left, top),
        (right, top),
        (right + TIP, y),
        (right, bottom),
        (left, bottom),
        (left + notch, y),
    ];
    let note = Pen::NOTE.start();
    let (class, name, note, status) = match stage.progress {
        Progress::Done => ("fig-box is-plain", NAME, note, tr!(canvas.run, "done", "已完成")),
        Progress::Current => (
            "fig-fill tone-lead",
            NAME.inverse(),
            note.inverse(),
            tr!(canvas.run, "current", "进行中"),
        ),
        Progress::Ahead => {
            ("fig-box is-absent", NAME.dim(), note, tr!(canvas.run, "not reached", "未开始"))
        }
    };
    let detail = match stage.members.len() {
        0 => stage.note.clone(),
        1..=8 => names(&stage.members),
        count => tr!(canvas.run, "{count} nodes", "{count} 个节点"),
    };
    canvas.element(stage.id, format!("{} ({status}): {detail}", stage.name), |canvas| {
        canvas.path(class, &(polyline(&corners.map(|(x, y)| Point::new(x, y))) + "Z"));
        let mut x = left + 14.0;
        canvas.text(note, Point::new(x, y + 9.0), right - x, &detail);
        if stage.progress == Progress::Done {
            canvas.check_mark(Point::new(x + 5.0, y - 9.0));
            x += 15.0;
        }
        canvas.text(name, Point::new(x, y - 9.0), right - x, &stage.name);
    });
}
