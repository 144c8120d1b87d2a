//! Builds histories from invocation and completion events.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use quorate_core::text;

use super::{ReadError, SourceLines};
use crate::history::{Call, History, LogicalTime};

/// The ID of a client process, as written in the file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ProcessId {
    Number(i64),
    Name(Rc<str>),
}

impl fmt::Display for ProcessId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(formatter),
            Self::Name(name) => name.fmt(formatter),
        }
    }
}

/// The completion of an operation.
pub(super) enum Completion<O> {
    /// The operation succeeded. Its result may be unknown.
    Returned(Option<O>),
    /// The operation had no effect.
    Failed,
    /// The outcome is unknown.
    Open,
}

/// A history under construction.
pub(super) struct HistoryBuilder<I, O> {
    /// All invoked calls, with `None` for those that failed.
    calls: Vec<Option<Call<I, O>>>,
    failed: Vec<Call<I, O>>,
    /// The pending call of each process. The entry is `None` if the process's last call ended with
    /// an unknown outcome.
    pending: BTreeMap<ProcessId, Option<usize>>,
    /// Maps the process IDs in the file to indices, in order of first appearance.
    process_indices: BTreeMap<ProcessId, u32>,
    names: Vec<String>,
    now: LogicalTime,
    /// The events whose timestamp differs from their line number, as `(timestamp, line)` pairs.
    shifted_events: Vec<(LogicalTime, usize)>,
}

impl<I: Clone, O> Default for HistoryBuilder<I, O> {
    fn default() -> Self {
        let (pending, process_indices) = (BTreeMap::new(), BTreeMap::new());
        Self {
            calls: Vec::new(),
            failed: Vec::new(),
            pending,
            process_indices,
            names: Vec::new(),
            now: 0,
            shifted_events: Vec::new(),
        }
    }
}

impl<I: Clone, O> HistoryBuilder<I, O> {
    /// Returns the timestamp for an event on `line`. This is normally the line number, but it is
    /// incremented as needed when several events share a line.
    fn timestamp(&mut self, line: usize) -> LogicalTime {
        self.now = (self.now + 1).max(line as LogicalTime);
        if self.now != line as LogicalTime {
            self.shifted_events.push((self.now, line));
        }
        self.now
    }

    /// Records an invocation.
    pub(super) fn invoke(
        &mut self,
        line: usize,
        process: &ProcessId,
        input: I,
    ) -> Result<(), ReadError> {
        if self.pending.contains_key(process) {
            return Err(ReadError::new(
                line,
                text!(
                    "this process already has a pending operation\ncomplete it with :ok or :fail \
                     first; after :info, use a new process ID"
                ),
                &process.to_string(),
            ));
        }
        let names = &mut self.names;
        let number = *self.process_indices.entry(process.clone()).or_insert_with(|| {
            names.push(process.to_string());
            names.len() as u32 - 1
        });
        self.pending.insert(process.clone(), Some(self.calls.len()));
        let invoked = self.timestamp(line);
        let call = Call { process: number, invoked, returned: None, input, output: None };
        self.calls.push(Some(call));
        Ok(())
    }

    /// Returns the input of a process's pending call.
    pub(super) fn pending_input(&self, line: usize, process: &ProcessId) -> Result<I, ReadError> {
        let position = self.pending.get(process).copied().flatten();
        let call = position.and_then(|position| self.calls.get(position)?.as_ref());
        call.map(|call| call.input.clone()).ok_or_else(|| {
            ReadError::new(
                line,
                text!(
                    "this process has no pending operation to complete\neach :ok, :fail or :info \
                     needs an earlier :invoke"
                ),
                &process.to_string(),
            )
        })
    }

    /// Completes the pending call of a process.
    pub(super) fn complete(&mut self, line: usize, process: &ProcessId, complete: Completion<O>) {
        let now = self.timestamp(line);
        let Some(Some(position)) = self.pending.remove(process) else { return };
        let Some(slot) = self.calls.get_mut(position) else { return };
        match (complete, slot.as_mut()) {
            (Completion::Returned(output), Some(call)) => {
                (call.returned, call.output) = (Some(now), output);
            }
            (Completion::Failed, _) => {
                self.failed.extend(slot.take().map(|call| Call { returned: Some(now), ..call }));
            }
            // After an operation ends with an unknown outcome, its process ID cannot be reused.
            (Completion::Open, _) | (_, None) => {
                self.pending.insert(process.clone(), None);
            }
        }
    }

    /// Returns the number of operations, the history, the process names and the line numbers.
    pub(super) fn finish(self) -> (usize, History<I, O>, Vec<String>, SourceLines) {
        let operations = self.calls.len();
        let history =
            History::new(self.calls.into_iter().flatten().collect()).with_failed(self.failed);
        (operations, history, self.names, SourceLines::PerEvent(self.shifted_events))
    }
}
