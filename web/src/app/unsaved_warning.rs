//! A warning that stays in view while some work is only in memory.

use gloo::events::EventListener;
use quorate_assignment::backup::keys::{Kind, Owner};
use quorate_core::tr;
use yew::{Html, component, html, use_effect_with, use_force_update};

use crate::backup::{download_backup, export_progress};
use crate::platform::browser::work_storage::{UNSAVED_EVENT, has_unsaved, has_unsaved_work};
use crate::state::use_app;
use crate::widgets::{Icon, icon};

#[component]
pub(crate) fn UnsavedWarning() -> Html {
    let app = use_app();
    let language = app.language();
    let update = use_force_update();
    use_effect_with((), move |()| {
        // Work may have become unsaved before the listener was registered.
        update.force_update();
        let listener = EventListener::new(&gloo::utils::window(), UNSAVED_EVENT, move |_| {
            update.force_update();
        });
        move || drop(listener)
    });
    if !has_unsaved_work() {
        return Html::default();
    }

    // No file has both a student's work and a teacher's documents.
    let for_teacher = has_unsaved(|key| key.owner == Owner::Teacher && key.kind != Kind::History);
    let for_student = has_unsaved(|key| key.owner != Owner::Teacher && key.kind != Kind::History);
    let dispatcher = app.dispatcher();
    html! {
        <p class="unsaved-warning callout is-warning flex-row tinted" role="alert">
            { icon(Icon::Warning) }
            <span>
                { tr!(language, "Some work is not saved: browser storage is disabled or full.") }
            </span>
            if for_student {
                <button type="button" class="button"
                    onclick={move |_| export_progress(&dispatcher)}>
                    { tr!(language, "Download a backup") }
                </button>
            }
            if for_teacher {
                <button type="button" class="button" onclick={|_| download_backup(Owner::Teacher)}>
                    if for_student {
                        { tr!(language, "Download teacher's backup") }
                    } else {
                        { tr!(language, "Download a backup") }
                    }
                </button>
            }
        </p>
    }
}
