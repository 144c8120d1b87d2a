//! A random walk over counterexamples of equal length, used to escape local minima.
//!
//! Removing actions one at a time does not always produce the shortest run. For example, three
//! partitions may have the same effect as one crash, but no sequence of removals turns the
//! partitions into the crash. The walk mutates the run while preserving the violation, and retries
//! single-action removals after each move.

use quorate_core::time::MILLISECOND;
use quorate_core::{NodeId, Tick, TimerCode};
use quorate_simulator::{
    Action, Group, RandomStream, Run, ScheduledAction, Setup, StreamId, Timestamp, Trial,
};

use super::checkpoints::Checkpoints;

/// The maximum number of candidates in one walk.
const CANDIDATES_MAX: u64 = 6_000;
/// The event budget for one walk.
const EVENTS_MAX: u64 = 40_000_000;

/// The state of a random walk.
pub(super) struct RandomWalk {
    current: Trial,
    /// The checkpoints of the current run, created on first use.
    checkpoints: Option<Checkpoints>,
    /// The end time of every candidate.
    end: Timestamp,
    draws: RandomStream,
    remaining: u64,
    events: u64,
    /// The index of the next action to try removing from the current run.
    next_removal: usize,
}

impl RandomWalk {
    /// Starts a walk from a 1-minimal run. The candidate limit grows with the number of actions.
    pub(super) fn from(trial: &Trial) -> Self {
        let actions = trial.actions.len() as u64;
        Self {
            current: trial.clone(),
            checkpoints: None,
            end: Timestamp::at(trial.end.tick.saturating_mul(3) / 2),
            draws: RandomStream::new(trial.setup.seed, StreamId::Shrink),
            remaining: (100 * actions * actions.saturating_sub(2)).min(CANDIDATES_MAX),
            events: 0,
            next_removal: trial.actions.len(),
        }
    }

    /// Returns the next candidate, or `None` when the budget is exhausted. A candidate never adds a
    /// fault that the protocol does not tolerate.
    pub(super) fn propose(&mut self) -> Option<Trial> {
        let existing = untolerated_faults(&self.current);
        loop {
            let trial = self.next_candidate()?;
            if untolerated_faults(&trial).iter().all(|fault| existing.contains(fault)) {
                return Some(trial);
            }
        }
    }

    /// Removes the next action, or mutates the run once every removal has been tried.
    fn next_candidate(&mut self) -> Option<Trial> {
        if self.events > EVENTS_MAX {
            return None;
        }
        self.remaining = self.remaining.checked_sub(1)?;
        let mut trial = Trial { end: self.end, ..self.current.clone() };
        if self.next_removal < trial.actions.len() {
            trial.actions.remove(self.next_removal);
            self.next_removal += 1;
            return Some(trial);
        }
        let draws = &mut self.draws;
        for _ in 0..=draws.below(2) {
            mutate(&mut trial, draws);
        }
        if draws.chance(30) {
            trial.setup.seed = 1 + draws.below(1_000);
        }
        ScheduledAction::sort(&mut trial.actions);
        Some(trial)
    }

    /// Starts a candidate from the latest usable checkpoint.
    pub(super) fn resume(&mut self, trial: &Trial) -> Run {
        self.checkpoints.get_or_insert_with(|| Checkpoints::from_trial(&self.current)).resume(trial)
    }

    /// Charges a candidate's events to the budget.
    pub(super) const fn record_events(&mut self, events: u64) {
        self.events += events;
    }

    /// Moves the walk to a candidate that violates the same property but is not shorter.
    pub(super) fn move_to(&mut self, trial: Trial) {
        self.current = trial;
        self.checkpoints = None;
        self.next_removal = 0;
    }
}

/// Returns the actions that [`Trial::restrict_faults`] would remove from a run.
fn untolerated_faults(trial: &Trial) -> Vec<ScheduledAction> {
    let mut restricted = trial.clone();
    restricted.restrict_faults(&trial.setup);
    trial.actions.iter().filter(|it| !restricted.actions.contains(it)).cloned().collect()
}

fn mutate(trial: &mut Trial, draws: &mut RandomStream) {
    if trial.actions.is_empty() {
        return;
    }
    let index = draws.index(trial.actions.len());
    match draws.below(7) {
        0 | 1 => move_action(trial, index, draws),
        2 => swap_crash_and_partition(trial, index, draws),
        3 => {
            trial.actions.remove(index);
            trial.actions.push(random_action(trial, draws));
        }
        4 => {
            trial.actions.remove(index);
            if !trial.actions.is_empty() {
                trial.actions.remove(draws.index(trial.actions.len()));
            }
            trial.actions.push(random_action(trial, draws));
        }
        5 => reset_network(trial),
        _ => retarget(trial, index, draws),
    }
}

/// Moves an action to a random time, or to the time of another action.
fn move_action(trial: &mut Trial, index: usize, draws: &mut RandomStream) {
    let other = trial.actions.get(draws.index(trial.actions.len())).map_or(0, |it| it.at.tick);
    let at = if draws.chance(30) { other } else { random_time(trial, draws) };
    if let Some(scheduled) = trial.actions.get_mut(index) {
        scheduled.at = Timestamp::at(at);
    }
}

/// Replaces a partition with a crash or vice versa, along with the matching recovery action.
fn swap_crash_and_partition(trial: &mut Trial, index: usize, draws: &mut RandomStream) {
    let nodes = trial.setup.nodes;
    let Some(action) = trial.actions.get(index).map(|scheduled| scheduled.action.clone()) else {
        return;
    };
    let (fault, recovery) = match action {
        Action::Cut { left, right, .. } => {
            let smaller = if left.iter().count() <= right.iter().count() { left } else { right };
            let group = Group::new(smaller.iter().filter(|node| !node.is_client()));
            (Action::Crash(group.clone()), Action::Start(group))
        }
        Action::Crash(group) | Action::Pause(group) => (isolate(nodes, group), Action::HealAll),
        _ => (random_action(trial, draws).action, Action::HealAll),
    };
    let is_recovery = |action: &Action| match &recovery {
        Action::HealAll => matches!(action, Action::Start(_) | Action::Resume(_)),
        _ => matches!(action, Action::Heal { .. } | Action::HealAll),
    };
    let mut later = trial.actions.iter_mut().skip(index);
    if let Some(scheduled) = later.next() {
        scheduled.action = fault;
    }
    if let Some(scheduled) = later.find(|scheduled| is_recovery(&scheduled.action)) {
        scheduled.action = recovery;
    }
}

/// Resets the network to its defaults and removes all network changes.
fn reset_network(trial: &mut Trial) {
    trial.setup.network = Setup::new(trial.setup.protocol, trial.setup.seed).network;
    trial.actions.retain(|scheduled| !matches!(scheduled.action, Action::SetNetwork(_)));
}

/// Changes the nodes that an action targets, or replaces the action.
fn retarget(trial: &mut Trial, index: usize, draws: &mut RandomStream) {
    let nodes = trial.setup.nodes;
    let other = random_action(trial, draws).action;
    let Some(scheduled) = trial.actions.get_mut(index) else { return };
    let single_node = Group::one(draws.node(nodes));
    let subset = random_group(nodes, draws);
    match &mut scheduled.action {
        Action::Crash(group)
        | Action::Start(group)
        | Action::Pause(group)
        | Action::Resume(group) => *group = if draws.chance(50) { single_node } else { subset },
        Action::Cut { .. } => scheduled.action = isolate(nodes, subset),
        Action::Heal { .. } => scheduled.action = Action::HealAll,
        _ => scheduled.action = other,
    }
}

/// Generates a random action at a random time.
fn random_action(trial: &Trial, draws: &mut RandomStream) -> ScheduledAction {
    let nodes = trial.setup.nodes;
    let at = Timestamp::at(random_time(trial, draws));
    let (single_node, subset) = (Group::one(draws.node(nodes)), random_group(nodes, draws));
    let timers = trial.setup.protocol.meta().timers.len();
    let action = match draws.below(7) {
        0 => Action::Crash(single_node),
        1 => Action::Crash(subset),
        2 => Action::Start(if draws.chance(50) { single_node } else { subset }),
        3 => isolate(nodes, single_node),
        4 => isolate(nodes, subset),
        5 if timers > 0 => {
            let timer = TimerCode { kind: draws.index(timers) as u8, subject: 0 };
            Action::Fire { node: draws.node(nodes), timer }
        }
        _ => Action::HealAll,
    };
    ScheduledAction { at, action }
}

/// Returns a random time within the run, in multiples of 10 ms.
fn random_time(trial: &Trial, draws: &mut RandomStream) -> Tick {
    const GRANULARITY: Tick = 10 * MILLISECOND;
    draws.below(trial.end.tick / GRANULARITY + 1) * GRANULARITY
}

/// Returns a random non-empty group of nodes.
fn random_group(nodes: u16, draws: &mut RandomStream) -> Group {
    let required_node = draws.node(nodes);
    Group::new(
        (0..nodes).map(NodeId::new).filter(|node| *node == required_node || draws.chance(40)),
    )
}

/// Returns a partition that isolates `left` from the other nodes.
fn isolate(nodes: u16, left: Group) -> Action {
    let others = (0..nodes).map(NodeId::new).filter(|node| !left.contains(*node));
    Action::Cut { right: Group::new(others), left, one_way: false }
}
