//! Asks who is working, once in each tab, if the browser has work under a student ID.

use quorate_assignment::StudentCopy;
use quorate_assignment::limits::TITLE_CHARACTERS_MAX;
use quorate_assignment::owners::{Student, is_id};
use quorate_core::{Language, tr};
use yew::{Callback, Html, component, html, use_effect_with, use_state_eq};

use super::identity::{Details, use_details};
use super::{FOCUS_ON_ARRIVAL, SavedWork, TITLE_ID};
use crate::navigation::replace;
use crate::pages::assignment::documents;
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::{Status, button, use_title};
use crate::platform::browser::{self, storage};
use crate::state::{Page, Route, use_app};
use crate::students;
use crate::widgets::{SubmitButton, TextBox};

fn page(title: &str, content: Html) -> Html {
    html! {
        <main class="gallery assignment">
            <header class="assignment-head"><h2>{ title }</h2></header>
            <div class="sheet is-narrow surface">{ content }</div>
        </main>
    }
}

/// Takes the place of an assignment or of the editor until the student is known.
#[component]
pub(crate) fn Entrance() -> Html {
    let app = use_app();
    let title = match &app.route {
        Route::Page { page: Page::Assignments, query, .. } => {
            StudentCopy::read(query).ok().map(|copy| copy.title)
        }
        _ => None,
    };
    let title = title.unwrap_or_else(|| tr!(app.language(), "Who is working?").to_owned());
    use_title(&title);
    page(&title, html! { <WhoIsWorking /> })
}

/// Offers to continue as the latest student, or as another.
#[component]
pub(in crate::pages::assignment) fn WhoIsWorking() -> Html {
    let language = use_app().language();
    use_store();
    let details = use_details(Details::default);
    let is_missing = use_state_eq(|| false);
    // The student whose ID was entered with another name, perhaps by mistake.
    let owner = use_state_eq(|| None::<Student>);
    let onsubmit = {
        let (details, is_missing, owner) = (details.clone(), is_missing.setter(), owner.setter());
        Callback::from(move |()| {
            let Details { id, name } = details.get();
            match students::all().find(&id) {
                _ if !is_id(&id) => is_missing.set(true),
                Some(known) if !known.has_name(&name) => owner.set(Some(known.clone())),
                _ => enter(&id, &name),
            }
        })
    };

    let Details { id, name } = details.get();
    let error = (*is_missing && !is_id(&id)).then(|| tr!(language, "Enter your student ID first."));
    let owner = owner.as_ref().filter(|owner| owner.has_id(&id));
    let latest = students::current();
    let (heading, action) = match latest {
        Some(_) => (tr!(language, "Another student"), tr!(language, "Switch student")),
        None => (tr!(language, "Your details"), tr!(language, "Continue")),
    };
    html! {
        <>
            if let Some(latest) = latest {
                <section class="stack">
                    <h3>{ tr!(language, "Continue as {student}?", student = latest.label()) }</h3>
                    { continue_button(&latest, language) }
                </section>
            }
            <form class="stack">
                <h3>{ heading }</h3>
                <p class="faint">
                    { tr!(
                        language,
                        "This browser keeps each student's work under their ID. Switching deletes \
                         nothing.",
                    ) }
                </p>
                <div class="field-row">
                    <TextBox label={tr!(language, "Your student ID")} value={id.clone()} {error}
                        oninput={details.set_id()} limit={TITLE_CHARACTERS_MAX} />
                    <TextBox label={tr!(language, "Your name")} value={name}
                        oninput={details.set_name()} limit={TITLE_CHARACTERS_MAX} />
                </div>
                <div class="buttons">
                    <SubmitButton class="button" {onsubmit}>{ action }</SubmitButton>
                </div>
                if let Some(owner) = owner {
                    <Status text={tr!(
                        language,
                        "This ID belongs to {student}. If that is not you, correct the ID.",
                        student = owner.label(),
                    )} />
                    { continue_button(owner, language) }
                }
            </form>
        </>
    }
}

fn continue_button(student: &Student, language: Language) -> Html {
    let label = tr!(language, "Continue as {student}", student = student.label());
    let student = student.clone();
    html! {
        <div class="buttons">
            { button("is-primary", &label, move || enter(&student.id, &student.name)) }
        </div>
    }
}

pub(super) fn enter(id: &str, name: &str) {
    FOCUS_ON_ARRIVAL.set(Some(TITLE_ID.to_owned()));
    students::identify(|owners| owners.enter(id, name));
}

/// Takes the place of a history entry that was not opened for the tab's student.
#[component]
pub(crate) fn ForeignEntry() -> Html {
    let app = use_app();
    let language = app.language();
    let title = tr!(language, "Another student's page");
    use_title(title);
    let assignment = SavedWork::from_url().map(|(work, _)| work.any_students_link());

    // An item's URL that was pasted or bookmarked leads to its assignment.
    let dispatcher = app.dispatcher();
    let redirect = assignment.clone().filter(|_| browser::routed_owner().is_none());
    use_effect_with(redirect.clone(), move |link| {
        if let Some(link) = link {
            replace(documents::route(link), &dispatcher);
        }
    });
    if redirect.is_some() {
        return Html::default();
    }

    let claim = || {
        browser::claim_entry();
        storage::announce_changes();
    };
    let has_work_in_url = matches!(app.route.page(), None | Some(Page::Submission));
    let content = html! {
        <>
            <p>
                { tr!(
                    language,
                    "This page was opened before the student in this tab changed, so its work is \
                     not shown.",
                ) }
            </p>
            <div class="buttons">
                if let Some(href) = assignment {
                    <a class="button is-primary" {href}>{ tr!(language, "Back to assignment") }</a>
                } else if has_work_in_url {
                    <a class="button is-primary" href={Page::Assignments.href()}>
                        { tr!(language, "Assignments") }
                    </a>
                    { button("", tr!(language, "This is my work"), claim) }
                } else {
                    { button("is-primary", tr!(language, "Open it with my own work"), claim) }
                }
            </div>
        </>
    };
    page(title, content)
}
