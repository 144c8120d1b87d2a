//! Dynamo-style leaderless replication with N replicas, write quorum W and read quorum R.
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/nwr.md")))]
//!
//! ## Code map
//!
//! [`ring`] assigns keys to replicas, and [`version`] orders writes. [`coordinator`] and
//! [`replica`] handle requests, while [`handoff`] and [`anti_entropy`] repair stale replicas.
//! [`history`] checks the [`properties`] in every simulated run.

mod anti_entropy;
mod context;
mod coordinator;
mod disk;
mod handoff;
mod history;
mod liveness;
mod message;
mod meta;
mod node;
pub mod presentation;
mod properties;
mod replica;
mod ring;
mod settings;
mod version;

pub use disk::Disk;
pub use history::History;
pub use message::{Message, RequestHeader, SharedRow, Update};
pub use node::{Nwr, Timer};
pub use version::Versions;
