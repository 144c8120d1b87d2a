//! Built-in examples and their lesson steps. Build scripts generate them from `content`.

use crate::Phrase;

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
    /// True if the example opens with the log panel next to the cluster view.
    pub shows_logs: bool,
    /// The lesson steps.
    pub steps: &'static [LessonStep],
    /// The lesson's main point in one sentence, shown after the last step.
    pub takeaway: Option<&'static Phrase<0>>,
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
