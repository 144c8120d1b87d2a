//! The component that hosts the Ace editor.
//!
//! Ace owns the text while the user types. Rendering never sets the text, because that would clear
//! the undo history.

use std::cell::RefCell;
use std::rc::Rc;

use quorate_core::tr;
use web_sys::Element;
use yew::{
    Callback, Html, Properties, component, html, use_effect_with, use_mut_ref, use_node_ref,
};

use super::ace::{Ace, use_ace};
use super::highlight::LineMark;
use crate::state::use_app;

/// Gives other components access to the editor of a [`CodeArea`].
#[derive(Clone, Default)]
pub(super) struct EditorRef(Rc<RefCell<Option<Rc<Ace>>>>);

impl PartialEq for EditorRef {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl EditorRef {
    /// Returns the editor, or `None` while Ace is loading.
    pub(super) fn get(&self) -> Option<Rc<Ace>> {
        self.0.borrow().clone()
    }

    /// Replaces the text, and returns it as the editor shows it.
    pub(super) fn set_text(&self, code: &str) -> String {
        self.get().map_or_else(|| code.to_owned(), |editor| editor.set_text(code))
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct CodeAreaProps {
    pub(super) editor: EditorRef,
    pub(super) code: Rc<str>,
    pub(super) marks: Vec<LineMark>,
    pub(super) is_invalid: bool,
    /// Called with the whole text after each change.
    pub(super) onedit: Callback<String>,
}

#[component]
pub(super) fn CodeArea(props: &CodeAreaProps) -> Html {
    let language = use_app().language();
    let is_loaded = use_ace();
    let host = use_node_ref();
    let latest_onedit = use_mut_ref(Callback::noop);
    latest_onedit.replace(props.onedit.clone());

    // Ace translates its labels when it creates them, so each language needs a new editor.
    let editor = props.editor.clone();
    let code = Rc::clone(&props.code);
    use_effect_with((host.clone(), is_loaded, language), move |(host, ..)| {
        let onedit = Callback::from(move |code| {
            let onedit = latest_onedit.borrow().clone();
            onedit.emit(code);
        });
        let host = host.cast::<Element>().filter(|_| is_loaded);
        editor.0.replace(host.and_then(|it| Ace::new(&it, &code, language, onedit)).map(Rc::new));
        move || drop(editor.0.take())
    });

    let editor = props.editor.clone();
    let dependencies = (props.marks.clone(), props.is_invalid, is_loaded, language);
    use_effect_with(dependencies, move |(marks, is_invalid, ..)| {
        if let Some(editor) = editor.get() {
            editor.set_marks(marks);
            editor.set_invalid(*is_invalid);
        }
    });
    html! {
        <div class="code-area">
            if !is_loaded {
                <p class="output-hint">{ tr!(language, "Loading…") }</p>
            }
            <div ref={host} translate="no" />
        </div>
    }
}
