//! A story read from any moment on, without a page.

use quorate_proto::Tick;
use quorate_proto::time::SECOND;
use quorate_scenario::Scenario;
use quorate_sim::{Detail, Event, Record, Run, Stamp, World};

use crate::{Protocol, Stop, Story};

/// More events than any ready scenario takes.
const EVENTS_MAX: u64 = 200_000;
/// The default end of a scenario.
const END_USUAL: Stamp = Stamp::at(10 * SECOND);

/// Goes through the stops of a story and gives each one that comes.
pub struct Reader<'a> {
    story: &'a Story,
    /// The next stop.
    position: usize,
    /// The run that the story is about, and that beside it. Both are on one clock.
    runs: Vec<Run>,
    /// The run in which the latest event happened. It may bring several stops.
    latest: Option<Protocol>,
    record: Record,
    /// True if the reader does what the story asks for, or only watches.
    takes_part: bool,
    /// The time of the latest stop, which may be later than the latest event.
    clock: Tick,
    /// Nothing later is waited for.
    until: Tick,
    events_left: u64,
}

/// A stop that comes, and when.
#[derive(Clone, Debug)]
pub struct Coming {
    /// The stop.
    pub stop: Stop,
    /// The time.
    pub tick: Tick,
    /// The number of events so far in the run that the stop waits for.
    pub events: u64,
}

impl<'a> Reader<'a> {
    /// A reader of a whole scenario, up to its end.
    #[must_use]
    pub fn of_scenario(story: &'a Story, scenario: &Scenario, takes_part: bool) -> Self {
        let first = Run::new(&scenario.setup, &scenario.actions);
        let second = scenario.beside.as_ref();
        let second = second.map(|beside| Run::new(&beside.setup, &beside.actions));
        let end = scenario.end.unwrap_or(END_USUAL);
        Self::from_start(story, first, second, end.tick, takes_part)
    }

    /// A reader of runs that are at their beginning, up to and including a time.
    #[must_use]
    pub fn from_start(
        story: &'a Story,
        first: Run,
        second: Option<Run>,
        until: Tick,
        takes_part: bool,
    ) -> Self {
        let mut runs: Vec<Run> = [first].into_iter().chain(second).collect();
        // A story begins when everybody has started.
        for run in &mut runs {
            run.run_until(Stamp { tick: 0, index: u32::MAX }, EVENTS_MAX, &mut Record::default());
        }
        Self {
            story,
            position: 0,
            runs,
            latest: None,
            record: Record::new(Detail::Everything),
            takes_part,
            clock: 0,
            until,
            events_left: EVENTS_MAX,
        }
    }

    /// A reader who does what is asked for, from this stop on. The latest event has happened in the
    /// run that this stop waits for.
    #[must_use]
    pub fn from_now(
        story: &'a Story,
        position: usize,
        runs: Vec<Run>,
        latest: Option<&Event>,
        until: Tick,
        events_max: u64,
    ) -> Self {
        let mut record = Record::new(Detail::Everything);
        record.events.extend(latest.cloned());
        Self {
            story,
            position,
            runs,
            latest: latest.map(|_| story.protocol(position)),
            record,
            takes_part: true,
            clock: 0,
            until,
            events_left: events_max,
        }
    }

    /// The next stop; the number of all of them after the last one.
    #[must_use]
    pub const fn position(&self) -> usize {
        self.position
    }

    /// True if more happens than this reader was to wait for, so that nobody knows what comes.
    #[must_use]
    pub const fn gave_up(&self) -> bool {
        self.events_left == 0
    }

    /// The worlds as they are shown at the latest stop: the first one, and the one beside it. Two
    /// stand after all events of that tick, since those of one have no order among the other's.
    #[must_use]
    pub fn worlds(&self) -> Vec<World> {
        let world = |mut run: Run| {
            if self.runs.len() > 1 {
                let end = Stamp { tick: self.clock, index: u32::MAX };
                run.run_until(end, EVENTS_MAX, &mut Record::default());
            }
            run.world().clone()
        };
        self.runs.iter().cloned().map(world).collect()
    }

    fn run(&mut self, protocol: Protocol) -> Option<&mut Run> {
        self.runs.get_mut(usize::from(protocol == Protocol::Second))
    }

    /// Does what is asked for before the next stop, and only that once.
    fn act(&mut self) {
        let Some(action) = self.story.act(self.position).cloned() else { return };
        let protocol = self.story.protocol(self.position);
        self.record.events.clear();
        let mut record = std::mem::take(&mut self.record);
        let clock = Stamp::at(self.clock);
        if let Some(run) = self.run(protocol) {
            let at = run.world().stamp().max(clock);
            run.do_next(at, action.clone(), |later| later.action != action);
            run.step(&mut record);
        }
        (self.record, self.latest) = (record, Some(protocol));
    }

    /// The next stop, if the latest event brings it.
    fn comes(&mut self) -> Option<Coming> {
        let protocol = self.latest?;
        let world = self.runs.get(usize::from(protocol == Protocol::Second))?.world();
        let event = self.record.events.back()?;
        let stop = self.story.comes(self.position, protocol, world, event)?;
        Some(Coming { stop, tick: world.now(), events: world.events() })
    }

    /// Lets the next event happen. If the next stop waits for a time, and that comes first, gives
    /// the stop instead.
    fn step(&mut self) -> Option<Result<(), Coming>> {
        let next = self.runs.iter_mut().zip([Protocol::First, Protocol::Second]);
        let next = next.filter_map(|(run, protocol)| Some((run.next_stamp()?, protocol)));
        let next = next.min_by_key(|(at, _)| at.tick).filter(|(at, _)| at.tick <= self.until);
        if let Some((due, stop)) = self.story.time(self.position) {
            // What is done at this very moment comes after the stop.
            let comes_first = next.map_or(due.tick <= self.until, |(at, _)| due <= at);
            if comes_first {
                let events = self.runs.first().map_or(0, |run| run.world().events());
                return Some(Err(Coming { stop, tick: due.tick, events }));
            }
        }
        let (_, protocol) = next?;
        self.events_left = self.events_left.checked_sub(1)?;
        self.record.events.clear();
        let mut record = std::mem::take(&mut self.record);
        self.run(protocol)?.step(&mut record);
        (self.record, self.latest) = (record, Some(protocol));
        Some(Ok(()))
    }
}

impl Iterator for Reader<'_> {
    type Item = Coming;

    fn next(&mut self) -> Option<Coming> {
        if self.position >= self.story.len() {
            return None;
        }
        if self.takes_part {
            self.act();
        }
        let coming = loop {
            if let Some(coming) = self.comes() {
                break coming;
            }
            if let Err(coming) = self.step()? {
                break coming;
            }
        };
        self.position += 1;
        self.clock = coming.tick;
        Some(coming)
    }
}
