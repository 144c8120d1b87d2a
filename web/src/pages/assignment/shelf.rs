//! Keeps the assignment definitions that another one has replaced, or that came from a backup. The
//! browser may have the only copy of their answer keys.

use std::rc::Rc;

use quorate_assignment::Assignment;
use quorate_assignment::backup::keys::{Key, Kind, Owner};
use quorate_assignment::backup::{shelf_key, superseded_definitions};
use quorate_core::{Language, tr};
use yew::{Callback, Html, Properties, component, html, use_state_eq};

use super::import::{Switch, definition_lines, excerpt, record_versions_of, switch_dialog};
use super::store::{StorageSlot, notify, use_store};
use super::view::button;
use crate::platform::browser::work_storage;
use crate::state::use_app;
use crate::widgets::Dialog;

fn slots() -> impl Iterator<Item = StorageSlot<Assignment>> {
    work_storage::read_all(|key| key.kind == Kind::ShelvedDefinition)
        .into_keys()
        .map(StorageSlot::new)
}

/// True for the key of an assignment definition, or of the histories of definitions.
fn concerns_definitions(key: Key) -> bool {
    matches!(key.kind, Kind::OpenDefinition | Kind::ShelvedDefinition)
        || key.is(Kind::History, Owner::Teacher)
}

/// Returns each shelved definition once, sorted by title.
pub(super) fn all() -> Vec<Rc<Assignment>> {
    let mut all: Vec<_> = slots().filter_map(|slot| slot.get()).collect();
    all.sort_by_cached_key(|assignment| (assignment.title.clone(), assignment.to_file()));
    all.dedup();
    all
}

/// Stores a definition under `key`, and shelves the one that was there.
pub(super) fn replace(key: &str, new: &Assignment) {
    // The history must tell which of the shelved versions was open last.
    record_versions_of(concerns_definitions);
    let mut changes = Vec::new();
    if let Some(old) = StorageSlot::<Assignment>::new(key).get()
        && *old != *new
        && !old.is_blank()
    {
        changes.push((shelf_key(&old), Some(old.to_file())));
    }
    changes.push((key.to_owned(), Some(new.to_file())));
    work_storage::write_all(&changes);
    notify();
}

fn delete(assignment: &Assignment) {
    for slot in slots().filter(|slot| slot.get().as_deref() == Some(assignment)) {
        slot.remove();
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ShelfProps {
    pub(super) onopen: Callback<Assignment>,
}

/// A button that lists the shelved definitions, if there are any.
#[component]
pub(super) fn Shelf(props: &ShelfProps) -> Html {
    let language = use_app().language();
    use_store();
    let is_open = use_state_eq(|| false);
    let to_delete = use_state_eq(|| None::<Rc<Assignment>>);
    let set_open = is_open.setter().to_callback();
    let set_to_delete = to_delete.setter().to_callback();
    let actions = ListActions {
        open: props.onopen.clone(),
        delete: set_to_delete.reform(Some),
        close: set_open.reform(|()| false),
    };

    let list = if *is_open { Some(list_dialog(&actions, language)) } else { None };
    html! {
        <>
            if slots().next().is_some() {
                { button("", tr!(language, "Stored assignments"), move || set_open.emit(true)) }
            }
            if let Some(assignment) = (*to_delete).clone() {
                { delete_dialog(assignment, set_to_delete.reform(|()| None), language) }
            }
            // The confirmation of a deletion takes the place of the list.
            if let (Some(list), None) = (list, &*to_delete) {
                { list }
            }
        </>
    }
}

#[derive(Clone)]
struct ListActions {
    open: Callback<Assignment>,
    /// Asks for confirmation first.
    delete: Callback<Rc<Assignment>>,
    close: Callback<()>,
}

/// Lists the shelved definitions. Each is described in contrast to another version, if it has one.
fn list_dialog(actions: &ListActions, language: Language) -> Html {
    let all = all();
    let superseded = superseded_definitions(&work_storage::read_all(concerns_definitions));
    let rows = all.iter().map(|assignment| {
        let other = all.iter().find(|other| other.is_other_version_of(assignment));
        let mut lines = definition_lines(assignment, other.unwrap_or(assignment), language);
        if superseded.contains(assignment) {
            lines.insert(1, tr!(language, "Another version has replaced this one.").into());
        }
        html! {
            <div class="split-row wrap-row" role="group" aria-label={assignment.title.clone()}>
                { excerpt(&lines) }
                { row_buttons(assignment, actions.clone(), language) }
            </div>
        }
    });
    html! {
        <Dialog title={tr!(language, "Stored assignments")} onclose={actions.close.clone()}>
            <p>
                { tr!(
                    language,
                    "These definitions came from a backup, or were set aside when you switched to \
                     another one.",
                ) }
            </p>
            { for rows }
        </Dialog>
    }
}

fn row_buttons(assignment: &Rc<Assignment>, actions: ListActions, language: Language) -> Html {
    let ListActions { open, delete, close } = actions;
    let (opened, deleted) = (assignment.clone(), assignment.clone());
    let open_and_close = move || {
        close.emit(());
        open.emit((*opened).clone());
    };
    html! {
        <div class="buttons">
            { button("", tr!(language, "Open"), open_and_close) }
            { button("is-quiet", tr!(language, "Delete"), move || delete.emit(deleted.clone())) }
        </div>
    }
}

fn delete_dialog(assignment: Rc<Assignment>, onclose: Callback<()>, language: Language) -> Html {
    let warning = tr!(
        language,
        "This deletes this stored version of “{title}”, with its answer key. Submissions and \
         scores are kept.",
        title = assignment.title
    );
    let (close, cancel) = (onclose.clone(), onclose.clone());
    let confirm = move || {
        delete(&assignment);
        close.emit(());
    };
    html! {
        <Dialog title={tr!(language, "Delete")} {onclose}>
            <p>{ warning }</p>
            <div class="buttons">
                { button("is-primary", tr!(language, "Delete"), confirm) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}

/// Asks before `new` takes the place of another version of the same assignment.
pub(super) fn version_dialog(
    stored: &Assignment,
    new: &Assignment,
    onanswer: &Callback<bool>,
    language: Language,
) -> Html {
    let versions =
        [definition_lines(stored, new, language), definition_lines(new, stored, language)];
    switch_dialog(Switch::Definition, &versions, onanswer, language)
}
