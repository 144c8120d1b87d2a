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
        && ["loss", "duplicate", "tail"].iter().any(|name| before.contains(name))
        && !rest[1..].starts_with(|first: char| first.is_ascii_alphanumeric())
}

/// Strips trailing punctuation and prose from single-line input. If the input has no `end`
/// statement, only punctuation is stripped, because trailing words could be part of the scenario.
pub(crate) fn strip_trailing(text: &str) -> Line<'_> {
    let is_link_character = |character: char| {
        character.is_ascii_alphanumeric() || "._-~#".contains(character) || is_blank(character)
    };
    let mut start = 0;
    let mut cutoff = text.len();
    for statement in text.split_inclusive('~') {
        let is_invalid = |(at, character): &(usize, char)| {
            !is_link_character(*character) && !is_long_form_syntax(statement, *at)
        };
        let invalid = statement.char_indices().find(is_invalid).map(|(at, _)| at);
        let invalid = invalid.filter(|_| !is_annotation(statement));
        let comment = statement.find('#').unwrap_or(statement.len());
        if let Some(invalid) = invalid.filter(|invalid| *invalid < comment) {
            cutoff = start + invalid;
            break;
        }
        if comment < statement.len() {
            break;
        }
        start += statement.len();
    }
    let whole = text;
    let (text, rest) = text.split_at(cutoff);
    // Strip Markdown emphasis. Only an annotation can end in an underscore.
    let last = text.rsplit('~').next().unwrap_or_default();
    let text = if is_annotation(last) { text } else { text.trim_end_matches('_') };
    let is_separator =
        |character: char| is_blank(character) || character == '.' || character == '~';
    let statements = text.trim_end_matches(is_separator);
    let has_end = statements.rsplit(is_separator).next() == Some("end");
    if !has_end && rest.contains(char::is_alphanumeric) && !rest.starts_with("](") {
        return Line { text: whole, is_truncated: false };
    }
    let dots = text.get(statements.len()..).unwrap_or_default();
    let has_truncation_mark = dots.contains('~') || dots.contains("..") || rest.contains('…');
    Line { text, is_truncated: !has_end && has_truncation_mark }
}
