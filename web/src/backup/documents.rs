//! The lines of a backup that hold documents: code, lab results, answers, assignment definitions
//! and gradebooks. Each has a storage key, a tab, and the content as a JSON string.

use js_sys::JSON;
use quorate_assignment::backup::keys::is_document;

use crate::platform::browser::work_storage;

/// Returns one line for each document.
pub(super) fn export() -> String {
    let lines = work_storage::read_all(is_document).into_iter().map(|(key, text)| {
        let json = JSON::stringify(&text.into()).map_or_default(String::from);
        format!("{key}\t{json}\n")
    });
    lines.collect()
}

/// Returns the key and content of the document in a line.
pub(super) fn parse(line: &str) -> Option<(String, String)> {
    let (key, json) = line.split_once('\t').filter(|(key, _)| is_document(key))?;
    Some((key.to_owned(), JSON::parse(json).ok()?.as_string()?))
}
