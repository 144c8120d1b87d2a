//! Merges the decisions in spreadsheets and backups by their [history](crate::history).
//!
//! After concurrent edits, the merged decision lists the alternatives. It is stored and exported
//! like any other decision, so it withholds the grade until the teacher replaces it.

use std::collections::BTreeMap;

use super::decisions::{Decision, DecisionKeys, Decisions, Ruling, column_key};
use super::signs::Column;
use super::stored::{Decided, SEPARATOR, SavedDecisions, Subject, meaning};
use crate::history::{Ancestry, Histories, History, Salt};
use crate::student_copy::digest;

/// A spreadsheet is read again at every grading, and its edits must keep their version IDs.
const SPREADSHEET_SALT: Salt = 0;

/// One copy of a decision.
#[derive(Clone)]
struct Version {
    value: Decided,
    history: History,
    origin: Origin,
}

#[derive(Clone, PartialEq)]
enum Origin {
    /// A browser's storage or backup.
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
        // A spreadsheet of an earlier release has no history, but shows what was overwritten.
        matches!(&self.origin, Origin::Edited(old) if old.meaning() == other.value.meaning())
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
fn merge_versions(versions: &[&Version]) -> Option<Version> {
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
#[derive(Default)]
pub(super) struct ImportedDecisions(BTreeMap<String, Vec<Version>>);

impl ImportedDecisions {
    /// Adds a decision as it was exported, and the text that replaced it in a spreadsheet.
    /// `histories` come from the row's record.
    pub(super) fn add(
        &mut self,
        keys: &DecisionKeys,
        histories: &Histories,
        decision: Decision,
        exported: &str,
        edited: Option<&str>,
    ) {
        let exported = Decided::parse(exported);
        for key in keys.of(decision) {
            let recorded = histories.get(&key).filter(|it| it.describes(&exported.meaning()));
            // A record that has any history has one for each key that held its value.
            let was_decided =
                recorded.is_some() || histories.is_empty() && !exported.is_withdrawn();
            let mut history = History::default();
            if was_decided {
                history = History::in_file(recorded, &exported.meaning());
            }

            let version = match edited.map(Decided::parse) {
                Some(value) => {
                    history.record(&value.meaning(), SPREADSHEET_SALT);
                    Version { value, history, origin: Origin::Edited(exported.clone()) }
                }
                None if was_decided => {
                    Version { value: exported.clone(), history, origin: Origin::Exported }
                }
                None => continue,
            };
            self.insert(key, version);
        }
    }

    pub(super) fn ignore_column(&mut self, column: &Column, histories: &Histories) {
        let key = column_key(column);
        let value = Decided::parse(Ruling::Ignore.word().as_str(Default::default()));
        let history = History::in_file(histories.get(&key), &value.meaning());
        self.insert(key, Version { value, history, origin: Origin::Exported });
    }

    fn insert(&mut self, key: String, version: Version) {
        let versions = self.0.entry(key).or_default();
        // Many rows repeat the decision about a column or a version of the assignment.
        if versions.iter().all(|known| known.history != version.history) {
            versions.push(version);
            // The result must not depend on the order of the files.
            versions.sort_by_cached_key(|it| (it.value.meaning(), digest(&it.history)));
        }
    }

    /// The decisions of the spreadsheets alone.
    pub(super) fn merge(&self) -> Decisions {
        let mut saved = SavedDecisions::default();
        for (key, versions) in &self.0 {
            if let Some(merged) = merge_versions(&Vec::from_iter(versions)) {
                saved.insert(key, merged);
            }
        }
        saved.into_pairs()
    }

    pub(super) fn apply(&self, pairs: &mut Decisions, salt: Salt) {
        let mut saved = SavedDecisions::parse(pairs);
        for (key, versions) in &self.0 {
            let Some(merged) = merge_versions(&Vec::from_iter(versions)) else { continue };
            let applied = saved.imported.remove(key);
            let Some(mut own) = saved.version(key, salt) else {
                saved.insert(key, merged);
                continue;
            };

            // Release 1.7 has applied these files, and the teacher may have overruled them since.
            if applied.is_some_and(|applied| applied.meaning() == merged.value.meaning()) {
                if own.value.meaning() == merged.value.meaning() {
                    own.history.join(&merged.history);
                }
                own.history.inherit(&merged.history);
            }

            let mut unseen = vec![&own];
            unseen.extend(versions.iter().filter(|it| !own.history.has_seen(&it.history)));
            let Some(merged) = merge_versions(&unseen) else { continue };
            // The teacher has cleared this cell, whereas another computer's withdrawal needs
            // consent.
            let is_cleared = unseen.iter().any(|it| matches!(it.origin, Origin::Edited(_)));
            let merged = if is_cleared { merged } else { with_consent(&own, merged, salt) };
            saved.insert(key, without_group_conflict(key, merged, salt));
        }
        *pairs = saved.into_pairs();
    }
}

impl SavedDecisions {
    fn version(&self, key: &str, salt: Salt) -> Option<Version> {
        let value = self.values.get(key)?.clone();
        let mut history = self.histories.get(key).cloned().unwrap_or_default();
        history.record(&value.meaning(), salt);
        Some(Version { value, history, origin: Origin::Stored })
    }

    fn insert(&mut self, key: &str, version: Version) {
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
fn without_group_conflict(key: &str, mut merged: Version, salt: Salt) -> Version {
    if Subject::of(key).is_group() && matches!(merged.value, Decided::Conflict(_)) {
        merged.value = Decided::Text(String::new());
        merged.history.record(&merged.value.meaning(), salt);
    }
    merged
}

/// Returns the text on which all versions agree, or else a conflict.
pub(super) fn combine<'a>(versions: impl IntoIterator<Item = &'a str>) -> String {
    match distinct(versions)[..] {
        [] => String::new(),
        [text] => text.to_owned(),
        ref texts => {
            Decided::Conflict(texts.iter().map(|text| (*text).to_owned()).collect()).text()
        }
    }
}

/// Returns one spelling of each non-equivalent text, in sorted order.
pub(super) fn distinct<'a>(texts: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    BTreeMap::from_iter(texts.into_iter().map(|text| (meaning(text), text))).into_values().collect()
}

/// A grading decision that differs in a backup.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Disagreement {
    /// The student's ID or name, unless the decision is about a submission, version or column.
    pub student: Option<String>,
    /// The saved text and the backup's text.
    pub values: [String; 2],
}

/// The decisions that differed in a backup, by their fate.
#[derive(Default)]
pub struct BackupDifferences {
    /// The backup's version has replaced the saved one.
    pub newer: Vec<Disagreement>,
    /// The saved version has replaced the backup's.
    pub older: Vec<Disagreement>,
    /// The teacher must decide again.
    pub conflicting: Vec<Disagreement>,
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
    let mut differences = BackupDifferences::default();
    for (key, value) in &backup.values {
        let history = History::in_file(backup.histories.get(key), &value.meaning());
        let other = Version { value: value.clone(), history, origin: Origin::Stored };
        let Some(mut own) = saved.version(key, salt) else {
            saved.imported.extend(backup.imported.get(key).map(|it| (key.clone(), it.clone())));
            saved.insert(key, other);
            continue;
        };
        if own.value.meaning() == value.meaning() {
            own.join(&other);
            saved.insert(key, own);
            continue;
        }

        // Release 1.7 has noted the value of a backup that the teacher overruled.
        let marker = format!("{:x}", digest(&(value.text(), backup.rejected.get(key))));
        if !backup.histories.contains_key(key) && saved.rejected.get(key) == Some(&marker) {
            own.history.inherit(&other.history);
        }

        let disagreement = Disagreement {
            student: Subject::of(key).student().map(str::to_owned),
            values: [&own.value, value].map(|value| value.listed().join(SEPARATOR)),
        };
        if own.replaces(&other) {
            if restores {
                own.value = other.value;
                own.history.record(&value.meaning(), salt);
            }
            differences.older.push(disagreement);
            saved.insert(key, own);
            continue;
        }

        let Some(merged) = merge_versions(&[&own, &other]) else { continue };
        let merged = with_consent(&own, merged, salt);
        match merged.value {
            Decided::Conflict(_) => differences.conflicting.push(disagreement),
            Decided::Text(_) => differences.newer.push(disagreement),
        }
        saved.insert(key, without_group_conflict(key, merged, salt));
    }
    *pairs = saved.into_pairs();
    differences
}
