//! The bully algorithm for leader election (Garcia-Molina, 1982).
//!
#![cfg_attr(doc, doc = include_str!("../../../../content/reference/bully.md"))]
//!
//! ## Code map
//!
//! [`node`] contains the state machine, and `checks::properties` checks the paper's assertions.
//! `tests/scripts.rs` checks the lesson outcomes and message counts, and injects random faults.

mod bugs;
mod checks;
mod message;
mod meta;
mod node;
pub mod presentation;
mod settings;
mod status;

pub use checks::properties::Monitor;
pub use message::Message;
pub use node::{Bully, Status, Timer};
