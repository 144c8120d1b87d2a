//! The fields for the student's ID and name.

use std::rc::Rc;

use quorate_assignment::Progress;
use quorate_assignment::limits::TITLE_CHARACTERS_MAX;
use quorate_assignment::owners::is_id;
use quorate_core::{Language, tr};
use yew::{
    Callback, Html, KeyboardEvent, Properties, component, html, use_force_update, use_mut_ref,
};

use super::SavedWork;
use crate::pages::assignment::view::{button, warning};
use crate::state::use_app;
use crate::students;
use crate::widgets::{Dialog, TextBox};

pub(super) const STUDENT_ID_FIELD: &str = "student-id";

#[derive(Properties, PartialEq)]
pub(super) struct IdentityProps {
    pub(super) work: SavedWork,
    pub(super) progress: Rc<Progress>,
    /// True if the student has attempted an action that requires a student ID.
    pub(super) requires_id: bool,
}

/// An edit of the ID field, which lasts until the focus leaves the field.
#[derive(Clone)]
struct IdEdit {
    typed: String,
    /// True if the field was empty before, so that each keystroke only continues the first ID.
    is_first: bool,
    /// True once the edit has ended, if the student must say what it means.
    is_asking: bool,
}

/// Saves the first student ID as it is typed. A later change may be a correction or another
/// student, so it takes effect only after a question.
#[component]
pub(super) fn Identity(props: &IdentityProps) -> Html {
    let language = use_app().language();
    let Progress { copy, submission, .. } = &*props.progress;
    let edit = use_mut_ref(|| None::<IdEdit>);
    let set_edit = {
        let (edit, update) = (edit.clone(), use_force_update());
        Callback::from(move |new| {
            edit.replace(new);
            update.force_update();
        })
    };
    let type_id = set_edit.reform({
        let (work, edit) = (props.work.clone(), edit.clone());
        move |typed: String| {
            let is_first =
                edit.borrow().as_ref().map_or(saved_id(&work).is_empty(), |it| it.is_first);
            if needs_no_question(&work, &typed, is_first) {
                correct_id(&work, &typed);
            }
            Some(IdEdit { typed, is_first, is_asking: false })
        }
    });
    let end_edit = set_edit.reform({
        let (work, edit) = (props.work.clone(), edit.clone());
        move |()| {
            let edit = edit.borrow().clone()?;
            let is_change = is_id(&edit.typed) && edit.typed.trim() != saved_id(&work);
            is_change.then_some(IdEdit { is_asking: true, ..edit })
        }
    });
    let onfocusout = end_edit.reform(|_| ());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            // The key would otherwise press the first button of the dialog that it opens.
            event.prevent_default();
            end_edit.emit(());
        }
    };
    let work = props.work.clone();
    let set_name = Callback::from(move |name: String| {
        if !work.is_preview() {
            students::edit(|owners| owners.set_name(&name));
        }
        work.slot().update(|progress| progress.submission.name = name);
    });

    let drop_edit = set_edit.reform(|()| None);
    let edit = edit.borrow().clone();
    let text = edit.as_ref().map_or(&submission.student_id, |edit| &edit.typed).clone();
    let is_missing = props.requires_id && submission.student_id.is_empty();
    html! {
        <section class="sheet surface">
            <div class="field-row">
                <div {onfocusout} {onkeydown}>
                    <TextBox id={STUDENT_ID_FIELD} label={tr!(language, "Student ID")} value={text}
                        limit={TITLE_CHARACTERS_MAX} oninput={type_id}
                        error={is_missing.then(|| tr!(language, "Enter your student ID first."))} />
                </div>
                <TextBox label={tr!(language, "Name")} value={submission.name.clone()}
                    limit={TITLE_CHARACTERS_MAX} oninput={set_name} autocomplete="name" />
            </div>
            if copy.has_variants() {
                <p class="faint">
                    { tr!(
                        language,
                        "Your exercises depend on your student ID, so enter it exactly as your \
                         school issued it.",
                    ) }
                </p>
            }
            if let Some(edit) = edit.filter(|edit| edit.is_asking) {
                { change_dialog(&props.work, edit.typed.trim(), drop_edit, language) }
            }
        </section>
    }
}

fn saved_id(work: &SavedWork) -> String {
    work.slot().get().map_or_default(|progress| progress.submission.student_id.clone())
}

fn needs_no_question(work: &SavedWork, id: &str, is_first: bool) -> bool {
    if work.is_preview() {
        return !would_discard_solutions(work, id);
    }
    let is_own = students::current().is_some_and(|student| student.has_id(id));
    is_own || (is_first && students::all().find(id).is_none())
}

fn would_discard_solutions(work: &SavedWork, id: &str) -> bool {
    if !work.is_preview() {
        return students::owners().would_discard_solutions(id);
    }
    work.slot().get().is_some_and(|it| it.submission.would_discard_solutions(&it.copy, id))
}

/// The IDs that a teacher tries in a preview are nobody's.
fn correct_id(work: &SavedWork, id: &str) {
    if work.is_preview() {
        work.slot().update(|Progress { copy, submission, .. }| submission.set_student_id(copy, id));
    } else {
        students::identify(|owners| owners.correct_id(id));
    }
}

fn change_dialog(work: &SavedWork, new: &str, onclose: Callback<()>, language: Language) -> Html {
    let choice = |apply: fn(&SavedWork, &str)| {
        let (work, id, close) = (work.clone(), new.to_owned(), onclose.clone());
        move || {
            close.emit(());
            apply(&work, &id);
        }
    };
    let switch = choice(|_, id| students::identify(|owners| owners.enter(id)));
    let (correct, keep) = (choice(correct_id), choice(|_, _| ()));
    let old = saved_id(work);
    html! {
        <Dialog title={tr!(language, "Change the ID")} {onclose}>
            if !work.is_preview() {
                <p>
                    { tr!(
                        language,
                        "If you are another student, switch to {new}. The work on this page stays \
                         under {old}.",
                    ) }
                </p>
                <div class="buttons">
                    { button("is-primary", tr!(language, "Switch student"), switch) }
                </div>
            }
            <p>{ tr!(language, "If {old} was a typo, move all of its work to {new}.") }</p>
            if would_discard_solutions(work, new) {
                { warning(tr!(
                    language,
                    "The exercises depend on your student ID. If you change the ID, you must solve \
                     them again. Your other answers are kept.",
                )) }
            }
            <div class="buttons">
                { button("", tr!(language, "Correct my ID"), correct) }
                { button("", tr!(language, "Keep the previous ID"), keep) }
            </div>
        </Dialog>
    }
}
