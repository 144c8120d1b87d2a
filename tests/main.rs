//! The tests that span several packages and need no browser.

mod assignments;
mod manual;
mod released;
mod simulator;
mod tidy;
