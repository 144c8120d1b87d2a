//! Plagiarism detection: finds solutions that are too similar to be independent.
//!
//! Identical actions are not evidence of plagiarism, because most exercises have few solutions.
//! Timing is better evidence, because two students rarely pause a running simulation at the same
//! microsecond. For each matching action, the detector conservatively estimates the probability
//! that the match is a coincidence. It flags a pair of solutions if the product of these
//! probabilities is below a threshold that depends on the class size.
//!
//! An index limits the number of other solutions that each solution is compared with, so the number
//! of comparisons grows linearly with the class size.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};

use quorate_core::Tick;
use quorate_core::time::MILLISECOND;
use quorate_simulator::ScheduledAction;

use super::judge::Exercise;

/// The acceptable probability of at least one false positive per exercise, assuming that all
/// solutions are independent.
const FALSE_POSITIVE_RATE: f64 = 0.01;
/// Two timestamps count as a near match if they differ by at most this amount.
const TOLERANCE: Tick = 100;
/// The minimum simulated time that elapses between resuming playback and pausing it again.
const PLAYBACK_MIN: Tick = 20;
/// The interval between consecutive actions in manual delivery mode.
const MANUAL_STEP: Tick = 10 * MILLISECOND;
/// The maximum number of solutions that the index stores per key.
const CANDIDATES_MAX: usize = 6;
/// The maximum number of actions compared per solution.
const ACTIONS_MAX: usize = 32;

/// The method that the student probably used to choose the time of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timing {
    /// The student acted at the start or directly after the previous action.
    Immediate,
    /// The student stepped to an event.
    AtEvent,
    /// The time is a whole number of milliseconds, as in a hand-written script.
    Typed,
    /// The student paused the playback.
    Paused,
    /// The web app cannot produce this time, so the link was edited.
    Edited,
}

impl Timing {
    /// Classifies the timing of an action at `tick`. For the first action, `last_action` is the
    /// start of the exercise.
    pub(super) const fn classify(tick: Tick, last_action: Tick, last_event: Tick) -> Self {
        let since_action = tick.saturating_sub(last_action);
        let is_whole_millisecond = tick.is_multiple_of(MILLISECOND);
        if since_action <= 1 || (is_whole_millisecond && since_action <= MANUAL_STEP) {
            Self::Immediate
        } else if tick.saturating_sub(last_event) <= 1 {
            Self::AtEvent
        } else if is_whole_millisecond {
            Self::Typed
        } else if since_action <= PLAYBACK_MIN {
            Self::Edited
        } else {
            Self::Paused
        }
    }

    /// Estimates the probability that another student independently performs the same action within
    /// `distance` ticks. Returns `None` if the times are too far apart to match.
    const fn match_probability(self, distance: Tick) -> Option<f64> {
        match (self, distance) {
            (Self::Immediate, 0..=TOLERANCE) => Some(1.0),
            (Self::AtEvent, 0) => Some(0.5),
            (Self::Typed, 0) => Some(0.1),
            // The clock advances once per animation frame, so there are far fewer distinct
            // timestamps than the microsecond resolution suggests.
            (Self::Paused, 0) => Some(0.002),
            (Self::Paused, 1..=TOLERANCE) => Some(0.02),
            (Self::Edited, 0..=TOLERANCE) => Some(1e-8),
            _ => None,
        }
    }
}

/// A student's actions, prepared for comparison.
#[derive(Clone, Debug)]
pub struct Attempt {
    student: u64,
    /// The hash and time of each action.
    actions: Vec<(u64, Tick)>,
}

impl Attempt {
    /// Creates an attempt. Attempts with the same `student` are never matched with each other.
    #[must_use]
    pub fn new(student: &str, exercise: &Exercise, actions: &[ScheduledAction]) -> Self {
        let meta = exercise.setup().protocol.meta();
        let actions = actions
            .iter()
            .take(ACTIONS_MAX)
            .map(|it| (hash(&(meta.id, quorate_scenario::action(&it.action, meta))), it.at.tick));
        Self { student: hash(&student), actions: actions.collect() }
    }

    /// Estimates the probability that the similarity to `other` is a coincidence.
    fn match_probability(&self, timings: &[Timing], other: &Self) -> f64 {
        let probabilities = self.actions.iter().zip(timings).map(|((action, tick), timing)| {
            let same_actions = other.actions.iter().filter(|(other, _)| other == action);
            let distance = same_actions.map(|(_, other)| other.abs_diff(*tick)).min();
            // Each action without a match doubles the estimate, because it doubles the number of
            // subsets of actions that could have matched by chance.
            distance.and_then(|distance| timing.match_probability(distance)).unwrap_or(2.0)
        });
        probabilities.product()
    }
}

/// Detects possible plagiarism among students' attempts.
#[derive(Default)]
pub struct PlagiarismDetector {
    attempts: BTreeMap<usize, Attempt>,
    /// The index of candidates. A key is the hash of either an (action, time bucket) pair or a
    /// whole attempt. Each key maps to the IDs of the first few attempts with that hash.
    index: BTreeMap<u64, Vec<usize>>,
}

impl PlagiarismDetector {
    /// Adds an attempt under an ID that the caller chooses.
    pub fn add(&mut self, id: usize, attempt: Attempt) {
        let keys = attempt.actions.iter().map(|(action, tick)| hash(&(action, tick / TOLERANCE)));
        for key in keys.chain([hash(&attempt.actions)]) {
            let ids = self.index.entry(key).or_default();
            if ids.len() < CANDIDATES_MAX && ids.last() != Some(&id) {
                ids.push(id);
            }
        }
        self.attempts.insert(id, attempt);
    }

    /// Looks for a suspiciously similar attempt by another student, and returns its ID. `timings`
    /// must come from the [`Judgment`](super::Judgment) of the attempt being checked. The result
    /// does not indicate which student copied from the other.
    #[must_use]
    pub fn find_match(&self, id: usize, timings: &[Timing]) -> Option<usize> {
        let attempt = self.attempts.get(&id)?;
        let keys = attempt.actions.iter().flat_map(|(action, tick)| {
            let bucket = tick / TOLERANCE;
            (bucket.saturating_sub(1)..=bucket + 1).map(move |it| hash(&(action, it)))
        });
        let keys = keys.chain([hash(&attempt.actions)]);
        let candidates: BTreeSet<usize> =
            keys.filter_map(|key| self.index.get(&key)).flatten().copied().collect();
        let probabilities = candidates.into_iter().filter_map(|candidate| {
            let other = self.attempts.get(&candidate).filter(|it| it.student != attempt.student)?;
            Some((candidate, attempt.match_probability(timings, other)))
        });
        let (other, match_probability) =
            probabilities.min_by(|one, other| one.1.total_cmp(&other.1))?;
        let count = self.attempts.len() as f64;
        let pairs = count * (count - 1.0) / 2.0;
        (match_probability * pairs < FALSE_POSITIVE_RATE).then_some(other)
    }
}

fn hash(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
