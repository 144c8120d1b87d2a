//! Skips to the time at which a cluster has settled: after its start-up, or after an action.

use std::rc::Rc;

use quorate_core::status::ProtocolStatus;
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, Service, Tick};
use quorate_lesson::pace::WORK_MAX;
use quorate_simulator::{Action, Record, Run, ScheduledAction, Setup, Timestamp, World};

use crate::guided::{LOOKAHEAD, next_action};
use crate::outcome::is_open;
use crate::{ClusterOutcome, Mode, OutcomeKind, Player, Session, initial_scenario};

/// The outcome is checked once per maximum message delay, but no more often than this.
const INTERVAL_MIN: Tick = 10 * MILLISECOND;
/// The interval grows to this fraction of the time searched, which keeps a long search cheap.
const INTERVALS_PER_SEARCH: Tick = 64;
/// A cluster has settled once this many consecutive checks agree. By then, the followers know the
/// leader, and its first entry is committed.
const SETTLED_CHECKS: u32 = 5;

/// The period that a skip passes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Skipped {
    /// The first election or ring formation of a new run.
    StartUp,
    /// The consequences of the latest action.
    Consequences,
}

/// The time at which the run with this schedule reaches an outcome, if it does.
#[derive(Default)]
pub(crate) struct OutcomeSearch {
    actions: Rc<[ScheduledAction]>,
    tick: Option<Tick>,
}

impl Player {
    /// Declares that the page has just created the opened scenario, which is therefore no shared
    /// link. If it has more actions than a new run, the user has asked for them.
    pub fn mark_as_new_run(&mut self) {
        let scenario = &self.first.opened_scenario;
        let automatic = initial_scenario(scenario.setup).actions;
        let is_new = scenario.actions.iter().all(|action| automatic.contains(action));
        // The page opens an exercise again when the student takes back an action.
        let is_attempt = self.mode() == Mode::Exercise;
        self.first.is_new_run = is_attempt || is_new && !self.is_comparison();
        self.is_untouched &= is_new;
    }

    /// True if [`Command::SkipStartUp`](crate::Command::SkipStartUp) would skip.
    #[must_use]
    pub fn can_skip_start_up(&self) -> bool {
        self.skip_target().is_some()
    }

    /// True from a skip of the start-up until the automatic write is sent or canceled. A tool that
    /// has caused the skip should hold playback meanwhile.
    #[must_use]
    pub fn awaits_automatic_write(&self) -> bool {
        self.first.narrative.borrow().has_skipped_start_up()
            && next_action(&self.first.timeline).is_some()
    }

    /// True if [`Command::SkipToOutcome`](crate::Command::SkipToOutcome) would skip.
    #[must_use]
    pub fn can_skip_to_outcome(&self) -> bool {
        let is_watching = self.mode() == Mode::FreePlay && self.is_playing && !self.is_stepping();
        if !is_watching || self.is_untouched || self.is_seeking() {
            return false;
        }
        if !self.can_guide() || self.has_narration_ended() {
            return false;
        }
        let mut is_ahead = false;
        for session in self.sessions() {
            let Some(tick) = session.time_of_outcome() else { return false };
            let has_news = session.narrative().is_some_and(|it| it.has_news(&session.timeline));
            is_ahead |= session.clock() < tick || has_news;
        }
        is_ahead && self.sessions().any(|session| session.timeline.run().applied() > 0)
    }

    pub(crate) fn skip_start_up(&mut self) {
        if let Some(tick) = self.skip_target() {
            self.skip_to(tick, Skipped::StartUp);
        }
    }

    pub(crate) fn skip_to_outcome(&mut self) {
        if !self.can_skip_to_outcome() {
            return;
        }
        let mut target = self.clock();
        for session in self.sessions() {
            // A sentence may follow the outcome, as when a minority starts an election.
            let Some(mut narrative) = session.narrative() else { return };
            narrative.look_ahead(&session.timeline, Tick::MAX, &|| true);
            let start = narrative.last_tick().max(session.clock());
            let end = settling_time(session.timeline.run().clone(), start, &|it| !is_open(it));
            target = target.max(end.max(session.time_of_outcome()).unwrap_or(start));
        }
        self.skip_to(target, Skipped::Consequences);
    }

    /// Only seeks, and stops at a violation as playback would. The search for `tick` has bounded
    /// the work, so the seek need not be sliced.
    fn skip_to(&mut self, tick: Tick, period: Skipped) {
        self.is_untouched = false;
        let violations = self.violations();
        for session in self.sessions_mut() {
            session.narrative.get_mut().skip_to(&mut session.timeline, tick, period);
            session.cancel_seek();
        }
        if self.rewind_to_violation(violations) {
            self.pause();
        }
    }

    fn skip_target(&self) -> Option<Tick> {
        let is_watching = self.mode() == Mode::FreePlay && self.is_playing && self.is_untouched;
        if !is_watching || !self.first.is_new_run {
            return None;
        }
        let setup = &self.first.opened_scenario.setup;
        let end = (*self.end_of_start_up.get_or_init(|| end_of_start_up(setup)))?;
        (self.clock() < end).then_some(end)
    }
}

impl Session {
    /// The time at which the latest action has led to an outcome. Returns `None` if the search
    /// finds none, or if that depends on a later action or on the user's choices.
    fn time_of_outcome(&self) -> Option<Tick> {
        let needs_user = self.is_manual() || self.protocol().answer_timer().is_some();
        let run = self.timeline.run();
        let pending = &run.actions()[run.applied()..];
        // A proposal that races with the latest one is part of its story.
        let is_race = self.meta().service == Service::SingleDecision
            && matches!(pending, [ScheduledAction { action: Action::RequestVia { .. }, .. }]);
        if needs_user || !(pending.is_empty() || is_race) {
            return None;
        }
        let mut search = self.outcome_search.borrow_mut();
        if !Rc::ptr_eq(&search.actions, &run.shared_actions()) {
            let tick = settling_time(run.clone(), self.clock(), &|world| !is_open(world));
            *search = OutcomeSearch { actions: run.shared_actions(), tick };
        }
        search.tick.filter(|tick| pending.iter().all(|later| later.at.tick < *tick))
    }
}

/// The time at which an undisturbed cluster has elected a leader or formed a ring, and settled.
/// Returns `None` if the protocol does neither, or the cluster does not settle.
fn end_of_start_up(setup: &Setup) -> Option<Tick> {
    let mut run = Run::new(setup, &[]);
    run.run_until(Timestamp::at(1), WORK_MAX, &mut Record::default());
    let has_start_up = matches!(
        run.world().status(&run.world().running_nodes()),
        Some(ProtocolStatus::Log(_) | ProtocolStatus::Ring(_) | ProtocolStatus::Election { .. })
    );
    if !has_start_up || setup.is_manual {
        return None;
    }
    settling_time(run, 0, &|world| {
        ClusterOutcome::new(world, Language::English).kind == OutcomeKind::Settled
    })
}

/// The first time after `start` at which `is_settled` has held for a while. Returns `None` if the
/// search reaches its limit of time or work.
pub(crate) fn settling_time(
    mut run: Run,
    start: Tick,
    is_settled: &dyn Fn(&World) -> bool,
) -> Option<Tick> {
    let interval = run.world().setup().network.delay.1.max(INTERVAL_MIN);
    let work_max = run.world().work() + WORK_MAX;
    let mut tick = start;
    let mut settled_checks = 0;
    while settled_checks < SETTLED_CHECKS {
        tick += interval.max((tick - start) / INTERVALS_PER_SEARCH);
        let work = work_max.saturating_sub(run.world().work());
        if tick > start + LOOKAHEAD
            || !run.run_until(Timestamp::at(tick), work, &mut Record::default())
        {
            return None;
        }
        settled_checks = if is_settled(run.world()) { settled_checks + 1 } else { 0 };
    }
    Some(tick)
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{DEFAULT_PROTOCOL, PROTOCOLS};
    use quorate_lesson::RunSide;
    use quorate_scenario::link;

    use super::*;
    use crate::testing::{crash, new_run, open};
    use crate::{Command, Target};

    fn playing(mut player: Player) -> Player {
        player.command(Command::Play);
        player.advance(100.0, &|| true);
        player
    }

    fn has_write(player: &Player) -> bool {
        let actions = player.scenario().actions;
        actions.iter().any(|scheduled| matches!(scheduled.action, Action::Request { .. }))
    }

    #[test]
    fn a_skip_keeps_the_write_says_so_and_leaves_the_start_up_on_the_timeline() {
        let mut player = playing(new_run());
        player.command(Command::SkipStartUp);
        assert!(player.first.world().leader().is_some() && has_write(&player));
        assert!(player.awaits_automatic_write());
        let headline = |player: &Player| player.headline(RunSide::First).unwrap_or_default();
        assert_eq!(headline(&player), "Skipped the start-up. Rewind to watch it");

        player.command(Command::Act(vec![crash(0)]));
        assert_eq!(headline(&player), "Skipped the start-up. A crashes");
        assert!(!has_write(&player) && !player.awaits_automatic_write());

        player.command(Command::Seek(Target::Time(0)));
        let mut captions = String::new();
        for _ in 0..300 {
            player.advance(100.0, &|| true);
            captions += &headline(&player);
        }
        assert!(captions.contains("becomes the leader") && !captions.contains("Skipped"));
    }

    #[test]
    fn a_skip_is_offered_only_if_the_search_finds_an_outcome() {
        let id = DEFAULT_PROTOCOL.meta().id;
        for (fault, is_offered) in [("heal", true), ("net loss 1000", false)] {
            let mut player = playing(open(&format!("{id} c1 w0~600 {fault}~600 end")));
            assert!(!player.can_skip_to_outcome(), "the user has not acted");
            player.command(Command::Write);
            assert_eq!(player.can_skip_to_outcome(), is_offered, "{fault}");
            assert!(!player.with_exercise(0).can_skip_to_outcome());
        }
    }

    #[test]
    fn a_skip_changes_no_action_and_keeps_both_runs_playing() {
        let id = DEFAULT_PROTOCOL.meta().id;
        let mut player = playing(open(&format!("1.{id}.c1.w0~vs.{id}~600.end")));
        player.command(Command::Write);
        let actions = player.scenario().actions;
        player.command(Command::SkipToOutcome);
        assert!(player.is_playing() && !player.can_skip_to_outcome());
        assert_eq!(player.scenario().actions, actions);
        for side in player.sides() {
            assert_eq!(player.session(side).clock(), player.clock());
            let headline = player.headline(side).unwrap_or_default();
            assert!(headline.ends_with("x = 5 on all 5 servers."), "{headline}");
        }
    }

    #[test]
    fn a_skip_stops_at_a_violation() {
        let mut stops = 0;
        for bug in DEFAULT_PROTOCOL.meta().bugs.iter().take(5) {
            let mut player = open(bug.script);
            let site = player.first_violation().and_then(|verdict| verdict.site).expect(bug.id);
            player.command(Command::Seek(Target::Time(site.timestamp.tick - 1)));
            player.command(Command::Play);
            if player.can_skip_to_outcome() {
                player.command(Command::SkipToOutcome);
                assert_eq!((player.clock(), player.is_playing()), (site.timestamp.tick, false));
                stops += 1;
            }
        }
        assert!(stops > 0);
    }

    #[test]
    fn only_protocols_that_elect_a_leader_or_form_a_ring_skip() {
        let skips = |protocol| {
            playing(Player::new(Session::new_run(protocol, 7), None)).can_skip_start_up()
        };
        let skipping = PROTOCOLS.iter().filter(|protocol| skips(**protocol));
        let ids = Vec::from_iter(skipping.map(|protocol| protocol.meta().id));
        assert_eq!(ids.join(" "), "raft multi-paxos zab bully totem"); // tidy: expected result
    }

    #[test]
    fn a_run_that_was_touched_or_shared_or_cannot_settle_does_not_skip() {
        let rewind = Command::Seek(Target::Time(0));
        for touch in [Command::Pause, Command::Toggle, Command::NextSentence, rewind] {
            let mut player = playing(new_run());
            player.command(touch.clone());
            assert!(!playing(player).can_skip_start_up(), "{touch:?}");
        }
        assert!(!new_run().can_skip_start_up(), "it is not playing");

        let mut shared = playing(open(&link(&new_run().scenario())));
        assert!(!shared.can_skip_start_up());
        shared.mark_as_new_run();
        assert!(shared.can_skip_start_up());

        let mut lossy = playing(open(&format!("1.{}.n5.w0.l1000", DEFAULT_PROTOCOL.meta().id)));
        lossy.mark_as_new_run();
        assert!(!lossy.can_skip_start_up());
    }

    #[test]
    fn only_a_visitors_fault_in_a_new_run_cancels_the_automatic_write() {
        let shared = open(&link(&new_run().scenario()));
        for (mut player, command, keeps_write) in [
            (new_run(), Command::Act(vec![crash(0)]), false),
            (new_run(), Command::ActForHost(crash(0)), true),
            (shared, Command::Act(vec![crash(0)]), true),
        ] {
            player.command(command);
            assert_eq!(has_write(&player), keeps_write, "{}", link(&player.scenario()));
        }
    }

    #[test]
    fn a_race_can_be_skipped_from_its_start() {
        for protocol in PROTOCOLS.iter().filter(|it| it.meta().service == Service::SingleDecision) {
            let current = Session::new_run(*protocol, 7).scenario();
            let mut player = Player::open(crate::race(&current, 7).expect("a race"), Session::open);
            player.mark_as_new_run();
            player.command(Command::Play);
            assert!(player.can_skip_to_outcome(), "{}", protocol.meta().id);
            player.command(Command::SkipToOutcome);
            assert!(
                next_action(&player.first.timeline).is_none() && !is_open(player.first.world())
            );
        }
    }
}
