//! Moves the focus. An iframe never takes it from the host page, and never scrolls that page.
//!
//! Effects and timers must use these functions. Only a handler of the user's own input may call the
//! DOM's `focus()`.

use gloo::utils::document;
use js_sys::{Object, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlDialogElement};

use super::{ScrollAlignment, is_framed, scroll_into_view};

#[wasm_bindgen]
extern "C" {
    /// An HTML or SVG element. `web_sys` has no common type with this method.
    type Focusable;

    #[wasm_bindgen(method, js_name = focus)]
    fn focus_with(this: &Focusable, options: &Object);
}

fn belongs_to_host() -> bool {
    is_framed() && !document().has_focus().unwrap_or(false)
}

/// Focuses the element with this ID, if it exists.
pub(crate) fn focus(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        focus_element(&element);
    }
}

/// Focuses the element, if it is focusable, and scrolls it into view.
pub(crate) fn focus_element(element: &Element) {
    if belongs_to_host() {
        return;
    }
    // The browser's own scrolling would continue in the host page.
    let options = Object::new();
    let _ = Reflect::set(&options, &"preventScroll".into(), &JsValue::from_bool(is_framed()));
    element.unchecked_ref::<Focusable>().focus_with(&options);
    if is_framed() && document().active_element().as_ref() == Some(element) {
        scroll_into_view(element, ScrollAlignment::Nearest);
    }
}

/// Opens a modal dialog. The browser moves the focus into it, unless the host page has the focus.
pub(crate) fn show_modal(dialog: &HtmlDialogElement) {
    // An inert dialog has nothing to focus.
    let _ = dialog.toggle_attribute_with_force("inert", belongs_to_host());
    // This fails only if the dialog is not in the document.
    let _ = dialog.show_modal();
    let _ = dialog.remove_attribute("inert");
}
