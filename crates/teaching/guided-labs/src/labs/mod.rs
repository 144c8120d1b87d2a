//! The labs and their tests.
//!
//! In the fault schedules, X, Y and Z are clients, and `a`, `b` and `c` are randomly chosen nodes.
//! The message delay is 10 to 20 ms unless a test overrides it. The non-random schedules rely on
//! this delay for their timing.

mod broadcast;
mod paxos;
mod raft;

use crate::lab::{Lab, Step};

/// All labs, from the easiest to the hardest.
pub static LABS: &[Lab] = &[broadcast::LAB, paxos::LAB, raft::LAB];

/// Looks up a lab by its ID.
#[must_use]
pub fn find_lab(id: &str) -> Option<&'static Lab> {
    LABS.iter().find(|lab| lab.id == id)
}

/// Looks up a step by its name, such as `raft/3`.
#[must_use]
pub fn find_step(name: &str) -> Option<Step> {
    let (lab, number) = name.split_once('/')?;
    find_lab(lab)?.step(number.parse().ok()?)
}
