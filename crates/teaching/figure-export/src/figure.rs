//! The description of a figure, and its defaults.

use quorate_catalog::diagrams;
use quorate_core::staging::{CLUSTER_PANEL, Staging};
use quorate_core::time::{MILLISECOND, SECOND};
use quorate_core::{Language, Tick, tr};
use quorate_diagram::{LessonPicture, LessonPictureOptions};
use quorate_lesson::RunSide;
use quorate_player::{Mode, PaceChoice, Player, skip_idle_start};
use quorate_simulator::{MessageFilter, Timeline};

use crate::caption::Caption;
use crate::space_time;

/// What a figure shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum View {
    /// A lesson step's panels, or the main view and the main table of any other run.
    Screen,
    /// The cluster view, or the protocol's panel with this ID.
    Panel(String),
    /// All of the protocol's panels.
    AllPanels,
    /// The space-time diagram of the range.
    SpaceTime,
}

impl View {
    /// The name in URLs and in the CLI.
    #[must_use]
    pub fn id(&self) -> &str {
        match self {
            Self::Screen => "screen",
            Self::Panel(id) => id,
            Self::AllPanels => "all",
            Self::SpaceTime => "space-time",
        }
    }

    /// The views that exist at the player's current moment, with their titles.
    #[must_use]
    pub fn available(player: &Player, language: Language) -> Vec<(Self, String)> {
        let mut views = vec![
            (Self::Screen, tr!(language, "As on screen").to_owned()),
            (Self::Panel(CLUSTER_PANEL.to_owned()), tr!(language, "Cluster view").to_owned()),
        ];
        let staging = player.scene(RunSide::First).staging;
        let options = LessonPictureOptions { language, staging, ..Default::default() };
        for session in player.sessions() {
            let describe = diagrams(session.meta().id);
            let panels = LessonPicture::panel_titles(describe, session.timeline(), &options);
            let panels = panels.into_iter().map(|(id, title)| (Self::Panel(id), title));
            let mut own: Vec<_> = panels.collect();
            // Thousands of lanes would be unreadable.
            if !session.uses_grid_view() {
                own.push((Self::SpaceTime, tr!(language, "Space-time diagram").to_owned()));
            }
            own.push((Self::AllPanels, tr!(language, "All protocol diagrams").to_owned()));
            own.retain(|(view, _)| views.iter().all(|it| it.0.id() != view.id()));
            views.extend(own);
        }
        views
    }
}

/// The description of a picture. A still shows the player's current moment, except that the
/// space-time diagram always shows the range.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Figure {
    /// What is shown.
    pub view: View,
    /// The first and the last tick, or `None` for a [default](Self::window) that suits the view.
    pub range: Option<(Tick, Tick)>,
    /// The numbers of the first and the last step, if the figure [has steps](Self::has_steps).
    pub steps: (usize, usize),
    /// True if an animation plays at twice the guided pace.
    pub is_fast: bool,
    /// Replaces the step's text or the narration. An empty caption is omitted.
    pub caption: Option<String>,
    /// The message kinds that the space-time diagram omits, as in [`MessageFilter`].
    pub hidden_kinds: u64,
    /// The language of the labels and the caption.
    pub language: Language,
    /// The URL of the site for the source line, which may be empty.
    pub site: String,
}

impl Figure {
    /// Describes what the player shows.
    #[must_use]
    pub fn new(player: &Player, language: Language, site: String) -> Self {
        let step = player.progress().0.max(1);
        let hidden_kinds = MessageFilter::default_kinds(player.session(RunSide::First).meta());
        let (view, steps) = (View::Screen, (step, step));
        let is_fast = player.pace() == PaceChoice::GuidedDouble;
        Self { view, range: None, steps, is_fast, caption: None, hidden_kinds, language, site }
    }

    /// True if an animation plays the steps of a lesson, rather than a range of time.
    #[must_use]
    pub fn has_steps(&self, player: &Player) -> bool {
        player.mode() == Mode::Lesson && self.view != View::SpaceTime
    }

    /// The range. By default, it is the run so far, from where the view has something to show. The
    /// default is in whole milliseconds, so that a user can type it.
    #[must_use]
    pub fn window(&self, player: &Player) -> (Tick, Tick) {
        if let Some(range) = self.range {
            return range;
        }
        let session = player.session(RunSide::First);
        let now = session.clock();
        let (from, to) = match &self.view {
            // Nothing has happened yet, but an exercise must not reveal what will.
            _ if now == 0 && player.mode() != Mode::Exercise => (0, SECOND),
            View::SpaceTime => space_time::latest_exchange(session, self.hidden_kinds),
            // Replaying thousands of nodes would block the page.
            _ if session.uses_grid_view() => (0, now),
            View::Panel(id) if id != CLUSTER_PANEL => {
                (first_appearance(session.timeline().clone(), id), now)
            }
            _ => match skip_idle_start(session.scenario()).end {
                Some(start) if start.tick < now => (start.tick, now),
                _ => (0, now),
            },
        };
        (from - from % MILLISECOND, to.next_multiple_of(MILLISECOND))
    }

    /// The caption of a still as plain text.
    #[must_use]
    pub fn caption_text(&self, player: &Player) -> String {
        Caption::new(self, player).plain(self.language)
    }
}

/// Bisects the past for the millisecond in which a panel appears.
fn first_appearance(mut timeline: Timeline, id: &str) -> Tick {
    let describe = diagrams(timeline.world().setup().protocol.meta().id);
    let (mut low, mut high) = (0, timeline.clock().div_ceil(MILLISECOND));
    // Most panels exist from the start, so try that first.
    let mut probe = 0;
    while low < high {
        timeline.seek(probe * MILLISECOND, u64::MAX);
        let ids = LessonPicture::panel_ids(describe, &timeline, &Staging::default());
        if ids.iter().any(|it| it == id) {
            high = probe;
        } else {
            low = probe + 1;
        }
        probe = low.midpoint(high);
    }
    high * MILLISECOND
}
