//! Merges the decisions in imported files and backups, regardless of the order of the files.
//!
//! If they disagree, the merged decision lists the alternatives. It is stored and exported like any
//! other decision, so it withholds the grade until the teacher replaces it.

use std::collections::{BTreeMap, BTreeSet};

use super::decisions::{Decision, DecisionKeys, Decisions, Ruling, column_key};
use super::signs::Column;
use super::stored::{Decided, SEPARATOR, SavedDecisions, Subject, meaning};
use crate::student_copy::digest;

#[derive(Default)]
struct Versions {
    current: BTreeSet<String>,
    /// The texts that the teacher overwrote in some file. Other files may still contain them.
    replaced: BTreeSet<String>,
    /// True if the teacher filled in a cell that had no decision when it was exported.
    fills_blank: bool,
}

/// Every version of each imported decision.
#[derive(Default)]
pub(super) struct ImportedDecisions(BTreeMap<String, Versions>);

impl ImportedDecisions {
    /// Adds a decision as it was exported, and the text that replaced it in a spreadsheet.
    pub(super) fn add(
        &mut self,
        keys: &DecisionKeys,
        decision: Decision,
        exported: &str,
        edited: Option<&str>,
    ) {
        if exported.is_empty() && edited.is_none() {
            return;
        }
        let text = edited.unwrap_or(exported);
        for key in keys.of(decision) {
            let versions = self.0.entry(key).or_default();
            versions.current.insert(text.to_owned());
            versions.fills_blank |= exported.is_empty();
            if !exported.is_empty() && meaning(text) != meaning(exported) {
                versions.replaced.insert(meaning(exported));
            }
        }
    }

    pub(super) fn ignore_column(&mut self, column: &Column) {
        let ignore = Ruling::Ignore.word().as_str(Default::default());
        self.0.entry(column_key(column)).or_default().current.insert(ignore.to_owned());
    }

    pub(super) fn merge(&self) -> Decisions {
        self.0.iter().map(|(key, versions)| (key.clone(), versions.merge())).collect()
    }

    pub(super) fn apply(&self, pairs: &mut Decisions) {
        let mut saved = SavedDecisions::parse(pairs);
        for (key, versions) in &self.0 {
            let new = Decided::parse(&versions.merge());
            let previous = saved.imported.insert(key.clone(), new.clone());
            if previous.as_ref() == Some(&new) {
                continue;
            }
            let value = match saved.values.get(key) {
                // The teacher removed one of the files that disagreed.
                Some(own)
                    if Some(own) == previous.as_ref() && own.listed().contains(&&*new.text()) =>
                {
                    new
                }
                // This decision may be newer than the file, even if it came from another file.
                Some(own) if !versions.overwrite(&own.text()) => reconcile(key, own, &new),
                _ => new,
            };
            saved.values.insert(key.clone(), value);
        }
        *pairs = saved.into_pairs();
    }
}

impl Versions {
    fn merge(&self) -> String {
        let texts = self.current.iter().map(String::as_str);
        let (old, new): (Vec<_>, Vec<_>) =
            texts.partition(|text| self.replaced.contains(&meaning(text)));
        combine(if new.is_empty() { old } else { new })
    }

    /// True if the teacher saw `text` in a spreadsheet and replaced it.
    fn overwrite(&self, text: &str) -> bool {
        if text.is_empty() { self.fills_blank } else { self.replaced.contains(&meaning(text)) }
    }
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

/// Returns `own` if it covers `other`, or else a value that withholds the grade.
fn reconcile(key: &str, own: &Decided, other: &Decided) -> Decided {
    let value = own.with_alternatives_of(other);
    // No field could resolve a conflict here. The group asks again if it is undecided.
    if value != *own && Subject::of(key).is_group() { Decided::Text(String::new()) } else { value }
}

/// A grading decision that differs in a backup.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Disagreement {
    /// The student's ID or name, unless the decision is about a submission, version or column.
    pub student: Option<String>,
    /// The saved text and the backup's text.
    pub values: [String; 2],
}

/// Adds a backup's decisions to the saved ones, and returns those that differ.
pub fn merge_backup(pairs: &mut Decisions, backup: &Decisions) -> Vec<Disagreement> {
    let mut saved = SavedDecisions::parse(pairs);
    let backup = SavedDecisions::parse(backup);
    for (key, value) in backup.imported {
        saved.imported.entry(key).or_insert(value);
    }

    let mut disagreements = Vec::new();
    for (key, value) in backup.values {
        let own = saved.values.entry(key.clone()).or_insert_with(|| value.clone()).clone();
        // Do not ask a settled question again. The hash includes the backup's own marker, because
        // a value is a new decision if the other computer has had a conflict since then.
        let hash = format!("{:x}", digest(&(value.text(), backup.rejected.get(&key))));
        if own.meaning() == value.meaning() {
            // The other computer has dropped the disputed value, so returning to it is a regrade.
            if saved.rejected.get(&key).is_some_and(|settled| *settled != hash) {
                saved.rejected.insert(key, format!("agreed {hash}"));
            }
        } else if saved.rejected.insert(key.clone(), hash.clone()) != Some(hash) {
            disagreements.push(Disagreement {
                student: Subject::of(&key).student().map(str::to_owned),
                values: [&own, &value].map(|value| value.listed().join(SEPARATOR)),
            });
            saved.values.insert(key.clone(), reconcile(&key, &own, &value));
        }
    }
    *pairs = saved.into_pairs();
    disagreements
}
