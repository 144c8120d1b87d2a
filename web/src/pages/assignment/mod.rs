//! The assignment pages: the composer, the gradebook and the student page.
//!
//! The file formats and all grading rules are defined in `quorate_assignment`. These pages keep
//! their state in the `store` module, so that the state survives navigation and reloads.

mod composer;
mod documents;
mod gradebook;
mod import;
mod labs;
mod lessons;
mod markdown;
mod publishing;
mod sheet;
mod shelf;
mod start;
mod store;
mod student;
mod view;

pub(crate) use import::record_versions;

use quorate_assignment::Catalog;
use yew::{Html, Properties, component, html, use_effect_with};

use crate::platform::deferred::AssignmentPart;
use crate::platform::needs::{Needs, use_needs};
use crate::simulator::exercise::LIBRARY;
use crate::state::{AssignmentPage, Route, use_app};
use crate::widgets::{SectionTabs, embedded_storage_warning, loading, loading_notice};

const CATALOG: Catalog = Catalog {
    library: LIBRARY,
    variants: quorate_catalog::exercise_variants,
    example: |name| quorate_catalog::example(name).map(|it| (it.title(), it.try_script())),
    lab: labs::step,
};

/// Renders a component of the chunk for assignments.
pub(crate) fn render(part: AssignmentPart) -> Html {
    // Any document here may contain compressed links. Tokens need the same codec anyway.
    quorate_scenario::compressed::install();
    html! { <Part {part} /> }
}

#[derive(Properties, PartialEq)]
struct PartProps {
    part: AssignmentPart,
}

#[component]
fn Part(&PartProps { part }: &PartProps) -> Html {
    let app = use_app();
    // An assignment may use any protocol, and a missing one must never affect a grade.
    let is_start = part == AssignmentPart::Page
        && AssignmentPage::from_route(&app.route) == Some(AssignmentPage::Start);
    let is_ready = use_needs((!is_start).then(Needs::rust_protocols));
    match part {
        AssignmentPart::Page if !is_ready => loading(app.language()),
        AssignmentPart::Backup if !is_ready => loading_notice(app.language()),
        _ if !is_ready => Html::default(),
        AssignmentPart::Page => html! { <Page /> },
        AssignmentPart::Backup => html! { <import::PendingBackup /> },
        AssignmentPart::OpenItem => html! { <student::OpenItem /> },
        AssignmentPart::ReturnLink => html! { <student::ReturnLink /> },
        AssignmentPart::Solution => html! { <student::SavedSolution /> },
    }
}

#[component]
fn Page() -> Html {
    let app = use_app();
    let (page, query) = match app.route.clone() {
        Route::Assignment(_, query) => (AssignmentPage::from_route(&app.route), query),
        // The only other route to this component is `GalleryPage::Grading`.
        _ => (Some(AssignmentPage::Gradebook), String::new()),
    };
    use_effect_with(page, |_| gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0));
    let Some(page) = page else { return Html::default() };
    let content = match page {
        AssignmentPage::Start => html! { <start::StartPage /> },
        AssignmentPage::Submission => html! { <start::SubmissionPage {query} /> },
        AssignmentPage::Student => {
            html! { <student::StudentPage key={query.clone()} query={query.clone()} /> }
        }
        AssignmentPage::Composer => html! { <composer::Composer /> },
        AssignmentPage::Gradebook => html! { <gradebook::GradebookPage /> },
    };
    html! {
        <main class="gallery assignment">
            if !matches!(page, AssignmentPage::Student | AssignmentPage::Submission) {
                <SectionTabs />
            }
            { embedded_storage_warning(Some(&app.route), app.language()) }
            { content }
        </main>
    }
}
