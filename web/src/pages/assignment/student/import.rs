//! Exports, imports and resets a student's progress, so that work can continue on another device.

use std::rc::Rc;

use quorate_assignment::backup::Documents;
use quorate_assignment::owners::Owners;
use quorate_assignment::{Document, Progress, Submission};
use quorate_core::{Language, tr};
use yew::{Callback, Html, component, html, use_context, use_state_eq};

use super::{FOCUS_ON_ARRIVAL, SavedWork, TITLE_ID};
use crate::backup::{export_progress, is_progress_text};
use crate::drafts;
use crate::navigation::set_pending_document;
use crate::pages::assignment::documents::{self, use_documents};
use crate::pages::assignment::import::{Import, Report};
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::{Status, alert, button, file_name};
use crate::pages::assignment::{labs, lessons};
use crate::platform::browser::{save_file, storage, work_storage};
use crate::state::{AppContext, use_app};
use crate::students;
use crate::widgets::{Dialog, FileButton};

#[derive(Clone, PartialEq)]
enum State {
    Idle,
    Importing(Rc<Documents>),
    Imported(Box<Report>),
    Failed(String),
    ConfirmReset,
}

/// The buttons for exporting, importing and resetting the student's progress.
#[component]
pub(crate) fn ProgressFiles() -> Html {
    let work = &use_context::<SavedWork>().expect("the student page provides its work");
    let app = use_app();
    let language = app.language();
    let state = use_state_eq(|| State::Idle);
    let set_state = state.setter().to_callback();
    let onchoose = use_documents(open_file(work, &app, &set_state));

    use_store();
    let save = {
        let work = work.clone();
        move || save_progress(&work)
    };
    let reset = set_state.reform(|()| State::ConfirmReset);
    let close = set_state.reform(|()| State::Idle);
    html! {
        <>
            <div class="buttons">
                { button("", tr!(language, "Save progress file"), save) }
                <FileButton label={tr!(language, "Open progress file")} accept=".txt,text/plain"
                    {onchoose} />
                { button("is-quiet", tr!(language, "Start over"), move || reset.emit(())) }
            </div>
            <div class="note stack is-compact" role="status">
                if let State::Imported(report) = &*state {
                    <Status text={tr!(language, "The file has been imported.")} />
                    { report.view(&Callback::noop(), language) }
                }
            </div>
            if let State::Failed(message) = &*state {
                { alert(Some(message)) }
            }
            if let State::Importing(file) = &*state {
                <Import file={file.clone()} oncancel={close.clone()} onswitch={hand_over(file)}
                    ondone={set_state.reform(|report| State::Imported(Box::new(report)))} />
            }
            if *state == State::ConfirmReset {
                { reset_dialog(work, close, &app) }
            }
        </>
    }
}

fn save_progress(work: &SavedWork) {
    if let (Some(progress), Some(file)) = (work.slot().get(), work.progress_file()) {
        save_file(&file_name(&progress.copy.title, "in-progress.txt"), "text/plain", &file);
    }
}

/// Returns a callback that imports work on this assignment, and opens any other document.
fn open_file(
    work: &SavedWork,
    app: &AppContext,
    set_state: &Callback<State>,
) -> Callback<Result<String, String>> {
    let (work, dispatcher, language) = (work.clone(), app.dispatcher(), app.language());
    set_state.reform(move |text: Result<String, String>| {
        let state = text.and_then(|text| match read(&work, &text, language)? {
            Some(progress) => Ok(State::Importing(work.as_file(&progress))),
            None => documents::open(text, &dispatcher, language).map(|()| State::Idle),
        });
        state.unwrap_or_else(State::Failed)
    })
}

/// Reads a progress file or a submission. Returns `None` if the text is another kind of document
/// or belongs to another assignment.
fn read(work: &SavedWork, text: &str, language: Language) -> Result<Option<Progress>, String> {
    work.collect_outside_work();
    let Some(local) = work.slot().get() else { return Ok(None) };
    let imported = match Document::detect(text) {
        _ if is_progress_text(text) => return Ok(None),
        Some(Document::Progress) => Progress::read(text),
        Some(Document::Submission) => Submission::read(text).map(|submission| {
            let mut progress = Progress::new(local.copy.clone());
            progress.submission = submission;
            progress
        }),
        _ => return Ok(None),
    };
    let mut imported = imported.map_err(|error| error.render(language))?;
    if !imported.submission.is_for(&local.copy) {
        return Ok(None);
    }
    // A submission's answers may refer to the items of another version.
    imported.update(imported.copy.clone());
    Ok(Some(imported))
}

/// Lets the next student's page open the file again.
fn hand_over(file: &Documents) -> Callback<()> {
    let text = file.values().next().cloned();
    Callback::from(move |()| set_pending_document(text.clone()))
}

fn reset(work: &SavedWork) {
    for parcel in work.unmerged() {
        work_storage::write(&parcel.key, None);
    }
    work.slot().update(|progress| {
        progress.start_over();
        for (_, step) in progress.copy.labs() {
            drafts::delete_step(step);
        }
        lessons::forget(&progress.copy);
    });
    if !work.is_preview() {
        let space = storage::space();
        students::edit(Owners::forget_if_empty);
        if storage::space() != space {
            FOCUS_ON_ARRIVAL.set(Some(TITLE_ID.to_owned()));
        }
        work.fill_in_student();
    }
    storage::announce_changes();
}

fn reset_dialog(work: &SavedWork, onclose: Callback<()>, app: &AppContext) -> Html {
    let language = app.language();
    let dispatcher = app.dispatcher();
    let export = move || export_progress(&dispatcher);
    let Some(progress) = work.slot().get() else { return Html::default() };
    let steps = Vec::from_iter(progress.copy.labs().map(|(_, step)| labs::title(step, language)));
    let has_unmerged = !work.unmerged().is_empty();
    let (work, close, cancel) = (work.clone(), onclose.clone(), onclose.clone());
    let confirm = move || {
        reset(&work);
        close.emit(());
    };
    html! {
        <Dialog title={tr!(language, "Start over")} {onclose}>
            <p>
                { tr!(
                    language,
                    "This deletes your answers for this assignment, and your completion of its \
                     lessons. If you have no other work here, the browser also forgets your ID.",
                ) }
            </p>
            if has_unmerged {
                <p>
                    { tr!(
                        language,
                        "It also deletes the answers from a backup or another tab that you have \
                         not merged yet.",
                    ) }
                </p>
            }
            if !steps.is_empty() {
                <p>
                    { tr!(language, "It also deletes your code and passes for these lab steps: ") }
                    <b>{ steps.join(tr!(language, ", ")) }</b>
                </p>
            }
            <div class="buttons">
                { button("is-primary", tr!(language, "Delete my work"), confirm) }
                { button("", tr!(language, "Export progress"), export) }
                { button("", tr!(language, "Cancel"), move || cancel.emit(())) }
            </div>
        </Dialog>
    }
}
