//! Interprets the `answer` of each update in a Quorate-format key-value history.
//!
//! In the model, an update returns the new value. Real clients return an acknowledgment, a count, a
//! revision or the previous value instead, and the search would report each as a violation.

use quorate_core::{Text, text};

use super::ReadError;
use super::audit::is_acknowledgment;
use super::line::{Line, Outcome};
use super::value::Value;

/// Removes the answers that only confirm an update. Fails if an answer has no meaning in the model.
pub(super) fn remove_acknowledgments(lines: &mut [Line<'_>]) -> Result<(), ReadError> {
    // An unknown call must be reported before a later answer, because the model may be wrong.
    let is_known =
        |line: &&Line<'_>| ["get", "set", "put", "add", "cas", "delete"].contains(&line.call());
    let known_count = lines.iter().take_while(is_known).count();
    let lines = &mut lines[..known_count];

    let checked_calls: Vec<&str> = ["set", "put", "cas", "delete"]
        .into_iter()
        .filter(|call| usually_returns_new_value(lines, call))
        .collect();
    let mut has_nil_acknowledgment = false;
    for line in lines.iter_mut().filter(|line| !line.is_mismatch()) {
        let Some(answer) = &line.answer else { continue };
        let is_number = matches!(answer, Value::Number(_) | Value::Decimal(_));
        let is_result = match line.call() {
            "add" => is_number,
            // Where a call usually returns the new value, a wrong one is the system's fault.
            call if checked_calls.contains(&call) && (is_number || answer.is_nil()) => true,
            "set" | "put" | "cas" | "delete" => is_new_value(line, answer),
            _ => true,
        };
        if is_result {
            continue;
        }

        // Redis returns `null` from a transaction that it aborted.
        let is_ambiguous =
            line.call() == "cas" && answer.is_nil() && line.outcome != Some(Outcome::Done);
        if line.is_completed() && (!is_acknowledgment(answer, None) || is_ambiguous) {
            return Err(line.error(invalid_answer(line.call()), Some(answer)));
        }
        has_nil_acknowledgment |= line.is_completed() && answer.is_nil();
        line.answer = None;
    }

    // If a recorder logs `null` for every update, it does not mean that a failed compare-and-set
    // found no value.
    let found_a_value = |line: &Line<'_>| {
        line.is_mismatch() && line.answer.as_ref().is_some_and(|answer| !answer.is_nil())
    };
    if has_nil_acknowledgment && !lines.iter().any(found_a_value) {
        for line in lines.iter_mut().filter(|line| line.is_mismatch()) {
            line.answer = None;
        }
    }
    Ok(())
}

fn is_new_value(line: &Line<'_>, answer: &Value<'_>) -> bool {
    if line.call() == "delete" { answer.is_nil() } else { answer.is_same_as(line.value.as_ref()) }
}

/// True if at least half of the answers to this call are the new value.
fn usually_returns_new_value(lines: &[Line<'_>], call: &str) -> bool {
    let (mut answers, mut new_values) = (0, 0);
    for line in lines.iter().filter(|line| line.call() == call) {
        if let Some(answer) = &line.answer
            && line.is_completed()
            && !line.is_mismatch()
        {
            answers += 1;
            new_values += usize::from(is_new_value(line, answer));
        }
    }
    2 * new_values >= answers
}

fn invalid_answer(call: &str) -> Text {
    match call {
        "cas" => text!(
            "invalid \"answer\" for a cas\nuse true if it swapped, and false if the comparison \
             failed; after a timeout or an error, set \"outcome\" to \"unknown\""
        ),
        _ => text!(
            "invalid \"answer\" for an update\nomit \"answer\" wherever this call occurs, because \
             the model cannot check a count, a revision or a previous value; after a timeout or an \
             error, set \"outcome\" to \"unknown\""
        ),
    }
}
