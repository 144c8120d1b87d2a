//! Anti-entropy for a replicated database (Demers et al., 1987).
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/anti-entropy.md"))]
//!
//! ## Code map
//!
//! [`store`](crate::store) and [`state`] define the durable state, [`node`] is the state machine,
//! and [`exchange`] and [`tree`] implement reconciliation. [`checks::properties`] defines the
//! properties, and [`checks::monitor`] checks them.

mod bugs;
pub mod checks;
pub mod exchange;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod settings;
pub mod state;
mod status;
#[cfg(test)]
mod tests;
pub mod tree;

pub use crate::update::Timestamp;
pub use checks::monitor::Monitor;
pub use message::Message;
pub use node::{AntiEntropy, HotRumor, Timer};
pub use state::{Certificate, Content, Disk, Item, checksum};
