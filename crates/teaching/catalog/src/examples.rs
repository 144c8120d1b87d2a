//! The reading order of the lessons.

use quorate_builtin_lessons::{CatalogExample, examples_of};

use crate::entries;

/// Returns all examples outside the course: by protocol, then comparisons and incidents.
pub fn examples() -> impl Iterator<Item = CatalogExample> {
    let others = [CatalogExample::COMPARISON, CatalogExample::INCIDENT];
    entries().map(|entry| entry.id).chain(others).flat_map(examples_of)
}

/// Returns the next example in reading order. The course is a sequence of its own.
#[must_use]
pub fn next_example(current: CatalogExample) -> Option<CatalogExample> {
    let is_other = |other: &CatalogExample| other.file.name != current.file.name;
    if current.group == CatalogExample::COURSE {
        return examples_of(current.group).skip_while(is_other).nth(1);
    }
    examples().skip_while(is_other).skip(1).find(CatalogExample::is_listed)
}
