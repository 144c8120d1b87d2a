//! Finds reads in a Quorate-format history whose `answer` is not a value, but an error, a
//! placeholder or the client library's whole response.

use std::collections::BTreeSet;

use quorate_core::text;

use super::audit::FAILURE_VALUES;
use super::line::{Line, means_unknown};
use super::value::{Reader, Value};
use super::{ModelKind, ReadError};
use crate::model::quoted;

/// Placeholders that spreadsheets and data frames use for a missing value.
const PLACEHOLDERS: [&str; 9] = ["NULL", "NA", "N/A", "#N/A", "NaN", "None", "\\N", "-", "?"];
/// What clients and shells print for a missing key, in canonical form.
const EMPTY_RESULTS: [&str; 7] =
    ["\"\"", "\"nil\"", "\"(nil)\"", "\"undefined\"", "[]", "{}", "false"];
/// If reads return this many distinct values and none was written, they use another encoding, such
/// as Base64. Fewer could be a short example of a violation.
const FOREIGN_VALUES_MIN: usize = 3;

/// A read whose result is a recording mistake, unless it is the initial value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct MisrecordedRead {
    /// The result, in canonical form.
    answer: String,
    error: ReadError,
}

fn is_write(line: &Line<'_>) -> bool {
    ["write", "set", "put", "cas", "enqueue"].contains(&line.call())
}

fn placeholder(value: &Value<'_>) -> Option<&'static str> {
    let name = value.name().filter(|_| !value.is_nil())?;
    PLACEHOLDERS.into_iter().find(|placeholder| placeholder.eq_ignore_ascii_case(name))
}

/// Rejects placeholder results such as `N/A`, which could mean either `null` or an unknown result.
/// Such a string is accepted only if some operation actually wrote it.
pub(super) fn reject_placeholders(lines: &[Line<'_>]) -> Result<(), ReadError> {
    let (writes, others): (Vec<_>, Vec<_>) = lines.iter().partition(|line| is_write(line));
    let written: BTreeSet<_> =
        writes.iter().filter_map(|line| placeholder(line.value.as_ref()?)).collect();
    for line in others {
        if let Some(name) = line.answer.as_ref().and_then(placeholder)
            && !written.contains(name)
        {
            let problem = text!(
                "ambiguous \"answer\"\nuse null for no value, or omit the field if the result is \
                 unknown"
            );
            return Err(line.error(problem, line.answer.as_ref()));
        }
    }
    Ok(())
}

/// Fails with the first of the reads that does not return the initial value or an element of it.
pub(super) fn reject_misrecorded(
    reads: &[MisrecordedRead],
    initial_value: Option<&str>,
) -> Result<(), ReadError> {
    let mut initial_values = BTreeSet::new();
    if let Some(text) = initial_value {
        // The user may omit a string's quotes.
        initial_values.extend([text.to_owned(), quoted(text)]);
        if let Ok(value) = Reader::parse_single(text, 0) {
            initial_values.insert(value.canonical());
            initial_values.extend(value.list().unwrap_or_default().iter().map(Value::canonical));
        }
    }
    match reads.iter().find(|read| !initial_values.contains(&read.answer)) {
        Some(read) => Err(read.error.clone()),
        None => Ok(()),
    }
}

/// Returns the first read of each result that no operation wrote, and that looks like a recording
/// mistake. Any other unwritten value is left for the search to report as a violation.
pub(super) fn find_misrecorded(
    lines: &[Line<'_>],
    kind: ModelKind,
    is_text_store: bool,
) -> Vec<MisrecordedRead> {
    // In these histories, a correct read can return something that no single operation wrote.
    let derives_values = lines.iter().any(|line| ["add", "append"].contains(&line.call()));
    if derives_values || matches!(kind, ModelKind::Set | ModelKind::Decision) {
        return Vec::new();
    }

    let values = lines.iter().filter(|line| is_write(line)).filter_map(|line| line.value.as_ref());
    let written: BTreeSet<String> = values.clone().map(Value::canonical).collect();
    let spellings: BTreeSet<String> = values.clone().map(Value::label).collect();
    let writes_only_scalars = !written.is_empty() && !values.clone().any(Value::is_collection);

    let is_no_value =
        |answer: &Value<'_>| answer.is_nil() || (is_text_store && answer.text() == Some(""));
    let reads = lines
        .iter()
        .filter(|line| line.is_completed() && ["read", "get", "dequeue"].contains(&line.call()));
    let results = reads
        .filter_map(|line| Some((line, line.answer.as_ref()?)))
        .filter(|(_, answer)| !is_no_value(answer));
    let distinct: BTreeSet<String> =
        results.clone().map(|(_, answer)| answer.canonical()).collect();
    let is_encoded = !written.is_empty()
        && distinct.len() >= FOREIGN_VALUES_MIN
        && distinct.is_disjoint(&written);

    let mut misrecorded = Vec::new();
    let mut seen = written;
    for (line, answer) in results {
        if !seen.insert(answer.canonical()) {
            continue;
        }
        let word = answer.label().to_ascii_lowercase();
        let problem = if means_unknown(&word)
            || FAILURE_VALUES.contains(&word.as_str())
            || placeholder(answer).is_some()
            || EMPTY_RESULTS.contains(&answer.canonical().as_str())
        {
            text!(
                "no operation wrote this \"answer\"\nuse null if the read found no value; after a \
                 timeout or an error, set \"outcome\" to \"unknown\"; if this is the initial \
                 value, specify it"
            )
        } else if is_encoded
            || spellings.contains(&answer.label())
            || (writes_only_scalars && answer.is_collection())
        {
            text!(
                "no operation wrote this \"answer\"\nrecord only the value, with the same type and \
                 encoding as in \"value\"; if this is the initial value, specify it"
            )
        } else {
            continue;
        };
        let error = line.error(problem, Some(answer));
        misrecorded.push(MisrecordedRead { answer: answer.canonical(), error });
    }
    misrecorded
}
