//! The keywords of remarks. A scenario carries their sentences; `quorate_story` interprets them.

macro_rules! keywords {
    ($($(#[$about:meta])* $name:ident = $id:literal,)*) => {
        /// The word between a time and a sentence.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Keyword {
            $($(#[$about])* $name,)*
        }

        impl Keyword {
            /// All keywords.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// The spelling in links and scripts.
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
    /// The heading of a stop.
    Heading = "heading",
    /// The text of a stop.
    Say = "say",
    /// The node or client that a stop points to.
    About = "about",
    /// The condition that a stop waits for, in place of its time.
    When = "when",
    /// The view that a story opens: `logs`.
    Show = "show",
    /// An action of the script that the reader performs.
    Do = "do",
    /// A question.
    Question = "question",
    /// A right answer.
    Right = "right",
    /// A wrong answer.
    Wrong = "wrong",
    /// The explanation of the answer, action or goal before it.
    Because = "because",
    /// The condition that solves an exercise.
    Goal = "goal",
    /// The name of the next clause of the goal.
    Label = "label",
    /// A restriction on solutions.
    Limit = "limit",
    /// A hint, shown on request.
    Hint = "hint",
    /// The number of actions in the shortest known solution.
    Fewest = "fewest",
    /// The identifier of a ready exercise.
    Exercise = "exercise",
    /// A student's answers.
    Answers = "answers",
    /// A student's name.
    By = "by",
}

impl Keyword {
    /// The keyword of an entry that begins with these two words. Only a time can precede one: in
    /// `set limit 3` the second word is a parameter.
    pub(crate) fn of_entry(first: &str, second: &str) -> Option<Self> {
        let keyword = Self::ALL.iter().copied().find(|keyword| keyword.id() == second);
        keyword.filter(|_| first.starts_with(char::is_numeric))
    }
}
