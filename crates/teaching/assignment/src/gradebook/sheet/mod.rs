//! Writes the exports, and reads an edited one back.

pub(crate) mod alignment;
pub(crate) mod apply;
pub(crate) mod columns;
pub(crate) mod edits;
pub(crate) mod export;
pub(crate) mod feedback;
pub(crate) mod lms_errors;
pub(crate) mod lms_file;
pub(crate) mod plan;
pub(crate) mod preview;
pub(crate) mod provenance;
pub(crate) mod record;
pub(crate) mod report;
pub(crate) mod spreadsheet;
pub(crate) mod worksheet;
