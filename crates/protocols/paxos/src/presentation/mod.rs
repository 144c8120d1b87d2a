//! The presentation code that this crate's protocols share.

pub(crate) mod diagram_ballots;
pub(crate) mod diagram_phases;
