//! Which student of a shared browser works in this tab. The rules are in
//! [`quorate_assignment::owners`].

use quorate_assignment::backup::keys::{Key, Kind, STUDENTS, UNCLAIMED_PARCEL};
use quorate_assignment::owners::{Owners, Parcel, Student, Students};

use crate::platform::browser::storage::{self, Tab, stored_key, visible_key};
use crate::platform::browser::{storage_keys, work_storage};

/// True if the browser has stored a student ID, or work whose owner must be found. Unlike the
/// other functions, this needs none of the assignments' code.
pub(crate) fn may_exist() -> bool {
    storage_keys().iter().any(|key| key == STUDENTS || Key::parse(key).kind == Kind::Parcel)
}

/// The students who have entered an ID in this browser.
pub(crate) fn all() -> Students {
    Students::read(work_storage::read(STUDENTS).as_deref())
}

/// The student whose work this page shows and saves.
pub(crate) fn current() -> Option<Student> {
    all().owner(storage::space()).cloned()
}

/// The parcels whose keys match.
pub(crate) fn parcels(matches: fn(Key) -> bool) -> Vec<Parcel> {
    Parcel::read_all(&work_storage::read_all(matches))
}

/// True if some work waits to be claimed.
pub(crate) fn has_unclaimed_work() -> bool {
    storage_keys().iter().any(|key| key.starts_with(UNCLAIMED_PARCEL))
}

/// True if the tab must ask who is working before it shows or saves a student's work.
pub(crate) fn needs_confirmation() -> bool {
    let is_confirmed = current().is_some_and(|student| student.has_id(&storage::tab().student_id));
    !all().is_empty() && !is_confirmed && !storage::is_previewing()
}

/// Reads the latest documents of all students.
pub(crate) fn owners() -> Owners {
    let documents = work_storage::read_all(Owners::needs).into_iter();
    Owners::read(
        documents.map(|(key, text)| (stored_key(&key), text)).collect(),
        storage::tab().space,
    )
}

/// Applies and saves a change that says nothing about who is working.
pub(crate) fn edit(change: impl FnOnce(&mut Owners)) {
    let mut owners = owners();
    change(&mut owners);
    let has_moved = owners.here() != storage::tab().space;
    let has_changed = save(&owners);
    if has_moved {
        storage::set_tab(Tab { space: owners.here(), student_id: String::new() }, false);
    }
    if has_moved || has_changed {
        storage::announce_changes();
    }
}

/// Gives stored work to its owners.
pub(crate) fn settle() {
    edit(Owners::settle);
}

/// Applies and saves a change by which the student has said who is working.
pub(crate) fn identify(change: impl FnOnce(&mut Owners)) {
    let known = all();
    let mut owners = owners();
    change(&mut owners);
    save(&owners);
    let student_id = owners.student().map_or_default(|student| student.id.clone());
    let has_created_id = match known.find(&student_id) {
        Some(student) => student.has_id(&storage::tab().student_id) && storage::has_created_id(),
        None => true,
    };
    storage::set_tab(Tab { space: owners.here(), student_id }, has_created_id);
    storage::announce_changes();
}

/// Returns true if anything has changed.
fn save(owners: &Owners) -> bool {
    let changes = owners.changes().into_iter().map(|(key, text)| (visible_key(&key), text));
    let changes = Vec::from_iter(changes);
    work_storage::write_all(&changes);
    !changes.is_empty()
}
