//! Writes each curve's name beside it, with a short leading line if necessary. If the curves are
//! too crowded for that, they are numbered, and the names form a list below the chart.

use quorate_core::{CompactSort, Origin, Stroke};

use super::Plot;
use crate::graphics::class;
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::shape::Shape;

const FONT: Font = Font::LABEL;
const HEIGHT: f64 = 14.0;
/// The distance between the points that stand for a line.
const INK_STEP: f64 = 3.0;
/// The number of places on a curve to which its name may refer.
const ANCHORS: usize = 24;
/// The distances from an anchor at which a name may start. The first needs no leading line.
const GAPS: [f64; 3] = [8.0, 20.0, 36.0];
/// The directions from an anchor in which a name may lie, most readable first.
const SIDES: [(f64, f64); 8] = [
    (1.0, 0.0),
    (-1.0, 0.0),
    (0.0, -1.0),
    (0.0, 1.0),
    (1.0, 1.0),
    (-1.0, -1.0),
    (1.0, -1.0),
    (-1.0, 1.0),
];
/// The distance that a name keeps from its own curve, and from others. Without a leading line, it
/// keeps further from others, which it could be taken to name.
const CLEARANCE: f64 = 5.0;
const UNAMBIGUOUS_CLEARANCE: f64 = 14.0;
/// The margin of the list, and the height of its rows.
const LIST_MARGIN: f64 = 10.0;
const LIST_ROW: f64 = 18.0;
const NUMBER_FONT: Font = Font::bold(11.0);
const NUMBER_RADIUS: f64 = 7.5;

/// The points that a series covers, in order.
pub(super) struct Ink(Vec<Point>);

impl Ink {
    pub(super) fn of(plot: &Plot, series: usize) -> Self {
        let is_line = plot.legend[series].stroke != Stroke::Dots;
        let mut ink: Vec<Point> = Vec::new();
        for point in plot.points_of(series) {
            match ink.last().copied() {
                Some(last) if is_line => {
                    let steps = (last.distance(point.at) / INK_STEP) as usize;
                    ink.extend((1..=steps).map(|it| last.lerp(point.at, it as f64 / steps as f64)));
                }
                _ => ink.push(point.at),
            }
        }
        Self(ink)
    }

    /// The share of this series that the others cover.
    pub(super) fn share_under<'a>(&self, others: impl Iterator<Item = &'a Self> + Clone) -> f64 {
        let is_covered = |point: &&Point| others.clone().any(|it| it.is_near(**point, 2.0));
        self.0.iter().filter(is_covered).count() as f64 / self.0.len().max(1) as f64
    }

    fn is_near(&self, point: Point, distance: f64) -> bool {
        self.enters(Area::around(point, Size::new(2.0 * distance, 2.0 * distance)))
    }

    fn enters(&self, area: Area) -> bool {
        self.0.iter().any(|it| area.overlaps(&Area::around(*it, Size::new(0.0, 0.0))))
    }
}

/// A place for a name.
#[derive(Clone, Copy)]
struct Place {
    area: Area,
    /// The line from the curve to the name, if the two are apart.
    leader: Option<[Point; 2]>,
    cost: f64,
}

/// Names the curves, unless the chart has only one. Also returns the height that this adds.
pub(super) fn names(plot: &Plot, inks: &[Ink]) -> (Shape, f64) {
    let mut curves: Vec<Vec<usize>> = Vec::new();
    for series in (0..inks.len()).filter(|series| !inks[*series].0.is_empty()) {
        let name = &plot.legend[series].name;
        match curves.iter_mut().find(|curve| plot.legend[curve[0]].name == *name) {
            Some(curve) => curve.push(series),
            None => curves.push(vec![series]),
        }
    }
    if curves.len() < 2 {
        return (Shape::group("names"), 0.0);
    }
    match beside_curves(plot, inks, &curves) {
        Some(names) => (names, 0.0),
        None => list(plot, inks, &curves),
    }
}

fn list(plot: &Plot, inks: &[Ink], curves: &[Vec<usize>]) -> (Shape, f64) {
    let mut layer = Shape::group("names is-list").set("text-anchor", "start");
    let size = plot.options.size;
    let mut at = Point::new(LIST_MARGIN, size.height + 6.0);
    let indent = 2.0 * NUMBER_RADIUS + 4.0;
    let mut taken = Vec::new();
    for (index, curve) in curves.iter().enumerate() {
        let entry = &plot.legend[curve[0]];
        let group = class::group(entry.group);
        let width = indent + FONT.width(&entry.name);
        if at.x > LIST_MARGIN && at.x + width > size.width - LIST_MARGIN {
            at = Point::new(LIST_MARGIN, at.y + LIST_ROW);
        }
        let number = number_badge(index + 1, group);
        if let Some(place) = number_place(plot, inks, curve, &taken) {
            layer.push(number.clone().at(place));
            taken.push(place);
        }
        layer.push(number.at(Point::new(at.x + NUMBER_RADIUS, at.y)));
        let start = Point::new(at.x + indent, at.y + 4.0);
        layer.push(Shape::text(&format!("series-name {group}"), start, FONT, &entry.name));
        at.x += width + HEIGHT;
    }
    (layer, at.y + HEIGHT - size.height)
}

fn number_badge(number: usize, group: &str) -> Shape {
    let text = Shape::text("series-number", Point::new(0.0, 4.0), NUMBER_FONT, &number.to_string());
    Shape::group(group)
        .with(Shape::circle("series-badge", NUMBER_RADIUS))
        .with(text.set("text-anchor", "middle"))
}

/// The point of a curve that is furthest from the other curves, and clear of their numbers.
fn number_place(plot: &Plot, inks: &[Ink], own: &[usize], taken: &[Point]) -> Option<Point> {
    let Ink(curve) = main_ink(plot, inks, own)?;
    let room = |anchor: Point| {
        let nearest = |points: &[Point]| {
            points.iter().map(|point| point.distance(anchor)).fold(f64::MAX, f64::min)
        };
        let gap = nearest(taken) - 2.0 * NUMBER_RADIUS;
        if gap < 0.0 {
            return gap;
        }
        let others = (0..inks.len()).filter(|series| !own.contains(series));
        others.map(|series| nearest(&inks[series].0)).fold(f64::MAX, f64::min)
    };
    let anchors = curve.iter().step_by(curve.len().div_ceil(ANCHORS));
    let rooms = anchors.map(|&anchor| (room(anchor), anchor));
    rooms.max_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, anchor)| anchor)
}

/// Of the series that share a name, the one to label: the longest that is not a published one.
fn main_ink<'a>(plot: &Plot, inks: &'a [Ink], own: &[usize]) -> Option<&'a Ink> {
    let lines = own.iter().filter(|it| plot.legend[**it].origin != Origin::Published);
    Some(&inks[*lines.max_by_key(|it| inks[**it].0.len()).or(own.first())?])
}

/// Returns `None` unless every name has a place.
fn beside_curves(plot: &Plot, inks: &[Ink], curves: &[Vec<usize>]) -> Option<Shape> {
    let mut layer = Shape::group("names");
    let mut taken = Vec::new();
    for curve in curves {
        let entry = &plot.legend[curve[0]];
        let place = best_place(plot, inks, curve, &taken)?;
        let group = class::group(entry.group);
        if let Some([from, to]) = place.leader {
            layer.push(Shape::line(&format!("name-line {group}"), from, to));
        }
        let at = Point::new(place.area.center().x, place.area.bottom - 3.0);
        layer.push(Shape::text(&format!("series-name {group}"), at, FONT, &entry.name));
        taken.push(place);
    }
    Some(layer)
}

/// The cheapest free place for the name of some series.
fn best_place(plot: &Plot, inks: &[Ink], own: &[usize], taken: &[Place]) -> Option<Place> {
    let bounds = Area::at(plot.plot_origin, plot.plot_size);
    let others = || inks.iter().enumerate().filter(|(it, _)| !own.contains(it)).map(|it| it.1);
    let Ink(curve) = main_ink(plot, inks, own)?;
    let size = Size::new(FONT.width(&plot.legend[own[0]].name), HEIGHT);
    let mut places = Vec::new();
    for (index, &anchor) in curve.iter().enumerate().step_by(curve.len().div_ceil(ANCHORS)) {
        if others().any(|ink| ink.is_near(anchor, 3.0)) {
            continue;
        }
        // Curves tend to start and end together.
        let off_center = (index as f64 / curve.len() as f64 - 0.55).abs();
        places.extend(places_around(anchor, size, 12.0 * off_center));
    }
    places.compact_sort_by(|one, other| one.cost.total_cmp(&other.cost));
    places.into_iter().find(|place| {
        let clearance = if place.leader.is_some() { CLEARANCE } else { UNAMBIGUOUS_CLEARANCE };
        let crosses = |[from, to]: [Point; 2]| {
            let path = (1..=10).map(|step| from.lerp(to, f64::from(step) / 10.0));
            others().any(|ink| path.clone().any(|point| ink.is_near(point, INK_STEP)))
        };
        bounds.contains(&place.area)
            && !taken.iter().any(|other| place.collides_with(other))
            && !own.iter().any(|it| inks[*it].enters(place.area.expanded(CLEARANCE)))
            && !others().any(|ink| ink.enters(place.area.expanded(clearance)))
            && !place.leader.is_some_and(crosses)
    })
}

fn places_around(anchor: Point, size: Size, cost: f64) -> impl Iterator<Item = Place> {
    GAPS.into_iter().flat_map(move |gap| {
        SIDES.into_iter().enumerate().map(move |(rank, (dx, dy))| {
            let near = Point::new(anchor.x + dx * gap, anchor.y + dy * gap);
            let center = Point::new(near.x + dx * size.width / 2.0, near.y + dy * HEIGHT / 2.0);
            let leader = (gap > GAPS[0]).then(|| [anchor, anchor.lerp(near, 1.0 - 2.0 / gap)]);
            let cost = cost + anchor.distance(near) + rank as f64 / 2.0;
            Place { area: Area::around(center, size), leader, cost }
        })
    })
}

impl Place {
    fn collides_with(&self, other: &Self) -> bool {
        let crosses = |line: &Self, name: &Self| {
            line.leader.is_some_and(|[from, to]| name.area.expanded(2.0).is_crossed_by(from, to))
        };
        self.area.expanded(3.0).overlaps(&other.area)
            || crosses(self, other)
            || crosses(other, self)
    }
}
