//! A tokenizer for syntax highlighting. Unlike Rhai's lexer, it accepts incomplete code.

use std::ops::Range;

use crate::names::{API_FUNCTIONS, OPTIONAL_FUNCTIONS};

/// The keywords that protocols can use.
pub const KEYWORDS: &[&str] = &[
    "break", "const", "continue", "do", "else", "false", "fn", "for", "if", "in", "let", "loop",
    "return", "switch", "this", "throw", "true", "until", "while",
];

/// A span of source code that is highlighted as a unit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Token {
    /// The syntactic category.
    pub kind: TokenKind,
    /// The byte range, which may span several lines.
    pub range: Range<usize>,
}

/// The category of a [`Token`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TokenKind {
    /// Spaces and line breaks.
    Whitespace,
    /// A line or block comment.
    Comment,
    /// A keyword, including `this`, `true` and `false`.
    Keyword,
    /// An integer.
    Number,
    /// A string or character literal.
    String,
    /// The name of a function that is being defined or called.
    Function,
    /// A function name that is listed in [`API_FUNCTIONS`] or [`OPTIONAL_FUNCTIONS`].
    Api,
    /// Any other identifier.
    Identifier,
    /// An operator, a bracket or an unknown character.
    Punctuation,
}

/// Splits source code into tokens. Every byte belongs to exactly one token.
#[must_use]
pub fn tokenize(code: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    let mut start = 0;
    while let Some((kind, length)) = next_token(&code[start..]) {
        tokens.push(Token { kind, range: start..start + length });
        start += length;
    }
    tokens
}

/// Returns the kind and length of the first token, or `None` if `rest` is empty.
fn next_token(rest: &str) -> Option<(TokenKind, usize)> {
    let length_while =
        |accepts: fn(char) -> bool| rest.find(|it| !accepts(it)).unwrap_or(rest.len());
    let is_word_char = |it: char| it.is_alphanumeric() || it == '_';
    Some(match rest.chars().next()? {
        '/' if rest.starts_with("//") => (TokenKind::Comment, length_while(|it| it != '\n')),
        '/' if rest.starts_with("/*") => (TokenKind::Comment, block_comment_length(rest)),
        quote @ ('"' | '\'' | '`') => (TokenKind::String, string_length(rest, quote)),
        '0'..='9' => (TokenKind::Number, length_while(is_word_char)),
        first if first.is_whitespace() => {
            (TokenKind::Whitespace, length_while(char::is_whitespace))
        }
        first if is_word_char(first) => {
            let (word, after) = rest.split_at(length_while(is_word_char));
            let kind = match after.starts_with('(') {
                _ if KEYWORDS.contains(&word) => TokenKind::Keyword,
                true if API_FUNCTIONS.contains(&word) || OPTIONAL_FUNCTIONS.contains(&word) => {
                    TokenKind::Api
                }
                true => TokenKind::Function,
                false => TokenKind::Identifier,
            };
            (kind, word.len())
        }
        first => (TokenKind::Punctuation, first.len_utf8()),
    })
}

/// Returns the length of the block comment at the start of `rest`, including nested comments.
fn block_comment_length(rest: &str) -> usize {
    let (mut depth, mut index) = (0_usize, 0);
    while let Some(pair) = rest.as_bytes().get(index..index + 2) {
        match pair {
            b"/*" => (depth, index) = (depth + 1, index + 2),
            b"*/" if depth == 1 => return index + 2,
            b"*/" => (depth, index) = (depth - 1, index + 2),
            _ => index += 1,
        }
    }
    rest.len()
}

/// Returns the length of the string literal at the start of `rest`. An unterminated literal ends at
/// the line break, unless it is a template string.
fn string_length(rest: &str, quote: char) -> usize {
    let mut characters = rest.char_indices().skip(1);
    while let Some((index, character)) = characters.next() {
        match character {
            _ if character == quote => return index + 1,
            '\n' if quote != '`' => return index,
            '\\' if quote != '`' => _ = characters.next(),
            _ => {}
        }
    }
    rest.len()
}
