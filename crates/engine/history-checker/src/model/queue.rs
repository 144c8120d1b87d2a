//! A first-in, first-out queue.

use std::collections::VecDeque;

use quorate_core::{SortedMap, StableHash};

use super::{Model, Symbols, format_call};

/// A queue of numbers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Queue;

/// An operation on a queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum QueueInput {
    /// Appends a value to the back.
    Enqueue(i64),
    /// Removes the value at the front.
    Dequeue,
    /// One step of a drain. A drain dequeues items until the queue is empty. All of its steps have
    /// the same invocation and response times, so the model has to enforce their order.
    Drain {
        /// Identifies the drain.
        id: u32,
        /// The number of earlier dequeues in this drain.
        step: u32,
    },
}

/// The state of a queue.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug, Default)]
pub struct QueueState {
    /// The items, front first.
    pub items: VecDeque<i64>,
    /// The number of items that each drain has dequeued.
    pub drained: SortedMap<u32, u32>,
}

/// The result of an operation on a queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum QueueOutput {
    /// The value was enqueued.
    Done,
    /// The front item; `None` if the queue was empty.
    Front(Option<i64>),
}

impl Model for Queue {
    type Input = QueueInput;
    type Output = QueueOutput;
    type State = QueueState;
    type Key = ();

    fn initial_state(&self) -> QueueState {
        QueueState::default()
    }

    fn apply(&self, state: &QueueState, input: &QueueInput) -> (QueueState, QueueOutput) {
        let mut after = state.clone();
        let output = match *input {
            QueueInput::Enqueue(value) => {
                after.items.push_back(value);
                QueueOutput::Done
            }
            QueueInput::Dequeue => QueueOutput::Front(after.items.pop_front()),
            // An out-of-order step returns `Done`, which never matches a recorded dequeue result.
            QueueInput::Drain { id, step } if state.drained.get(&id).unwrap_or(&0) != &step => {
                QueueOutput::Done
            }
            QueueInput::Drain { id, step } => {
                let front = after.items.pop_front();
                if front.is_some() {
                    after.drained.insert(id, step + 1);
                }
                QueueOutput::Front(front)
            }
        };
        (after, output)
    }

    fn key(&self, _input: &QueueInput) {}

    fn format(&self, input: &QueueInput, output: Option<&QueueOutput>) -> String {
        self.format_with("", &Symbols::default(), input, output)
    }

    fn format_with(
        &self,
        _name: &str,
        symbols: &Symbols,
        input: &QueueInput,
        output: Option<&QueueOutput>,
    ) -> String {
        let call = match input {
            QueueInput::Enqueue(value) => format!("enqueue {}", symbols.format_value(*value)),
            QueueInput::Dequeue => "dequeue".to_owned(),
            QueueInput::Drain { step, .. } => format!("drain (dequeue {})", step + 1),
        };
        let result = output.map(|output| match output {
            QueueOutput::Done => "ok".to_owned(),
            QueueOutput::Front(front) => symbols.format_or_nil(*front),
        });
        format_call(call, result)
    }

    fn format_key(&self, _key: &()) -> String {
        String::new()
    }

    fn is_read_only(&self, _input: &QueueInput, output: Option<&QueueOutput>) -> bool {
        output == Some(&QueueOutput::Front(None))
    }

    fn heap_size(&self, state: &QueueState) -> usize {
        8 * (state.items.len() + state.drained.len())
    }
}
