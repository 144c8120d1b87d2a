//! Local storage, through `storage.js`, which brings back saved work if another page clears it.
//!
//! A tab works in one student's [`Space`], and sees every key [from there](translate). The code
//! that saves a student's work therefore does not need to know about other students.

use std::cell::{Cell, RefCell};

use gloo::events::EventListener;
use gloo::utils::window;
use quorate_assignment::backup::keys::{LATEST_SPACE, PREVIEW_SPACE, Space, translate};
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::Storage;
use yew::{hook, use_effect_with, use_force_update};

use super::dispatch_window_event;
use super::history::history_owner;

#[wasm_bindgen(js_namespace = quorateStorage)]
extern "C" {
    /// Reads a value that all students share. The main chunk needs no more than this.
    #[wasm_bindgen(js_name = load)]
    pub(crate) fn load_shared(key: &str) -> Option<String>;
    fn save(key: &str, value: &str);
    fn remove(key: &str);
    fn keys() -> js_sys::Array;
}

/// The keys in session storage. The first has the [`Tab::label`].
const TAB_KEY: &str = "quorate-student";
const CREATED_KEY: &str = "quorate-student-created";

/// For whom a tab works. What another tab does never changes it.
#[derive(Clone, PartialEq)]
pub(crate) struct Tab {
    pub(crate) space: Space,
    /// The ID that the student has confirmed in this tab. It is empty until then.
    pub(crate) student_id: String,
}

impl Tab {
    /// The text that session storage and the history entries store.
    pub(crate) fn label(&self) -> String {
        format!("{}:{}", self.space, self.student_id)
    }

    fn parse(label: &str) -> Option<Self> {
        let (space, student_id) = label.split_once(':').unwrap_or((label, ""));
        Some(Self { space: space.parse().ok()?, student_id: student_id.to_owned() })
    }

    /// True if a history entry with this label was opened for the same student. The space alone
    /// does not tell, because its number is given out again if the storage is lost.
    pub(crate) fn owns(&self, label: &str) -> bool {
        let Some(Self { space, student_id }) = Self::parse(label) else { return false };
        let is_unconfirmed = student_id.is_empty() || self.student_id.is_empty();
        space == self.space && (is_unconfirmed || student_id == self.student_id)
    }
}

thread_local! {
    static TAB: RefCell<Option<Tab>> = const { RefCell::new(None) };
    static IS_PREVIEWING: Cell<bool> = const { Cell::new(false) };
}

fn session_storage() -> Option<Storage> {
    window().session_storage().ok()?
}

fn load_from_session(key: &str) -> Option<String> {
    session_storage()?.get_item(key).ok()?
}

/// A new tab works for the latest student, but a reloaded page stays with its own.
fn initial_tab() -> Tab {
    if let Some(tab) = load_from_session(TAB_KEY).as_deref().and_then(Tab::parse) {
        return tab;
    }
    let label = history_owner().or_else(|| load_shared(LATEST_SPACE));
    let space = label.as_deref().and_then(Tab::parse).map_or(0, |tab| tab.space);
    Tab { space, student_id: String::new() }
}

pub(crate) fn tab() -> Tab {
    TAB.with_borrow_mut(|tab| tab.get_or_insert_with(initial_tab).clone())
}

/// True if the tab's student ID was new to the browser when it was entered in this tab.
pub(crate) fn has_created_id() -> bool {
    load_from_session(CREATED_KEY) == Some(tab().label())
}

/// Changes for whom the tab works, until it is closed.
pub(crate) fn set_tab(tab: Tab, has_created_id: bool) {
    let label = tab.label();
    TAB.set(Some(tab));
    let Some(storage) = session_storage() else { return };
    // If this fails, the student is asked again after a reload.
    let _ = storage.remove_item(TAB_KEY);
    let _ = storage.set_item(TAB_KEY, &label);
    let _ = storage.set_item(CREATED_KEY, if has_created_id { &label } else { "" });
}

/// True while the page is a teacher's preview of an assignment, or one of its items.
pub(crate) fn is_previewing() -> bool {
    IS_PREVIEWING.get()
}

pub(crate) fn set_previewing(is_previewing: bool) {
    IS_PREVIEWING.set(is_previewing);
}

/// The space whose documents the page shows and saves.
pub(crate) fn space() -> Space {
    if is_previewing() { PREVIEW_SPACE } else { tab().space }
}

/// Returns the key under which storage has a document that the page sees under `key`.
pub(crate) fn stored_key(key: &str) -> String {
    translate(key, space(), 0)
}

/// The inverse of [`stored_key`].
pub(crate) fn visible_key(stored: &str) -> String {
    translate(stored, 0, space())
}

/// Reads a value from local storage.
pub(crate) fn load_from_storage(key: &str) -> Option<String> {
    load_shared(&stored_key(key))
}

/// Writes a value to local storage, unless that is full or disabled.
pub(crate) fn save_to_storage(key: &str, value: &str) {
    save(&stored_key(key), value);
}

/// Deletes a value from local storage.
pub(crate) fn remove_from_storage(key: &str) {
    remove(&stored_key(key));
}

/// The keys of all values in local storage.
pub(crate) fn storage_keys() -> Vec<String> {
    keys().iter().filter_map(|key| Some(visible_key(&key.as_string()?))).collect()
}

/// Makes an open editor, assignment or gradebook react as it does to another tab's changes.
pub(crate) fn announce_changes() {
    dispatch_window_event("storage");
}

/// Renders the component again after another tab's changes, or after [`announce_changes`].
#[hook]
pub(crate) fn use_changes() {
    let update = use_force_update();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "storage", move |_| update.force_update());
        move || drop(listener)
    });
}
