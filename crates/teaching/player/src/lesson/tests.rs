//! Navigates every lesson forward and backward.

use quorate_catalog::{CatalogExample, PROTOCOLS, examples};
use quorate_core::{NodeId, Tick};
use quorate_lesson::Storyboard;
use quorate_simulator::{Action, Group, Record};
use quorate_test_tiers::sample;

use super::*;
use crate::testing::{default_lesson, lesson, open, scenario};
use crate::{Command, PaceChoice, Settings, Speed};

const FRAME_MS: f64 = 16.0;
/// The maximum number of frames to wait for a step.
const FRAMES_MAX: u32 = 4_000;

/// Plays until the lesson pauses, and returns the wall-clock time that this takes.
fn play(player: &mut Player) -> f64 {
    let mut frames = 0;
    while player.current_step().is_none() {
        player.set_playing(true);
        player.advance(FRAME_MS, &|| true);
        frames += 1;
        assert!(frames < FRAMES_MAX, "no step was reached");
    }
    f64::from(frames) * FRAME_MS
}

pub(super) fn wait_for_step(player: &mut Player) -> ShownStep {
    player.fast_forward();
    play(player);
    player.current_step().expect("a step is shown")
}

/// Returns the current step index, the trace digest of each run and the playback time.
fn snapshot(player: &Player) -> (usize, Vec<u64>, Tick) {
    let step = player.current_step().expect("a step is shown");
    let digests = player.sessions().map(|it| it.world().digest()).collect();
    (step.triggered_step.index, digests, player.clock())
}

/// Advances to the next step, skipping any question or task before it.
fn next_step(player: &mut Player) {
    for _ in 0..2 {
        player.command(Command::NextStep);
        if !wait_for_step(player).is_prompting {
            return;
        }
    }
    panic!("a step has at most one prompt");
}

#[test]
fn lesson_steps_match_forward_and_backward() {
    for example in examples() {
        let (name, mut player) = (example.name(), lesson(example));
        let mut snapshots = Vec::new();
        while snapshots.len() < player.progress().1 {
            next_step(&mut player);
            snapshots.push(snapshot(&player));
        }
        assert!(player.current_step().is_some_and(|it| it.is_last()), "{name}");
        player.command(Command::NextStep);
        assert_eq!(Some(&snapshot(&player)), snapshots.last(), "{name}: went past the last step");
        for expected in snapshots.iter().rev().skip(1) {
            player.command(Command::Back);
            assert_eq!(&snapshot(&player), expected, "{name}: wrong state after going back");
        }
        for expected in &snapshots[1..] {
            next_step(&mut player);
            assert_eq!(&snapshot(&player), expected, "{name}: wrong state after advancing again");
        }
        assert_eq!(player.first.timeline.branches().len(), 1, "{name}: created a branch");
    }
}

/// Exports and the tests of highlights use the storyboard, so the page must show the same moments.
#[test]
fn steps_and_replays_arrive_at_the_storyboards_moments_within_six_seconds() {
    for example in examples() {
        let mut player = lesson(example).with_speed(Speed::nearest(1, 100));
        // The grid view plays at a constant speed.
        if player.first.uses_grid_view() {
            continue;
        }
        let lesson = player.lesson().expect("a lesson should be active");
        let mut storyboard = Storyboard::new(&lesson, &scenario(example.script()));
        for index in 0..lesson.len() {
            let case = format!("{}, step {}", example.name(), index + 1);
            storyboard.seek_step(index);
            let timelines = storyboard.timelines();
            let digests = timelines.iter().map(|it| it.world().digest()).collect();
            let expected = (index, digests, timelines[0].clock());
            if player.current_step().is_some_and(|step| step.is_prompting) {
                player.command(Command::Answer(1));
            }
            assert!(play(&mut player) <= 6_000.0, "{case}");
            assert_eq!(snapshot(&player), expected, "{case}");
            let answer = player.current_step().map(|step| step.user_answer);
            let can_replay = player.can_replay();
            player.command(Command::Replay);
            assert_eq!(player.is_playing(), can_replay, "{case}");
            play(&mut player);
            assert_eq!(player.current_step().map(|step| step.user_answer), answer, "{case}");
            assert_eq!(snapshot(&player), expected, "{case}, replayed");
            player.command(Command::NextStep);
        }
    }
}

/// Finds a lesson with a matching step, and that step's index.
fn find_step(matches: fn(&LessonStep) -> bool) -> (CatalogExample, usize) {
    let position = |it: CatalogExample| it.lesson().steps.iter().skip(1).position(matches);
    examples().find_map(|it| Some((it, position(it)? + 1))).expect("a step should match")
}

#[test]
fn an_action_can_prevent_the_event_that_a_step_pauses_before() {
    let (example, index) = find_step(|step| step.stops_before);
    let mut player = lesson(example).at_step(index);
    let before = snapshot(&player);
    let nodes = Group::new((0..player.first.world().setup().nodes).map(NodeId::new));
    player.command(Command::Act(vec![Action::Crash(nodes)]));
    let blocker = player.current_step().and_then(|step| step.blocker);
    assert_eq!(blocker.map(|it| it.position), Some(before.0));
    player.command(Command::Undo);
    assert_eq!(snapshot(&player), before);
    player.command(Command::Act(vec![Action::Skew { node: NodeId::new(0), rate_ppm: 0 }]));
    let (index, _, clock) = snapshot(&player);
    assert_eq!((index, clock), (before.0, before.2), "a harmless action should keep the step");
}

#[test]
fn requested_action_is_applied_exactly_once() {
    let (example, index) = find_step(|step| matches!(step.prompt, Some(LessonPrompt::Task(_))));
    for by_user in [true, false] {
        let mut player = lesson(example).at_step(index - 1);
        player.command(Command::Continue);
        let action = player.requested_action().expect("the action should be requested at once");
        let count =
            |it: &Player| it.scenario().actions.iter().filter(|it| it.action == action).count();
        let scripted = count(&player);
        player.command(if by_user {
            Command::Act(vec![action.clone()])
        } else {
            Command::Continue
        });
        let step = player.current_step().expect("the lesson should advance by itself");
        assert!(!step.is_prompting && step.triggered_step.index == index && !player.is_playing());
        assert_eq!(count(&player), scripted.max(1));
    }
}

#[test]
fn a_presentation_reveals_an_answer_before_it_continues() {
    let (example, index) = find_step(|step| step.prediction().is_some());
    for is_presenting in [false, true] {
        let mut player = lesson(example).at_step(index - 1);
        player.command(Command::Configure(Settings { is_presenting, ..Settings::default() }));
        player.command(Command::Continue);
        player.command(Command::Continue);
        assert_eq!(player.is_revealed(), is_presenting);
        assert_eq!(player.current_step().is_some_and(|it| it.is_prompting), is_presenting);
    }
}

#[test]
fn the_takeaway_is_a_screen_of_its_own() {
    let mut player = default_lesson().at_step(usize::MAX);
    let last = snapshot(&player);
    for (command, is_revealed) in
        [(Command::Continue, true), (Command::Continue, true), (Command::Back, false)]
    {
        player.command(command);
        assert_eq!((player.is_revealed(), snapshot(&player)), (is_revealed, last.clone()));
    }
}

#[test]
fn a_chosen_speed_or_reduced_motion_overrides_the_pace() {
    let link = format!("1.{}.n3.x1~1600.say.One", PROTOCOLS[0].meta().id);
    let constant = Command::SetPace(PaceChoice::Constant(Speed::nearest(2, 1)));
    let reduced = Command::Configure(Settings { reduces_motion: true, ..Settings::default() });
    for (command, expected_ms) in [(constant, 800.0), (reduced, FRAME_MS)] {
        let mut player = open(&link);
        player.command(command.clone());
        assert!((play(&mut player) - expected_ms).abs() < 1.0, "{command:?}");
    }
}

/// Tests both following a link to a step and reloading the page.
#[test]
fn links_restore_lesson_step_and_user_actions() {
    for example in sample(examples(), 5) {
        let (name, mut player) = (example.name(), lesson(example));
        for index in 0..player.progress().1 {
            next_step(&mut player);
            let reopened = lesson(example).at_step(index);
            assert_eq!(snapshot(&reopened), snapshot(&player), "{name}, step {}", index + 1);
            assert!(player.follows_scenario() && reopened.follows_scenario());
        }
        // In a comparison, an action is delayed until a tick in which neither run has an event.
        if player.is_comparison() {
            continue;
        }
        player.command(Command::Back);
        player.command(Command::Act(vec![Action::Skew { node: NodeId::new(0), rate_ppm: 1 }]));
        assert!(!player.follows_scenario());
        let reopened = open(&quorate_scenario::link(&player.scenario()));
        let steps = Lesson::new(example.lesson(), &reopened.scenario()).ok().flatten();
        let length = scenario(example.script()).end.map(|end| end.tick);
        let reopened = reopened.with_lesson(steps.expect("a valid lesson"), length);
        // A step can lie between two simultaneous actions, but a link opens after all of them.
        let mut run = player.first.timeline.run_from_now();
        run.run_until(player.first.timeline.timestamp(), u64::MAX, &mut Record::default());
        let (step, _, clock) = snapshot(&player);
        let expected = (step, vec![run.world().digest()], clock);
        assert_eq!(snapshot(&reopened), expected, "{name} after a user action");
    }
}

#[test]
fn custom_lesson_with_a_scripted_action_opens_at_any_step() {
    let protocol = PROTOCOLS[0].meta().id;
    let text = format!("1.{protocol}.n3.x1~200.say.One~400.crash.B~500.say.Two~700.say.Three");
    for (index, expected) in [(0, 0), (1, 1), (2, 2), (8, 2)] {
        let player = open(&text).at_step(index);
        assert_eq!(snapshot(&player).0, expected);
        assert!(!player.can_undo(), "scripted actions must not be undoable");
    }
}
