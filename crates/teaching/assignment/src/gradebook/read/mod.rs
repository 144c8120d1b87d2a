//! Finds the submissions and the students in the teacher's files.

pub(crate) mod columns;
pub(crate) mod extraction;
pub(crate) mod input;
pub(crate) mod links;
pub(crate) mod lms;
pub(crate) mod signs;
pub(crate) mod unassigned;
pub(crate) mod visit;
