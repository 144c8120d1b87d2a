//! The yellow outlines and numbers that link the elements of a picture to a lesson's text.

use quorate_core::staging::Highlight;
use quorate_core::{CompactSort, Language, tr};

use crate::graphics::mark_outline::outline;
use crate::graphics::placement::Placement;
use crate::{Area, Font, Point, Shape, Size};

const BADGE_RADIUS: f64 = 10.0;
/// How far a number may move away from its outline to avoid text, in order of preference.
const BADGE_DISTANCES: [f64; 9] = [0.0, 4.0, 9.0, 15.0, 22.0, 30.0, 40.0, 52.0, 66.0];
/// The distance between the places that a number tries beyond [`BADGE_DISTANCES`].
const MARGIN_SEARCH_STEP: f64 = 2.0;
/// The places for a number along a line or a side, as fractions of its length.
const BADGE_PLACES: [f64; 9] = [0.3, 0.7, 0.15, 0.85, 0.5, 0.4, 0.6, 0.07, 0.93];
/// Aligned boxes of one highlight share an outline if they are at most this far apart.
const JOINED_GAP_MAX: f64 = 15.0;
/// Covering another number is this many times worse than covering text.
const BADGE_WEIGHT: usize = 4;
/// A number stays further from a box that is narrower than this, so as not to hide its content.
const SMALL_BOX_EXTENT: f64 = 24.0;

/// A visible part of a picture that a lesson can name.
#[derive(Clone, PartialEq, Debug)]
pub struct Element {
    /// The ID, such as `ballots/5.4/B`. Elements with the same meaning share it.
    pub id: String,
    /// The bounds.
    pub area: Area,
    /// The content as text.
    pub description: String,
    /// The form of the element's mark.
    pub outline: Outline,
}

/// The form of a mark.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Outline {
    /// A rectangle with rounded corners.
    Box,
    /// A circle or a pill.
    Round,
    /// A translucent stroke along a line.
    Line(Point, Point),
    /// A translucent fill, for a region that contains other elements.
    Tint,
    /// A round tint without an edge, which would look like another ring.
    Disc,
}

impl Element {
    /// Creates an element with a rectangular mark.
    #[must_use]
    pub const fn new(id: String, area: Area, description: String) -> Self {
        Self { id, area, description, outline: Outline::Box }
    }

    /// Moves the element by `offset`, then scales it about the origin.
    pub(crate) fn transform(&mut self, offset: Point, scale: f64) {
        let map = |it: Point| Point::new((it.x + offset.x) * scale, (it.y + offset.y) * scale);
        let [start, _, end, _] = self.area.corners().map(map);
        self.area = Area { left: start.x, top: start.y, right: end.x, bottom: end.y };
        if let Outline::Line(from, to) = self.outline {
            self.outline = Outline::Line(map(from), map(to));
        }
    }
}

/// Appends the number of each highlight that includes one of the `ids` to an element's text.
#[must_use]
pub fn with_mark_numbers(
    mut text: String,
    ids: &[String],
    highlights: &[Highlight],
    language: Language,
) -> String {
    for (number, highlight) in (1_usize..).zip(highlights) {
        if ids.iter().any(|id| highlight.includes(id)) {
            text = tr!(language, "{text}, highlight {number}");
        }
    }
    text
}

/// Marks elements without numbering them.
pub(crate) fn unnumbered_marks<'a>(
    elements: impl IntoIterator<Item = &'a Element>,
    texts: &[Area],
) -> Shape {
    let outlines = elements.into_iter().map(|it| outline(it.area, it.outline, texts));
    Shape::group("marks").with_all(outlines.map(|it| Shape::group("mark").with(it)))
}

/// Separates the tints and strokes, which lie below what they mark, from the outlines and numbers.
pub(crate) fn layered(marks: &Shape) -> [Shape; 2] {
    let (below, above): (Vec<_>, Vec<_>) = marks.children().iter().cloned().partition(|mark| {
        mark.children().iter().any(|it| matches!(it.class(), "mark-tint" | "mark-stroke"))
    });
    [below, above].map(|it| Shape::group("marks").with_all(it))
}

/// Draws the numbered marks of a picture that has no text to avoid.
#[must_use]
pub fn marks(elements: &[Element], highlights: &[Highlight], size: Size) -> Shape {
    marks_avoiding(elements, highlights, Area::at(Point::default(), size), Vec::new(), &[])
}

/// Marks the elements that the highlights name, and leaves the texts uncovered. The numbers stay
/// inside `frame`, and cover as little of the obstacles as they can.
pub(crate) fn marks_avoiding(
    elements: &[Element],
    highlights: &[Highlight],
    frame: Area,
    obstacles: Vec<Area>,
    texts: &[Area],
) -> Shape {
    let mut placement = Placement::new(frame);
    obstacles.into_iter().for_each(|area| placement.block(area));
    marks_among(elements, highlights, placement, texts)
}

/// Like [`marks_avoiding`], with the obstacles and lines of a placement.
pub(crate) fn marks_among(
    elements: &[Element],
    highlights: &[Highlight],
    mut placement: Placement,
    texts: &[Area],
) -> Shape {
    let mut layer = Shape::group("marks");
    let mut badges = Vec::new();
    for (number, highlight) in (1_usize..).zip(highlights) {
        let number = number.to_string();
        let parts = marked_parts(elements, highlight);
        for &(area, form) in &parts {
            layer.push(
                Shape::group("mark").set("data-mark", &number).with(outline(area, form, texts)),
            );
        }

        // Only the first part gets the number, because repeated numbers would look like content.
        let Some(&(area, form)) = parts.first() else { continue };
        let is_rival = |element: &&Element| {
            element.outline == Outline::Box
                && !element.area.overlaps(&area.expanded(-1.0))
                && !highlight.includes(&element.id)
                && highlights.iter().any(|other| other.includes(&element.id))
        };
        let rivals: Vec<_> = elements.iter().filter(is_rival).map(|rival| rival.area).collect();
        let bounds = place_badge(area, form, &placement, texts, &rivals);
        for _ in 0..BADGE_WEIGHT {
            placement.block(bounds);
        }
        badges.push(badge(&number).at(bounds.center()));
    }
    layer.with_all(badges)
}

/// The areas to outline for a highlight. Neighbors share an outline, and lines come last.
fn marked_parts(elements: &[Element], highlight: &Highlight) -> Vec<(Area, Outline)> {
    let named = elements.iter().filter(|element| highlight.includes(&element.id));
    // The second pass joins the rows or columns that the first one formed.
    let mut parts = join(join(named.map(|element| (element.area, element.outline)).collect()));

    // A wildcard can match both a column and its cells, which need only one mark. So a tint is
    // dropped if a box fills more than half of it.
    let boxes = parts.iter().filter(|(_, form)| *form == Outline::Box);
    let boxes: Vec<_> = boxes.map(|(area, _)| *area).collect();
    parts.retain(|(area, form)| {
        let fills = |inner: &Area| {
            area.contains(inner)
                && 2.0 * inner.width() * inner.height() > area.width() * area.height()
        };
        let is_redundant = *form == Outline::Tint && boxes.iter().any(fills);
        !is_redundant
    });

    parts.compact_sort_by_key(|(_, form)| matches!(form, Outline::Line(..)));
    parts
}

/// Joins neighboring boxes of a row or column.
fn join(parts: Vec<(Area, Outline)>) -> Vec<(Area, Outline)> {
    let mut joined: Vec<(Area, Outline)> = Vec::new();
    for (area, form) in parts {
        let neighbor = joined.iter_mut().find(|(other, other_form)| {
            let is_row = (area.top - other.top).abs() + (area.bottom - other.bottom).abs() < 1.0;
            let is_column = (area.left - other.left).abs() + (area.right - other.right).abs() < 1.0;
            (form, *other_form) == (Outline::Box, Outline::Box)
                && (is_row || is_column)
                && area.expanded(JOINED_GAP_MAX).overlaps(other)
        });
        match neighbor {
            Some((other, _)) => *other = enclosing(*other, area),
            None => joined.push((area, form)),
        }
    }
    joined
}

/// The smallest area that contains both.
pub(crate) const fn enclosing(one: Area, other: Area) -> Area {
    Area {
        left: one.left.min(other.left),
        top: one.top.min(other.top),
        right: one.right.max(other.right),
        bottom: one.bottom.max(other.bottom),
    }
}

/// `rivals` are the boxes of other highlights. A number that touches one could belong to either.
fn place_badge(
    area: Area,
    form: Outline,
    placement: &Placement,
    texts: &[Area],
    rivals: &[Area],
) -> Area {
    let inner = placement.bounds.expanded(-BADGE_RADIUS - 1.0);
    let candidates = |distance| {
        badge_centers(area, form, distance).into_iter().map(|Point { x, y }| {
            let x = x.min(inner.right).max(inner.left);
            let y = y.min(inner.bottom).max(inner.top);
            badge_area(Point::new(x, y))
        })
    };
    let is_free = |badge: &Area| !texts.iter().any(|text| text.overlaps(badge));
    let near = BADGE_DISTANCES[..2].iter().map(|it| (*it, rivals));
    near.chain(BADGE_DISTANCES.map(|it| (it, &rivals[..0])))
        .find_map(|(distance, rivals)| {
            let is_clear = |badge: &Area| !rivals.iter().any(|it| it.overlaps(badge));
            placement.least_covering(candidates(distance).filter(is_free).filter(is_clear))
        })
        // A full table has no room between its cells, so the number goes into its margin.
        .or_else(|| aligned_points(area.center(), inner).map(badge_area).find(is_free))
        .or_else(|| placement.least_covering(candidates(0.0)))
        .unwrap_or(area)
}

fn badge_area(center: Point) -> Area {
    Area::around(center, Size::new(2.0 * BADGE_RADIUS, 2.0 * BADGE_RADIUS))
}

/// The points of `frame` in the same row or column as `center`, closest first.
fn aligned_points(center: Point, frame: Area) -> impl Iterator<Item = Point> {
    let steps = 1..=(frame.width().max(frame.height()) / MARGIN_SEARCH_STEP) as u32;
    steps
        .map(|step| f64::from(step) * MARGIN_SEARCH_STEP)
        .flat_map(|by| [(-by, 0.0), (by, 0.0), (0.0, -by), (0.0, by)])
        .map(move |(dx, dy)| Point::new(center.x + dx, center.y + dy))
        .filter(move |at| frame.contains(&Area::at(*at, Size::new(0.0, 0.0))))
}

/// The places for a number at a distance from its outline.
fn badge_centers(area: Area, form: Outline, distance: f64) -> Vec<Point> {
    let extent = area.width().min(area.height());
    let margin = match form {
        Outline::Line(from, to) => {
            let side = from.direction(to).right();
            let places = |by| BADGE_PLACES.map(|it| from.lerp(to, it).translated(side, by));
            return [distance, -distance].map(places).concat();
        }
        Outline::Round | Outline::Disc => 8.0 - 0.15 * extent,
        _ if extent < SMALL_BOX_EXTENT => 6.0,
        _ => 2.0,
    };
    let corners = area.expanded(margin + distance).corners();
    let mut centers = corners.to_vec();
    let outer = area.expanded(BADGE_RADIUS + 2.0);
    centers.extend([outer.left, outer.right].map(|x| Point::new(x, area.center().y)));
    if distance > 0.0 {
        for (from, to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
            centers.extend(BADGE_PLACES.map(|it| from.lerp(*to, it)));
        }
    }
    centers
}

/// The numbered disc of a highlight, centered at the origin.
#[must_use]
pub fn badge(number: &str) -> Shape {
    let text = Shape::text("mark-digit", Point::new(0.0, 4.3), Font::bold(12.0), number);
    Shape::group("mark-badge").with(Shape::circle("mark-disc", BADGE_RADIUS)).with(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_of_neighboring_cells_touch_only_their_own() {
        let cells = ["a", "b", "c"].into_iter().zip([100.0, 164.0, 228.0]).map(|(id, x)| {
            let area = Area::at(Point::new(x, 100.0), Size::new(60.0, 40.0));
            Element::new(id.to_owned(), area, String::new())
        });
        let cells: Vec<_> = cells.collect();
        let highlights = ["a", "b", "c"]
            .map(|id| Highlight { elements: id.to_owned(), ranges: Default::default() });
        let layer = marks(&cells, &highlights, Size::new(400.0, 300.0));
        let badges = layer.children().iter().filter_map(Shape::offset).map(badge_area);
        let touched = badges.map(|badge| {
            cells.iter().filter(|it| it.area.overlaps(&badge)).map(|it| &*it.id).collect::<String>()
        });
        assert_eq!(touched.collect::<Vec<_>>(), ["a", "b", "c"]);
    }

    #[test]
    fn number_of_a_cell_in_a_full_table_goes_into_the_nearest_margin() {
        let cell = |column: u8, row: u8| {
            let corner = Point::new(50.0 * f64::from(column), 24.0 * f64::from(row));
            Area::at(corner, Size::new(44.0, 12.0))
        };
        let texts: Vec<_> = (0..200).map(|index| cell(index % 10, index / 10)).collect();
        let placement = Placement::new(enclosing(cell(0, 0), cell(9, 19)).expanded(30.0));
        let badge = place_badge(cell(2, 10), Outline::Box, &placement, &texts, &[]);
        assert!(badge.right <= 0.0 && placement.bounds.contains(&badge), "{badge:?}");
        assert!((badge.center().y - cell(2, 10).center().y).abs() < 1.0, "{badge:?}");
    }
}
