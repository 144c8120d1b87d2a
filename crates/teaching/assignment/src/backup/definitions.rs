//! Merges assignment definitions. The composer and the gradebook each have one open, and the others
//! are *shelved*.

use super::{Difference, Merger, Side, keys};
use crate::Assignment;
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
        let side = if local.is_blank() {
            Side::File
        } else if local.is_other_version_of(&imported) {
            let versions = Box::new([local.clone(), imported.clone()]);
            let difference = Difference::Definition(key.into(), versions);
            self.ask(&(key, local.to_file(), text), Side::Local, difference)
        } else {
            Side::Local
        };
        if side == Side::File {
            self.documents.insert(key.into(), text.into());
        }
        let [chosen, other] = side.first([local, imported]);
        if other != chosen && !other.is_blank() {
            self.shelve(&other);
        }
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
