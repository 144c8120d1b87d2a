//! The assignment that the teacher is editing, and the callbacks that change it.

use std::rc::Rc;

use quorate_assignment::backup::keys::COMPOSED;
use quorate_assignment::{AnswerKey, Assignment, Content, Item, Question};
use quorate_scenario::decode;
use yew::Callback;

use crate::pages::assignment::store::{StorageSlot, fingerprint};
use crate::pages::assignment::view::file_name;
use crate::platform::browser;

pub(in crate::pages::assignment) fn slot() -> StorageSlot<Assignment> {
    StorageSlot::new(COMPOSED)
}

/// Returns the storage slot for the fingerprint of the assignment definition that was last saved or
/// opened. Comparing it with the fingerprint of the draft reveals unsaved changes.
fn fingerprint_slot() -> StorageSlot<Vec<String>> {
    StorageSlot::new("quorate-assignment-file-v1")
}

/// Creates an empty assignment with a random ID, which no student can have yet.
pub(super) fn empty() -> Assignment {
    let id = format!("{:08x}{:08x}", browser::random_seed(), browser::random_seed());
    let assignment = Assignment { id, ..Assignment::default() };
    super::sharing::mark_unshared(&assignment);
    assignment
}

/// Returns the current draft, creating it if necessary.
pub(super) fn get() -> Rc<Assignment> {
    slot().get().unwrap_or_else(|| {
        slot().set(empty());
        slot().get().unwrap_or_default()
    })
}

/// Records that an assignment exists as a file. The draft's own record is kept, because the teacher
/// may still cancel.
pub(super) fn mark_opened(assignment: &Assignment) {
    let draft = (!has_unsaved_changes()).then(get);
    let files = draft.as_deref().into_iter().chain([assignment]);
    fingerprint_slot().set(files.map(|it| fingerprint(&it.to_file())).collect());
}

/// Returns true if the draft has content that has not been saved to a file.
pub(super) fn has_unsaved_changes() -> bool {
    let draft = get();
    !draft.is_blank()
        && !fingerprint_slot().get().is_some_and(|it| it.contains(&fingerprint(&draft.to_file())))
}

/// Downloads the draft as an assignment definition.
pub(super) fn save_file() {
    let draft = get();
    let text = draft.to_file();
    browser::save_file(&file_name(&draft.title, "teacher.toml"), "application/toml", &text);
    // Keep the record of a file that is about to replace the draft.
    let opened = fingerprint_slot().get().and_then(|files| files.last().cloned());
    fingerprint_slot().set(opened.into_iter().chain([fingerprint(&text)]).collect());
}

/// Appends an item and returns its ID.
pub(super) fn add(content: Content) -> String {
    let mut draft = Rc::unwrap_or_clone(get());
    // A quiz is published under its first heading unless its item has a title.
    let title = match &content {
        Content::Exercise { source, .. } => {
            decode(source, &[]).ok().and_then(|it| it.scenario.title)
        }
        _ => None,
    };
    draft.push(content);
    if let Some((item, title)) = draft.items.last_mut().zip(title) {
        item.title = title;
    }
    let id = draft.items.last().map_or_default(|item| item.id.clone());
    slot().set(draft);
    id
}

/// Moves an item to a position in the list.
pub(super) fn move_item(id: &str, position: usize) {
    slot().update(|draft| {
        if let Some(index) = draft.items.iter().position(|item| item.id == id) {
            let item = draft.items.remove(index);
            draft.items.insert(position.min(draft.items.len()), item);
        }
    });
}

pub(super) fn edit<T>(change: impl Fn(&mut Assignment, T) + 'static) -> Callback<T> {
    Callback::from(move |value| slot().update(|draft| change(draft, value)))
}

pub(super) fn edit_item<T>(id: &str, change: impl Fn(&mut Item, T) + 'static) -> Callback<T> {
    let id = id.to_owned();
    edit(move |draft, value| {
        if let Some(item) = draft.items.iter_mut().find(|item| item.id == id) {
            change(item, value);
        }
    })
}

pub(super) fn edit_question<T>(
    id: &str,
    change: impl Fn(&mut Question, &mut AnswerKey, T) + 'static,
) -> Callback<T> {
    edit_item(id, move |item, value| {
        if let Content::Question(question, key) = &mut item.content {
            change(question, key, value);
        }
    })
}
