//! The properties, which an observer checks after every event. No handler can read its state.

pub(crate) mod assumptions;
mod lemmas;
pub(crate) mod monitor;
pub(crate) mod properties;
