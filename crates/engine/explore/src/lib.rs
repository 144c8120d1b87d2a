//! # An explicit-state model checker
//!
//! A simulation covers one ordering of messages, timeouts and crashes. This crate explores all
//! orderings up to a bound. If one violates a property, it returns the shortest counterexample as a
//! run that the simulator can replay.
//!
//! **States.** Many orderings lead to the same state, so an [`Exploration`] records visited states
//! and expands only new ones. A state consists of each node's memory, disk, timers and pending
//! writes, the messages in flight, the clients, the remaining fault budgets, and the *history*
//! against which properties are checked. The history is included because two otherwise identical
//! states may differ in whether a value was already chosen. Merging them could hide a conflicting
//! decision.
//!
//! **Transitions.** A [`Move`] delivers, drops or duplicates a message, fires a timer, makes a
//! write durable, crashes or restarts a node, or submits a client request. Issuing a write and
//! completing it are separate steps, so a crash can occur between them. Every nondeterministic
//! choice in a handler is explored. Time is not modeled, but timer order is: as in DSLabs, a timer
//! cannot fire before an earlier one whose duration is always shorter.
//!
//! **Representation.** Node states and messages are interned, and handler results are memoized
//! ([`transition_cache`]). The search stores only a 64-bit fingerprint per state, the number of its
//! parent and the transition between them. It rebuilds a state when it needs one ([`expander`]). A
//! fingerprint collision would merge two states; [`Progress::collision_probability`] estimates the
//! probability. Fingerprints are identical in all browsers and in native builds.
//!
//! **Search order.** BFS finds the shortest counterexamples, while DFS and random walks
//! reach greater depths ([`Search`]). The caller advances the search incrementally, so it
//! never blocks. If it stops at one of its [`Limits`], it reports which ([`Bound`]).
//!
//! **Vacuous passes.** A search proves nothing about code that it never executes. Each protocol
//! lists the requests that clients choose from, and names a [`SuccessCase`], such as a committed
//! transfer. A safety property *holds* only once every state was visited ([`Conclusion`]).
//!
//! **Liveness.** With [`Limits::liveness`], a complete search is followed by a check for fair
//! non-progress cycles ([`liveness`], a crate feature). If counters such as terms keep growing, no
//! state repeats, so those livelocks are detected in timed runs instead ([`livelock`]).
//!
//! **Symmetry reduction.** If the protocol declares nodes interchangeable, states that differ only
//! by a permutation of those nodes are merged ([`symmetry`]).
//!
//! **Replay.** If the search started from a point in a run, its counterexample is converted to
//! actions on that run ([`replay`]): hold all events, then apply each delivery, drop, crash, choice
//! and retry in order. The replay is returned only if executing it violates the same property. A
//! non-progress cycle is replayed three times, and each iteration must return to the same state
//! without progress.

mod checker;
mod conclusion;
mod config;
mod counterexample;
mod expander;
mod exploration;
mod limits;
mod livelock;
mod liveness;
mod message;
mod moves;
mod node_state;
mod predecessors;
mod replay;
mod space;
mod state;
mod stream;
mod symmetry;
mod table;
mod transition_cache;
mod transition_system;
mod unsupported;

pub use checker::Verdict;
pub use conclusion::{Conclusion, SuccessCase};
pub use config::Network;
pub use counterexample::Counterexample;
pub use exploration::Exploration;
pub use limits::{Bound, Limits, Progress, Search, Status};
pub use livelock::Livelock;
pub use message::{Content, Message};
pub use moves::Move;
pub use replay::Replay;
pub use space::Space;
pub use unsupported::unsupported_reason;
