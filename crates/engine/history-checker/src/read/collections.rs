//! Parsers for Jepsen's set and queue workloads.

use quorate_core::text;

use super::objects::{EventFields, OperationParser};
use super::value::Value;
use super::{ReadError, messages};
use crate::history::{Call, History};
use crate::model::{QueueInput, QueueOutput, SetInput, SetOutput, Symbols};

/// Parses operations on a set.
pub(super) struct SetParser;

impl OperationParser for SetParser {
    type Input = SetInput;
    type Output = SetOutput;
    const FUNCTIONS: &'static [&'static str] = &["add", "remove", "read"];
    const READS_LIST: bool = true;

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<SetInput, ReadError> {
        match fields.function() {
            "add" => Ok(SetInput::Add(fields.code(symbols)?)),
            "remove" => Ok(SetInput::Remove(fields.code(symbols)?)),
            "read" => Ok(SetInput::Read),
            _ => fields.unknown_function(text!(
                "unknown function\nthis model supports :add, :remove and :read"
            )),
        }
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &SetInput,
        symbols: &mut Symbols,
    ) -> Result<Option<SetOutput>, ReadError> {
        fields.expect_function(match input {
            SetInput::Add(_) => "add",
            SetInput::Remove(_) => "remove",
            SetInput::Contains(_) | SetInput::Read => "read",
        })?;
        if fields.value.is_none() {
            return Ok(None);
        }
        if *input == SetInput::Read {
            return Ok(Some(SetOutput::All(fields.elements(symbols)?)));
        }
        fields.expect_same(&self.parse_invocation(fields, symbols)?, input)?;
        // Jepsen does not record whether an update changed the set.
        Ok(None)
    }
}

/// Parses operations on a queue.
#[derive(Default)]
pub(super) struct QueueParser {
    drains: Vec<Drain>,
}

/// An operation that dequeues until the queue is empty.
struct Drain {
    line: usize,
    /// The dequeued items, or `None` if the drain has not completed.
    items: Option<Vec<i64>>,
}

type QueueHistory = History<(u32, QueueInput), QueueOutput>;

impl QueueParser {
    /// Replaces each drain with its individual dequeues. A drain is not atomic, because Jepsen
    /// drains the queue from all clients at the same time.
    pub(super) fn expand_drains(&self, history: &QueueHistory) -> Result<QueueHistory, ReadError> {
        let mut calls = Vec::with_capacity(history.len());
        for call in history.calls() {
            let (key, QueueInput::Drain { id, .. }) = call.input else {
                calls.push(call.clone());
                continue;
            };
            let drain = &self.drains[id as usize];
            let Some(items) = &drain.items else {
                return Err(ReadError::new(
                    drain.line,
                    text!(
                        "a drain with an unknown outcome is not supported\nend the history before \
                         this line"
                    ),
                    ":drain",
                ));
            };
            let results = items.iter().copied().map(Some).chain([None]);
            calls.extend((0..).zip(results).map(|(step, item)| Call {
                input: (key, QueueInput::Drain { id, step }),
                output: Some(QueueOutput::Front(item)),
                ..*call
            }));
        }
        Ok(History::new(calls).with_failed(history.failed().to_vec()))
    }
}

impl OperationParser for QueueParser {
    type Input = QueueInput;
    type Output = QueueOutput;
    const FUNCTIONS: &'static [&'static str] = &["enqueue", "dequeue", "drain"];

    fn parse_invocation(
        &mut self,
        fields: &EventFields<'_, '_>,
        symbols: &mut Symbols,
    ) -> Result<QueueInput, ReadError> {
        match fields.function() {
            // Nil cannot be enqueued, because a dequeue returns nil for an empty queue.
            "enqueue" if fields.value.is_some_and(Value::is_nil) => {
                fields.invalid_value(messages::NOT_NIL.text())
            }
            "enqueue" => Ok(QueueInput::Enqueue(fields.code(symbols)?)),
            "dequeue" => Ok(QueueInput::Dequeue),
            "drain" => {
                self.drains.push(Drain { line: fields.line, items: None });
                Ok(QueueInput::Drain { id: self.drains.len() as u32 - 1, step: 0 })
            }
            _ => fields.unknown_function(text!(
                "unknown function\nthis model supports :enqueue, :dequeue and :drain"
            )),
        }
    }

    fn parse_completion(
        &mut self,
        fields: &EventFields<'_, '_>,
        input: &QueueInput,
        symbols: &mut Symbols,
    ) -> Result<Option<QueueOutput>, ReadError> {
        match *input {
            QueueInput::Enqueue(_) => {
                fields.expect_function("enqueue")?;
                if fields.value.is_some() {
                    fields.expect_same(&self.parse_invocation(fields, symbols)?, input)?;
                }
                Ok(Some(QueueOutput::Done))
            }
            QueueInput::Dequeue => {
                fields.expect_function("dequeue")?;
                Ok(fields.read(symbols)?.map(QueueOutput::Front))
            }
            QueueInput::Drain { id, .. } => {
                fields.expect_function("drain")?;
                self.drains[id as usize].items = Some(fields.elements(symbols)?);
                Ok(None)
            }
        }
    }
}
