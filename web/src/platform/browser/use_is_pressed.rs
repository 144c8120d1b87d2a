//! A hook that tracks whether the user is holding the pointer down on an element.

use gloo::events::EventListener;
use gloo::utils::window;
use web_sys::Element;
use yew::{TargetCast, hook, use_effect_with, use_state_eq};

/// True from a press within an element that matches `selector` until its release anywhere.
#[hook]
pub(crate) fn use_is_pressed(selector: &'static str) -> bool {
    let is_pressed = use_state_eq(|| false);
    let setter = is_pressed.setter();
    use_effect_with((), move |()| {
        // A context menu or another window can swallow the release.
        let kinds = ["pointerdown", "pointerup", "pointercancel", "contextmenu", "blur"];
        let listeners = kinds.map(|kind| {
            let setter = setter.clone();
            EventListener::new(&window(), kind, move |event| {
                let target = event.target_dyn_into::<Element>().filter(|_| kind == "pointerdown");
                setter.set(target.and_then(|it| it.closest(selector).ok()?).is_some());
            })
        });
        move || drop(listeners)
    });
    *is_pressed
}
