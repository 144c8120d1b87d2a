//! Tests of assignments with the built-in protocols and exercises.

mod benchmark;
mod common;
mod copies;
mod formats;
mod gradebook;
mod variants;
mod workbook;
mod xlsx;
