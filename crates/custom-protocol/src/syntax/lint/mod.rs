//! Warns about handler code that is valid Rhai, but cannot have the intended effect.
//!
//! A false warning costs a beginner more than a missing one, so each check is silent in doubt.

mod names;
mod statements;

use std::collections::BTreeSet;

use super::copies::{closing_tokens, is_dot};
use super::{Kind, Outline, token_text_at};
use crate::diagnostic::Diagnostic;
use crate::names::Handler;

/// The built-in methods that change their receiver and return `()`.
const PROCEDURES: &[&str] =
    &["append", "clear", "insert", "mixin", "pad", "push", "reverse", "set", "sort", "truncate"];
/// The built-in methods that change their receiver and return a value.
const MUTATORS: &[&str] = &["drain", "execute", "pop", "remove", "retain", "shift"];

/// A variable with its fields and indexes, such as `this.log[i].term`.
struct Access<'a> {
    start: usize,
    /// The index of the following token.
    end: usize,
    /// The variable and the field names, with `[]` for each index.
    path: Vec<&'a str>,
    /// The following token, or the name of the method that is called.
    next: &'a str,
}

impl Access<'_> {
    fn source_text(&self) -> String {
        self.path.join(".").replace(".[]", "[…]")
    }

    fn is_change(&self) -> bool {
        [&["=", "+=", "-="], PROCEDURES, MUTATORS].iter().any(|it| it.contains(&self.next))
    }
}

struct Code<'a> {
    outline: &'a Outline,
    closing: Vec<usize>,
    accesses: Vec<Access<'a>>,
    /// The handlers and every name that they use. Properties and diagrams read other data.
    reachable: BTreeSet<&'a str>,
}

/// Returns up to `count` warnings, with the likely causes of other warnings first.
pub(crate) fn lint(source: &str, outline: &Outline, count: usize) -> Vec<Diagnostic> {
    let code = Code::new(outline);
    let warnings = code.useless_statements().chain(code.lost_changes()).chain(code.state_fields());
    let warnings = warnings.chain(code.map_fields()).chain(code.strings(source.contains("TODO")));
    let mut lines = BTreeSet::new();
    warnings.take(count).filter(|warning| lines.insert(warning.line)).collect()
}

impl<'a> Code<'a> {
    fn new(outline: &'a Outline) -> Self {
        let is_handler = |name: &str| Handler::ALL.iter().any(|it| it.signature().0 == name);
        let handlers = outline.functions.iter().filter(|it| is_handler(&it.name.text));
        let names = handlers.flat_map(|it| [outline.reachable_from(it), vec![&it.name]].concat());
        let reachable = names.map(super::Lexeme::token_text).collect();
        let closing = closing_tokens(&outline.lexemes);
        let mut code = Self { outline, closing, accesses: Vec::new(), reachable };
        code.accesses = code.tokens(Kind::Name).filter_map(|start| code.access(start)).collect();
        code
    }

    fn access(&self, start: usize) -> Option<Access<'a>> {
        if is_dot(self.before(start)) || self.is_call(start) || self.text(start + 1) == ":" {
            return None;
        }
        let (mut path, mut end) = (vec![self.text(start)], start + 1);
        let next = loop {
            let (segment, last) = match self.text(end) {
                "." | "?." if self.is_call(end + 1) => break self.text(end + 1),
                "." | "?." => (self.text(end + 1), end + 1),
                "[" | "?[" => ("[]", self.closing[end]),
                next => break next,
            };
            path.push(segment);
            end = last + 1;
        };
        Some(Access { start, end, path, next })
    }

    fn tokens(&self, kind: Kind) -> impl Iterator<Item = usize> {
        (0..self.closing.len()).filter(move |it| self.outline.lexemes[*it].kind == kind)
    }

    fn text(&self, index: usize) -> &'a str {
        token_text_at(&self.outline.lexemes, index)
    }

    fn before(&self, index: usize) -> &'a str {
        self.text(index.wrapping_sub(1))
    }

    fn is_call(&self, name: usize) -> bool {
        matches!(self.text(name + 1), "(" | "()")
    }

    fn in_handler(&self, index: usize) -> bool {
        self.outline
            .next_function(index)
            .filter(|it| it.start <= index)
            .is_some_and(|it| self.reachable.contains(&*it.name.text))
    }

    /// The tokens from `start` to the end of its block, without the contents of brackets.
    fn siblings(&self, start: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(start), |it| Some(self.closing.get(*it)? + 1))
            .take_while(|it| *it < self.closing.len() && self.text(*it) != "}")
    }

    fn find_sibling(&self, start: usize, text: &str) -> Option<usize> {
        self.siblings(start).find(|it| self.text(*it) == text)
    }
}
