//! Differential tests, which compare Quorate with independent implementations.
#![cfg(not(target_arch = "wasm32"))]

mod model_checker;
mod raft_crate;
