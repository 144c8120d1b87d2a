//! How the protocol is shown: its labels, event log text and views.

mod diagram_exchange;
pub mod diagrams;
pub(crate) mod rounds;
pub(crate) mod rules;
pub(crate) mod view;
