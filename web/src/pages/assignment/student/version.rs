//! Tells the student that the assignment has another version, and offers to go back to it.

use quorate_assignment::StudentCopy;
use quorate_core::tr;
use yew::{Html, Properties, component, html, use_state_eq};

use super::SavedWork;
use crate::pages::assignment::import::{Switch, switch_dialog, version_lines};
use crate::pages::assignment::view::button;
use crate::state::use_app;

#[derive(Properties, PartialEq)]
pub(super) struct VersionNoticeProps {
    pub(super) work: SavedWork,
    pub(super) current: StudentCopy,
    /// The version in the URL.
    pub(super) linked: StudentCopy,
    /// The version that opening the URL replaced.
    pub(super) previous: Option<StudentCopy>,
}

#[component]
pub(super) fn VersionNotice(props: &VersionNoticeProps) -> Html {
    let language = use_app().language();
    let is_asking = use_state_eq(|| false);
    let VersionNoticeProps { work, current, linked, previous } = props;
    let (other, message) = if linked != current {
        let message = tr!(
            language,
            "This link has a version of the assignment that was replaced in this browser. You are \
             working on the version that replaced it."
        );
        (linked, message)
    } else if let Some(previous) = previous {
        // A link has no date, so one that is new to this browser may still be the older one.
        (previous, tr!(language, "This link replaced the version of the assignment that you had."))
    } else {
        return Html::default();
    };
    let set_asking = is_asking.setter().to_callback();
    let (slot, copy) = (work.slot(), other.clone());
    let onanswer = set_asking.reform(move |is_confirmed: bool| {
        if is_confirmed {
            slot.update(|progress| progress.update(copy.clone()));
        }
        false
    });
    html! {
        <>
            <p class="callout wrap-row tinted" role="status">
                { message }
                { button("", tr!(language, "Compare versions"), move || set_asking.emit(true)) }
            </p>
            if *is_asking {
                { switch_dialog(
                    Switch::Back,
                    &[version_lines(current, other, language),
                        version_lines(other, current, language)],
                    &onanswer,
                    language,
                ) }
            }
        </>
    }
}
