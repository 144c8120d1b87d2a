//! Offers the assignments that follow the course as starting points for a teacher's own.

use quorate_assignment::Assignment;
use quorate_catalog::COURSE_ASSIGNMENTS;
use yew::{Html, component, html};

use super::sharing::duplicate;
use crate::navigation::navigate_with_document;
use crate::pages::assignment::view::button;
use crate::state::{AssignmentPage, use_app};
use crate::text::course as texts;

/// Each copy gets its own ID, so that the work for two classes is never mixed.
#[component]
pub(in crate::pages::assignment) fn CourseAssignments() -> Html {
    let app = use_app();
    let language = app.language();
    let buttons = COURSE_ASSIGNMENTS.iter().map(|assignment| {
        let dispatcher = app.dispatcher();
        button("", assignment.title.as_str(language), move || {
            // The composer reports an invalid definition.
            let text = assignment.definition(language);
            let text =
                Assignment::read(text).map_or(text.to_owned(), |it| duplicate(&it).to_file());
            navigate_with_document(
                AssignmentPage::Composer.route(String::new()),
                text,
                &dispatcher,
            );
        })
    });
    html! {
        <div class="course-assignments">
            <h4>{ texts::ASSIGNMENTS.as_str(language) }</h4>
            <p class="faint">{ texts::PUBLIC_KEYS.as_str(language) }</p>
            { for buttons }
        </div>
    }
}
