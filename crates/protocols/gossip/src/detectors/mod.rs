//! Four failure detectors that observe the same gossiped heartbeats.
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/detectors.md"))]
//!
//! ## Code map
//!
//! [`node`] is the state machine, [`member`] holds the per-member state, and [`accrual`] computes
//! φ. [`checks::quality`] measures quality of service, and [`checks::properties`] defines and
//! checks the properties.

pub mod accrual;
mod bugs;
pub mod checks;
pub mod member;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod settings;
pub mod state;
mod status;
#[cfg(test)]
mod tests;

pub use checks::properties::Monitor;
pub use member::{Counter, Detector, Member, Vote};
pub use message::Message;
pub use node::{Heartbeats, Timer};
pub use state::Disk;
