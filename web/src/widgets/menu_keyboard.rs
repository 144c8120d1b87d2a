//! Keyboard navigation for menus.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{Callback, KeyboardEvent, NodeRef, TargetCast};

use crate::platform::browser::focus_element;

/// Returns a key handler for a menu. The arrow keys move the focus. Escape and Tab close the menu.
pub(crate) fn menu_keyboard(menu: &NodeRef, close: &Callback<()>) -> Callback<KeyboardEvent> {
    let (menu, close) = (menu.clone(), close.clone());
    Callback::from(move |event: KeyboardEvent| {
        let items = items(&menu);
        let focused = event
            .target_dyn_into::<HtmlElement>()
            .and_then(|target| items.iter().position(|item| *item == target));
        let count = items.len().max(1);
        let next = match event.key().as_str() {
            "ArrowDown" => focused.map_or(0, |index| (index + 1) % count),
            "ArrowUp" => (focused.unwrap_or(0) + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            "Escape" | "Tab" => {
                event.prevent_default();
                close.emit(());
                return;
            }
            _ => return,
        };
        event.prevent_default();
        if let Some(item) = items.get(next) {
            // If the item is not focusable, the focus does not change.
            let _ = item.focus();
        }
    })
}

fn items(menu: &NodeRef) -> Vec<HtmlElement> {
    let Some(menu) = menu.cast::<Element>() else { return Vec::new() };
    let elements = menu.get_elements_by_class_name("menu-item");
    (0..elements.length())
        .filter_map(|index| elements.item(index)?.dyn_into::<HtmlElement>().ok())
        .collect()
}

/// Focuses the first item of a menu, or the first field of a form.
pub(crate) fn focus_first_item(menu: &NodeRef) {
    let item = items(menu).into_iter().next();
    let field = || {
        let menu = menu.cast::<Element>()?;
        menu.query_selector("select, input").ok()??.dyn_into::<HtmlElement>().ok()
    };
    if let Some(element) = item.or_else(field) {
        focus_element(&element);
    }
}
