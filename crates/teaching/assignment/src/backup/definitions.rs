//! Merges assignment definitions. The composer and the gradebook each have one open, and the others
//! are *shelved*.
//!
//! Each of the two pages has a history for every assignment that it has opened. The history tells
//! which shelved version is the latest, so a correction is merged whether or not it is open.

use std::collections::BTreeMap;

use super::versions::Slot;
use super::{Difference, Documents, Merger, Pair, Side, keys};
use crate::Assignment;
use crate::ancestry::History;
use crate::student_copy::digest;

pub(super) const PAGES: [&str; 2] = [keys::COMPOSED, keys::GRADED];

/// Returns the key under which to shelve a definition. Each version has its own.
pub fn shelf_key(assignment: &Assignment) -> String {
    format!("{}{:016x}", keys::SHELVED, digest(&assignment.to_file()))
}

/// Returns the shelved versions from which a page has moved on, and that neither page used last.
pub fn superseded_definitions(documents: &Documents) -> Vec<Assignment> {
    let pages = PAGES.map(|page| latest(documents, page));
    let superseded = shelved(documents).filter(|definition| {
        let used =
            Vec::from_iter(pages.iter().filter_map(|ids| ids.get(definition.effective_id())));
        !used.is_empty() && !used.contains(&definition)
    });
    superseded.collect()
}

fn shelved(documents: &Documents) -> impl Iterator<Item = Assignment> {
    documents.keys().filter(|key| is_shelved(key)).filter_map(|key| read(documents, key))
}

fn is_shelved(key: &str) -> bool {
    keys::Key::parse(key).kind == keys::Kind::ShelvedDefinition
}

fn read(documents: &Documents, key: &str) -> Option<Assignment> {
    Assignment::read(documents.get(key)?).ok().filter(|definition| !definition.is_blank())
}

/// The keys from which a page opens a definition without a question. The open one is last.
fn keys_of(page: &str) -> &'static [&'static str] {
    if page == keys::GRADED { &[keys::PREVIOUS, keys::GRADED] } else { &[keys::COMPOSED] }
}

/// Returns the version of each assignment that a page used last, by ID.
pub(super) fn latest(documents: &Documents, page: &str) -> BTreeMap<String, Assignment> {
    let recorded = shelved(documents).filter(|definition| {
        let history = Slot::definition(page, definition).read(documents);
        history.is_some_and(|history| history.describes(&definition.to_file()))
    });
    let mut latest = BTreeMap::new();
    for definition in recorded.chain(keys_of(page).iter().filter_map(|key| read(documents, key))) {
        latest.insert(definition.effective_id().to_owned(), definition);
    }
    latest
}

impl Merger<'_> {
    /// Merges each page's latest version of each assignment.
    pub(super) fn latest_definitions(&mut self) {
        for page in PAGES {
            let is_vacant = match self.documents.get(page).map(|text| Assignment::read(text)) {
                Some(Ok(open)) => open.is_blank(),
                Some(Err(_)) => continue,
                None => true,
            };
            let open_in_file = read(self.file, page);
            let mut local = latest(&self.documents, page);
            for (id, imported) in latest(self.file, page) {
                let opens = is_vacant && open_in_file.as_ref() == Some(&imported);
                let merged = self.merge_definition(page, local.remove(&id), imported);
                if opens {
                    self.documents.insert(page.into(), merged.to_file());
                } else if keys_of(page).iter().all(|key| !self.holds(key, &merged)) {
                    self.shelve(&merged);
                }
            }
        }
    }

    /// Keeps one of the file's shelved definitions. Returns `None` if either side is unreadable.
    pub(super) fn definition(&mut self, key: &str, text: &str) -> Option<()> {
        let imported = Assignment::read(text).ok()?;
        if imported.is_blank() {
            return Some(());
        }
        if is_shelved(key) {
            self.shelve(&imported);
        } else if let Some(stored) = self.documents.get(key) {
            Assignment::read(stored).ok()?;
        }
        Some(())
    }

    /// Returns the version that counts, and updates its history.
    fn merge_definition(
        &mut self,
        page: &str,
        local: Option<Assignment>,
        imported: Assignment,
    ) -> Assignment {
        let slot = Slot::definition(page, &imported);
        let file_history = History::in_file(slot.read(self.file).as_ref(), &imported.to_file());
        let Some(local) = local else {
            slot.write(&mut self.documents, file_history);
            return imported;
        };
        let mut history = slot.read(&self.documents).unwrap_or_default();
        let values = [local.to_file(), imported.to_file()];
        if values[0] == values[1] {
            history.join(&file_history);
            slot.write(&mut self.documents, history);
            return local;
        }

        let pair = Pair {
            history: &mut history,
            file_history: &file_history,
            values,
            is_erasure: imported.items.is_empty() && !local.items.is_empty(),
            difference: Difference::Definition(Box::new([local.clone(), imported.clone()])),
        };
        // The composer and the gradebook often hold the same pair, which needs one question.
        let winner = self.decide(&"definition", pair);
        slot.write(&mut self.documents, history);
        if winner.side == Side::File {
            self.replace_definition(page, &local, &imported);
        }
        let [chosen, other] = winner.side.first([local, imported]);
        if winner.is_chosen {
            self.shelve(&other);
        }
        chosen
    }

    /// Replaces a version in one page, and in the other unless the file has its own version for
    /// that page. For example, a teacher only composes what an assistant grades.
    fn replace_definition(&mut self, merged_page: &str, old: &Assignment, new: &Assignment) {
        for page in PAGES {
            if page != merged_page && latest(self.file, page).contains_key(new.effective_id()) {
                continue;
            }
            let slot = Slot::definition(page, old);
            if let Some(mut history) = slot.read(&self.documents)
                && history.describes(&old.to_file())
            {
                history.record(&new.to_file(), self.salt);
                slot.write(&mut self.documents, history);
            }
            for &key in keys_of(page) {
                if self.holds(key, old) {
                    self.documents.insert(key.into(), new.to_file());
                }
            }
        }
    }

    fn holds(&self, key: &str, definition: &Assignment) -> bool {
        read(&self.documents, key).is_some_and(|stored| stored.to_file() == definition.to_file())
    }

    fn shelve(&mut self, assignment: &Assignment) {
        let text = assignment.to_file();
        if !self.documents.iter().any(|(key, stored)| *stored == text && is_shelved(key)) {
            self.documents.insert(shelf_key(assignment), text);
            if !self.result.shelved.contains(&assignment.title) {
                self.result.shelved.push(assignment.title.clone());
            }
        }
    }
}
