//! Offers the parcels with a teacher's documents.

use std::rc::Rc;

use quorate_assignment::backup::keys::{Key, Kind, Owner};
use quorate_assignment::owners::Parcel;
use quorate_core::{Language, tr};
use yew::{Callback, Html, component, html, use_memo, use_state_eq};

use super::import::{Import, Origin, Report};
use super::store::{notify, use_store};
use super::view::{Status, button};
use crate::platform::browser::work_storage;
use crate::state::use_app;
use crate::students;
use crate::widgets::Dialog;

#[derive(Clone, PartialEq)]
enum State {
    Idle,
    Restoring(Rc<Parcel>),
    Restored(Box<Report>),
    ConfirmDeletion,
}

fn is_teachers_parcel(key: Key) -> bool {
    key.is(Kind::Parcel, Owner::Teacher)
}

/// Deletes a parcel, unless its stored form still has students' documents whose copies are unsaved.
fn delete(parcel: &Parcel) {
    let has_unsaved_copies = work_storage::has_unsaved(|key| key.owner != Owner::Teacher);
    if work_storage::is_saved(&parcel.key) || !has_unsaved_copies {
        work_storage::write(&parcel.key, None);
    }
    notify();
}

#[component]
pub(super) fn Recovery() -> Html {
    let language = use_app().language();
    use_store();
    let state = use_state_eq(|| State::Idle);
    let set_state = state.setter().to_callback();
    let close = set_state.reform(|()| State::Idle);
    // The students' documents leave a parcel before anyone can restore or delete it.
    let parcels = use_memo(work_storage::keys(is_teachers_parcel), |keys| {
        if !keys.is_empty() {
            students::settle();
        }
        students::parcels(is_teachers_parcel)
    });
    let ask_to_delete = set_state.reform(|()| State::ConfirmDeletion);
    let dialog = match &*state {
        State::Idle => Html::default(),
        State::Restoring(parcel) => {
            let (file, parcel) = (Rc::new(parcel.documents.clone()), parcel.clone());
            let ondone = set_state.reform(move |report: Report| {
                if report.is_complete() {
                    delete(&parcel);
                }
                State::Restored(Box::new(report))
            });
            html! { <Import {file} origin={Origin::Browser} {ondone} oncancel={close} /> }
        }
        State::Restored(report) => html! {
            <Dialog title={tr!(language, "Restore")} onclose={close.clone()}>
                <Status text={tr!(language, "The documents have been restored.")} />
                { report.view(&close, language) }
            </Dialog>
        },
        State::ConfirmDeletion => deletion_dialog(parcels.clone(), close, language),
    };
    let restore = parcels
        .first()
        .cloned()
        .map(|parcel| move || set_state.emit(State::Restoring(Rc::new(parcel.clone()))));
    html! {
        <>
            if let Some(restore) = restore {
                <div class="callout is-warning wrap-row tinted" role="status">
                    <span>
                        { tr!(
                            language,
                            "Another page cleared or changed this site's storage. A copy of the \
                             gradebooks and answer keys was kept in this browser.",
                        ) }
                    </span>
                    { button("is-primary", tr!(language, "Restore"), restore) }
                    { button("", tr!(language, "Delete the copy"), move || ask_to_delete.emit(())) }
                </div>
            }
            { dialog }
        </>
    }
}

fn deletion_dialog(parcels: Rc<Vec<Parcel>>, onclose: Callback<()>, language: Language) -> Html {
    let (close, cancel) = (onclose.clone(), onclose.clone());
    let confirm = move || {
        parcels.iter().for_each(delete);
        close.emit(());
    };
    html! {
        <Dialog title={tr!(language, "Delete the copy")} {onclose}>
            <p>
                { tr!(
                    language,
                    "This deletes those gradebooks and answer keys. It cannot be undone.",
                ) }
            </p>
            <div class="buttons">
                { button("is-primary", tr!(language, "Delete"), confirm) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}
