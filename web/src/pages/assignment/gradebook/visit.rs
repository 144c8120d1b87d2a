//! Remembers when the teacher's files were written, which decides whether a download is fresh.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Date;
use quorate_assignment::{Gradebook, Input, Visit};
use quorate_core::{Language, tr};

use crate::pages::assignment::store::{StorageSlot, fingerprint};
use crate::platform::browser::{load_from_storage, save_to_storage};

/// The time of the latest restore, which a reload or another tab must not forget. It is no work of
/// the user's, so the key lacks the prefix by which `storage.js` keeps a copy.
const RESTORED_AT: &str = "quorate.restored";

thread_local! {
    static VISIT: RefCell<Visit> = RefCell::default();
}

/// Takes note of an input whose file was last written at `modified`, in milliseconds since 1970.
pub(super) fn add(input: &Input, modified: f64) {
    VISIT.with_borrow_mut(|visit| visit.add(input, modified as u64, Date::now() as u64));
}

/// Ends the freshness of every download that exists now.
pub(in crate::pages::assignment) fn note_restore() {
    let now = Date::now() as u64;
    VISIT.with_borrow_mut(|visit| visit.note_restore(now));
    save_to_storage(RESTORED_AT, &now.to_string());
}

/// See [`Gradebook::set_time`].
pub(super) fn set_time(gradebook: &mut Gradebook) -> bool {
    if let Some(time) = load_from_storage(RESTORED_AT).and_then(|text| text.parse().ok()) {
        VISIT.with_borrow_mut(|visit| visit.note_restore(time));
    }
    VISIT.with_borrow(|visit| gradebook.set_time(visit, Date::now() as u64))
}

/// The fingerprint and the date of each file that the teacher has selected. The dates only tell
/// apart files with one name.
pub(super) fn dates_slot(assignment_key: &str) -> StorageSlot<Vec<(String, f64)>> {
    StorageSlot::new(format!("quorate-file-dates-v1:{assignment_key}"))
}

pub(super) fn save_date(assignment_key: &str, text: &str, modified: f64) {
    let slot = dates_slot(assignment_key);
    let mut dates = slot.get().map_or_default(Rc::unwrap_or_clone);
    let file = fingerprint(text);
    dates.retain(|(other, _)| *other != file);
    dates.push((file, modified));
    slot.set(dates);
}

/// Returns the date of the file with this text, if this browser has added it.
pub(super) fn date(assignment_key: &str, text: &str, language: Language) -> Option<String> {
    let dates = dates_slot(assignment_key).get()?;
    let file = fingerprint(text);
    let (_, modified) = dates.iter().find(|(other, _)| *other == file)?;
    let date = Date::new(&(*modified).into());
    Some(date.to_locale_string(tr!(language, "en"), &js_sys::Object::new()).into())
}
