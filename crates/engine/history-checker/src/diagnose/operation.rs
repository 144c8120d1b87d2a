//! Formats operations for display.

use super::{Diagnosis, TEXT_MAX};
use crate::history::LogicalTime;
use crate::model::{HistoryOf, Model};
use crate::read::{HistoryVisitor, ParsedHistory, printable};

/// The number of operations that are shown from a valid linearization.
const WINDOW_MAX: usize = 20;

/// An operation in a history file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The name of the process or client, as in the file.
    pub process: String,
    /// The formatted call and its result, without truncation.
    pub call: String,
    /// The time of the invocation. [`ParsedHistory::timestamp`] converts it back to the timestamp
    /// in the file.
    pub invoked: LogicalTime,
    /// The time of the response, if there was one.
    pub returned: Option<LogicalTime>,
    /// The line number of the invocation.
    pub line: usize,
    /// The line number of the response, if it differs from `line`.
    pub response_line: Option<usize>,
}

impl Operation {
    /// The process name, shortened and escaped for display.
    #[must_use]
    pub fn process_label(&self) -> String {
        printable(&self.process, 16)
    }

    /// The call and its result, shortened and escaped for display.
    #[must_use]
    pub fn call_label(&self) -> String {
        printable(&self.call, TEXT_MAX)
    }

    /// Formats the operation's line numbers, such as `83, 92`. If the invocation and the response
    /// are on the same line, the number appears once.
    #[must_use]
    pub fn lines(&self) -> String {
        match self.response_line {
            Some(response) => format!("{}, {response}", self.line),
            None => self.line.to_string(),
        }
    }

    /// Formats the original timestamps of the invocation and the response, such as `40..50`.
    #[must_use]
    pub fn interval(&self, history: &ParsedHistory) -> String {
        let time = |logical_time| printable(&history.timestamp(logical_time), 20);
        format!("{}..{}", time(self.invoked), self.returned.map_or_default(time))
    }
}

/// The role of an operation in a violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// The operation's response is the first one that cannot be linearized.
    NonLinearizable,
    /// The operation is recorded as failed, but that response shows its effect.
    Failed,
    /// Any other operation.
    Other,
}

/// An operation in an excerpt of the history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WindowEntry {
    /// The operation.
    pub operation: Operation,
    /// The operation's role in the violation.
    pub role: Role,
    /// The operation's 1-based position among the entries that form a valid order.
    pub rank: Option<usize>,
}

/// Describes the first call. If a second call returned first, the first is described as pending.
struct OperationDescriber<'a>(&'a ParsedHistory, usize, Option<usize>);

impl HistoryVisitor for OperationDescriber<'_> {
    type Output = Option<Operation>;

    fn visit<M: Model>(self, model: &M, history: &HistoryOf<M>) -> Self::Output {
        let Self(file, index, moment) = self;
        let call =
            history.calls().get(index).or_else(|| history.failed().get(index - history.len()))?;
        let (returned, output) = match moment {
            Some(other) if !history.returns_before(index, other) => (None, None),
            _ => (call.returned, call.output.as_ref()),
        };
        let line = file.line(index, call.invoked);
        let response_line = returned.map(|returned| file.line(index, returned));
        Some(Operation {
            process: file.processes.get(call.process as usize).cloned().unwrap_or_default(),
            call: model.format(&call.input, output),
            invoked: call.invoked,
            returned,
            line,
            response_line: response_line.filter(|response| *response != line),
        })
    }
}

impl ParsedHistory {
    /// Describes the operation with this history index.
    #[must_use]
    pub fn operation(&self, index: usize) -> Option<Operation> {
        self.history.accept(OperationDescriber(self, index, None))
    }

    /// Describes an operation as it was just before the response of `other`.
    pub(super) fn operation_before(&self, index: usize, other: usize) -> Option<Operation> {
        self.history.accept(OperationDescriber(self, index, Some(other)))
    }
}

impl Diagnosis {
    /// The first operations of the linearization, in invocation order.
    #[must_use]
    pub fn first_operations(&self, history: &ParsedHistory) -> Vec<WindowEntry> {
        let entries =
            self.linearization.iter().take(WINDOW_MAX).zip(1..).filter_map(|(point, rank)| {
                let operation = history.operation(point.call)?;
                Some(WindowEntry { operation, role: Role::Other, rank: Some(rank) })
            });
        let mut entries: Vec<_> = entries.collect();
        entries.sort_by_key(|entry| entry.operation.invoked);
        entries
    }
}
