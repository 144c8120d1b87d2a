//! The integration tests. They share one binary, so that they are compiled and linked once.

mod clocks;
mod contrast;
mod histories;
mod pictures;
mod plain;
mod plots;
mod relay;
