//! Finds the text in a finished drawing that is hard to read.
//!
//! The check sees only the [`Shape`] tree and the app's style sheets. It shares no geometry with
//! the layout code, so it also finds the obstacles that a layout does not know about.

mod parts;

use std::collections::BTreeSet;
use std::path::Path;
use std::{env, fmt, fs};

use kurbo::Rect;
use quorate_diagram::Shape;

pub use parts::{Part, parts};

const FONT_SIZE_MIN: f64 = 12.0;
/// From this opacity, a fill hides what lies below it.
const OPAQUE: f64 = 0.75;
/// Coordinates are rounded, and glyphs do not fill their bounds, so smaller overlaps are invisible.
const TOLERANCE: f64 = 0.75;
/// A stroke of this width is a background for the text above it, like a highlighter's.
const BAND_WIDTH: f64 = 9.0;

/// The reason why a text is hard to read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    TooSmall,
    OutsidePanel,
    Text,
    /// The outline or number of a highlight covers the text.
    Mark,
    /// A line, or the edge of a shape, crosses the text.
    Line,
    /// A node, an arrowhead or another filled shape covers the text.
    Fill,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Defect {
    pub cause: Cause,
    /// The ID of the text's panel, which is empty outside of panels.
    pub panel: String,
    pub text: String,
    /// The content or the classes of the shape that is in the way.
    pub obstacle: String,
    /// True if the text or the obstacle belongs to a panel's moving layer.
    pub is_moving: bool,
}

impl Defect {
    fn new(cause: Cause, text: &Part<'_>, obstacle: &Part<'_>) -> Self {
        let panel_id = text.panel.and_then(|panel| panel.attribute("data-element"));
        let obstacle_name =
            if obstacle.is_text() { obstacle.shape.content() } else { obstacle.shape.class() };
        Self {
            cause,
            panel: panel_id.map_or_default(ToString::to_string),
            text: text.shape.content().to_owned(),
            obstacle: obstacle_name.to_owned(),
            is_moving: text.is_moving || obstacle.is_moving,
        }
    }
}

impl fmt::Display for Defect {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { cause, panel, text, obstacle, .. } = self;
        write!(out, "{panel}: {text:?}: {cause:?} {:?}", obstacle.trim_end())
    }
}

/// Every defect of every text, in painting order.
pub fn defects(drawing: &Shape) -> Vec<Defect> {
    let parts = parts(drawing);
    let mut found = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        if part.is_text() {
            found.extend(text_defects(part, &parts[..index], &parts[index + 1..]));
        }
    }
    found
}

/// The defects of one text, given the parts that are painted below and above it.
fn text_defects(text: &Part<'_>, below: &[Part<'_>], above: &[Part<'_>]) -> Vec<Defect> {
    let glyphs = text.bounds.inset(-TOLERANCE);
    let mut found = Vec::new();

    if parts::number(text.shape, "font-size") < FONT_SIZE_MIN {
        found.push(Defect::new(Cause::TooSmall, text, text));
    }
    if let Some(card) = enclosing_card(text, below)
        && !card.bounds.contains_rect(glyphs)
    {
        found.push(Defect::new(Cause::OutsidePanel, text, card));
    }

    // Below the text, only thin lines disturb it, and an opaque backdrop hides the earlier ones.
    let backdrop = below.iter().rposition(|part| part.fill >= OPAQUE && part.holds(glyphs));
    for part in &below[backdrop.unwrap_or(0)..] {
        if part.stroke < BAND_WIDTH && strikes_through(part, glyphs) {
            found.push(obstruction(Cause::Line, text, part));
        }
    }

    // Above the text, anything that touches it is in the way.
    for part in above {
        if let Some(cause) = covers(part, glyphs) {
            found.push(obstruction(cause, text, part));
        }
    }
    found
}

/// The card of a text's panel, which must contain the text. A highlight's number may stick out.
fn enclosing_card<'a>(text: &Part<'_>, below: &'a [Part<'a>]) -> Option<&'a Part<'a>> {
    if text.panel.is_none() || text.is_mark() {
        return None;
    }
    below.iter().rfind(|part| part.shape.class().starts_with("fig-card"))
}

/// How a part that is painted later covers the glyphs, if it does.
fn covers(part: &Part<'_>, glyphs: Rect) -> Option<Cause> {
    if part.is_text() {
        part.bounds.overlaps(glyphs).then_some(Cause::Text)
    } else if part.fill >= OPAQUE {
        (part.holds(glyphs) || part.crosses(glyphs)).then_some(Cause::Fill)
    } else {
        strikes_through(part, glyphs).then_some(Cause::Line)
    }
}

/// True if a line crosses the glyphs, other than one that strikes them out on purpose.
fn strikes_through(part: &Part<'_>, glyphs: Rect) -> bool {
    let is_line = !part.is_text() && part.stroke > 0.0;
    is_line && part.shape.class() != "fig-strike" && part.crosses(glyphs)
}

/// The defect of an obstructed text. The outline or number of a highlight has a cause of its own.
fn obstruction(cause: Cause, text: &Part<'_>, obstacle: &Part<'_>) -> Defect {
    let is_highlight = obstacle.is_mark() && obstacle.stroke < BAND_WIDTH && !text.is_mark();
    Defect::new(if is_highlight { Cause::Mark } else { cause }, text, obstacle)
}

/// Fails on the defects that no panel may have, however crowded a random run makes it. Only there
/// may lines and passing messages touch text.
pub fn assert_no_lasting_defect(drawing: &Shape, case: &str) {
    assert!(!crate::diagrams::find_all(drawing, "fig-panel").is_empty(), "{case}: no panels");
    for defect in defects(drawing) {
        let is_tolerated = match defect.cause {
            Cause::Line | Cause::Fill => true,
            Cause::Text | Cause::OutsidePanel => defect.is_moving,
            Cause::TooSmall | Cause::Mark => false,
        };
        assert!(is_tolerated, "{case}, {defect}");
    }
}

/// Compares defects with a file of exceptions, one per line. `UPDATE_EXPECT=1` removes the
/// exceptions that are no longer needed, but never adds one.
pub fn assert_only_listed(found: &BTreeSet<String>, file: &Path) {
    let text = fs::read_to_string(file).expect("the list of exceptions");
    let listed: BTreeSet<_> = text.lines().map(str::to_owned).collect();
    let lines = |it: Vec<&String>| it.into_iter().flat_map(|it| [it, "\n"]).collect::<String>();
    let [new, mut fixed] =
        [found.difference(&listed), listed.difference(found)].map(|it| lines(it.collect()));
    if env::var_os("UPDATE_EXPECT").is_some() {
        fs::write(file, lines(listed.intersection(found).collect())).expect("a writable file");
        fixed.clear();
    }
    assert!(new.is_empty(), "defects that {} does not list:\n{new}", file.display());
    assert!(fixed.is_empty(), "remove these exceptions with UPDATE_EXPECT=1:\n{fixed}");
}
