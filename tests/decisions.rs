//! Checks the answer keys of the "You are the node" quizzes against the real protocols.

use quorate_catalog::{PROTOCOLS, exercise_script, exercises};
use quorate_core::Language::English;
use quorate_core::erase::Node;
use quorate_core::{NodeId, Operation, Protocol};
use quorate_gossip::swim::Swim;
use quorate_lesson::{Assignment, Lesson, LessonContent, Library, Task};
use quorate_paxos::basic::{self, BasicPaxos};
use quorate_raft::Raft;
use quorate_simulator::{Detail, Event, Packet, Record, SentMessage, World};
use quorate_totem::Totem;
use quorate_zab::Zab;

const LIBRARY: Library = Library { protocols: PROTOCOLS, script: exercise_script };
const EVENTS_MAX: u64 = 10_000;

/// The quizzes that pause a run for each question.
fn decision_quizzes() -> Vec<Assignment> {
    let quizzes = exercises().filter(|builtin| builtin.is_quiz());
    let quizzes = quizzes.map(|quiz| LIBRARY.builtin(quiz.id, English).expect(quiz.id));
    quizzes.filter(Assignment::follows_run).collect()
}

fn typed_node<P: Protocol>(world: &World, node: NodeId) -> Option<&Node<P>> {
    world.processes()[node.index()].node.as_any().downcast_ref()
}

fn list(numbers: impl Iterator<Item = u64>) -> String {
    Vec::from_iter(numbers.map(|number| number.to_string())).join(",")
}

/// Describes an event by its rules, the node's new state and the messages that it caused.
fn facts(event: &Event, world: &World, sent: &[&SentMessage]) -> Vec<String> {
    let node = event.location.expect("the event should be at a node");
    let mut facts = Vec::from_iter(event.rules.iter().map(|fired| fired.rule.id.to_owned()));
    if let Some(disk) = typed_node::<Raft>(world, node).map(Node::durable) {
        let terms = (1..=disk.last_index()).filter_map(|index| disk.term_at(index));
        facts.push(format!("term={}", disk.current_term));
        facts.push(format!("log={}", list(terms)));
        facts.push(format!("applied={}", list(event.delivered.iter().map(|entry| entry.slot))));
    }
    if let Some(swim) = typed_node::<Swim>(world, node).and_then(Node::volatile) {
        for (member, status) in swim.members.iter() {
            facts.push(format!("{member}={:?},{}", status.state, status.incarnation.number));
        }
    }
    if sent.is_empty() {
        facts.push("sent=nothing".to_owned());
    }
    for SentMessage { message: id, packet, .. } in sent {
        facts.push(format!("to-{}={}", id.to, packet.kind_id(world.setup().protocol.meta())));
        let Packet::Message(message) = packet else { continue };
        match message.downcast::<Totem>() {
            Some(quorate_totem::Message::Token(token)) => {
                facts.push(format!("aru={}", token.aru));
                facts.push(format!("rtr={}", list(token.rtr.iter().copied())));
            }
            Some(quorate_totem::Message::Regular(regular)) => {
                facts.push(format!("broadcast={}", regular.seq));
            }
            _ => {}
        }
        if let Some(quorate_zab::Message::Notification(notification)) = message.downcast::<Zab>() {
            facts.extend(notification.vote.leader.map(|leader| format!("vote={leader}")));
        }
        if let Some(basic::Message::Accept { proposal }) = message.downcast::<BasicPaxos>()
            && let Operation::Set { value, .. } = proposal.value.operation
        {
            facts.push(format!("proposes={value}"));
        }
    }
    facts
}

/// Returns the facts of the event that follows each question.
fn play(quiz: &Assignment) -> Vec<Vec<String>> {
    let scenario = quiz.handout();
    // A message may wait for a disk write, so only the whole run shows what an event sends.
    let mut record = Record::new(Detail::All);
    let finished = scenario.replay(EVENTS_MAX, &mut record);
    assert_eq!(quorate_protocol_harness::violations(&finished), [""; 0]);
    let mut run = scenario.start();
    let mut outcomes = Vec::new();
    for step in quiz.lesson.steps.iter().filter(|step| step.task != Task::Continue) {
        run.run_until(step.at, EVENTS_MAX, &mut Record::default());
        run.step(&mut Record::default());
        let event = record.find(run.world().events()).expect("an event should follow the pause");
        let expected = (step.at, step.highlighted_node);
        assert_eq!((event.timestamp, event.location), expected, "{}", quiz.title());
        let sent = record.events.iter().flat_map(|later| &later.sent);
        let sent = Vec::from_iter(sent.filter(|sent| sent.decided_by == event.number));
        outcomes.push(facts(event, run.world(), &sent));
    }
    outcomes
}

/// Lists the choices that are marked correct but do not happen, or happen but are marked wrong.
fn disagreements(quiz: &Assignment, outcomes: &[Vec<String>]) -> Vec<String> {
    let id = quiz.id.as_deref().expect("the quiz should be built in");
    let rules = quiz.handout().setup.protocol.meta().rules;
    // A misspelled fact would make any wrong choice pass.
    let is_known = |fact: &str| match fact.find('=') {
        Some(end) => outcomes.iter().flatten().any(|known| known.starts_with(&fact[..=end])),
        None => rules.iter().any(|rule| rule.id == fact),
    };
    let mut lines = include_str!("decisions.txt").lines().filter(|line| line.starts_with(id));
    let mut found = Vec::new();
    for (number, (question, facts)) in (1..).zip(quiz.lesson.questions().zip(outcomes)) {
        for choice in &question.choices {
            let name = format!("{id} {number} {}", &*choice.text);
            let (listed, claims) =
                lines.next().and_then(|line| line.split_once(" => ")).expect(&name);
            assert_eq!(listed, name, "decisions.txt should list the choices in order");
            let mut happens = true;
            for claim in claims.split(' ') {
                let fact = claim.trim_start_matches('!');
                assert!(is_known(fact), "{name}: unknown fact {fact}");
                happens &= facts.iter().any(|actual| actual == fact) != claim.starts_with('!');
            }
            if happens != choice.is_correct {
                let mark = if choice.is_correct { "correct" } else { "wrong" };
                found.push(format!("“{name}” is marked {mark}, but the facts are {facts:?}"));
            }
        }
    }
    assert_eq!(lines.next(), None, "decisions.txt lists a choice that does not exist");
    found
}

#[test]
fn each_node_does_what_the_answer_key_says() {
    let quizzes = decision_quizzes();
    assert!(!quizzes.is_empty());
    let found = Vec::from_iter(quizzes.iter().flat_map(|quiz| disagreements(quiz, &play(quiz))));
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn each_quiz_ends_with_an_unscored_step_after_its_last_result() {
    for quiz in decision_quizzes() {
        let [.., question, closing] = &quiz.lesson.steps[..] else { panic!("too few steps") };
        assert_eq!(closing.task, Task::Continue, "{}", quiz.title());
        let scenario = quiz.handout();
        assert!(Some(closing.at) < scenario.end, "the step must not extend submission links");
        let mut run = scenario.start();
        run.run_until(question.at, EVENTS_MAX, &mut Record::default());
        let mut record = Record::new(Detail::All);
        run.run_until(closing.at, EVENTS_MAX, &mut record);
        assert!(record.events.iter().any(|event| event.location == question.highlighted_node));
    }
}

#[test]
fn marking_any_other_choice_as_correct_is_detected() {
    for quiz in decision_quizzes() {
        let outcomes = play(&quiz);
        for (index, question) in quiz.lesson.questions().enumerate() {
            for wrong in
                (0..question.choices.len()).filter(|other| question.correct() != Some(*other))
            {
                let mut question = question.clone();
                for (position, choice) in question.choices.iter_mut().enumerate() {
                    choice.is_correct = position == wrong;
                }
                let mut changed = quiz.clone();
                changed.lesson.steps[index].task = Task::Question(question);
                let found = disagreements(&changed, &outcomes);
                assert_eq!(found.len(), 2, "{} {}: {found:?}", quiz.title(), index + 1);
            }
        }
    }
}

#[test]
fn an_editable_copy_pauses_at_the_same_events() {
    for quiz in decision_quizzes() {
        let scenario = quiz.handout();
        let lesson = Lesson::new(&quiz.lesson, &scenario).ok().flatten().expect("valid steps");
        let copy = LessonContent::read(&lesson.copy(&scenario, English)).expect("a valid copy");
        assert_eq!(copy.steps, quiz.lesson.steps);
    }
}
