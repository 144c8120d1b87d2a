//! Detects edited exercises when the teacher has not supplied the original.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use quorate_lesson::AssignmentKey;

use crate::Material;

/// The distinct custom assignments in a class list.
#[derive(Default)]
pub(super) struct AssignmentVersions {
    /// The number of links that contain each assignment.
    link_counts: BTreeMap<AssignmentKey, usize>,
    /// The distinct assignments for each title, most frequent first.
    by_title: BTreeMap<String, Vec<AssignmentKey>>,
}

impl AssignmentVersions {
    pub(super) fn count(assignments: impl Iterator<Item = Material>) -> Self {
        let Self { mut link_counts, mut by_title } = Self::default();
        for assignment in assignments {
            let identity = assignment.identity();
            let count = link_counts.entry(identity.clone()).or_default();
            if *count == 0 {
                by_title.entry(assignment.title().to_owned()).or_default().push(identity);
            }
            *count += 1;
        }
        for versions in by_title.values_mut() {
            versions.sort_by_key(|identity| Reverse(link_counts.get(identity).copied()));
        }
        Self { link_counts, by_title }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.link_counts.is_empty()
    }

    /// True if another assignment with the same title was submitted at least as often.
    pub(super) fn has_rival(&self, submitted: &Material) -> bool {
        let identity = submitted.identity();
        let mut versions = self.by_title.get(submitted.title()).into_iter().flatten();
        let rival = versions.find(|it| **it != identity);
        rival.is_some_and(|it| self.link_counts.get(it) >= self.link_counts.get(&identity))
    }
}
