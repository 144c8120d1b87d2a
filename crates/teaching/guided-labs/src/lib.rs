//! # Guided labs
//!
//! In a [`Lab`], a student implements a protocol in Rhai, one [`Step`] at a time. Each step has
//! instructions, hints, starter code and tests. The text is in `content/labs`, the Rhai code is in
//! the `labs` directory, and the tests are defined in [`labs`].
//!
//! **A test is a fault schedule plus properties.** The properties are implemented by a *checker*:
//! Rhai code that is compiled separately from the student's code and observes messages, deliveries
//! and a few named state fields. The properties hold for a correct solution under any schedule, so
//! a test never expects one particular execution. Every step includes a liveness property, so a
//! protocol that does nothing cannot pass.
//!
//! **Steps are cumulative.** A step also runs the tests and checks the safety properties of the
//! earlier steps.
//!
//! **Rules are checked where they are broken.** Timeouts and retries hide many mistakes, so the
//! checker also compares each handler's effects with the numbered rules of the instructions. These
//! checks exempt the known safe designs, which are in `tests/variants`.
//!
//! **The tests adopt a solution's names.** A [`probe`] run shows what it calls its timers and
//! messages. The tests use these [`names`], or fail with a *Lab convention*. A few rules still need
//! a field's name, and `docs/reference/labs.md` lists them.
//!
//! **A scheduled election or ballot starts, or the result says so.** If a node does not act on one
//! of the [`cues`], the run will [`fast_forward`] it. If that fails in every run, the test is
//! *not reached*: it has neither passed nor failed.
//!
//! **Explanations never change a grade.** A run that has failed is repeated with further rules. If
//! a handler breaks one of them, the failure is reported there, rather than at its late effect.
//!
//! **Tests search around hard situations.** Some bugs take thousands of random runs to find, and
//! the interpreter is too slow for that. Most tests therefore set up one kind of situation, and use
//! the seed to choose its parameters. The thorough test ([`Depth`]), which grades every step, also
//! varies the timing, and lets the nemesis from randomized testing continue some of the runs.
//!
//! **The starter code for each step is the reference solution to the previous step**, with comments
//! that mark where to make changes. The solution to the final step of each lab is in
//! `tests/solutions`, and is not shipped.
//!
//! A [`TestPlan`] divides the runs and the minimization of failures among any number of
//! [`Tester`]s. [`TestRun`] combines the two on one thread.

mod ballot_table;
mod cues;
mod episodes;
mod execution;
mod fast_forward;
mod lab;
mod labs;
mod minimize;
mod names;
mod observations;
mod plan;
mod probe;
mod reading;
mod report;
mod runner;
mod schedule;
mod test;
mod tester;
mod version;

pub use ballot_table::BallotTable;
pub use lab::{Lab, Prose, Step};
pub use labs::{LABS, find_lab, find_step};
pub use plan::{TestPlan, UnitResult, WorkUnit};
pub use reading::Reading;
pub use report::{
    Counterexample, Effort, Failure, LocalizedMessage, TestReport, TestResult, TestStatus,
};
pub use runner::TestRun;
pub use test::{Depth, Test};
pub use tester::{Tester, Work};
pub use version::tests_version;
