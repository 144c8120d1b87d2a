//! The dialog for exporting the student's submission as a link or a file.

use std::rc::Rc;

use quorate_assignment::limits::LINK_CHARACTERS_MAX;
use quorate_assignment::{Progress, Task, TaskStatus};
use quorate_core::tr;
use yew::{Callback, Html, Properties, component, html};

use crate::pages::assignment::view::{alert, button, warning};
use crate::platform::browser;
use crate::state::use_app;
use crate::widgets::{CopyField, Dialog};

#[derive(Properties, PartialEq)]
pub(super) struct SubmitDialogProps {
    pub(super) progress: Rc<Progress>,
    pub(super) tasks: Rc<[Rc<Task>]>,
    pub(super) onclose: Callback<()>,
}

#[component]
pub(super) fn SubmitDialog(props: &SubmitDialogProps) -> Html {
    let language = use_app().language();
    let submission = &props.progress.submission;
    let is_done = |task: &Task| task.status(submission.answers.get(&task.id)) == TaskStatus::Done;
    let unfinished = (1_usize..).zip(props.tasks.iter()).filter(|(_, task)| !is_done(task));
    let unfinished: Vec<_> = unfinished.map(|(number, _)| number.to_string()).collect();
    let changed = (1_usize..).zip(props.tasks.iter());
    let changed = changed.filter(|(_, task)| props.progress.changed_items.contains(&task.id));
    let changed: Vec<_> = changed.map(|(number, _)| number.to_string()).collect();
    let link = submission.link(&browser::absolute_url(""));
    let save = {
        let (name, link) = (submission.file_name(), link.clone());
        move || browser::save_file(&name, "text/plain", &format!("{link}\n"))
    };
    html! {
        <Dialog title={tr!(language, "Submit your work")} onclose={props.onclose.clone()}>
            if let Err(error) = submission.check() {
                { alert(Some(error.render(language))) }
            } else {
                <dl class="summary-list wrap-row">
                    <div>
                        <dt>{ tr!(language, "Student ID") }</dt>
                        <dd>{ &submission.student_id }</dd>
                    </div>
                    <div>
                        <dt>{ tr!(language, "Name") }</dt><dd>{ &submission.name }</dd>
                    </div>
                </dl>
                if !unfinished.is_empty() {
                    { warning(tr!(language, "These items are not finished: ").to_owned()
                        + unfinished.join(tr!(language, ", ")).as_str()) }
                }
                if !changed.is_empty() {
                    { warning(tr!(language, "These items changed after you worked on them: ")
                        .to_owned()
                        + changed.join(tr!(language, ", ")).as_str()) }
                }
                <p>
                    { tr!(
                        language,
                        "Quorate does not send anything to your teacher. Submit this link or the \
                         file as your teacher instructed, for example on your course site.",
                    ) }
                </p>
                if link.len() <= LINK_CHARACTERS_MAX {
                    <CopyField label={tr!(language, "Submission link")} text={link}
                        class="is-primary is-large"
                        button={tr!(language, "Copy submission link")} />
                } else {
                    <p>
                        { tr!(language, "The link is too long to share, so use a file instead.") }
                    </p>
                }
                <div class="buttons">
                    { button("", tr!(language, "Save submission file"), save) }
                </div>
                <p class="note">
                    { tr!(language, "If you change an answer later, submit a new link or file.") }
                </p>
            }
        </Dialog>
    }
}
