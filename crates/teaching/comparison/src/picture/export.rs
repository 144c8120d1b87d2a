//! The picture that leaves the page: the question, its answer, the card and the footnote.

use quorate_diagram::{Font, Point, Shape};

use super::canvas::{Canvas, MARGIN, SMALL_FONT};
use super::{CurvePicture, Timelines};
use crate::{CurveTable, Deployment, Drawing, Table};

/// The width at which every column fits.
const WIDTH: f64 = 1_200.0;
const DEPLOYMENT_WIDTH: f64 = 320.0;
const TITLE_FONT: Font = Font::bold(22.0);
const LEAD_FONT: Font = Font::regular(17.0);

/// A picture that explains itself.
pub struct Export<'a> {
    /// The results.
    pub table: CurveTable<'a>,
    /// The point whose timelines it shows, or `None` for all points of a curve.
    pub point: Option<usize>,
    /// The question.
    pub title: &'a str,
    /// The lesson or the summary.
    pub lead: &'a str,
}

impl Export<'_> {
    /// Draws the picture.
    #[must_use]
    pub fn shape(&self) -> Shape {
        let Self { table, point, title, lead } = *self;
        let width = WIDTH - DEPLOYMENT_WIDTH;
        let (deployment, result, conditions) = match point {
            Some(point) => {
                // Timelines show one seed, and no ranges.
                let table = Table { spreads: &[], ..table.point(point) };
                let timelines = Timelines { table, width, url: None, target: "" };
                (Deployment::of_point(table.comparison), timelines.draw(), table.conditions())
            }
            None => {
                let picture = CurvePicture { table, width, url: None, selected: None };
                // The basis already counts the seeds.
                let conditions = CurveTable { spreads: &[], ..table }.conditions();
                let conditions = format!("{} {conditions}", table.basis());
                (Deployment::of(table.curve), picture.draw(), conditions)
            }
        };
        let deployment = deployment.shape(DEPLOYMENT_WIDTH, table.language);

        let mut canvas = Canvas::new(WIDTH);
        canvas.paragraph("", TITLE_FONT, title);
        canvas.paragraph("", LEAD_FONT, lead);
        canvas.y += MARGIN / 2.0;

        side_by_side(&mut canvas, deployment, result);
        canvas.paragraph("is-dim", SMALL_FONT, &conditions);
        canvas.paragraph("is-dim", SMALL_FONT, table.model_limits());
        canvas.into_root()
    }
}

/// Draws the card between two rules, with a divider between its halves.
fn side_by_side(canvas: &mut Canvas, deployment: Drawing, result: Canvas) {
    let top = canvas.y;
    let bottom = top + deployment.height.max(result.y) + MARGIN / 2.0;
    let result_corner = Point::new(DEPLOYMENT_WIDTH, top);
    canvas.rule();
    let divider_end = Point::new(DEPLOYMENT_WIDTH, bottom);
    canvas.shapes.push(Shape::line("client-rule", result_corner, divider_end));
    canvas.shapes.push(Shape::group("").with(deployment.shape).at(Point::new(0.0, top)));
    canvas.shapes.push(result.into_group(result_corner));
    canvas.y = bottom;
    canvas.rule();
}
