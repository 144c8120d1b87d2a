//! A modal dialog. The browser traps the focus, and closes the dialog on Escape.

use quorate_core::tr;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::{
    Callback, Event, Html, MouseEvent, Properties, TargetCast, component, html, use_effect_with,
    use_mut_ref, use_node_ref,
};

use super::opener::{Opener, focused_element};
use super::{Icon, icon};
use crate::platform::browser;
use crate::state::use_app;

#[derive(Properties, PartialEq)]
pub(crate) struct DialogProps {
    /// The heading and accessible name.
    pub(crate) title: &'static str,
    /// True if the dialog fills the screen.
    #[prop_or_default]
    pub(crate) fills_screen: bool,
    /// Called when the user dismisses the dialog. The parent component must then unmount it.
    pub(crate) onclose: Callback<()>,
    pub(crate) children: Html,
}

/// A dialog that stays open while the component is mounted.
#[component]
pub(crate) fn Dialog(props: &DialogProps) -> Html {
    let dialog = use_node_ref();
    // Keep a dismissed dialog open until it is unmounted. Otherwise, the user could try to reopen
    // it before the parent component has updated its state.
    let is_dismissed = use_mut_ref(|| false);
    use_effect_with((), {
        let (dialog, is_dismissed) = (dialog.clone(), is_dismissed.clone());
        move |()| {
            let opener = Opener::current();
            let dialog = dialog.cast::<HtmlDialogElement>();
            if let Some(dialog) = &dialog {
                browser::show_modal(dialog);
            }
            move || {
                dialog.iter().filter(|_| *is_dismissed.borrow()).for_each(HtmlDialogElement::close);
                opener.restore();
            }
        }
    });
    // A dialog that turns to another page removes the button that led there.
    let close_button = use_node_ref();
    use_effect_with((props.title, close_button.clone()), |(_, button)| {
        if let (None, Some(button)) = (focused_element(), button.cast::<HtmlElement>()) {
            browser::focus_element(&button);
        }
    });
    let dismiss = props.onclose.reform(move |()| *is_dismissed.borrow_mut() = true);
    let close = dismiss.reform(|_: MouseEvent| ());
    let oncancel = move |event: Event| {
        // Check the target, because `cancel` events from file inputs also bubble up to the dialog.
        if event.target_dyn_into::<HtmlDialogElement>().is_some() {
            event.prevent_default();
            dismiss.emit(());
        }
    };
    // The browser can also close the dialog without a `cancel` event.
    let onclose = props.onclose.reform(|_| ());
    let class = if props.fills_screen { "dialog fills-screen" } else { "dialog" };
    let language = use_app().language();
    let label = tr!(language, "Close");
    html! {
        <dialog {class} ref={dialog} {oncancel} {onclose} aria-label={props.title}>
            <div class="dialog-head split-row">
                <h2>{ props.title }</h2>
                <button type="button" class="button is-quiet is-icon" onclick={close}
                    ref={close_button} aria-label={label} title={label}>
                    { icon(Icon::Close) }
                </button>
            </div>
            <div class="dialog-body flex-column">{ props.children.clone() }</div>
        </dialog>
    }
}
