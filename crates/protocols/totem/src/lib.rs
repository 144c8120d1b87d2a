//! The Totem single-ring ordering and membership protocol.
//!
#![cfg_attr(doc, doc = include_str!("../../../../content/reference/totem.md"))]
//!
//! ## Code map
//!
//! As in the paper, a node is called a *processor*. Read these modules in order:
//!
//! | Module | Part of the paper |
//! |---|---|
//! | `state` | The local variables and the four states of a processor |
//! | `message` | Regular messages, the token, Join messages and the commit token |
//! | `ordering` | Total ordering (§5): the token visit of Figure 3, agreed and safe delivery |
//! | `membership` | Membership (§6): the gather and commit states |
//! | `recovery` | Recovery (§7): exchanging old messages and installing the new ring |
//! | `flow_control` | Flow control (§8) |
//!
//! `node` passes each event to its handler. `extensions` adds what the paper leaves out, `checks`
//! verifies the properties, and `presentation` describes the views and diagrams.
//!
//! A handler acts through its context, `cx`:
//!
//! - `cx.durable()` is the persistent state. `cx.send` waits until changes to it are on disk.
//! - `cx.rule` only adds a line to the event log.
//! - An `if cx.bug(..)` block injects a bug from [`bugs`]. Skip it to read the correct algorithm.
//!
//! ## Testing
//!
//! `tests/transcripts` shows the main scenarios as text, with their messages and state changes.
//! The unit tests step through cases from the papers. `tests/scripts.rs` runs the examples and
//! randomized fault injection in the simulator.

mod bugs;
mod checks;
mod extensions;
mod flow_control;
mod holdings;
mod membership;
mod message;
mod meta;
mod node;
mod ordering;
pub mod presentation;
mod recovery;
mod settings;
mod state;
mod status;
#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use message::{CommitToken, Content, MemberEntry, Message, RegularMessage, RingId, Token};
pub use state::ring::Ring;
pub use state::visits::TokenVisit;
pub use state::{Disk, Phase, QueuedMessage, Recovery, Timer, Totem};
