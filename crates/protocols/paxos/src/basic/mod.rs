//! Basic Paxos: consensus on a single value.
//!
#![cfg_attr(doc, doc = include_str!(concat!(env!("REFERENCE_DIR"), "/basic-paxos.md")))]
//!
//! ## Code map
//!
//! `proposer.rs`, `acceptor.rs` and `learner.rs` implement the three roles. [`message`], [`number`]
//! and [`disk`] define the messages, proposal numbers and durable state. [`properties`] checks the
//! protocol's properties. [`meta`] and [`presentation`] contain the metadata and localized strings.
//!
//! To force a proposal number in a scenario, set the proposer's initial durable state: after
//! `init E t4`, E's next number is 5 (see [`Disk::parse`]).

mod acceptor;
pub mod disk;
pub mod history;
mod initial_state;
pub mod layout;
mod learner;
pub mod message;
pub mod meta;
mod node;
pub mod number;
pub mod presentation;
pub mod properties;
mod proposer;
mod safety;
pub mod settings;

#[cfg(test)]
mod tests;

pub use disk::Disk;
pub use history::History;
pub use initial_state::DISK_FORM;
pub use layout::RoleLayout;
pub use message::{Message, Proposal};
pub use node::{BasicPaxos, Timer};
pub use number::ProposalId;

pub(crate) use proposer::client_response;
