//! Syntax highlighting, one line at a time.

/// The language of a listing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Syntax {
    /// Pseudocode.
    #[default]
    Pseudocode,
    /// Rust.
    Rust,
}

/// The highlighting class of a piece of text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TokenKind {
    /// Text without highlighting.
    Plain,
    /// A keyword.
    Keyword,
    /// The name of a function or macro.
    Function,
    /// A number or a named constant such as `true`.
    Literal,
    /// A string.
    String,
    /// A comment.
    Comment,
}

const RUST_KEYWORDS: &str = "as break const continue crate dyn else enum fn for if impl in let \
    loop match mod move mut pub ref return self Self static struct super trait type use where \
    while";
const PSEUDOCODE_KEYWORDS: &str = "if else return while";
/// Words that are keywords at the start of a statement, and ordinary prose elsewhere.
const PSEUDOCODE_STATEMENTS: &str = "for once on repeat wait send reply broadcast persist";
const LITERALS: &str = "true false none None";

impl TokenKind {
    /// The CSS class, or `None` for plain text.
    #[must_use]
    pub const fn class(self) -> Option<&'static str> {
        match self {
            Self::Plain => None,
            Self::Keyword => Some("token-keyword"),
            Self::Function => Some("token-function"),
            Self::Literal => Some("token-literal"),
            Self::String => Some("token-string"),
            Self::Comment => Some("token-comment"),
        }
    }
}

impl Syntax {
    /// Splits a line into tokens. Concatenating the tokens reproduces the original line.
    #[must_use]
    pub fn tokens(self, line: &str) -> Vec<(TokenKind, &str)> {
        let mut tokens: Vec<(TokenKind, &str)> = Vec::new();
        let mut start = 0;
        while start < line.len() {
            let (kind, length) = self.next_token(&line[..start], &line[start..]);
            let merged_length =
                tokens.pop_if(|(last, _)| *last == kind).map_or(0, |(_, it)| it.len());
            tokens.push((kind, &line[start - merged_length..start + length]));
            start += length;
        }
        tokens
    }

    /// Returns the kind and length of the token at the start of `rest`.
    fn next_token(self, before: &str, rest: &str) -> (TokenKind, usize) {
        if rest.starts_with("//") {
            return (TokenKind::Comment, rest.len());
        }
        if rest.starts_with('"') {
            return (TokenKind::String, string_length(rest));
        }
        let length = rest.find(|it: char| !it.is_ascii_alphanumeric() && it != '_');
        let (word, after) = rest.split_at(length.unwrap_or(rest.len()));
        if word.is_empty() {
            return (TokenKind::Plain, rest.chars().next().map_or(1, char::len_utf8));
        }
        let is_in = |words: &str| words.split(' ').any(|known| known == word);
        let starts_statement =
            before.is_empty() || before.ends_with(": ") || before.ends_with("; ");
        let is_call = ["(", "!(", "![", "::<"].iter().any(|next| after.starts_with(next));
        let kind = match self {
            _ if is_in(LITERALS) => TokenKind::Literal,
            Self::Pseudocode if is_in(PSEUDOCODE_KEYWORDS) => TokenKind::Keyword,
            Self::Pseudocode if starts_statement && is_in(PSEUDOCODE_STATEMENTS) => {
                TokenKind::Keyword
            }
            Self::Rust if is_in(RUST_KEYWORDS) => TokenKind::Keyword,
            Self::Rust if word.starts_with(|it: char| it.is_ascii_digit()) => TokenKind::Literal,
            Self::Rust if is_call && word.starts_with(char::is_lowercase) => TokenKind::Function,
            _ => TokenKind::Plain,
        };
        (kind, word.len())
    }
}

/// Returns the length of the string literal at the start of `text`, including its quotes.
fn string_length(text: &str) -> usize {
    let mut is_escaped = false;
    let end = text.bytes().skip(1).position(|byte| {
        let is_end = byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_end
    });
    end.map_or(text.len(), |end| end + 2)
}

#[cfg(test)]
mod tests {
    use super::TokenKind::{Comment, Function, Keyword, Literal, Plain, String};
    use super::*;

    fn highlighted_tokens(syntax: Syntax, line: &str) -> Vec<(TokenKind, &str)> {
        let mut tokens = syntax.tokens(line);
        assert_eq!(tokens.iter().map(|(_, text)| *text).collect::<Vec<_>>().concat(), line);
        tokens.retain(|(kind, _)| *kind != Plain);
        tokens
    }

    #[test]
    fn comments_and_keywords_in_strings_are_not_highlighted() {
        assert_eq!(
            highlighted_tokens(Syntax::Rust, r#"let a1 = f(Some(2), "if \" // x"); // for"#),
            [
                (Keyword, "let"),
                (Function, "f"),
                (Literal, "2"),
                (String, r#""if \" // x""#),
                (Comment, "// for")
            ]
        );
    }

    #[test]
    fn pseudocode_verbs_are_keywords_only_at_the_start_of_a_statement() {
        assert_eq!(
            highlighted_tokens(Syntax::Pseudocode, "if a reply ≠ none: reply 拒绝"),
            [(Keyword, "if"), (Literal, "none"), (Keyword, "reply")]
        );
    }
}
