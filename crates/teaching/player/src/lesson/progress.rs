//! Which steps the reader has taken. Only those count as progress.

use crate::{Command, Player, ShownStep};

/// A lesson step to which the reader has moved on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StepTaken {
    /// The step's number, from 1.
    pub number: usize,
    /// True if the step finishes the lesson.
    pub is_last: bool,
}

impl Player {
    /// The current step, if the reader has moved on to it or has pressed the final button there.
    #[must_use]
    pub fn step_taken(&self) -> Option<StepTaken> {
        let shown = self.current_step()?;
        let number = shown.triggered_step.index + 1;
        if shown.is_prompting || shown.blocker.is_some() || number <= self.moved_on_from? {
            return None;
        }
        Some(StepTaken { number, is_last: shown.is_last() })
    }

    /// Notes whether a command that is about to run asks to go on, or only to look around.
    pub(crate) fn note_direction(&mut self, command: &Command) {
        match command {
            Command::Continue
            | Command::NextStep
            | Command::Play
            | Command::Toggle
            | Command::Answer(_)
            | Command::Choose(_)
            | Command::Act(_) => self.moved_on_from = Some(self.progress().0),
            Command::Pause
            | Command::Back
            | Command::PreviousStep
            | Command::Replay
            | Command::Seek(_)
            | Command::PauseAt(_)
            | Command::Undo
            | Command::Redo
            | Command::ReturnToLesson => self.moved_on_from = None,
            _ => {}
        }
    }

    pub(crate) fn finish_lesson(&mut self) {
        if let Some(shown) = self.current_step().filter(ShownStep::is_last) {
            self.moved_on_from = Some(shown.triggered_step.index);
        }
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::{COURSE, Chapter};
    use quorate_test_tiers::sample;

    use super::*;
    use crate::Target;
    use crate::lesson::tests::wait_for_step;
    use crate::testing::{lesson, open};

    fn three_steps() -> Player {
        let id = quorate_catalog::DEFAULT_PROTOCOL.meta().id;
        open(&format!("{id}~100 say One~200 say Two~300 say Three"))
    }

    fn after(player: &mut Player, command: Command) -> Option<usize> {
        player.command(command);
        wait_for_step(player);
        player.step_taken().map(|step| step.number)
    }

    #[test]
    fn looking_at_a_step_does_not_take_it() {
        let mut playing_by_itself = three_steps();
        wait_for_step(&mut playing_by_itself);
        assert_eq!(playing_by_itself.step_taken(), None);

        let mut player = three_steps().at_step(2);
        assert_eq!(player.step_taken(), None);
        let to_end = Command::PauseAt(Target::Time(400_000));
        for command in [Command::Continue, Command::Replay, Command::Back] {
            assert_eq!(after(&mut player, command.clone()), None, "{command:?}");
        }
        assert_eq!(after(&mut player, Command::Back), None);
        assert_eq!(after(&mut player, Command::Continue), Some(2));
        assert_eq!(after(&mut player, to_end), None);
    }

    #[test]
    fn the_final_button_takes_only_the_last_step() {
        assert_eq!(after(&mut three_steps().at_step(1), Command::FinishLesson), None);
        assert_eq!(after(&mut three_steps().at_step(2), Command::FinishLesson), Some(3));
    }

    #[test]
    fn continuing_takes_every_step_of_the_course() {
        for example in sample(COURSE.chapters().flat_map(Chapter::examples), 4) {
            let mut player = lesson(example);
            let count = player.progress().1;
            // A step has at most one prompt before it.
            let presses = (0..2 * count).filter_map(|_| after(&mut player, Command::Continue));
            assert_eq!(Vec::from_iter(presses), Vec::from_iter(1..=count), "{}", example.name());
        }
    }
}
