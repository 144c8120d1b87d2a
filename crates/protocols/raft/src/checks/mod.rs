//! The properties, which an observer checks after every event. No handler can read its state.

pub(crate) mod monitor;
mod progress;
pub(crate) mod properties;
mod repairs;
pub(crate) mod replay;
mod step_checks;
pub(crate) mod stuck_followers;
pub(crate) mod timing;
