//! An index of the functions and constants that a script defines.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::copies::closing_tokens;
use super::nesting::nesting_cost;
use super::{Kind, Lexeme, token_text_at};
use crate::diagnostic::{Diagnostic, Localized};

/// A script's tokens and top-level structure.
pub(crate) struct Outline {
    pub(crate) lexemes: Vec<Lexeme>,
    pub(crate) functions: Vec<Function>,
    /// The token index of each top-level constant's name.
    constants: Vec<usize>,
    /// Maps each function or constant name to the token ranges of its definitions.
    definitions: BTreeMap<String, Vec<Range<usize>>>,
    /// For each opening bracket, the index of the closing one. Any other token has its own index.
    closing: Vec<usize>,
    /// Maps each name to the indexes at which a parenthesis follows it.
    calls: BTreeMap<String, Vec<usize>>,
}

/// A function definition.
pub(crate) struct Function {
    pub(crate) name: Lexeme,
    pub(crate) parameters: Vec<String>,
    /// The index of the token after `fn`.
    pub(super) start: usize,
    /// The token indexes of the body.
    pub(super) body: Range<usize>,
    nesting_cost: u32,
}

impl Outline {
    /// Analyzes the tokens of a script that Rhai has parsed.
    pub(crate) fn new(lexemes: Vec<Lexeme>) -> Self {
        let (mut functions, mut constants) = (Vec::new(), Vec::new());
        let (mut depth, mut definition) = (0_usize, None);
        for (index, lexeme) in lexemes.iter().enumerate() {
            match lexeme.token_text() {
                "fn" if depth == 0 => definition = Some(index + 1),
                "const" if depth == 0 => constants.push(index + 1),
                "{" | "#{" => depth += 1,
                "}" => {
                    depth = depth.saturating_sub(1);
                    let start = definition.take_if(|_| depth == 0);
                    functions.extend(start.and_then(|it| Function::new(&lexemes, it..index)));
                }
                _ => {}
            }
        }
        let mut definitions: BTreeMap<String, Vec<Range<usize>>> = BTreeMap::new();
        let bodies = functions.iter().map(|it: &Function| (it.name.token_text(), it.body.clone()));
        let values = constants.iter().map(|start| {
            let length = lexemes[*start..].iter().take_while(|it| it.token_text() != ";").count();
            (token_text_at(&lexemes, *start), *start..start + length)
        });
        for (name, range) in bodies.chain(values) {
            definitions.entry(name.to_owned()).or_default().push(range);
        }
        let mut calls: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (index, pair) in lexemes.windows(2).enumerate() {
            if pair[0].kind == Kind::Name && matches!(pair[1].token_text(), "(" | "()") {
                calls.entry(pair[0].text.clone()).or_default().push(index);
            }
        }
        Self {
            calls,
            closing: closing_tokens(&lexemes),
            lexemes,
            functions,
            constants,
            definitions,
        }
    }

    /// Returns the function whose body contains the token at `index`.
    pub(super) fn function_at(&self, index: usize) -> Option<&Function> {
        self.next_function(index).filter(|it| it.body.contains(&index))
    }

    pub(super) fn next_function(&self, index: usize) -> Option<&Function> {
        self.functions.get(self.functions.partition_point(|it| it.body.end <= index))
    }

    /// True if the token at `index` is part of a function signature.
    pub(super) fn is_in_signature(&self, index: usize) -> bool {
        self.next_function(index).is_some_and(|it| (it.start..it.body.start).contains(&index))
    }

    /// Returns the estimated stack usage of the function that contains the token at `index`, or 0
    /// for a top-level token.
    pub(super) fn nesting_cost_at(&self, index: usize) -> u32 {
        self.function_at(index).map_or(0, |it| it.nesting_cost)
    }

    /// True if the script defines a function with this name and number of parameters.
    pub(crate) fn has_function(&self, name: &str, parameters: usize) -> bool {
        let is_match = |body: &Range<usize>| {
            self.function_at(body.start)
                .is_some_and(|it| it.name.text == name && it.parameters.len() == parameters)
        };
        self.definitions.get(name).is_some_and(|bodies| bodies.iter().any(is_match))
    }

    /// The name of a function's parameter.
    pub(crate) fn parameter(&self, function: &str, position: usize) -> Option<&str> {
        let body = self.definitions.get(function)?.first()?;
        self.function_at(body.start)?.parameters.get(position).map(String::as_str)
    }

    pub(crate) fn body(&self, function: &Function) -> &[Lexeme] {
        &self.lexemes[function.body.clone()]
    }

    /// The line numbers of a function.
    pub(crate) fn lines(&self, function: &Function) -> Range<u32> {
        function.name.line..self.lexemes[function.body.end - 1].line + 1
    }

    /// The lines of the helpers that do not use `this`, and so only do what their caller decided.
    pub(crate) fn stateless_helpers(&self) -> Vec<Range<u32>> {
        let helpers = self.functions.iter().filter(|function| {
            let mut body = self.lexemes[function.body.clone()].iter();
            !function.name.text.starts_with("on_") && body.all(|it| it.token_text() != "this")
        });
        helpers.map(|function| self.lines(function)).collect()
    }

    /// True if a function or constant has this name.
    pub(crate) fn defines(&self, name: &str) -> bool {
        self.definitions.contains_key(name)
    }

    /// The names of the top-level constants.
    pub(crate) fn constants(&self) -> impl Iterator<Item = &Lexeme> {
        self.constants.iter().filter_map(|index| self.lexemes.get(*index))
    }

    /// Creates a diagnostic at the first token that matches `text`. The search starts at the
    /// definition of `constant`.
    pub(crate) fn error_in_constant(
        &self,
        constant: &str,
        text: &str,
        message: Localized,
    ) -> Diagnostic {
        let start = self.constants.iter().find(|it| token_text_at(&self.lexemes, **it) == constant);
        let rest = start.map_or(&[][..], |start| &self.lexemes[*start..]);
        match rest.iter().find(|lexeme| lexeme.text == text).or(rest.first()) {
            Some(lexeme) => lexeme.error(message),
            None => message.at(0, 0),
        }
    }

    /// Returns every string literal that directly follows the name `first` and one of the symbols
    /// in `second`, as in `set_timer("ping"`.
    pub(crate) fn strings_after<'a>(
        &'a self,
        first: &'a str,
        second: &'a [&str],
    ) -> impl Iterator<Item = &'a str> {
        let matches = move |it: &&[Lexeme]| {
            it[0].text == first
                && second.contains(&it[1].token_text())
                && it[2].kind == Kind::String
        };
        self.lexemes.windows(3).filter(matches).map(|it| it[2].text.as_str())
    }

    /// True if the script calls a function with this name.
    pub(crate) fn calls(&self, name: &str) -> bool {
        self.calls.contains_key(name)
    }

    /// Returns the names that occur outside of function signatures.
    pub(crate) fn used_names(&self) -> BTreeSet<&str> {
        let names = self.lexemes.iter().enumerate().filter(|(_, it)| it.kind == Kind::Name);
        let uses = names.filter(|(index, _)| !self.is_in_signature(*index));
        uses.map(|(_, name)| name.token_text()).collect()
    }

    /// True if some call of this function may pass several arguments, counting the receiver of a
    /// method call.
    pub(crate) fn calls_with_several_arguments(&self, name: &str) -> bool {
        let text = |index| token_text_at(&self.lexemes, index);
        let has_comma = |parenthesis: usize| {
            let mut depth = 0;
            for lexeme in &self.lexemes[parenthesis..] {
                match lexeme.token_text() {
                    "(" => depth += 1,
                    ")" if depth == 1 => break,
                    ")" => depth -= 1,
                    "," if depth == 1 => return true,
                    _ => {}
                }
            }
            false
        };
        let mut calls =
            (1..self.lexemes.len()).filter(|it| text(*it) == name && text(it + 1) == "(");
        calls.any(|call| text(call - 1) == "." || has_comma(call + 1))
    }

    /// Returns the index of each single token that a call passes as this argument.
    pub(crate) fn plain_arguments(&self, function: &str, position: usize) -> Vec<usize> {
        let text = |index: usize| token_text_at(&self.lexemes, index);
        let mut arguments = Vec::new();
        for &name in self.calls.get(function).into_iter().flatten() {
            if self.is_in_signature(name) {
                continue;
            }
            let mut index = name + 2;
            let mut commas = 0;
            while commas < position && index < self.closing[name + 1] {
                commas += usize::from(text(index) == ",");
                index = self.closing[index] + 1;
            }
            if index < self.closing[name + 1] && matches!(text(index + 1), "," | ")") {
                arguments.push(index);
            }
        }
        arguments
    }

    /// Returns the strings that reach a function's first argument, directly or through constants
    /// and the parameters of helpers.
    pub(crate) fn first_arguments(&self, function: &str) -> Vec<&str> {
        let mut strings = Vec::new();
        let mut visited = BTreeSet::new();
        let mut arguments = self.plain_arguments(function, 0);
        let mut next = 0;
        while let Some(&index) = arguments.get(next) {
            next += 1;
            let Lexeme { kind, text, .. } = &self.lexemes[index];
            if *kind == Kind::String {
                strings.push(text.as_str());
            } else if let Some(helper) = self.function_at(index)
                && let Some(position) = helper.parameters.iter().position(|name| name == text)
            {
                if visited.insert((helper.start, position)) {
                    arguments.extend(self.plain_arguments(&helper.name.text, position));
                }
            } else if let Some([range]) = self.definitions.get(text).map(Vec::as_slice)
                && let [_, _, value] = &self.lexemes[range.clone()]
                && value.kind == Kind::String
            {
                strings.push(&value.text);
            }
        }
        strings
    }

    /// Returns a function and all functions that it uses directly or indirectly.
    pub(crate) fn functions_reachable_from(&self, function: &Function) -> Vec<&Function> {
        let names = self.reachable_from(function).into_iter().map(Lexeme::token_text);
        let names: BTreeSet<_> = names.filter(|name| self.defines(name)).collect();
        let is_used =
            |other: &&Function| other.start == function.start || names.contains(&*other.name.text);
        self.functions.iter().filter(is_used).collect()
    }

    /// Returns the tokens of a function's body, plus those of every function and constant that it
    /// uses directly or indirectly.
    pub(crate) fn reachable_from(&self, function: &Function) -> Vec<&Lexeme> {
        let mut reachable: Vec<&Lexeme> = self.lexemes[function.body.clone()].iter().collect();
        let mut visited = BTreeSet::from([function.name.token_text()]);
        let mut next = 0;
        while let Some(lexeme) = reachable.get(next).copied() {
            next += 1;
            if lexeme.kind != Kind::Name || !visited.insert(lexeme.token_text()) {
                continue;
            }
            let ranges = self.definitions.get(&lexeme.text).into_iter().flatten();
            reachable.extend(ranges.flat_map(|range| &self.lexemes[range.clone()]));
        }
        reachable
    }
}

impl Function {
    /// Parses the definition in `range`, which starts after `fn` and ends before the closing brace.
    fn new(lexemes: &[Lexeme], range: Range<usize>) -> Option<Self> {
        let brace = range.clone().find(|index| token_text_at(lexemes, *index) == "{")?;
        let mut names = lexemes[range.start..brace].iter().filter(|it| it.kind == Kind::Name);
        let name = names.next()?.clone();
        let parameters = names.map(|parameter| parameter.text.clone()).collect();
        let body = brace..range.end + 1;
        let nesting_cost = nesting_cost(&lexemes[body.clone()]);
        Some(Self { name, parameters, start: range.start, body, nesting_cost })
    }
}
