//! The Raft consensus protocol.
//!
#![cfg_attr(doc, doc = include_str!("../../../../content/reference/raft.md"))]
//!
//! ## Code map
//!
//! Figure 2 of the paper is in five modules. Read them in this order:
//!
//! | Module | Part of Figure 2 |
//! |---|---|
//! | `state` | State |
//! | `message` | The arguments and results of both RPCs |
//! | `election` | The term rule, the rules for followers and candidates, receiving RequestVote |
//! | `replication` | The rules for leaders, receiving AppendEntries |
//! | `commit` | The leader's commit rule, applying entries on all servers |
//!
//! `node` passes each event to its handler. `extensions` adds what the figure leaves out, `checks`
//! verifies the properties, and `presentation` describes the views and diagrams.
//!
//! A handler acts through its context, `cx`:
//!
//! - `cx.durable()` is the persistent state. `cx.send` waits until changes to it are on disk.
//!   `cx.send_unsynced` does not wait.
//! - `cx.ensure` asserts an invariant, and halts the server if it does not hold.
//! - `cx.rule` only adds a line to the event log.
//! - An `if cx.bug(..)` block injects a bug from [`bugs`]. Skip it to read the correct algorithm.
//!
//! You can also skip lines marked "Extension". A `try_` call returns true if an extension has
//! handled the event instead.
//!
//! A *quorum* is a majority of the servers, as long as the membership does not change.
//!
//! Section and figure numbers refer to the extended Raft paper, unless the citation says "thesis".
//!
//! ## Testing
//!
//! `src/tests` drives servers message by message. `tests/scripts` runs them in the simulator, with
//! random faults and with scenarios from etcd and MIT 6.5840. `tests/transcripts` shows the main
//! scenarios as text, with their messages and state changes.
//!
//! The `Progress` property requires that a waiting client gets a response in time if it can reach a
//! connected majority. The time limit is 12 times the maximum election timeout, plus 700 ms per
//! server, plus twice the lease duration if lease reads are enabled. This is 7.1 s for five servers
//! with the default settings. The check is skipped if the range of election timeouts is so narrow
//! that split votes could last that long.

mod bugs;
mod checks;
mod commit;
mod election;
mod extensions;
mod holdings;
mod message;
mod meta;
mod node;
pub mod presentation;
mod replication;
mod settings;
mod state;
mod status;
#[cfg(test)]
mod tests;

pub use checks::monitor::Monitor;
pub use message::{AppendRequest, Message, VoteReply, VoteRequest};
pub use state::configuration::Configuration;
pub use state::extensions::{BacktrackingHint, IndexedRead, Snapshot, SnapshotChunk};
pub use state::initial::initial_disk;
pub use state::{Disk, Entry, EntryId, Payload, Raft, Timer};
