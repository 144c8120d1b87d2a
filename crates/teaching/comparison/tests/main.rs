//! The integration tests. They share one binary, so that they are compiled and linked once.

mod common;
mod fairness;
mod portable;
mod real_systems;
mod report;
mod rows;
mod scenarios;
mod tcp;
mod true_figures;
