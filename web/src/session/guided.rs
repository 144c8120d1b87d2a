//! Guided playback of a session, or of both sessions of a comparison.

use quorate_core::time::SECOND;
use quorate_core::{Language, Tick};
use quorate_lesson::{ClusterOutcome, Guide, Lull, Track};
use quorate_scenario::limits::TIME_MAX;

use super::{Session, SessionHandle, StallReason};

/// Near the time limit, a constant speed takes over, because it stops exactly at the limit.
const GUIDED_TIME_MAX: Tick = TIME_MAX - 20 * SECOND;

impl SessionHandle {
    /// True if guided playback applies to the run. A lesson has its own pace. In an exercise, even
    /// fast-forwarding would reveal what is about to happen.
    pub(crate) fn can_guide(&self) -> bool {
        let can_plan = |session: &Session| {
            session.narrative.borrow().can_plan(&session.timeline)
                && session.timeline.clock() < GUIDED_TIME_MAX
        };
        !self.has_active_lesson()
            && !self.has_exercise()
            && self.sessions().all(|side| side.read(can_plan))
    }

    /// Lets the guide move the runs.
    fn with_guide(&self, change: &dyn Fn(&mut Guide, &mut [Track<'_>]) -> bool) -> bool {
        let sides: Vec<_> = self.first().sessions().collect();
        let mut sessions: Vec<_> = sides.iter().map(|side| side.session().borrow_mut()).collect();
        let guide = &mut *self.guide().borrow_mut();
        let tracks = sessions.iter_mut().map(|session| {
            let Session { timeline, narrative, .. } = &mut **session;
            Track { timeline, narrative: narrative.get_mut() }
        });
        let result = change(guide, &mut tracks.collect::<Vec<_>>());
        for session in &mut sessions {
            session.cancel_seek();
            session.stall_reason = (!session.has_capacity()).then_some(StallReason::SizeLimit);
            session.is_blurred = guide.is_blurred();
            session.guided_revision = session.revision;
        }
        result
    }

    /// Plays `ms` of viewing time, up to the next breakpoint or prompt.
    pub(crate) fn run_guided(&self, ms: f64, language: Language, in_budget: &dyn Fn() -> bool) {
        self.stop_at_breakpoint(|| {
            self.guide().borrow_mut().language = language;
            if self.open_choice().is_none()
                && self.with_guide(&|guide, tracks| guide.advance(tracks, ms, in_budget))
            {
                self.stop_guide();
            }
            true
        });
    }

    /// Limits playback to the next sentence, or rewinds to play the previous one again. Returns
    /// whether there is anything to play.
    pub(crate) fn start_sentence(&self, forward: bool) -> bool {
        if !forward && !self.with_guide(&Guide::rewind) {
            self.go_to(Some(0));
            return false;
        }
        let left = &mut self.guide().borrow_mut().sentences_left;
        *left = Some(if forward { left.unwrap_or(0) + 1 } else { 0 });
        true
    }

    /// True while playback is limited by [`Self::start_sentence`].
    pub(crate) fn is_stepping(&self) -> bool {
        self.guide().borrow().sentences_left.is_some()
    }

    /// Ends a step, and shows the messages that fast-forwarding has hidden.
    pub(crate) fn stop_guide(&self) {
        self.guide().borrow_mut().sentences_left = None;
        self.sessions().for_each(|side| side.session().borrow_mut().is_blurred = false);
    }

    /// True if guided playback, rather than a seek or an action, led to the current state.
    pub(crate) fn was_guided_here(&self) -> bool {
        self.read(|session| session.guided_revision == session.revision)
    }

    /// Explains why guided playback shows no new sentence.
    pub(crate) fn lull(&self) -> Option<Lull> {
        self.guide().borrow().lull().filter(|_| self.was_guided_here())
    }

    /// The state of the cluster, once guided playback has nothing more to say. An exercise is not
    /// guided, so it reveals no outcome.
    pub(crate) fn outcome(&self, language: Language) -> Option<ClusterOutcome> {
        if !self.guide().borrow().has_ended() || !self.was_guided_here() || !self.can_guide() {
            return None;
        }
        Some(self.read(|it| it.read_checked_world(|world| ClusterOutcome::new(world, language))))
    }

    /// The outcome or, until there is one, the latest sentence.
    pub(crate) fn headline(&self, is_playing: bool, language: Language) -> Option<String> {
        match self.outcome(language) {
            Some(outcome) => Some(outcome.sentence(language)),
            None => Some(self.read(|it| it.narration(is_playing).pop())?.render(language)),
        }
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{DEFAULT_PROTOCOL, PROTOCOLS};
    use quorate_scenario::{Scenario, find_protocol};
    use quorate_simulator::Setup;

    use super::*;

    #[test]
    fn a_comparison_keeps_one_clock_and_narrates_both_runs() {
        let [first, second] = [0, 1].map(|index| Session::new_run(PROTOCOLS[index], 7));
        let session = SessionHandle::new(first, Some(second));
        let mut sentences = [Vec::new(), Vec::new()];
        for _ in 0..1_500 {
            session.run_guided(100.0, Language::English, &|| true);
            for (side, seen) in session.sessions().zip(&mut sentences) {
                assert_eq!(side.now().clock, session.now().clock);
                seen.extend(side.read(|it| it.narration(true)).pop().map(|line| line.text));
            }
        }
        for seen in sentences {
            assert!(seen.iter().any(|text| text.render(Language::English).starts_with("X learns")));
        }
    }

    #[test]
    fn playback_waits_at_a_prompt_without_a_hint_of_what_follows() {
        quorate_catalog::install();
        let mut topics = quorate_catalog::entries()
            .filter(|it| it.code().is_some())
            .flat_map(|topic| find_protocol(topic.id, &[]));
        let protocol = topics.find(|it| it.answer_timer().is_some()).expect("a topic with prompts");
        // The topic's opening answers for the traitor.
        let scenario = Scenario::new(Setup::new(protocol, 7));
        let session = SessionHandle::new(Session::open(scenario), None);
        for _ in 0..1_000 {
            session.run_guided(100.0, Language::English, &|| true);
        }
        assert!(session.open_choice().is_some() && !session.read(Session::is_changed));
        session.read(|it| assert_eq!(it.timeline.branch().frontier().events, it.world().events()));
    }

    #[test]
    fn an_outcome_follows_the_last_sentence_except_in_an_exercise() {
        let session = SessionHandle::new(Session::new_run(DEFAULT_PROTOCOL, 7), None);
        let outcome = || session.outcome(Language::English);
        let has_ended = (0..1_000).any(|_| {
            session.run_guided(100.0, Language::English, &|| true);
            outcome().is_some()
        });
        let write = session.read(|it| it.world().clients()[0].operations().last().copied());
        assert!(has_ended && write.is_some_and(|it| it.returned.is_some()));
        session.set_exercise_start(Some(0));
        assert!(!session.can_guide() && outcome().is_none());
    }
}
