//! Merges the decisions in spreadsheets and backups by their [history](crate::ancestry).
//!
//! After concurrent edits, the merged decision lists the alternatives. It is stored and exported
//! like any other decision, so it withholds the grade until the teacher replaces it.

use std::collections::BTreeMap;

use super::stored::SavedDecisions;
use crate::ancestry::{Ancestry, History, Salt};
use crate::gradebook::model::decided::Decided;
use crate::gradebook::model::decisions::{COLUMN_PREFIX, Decisions};
use crate::gradebook::model::exports::is_about_exports;
use crate::gradebook::model::subject::{ASSUMED_POINTS, Subject, Topic};
use crate::student_copy::digest;

/// A spreadsheet is read again at every grading, and its edits must keep their version IDs.
const SPREADSHEET_SALT: Salt = 0;

/// One copy of a decision.
#[derive(Clone, Default)]
pub(crate) struct Version {
    pub(crate) value: Decided,
    pub(crate) history: History,
    pub(crate) origin: Origin,
}

#[derive(Clone, PartialEq, Default)]
pub(crate) enum Origin {
    /// A browser's storage or backup.
    #[default]
    Stored,
    /// A spreadsheet's cell, as it was exported.
    Exported,
    /// A cell in which the teacher overwrote this value.
    Edited(Decided),
}

impl Version {
    fn replaces(&self, other: &Self) -> bool {
        if self.history.is_related(&other.history) {
            return other.history.compare(&self.history) == Ancestry::Newer;
        }
        // Even without a history, a spreadsheet shows what was overwritten.
        matches!(&self.origin, Origin::Edited(old) if old.meaning() == other.value.meaning())
    }

    /// The version that results from overwriting this one in a spreadsheet.
    pub(crate) fn edited(&self, text: &str) -> Self {
        let value = Decided::parse(text);
        let mut history = self.history.clone();
        history.record(&value.meaning(), SPREADSHEET_SALT);
        Self { value, history, origin: Origin::Edited(self.value.clone()) }
    }

    /// Joins a concurrent version. If the values differ, the result lists both.
    fn join(&mut self, other: &Self) {
        if self.value.meaning() == other.value.meaning() {
            self.history.join(&other.history);
        } else {
            self.value = self.value.with_alternatives_of(&other.value);
            self.history.join_as_conflict(&other.history, &self.value.meaning());
        }
    }
}

/// Merges the versions that no other replaces, in the given order.
pub(crate) fn merge_versions(versions: &[&Version]) -> Option<Version> {
    let is_replaced = |version: &Version| versions.iter().any(|other| other.replaces(version));
    let mut latest = versions.to_vec();
    latest.retain(|version| !is_replaced(version));
    // A cell that was left blank replaces only its own ancestors, and disputes nothing.
    let is_blank = |it: &&Version| it.origin == Origin::Exported && it.value.is_withdrawn();
    if !latest.iter().all(is_blank) {
        latest.retain(|version| !is_blank(version));
    }
    // Two spreadsheets can each have overwritten the other's value.
    let (first, others) = if latest.is_empty() { versions } else { &latest }.split_first()?;

    let mut merged = (*first).clone();
    for other in others {
        merged.join(other);
    }
    for version in versions {
        merged.history.inherit(&version.history);
    }
    Some(merged)
}

/// Every version of each decision in the imported spreadsheets.
#[derive(Clone, Default)]
pub(crate) struct ImportedDecisions {
    pub(crate) versions: BTreeMap<String, Vec<Version>>,
}

impl ImportedDecisions {
    pub(crate) fn extend(&mut self, other: &Self) {
        for (key, versions) in &other.versions {
            for version in versions {
                self.insert(key.clone(), version.clone());
            }
        }
    }

    pub(crate) fn insert(&mut self, key: String, version: Version) {
        let versions = self.versions.entry(key).or_default();
        // Many rows repeat the decision about a column or a version of the assignment.
        if versions.iter().all(|known| known.history != version.history) {
            versions.push(version);
            // The result must not depend on the order of the files.
            versions.sort_by_cached_key(|it| (it.value.meaning(), digest(&it.history)));
        }
    }

    /// The decisions of the spreadsheets alone.
    pub(crate) fn merge(&self) -> Decisions {
        let in_spreadsheets = self.versions.keys().cloned().collect();
        let mut saved = SavedDecisions { in_spreadsheets, ..SavedDecisions::default() };
        for (key, versions) in &self.versions {
            if let Some(merged) = merge_versions(&Vec::from_iter(versions)) {
                saved.insert(key, merged);
            }
        }
        saved.into_pairs()
    }

    pub(crate) fn apply(&self, saved: &mut SavedDecisions, salt: Salt) {
        saved.in_spreadsheets = self.versions.keys().cloned().collect();
        for (key, versions) in &self.versions {
            let Some(merged) = merge_versions(&Vec::from_iter(versions)) else { continue };
            let Some(own) = saved.version(key, salt) else {
                saved.insert(key, merged);
                continue;
            };
            if let Some(merged) = self.merged_into(Some(&own), &own.value, key, salt) {
                saved.insert(key, merged);
            }
        }
    }

    /// Merges `base` with the versions that it has not seen. The result will replace `current`.
    pub(crate) fn merged_into(
        &self,
        base: Option<&Version>,
        current: &Decided,
        key: &str,
        salt: Salt,
    ) -> Option<Version> {
        let mut unseen = Vec::from_iter(self.versions.get(key).into_iter().flatten());
        let Some(base) = base else { return merge_versions(&unseen) };
        unseen.retain(|version| !base.history.has_seen(&version.history));
        unseen.insert(0, base);
        let mut merged = merge_versions(&unseen)?;

        // The teacher has cleared this cell, whereas another computer's withdrawal needs consent.
        let is_cleared = unseen.iter().any(|version| matches!(version.origin, Origin::Edited(_)));
        if !is_cleared && !current.is_withdrawn() {
            merged = with_consent(base, merged, salt);
        }
        Some(without_group_conflict(key, merged, salt))
    }
}

impl SavedDecisions {
    pub(crate) fn version(&self, key: &str, salt: Salt) -> Option<Version> {
        let value = self.values.get(key)?.clone();
        let mut history = self.histories.get(key).cloned().unwrap_or_default();
        history.record(&value.meaning(), salt);
        Some(Version { value, history, origin: Origin::Stored })
    }

    pub(crate) fn insert(&mut self, key: &str, version: Version) {
        self.values.insert(key.to_owned(), version.value);
        self.histories.insert(key.to_owned(), version.history);
    }
}

/// Turns a withdrawal into a conflict if it would replace what the teacher has entered.
fn with_consent(own: &Version, mut merged: Version, salt: Salt) -> Version {
    let is_entered = matches!(own.value, Decided::Text(_)) && !own.value.is_withdrawn();
    if is_entered && merged.value.is_withdrawn() {
        merged.value = own.value.with_alternatives_of(&merged.value);
        merged.history.record(&merged.value.meaning(), salt);
    }
    merged
}

/// No field could resolve a conflict about a group. The group asks again if it is undecided.
pub(crate) fn without_group_conflict(key: &str, mut merged: Version, salt: Salt) -> Version {
    let is_absence = |it: Subject| it.topic == Topic::Ruling && it.target.work.is_none();
    if matches!(merged.value, Decided::Conflict(_))
        && (key.starts_with(COLUMN_PREFIX) || Subject::parse(key).is_some_and(is_absence))
    {
        merged.value = Decided::Text(String::new());
        merged.history.record(&merged.value.meaning(), salt);
    }
    merged
}

/// Two values of a stored decision.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DecisionChange {
    pub(crate) key: String,
    /// The old and the new text, which are empty if nothing is decided.
    pub values: [String; 2],
}

impl DecisionChange {
    pub(crate) fn new(key: &str, old: Option<&Decided>, new: &Decided) -> Self {
        Self { key: key.to_owned(), values: [old.map_or_default(Decided::text), new.text()] }
    }
}

/// False for the keys that the teacher does not decide about in any field.
fn is_reported(key: &str) -> bool {
    key != ASSUMED_POINTS && !is_about_exports(key)
}

pub(crate) fn changes_between(
    before: &BTreeMap<String, Decided>,
    after: &BTreeMap<String, Decided>,
) -> Vec<DecisionChange> {
    let changed = after.iter().filter(|(key, new)| match before.get(*key) {
        Some(old) => old.meaning() != new.meaning(),
        None => !new.is_withdrawn(),
    });
    let changed = changed.filter(|(key, _)| is_reported(key));
    changed.map(|(key, new)| DecisionChange::new(key, before.get(key), new)).collect()
}

/// The decisions that differed in a backup, by their fate.
#[derive(Default)]
pub struct BackupDifferences {
    /// Every saved value that has changed.
    pub changed: Vec<DecisionChange>,
    /// The saved version has replaced the backup's.
    pub older: Vec<DecisionChange>,
    /// The teacher must decide again.
    pub conflicting: Vec<DecisionChange>,
}

/// Merges a backup's decisions into the saved ones. With `restores`, its older versions become new
/// ones.
pub fn merge_backup(
    pairs: &mut Decisions,
    backup: &Decisions,
    restores: bool,
    salt: Salt,
) -> BackupDifferences {
    let mut saved = SavedDecisions::parse(pairs);
    let backup = SavedDecisions::parse(backup);
    let before = saved.values.clone();
    let mut differences = BackupDifferences::default();
    for (key, value) in &backup.values {
        let history = History::in_file(backup.histories.get(key), &value.meaning());
        let other = Version { value: value.clone(), history, origin: Origin::Stored };
        let Some(mut own) = saved.version(key, salt) else {
            saved.insert(key, other);
            continue;
        };
        if own.value.meaning() == value.meaning() {
            own.join(&other);
            saved.insert(key, own);
            continue;
        }

        let disagreement = DecisionChange::new(key, Some(&own.value), value);
        if own.replaces(&other) {
            // Restoring a backup does not take back an export.
            if restores && !is_about_exports(key) {
                own.value = other.value;
                own.history.record(&value.meaning(), salt);
            }
            differences.older.extend(is_reported(key).then_some(disagreement));
            saved.insert(key, own);
            continue;
        }

        let Some(merged) = merge_versions(&[&own, &other]) else { continue };
        let merged = with_consent(&own, merged, salt);
        if matches!(merged.value, Decided::Conflict(_)) && is_reported(key) {
            differences.conflicting.push(disagreement);
        }
        saved.insert(key, without_group_conflict(key, merged, salt));
    }

    // The backup's spreadsheets arrive with it, and can be removed here too.
    saved.in_spreadsheets.extend(backup.in_spreadsheets);
    saved.undo.retain(|key, undo| undo.applies_to(saved.histories.get(key)));
    for (key, undo) in backup.undo {
        saved.undo.entry(key).or_insert(undo);
    }
    differences.changed = changes_between(&before, &saved.values);
    *pairs = saved.into_pairs();
    differences
}
