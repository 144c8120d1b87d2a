//! Merges the decisions in imported files and backups, regardless of the order of the files.
//!
//! If they disagree, the merged decision lists the alternatives. It is stored and exported like any
//! other decision, so it withholds the grade until the teacher replaces it.

use std::collections::{BTreeMap, BTreeSet};

use super::decisions::{
    Decision, DecisionKeys, Decisions, Ruling, column_key, is_group_key, student_in_key,
};
use super::signs::Column;
use crate::points::Points;
use crate::student_copy::digest;

const MARKER: &str = "[conflict] ";
pub(super) const SEPARATOR: &str = " | ";
/// Stands for a withdrawn decision among the alternatives.
const WITHDRAWN: &str = "—";
/// The key prefixes under which saved decisions remember the last CSV value and backup value.
const IMPORTED: &str = "imported ";
const BACKUP: &str = "backup ";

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

    pub(super) fn apply(&self, saved: &mut Decisions) {
        for (key, versions) in &self.0 {
            let text = versions.merge();
            let previous = saved.insert(format!("{IMPORTED}{key}"), text.clone());
            if previous.as_ref() == Some(&text) {
                continue;
            }
            let text = match saved.get(key) {
                // The teacher removed one of the files that disagreed.
                Some(own) if Some(own) == previous.as_ref() && listed(own).contains(&&*text) => {
                    text
                }
                // This decision may be newer than the file, even if it came from another file.
                Some(own) if !versions.overwrite(own) => reconcile(key, own, &text),
                _ => text,
            };
            saved.insert(key.clone(), text);
        }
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
    let texts = distinct(versions);
    [if texts.len() > 1 { MARKER } else { "" }, &texts.join(SEPARATOR)].concat()
}

/// Normalizes the spelling of a number or ruling.
fn meaning(text: &str) -> String {
    let ruling = || Ruling::parse(text).map(|it| it.word().as_str(Default::default()).to_owned());
    Points::parse(text).map(|it| it.to_string()).or_else(ruling).unwrap_or_else(|| text.to_owned())
}

/// Returns one spelling of each non-equivalent text, in sorted order.
pub(super) fn distinct<'a>(texts: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    BTreeMap::from_iter(texts.into_iter().map(|text| (meaning(text), text))).into_values().collect()
}

/// Returns the alternatives if the decision is an unresolved conflict.
pub(super) fn alternatives(decision: &str) -> Option<&str> {
    decision.strip_prefix(MARKER)
}

/// Returns `own` if it covers `other`, or else a value that withholds the grade.
fn reconcile(key: &str, own: &str, other: &str) -> String {
    let known = listed(own);
    let mut added = listed(other);
    added.retain(|text| known.iter().all(|known| meaning(known) != meaning(text)));
    if added.is_empty() {
        own.to_owned()
    } else if is_group_key(key) {
        // No field could resolve a conflict here. The group asks again if it is undecided.
        String::new()
    } else {
        format!("{MARKER}{}", [known, added].concat().join(SEPARATOR))
    }
}

fn listed(decision: &str) -> Vec<&str> {
    match alternatives(decision) {
        Some(list) => list.split(SEPARATOR).collect(),
        None if decision.trim().is_empty() => vec![WITHDRAWN],
        None => vec![decision.trim()],
    }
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
pub fn merge_backup(saved: &mut Decisions, backup: &Decisions) -> Vec<Disagreement> {
    let mut disagreements = Vec::new();
    for (key, text) in backup.iter().filter(|(key, _)| !key.starts_with(BACKUP)) {
        let own = saved.entry(key.clone()).or_insert_with(|| text.clone()).clone();
        if key.starts_with(IMPORTED) {
            continue;
        }
        // Do not ask a settled question again. The hash includes the backup's own marker, because
        // a value is a new decision if the other computer has had a conflict since then.
        let marker = format!("{BACKUP}{key}");
        let hash = format!("{:x}", digest(&(text, backup.get(&marker))));
        if meaning(own.trim()) == meaning(text.trim()) {
            // The other computer has dropped the disputed value, so returning to it is a regrade.
            if saved.get(&marker).is_some_and(|settled| *settled != hash) {
                saved.insert(marker, format!("agreed {hash}"));
            }
        } else if saved.insert(marker, hash.clone()) != Some(hash) {
            saved.insert(key.clone(), reconcile(key, &own, text));
            disagreements.push(Disagreement {
                student: student_in_key(key).map(str::to_owned),
                values: [&own, text].map(|text| listed(text).join(SEPARATOR)),
            });
        }
    }
    disagreements
}
