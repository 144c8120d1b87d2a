//! The durable state of a node.

use quorate_core::{Durable, StableHash};

/// The state that survives a crash.
#[derive(Clone, PartialEq, Eq, StableHash, Debug, Default)]
pub struct Disk {
    /// The sequence number of the last ring that this processor (node) joined.
    pub ring_number: u64,
}

impl Durable for Disk {}
