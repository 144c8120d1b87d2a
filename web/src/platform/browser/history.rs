//! The browser's session history.
//!
//! An entry can store a text, the ID of a run, the record of that run and the student for whom it
//! was opened. Its state is the text alone, or the array `[text, ID, record, owner]`. Browsers
//! rate-limit changes to the history; errors are ignored because a later call will succeed.

use std::cell::RefCell;

use gloo::utils::window;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};

use super::storage::tab;

thread_local! {
    static ROUTED_FRAGMENT: RefCell<String> = const { RefCell::new(String::new()) };
    static ROUTED_OWNER: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// The fragment that the app last routed or wrote. A link changes the URL at once, but `hashchange`
/// arrives later, so the URL can be ahead of the app.
pub(crate) fn routed_fragment() -> String {
    ROUTED_FRAGMENT.with_borrow(String::clone)
}

/// Records that the app's route follows the current URL.
pub(crate) fn mark_routed() {
    ROUTED_FRAGMENT.set(super::fragment());
    ROUTED_OWNER.set(history_owner());
}

/// The label of the tab when it opened the current entry. Following a link creates an entry
/// without one.
pub(crate) fn history_owner() -> Option<String> {
    let state = window().history().ok()?.state().ok()?;
    state.dyn_into::<Array>().ok()?.get(3).as_string()
}

/// Like [`history_owner`], for the entry of the [`routed_fragment`].
pub(crate) fn routed_owner() -> Option<String> {
    ROUTED_OWNER.with_borrow(Clone::clone)
}

/// True if the routed entry was opened for another student than the tab's.
pub(crate) fn is_foreign_entry() -> bool {
    routed_owner().is_some_and(|owner| !tab().owns(&owner))
}

/// Gives the routed entry to the tab's student.
pub(crate) fn claim_entry() {
    let owner = tab().label();
    // The user may already have left it for an entry that is not theirs.
    if super::fragment() == routed_fragment() && history_owner() == routed_owner() {
        let text = history_state();
        write(None, &state(text.as_deref(), history_run(), history_record().as_deref(), &owner));
    }
    ROUTED_OWNER.set(Some(owner));
}

/// Replaces the URL's fragment without adding a history entry.
pub(crate) fn replace_fragment(fragment: &str) {
    replace_history_entry(fragment, None);
}

/// Like [`replace_fragment`], but also stores `text` in the history state, where it survives
/// reloads and back navigation.
pub(crate) fn replace_history_entry(fragment: &str, text: Option<&str>) {
    replace_run_entry(fragment, text, history_record().as_deref());
}

/// Like [`replace_history_entry`], but also replaces the record.
pub(crate) fn replace_run_entry(fragment: &str, text: Option<&str>, record: Option<&str>) {
    replace(Some(fragment), text, history_run(), record);
    mark_routed();
}

/// Adds a history entry with `text` as its state, for the tab's student.
pub(crate) fn push_history_entry(fragment: &str, text: Option<&str>) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(
            &state(text, None, None, &tab().label()),
            "",
            Some(fragment),
        );
    }
    mark_routed();
}

/// The text stored in the current history entry.
pub(crate) fn history_state() -> Option<String> {
    read(0)?.as_string()
}

/// The ID of the run that the current history entry showed. Following a link creates an entry
/// without an ID, which distinguishes it from going back to the same URL.
pub(crate) fn history_run() -> Option<u32> {
    Some(read(1)?.as_f64()? as u32)
}

/// Sets or clears the ID that [`history_run`] returns.
pub(crate) fn set_history_run(run: Option<u32>) {
    if run != history_run() {
        replace(None, history_state().as_deref(), run, history_record().as_deref());
    }
}

/// What the URL does not say about the run of the current history entry.
pub(crate) fn history_record() -> Option<String> {
    let state = window().history().ok()?.state().ok()?;
    state.dyn_into::<Array>().ok()?.get(2).as_string()
}

/// Sets the text that [`history_record`] returns. The entry must have a run.
pub(crate) fn set_history_record(record: &str) {
    replace(None, history_state().as_deref(), history_run(), Some(record));
}

fn read(index: u32) -> Option<JsValue> {
    let state = window().history().ok()?.state().ok()?;
    Some(state.dyn_into::<Array>().map_or_else(|text| text, |pair| pair.get(index)))
}

fn replace(fragment: Option<&str>, text: Option<&str>, run: Option<u32>, record: Option<&str>) {
    match history_owner() {
        None if run.is_none() => write(fragment, &text.into()),
        None => write(fragment, &Array::of3(&text.into(), &run.into(), &record.into())),
        Some(owner) => write(fragment, &state(text, run, run.and(record), &owner)),
    }
}

fn state(text: Option<&str>, run: Option<u32>, record: Option<&str>, owner: &str) -> JsValue {
    Array::of4(&text.into(), &run.into(), &record.into(), &owner.into()).into()
}

fn write(fragment: Option<&str>, state: &JsValue) {
    if let Ok(history) = window().history() {
        let _ = history.replace_state_with_url(state, "", fragment);
    }
}
