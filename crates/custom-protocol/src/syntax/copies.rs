//! Inserts calls that meter every value that a script copies or creates.
//!
//! Rhai counts an expression as one operation, even if it copies a long log.
//!
//! | Source | Instrumented |
//! |---|---|
//! | `f(this.log)` | `f(this.log.__copy())` |
//! | `this.term + 1` | `(__hook7 ?? this.term.__copy()) + 1`, where `__hook7` reads the field |
//! | `log.extract(1)` | `log.extract(1).__result()` |
//! | `pop(log)` | `(log.__size() ?? pop(log).__result())` |
//! | `log.all(\|x\| …)` | `log.all(\|x\| { x.__size(); … })` |
//!
//! Most variables are only ever read as a whole. For those, the sandbox's variable resolver meters
//! each read, which is faster than inserting a call.
//!
//! An ordering comparison with `()` is silently false, which hides a misspelled field. Rhai does
//! not let us override these operators without slowing down all others, so their operands are
//! marked instead. The marks add no operations, and therefore cannot change the outcome of a run.

use std::ops::Range;

use super::instrument::{Hook, Scanner, is_assignment};
use super::path::{Path, PathSegment};
use super::{Kind, Lexeme, token_text_at};

/// The method that returns a copy of its receiver and meters the copy.
pub(crate) const COPY_METHOD: &str = "__copy";
/// Like [`COPY_METHOD`], for an operand of an ordering comparison.
pub(crate) const OPERAND_METHOD: &str = "__operand";
/// A variable that is an operand of an ordering comparison is renamed to `__operandLINE_NAME`,
/// unless [`OPERAND_METHOD`] is called on it.
pub(crate) const OPERAND_PREFIX: &str = "__operand";
/// The method that meters a temporary value and returns it.
pub(crate) const RESULT_METHOD: &str = "__result";
/// The method that meters the size of its receiver and returns `()`.
pub(crate) const SIZE_METHOD: &str = "__size";

/// The maximum number of tokens in an unmetered literal. Larger literals are metered because Rhai
/// can build a constant literal in one operation.
const UNMETERED_TOKENS_MAX: usize = 100;
/// Built-in functions that return a small value and do not store or modify their arguments.
const QUERIES: &[&str] = &[
    "contains",
    "is_empty",
    "len",
    "majority",
    "max",
    "me",
    "min",
    "name",
    "node_count",
    "type_of",
];
/// Built-in functions that have side effects and return a small value.
const EFFECT_FUNCTIONS: &[&str] = &["broadcast", "deliver", "print", "push", "send", "set_timer"];
/// Built-in methods that do not modify their receiver, in addition to those in [`QUERIES`].
const READ_ONLY_METHODS: &[&str] =
    &["all", "extract", "filter", "find", "get", "index_of", "keys", "map", "some", "values"];
const OPERATORS: &[&str] =
    &["==", "!=", "<", "<=", ">", ">=", "+", "-", "*", "/", "%", "&&", "||", "!", "..", "..="];

/// The set of variables that appear in a field access, an index expression, a method call or a
/// compound assignment anywhere in the script. Accessing such a variable does not always copy it.
///
/// The set is queried on every variable access, so it is implemented as a Bloom filter. A false
/// positive is harmless: the variable is then metered by inserted calls instead of by the resolver.
pub(crate) struct MeteredVariables([bool; 1 << u8::BITS]);

impl MeteredVariables {
    pub(super) fn new(lexemes: &[Lexeme]) -> Self {
        let mut slots = [false; _];
        for (index, lexeme) in lexemes.iter().enumerate() {
            let next = token_text_at(lexemes, index + 1);
            slots[Self::slot(&lexeme.text)] |= lexeme.kind == Kind::Name
                && !is_dot(token_text_at(lexemes, index.wrapping_sub(1)))
                && (matches!(next, "." | "?." | "[" | "?[")
                    || (is_assignment(next) && next != "="));
        }
        Self(slots)
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0[Self::slot(name)]
    }

    fn slot(name: &str) -> usize {
        name.bytes().fold(0_u8, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte)).into()
    }
}

/// Maps the index of each opening delimiter to the index of the matching closing delimiter. All
/// other indexes map to themselves.
pub(super) fn closing_tokens(lexemes: &[Lexeme]) -> Vec<usize> {
    let (mut closing, mut open): (Vec<usize>, _) = ((0..lexemes.len()).collect(), Vec::new());
    for (index, lexeme) in lexemes.iter().enumerate() {
        match lexeme.token_text() {
            "{" | "#{" | "(" | "[" | "?[" => open.push(index),
            "}" | ")" | "]" => open.pop().into_iter().for_each(|start| closing[start] = index),
            _ => {}
        }
    }
    closing
}

pub(super) fn is_dot(symbol: &str) -> bool {
    matches!(symbol, "." | "?.")
}

impl Scanner<'_> {
    /// Instruments the expression that starts at `index`.
    pub(super) fn meter_copies(&mut self, index: usize) {
        let (previous, next) = (self.text_before(index, 1), self.token_text(index + 1));
        match self.token_text(index) {
            "#{" => self.meter_literal(index),
            "[" if !self.follows_operand(index) => self.meter_literal(index),
            _ if self.lexemes[index].kind != Kind::Name || self.is_declaration(index) => {}
            _ if matches!(next, "(" | "()") => self.meter_call(index),
            // `f!()` runs in the scope of its caller.
            _ if next == "!" => self.record_mutation(index),
            _ if is_dot(previous) || next == ":" => {}
            _ => self.meter_variable(index),
        }
    }

    fn is_declaration(&self, index: usize) -> bool {
        let is_loop_variable = match (self.text_before(index, 1), self.token_text(index + 1)) {
            ("(", ",") => self.text_before(index, 2) == "for",
            (",", ")") => self.text_before(index, 4) == "for",
            _ => false,
        };
        is_loop_variable
            || matches!(self.text_before(index, 1), "let" | "const" | "for")
            || self.outline.is_in_signature(index)
            || self.is_closure_parameter()
    }

    fn is_built_in(&self, name: &str, names: &[&str]) -> bool {
        names.contains(&name) && !self.outline.defines(name)
    }

    fn meter_literal(&mut self, start: usize) {
        let end = self.closing[start];
        // The pattern of a `switch` case must remain a literal.
        if end - start > UNMETERED_TOKENS_MAX
            && !matches!(self.token_text(end + 1), "=>" | "|" | "if")
        {
            self.insert(end, true, format!(".{RESULT_METHOD}()"));
        }
    }

    fn meter_call(&mut self, index: usize) {
        let (name, end) = (self.token_text(index), self.closing[index + 1]);
        let is_method = is_dot(self.text_before(index, 1));
        let arguments = self.count_arguments(index + 1);
        let is_small = self.is_built_in(name, QUERIES) || self.is_built_in(name, EFFECT_FUNCTIONS);
        if !is_small && !self.outline.has_function(name, arguments) {
            self.insert(end, true, format!(".{RESULT_METHOD}()"));
        }
        if !is_method && self.is_passed_by_reference(index + 2) {
            let variable = self.token_text(index + 2);
            if variable == "this" || self.metered_variables.contains(variable) {
                self.insert(index, false, format!("({variable}.{SIZE_METHOD}() ?? "));
                self.insert(end, true, ")".to_owned());
            }
        }
    }

    fn count_arguments(&self, open: usize) -> usize {
        let (mut index, end) = (open + 1, self.closing[open]);
        let mut count = usize::from(index < end);
        while index + 1 < end {
            count += usize::from(self.token_text(index) == ",");
            index = self.closing[index] + 1;
        }
        count
    }

    /// True if the token is the first argument of a built-in function that may modify that
    /// argument, as in `push(log, entry)`.
    fn is_passed_by_reference(&self, index: usize) -> bool {
        let is_name =
            |index: usize| self.lexemes.get(index).is_some_and(|it| it.kind == Kind::Name);
        let function = self.text_before(index, 2);
        self.text_before(index, 1) == "("
            && is_name(index)
            && matches!(self.token_text(index + 1), "," | ")")
            && is_name(index.wrapping_sub(2))
            && !is_dot(self.text_before(index, 3))
            && !self.is_built_in(function, QUERIES)
            && !self.outline.has_function(function, self.count_arguments(index - 1))
    }

    /// Instruments an access to a variable or `this`, including any field accesses and indexing.
    ///
    /// An access is a reference if it is assigned to, receives a method call or is passed by
    /// reference. A reference may modify the variable, and any other access copies a value.
    fn meter_variable(&mut self, start: usize) {
        let end = self.chain_end(start);
        let next = self.token_text(end + 1);
        let method = is_dot(next).then_some(end + 2);
        let is_reference =
            is_assignment(next) || method.is_some() || self.is_passed_by_reference(start);

        if !is_reference {
            self.meter_copy(start, end);
            self.hook_read(start, end);
            return;
        }

        let only_reads = method.is_some_and(|method| self.is_read_only(self.token_text(method)));
        if !only_reads && self.is_first_parameter(start) {
            self.record_mutation(start);
        }

        // A hook can also read `len()`, which is the only call that a path may contain.
        if let Some(method) = method
            && self.is_length(method)
        {
            let parentheses = method + 1;
            self.hook_read(start, parentheses);
        }
    }

    fn is_read_only(&self, method: &str) -> bool {
        self.is_built_in(method, QUERIES) || self.is_built_in(method, READ_ONLY_METHODS)
    }

    /// True if the token names the first parameter of the function that contains it.
    fn is_first_parameter(&self, index: usize) -> bool {
        let function = self.outline.function_at(index);
        let parameter = function.and_then(|function| function.parameters.first());
        parameter.is_some_and(|parameter| parameter == self.token_text(index))
    }

    /// Meters the copy that the tokens `start..=end` make, unless the variable resolver does, and
    /// marks an operand of an ordering comparison.
    fn meter_copy(&mut self, start: usize, end: usize) {
        let name = self.token_text(start);
        let is_ordered = self.is_ordering_operand(start, end);
        // Copying a constant also clears its read-only flag.
        let is_escaping_constant = !self.is_consumed(start, end) && self.outline.defines(name);
        let needs_call = end > start
            || name == "this"
            || is_escaping_constant
            || self.metered_variables.contains(name);

        if needs_call {
            let method = if is_ordered { OPERAND_METHOD } else { COPY_METHOD };
            self.insert(end, true, format!(".{method}()"));
        } else if is_ordered && !self.is_in_closure() {
            self.insert(start, false, format!("{OPERAND_PREFIX}{}_", self.lexemes[start].line));
        }
    }

    /// Lets a hook read the tokens `start..=end`, if they are a path that no other hook covers.
    fn hook_read(&mut self, start: usize, end: usize) {
        let is_bare_variable = end == start;
        let is_covered = start < self.path_end;
        // Hooks cannot be used in a closure, because the closure would capture the hook variable.
        if is_bare_variable || is_covered || self.is_in_closure() {
            return;
        }

        let is_consumed = self.is_consumed(start, end);
        let is_element = !is_consumed && self.is_element(start, end);
        if (is_consumed || is_element)
            && let Some(path) = self.path(start..end + 1)
        {
            self.insert_read(start, end, Hook { probe: None, path: Some(path), is_element });
            self.path_end = end + 1;
        }
    }

    /// True if the expression is an operand of `<`, `<=`, `>` or `>=`.
    fn is_ordering_operand(&self, start: usize, end: usize) -> bool {
        let neighbors = [self.text_before(start, 1), self.token_text(end + 1)];
        // `??` and string concatenation bind more tightly, and accept `()`.
        !matches!(neighbors, ["+", _] | [_, "+" | "??"])
            && neighbors.iter().any(|symbol| matches!(*symbol, "<" | "<=" | ">" | ">="))
    }

    fn record_mutation(&mut self, index: usize) {
        self.mutating_functions
            .extend(self.outline.function_at(index).map(|it| it.name.text.clone()));
    }

    /// Returns the index of the last token in the access chain that begins at `start`. The chain
    /// ends before the first method call.
    fn chain_end(&self, start: usize) -> usize {
        let mut end = start;
        loop {
            end = match self.token_text(end + 1) {
                "[" | "?[" => self.closing[end + 1],
                "." | "?." if !matches!(self.token_text(end + 3), "(" | "()") => end + 2,
                _ => return end,
            };
        }
    }

    /// True if the token at `index` starts a `len()` call that ends an access chain.
    fn is_length(&self, index: usize) -> bool {
        self.is_built_in(self.token_text(index), &["len"])
            && self.token_text(index + 1) == "()"
            && !matches!(self.token_text(index + 2), "." | "?." | "[" | "?[")
    }

    /// True if the expression's value never escapes into an array or a map. This matters because
    /// Rhai marks a hook's result as read-only, and clears the flag only on assignment.
    fn is_consumed(&self, start: usize, end: usize) -> bool {
        let (previous, next) = (self.text_before(start, 1), self.token_text(end + 1));
        OPERATORS.contains(&previous)
            || OPERATORS.contains(&next)
            || matches!(previous, "if" | "while" | "switch" | "=")
            || matches!(next, "in" | "!in")
            || (previous == "[" && next == "]" && self.follows_operand(start - 1))
            || (start > 1 && self.lexemes[start - 2].kind == Kind::Template && next == "}")
    }

    /// True if the expression is a call argument, an array element or a map value.
    fn is_element(&self, start: usize, end: usize) -> bool {
        let is_list = |open: usize| match self.token_text(open) {
            "(" => self.lexemes.get(open.wrapping_sub(1)).is_some_and(|it| it.kind == Kind::Name),
            symbol => matches!(symbol, "[" | "#{"),
        };
        matches!(self.text_before(start, 1), "(" | "[" | "," | ":")
            && matches!(self.token_text(end + 1), ")" | "]" | "}" | ",")
            && self.group_start().is_some_and(is_list)
    }

    /// Parses the tokens as an access path, such as `this.log[i].term`.
    fn path(&self, tokens: Range<usize>) -> Option<Path> {
        let (root, last) = (self.lexemes.get(tokens.start)?, self.lexemes.get(tokens.end - 1)?);
        if let (Some(offset), sign @ ("+" | "-")) = (last.integer, self.text_before(tokens.end, 2))
            && tokens.len() > 2
        {
            let offset = if sign == "+" { offset } else { offset.checked_neg()? };
            return Some(Path::Offset(self.path(tokens.start..tokens.end - 2)?.into(), offset));
        }
        let name = match root.kind {
            Kind::Name => (root.text != "this").then(|| root.text.as_str().into()),
            Kind::Literal if tokens.len() == 1 => return root.integer.map(Path::Integer),
            _ => return None,
        };
        let (mut steps, mut index) = (Vec::new(), tokens.start + 1);
        while index < tokens.end {
            let (step, length) = match self.token_text(index) {
                "." if self.is_length(index + 1) => (PathSegment::Length, 3),
                "." => (PathSegment::Field(self.token_text(index + 1).into()), 2),
                "[" => {
                    let end = self.closing[index];
                    (PathSegment::Index(self.path(index + 1..end)?), end + 1 - index)
                }
                _ => return None,
            };
            steps.push(step);
            index += length;
        }
        Some(Path::Chain(name, steps))
    }
}
