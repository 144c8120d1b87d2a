//! Before release 1.0: the scores of free-text answers, by a fingerprint of student, item and text.

use std::collections::BTreeMap;

use super::{DECISIONS, OLD_DECISIONS, OLD_SCORES};
use crate::gradebook::grade::book::Gradebook;
use crate::gradebook::model::decided::Decided;
use crate::gradebook::model::decisions::{Decision, Decisions};

/// The text of each stored document, by key.
type Documents = BTreeMap<String, String>;

/// The prefix of an imported score that the gradebook has yet to compare with its decisions.
const PENDING: &str = "pending ";

/// Marks the scores that a backup has changed from `local` to `merged`, because only the gradebook
/// can match them with decisions. A backup that has decisions has already converted its scores.
pub(crate) fn mark_imported(
    key: &str,
    [stored, file]: [&Documents; 2],
    [local, imported]: [&Decisions; 2],
    merged: &mut Decisions,
) {
    let Some(assignment) = key.strip_prefix(OLD_SCORES) else { return };
    let keys = [DECISIONS, OLD_DECISIONS].map(|prefix| format!("{prefix}{assignment}"));
    let has_decisions = |documents: &Documents| keys.iter().any(|key| documents.contains_key(key));
    if has_decisions(stored) && !has_decisions(file) {
        for (answer, score) in imported {
            if merged.get(answer) != local.get(answer) {
                merged.insert(format!("{PENDING}{answer}"), score.clone());
            }
        }
    }
}

/// The 64-bit FNV-1a hash.
fn fingerprint(text: &str) -> String {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    format!("{:016x}", text.bytes().fold(0xcbf2_9ce4_8422_2325, step))
}

impl Gradebook {
    /// Grades the rows and applies the old scores, unless the teacher has changed them since, and
    /// returns the changes to store. A different score from a backup becomes a conflict, and is
    /// removed from `scores`.
    pub(super) fn upgrade_scores(&mut self, scores: &mut Decisions) -> Decisions {
        let mut changes = Decisions::new();
        if scores.is_empty() {
            return changes;
        }
        while self.step() {}
        let mut rows = Vec::from_iter(0..self.rows.len());
        rows.sort_by_key(|row| !self.rows[*row].counts_toward_grade());
        for row in rows {
            for item in 0..self.rows[row].marks.len() {
                let Some(text) = &self.rows[row].marks[item].text else { continue };
                let student = self.rows[row].student_id.to_lowercase();
                let key = fingerprint(&[&*student, &self.items[item].id, text].join("\n"));
                let pending = scores.remove(&format!("{PENDING}{key}"));
                let text =
                    match (self.decision(row, Decision::Score(item)), pending, scores.get(&key)) {
                        (Some(own), Some(other), _) => Decided::parse(&own)
                            .with_alternatives_of(&Decided::parse(&other))
                            .text(),
                        (None, _, Some(score)) => score.clone(),
                        _ => continue,
                    };
                // A score for an earlier attempt must not put the student's grade in doubt.
                let (folder, case) = self.rows[row].case;
                let counts = std::mem::replace(&mut self.folders[folder].cases[case].counts, true);
                changes.extend(self.decide(row, Decision::Score(item), &text));
                self.folders[folder].cases[case].counts = counts;
            }
        }
        changes
    }
}
