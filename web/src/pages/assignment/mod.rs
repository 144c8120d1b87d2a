//! The assignment pages: the composer, the gradebook and the student page.
//!
//! The file formats and all grading rules are defined in `quorate_assignment`. These pages keep
//! their state in the `store` module, so that the state survives navigation and reloads. Everything
//! except [`AssignmentChunk`] is in a lazily loaded chunk.

mod composer;
mod documents;
mod gradebook;
mod labs;
mod lessons;
mod markdown;
mod publishing;
mod sheet;
mod start;
mod store;
mod student;
mod view;

use std::cell::Cell;

use quorate_assignment::Catalog;
use quorate_core::tr;
use yew::platform::spawn_local;
use yew::{
    Html, MouseEvent, Properties, component, html, use_effect_with, use_force_update, use_state_eq,
};

use crate::platform::deferred::{AssignmentPart, Loaded, enter};
use crate::simulator::exercise::LIBRARY;
use crate::state::{AssignmentPage, GalleryPage, Route, use_app};
use crate::widgets::{SectionTabs, embedded_storage_warning};

const CATALOG: Catalog = Catalog {
    library: LIBRARY,
    variants: quorate_catalog::exercise_variants,
    example: |name| quorate_catalog::example(name).map(|it| it.example),
    lab: labs::step,
};

type Render = fn(AssignmentPart) -> Html;

thread_local! {
    static RENDER: Cell<Option<Render>> = const { Cell::new(None) };
}

#[cfg_attr(feature = "split", wasm_split_helpers::wasm_split(assignments, fallible))]
fn assignments() -> Loaded<Render> {
    Ok(|part| match part {
        AssignmentPart::Page => html! { <Page /> },
        AssignmentPart::OpenItem => html! { <student::OpenItem /> },
        AssignmentPart::ReturnLink => html! { <student::ReturnLink /> },
        AssignmentPart::Solution => html! { <student::SavedSolution /> },
    })
}

#[derive(Properties, PartialEq)]
pub(crate) struct AssignmentChunkProps {
    pub(crate) part: AssignmentPart,
}

/// Loads the chunk for assignments and renders one of its components.
#[component]
pub(crate) fn AssignmentChunk(&AssignmentChunkProps { part }: &AssignmentChunkProps) -> Html {
    let language = use_app().language();
    let (has_failed, update) = (use_state_eq(|| false), use_force_update());
    let set_failed = has_failed.setter();
    use_effect_with(RENDER.get().is_none() && !*has_failed, move |should_load| {
        if *should_load {
            spawn_local(async move {
                RENDER.set(enter!(assignments).or(RENDER.get()));
                set_failed.set(RENDER.get().is_none());
                update.force_update();
            });
        }
    });
    if let Some(render) = RENDER.get() {
        return render(part);
    }
    let retry = has_failed.setter().to_callback().reform(|_: MouseEvent| false);
    let error = html! {
        <p class="note is-error" role="alert">
            { tr!(language, "Could not load the assignment. ") }
            <button type="button" class="button" onclick={retry}>
                { tr!(language, "Try again" as exercise) }
            </button>
        </p>
    };
    match (part, *has_failed) {
        (AssignmentPart::Page, true) => html! { <main class="gallery">{ error }</main> },
        (AssignmentPart::Page, false) => html! {
            <main class="gallery" aria-busy="true">{ tr!(language, "Loading…") }</main>
        },
        (_, true) => html! { <div class="notices is-floating">{ error }</div> },
        (_, false) => Html::default(),
    }
}

#[component]
fn Page() -> Html {
    let app = use_app();
    let page = AssignmentPage::from_route(&app.route);
    use_effect_with(page, |_| gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0));
    if GalleryPage::from_route(&app.route) == Some(GalleryPage::Grading) {
        return html! { <main class="gallery"><SectionTabs /><gradebook::LinksPage /></main> };
    }
    let (Some(page), Route::Assignment(_, query)) = (page, app.route.clone()) else {
        return Html::default();
    };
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
