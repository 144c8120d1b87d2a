//! The possible outcomes of a crash. The simulator samples one outcome, and the model checker
//! enumerates all of them.

use std::any::Any;

use quorate_core::{AnyProtocol, Process};

use crate::action::DiskMode;

/// A torn write persists at most this many of its parts.
const TORN_PARTS_MAX: u32 = 8;

impl DiskMode {
    /// Crashes a process whose disk is in this mode. The volatile state and the pending writes are
    /// lost, except that [`DiskMode::Torn`] persists a prefix of `oldest_write`. If the disk was
    /// wiped while the process was running, nothing survives.
    ///
    /// If the crash has several possible outcomes, `choose` receives their number and returns the
    /// index of one. The caller must discard the node's timers and pending writes.
    pub fn crash(
        self,
        protocol: &dyn AnyProtocol,
        process: &mut Process,
        is_wiped: bool,
        oldest_write: Option<&dyn Any>,
        choose: impl FnOnce(u32) -> u32,
    ) {
        if is_wiped {
            process.image = protocol.spawn().image();
        } else if let (Self::Torn, Some(write)) = (self, oldest_write) {
            let parts = choose(TORN_PARTS_MAX + 1);
            process.image = protocol.after_torn_write(&*process.image, write, parts);
        }
        process.crash();
    }
}
