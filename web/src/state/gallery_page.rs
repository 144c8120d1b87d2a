//! The pages under `#/gallery`. [`Route`] stores their path as a string, which keeps this code out
//! of the main chunk.

use super::{Route, fragment_settings};

/// A gallery category.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Category {
    Learn,
    Lecture,
    Incidents,
    Compare,
    InjectBug,
    Exercises,
}

/// A page of the gallery.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum GalleryPage<'a> {
    /// The examples in a category.
    Category(Category),
    /// The list of injectable bugs, scrolled to the given bug.
    Rule { protocol: &'a str, bug: &'a str },
    /// A protocol's reference page, scrolled to a bug unless `bug` is empty.
    Protocol { protocol: &'a str, bug: &'a str },
    /// A protocol's reference page, scrolled to a section.
    Section { protocol: &'a str, section: &'a str },
    /// The table that compares the main protocols.
    Table,
    /// The list of concepts.
    Concepts,
    /// The entry for the concept with this ID.
    Concept(&'a str),
    /// The common questions and misconceptions.
    Faq,
    /// The page of the incident with this ID.
    Incident(&'a str),
    /// The gradebook with no assignment open, in which it grades standalone exercises.
    Grading,
    /// The protocol families, with the lessons of the protocol that has this ID.
    Lessons(&'a str),
    /// The search results.
    Search,
    /// The page of the manual with this name.
    Manual(&'a str),
}

impl Category {
    const ALL: [Self; 6] = [
        Self::Learn,
        Self::Lecture,
        Self::Incidents,
        Self::Compare,
        Self::InjectBug,
        Self::Exercises,
    ];

    const fn path(self) -> &'static str {
        match self {
            Self::Learn => "",
            Self::Lecture => "/lectures",
            Self::Incidents => "/incidents",
            Self::Compare => "/compare",
            Self::InjectBug => "/rules",
            Self::Exercises => "/exercises",
        }
    }
}

impl<'a> GalleryPage<'a> {
    /// The gallery page for a route, or `None` if there is no such page.
    pub(crate) fn from_route(route: &'a Route) -> Option<Self> {
        let Route::Gallery(path) = route else { return None };
        let path = path.split('?').next()?;
        match *path.split('/').collect::<Vec<_>>() {
            ["", "rules", protocol, bug] => Some(Self::Rule { protocol, bug }),
            ["", "protocol", protocol] => Some(Self::Protocol { protocol, bug: "" }),
            ["", "protocol", protocol, bug] => Some(Self::Protocol { protocol, bug }),
            ["", "protocol", protocol, "section", section] => {
                Some(Self::Section { protocol, section })
            }
            ["", "lessons", protocol] => Some(Self::Lessons(protocol)),
            ["", "search"] => Some(Self::Search),
            ["", "manual", ..] => path.strip_prefix("/manual/").map(Self::Manual),
            ["", "table"] => Some(Self::Table),
            ["", "concepts"] => Some(Self::Concepts),
            ["", "concepts", id] => Some(Self::Concept(id)),
            ["", "faq"] => Some(Self::Faq),
            ["", "incident", id] => Some(Self::Incident(id)),
            ["", "class"] => Some(Self::Grading),
            _ => Category::ALL
                .into_iter()
                .find(|category| category.path() == path)
                .map(Self::Category),
        }
    }

    /// The route to this page.
    pub(crate) fn route(self) -> Route {
        Route::Gallery(self.path())
    }

    /// The route to this page with a parameter, whose value must be safe in a URL.
    pub(crate) fn route_with(self, name: &str, value: &str) -> Route {
        Route::Gallery(format!("{}?{name}={value}", self.path()))
    }

    /// The decoded value of a gallery route's parameter.
    pub(crate) fn parameter(route: &Route, name: &str) -> Option<String> {
        let Route::Gallery(path) = route else { return None };
        fragment_settings(path).find(|it| it.0 == name).map(|(_, value)| value)
    }

    fn path(self) -> String {
        match self {
            Self::Category(category) => category.path().to_owned(),
            Self::Rule { protocol, bug } => format!("/rules/{protocol}/{bug}"),
            Self::Protocol { protocol, bug: "" } => format!("/protocol/{protocol}"),
            Self::Protocol { protocol, bug } => format!("/protocol/{protocol}/{bug}"),
            Self::Section { protocol, section } => {
                format!("/protocol/{protocol}/section/{section}")
            }
            Self::Table => "/table".to_owned(),
            Self::Concepts => "/concepts".to_owned(),
            Self::Concept(id) => format!("/concepts/{id}"),
            Self::Faq => "/faq".to_owned(),
            Self::Incident(id) => format!("/incident/{id}"),
            Self::Grading => "/class".to_owned(),
            Self::Lessons(protocol) => format!("/lessons/{protocol}"),
            Self::Search => "/search".to_owned(),
            Self::Manual(name) => format!("/manual/{name}"),
        }
    }

    /// The URL fragment for this page.
    pub(crate) fn fragment(self) -> String {
        self.route().fragment()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_page_round_trips_through_its_url() {
        let pages = [
            GalleryPage::Rule { protocol: "some", bug: "s1" },
            GalleryPage::Protocol { protocol: "some", bug: "" },
            GalleryPage::Protocol { protocol: "some", bug: "s1" },
            GalleryPage::Section { protocol: "some", section: "costs" },
            GalleryPage::Table,
            GalleryPage::Concepts,
            GalleryPage::Concept("quorums"),
            GalleryPage::Incident("system-12"),
            GalleryPage::Faq,
            GalleryPage::Grading,
            GalleryPage::Lessons("some"),
            GalleryPage::Search,
            GalleryPage::Manual("reference/limits"),
        ];
        for page in pages.into_iter().chain(Category::ALL.map(GalleryPage::Category)) {
            assert_eq!(GalleryPage::from_route(&Route::parse(&page.fragment(), "")), Some(page));
        }
        assert_eq!(GalleryPage::from_route(&Route::parse("#/gallery/nowhere", "")), None);
    }
}
