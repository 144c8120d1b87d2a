//! The properties, which an observer checks after every event. No handler can read its state.

pub(crate) mod assumptions;
pub(crate) mod history;
mod lemmas;
pub(crate) mod properties;
