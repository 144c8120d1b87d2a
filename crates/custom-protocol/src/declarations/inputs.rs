//! Parses the keys `commands` and `initial` of `PROTOCOL`.

use quorate_core::meta::{COMMAND_ARGUMENTS_MAX, INITIAL_VALUES_MAX};

use super::teaching::{array, check_keys, field, flag, identifier, optional};
use super::{NAME_CHARACTERS_MAX, choice, integer, list, text};
use crate::diagnostic::{Localized, localized};
use crate::limits::{COMMANDS_MAX, INPUT_MAX, NODES_MAX};
use crate::syntax::Outline;
use crate::value::Value;

/// The fields that Quorate adds to the arguments of a command.
pub(crate) const TYPE: &str = "type";
pub(crate) const PEER: &str = "peer";

pub(crate) struct DeclaredCommand {
    pub(crate) id: String,
    pub(crate) text: Localized,
    /// The only node that handles the command, or the label of the field that selects one.
    pub(crate) receiver: Result<u16, Localized>,
    pub(crate) peer: Option<Localized>,
    pub(crate) arguments: Vec<DeclaredInput>,
    pub(crate) is_unsafe: bool,
}

pub(crate) struct DeclaredInput {
    pub(crate) id: String,
    pub(crate) text: Localized,
    pub(crate) kind: Kind,
    /// The minimum, the maximum and the default.
    pub(crate) numbers: [Number; 3],
    pub(crate) is_randomized: bool,
}

pub(crate) enum Kind {
    Number,
    Distinct,
    Options(Vec<String>),
    Member,
}

#[derive(Clone)]
pub(crate) enum Number {
    Constant(i32),
    Function(String),
}

const ZERO: Number = Number::Constant(0);

fn label(value: &Value) -> Result<Localized, Localized> {
    text(value, NAME_CHARACTERS_MAX)
}

/// Parses an array of maps whose `id`s differ.
fn identified<T>(
    value: &Value,
    max: usize,
    parse: impl Fn(&Value) -> Result<T, Localized>,
) -> Result<Vec<T>, Localized> {
    let elements = array(value, max)?;
    let parse = |(index, element): (usize, &Value)| {
        let id = element.field("id").as_str();
        let parsed = parse(element).and_then(|parsed| {
            if elements[..index].iter().any(|it| it.field("id").as_str() == id) {
                return Err(localized!("is already in use").within("id"));
            }
            Ok(parsed)
        });
        parsed.map_err(|error| error.within(&format!("[{index}]")))
    };
    elements.iter().enumerate().map(parse).collect()
}

pub(super) fn commands(value: &Value, code: &Outline) -> Result<Vec<DeclaredCommand>, Localized> {
    identified(value, COMMANDS_MAX, |command| {
        check_keys(command, "id, text, node, peer, arguments, unsafe")?;
        let receiver = |value: &Value| match value {
            Value::Unit => Ok(Err(localized!("at" as command_node))),
            Value::Int(_) => Ok(Ok(integer(value, 0..=i64::from(NODES_MAX) - 1)? as u16)),
            _ => Ok(Err(label(value)?)),
        };
        let argument = |value: &Value| {
            check_keys(value, "id, text, min, max, value, options, random")?;
            if matches!(value.field("id").as_str(), Some(TYPE | PEER)) {
                return Err(localized!("is already in use").within("id"));
            }
            input(value, code, false)
        };
        Ok(DeclaredCommand {
            id: field(command, "id", identifier)?,
            text: field(command, "text", label)?,
            receiver: field(command, "node", receiver)?,
            peer: optional(command, PEER, label)?,
            arguments: field(command, "arguments", |it| {
                identified(it, COMMAND_ARGUMENTS_MAX, argument)
            })?,
            is_unsafe: field(command, "unsafe", flag)?,
        })
    })
}

pub(super) fn initial(value: &Value, code: &Outline) -> Result<Vec<DeclaredInput>, Localized> {
    identified(value, INITIAL_VALUES_MAX, |value| {
        check_keys(value, "id, text, min, max, value, options, distinct, set, random")?;
        input(value, code, field(value, "set", flag)?)
    })
}

/// Parses an input, which is the membership in a set, one of several options, or a number.
fn input(map: &Value, code: &Outline, is_set: bool) -> Result<DeclaredInput, Localized> {
    let (kind, numbers) = if is_set {
        // A member has the value 1, and any other node 0.
        let default = declared_default(map, code)?.unwrap_or(ZERO);
        (Kind::Member, [ZERO, Number::Constant(1), default])
    } else if let Some(options) = optional(map, "options", |value| list(value, identifier))? {
        let numbers = option_indexes(map, &options)?;
        (Kind::Options(options), numbers)
    } else {
        let (min, max) = bounds(map, code)?;
        let kind = if field(map, "distinct", flag)? { Kind::Distinct } else { Kind::Number };
        let default = match (declared_default(map, code)?, &min) {
            (Some(default), _) => default,
            (None, Number::Constant(min)) => Number::Constant(*min),
            (None, Number::Function(_)) => ZERO,
        };
        (kind, [min, max, default])
    };

    Ok(DeclaredInput {
        id: field(map, "id", identifier)?,
        text: field(map, "text", label)?,
        kind,
        numbers,
        is_randomized: optional(map, "random", flag)?.unwrap_or(true),
    })
}

/// The indexes of the first, the last and the default option.
fn option_indexes(map: &Value, options: &[String]) -> Result<[Number; 3], Localized> {
    if options.is_empty() {
        return Err(localized!("must not be empty").within("options"));
    }
    let indexes: Vec<_> = options.iter().map(String::as_str).zip(0..).collect();
    let default = optional(map, "value", |value| choice(value, &indexes))?.unwrap_or(0);
    Ok([0, options.len() as i32 - 1, default].map(Number::Constant))
}

/// Parses `min` and `max`. Their order can be checked only if both are constants.
fn bounds(map: &Value, code: &Outline) -> Result<(Number, Number), Localized> {
    let min = optional(map, "min", |value| number(value, code, None))?.unwrap_or(ZERO);
    let max = field(map, "max", |value| match min {
        Number::Constant(min) if value.as_str().is_none() => {
            Ok(Number::Constant(integer(value, min.into()..=INPUT_MAX)? as i32))
        }
        _ => number(value, code, None),
    })?;
    Ok((min, max))
}

/// Parses `value`, which may differ from node to node.
fn declared_default(map: &Value, code: &Outline) -> Result<Option<Number>, Localized> {
    optional(map, "value", |value| number(value, code, Some("node")))
}

/// Parses a constant, or the name of a function that takes the given parameter.
fn number(value: &Value, code: &Outline, parameter: Option<&str>) -> Result<Number, Localized> {
    let Some(name) = value.as_str() else {
        return Ok(Number::Constant(integer(value, -INPUT_MAX..=INPUT_MAX)? as i32));
    };
    if !code.has_function(name, usize::from(parameter.is_some())) {
        let signature = format!("{name}({})", parameter.unwrap_or_default());
        return Err(localized!("requires `fn {signature}`"));
    }
    Ok(Number::Function(name.to_owned()))
}
