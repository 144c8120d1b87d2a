//! Finds the flag of a pre-vote that reuses the vote messages. The voting rules exempt only that.

use crate::names::is_plain;
use crate::probe::{Message, Probe};

/// Returns a Rhai condition that holds if `msg` belongs to a pre-vote. Returns `None` if the
/// probe's latest event was not a winning vote.
pub(super) fn condition(probe: &Probe) -> Option<String> {
    let messages = probe.messages();
    let received_in = |event| {
        let id = probe.received_in(event)?;
        messages.iter().find(|message| message.id == id)
    };
    let vote = received_in(probe.world().events())?;
    let request = received_in(vote.event)?;
    let first_like = |real: &Message| {
        messages.iter().find(|other| other.name == real.name && other.id.from == real.id.from)
    };
    let first_request = first_like(request)?;
    if probe.starts_term(first_request.event) {
        return Some("false".to_owned());
    }
    let in_request = flag(first_request, request)?;
    let in_reply = flag(first_like(vote)?, vote).unwrap_or_else(|| "false".to_owned());
    Some(format!(r#"if msg.type == "RequestVote" {{ {in_request} }} else {{ {in_reply} }}"#))
}

/// Returns a condition on the field that distinguishes a pre-vote message from a real one.
fn flag(pre_vote: &Message, real: &Message) -> Option<String> {
    let keys = pre_vote.value.keys().chain(real.value.keys());
    let differences = keys.filter(|key| {
        is_plain(key)
            && !["term", "granted"].contains(key)
            && literal(pre_vote, key) != literal(real, key)
    });
    // A number that differs is more likely to be a counter than a flag.
    let key = differences.min_by_key(|key| {
        (!pre_vote.value.field(key).is_true(), real.value.field(key).as_int().is_some())
    })?;
    Some(match literal(real, key) {
        Some(value) => format!("msg[{key:?}] != {value}"),
        None => format!("msg[{key:?}] == {}", literal(pre_vote, key)?),
    })
}

/// Formats a field that is missing, `true`, a number or a plain string.
fn literal(message: &Message, key: &str) -> Option<String> {
    let value = message.value.field(key);
    if message.value.keys().all(|other| other != key) {
        Some("()".to_owned())
    } else if value.is_true() {
        Some("true".to_owned())
    } else if let Some(number) = value.as_int() {
        Some(number.to_string())
    } else {
        value.to_text().filter(|text| is_plain(text)).map(|text| format!("{text:?}"))
    }
}
