//! Leads a student through the weeks of the course, and on from one week to the next.

use quorate_catalog::{ActivityKind, BuiltinExercise, Place, WeekSelection, example};
use quorate_core::{Language, text, tr};

use crate::navigation::assignment_item;
use crate::platform::browser;
use crate::state::fragment_settings;

/// Returns the place of a lesson, an exercise or a lab step in the week that the URL names.
pub(crate) fn place_in_week(name: &str) -> Option<Place> {
    find_place(name, &browser::fragment()).filter(|_| assignment_item().is_none())
}

fn find_place(name: &str, fragment: &str) -> Option<Place> {
    let option = |name| fragment_settings(fragment).find(|it| it.0 == name).map(|it| it.1);
    let number = option("week").and_then(|it| it.parse().ok());
    let class = option("weeks").and_then(|it| WeekSelection::parse(&it));
    Place::find(name, number, class)
}

/// Returns the week's number and title.
pub(crate) fn week_title(place: Place, language: Language) -> String {
    let label = place.week_label().render(language);
    [label.as_str(), place.week.title.as_str(language)].join(tr!(language, ": "))
}

/// Returns the URL fragment and the title of what follows a place. The last leads to the outline.
pub(crate) fn next_in_course(place: Place, language: Language) -> (String, String) {
    let Some(next) = place.next() else {
        return (place.outline_fragment(), tr!(language, "Back to the course").to_owned());
    };
    let title = if next.week.number == place.week.number {
        activity_title(next, language)
    } else {
        Some(week_title(next, language))
    };
    (next.fragment(), title.unwrap_or_default())
}

/// Returns the title of a lesson, or the kind and title of an exercise or a lab.
pub(crate) fn activity_title(place: Place, language: Language) -> Option<String> {
    let name = place.activity().name;
    let title = match place.activity().kind {
        ActivityKind::Lesson => example(name)?.title().text(),
        ActivityKind::Exercise => {
            text!("Exercise: {title}", title = BuiltinExercise::from_name(name)?.title)
        }
        ActivityKind::LabStep => text!("Lab: {title}", title = place.week.lab.as_ref()?.title),
    };
    Some(title.render(language))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A compatibility record of release 1.2.0. Add new cases, but never change existing ones.
    #[test]
    fn released_week_options_select_the_same_weeks() {
        for (fragment, week, following_week) in [
            ("#/learn/failover?week=9", 9, 10),
            ("#/learn/failover?stop=2&week=9&weeks=1-6,9,12", 9, 12),
        ] {
            let place = find_place("learn/failover", fragment).expect(fragment);
            assert_eq!(place.week.number, week, "{fragment}");
            let mut later = std::iter::successors(Some(place), |it| it.next());
            let next = later.find(|it| it.week.number != week).expect(fragment);
            assert_eq!(next.week.number, following_week, "{fragment}");
        }
        assert!(find_place("learn/failover", "#/learn/failover").is_none());
    }
}
