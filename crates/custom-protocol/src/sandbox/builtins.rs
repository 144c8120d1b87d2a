//! General-purpose functions for scripts.
//!
//! This module defines Quorate's helper functions. It also replaces the Rhai built-ins that could
//! panic, loop forever, recurse without bound or allocate before checking a limit.

use std::rc::Rc;

use quorate_core::Command;
use rhai::{Array, Dynamic, Engine, FnPtr, ImmutableString, Map, NativeCallContext};

use super::meter::count_values;
use super::{Context, NotApplicable, RhaiResult};
use crate::diagnostic::{Localized, localized};
use crate::limits::{NAME_BYTES_MAX, STRING_BYTES_MAX, TEMPORARY_DEPTH_MAX, VALUES_MAX};
use crate::request;
use crate::syntax::{
    COPY_METHOD, KEY_CHECK, OPERAND_METHOD, RESULT_METHOD, SIZE_METHOD, line_and_column,
};
use crate::value::{format_dynamic, too_deep, too_large};

/// The cost of formatting a value, as a multiple of the cost of copying it.
const COPIES_PER_FORMAT: u64 = 4;
/// The cost of building a string, as a multiple of the cost of copying it.
const COPIES_PER_STRING: u64 = 8;

/// Registers a function that returns [`Localized`] errors. The body can use the [`Context`].
macro_rules! define {
    ($engine:ident, $context:ident, $name:expr, || $body:expr) => {
        define!($engine, $context, $name, | | $body)
    };
    (
        $engine:ident, $context:ident, $name:expr,
        |$($parameter:ident: $type:ty),*| $body:expr
    ) => {{
        let $context = std::rc::Rc::clone($context);
        $engine.register_fn($name, move |$($parameter: $type),*| {
            $context.check($crate::sandbox::builtins::run(|| $body))
        });
    }};
}
pub(super) use define;

/// Calls a closure, so that the body passed to [`define`] can use the `?` operator.
pub(super) fn run<T>(body: impl FnOnce() -> Result<T, Localized>) -> Result<T, Localized> {
    body()
}

pub(super) fn register(engine: &mut Engine, context: &Rc<Context>) {
    register_metering(engine, context);
    register_helpers(engine, context);
    register_comparisons(engine, context);
    register_formatting(engine, context);
    register_size_checks(engine, context);
    register_callbacks(engine, context);
}

/// Registers the metering functions that instrumented code calls.
fn register_metering(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, COPY_METHOD, |value: Dynamic| {
        context.meter.charge_copy(&value)?;
        // Cloning is the only way to clear a constant's read-only flag.
        Ok(if value.is_read_only() { value.clone() } else { value })
    });
    define!(engine, context, OPERAND_METHOD, |call: NativeCallContext<'_>, value: Dynamic| {
        if value.is_unit() {
            context.note_unit_comparison(line_and_column(call.call_position()).0);
        }
        context.meter.charge_copy(&value).map(|()| value)
    });
    define!(engine, context, RESULT_METHOD, |value: &mut Dynamic| {
        context.meter.charge_copy(value).map(|()| value.take())
    });
    define!(engine, context, SIZE_METHOD, |value: &mut Dynamic| context.meter.charge_copy(value));
}

fn register_helpers(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, "assert", |holds: bool| {
        holds.then_some(()).ok_or_else(|| localized!("assertion failed").asserted())
    });
    define!(engine, context, "assert", |holds: bool, text: &str| {
        holds.then_some(()).ok_or_else(|| localized!("assertion failed: {text}").asserted())
    });
    define!(engine, context, "filled", |length: i64, value: Dynamic| {
        let mut array = Array::new();
        pad_array(&mut array, length, value).map(|()| array)
    });
    define!(engine, context, "common_prefix", |one: &mut Array, other: Array| {
        common_prefix(one, &other, TEMPORARY_DEPTH_MAX).map(|length| length as i64)
    });
    define!(engine, context, "execute", |store: &mut Map, command: Command| {
        request::execute(store, &command)
    });
}

fn register_comparisons(engine: &mut Engine, context: &Rc<Context>) {
    for (operator, expected) in [("==", true), ("!=", false)] {
        define!(engine, context, operator, |one: Array, other: Array| {
            Ok(arrays_equal(&one, &other, TEMPORARY_DEPTH_MAX)? == expected)
        });
        define!(engine, context, operator, |one: Map, other: Map| {
            Ok(maps_equal(&one, &other, TEMPORARY_DEPTH_MAX)? == expected)
        });
        // By default, Rhai raises an error when a custom type is compared with a different type.
        engine.register_fn(operator, move |_: &mut Command, _: Dynamic| !expected);
        engine.register_fn(operator, move |_: Dynamic, _: Command| !expected);
        engine.register_fn(operator, move |_: &mut NotApplicable, _: Dynamic| !expected);
        engine.register_fn(operator, move |_: Dynamic, _: NotApplicable| !expected);
    }
    define!(engine, context, "contains", |array: &mut Array, value: Dynamic| {
        context.meter.charge_elements(array.len());
        Ok(index_of(array, &value, 0)? >= 0)
    });
    // Rhai's versions would interpret a string argument as the name of a predicate.
    define!(engine, context, "index_of", |array: &mut Array, value: ImmutableString| {
        context.meter.charge_elements(array.len());
        index_of(array, &value.into(), 0)
    });
    define!(engine, context, "index_of", |array: &mut Array, value: &str, start: i64| {
        index_of(array, &value.into(), start)
    });
}

/// Searches from `start`, which counts from the end if it is negative. Returns -1 without a match.
fn index_of(array: &Array, value: &Dynamic, start: i64) -> Result<i64, Localized> {
    let length = array.len() as i64;
    let first = if start < 0 { (length + start).max(0) } else { start };
    for index in first..length {
        if equal(&array[index as usize], value, TEMPORARY_DEPTH_MAX)? {
            return Ok(index);
        }
    }
    Ok(-1)
}

fn equal(one: &Dynamic, other: &Dynamic, depth: usize) -> Result<bool, Localized> {
    if one.is_int()
        && let (Ok(one), Ok(other)) = (one.as_int(), other.as_int())
    {
        return Ok(one == other);
    }
    if one.is_map()
        && let (Ok(one), Ok(other)) = (one.as_map_ref(), other.as_map_ref())
    {
        return maps_equal(&one, &other, depth.checked_sub(1).ok_or_else(too_deep)?);
    }
    if one.is_array()
        && let (Ok(one), Ok(other)) = (one.as_array_ref(), other.as_array_ref())
    {
        return arrays_equal(&one, &other, depth.checked_sub(1).ok_or_else(too_deep)?);
    }
    Ok(equal_as::<Command>(one, other)
        || equal_as::<ImmutableString>(one, other)
        || equal_as::<bool>(one, other)
        || equal_as::<char>(one, other)
        || (one.is_unit() && other.is_unit())
        || is_character_of(one, other)
        || is_character_of(other, one))
}

/// Rhai's `==` treats a character and the string of only that character as equal.
fn is_character_of(character: &Dynamic, text: &Dynamic) -> bool {
    let Some(character) = character.read_lock::<char>() else { return false };
    text.read_lock::<ImmutableString>().is_some_and(|text| text.chars().eq([*character]))
}

fn equal_as<T: Clone + PartialEq + 'static>(one: &Dynamic, other: &Dynamic) -> bool {
    one.read_lock::<T>().is_some_and(|one| other.read_lock::<T>().is_some_and(|it| *one == *it))
}

fn arrays_equal(one: &Array, other: &Array, depth: usize) -> Result<bool, Localized> {
    Ok(one.len() == other.len() && common_prefix(one, other, depth)? == one.len())
}

fn maps_equal(one: &Map, other: &Map, depth: usize) -> Result<bool, Localized> {
    for ((key, value), (other_key, other_value)) in one.iter().zip(other) {
        if key != other_key || !equal(value, other_value, depth)? {
            return Ok(false);
        }
    }
    Ok(one.len() == other.len())
}

fn common_prefix(one: &Array, other: &Array, depth: usize) -> Result<usize, Localized> {
    for (index, (one, other)) in one.iter().zip(other).enumerate() {
        if !equal(one, other, depth)? {
            return Ok(index);
        }
    }
    Ok(one.len().min(other.len()))
}

/// Overrides Rhai's default formatting, which prints the Rust path of a custom type.
fn register_formatting(engine: &mut Engine, context: &Rc<Context>) {
    for name in ["print", "to_string", "to_debug"] {
        define!(engine, context, name, |array: Array| format(&context, &array.into()));
        define!(engine, context, name, |map: Map| format(&context, &map.into()));
        engine.register_fn(name, |command: Command| request::describe(&command));
    }
}

fn format(context: &Context, value: &Dynamic) -> Result<String, Localized> {
    context.meter.charge_copies(value, COPIES_PER_FORMAT)?;
    format_dynamic(value)
}

fn register_size_checks(engine: &mut Engine, context: &Rc<Context>) {
    define!(engine, context, KEY_CHECK, |key: Dynamic| {
        key.as_immutable_string_ref().map_or(Ok(()), |text| check_key(&text))?;
        Ok(key)
    });
    define!(engine, context, "set", |map: &mut Map, key: &str, value: Dynamic| {
        check_key(key).map(|()| drop(map.insert(key.into(), value)))
    });
    define!(engine, context, "pad", |array: &mut Array, length: i64, value: Dynamic| {
        let missing = (length.clamp(0, VALUES_MAX as i64) as usize).saturating_sub(array.len());
        pad_array(array, length, value.clone())?;
        context.meter.charge_copies(&value, missing as u64)
    });
    define!(engine, context, "pad", |text: &mut ImmutableString, length: i64, padding: &str| {
        if length > STRING_BYTES_MAX as i64 {
            return Err(too_large());
        }
        let missing = (length.max(0) as usize).saturating_sub(text.chars().count());
        *text += padding.chars().cycle().take(missing).collect::<String>();
        context.meter.charge_copies(&text.clone().into(), COPIES_PER_STRING)
    });
    define!(engine, context, "replace", |text: &mut ImmutableString, old: &str, new: &str| {
        replace(&context, text, old, new)
    });
    define!(engine, context, "replace", |text: &mut ImmutableString, old: char, new: &str| {
        replace(&context, text, &old.to_string(), new)
    });
}

fn check_key(key: &str) -> Result<(), Localized> {
    (key.len() <= NAME_BYTES_MAX)
        .then_some(())
        .ok_or_else(|| localized!("a map key is longer than {NAME_BYTES_MAX} bytes"))
}

fn pad_array(array: &mut Array, length: i64, value: Dynamic) -> Result<(), Localized> {
    let missing = (length.max(0) as u64).saturating_sub(array.len() as u64);
    if missing.saturating_mul(count_values(&value)?) > VALUES_MAX as u64 {
        return Err(too_large());
    }
    array.resize(array.len() + missing as usize, value);
    Ok(())
}

fn replace(
    context: &Context,
    text: &mut ImmutableString,
    old: &str,
    new: &str,
) -> Result<(), Localized> {
    if text.matches(old).count().saturating_mul(new.len()) > STRING_BYTES_MAX {
        return Err(too_large());
    }
    // As in Rhai, an empty text stays empty, even if the pattern is empty too.
    if !text.is_empty() {
        *text = text.replace(old, new).into();
    }
    context.meter.charge_copies(&text.clone().into(), COPIES_PER_STRING)
}

fn register_callbacks(engine: &mut Engine, context: &Rc<Context>) {
    for name in ["sort", "sort_by"] {
        engine.register_fn(
            name,
            |call: NativeCallContext<'_>, array: &mut Array, comparator: FnPtr| {
                sorted(&call, array, &comparator).map(|sorted| *array = sorted)
            },
        );
    }
    engine.register_fn(
        "order_by",
        |call: NativeCallContext<'_>, array: Array, comparator: FnPtr| {
            sorted(&call, &array, &comparator)
        },
    );
    let shared = Rc::clone(context);
    engine.register_fn("map", move |call: NativeCallContext<'_>, array: &mut Array, it: FnPtr| {
        map_array(&shared, &call, array, &it)
    });
    define!(engine, context, "map", |_map: &mut Map, _closure: FnPtr| {
        Err::<(), _>(localized!("`map` works only on arrays; call `keys()` or `values()` first"))
    });
    // Rhai's versions of these methods also accept a function name, which would bypass the
    // restrictions on closures.
    let needs_closure = |name: &str| Err::<(), _>(localized!("`{name}` needs a closure"));
    for name in
        ["all", "dedup", "drain", "filter", "map", "reduce", "reduce_rev", "retain", "some", "sort"]
    {
        define!(engine, context, name, |_array: &mut Array, _name: &str| needs_closure(name));
    }
    for name in ["reduce", "reduce_rev"] {
        define!(engine, context, name, |_array: &mut Array, _name: &str, _initial: Dynamic| {
            needs_closure(name)
        });
    }
}

/// Like Rhai's `map`, but checks the size of the result while building it.
fn map_array(
    context: &Context,
    call: &NativeCallContext<'_>,
    array: &mut Array,
    closure: &FnPtr,
) -> RhaiResult<Array> {
    let (mut results, mut values) = (Array::with_capacity(array.len()), 0);
    for (index, element) in (0_i64..).zip(array) {
        let (this, extras) = (Some(element), [index.into()]);
        let result = closure.call_raw_with_extra_args("map", call, this, [], extras, Some(0))?;
        values += context.check(count_values(&result))?;
        if values > 2 * VALUES_MAX as u64 {
            return context.check(Err(too_large()));
        }
        results.push(result);
    }
    Ok(results)
}

/// Sorts with merge sort. The standard library's sort is unsuitable because it may panic on an
/// inconsistent comparator, and its comparison count can change between Rust versions.
fn sorted(
    call: &NativeCallContext<'_>,
    items: &[Dynamic],
    comparator: &FnPtr,
) -> RhaiResult<Array> {
    if items.len() <= 1 {
        return Ok(items.to_vec());
    }
    let (left, right) = items.split_at(items.len() / 2);
    let mut left = sorted(call, left, comparator)?.into_iter().peekable();
    let mut right = sorted(call, right, comparator)?.into_iter().peekable();
    let mut merged = Array::with_capacity(items.len());
    while let (Some(first), Some(second)) = (left.peek(), right.peek()) {
        let result = comparator.call_raw(call, None, [first.clone(), second.clone()])?;
        let is_ordered =
            result.as_int().map_or_else(|_| result.as_bool() != Ok(false), |it| it <= 0);
        merged.extend(if is_ordered { left.next() } else { right.next() });
    }
    merged.extend(left.chain(right));
    Ok(merged)
}
