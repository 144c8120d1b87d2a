//! The fields for the student's ID and name, which take effect together.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::utils::document;
use quorate_assignment::Progress;
use quorate_assignment::limits::TITLE_CHARACTERS_MAX;
use quorate_assignment::owners::{Student, is_id};
use quorate_core::{Language, tr};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::{
    Callback, FocusEvent, Html, KeyboardEvent, Properties, TargetCast, UseForceUpdateHandle,
    UseStateHandle, component, hook, html, use_force_update, use_mut_ref, use_state_eq,
};

use super::entrance::enter;
use super::{FOCUS_ON_ARRIVAL, SavedWork};
use crate::pages::assignment::view::{Status, button, warning};
use crate::platform::browser::storage;
use crate::state::use_app;
use crate::students;
use crate::widgets::{Dialog, TextBox};

pub(super) const STUDENT_ID_FIELD: &str = "student-id";

#[derive(Clone, PartialEq, Default)]
pub(super) struct Details {
    pub(super) id: String,
    pub(super) name: String,
}

/// The text in two fields. An event can read the previous event's text before it is rendered.
#[derive(Clone)]
pub(super) struct DetailsHandle {
    /// `None` while the fields show the saved details.
    typed: Rc<RefCell<Option<Details>>>,
    saved: Rc<dyn Fn() -> Details>,
    update: UseForceUpdateHandle,
}

#[hook]
pub(super) fn use_details(saved: impl Fn() -> Details + 'static) -> DetailsHandle {
    DetailsHandle { typed: use_mut_ref(|| None), saved: Rc::new(saved), update: use_force_update() }
}

impl DetailsHandle {
    pub(super) fn get(&self) -> Details {
        self.typed.borrow().clone().unwrap_or_else(|| (self.saved)())
    }

    pub(super) fn set_id(&self) -> Callback<String> {
        let handle = self.clone();
        Callback::from(move |id| handle.set(Some(Details { id, ..handle.get() })))
    }

    pub(super) fn set_name(&self) -> Callback<String> {
        let handle = self.clone();
        Callback::from(move |name| handle.set(Some(Details { name, ..handle.get() })))
    }

    /// Discards the typed text.
    fn show_saved(&self) {
        self.set(None);
    }

    fn set(&self, typed: Option<Details>) {
        self.typed.replace(typed);
        self.update.force_update();
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct IdentityProps {
    pub(super) work: SavedWork,
    pub(super) progress: Rc<Progress>,
    /// True if the student has attempted an action that requires a student ID.
    pub(super) requires_id: bool,
}

/// Saves the details when the student presses Enter or leaves both fields. A change may be a
/// correction or another student, so it takes effect only after a question.
#[component]
pub(super) fn Identity(props: &IdentityProps) -> Html {
    let language = use_app().language();
    let work = props.work.clone();
    let details = use_details(move || saved_details(&work));
    let is_asking = use_state_eq(|| false);
    let confirm = {
        let (work, details, is_asking) = (props.work.clone(), details.clone(), is_asking.setter());
        Callback::from(move |()| match confirm_details(&work, &details.get()) {
            Confirmation::Incomplete => {}
            Confirmation::Ambiguous => is_asking.set(true),
            Confirmation::Settled => details.show_saved(),
        })
    };
    let onfocusout = {
        let confirm = confirm.clone();
        move |event: FocusEvent| {
            if has_left_fields(&event) {
                confirm.emit(());
            }
        }
    };
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            // The key would otherwise press the first button of the dialog that it opens.
            event.prevent_default();
            confirm.emit(());
        }
    };
    let onclose = {
        let (details, is_asking) = (details.clone(), is_asking.setter());
        Callback::from(move |()| {
            details.show_saved();
            is_asking.set(false);
        })
    };

    let typed = details.get();
    let is_missing = props.requires_id && !is_id(&typed.id);
    html! {
        <section class="sheet surface">
            <div class="field-row" data-identity="" {onfocusout} {onkeydown}>
                <TextBox id={STUDENT_ID_FIELD} label={tr!(language, "Student ID")}
                    value={typed.id.clone()} limit={TITLE_CHARACTERS_MAX} oninput={details.set_id()}
                    error={is_missing.then(|| tr!(language, "Enter your student ID first."))} />
                <TextBox label={tr!(language, "Name")} value={typed.name.clone()}
                    limit={TITLE_CHARACTERS_MAX} oninput={details.set_name()} autocomplete="name" />
            </div>
            if props.progress.copy.has_variants() {
                <p class="faint">
                    { tr!(
                        language,
                        "Your exercises depend on your student ID, so enter it exactly as your \
                         school issued it.",
                    ) }
                </p>
            }
            if *is_asking {
                <ChangeDialog work={props.work.clone()} {typed} {onclose} />
            }
        </section>
    }
}

/// What becomes of the typed details.
enum Confirmation {
    /// A name waits in its field for the first ID.
    Incomplete,
    /// They may be a correction or another student's, so the page must ask.
    Ambiguous,
    /// They were saved, or there is nothing to save.
    Settled,
}

fn confirm_details(work: &SavedWork, typed: &Details) -> Confirmation {
    let saved = saved_details(work);
    if !is_id(&typed.id) {
        // A saved ID cannot be deleted, so it returns to its field.
        return if saved.id.is_empty() { Confirmation::Incomplete } else { Confirmation::Settled };
    }
    if *typed == saved {
        return Confirmation::Settled;
    }
    let is_saved = save_if_clear(work, typed);
    if is_saved { Confirmation::Settled } else { Confirmation::Ambiguous }
}

fn has_left_fields(event: &FocusEvent) -> bool {
    // The field keeps the focus while the student copies the ID from another window.
    let is_window_blur = document().active_element() == event.target_dyn_into::<Element>();
    let next = event.related_target().and_then(|target| target.dyn_into::<Element>().ok());
    !is_window_blur && next.is_none_or(|next| next.matches("[data-identity] *") != Ok(true))
}

fn saved_details(work: &SavedWork) -> Details {
    let Some(progress) = work.slot().get() else { return Details::default() };
    Details { id: progress.submission.student_id.clone(), name: progress.submission.name.clone() }
}

/// The IDs that a teacher tries in a preview are nobody's.
fn save_in_preview(work: &SavedWork, Details { id, name }: &Details) {
    work.slot().update(|Progress { copy, submission, .. }| {
        submission.set_student_id(copy, id);
        submission.name.clone_from(name);
    });
}

fn would_discard_solutions(work: &SavedWork, id: &str) -> bool {
    if !work.is_preview() {
        return students::owners().would_discard_solutions(id);
    }
    work.slot().get().is_some_and(|saved| saved.submission.would_discard_solutions(&saved.copy, id))
}

/// Saves details that can change nobody else's. Returns false if they need a question.
fn save_if_clear(work: &SavedWork, typed: &Details) -> bool {
    let Details { id, name } = typed;
    if work.is_preview() {
        let is_clear = !would_discard_solutions(work, id);
        if is_clear {
            save_in_preview(work, typed);
        }
        return is_clear;
    }
    match students::current() {
        None => students::identify(|owners| owners.enter(id, name)),
        Some(own) if own.has_id(id) && (own.has_name("") || own.has_name(name)) => {
            students::identify(|owners| owners.move_work(id, name));
        }
        Some(_) => return false,
    }
    true
}

#[derive(Properties, PartialEq)]
struct ChangeDialogProps {
    work: SavedWork,
    typed: Details,
    onclose: Callback<()>,
}

/// Asks what a change of the details means.
#[component]
fn ChangeDialog(ChangeDialogProps { work, typed, onclose }: &ChangeDialogProps) -> Html {
    let language = use_app().language();
    let is_claiming = use_state_eq(|| false);
    let change = Change::new(work, typed);
    if let Some(own) = change.own.as_ref().filter(|own| own.has_id(&typed.id)) {
        return name_dialog(&change, own, onclose, language);
    }
    id_dialog(&change, &is_claiming, onclose, language)
}

fn name_dialog(change: &Change, own: &Student, onclose: &Callback<()>, language: Language) -> Html {
    let choice = |class, label, apply: fn(&Change)| change.button(class, label, apply, onclose);
    html! {
        <Dialog title={tr!(language, "Change the name")} onclose={onclose.clone()}>
            <p>
                { tr!(
                    language,
                    "This ID belongs to {student}. If you are another student, enter your own ID \
                     together with your name.",
                    student = own.label(),
                ) }
            </p>
            <div class="buttons">
                { choice("is-primary", tr!(language, "Keep the previous name"), |_| ()) }
                { choice("", tr!(language, "Correct my name"), Change::rename) }
            </div>
        </Dialog>
    }
}

/// A correction that needs a warning takes two steps. `is_claiming` is true in the second.
fn id_dialog(
    change: &Change,
    is_claiming: &UseStateHandle<bool>,
    onclose: &Callback<()>,
    language: Language,
) -> Html {
    let work = &change.work;
    let choice = |class, label, apply: fn(&Change)| change.button(class, label, apply, onclose);
    let old = saved_details(work).id;
    let new = change.other.as_ref().map_or_else(|| change.id.clone(), Student::label);
    let offer = html! {
        <p>{ tr!(language, "If {old} was a typo, take its work with you to {new}.") }</p>
    };
    let (explanation, correct_button) = match change.claim_warning(language) {
        None => (offer, choice("", tr!(language, "Correct my ID"), Change::correct)),
        Some(text) if **is_claiming => {
            let confirm = choice("", tr!(language, "This is my work"), Change::correct);
            (html! { <Status {text} /> }, confirm)
        }
        Some(_) => {
            let is_claiming = is_claiming.setter();
            (offer, button("", tr!(language, "Correct my ID"), move || is_claiming.set(true)))
        }
    };
    html! {
        <Dialog title={tr!(language, "Change the ID")} onclose={onclose.clone()}>
            if !work.is_preview() {
                <p>
                    { tr!(
                        language,
                        "If you are another student, switch to {new}. The work on this page stays \
                         under {old}.",
                    ) }
                </p>
                <div class="buttons">
                    { choice("is-primary", tr!(language, "Switch student"), Change::switch) }
                </div>
            }
            { explanation }
            if would_discard_solutions(work, &change.id) {
                { warning(tr!(
                    language,
                    "The exercises depend on your student ID. If you change the ID, you must solve \
                     them again. Your other answers are kept.",
                )) }
            }
            <div class="buttons">
                { correct_button }
                { choice("", tr!(language, "Keep the previous ID"), |_| ()) }
            </div>
        </Dialog>
    }
}

/// Changed details, and the students whom they concern.
#[derive(Clone)]
struct Change {
    work: SavedWork,
    id: String,
    name: String,
    /// False if the field still has the previous name, which must not reach another student.
    is_name_new: bool,
    /// The student whose work the page shows.
    own: Option<Student>,
    /// The student who has the new ID already.
    other: Option<Student>,
}

impl Change {
    fn new(work: &SavedWork, typed: &Details) -> Self {
        Self {
            work: work.clone(),
            id: typed.id.trim().to_owned(),
            name: typed.name.clone(),
            is_name_new: typed.name != saved_details(work).name,
            own: students::current(),
            other: students::all().find(&typed.id).filter(|_| !work.is_preview()).cloned(),
        }
    }

    fn new_name(&self) -> &str {
        if self.is_name_new { &self.name } else { "" }
    }

    /// What the student must confirm before a correction, if it concerns work from another tab.
    fn claim_warning(&self, language: Language) -> Option<String> {
        let mut sentences = Vec::new();
        if let Some(own) = self.own.as_ref().filter(|_| !storage::has_created_id()) {
            sentences.push(tr!(
                language,
                "The work on this page belongs to {student}, who keeps it. You get a copy.",
                student = own.label(),
            ));
        }
        if let Some(other) = &self.other {
            sentences.push(tr!(
                language,
                "The work will be merged with that of {student}.",
                student = other.label(),
            ));
        }
        if sentences.is_empty() {
            return None;
        }
        sentences.push(tr!(language, "Claim only work that you did yourself.").to_owned());
        Some(sentences.join(" "))
    }

    /// Renders a button that closes the dialog, and then applies the change in one way.
    fn button(
        &self,
        class: &'static str,
        label: &str,
        apply: fn(&Self),
        onclose: &Callback<()>,
    ) -> Html {
        let change = self.clone();
        let close = onclose.clone();
        button(class, label, move || {
            close.emit(());
            apply(&change);
        })
    }

    fn switch(&self) {
        enter(&self.id, self.new_name());
    }

    fn rename(&self) {
        students::identify(|owners| owners.move_work(&self.id, &self.name));
    }

    fn correct(&self) {
        let Self { work, id, name, .. } = self;
        if work.is_preview() {
            return save_in_preview(work, &Details { id: id.clone(), name: name.clone() });
        }
        let space = storage::space();
        if storage::has_created_id() {
            students::identify(|owners| owners.move_work(id, name));
        } else {
            students::identify(|owners| owners.copy_work(id, self.new_name()));
        }
        if storage::space() != space {
            FOCUS_ON_ARRIVAL.set(Some(STUDENT_ID_FIELD.to_owned()));
        }
    }
}
