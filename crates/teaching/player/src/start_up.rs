//! Lets a visitor's action skip the first election or ring formation of a new run.

use quorate_core::status::ProtocolStatus;
use quorate_core::time::MILLISECOND;
use quorate_core::{Language, Tick};
use quorate_lesson::pace::WORK_MAX;
use quorate_simulator::{Record, Run, Setup, Timestamp};

use crate::{ClusterOutcome, Mode, OutcomeKind, Player, initial_scenario};

/// The outcome is checked once per maximum message delay, but no more often than this.
const INTERVAL_MIN: Tick = 10 * MILLISECOND;
/// A cluster that has not settled after this many checks counts as unable to settle.
const CHECKS_MAX: Tick = 400;
/// A cluster has settled once this many consecutive checks agree. By then, the followers know the
/// leader, and its first entry is committed.
const SETTLED_CHECKS: u32 = 5;

impl Player {
    /// Declares that the page has just created the opened scenario, which is therefore no shared
    /// link. It has no effect if the scenario has more actions than a new run.
    pub fn mark_as_new_run(&mut self) {
        let scenario = &self.first.opened_scenario;
        let automatic = initial_scenario(scenario.setup).actions;
        let is_new = scenario.actions.iter().all(|action| automatic.contains(action));
        self.first.is_new_run = is_new && !self.is_comparison();
    }

    /// True if [`Command::SkipStartUp`](crate::Command::SkipStartUp) would skip.
    #[must_use]
    pub fn can_skip_start_up(&self) -> bool {
        self.skip_target().is_some()
    }

    pub(crate) fn skip_start_up(&mut self) {
        let Some(tick) = self.skip_target() else { return };
        self.is_untouched = false;

        // The search for this tick has bounded the work, so the seek need not be sliced.
        let session = &mut self.first;
        session.timeline.cancel_scheduled_actions();
        session.timeline.seek(tick, u64::MAX);
        session.cancel_seek();
        session.narrative.get_mut().note_skip(&session.timeline);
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

/// The time at which an undisturbed cluster has elected a leader or formed a ring, and settled.
/// Returns `None` if the protocol does neither, or the cluster does not settle.
fn end_of_start_up(setup: &Setup) -> Option<Tick> {
    let mut run = Run::new(setup, &[]);
    let mut settled_checks = 0;
    let interval = setup.network.delay.1.max(INTERVAL_MIN);
    for tick in (1..=CHECKS_MAX).map(|check| check * interval) {
        let has_arrived = run.run_until(Timestamp::at(tick), WORK_MAX, &mut Record::default());
        let world = run.world();
        let has_start_up = matches!(
            world.status(&world.running_nodes()),
            Some(
                ProtocolStatus::Log(_) | ProtocolStatus::Ring(_) | ProtocolStatus::Election { .. }
            )
        );
        if !has_arrived || world.work() > WORK_MAX || !has_start_up || setup.is_manual {
            return None;
        }

        if ClusterOutcome::new(world, Language::English).kind == OutcomeKind::Settled {
            settled_checks += 1;
        } else {
            settled_checks = 0;
        }
        if settled_checks == SETTLED_CHECKS {
            return Some(tick);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{DEFAULT_PROTOCOL, PROTOCOLS};
    use quorate_lesson::RunSide;
    use quorate_scenario::link;
    use quorate_simulator::Action;

    use super::*;
    use crate::testing::{crash, new_run, open};
    use crate::{Command, Session, Target};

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
    fn a_skip_cancels_the_write_says_so_and_leaves_the_start_up_on_the_timeline() {
        let mut player = playing(new_run());
        player.command(Command::SkipStartUp);
        assert!(player.first.world().leader().is_some() && !has_write(&player));
        let headline = |player: &Player| player.headline(RunSide::First).unwrap_or_default();
        assert_eq!(headline(&player), "Skipped the start-up. Rewind to watch it");

        player.command(Command::Act(vec![crash(0)]));
        assert_eq!(headline(&player), "Skipped the start-up. A crashes");

        player.command(Command::Seek(Target::Time(0)));
        let mut captions = String::new();
        for _ in 0..300 {
            player.advance(100.0, &|| true);
            captions += &headline(&player);
        }
        assert!(captions.contains("becomes the leader") && !captions.contains("Skipped"));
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
}
