//! The lines of a backup that hold documents: code, lab results, answers, assignment definitions
//! and gradebooks. Each has a storage key, a tab, and the content as a JSON string.

use js_sys::JSON;
use quorate_assignment::backup::keys::{Key, Owner};

use crate::platform::browser::work_storage;

/// Returns one line for each document of the tab's student, or of the teacher.
pub(super) fn export(owner: Owner) -> String {
    let mut lines = String::new();
    for (key, text) in work_storage::read_all(|key| key.is_in_backup()) {
        if Key::parse(&key).owner == owner {
            lines += &format!("{key}\t{}\n", work_storage::quoted(&text));
        }
    }
    lines
}

/// Returns the key and content of the document in a line.
pub(super) fn parse(line: &str) -> Option<(String, String)> {
    let (key, json) = line.split_once('\t').filter(|_| has_key(line))?;
    Some((key.to_owned(), JSON::parse(json).ok()?.as_string()?))
}

/// True if the line starts with the key of a document.
pub(super) fn has_key(line: &str) -> bool {
    line.split(['\t', ' ']).next().is_some_and(|key| Key::parse(key).is_in_backup())
}
