//! Divides a lesson's picture among its panels.
//!
//! There are only a few arrangements, so the panels stay in place until one outgrows its space.

use quorate_core::diagrams::{Figure, Panel};

use super::canvas::{Canvas, Scene};
use super::{comparison, matrix_fit};
use crate::{Area, Size};

/// The size at which a panel is comfortable to read.
pub(super) fn demand(scene: Scene<'_>, panel: &Panel) -> Size {
    let canvas = Canvas::new(scene, panel, f64::MAX);
    let (width, height) = match &panel.figure {
        Figure::Matrix(data) => matrix_fit::demand(&canvas, data),
        Figure::Comparison(data) => comparison::demand(&canvas, data),
        Figure::Sets(data) => (130.0 * data.members.len().clamp(3, 6) as f64, 320.0),
        Figure::Ring(data) => (if data.milestones.is_empty() { 370.0 } else { 580.0 }, 350.0),
        Figure::Lanes(data) if data.arrows.iter().any(|it| !it.details.is_empty()) => {
            (800.0, 65.0 * data.lanes.len().min(6) as f64)
        }
        Figure::Lanes(data) => (370.0, 40.0 + 34.0 * data.lanes.len().min(9) as f64),
        Figure::Tree(trees) => (560.0 * trees.len() as f64, 260.0),
        Figure::Plot(data) if data.bands.is_empty() => (330.0, 190.0),
        Figure::Plot(data) => (600.0, 220.0 + 40.0 * data.bands.len() as f64),
        Figure::Phases(_) => (400.0, 46.0),
        Figure::VerticalPhases(data) => (280.0, 64.0 * data.len().min(6) as f64),
    };
    let extras = 46.0 * f64::from(panel.verdict.is_some())
        + 22.0 * f64::from(!panel.legend.is_empty())
        + 48.0 * f64::from(!panel.phases.is_empty());
    Size::new(width.max(260.0) + 30.0, height + extras + 60.0)
}

/// The fraction of its demand that a panel lacks.
pub(super) fn shortfall(demand: Size, frame: Area) -> f64 {
    1.0 - (frame.width() / demand.width).min(1.0) * (frame.height() / demand.height).min(1.0)
}

/// Returns a frame for each of up to three demands. If space permits, the first panel gets
/// `main_share` of the width, and the others are stacked beside it.
pub(super) fn arrange(frame: Area, gap: f64, demands: &[Size], main_share: f64) -> Vec<Area> {
    const SHARES: [f64; 5] = [0.5, 0.58, 0.42, 0.66, 0.34];
    let beside = |it: Area, share: f64| {
        let x = (it.left + it.width() * share).round();
        [Area { right: x - gap / 2.0, ..it }, Area { left: x + gap / 2.0, ..it }]
    };
    let stacked = |it: Area, share: f64| {
        let y = (it.top + it.height() * share).round();
        [Area { bottom: y - gap / 2.0, ..it }, Area { top: y + gap / 2.0, ..it }]
    };
    let mut best = (f64::MAX, vec![frame]);
    let mut consider = |penalty: f64, frames: &[Area]| {
        let lacks = demands.iter().zip(frames).map(|(demand, frame)| shortfall(*demand, *frame));
        // Text can wrap in a narrow panel, but a panel this low would have to shrink.
        let low = demands.iter().zip(frames).filter(|it| it.1.height() < 0.72 * it.0.height);
        let cost =
            penalty + 0.3 * low.count() as f64 + lacks.map(|it| it * (0.3 + it)).sum::<f64>();
        if frames.len() == demands.len() && cost < best.0 {
            best = (cost, frames.to_vec());
        }
    };
    for share in SHARES {
        let penalty = 0.1 * (share - main_share).abs();
        let [left, right] = beside(frame, share);
        let [top, bottom] = stacked(frame, share);
        let row_penalty = 0.04 + 0.1 * (0.66 - share);
        consider(penalty, &[left, right]);
        consider(row_penalty, &[top, bottom]);
        for inner in SHARES {
            let uneven = 0.05 * (inner - 0.5).abs();
            let [second, third] = stacked(right, inner);
            consider(penalty + uneven, &[left, second, third]);
            let [second, third] = beside(right, inner);
            consider(penalty + uneven + 0.02, &[left, second, third]);
            let [second, third] = beside(bottom, inner);
            consider(row_penalty + uneven, &[top, second, third]);
            let [first, other] = beside(top, inner);
            let penalty = row_penalty + 0.05 * (inner - main_share).abs();
            consider(penalty, &[first, other, bottom]);
            consider(penalty, &[first, bottom, other]);
            let [first, other] = stacked(left, inner);
            consider(0.25 + uneven, &[first, right, other]);
            consider(0.25 + uneven, &[first, other, right]);
        }
    }
    best.1
}
