//! Keyboard focus management for lists whose rows disappear when the user acts on them.
//!
//! Corresponding buttons in different rows have the same `data-control` attribute.

use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement};
use yew::{Callback, KeyboardEvent, MouseEvent, NodeRef, hook, use_effect, use_mut_ref};

use crate::platform::browser;

/// A button's `data-control` value, and its index among the buttons with the same value.
type ButtonPosition = (String, usize);

/// Returns the click handler and the key handler for `panel`.
///
/// If a click removes the focused button, focus moves to the corresponding button in the next row.
/// If no such button remains, focus moves to the message list. The up and down arrow keys move
/// focus between rows.
#[hook]
pub(super) fn use_list_focus(panel: &NodeRef) -> (Callback<MouseEvent>, Callback<KeyboardEvent>) {
    let last_clicked = use_mut_ref(|| None::<ButtonPosition>);
    use_effect({
        let (panel, last_clicked) = (panel.clone(), last_clicked.clone());
        move || {
            let has_lost_focus = document().active_element() == document().body().map(Into::into);
            if let Some((control, row)) = last_clicked.take().filter(|_| has_lost_focus) {
                let buttons = buttons(&panel, &control);
                match buttons.get(row).or(buttons.last()) {
                    Some(button) => browser::focus_element(button),
                    None => browser::focus("message-list"),
                }
            }
        }
    });
    let onclick = {
        let panel = panel.clone();
        Callback::from(move |event: MouseEvent| _ = last_clicked.replace(position(&panel, &event)))
    };
    let panel = panel.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let step = match event.key().as_str() {
            "ArrowDown" => 1,
            "ArrowUp" => -1,
            _ => return,
        };
        let Some((control, row)) = position(&panel, &event) else { return };
        if let Some(button) = buttons(&panel, &control).get(row.saturating_add_signed(step)) {
            event.prevent_default();
            let _ = button.focus();
        }
    });
    (onclick, onkeydown)
}

fn position(panel: &NodeRef, event: &Event) -> Option<ButtonPosition> {
    let button = event.target()?.dyn_into::<Element>().ok()?.closest("[data-control]").ok()??;
    let control = button.get_attribute("data-control")?;
    let row = buttons(panel, &control).iter().position(|it| **it == button)?;
    Some((control, row))
}

fn buttons(panel: &NodeRef, control: &str) -> Vec<HtmlElement> {
    let Some(panel) = panel.cast::<Element>() else { return Vec::new() };
    let all = panel.get_elements_by_tag_name("button");
    (0..all.length())
        .filter_map(|index| all.item(index)?.dyn_into::<HtmlElement>().ok())
        .filter(|button| button.get_attribute("data-control").as_deref() == Some(control))
        .collect()
}
