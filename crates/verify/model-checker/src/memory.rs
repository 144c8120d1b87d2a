//! The memory limit of a search.

/// Returns the number of bytes that the process is using. The search calls it after every handler,
/// so it must be cheap.
pub type MemoryProbe = fn() -> u64;

/// Decides whether a search has run out of memory.
///
/// The search can only estimate its usage, because it cannot see the heap data of a node. That
/// estimate is far too low for large nodes, so the front ends also measure the actual usage.
#[derive(Clone, Copy)]
pub(crate) struct MemoryLimit {
    pub(crate) bytes: u64,
    pub(crate) probe: Option<MemoryProbe>,
}

impl MemoryLimit {
    /// True if `additional` bytes can be allocated, given an estimate of the current usage.
    pub(crate) fn has_room(self, estimate: u64, additional: u64) -> bool {
        let used = estimate.max(self.probe.map_or(0, |probe| probe()));
        used.saturating_add(additional) <= self.bytes
    }
}
