//! Draws the diagram: in full, as a strip for a phone, and as the ground for the form's controls.

use quorate_core::{Language, NodeId, tr};
use quorate_diagram::{
    Area, CROWN, Coordinate, Font, LaneChart, Point, Shape, Size, shortened, wrap,
};

use super::layout::MARGIN;
use super::run_plan::Outage;
use super::{Deployment, DeploymentLayout, Drawing, RoundTripPlace};

const HEADING_HEIGHT: f64 = 46.0;
const BOX_LINE: f64 = 32.0;
const TEXT_LINE: f64 = 18.0;
const PADDING: f64 = 5.0;
const REPLICA_RADIUS: f64 = 12.0;
const REPLICA_PITCH: f64 = 26.0;
const STRIP_BOX_HEIGHT: f64 = 56.0;
const STRIP_MARGIN: f64 = 2.0 * PADDING;
/// The room above the boxes for the arch that links the outer two of three regions.
const STRIP_ARCH_HEIGHT: f64 = 30.0;
/// A line of more regions could not be linked, because there is room for only one arch.
const STRIP_COLUMNS: usize = 3;

const BOLD: Font = Font::bold(13.0);
const REGULAR: Font = Font::regular(13.0);
const SMALL: Font = Font::regular(11.0);
const FONT_SIZE_MIN: f64 = 9.0;

pub(super) fn group() -> Shape {
    Shape::group("deployment").set("text-anchor", "middle")
}

fn text(class: &str, at: Point, font: Font, content: &str) -> Shape {
    LaneChart::text(class, at, font, content)
}

fn text_from(class: &str, at: Point, font: Font, content: &str) -> Shape {
    text(class, at, font, content).set("text-anchor", "start")
}

/// Makes a text smaller until it fits, and shortens it only if that is not enough.
fn fitted(class: &str, at: Point, font: Font, content: &str, width: f64) -> Shape {
    let size = (font.size * (width - 1.0) / font.width(content)).clamp(FONT_SIZE_MIN, font.size);
    let font = Font { size, ..font };
    text(class, at, font, &shortened(font, content.to_owned(), width))
}

pub(super) fn crown(class: &str, center: Point, scale: &str) -> Shape {
    let path = Shape::path(class, CROWN).set("transform", &format!("scale({scale})"));
    Shape::group("").with(path).at(center)
}

impl Deployment {
    /// The heading, the regions with their round trips, and the facts.
    #[must_use]
    pub fn shape(&self, width: f64, language: Language) -> Drawing {
        let layout = DeploymentLayout::new(self.regions.len(), width, BOX_LINE);
        let mut board = self.links(&layout, language);
        for (region, area) in layout.regions.iter().enumerate() {
            board.push(self.region(region, *area, PADDING, language));
            board.push(self.region_name(region, *area, language));
        }
        board = board.with_all(layout.round_trips.iter().map(|trip| self.round_trip_text(trip)));

        let heading = Point::new(MARGIN, HEADING_HEIGHT / 2.0);
        let mut shape = group()
            .with(text_from("", heading, BOLD, &self.heading(language)))
            .with(board.at(Point::new(0.0, HEADING_HEIGHT)));
        let top = HEADING_HEIGHT + layout.height + PADDING;
        let facts = self.fact_list(width, language);
        shape.push(facts.shape.at(Point::new(0.0, top)));
        Drawing { shape, height: top + facts.height }
    }

    /// The regions and their links, without the names and times that the form's fields hold. A
    /// button stands on either side of a region's replicas.
    #[must_use]
    pub fn ground(&self, layout: &DeploymentLayout, button: f64, language: Language) -> Shape {
        let mut shape = group().with(self.links(layout, language));
        for (region, area) in layout.regions.iter().enumerate() {
            shape.push(self.region(region, *area, button, language));
            if self.name(region).is_none() {
                shape.push(self.region_name(region, *area, language));
            }
        }
        shape
    }

    /// The regions side by side, for a narrow screen.
    #[must_use]
    pub fn strip(&self, width: f64, language: Language) -> Drawing {
        let count = self.regions.len();
        let is_linked = (2..=STRIP_COLUMNS).contains(&count);
        let gap = if is_linked { self.strip_link_length(width) } else { PADDING };
        let areas = strip_areas(count, width, gap);
        let mut shape = group();
        for (region, area) in areas.iter().enumerate() {
            shape.push(self.region(region, *area, 0.0, language));
            shape.push(self.region_name(region, *area, language));
        }

        let mut height = areas.last().map_or(STRIP_MARGIN, |area| area.bottom) + STRIP_MARGIN;
        if is_linked {
            shape =
                shape.with_all(self.pairs().map(|pair| self.strip_link(pair, &areas, language)));
        } else if let Some(fact) = self.all_round_trips(language) {
            let line = [fact.label, &fact.text].join(tr!(language, ": "));
            shape.push(text("is-dim", Point::new(width / 2.0, height + 2.0), SMALL, &line));
            height += TEXT_LINE;
        }
        Drawing { shape, height }
    }

    /// Fits the widest label of a link, unless that would leave the boxes too narrow.
    fn strip_link_length(&self, width: f64) -> f64 {
        let length_max = width / 5.0;
        let labels = self.pairs().map(|pair| self.round_trip_label(pair));
        let widest = labels.map(|label| SMALL.width(&label)).fold(0.0, f64::max);
        (widest + PADDING).min(length_max)
    }

    /// Joins neighbors with a line, and the outer two regions with an arch above the third.
    fn strip_link(&self, pair: [usize; 2], areas: &[Area], language: Language) -> Shape {
        let [left, right] = pair.map(|region| areas[region]);
        let (class, time) = (self.link_class(pair), self.round_trip_label(pair));
        let middle = left.center().lerp(right.center(), 0.5);
        if pair[1] == pair[0] + 1 {
            let [from, to] = [left.right, right.left].map(|x| Point::new(x, middle.y + 8.0));
            let above = Point::new(middle.x, middle.y - 2.0);
            let label = fitted("is-dim", above, SMALL, &time, to.x - from.x);
            return Shape::group("").with(Shape::line(class, from, to)).with(label);
        }
        let center = Point::new(middle.x, left.top / 2.0);
        let [from, to, base, y] =
            [left.center().x, right.center().x, left.top, center.y].map(Coordinate);
        Shape::group("")
            .with(Shape::path(class, &format!("M{from} {base}V{y}H{to}V{base}")))
            .with(label_on_line(center, SMALL, &tr!(language, "{time} round trip")))
    }

    fn link_class(&self, pair: [usize; 2]) -> &'static str {
        let is_cut = pair.iter().any(|region| self.outage(*region) == Some(Outage::CutOff));
        if is_cut { "deployment-link is-cut" } else { "deployment-link" }
    }

    /// The lines between the regions, or the first column of the table that replaces them.
    fn links(&self, layout: &DeploymentLayout, language: Language) -> Shape {
        let mut shape = Shape::group("");
        for RoundTripPlace { pair, area, link } in &layout.round_trips {
            if let Some(path) = link {
                shape.push(Shape::path(self.link_class(*pair), path));
                continue;
            }
            let names = pair.map(|region| self.label(region, language)).join(" – ");
            let start = Point::new(MARGIN, area.center().y);
            let names = fitted("", start, REGULAR, &names, area.left - MARGIN);
            shape.push(names.set("text-anchor", "start"));
        }
        if let Some(first) = layout.round_trips.first() {
            // The only link of two regions runs through the place above its time.
            let at = match layout.round_trips.len() {
                1 => Point::new(first.area.right + 36.0, first.area.center().y),
                _ => Point::new(first.area.center().x, first.area.top - 8.0),
            };
            shape.push(text("is-dim", at, SMALL, tr!(language, "round trip")));
        }
        shape
    }

    fn round_trip_text(&self, trip: &RoundTripPlace) -> Shape {
        label_on_line(trip.area.center(), REGULAR, &self.round_trip_label(trip.pair))
    }

    pub(super) fn region_class(&self, region: usize) -> &'static str {
        match self.outage(region) {
            Some(_) => "deployment-region is-hit",
            None => "deployment-region",
        }
    }

    /// A region's box with its replicas, which keep a distance of `inset` from its sides.
    fn region(&self, region: usize, area: Area, inset: f64, language: Language) -> Shape {
        let shape = Shape::group("").with(Shape::rect(self.region_class(region), area, 12.0));
        let center = Point::new(area.center().x, area.top + 0.7 * (area.bottom - area.top));
        let room = area.right - area.left - 2.0 * inset;
        let replicas = self.replicas(region).unwrap_or_default();
        let length = REPLICA_PITCH * replicas.len() as f64;
        if !replicas.is_empty() && length <= room {
            let first = center.x - (length - REPLICA_PITCH) / 2.0;
            return shape.with_all(replicas.iter().enumerate().map(|(index, node)| {
                self.replica(*node).at(Point::new(first + REPLICA_PITCH * index as f64, center.y))
            }));
        }

        let count = self.count(region, language);
        if !self.is_led_from(region) {
            return shape.with(fitted("is-dim", center, REGULAR, &count, room));
        }
        let width = REGULAR.width(&count).min(room - TEXT_LINE);
        let beside = Point::new(center.x + TEXT_LINE / 2.0, center.y);
        shape
            .with(crown("client-leader", Point::new(center.x - width / 2.0, center.y), "0.65"))
            .with(fitted("is-dim", beside, REGULAR, &count, width + 1.0))
    }

    fn replica(&self, node: NodeId) -> Shape {
        let (name, font) = (node.to_string(), Font::bold(11.0));
        if self.leader() != Some(node) {
            return Shape::group("")
                .with(Shape::circle("deployment-replica", REPLICA_RADIUS))
                .with(text("", Point::new(0.0, 0.0), font, &name));
        }
        Shape::group("")
            .with(Shape::circle("deployment-replica is-leader", REPLICA_RADIUS))
            .with(crown("deployment-crown", Point::new(0.0, -5.0), "0.5"))
            .with(text("is-on-accent", Point::new(0.0, 4.5), font, &name))
    }

    /// A region's name, and what happens to the region if there is room for that.
    fn region_name(&self, region: usize, area: Area, language: Language) -> Shape {
        let center = Point::new(area.center().x, area.top + 0.25 * (area.bottom - area.top));
        let (name, room) = (self.label(region, language), area.right - area.left - PADDING);
        let outage = match self.outage(region) {
            Some(Outage::CutOff) => tr!(language, "cut off" as region),
            Some(Outage::Lost) => tr!(language, "lost" as region),
            None => "",
        };
        let width = BOLD.width(name) + PADDING + BOLD.width(outage);
        if outage.is_empty() || width > room {
            let class = if self.name(region).is_some() { "" } else { "is-dim" };
            return fitted(class, center, BOLD, name, room);
        }
        let [start, end] = [-0.5, 0.5].map(|side| Point::new(center.x + side * width, center.y));
        Shape::group("")
            .with(text_from("", start, BOLD, name))
            .with(text("is-hit", end, BOLD, outage).set("text-anchor", "end"))
    }

    fn fact_list(&self, width: f64, language: Language) -> Drawing {
        let facts = self.facts(language);
        let widest = facts.iter().map(|fact| BOLD.width(fact.label)).fold(0.0, f64::max);
        let left = MARGIN + widest + 12.0;
        let [from, to] = [MARGIN, width - MARGIN].map(|x| Point::new(x, 0.0));
        let mut shape = Shape::group("").with(Shape::line("client-rule", from, to));
        let mut y = TEXT_LINE + 2.0;
        for fact in facts {
            shape.push(text_from("", Point::new(MARGIN, y), BOLD, fact.label));
            for line in wrap(REGULAR, &fact.text, width - MARGIN - left) {
                shape.push(text_from("is-dim", Point::new(left, y), REGULAR, line));
                y += TEXT_LINE;
            }
            y += PADDING;
        }
        Drawing { shape, height: y - PADDING }
    }
}

/// The boxes of a strip's regions, in a grid whose columns are `gap` apart.
fn strip_areas(count: usize, width: f64, gap: f64) -> Vec<Area> {
    let columns = count.clamp(1, STRIP_COLUMNS);
    let pitch = (width - 2.0 * STRIP_MARGIN + gap) / columns as f64;
    let has_arch = count == STRIP_COLUMNS;
    let grid_top = if has_arch { STRIP_ARCH_HEIGHT } else { STRIP_MARGIN };
    Vec::from_iter((0..count).map(|region| {
        let left = STRIP_MARGIN + (region % columns) as f64 * pitch;
        let top = grid_top + (region / columns) as f64 * (STRIP_BOX_HEIGHT + PADDING);
        Area { left, top, right: left + pitch - gap, bottom: top + STRIP_BOX_HEIGHT }
    }))
}

/// A text that hides the line behind it.
fn label_on_line(center: Point, font: Font, content: &str) -> Shape {
    let size = Size::new(font.width(content) + 2.0 * PADDING, TEXT_LINE);
    Shape::group("")
        .with(Shape::rect("deployment-gap", Area::around(center, size), 0.0))
        .with(text("is-dim", center, font, content))
}
