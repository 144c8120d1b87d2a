//! Undo and redo for every change of the draft.

use std::cell::RefCell;
use std::rc::Rc;

use quorate_assignment::Assignment;
use quorate_core::{Language, tr};
use yew::{Html, Properties, component, html, use_effect_with};

use super::draft;
use crate::platform::browser::{has_element, is_typing};
use crate::shortcuts::{self, GeneralKey, Shortcut};
use crate::state::use_app;
use crate::widgets::{Typing, once};

pub(super) const UNDO_BUTTON: &str = "undo-edit";
const DEPTH_MAX: usize = 40;

thread_local! {
    /// It outlives the composer, which a preview replaces.
    static HISTORY: RefCell<History> = RefCell::default();
}

/// The versions of one assignment that the page has shown, with the nearest one last in each stack.
#[derive(Default)]
struct History {
    undo: Vec<Rc<Assignment>>,
    current: Rc<Assignment>,
    redo: Vec<Rc<Assignment>>,
    typing: Typing,
}

impl History {
    fn observe(&mut self, draft: &Rc<Assignment>) {
        if *draft == self.current {
            return;
        }
        let previous = std::mem::replace(&mut self.current, Rc::clone(draft));
        self.redo.clear();
        // Replacing the draft has its own confirmation.
        if draft.id != previous.id || previous == Rc::default() {
            self.undo.clear();
            self.typing = Typing::default();
        } else if !self.typing.continues() || draft.items.len() != previous.items.len() {
            if self.undo.len() == DEPTH_MAX {
                self.undo.remove(0);
            }
            self.undo.push(previous);
        }
    }

    /// Returns the version to store, if there is one.
    fn step(&mut self, is_undo: bool) -> Option<Assignment> {
        let (from, to) = if is_undo {
            (&mut self.undo, &mut self.redo)
        } else {
            (&mut self.redo, &mut self.undo)
        };
        let mut restored = Rc::unwrap_or_clone(from.pop()?);
        // Students may already have an item that disappears, so its ID must stay used.
        for item in &self.current.items {
            if restored.items.iter().all(|kept| kept.id != item.id) {
                restored.remove(&item.id);
            }
        }
        let deleted = self.current.highest_deleted_id.to_string();
        if restored.items.iter().all(|kept| kept.id != deleted) {
            restored.remove(&deleted);
        }
        to.push(std::mem::replace(&mut self.current, Rc::new(restored.clone())));
        self.typing = Typing::default();
        Some(restored)
    }
}

/// Undoes or redoes a change. Returns false if there is none.
fn step(is_undo: bool) -> bool {
    // A busy page may not have rendered the latest change.
    let draft = draft::get();
    let restored = HISTORY.with_borrow_mut(|history| {
        history.observe(&draft);
        history.step(is_undo)
    });
    let Some(restored) = restored else { return false };
    draft::slot().set(restored);
    true
}

#[derive(Properties, PartialEq)]
pub(super) struct UndoRowProps {
    pub(super) draft: Rc<Assignment>,
}

/// Shows the buttons, and handles their keys outside text fields and dialogs.
#[component]
pub(super) fn UndoRow(props: &UndoRowProps) -> Html {
    let language = use_app().language();
    use_effect_with((), move |()| {
        let listener = shortcuts::listen(move |event| {
            let is_undo = match GeneralKey::of(event) {
                Some(GeneralKey::Undo) => true,
                Some(GeneralKey::Redo) => false,
                _ => return false,
            };
            !is_typing(event) && !has_element("dialog[open]") && step(is_undo)
        });
        move || drop(listener)
    });

    HISTORY.with_borrow_mut(|history| {
        history.observe(&props.draft);
        buttons(history, language)
    })
}

fn buttons(History { undo, current, redo, .. }: &History, language: Language) -> Html {
    let has_deleted = undo.last().is_some_and(|before| before.items.len() > current.items.len());
    // Each step moves the buttons.
    let onclick = |is_undo| once(move |_| _ = step(is_undo));
    html! {
        <div class="buttons">
            <button type="button" class="button" id={UNDO_BUTTON} onclick={onclick(true)}
                aria-disabled={undo.is_empty().to_string()}>
                { tr!(language, "Undo") }
            </button>
            <button type="button" class="button" onclick={onclick(false)}
                aria-disabled={redo.is_empty().to_string()}>
                { tr!(language, "Redo") }
            </button>
            <span role="status">
                if has_deleted && redo.is_empty() {
                    { tr!(language, "The item was deleted.") }
                }
            </span>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use quorate_assignment::Content;

    use super::*;

    fn lesson() -> Content {
        Content::Lesson { source: "a/b".to_owned() }
    }

    fn undone(before: &Assignment, change: fn(&mut Assignment)) -> Assignment {
        let mut after = before.clone();
        change(&mut after);
        let undo = vec![Rc::new(before.clone())];
        let mut history = History { undo, current: Rc::new(after), ..History::default() };
        history.step(true).expect("a step to undo")
    }

    #[test]
    fn an_undo_restores_a_deleted_item_but_never_frees_an_id() {
        let mut draft = Assignment::default();
        draft.push(lesson());
        assert_eq!(undone(&draft, |draft| draft.remove("1")), draft);

        let mut draft = undone(&draft, |draft| draft.push(lesson()));
        draft.push(lesson());
        assert_eq!(draft.items[1].id, "3");
    }
}
