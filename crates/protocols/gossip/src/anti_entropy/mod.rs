//! Anti-entropy for a replicated database (Demers et al., 1987).
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/anti-entropy.md")))]
//!
//! ## Code map
//!
//! [`store`](crate::store) and [`disk`] define the durable state, [`node`] is the state machine,
//! and [`exchange`] and [`tree`] implement reconciliation. [`properties`] defines the properties,
//! and [`history`] checks them.

pub mod disk;
pub mod exchange;
pub mod history;
pub mod message;
pub mod meta;
pub mod node;
pub mod presentation;
pub mod properties;
pub mod settings;
#[cfg(test)]
mod tests;
pub mod tree;

pub use crate::update::Timestamp;
pub use disk::{Certificate, Content, Disk, Item, checksum};
pub use history::History;
pub use message::Message;
pub use node::{AntiEntropy, HotRumor, Timer};
