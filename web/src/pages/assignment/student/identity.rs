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

/// Saves the student ID as it is typed. Asks for confirmation first if changing the ID would
/// discard saved solutions.
#[component]
pub(super) fn Identity(props: &IdentityProps) -> Html {
    let language = use_app().language();
    let Progress { copy, submission, .. } = &*props.progress;
    // A pair: the ID that was in storage after the last edit, and the text in the ID field.
    let draft = use_state_eq(|| None::<(String, String)>);
    let text = draft.as_ref().filter(|(saved, _)| *saved == submission.student_id);
    let text = text.map_or(&submission.student_id, |(_, text)| text).clone();
    let set_id = {
        let (slot, draft) = (props.work.slot(), draft.setter());
        Callback::from(move |(id, is_confirmed): (String, bool)| {
            slot.update(|Progress { copy, submission, .. }| {
                if is_confirmed || !submission.would_discard_solutions(copy, &id) {
                    submission.set_student_id(copy, &id);
                }
                draft.set(Some((submission.student_id.clone(), id)));
            });
        })
    };
    let slot = props.work.slot();
    let set_name = Callback::from(move |name| slot.update(|it| it.submission.name = name));
    let is_missing = props.requires_id && submission.student_id.is_empty();
    let confirm = {
        let (set_id, text) = (set_id.clone(), text.clone());
        move || set_id.emit((text.clone(), true))
    };
    html! {
        <section class="sheet surface">
            <div class="field-row">
                <TextBox id={STUDENT_ID_FIELD} label={tr!(language, "Student ID")}
                    value={text.clone()} limit={TITLE_CHARACTERS_MAX}
                    error={is_missing.then(|| tr!(language, "Enter your student ID first."))}
                    oninput={set_id.reform(|id| (id, false))} />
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
                    { button("", tr!(language, "Keep the previous ID"), move || draft.set(None)) }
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
