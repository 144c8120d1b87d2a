//! The integration tests. They share one binary, so that they are compiled and linked once.

mod continuations;
mod guided;
mod outcomes;
mod present;
