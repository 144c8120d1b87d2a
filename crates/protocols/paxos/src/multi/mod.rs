//! Multi-Paxos: a replicated log with a stable leader.
//!
#![cfg_attr(doc, doc = include_str!("../../../../../content/reference/multi-paxos.md"))]
//!
//! ## Code map
//!
//! The modules follow the processes of *Paxos Made Moderately Complex* ("the paper"). Every server
//! runs all of them, so they call each other directly. After [`state`] and [`message`], read:
//!
//! | Module | Step in the paper | Function |
//! |---|---|---|
//! | [`replica`] | `request`, `decision`, `perform` | `handle_request`, `on_decision`, `perform` |
//! | [`acceptor`] | receive `p1a`, receive `p2a` | `on_prepare`, `on_accept` |
//! | [`commander`] | send `p2a`, count `p2b` | `start_commanders`, `on_accepted` |
//! | [`scout`] | send `p1a`, count `p1b`, `pmax` | `start_scout`, `on_promise`, `Scout::add` |
//! | [`leader`] | `adopted`, `preempted`, `propose` | `on_adopted`, `on_preempted`, `propose` |
//!
//! | Name in the paper | Name in this module |
//! |---|---|
//! | acceptor: `ballot_num`, `accepted` | [`Disk::promised`], [`Disk::accepted`] |
//! | replica: `slot_out`, `decisions` | `last_executed` + 1, [`Decisions`] |
//! | replica: `slot_in`, `requests`, `WINDOW` | the leader's `slot_in` and `requests`, α |
//! | leader: `ballot_num` | [`Disk::promised`], because a leader promises its own ballot |
//!
//! [`node`] passes each event to its handler. [`extensions`] adds what a practical system needs,
//! [`checks`] verifies the properties, and [`presentation`] describes the views and diagrams.
//!
//! A handler acts through its context, `cx`:
//!
//! - `cx.durable()` is the persistent state. `cx.send` waits until changes to it are on disk.
//!   `cx.broadcast_unsynced` does not wait.
//! - `cx.rule` only adds a line to the event log, and `cx.deliver` reports an executed slot.
//! - An `if cx.bug(..)` block injects a known bug. Skip it to read the correct algorithm.
//!
//! With the default settings, a *quorum* of either phase is a majority of the members.
//!
//! The code cites three papers by title: *Paxos Made Simple* (Lamport, 2001), *Paxos Made
//! Moderately Complex* (van Renesse and Altinbuken, 2015) and *Paxos Made Live* (Chandra, Griesemer
//! and Redstone, 2007).

mod acceptor;
mod bugs;
mod checks;
mod commander;
mod extensions;
mod holdings;
mod leader;
mod message;
mod meta;
mod node;
pub mod presentation;
mod replica;
mod scout;
mod settings;
mod state;
mod status;
#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use message::{ChosenSlots, Message};
pub use state::ballot::Ballot;
pub use state::decisions::Decisions;
pub use state::initial::initial_disk;
pub use state::log::{Log, Snapshot};
pub use state::members::{Members, QuorumSizes};
pub use state::{Decree, Disk, MultiPaxos, Proposal, Timer};
