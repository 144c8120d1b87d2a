//! Exports, imports and resets a student's progress, so that work can continue on another device.

use quorate_assignment::{Document, Progress, Submission};
use quorate_core::{Language, phrase, tr};
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_state_eq};

use super::SavedWork;
use crate::pages::assignment::documents::{self, use_documents};
use crate::pages::assignment::store::use_store;
use crate::pages::assignment::view::{alert, button, file_name};
use crate::pages::assignment::{labs, lessons};
use crate::platform::browser::save_file;
use crate::simulator::lesson::is_progress_text;
use crate::state::use_app;
use crate::widgets::{Dialog, FileButton};

#[derive(Clone, PartialEq)]
enum State {
    Idle,
    Imported,
    Failed(String),
    /// Waiting for confirmation, because the imported answers would overwrite local work.
    ConfirmImport(Box<Progress>),
    ConfirmReset,
}

#[derive(Properties, PartialEq)]
pub(super) struct ProgressFilesProps {
    pub(super) work: SavedWork,
}

/// The buttons for exporting, importing and resetting the student's progress.
#[component]
pub(super) fn ProgressFiles(ProgressFilesProps { work }: &ProgressFilesProps) -> Html {
    let app = use_app();
    let language = app.language();
    let state = use_state_eq(|| State::Idle);
    let set_state = state.setter().to_callback();
    let (dispatcher, importing_work) = (app.dispatcher(), work.clone());
    let onchoose = use_documents(set_state.reform(move |text: Result<String, String>| {
        let state = text.and_then(|text| match import(&importing_work, &text, language)? {
            Some(state) => Ok(state),
            None => documents::open(text, &dispatcher, language).map(|()| State::Idle),
        });
        state.unwrap_or_else(State::Failed)
    }));
    use_store();
    let on_restore = set_state.clone();
    use_effect_with((work.clone(), work.slot().restored().get()), move |(work, restored)| {
        if let Some(progress) = restored {
            let state = import(work, &progress.write(), language);
            on_restore.emit(state.map_or_else(State::Failed, |it| it.unwrap_or(State::Idle)));
            work.slot().restored().remove();
        }
    });
    let slot = work.slot();
    let save = move || {
        if let Some(progress) = slot.get() {
            let name = file_name(&progress.copy.title, "in-progress.txt");
            save_file(&name, "text/plain", &progress.write());
        }
    };
    let reset = set_state.reform(|()| State::ConfirmReset);
    html! {
        <>
            <div class="buttons">
                { button("", tr!(language, "Save progress file"), save) }
                <FileButton label={tr!(language, "Open progress file")} accept=".txt,text/plain"
                    {onchoose} />
                { button("is-quiet", tr!(language, "Start over"), move || reset.emit(())) }
            </div>
            <p class="note" role="status">
                {
                    (*state == State::Imported).then(
                        || tr!(language, "The answers from the file have been added.")
                    )
                }
            </p>
            if let State::Failed(message) = &*state {
                { alert(Some(message)) }
            }
            { confirmation_dialog(work, &state, &set_state, language) }
        </>
    }
}

/// Imports a progress file or a submission. Returns `None` if the text is another kind of document
/// or belongs to another assignment.
fn import(work: &SavedWork, text: &str, language: Language) -> Result<Option<State>, String> {
    work.collect_outside_work();
    let Some(local) = work.slot().get() else { return Ok(None) };
    let imported = match Document::detect(text) {
        _ if is_progress_text(text) => return Ok(None),
        Some(Document::Progress) => Progress::read(text),
        Some(Document::Submission) => Submission::read(text)
            .map(|submission| Progress { submission, ..Progress::new(local.copy.clone()) }),
        _ => return Ok(None),
    };
    let mut imported = imported.map_err(|error| error.render(language))?;
    if !imported.submission.is_for(&local.copy) {
        return Ok(None);
    }
    imported.update(local.copy.clone());
    if overwrites(&local.submission, &imported.submission) {
        return Ok(Some(State::ConfirmImport(Box::new(imported))));
    }
    apply(work, Some(&imported));
    Ok(Some(State::Imported))
}

/// Merges imported answers into the saved work, or resets the work if `imported` is `None`.
fn apply(work: &SavedWork, imported: Option<&Progress>) {
    work.slot().update(|progress| {
        match imported {
            Some(imported) => {
                merge(&mut progress.submission, &imported.submission);
                progress.changed_items.extend(imported.changed_items.clone());
            }
            None => *progress = Progress::new(progress.copy.clone()),
        }
        labs::restore_editor(progress);
        lessons::forget_unfinished(progress);
    });
}

fn is_other_student(local: &Submission, imported: &Submission) -> bool {
    let ids = [&local.student_id, &imported.student_id];
    !ids[0].eq_ignore_ascii_case(ids[1]) && ids.iter().all(|id| !id.is_empty())
}

/// Returns true if [`merge`] would discard any local work.
fn overwrites(local: &Submission, imported: &Submission) -> bool {
    local.answers.iter().filter(|(_, answer)| !answer.is_empty()).any(|(item, answer)| {
        is_other_student(local, imported)
            || imported.answers.get(item).is_some_and(|it| !it.is_empty() && it != answer)
    })
}

/// Merges imported answers into the local answers. If the imported answers belong to another
/// student, they replace all local work.
fn merge(local: &mut Submission, imported: &Submission) {
    if is_other_student(local, imported) {
        return local.clone_from(imported);
    }
    let fields = [(&mut local.student_id, &imported.student_id), (&mut local.name, &imported.name)];
    for (field, value) in fields.into_iter().filter(|(_, value)| !value.is_empty()) {
        field.clone_from(value);
    }
    local.created = local.created.max(imported.created);
    local.first_created = local.first_created.or(imported.first_created);
    local.answers.extend(imported.answers.clone().into_iter().filter(|(_, it)| !it.is_empty()));
}

fn confirmation_dialog(
    work: &SavedWork,
    state: &State,
    set_state: &Callback<State>,
    language: Language,
) -> Html {
    let (title, warning, label, imported) = match state {
        State::ConfirmImport(imported) => (
            phrase!("Open progress file"),
            phrase!(
                "The answers saved in this browser differ from those in the file. Opening the file \
                 replaces them."
            ),
            phrase!("Replace my answers"),
            Some(imported.clone()),
        ),
        State::ConfirmReset => (
            phrase!("Start over"),
            phrase!(
                "This deletes your student ID, name and answers for this assignment from this \
                 browser, including your code for its labs and your completion of its lessons."
            ),
            phrase!("Delete my work"),
            None,
        ),
        _ => return Html::default(),
    };
    let (work, done) = (work.clone(), set_state.clone());
    let confirm = move || {
        apply(&work, imported.as_deref());
        done.emit(if imported.is_some() { State::Imported } else { State::Idle });
    };
    let onclose = set_state.reform(|()| State::Idle);
    html! {
        <Dialog title={title.as_str(language)} onclose={onclose.clone()}>
            <p>{ warning.as_str(language) }</p>
            <div class="buttons">
                { button("is-primary", label.as_str(language), confirm) }
                { button("", tr!(language, "Cancel"), move || onclose.emit(())) }
            </div>
        </Dialog>
    }
}

#[cfg(test)]
mod tests {
    use quorate_assignment::{Assignment, Content};

    use super::*;
    use crate::pages::assignment::CATALOG;

    fn submission(student_id: &str, answers: &[(&str, &str)]) -> Submission {
        let mut assignment = Assignment { title: "Test".to_owned(), ..Assignment::default() };
        let (group, id) = quorate_catalog::DEFAULT_LESSON;
        assignment.push(Content::Lesson { source: format!("{group}/{id}") });
        let published = assignment.publish(&CATALOG).expect("the assignment should be valid");
        let mut submission = Submission::new(published.student_copy());
        submission.student_id = student_id.to_owned();
        for (item, source) in answers {
            submission.answer_mut(item).source = (*source).to_owned();
        }
        submission
    }

    #[test]
    fn answers_from_two_devices_are_combined() {
        let mut local = submission("s1", &[("1", "a"), ("2", "b")]);
        let imported = submission("", &[("1", ""), ("2", "b"), ("3", "c")]);
        assert!(!overwrites(&local, &imported));
        merge(&mut local, &imported);
        assert_eq!(local, submission("s1", &[("1", "a"), ("2", "b"), ("3", "c")]));
    }

    #[test]
    fn conflicting_answers_and_other_students_need_confirmation() {
        let mut local = submission("s1", &[("1", "a")]);
        assert!(overwrites(&local, &submission("s1", &[("1", "b")])));
        let other = submission("s2", &[("2", "b")]);
        assert!(overwrites(&local, &other));
        merge(&mut local, &other);
        assert_eq!(local, other);
    }
}
