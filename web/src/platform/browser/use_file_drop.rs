//! Receives files that are dropped anywhere on the page.

use std::cell::{Cell, RefCell};

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, File, FileList};
use yew::{Callback, hook, use_effect_with, use_mut_ref, use_state_eq};

use super::{dispatch_window_event, fragment};

thread_local! {
    /// The number of components that are listening for dropped files.
    static LISTENER_COUNT: Cell<usize> = const { Cell::new(0) };
    /// The URL fragment of a page that is still loading, and the files that were dropped on it.
    static PENDING_DROP: RefCell<Option<(String, Vec<File>)>> = const { RefCell::new(None) };
}

/// Keeps dropped files until the current page starts listening. Does nothing if another component
/// is already listening, because that component receives the same event.
pub(crate) fn defer_drop(files: Vec<File>) {
    if LISTENER_COUNT.get() == 1 {
        PENDING_DROP.set(Some((fragment(), files)));
    }
}

/// Calls `on_drop` with the dropped files. Returns true while files are dragged over the page.
#[hook]
pub(crate) fn use_file_drop(on_drop: Callback<Vec<File>>) -> bool {
    let is_dragging_over = use_state_eq(|| false);
    let latest_callback = use_mut_ref(Callback::noop);
    *latest_callback.borrow_mut() = on_drop;
    let setter = is_dragging_over.setter();
    use_effect_with((), move |()| {
        let listeners = ["dragover", "dragleave", "drop"].map(|name| {
            let (setter, latest_callback) = (setter.clone(), latest_callback.clone());
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&gloo::utils::window(), name, options, move |event| {
                let Some(event) = event.dyn_ref::<DragEvent>().filter(|it| has_files(it)) else {
                    return;
                };
                event.prevent_default();
                setter.set(name == "dragover");
                if name == "drop" {
                    let on_drop = latest_callback.borrow().clone();
                    on_drop.emit(files_in(event.data_transfer().and_then(|it| it.files())));
                }
            })
        });
        LISTENER_COUNT.set(LISTENER_COUNT.get() + 1);
        if let Some((_, files)) = PENDING_DROP.take().filter(|(page, _)| *page == fragment()) {
            let on_drop = latest_callback.borrow().clone();
            on_drop.emit(files);
        }
        // This event makes `boot.js` repeat a drop that came before the app.
        dispatch_window_event("quorate-accepts-files");
        move || {
            LISTENER_COUNT.set(LISTENER_COUNT.get() - 1);
            drop(listeners);
        }
    });
    *is_dragging_over
}

/// Converts a `FileList` to a vector.
pub(crate) fn files_in(list: Option<FileList>) -> Vec<File> {
    list.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index))).collect()
}

fn has_files(event: &DragEvent) -> bool {
    let types = event.data_transfer().map(|transfer| transfer.types());
    types.is_some_and(|types| types.iter().any(|kind| kind.as_string().as_deref() == Some("Files")))
}
