//! Analyzes the tokens that Rhai's lexer produces for a script.

pub(crate) mod advice;
mod braces;
mod copies;
mod instrument;
mod lint;
mod nesting;
mod outline;
mod path;

use rhai::{Position, Token};

pub(crate) use braces::{open_bracket, unclosed_brace};
pub(crate) use copies::{COPY_METHOD, OPERAND_METHOD, OPERAND_PREFIX, RESULT_METHOD, SIZE_METHOD};
pub(crate) use instrument::{HOOK_PREFIX, Hook, Instrumentation, KEY_CHECK, Probe, instrument};
pub(crate) use lint::lint;
pub(crate) use outline::{Function, Outline};

use crate::diagnostic::{Diagnostic, Localized};

/// A token with its position.
#[derive(Clone, Debug)]
pub(crate) struct Lexeme {
    pub(crate) kind: Kind,
    /// The source text, or the value of a string literal.
    pub(crate) text: String,
    /// The value of an integer literal.
    integer: Option<i64>,
    pub(crate) line: u32,
    pub(crate) column: u32,
}

/// The category of a [`Lexeme`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// An identifier or a reserved name, such as `this` or `print`.
    Name,
    Keyword,
    String,
    /// The part of a template string that precedes `${`.
    Template,
    /// A number, a character or a Boolean.
    Literal,
    Symbol,
}

impl Lexeme {
    pub(crate) fn new(token: &Token, position: Position) -> Self {
        let (kind, text) = match token {
            Token::StringConstant(text) => (Kind::String, text.to_string()),
            Token::InterpolatedString(text) => (Kind::Template, text.to_string()),
            Token::IntegerConstant(_) | Token::CharConstant(_) | Token::True | Token::False => {
                (Kind::Literal, String::new())
            }
            Token::Identifier(name) => (Kind::Name, name.to_string()),
            Token::Reserved(name) if name.starts_with(char::is_alphabetic) => {
                (Kind::Name, name.to_string())
            }
            _ if token.is_standard_keyword() => (Kind::Keyword, token.to_string()),
            _ => (Kind::Symbol, token.to_string()),
        };
        let (line, column) = line_and_column(position);
        let integer = if let Token::IntegerConstant(value) = token { Some(*value) } else { None };
        Self { kind, text, integer, line, column }
    }

    /// Returns the text of a name, keyword or symbol. Returns an empty string for a literal, so
    /// that a string's contents are never mistaken for code.
    pub(crate) fn token_text(&self) -> &str {
        if matches!(self.kind, Kind::String | Kind::Template) { "" } else { &self.text }
    }

    /// Creates a diagnostic at this token's position.
    pub(crate) const fn error(&self, message: Localized) -> Diagnostic {
        message.at(self.line, self.column)
    }
}

/// Returns the line and column of a Rhai position, or `(0, 0)` if the position is unknown.
pub(crate) fn line_and_column(position: Position) -> (u32, u32) {
    (position.line().unwrap_or(0) as u32, position.position().unwrap_or(0) as u32)
}

/// Returns the text of the token at `index`, or an empty string if that token is a literal or the
/// index is out of range.
pub(crate) fn token_text_at(lexemes: &[Lexeme], index: usize) -> &str {
    lexemes.get(index).map_or("", Lexeme::token_text)
}
