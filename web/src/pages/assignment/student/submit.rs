//! The dialog for exporting the student's submission as a link or a file.

use std::rc::Rc;

use quorate_assignment::limits::LINK_CHARACTERS_MAX;
use quorate_assignment::{Progress, Task, TaskStatus};
use yew::{Callback, Html, Properties, component, html};

use crate::pages::assignment::view::{alert, button, warning};
use crate::platform::browser;
use crate::state::use_app;
use crate::text::{assignment as texts, exercise};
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
        <Dialog title={texts::SUBMIT_TITLE.as_str(language)} onclose={props.onclose.clone()}>
            if let Err(error) = submission.check() {
                { alert(Some(error.render(language))) }
            } else {
                <dl class="summary-list">
                    <div>
                        <dt>{ texts::STUDENT_ID.as_str(language) }</dt>
                        <dd>{ &submission.student_id }</dd>
                    </div>
                    <div>
                        <dt>{ texts::NAME.as_str(language) }</dt><dd>{ &submission.name }</dd>
                    </div>
                </dl>
                if !unfinished.is_empty() {
                    { warning(texts::UNFINISHED_ITEMS.as_str(language).to_owned()
                        + unfinished.join(exercise::COMMA.as_str(language)).as_str()) }
                }
                if !changed.is_empty() {
                    { warning(texts::CHANGED_ITEMS.as_str(language).to_owned()
                        + changed.join(exercise::COMMA.as_str(language)).as_str()) }
                }
                <p>{ texts::SUBMIT_HELP.as_str(language) }</p>
                if link.len() <= LINK_CHARACTERS_MAX {
                    <div class="main-link">
                        <CopyField label={exercise::SUBMISSION_LINK.as_str(language)} text={link}
                            button={exercise::COPY_SUBMISSION_LINK.as_str(language)} />
                    </div>
                } else {
                    <p>{ texts::FILE_ONLY.as_str(language) }</p>
                }
                <div class="buttons">
                    { button("", texts::SAVE_SUBMISSION.as_str(language), save) }
                </div>
                <p class="note">{ texts::RESUBMIT_HELP.as_str(language) }</p>
            }
        </Dialog>
    }
}
