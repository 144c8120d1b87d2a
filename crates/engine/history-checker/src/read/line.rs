//! An operation record in Quorate's native format, independent of any model.

use quorate_core::{Text, text};

use super::decimal::Decimal;
use super::names::Names;
use super::value::Value;
use super::{ReadError, messages};

/// The fields of an operation. The first [`REQUIRED_FIELDS`] entries are required.
pub(super) const FIELDS: [&str; 9] =
    ["client", "call", "invoked", "returned", "key", "value", "expected", "answer", "outcome"];
pub(super) const REQUIRED_FIELDS: usize = 3;

/// The names of the operations in all formats and models.
const CALLS: [&str; 18] = [
    "read",
    "write",
    "cas",
    "get",
    "set",
    "put",
    "append",
    "add",
    "delete",
    "remove",
    "contains",
    "enqueue",
    "dequeue",
    "drain",
    "acquire",
    "release",
    "txn",
    "transaction",
];

/// True if some model has an operation with this name.
pub(super) fn is_call(name: &str) -> bool {
    CALLS.iter().any(|call| call.eq_ignore_ascii_case(name))
}

/// True for a word that records an unknown outcome, however it is capitalized or hyphenated.
pub(super) fn means_unknown(word: &str) -> bool {
    let letters = word.replace([' ', '-', '_'], "").to_ascii_lowercase();
    ["unknown", "timeout", "timedout", "info", "indeterminate"].contains(&letters.as_str())
}

/// The outcome of an operation.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    Done,
    Mismatch,
    Refused,
    /// The operation may take effect at any later time, or never.
    Unknown,
}

impl Outcome {
    /// Words such as `fail` and `error` are invalid, because logs use them both for requests that
    /// had no effect and for timeouts.
    fn parse(value: &Value<'_>, is_cas: bool) -> Option<Self> {
        match value.name()?.to_ascii_lowercase().as_str() {
            "done" | "ok" => Some(Self::Done),
            "refused" => Some(Self::Refused),
            "mismatch" if is_cas => Some(Self::Mismatch),
            word if means_unknown(word) => Some(Self::Unknown),
            _ => None,
        }
    }
}

/// Completes the outcome that a record states with the Boolean result of its compare-and-set.
fn cas_outcome(swapped: bool, stated: Option<Outcome>, has_returned: bool) -> Option<Outcome> {
    match (swapped, stated) {
        // Keep the evidence that the operation completed, for the audit.
        (true, None) if !has_returned => Some(Outcome::Done),
        (false, None | Some(Outcome::Done)) => Some(Outcome::Mismatch),
        _ => stated,
    }
}

/// Parses the field `name` of the record on line `number`.
fn parse_timestamp(
    name: &'static str,
    value: Option<&Value<'_>>,
    number: usize,
) -> Result<Decimal, ReadError> {
    value.and_then(Value::as_timestamp).ok_or_else(|| {
        let problem = text!(
            "invalid timestamp in \"{name}\"\nuse a non-negative number without quotes or \
             thousands separators, such as 1250 or 1.25"
        );
        error_at(number, problem, value)
    })
}

/// A parsed operation record.
pub(super) struct Line<'a> {
    pub(super) number: usize,
    pub(super) client: u32,
    pub(super) invoked: Decimal,
    pub(super) returned: Option<Decimal>,
    /// True if the outcome is unknown or `returned` is `null`, as opposed to absent.
    pub(super) is_explicitly_pending: bool,
    call: Option<Value<'a>>,
    pub(super) outcome: Option<Outcome>,
    pub(super) key: Option<Value<'a>>,
    pub(super) value: Option<Value<'a>>,
    pub(super) expected: Option<Value<'a>>,
    pub(super) answer: Option<Value<'a>>,
}

impl<'a> Line<'a> {
    /// Parses an operation from a record, removing the recognized fields.
    pub(super) fn take_from(
        record: &mut Value<'a>,
        number: usize,
        clients: &mut Names,
    ) -> Result<Self, ReadError> {
        let error = |problem, value: Option<&Value<'_>>| error_at(number, problem, value);
        check_required_fields(record, number)?;
        let [client, call, invoked, mut returned, key, value, expected, mut answer, outcome] =
            FIELDS.map(|name| record.take(name));
        if let Some(name) = FIELDS.into_iter().find(|name| record.get(name).is_some()) {
            return Err(error(text!("duplicate field \"{name}\""), None));
        }
        let Some(name @ (Value::Text(_) | Value::Number(_))) = &client else {
            return Err(error(text!("invalid client\nuse a name or a number"), client.as_ref()));
        };
        let client = clients.id(&name.label());

        let is_cas = call.as_ref().and_then(Value::name) == Some("cas");
        let parse_outcome = |value: Value<'_>| {
            let problem = || error(messages::INVALID_OUTCOME.text(), Some(&value));
            Outcome::parse(&value, is_cas).ok_or_else(problem)
        };
        let mut outcome = outcome.filter(|value| !value.is_nil()).map(parse_outcome).transpose()?;
        let is_explicitly_pending =
            outcome == Some(Outcome::Unknown) || returned.as_ref().is_some_and(Value::is_nil);
        // When a client gave up, and what it logged then, say nothing about the server.
        if outcome == Some(Outcome::Unknown) {
            returned = None;
            answer = None;
        }

        let invoked = parse_timestamp("invoked", invoked.as_ref(), number)?;
        let end = returned.as_ref().filter(|_| !is_explicitly_pending);
        let returned = end.map(|end| parse_timestamp("returned", Some(end), number)).transpose()?;
        if returned.as_ref().is_some_and(|returned| *returned < invoked) {
            return Err(error(text!("\"returned\" is earlier than \"invoked\""), end));
        }

        // Most compare-and-set APIs return a Boolean that indicates success.
        if is_cas
            && let Some(swapped) = answer.as_ref().and_then(Value::boolean)
            && value.as_ref().and_then(Value::boolean).is_none()
        {
            if swapped && matches!(outcome, Some(Outcome::Mismatch | Outcome::Refused)) {
                let problem = text!(
                    "the result contradicts \"outcome\"\ncorrect one of them; after a timeout, set \
                     \"outcome\" to \"unknown\""
                );
                return Err(error(problem, answer.as_ref()));
            }
            outcome = cas_outcome(swapped, outcome, returned.is_some());
            answer = None;
        }

        Ok(Self {
            number,
            client,
            invoked,
            returned,
            is_explicitly_pending,
            call,
            outcome,
            key,
            value,
            expected,
            answer,
        })
    }

    pub(super) fn call(&self) -> &str {
        self.call.as_ref().and_then(Value::name).unwrap_or_default()
    }

    pub(super) fn is_refused(&self) -> bool {
        self.outcome == Some(Outcome::Refused)
    }

    /// True if the operation has a response, and was not refused.
    pub(super) fn is_completed(&self) -> bool {
        self.returned.is_some() && !self.is_refused()
    }

    pub(super) fn is_mismatch(&self) -> bool {
        self.outcome == Some(Outcome::Mismatch)
    }

    pub(super) fn error(&self, problem: Text, found: Option<&Value<'_>>) -> ReadError {
        ReadError::new(self.number, problem, &found.map_or_default(Value::to_display_string))
    }
}

fn error_at(line: usize, problem: Text, value: Option<&Value<'_>>) -> ReadError {
    ReadError::new(line, problem, &value.map_or_default(Value::to_display_string))
}

fn check_required_fields(record: &Value<'_>, line: usize) -> Result<(), ReadError> {
    if !matches!(record, Value::Map(_)) {
        return Err(error_at(
            line,
            text!(
                "not an operation\nuse JSON objects or CSV rows with the fields client, call and \
                 invoked, or use Jepsen events such as \"0 :invoke :write 1\""
            ),
            Some(record),
        ));
    }
    if let Some(name) = FIELDS[..REQUIRED_FIELDS].iter().find(|it| record.get(it).is_none()) {
        let problem = text!(
            "missing field \"{name}\"\nname the fields client, call, key, value, invoked, returned \
             and answer; after a timeout, set \"outcome\" to \"unknown\"",
            name = *name
        );
        return Err(error_at(line, problem, Some(record)));
    }
    Ok(())
}
