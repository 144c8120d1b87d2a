//! Evaluates access paths such as `nodes[i].disk.log[n - 1].term` without the interpreter.
//!
//! These expressions are frequent in protocol code, and Rhai evaluates them slowly. This fast path
//! handles only the common cases. In all other cases, Rhai evaluates the original expression.

use rhai::{Dynamic, EvalContext, Identifier};

/// An expression that has no side effects.
pub(crate) enum Path {
    Integer(i64),
    /// A variable followed by zero or more segments. A name of `None` means `this`.
    Chain(Option<Identifier>, Vec<PathSegment>),
    /// An integer expression plus a constant offset.
    Offset(Box<Self>, i64),
}

pub(crate) enum PathSegment {
    Field(Identifier),
    Index(Path),
    /// A `len()` call on an array.
    Length,
}

impl Path {
    /// Returns a copy of the value, or `None` if Rhai must evaluate the expression.
    pub(crate) fn read(&self, frame: &EvalContext<'_, '_, '_, '_, '_, '_>) -> Option<Dynamic> {
        match self {
            Self::Integer(value) => Some(Dynamic::from_int(*value)),
            Self::Chain(Some(name), segments) => {
                read_segments(frame.scope().get(name)?, segments, frame)
            }
            Self::Chain(None, segments) => read_segments(frame.this_ptr()?, segments, frame),
            Self::Offset(path, offset) => {
                path.read(frame)?.as_int().ok()?.checked_add(*offset).map(Dynamic::from_int)
            }
        }
    }
}

fn read_segments(
    value: &Dynamic,
    segments: &[PathSegment],
    frame: &EvalContext<'_, '_, '_, '_, '_, '_>,
) -> Option<Dynamic> {
    let Some((segment, rest)) = segments.split_first() else { return Some(value.flatten_clone()) };
    // Check the type first. A failed conversion is much slower, because it builds a type name.
    match segment {
        PathSegment::Field(name) if value.is_map() => {
            read_segments(value.as_map_ref().ok()?.get(name.as_str())?, rest, frame)
        }
        PathSegment::Index(key) if value.is_map() => {
            let key = key.read(frame)?;
            let key = key.as_immutable_string_ref().ok()?;
            read_segments(value.as_map_ref().ok()?.get(key.as_str())?, rest, frame)
        }
        PathSegment::Index(index) if value.is_array() => {
            let index = usize::try_from(index.read(frame)?.as_int().ok()?).ok()?;
            read_segments(value.as_array_ref().ok()?.get(index)?, rest, frame)
        }
        PathSegment::Length if value.is_array() && rest.is_empty() => {
            Some(Dynamic::from_int(value.as_array_ref().ok()?.len() as i64))
        }
        _ => None,
    }
}
