//! The course: its outline for learners, teachers and classes, and the parts that surround the
//! lesson player. The lessons themselves play on the simulator page.

mod chapter_list;
mod learning;
mod outline;
mod progress;
mod teaching;

use quorate_catalog::WeekSelection;
use quorate_core::{Language, text, tr};
use yew::{Html, component, html};

use crate::state::{Page, use_app};
pub(crate) use chapter_list::{ChapterLinks, CourseNavigation};
use learning::Learning;
use teaching::Teaching;

/// The outline. `#/learn` shows it with progress. `#/gallery/lectures` shows it with checkboxes,
/// and keeps the selection in `?select=WEEKS`. A class link, `?weeks=WEEKS`, shows progress in
/// those weeks only.
#[component]
pub(crate) fn CoursePage() -> Html {
    let app = use_app();
    let selection = |name| app.route.parameter(name).map(|it| WeekSelection::parse(&it));
    let content = match (selection("weeks"), selection("select")) {
        _ if app.route.page() == Some(Page::Course) => html! { <Learning class={None} /> },
        (Some(Some(class)), _) if class.count() > 0 => html! { <Learning class={Some(class)} /> },
        (None, None) => html! { <Teaching selection={WeekSelection::matching(|_| true)} /> },
        (None, Some(Some(selection))) => html! { <Teaching {selection} /> },
        _ => invalid_link(app.language()),
    };
    html! { <main class="gallery course-page">{ content }</main> }
}

fn invalid_link(language: Language) -> Html {
    let message = text!(
        "Expected numbers from 1 to {last}, such as 1-6,8. Check that you copied the whole link.",
        last = quorate_catalog::WEEKS.len(),
    );
    html! {
        <>
            <p class="note is-error" role="alert">
                { tr!(language, "The list of weeks in this link is invalid. ") }
                { message.render(language) }
            </p>
            <a href={Page::Syllabus.href()}>{ tr!(language, "All weeks") }</a>
        </>
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{WEEKS, families};

    #[test]
    fn linked_lab_steps_exist() {
        let steps = WEEKS.iter().flat_map(|week| &week.lab).flat_map(|lab| lab.steps).copied();
        for name in steps.chain(families().filter_map(|family| family.lab)) {
            assert!(quorate_guided_labs::find_step(name).is_some(), "{name}");
        }
    }
}
