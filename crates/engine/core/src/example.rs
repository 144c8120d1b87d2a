//! Built-in examples and their lesson steps. Build scripts generate them from `content`.

use crate::Phrase;
use crate::staging::{Highlight, Staging};

/// A built-in scenario. An example with narrated steps is a lesson.
#[derive(Debug)]
pub struct Example {
    /// The ID, unique within the protocol, such as `partition`.
    pub id: &'static str,
    /// The title.
    pub title: &'static Phrase<0>,
    /// A summary that tells the user what to watch for.
    pub summary: &'static Phrase<0>,
    /// The scenario in script form.
    pub script: &'static str,
    /// The playback speed, as the ratio of simulated time to real time. `None` selects the default.
    pub speed: Option<(u32, u32)>,
    /// The example's place in the gallery.
    pub listing: Listing,
    /// The lesson steps.
    pub steps: &'static [LessonStep],
    /// The lesson's main point in one sentence, shown after the last step.
    pub takeaway: Option<&'static Phrase<0>>,
}

/// The place of an [`Example`] in the gallery.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Listing {
    /// One of the two or three lessons to take first.
    Essential,
    /// Listed after the essential lessons.
    Regular,
    /// Replaced by another lesson, and kept so that links to it still work.
    Unlisted,
}

/// A point at which a lesson pauses to explain an event.
#[derive(Debug)]
pub struct LessonStep {
    /// The ID, which stays the same if the trigger changes. Some lessons repeat an ID.
    pub id: &'static str,
    /// The trigger condition in `quorate_lesson` syntax, such as `C WINS_ELECTION`.
    pub trigger: &'static str,
    /// A heading that states the step's main point.
    pub title: &'static Phrase<0>,
    /// The explanation, in a sentence or two.
    pub text: &'static Phrase<0>,
    /// The highlights of `text`.
    pub highlights: &'static [Highlight],
    /// Further explanation, shown on request.
    pub details: Option<&'static Phrase<0>>,
    /// What to watch during the motion that leads to the step.
    pub watch: Option<&'static Phrase<0>>,
    /// The contents of the picture.
    pub staging: Staging,
    /// True if the lesson pauses just before the triggering event, rather than after it.
    pub stops_before: bool,
    /// The highlights of the question or task. They refer to the previous step's picture.
    pub prompt_highlights: &'static [Highlight],
    /// An optional question or task, shown before the step.
    pub prompt: Option<LessonPrompt>,
    /// True if the heading or the explanation mentions a client command.
    pub mentions_command: bool,
}

/// A question or task that precedes a lesson step. The simulation is paused while it is shown.
#[derive(Debug)]
pub enum LessonPrompt {
    /// Asks the user to predict what happens next.
    Question {
        /// The question.
        question: &'static Phrase<0>,
        /// Two or three options.
        options: &'static [&'static Phrase<0>],
        /// For each option, the reason why it is right or wrong.
        explanations: &'static [Option<&'static Phrase<0>>],
        /// The zero-based index of the correct option.
        correct: usize,
    },
    /// Asks the user to perform the action that triggers the step.
    Task(&'static Phrase<0>),
}

impl LessonPrompt {
    /// Iterates over all phrases in the prompt.
    pub fn phrases(&self) -> impl Iterator<Item = &'static Phrase<0>> {
        let (first, rest): (_, &[_]) = match self {
            Self::Question { question, options, .. } => (*question, options),
            Self::Task(task) => (*task, &[]),
        };
        [first].into_iter().chain(rest.iter().copied())
    }
}
