//! The properties, which an observer checks after every event. No handler can read its state.

pub mod monitor;
pub mod properties;
