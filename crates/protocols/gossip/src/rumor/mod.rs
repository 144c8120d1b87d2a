//! Rumor mongering (Demers et al., 1987, §1.4).
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/rumor.md")))]
//!
//! ## Code map
//!
//! [`node`] is the state machine, [`disk`] stores the durable state, and [`properties`] defines and
//! checks the properties. `mean_field` predicts the spread in large clusters. The unit tests
//! compare measured residues with the tables in the paper.

pub mod disk;
mod mean_field;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod properties;
mod rumor_index;
pub mod settings;

#[cfg(test)]
mod tests;

pub use disk::{Disk, StoredRumor};
pub use message::{Message, Update};
pub use node::{Contact, CycleFeedback, HotRumor, RumorMongering, Timer};
pub use properties::History;
