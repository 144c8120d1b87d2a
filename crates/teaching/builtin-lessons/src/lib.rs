//! # The built-in lessons
//!
//! This crate depends on no protocol, and no protocol depends on it. Editing a lesson therefore
//! compiles no protocol, and the web app can resolve a lesson's name before it has loaded one.

mod text_file;

use std::sync::{Mutex, PoisonError};

use quorate_core::Phrase;
use quorate_lesson::LessonContent;

pub use text_file::TextFile;

/// The index of all lessons. Those of one group are in reading order.
pub static EXAMPLES: &[CatalogExample] = include!(concat!(env!("OUT_DIR"), "/examples.rs"));
// The web app downloads a table with everything that it refers to, and only lists need these.
static TITLES: &[&Phrase<0>] = include!(concat!(env!("OUT_DIR"), "/titles.rs"));
static SUMMARIES: &[&Phrase<0>] = include!(concat!(env!("OUT_DIR"), "/summaries.rs"));
static KEYWORDS: &[(usize, usize, &str)] = include!(concat!(env!("OUT_DIR"), "/keywords.rs"));
static RELATED: &[(usize, &str)] = include!(concat!(env!("OUT_DIR"), "/related.rs"));

/// The lessons that have been read, by position.
static LESSONS: Mutex<Vec<Option<&LessonContent>>> = Mutex::new(Vec::new());

/// A built-in scenario with its lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CatalogExample {
    /// A protocol ID, or one of this type's constants.
    pub group: &'static str,
    /// The ID within the group, such as `partition`.
    pub id: &'static str,
    /// The example's place in the gallery.
    pub listing: Listing,
    /// The playback speed, as the ratio of simulated time to real time. `None` selects the default.
    pub speed: Option<(u32, u32)>,
    /// The number of steps.
    pub step_count: usize,
    /// The compiled lesson, a blank line, and the scenario.
    pub file: TextFile,
    protocols: &'static str,
    position: usize,
}

/// The place of an example in the gallery.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Listing {
    /// One of the two or three lessons to take first.
    Essential,
    /// Listed after the essential lessons.
    Regular,
    /// Reachable only through a link.
    Unlisted,
}

/// Looks up an example by name.
#[must_use]
pub fn example(name: &str) -> Option<CatalogExample> {
    EXAMPLES.iter().copied().find(|example| example.file.name == name.trim())
}

/// Returns the examples of a protocol or another group, in reading order.
pub fn examples_of(group: &str) -> impl Iterator<Item = CatalogExample> + Clone {
    EXAMPLES.iter().copied().filter(move |example| example.group == group)
}

impl CatalogExample {
    /// The group for examples that run two protocols side by side.
    pub const COMPARISON: &str = "vs";
    /// The group for examples that replay a publicly reported incident.
    pub const INCIDENT: &str = "incident";
    /// The group for the lessons of the introductory course.
    pub const COURSE: &str = "learn";
    /// The group for the protocol with which the editor opens.
    pub const EDITOR: &str = "editor";

    /// False if the example is reachable only through a link.
    #[must_use]
    pub fn is_listed(&self) -> bool {
        self.listing != Listing::Unlisted
    }

    /// Returns the name used in URLs and the CLI: `GROUP/ID`.
    #[must_use]
    pub fn name(&self) -> String {
        self.file.name.to_owned()
    }

    /// The title.
    #[must_use]
    pub fn title(&self) -> &'static Phrase<0> {
        TITLES[self.position]
    }

    /// The introduction, which withholds the outcome.
    #[must_use]
    pub fn summary(&self) -> &'static Phrase<0> {
        SUMMARIES[self.position]
    }

    /// The search terms, each with the number of the step that it names, or 0 for the lesson.
    pub fn keywords(self) -> impl Iterator<Item = (usize, &'static str)> {
        let lists = KEYWORDS.iter().filter(move |it| it.0 == self.position);
        lists.flat_map(|(_, step, words)| words.split(',').map(|word| (*step, word)))
    }

    /// The names of the lessons and exercises that the takeaway refers to.
    pub fn related(self) -> impl Iterator<Item = &'static str> {
        RELATED.iter().filter(move |it| it.0 == self.position).map(|it| it.1)
    }

    /// The IDs of the scenario's protocols. The ID is `custom` if the scenario contains the code.
    pub fn protocols(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.protocols.split(' ')
    }

    /// Returns the scenario if [`Self::file`] is available.
    #[must_use]
    pub fn try_script(&self) -> Option<&'static str> {
        Some(self.file.get()?.split_once("\n\n")?.1)
    }

    /// Returns the lesson if [`Self::file`] is available.
    #[must_use]
    pub fn try_lesson(&self) -> Option<&'static LessonContent> {
        let mut lessons = LESSONS.lock().unwrap_or_else(PoisonError::into_inner);
        lessons.resize(EXAMPLES.len(), None);
        if lessons[self.position].is_none() {
            let (text, _) = self.file.get()?.split_once("\n\n")?;
            let lesson = LessonContent::from_compiled(self.name(), text)?;
            lessons[self.position] = Some(Box::leak(Box::new(lesson)));
        }
        lessons[self.position]
    }
}

/// The production site lacks these methods, so its code cannot forget that a file may be missing.
#[cfg(not(feature = "split"))]
impl CatalogExample {
    /// The scenario in script form.
    #[must_use]
    pub fn script(&self) -> &'static str {
        self.try_script().expect("the build should embed every scenario")
    }

    /// The lesson.
    #[must_use]
    pub fn lesson(&self) -> &'static LessonContent {
        self.try_lesson().expect("the build should validate every lesson")
    }
}
