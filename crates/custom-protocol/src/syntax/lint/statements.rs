//! Finds statements whose result is lost.

use super::{Access, Code, MUTATORS, PROCEDURES};
use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::names::API_FUNCTIONS;
use crate::syntax::Kind;
use crate::syntax::advice::instead_of;

/// The number of accesses to examine. Each may need a pass over the code.
const ACCESSES_MAX: usize = 2_000;

/// A parameter or a local variable.
struct Variable<'a> {
    /// The name in the function's signature, or after `let` or `for`.
    declaration: &'a Access<'a>,
    is_parameter: bool,
    /// Every access in the function that starts with the same name.
    uses: Vec<&'a Access<'a>>,
}

impl Code<'_> {
    fn handler_accesses(&self) -> impl Iterator<Item = &Access<'_>> {
        self.accesses.iter().filter(|it| self.in_handler(it.start)).take(ACCESSES_MAX)
    }

    pub(super) fn useless_statements(&self) -> impl Iterator<Item = Diagnostic> {
        self.handler_accesses()
            .filter_map(|it| Some(self.outline.lexemes[it.start].error(self.useless(it)?)))
    }

    fn useless(&self, access: &Access<'_>) -> Option<Localized> {
        let &Access { start, end, ref path, next: name } = access;
        let is_built_in = self.text(end) == "." && !self.outline.defines(name);
        Some(match [name, self.text(end + 1), self.text(end + 2)] {
            ["=" | "??", "{", "}"] => {
                localized!("`{{}}` is an empty block, whose value is `()`; an empty map is `#{{}}`")
            }
            ["=", "+", _] => localized!("`=+` assigns the value; to add it, write `+=`"),
            ["==", ..] if self.is_discarded(start) => {
                localized!("the result of this comparison is not used; to assign, write `=`")
            }
            ["+" | "-" | "??" | "extract" | "filter", ..] if self.is_discarded(start) => {
                localized!("`{name}` returns a new value, which is not used; assign it with `=`")
            }
            ["<" | "<=" | ">" | ">=", ..] | ["==", "majority", _] if self.is_array(path) => {
                localized!(
                    "`{name}` is an array, so this comparison is always false; compare its `len()` \
                     or an element",
                    name = path.join(".")
                )
            }
            [">=" | "<=", ..] if self.steps_down_in_own_term(access) => localized!(
                "`{name}` is also true in the node's own term, so every current message resets its \
                 role or vote; do that only for a higher term"
            ),
            [",", ..] if self.is_copied_receiver(access) => {
                let (method, field) = (self.before(start - 1), access.source_text());
                instead_of(&format!("{method}({field}, …)"), &format!("{field}.{method}(…)"))
            }
            [",", "from", ")"] if self.text(start.wrapping_sub(2)) == "on_message" => {
                instead_of("on_message(msg, from)", "on_message(from, msg)")
            }
            [",", ..] if self.continues_after_redirect(start) => {
                localized!("`redirect` does not end the handler; write `return redirect(…);`")
            }
            [",", ..]
                if matches!(path[..], ["i" | "index"])
                    && self.text(start.wrapping_sub(2)) == "for" =>
            {
                instead_of("for (i, x) in array", "for (x, i) in array")
            }
            _ if self.changes_call_result(access) => {
                localized!("`{name}()` returns a copy, so this change is lost; change the field")
            }
            ["=", "filled", "("]
                if self.text(end + 4) == ","
                    && self.outline.lexemes[end + 3].integer == Some(0) =>
            {
                instead_of("filled(value, length)", "filled(length, value)")
            }
            ["{", ..] if *path == ["msg"] && self.before(start) == "switch" => {
                instead_of("switch msg", "switch msg.type")
            }
            _ if !is_built_in => return None,
            _ if self.before(start) == "=" && PROCEDURES.contains(&name) => localized!(
                "`{name}` changes its receiver and returns `()`; call it without assigning the \
                 result"
            ),
            _ if *path == ["this"] && name != "execute" && API_FUNCTIONS.contains(&name) => {
                localized!("`{name}` is not a method; call it without `this.`")
            }
            _ => return None,
        })
    }

    /// True for `if msg.term >= this.disk.term { … }` if the block resets the role or the vote, and
    /// `on_message` has not yet looked at the message's type.
    fn steps_down_in_own_term(&self, left: &Access<'_>) -> bool {
        let Some(function) = self.outline.function_at(left.start) else { return false };
        let right = self.access(left.end + 1).filter(|it| it.next == "{");
        let Some(right) = right.filter(|_| self.before(left.start) == "if") else { return false };
        let (theirs, own) = if left.next == ">=" { (left, &right) } else { (&right, left) };
        let word = |index: usize| self.outline.lexemes.get(index).map_or("", |it| &it.text);
        let mut block = right.end..self.closing[right.end];
        function.name.text == "on_message"
            && matches!(theirs.path[..], [_, "term"])
            && own.path == ["this", "disk", "term"]
            && !(function.body.start..block.end).any(|it| word(it) == "type")
            && !block.clone().any(|it| word(it) == "if")
            && block.any(|it| {
                matches!(word(it), "follower" | "voted_for") || self.outline.defines(word(it))
            })
    }

    /// True for the field in `push(this.votes, from)`, which is passed as a copy.
    fn is_copied_receiver(&self, access: &Access<'_>) -> bool {
        let call = access.start.wrapping_sub(2);
        let name = self.text(call);
        matches!(access.path[..], ["this", _, ..])
            && self.before(access.start) == "("
            && self.before(call) != "."
            && matches!(name, "push" | "truncate" | "insert" | "remove" | "execute")
            && !self.outline.defines(name)
    }

    /// True for the request in `if … { redirect(request, leader); }`, if the handler then goes on.
    fn continues_after_redirect(&self, request: usize) -> bool {
        let Some(block) = request.checked_sub(3) else { return false };
        let after = self.closing[block] + 1;
        [self.text(block), self.text(block + 1)] == ["{", "redirect"]
            && self.before(block) != "else"
            && self.closing[block + 2] + 3 == after
            && matches!(self.text(after), "this" | "let")
            && self.find_sibling(after, "return").is_none()
    }

    /// True for `this.entries().push(entry)`, where the script defines `entries`.
    fn changes_call_result(&self, access: &Access<'_>) -> bool {
        let after_call = self.closing.get(access.end + 2).map_or(0, |it| it + 1);
        access.path == ["this"]
            && self.outline.defines(access.next)
            && self.text(after_call) == "."
            && PROCEDURES.contains(&self.text(after_call + 1))
    }

    fn is_array(&self, path: &[&str]) -> bool {
        let writes = self.accesses.iter().filter(|it| it.next == "=" && it.path == path);
        let is_literal = |start: usize| {
            let bracket = start + usize::from(self.text(start) == "filled");
            matches!(self.text(start), "[" | "filled")
                && self.closing.get(bracket).is_some_and(|it| self.text(it + 1) == ";")
        };
        matches!(path, ["this", _]) && writes.map(|it| is_literal(it.end + 1)).min() == Some(true)
    }

    fn starts_statement(&self, index: usize) -> bool {
        matches!(self.before(index), ";" | "{" | "}")
    }

    /// True if a statement starts here, and its value is not used. Even with a semicolon, the last
    /// statement of a function provides its result.
    fn is_discarded(&self, start: usize) -> bool {
        let end = self.starts_statement(start).then(|| self.find_sibling(start, ";")).flatten();
        let Some((end, function)) = end.zip(self.outline.function_at(start)) else { return false };
        let mut calls = self.tokens(Kind::Name).filter(|it| self.text(*it) == function.name.text);
        let ignores_result = |name: usize| {
            let call = name.saturating_sub(if self.before(name) == "." { 2 } else { 0 });
            let after = self.closing.get(name + 1).map_or("", |it| self.text(it + 1));
            matches!(self.before(call), "fn" | "=>") || self.starts_statement(call) && after == ";"
        };
        !(start..end).any(|it| matches!(self.text(it), "&&" | "||" | "return" | "throw"))
            && (self.text(end + 1) != "}" || calls.all(ignores_result))
    }

    pub(super) fn lost_changes(&self) -> impl Iterator<Item = Diagnostic> {
        let changes = self.handler_accesses().filter(|it| it.is_change() && it.path[0] != "this");
        changes.filter_map(|it| Some(self.outline.lexemes[it.start].error(self.lost_change(it)?)))
    }

    /// Warns about a change to a variable that was meant for something else. Rhai copies a value
    /// when it is assigned or passed, so changing the variable leaves the original as it was.
    fn lost_change(&self, change: &Access<'_>) -> Option<Localized> {
        let name = change.path[0];
        let variable = self.changed_variable(change)?;

        // A `let` does not change the variable, but declares another one.
        if self.before(change.start) == "let" {
            if !self.is_unused_shadow(change, &variable) {
                return None;
            }
            return Some(localized!(
                "`let` declares a second `{name}`; to change the first one, omit `let`"
            ));
        }

        if let Some(field) = self.copied_field(variable.declaration) {
            if self.is_never_read(change, &variable) || self.is_meant_for(field, change, &variable)
            {
                return Some(localized!(
                    "this changes only `{name}`, which holds a copy; change `{original}` itself, \
                     or store the copy back",
                    original = field.source_text()
                ));
            }
        } else if variable.is_parameter && self.is_never_read(change, &variable) {
            return Some(localized!(
                "this changes only `{name}`, which is a copy of the argument; return it, or change \
                 a field of `this`"
            ));
        }
        None
    }

    /// The variable that a change starts with, if its function has declared it earlier.
    fn changed_variable(&self, change: &Access<'_>) -> Option<Variable<'_>> {
        let function = self.outline.function_at(change.start)?;
        let scope = function.start..function.body.end;
        let is_use = |access: &&Access<'_>| {
            scope.contains(&access.start) && access.path[0] == change.path[0]
        };
        let uses: Vec<_> = self.accesses.iter().filter(is_use).collect();

        let is_parameter = |access: &Access<'_>| access.start < function.body.start;
        let declaration = *uses.iter().rfind(|access| {
            access.start < change.start
                && (is_parameter(access) || matches!(self.before(access.start), "let" | "for"))
        })?;
        Some(Variable { declaration, is_parameter: is_parameter(declaration), uses })
    }

    /// True if a `let` in an inner block hides the variable, and that block never uses the new one.
    fn is_unused_shadow(&self, shadow: &Access<'_>, variable: &Variable<'_>) -> bool {
        let (Some(statement_end), Some(inner_end), Some(outer_end)) = (
            self.find_sibling(shadow.start, ";"),
            self.block_end(shadow.start),
            self.block_end(variable.declaration.start),
        ) else {
            return false;
        };
        let rest_of_block = statement_end..=inner_end;
        inner_end < outer_end
            && !variable.uses.iter().any(|access| rest_of_block.contains(&access.start))
    }

    /// The last token before the closing brace of the block that contains the token at `index`.
    fn block_end(&self, index: usize) -> Option<usize> {
        Some(self.closing[self.siblings(index).last()?])
    }

    /// The field of `this` that a declaration copies, as in `let votes = this.votes;` or
    /// `for entry in this.log { … }`.
    fn copied_field(&self, declaration: &Access<'_>) -> Option<&Access<'_>> {
        let value = self.accesses.iter().find(|access| access.start == declaration.end + 1)?;
        let is_whole_value = matches!(self.text(value.end), ";" | "??" | "{");
        (is_whole_value && value.path[0] == "this").then_some(value)
    }

    /// True if no code reads the changed variable, or the result of the method that changes it.
    fn is_never_read(&self, change: &Access<'_>, variable: &Variable<'_>) -> bool {
        let uses_result = MUTATORS.contains(&change.next) && !self.is_discarded(change.start);
        !uses_result
            && self.uses_after(change, variable).iter().all(|access| access.start == change.start)
    }

    /// True if a change to a copy should have updated `field`, although later code reads the copy.
    fn is_meant_for(&self, field: &Access<'_>, change: &Access<'_>, copy: &Variable<'_>) -> bool {
        // A scratch copy is read too, but then other code maintains the original.
        if self.is_updated(&field.path) {
            return false;
        }

        // Code that uses the copy as a whole may store it back or return it.
        let changes_part = change.path.len() > 1 || matches!(change.next, "push" | "execute");
        let uses_part = |access: &&Access<'_>| {
            access.path.len() > 1 || matches!(access.next, "len" | "push" | "contains" | "execute")
        };
        changes_part && self.uses_after(change, copy).iter().all(uses_part)
    }

    /// The uses of a variable that can run after a change. In a loop or a closure, those include
    /// earlier lines and the change itself.
    fn uses_after<'v>(&self, change: &Access<'_>, variable: &Variable<'v>) -> Vec<&'v Access<'v>> {
        let repeats_change = |index: &usize| {
            matches!(self.text(*index), "for" | "while" | "loop" | "do" | "|")
                && self
                    .find_sibling(*index, "{")
                    .is_none_or(|body| self.closing[body] > change.start)
        };
        let outermost_loop = (variable.declaration.start..change.start).find(repeats_change);
        let start = outermost_loop.unwrap_or(change.start);
        variable.uses.iter().copied().filter(|access| access.start > start).collect()
    }

    /// True if the code changes this field other than by assigning a literal.
    fn is_updated(&self, path: &[&str]) -> bool {
        self.accesses.iter().filter(|it| it.is_change() && it.path.starts_with(path)).any(|it| {
            let mut value =
                self.siblings(it.end).map(|it| self.text(it)).take_while(|it| *it != ";");
            let is_reset = matches!(self.text(it.end + 1), "[" | "#{" | "filled");
            it.path != path || it.next != "=" || !(is_reset || value.any(|it| it == "??"))
        })
    }
}
