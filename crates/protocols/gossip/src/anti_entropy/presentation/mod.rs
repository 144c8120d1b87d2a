//! How the protocol is shown: its labels, event log text and views.

mod diagram_trees;
pub mod diagrams;
mod propagation;
pub(crate) mod rules;
pub(crate) mod view;
