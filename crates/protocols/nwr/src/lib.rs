//! Dynamo-style leaderless replication with N replicas, write quorum W and read quorum R.
//!
#![cfg_attr(doc, doc = include_str!("../../../../content/reference/nwr.md"))]
//!
//! ## Code map
//!
//! [`ring`] assigns keys to replicas, and `state::version` orders writes. [`coordinator`] and
//! [`replica`] handle requests. `extensions` repairs stale replicas with hinted handoff and
//! anti-entropy, and `checks` verifies the properties in every simulated run.

mod bugs;
mod checks;
mod coordinator;
mod extensions;
mod message;
mod meta;
mod node;
pub mod presentation;
mod replica;
mod ring;
mod settings;
mod state;
mod status;

pub use checks::monitor::Monitor;
pub use message::{Message, RequestHeader, SharedRow, Update};
pub use node::{Nwr, Timer};
pub use state::disk::Disk;
pub use state::version::Versions;
