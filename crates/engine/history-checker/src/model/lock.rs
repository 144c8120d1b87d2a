//! A mutex.

use quorate_core::StableHash;

use super::{Model, format_call};

/// A lock that does not track its owner, so any client can release it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Lock;

/// An operation on a lock.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum LockInput {
    /// Acquires the lock.
    Acquire,
    /// Releases the lock.
    Release,
}

/// The result of an operation on a lock.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StableHash, Debug)]
pub enum LockOutput {
    /// The lock was acquired or released.
    Done,
    /// The operation had no effect, because the lock was already held or already free.
    Refused,
}

impl Model for Lock {
    type Input = LockInput;
    type Output = LockOutput;
    /// Whether the lock is held.
    type State = bool;
    type Key = ();

    fn initial_state(&self) -> bool {
        false
    }

    fn apply(&self, held: &bool, input: &LockInput) -> (bool, LockOutput) {
        let is_acquire = *input == LockInput::Acquire;
        (is_acquire, if is_acquire == *held { LockOutput::Refused } else { LockOutput::Done })
    }

    fn key(&self, _input: &LockInput) {}

    fn is_read_only(&self, _input: &LockInput, output: Option<&LockOutput>) -> bool {
        output == Some(&LockOutput::Refused)
    }

    fn format(&self, input: &LockInput, output: Option<&LockOutput>) -> String {
        let call = match input {
            LockInput::Acquire => "acquire",
            LockInput::Release => "release",
        };
        let result = output.map(|output| match output {
            LockOutput::Done => "ok".to_owned(),
            LockOutput::Refused => "refused".to_owned(),
        });
        format_call(call.to_owned(), result)
    }

    fn format_key(&self, _key: &()) -> String {
        String::new()
    }
}
