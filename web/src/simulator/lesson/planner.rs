//! Plans the layout of each step before playback reaches it.

use quorate_catalog::diagrams;
use quorate_core::Language;
use quorate_core::staging::Highlight;
use quorate_diagram::{LessonLayout, LessonPictureOptions, PanelDemands, Size};
use quorate_lesson::Storyboard;
use quorate_player::{Player, Session};
use quorate_scenario::Scenario;
use quorate_scenario::limits::TIME_MAX;
use quorate_simulator::Timestamp;

use crate::session::SessionHandle;

/// The inputs of a layout.
#[derive(PartialEq)]
struct Key {
    step: usize,
    size: Size,
    language: Language,
    is_paused: bool,
    tab: Option<String>,
    highlights: Vec<Highlight>,
}

/// Plays a copy of a lesson to its end, and keeps the current step's layout.
pub(super) struct Planner {
    session: SessionHandle,
    /// `None` in the grid view, where the copy would be as expensive as playback itself.
    storyboard: Option<Storyboard>,
    key: Option<Key>,
    layout: Option<LessonLayout>,
}

impl Planner {
    pub(super) fn new(session: &SessionHandle) -> Self {
        let is_small = !session.read(Session::uses_grid_view);
        let lesson = session.player(Player::lesson).filter(|it| is_small && it.is_staged());
        let storyboard = lesson.map(|lesson| {
            let end = Some(Timestamp::at(TIME_MAX));
            Storyboard::new(
                &lesson,
                &Scenario { end, ..session.player(Player::unchanged_scenario) },
            )
        });
        Self { session: session.clone(), storyboard, key: None, layout: None }
    }

    /// Returns `None` for a lesson without panels, whose layout does not depend on its content.
    pub(super) fn layout(
        &mut self,
        step: usize,
        options: LessonPictureOptions<'_>,
    ) -> Option<&LessonLayout> {
        let LessonPictureOptions { size, language, is_paused, tab, highlights, .. } = options;
        let (tab, highlights) = (tab.map(str::to_owned), highlights.to_vec());
        let key = Some(Key { step, size, language, is_paused, tab, highlights });
        if self.key != key {
            self.key = key;
            self.layout = self.plan(step, options);
        }
        self.layout.as_ref()
    }

    fn plan(&mut self, step: usize, options: LessonPictureOptions<'_>) -> Option<LessonLayout> {
        let lesson = self.session.player(Player::lesson).filter(|it| it.is_staged())?;
        let describe = diagrams(self.session.read(Session::meta).id);
        LessonLayout::for_step(&|it| lesson.scene(it), step, options, &mut |step, options| {
            let Some(storyboard) = &mut self.storyboard else {
                return self.session.read(|it| PanelDemands::new(describe, it.timeline(), options));
            };
            storyboard.seek_step(step);
            let run = &storyboard.timelines()[usize::from(options.is_second)];
            PanelDemands::new(describe, run, options)
        })
    }
}
