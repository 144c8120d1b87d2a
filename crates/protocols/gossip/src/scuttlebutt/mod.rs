//! Scuttlebutt reconciliation and flow control (van Renesse et al., 2008).
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/scuttlebutt.md")))]
//!
//! ## Code map
//!
//! [`node`] is the state machine, [`delta`] selects what to send, [`replica`] applies deltas, and
//! [`rate`] implements flow control. [`properties`] defines the properties, and [`history`] checks
//! them.

pub mod delta;
pub mod disk;
pub mod history;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod properties;
pub mod rate;
pub mod replica;
pub mod settings;
#[cfg(test)]
mod tests;

pub use delta::{Delta, Digest};
pub use disk::Disk;
pub use history::History;
pub use message::{ExchangeId, Message};
pub use node::{Scuttlebutt, Timer};
pub use rate::Rate;
pub use replica::{DeltaAction, Entry, HeartbeatState, Replica, ReplicaVersion, Version};
