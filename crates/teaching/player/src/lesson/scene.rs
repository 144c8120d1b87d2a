//! What the picture of a lesson shows at the playback position.

use quorate_core::staging::{CLUSTER_PANEL, ClusterDetail, Highlight, Staging};
use quorate_lesson::RunSide;
use quorate_simulator::{Group, PropertyStatus};

use crate::{Mode, Player};

/// The direction of one run's picture. Outside lessons, it is empty.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Scene {
    /// The index of the step that the staging belongs to.
    pub step: usize,
    /// The panels, messages and details to show.
    pub staging: Staging,
    /// The parts to mark.
    pub highlights: Vec<Highlight>,
    /// The nodes of a step that has no highlights.
    pub subjects: Group,
    /// True while the lesson is paused at a step, a question or a task.
    pub is_paused: bool,
}

impl Player {
    /// True if a lesson is active and its scene has more than the cluster view.
    pub fn scene_has_diagrams(&self) -> bool {
        self.mode() == Mode::Lesson && self.scene(RunSide::First).staging.panels != [CLUSTER_PANEL]
    }

    /// The nodes at which the cluster view marks a violated property.
    pub fn marked_violations(&self, side: RunSide) -> Group {
        let (scene, session) = (self.scene(side), self.session(side));
        // A step at time zero may ask why the initial state is unreachable, and the marks would
        // reveal the answer.
        if scene.is_paused && session.clock() == 0 || scene.staging.hides(ClusterDetail::Notes) {
            return Group::default();
        }
        let verdicts = session.world().verdicts().iter();
        let violated = verdicts.filter(|verdict| verdict.status == PropertyStatus::Violated);
        let sites = violated.filter_map(|verdict| verdict.site);
        let events = sites.filter(|site| !site.is_missed_deadline).map(|site| site.event);
        Group::new(events.filter_map(|event| session.timeline().window().find(event)?.location))
    }

    /// The scene of the current step or, during motion, of the next one. A question or task keeps
    /// the previous step's picture, because the next one could give away the answer.
    pub fn scene(&self, side: RunSide) -> Scene {
        let Some(state) = self.mode.lesson() else { return Scene::default() };
        let (reached, _) = self.progress();
        let Some(shown) = self.current_step() else {
            return Scene { step: reached, staging: state.staging(reached), ..Scene::default() };
        };
        let step =
            shown.lesson.step(shown.triggered_step.index).filter(|_| shown.blocker.is_none());
        let highlights = match step {
            Some(step) if shown.is_prompting => step.prompt_highlights.clone(),
            Some(step) => step.highlights.clone(),
            None => Vec::new(),
        };
        let has_subjects = highlights.is_empty() && !shown.is_prompting && shown.side() == side;
        Scene {
            step: reached.saturating_sub(1),
            staging: state.staging(reached.saturating_sub(1)),
            highlights,
            subjects: Group::new(shown.triggered_step.nodes.into_iter().filter(|_| has_subjects)),
            is_paused: true,
        }
    }
}
