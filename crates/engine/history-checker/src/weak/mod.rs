//! Guarantees weaker than linearizability: causal consistency and session guarantees.
//!
//! These checks depend on which write each read observed. That is unambiguous if all written values
//! are distinct. Otherwise, every possibility is tried, up to a limit.

mod accesses;
pub mod causal;
mod closure;
pub mod session;

use crate::linear::Verdict;

/// The result of a weak consistency check.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConsistencyResult<W> {
    /// The verdict.
    pub verdict: Verdict,
    /// The violation, if the verdict is `No`.
    pub violation: Option<W>,
}
