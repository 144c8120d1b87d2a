//! ZAB, the atomic broadcast protocol of ZooKeeper.
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/zab.md")))]
//!
//! ## Code map
//!
//! `node` defines the server state ([`Zab`]) and dispatches events. `election` implements Fast
//! Leader Election. `leader` and `learner` implement the two sides of discovery, synchronization
//! and broadcast, and `sync` chooses between DIFF, TRUNC and SNAP. `disk` defines the durable state
//! ([`Disk`]). `history` and `properties` check the properties during every run.
//!
//! The unit tests are based on ZooKeeper's test suite. `tests/scripts.rs` runs the examples and
//! randomized fault injection in the simulator.

mod disk;
mod election;
mod history;
mod initial_state;
mod leader;
mod learner;
mod message;
mod meta;
mod node;
pub mod presentation;
mod properties;
mod quorum;
mod settings;
mod sync;
#[cfg(test)]
mod tests;
mod zxid;

pub use disk::{Disk, Log, Snapshot, Transaction};
pub use history::History;
pub use initial_state::{DISK_FORM, initial_disk};
pub use message::{Message, Notification, ServerState, Vote};
pub use node::{Timer, Zab};
pub use sync::{Repair, Synchronization};
pub use zxid::Zxid;
