//! # Custom protocols
//!
//! This crate runs protocols that users write in [Rhai](https://rhai.rs). [`compile`] turns source
//! code into an [`AnyProtocol`](quorate_core::AnyProtocol), so the simulator, the model checker
//! and the views treat it like a built-in protocol. `docs/reference/rhai.md` and
//! `docs/reference/rhai-diagrams.md` specify the API.
//!
//! **State is immutable between handler calls.** A handler modifies ordinary Rhai values. When it
//! returns, these values are compared with the node's previous [`Value`](value::Value), and only
//! the changed parts are rebuilt and hashed. Snapshots, disk images and messages use structural
//! sharing. Digests depend only on content, so they are the same on every platform.
//!
//! **Scripts are untrusted.** They can call only the functions that the [`sandbox`] registers, and
//! every call is metered. Exceeding one of the [`limits`] halts the node. The limits are measured
//! in operations and values rather than in time and memory, so the node halts at the same point in
//! every replay.
//!
//! **Metadata is derived from the source.** Message types, timers, roles and field names are
//! extracted from the token stream. The engine requires `'static` metadata, so it is leaked once
//! per distinct source. The total amount of leaked memory is capped.

mod compiler;
mod declarations;
mod definition;
mod diagnostic;
mod diagram;
mod diagram_inputs;
mod highlight;
mod inputs;
mod inspect;
mod leak;
pub mod limits;
pub mod listing;
mod message;
mod metadata;
mod names;
mod narration;
mod node;
mod observer;
mod outcome;
mod packing;
mod plan;
mod program;
mod program_cache;
mod prompt;
mod protocol;
mod request;
mod rules;
mod sandbox;
mod syntax;
mod topic;
mod usage;
mod value;
mod view;

pub use compiler::{
    check, compile, compile_topic, compile_with_checker, has_diagrams, has_room, install,
    property_line, property_warnings, warnings,
};
pub use diagnostic::Diagnostic;
pub use highlight::{KEYWORDS, Token, TokenKind, tokenize};
pub use inspect::{ScriptValue, timer_and_message_names};
pub use names::{API_FUNCTIONS, OPTIONAL_FUNCTIONS};
pub use node::{
    ConsoleLine, Execution, StateField, diagram_error, execution, printed, run_warnings, state,
};
pub use outcome::{final_state, is_narrated};

/// The version of the script API. Scripts declare it as `api` in `PROTOCOL`.
pub const API_VERSION: i64 = 1;
