//! Merges a backup or a progress file into the documents that a browser has stored.
//!
//! Anything that only one side has is kept. If the sides differ, their [histories](crate::ancestry)
//! decide: a version replaces its ancestors. After concurrent edits, a person does:
//!
//! | Document | Who decides | The other version |
//! |---|---|---|
//! | An answer, a name or an assignment's version | The user, through a [`Conflict`] | Is dropped |
//! | A draft, or a lab step's code | The user | Becomes a draft |
//! | An assignment definition | The user | Is shelved |
//! | A grading decision | The teacher, in the gradebook | Is listed until then |

mod code;
mod definitions;
pub mod keys;
mod versions;
mod work;

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use crate::ancestry::{Ancestry, History, Salt};
use crate::gradebook::{DecisionChange, merge_backup};
use crate::student_copy::digest;
use crate::{Answer, Assignment, Progress, StudentCopy, upgrade};
pub use code::StepCode;
pub use definitions::{shelf_key, superseded_definitions};
use keys::{Key, Kind};
pub use versions::record_versions;
pub use work::progress_file;

/// The text of each document, by [key](keys).
pub type Documents = BTreeMap<String, String>;

/// The user's choices, by [`Conflict::id`].
pub type Choices = BTreeMap<u64, Side>;

/// A change to a document: its key, and its new text or `None` to delete it.
pub type Change = (String, Option<String>);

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
    /// The user's choice. Until there is one, the merge keeps the stored value.
    pub side: Option<Side>,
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
    /// The number of a draft, and its code.
    Draft(u32, [String; 2]),
    /// An assignment definition.
    Definition(Box<[Assignment; 2]>),
    /// The suffix of a gradebook's keys, and its grading decisions.
    Decisions(String, Vec<DecisionChange>),
}

/// The effect of an import.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Merged {
    /// The documents to write, or to delete if `None`. Copies precede the changes that replace
    /// their originals, so it is safe to stop when the storage is full.
    pub changes: Vec<Change>,
    /// The questions that the user must see before the changes are applied.
    pub conflicts: Vec<Conflict>,
    /// The stored versions that the file's newer ones replace.
    pub updated: Vec<Difference>,
    /// The file's versions that are older than the stored ones. Choosing the file restores one.
    pub older: Vec<Conflict>,
    /// The lab step and the draft number of each program that was not chosen.
    pub drafts: Vec<(String, u32)>,
    /// The numbers of the other new drafts.
    pub added_drafts: Vec<u32>,
    /// The file names of the submissions, rosters and spreadsheets that are added to gradebooks.
    pub added_sources: Vec<String>,
    /// The titles of the newly shelved definitions.
    pub shelved: Vec<String>,
    /// The grading decisions that the teacher must make again.
    pub disagreements: Vec<DecisionChange>,
    /// The grading decisions that change, by the suffix of their gradebook's keys.
    pub decisions: BTreeMap<String, Vec<DecisionChange>>,
    /// The keys that were skipped, because one side is damaged or from a newer release.
    pub unreadable: Vec<String>,
}

struct Merger<'a> {
    documents: Documents,
    /// The imported documents.
    file: &'a Documents,
    choices: &'a Choices,
    salt: Salt,
    /// The file's code, by lab step.
    steps: BTreeMap<String, StepCode>,
    /// The lab steps that follow the choice between two students.
    step_owners: BTreeMap<String, Side>,
    result: Merged,
}

/// Computes the effect of importing `file`. A choice can add or remove other conflicts.
pub fn merge(local: &Documents, file: &Documents, choices: &Choices, salt: Salt) -> Merged {
    let file = &work::with_enclosed_code(file);
    let mut merger = Merger {
        documents: versions::recorded(local, salt),
        file,
        choices,
        salt,
        steps: code::steps(file),
        step_owners: BTreeMap::new(),
        result: Merged::default(),
    };
    merger.latest_definitions();
    for (key, text) in file {
        let name = key.trim_start_matches(keys::RESTORED);
        let outcome = match Key::parse(name).kind {
            Kind::Work => merger.work(name, text),
            Kind::OpenDefinition | Kind::ShelvedDefinition => merger.definition(key, text),
            Kind::Decisions => merger.decisions(name, text, local),
            Kind::List => merger.list(name, text),
            // These keep waiting, now in this browser.
            Kind::Parcel | Kind::Unreadable => {
                merger.documents.entry(key.clone()).or_insert_with(|| text.clone());
                continue;
            }
            _ => continue,
        };
        if outcome.is_none() {
            merger.result.unreadable.push(key.clone());
        }
    }
    merger.code();
    merger.achievements();
    // A new copy, such as a draft of the code that was not chosen, needs a first version.
    let documents = versions::recorded(&merger.documents, salt);
    Merged { changes: changes(local, documents), ..merger.result }
}

pub(crate) fn changes(old: &Documents, new: Documents) -> Vec<Change> {
    let deleted = old.keys().filter(|key| !new.contains_key(*key));
    let mut changes: Vec<_> = deleted.map(|key| (key.clone(), None)).collect();
    let written = new.into_iter().filter(|(key, text)| old.get(key) != Some(text));
    changes.extend(written.map(|(key, text)| (key, Some(text))));
    // A history that is saved without its document would make the old value look like an edit.
    changes.sort_by_key(|(key, _)| {
        let key = Key::parse(key);
        (!key.is_copy(), key.kind == Kind::History)
    });
    changes
}

/// One item in both copies, with differing values.
struct Pair<'a, T> {
    /// The local history, which becomes that of the result.
    history: &'a mut History,
    file_history: &'a History,
    /// The values as their histories record them.
    values: [T; 2],
    /// True if the file's value is empty where the local one is not.
    is_erasure: bool,
    difference: Difference,
}

/// The result of comparing a [`Pair`].
#[derive(Clone, Copy)]
struct Winner {
    side: Side,
    /// True if the user was asked, so that the other value is not simply outdated.
    is_chosen: bool,
}

impl Merger<'_> {
    /// Decides between two values by their ancestry, or else asks. `item` tells apart the questions
    /// about equal pairs of values.
    fn decide<T: Serialize>(&mut self, item: &impl Serialize, pair: Pair<'_, T>) -> Winner {
        let Pair { history, file_history, values, is_erasure, difference } = pair;
        let id = digest(&(item, &values));
        let side = match history.compare(file_history) {
            Ancestry::Older => {
                if !self.offer_to_restore(id, difference) {
                    return Winner { side: Side::Local, is_chosen: false };
                }
                Side::File
            }
            Ancestry::Newer if !is_erasure => {
                let earlier = std::mem::replace(history, file_history.clone());
                history.inherit(&earlier);
                if !self.result.updated.contains(&difference) {
                    self.result.updated.push(difference);
                }
                return Winner { side: Side::File, is_chosen: false };
            }
            Ancestry::Newer | Ancestry::Concurrent => self.ask(id, difference),
        };

        // The choice descends from both versions, so no computer asks this question again.
        let [chosen, _] = side.first(values);
        history.succeed(file_history, &chosen, self.salt);
        Winner { side, is_chosen: true }
    }

    fn ask(&mut self, id: u64, difference: Difference) -> Side {
        let side = self.choices.get(&id).copied();
        if self.result.conflicts.iter().all(|conflict| conflict.id != id) {
            self.result.conflicts.push(Conflict { id, side, difference });
        }
        side.unwrap_or(Side::Local)
    }

    /// Returns true if the user has chosen the file's older version.
    fn offer_to_restore(&mut self, id: u64, difference: Difference) -> bool {
        let side = self.choices.get(&id).copied().unwrap_or(Side::Local);
        if self.result.older.iter().all(|offer| offer.id != id) {
            self.result.older.push(Conflict { id, side: Some(side), difference });
        }
        side == Side::File
    }

    fn decisions(&mut self, key: &str, text: &str, before_import: &Documents) -> Option<()> {
        let stored = self.documents.get(key).map_or("[]", String::as_str);
        let local = versions::read_decisions(stored)?;
        let imported = versions::read_decisions(text)?;
        let mut merged = local.clone();
        let merge_backup =
            if key.starts_with(keys::DECISIONS) { merge_backup } else { upgrade::storage::merge };
        let differences = merge_backup(&mut merged, &imported, false, self.salt);
        self.result.disagreements.extend(differences.conflicting);
        let gradebook = key.split_once(':')?.1;
        let mut changed = differences.changed;
        if !differences.older.is_empty() {
            let id = digest(&(key, Vec::from_iter(differences.older.iter().map(|it| &it.values))));
            if self.offer_to_restore(id, Difference::Decisions(gradebook.into(), differences.older))
            {
                merged.clone_from(&local);
                changed = merge_backup(&mut merged, &imported, true, self.salt).changed;
            }
        }
        if !changed.is_empty() && !key.starts_with(keys::OLD_SCORES) {
            self.result.decisions.entry(gradebook.into()).or_default().extend(changed);
        }

        upgrade::scores::mark_imported(
            key,
            [before_import, self.file],
            [&local, &imported],
            &mut merged,
        );
        if merged != local {
            crate::gradebook::doubt_exports(&mut merged);
            self.documents.insert(key.into(), versions::write_decisions(&merged));
        }
        Some(())
    }

    /// Adds the file's finished lessons and results, and its place in the course if there is none.
    fn achievements(&mut self) {
        if let Some(bookmark) = self.file.get(keys::BOOKMARK) {
            self.documents.entry(keys::BOOKMARK.into()).or_insert_with(|| bookmark.clone());
        }
        for key in [keys::FINISHED, keys::RESULTS] {
            let separator = if key == keys::FINISHED { " " } else { "\n" };
            let [stored, mut added] = [&self.documents, self.file].map(|documents| {
                let entries = documents.get(key).map_or("", String::as_str).split(separator);
                Vec::from_iter(entries.filter(|entry| !entry.is_empty()))
            });
            let known = BTreeSet::from_iter(&stored);
            added.retain(|entry| !known.contains(entry));
            if added.is_empty() {
                continue;
            }
            // The last lesson tells where the reader left off, and a task's first result counts.
            let merged = if key == keys::FINISHED {
                [added, stored].concat().join(separator)
            } else {
                [stored, added].concat().join(separator) + separator
            };
            self.documents.insert(key.into(), merged);
        }
    }

    fn list(&mut self, key: &str, text: &str) -> Option<()> {
        let mut list: Vec<Value> = serde_json::from_str(text).ok()?;
        let stored = self.documents.entry(key.into()).or_insert_with(|| "[]".into());
        let local: Vec<Value> = serde_json::from_str(stored).ok()?;
        list.retain(|element| !local.contains(element));
        if key.starts_with(keys::SOURCES) {
            // The teacher may have removed one of them on purpose.
            let names = list.iter().filter_map(|source| source[0].as_str());
            self.result.added_sources.extend(names.map(str::to_owned));
        }
        if !list.is_empty() {
            list.extend(local);
            *stored = serde_json::to_string(&list).ok()?;
        }
        Some(())
    }
}
