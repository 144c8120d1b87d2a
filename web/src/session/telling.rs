//! The progress of a story.

use std::rc::Rc;

use quorate_proto::{Ask, NodeId, Tick};
use quorate_sim::{Action, Stamp, Timeline};
use quorate_story::{Coming, Protocol, Stop, Story, Words};

use crate::state::Side;

/// A story that is being told: the run stands still at each of its stops.
#[derive(Clone)]
pub(crate) struct Telling {
    story: Rc<Story>,
    /// The length of the undisturbed story.
    length: Tick,
    /// The stops that have come.
    stops: Vec<Reached>,
    phase: Phase,
    /// The answer that the visitor has chosen for the next stop.
    guess: Option<usize>,
    /// The time at which the visitor went on, and that at which the next stop comes if nobody acts.
    way: Option<(Tick, Tick)>,
    /// True if the visitor does not want to wait for it.
    hurries: bool,
    /// Why the next stops cannot all come any more, if that is so.
    obstacle: Option<Obstacle>,
    /// True if the visitor has done nothing but what the story does itself.
    pub(super) is_as_told: bool,
    /// Where the story has left the runs. If they are elsewhere, the visitor has moved them.
    pub(super) place: Place,
}

/// Where runs are: the branch that is shown, how many events have happened in it, and the time.
pub(super) type Place = [Option<(usize, u64, Tick)>; 2];

#[derive(Clone)]
struct Reached {
    /// The number of events before it, and the time.
    events: u64,
    clock: Tick,
    stop: Stop,
    /// The visitor's guess.
    guess: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// The run stands, and says what has happened.
    Tells,
    /// The run stands, and asks what comes next.
    Asks,
    /// Time runs until the next stop.
    Runs,
}

/// An action after which a story cannot go on.
#[derive(Clone, Debug)]
pub(crate) struct Obstacle {
    /// The description of the action; nothing if nobody knows which of several things it was.
    pub(crate) deed: Option<Action>,
    /// To whom.
    pub(crate) about: Vec<NodeId>,
    /// The first stop that does not come any more.
    pub(crate) position: usize,
}

/// The result of going on.
pub(super) enum Next {
    /// A question, or a request to do something.
    Ask,
    /// The visitor wants this to be done.
    Act(Action),
    /// The next stop, when it comes.
    Run,
    /// The end: the last stop stays.
    End,
}

/// The longest wait for the next stop, in real milliseconds.
const WAIT_MOST_MS: f64 = 4_000.0;
/// The same for one who does not want to wait.
const HURRY_MS: f64 = 300.0;
/// The speed-up for a visitor who skips ahead, if the time of the next stop is unknown.
const HURRY: f64 = 20.0;

/// The stop at which the run stands.
#[derive(Clone, Debug)]
pub(crate) struct ShownStop {
    /// Which one, and whom it speaks of. Where the visitor is asked what comes next, it is the next
    /// one, which has not come, and speaks of those of the one before.
    pub(crate) stop: Stop,
    /// The number of stops in the story.
    pub(crate) count: usize,
    /// Its words.
    pub(crate) words: Words,
    /// Its question or task.
    pub(crate) ask: Option<&'static Ask>,
    /// True if the visitor is being asked.
    pub(crate) asks: bool,
    /// The visitor's guess.
    pub(crate) guess: Option<usize>,
    /// Why the story cannot go on from here, if it cannot.
    pub(crate) obstacle: Option<Obstacle>,
}

impl ShownStop {
    /// Which of two protocols it speaks of.
    pub(crate) const fn protocol(&self) -> Side {
        match self.stop.protocol {
            Protocol::First => Side::First,
            Protocol::Second => Side::Second,
        }
    }

    /// True if the visitor is asked to do something.
    pub(crate) const fn asks_for_act(&self) -> bool {
        self.asks && matches!(self.ask, Some(Ask::Act(_)))
    }

    /// True if nothing follows.
    pub(crate) const fn is_last(&self) -> bool {
        self.stop.position + 1 == self.count && !self.asks && self.obstacle.is_none()
    }
}

impl Telling {
    /// The beginning of a story that takes so long.
    pub(super) fn new(story: Rc<Story>, length: Tick, place: Place) -> Self {
        let phase = if story.ask(0).is_some() { Phase::Asks } else { Phase::Runs };
        Self {
            story,
            length,
            stops: Vec::new(),
            phase,
            guess: None,
            way: None,
            hurries: false,
            obstacle: None,
            is_as_told: true,
            place,
        }
    }

    /// The story.
    pub(super) fn story(&self) -> Rc<Story> {
        Rc::clone(&self.story)
    }

    /// The length of the undisturbed story.
    pub(super) const fn length(&self) -> Tick {
        self.length
    }

    /// The position of the next stop.
    pub(super) const fn position(&self) -> usize {
        self.stops.len()
    }

    /// The visitor goes on at one time, and the next stop comes at another, if that is known.
    pub(super) fn set_way(&mut self, now: Tick, next: Option<Tick>) {
        self.hurries = false;
        self.way = next.map(|next| (now, next));
    }

    /// Which of two protocols the next stop waits for.
    pub(super) fn protocol(&self) -> Protocol {
        self.story.protocol(self.stops.len())
    }

    /// When the next stop comes, if it waits for nothing but a time.
    pub(super) fn due(&self) -> Option<Stamp> {
        self.story.time(self.stops.len()).map(|(at, _)| at)
    }

    /// The factor on the chosen speed that makes the next stop come soon enough. If it has not come
    /// when it was to, somebody acted, and nobody knows when.
    pub(super) fn speed_up(&self, clock: Tick, speed: f64) -> f64 {
        let wait_ms = |(from, to): (Tick, Tick)| to.saturating_sub(from) as f64 / 1_000.0 / speed;
        let wait_most_ms = if self.hurries { HURRY_MS } else { WAIT_MOST_MS };
        let way = self.way.filter(|(_, to)| clock < *to);
        let usual = if self.hurries { HURRY } else { 1.0 };
        way.map_or(usual, |way| (wait_ms(way) / wait_most_ms).max(1.0))
    }

    /// The stop at which the run stands, if it does.
    pub(super) fn shown(&self) -> Option<ShownStop> {
        let count = self.story.len();
        if let Some(obstacle) = &self.obstacle {
            let position = obstacle.position;
            let (protocol, about) = (self.story.protocol(position), obstacle.about.clone());
            return Some(ShownStop {
                stop: Stop { position, protocol, about },
                count,
                words: self.story.words(position)?.clone(),
                ask: None,
                asks: false,
                guess: None,
                obstacle: Some(obstacle.clone()),
            });
        }
        let last = self.stops.last();
        let (stop, guess) = match self.phase {
            Phase::Runs => return None,
            Phase::Tells => last.map(|reached| (reached.stop.clone(), reached.guess))?,
            Phase::Asks => {
                let before = last.map(|reached| &reached.stop);
                let position = self.stops.len();
                let (protocol, about) =
                    before.map(|stop| (stop.protocol, stop.about.clone())).unwrap_or_default();
                (Stop { position, protocol, about }, None)
            }
        };
        let words = self.story.words(stop.position)?.clone();
        let ask = self.story.ask(stop.position);
        let asks = self.phase == Phase::Asks;
        Some(ShownStop { stop, count, words, ask, asks, guess, obstacle: None })
    }

    /// True if the latest event of one protocol brings the next stop.
    pub(super) fn arrive(&mut self, protocol: Protocol, timeline: &Timeline) -> bool {
        let world = timeline.world();
        let event = timeline.window().find(world.events());
        let stop =
            event.and_then(|event| self.story.comes(self.stops.len(), protocol, world, event));
        let arrives = stop.is_some();
        stop.into_iter().for_each(|stop| self.stand_for(stop, world.events(), world.now()));
        arrives
    }

    /// True if the latest stop is about the second run, and came after this time.
    pub(super) fn has_stopped_for_second_after(&self, time: Tick) -> bool {
        self.stops.last().is_some_and(|it| it.stop.protocol == Protocol::Second && it.clock > time)
    }

    /// Takes note that the time has come for which the next stop waits.
    pub(super) fn arrive_in_time(&mut self, timeline: &Timeline) {
        let stop = self.story.time(self.stops.len());
        let (events, clock) = (timeline.world().events(), timeline.clock());
        stop.into_iter().for_each(|(_, stop)| self.stand_for(stop, events, clock));
    }

    fn stand_for(&mut self, stop: Stop, events: u64, clock: Tick) {
        self.stops.push(Reached { events, clock, stop, guess: self.guess.take() });
        self.phase = Phase::Tells;
    }

    /// The latest stop came with an event of another protocol: this one stands here meanwhile.
    pub(super) fn stand_here(&mut self, timeline: &Timeline) {
        if let Some(last) = self.stops.last_mut() {
            (last.events, last.clock) = (timeline.world().events(), timeline.clock());
        }
    }

    /// Takes note of which stops have come where the visitor has moved the runs to, and whether the
    /// latest one came at this very moment.
    pub(super) fn find_place(&mut self, come: Vec<Coming>, is_at_stop: bool) {
        let known = std::mem::take(&mut self.stops);
        self.stops = come
            .into_iter()
            .map(|Coming { stop, tick, events }| {
                let before = known.iter().find(|it| it.stop.position == stop.position);
                let guess = before.and_then(|reached| reached.guess);
                Reached { events, clock: tick, stop, guess }
            })
            .collect();
        self.guess = None;
        self.way = None;
        let all_came = self.stops.len() == self.story.len();
        self.phase = if is_at_stop || all_came {
            Phase::Tells
        } else if self.story.act(self.stops.len()).is_some() {
            // That has to be done before time goes on.
            Phase::Asks
        } else {
            Phase::Runs
        };
    }

    /// Records an action, and the first stop that cannot come after it; or nothing is in the way.
    pub(super) fn set_obstacle(&mut self, obstacle: Option<Obstacle>) {
        self.obstacle = obstacle;
    }

    /// True if something that was done is in the way.
    pub(super) const fn has_obstacle(&self) -> bool {
        self.obstacle.is_some()
    }

    /// The number of stops reached, and their total.
    pub(super) fn progress(&self) -> (usize, usize) {
        (self.stops.len(), self.story.len())
    }

    /// True if the visitor is asked to do something anywhere.
    pub(super) fn asks_for_acts(&self) -> bool {
        (0..self.story.len()).any(|position| self.story.act(position).is_some())
    }

    /// The action asked for now, if any.
    pub(super) fn act(&self) -> Option<&Action> {
        (self.phase == Phase::Asks).then(|| self.story.act(self.stops.len())).flatten()
    }

    /// The visitor has chosen an answer.
    pub(super) const fn answer(&mut self, answer: usize) {
        self.guess = Some(answer);
    }

    /// The visitor does not want to wait for the next stop.
    pub(super) const fn hurry(&mut self) {
        self.hurries = true;
    }

    /// The visitor has read the stop, or does not want to be asked.
    pub(super) fn go_on(&mut self) -> Next {
        if let Some(action) = self.act() {
            return Next::Act(action.clone());
        }
        if self.phase == Phase::Tells {
            if self.stops.len() == self.story.len() {
                return Next::End;
            }
            if self.story.ask(self.stops.len()).is_some() {
                self.phase = Phase::Asks;
                return Next::Ask;
            }
        }
        self.phase = Phase::Runs;
        Next::Run
    }

    /// Goes back to the stop before the one that is shown, or to the latest one if none is. Gives
    /// how many events had happened when it came, and the time.
    pub(super) fn go_back(&mut self) -> Option<(u64, Tick)> {
        if self.phase == Phase::Tells && self.stops.len() > 1 {
            self.stops.pop();
        }
        let last = self.stops.last()?;
        self.guess = None;
        self.phase = Phase::Tells;
        Some((last.events, last.clock))
    }
}

#[cfg(test)]
mod tests {
    use quorate_catalog::PROTOCOLS;
    use quorate_proto::Preset;

    use super::ShownStop;
    use crate::session::{Opened, Session, SessionHandle};
    use crate::state::Source;

    fn open(preset: &str) -> (&'static Preset, SessionHandle) {
        let meta = PROTOCOLS[0].meta();
        let preset = meta.presets.iter().find(|it| it.id == preset).expect("a preset");
        let source = Source::Preset(meta.id.to_owned(), preset.id.to_owned());
        let opened = crate::session::open::open_with(&source, PROTOCOLS, |_, _| None);
        let Ok(Opened { session, .. }) = opened else { panic!("a preset opens") };
        (preset, session)
    }

    /// Lets time run until the next stop comes.
    fn run(session: &SessionHandle) -> ShownStop {
        loop {
            if let Some(stop) = session.stop() {
                return stop;
            }
            assert!(session.run(1_000.0, 0.1, || true));
        }
    }

    #[test]
    fn the_run_stands_at_every_stop_until_the_visitor_goes_on() {
        let (preset, session) = open("three");
        assert!(session.stop().is_none(), "nothing has happened yet");
        for (expected, step) in preset.steps.iter().enumerate() {
            let mut stop = run(&session);
            if step.ask.is_some() {
                assert!(stop.asks && stop.stop.position == expected);
                assert!(session.answer(0), "it is shown in the run");
                stop = run(&session);
                assert_eq!(stop.guess, Some(0));
            }
            assert!(!stop.asks && stop.stop.position == expected);
            assert!(!session.run(1_000.0, 0.1, || true), "it stands");
            session.go_on();
        }
        assert!(session.stop().is_some_and(|stop| stop.is_last()), "the last stop stays");
        session.go_back();
        assert_eq!(session.stop().map(|stop| stop.stop.position), Some(preset.steps.len() - 2));
    }

    #[test]
    fn what_a_story_asks_for_is_done_by_the_visitor_or_for_him_and_once() {
        for by_visitor in [true, false] {
            let (_, session) = open("re-election");
            run(&session);
            session.go_on();
            let asked = session.stop().expect("it asks at once");
            assert!(asked.asks && asked.stop.position == 1);
            if by_visitor {
                let leader = quorate_proto::NodeId::new(0);
                session.act(quorate_sim::Action::Crash(quorate_sim::Group::one(leader)));
            } else {
                assert!(!session.go_on(), "the stop has come");
            }
            let told = session.stop().expect("it goes on by itself");
            assert!(!told.asks && told.stop.position == 1);
            let crashes = session.read(|session| {
                let actions = session.timeline().branch().actions();
                actions
                    .iter()
                    .filter(|it| matches!(it.action, quorate_sim::Action::Crash(_)))
                    .count()
            });
            assert_eq!(crashes, 1);
            session.go_on();
            assert_eq!(run(&session).stop.position, 2);
        }
    }

    #[test]
    fn a_story_that_was_left_goes_on_where_it_was_and_as_it_was() {
        let (_, session) = open("three");
        run(&session);
        let digest = || session.read(|session| session.world().digest());
        let left = digest();
        session.leave_story();
        assert!(session.stop().is_none() && session.can_return_to_story());
        let node = quorate_proto::NodeId::new(1);
        session.act(quorate_sim::Action::Crash(quorate_sim::Group::one(node)));
        session.update(|session: &mut Session| session.seek(3_000_000));
        assert_ne!(digest(), left);
        session.return_to_story();
        assert_eq!((digest(), run(&session).stop.position), (left, 0));
    }
}
