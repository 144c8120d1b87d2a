//! Tells the user what an import set aside, and what is left to decide.

use quorate_assignment::backup::{Merged, keys};
use quorate_core::{Language, text, tr};
use yew::{Callback, Html, html};

use crate::pages::assignment::labs;
use crate::pages::assignment::view::{alert, warning};
use crate::state::{AssignmentPage, EditorPage};

/// The outcome of an import.
#[derive(Clone, PartialEq)]
pub(in crate::pages::assignment) struct Report {
    pub(super) merged: Merged,
    /// False if some documents are only in memory.
    pub(in crate::pages::assignment) is_saved: bool,
}

impl Report {
    pub(super) fn new_documents(&self) -> usize {
        let changes = self.merged.changes.iter();
        changes.filter(|(key, text)| text.is_some() && keys::is_document(key)).count()
    }

    /// `onleave` is called when the user follows a link.
    pub(in crate::pages::assignment) fn view(
        &self,
        onleave: &Callback<()>,
        language: Language,
    ) -> Html {
        let Merged { drafts, shelved, disagreements, unreadable, .. } = &self.merged;
        let link = |href: String, label: &str| {
            html! { <a {href} onclick={onleave.reform(|_| ())}>{ label }</a> }
        };
        let drafts = drafts.iter().map(|&(ref step, number)| {
            let step = labs::title(step, language);
            let label = text!("Draft {number}").render(language);
            html! {
                <p>
                    { tr!(language, "The other code for “{step}” was kept: ") }
                    { link(EditorPage::Draft(number).fragment(), &label) }
                </p>
            }
        });
        let shelved = shelved.iter().map(|title| {
            html! {
                <p>
                    { tr!(language, "A definition of “{title}” was kept: ") }
                    { link(AssignmentPage::Composer.fragment(),
                        tr!(language, "Stored assignments")) }
                </p>
            }
        });
        let students = disagreements.iter().filter_map(|disagreement| {
            let student = disagreement.student.as_ref()?;
            let [local, file] = &disagreement.values;
            let line = tr!(language, "{student}: {local} in this browser, {file} in the file");
            Some(html! { <p>{ line }</p> })
        });
        html! {
            <>
                if !self.is_saved {
                    { alert(Some(tr!(
                        language,
                        "Could not save progress: browser storage is disabled or full.",
                    ))) }
                }
                if !unreadable.is_empty() {
                    { alert(Some(tr!(
                        language,
                        "These entries were skipped, because they are damaged or from a newer \
                         version of Quorate: {entries}",
                        entries = unreadable.join(", "),
                    ))) }
                }
                { for drafts }
                { for shelved }
                if !disagreements.is_empty() {
                    { warning(tr!(
                        language,
                        "Some grading decisions in the file differ from yours. Those grades are \
                         withheld until you decide in the gradebook.",
                    )) }
                    { for students }
                    <p>
                        { link(AssignmentPage::Gradebook.fragment(),
                            tr!(language, "Open the gradebook")) }
                    </p>
                }
            </>
        }
    }
}
