//! Stores the user's documents. If local storage is unavailable or full, a change is kept in memory
//! until the page is closed, so that it can still be exported.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use gloo::events::{EventListener, EventListenerOptions};
use js_sys::JSON;
use quorate_assignment::backup::keys::{self, Key, Kind, Owner, PARCEL, TEACHERS_PARCEL};
use quorate_assignment::without_spare_histories;

use super::storage::{self, load_shared, stored_key, visible_key};
use super::{
    dispatch_window_event, load_from_storage, random_seed, remove_from_storage, save_to_storage,
    storage_keys,
};

/// The window event that signals a change of [`has_unsaved_work`], or of whose work is unsaved.
pub(crate) const UNSAVED_EVENT: &str = "quorate-unsaved-changed";

struct UnsavedChange {
    /// The stored value at the time of the change.
    base: Option<String>,
    /// `None` represents a deletion.
    value: Option<String>,
}

// These have the keys as they are in storage, so a change stays with the student who made it.
thread_local! {
    static UNSAVED: RefCell<BTreeMap<String, UnsavedChange>> = RefCell::default();
    /// The keys whose stored values must stay until their copies are saved.
    static HELD_BACK: RefCell<BTreeSet<String>> = RefCell::default();
    /// Makes the browser ask before it leaves the page. It exists only while work is unsaved.
    static UNLOAD_GUARD: RefCell<Option<EventListener>> = RefCell::default();
}

/// Returns the latest value, whether or not it was saved.
pub(crate) fn read(key: &str) -> Option<String> {
    let unsaved = UNSAVED.with_borrow(|unsaved| Some(unsaved.get(&stored_key(key))?.value.clone()));
    unsaved.unwrap_or_else(|| load_from_storage(key))
}

/// Sets a value, or deletes it if it is `None`.
pub(crate) fn write(key: &str, value: Option<&str>) {
    if HELD_BACK.with_borrow(|held| held.contains(&stored_key(key))) {
        if !unsaved_keys(|key| key.is_copy()).iter().all(|copy| retry(copy)) {
            write_to_memory(key, value);
            return;
        }
        HELD_BACK.take();
    }
    let mut shortened = None;
    match value {
        Some(value) if !try_save(key, value) => shortened = save_in_place_of_histories(key, value),
        Some(_) => {}
        None => remove_from_storage(key),
    }
    write_to_memory(key, shortened.as_deref().or(value));
}

fn try_save(key: &str, value: &str) -> bool {
    save_to_storage(key, value);
    load_from_storage(key).as_deref() == Some(value)
}

/// Makes room for a value by dropping the histories that gradebooks can spare, its own last.
/// Returns the text that was saved. If nothing helps, the histories stay.
fn save_in_place_of_histories(key: &str, value: &str) -> Option<String> {
    let mut originals = Vec::new();
    for other in storage_keys() {
        if other != key
            && Key::parse(&other).kind == Kind::Decisions
            && is_saved(&other)
            && let Some(original) = load_from_storage(&other)
            && let Some(shortened) = without_spare_histories(&original)
        {
            save_to_storage(&other, &shortened);
            if try_save(key, value) {
                return Some(value.to_owned());
            }
            originals.push((other, original));
        }
    }
    if Key::parse(key).kind == Kind::Decisions
        && let Some(shortened) = without_spare_histories(value)
        && try_save(key, &shortened)
    {
        return Some(shortened);
    }
    for (other, original) in originals {
        save_to_storage(&other, &original);
    }
    None
}

/// Keeps later changes to a lab step or an open definition in memory while a copy is unsaved.
pub(crate) fn hold_back(key: &str) {
    let is_original = matches!(Key::parse(key).kind, Kind::Step | Kind::OpenDefinition);
    if is_original && has_unsaved(|key| key.is_copy()) {
        HELD_BACK.with_borrow_mut(|held| held.insert(stored_key(key)));
    }
}

/// Copies a value that cannot be read, because a newer release may have written it. The value is
/// not overwritten until its copy is saved.
pub(crate) fn keep_unreadable(key: &str, text: &str) {
    let copy = keys::unreadable(key, text, read);
    write(&copy, Some(text));
    if !is_saved(&copy) {
        HELD_BACK.with_borrow_mut(|held| held.insert(stored_key(key)));
    }
}

/// Tries to save an unsaved change, and returns true on success.
fn retry(key: &str) -> bool {
    if !is_outdated(key) {
        write(key, read(key).as_deref());
    }
    is_saved(key)
}

fn write_to_memory(key: &str, value: Option<&str>) {
    let base = load_from_storage(key);
    let was_saved = is_saved(key);
    UNSAVED.with_borrow_mut(|unsaved| {
        if base.as_deref() == value {
            unsaved.remove(&stored_key(key));
        } else {
            let change = UnsavedChange { base, value: value.map(str::to_owned) };
            unsaved.insert(stored_key(key), change);
        }
    });
    if was_saved != is_saved(key) {
        update_unload_guard();
    }
}

fn update_unload_guard() {
    let is_needed = has_unsaved_work();
    UNLOAD_GUARD.set(is_needed.then(|| {
        let options = EventListenerOptions::enable_prevent_default();
        let ask = web_sys::Event::prevent_default;
        EventListener::new_with_options(&gloo::utils::window(), "beforeunload", options, ask)
    }));
    dispatch_window_event(UNSAVED_EVENT);
}

/// Applies changes in order. After a failure, the rest stay in memory, because they may replace a
/// document whose copy could not be saved.
pub(crate) fn write_all(changes: &[(String, Option<String>)]) {
    let mut are_saved = true;
    for (key, value) in changes {
        hold_back(key);
        if are_saved {
            write(key, value.as_deref());
            are_saved = is_saved(key);
        } else {
            write_to_memory(key, value.as_deref());
        }
    }
}

/// True if another tab has stored a value since this tab's unsaved change.
fn is_outdated(key: &str) -> bool {
    let key = stored_key(key);
    UNSAVED.with_borrow(|unsaved| {
        unsaved.get(&key).is_some_and(|change| change.base != load_shared(&key))
    })
}

/// True for answers, definitions and decisions, whose pages merge the changes of several tabs.
const fn is_merged(key: Key) -> bool {
    matches!(
        key.kind,
        Kind::Work | Kind::OpenDefinition | Kind::ShelvedDefinition | Kind::Decisions
    )
}

/// Lets another tab's value take the place of an unsaved change. If the two can be merged, the
/// change waits for that in a parcel.
pub(crate) fn set_aside_if_outdated(key: &str) {
    if !is_outdated(key) {
        return;
    }
    let value = UNSAVED.with_borrow_mut(|unsaved| unsaved.remove(&stored_key(key))?.value);
    let key = Key::parse(key);
    if let Some(value) = value.filter(|_| is_merged(key)) {
        let prefix = if key.owner == Owner::Student { PARCEL } else { TEACHERS_PARCEL };
        let parcel = format!("{prefix}{:08x}", random_seed());
        let space = storage::space();
        let parcel = keys::translate(&parcel, key.space.unwrap_or(space), space);
        write_to_memory(&parcel, Some(&format!("{{{}:{}}}", quoted(key.plain), quoted(&value))));
    }
    update_unload_guard();
}

/// Returns a text as a JSON string.
pub(crate) fn quoted(text: &str) -> String {
    JSON::stringify(&text.into()).map_or_default(String::from)
}

fn unsaved_keys(matches: fn(Key) -> bool) -> Vec<String> {
    let mut keys =
        UNSAVED.with_borrow(|unsaved| Vec::from_iter(unsaved.keys().map(|key| visible_key(key))));
    keys.retain(|key| matches(Key::parse(key)));
    keys
}

/// Returns false if a reload would lose the value.
pub(crate) fn is_saved(key: &str) -> bool {
    UNSAVED.with_borrow(|unsaved| !unsaved.contains_key(&stored_key(key)))
}

/// True if a reload would lose a value whose key matches.
pub(crate) fn has_unsaved(matches: fn(Key) -> bool) -> bool {
    !unsaved_keys(matches).is_empty()
}

/// True if a reload would lose more than a version history.
pub(crate) fn has_unsaved_work() -> bool {
    has_unsaved(|key| key.kind != Kind::History)
}

/// Returns the keys that match, including those of unsaved values.
pub(crate) fn keys(matches: fn(Key) -> bool) -> Vec<String> {
    for key in unsaved_keys(is_merged) {
        set_aside_if_outdated(&key);
    }
    let mut keys = storage_keys();
    keys.retain(|key| matches(Key::parse(key)) && is_saved(key));
    keys.extend(unsaved_keys(matches).into_iter().filter(|key| read(key).is_some()));
    keys
}

/// Returns the values whose keys match, including the unsaved ones.
pub(crate) fn read_all(matches: fn(Key) -> bool) -> BTreeMap<String, String> {
    let mut values = BTreeMap::new();
    for key in keys(matches) {
        if let Some(value) = read(&key) {
            values.insert(key, value);
        }
    }
    values
}
