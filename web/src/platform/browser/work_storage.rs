//! Stores the user's documents. If local storage is unavailable or full, a change is kept in memory
//! until the page is closed, so that it can still be exported.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::{load_from_storage, remove_from_storage, save_to_storage, storage_keys};

struct UnsavedChange {
    /// The stored value at the time of the change.
    base: Option<String>,
    /// `None` represents a deletion.
    value: Option<String>,
}

thread_local! {
    static UNSAVED: RefCell<BTreeMap<String, UnsavedChange>> = RefCell::default();
}

/// Returns the latest value, whether or not it was saved.
pub(crate) fn read(key: &str) -> Option<String> {
    let unsaved = UNSAVED.with_borrow(|unsaved| Some(unsaved.get(key)?.value.clone()));
    unsaved.unwrap_or_else(|| load_from_storage(key))
}

/// Sets a value, or deletes it if it is `None`.
pub(crate) fn write(key: &str, value: Option<&str>) {
    match value {
        Some(value) => save_to_storage(key, value),
        None => remove_from_storage(key),
    }
    write_to_memory(key, value);
}

fn write_to_memory(key: &str, value: Option<&str>) {
    let base = load_from_storage(key);
    UNSAVED.with_borrow_mut(|unsaved| {
        if base.as_deref() == value {
            unsaved.remove(key);
        } else {
            unsaved.insert(key.to_owned(), UnsavedChange { base, value: value.map(str::to_owned) });
        }
    });
}

/// Applies changes in order. After a failure, the rest stay in memory, because they may replace a
/// document whose copy could not be saved.
pub(crate) fn write_all(changes: &[(String, Option<String>)]) {
    let mut are_saved = true;
    for (key, value) in changes {
        if are_saved {
            write(key, value.as_deref());
            are_saved = is_saved(key);
        } else {
            write_to_memory(key, value.as_deref());
        }
    }
}

/// Drops an unsaved change if another tab has stored a value since.
pub(crate) fn discard_if_outdated(key: &str) {
    UNSAVED.with_borrow_mut(|unsaved| {
        if unsaved.get(key).is_some_and(|change| change.base != load_from_storage(key)) {
            unsaved.remove(key);
        }
    });
}

/// Returns false if a reload would lose the value.
pub(crate) fn is_saved(key: &str) -> bool {
    UNSAVED.with_borrow(|unsaved| !unsaved.contains_key(key))
}

/// True if a reload would lose a value whose key matches.
pub(crate) fn has_unsaved(matches: fn(&str) -> bool) -> bool {
    UNSAVED.with_borrow(|unsaved| unsaved.keys().any(|key| matches(key)))
}

/// Returns the values whose keys match, including the unsaved ones.
pub(crate) fn read_all(matches: fn(&str) -> bool) -> BTreeMap<String, String> {
    let mut keys = storage_keys();
    UNSAVED.with_borrow(|unsaved| keys.extend(unsaved.keys().cloned()));
    let mut values = BTreeMap::new();
    for key in keys.into_iter().filter(|key| matches(key)) {
        if let Some(value) = read(&key) {
            values.insert(key, value);
        }
    }
    values
}
