//! Scuttlebutt reconciliation and flow control (van Renesse et al., 2008).
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/scuttlebutt.md"))]
//!
//! ## Code map
//!
//! [`node`] is the state machine, [`delta`] selects what to send, [`replica`] applies deltas, and
//! [`rate`] implements flow control. [`checks::properties`] defines the properties, and
//! [`checks::monitor`] checks them.

mod bugs;
pub mod checks;
pub mod delta;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod rate;
pub mod replica;
pub mod settings;
pub mod state;
mod status;
#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use delta::{Delta, Digest};
pub use message::{ExchangeId, Message};
pub use node::{Scuttlebutt, Timer};
pub use rate::Rate;
pub use replica::{DeltaAction, Entry, HeartbeatState, Replica, ReplicaVersion, Version};
pub use state::Disk;
