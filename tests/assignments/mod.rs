//! Tests of assignments with the built-in protocols and exercises.

mod backups;
mod classes;
mod common;
mod copies;
mod course;
mod decisions;
mod encodings;
mod exchanges;
mod formats;
mod gradebook;
mod groups;
mod imports;
mod layers;
mod lms;
mod model;
mod moodle;
mod owners;
mod review;
mod spreadsheet_edits;
mod spreadsheet_mistakes;
mod typed_defaults;
mod unassigned;
mod uploads;
mod variants;
mod workbook;
mod xlsx;
