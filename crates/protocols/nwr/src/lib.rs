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
mod calculator;
mod context;
mod coordinator;
pub mod diagrams;
mod disk;
mod handoff;
mod history;
mod liveness;
mod message;
mod meta;
mod node;
mod properties;
mod replica;
mod ring;
mod rules;
mod settings;
mod texts;
mod version;
mod view;

pub use disk::Disk;
pub use history::History;
pub use message::{Message, RequestHeader, SharedRow, Update};
pub use node::{Nwr, Timer};
pub use version::Versions;
