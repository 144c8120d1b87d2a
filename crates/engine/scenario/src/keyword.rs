//! Annotation keywords. A scenario stores the annotation text; `quorate_lesson` interprets it.

use crate::limits::{ANNOTATION_CHARACTERS_MAX, ANNOTATIONS_MAX, PARAGRAPH_CHARACTERS_MAX};

macro_rules! keywords {
    ($($(#[$about:meta])* $name:ident = $id:literal,)*) => {
        /// The kind of an annotation, written between its timestamp and its text.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Keyword {
            $($(#[$about])* $name,)*
        }

        impl Keyword {
            /// All keywords.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Returns the keyword as it is written in links and scripts.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self {
                    $(Self::$name => $id,)*
                }
            }
        }
    };
}

keywords! {
    /// The heading of a lesson step.
    Heading = "heading",
    /// The narration of a lesson step.
    Say = "say",
    /// The node or client that a step highlights.
    About = "about",
    /// A condition that triggers a step. If present, it is used instead of the step's timestamp.
    When = "when",
    /// With `logs`, the lesson opens on the logs. With `commands`, log cells show their commands.
    Show = "show",
    /// A scripted action for the user to perform.
    Do = "do",
    /// A question.
    Question = "question",
    /// A correct answer.
    Right = "right",
    /// An incorrect answer.
    Wrong = "wrong",
    /// The explanation for the preceding answer, action or goal.
    Because = "because",
    /// An exercise's success condition.
    Goal = "goal",
    /// The label for the next goal clause.
    Label = "label",
    /// A restriction on solutions.
    Limit = "limit",
    /// A hint, shown on request.
    Hint = "hint",
    /// The number of actions in the shortest known solution.
    Fewest = "fewest",
    /// The ID of a built-in exercise.
    Exercise = "exercise",
    /// A student's answers.
    Answers = "answers",
    /// A student's name.
    By = "by",
    /// The panels of a step's picture.
    Panels = "panels",
    /// The messages that a step draws.
    Messages = "messages",
    /// The node or subject that a step's panels follow.
    Focus = "focus",
    /// A phrase of the preceding text, and the elements of the picture that it names.
    Highlight = "highlight",
    /// A step's further explanation, shown on request.
    Details = "details",
    /// What to watch during the motion to a step.
    Watch = "watch",
    /// An ungraded question before a step.
    Predict = "predict",
    /// A request to perform the action that triggers a step.
    Task = "task",
    /// A lesson's introduction.
    Intro = "intro",
    /// A lesson's main point.
    Takeaway = "takeaway",
}

impl Keyword {
    /// The maximum length of the text, in characters.
    #[must_use]
    pub const fn characters_max(self) -> usize {
        match self {
            Self::Details | Self::Intro | Self::Takeaway => PARAGRAPH_CHARACTERS_MAX,
            _ => ANNOTATION_CHARACTERS_MAX,
        }
    }

    /// False if the text is a condition, a name or a number, which has its own syntax.
    pub(crate) const fn is_prose(self) -> bool {
        !matches!(self, Self::When | Self::Goal | Self::Do | Self::Limit | Self::Fewest)
            && !matches!(self, Self::About | Self::Show | Self::Panels | Self::Messages)
            && !matches!(self, Self::Focus | Self::Exercise | Self::Answers)
    }

    /// The maximum number of annotations with this keyword.
    pub(crate) const fn count_max(self) -> usize {
        match self {
            Self::Right | Self::Wrong | Self::Because => 4 * ANNOTATIONS_MAX,
            // Four in a step's text, and four in its prompt.
            Self::Highlight => 8 * ANNOTATIONS_MAX,
            _ => ANNOTATIONS_MAX,
        }
    }

    /// Given the first two words of a script or link statement, returns its annotation keyword. A
    /// word is a keyword only if it follows a timestamp, so `limit` in `set limit 3` is a parameter
    /// name.
    pub(crate) fn from_statement(first: &str, second: &str) -> Option<Self> {
        let keyword = Self::ALL.iter().copied().find(|keyword| keyword.id() == second);
        keyword.filter(|_| first.starts_with(char::is_numeric))
    }
}
