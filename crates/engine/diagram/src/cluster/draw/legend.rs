//! The keys below the cluster view and the grid.

use quorate_core::staging::ClusterDetail;
use quorate_core::{Argument, CompactSort, Language, Meter, Service, text, tr};

use super::label::{CellStyle, LINE_HEIGHT, Label};
use super::link::ONE_WAY_CUT;
use super::message::DOT_RADIUS;
use super::pill::DISK;
use super::{Highlights, participant, tally};
use crate::cluster::cell_row::{CellRowVisual, CellVisual, cell_class};
use crate::cluster::layout::KEY_LINE_HEIGHT;
use crate::cluster::message::MessageVisual;
use crate::cluster::{ClusterDiagram, LinkState};
use crate::graphics::class;
use crate::graphics::font::Font;
use crate::graphics::geometry::{Area, Point, Size};
use crate::graphics::shape::Shape;
use crate::graphics::text::shortened;

const ENTRY_GAP: f64 = 10.0;
/// Keeps the first symbol clear of the picture's edge.
const KEY_MARGIN: f64 = 8.0;
const SWATCH_SIDE: f64 = 13.0;
/// The height of a line without markers.
pub(super) const LEGEND_LINE_HEIGHT: f64 = 17.0;
/// The widths to which the names of messages are cut, until all of them fit.
const NAME_WIDTHS: [f64; 7] = [f64::MAX, 150.0, 96.0, 72.0, 52.0, 36.0, 0.0];

/// A symbol for messages, with their name.
pub(super) struct KeyEntry {
    pub(super) symbol: Label,
    pub(super) tone: &'static str,
    pub(super) name: String,
}

impl KeyEntry {
    fn label(&self, width: f64) -> Label {
        let name = Label::text(
            "key-name",
            Font::LABEL_BOLD,
            &shortened(Font::LABEL_BOLD, self.name.clone(), width),
        );
        let Label { shape, size } = Label::join(true, &[self.symbol.clone(), name]);
        let shape = shape.set("class", &format!("key-entry {}", self.tone));
        Label { shape: shape.with_accessible_name(&self.name), size }
    }
}

/// Names the messages, and explains the other symbols and the cells in the remaining space.
pub(super) fn key(messages: &[KeyEntry], legend: &[Label], area: Area) -> Shape {
    let area = Area { left: area.left + KEY_MARGIN, ..area };
    let mut entries = Vec::new();
    for width in NAME_WIDTHS {
        entries = messages.iter().map(|it| it.label(width)).collect();
        if flow(&entries, area, KEY_LINE_HEIGHT).children().len() == messages.len() {
            break;
        }
    }
    let lines = (area.height()
        / if messages.is_empty() { LINE_HEIGHT + 1.0 } else { KEY_LINE_HEIGHT - 1.0 })
    .floor();
    entries.extend_from_slice(legend);
    flow(&entries, area, area.height() / lines.max(1.0))
}

/// The entries of the key other than the messages, the most important first.
pub(super) fn legend(
    diagram: &ClusterDiagram,
    highlights: &Highlights,
    style: CellStyle,
) -> Vec<Label> {
    let mut entries = Vec::new();
    let mut roles = Vec::new();
    let mut nodes: Vec<_> = diagram.nodes.iter().filter(|_| !diagram.layout.has_captions).collect();
    nodes.compact_sort_by_key(|node| (node.compartment, node.id));
    for node in nodes {
        if !node.label.is_empty() && !roles.contains(&&node.label) {
            roles.push(&node.label);
            let class = format!("role-key {}", participant::look(node));
            let shape = Shape::group(&class).with(Shape::circle("body", 6.0));
            entries.push(Label::join(
                true,
                &[Label { shape, size: Size::new(12.0, 12.0) }, remark(&node.label)],
            ));
        }
    }
    for group in &diagram.group_backgrounds {
        entries.push(entry(&format!("group-key {}", group.tint), SWATCH_SIDE, &group.label));
    }
    entries.extend(symbol_entries(diagram, highlights));
    entries.extend(cell_entries(diagram, style));
    if diagram.nodes.iter().any(|node| node.timer.is_some()) {
        let shape = Shape::path("timer-key", "M0-5A5 5 0 1 1-5 0");
        let meaning = remark(tr!(diagram.options.language, "time until timeout"));
        entries.push(Label::join(true, &[Label { shape, size: Size::new(12.0, 12.0) }, meaning]));
    }
    entries
}

fn symbol_entries(diagram: &ClusterDiagram, highlights: &Highlights) -> Vec<Label> {
    let language = diagram.options.language;
    let mut entries = Vec::new();
    let mut add = |shape, width, meaning: &str| {
        let symbol = Label { shape, size: Size::new(width, LEGEND_LINE_HEIGHT) };
        entries.push(Label::join(true, &[symbol, remark(meaning)]));
    };
    if !diagram.partition.regions.is_empty() {
        let meaning = if diagram.clients.is_empty() || diagram.cut_client_links().next().is_some() {
            tr!(language, "partition")
        } else {
            tr!(language, "partition (clients can cross)")
        };
        add(Shape::path("wall-key", "M-5 0H5"), 14.0, meaning);
    }
    if diagram.links.iter().any(|link| link.state == LinkState::CutOneWay) {
        add(Shape::path("cut-key", ONE_WAY_CUT), 24.0, tr!(language, "cut in this direction"));
    }
    if diagram.spread_trace.is_some() {
        add(Shape::path("spread-trace", "M-9 0H9"), 18.0, tr!(language, "who told whom"));
    }
    let mut tallies = diagram.nodes.iter().flat_map(|node| diagram.tallies(node));
    if let Some(&Meter { needed, .. }) = tallies.next().filter(|_| diagram.layout.has_captions)
        && tallies.all(|meter| meter.needed == needed)
    {
        add(tally::quorum_line(0.0), 4.0, &tr!(language, "needs {needed}"));
    }
    if highlights.emphasis.has_dots {
        add(Shape::circle("dot-key", DOT_RADIUS), 12.0, tr!(language, "routine message"));
    }
    if !highlights.violations.is_empty() {
        let ring = Shape::circle("violation-key", 5.0);
        add(ring, 12.0, tr!(language, "violation detected here"));
    }
    if !diagram.hides(ClusterDetail::Progress)
        && diagram.messages.iter().any(MessageVisual::is_unsent)
    {
        let meaning = tr!(language, "will be sent after the disk write completes");
        add(Shape::path("disk-key", DISK), 10.0, meaning);
    }
    for tone in class::TONES {
        let mut names = diagram.nodes.iter().flat_map(|node| &node.relation_names);
        let is_drawn = !diagram.relations[class::tone_index(tone)].lines.is_empty();
        if let Some((_, name)) = names.find(|it| is_drawn && it.0 == tone) {
            let tone = class::tone(tone);
            let arrow = Shape::group("")
                .with(Shape::path(&format!("relation {tone}"), "M-14 0H6"))
                .with(Shape::path(&format!("relation-head {tone}"), "M14 0L6 4V-4Z"));
            add(arrow, 28.0, &name.render(language));
        }
    }
    let mut cells = diagram.nodes.iter().flat_map(|node| &node.cell_row).flat_map(|row| &row.cells);
    if cells.any(|cell| !cell.durable && !cell.is_gap) {
        entries.push(remark(tr!(language, "Italics: not on disk")));
    }
    entries
}

/// A style of cells that the key explains.
struct CellSample<'a> {
    meaning: &'static str,
    /// The first cell that has this meaning.
    cell: &'a CellVisual,
}

/// Explains the labels and the styles of the cells, in the protocol's own words.
fn cell_entries(diagram: &ClusterDiagram, style: CellStyle) -> Vec<Label> {
    let rows: Vec<_> = diagram.nodes.iter().filter_map(|node| node.cell_row.as_ref()).collect();
    let mut entries = Vec::new();
    for caption in cell_captions(&rows, style, diagram.options.language) {
        entries.push(remark(&caption));
    }
    for sample in cell_samples(diagram, &rows) {
        entries.push(sample.entry(&rows));
    }
    entries
}

/// The distinct captions that say what the text in and under the cells means.
fn cell_captions(rows: &[&CellRowVisual], style: CellStyle, language: Language) -> Vec<String> {
    let mut captions = Vec::new();
    let mut add = |caption: String| {
        if !captions.contains(&caption) {
            captions.push(caption);
        }
    };
    for row in rows {
        add(row.caption.clone());
        // In a row with one cell per node, the positions are node names and need no explanation.
        if let Some(name) = row.position_name
            && style.shows_positions(row)
            && !row.is_by_node
        {
            let position = Argument::Literal(name);
            add(text!("Under each box: its {position}").render(language));
        }
    }

    if let Some(first) = captions.first_mut() {
        first.insert_str(0, tr!(language, "Boxes: "));
    }
    captions
}

/// One sample for each meaning that a visible cell has.
fn cell_samples<'a>(diagram: &ClusterDiagram, rows: &[&'a CellRowVisual]) -> Vec<CellSample<'a>> {
    let mut samples: Vec<CellSample<'_>> = Vec::new();
    for row in rows {
        let is_log = row.epoch_name.is_some() && diagram.meta.service != Service::SingleDecision;
        for cell in &row.cells {
            if let Some(meaning) = cell_meaning(cell, is_log, diagram.options.language)
                && samples.iter().all(|sample| sample.meaning != meaning)
            {
                samples.push(CellSample { meaning, cell });
            }
        }
    }

    // Sorting keeps the entries in place while the cells change.
    samples.compact_sort_by_key(|sample| sample.meaning);
    samples
}

/// What the style of a cell means, or `None` if it needs no explanation.
fn cell_meaning(cell: &CellVisual, is_log: bool, language: Language) -> Option<&'static str> {
    if cell.is_own {
        Some(tr!(language, "your request"))
    } else if !cell.remark.is_empty() {
        Some(cell.remark)
    } else if !is_log || cell.epoch == 0 {
        None
    } else if cell.committed {
        Some(tr!(language, "committed"))
    } else {
        Some(tr!(language, "not known to be committed"))
    }
}

impl CellSample<'_> {
    /// The meaning, beside a swatch in the style of the cell.
    fn entry(&self, rows: &[&CellRowVisual]) -> Label {
        let Self { meaning, cell } = *self;

        // A cell that differs only by its symbol has no style to show.
        if meaning.split_once(' ').is_some_and(|(symbol, _)| symbol == cell.label) {
            return remark(meaning);
        }

        // A color stands for an epoch, so a style that several epochs share has none.
        let mut all_cells = rows.iter().flat_map(|row| &row.cells);
        let is_shared =
            all_cells.any(|other| other.committed == cell.committed && other.epoch != cell.epoch);
        let epoch = if is_shared { 0 } else { cell.epoch };
        entry(&cell_class(&CellVisual { epoch, ..cell.clone() }), SWATCH_SIDE, meaning)
    }
}

pub(super) fn remark(text: &str) -> Label {
    Label::text("remark", Font::LABEL, text)
}

/// A square swatch and its meaning.
pub(super) fn entry(class: &str, side: f64, meaning: &str) -> Label {
    sized_entry(class, Size::new(side, side), meaning)
}

pub(super) fn sized_entry(class: &str, size: Size, meaning: &str) -> Label {
    let swatch = Shape::rect("", Area::around(Point::default(), size), size.height / 4.0);
    Label::join(true, &[Label { shape: Shape::group(class).with(swatch), size }, remark(meaning)])
}

/// Fills an area with entries, line by line. Entries that do not fit are omitted.
pub(super) fn flow(entries: &[Label], area: Area, line_height: f64) -> Shape {
    let mut legend = Shape::group("cell-legend");
    let mut at = Point::new(area.left, area.top);
    for entry in entries {
        let size = Size::new(entry.size.width, line_height);
        let next_line = Point::new(area.left, at.y + line_height);
        let mut places = [at, next_line].into_iter().map(|it| Area::at(it, size));
        if let Some(place) = places.find(|it| area.expanded(0.5).contains(it)) {
            legend.push(entry.centered_in(place, Point::default()));
            at = Point::new(place.right + ENTRY_GAP, place.top);
        }
    }
    legend
}
