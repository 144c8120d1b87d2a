//! Merges assignment definitions. The composer and the gradebook each have one open, and the others
//! are *shelved*.

use super::versions::Slot;
use super::{Difference, Merger, Pair, Side, keys};
use crate::Assignment;
use crate::history::History;
use crate::student_copy::digest;

/// Returns the key under which to shelve a definition. Each version has its own.
pub fn shelf_key(assignment: &Assignment) -> String {
    format!("{}{:016x}", keys::SHELVED, digest(&assignment.to_file()))
}

impl Merger<'_> {
    pub(super) fn definition(&mut self, key: &str, text: &str) -> Option<()> {
        let imported = Assignment::read(text).ok()?;
        if imported.is_blank() {
            return Some(());
        }
        if keys::is_shelved(key) {
            self.shelve(&imported);
            return Some(());
        }
        let local = match self.documents.get(key) {
            Some(stored) => Assignment::read(stored).ok()?,
            None => Assignment::default(),
        };
        if !local.is_blank() && local.effective_id() != imported.effective_id() {
            self.shelve(&imported);
            return Some(());
        }

        let slot = Slot::definition(key, &imported);
        let values = [local.to_file(), imported.to_file()];
        let file_history = History::in_file(slot.read(self.file).as_ref(), &values[1]);
        let mut history = slot.read(&self.documents).unwrap_or_default();
        if local.is_blank() {
            history = file_history;
            self.documents.insert(key.into(), text.into());
        } else if values[0] == values[1] {
            history.join(&file_history);
        } else {
            let pair = Pair {
                history: &mut history,
                file_history: &file_history,
                values,
                is_erasure: imported.items.is_empty() && !local.items.is_empty(),
                difference: Difference::Definition(Box::new([local.clone(), imported.clone()])),
            };
            // The composer and the gradebook often hold the same pair, which needs one question.
            let winner = self.decide(&"definition", pair);
            if winner.side == Side::File {
                self.documents.insert(key.into(), text.into());
            }
            if winner.is_chosen {
                let [_, other] = winner.side.first([local, imported]);
                self.shelve(&other);
            }
        }
        slot.write(&mut self.documents, history);
        Some(())
    }

    fn shelve(&mut self, assignment: &Assignment) {
        let text = assignment.to_file();
        if !self.documents.iter().any(|(key, stored)| *stored == text && keys::is_shelved(key)) {
            self.documents.insert(shelf_key(assignment), text);
            self.result.shelved.push(assignment.title.clone());
        }
    }
}
