//! The landing page for assignments, and the page that displays a submission link.

use quorate_assignment::Submission;
use quorate_assignment::limits::DOCUMENT_BYTES_MAX;
use quorate_core::Language;
use yew::{
    Callback, Html, Properties, component, html, use_force_update, use_memo, use_mut_ref,
    use_state_eq,
};

use super::composer::CourseAssignments;
use super::documents::{self, use_documents};
use super::student::saved_assignments;
use super::view::{alert, button, page_head, use_title};
use crate::navigation::navigate_with_document;
use crate::state::{AssignmentPage, GalleryPage, use_app};
use crate::text::{assignment as texts, exercise, share};
use crate::widgets::{FileButton, SubmitButton, TextBox};

/// The landing page. It opens assignment links and files, lists the assignments in progress, and
/// provides navigation to the teacher's pages.
#[component]
pub(super) fn StartPage() -> Html {
    let app = use_app();
    let language = app.language();
    use_title(texts::TITLE.as_str(language));
    let (link, error) = (use_mut_ref(String::new), use_state_eq(|| None::<String>));
    let update = use_force_update();
    let open = {
        let (dispatcher, error) = (app.dispatcher(), error.setter());
        Callback::from(move |text: Result<String, String>| {
            error.set(text.and_then(|text| documents::open(text, &dispatcher, language)).err());
        })
    };
    let onchoose = use_documents(open.clone());
    let value = link.borrow().clone();
    let oninput = {
        let link = link.clone();
        Callback::from(move |text| {
            link.replace(text);
            update.force_update();
        })
    };
    let saved = use_memo((), |()| saved_assignments());
    let saved_links = saved.iter().map(|progress| {
        html! { <li><a href={progress.copy.link("")}>{ &progress.copy.title }</a></li> }
    });
    html! {
        <>
            <header class="assignment-head"><h2>{ texts::TITLE.as_str(language) }</h2></header>
            <div class="assignment-start">
                <form class="sheet">
                    <h3>{ texts::FOR_STUDENTS.as_str(language) }</h3>
                    <p class="faint">{ texts::OPEN_HELP.as_str(language) }</p>
                    <TextBox label={texts::LINK.as_str(language)} {value} {oninput}
                        limit={DOCUMENT_BYTES_MAX} />
                    { alert((*error).clone()) }
                    <div class="buttons">
                        <SubmitButton class="button is-primary"
                            onsubmit={open.reform(move |()| Ok(link.borrow().clone()))}>
                            { share::OPEN_BUTTON.as_str(language) }
                        </SubmitButton>
                        <FileButton label={share::OPEN_FILE.as_str(language)}
                            accept=".txt,.toml,text/plain" {onchoose} />
                    </div>
                    if !saved.is_empty() {
                        <h4>{ texts::SAVED_ASSIGNMENTS.as_str(language) }</h4>
                        <ul class="link-list">{ for saved_links }</ul>
                    }
                </form>
                { teacher_links(language) }
            </div>
        </>
    }
}

fn teacher_links(language: Language) -> Html {
    let pages = [
        (AssignmentPage::Composer.fragment(), &texts::CREATE, &texts::CREATE_HELP),
        (AssignmentPage::Gradebook.fragment(), &texts::GRADEBOOK, &texts::GRADEBOOK_HELP),
        (
            GalleryPage::Grading.fragment(),
            &exercise::GRADE_SUBMISSIONS,
            &texts::SINGLE_EXERCISE_HELP,
        ),
    ];
    let links = pages.map(|(href, name, help)| {
        html! {
            <li>
                <a {href}>{ name.as_str(language) }</a>
                <p class="faint">{ help.as_str(language) }</p>
            </li>
        }
    });
    html! {
        <section class="sheet">
            <h3>{ texts::FOR_TEACHERS.as_str(language) }</h3>
            <ul class="link-list">{ for links }</ul>
            <CourseAssignments />
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct SubmissionPageProps {
    pub(super) query: String,
}

/// Summarizes a submission, so that a student can verify the submission link and a teacher can add
/// it to the gradebook.
#[component]
pub(super) fn SubmissionPage(SubmissionPageProps { query }: &SubmissionPageProps) -> Html {
    let app = use_app();
    let language = app.language();
    use_title(texts::SUBMISSION.as_str(language));
    let head = page_head(&texts::SUBMISSION, Html::default(), language);
    let submission = match Submission::read(query) {
        Ok(submission) => submission,
        Err(error) => return html! { <>{ head }{ alert(Some(error.render(language))) }</> },
    };
    let answered = submission.answers.values().filter(|answer| !answer.is_empty()).count();
    let summary_fields = [
        (&texts::ASSIGNMENT, submission.title.clone()),
        (&texts::STUDENT_ID, submission.student_id.clone()),
        (&texts::NAME, submission.name.clone()),
        (&texts::ANSWERED_ITEMS, answered.to_string()),
    ];
    let summary_fields = summary_fields.map(|(name, value)| {
        html! { <div><dt>{ name.as_str(language) }</dt><dd>{ value }</dd></div> }
    });
    let dispatcher = app.dispatcher();
    let add_to_gradebook = move || {
        let gradebook = AssignmentPage::Gradebook.route(String::new());
        navigate_with_document(gradebook, submission.link(""), &dispatcher);
    };
    html! {
        <>
            { head }
            <section class="sheet is-narrow">
                <dl class="summary-list">{ for summary_fields }</dl>
                <p>{ texts::SUBMISSION_HELP.as_str(language) }</p>
                <div class="buttons">
                    { button("", texts::ADD_TO_GRADEBOOK.as_str(language), add_to_gradebook) }
                </div>
            </section>
        </>
    }
}
