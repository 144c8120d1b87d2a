//! Basic Paxos: consensus on a single value.
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/basic-paxos.md"))]
//!
//! ## Code map
//!
//! Each rule of Paxos Made Simple is in one function:
//!
//! | Rule | Function |
//! |---|---|
//! | Proposal numbers are unique | `number::next` |
//! | A quorum is a majority | `RoleLayout::quorum` |
//! | Phase 1a: send Prepare | `Proposer::start_attempt` |
//! | Phase 1b: promise, and report the last vote | `acceptor::on_prepare` |
//! | Phase 2a, P2c: adopt the highest-numbered vote in a quorum | `Proposer::on_promise` |
//! | Phase 2b, P1a: accept unless a higher number was promised | `acceptor::on_accept` |
//! | Tell the learners about each vote | `acceptor::send_accepted` |
//! | A value is chosen once a quorum accepts one proposal | `Learner::on_accepted` |
//! | Abandon a proposal that has been superseded | `Proposer::on_nack` |
//!
//! Two of the paper's suggestions have no code. Proposers back off instead of electing a
//! distinguished proposer, and a learner does not ask for a value that it has missed.
//!
//! A call to `cx.durable_mut()` holds back all of the handler's sends until the write is durable.
//!
//! Skip the `if cx.bug(..)` blocks to read the correct algorithm. [`message`] and [`state`] define
//! the messages and durable state. [`checks::properties`] checks the protocol's properties.
//! [`meta`] and [`presentation`] contain the metadata and localized strings.
//!
//! To force a proposal number in a scenario, set the proposer's initial durable state: after
//! `init E t4`, E's next number is 5 (see [`Disk::parse`]).

mod acceptor;
mod bugs;
pub mod checks;
pub mod layout;
mod learner;
pub mod message;
pub mod meta;
mod node;
pub mod number;
pub mod presentation;
mod proposer;
pub mod settings;
pub mod state;
mod status;

#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use layout::RoleLayout;
pub use message::{Message, Proposal};
pub use node::{BasicPaxos, Timer};
pub use number::ProposalId;
pub use state::Disk;

pub(crate) use proposer::client_response;
