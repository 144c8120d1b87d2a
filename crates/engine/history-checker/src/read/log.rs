//! Parses Jepsen events from log lines or EDN maps.

use std::collections::BTreeSet;

use quorate_core::text;

use super::ReadError;
use super::events::ProcessId;
use super::malformed::{has_three_fields, resembles_event};
use super::value::{Reader, Records, Value};

/// The invocation or completion of an operation.
pub(super) struct Event<'a> {
    pub(super) line: usize,
    pub(super) process: ProcessId,
    pub(super) kind: EventType,
    pub(super) function: Value<'a>,
    /// The argument or result, if present.
    pub(super) value: Option<Value<'a>>,
    /// The remaining fields, if the event was parsed from a map.
    pub(super) record: Option<Value<'a>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum EventType {
    Invoke,
    Ok,
    /// The operation had no effect.
    Fail,
    /// The outcome is unknown.
    Info,
}

const TYPES: [(&str, EventType); 4] = [
    (":invoke", EventType::Invoke),
    (":ok", EventType::Ok),
    (":fail", EventType::Fail),
    (":info", EventType::Info),
];

/// The classification of a log line or map.
enum LogEntry<'a> {
    /// A client event.
    Event(Event<'a>),
    /// A fault injection event.
    Nemesis,
    /// Unrelated content. The error is reported only if the file contains no events.
    Other(ReadError),
}

/// Calls `visit` for each client event. Returns the number of unrelated lines or maps.
pub(super) fn for_each_event<'a>(
    text: &'a str,
    default_function: Option<&'static str>,
    visit: &mut dyn FnMut(Event<'a>) -> Result<(), ReadError>,
) -> Result<usize, ReadError> {
    let (mut skipped_count, mut event_count, mut first_error) = (0, 0, None);
    for entry in entries(text, default_function) {
        match entry? {
            LogEntry::Event(event) => visit(event)?,
            LogEntry::Nemesis => {}
            LogEntry::Other(error) => {
                skipped_count += 1;
                first_error.get_or_insert(error);
                continue;
            }
        }
        event_count += 1;
    }
    match first_error {
        Some(error) if event_count == 0 => Err(error),
        _ => Ok(skipped_count),
    }
}

/// Iterates over the client events up to the first error.
pub(super) fn valid_events(text: &str) -> impl Iterator<Item = Event<'_>> {
    entries(text, None).map_while(Result::ok).filter_map(|entry| match entry {
        LogEntry::Event(event) => Some(event),
        LogEntry::Nemesis | LogEntry::Other(_) => None,
    })
}

fn entries<'a>(
    text: &'a str,
    default_function: Option<&'static str>,
) -> Box<dyn Iterator<Item = Result<LogEntry<'a>, ReadError>> + 'a> {
    let mut clients = NamedClients::default();
    if Records::detect(text) {
        return Box::new(Records::new(text).map(move |record| {
            let (line, record) = record?;
            parse_record(line, record, default_function, &mut clients)
        }));
    }
    let lines = (1..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty());
    Box::new(lines.map(move |(line, text)| match parse_line(line, text.trim(), &mut clients)? {
        LogEntry::Other(_) if resembles_event(text) => Err(malformed_event(line, text)),
        LogEntry::Nemesis if has_three_fields(text) => Err(malformed_event(line, text)),
        entry => Ok(entry),
    }))
}

/// Returns true if any line of `text` is an event.
pub(super) fn is_log(text: &str) -> bool {
    text.lines().any(|line| split_line(line).is_some())
}

/// Splits a line into a prefix, the event type and the remaining text. The remaining text starts
/// with the function name.
fn split_line(text: &str) -> Option<(&str, EventType, &str)> {
    let match_at = |offset: usize, word: &str| {
        let before = text[..offset].chars().next_back();
        let suffix = text[offset + word.len()..].trim_start();
        let is_separated = suffix.len() < text.len() - offset - word.len();
        (before.is_none_or(char::is_whitespace) && is_separated && suffix.starts_with(':'))
            .then_some(suffix)
    };
    let found = TYPES.iter().filter_map(|(word, kind)| {
        let mut matches = text.match_indices(word);
        matches.find_map(|(offset, _)| Some((offset, *kind, match_at(offset, word)?)))
    });
    let (offset, kind, suffix) = found.min_by_key(|(offset, ..)| *offset)?;
    Some((&text[..offset], kind, suffix))
}

fn parse_line<'a>(
    line: usize,
    text: &'a str,
    clients: &mut NamedClients,
) -> Result<LogEntry<'a>, ReadError> {
    let Some((before, kind, suffix)) = split_line(text) else {
        return Ok(LogEntry::Other(ReadError::new(
            line,
            text!(
                "not an event\na log line has a process, a type, a function and a value, as in \"0 \
                 :invoke :write 1\""
            ),
            text,
        )));
    };
    let process = before.split_whitespace().next_back().unwrap_or_default();
    // Jepsen separates event fields with tabs, whereas ordinary log messages use spaces.
    let has_tabs = before.ends_with('\t');
    let process = match process.parse() {
        Ok(number) => ProcessId::Number(number),
        Err(_) if has_tabs && !process.starts_with(':') => {
            return Err(invalid_process(line, process));
        }
        // The line has no process, or it quotes an event map.
        Err(_) if process.is_empty() || process.ends_with(":type") => {
            return Ok(non_client_entry(line, process));
        }
        Err(_) => {
            let is_operation = kind == EventType::Invoke || has_tabs && kind == EventType::Ok;
            match clients.identify(process, is_operation) {
                Some(client) => client,
                None => return Ok(non_client_entry(line, process)),
            }
        }
    };
    let (function, rest) =
        suffix.split_at(suffix.find(char::is_whitespace).unwrap_or(suffix.len()));
    let (value, message) = match kind {
        // Extra text after an invocation indicates that two log lines have run together.
        EventType::Invoke => (Some(Reader::parse_single(rest, line)?), ""),
        EventType::Ok => {
            let mut reader = Reader::new(rest, line);
            (Some(reader.value()?), reader.rest())
        }
        EventType::Fail | EventType::Info => (None, rest),
    };
    // A completion may end with a free-form error message, but not with another event.
    if has_three_fields(message) || (kind == EventType::Ok && split_line(message).is_some()) {
        return Err(malformed_event(line, text));
    }
    let function = Value::Word(function);
    Ok(LogEntry::Event(Event { line, process, kind, function, value, record: None }))
}

fn parse_record<'a>(
    line: usize,
    mut record: Value<'a>,
    default_function: Option<&'static str>,
    clients: &mut NamedClients,
) -> Result<LogEntry<'a>, ReadError> {
    if !matches!(record, Value::Map(_)) {
        return Err(ReadError::new(
            line,
            text!("not an event\nwrite each event as a map with :process, :type and :f"),
            &record.to_display_string(),
        ));
    }
    let missing = |name: &'static str, record: &Value<'_>| {
        ReadError::new(line, text!("missing field \"{name}\""), &record.to_display_string())
    };
    let process = record.get("process").ok_or_else(|| missing(":process", &record))?;
    let process = match process {
        Value::Number(process) => ProcessId::Number(*process),
        Value::Word(name) => {
            let kind = record.get("type").and_then(Value::name);
            match clients.identify(name, kind != Some("info")) {
                Some(client) => client,
                None => return Ok(non_client_entry(line, name)),
            }
        }
        Value::Text(name) if name == "nemesis" => return Ok(LogEntry::Nemesis),
        other => return Err(invalid_process(line, &other.to_display_string())),
    };
    let kind = record.get("type").ok_or_else(|| missing(":type", &record))?;
    let known = TYPES.iter().find(|(word, _)| kind.name() == word.strip_prefix(':'));
    let (_, kind) = *known.ok_or_else(|| {
        ReadError::new(
            line,
            text!("unknown event type\nuse :invoke, :ok, :fail or :info"),
            &kind.to_display_string(),
        )
    })?;
    let function = record.take("f").or(default_function.map(Value::Word));
    let function = function.ok_or_else(|| missing(":f", &record))?;
    let value = record.take("value");
    Ok(LogEntry::Event(Event { line, process, kind, function, value, record: Some(record) }))
}

/// The clients that have a name instead of a number.
#[derive(Default)]
struct NamedClients(BTreeSet<ProcessId>);

impl NamedClients {
    /// Returns the ID of a named process if it is a client. Any process other than the nemesis
    /// becomes a client with its first operation. A process that only logs `:info` events does not.
    fn identify(&mut self, name: &str, is_operation: bool) -> Option<ProcessId> {
        let process = ProcessId::Name(name.into());
        if is_operation && name.trim_start_matches(':') != "nemesis" {
            self.0.insert(process.clone());
        }
        self.0.contains(&process).then_some(process)
    }
}

/// Classifies an event whose process is not a client.
fn non_client_entry<'a>(line: usize, process: &str) -> LogEntry<'a> {
    match process {
        ":nemesis" => LogEntry::Nemesis,
        _ => LogEntry::Other(invalid_process(line, process)),
    }
}

fn invalid_process(line: usize, found: &str) -> ReadError {
    ReadError::new(line, text!("the process ID is not an integer"), found)
}

fn malformed_event(line: usize, text: &str) -> ReadError {
    ReadError::new(
        line,
        text!(
            "malformed event\nwrite one event per line, as in \"0 :ok :read 1\", or delete the \
             line if it is unrelated"
        ),
        text.trim(),
    )
}
