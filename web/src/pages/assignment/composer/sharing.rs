//! Prevents a new assignment from being shared under the ID of an earlier one. Students' saved
//! work and the gradebook are both keyed by that ID.

use quorate_assignment::Assignment;
use quorate_core::{Language, tr};
use yew::{Html, html};

use super::draft;
use crate::pages::assignment::store::{StorageSlot, fingerprint};
use crate::pages::assignment::view::{alert, button};

/// Returns the storage slot whose last element is the title and fingerprint of the version that
/// students may have. The list is empty if the assignment has never been shared.
fn slot(assignment: &Assignment) -> StorageSlot<Vec<(String, String)>> {
    StorageSlot::new(format!("quorate-shared-v1:{}", fingerprint(&assignment.id)))
}

pub(super) fn mark_shared(assignment: &Assignment) {
    slot(assignment).set(vec![(assignment.title.clone(), fingerprint(&assignment.to_file()))]);
}

pub(super) fn mark_unshared(assignment: &Assignment) {
    slot(assignment).set(Vec::new());
}

/// Starts tracking a draft from a file. If it has items, it may have been shared elsewhere.
pub(super) fn track(assignment: &Assignment) {
    match slot(assignment).get() {
        None if assignment.items.is_empty() => mark_unshared(assignment),
        None => mark_shared(assignment),
        Some(_) => {}
    }
}

/// Returns a copy with a new ID.
pub(super) fn duplicate(assignment: &Assignment) -> Assignment {
    Assignment { id: draft::empty().id, ..assignment.clone() }
}

/// A handwritten definition may lack an ID, and only the teacher knows whether students have it.
fn id_question(assignment: &Assignment, language: Language) -> Option<Html> {
    let error = assignment.check_id().err()?;
    let set_id = |id: String| move || draft::slot().update(|draft| draft.id.clone_from(&id));
    let keep_title = set_id(assignment.effective_id().to_owned());
    let take_new_id = set_id(assignment.suggested_id());
    Some(html! {
        <div class="field-stack">
            { alert(Some(error.render(language))) }
            <p>{ tr!(language, "Either button adds its line. Then save the definition again.") }</p>
            <div class="buttons">
                { button("", tr!(language, "I have shared it before"), keep_title) }
                { button("", tr!(language, "It is a new assignment"), take_new_id) }
            </div>
        </div>
    })
}

/// Asks for a missing ID, or whether the draft is a correction, if it has changed since it was
/// shared.
pub(super) fn question(assignment: &Assignment, language: Language) -> Option<Html> {
    if let Some(question) = id_question(assignment, language) {
        return Some(question);
    }
    let shared = slot(assignment).get()?;
    let (title, _) = shared.last().filter(|it| it.1 != fingerprint(&assignment.to_file()))?;
    let share_new = || draft::slot().set(duplicate(&draft::get()));
    let share_correction = || mark_shared(&draft::get());
    Some(html! {
        <div class="field-stack">
            <p>
                { tr!(
                    language,
                    "This draft changes an assignment that students may already have: ",
                ) }
                <b>{ title }</b>
            </p>
            { button("", tr!(language, "Share as a new assignment"), share_new) }
            <p class="note">
                { tr!(
                    language,
                    "Students start with no answers, and the earlier assignment is not affected. \
                     Save the definition again, because the earlier file cannot grade the new one.",
                ) }
            </p>
            { button("", tr!(language, "Share as a correction"), share_correction) }
            <p class="note">
                { tr!(
                    language,
                    "It replaces the earlier assignment. Students keep their answers, and both \
                     versions share a gradebook.",
                ) }
            </p>
        </div>
    })
}
