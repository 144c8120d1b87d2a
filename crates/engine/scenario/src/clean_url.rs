//! Removes what prose adds to a URL. Most linkifiers do not recognize Chinese punctuation, so they
//! include it in the link, along with the rest of the sentence.

use percent_encoding::percent_decode_str;

/// The parameters whose end cannot be told from the prose here. They are free text or URLs, or else
/// scenarios and documents, whose own parsers find the end.
const VERBATIM: [&str; 8] = ["s", "t", "q", "a", "r", "back", "item", "origin"];

/// Undoes `&amp;`, and ends the route and each ID or number where the prose begins. The input is a
/// whole URL, a query string with its `?`, or a fragment with its `#`.
#[must_use]
pub fn clean_url(url: &str) -> String {
    let mut cleaned = String::new();
    let (mut rest, mut separator) = (url, None);
    loop {
        let ends_part = |it: char| match separator {
            None => matches!(it, '?' | '#'),
            Some('#') => it == '?',
            Some(_) => it == '&' || (it == '#' && !cleaned.contains('#')),
        };
        let (part, after) = rest.split_at(rest.find(ends_part).unwrap_or(rest.len()));
        cleaned.push_str(match separator {
            None => part,
            Some('#') => before_prose("", part),
            Some(_) => parameter(part),
        });
        let mut characters = after.chars();
        let Some(next) = characters.next() else { return cleaned };
        cleaned.push(next);
        (rest, separator) = (characters.as_str(), Some(next));
    }
}

fn parameter(mut pair: &str) -> &str {
    while let Some(rest) = pair.strip_prefix("amp;").or_else(|| pair.strip_prefix("amp%3B")) {
        pair = rest;
    }
    match pair.split_once('=') {
        Some((name, value)) if !VERBATIM.iter().any(|it| name.eq_ignore_ascii_case(it)) => {
            &pair[..=name.len() + before_prose(name, value).len()]
        }
        _ => pair,
    }
}

/// The part of a parameter's percent-encoded value that precedes any prose. A path has no name.
fn before_prose<'a>(name: &str, value: &'a str) -> &'a str {
    let (mut at, mut end) = (0, 0);
    // Punctuation belongs to the value only if more of the value follows, as in `1-6,8`.
    let mut follows_punctuation = false;
    while let Some((character, length)) = first_character(&value[at..]) {
        at += length;
        let is_content = match character {
            '.' | ',' | ':' | '~' | ' ' => {
                follows_punctuation = true;
                continue;
            }
            // These join words and ranges. At the end, they are Markdown or dashes.
            '_' | '-' | '–' | '=' => continue,
            '0'..='9' => true,
            _ if follows_punctuation && name != "buttons" => false,
            '/' | '+' => true,
            // The Chinese manual has Chinese anchors, and a script may name its panels freely.
            _ if matches!(name, "section" | "panel") => character.is_alphanumeric(),
            _ => character.is_ascii_alphabetic(),
        };
        if !is_content {
            break;
        }
        (end, follows_punctuation) = (at, false);
    }
    &value[..end]
}

/// Decodes the first character, and returns the length of its encoding.
fn first_character(text: &str) -> Option<(char, usize)> {
    let first = text.chars().next()?;
    let escaped = [3, 6, 9, 12].into_iter().filter(|_| first == '%').find_map(|length| {
        let decoded = percent_decode_str(text.get(..length)?).decode_utf8().ok()?;
        (3 * decoded.len() == length).then_some((decoded.chars().next()?, length))
    });
    Some(escaped.unwrap_or((first, first.len_utf8())))
}
