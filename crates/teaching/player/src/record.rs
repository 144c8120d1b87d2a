//! The record of what the user did: a count of the edits, and which actions are the user's.
//!
//! A link holds all actions alike. The page therefore keeps the record beside the link, so that an
//! action in the past drops the same later actions before and after a reload.

use std::collections::BTreeSet;

use quorate_scenario::Scenario;
use quorate_simulator::ScheduledAction;

use crate::lesson::Cause;
use crate::{Mode, Player, Session};

/// A run's record starts with this letter if the page has created the run.
const NEW_RUN: char = 'n';
/// The letters for an action of the user, of the opened scenario up to its end, and after its end.
const USER: u8 = b'u';
const RECORDED: u8 = b'r';
const SCHEDULED: u8 = b's';

impl Player {
    /// Increases with every action, undo, redo, change of branch and edit of the annotations.
    /// Anything that stores the run must store it again when this changes.
    #[must_use]
    pub const fn edit_count(&self) -> u64 {
        self.edit_count
    }

    /// False if the user has only opened the run, which may be anyone's link.
    #[must_use]
    pub fn is_users_run(&self) -> bool {
        self.edit_count > 0 || self.first.is_new_run || self.first.is_changed()
    }

    /// Says what the link to [`Self::scenario`] does not, for [`Self::restore_record`].
    #[must_use]
    pub fn record(&self) -> String {
        let mut text = String::from(mode_letter(self.mode()));
        for session in self.sessions() {
            session.write_record(session.timeline.branch().actions(), &mut text);
            text.push(' ');
        }
        text
    }

    /// The record for a repetition of the first run, whose code, settings or actions may differ.
    #[must_use]
    pub fn record_for(&self, repetition: &Scenario) -> String {
        let mut text = String::from(mode_letter(self.mode()));
        self.first.write_record(&repetition.actions, &mut text);
        text
    }

    /// Tells a newly opened player which of its actions are the user's. A record that does not fit
    /// the run is ignored. So is one from another mode: once a teacher's run has become a lesson or
    /// an exercise, its actions are the script.
    pub fn restore_record(&mut self, record: &str) {
        let Some(record) = record.strip_prefix(mode_letter(self.mode())) else { return };
        for (session, record) in self.sessions_mut().zip(record.split(' ')) {
            session.restore_record(record);
        }
        if self.sessions().any(Session::is_changed) {
            self.is_untouched = false;
            self.sync_lesson(Cause::UserAction);
        }
    }
}

const fn mode_letter(mode: Mode) -> char {
    match mode {
        Mode::FreePlay | Mode::Figure => 'F',
        Mode::Lesson => 'L',
        Mode::Exercise => 'E',
    }
}

impl Session {
    fn write_record(&self, actions: &[ScheduledAction], text: &mut String) {
        if self.is_new_run {
            text.push(NEW_RUN);
        }
        // Edited code can renumber what an action refers to, so the time identifies the user's.
        let is_new = |action: &&ScheduledAction| !self.opened_scenario.actions.contains(action);
        let own = self.timeline.branch().actions().iter().filter(is_new);
        let times = BTreeSet::from_iter(own.map(|action| action.at));
        for scheduled in actions {
            let letter = if times.contains(&scheduled.at) && is_new(&scheduled) {
                USER
            } else if Some(scheduled.at) <= self.recorded_until {
                RECORDED
            } else {
                SCHEDULED
            };
            text.push(letter.into());
        }
    }

    fn restore_record(&mut self, record: &str) {
        let letters = record.trim_start_matches(NEW_RUN).as_bytes();
        let actions = &mut self.opened_scenario.actions;
        if letters.len() != actions.len() {
            return;
        }
        self.is_new_run = record.starts_with(NEW_RUN);
        let last_recorded = letters.iter().rposition(|letter| *letter == RECORDED);
        self.recorded_until = last_recorded.map(|index| actions[index].at);
        let mut letters = letters.iter();
        actions.retain(|_| letters.next() != Some(&USER));
    }

    /// Makes the current actions the opened ones, as if the user had done nothing.
    pub(crate) fn adopt_actions(&mut self) {
        if self.is_changed() {
            self.opened_scenario.actions = self.timeline.branch().actions().to_vec();
            self.restart(0);
        }
    }
}

#[cfg(test)]
mod tests {
    use quorate_scenario::{Annotation, link};
    use quorate_simulator::Timestamp;

    use crate::testing::{crash, new_run, open};
    use crate::{Command, Mode, Player, Target};

    fn reloaded(player: &Player) -> Player {
        let mut copy = open(&link(&player.scenario()));
        copy.restore_record(&player.record());
        copy
    }

    #[test]
    fn an_action_that_replaces_the_automatic_write_counts_as_an_edit() {
        let mut player = new_run();
        player.command(Command::Act(vec![crash(0)]));
        assert_eq!((player.scenario().actions.len(), player.edit_count()), (1, 1));
    }

    #[test]
    fn after_a_reload_an_action_in_the_past_drops_only_the_users_later_actions() {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        let mut player = open(&format!("{id} w0~500 crash C~600 end"));
        player.command(Command::Act(vec![crash(0)]));
        player.seek(900_000);
        let mut player = reloaded(&reloaded(&player));
        player.seek(400_000);
        player.command(Command::Act(vec![crash(1)]));
        let actions = player.scenario().actions;
        assert!(actions.into_iter().map(|scheduled| scheduled.action).eq([crash(1), crash(2)]));
    }

    #[test]
    fn after_a_rewind_and_a_reload_the_end_is_the_last_action() {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        let mut player = open(&format!("{id} w0~600 end"));
        player.command(Command::Act(vec![crash(0)]));
        player.seek(100_000);
        let mut player = reloaded(&player);
        player.command(Command::PauseAt(Target::End));
        assert_eq!(player.clock(), 600_000);

        player.seek(900_000);
        player.seek(0);
        player.command(Command::PauseAt(Target::End));
        assert_eq!(player.clock(), 900_000);
    }

    #[test]
    fn a_repetition_with_fewer_actions_knows_which_are_the_users() {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        let mut player = open(&format!("{id} w0~100 crash B~500 crash C~600 end"));
        player.command(Command::Act(vec![crash(0)]));
        let mut repetition = player.scenario();
        repetition.actions.remove(0);

        let mut repeated = open(&link(&repetition));
        repeated.restore_record(&player.record_for(&repetition));
        let scripted = repeated.unchanged_scenario().actions;
        assert!(scripted.into_iter().map(|scheduled| scheduled.action).eq([crash(2)]));
    }

    #[test]
    fn a_record_of_another_run_is_ignored() {
        for record in ["", "Fuu", "Fnnn", "Fé", "F  u", "Enu"] {
            let mut player = open(&link(&new_run().scenario()));
            player.restore_record(record);
            assert!(!player.first.is_changed() && !player.first.is_new_run, "{record}");
        }
    }

    #[test]
    fn a_teachers_actions_become_the_script_of_their_lesson() {
        let mut teacher = new_run();
        teacher.command(Command::Act(vec![crash(0)]));
        let steps = Vec::from_iter(Annotation::new(Timestamp::at(1), "A step"));
        teacher.command(Command::SetAnnotations(steps));
        let lesson = reloaded(&teacher);
        assert_eq!(lesson.mode(), Mode::Lesson);
        assert_eq!(lesson.unchanged_scenario().actions, teacher.scenario().actions);
    }
}
