//! Receives files that are dropped anywhere on the page.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, File, FileList};
use yew::{Callback, hook, use_effect_with, use_mut_ref, use_state_eq};

/// Calls `on_drop` with the dropped files. Returns true while files are dragged over the page.
#[hook]
pub(crate) fn use_file_drop(on_drop: Callback<Vec<File>>) -> bool {
    let is_over = use_state_eq(|| false);
    let latest = use_mut_ref(Callback::noop);
    *latest.borrow_mut() = on_drop;
    let setter = is_over.setter();
    use_effect_with((), move |()| {
        let listeners = ["dragover", "dragleave", "drop"].map(|name| {
            let (setter, latest) = (setter.clone(), latest.clone());
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&gloo::utils::window(), name, options, move |event| {
                let Some(event) = event.dyn_ref::<DragEvent>().filter(|it| has_files(it)) else {
                    return;
                };
                event.prevent_default();
                setter.set(name == "dragover");
                if name == "drop" {
                    let on_drop = latest.borrow().clone();
                    on_drop.emit(files_in(event.data_transfer().and_then(|it| it.files())));
                }
            })
        });
        move || drop(listeners)
    });
    *is_over
}

/// Converts a `FileList` to a vector.
pub(crate) fn files_in(list: Option<FileList>) -> Vec<File> {
    list.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index))).collect()
}

fn has_files(event: &DragEvent) -> bool {
    let types = event.data_transfer().map(|transfer| transfer.types());
    types.is_some_and(|types| types.iter().any(|kind| kind.as_string().as_deref() == Some("Files")))
}
