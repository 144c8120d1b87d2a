//! The gradebook, which grades the submissions for an assignment.

mod book;
mod details;
mod export;
mod groups;
mod inputs;
mod lab_tests;
mod links;
mod results;
mod review;
mod scoring;
mod table;

use std::rc::Rc;

use quorate_assignment::{Assignment, PublishedAssignment};
use quorate_core::{Language, phrase, text, tr};
use yew::{Html, Properties, component, html};

use super::composer::draft;
use super::publishing::{progress, use_publishing};
use super::store::{StorageSlot, use_store};
use super::view::{alert, button, page_head, points_label, use_title, warning};
use crate::state::use_app;
use book::{GradingState, use_grading};
use inputs::{Importer, Sources, use_importer};
pub(super) use links::LinksPage;
use results::Results;

/// Returns the storage slot for the assignment that is being graded. This slot is separate from the
/// composer's draft, so that the teacher can prepare the next assignment in the meantime.
pub(super) fn assignment_slot() -> StorageSlot<Assignment> {
    StorageSlot::new("quorate-gradebook-assignment")
}

#[component]
pub(super) fn GradebookPage() -> Html {
    let language = use_app().language();
    use_store();
    use_title(tr!(language, "Gradebook"));
    let (assignment, importer) = (assignment_slot().get(), use_importer());
    html! {
        <>
            { page_head(phrase!("Gradebook"), Html::default(), language) }
            <div class="gradebook-inputs">
                { assignment_card(assignment.as_deref(), &importer, language) }
                { inputs::submissions_card(assignment.as_deref(), &importer, language) }
            </div>
            { for importer.errors.iter().map(|error| alert(Some(error))) }
            if let Some(assignment) = assignment {
                <Publish sources={inputs::slot(&assignment).get().unwrap_or_default()}
                    {assignment} />
            }
        </>
    }
}

fn assignment_card(current: Option<&Assignment>, importer: &Importer, language: Language) -> Html {
    let draft = draft::slot().get().filter(|it| !it.items.is_empty() && Some(&**it) != current);
    let restored = assignment_slot().restored().get().filter(|it| Some(&**it) != current);
    let draft_differs = draft.as_ref().zip(current).is_some_and(|(draft, it)| draft.id == it.id);
    html! {
        <section class="sheet surface">
            <h3>{ tr!(language, "Assignment") }</h3>
            if let Some(current) = current {
                <p>
                    <b>{ &current.title }</b>{ " · " }
                    { points_label(current.items.iter().map(|item| item.points).sum(), language) }
                </p>
            } else {
                <p class="faint">
                    { tr!(
                        language,
                        "Open the assignment definition, which contains the answer key.",
                    ) }
                </p>
            }
            if draft_differs {
                { warning(tr!(language, "Your draft differs from the version being graded.")) }
            }
            <div class="buttons">
                { importer.open_definition_button(language) }
                if let Some(restored) = restored {
                    { button("",
                        &format!("{}{}", tr!(language, "Open from backup: "), restored.title),
                        move || assignment_slot().set((*restored).clone())) }
                }
                if let Some(draft) = draft {
                    { button("", &format!("{}{}", tr!(language, "Use the draft: "), draft.title),
                        move || assignment_slot().set((*draft).clone())) }
                }
            </div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct PublishProps {
    assignment: Rc<Assignment>,
    sources: Rc<Sources>,
}

#[component]
fn Publish(props: &PublishProps) -> Html {
    let language = use_app().language();
    use_publishing(&props.assignment).view(language, |published| {
        html! {
            if !props.sources.is_empty() {
                <Grade key={props.assignment.id.clone()} published={published.clone()}
                    sources={props.sources.clone()} />
            }
        }
    })
}

#[derive(Properties, PartialEq)]
struct GradeProps {
    published: Rc<PublishedAssignment>,
    sources: Rc<Sources>,
}

#[component]
fn Grade(props: &GradeProps) -> Html {
    let language = use_app().language();
    match use_grading(&props.published, &props.sources, language) {
        GradingState::Running((done, total)) => progress(
            &text!("Grading: {done} of {all}", all = total).render(language),
            (done, total),
        ),
        GradingState::Failed(error) => alert(Some(error.render(language))),
        GradingState::Done(book) => html! { <Results {book} /> },
    }
}
