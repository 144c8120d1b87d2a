//! Measures the memory usage of the process, for `--max-memory`.

use std::sync::Once;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

const SAMPLE_INTERVAL: Duration = Duration::from_millis(5);

/// Returns a recent sample of the resident memory in bytes, or 0 if it is unavailable.
///
/// A system call takes much longer than a transition, so a background thread takes the samples.
#[allow(clippy::disallowed_methods, reason = "memory usage depends on the host")]
pub(super) fn resident_bytes() -> u64 {
    static SAMPLER: Once = Once::new();
    static BYTES: AtomicU64 = AtomicU64::new(0);
    SAMPLER.call_once(|| {
        // If the thread cannot start, the search still has its own estimate.
        _ = std::thread::Builder::new().spawn(|| {
            while let Some(usage) = memory_stats::memory_stats() {
                BYTES.store(usage.physical_mem as u64, Relaxed);
                std::thread::sleep(SAMPLE_INTERVAL);
            }
        });
    });
    BYTES.load(Relaxed)
}
