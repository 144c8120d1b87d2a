//! Reads and validates the parts that all kinds of panel share.

use quorate_core::diagrams::{DiagramSource, Look, Tile, chip};
use quorate_core::time::MILLISECOND;
use quorate_core::{CompactSort, Language, NodeId, Tick, Tone};

use super::Parsed;
use crate::declarations::teaching::{COLORS, array, check_keys, field, flag, is_record, optional};
use crate::declarations::{choice, integer};
use crate::definition::Definition;
use crate::diagnostic::{localized, sanitize_line};
use crate::diagram_inputs::Inputs;
use crate::limits::{DIAGRAM_ELEMENTS_MAX, NAME_BYTES_MAX, TEXT_CHARACTERS_MAX};
use crate::narration::display;
use crate::value::Value;

const TILE_KEYS: &str = "id, text, note, color, look, former, chips, symbol";
const CHIPS_MAX: usize = 32;
const PARAGRAPH_LINES_MAX: usize = 6;
/// Numbers are clamped to this magnitude, so that times cannot overflow and `f64` is exact.
const MAGNITUDE_MAX: i64 = 1 << 48;
/// The nearest tone to each tint, for lines and text.
const TINT_TONES: [Tone; 6] =
    [Tone::Leader, Tone::Request, Tone::Success, Tone::Repair, Tone::Neutral, Tone::Heartbeat];

/// A panel or one of its tiles, as the script returned it.
#[derive(Clone, Copy)]
pub(super) struct Element<'a> {
    pub(super) value: &'a Value,
    /// The position in the enclosing list.
    pub(super) index: usize,
    pub(super) run: &'a DiagramSource<'a>,
    pub(super) inputs: &'a Inputs,
    pub(super) definition: &'static Definition,
}

pub(super) fn number(value: &Value) -> Parsed<i64> {
    let number = value.as_int().ok_or_else(|| localized!("must be an integer"))?;
    Ok(number.clamp(-MAGNITUDE_MAX, MAGNITUDE_MAX))
}

pub(super) fn time(value: &Value) -> Parsed<Tick> {
    Ok(number(value)?.max(0) as Tick * MILLISECOND)
}

impl Element<'_> {
    pub(super) fn has(self, key: &str) -> bool {
        !matches!(self.value.field(key), Value::Unit)
    }

    pub(super) fn id(self) -> String {
        if !self.has("id") {
            return (self.index + 1).to_string();
        }
        sanitize_line(&display(self.value.field("id"), Language::English), NAME_BYTES_MAX)
    }

    fn format(self, value: &Value, has_breaks: bool) -> String {
        let text = display(value, self.run.language);
        let lines = text.splitn(if has_breaks { PARAGRAPH_LINES_MAX } else { 1 }, '\n');
        lines.map(|line| sanitize_line(line, TEXT_CHARACTERS_MAX)).collect::<Vec<_>>().join("\n")
    }

    pub(super) fn text(self, key: &str) -> String {
        self.format(self.value.field(key), false)
    }

    pub(super) fn paragraph(self, key: &str) -> String {
        self.format(self.value.field(key), true)
    }

    /// The main text of a tile, followed by its chips.
    pub(super) fn label(self, has_breaks: bool) -> String {
        let text = if is_record(self.value) { self.value.field("text") } else { self.value };
        let text = Some(self.format(text, has_breaks)).filter(|it| !it.is_empty());
        let chips = self.value.field("chips").elements();
        let shown = chips.iter().take(CHIPS_MAX).map(|it| chip(self.format(it, false)));
        let rest = (chips.len() > CHIPS_MAX).then(|| "…".to_owned());
        text.into_iter().chain(shown).chain(rest).collect::<Vec<_>>().join(" ")
    }

    pub(super) fn flag(self, key: &str) -> Parsed<bool> {
        field(self.value, key, flag)
    }

    fn parse_node(self, value: &Value) -> Parsed<NodeId> {
        let last = self.run.state.processes.len() as i64 - 1;
        Ok(NodeId::new(integer(value, 0..=last)? as u16))
    }

    pub(super) fn node(self) -> Parsed<NodeId> {
        field(self.value, "node", |it| self.parse_node(it))
    }

    pub(super) fn optional_node(self) -> Parsed<Option<NodeId>> {
        self.has("node").then(|| self.node()).transpose()
    }

    pub(super) fn nodes(self) -> Parsed<Vec<NodeId>> {
        let mut nodes = self.list("nodes", "", |it| self.parse_node(it.value))?;
        nodes.compact_sort_by(Ord::cmp);
        nodes.dedup();
        Ok(nodes)
    }

    fn tint(self) -> Option<usize> {
        Some(self.value.field("color").as_int()?.rem_euclid(TINT_TONES.len() as i64) as usize)
    }

    pub(super) fn tone(self) -> Parsed<Option<Tone>> {
        optional(self.value, "color", |color| {
            self.tint().map_or_else(|| choice(color, COLORS), |tint| Ok(TINT_TONES[tint]))
        })
    }

    /// The look, which is `default` if the tile has neither a look nor a color.
    pub(super) fn look(self, default: Look) -> Parsed<Look> {
        let tone = self.tone()?;
        let (solid, pending) = match (self.tint(), tone.unwrap_or(Tone::Neutral)) {
            (Some(tint), _) => {
                (Look::Committed(tint as u64 + 1), Look::Uncommitted(tint as u64 + 1))
            }
            (None, tone) => (Look::Solid(tone), Look::Pending(tone)),
        };
        let looks = [
            ("solid", solid),
            ("pending", pending),
            ("plain", Look::Plain),
            ("quiet", Look::Quiet),
            ("empty", Look::Empty),
            ("bare", Look::Bare),
        ];
        let look = optional(self.value, "look", |it| choice(it, &looks))?;
        Ok(look.unwrap_or(if tone.is_some() { solid } else { default }))
    }

    pub(super) fn tile(self, default: Look) -> Parsed<Tile> {
        let default = if matches!(self.value, Value::Unit) { Look::Empty } else { default };
        Ok(Tile::new(self.look(default)?, self.label(false))
            .note(self.text("note"))
            .former(self.text("former"))
            .symbol(self.text("symbol")))
    }

    /// Fails if the tile has a key that is neither common to all tiles nor in `keys`.
    fn checked(self, keys: &str) -> Parsed<Self> {
        if is_record(self.value) {
            check_keys(self.value, format!("{keys}, {TILE_KEYS}").trim_start_matches(", "))?;
            field(self.value, "chips", |it| array(it, DIAGRAM_ELEMENTS_MAX))?;
        }
        Ok(self)
    }

    /// Reads an optional tile, which may have the additional `keys`.
    pub(super) fn child<T>(
        self,
        key: &str,
        keys: &str,
        read: impl FnOnce(Self) -> Parsed<T>,
    ) -> Parsed<Option<T>> {
        optional(self.value, key, |value| read(Self { value, index: 0, ..self }.checked(keys)?))
    }

    /// Reads this value as an array of at most `max` tiles, including any `()`.
    pub(super) fn each<T>(
        self,
        max: usize,
        keys: &str,
        mut read: impl FnMut(Self) -> Parsed<T>,
    ) -> Parsed<Vec<T>> {
        let elements = array(self.value, max)?.iter().enumerate().map(|(index, value)| {
            let element = Self { value, index, ..self }.checked(keys);
            element.and_then(&mut read).map_err(|error| error.within(&format!("[{index}]")))
        });
        elements.collect()
    }

    /// Reads a field in which each tile belongs to one of `count` columns.
    pub(super) fn cells<T>(
        self,
        key: &str,
        count: usize,
        read: impl FnMut(Self) -> Parsed<T>,
    ) -> Parsed<Vec<T>> {
        field(self.value, key, |value| Self { value, ..self }.each(count, "", read))
    }

    /// Reads a list of tiles, and skips any `()`.
    pub(super) fn list<T>(
        self,
        key: &str,
        keys: &str,
        mut read: impl FnMut(Self) -> Parsed<T>,
    ) -> Parsed<Vec<T>> {
        let read = |it: Self| (!matches!(it.value, Value::Unit)).then(|| read(it)).transpose();
        let each = |value| Self { value, ..self }.each(DIAGRAM_ELEMENTS_MAX, keys, read);
        Ok(field(self.value, key, each)?.into_iter().flatten().collect())
    }

    /// Fails if a list is longer than `max`.
    pub(super) fn limit(self, key: &str, max: usize) -> Parsed<Self> {
        field(self.value, key, |it| array(it, max)).map(|_| self)
    }
}
