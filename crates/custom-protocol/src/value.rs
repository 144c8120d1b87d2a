//! Immutable values, which store node state and messages between handler calls.

use std::cell::Cell;
use std::fmt::{self, Write};
use std::iter::Sum;
use std::ops::Add;
use std::rc::Rc;

use quorate_core::meta::{InputInfo, InputKind};
use quorate_core::{Command, Digest, NodeId, StableHash};
use rhai::{Array, Dynamic, Identifier, ImmutableString, Map};

use crate::diagnostic::{Localized, localized, sanitize_line};
use crate::limits::{DEPTH_MAX, NODES_MAX, STRING_BYTES_MAX, TEMPORARY_DEPTH_MAX, VALUES_MAX};
use crate::request;

/// A plain data value. Cloning or hashing an array or a map takes constant time.
#[derive(Clone, Debug)]
pub(crate) enum Value {
    Unit,
    Bool(bool),
    Int(i64),
    Char(char),
    String(ImmutableString),
    Request(Rc<Command>),
    Array(Rc<ContainerData<Value>>),
    /// The entries are sorted by key.
    Map(Rc<ContainerData<(Identifier, Value)>>),
}

/// The contents of an array or a map, with their digest and size.
#[derive(Debug)]
pub(crate) struct ContainerData<T> {
    items: Vec<T>,
    digest: u64,
    /// The number of values, including nested ones.
    size: usize,
    string_bytes: usize,
    longest_string: usize,
}

/// The size metrics that determine the cost of operating on a value.
#[derive(Clone, Copy, Default)]
pub(crate) struct Size {
    /// The number of values, including nested ones.
    pub(crate) values: usize,
    /// The length of the longest string, in bytes.
    pub(crate) longest_string: usize,
}

impl Add for Size {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        let longest_string = self.longest_string.max(other.longest_string);
        Self { values: self.values + other.values, longest_string }
    }
}

impl Sum for Size {
    fn sum<I: Iterator<Item = Self>>(sizes: I) -> Self {
        sizes.fold(Self::default(), Add::add)
    }
}

// Not derived, because Rhai's string types cannot implement the trait.
impl StableHash for Value {
    fn stable_hash(&self, digest: &mut Digest) {
        match self {
            Self::Unit => digest.word(0),
            Self::Bool(value) => (1, value).stable_hash(digest),
            Self::Int(value) => (2, value).stable_hash(digest),
            Self::Char(value) => (3, value).stable_hash(digest),
            Self::String(text) => (4, text.as_str()).stable_hash(digest),
            Self::Request(command) => (5, command).stable_hash(digest),
            Self::Array(array) => (6, array.digest).stable_hash(digest),
            Self::Map(map) => (7, map.digest).stable_hash(digest),
        }
    }
}

impl<T> ContainerData<T> {
    fn new(digest: u64, items: Vec<T>, value: fn(&T) -> &Value) -> Rc<Self> {
        let Size { values: size, longest_string } =
            items.iter().map(|item| value(item).measure()).sum();
        let string_bytes = items.iter().map(|item| value(item).string_bytes()).sum();
        Rc::new(Self { digest, size, string_bytes, longest_string, items })
    }
}

impl Value {
    /// Creates a map. The entries must be sorted by key.
    pub(crate) fn map(entries: Vec<(Identifier, Self)>) -> Self {
        let mut digest = Digest::default();
        entries.len().stable_hash(&mut digest);
        for (key, value) in &entries {
            (key.as_str(), value).stable_hash(&mut digest);
        }
        Self::Map(ContainerData::new(digest.finish(), entries, |(_, value)| value))
    }

    /// Converts a Rhai value. Fails if it is too large or is not plain data.
    pub(crate) fn from_dynamic(value: &Dynamic) -> Result<Self, Localized> {
        Self::Unit.updated(value)
    }

    /// Like [`Self::from_dynamic`], but shares unchanged subtrees with `self`.
    fn updated(&self, value: &Dynamic) -> Result<Self, Localized> {
        let updated = self.diff(value, DEPTH_MAX)?.unwrap_or_else(|| self.clone());
        if updated.size() > VALUES_MAX || updated.string_bytes() > STRING_BYTES_MAX {
            return Err(too_large());
        }
        Ok(updated)
    }

    /// Like [`Self::diff`], but with a fast path for the common case of an unchanged value.
    #[inline]
    fn diff_item(&self, value: &Dynamic, depth: usize) -> Result<Option<Self>, Localized> {
        if self.equals(value) { Ok(None) } else { self.diff(value, depth) }
    }

    fn equals(&self, value: &Dynamic) -> bool {
        match self {
            Self::Unit => value.is_unit(),
            Self::Bool(old) => value.as_bool() == Ok(*old),
            Self::Int(old) => value.as_int() == Ok(*old),
            Self::Char(old) => value.as_char() == Ok(*old),
            Self::String(old) => value.as_immutable_string_ref().is_ok_and(|new| *new == *old),
            Self::Request(old) => value.read_lock::<Command>().is_some_and(|new| *new == **old),
            Self::Array(old) => value.as_array_ref().is_ok_and(|new| {
                new.len() == old.items.len()
                    && old.items.iter().zip(new.iter()).all(|(old, new)| old.equals(new))
            }),
            Self::Map(old) => value.as_map_ref().is_ok_and(|new| {
                let mut pairs = old.items.iter().zip(new.iter());
                new.len() == old.items.len()
                    && pairs.all(|((key, old), (new_key, new))| key == new_key && old.equals(new))
            }),
        }
    }

    /// Converts `value`, or returns `None` if it equals `self`.
    fn diff(&self, value: &Dynamic, depth: usize) -> Result<Option<Self>, Localized> {
        // Check the type first. A failed conversion is much slower, because it builds a type name.
        if value.is_int()
            && let Ok(new) = value.as_int()
        {
            return Ok((self.as_int() != Some(new)).then_some(Self::Int(new)));
        }
        if value.is_map()
            && let Ok(map) = value.as_map_ref()
        {
            return self.diff_map(&map, depth.checked_sub(1).ok_or_else(too_deep)?);
        }
        if value.is_array()
            && let Ok(array) = value.as_array_ref()
        {
            return self.diff_array(&array, depth.checked_sub(1).ok_or_else(too_deep)?);
        }
        if value.is_string()
            && let Ok(new) = value.as_immutable_string_ref()
        {
            return Ok((self.as_str() != Some(new.as_str())).then(|| Self::String(new.clone())));
        }
        if value.is_unit() {
            return Ok((!matches!(self, Self::Unit)).then_some(Self::Unit));
        }
        if value.is_bool()
            && let Ok(new) = value.as_bool()
        {
            return Ok((!matches!(self, Self::Bool(old) if *old == new)).then_some(Self::Bool(new)));
        }
        if value.is_char()
            && let Ok(new) = value.as_char()
        {
            return Ok((!matches!(self, Self::Char(old) if *old == new)).then_some(Self::Char(new)));
        }
        let new = *value.read_lock::<Command>().ok_or_else(unsupported_type)?;
        let is_equal = matches!(self, Self::Request(old) if **old == new);
        Ok((!is_equal).then(|| Self::Request(Rc::new(new))))
    }

    fn diff_array(&self, array: &Array, depth: usize) -> Result<Option<Self>, Localized> {
        let old = self.elements();
        // Build a new array only after a difference is found.
        let mut new = (!matches!(self, Self::Array(_)) || old.len() != array.len()).then(Vec::new);
        for (index, element) in array.iter().enumerate() {
            let previous = old.get(index).unwrap_or(&Self::Unit);
            match (previous.diff_item(element, depth)?, &mut new) {
                (Some(changed), _) => {
                    new.get_or_insert_with(|| old[..index].to_vec()).push(changed);
                }
                (None, Some(new)) => new.push(previous.clone()),
                (None, None) => {}
            }
        }
        Ok(new.map(|elements| {
            Self::Array(ContainerData::new(Digest::of(&elements), elements, |element| element))
        }))
    }

    fn diff_map(&self, map: &Map, depth: usize) -> Result<Option<Self>, Localized> {
        let old = self.entries();
        let mut new = (!matches!(self, Self::Map(_)) || old.len() != map.len()).then(Vec::new);
        for (index, (key, value)) in map.iter().enumerate() {
            let same_position = old.get(index).filter(|(old_key, _)| old_key == key);
            let previous = same_position.map_or_else(|| self.field(key), |(_, previous)| previous);
            let changed = previous.diff_item(value, depth)?;
            if changed.is_some() || same_position.is_none() || new.is_some() {
                let entry = (key.clone(), changed.unwrap_or_else(|| previous.clone()));
                new.get_or_insert_with(|| old[..index].to_vec()).push(entry);
            }
        }
        Ok(new.map(Self::map))
    }

    pub(crate) fn to_dynamic(&self) -> Dynamic {
        match self {
            Self::Unit => Dynamic::UNIT,
            Self::Bool(value) => (*value).into(),
            Self::Int(value) => (*value).into(),
            Self::Char(value) => (*value).into(),
            Self::String(value) => value.clone().into(),
            Self::Request(request) => Dynamic::from(**request),
            Self::Array(array) => {
                Dynamic::from_array(array.items.iter().map(Self::to_dynamic).collect())
            }
            Self::Map(map) => {
                let mut entries = Map::new();
                entries.extend(map.items.iter().map(|(key, it)| (key.clone(), it.to_dynamic())));
                Dynamic::from_map(entries)
            }
        }
    }

    /// Updates `target` in place to equal this value, rebuilding only the changed parts. `target`
    /// must initially equal `old`.
    pub(crate) fn patch(&self, old: &Self, target: &mut Dynamic) {
        match (self, old) {
            (Self::Array(new), Self::Array(old)) if new.digest == old.digest => {}
            (Self::Map(new), Self::Map(old)) if new.digest == old.digest => {}
            (Self::Array(new), Self::Array(old)) => {
                let Ok(mut array) = target.as_array_mut() else { return };
                array.truncate(new.items.len());
                for ((new, old), target) in new.items.iter().zip(&old.items).zip(array.iter_mut()) {
                    new.patch(old, target);
                }
                array.extend(new.items.iter().skip(old.items.len()).map(Self::to_dynamic));
            }
            (Self::Map(new), Self::Map(old))
                if new.items.iter().map(|it| &it.0).eq(old.items.iter().map(|it| &it.0)) =>
            {
                let Ok(mut map) = target.as_map_mut() else { return };
                for ((new, old), target) in new.items.iter().zip(&old.items).zip(map.values_mut()) {
                    new.1.patch(&old.1, target);
                }
            }
            _ => *target = self.to_dynamic(),
        }
    }

    /// The number of values, including this one and nested ones.
    pub(crate) fn size(&self) -> usize {
        1 + match self {
            Self::Array(array) => array.size,
            Self::Map(map) => map.size,
            _ => 0,
        }
    }

    /// The digest of an array or a map, or 0 for any other value.
    pub(crate) fn container_digest(&self) -> u64 {
        match self {
            Self::Array(array) => array.digest,
            Self::Map(map) => map.digest,
            _ => 0,
        }
    }

    pub(crate) fn measure(&self) -> Size {
        let longest_string = match self {
            Self::String(string) => string.len(),
            Self::Array(array) => array.longest_string,
            Self::Map(map) => map.longest_string,
            _ => 0,
        };
        Size { values: self.size(), longest_string }
    }

    pub(crate) fn string_bytes(&self) -> usize {
        match self {
            Self::String(string) => string.len(),
            Self::Array(array) => array.string_bytes,
            Self::Map(map) => map.string_bytes,
            _ => 0,
        }
    }

    /// The elements of an array. Empty for other values.
    pub(crate) fn elements(&self) -> &[Self] {
        if let Self::Array(array) = self { &array.items } else { &[] }
    }

    /// The entries of a map. Empty for other values.
    pub(crate) fn entries(&self) -> &[(Identifier, Self)] {
        if let Self::Map(map) = self { &map.items } else { &[] }
    }

    /// Returns the value of a map field, or `None` if the field is missing.
    pub(crate) fn get(&self, name: &str) -> Option<&Self> {
        let entries = self.entries();
        let index = entries.binary_search_by(|(key, _)| key.as_str().cmp(name)).ok()?;
        Some(&entries[index].1)
    }

    /// Returns the value of a map field. As in Rhai, a missing field evaluates to `()`.
    pub(crate) fn field(&self, name: &str) -> &Self {
        self.get(name).unwrap_or(&Self::Unit)
    }

    /// Converts a stored value to the type that the script sees.
    pub(crate) fn of_input(input: &InputInfo, value: i32) -> Self {
        match input.kind {
            InputKind::Member => Self::Bool(value != 0),
            InputKind::Choice(_) => Self::String(input.format(value).into()),
            InputKind::Number | InputKind::Distinct => Self::Int(value.into()),
        }
    }

    pub(crate) const fn as_int(&self) -> Option<i64> {
        if let Self::Int(value) = self { Some(*value) } else { None }
    }

    pub(crate) fn as_node(&self) -> Option<NodeId> {
        u16::try_from(self.as_int()?).ok().filter(|index| *index < NODES_MAX).map(NodeId::new)
    }

    pub(crate) fn as_str(&self) -> Option<&str> {
        if let Self::String(value) = self { Some(value) } else { None }
    }

    /// Formats the value as a single line, truncated to `characters_max` characters.
    pub(crate) fn display(&self, characters_max: usize) -> String {
        sanitize_line(&self.to_string(), characters_max)
    }
}

/// Formats the value in Rhai syntax.
impl fmt::Display for Value {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = |index| if index == 0 { "" } else { ", " };
        match self {
            Self::Unit => out.write_str("()"),
            Self::Bool(value) => write!(out, "{value}"),
            Self::Int(value) => write!(out, "{value}"),
            Self::Char(value) => write!(out, "'{value}'"),
            Self::String(value) => write!(out, "\"{}\"", value.replace('"', "\\\"")),
            Self::Request(value) => write!(out, "<{}>", request::describe(value)),
            Self::Array(array) => {
                out.write_char('[')?;
                for (index, element) in array.items.iter().enumerate() {
                    write!(out, "{}{element}", separator(index))?;
                }
                out.write_char(']')
            }
            Self::Map(map) => {
                out.write_str("#{")?;
                for (index, (key, value)) in map.items.iter().enumerate() {
                    write!(out, "{}{key}: {value}", separator(index))?;
                }
                out.write_char('}')
            }
        }
    }
}

/// Formats a Rhai value in the same way as a [`Value`].
pub(crate) fn format_dynamic(value: &Dynamic) -> Result<String, Localized> {
    Ok(Value::Unit.diff(value, TEMPORARY_DEPTH_MAX)?.unwrap_or(Value::Unit).to_string())
}

/// The value of `this`, which persists across calls.
pub(crate) struct State {
    value: Value,
    /// The Rhai value from the previous call. Reusing it avoids a conversion.
    cache: Cell<Option<Dynamic>>,
}

impl State {
    pub(crate) const fn new(value: Value) -> Self {
        Self { value, cache: Cell::new(None) }
    }

    pub(crate) const fn value(&self) -> &Value {
        &self.value
    }

    /// Returns a working copy for a call to modify. The state is unchanged until [`Self::commit`]
    /// is called.
    pub(crate) fn begin(&self) -> Dynamic {
        self.cache.take().unwrap_or_else(|| self.value.to_dynamic())
    }

    /// Replaces the state with the modified value.
    pub(crate) fn commit(&mut self, modified: Dynamic) -> Result<(), Localized> {
        self.value = self.value.updated(&modified)?;
        self.cache.set(Some(modified));
        Ok(())
    }
}

/// Moves the cache to the clone, because the simulator continues the run with the clone and keeps
/// the original only as a snapshot.
impl Clone for State {
    fn clone(&self) -> Self {
        Self { value: self.value.clone(), cache: Cell::new(self.cache.take()) }
    }
}

pub(crate) fn too_large() -> Localized {
    localized!(
        "the data is too large; the limit is {VALUES_MAX} values or {STRING_BYTES_MAX} bytes of \
         text"
    )
    .over_budget()
}

pub(crate) fn too_deep() -> Localized {
    localized!("arrays and maps are nested too deeply; the limit is {DEPTH_MAX} levels")
}

fn unsupported_type() -> Localized {
    localized!(
        "state and messages can hold only integers, Booleans, strings, requests, arrays, maps and \
         ()"
    )
}
