//! Saves the user's answers and solutions to local storage, if available. Also reports them to the
//! host page when the app is embedded.

use std::cell::RefCell;

use serde::Serialize;
use yew::Callback;

use crate::platform::browser::{load_from_storage, save_to_storage};
use crate::state::CompletedLessons;

const STORAGE_KEY: &str = quorate_assignment::backup::keys::RESULTS;

/// An answered question or solved exercise. `name` identifies the lesson or exercise. Question and
/// answer numbers start at 1.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(crate) enum Achievement {
    Answered { name: String, question: usize, answer: usize, right: bool },
    Solved { name: String, actions: usize, link: String },
}

thread_local! {
    static LISTENER: RefCell<Callback<Achievement>> = RefCell::new(Callback::noop());
}

/// Sets the listener that is notified of subsequent achievements.
pub(crate) fn on_achievement(listener: Callback<Achievement>) {
    LISTENER.set(listener);
}

/// Saves an achievement and notifies the listener.
pub(crate) fn record_achievement(achievement: &Achievement) {
    save_achievement(achievement);
    notify_achievement(achievement);
}

/// Notifies the listener of an achievement.
pub(crate) fn notify_achievement(achievement: &Achievement) {
    LISTENER.with_borrow(Callback::clone).emit(achievement.clone());
}

/// Saves an achievement, replacing any earlier result for the same task.
pub(crate) fn save_achievement(achievement: &Achievement) {
    let (task, result) = match achievement {
        Achievement::Answered { name, question, right, .. } => {
            (format!("{name} #{question}"), if *right { "right" } else { "wrong" })
        }
        Achievement::Solved { name, link, .. } => (name.clone(), link.as_str()),
    };
    let stored = StoredProgress::load().0;
    let others: String =
        stored.split_inclusive('\n').filter(|line| !is_entry_for(line, &task)).collect();
    save_to_storage(STORAGE_KEY, &format!("{others}{task}\t{result}\n"));
}

/// Ticks a built-in lesson.
pub(super) fn save_completion(name: &str) {
    let mut completed = completed_lessons();
    completed.add(name);
    save_to_storage(CompletedLessons::STORAGE_KEY, &completed.encode());
}

/// Reads the finished lessons from local storage.
pub(crate) fn completed_lessons() -> CompletedLessons {
    CompletedLessons::parse(&load_from_storage(CompletedLessons::STORAGE_KEY).unwrap_or_default())
}

/// Saved progress, with one line per task: the name, a tab and the result.
#[derive(Default)]
pub(crate) struct StoredProgress(String);

impl StoredProgress {
    pub(crate) fn load() -> Self {
        Self(load_from_storage(STORAGE_KEY).unwrap_or_default())
    }

    /// Returns true if the named exercise has been solved.
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.solution(name).is_some()
    }

    /// Returns the link to the stored solution of the named exercise.
    pub(crate) fn solution(&self, name: &str) -> Option<&str> {
        self.0.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('\t'))
    }
}

fn is_entry_for(line: &str, task: &str) -> bool {
    line.split('\t').next() == Some(task)
}
