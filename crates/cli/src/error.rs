//! CLI errors, which report a cause, a location and a suggested fix.

use std::{fmt, io};

use quorate_core::{Phrase, phrase, tr};
use quorate_scenario::{ErrorDetail, Position, ScenarioError, suggest, typed_text};

use crate::Status;
use crate::language::language;
use crate::out::{diagnostic, prefix};
use crate::style::{self, Line, width};

/// The maximum number of input characters quoted in an error message.
const QUOTED_CHARACTERS_MAX: usize = 200;
/// An excerpt shows at most `EXCERPT_CHARACTERS` characters, of which at most `CONTEXT_CHARACTERS`
/// precede the error.
const CONTEXT_CHARACTERS: usize = 40;
const EXCERPT_CHARACTERS: usize = 70;

/// An error that causes a command to fail.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CliError {
    cause: String,
    excerpt: Option<Box<Excerpt>>,
    help: Vec<String>,
    status: Status,
}

/// The input line that contains an error, split around the offending word.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Excerpt {
    /// `FILE:LINE:COLUMN`, or only the position if the input did not come from a file.
    location: String,
    line: u32,
    before: String,
    word: String,
    after: String,
}

/// Shortens user input for quoting in an error message.
pub(crate) fn abbreviate(input: &str) -> String {
    match input.char_indices().nth(QUOTED_CHARACTERS_MAX) {
        Some((end, _)) => format!("{}…", &input[..end]),
        None => input.to_owned(),
    }
}

impl CliError {
    /// Creates an invalid-input error.
    pub(crate) fn new(cause: impl Into<String>) -> Self {
        Self { cause: cause.into(), excerpt: None, help: Vec::new(), status: Status::BadInput }
    }

    /// Creates an error for an invalid option or argument value.
    pub(crate) fn invalid_value(option: &str, value: &str) -> Self {
        Self::new(tr!(
            language(),
            "invalid value “{value}” for {option}",
            value = abbreviate(value),
            option = abbreviate(option)
        ))
    }

    /// Creates an error for a name that is not among `choices`. `noun` is the kind of name, such as
    /// "bug".
    pub(crate) fn unknown(noun: &Phrase<0>, name: &str, choices: &[&str]) -> Self {
        Self::new(tr!(
            language(),
            "unknown {noun} “{name}”",
            noun = abbreviate(noun.as_str(language())),
            name = abbreviate(name)
        ))
        .help(suggest(name, choices, language()))
    }

    /// Creates an error for two mutually exclusive options.
    pub(crate) fn conflict(one: &str, other: &str) -> Self {
        Self::new(tr!(
            language(),
            "{one} cannot be used with {other}",
            one = abbreviate(one),
            other = abbreviate(other)
        ))
        .help(tr!(language(), "remove one of them"))
    }

    /// Creates an error from a parse error in `input`.
    pub(crate) fn from_problem(problem: &ErrorDetail, input: &str) -> Self {
        Self::new(problem.cause(input, language())).help(problem.help(language()))
    }

    /// Creates an error for an invalid scenario `text`. `file` is the name of its source file, if
    /// any.
    pub(crate) fn in_scenario(error: &ScenarioError, file: Option<&str>, text: &str) -> Self {
        let base_error = Self::from_problem(&error.problem, &error.found);
        match (Excerpt::new(error.position, file, text), file) {
            (Some(excerpt), _) => Self { excerpt: Some(Box::new(excerpt)), ..base_error },
            (None, Some(file)) => base_error.at(file),
            (None, None) => base_error,
        }
    }

    /// Creates an error for a failed write.
    pub(crate) fn write_failed(error: &io::Error) -> Self {
        let cause = tr!(language(), "failed to write output: {reason}", reason = error);
        Self { status: Status::WriteFailed, ..Self::new(cause) }
    }

    /// Adds a suggested fix.
    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.help.push(help.into());
        self
    }

    /// Prefixes the message with the file or option that caused the error.
    pub(crate) fn at(mut self, location: &str) -> Self {
        self.cause = format!("{location}{}{}", tr!(language(), ": "), self.cause);
        self
    }

    /// The exit status for this error.
    #[must_use]
    pub const fn status(&self) -> Status {
        self.status
    }

    /// Writes the error to standard error.
    pub(crate) fn report(&self) {
        let error = prefix(style::ERROR, phrase!("error"));
        diagnostic(&error.wrap().styled(style::HEADING, &self.cause));
        self.excerpt.iter().flat_map(|excerpt| excerpt.lines()).for_each(|line| diagnostic(&line));
        for help in &self.help {
            diagnostic(&prefix(style::LITERAL.bold(), phrase!("help")).wrap().plain(help));
        }
    }
}

/// Formats the cause and the suggested fixes on one line.
impl fmt::Display for CliError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [std::slice::from_ref(&self.cause), &self.help].concat();
        formatter.write_str(&parts.join("; ").replace(char::is_control, " "))
    }
}

impl Excerpt {
    fn new(position: Position, file: Option<&str>, input: &str) -> Option<Self> {
        let (line, column) = match position {
            Position::Line { line, column } => (line, column),
            Position::Character(character) => (1, character),
            Position::EntireInput => return None,
        };
        let text = typed_text(input)?;
        let source =
            text.trim_start_matches('\u{feff}').lines().nth(line.checked_sub(1)? as usize)?;
        let source: Vec<char> = source.replace('\t', " ").chars().collect();
        let (before, rest) = source.split_at((column.saturating_sub(1) as usize).min(source.len()));
        let skipped_length = before.len().saturating_sub(CONTEXT_CHARACTERS);
        let shown_length = rest.len().min(EXCERPT_CHARACTERS - (before.len() - skipped_length));
        let length = rest[..shown_length]
            .iter()
            .take_while(|it| !it.is_whitespace() && !".~#".contains(**it));
        let (word, after) = rest[..shown_length].split_at(length.count());
        let ellipsis = |is_truncated: bool| if is_truncated { "…" } else { "" };
        Some(Self {
            location: match file {
                Some(file) => format!("{file}:{line}:{column}"),
                None => position.render(language())?,
            },
            line,
            before: ellipsis(skipped_length > 0).to_owned()
                + String::from_iter(&before[skipped_length..]).as_str(),
            word: String::from_iter(word),
            after: String::from_iter(after) + ellipsis(shown_length < rest.len()),
        })
    }

    fn lines(&self) -> [Line; 4] {
        let number = self.line.to_string();
        let margin = |mark| Line::indented(number.len()).styled(style::LITERAL, mark);
        let source = Line::default().styled(style::LITERAL, &format!("{number} | "));
        let carets = "^".repeat(width(&self.word).max(1));
        [
            margin("--> ").plain(&self.location),
            margin(" |"),
            source.plain(&self.before).plain(&self.word).plain(&self.after),
            margin(" | ").plain(&" ".repeat(width(&self.before))).styled(style::ERROR, &carets),
        ]
    }
}
