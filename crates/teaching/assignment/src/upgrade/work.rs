//! Up to release 1.7: a student's saved work.

use crate::error::Result;
use crate::student_copy::{check_item_count, digest};
use crate::submission::{Answer, Progress};
use crate::token::Document;

impl Progress {
    /// Parses the output of [`Self::write`] in any release.
    ///
    /// # Errors
    /// Fails if the text is corrupted.
    pub fn read(text: &str) -> Result<Self> {
        let mut work: Self = Document::Progress.decode(text)?;
        check_item_count(work.copy.len())?;
        // The submission did not record the items that its answers refer to.
        if work.submission.outline.is_empty() && work.submission.revision == work.copy.revision() {
            work.submission.outline = work.copy.outline();
        }
        Ok(work)
    }
}

/// Without histories, the work listed the imported answers that the student had declined.
pub(crate) fn declined(work: &Progress, id: &str, answer: &Answer) -> bool {
    work.declined_answers.contains(&format!("{:x}", digest(&(id, answer))))
}
