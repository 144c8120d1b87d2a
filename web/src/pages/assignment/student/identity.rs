//! The fields for the student's ID and name.

use std::rc::Rc;

use quorate_assignment::Progress;
use quorate_assignment::limits::TITLE_CHARACTERS_MAX;
use quorate_core::tr;
use yew::{Callback, Html, Properties, component, html, use_state_eq};

use super::SavedWork;
use crate::pages::assignment::view::{button, warning};
use crate::state::use_app;
use crate::widgets::TextBox;

pub(super) const STUDENT_ID_FIELD: &str = "student-id";

#[derive(Properties, PartialEq)]
pub(super) struct IdentityProps {
    pub(super) work: SavedWork,
    pub(super) progress: Rc<Progress>,
    /// True if the student has attempted an action that requires a student ID.
    pub(super) requires_id: bool,
}

/// The latest edit of the ID field.
#[derive(PartialEq)]
struct IdEdit {
    /// The text in the field.
    typed: String,
    /// The ID that was in storage after the edit. The edit is outdated once that ID changes.
    stored: String,
}

/// Saves the student ID as it is typed. Asks for confirmation first if changing the ID would
/// discard saved solutions.
#[component]
pub(super) fn Identity(props: &IdentityProps) -> Html {
    let language = use_app().language();
    let Progress { copy, submission, .. } = &*props.progress;
    let edit = use_state_eq(|| None::<IdEdit>);
    let text = match &*edit {
        Some(edit) if edit.stored == submission.student_id => edit.typed.clone(),
        _ => submission.student_id.clone(),
    };

    let set_id = |is_confirmed: bool| {
        let (slot, edit) = (props.work.slot(), edit.setter());
        Callback::from(move |typed: String| {
            slot.update(|Progress { copy, submission, .. }| {
                if is_confirmed || !submission.would_discard_solutions(copy, &typed) {
                    submission.set_student_id(copy, &typed);
                }
                edit.set(Some(IdEdit { typed, stored: submission.student_id.clone() }));
            });
        })
    };
    let type_id = set_id(false);
    let confirm = {
        let (confirm_id, text) = (set_id(true), text.clone());
        move || confirm_id.emit(text.clone())
    };
    let slot = props.work.slot();
    let set_name =
        Callback::from(move |name| slot.update(|progress| progress.submission.name = name));

    let is_missing = props.requires_id && submission.student_id.is_empty();
    html! {
        <section class="sheet surface">
            <div class="field-row">
                <TextBox id={STUDENT_ID_FIELD} label={tr!(language, "Student ID")}
                    value={text.clone()} limit={TITLE_CHARACTERS_MAX}
                    error={is_missing.then(|| tr!(language, "Enter your student ID first."))}
                    oninput={type_id} />
                <TextBox label={tr!(language, "Name")} value={submission.name.clone()}
                    limit={TITLE_CHARACTERS_MAX} oninput={set_name} autocomplete="name" />
            </div>
            if submission.would_discard_solutions(copy, &text) {
                <div role="alert">
                    { warning(tr!(
                        language,
                        "The exercises depend on your student ID. If you change the ID, you must \
                         solve them again. Your other answers are kept.",
                    )) }
                </div>
                <div class="buttons">
                    { button("", tr!(language, "Keep the previous ID"), move || edit.set(None)) }
                    { button("", tr!(language, "Change the ID"), confirm) }
                </div>
            } else if copy.has_variants() {
                <p class="faint">
                    { tr!(
                        language,
                        "Your exercises depend on your student ID, so enter it exactly as your \
                         school issued it.",
                    ) }
                </p>
            }
        </section>
    }
}
