//! The two backups. A student's has only their own work, and a teacher's has the answer keys.

use quorate_assignment::backup::keys::{Key, Kind, Owner};
use quorate_core::{Language, tr};
use yew::{Callback, Html, component, hook, html, use_effect_with, use_memo};

use super::store::use_store;
use super::student::WhoIsWorking;
use super::view::button;
use crate::backup::download_backup;
use crate::platform::browser::work_storage;
use crate::state::{AppAction, use_app};
use crate::students;
use crate::widgets::Dialog;

pub(super) fn teachers_button(language: Language) -> Html {
    let has_documents = !work_storage::keys(is_teachers).is_empty();
    let download = || download_backup(Owner::Teacher);
    html! {
        if has_documents {
            { button("", tr!(language, "Download teacher's backup"), download) }
        }
    }
}

fn is_teachers(key: Key) -> bool {
    // Neither a history nor a preview is worth a backup of its own.
    key.owner == Owner::Teacher
        && key.is_in_backup()
        && !matches!(key.kind, Kind::History | Kind::Work)
}

/// True until the tab knows who is working. The answer renders the component again.
#[hook]
fn use_needs_confirmation() -> bool {
    use_store();
    // Work from an earlier release reveals its students only here, so an effect would be too late.
    use_memo((), |()| students::settle());
    students::needs_confirmation()
}

/// Downloads the student's backup once the student is known, and says what it leaves out.
#[component]
pub(crate) fn Export() -> Html {
    let app = use_app();
    let language = app.language();
    let must_ask = use_needs_confirmation();
    let omits_documents = !work_storage::keys(is_teachers).is_empty();
    let onclose = Callback::from(move |()| app.dispatch(AppAction::SetExporting(false)));
    // The download starts at once, or else as soon as the student has answered.
    use_effect_with(must_ask, {
        let close = onclose.clone();
        move |must_ask| {
            if *must_ask {
                return;
            }
            download_backup(Owner::Student);
            if !omits_documents {
                close.emit(());
            }
        }
    });
    if must_ask {
        return html! {
            <Dialog title={tr!(language, "Who is working?")} {onclose}><WhoIsWorking /></Dialog>
        };
    }
    html! {
        if omits_documents {
            <Dialog title={tr!(language, "Export progress")} {onclose}>
                <p>
                    { tr!(
                        language,
                        "The file has only your own work. It leaves out this browser's gradebooks \
                         and assignment definitions. To save those, choose “Download teacher's \
                         backup” in the gradebook.",
                    ) }
                </p>
            </Dialog>
        }
    }
}
