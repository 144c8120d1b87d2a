//! Parses the keys of `PROTOCOL` that `docs/reference/rhai-diagrams.md` describes.

use std::ops::RangeInclusive;

use quorate_core::Tone;

use super::{SETTING_MAX, choice, integer, is_id, list, name, text};
use crate::diagnostic::{Localized, localized, sanitize_line};
use crate::limits::{KINDS_MAX, LABELS_MAX, NAME_BYTES_MAX, NODES_MAX, TEXT_CHARACTERS_MAX};
use crate::rules::RULES;
use crate::value::Value;

pub(crate) const COLORS: &[(&str, Tone)] = &[
    ("blue", Tone::Leader),
    ("orange", Tone::Request),
    ("green", Tone::Success),
    ("red", Tone::Rejection),
    ("purple", Tone::Repair),
    ("slate", Tone::Heartbeat),
    ("gray", Tone::Neutral),
];

/// The entries of a declared map, sorted by key.
pub(crate) type Named<T> = Vec<(String, T)>;

/// The display text and color of a name in the code.
pub(crate) struct Label {
    pub(crate) text: Option<Localized>,
    pub(crate) tone: Option<Tone>,
}

pub(crate) struct DeclaredBug {
    pub(crate) text: Localized,
    /// The IDs of the properties to search for. If empty, any property counts.
    pub(crate) breaks: Vec<String>,
    pub(crate) source: String,
}

/// The bounds of the random error of each clock.
pub(crate) struct Clocks {
    /// In milliseconds.
    pub(crate) offset: Bound,
    /// In parts per million.
    pub(crate) drift: Bound,
    /// The nodes whose clocks have no error.
    pub(crate) exact: Vec<i64>,
}

pub(crate) enum Bound {
    Constant(u32),
    Setting(String),
}

/// A setting's values, and whether it can change during a run.
pub(crate) struct Setting {
    pub(crate) values: SettingValues,
    pub(crate) default: u32,
    pub(crate) is_fixed: bool,
}

pub(crate) enum SettingValues {
    Range(RangeInclusive<u32>),
    Switch,
    Options(Vec<String>),
}

/// Fails unless `value` is a map whose keys are all in the comma-separated list.
pub(crate) fn check_keys(value: &Value, keys: &str) -> Result<(), Localized> {
    if !matches!(value, Value::Map(_)) {
        return Err(localized!("must be a map; the keys are {keys}"));
    }
    let unknown = value.entries().iter().find(|(key, _)| keys.split(", ").all(|it| it != key));
    unknown.map_or(Ok(()), |(key, _)| Err(localized!("has no key `{key}`; the keys are {keys}")))
}

/// Parses a field. An error names the field.
pub(crate) fn field<'a, T>(
    map: &'a Value,
    key: &str,
    parse: impl FnOnce(&'a Value) -> Result<T, Localized>,
) -> Result<T, Localized> {
    parse(map.field(key)).map_err(|error| error.within(key))
}

/// Like [`field`], for a field that may be missing or `()`.
pub(crate) fn optional<'a, T>(
    map: &'a Value,
    key: &str,
    parse: impl FnOnce(&'a Value) -> Result<T, Localized>,
) -> Result<Option<T>, Localized> {
    (!matches!(map.field(key), Value::Unit)).then(|| field(map, key, parse)).transpose()
}

pub(crate) fn flag(value: &Value) -> Result<bool, Localized> {
    match value {
        Value::Bool(flag) => Ok(*flag),
        Value::Unit => Ok(false),
        _ => Err(localized!("must be `true` or `false`")),
    }
}

pub(crate) fn sentence(value: &Value) -> Result<Localized, Localized> {
    text(value, TEXT_CHARACTERS_MAX)
}

/// True for a map, unless it holds the translations of a text.
pub(crate) fn is_record(value: &Value) -> bool {
    let is_translation = |key: &str| {
        quorate_core::Language::ALL.iter().any(|language| language.primary_subtag() == key)
    };
    matches!(value, Value::Map(_))
        && (value.get("en").is_none() || !value.entries().iter().all(|it| is_translation(&it.0)))
}

fn named<T>(
    map: &Value,
    max: usize,
    parse: impl Fn(&str, &Value) -> Result<T, Localized>,
) -> Result<Named<T>, Localized> {
    if !matches!(map, Value::Map(_)) || map.entries().len() > max {
        return Err(localized!("must be a map with at most {max} entries"));
    }
    let keys = map.entries().iter().map(|(key, _)| key);
    keys.map(|key| Ok((key.to_string(), field(map, key, |it| parse(key, it))?))).collect()
}

fn check_id(id: &str) -> Result<(), Localized> {
    is_id(id).then_some(()).ok_or_else(|| {
        localized!("must start with a lowercase letter, and use only lowercase letters and digits")
    })
}

pub(super) fn identifier(value: &Value) -> Result<String, Localized> {
    name(value).and_then(|id| check_id(&id).map(|()| id))
}

pub(super) fn rules(value: &Value) -> Result<Named<Localized>, Localized> {
    named(value, KINDS_MAX, |id, narration| {
        // In a condition, one or two letters name a node.
        let is_valid = (3..=NAME_BYTES_MAX).contains(&id.len())
            && id.starts_with(|first: char| first.is_ascii_uppercase())
            && id.bytes().all(|byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_'));
        if !is_valid {
            return Err(localized!("must be an uppercase name such as SENDS_MARKER"));
        }
        if RULES.iter().any(|rule| rule.id == id) {
            return Err(localized!("is the name of a built-in rule"));
        }
        sentence(narration)
    })
}

pub(super) fn bugs(value: &Value) -> Result<Named<DeclaredBug>, Localized> {
    named(value, KINDS_MAX, |id, bug| {
        check_id(id)?;
        if !is_record(bug) {
            return Ok(DeclaredBug {
                text: sentence(bug)?,
                breaks: Vec::new(),
                source: String::new(),
            });
        }
        check_keys(bug, "text, breaks, source")?;
        let source = optional(bug, "source", |it| {
            it.as_str().ok_or_else(|| localized!("must be a string"))
        })?;
        Ok(DeclaredBug {
            text: field(bug, "text", sentence)?,
            breaks: optional(bug, "breaks", |it| list(it, name))?.unwrap_or_default(),
            source: sanitize_line(source.unwrap_or_default(), TEXT_CHARACTERS_MAX),
        })
    })
}

pub(super) fn labels(value: &Value) -> Result<Named<Label>, Localized> {
    named(value, LABELS_MAX, |_, label| {
        if !is_record(label) {
            return Ok(Label { text: Some(sentence(label)?), tone: None });
        }
        check_keys(label, "text, color")?;
        let tone = optional(label, "color", |it| choice(it, COLORS))?;
        Ok(Label { text: optional(label, "text", sentence)?, tone })
    })
}

pub(super) fn clocks(value: &Value) -> Result<Clocks, Localized> {
    check_keys(value, "offset, drift, exact")?;
    let bound = |value: &Value| match value {
        Value::Unit => Ok(Bound::Constant(0)),
        Value::String(setting) => Ok(Bound::Setting(setting.to_string())),
        _ => Ok(Bound::Constant(integer(value, 0..=SETTING_MAX)? as u32)),
    };
    let node = |it: &Value| integer(it, 0..=i64::from(NODES_MAX) - 1);
    Ok(Clocks {
        offset: field(value, "offset", bound)?,
        drift: field(value, "drift", bound)?,
        exact: optional(value, "exact", |it| {
            array(it, NODES_MAX.into())?.iter().map(node).collect()
        })?
        .unwrap_or_default(),
    })
}

/// Returns the elements of an array. `()` counts as an empty array.
pub(crate) fn array(value: &Value, max: usize) -> Result<&[Value], Localized> {
    let is_valid = matches!(value, Value::Array(_) | Value::Unit) && value.elements().len() <= max;
    is_valid
        .then(|| value.elements())
        .ok_or_else(|| localized!("must be an array of length {max} or less"))
}

pub(super) fn node_range(value: &Value) -> Result<RangeInclusive<u16>, Localized> {
    match *value.elements() {
        [Value::Int(min @ 1..), Value::Int(max)] if min <= max && max <= NODES_MAX.into() => {
            Ok(min as u16..=max as u16)
        }
        _ => Err(localized!("must be `[min, max]`, from 1 to {NODES_MAX}")),
    }
}

/// Parses a setting that is declared as a map.
pub(super) fn setting(map: &Value) -> Result<Setting, Localized> {
    let (values, default) = match map.field("value") {
        Value::Bool(on) => {
            check_keys(map, "value, fixed")?;
            (SettingValues::Switch, u32::from(*on))
        }
        Value::String(_) => {
            check_keys(map, "value, options, fixed")?;
            let options = field(map, "options", |it| list(it, identifier))?;
            let indexes: Vec<_> = options.iter().map(String::as_str).zip(0..).collect();
            let default = field(map, "value", |it| choice(it, &indexes))?;
            (SettingValues::Options(options), default)
        }
        _ => {
            check_keys(map, "value, min, max, fixed")?;
            let min = optional(map, "min", |it| integer(it, 0..=SETTING_MAX))?.unwrap_or(0);
            let max = optional(map, "max", |it| integer(it, min..=SETTING_MAX))?;
            let max = max.unwrap_or(SETTING_MAX);
            let default = field(map, "value", |it| integer(it, min..=max))?;
            let range = SettingValues::Range(min as u32..=max as u32);
            (range, default as u32)
        }
    };
    Ok(Setting { values, default, is_fixed: field(map, "fixed", flag)? })
}
