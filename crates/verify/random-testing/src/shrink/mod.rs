//! Counterexample minimization.
//!
//! Each pass proposes simpler runs. A candidate replaces the current run if it violates the same
//! property. If the goal has target bugs, the candidate must also satisfy all properties when those
//! bugs are disabled. All passes use one metric ([`complexity()`]), which compares the number of
//! actions first, then the cluster size, then the duration, and then everything else. Every
//! accepted candidate reduces the metric, so minimization terminates. Unless the budget runs out,
//! the result is 1-minimal: removing any single action makes the violation disappear.

mod checkpoints;
mod complexity;
mod random_walk;
mod step;

use quorate_simulator::Trial;

use super::goal::Goal;
use super::probe::{Attempt, PropertyViolation, truncate};
use checkpoints::Checkpoints;
use complexity::complexity;
use random_walk::RandomWalk;
use step::{Cursor, ShrinkPass};

/// The total event budget, which corresponds to a few minutes of CPU time.
const EVENTS_MAX: u64 = 400_000_000;
/// The maximum number of candidates.
const CANDIDATES_MAX: u64 = 40_000;
/// The approximate event budget for one reseeding pass. The pass tries fewer seeds for longer runs.
const RESEED_EVENTS_MAX: u64 = 40_000_000;

/// An incremental counterexample minimizer.
pub struct Shrinker {
    goal: Goal,
    best: Trial,
    violation: PropertyViolation,
    /// The checkpoints of `best`, created on first use.
    checkpoints: Option<Checkpoints>,
    /// The current pass and the position within it.
    pass: Option<ShrinkPass>,
    cursor: Cursor,
    attempt: Option<Attempt>,
    /// Whether any candidate was accepted in the current cycle of passes.
    improved: bool,
    /// Whether any action was removed since the last reseeding pass. If not, reseeding is skipped,
    /// because it is expensive and would fail again.
    should_reseed: bool,
    /// The number of events simulated for the last accepted candidate.
    cost: u64,
    /// The state of the random walk, while that pass is active.
    walk: Option<RandomWalk>,
    candidates_tried: u64,
    events: u64,
}

impl Shrinker {
    /// Starts minimizing a trial with the given violation. `goal` specifies the bugs that must
    /// cause the violation.
    #[must_use]
    pub fn new(trial: &Trial, violation: &PropertyViolation, goal: &Goal) -> Self {
        let best = truncate(trial, violation);
        let pass = ShrinkPass::FIRST;
        Self {
            goal: goal.restricted_to(violation.property),
            cursor: Cursor::start(pass, &best),
            best,
            violation: *violation,
            checkpoints: None,
            pass: Some(pass),
            attempt: None,
            improved: false,
            should_reseed: true,
            cost: 0,
            walk: None,
            candidates_tried: 0,
            events: 0,
        }
    }

    /// Simulates approximately `budget` more events. Returns true when minimization is finished.
    pub fn advance(&mut self, mut budget: u64) -> bool {
        while budget > 0 && !self.is_done() {
            let Some(mut attempt) = self.next_attempt() else { continue };
            if !attempt.advance(&mut budget) {
                self.attempt = Some(attempt);
                return false;
            }
            // Charge at least one event per run, so that empty runs consume the budget.
            budget = budget.saturating_sub(1);
            self.candidates_tried += 1;
            self.events += attempt.events();
            if let Some(walk) = &mut self.walk {
                walk.record_events(attempt.events());
            }
            self.finish_attempt(attempt);
        }
        self.is_done()
    }

    /// Returns true if all passes are finished or the budget is exhausted.
    #[must_use]
    pub const fn is_done(&self) -> bool {
        self.pass.is_none() || self.candidates_tried >= CANDIDATES_MAX || self.events >= EVENTS_MAX
    }

    /// Returns true if all passes are finished, which means that no single action can be removed.
    #[must_use]
    pub const fn is_minimal(&self) -> bool {
        self.pass.is_none()
    }

    /// The shortest run so far. It ends right after the event that violates the property.
    #[must_use]
    pub const fn trial(&self) -> &Trial {
        &self.best
    }

    /// The violation in the shortest run.
    #[must_use]
    pub const fn violation(&self) -> &PropertyViolation {
        &self.violation
    }

    /// The total number of events simulated for all candidates.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.events
    }

    /// Returns the attempt in progress, or creates one for the next candidate. Returns `None` if
    /// the pass ended or the candidate was skipped.
    fn next_attempt(&mut self) -> Option<Attempt> {
        if let Some(attempt) = self.attempt.take() {
            return Some(attempt);
        }
        let pass = self.pass?;
        if pass == ShrinkPass::RandomWalk {
            let walk = self.walk.get_or_insert_with(|| RandomWalk::from(&self.best));
            if let Some(trial) = walk.propose() {
                let checkpoint = walk.resume(&trial);
                return Some(Attempt::for_shrinking(trial, checkpoint, &self.goal));
            }
        }
        let Some(trial) = pass.propose(&self.best, &mut self.cursor) else {
            self.next_pass(pass);
            return None;
        };
        // Skip candidates that are not simpler. The `Gaps` pass is exempt, because its candidates
        // may reach the violation earlier.
        let end = self.best.end;
        let is_not_simpler =
            pass != ShrinkPass::Gaps && complexity(&trial, end) >= complexity(&self.best, end);
        if is_not_simpler || !is_valid(&trial) {
            self.cursor.advance();
            return None;
        }
        let checkpoint = self
            .checkpoints
            .get_or_insert_with(|| Checkpoints::from_trial(&self.best))
            .resume(&trial);
        Some(Attempt::for_shrinking(trial, checkpoint, &self.goal))
    }

    /// Moves to the next pass. After the last pass, starts over if any candidate was accepted.
    fn next_pass(&mut self, pass: ShrinkPass) {
        // The random walk is expensive, so it runs only when no other pass makes progress.
        let next = pass.next().filter(|next| *next != ShrinkPass::RandomWalk || !self.improved);
        self.pass = next.or_else(|| self.improved.then_some(ShrinkPass::FIRST));
        if self.pass == Some(ShrinkPass::Reseed) {
            if !self.should_reseed {
                self.pass = ShrinkPass::Reseed.next();
            }
            self.should_reseed = false;
        }
        if let Some(next) = self.pass {
            if next == ShrinkPass::FIRST {
                self.improved = false;
            }
            self.cursor = Cursor::start(next, &self.best);
            if next == ShrinkPass::Reseed {
                // Estimate the number of candidates per seed, summed over all block sizes.
                let runs = 2 * self.best.actions.len() as u64;
                self.cursor.limit_seeds(RESEED_EVENTS_MAX / (runs * self.cost).max(1));
            }
        }
    }

    fn finish_attempt(&mut self, attempt: Attempt) {
        let cost = attempt.events();
        let (trial, violation, _) = attempt.finish();
        if self.pass == Some(ShrinkPass::RandomWalk) {
            self.finish_walk_attempt(trial, violation);
            return;
        }
        let improvement = violation.and_then(|violation| {
            let trial = truncate(&trial, &violation);
            (complexity(&trial, trial.end) < complexity(&self.best, self.best.end))
                .then_some((trial, violation))
        });
        match improvement {
            Some((trial, violation)) => {
                self.improved = true;
                self.cost = cost;
                self.should_reseed |= trial.actions.len() < self.best.actions.len();
                self.best = trial;
                self.violation = violation;
                self.checkpoints = None;
            }
            None => self.cursor.advance(),
        }
    }

    /// Handles the result of a random walk candidate. A candidate that still violates the property
    /// becomes the best run if it has fewer actions. If it is not shorter, it becomes the walk's
    /// current run.
    fn finish_walk_attempt(&mut self, trial: Trial, violation: Option<PropertyViolation>) {
        let Some(violation) = violation else { return };
        let trial = truncate(&trial, &violation);
        if !is_valid(&trial) {
            return;
        }
        if trial.actions.len() < self.best.actions.len() {
            (self.best, self.violation) = (trial, violation);
            (self.walk, self.checkpoints) = (None, None);
            (self.improved, self.should_reseed) = (true, true);
            self.next_pass(ShrinkPass::RandomWalk);
        } else if let Some(walk) = &mut self.walk {
            walk.move_to(trial);
        }
    }
}

/// Returns true if the setup is valid. Removing one node's initial disk state can leave the other
/// nodes' disk states inconsistent.
fn is_valid(trial: &Trial) -> bool {
    trial.setup.validate(trial.actions.iter().map(|it| &it.action)).is_none()
}
