//! The buttons for creating, opening and saving an assignment in the composer.

use quorate_assignment::backup::keys::COMPOSED;
use quorate_assignment::{Assignment, Content, Document};
use quorate_core::{Language, tr};
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_state_eq};

use super::{draft, ready_made, sharing};
use crate::pages::assignment::CATALOG;
use crate::pages::assignment::documents::use_documents;
use crate::pages::assignment::export::teachers_button;
use crate::pages::assignment::shelf::{self, Shelf};
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::{alert, button, form_button};
use crate::state::use_app;
use crate::widgets::FileButton;

#[derive(Clone, PartialEq)]
enum State {
    Idle,
    Failed(String),
    /// The title of the draft that was just replaced.
    Shelved(String),
    /// Waiting for confirmation, because this version of the draft may be an older one.
    ConfirmVersion(Assignment),
}

#[derive(Properties, PartialEq)]
pub(super) struct FileButtonsProps {
    /// Called when a lesson or exercise is imported from a script file or from the lesson editor.
    pub(super) onadd: Callback<Content>,
}

#[component]
pub(super) fn FileButtons(props: &FileButtonsProps) -> Html {
    let app = use_app();
    let language = app.language();
    let state = use_state_eq(|| State::Idle);
    let (set_state, onadd) = (state.setter().to_callback(), props.onadd.clone());
    let onchoose = use_documents(set_state.reform(move |text: Result<String, String>| {
        text.and_then(|text| open(&text, &onadd, language)).unwrap_or_else(State::Failed)
    }));
    let show = set_state.clone();
    use_effect_with(app.route.clone(), move |_| {
        if let Some(assignment) = super::weeks::take_from_url(language) {
            show.emit(assignment.map_or_else(State::Failed, replace));
        }
        if let Some(copy) = ready_made::take_copy() {
            show.emit(copy.map_or_else(|error| State::Failed(error.render(language)), replace));
        }
    });
    let start_new = set_state.reform(|()| replace(draft::empty()));
    let duplicate = set_state.reform(move |()| {
        let mut copy = sharing::duplicate(&draft::get());
        copy.title.push_str(tr!(language, " (copy)"));
        replace(copy)
    });
    use_store();
    let onclose = set_state.reform(|()| State::Idle);
    html! {
        <>
            { button("", tr!(language, "New"), move || start_new.emit(())) }
            { form_button("", tr!(language, "Duplicate" as composer), move || duplicate.emit(())) }
            <Shelf onopen={set_state.reform(replace)} />
            <FileButton
                label={tr!(language, "Open assignment definition")}
                accept=".toml,.txt,text/plain"
                {onchoose} />
            { form_button("", tr!(language, "Save assignment definition"), draft::save_file) }
            { teachers_button(language) }
            if let State::Failed(message) = &*state {
                { alert(Some(message)) }
            }
            if let State::Shelved(title) = &*state {
                <p class="callout tinted" role="status">
                    { tr!(
                        language,
                        "The previous draft, “{title}”, is under “Stored assignments”.",
                    ) }
                </p>
            }
            if let State::ConfirmVersion(replacement) = &*state {
                { version_dialog(replacement, &onclose, language) }
            }
        </>
    }
}

/// Opens an assignment definition, or adds a script to the draft as an item.
fn open(text: &str, onadd: &Callback<Content>, language: Language) -> Result<State, String> {
    let content = Document::detect(text).is_none().then(|| Content::from_source(text, &CATALOG));
    if let Some(Ok(content)) = content {
        onadd.emit(content);
        return Ok(State::Idle);
    }
    let assignment = Assignment::read(text).map_err(|error| error.render(language))?;
    // The item list requires unique IDs.
    let items = &assignment.items;
    if (1..items.len()).any(|index| items[..index].iter().any(|it| it.id == items[index].id)) {
        return Err(tr!(
            language,
            "Two items in the file have the same ID. Give each item its own ID."
        )
        .to_owned());
    }
    draft::mark_opened(&assignment);
    Ok(replace(assignment))
}

/// Shelves the draft even if it has been saved as a file, because a download can fail unnoticed.
fn replace(assignment: Assignment) -> State {
    let old = draft::get();
    if !old.is_blank() && old.is_other_version_of(&assignment) {
        return State::ConfirmVersion(assignment);
    }
    shelf::replace(COMPOSED, &assignment);
    if old.is_blank() || *old == assignment {
        State::Idle
    } else {
        State::Shelved(old.title.clone())
    }
}

fn version_dialog(replacement: &Assignment, onclose: &Callback<()>, language: Language) -> Html {
    let new = replacement.clone();
    let onanswer = onclose.reform(move |is_confirmed: bool| {
        if is_confirmed {
            shelf::replace(COMPOSED, &new);
        }
    });
    shelf::version_dialog(&draft::get(), replacement, &onanswer, language)
}
