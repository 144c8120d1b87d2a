//! Acts where a lesson's text invites the reader to.

use quorate_catalog::{DEFAULT_PROTOCOL, entries, examples, examples_of};
use quorate_core::Language;
use quorate_lesson::RunSide;
use quorate_simulator::Action;
use quorate_test_tiers::sample;

use super::tests::wait_for_step;
use crate::guided::PROMPT_RULE;
use crate::testing::{crash, default_lesson, lesson, open};
use crate::{Command, Mode, OutcomeKind};

#[test]
fn every_fault_at_the_end_of_the_tour_plays_to_an_outcome() {
    for (fault, kind) in [
        ("crash A", OutcomeKind::Settled),
        ("crash B", OutcomeKind::Settled),
        ("crash C", OutcomeKind::Settled),
        ("cut A-BC", OutcomeKind::Settled),
        // One cut link is a partial partition, under which progress is not guaranteed.
        ("cut A-B", OutcomeKind::NoGuarantee),
        ("cut A-C", OutcomeKind::NoGuarantee),
        ("cut B-C", OutcomeKind::NoGuarantee),
    ] {
        let mut player = default_lesson().at_step(usize::MAX);
        let digest = player.first.world().digest();
        let action = player.parse_action(fault, Language::English).expect(fault);
        player.command(Command::Act(vec![action]));
        let has_ended = (0..1_200).any(|_| {
            player.advance(100.0, &|| true);
            player.has_narration_ended()
        });
        assert!(has_ended && player.first.world().leader().is_some(), "{fault}");
        assert_eq!(player.outcome(RunSide::First).expect(fault).kind, kind, "{fault}");

        player.command(Command::ReturnToLesson);
        assert!(player.has_summary() && !player.is_playing(), "{fault}");
        assert_eq!(player.first.world().digest(), digest, "{fault}");
    }
}

#[test]
fn time_passes_after_a_fault_at_the_end_of_any_protocols_lesson() {
    for example in sample(entries().filter_map(|entry| examples_of(entry.id).next()), 5) {
        let mut player = lesson(example).at_step(usize::MAX);
        player.command(Command::Act(vec![crash(0)]));
        let start = player.clock();
        let has_moved = (0..200).any(|_| {
            player.advance(100.0, &|| true);
            player.clock() > start || player.has_narration_ended()
        });
        assert!(has_moved || player.first.is_manual(), "{}", example.name());
    }
}

#[test]
fn other_actions_stay_in_the_lesson() {
    let id = DEFAULT_PROTOCOL.meta().id;
    let quiz = open(&format!("{id} n3\n200 question Who leads?\n200 right A\n200 wrong B"));
    for (player, step, command) in [
        (default_lesson(), 0, Command::Act(vec![crash(0)])),
        (default_lesson(), usize::MAX, Command::ActForHost(crash(0))),
        (default_lesson(), usize::MAX, Command::Act(vec![Action::SetBug(0, true)])),
        (quiz, 0, Command::Act(vec![crash(0)])),
    ] {
        let mut player = player.at_step(step);
        player.command(command.clone());
        assert!(player.mode() == Mode::Lesson && !player.is_playing(), "{command:?}");
        assert!(player.can_undo(), "{command:?}");
    }
}

#[test]
fn a_reader_can_go_back_and_answer_a_prompt_differently() {
    let asks = |when: &str| when.split(' ').any(|word| word == PROMPT_RULE);
    let mut prompts = 0;
    for example in examples() {
        let steps = example.lesson().steps.iter().enumerate();
        for (index, _) in steps.filter(|(_, step)| asks(&step.when)) {
            let mut player = lesson(example).at_step(index);
            let digests = [0, 1, 0].map(|choice| {
                assert!(player.open_choice().is_some(), "{}", example.name());
                player.command(Command::Choose(choice));
                if wait_for_step(&mut player).is_prompting {
                    player.command(Command::NextStep);
                }
                assert!(wait_for_step(&mut player).blocker.is_none(), "{}", example.name());
                let digest = player.first.world().digest();
                player.command(Command::Back);
                digest
            });
            assert!(digests[0] != digests[1] && digests[0] == digests[2], "{}", example.name());
            prompts += 1;
        }
    }
    assert!(prompts > 0);
}
