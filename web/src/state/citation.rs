//! A reference to the pseudocode line that an event executed.

use quorate_core::NodeId;

/// A reference to a rule that an event applied. The Algorithm tab shows the rule until the playback
/// position changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Citation {
    /// The playback position at which this reference was created, as an event count.
    pub(crate) position: u64,
    /// The number of the event that applied the rule.
    pub(crate) event: u64,
    /// An index into the event's rules.
    pub(crate) index: usize,
    /// The node that applied the rule.
    pub(crate) node: NodeId,
}
