//! This crate has no code. Its manifest enables the features of shared dependencies that other
//! workspace members enable. Without it, each selection of packages would compile the engine again.
//! If `cargo test -p xtask` reports a missing feature, add it there.
//!
//! Only tests depend on this crate, so it adds nothing to the web app or the CLI.
//!
//! cargo-hakari generates such lists, but it also unifies the dependencies of the web app and the
//! build tools, such as `web-sys` and `tokio`. That doubles the number of packages that
//! `cargo test -p quorate-raft` compiles.
