//! Tests of assignments with the built-in protocols and exercises.

mod classes;
mod common;
mod copies;
mod course;
mod formats;
mod gradebook;
mod review;
mod variants;
mod workbook;
mod xlsx;
