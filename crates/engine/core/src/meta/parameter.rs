//! Protocol settings and their values.

use std::ops::RangeInclusive;

use super::{InitialValues, Meta};
use crate::StableHash;
use crate::text::Phrase;
use crate::time::{MILLISECOND, Tick};

/// A protocol setting. Its value is either a number within a range or one of several named choices.
#[derive(Debug)]
pub struct Parameter {
    /// The stable ID used in links and the CLI: lowercase letters and digits.
    pub id: &'static str,
    /// The display name.
    pub label: &'static Phrase<0>,
    /// The unit.
    pub unit: Unit,
    /// The valid range.
    pub range: RangeInclusive<u32>,
    /// The default value.
    pub default: u32,
    /// The named choices, indexed by value. Empty for a numeric setting.
    pub choices: &'static [Choice],
    /// True if the value cannot change during a run, for example because it assigns node roles.
    pub is_fixed: bool,
    /// True if the counterexample search draws the value from a separate random stream.
    pub is_drawn_separately: bool,
    /// True for a timeout that must grow with the message delay. A comparison scales its default.
    pub follows_delay: bool,
}

impl Parameter {
    /// Marks the parameter as fixed for the duration of a run.
    #[must_use]
    pub const fn fixed(mut self) -> Self {
        self.is_fixed = true;
        self
    }

    /// Use this for a parameter that is added to a released protocol. Otherwise, drawing its value
    /// would shift all later draws, and every seed of a search would generate a different run.
    #[must_use]
    pub const fn drawn_separately(mut self) -> Self {
        self.is_drawn_separately = true;
        self
    }

    /// Marks a duration as a timeout that must grow with the message delay.
    #[must_use]
    pub const fn following_delay(mut self) -> Self {
        self.follows_delay = true;
        self
    }

    /// Creates a numeric parameter.
    #[must_use]
    pub const fn count(
        id: &'static str,
        label: &'static Phrase<0>,
        range: RangeInclusive<u32>,
        default: u32,
    ) -> Self {
        Self {
            id,
            label,
            unit: Unit::Count,
            range,
            default,
            choices: &[],
            is_fixed: false,
            is_drawn_separately: false,
            follows_delay: false,
        }
    }

    /// Creates a duration parameter, in milliseconds.
    #[must_use]
    pub const fn milliseconds(
        id: &'static str,
        label: &'static Phrase<0>,
        range: RangeInclusive<u32>,
        default: u32,
    ) -> Self {
        Self {
            id,
            label,
            unit: Unit::Milliseconds,
            range,
            default,
            choices: &[],
            is_fixed: false,
            is_drawn_separately: false,
            follows_delay: false,
        }
    }

    /// Creates a parameter whose value is an index into `choices`.
    #[must_use]
    pub const fn choice(
        id: &'static str,
        label: &'static Phrase<0>,
        choices: &'static [Choice],
        default: u32,
    ) -> Self {
        let last = (choices.len() as u32).saturating_sub(1);
        Self {
            id,
            label,
            unit: Unit::Choice,
            range: 0..=last,
            default,
            choices,
            is_fixed: false,
            is_drawn_separately: false,
            follows_delay: false,
        }
    }

    /// Creates a Boolean parameter, stored as 0 or 1.
    #[must_use]
    pub const fn switch(id: &'static str, label: &'static Phrase<0>, on: bool) -> Self {
        let default = on as u32;
        Self {
            id,
            label,
            unit: Unit::Switch,
            range: 0..=1,
            default,
            choices: &[],
            is_fixed: false,
            is_drawn_separately: false,
            follows_delay: false,
        }
    }
}

/// Declares a protocol's parameters and lists them in `PARAMETERS`. It also defines an index
/// constant for each parameter. Use it at most once per module.
///
/// ```
/// use quorate_core::{Parameter, parameters, phrase};
///
/// parameters! {
///     SIZE = Parameter::count("size", phrase!("Batch size"), 1..=64, 8);
///     PAUSE = Parameter::milliseconds("pause", phrase!("Pause"), 0..=1_000, 50);
/// }
/// assert_eq!(PARAMETERS[PAUSE].id, "pause");
/// ```
#[macro_export]
macro_rules! parameters {
    ($($(#[$attr:meta])* $name:ident = $parameter:expr;)*) => {
        #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason =
            "variants use the constants' names")]
        enum ParameterPosition { $($name),* }
        $(
            #[doc = concat!("The index in [`PARAMETERS`] of `", stringify!($name), "`.")]
            $(#[$attr])*
            #[allow(unreachable_pub, reason = "visibility depends on the calling module")]
            pub const $name: usize = ParameterPosition::$name as usize;
        )*

        /// All parameters, in order.
        #[allow(unreachable_pub, reason = "visibility depends on the calling module")]
        pub static PARAMETERS: &[$crate::Parameter] = &[$($parameter),*];
    };
}

/// A named value of a [`Parameter`].
#[derive(Debug)]
pub struct Choice {
    /// The ID used in links and the CLI.
    pub id: &'static str,
    /// The display name.
    pub label: &'static Phrase<0>,
}

/// The unit of a parameter.
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub enum Unit {
    /// A dimensionless count.
    Count,
    /// Milliseconds.
    Milliseconds,
    /// A Boolean, stored as 0 or 1.
    Switch,
    /// An index into [`Parameter::choices`].
    Choice,
}

/// The maximum number of parameters per protocol.
pub const PARAMETERS_MAX: usize = 24;

/// The values of a protocol's parameters, in the order of [`Meta::parameters`].
#[derive(Clone, Copy, PartialEq, Eq, StableHash, Debug)]
pub struct Parameters {
    values: [u32; PARAMETERS_MAX],
    /// The initial values of a script's nodes. They are settings rather than disk contents, because
    /// every node, property and diagram must be able to read all of them.
    pub initial: InitialValues,
}

impl AsRef<Self> for Parameters {
    fn as_ref(&self) -> &Self {
        self
    }
}

impl Parameters {
    /// Returns the protocol's default values.
    #[must_use]
    pub fn defaults(meta: &Meta) -> Self {
        let mut values = [0; PARAMETERS_MAX];
        for (value, parameter) in values.iter_mut().zip(meta.parameters) {
            *value = parameter.default;
        }
        Self { values, initial: InitialValues::default() }
    }

    /// Returns the value of parameter `index`, or 0 if there is no such parameter.
    #[must_use]
    pub fn get(&self, index: usize) -> u32 {
        self.values.get(index).copied().unwrap_or(0)
    }

    /// Returns the value of a millisecond parameter, converted to ticks.
    #[must_use]
    pub fn duration(&self, index: usize) -> Tick {
        Tick::from(self.get(index)) * MILLISECOND
    }

    /// Sets a value, clamped to the parameter's range. Ignores an unknown index.
    pub fn set(&mut self, meta: &Meta, index: usize, value: u32) {
        if let (Some(slot), Some(parameter)) =
            (self.values.get_mut(index), meta.parameters.get(index))
        {
            *slot = value.clamp(*parameter.range.start(), *parameter.range.end());
        }
    }
}
