//! Merges a backup or a progress file into the documents that a browser has stored.
//!
//! Anything that only one side has is kept. If the sides differ, no clock decides:
//!
//! | Document | Who decides | The other version |
//! |---|---|---|
//! | An answer | The user, through a [`Conflict`] | Is dropped |
//! | A lab step's code | The user | Becomes a draft |
//! | An assignment definition | The user | Is shelved |
//! | A student's version of an assignment | The user, unless the file's is outdated | Is dropped |
//! | A grading decision | The teacher, in the gradebook | Is listed until then |

mod code;
mod definitions;
pub mod keys;
mod work;

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use crate::gradebook::{Decisions, Disagreement, merge_backup};
use crate::student_copy::digest;
use crate::{Answer, Assignment, Progress, StudentCopy};
pub use code::StepCode;
pub use definitions::shelf_key;
use keys::Kind;

/// The text of each document, by [key](keys).
pub type Documents = BTreeMap<String, String>;

/// The user's choices, by [`Conflict::id`].
pub type Choices = BTreeMap<u64, Side>;

/// One of the two copies. Every pair in this module is in this order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    /// The stored documents.
    Local,
    /// The imported documents.
    File,
}

impl Side {
    /// Puts this side's value first.
    pub fn first<T>(self, [local, file]: [T; 2]) -> [T; 2] {
        match self {
            Self::Local => [local, file],
            Self::File => [file, local],
        }
    }
}

/// A question for the user.
#[derive(Clone, PartialEq, Debug)]
pub struct Conflict {
    /// A hash of both values, so that a choice does not apply after another tab has changed one.
    pub id: u64,
    /// The user's choice, or else the suggested side.
    pub side: Side,
    /// The two values.
    pub difference: Difference,
}

/// Two versions of something that a person wrote.
#[derive(Clone, PartialEq, Debug)]
pub enum Difference {
    /// The work of two students, which is never mixed.
    Student(Box<[Progress; 2]>),
    /// An assignment's title, and the student's name.
    Name(String, [String; 2]),
    /// The version of an assignment that a student works on.
    Version(Box<[StudentCopy; 2]>),
    /// An assignment, an item ID, and the answer. The item may have been removed.
    Answer(StudentCopy, String, Box<[Answer; 2]>),
    /// The name of a lab step, and its code.
    Code(String, [StepCode; 2]),
    /// The key of an open assignment definition, and its content.
    Definition(String, Box<[Assignment; 2]>),
}

/// The effect of an import.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Merged {
    /// The documents to write, or to delete if `None`. Copies precede the changes that replace
    /// their originals, so it is safe to stop when the storage is full.
    pub changes: Vec<(String, Option<String>)>,
    /// The questions that the user must see before the changes are applied.
    pub conflicts: Vec<Conflict>,
    /// The lab step and the draft number of each program that was not chosen.
    pub drafts: Vec<(String, u32)>,
    /// The titles of the newly shelved definitions.
    pub shelved: Vec<String>,
    /// The grading decisions that the teacher must make again.
    pub disagreements: Vec<Disagreement>,
    /// The keys that were skipped, because one side is damaged or from a newer release.
    pub unreadable: Vec<String>,
}

struct Merger<'a> {
    /// The documents before the import.
    local: &'a Documents,
    documents: Documents,
    choices: &'a Choices,
    /// The file's code, by lab step.
    steps: BTreeMap<String, StepCode>,
    /// The lab steps that follow the choice between two students.
    step_owners: BTreeMap<String, Side>,
    result: Merged,
}

/// Computes the effect of importing `file`. A choice can add or remove other conflicts.
pub fn merge(local: &Documents, file: &Documents, choices: &Choices) -> Merged {
    let mut merger = Merger {
        local,
        documents: local.clone(),
        choices,
        steps: code::steps(file),
        step_owners: BTreeMap::new(),
        result: Merged::default(),
    };
    for (key, text) in file {
        let outcome = match keys::kind(key) {
            Some(Kind::Work) => merger.work(key.trim_start_matches(keys::RESTORED), text),
            Some(Kind::Definition) => merger.definition(key, text),
            Some(Kind::Decisions) => {
                merger.decisions(key.trim_start_matches(keys::RESTORED), text, file)
            }
            Some(Kind::List) => merger.list(key, text),
            Some(Kind::Code) | None => continue,
        };
        if outcome.is_none() {
            merger.result.unreadable.push(key.clone());
        }
    }
    merger.code(file);
    Merged { changes: changes(local, merger.documents), ..merger.result }
}

fn changes(old: &Documents, new: Documents) -> Vec<(String, Option<String>)> {
    let deleted = old.keys().filter(|key| !new.contains_key(*key));
    let mut changes: Vec<_> = deleted.map(|key| (key.clone(), None)).collect();
    let written = new.into_iter().filter(|(key, text)| old.get(key) != Some(text));
    changes.extend(written.map(|(key, text)| (key, Some(text))));
    changes.sort_by_key(|(key, _)| !keys::is_copy(key));
    changes
}

impl Merger<'_> {
    fn ask(&mut self, values: &impl Serialize, suggested: Side, difference: Difference) -> Side {
        let id = digest(values);
        let side = self.choices.get(&id).copied().unwrap_or(suggested);
        if self.result.conflicts.iter().all(|conflict| conflict.id != id) {
            self.result.conflicts.push(Conflict { id, side, difference });
        }
        side
    }

    fn decisions(&mut self, key: &str, text: &str, file: &Documents) -> Option<()> {
        let read = |text: &str| {
            serde_json::from_str::<Vec<(String, String)>>(text).ok().map(Decisions::from_iter)
        };
        let local = read(self.documents.get(key).map_or("[]", String::as_str))?;
        let mut merged = local.clone();
        let imported = read(text)?;
        self.result.disagreements.extend(merge_backup(&mut merged, &imported));
        // Only the gradebook can match these scores with decisions. A file that has decisions has
        // already converted its scores.
        if let Some(assignment) = key.strip_prefix(keys::SCORES)
            && let decisions = format!("{}{assignment}", keys::DECISIONS)
            && self.local.contains_key(&decisions)
            && !file.contains_key(&decisions)
        {
            for (answer, score) in imported {
                if merged.get(&answer) != local.get(&answer) {
                    merged.insert(format!("{}{answer}", keys::PENDING_SCORE), score);
                }
            }
        }
        if merged != local {
            self.documents.insert(key.into(), serde_json::to_string(&Vec::from_iter(merged)).ok()?);
        }
        Some(())
    }

    fn list(&mut self, key: &str, text: &str) -> Option<()> {
        let mut list: Vec<Value> = serde_json::from_str(text).ok()?;
        let stored = self.documents.entry(key.into()).or_insert_with(|| text.into());
        let local: Vec<Value> = serde_json::from_str(stored).ok()?;
        list.retain(|element| !local.contains(element));
        if !list.is_empty() {
            list.extend(local);
            *stored = serde_json::to_string(&list).ok()?;
        }
        Some(())
    }
}
