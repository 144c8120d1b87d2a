//! The properties, which an observer checks after every event. No handler can read its state.

pub(super) mod latest_write;
pub mod monitor;
pub mod properties;
