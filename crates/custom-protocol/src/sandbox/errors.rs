//! Converts Rhai errors into messages that explain the likely cause.

use quorate_core::{Language, tr};
use rhai::{AST, EvalAltResult, LexError, ParseError, ParseErrorType};

use crate::diagnostic::{Diagnostic, Localized, localized};
use crate::limits::CALL_DEPTH_MAX;
use crate::names::{API_FUNCTIONS, OPTIONAL_FUNCTIONS};
use crate::syntax::advice::{
    habit, instead_of, is_misspelling, lookalike, needs_call, syntax_habit, undefined_variable,
    working_call,
};
use crate::syntax::{Kind, Lexeme, line_and_column, open_bracket, token_text_at, unclosed_brace};
use crate::value::{format_dynamic, too_large};

pub(super) fn unknown_name(name: &str, script: &AST) -> Localized {
    let is_function = script.iter_functions().any(|it| it.name == name);
    if is_function { needs_call(name) } else { undefined_variable(name, &[], 0) }
}

/// Describes a parse error. `lexemes` contains the tokens that the parser has consumed.
///
/// The parser often stops some way after the mistake, so this tries the known causes in order. The
/// first that fits is reported, and the parser's own error is the last resort.
pub(super) fn syntax_error(error: &ParseError, source: &str, lexemes: &[Lexeme]) -> Diagnostic {
    let (line, column) = line_and_column(error.position());
    let index = lexemes.iter().position(|lexeme| (lexeme.line, lexeme.column) == (line, column));
    let failure = ParseFailure { error: error.err_type(), source, lexemes, line, column, index };

    find_lookalike(source, lexemes)
        .or_else(|| failure.undefined_variable())
        .or_else(|| failure.early_function_end())
        .or_else(|| failure.floor_division())
        .or_else(|| failure.foreign_syntax())
        .or_else(|| failure.nested_function())
        .or_else(|| failure.unexpected_end())
        .or_else(|| failure.missing_token())
        .unwrap_or_else(|| failure.description().at(line, column))
}

/// A parse error, and the place where the parser stopped.
struct ParseFailure<'a> {
    error: &'a ParseErrorType,
    source: &'a str,
    lexemes: &'a [Lexeme],
    line: u32,
    column: u32,
    /// The index of the token at that place, if there is one.
    index: Option<usize>,
}

impl ParseFailure<'_> {
    fn undefined_variable(&self) -> Option<Diagnostic> {
        let ParseErrorType::VariableUndefined(name) = self.error else { return None };
        let advice = undefined_variable(name, self.lexemes, self.index.unwrap_or(0));
        Some(advice.at(self.line, self.column))
    }

    /// Finds a `}` that closes the function, although the failing line continues its body.
    fn early_function_end(&self) -> Option<Diagnostic> {
        for (index, pair) in self.lexemes.windows(2).enumerate() {
            let (brace, next) = (&pair[0], &pair[1]);
            let is_top_level =
                next.column <= 1 || matches!(next.token_text(), ";" | "fn" | "const");
            let continues_body = next.line == self.line && !is_top_level;
            if brace.token_text() == "}"
                && continues_body
                && open_bracket(&self.lexemes[..=index]).is_none()
            {
                return Some(brace.error(localized!(
                    "this `}}` ends the function early; check for an extra `}}` or a missing `{{`"
                )));
            }
        }
        None
    }

    /// Recognizes Python's `//`, which turned the rest of an earlier line into a comment.
    fn floor_division(&self) -> Option<Diagnostic> {
        let previous = self.previous_token()?;
        if previous.line < self.line && is_floor_division(self.source, previous) {
            let advice = localized!("`//` starts a comment; to divide integers, write `/`");
            return Some(previous.error(advice));
        }
        None
    }

    /// Recognizes another language's syntax. A reserved word that is used as a name does not count.
    fn foreign_syntax(&self) -> Option<Diagnostic> {
        let is_name =
            matches!(self.previous_token().map(Lexeme::token_text), Some("let" | "." | "fn"));
        if is_name && matches!(self.error, ParseErrorType::Reserved(_)) {
            return None;
        }
        let advice = syntax_habit(self.source, self.line, self.column)?;
        Some(advice.at(self.line, self.column))
    }

    /// A function inside another one usually means that the first lacks a `}`.
    fn nested_function(&self) -> Option<Diagnostic> {
        let ParseErrorType::WrongFnDefinition = self.error else { return None };
        let brace = unclosed_brace(&self.lexemes[..self.index?])?;
        let line = self.line;
        Some(brace.error(localized!(
            "this `{{` is still open at the function on line {line}; add the missing `}}`, or move \
             that function to the top level"
        )))
    }

    /// The end of the source is after its last line, so this reports an earlier position.
    fn unexpected_end(&self) -> Option<Diagnostic> {
        let last = self.lexemes.last()?;
        let is_in_string =
            matches!(self.error, ParseErrorType::BadInput(LexError::UnterminatedString));
        if self.line <= last.line || is_in_string {
            return None;
        }
        Some(match unclosed_brace(self.lexemes) {
            Some(brace) => {
                brace.error(localized!("this `{{` is never closed; add the missing `}}`"))
            }
            None => last.error(self.description()),
        })
    }

    fn missing_token(&self) -> Option<Diagnostic> {
        let ParseErrorType::MissingToken(expected, _) = self.error else { return None };
        missing_token(expected, self.source, &self.lexemes[..=self.index?])
    }

    /// The parser's own error, in plainer words.
    fn description(&self) -> Localized {
        let found = self.index.map_or("", |index| self.lexemes[index].token_text());
        describe_syntax(self.error, found)
    }

    fn previous_token(&self) -> Option<&Lexeme> {
        self.lexemes[..self.index?].last()
    }
}

/// Finds a lookalike that the lexer rejected. The parser may blame the token before it instead.
fn find_lookalike(source: &str, lexemes: &[Lexeme]) -> Option<Diagnostic> {
    let rejected =
        lexemes.iter().find(|lexeme| lexeme.kind == Kind::Symbol && !lexeme.text.is_ascii())?;
    let line = source.lines().nth((rejected.line as usize).checked_sub(1)?)?;
    let character = line.chars().nth((rejected.column as usize).checked_sub(1)?)?;
    Some(rejected.error(lookalike(character)?))
}

/// True if the comment after the last token of a line is the rest of its statement.
fn is_floor_division(source: &str, last: &Lexeme) -> bool {
    let line = source.lines().nth((last.line as usize).saturating_sub(1)).unwrap_or_default();
    !matches!(last.token_text(), ";" | "{" | "}" | ",")
        && line.split_once("//").is_some_and(|(_, rest)| {
            rest.trim_end().ends_with([';', '{', '}', ',']) || rest.trim().parse::<u8>().is_ok()
        })
}

/// Rhai names one token that could come next, but inserting it is rarely the fix. The last of
/// `lexemes` is the token that it found instead.
fn missing_token(expected: &str, source: &str, lexemes: &[Lexeme]) -> Option<Diagnostic> {
    let (found, before) = lexemes.split_last()?;
    let (previous, input, open) = (before.last()?, found.token_text(), open_bracket(before));
    let bracket = open.map_or("", |it| token_text_at(before, it));
    let message = match (bracket, expected, input) {
        ("(" | "[", _, ";" | "{" | "}") | ("[" | "#{", _, ")") => {
            return Some(before[open?].error(localized!("this `{bracket}` is never closed")));
        }
        ("{", ";", ":") if open? + 2 == before.len() => {
            return Some(before[open?].error(instead_of("{ key: value }", "#{ key: value }")));
        }
        ("", ";", "{") if previous.text.ends_with(')') => {
            instead_of("name(a) { … }", "fn name(a) { … }")
        }
        ("#{", ":", _) => localized!("write each field of a map as `key: value`"),
        ("(", _, "=") => localized!(
            "`=` cannot appear in parentheses; compare with `==`, and pass arguments without names"
        ),
        ("{" | "#{", "," | "}", ";") => instead_of(";", ","),
        // The parser detects a missing separator only on the next line.
        ("{" | "", ";", _) | ("{" | "#{", "," | "}", _)
            if previous.line < found.line && found.kind != Kind::Symbol =>
        {
            let token = if expected == ";" { ";" } else { "," };
            let advice = syntax_habit(source, previous.line, previous.column).filter(|_| {
                previous.text == "pass"
                    || previous.kind == Kind::String && previous.text.starts_with('"')
            });
            let missing = || localized!("missing `{token}` at the end of this line");
            return Some(previous.error(advice.unwrap_or_else(missing)));
        }
        (_, "{", _) if found.kind != Kind::Symbol => return None,
        (_, ";" | "," | "{" | "}" | ")" | "]", _) if !input.is_empty() => {
            localized!("unexpected `{input}`")
        }
        _ => return None,
    };
    Some(found.error(message))
}

fn describe_syntax(error: &ParseErrorType, found: &str) -> Localized {
    match error {
        ParseErrorType::BadInput(LexError::ImproperSymbol(..)) if found == "=" => {
            localized!("`=` assigns; to compare, write `==`")
        }
        ParseErrorType::MissingToken(token, purpose) => Localized::new(&|language| {
            let expected = tr!(language, "expected `{token}`");
            // Rhai describes the purpose only in English.
            if language == Language::English { format!("{expected} {purpose}") } else { expected }
        }),
        ParseErrorType::UnexpectedEOF => {
            localized!("the code ends unexpectedly; check for a missing `}}` or `)`")
        }
        ParseErrorType::Reserved(input) if !input.starts_with(char::is_alphabetic) => {
            localized!("unexpected `{input}`")
        }
        ParseErrorType::Reserved(word) => {
            localized!("`{word}` is a reserved word, which cannot be used as a name or a statement")
        }
        ParseErrorType::AssignmentToConstant(name) => {
            localized!("the constant `{name}` cannot be changed")
        }
        ParseErrorType::FnDuplicatedDefinition(name, _) => {
            localized!("the function `{name}` is defined twice")
        }
        ParseErrorType::DuplicatedProperty(name) => {
            localized!("the field `{name}` appears twice in this map")
        }
        ParseErrorType::WrongFnDefinition => {
            localized!("functions must be defined at the top level; check for a missing `}}` above")
        }
        ParseErrorType::ExprTooDeep => {
            localized!("the code is nested too deeply; move part of it into a function")
        }
        ParseErrorType::BadInput(LexError::UnterminatedString) => {
            localized!("this string has no closing quote")
        }
        ParseErrorType::BadInput(LexError::MalformedChar(_)) => {
            localized!("strings need double quotes")
        }
        ParseErrorType::BadInput(LexError::UnexpectedInput(input)) => {
            localized!("unexpected `{input}`")
        }
        ParseErrorType::PropertyExpected if found.is_empty() => {
            localized!("numbers must be integers, and times are in milliseconds")
        }
        other => localized!("syntax error: {other}"),
    }
}

/// Describes a run-time error. If the sandbox stopped the script, `failure` contains the reason.
pub(super) fn runtime_error(
    error: &EvalAltResult,
    script: &AST,
    failure: Option<Localized>,
    last_line: u32,
) -> Diagnostic {
    let error = error.unwrap_inner();
    let line = error.position().line().map_or(last_line, |line| line as u32);
    let message = match (failure, error) {
        (Some(failure), _) => failure,
        (None, EvalAltResult::ErrorRuntime(..)) => describe_runtime(error, script).asserted(),
        (None, _) => describe_runtime(error, script),
    };
    // Omit the column, because it refers to the instrumented source.
    message.at(line, 0)
}

fn describe_runtime(error: &EvalAltResult, script: &AST) -> Localized {
    match error {
        EvalAltResult::ErrorFunctionNotFound(signature, _) => function_not_found(signature, script),
        EvalAltResult::ErrorDotExpr(text, _) => unknown_field(text),
        EvalAltResult::ErrorUnboundThis(_) => localized!(
            "this line uses `this`, but the function that contains it was called without `this.`; \
             find that call and change `function_name(...)` to `this.function_name(...)`"
        ),
        EvalAltResult::ErrorArrayBounds(length, index, _) => {
            localized!("index {index} is out of bounds for an array of length {length}")
        }
        EvalAltResult::ErrorMismatchDataType(expected, actual, _)
        | EvalAltResult::ErrorMismatchOutputType(expected, actual, _) => {
            let (expected, actual) = (readable_types(expected), readable_types(actual));
            match (&*expected, &*actual) {
                ("bool", "()") => localized!(
                    "expected bool, but found (); to test whether a field has a value, write \
                     `x != ()`"
                ),
                ("bool", _) => localized!(
                    "expected bool, but found {actual}; `if`, `&&` and `||` accept only `true` or \
                     `false`"
                ),
                ("string", "integer" | "request") => localized!(
                    "a map key must be a string, but found {actual}; use `number.to_string()` or \
                     `request.id`"
                ),
                ("integer", "range") => instead_of("array[a..b]", "array.extract(a..b)"),
                _ => with_unit_hint(&actual, localized!("expected {expected}, but found {actual}")),
            }
        }
        EvalAltResult::ErrorIndexingType(types, _) => {
            let types = readable_types(types);
            let message = localized!("cannot use `[]` on {types}");
            with_unit_hint(&types, message)
        }
        EvalAltResult::ErrorFor(_) => {
            localized!("`for` needs an array or a range; for a map, use `keys()` or `values()`")
        }
        EvalAltResult::ErrorArithmetic(text, _) if text.contains("by zero") => {
            localized!("division by zero")
        }
        EvalAltResult::ErrorArithmetic(text, _) => {
            localized!("arithmetic error: {text}")
        }
        EvalAltResult::ErrorStackOverflow(_) => localized!(
            "the limit of {CALL_DEPTH_MAX} nested calls was exceeded; check for infinite recursion"
        ),
        EvalAltResult::ErrorDataTooLarge(..) => too_large(),
        EvalAltResult::ErrorDataRace(..) => localized!(
            "a closure passed to a method cannot use the method's receiver; use a copy instead"
        ),
        EvalAltResult::ErrorAssignmentToConstant(..)
        | EvalAltResult::ErrorNonPureMethodCallOnConstant(..) => {
            localized!("a constant cannot be changed")
        }
        EvalAltResult::ErrorVariableNotFound(name, _) => unknown_name(name, script),
        EvalAltResult::ErrorRuntime(value, _) => match value.as_immutable_string_ref() {
            Ok(text) => Localized::untranslated(&text),
            Err(_) => format_dynamic(value).map_or_else(|it| it, |it| Localized::untranslated(&it)),
        },
        other => {
            let text = other.to_string();
            let text = text.split(" (line ").next().unwrap_or_default();
            localized!("run-time error: {text}")
        }
    }
}

/// Describes a failed call, given a signature such as `+ ((), i64)`.
fn function_not_found(signature: &str, script: &AST) -> Localized {
    let Some((name, types)) = signature.split_once(" (") else {
        return localized!("run-time error: {signature}");
    };
    let types = readable_types(types.strip_suffix(')').unwrap_or(types));
    if let Some(function) = script.iter_functions().find(|it| it.name == name) {
        let parameters = function.params.join(", ");
        return localized!(
            "the arguments do not match `fn {name}({parameters})`; `this` is not a parameter"
        );
    }
    let known = script.iter_functions().map(|it| it.name).chain(API_FUNCTIONS.iter().copied());
    let similar = known.filter(|it| is_misspelling(name, it));
    let message = if let Some(rhai) = working_call(name, &types).filter(|_| !types.contains("()")) {
        localized!("`{name}` cannot be applied to ({types}); write `{rhai}`")
    } else if (name, &*types) == ("!", "()") {
        return localized!(
            "`!` needs `true` or `false`; to test for a missing value, write `x == ()`"
        );
    } else if !name.starts_with(char::is_alphabetic) {
        localized!("`{name}` cannot be applied to {types}")
    } else if API_FUNCTIONS.contains(&name) || OPTIONAL_FUNCTIONS.contains(&name) {
        localized!("`{name}` does not accept the arguments ({types})")
    } else if let Some(suggestion) = similar.min_by_key(|it| strsim::osa_distance(name, it)) {
        localized!("there is no function `{name}({types})`; did you mean `{suggestion}`?")
    } else {
        localized!("there is no function `{name}({types})`")
    };
    with_unit_hint(&types, message)
}

/// Describes an error such as `Unknown property 'x' - a getter is not registered for type '()'`.
fn unknown_field(text: &str) -> Localized {
    let mut quoted = text.split('\'').skip(1).step_by(2);
    let (Some(field), Some(owner)) = (quoted.next(), quoted.next().map(readable_types)) else {
        return localized!("run-time error: {text}");
    };
    let message = if text.contains("setter") {
        localized!("cannot set the field `{field}` of {owner}")
    } else {
        habit("field", field).unwrap_or_else(|| localized!("{owner} has no field `{field}`"))
    };
    with_unit_hint(&owner, message)
}

/// Appends a hint about the likely cause if `types` contains `()`.
fn with_unit_hint(types: &str, message: Localized) -> Localized {
    if !types.contains("()") {
        return message;
    }
    Localized::new(&|language| {
        tr!(
            language,
            "{message}; `()` usually means that a field is misspelled or has not been set",
            message = message.get(language),
        )
    })
}

/// Replaces Rust type names with the names used in the manual.
fn readable_types(types: &str) -> String {
    let types = types.replace("core::ops::range::RangeInclusive<i64>", "range");
    let types = types.replace("core::ops::range::Range<i64>", "range");
    let types = types.replace("&str | ImmutableString | String", "string");
    types.replace("i64", "integer").replace("Fn", "closure")
}
