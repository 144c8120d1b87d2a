//! Repairs links and scripts that were mangled by phones, word processors or chat apps. These
//! programs may replace or append characters.

use std::borrow::Cow;

use crate::keyword::Keyword;
use crate::token::parse_title_line;

/// True for whitespace, including zero-width spaces.
pub(crate) fn is_blank(character: char) -> bool {
    character.is_whitespace() || matches!(character, '\u{200b}' | '\u{2060}' | '\u{feff}')
}

/// Replaces lookalike hyphens, digits, letters and punctuation with ASCII, and removes invisible
/// characters such as soft hyphens. Titles and annotations are left unchanged.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    if text.is_ascii() {
        return Cow::Borrowed(text);
    }
    // In a link, a zero-width space only marks a possible line break.
    let is_link = text.trim_start_matches(is_blank).starts_with("1.");
    let is_visible =
        |character: &char| !is_link || character.is_whitespace() || !is_blank(*character);
    let mut plain = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        if parse_title_line(line).is_some() {
            plain.push_str(line);
            continue;
        }
        for statement in line.split_inclusive(['~', '～']) {
            if is_annotation(statement) {
                plain.push_str(statement);
            } else {
                plain.extend(statement.chars().filter(is_visible).filter_map(to_ascii));
            }
        }
    }
    Cow::Owned(plain)
}

fn to_ascii(character: char) -> Option<char> {
    match character {
        // The soft hyphen, zero-width non-joiner and zero-width joiner are invisible.
        '\u{ad}' | '\u{200c}' | '\u{200d}' => None,
        '\u{2010}'..='\u{2013}' | '\u{2212}' => Some('-'),
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(character) - 0xfee0),
        character => Some(character),
    }
}

fn is_annotation(statement: &str) -> bool {
    leading_words(statement).and_then(|(time, word)| Keyword::from_statement(time, word)).is_some()
}

/// The words in the places of a statement's time and its verb or keyword.
pub(crate) fn leading_words(statement: &str) -> Option<(&str, &str)> {
    let is_separator = |character: char| is_blank(character) || character == '.';
    let mut words = statement.split(is_separator).filter(|word| !word.is_empty());
    let time = words.next();
    // The split above divides a time such as `1.5s` into two words, so skip the fractional part.
    let word = words.find(|word| !word.starts_with(|first: char| first.is_ascii_digit()));
    time.zip(word)
}

/// Single-line input after any text that follows the scenario has been removed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Line<'a> {
    /// The input without trailing punctuation or prose.
    pub(crate) text: &'a str,
    /// True if the input appears to have been truncated.
    pub(crate) is_truncated: bool,
}

/// True if the character at byte offset `at` is the `=` in a setting or the `%` in a rate.
/// Elsewhere in a statement, these characters are remnants of email or URL encoding.
fn is_long_form_syntax(statement: &str, at: usize) -> bool {
    let (before, rest) = statement.split_at(at);
    if let Some(value) = rest.strip_prefix('=') {
        let name = before.rsplit(|it: char| is_blank(it) || it == '.').next().unwrap_or_default();
        let is_name = name.starts_with(|first: char| first.is_ascii_lowercase()) && name != "end";
        return is_name && value.starts_with(|first: char| first.is_ascii_alphanumeric());
    }
    rest.starts_with('%')
        && before.ends_with(|last: char| last.is_ascii_digit())
        && ["loss", "duplicate", "tail", "reads"].iter().any(|name| before.contains(name))
        && !rest[1..].starts_with(|first: char| first.is_ascii_alphanumeric())
}

/// Splits single-line input at the first character that cannot be part of a link. An annotation or
/// a comment may contain any character, and a comment lasts until the end of the line.
fn split_after_link(text: &str) -> (&str, &str) {
    let is_link_character = |character: char| {
        character.is_ascii_alphanumeric() || "._-~#".contains(character) || is_blank(character)
    };
    let mut start = 0;
    for statement in text.split_inclusive('~') {
        let comment = statement.find('#');
        let code = &statement[..comment.unwrap_or(statement.len())];
        let invalid = code.char_indices().find(|&(at, character)| {
            !is_link_character(character) && !is_long_form_syntax(statement, at)
        });
        if let Some((at, _)) = invalid
            && !is_annotation(statement)
        {
            return text.split_at(start + at);
        }
        if comment.is_some() {
            break;
        }
        start += statement.len();
    }
    (text, "")
}

/// Strips trailing punctuation and prose from single-line input. If the input has no `end`
/// statement, only punctuation is stripped, because trailing words could be part of the scenario.
pub(crate) fn strip_trailing(text: &str) -> Line<'_> {
    let (mut link, rest) = split_after_link(text);

    // Strip Markdown emphasis. Only an annotation can end in an underscore.
    let last_statement = link.rsplit('~').next().unwrap_or_default();
    if !is_annotation(last_statement) {
        link = link.trim_end_matches('_');
    }

    let is_separator =
        |character: char| is_blank(character) || character == '.' || character == '~';
    let statements = link.trim_end_matches(is_separator);
    let last_word = statements.rsplit(is_separator).next();
    if last_word == Some("end") {
        return Line { text: link, is_truncated: false };
    }

    let is_markdown_target = rest.starts_with("](");
    if rest.contains(char::is_alphanumeric) && !is_markdown_target {
        return Line { text, is_truncated: false };
    }

    // A truncated link ends in an ellipsis, or in the separator before a missing statement.
    let separators = &link[statements.len()..];
    let is_truncated = separators.contains('~') || separators.contains("..") || rest.contains('…');
    Line { text: link, is_truncated }
}
