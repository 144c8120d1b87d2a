//! All UI strings, in English and Chinese. Protocol-specific strings are defined by each protocol.

pub(crate) mod ace;
pub(crate) mod actions;
pub(crate) mod algorithm;
pub(crate) mod animation;
pub(crate) mod assignment;
pub(crate) mod class;
pub(crate) mod clocks;
pub(crate) mod cluster_view;
pub(crate) mod code_editor;
pub(crate) mod comparison;
pub(crate) mod composer;
pub(crate) mod controls;
pub(crate) mod course;
pub(crate) mod editor;
pub(crate) mod exercise;
pub(crate) mod experiment;
pub(crate) mod gallery;
pub(crate) mod gradebook;
pub(crate) mod grid_view;
pub(crate) mod guided_labs;
pub(crate) mod handout;
pub(crate) mod history_file;
pub(crate) mod home;
pub(crate) mod jobs;
pub(crate) mod lesson;
pub(crate) mod panels;
pub(crate) mod protocol_view;
pub(crate) mod scenario;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod shell;
pub(crate) mod shortcuts;
pub(crate) mod timeline;
pub(crate) mod verification;

pub(crate) use quorate_reference::texts::{incident, reference};
