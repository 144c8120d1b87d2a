//! Reads expressions such as `nodes[i].disk.log[n - 1].term` without the interpreter.
//!
//! These expressions make up much of a protocol's code, and Rhai's general evaluation of them is
//! slow. A path handles only the common case. Otherwise, Rhai evaluates the original expression.

use rhai::{Dynamic, EvalContext, Identifier};

/// An expression that has no side effects.
pub(crate) enum Path {
    Integer(i64),
    /// A variable, or `this` if there is no name, followed by any number of steps.
    Chain(Option<Identifier>, Vec<Step>),
    /// An integer plus a constant.
    Offset(Box<Self>, i64),
}

pub(crate) enum Step {
    Field(Identifier),
    Index(Path),
    /// A call of `len` on an array.
    Length,
}

impl Path {
    /// Returns a copy of the value, or `None` if Rhai must evaluate the expression.
    pub(crate) fn read(&self, frame: &EvalContext<'_, '_, '_, '_, '_, '_>) -> Option<Dynamic> {
        match self {
            Self::Integer(value) => Some(Dynamic::from_int(*value)),
            Self::Chain(Some(name), steps) => follow(frame.scope().get(name)?, steps, frame),
            Self::Chain(None, steps) => follow(frame.this_ptr()?, steps, frame),
            Self::Offset(path, offset) => {
                path.read(frame)?.as_int().ok()?.checked_add(*offset).map(Dynamic::from_int)
            }
        }
    }
}

fn follow(
    value: &Dynamic,
    steps: &[Step],
    frame: &EvalContext<'_, '_, '_, '_, '_, '_>,
) -> Option<Dynamic> {
    let Some((step, rest)) = steps.split_first() else { return Some(value.flatten_clone()) };
    // A failed conversion is much slower than a type test, because it builds a type name.
    match step {
        Step::Field(name) if value.is_map() => {
            follow(value.as_map_ref().ok()?.get(name.as_str())?, rest, frame)
        }
        Step::Index(key) if value.is_map() => {
            let key = key.read(frame)?;
            let key = key.as_immutable_string_ref().ok()?;
            follow(value.as_map_ref().ok()?.get(key.as_str())?, rest, frame)
        }
        Step::Index(index) if value.is_array() => {
            let index = usize::try_from(index.read(frame)?.as_int().ok()?).ok()?;
            follow(value.as_array_ref().ok()?.get(index)?, rest, frame)
        }
        Step::Length if value.is_array() && rest.is_empty() => {
            Some(Dynamic::from_int(value.as_array_ref().ok()?.len() as i64))
        }
        _ => None,
    }
}
