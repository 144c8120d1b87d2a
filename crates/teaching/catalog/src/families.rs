//! The protocol families in `content/families.toml`.

use quorate_core::{Language, Phrase};

use crate::{CatalogExample, Entry, Sketch};

/// All families, in display order.
pub static FAMILY_GROUPS: &[FamilyGroup] = include!(concat!(env!("OUT_DIR"), "/families.rs"));
static LEVELS: &[(&str, [&str; 2])] = include!(concat!(env!("OUT_DIR"), "/levels.rs"));

/// A row of families.
#[derive(Debug)]
pub struct FamilyGroup {
    /// The heading.
    pub title: &'static Phrase<0>,
    /// The families.
    pub families: &'static [Family],
}

/// Protocols that solve the same problem, or are variants of one algorithm.
#[derive(Debug)]
pub struct Family {
    /// The name.
    pub title: &'static Phrase<0>,
    /// A few words on what the family contains.
    pub summary: &'static Phrase<0>,
    /// The thumbnail.
    pub sketch: Sketch,
    /// The first step of the family's guided lab, as `LAB/STEP`.
    pub lab: Option<&'static str>,
    /// The ID of the family's section in the FAQ.
    pub anchor: &'static str,
    /// The protocol IDs.
    pub protocols: &'static [&'static str],
}

/// Returns the families of all groups.
pub fn families() -> impl Iterator<Item = &'static Family> {
    FAMILY_GROUPS.iter().flat_map(|group| group.families)
}

impl Family {
    /// Returns the protocols that have a lesson.
    pub fn subjects(&self) -> impl Iterator<Item = Entry> + use<> {
        let subjects = self.protocols.iter().filter_map(|id| Entry::find(id));
        subjects.filter(|subject| subject.lessons().next().is_some())
    }
}

impl Entry {
    /// Returns the IDs of the first intermediate and first advanced lesson, if there are levels.
    #[must_use]
    pub fn level_starts(self) -> Option<[&'static str; 2]> {
        LEVELS.iter().find(|(id, _)| *id == self.id).map(|(_, starts)| *starts)
    }
}

/// A lesson's title and protocol, because lessons on different protocols can share a title.
#[must_use]
pub fn full_title(lesson: CatalogExample, language: Language) -> String {
    let title = lesson.title().as_str(language);
    match Entry::find(lesson.group).map(|it| it.title().as_str(language)) {
        Some(protocol) if !title.to_lowercase().contains(&protocol.to_lowercase()) => {
            format!("{title} · {protocol}")
        }
        _ => title.to_owned(),
    }
}
