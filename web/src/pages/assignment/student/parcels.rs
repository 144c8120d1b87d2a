//! Merges the work that waits for this student, and offers the work that has no owner.

use std::rc::Rc;

use quorate_assignment::Response;
use quorate_assignment::backup::keys::{Key, Kind, Owner};
use quorate_assignment::owners::{Contents, Parcel};
use quorate_core::{Language, tr};
use yew::{Callback, Html, component, html, use_force_update, use_memo, use_mut_ref, use_state_eq};

use crate::pages::assignment::import::{Import, Origin, Report};
use crate::pages::assignment::labs;
use crate::pages::assignment::store::{notify, use_store};
use crate::pages::assignment::view::{button, code_listing};
use crate::platform::browser::work_storage;
use crate::platform::deferred::{Deferred, DeferredComponent};
use crate::state::use_app;
use crate::students;
use crate::widgets::Dialog;

pub(super) fn is_own_parcel(key: Key) -> bool {
    key.is(Kind::Parcel, Owner::Student)
}

/// Downloads the code that merges the student's parcels, once there are any.
#[component]
pub(crate) fn Deliveries() -> Html {
    use_store();
    // `storage.js` can set work aside at any time.
    use_memo(work_storage::keys(|key| key.is(Kind::Parcel, Owner::Teacher)), |keys| {
        if !keys.is_empty() {
            students::settle();
        }
    });
    html! {
        if !work_storage::keys(is_own_parcel).is_empty() {
            <Deferred part={DeferredComponent::Delivery} />
        }
    }
}

/// Merges the student's parcels, one at a time.
#[component]
pub(crate) fn Delivery() -> Html {
    use_store();
    // A parcel whose merge was canceled or could not be saved waits for the next visit.
    let handled = use_mut_ref(Vec::<String>::new);
    let update = use_force_update();
    let mut parcels = students::parcels(is_own_parcel).into_iter();
    let Some(Parcel { key, documents }) =
        parcels.find(|parcel| !handled.borrow().contains(&parcel.key))
    else {
        return Html::default();
    };
    let advance = {
        let key = key.clone();
        Callback::from(move |()| {
            handled.borrow_mut().push(key.clone());
            update.force_update();
        })
    };
    let ondone = {
        let key = key.clone();
        let advance = advance.clone();
        Callback::from(move |report: Report| {
            // A parcel that is only in memory could not wait for the next visit anyway.
            if report.is_complete() || !work_storage::is_saved(&key) {
                work_storage::write(&key, None);
                notify();
            }
            advance.emit(());
        })
    };
    let file = Rc::new(documents);
    // Each parcel needs a new component, and Yew compares keys only within a list.
    html! { <><Import {key} {file} origin={Origin::Browser} {ondone} oncancel={advance} /></> }
}

/// Offers the work that has no owner.
#[component]
pub(crate) fn Parcels() -> Html {
    let language = use_app().language();
    use_store();
    let is_open = use_state_eq(|| false);
    let set_open = is_open.setter().to_callback();
    let unowned = students::parcels(|key| key.is(Kind::Parcel, Owner::Browser));
    let (open, close) = (set_open.reform(|()| true), set_open.reform(|()| false));
    html! {
        <>
            if !unowned.is_empty() {
                <div class="callout wrap-row tinted">
                    <span>
                        { tr!(
                            language,
                            "This browser has earlier work that may be yours or another student's. \
                             None of it is submitted unless you claim it.",
                        ) }
                    </span>
                    { button("", tr!(language, "Look for my work"), move || open.emit(())) }
                </div>
                if *is_open {
                    <Dialog title={tr!(language, "Work without an owner")} onclose={close}>
                        <p>{ tr!(language, "Claim only work that you did yourself.") }</p>
                        { for unowned.iter().map(|parcel| row(parcel, language)) }
                    </Dialog>
                }
            }
        </>
    }
}

fn row(parcel: &Parcel, language: Language) -> Html {
    let (title, text) = match parcel.contents() {
        Contents::Step(step, code) => (labs::title(step, language), code.to_owned()),
        Contents::Draft(code) => (tr!(language, "Editor draft").to_owned(), code.to_owned()),
        Contents::Answers(work) => {
            let responses = work.submission.answers.values().flat_map(|answer| &answer.responses);
            let texts = responses.filter_map(|response| match response {
                Response::Text(text) => Some(text.as_str()),
                Response::None | Response::Choices(_) => None,
            });
            let title = tr!(language, "Answers to “{title}”", title = work.copy.title);
            (title, Vec::from_iter(texts).join("\n"))
        }
        Contents::Achievements(names) => {
            (tr!(language, "Finished lessons and exercises").to_owned(), names.join("\n"))
        }
    };
    let claimed = parcel.clone();
    let claim = move || students::edit(|owners| owners.claim(&claimed));
    html! {
        <div class="unowned-work" role="group" aria-label={title.clone()}>
            { code_listing(html! { <b>{ title }</b> }, &text) }
            { button("", tr!(language, "This is mine"), claim) }
        </div>
    }
}
