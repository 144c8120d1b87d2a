//! Side-by-side comparisons: scenarios that run two protocols on a shared clock, and design
//! questions that are answered for both protocols.
//!
//! Each answer has two parts. The general part comes from `content/comparison-questions.toml`. The
//! run-specific part describes the most recent protocol step that is listed in [`Answer::rules`].

pub(crate) mod table;

use quorate_core::{Example, Phrase};

use crate::find;

static COMPARISONS: &[Comparison] = include!(concat!(env!("OUT_DIR"), "/comparisons.rs"));

/// The questions shown when two protocols run side by side.
pub static QUESTIONS: &[Question] = include!(concat!(env!("OUT_DIR"), "/questions.rs"));

/// A design question on which protocols differ.
#[derive(Debug)]
pub struct Question {
    /// The question text.
    pub text: &'static Phrase<0>,
    /// One answer per protocol that the question applies to.
    pub answers: &'static [Answer],
}

/// A protocol's answer to a [`Question`].
#[derive(Debug)]
pub struct Answer {
    /// The protocol ID.
    pub protocol: &'static str,
    /// The general answer, which holds in every run.
    pub general: &'static Phrase<0>,
    /// IDs of the protocol steps that serve as examples of this answer.
    pub rules: &'static [&'static str],
}

impl Question {
    /// Returns the answer for the given protocol.
    #[must_use]
    pub fn answer(&self, protocol: &str) -> Option<&'static Answer> {
        self.answers.iter().find(|answer| answer.protocol == protocol)
    }
}

/// A scenario that runs two protocols side by side.
#[derive(Clone, Copy, Debug)]
pub struct Comparison {
    /// The IDs of the two protocols.
    pub protocols: [&'static str; 2],
    /// The scenario and its lesson.
    pub example: &'static Example,
}

/// Returns the comparisons whose protocols are both in the catalog.
pub fn comparisons() -> impl Iterator<Item = Comparison> {
    COMPARISONS
        .iter()
        .copied()
        .filter(|it| it.protocols.iter().all(|protocol| find(protocol).is_some()))
}

/// Looks up a comparison by ID.
pub(crate) fn example(id: &str) -> Option<&'static Example> {
    COMPARISONS.iter().map(|it| it.example).find(|example| example.id == id)
}
