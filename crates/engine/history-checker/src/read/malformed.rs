//! Distinguishes malformed events from the unrelated lines of a log. Skipping a response would
//! leave its operation open, and an open operation can never cause a violation.

use super::line::is_call;
use super::value::Reader;

/// `info` is also a log level, and skipping such an event changes nothing, so it does not count.
const TYPES: [&str; 3] = ["invoke", "ok", "fail"];

/// True if a line that is not a valid event was probably meant to be one.
pub(super) fn resembles_event(line: &str) -> bool {
    // Jepsen's analysis also quotes event maps, but they are nested or indented.
    if line.starts_with('{') {
        let record = Reader::new(line, 0).value();
        return record.is_ok_and(|it| it.get("process").is_some() && it.get("type").is_some());
    }
    let text = line.split('{').next().unwrap_or_default();
    has_three_fields(text) || (has_two_fields(text) && !continues_map(text))
}

/// True for an indented line that starts with a key or a nested collection. In a transaction such
/// as `[[:read 2] [:write 0 2]]`, a number before a function is not a process.
fn continues_map(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    let name = first.trim_start_matches(['[', '(']).strip_prefix(':');
    text.starts_with([' ', '\t']) && name.is_some_and(|name| !is_type(name))
}

/// True if the text has a process, a type and a function, with any punctuation between them.
pub(super) fn has_three_fields(text: &str) -> bool {
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    let words: Vec<&str> = words.collect();
    words.windows(3).any(|it| is_process(it[0]) && is_type(it[1]) && is_call(it[2]))
}

/// True if two of the process, the type and the function are intact and in position.
fn has_two_fields(text: &str) -> bool {
    let text = text.replace(':', " :");
    let words: Vec<&str> = text.split_whitespace().chain(["", ""]).collect();
    words.windows(4).any(|it| {
        let keyword = |index: usize| it[index].strip_prefix(':').filter(|name| !name.is_empty());
        // The type may be cut off, missing or split in two.
        let has_type = keyword(1).is_some_and(|word| {
            is_type(word) || (it[2].is_empty() && TYPES.iter().any(|name| name.starts_with(word)))
        });
        let has_function = (1..4).filter_map(keyword).any(is_call);
        (is_process(it[0]) && (has_type || has_function))
            || (keyword(0).is_some_and(is_type) && is_call(keyword(1).unwrap_or(it[1])))
    })
}

fn is_process(word: &str) -> bool {
    word.parse::<i64>().is_ok()
}

fn is_type(word: &str) -> bool {
    TYPES.iter().any(|name| name.eq_ignore_ascii_case(word))
}
