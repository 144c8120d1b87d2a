//! Opens a gradebook's stored decisions, whichever releases have written them.

use super::{DECISIONS, OLD_DECISIONS, OLD_SCORES};
use crate::ancestry::Salt;
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decisions::Decisions;
use crate::gradebook::model::exports::{Doubt, EXPORT_LOG, ExportLog, doubt_exports};
use crate::gradebook::store::stored::SavedDecisions;

/// The result of [`Gradebook::open_stored`].
pub struct Opened {
    /// The decisions that the gradebook has applied.
    pub decisions: Decisions,
    /// The documents that have changed, by the prefix of their key. Delete an empty one. Stop after
    /// one that cannot be saved, because the later ones lack what was moved into it.
    pub writes: Vec<(&'static str, Decisions)>,
}

impl Gradebook {
    /// The prefixes of the storage keys that can have a gradebook's decisions.
    pub const STORED: [&str; 3] = [DECISIONS, OLD_DECISIONS, OLD_SCORES];

    /// Applies the stored decisions and those in the imported files, after which [`Self::step`]
    /// must grade the rows. `read` returns the gradebook's document with a [prefix](Self::STORED).
    pub fn open_stored(&mut self, read: impl Fn(&str) -> Decisions, salt: Salt) -> Opened {
        let stored = Self::STORED.map(read);
        let [mut decisions, mut old, mut scores] = stored.clone();

        // Up to release 1.10, nothing was stored about exports, so any grade may have been in one.
        if !decisions.contains_key(EXPORT_LOG) {
            let mut log = ExportLog { doubt: Some(Doubt::Unlogged), ..ExportLog::default() };
            log.add(self.downloads().map(|download| download.hash));
            decisions.extend([log.pair()]);
        }
        let unconverted = old.len();
        self.upgrade_decisions(&mut old, &mut decisions, salt);
        if old.len() < unconverted {
            // They may be from a backup that was restored after the log had started.
            doubt_exports(&mut decisions);
        }
        self.apply_imported(&mut decisions, salt);
        decisions.extend(self.upgrade_scores(&mut scores));

        let documents = Self::STORED.into_iter().zip([decisions.clone(), old, scores]);
        let changed = documents.zip(stored).filter(|((_, new), old)| new != old);
        Opened { decisions, writes: changed.map(|(write, _)| write).collect() }
    }

    /// Updates saved decisions with those in the imported files, and [restores](Self::restore)
    /// them. Each is applied only once, so that the teacher can change it afterward.
    pub fn apply_imported(&mut self, pairs: &mut Decisions, salt: Salt) {
        let mut saved = SavedDecisions::parse(pairs);
        self.imports.decisions.apply(&mut saved, salt);
        *pairs = saved.into_pairs();
        self.assume_points(pairs);
        self.decisions.clear();
        self.restore(pairs.clone());
        self.settle_converted(pairs);
    }
}
