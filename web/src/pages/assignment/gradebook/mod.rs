//! The gradebook, which grades the submissions for an assignment or for standalone exercises.

mod book;
mod by_link;
mod changes;
mod details;
mod export;
mod groups;
mod inputs;
mod lab_tests;
mod results;
mod review;
mod scoring;
mod selection;
mod spreadsheets;
mod table;
mod visit;

use std::rc::Rc;

use quorate_assignment::{Assignment, PublishedAssignment};
use quorate_core::{phrase, text, tr};
use yew::{Html, Properties, component, html, use_state_eq};

use super::needs::builtin_content;
use super::publishing::{progress, use_publishing};
use super::store::use_store;
use super::view::{alert, page_head, use_title};
use crate::platform::deferred::{Deferred, DeferredComponent, UiChunk, use_chunk};
use crate::platform::needs::use_needs;
use crate::platform::priority::Priority;
use crate::state::use_app;
use crate::widgets::loading_text;
use book::{GradingState, use_grading};
use by_link::ByLink;
pub(super) use changes::ChangeList;
pub(crate) use changes::ChangeTable;
use inputs::{Sources, use_importer};
use results::Results;
pub(super) use selection::open;
pub(super) use visit::note_restore;

#[component]
pub(super) fn GradebookPage() -> Html {
    let language = use_app().language();
    use_store();
    use_title(tr!(language, "Gradebook"));
    let (assignment, importer) = (selection::current(), use_importer());
    let sources = inputs::slot(assignment.as_deref()).get().unwrap_or_default();
    let is_empty = assignment.is_none() && sources.is_empty();
    let is_ready = use_needs((!is_empty).then(builtin_content));
    let has_grader = use_chunk((!is_empty).then_some(UiChunk::Grading), Priority::Visible);
    html! {
        <>
            { page_head(phrase!("Gradebook"), super::export::teachers_button(language), language) }
            <div class="gradebook-inputs">
                { selection::card(assignment.as_deref(), &importer, language) }
                { inputs::submissions_card(assignment.as_deref(), &importer, language) }
            </div>
            { for importer.errors.iter().map(|error| alert(Some(error))) }
            { importer.spreadsheets.view() }
            if !is_ready || !has_grader {
                { loading_text(language) }
            } else if !is_empty {
                <Deferred part={DeferredComponent::Grades} />
            }
        </>
    }
}

/// Grades the inputs of the open assignment, or those that have none.
#[component]
pub(crate) fn Grades() -> Html {
    // The route decides whether an assignment is open.
    use_app();
    use_store();
    let assignment = selection::current();
    let sources = inputs::slot(assignment.as_deref()).get().unwrap_or_default();
    match assignment {
        Some(assignment) => html! { <Publish {sources} {assignment} /> },
        None => html! { <ByLink {sources} reference={None} /> },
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
    let is_by_link = use_state_eq(|| false);
    let views = [(phrase!("By student"), false), (phrase!("By link"), true)].map(|(label, it)| {
        html! {
            <button type="button" aria-pressed={(*is_by_link == it).to_string()}
                onclick={is_by_link.setter().to_callback().reform(move |_| it)}>
                { label.as_str(language) }
            </button>
        }
    });
    use_publishing(&props.assignment).view(language, |published| {
        let sources = props.sources.clone();
        if sources.is_empty() {
            return Html::default();
        }
        html! {
            <>
                if published.standalone.is_some() {
                    <div class="segmented gradebook-views" role="group"
                        aria-label={tr!(language, "Views")}>
                        { for views }
                    </div>
                }
                if published.standalone.is_some() && *is_by_link {
                    <ByLink {sources} reference={published.standalone.clone()} />
                } else {
                    <Grade key={props.assignment.id.clone()} published={published.clone()}
                        {sources} />
                }
            </>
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
