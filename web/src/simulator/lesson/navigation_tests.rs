//! Headless tests that navigate every lesson forward, backward and with random user input. No
//! sequence of inputs may leave a lesson stuck.

use std::fmt::Debug;

use quorate_catalog::{PROTOCOLS, examples};
use quorate_core::random::{Purpose, Random, below};
use quorate_core::{NodeId, Tick};
use quorate_lesson::{LessonPrompt, Storyboard};
use quorate_sampling::{by_tier, sample};
use quorate_scenario::limits::NODES_MAX;
use quorate_simulator::{Action, Record};

use crate::session::{
    MEMORY_TEST_LOCK, OpenedSession, Session, SessionHandle, ShownStep, open_embedded,
};
use crate::simulator::actions::{MenuItem, menu_items};
use crate::simulator::cluster_view::partition;
use crate::state::{MenuTarget, Pacing, Selection, Source};

/// The number of random inputs per simulated user.
const INPUTS_PER_USER: u64 = 24;
/// The frame duration in wall-clock milliseconds, and the maximum number of frames to wait for a
/// step.
const FRAME_MS: f64 = 16.0;
const FRAMES_MAX: u32 = 4_000;
/// An upper bound on the number of steps needed to finish any lesson, including undo operations.
const STEPS_MAX: u32 = 200;

/// Returns the name and source of every lesson.
fn lessons() -> impl Iterator<Item = (String, Source)> {
    quorate_catalog::install();
    examples().map(|it| (it.name(), Source::Example(it.group.to_owned(), it.id.to_owned())))
}

fn open(source: &Source) -> SessionHandle {
    let opened = open_embedded(source);
    let Ok(OpenedSession { session, .. }) = opened else {
        panic!("failed to open a built-in example")
    };
    session
}

/// Runs the simulation until the lesson pauses. Returns false if it does not.
fn wait_for_step(session: &SessionHandle) -> bool {
    session.fast_forward();
    (0..FRAMES_MAX)
        .any(|_| session.current_step().is_some() || !session.run(FRAME_MS, 0.1, || true))
        && session.current_step().is_some()
}

/// Returns the current step index, the trace digest of each run and the playback time.
fn snapshot(session: &SessionHandle) -> (usize, Vec<u64>, Tick) {
    let lesson_step = session.current_step().expect("a step is shown");
    let digests = session.sessions().map(|side| side.read(|it| it.world().digest())).collect();
    (lesson_step.triggered_step.index, digests, session.now().clock)
}

/// Advances to the next step, skipping any question or task before it.
fn next_step(session: &SessionHandle, name: &dyn Debug) {
    for _ in 0..STEPS_MAX {
        session.continue_lesson();
        assert!(wait_for_step(session), "{name:?}: no step after continuing");
        if session
            .current_step()
            .is_some_and(|lesson_step| !lesson_step.is_prompting && lesson_step.blocker.is_none())
        {
            return;
        }
    }
    panic!("{name:?}: the next step was never reached");
}

#[test]
fn lesson_steps_match_forward_and_backward() {
    let _guard = MEMORY_TEST_LOCK.lock();
    for (name, source) in lessons() {
        let session = open(&source);
        let (_, count) = session.progress();
        assert!(wait_for_step(&session), "{name}: the first step was never reached");
        if session.current_step().is_some_and(|lesson_step| lesson_step.is_prompting) {
            next_step(&session, &name);
        }
        let mut snapshots = vec![snapshot(&session)];
        while snapshots.len() < count {
            next_step(&session, &name);
            snapshots.push(snapshot(&session));
        }
        assert!(session.current_step().is_some_and(|lesson_step| lesson_step.is_last()), "{name}");
        session.continue_lesson();
        assert_eq!(
            &snapshot(&session),
            &snapshots[count - 1],
            "{name}: advanced past the last step"
        );
        for expected in snapshots[..count - 1].iter().rev() {
            session.go_back();
            assert_eq!(&snapshot(&session), expected, "{name}: wrong state after going back");
        }
        for expected in &snapshots[1..] {
            next_step(&session, &name);
            assert_eq!(&snapshot(&session), expected, "{name}: wrong state after advancing again");
        }
        let branches = session.read(|session| session.timeline().branches().len());
        assert_eq!(branches, 1, "{name}: navigation created a branch");
    }
}

/// Plays frame by frame until the lesson pauses, and returns the wall-clock time that this takes.
fn play(session: &SessionHandle, speed: f64) -> f64 {
    let frames = (0..FRAMES_MAX).take_while(|_| session.current_step().is_none());
    frames.fold(0.0, |elapsed_ms, _| {
        session.run(FRAME_MS, speed, || true);
        elapsed_ms + FRAME_MS
    })
}

/// Exports and the tests of highlights use the storyboard, so the page must show the same moments.
#[test]
fn steps_and_replays_arrive_at_the_storyboards_moments_within_six_seconds() {
    let _guard = MEMORY_TEST_LOCK.lock();
    let mut mismatches = Vec::new();
    for ((name, source), example) in lessons().zip(examples()) {
        let session = open(&source);
        // The grid view plays at a constant speed.
        if session.read(Session::uses_grid_view) {
            continue;
        }
        let decoded = quorate_scenario::decode(example.script(), PROTOCOLS);
        let scenario = decoded.expect("the script should parse").scenario;
        let lesson = session.lesson().expect("a lesson should be active");
        let mut storyboard = Storyboard::new(&lesson, &scenario);
        for index in 0..lesson.len() {
            storyboard.seek_step(index);
            let timelines = storyboard.timelines();
            let digests = timelines.iter().map(|it| it.world().digest()).collect();
            let expected = (index, digests, timelines[0].clock());
            if session.current_step().is_some_and(|step| step.is_prompting) {
                session.answer(1);
            }
            assert!(play(&session, 0.01) <= 6_000.0, "{name}, step {}", index + 1);
            let shown = snapshot(&session);
            let answer = session.current_step().map(|step| step.user_answer);
            assert_eq!(session.can_replay(), session.replay_transition(), "{name}");
            play(&session, 0.01);
            assert_eq!(session.current_step().map(|step| step.user_answer), answer, "{name}");
            if shown != expected || snapshot(&session) != expected {
                mismatches.push(format!("{name}, step {}", index + 1));
            }
            session.continue_lesson();
        }
    }
    assert_eq!(mismatches, [""; 0]);
}

#[test]
fn an_action_can_prevent_the_event_that_a_step_pauses_before() {
    let _guard = MEMORY_TEST_LOCK.lock();
    let source = examples().find_map(|it| {
        let index = it.lesson().steps.iter().position(|step| step.stops_before)?;
        Some(Source::Step(it.group.to_owned(), it.id.to_owned(), index + 1))
    });
    let session = open(&source.expect("some step should pause before its event"));
    let before = snapshot(&session);
    let nodes = session.read(|it| it.world().setup().nodes);
    session.act(Action::Crash(quorate_simulator::Group::new((0..nodes).map(NodeId::new))));
    let blocker = session.current_step().and_then(|step| step.blocker);
    assert_eq!(blocker.map(|it| it.position), Some(before.0));
    session.undo();
    assert_eq!(snapshot(&session), before);
    session.act(Action::Skew { node: NodeId::new(0), rate_ppm: 0 });
    let (index, _, clock) = snapshot(&session);
    assert_eq!((index, clock), (before.0, before.2), "a harmless action should keep the step");
}

#[test]
fn a_chosen_speed_or_reduced_motion_overrides_the_pace() {
    let link = format!("1.{}.n3.x1~1600.say.One", PROTOCOLS[0].meta().id);
    for (pacing, expected_ms) in [(Pacing::Constant, 800.0), (Pacing::Jump, FRAME_MS)] {
        let session = open(&Source::Link(link.clone()));
        session.set_pacing(pacing);
        assert!((play(&session, 2.0) - expected_ms).abs() < 1.0, "{pacing:?}");
    }
}

/// Returns every action that the user can perform by choosing a menu item, drawing a partition or
/// toggling a bug.
fn available_actions(session: &SessionHandle, requested: &Action) -> Vec<Action> {
    session.read(|session| {
        let nodes = session.world().processes().len();
        let menus = (0..nodes.min(NODES_MAX.into()))
            .map(|index| MenuTarget::Selection(Selection::Node(NodeId::new(index as u16))))
            .chain([MenuTarget::Cluster]);
        let mut actions: Vec<_> = menus.flat_map(|target| menu_actions(target, session)).collect();
        let bugs = 0..session.meta().bugs.len();
        actions.extend(bugs.map(|bug| Action::SetBug(bug, !session.bugs().contains(bug))));
        if let Action::Cut { left, .. } = requested {
            actions.extend(partition(left, nodes));
        }
        actions
    })
}

#[test]
fn every_lesson_task_is_achievable_in_the_ui() {
    let _guard = MEMORY_TEST_LOCK.lock();
    let mut tasks = 0;
    for (name, source) in lessons() {
        let session = open(&source);
        let lesson = session.lesson().expect("a lesson should be active");
        if (0..lesson.len()).all(|index| lesson.requested_action(index).is_none()) {
            continue;
        }
        for _ in 0..STEPS_MAX {
            assert!(wait_for_step(&session), "{name}: no step was reached");
            let lesson_step = session.current_step().expect("a step should be shown");
            if !lesson_step.requests_action() {
                session.continue_lesson();
                continue;
            }
            let requested = session.requested_action().expect("a task specifies its action");
            assert!(
                available_actions(&session, &requested).contains(&requested),
                "{name}: {requested:?}"
            );
            session.act(requested);
            let after = session.current_step().expect("a step should follow the task");
            assert!(!after.is_prompting && after.blocker.is_none(), "{name}: {after:?}");
            assert_eq!(after.triggered_step.index, lesson_step.triggered_step.index, "{name}");
            tasks += 1;
        }
    }
    let steps = examples().flat_map(|example| &example.lesson().steps);
    assert_eq!(
        tasks,
        steps.filter(|step| matches!(step.prompt, Some(LessonPrompt::Task(_)))).count()
    );
}

/// Tests both following a link to a step and reloading the page.
#[test]
fn links_restore_lesson_step_and_user_actions() {
    let _guard = MEMORY_TEST_LOCK.lock();
    for (name, source) in sample(lessons(), 5) {
        let Some((protocol, example_id)) = source.example() else {
            panic!("expected a built-in example")
        };
        let (protocol, example_id) = (protocol.to_owned(), example_id.to_owned());
        let session = open(&source);
        let (_, count) = session.progress();
        next_step(&session, &name);
        for lesson_step in 2..=count {
            next_step(&session, &name);
            let reopened = open(&Source::Step(protocol.clone(), example_id.clone(), lesson_step));
            assert_eq!(snapshot(&reopened), snapshot(&session), "{name}, step {lesson_step}");
            assert!(session.follows_scenario() && reopened.follows_scenario());
        }
        if session.other_session().is_some() {
            // Skip side-by-side comparisons, in which an action is delayed until a tick where
            // neither run has an event.
            continue;
        }
        session.go_back();
        session.act(Action::Skew { node: NodeId::new(0), rate_ppm: 1 });
        assert!(!session.follows_scenario());
        let link = quorate_scenario::link(&session.scenario());
        let reopened = open(&Source::ModifiedLesson(link, protocol, example_id));
        // A step can lie between two simultaneous actions, but a link opens after all of them.
        let (mut run, end) =
            session.read(|it| (it.timeline().run_from_now(), it.timeline().timestamp()));
        run.run_until(end, u64::MAX, &mut Record::default());
        let (step, _, clock) = snapshot(&session);
        let expected = (step, vec![run.world().digest()], clock);
        assert_eq!(snapshot(&reopened), expected, "{name} after a user action");
    }
}

/// The custom lesson in this test contains a scripted action.
#[test]
fn custom_lesson_opens_at_linked_step() {
    let protocol = PROTOCOLS[0].meta().id;
    let text = format!("1.{protocol}.n3.x1~200.say.One~400.crash.B~500.say.Two~700.say.Three");
    let open_at_step =
        |lesson_step: usize| open(&Source::Link(format!("?s={text}&t=x&stop={lesson_step}")));
    for lesson_step in 1..=3 {
        let session = open_at_step(lesson_step);
        assert_eq!(snapshot(&session).0, lesson_step - 1);
        assert!(!session.can_undo(), "scripted actions must not be undoable");
    }
    assert_eq!(
        snapshot(&open_at_step(9)).0,
        2,
        "an out-of-range step number should open the last step"
    );
}

#[test]
fn random_input_never_leaves_a_lesson_stuck() {
    let _guard = MEMORY_TEST_LOCK.lock();
    for (name, source) in sample(lessons(), 5) {
        for seed in 0..by_tier(1, 2) {
            let session = open(&source);
            let mut user =
                RandomUser { random: Random::new(seed), draw_count: 0, inputs: Vec::new() };
            for _ in 0..INPUTS_PER_USER {
                user.random_input(&session);
                let context = (&name, seed, &user.inputs);
                let is_paused = session.current_step().is_some();
                if !is_paused {
                    session.continue_lesson();
                }
                assert!(is_paused || wait_for_step(&session), "no step appeared: {context:?}");
            }
            let context = (&name, seed, &user.inputs);
            for _ in 0..STEPS_MAX {
                if session.current_step().is_some_and(|lesson_step| lesson_step.is_last()) {
                    break;
                }
                session.continue_lesson();
                assert!(
                    wait_for_step(&session),
                    "no step appeared while finishing the lesson: {context:?}"
                );
            }
            let last = session.current_step();
            assert!(
                last.as_ref().is_some_and(ShownStep::is_last),
                "the lesson did not reach its last step: {context:?} {last:?}"
            );
            for _ in 0..STEPS_MAX {
                session.go_back();
            }
            let first = session.current_step().map(|lesson_step| lesson_step.triggered_step.index);
            assert_eq!(first, Some(0), "cannot rewind to the first step: {context:?}");
        }
    }
}

/// A simulated user that picks randomly from the inputs available in the UI.
struct RandomUser {
    random: Random,
    draw_count: u64,
    /// The inputs generated so far, which are included in failure messages.
    inputs: Vec<String>,
}

impl RandomUser {
    fn draw(&mut self, count: usize) -> usize {
        self.draw_count += 1;
        below(self.random.draw(Purpose::Choice, 0, 0, self.draw_count), count as u64) as usize
    }

    fn random_input(&mut self, session: &SessionHandle) {
        let input = match self.draw(12) {
            0..=2 => {
                session.continue_lesson();
                "continue".to_owned()
            }
            3 => {
                session.go_back();
                "go back".to_owned()
            }
            4 => {
                let prompt = session
                    .current_step()
                    .filter(|lesson_step| lesson_step.is_prompting)
                    .and_then(|lesson_step| lesson_step.prompt().cloned());
                let Some(LessonPrompt::Question(question)) = prompt else { return };
                let answer = self.draw(question.choices.len());
                session.answer(answer);
                format!("answer {answer}")
            }
            5 => {
                let frames = 1 + self.draw(40);
                (0..frames).for_each(|_| _ = session.run(FRAME_MS, 0.1, || true));
                format!("wait for {frames} frames")
            }
            6 => {
                session.undo();
                "undo".to_owned()
            }
            7 => {
                session.leave_lesson();
                session.return_to_lesson();
                "leave and return".to_owned()
            }
            8 => {
                let clock = session.now().clock;
                let time = self.draw(2 * clock as usize + 1) as Tick;
                session.update(|session| session.seek(time));
                format!("seek {time}")
            }
            _ => {
                let candidate_actions = candidate_actions(session, self.draw(usize::MAX));
                let Some(action) = candidate_actions.get(self.draw(candidate_actions.len().max(1)))
                else {
                    return;
                };
                session.act(action.clone());
                format!("{action:?}")
            }
        };
        self.inputs.push(input);
    }
}

/// Returns the menu actions for a node, a network link, a message or the cluster. `choice`
/// determines the target.
fn candidate_actions(session: &SessionHandle, choice: usize) -> Vec<Action> {
    session.read(|session| {
        let node = |choice: usize| NodeId::new((choice % session.world().processes().len()) as u16);
        let message = session.world().in_flight().map(|flight| flight.id).nth(choice / 4 % 8);
        let selection = match (choice % 4, message) {
            (0, Some(message)) => Selection::Message(message),
            (1, _) if node(choice / 4) != node(choice / 64) => {
                Selection::link(node(choice / 4), node(choice / 64))
            }
            (2, _) => return menu_actions(MenuTarget::Cluster, session),
            _ => Selection::Node(node(choice / 4)),
        };
        menu_actions(MenuTarget::Selection(selection), session)
    })
}

fn menu_actions(target: MenuTarget, session: &Session) -> Vec<Action> {
    menu_items(target, session, None).into_iter().flat_map(MenuItem::into_actions).collect()
}
