//! What the reader has finished, for every list of the course.

use quorate_catalog::{Activity, ActivityKind, Chapter};

use crate::drafts;
use crate::simulator::lesson::{StoredProgress, completed_lessons};
use crate::state::CompletedLessons;

/// The default is a reader who has finished nothing, as the teacher's outline shows.
#[derive(Default)]
pub(super) struct Progress {
    pub(super) lessons: CompletedLessons,
    exercises: StoredProgress,
    counts_labs: bool,
}

impl Progress {
    pub(super) fn load() -> Self {
        Self { lessons: completed_lessons(), exercises: StoredProgress::load(), counts_labs: true }
    }

    pub(super) fn is_done(&self, Activity { kind, name }: Activity) -> bool {
        match kind {
            ActivityKind::Lesson => self.lessons.contains(name),
            ActivityKind::Exercise => self.exercises.contains(name),
            ActivityKind::LabStep => self.counts_labs && drafts::has_passed_in_this_release(name),
        }
    }

    pub(super) fn has_finished(&self, chapter: &Chapter) -> bool {
        chapter.is_complete(&Vec::from_iter(self.lessons.names()))
    }
}
