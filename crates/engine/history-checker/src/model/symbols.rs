//! Integer codes for values that are not integers.

use std::collections::{BTreeMap, BTreeSet};

/// Codes are assigned upward from `i64::MIN` and never reach this bound.
const CODES_END: i64 = i64::MIN / 2;

/// A symbol table for the strings, keywords and other non-integer values in a history.
///
/// Models store integers. Apart from counters, which do arithmetic, they only compare values for
/// equality. A non-integer value can therefore be replaced by an integer code, provided that the
/// code differs from every integer in the history.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Symbols {
    codes: BTreeMap<String, i64>,
    names: BTreeMap<i64, String>,
    /// Integers in the history that are low enough to collide with a code.
    reserved: BTreeSet<i64>,
}

impl Symbols {
    /// Returns the code of a non-integer value, identified by its display text.
    pub(crate) fn intern(&mut self, name: &str) -> i64 {
        if let Some(code) = self.get(name) {
            return code;
        }
        let mut code = self.names.last_key_value().map_or(i64::MIN, |(last, _)| last + 1);
        while self.reserved.contains(&code) {
            code += 1;
        }
        self.codes.insert(name.to_owned(), code);
        self.names.insert(code, name.to_owned());
        code
    }

    /// Returns the code for an integer. This is the integer itself, unless it is already in use as
    /// the code of another value.
    pub(crate) fn integer(&mut self, integer: i64) -> i64 {
        if self.names.contains_key(&integer) {
            return self.intern(&integer.to_string());
        }
        if integer < CODES_END {
            self.reserved.insert(integer);
        }
        integer
    }

    /// Returns the code for `nil`. Some models allow `nil` to be written like any other value.
    pub(crate) fn nil(&mut self) -> i64 {
        self.intern("nil")
    }

    /// The code of a value that has already been interned.
    pub(crate) fn get(&self, name: &str) -> Option<i64> {
        self.codes.get(name).copied()
    }

    /// True if every value so far is an integer.
    pub(crate) fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    /// Formats the value that this code represents.
    pub(crate) fn format_value(&self, code: i64) -> String {
        self.names.get(&code).map_or_else(|| code.to_string(), String::clone)
    }

    /// Formats an optional value, using `nil` for `None`.
    pub(crate) fn format_or_nil(&self, code: Option<i64>) -> String {
        code.map_or_else(|| "nil".to_owned(), |code| self.format_value(code))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_never_collides_with_an_integer() {
        let mut symbols = Symbols::default();
        let before = symbols.integer(i64::MIN);
        let red = symbols.intern(":red");
        let after = symbols.integer(red);
        assert_eq!(BTreeSet::from([before, red, after]).len(), 3);
        assert_eq!((symbols.integer(i64::MIN), symbols.integer(red)), (before, after));
        let shown = [before, red, after].map(|code| symbols.format_value(code));
        assert_eq!(shown, [i64::MIN.to_string(), ":red".to_owned(), red.to_string()]);
    }
}
