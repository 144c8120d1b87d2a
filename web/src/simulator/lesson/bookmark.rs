//! Remembers where in the course the reader last did some work.

use quorate_catalog::{Activity, ActivityKind, CatalogExample, Place, example};

use super::week::{find_place, place_in_week};
use crate::navigation::{assignment_item, route_to_example};
use crate::platform::browser::{load_from_storage, save_to_storage};
use crate::state::{CompletedLessons, with_setting};

/// The value is the activity's name, a space and its URL fragment.
const STORAGE_KEY: &str = quorate_assignment::backup::keys::BOOKMARK;

/// The activity from which *Continue* goes on.
pub(crate) struct Bookmark {
    /// A lesson, such as `learn/log`, or a solved exercise or lab step.
    name: String,
    /// The URL fragment, with the week and the class, and the step of an unfinished lesson.
    pub(crate) fragment: String,
}

impl Bookmark {
    pub(crate) fn load() -> Option<Self> {
        Self::parse(&load_from_storage(STORAGE_KEY)?)
    }

    fn parse(stored: &str) -> Option<Self> {
        let (name, fragment) = stored.split_once(' ')?;
        let bookmark = Self { name: name.to_owned(), fragment: fragment.to_owned() };
        let exists = example(name).is_some() || bookmark.place().is_some();
        (exists && fragment.starts_with("#/")).then_some(bookmark)
    }

    /// Moves the bookmark to the open activity, if the reader has opened it as part of the course.
    pub(crate) fn move_to(name: &str, step_number: Option<usize>) {
        let Some(fragment) = fragment_in_course(name) else { return };
        let step = step_number.map(|number| number.to_string());
        let fragment = with_setting(&fragment, "stop", step.as_deref());
        save_to_storage(STORAGE_KEY, &format!("{name} {fragment}"));
    }

    /// Returns the bookmarked lesson, unless the reader has finished it.
    pub(crate) fn unfinished_lesson(&self, completed: &CompletedLessons) -> Option<CatalogExample> {
        if completed.contains(&self.name) { None } else { example(&self.name) }
    }

    /// Returns the activity's place in its week, or `None` in the introduction.
    pub(crate) fn place(&self) -> Option<Place> {
        find_place(&self.name, &self.fragment)
    }
}

/// Returns the URL fragment of an activity that is open as part of a week or a chapter.
fn fragment_in_course(name: &str) -> Option<String> {
    if assignment_item().is_some() {
        return None;
    }
    if let Some(place) = place_in_week(name) {
        return Some(place.fragment());
    }
    let lesson = example(name)?;
    Activity { kind: ActivityKind::Lesson, name: lesson.file.name }.chapter()?;
    Some(route_to_example(lesson).fragment())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finished_work_keeps_its_week_but_only_an_unfinished_lesson_is_resumed() {
        let completed = CompletedLessons::parse("learn/votes");
        for (stored, week, is_resumed) in [
            ("learn/terms #/learn/terms?stop=2", None, true),
            ("learn/terms #/learn/terms?week=9&stop=2", Some(9), true),
            ("learn/votes #/learn/votes?week=9", Some(9), false),
            ("exercise/forgotten-vote #/lab?preset=exercise/forgotten-vote&week=9", Some(9), false),
        ] {
            let bookmark = Bookmark::parse(stored).expect(stored);
            assert_eq!(bookmark.place().map(|place| place.week.number), week, "{stored}");
            assert_eq!(bookmark.unfinished_lesson(&completed).is_some(), is_resumed, "{stored}");
        }
        for stored in ["learn/gone #/learn", "learn/terms a", ""] {
            assert!(Bookmark::parse(stored).is_none(), "{stored}");
        }
    }
}
