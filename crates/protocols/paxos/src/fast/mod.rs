//! Fast Paxos: consensus on a single value in two message delays.
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/fast-paxos.md"))]
//!
//! ## Code map
//!
//! `acceptor.rs`, `coordinator.rs` and `learner.rs` implement the roles. [`pick`] implements the
//! value selection rule, and [`quorums`] computes the quorum sizes. [`message`] defines the
//! messages, [`checks::properties`] defines the checked properties, and [`meta`] contains the
//! metadata.
//!
//! Section numbers refer to Lamport, *Fast Paxos*, 2005, which includes `FastPaxos.tla`.

mod acceptor;
mod bugs;
pub mod checks;
mod coordinator;
mod learner;
pub mod message;
pub mod meta;
mod node;
pub mod pick;
pub mod presentation;
pub mod quorums;
pub mod round;
pub mod settings;
pub mod state;
mod status;
mod tally;

#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use message::{Message, Proposal};
pub use node::{FastPaxos, Timer};
pub use pick::ValueSelection;
pub use quorums::Quorums;
pub use round::Round;
pub use state::Disk;
pub use tally::Tally;
