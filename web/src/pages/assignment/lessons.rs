//! Shares the completion of built-in lessons between assignments and the rest of the app.

use quorate_assignment::{Activity, Answer, Progress, Task};
use quorate_core::Language;

use super::CATALOG;
use crate::platform::browser::{load_from_storage, save_to_storage};
use crate::state::CompletedLessons;

fn completed() -> CompletedLessons {
    CompletedLessons::parse(&load_from_storage(CompletedLessons::STORAGE_KEY).unwrap_or_default())
}

/// Returns the answer to a task if it is a lesson that the student has finished anywhere.
pub(super) fn stored_answer(task: &Task) -> Option<Answer> {
    matches!(&task.activity, Some(Activity::Example(name)) if completed().contains(name))
        .then(|| Answer { finished: true, ..Answer::default() })
}

/// Forgets the assignment's lessons that `progress` has not finished, so that the next student at
/// a shared computer gets no credit for them. Called when the work is replaced or reset.
pub(super) fn forget_unfinished(Progress { copy, submission, .. }: &Progress) {
    let mut lessons = completed();
    for task in copy.tasks("", &CATALOG, Language::default()).unwrap_or_default() {
        if let Some(Activity::Example(name)) = &task.activity
            && !submission.answers.get(&task.id).is_some_and(|answer| answer.finished)
        {
            lessons.remove(name);
        }
    }
    save_to_storage(CompletedLessons::STORAGE_KEY, &lessons.encode());
}

/// Returns another student's backup without the completion of this assignment's lessons.
pub(super) fn omit_from_backup(backup: &str, progress: &Progress) -> String {
    let mut lines = Vec::from_iter(backup.trim_start_matches('\u{feff}').lines());
    for task in progress.copy.tasks("", &CATALOG, Language::default()).unwrap_or_default() {
        if let Some(Activity::Example(name)) = &task.activity {
            lines.retain(|line| !line.starts_with(&format!("{name}\t")));
        }
    }
    lines.join("\n")
}
