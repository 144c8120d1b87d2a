//! Records each node's state changes up to the playback position.
//!
//! The timeline stores events but not states. This module therefore advances a copy of the run
//! along with playback, and compares node states after each event.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use quorate_core::{NodeId, Process, Status};
use quorate_custom_protocol::{StateField, execution, state};
use quorate_player::{Player, Session};
use quorate_simulator::{Detail, Event, EventKind, Record, Run};
use yew::{hook, use_memo};

use crate::platform::browser::now_ms;
use crate::simulator::context::SimulatorContext;

/// The number of past events to record. The limit depends on whether playback is paused.
const LOOKBACK_PAUSED: u64 = 1_500;
const LOOKBACK_PLAYING: u64 = 100;
/// The maximum number of states kept per node.
const STATES_MAX: usize = 64;
/// The time budget for one update in milliseconds, so that slow user code cannot block the page.
const UPDATE_MS_MAX: f64 = 400.0;

/// A node's state after an event that changed it.
pub(super) struct NodeState {
    /// The event that caused the change, or `None` for the first state in the log.
    pub(super) event: Option<Event>,
    pub(super) status: Status,
    pub(super) fields: Vec<StateField>,
    /// The source lines that the event handler executed.
    lines: Vec<u32>,
}

impl NodeState {
    fn new(process: &Process, event: Option<&Event>) -> Self {
        let last_call = execution(process).filter(|_| process.status != Status::Crashed);
        let lines = last_call.map_or_default(|call| call.lines);
        Self { event: event.cloned(), status: process.status, fields: state(process), lines }
    }

    fn event_number(&self) -> u64 {
        self.event.as_ref().map_or(0, |event| event.number)
    }

    /// The value of a field in this state, if the field exists.
    pub(super) fn value(&self, field: &StateField) -> Option<&str> {
        let is_same = |it: &&StateField| it.name == field.name && it.durable == field.durable;
        self.fields.iter().find(is_same).map(|it| it.value.as_str())
    }

    fn equals(&self, other: &Self) -> bool {
        self.status == other.status
            && self.fields.len() == other.fields.len()
            && self.fields.iter().all(|field| other.value(field) == Some(&field.value))
    }

    /// Guesses which executed line modified a field. Prefers the last line that assigns to the
    /// field, and falls back to the last line that mentions it.
    pub(super) fn assignment_line(&self, code: &str, field: &StateField) -> Option<u32> {
        let (lines, access) = (code.lines().collect::<Vec<_>>(), format!(".{}", field.name));
        let rank = |event_number: &u32| {
            let line = lines.get((*event_number as usize).checked_sub(1)?)?;
            let uses = line.match_indices(&access).map(|(at, _)| &line[at + access.len()..]);
            let uses = uses.filter(|rest| !rest.starts_with(is_identifier_char));
            uses.map(is_assignment).max()
        };
        let ranked =
            self.lines.iter().filter_map(|event_number| Some((rank(event_number)?, *event_number)));
        ranked.max().map(|(_, event_number)| event_number)
    }
}

fn is_identifier_char(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// True if `rest`, the code that follows a field name, is an assignment or a mutating method call.
fn is_assignment(rest: &str) -> bool {
    const METHODS: [&str; 7] =
        [".push", ".pop", ".insert", ".remove", ".clear", ".truncate", ".append"];
    let statement = rest.split([';', '{']).next().unwrap_or_default();
    METHODS.iter().any(|method| rest.starts_with(method))
        || [" = ", " += ", " -= "].iter().any(|operator| statement.contains(operator))
}

/// The recent states of all nodes.
pub(super) struct StateLog {
    run: Run,
    /// The event number at which the log starts.
    start: u64,
    /// The earliest playback position that the log can display. Older states have been discarded.
    earliest_position: u64,
    states: Vec<VecDeque<Rc<NodeState>>>,
}

impl StateLog {
    fn new(session: &Session, start: u64) -> Self {
        let mut timeline = session.timeline().checkpoint();
        timeline.seek_event(start);
        let run = timeline.run().clone();
        let initial = |process| VecDeque::from([Rc::new(NodeState::new(process, None))]);
        let states = run.world().processes().iter().map(initial).collect();
        Self { run, start, earliest_position: start, states }
    }

    /// True if this log can be extended instead of being rebuilt from `wanted_start`.
    fn can_extend(&self, session: &Session, wanted_start: u64) -> bool {
        let position = self.run.world().events();
        self.earliest_position <= session.world().events()
            && wanted_start <= position
            // Allow some slack, so that stepping backward does not rebuild the log every time.
            && self.start <= wanted_start + (session.world().events() - wanted_start) / 2
            && self.run.actions() == session.timeline().branch().actions()
    }

    fn advance_to(&mut self, now: u64) {
        let (mut record, deadline) = (Record::new(Detail::All), now_ms() + UPDATE_MS_MAX);
        while self.run.world().events() < now && now_ms() < deadline && self.run.step(&mut record) {
            while let Some(event) = record.events.pop_front() {
                self.observe(&event);
            }
        }
    }

    fn observe(&mut self, event: &Event) {
        // An action can affect several nodes.
        let is_action = matches!(event.kind, EventKind::Action(_));
        let processes = self.run.world().processes().iter();
        for (index, (process, states)) in processes.zip(&mut self.states).enumerate() {
            if !is_action && event.location != Some(NodeId::new(index as u16)) {
                continue;
            }
            let state = NodeState::new(process, Some(event));
            if states.back().is_none_or(|previous| !previous.equals(&state)) {
                states.push_back(Rc::new(state));
            }
            if states.len() > STATES_MAX {
                states.pop_front();
                // Keep `earliest_position` some way past the oldest retained state, so that every
                // position the log can display is preceded by a few states.
                self.earliest_position =
                    self.earliest_position.max(states[STATES_MAX / 4].event_number());
            }
        }
    }

    /// Updates the log and returns each node's states up to the playback position, oldest first.
    /// The result is empty if the update exceeds its time budget.
    fn update(log: &mut Option<Self>, session: &Session, lookback: u64) -> Vec<Vec<Rc<NodeState>>> {
        let now = session.world().events();
        let start = now.saturating_sub(lookback);
        log.take_if(|log| !log.can_extend(session, start));
        let log = log.get_or_insert_with(|| Self::new(session, start));
        log.advance_to(now);
        if log.run.world().events() < now {
            return Vec::new();
        }
        let until_now = |states: &VecDeque<Rc<NodeState>>| {
            states.iter().take_while(|state| state.event_number() <= now).cloned().collect()
        };
        log.states.iter().map(until_now).collect()
    }
}

/// Returns the recent states of each node up to the playback position, oldest first.
#[hook]
pub(super) fn use_state_log(sim: &SimulatorContext) -> Rc<Vec<Vec<Rc<NodeState>>>> {
    let log = use_memo(sim.session.clone(), |_| RefCell::new(None));
    let deps =
        (sim.session.clone(), sim.now.revision, sim.is_playing(), sim.player(Player::is_seeking));
    use_memo(deps, |(session, _, is_playing, is_seeking)| {
        let lookback = if *is_playing { LOOKBACK_PLAYING } else { LOOKBACK_PAUSED };
        if *is_seeking {
            return Vec::new();
        }
        session.read(|session| StateLog::update(&mut log.borrow_mut(), session, lookback))
    })
}

#[cfg(test)]
mod tests {
    use quorate_scenario::decode;

    use super::*;

    const CODE: &str = "fn on_start() { this.ticks = 0; set_timer(\"tick\", 10); }
fn on_timer(name) {
    this.ticks += 1;
    if this.ticks < 200 { set_timer(\"tick\", 10); }
}";

    fn session(actions: &str) -> Session {
        quorate_custom_protocol::install();
        let script = format!("custom\n{actions}\n--- protocol ---\n{CODE}");
        Session::open(decode(&script, &[]).expect("the script should parse").scenario)
    }

    fn ticks(states: &[Rc<NodeState>]) -> Vec<&str> {
        states.iter().map(|state| state.fields.first().map_or("", |it| &it.value)).collect()
    }

    #[test]
    fn log_shows_state_lost_in_a_crash() {
        let session = session("25 crash B\n40 start B\n55 end");
        let states = StateLog::update(&mut None, &session, LOOKBACK_PAUSED);
        assert_eq!(ticks(&states[1]), ["", "0", "1", "2", "", "0", "1"]);
        let last = &states[1][6];
        assert_eq!(last.assignment_line(CODE, &last.fields[0]), Some(3));
    }

    #[test]
    fn log_follows_seeks_in_both_directions() {
        let (mut session, mut log) = (session("1995 end"), None);
        for (milliseconds, expected) in [(1_995, "199"), (35, "3"), (1_005, "100"), (995, "99")] {
            session.seek(milliseconds * 1_000);
            let states = StateLog::update(&mut log, &session, LOOKBACK_PAUSED);
            assert_eq!(ticks(&states[0]).last(), Some(&expected));
        }
    }
}
