//! ZAB, the atomic broadcast protocol of ZooKeeper.
//!
#![cfg_attr(doc, doc = include_str!("../../../../content/reference/zab.md"))]
//!
//! ## Code map
//!
//! Read these modules in order. Each phase has both the leader's and the learner's handlers.
//!
//! | Module | Contents |
//! |---|---|
//! | `state` | The persistent variables, and the volatile state of each role |
//! | `message` | The messages, named after ZooKeeper's packets |
//! | `election` | Fast Leader Election, which selects a prospective leader |
//! | `discovery` | Phase 1: agreeing on an epoch and its initial history |
//! | `synchronization` | Phase 2: replicating and committing the initial history |
//! | `broadcast` | Phase 3: proposing, acknowledging and committing transactions |
//! | `failure_detection` | Heartbeats, timeouts and the return to election |
//!
//! `node` passes each event to its handler. `extensions` adds what the paper leaves out, `checks`
//! verifies the properties, and `presentation` describes the views and diagrams.
//!
//! A handler acts through its context, `cx`:
//!
//! - `cx.durable()` is the persistent state. `cx.send` waits until changes to it are on disk.
//!   A server therefore sends itself a message to continue after a write. `cx.send_unsynced` does
//!   not wait.
//! - `cx.rule` only adds a line to the event log.
//! - An `if cx.bug(..)` block injects a bug from [`bugs`]. Skip it to read the correct algorithm.
//!
//! ## Testing
//!
//! `tests/transcripts` shows the main scenarios as text, with their messages and state changes.
//! The unit tests are based on ZooKeeper's test suite. `tests/scripts.rs` runs the examples and
//! randomized fault injection in the simulator.

mod broadcast;
mod bugs;
mod checks;
mod discovery;
mod election;
mod extensions;
mod failure_detection;
mod holdings;
mod message;
mod meta;
mod node;
pub mod presentation;
mod settings;
mod state;
mod status;
mod synchronization;
#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use message::{Message, Notification, Repair, ServerState, Synchronization, Vote};
pub use state::initial::initial_disk;
pub use state::log::{Log, Snapshot};
pub use state::zxid::Zxid;
pub use state::{Disk, Timer, Transaction, Zab};
