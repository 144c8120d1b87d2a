//! Rumor mongering (Demers et al., 1987, §1.4).
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/rumor.md"))]
//!
//! ## Code map
//!
//! [`node`] is the state machine, [`state`] stores the durable state, and [`checks::properties`]
//! defines and checks the properties. `presentation::mean_field` predicts the spread in large
//! clusters. The unit tests compare measured residues with the tables in the paper.

mod bugs;
pub mod checks;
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
pub use message::{Message, Update};
pub use node::{Contact, CycleFeedback, HotRumor, RumorMongering, Timer};
pub use state::{Disk, StoredRumor};
