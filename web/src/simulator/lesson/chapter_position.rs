//! The step count of the course, which the outline shows and the announcer speaks.

use quorate_catalog::{COURSE, CatalogExample, Chapter, example};
use quorate_player::Player;

use crate::session::SessionHandle;

/// The reader's place in a chapter. Steps are counted from 1, across all of its lessons.
#[derive(Clone, Copy)]
pub(crate) struct ChapterPosition {
    pub(crate) chapter: &'static Chapter,
    pub(crate) step: usize,
    pub(crate) steps: usize,
}

impl ChapterPosition {
    /// Uses the session rather than the route, which changes before the next lesson has opened.
    pub(crate) fn of(session: &SessionHandle) -> Option<Self> {
        let (reached, _) = session.player(Player::progress);
        let current = example(session.player(Player::lesson)?.content().name.as_deref()?)?;
        let chapter =
            COURSE.chapter_of(current.id).filter(|_| current.group == CatalogExample::COURSE)?;
        let earlier = chapter.examples().take_while(|it| it.id != current.id);
        let step = earlier.map(|it| it.step_count).sum::<usize>() + reached.max(1);
        Some(Self { chapter, step, steps: chapter.examples().map(|it| it.step_count).sum() })
    }
}
