//! Keeps track of the inputs that show the LMS as it is now.

use std::collections::{BTreeMap, BTreeSet};

use super::input::Input;
use crate::ancestry::Hash;

/// How long a download stays fresh, in milliseconds.
const FRESH_MS: u64 = 60 * 60 * 1000;

/// The inputs that were added since the page loaded or the command started. It is never stored, so
/// nothing is fresh after a reload. Times are in milliseconds since 1970.
#[derive(Clone, Default)]
pub struct Visit {
    /// When each input was written, by its [hash](Input::hash).
    written: BTreeMap<Hash, u64>,
    /// When a backup of a gradebook was last restored.
    restored: Option<u64>,
}

impl Visit {
    /// Takes note of an input whose file was last written at `modified`.
    pub fn add(&mut self, input: &Input, modified: u64, now: u64) {
        self.written.insert(input.hash(), modified.min(now));
    }

    /// Ends the freshness of every file that was written up to `time`, even if it is added later.
    /// A backup cannot show the exports that followed it, so any such file may precede one.
    pub fn note_restore(&mut self, time: u64) {
        self.restored = self.restored.max(Some(time));
    }

    /// Returns the hashes of the inputs that are less than an hour old, and newer than any restore.
    pub(crate) fn recent(&self, now: u64) -> BTreeSet<Hash> {
        // If the clock has been set back, no file could be newer than the restore.
        let restored = self.restored.filter(|restored| *restored <= now);
        let is_recent = |written: u64| {
            now.abs_diff(written) < FRESH_MS && restored.is_none_or(|restored| written > restored)
        };
        let recent = self.written.iter().filter(|(_, written)| is_recent(**written));
        recent.map(|(input, _)| *input).collect()
    }
}
