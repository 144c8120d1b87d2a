//! The tests that span several packages and need no browser.

mod assignments;
mod decisions;
mod ignored_settings;
mod manual;
mod oracle;
mod pseudo_language;
mod real_systems;
mod released;
mod simulator;
