//! # The Paxos family
//!
//! *Lamport, The Part-Time Parliament, 1998; Paxos Made Simple, 2001; Fast Paxos, 2005.*
//!
//! Paxos lets a set of nodes agree on a value even though nodes may crash and messages may be
//! delayed, lost, duplicated or reordered. It combines two ideas.
//!
//! **Quorum intersection.** Any two majorities share a node. A value that one majority accepted is
//! therefore visible to every later majority, and no phase has to wait for all nodes.
//!
//! **Numbered proposals.** Every proposal has a unique number. Before proposing a value, a proposer
//! asks a quorum to reject all lower-numbered proposals and to report the proposals it has
//! accepted. The reports reveal any value that has been or could still be chosen under a lower
//! proposal number, and the proposer must adopt that value. A chosen value therefore never changes.
//!
//! This crate implements three variants:
//!
//! * [`basic`] chooses a single value and runs both phases for each attempt.
//! * [`multi`] chooses a sequence of values and runs phase 1 once for all of them.
//! * [`fast`] chooses a single value and lets clients send proposals directly to the acceptors.

pub mod basic;
pub mod fast;
pub mod multi;
mod notation;
mod presentation;
mod round_robin;
