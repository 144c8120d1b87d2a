//! Localized error messages for scripts.

use quorate_core::{Language, PerLanguage, PooledString, tr};

/// A string that is built at run time in every language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Localized {
    texts: Box<PerLanguage<String>>,
    cause: Cause,
}

/// The causes of an error that are handled specially.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Cause {
    Budget,
    Assertion,
    Other,
}

/// Applies [`tr!`](quorate_core::tr) in every language.
macro_rules! localized {
    ($($message:tt)+) => {
        $crate::diagnostic::Localized::new(&|language| {
            quorate_core::tr!(language, $($message)+).into()
        })
    };
}
pub(crate) use localized;

/// The maximum length of a [`Localized`]. A limit is needed because messages may quote the script.
const CHARACTERS_MAX: usize = 400;

impl Localized {
    pub(crate) fn new(text: &dyn Fn(Language) -> String) -> Self {
        let texts = Language::ALL.map(|language| sanitize_line(&text(language), CHARACTERS_MAX));
        Self { texts: Box::new(texts), cause: Cause::Other }
    }

    /// Marks an error as an exhausted budget, which correct code can also cause.
    pub(crate) fn over_budget(self) -> Self {
        Self { cause: Cause::Budget, ..self }
    }

    /// Marks an error that the script raised on purpose, with `assert` or `throw`.
    pub(crate) fn asserted(self) -> Self {
        Self { cause: Cause::Assertion, ..self }
    }

    /// Uses the same text in every language.
    pub(crate) fn untranslated(text: &str) -> Self {
        Self::new(&|_| text.to_owned())
    }

    pub(crate) fn get(&self, language: Language) -> &str {
        &self.texts[language]
    }

    pub(crate) fn pooled(&self) -> PooledString {
        PooledString::localized(|language| self.get(language).to_owned())
    }

    /// Prefixes an error with the key or `[index]` of the invalid value. Repeated calls build a
    /// path, such as `rows[2].node`.
    pub(crate) fn within(&self, key: &str) -> Self {
        Self::new(&|language| {
            let expected = self.get(language);
            match expected.strip_prefix('`') {
                Some(path) if path.starts_with('[') => format!("`{key}{path}"),
                Some(path) => format!("`{key}.{path}"),
                None => tr!(language, "`{key}` {expected}"),
            }
        })
    }

    /// Attaches a position in the source.
    pub(crate) const fn at(self, line: u32, column: u32) -> Diagnostic {
        Diagnostic { line, column, in_checker: false, message: self }
    }
}

/// Sanitizes text from a script for display. Truncates the text and escapes characters that could
/// control a terminal, reorder the surrounding text or make an SVG file invalid.
pub(crate) fn sanitize_line(text: &str, characters_max: usize) -> String {
    let mut line = String::new();
    for (count, character) in text.chars().enumerate() {
        if count == characters_max {
            line.push('…');
            break;
        }
        let is_unsafe = character.is_control()
            || matches!(character, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{fffe}' | '\u{ffff}')
            || matches!(character, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if is_unsafe { line.extend(character.escape_default()) } else { line.push(character) }
    }
    line
}

/// A warning, or a compile-time or run-time error in a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnostic {
    /// The 1-based line number, or 0 if the error applies to the whole source.
    pub line: u32,
    /// The 1-based column in characters, or 0 if the column is unknown.
    pub column: u32,
    /// True if the position is in a guided lab's checker instead of the user's code.
    pub in_checker: bool,
    message: Localized,
}

impl Diagnostic {
    /// Returns the error message without the position.
    #[must_use]
    pub fn message(&self, language: Language) -> &str {
        self.message.get(language)
    }

    /// Returns the error message, prefixed with the line number.
    #[must_use]
    pub fn render(&self, language: Language) -> String {
        self.with_line().get(language).to_owned()
    }

    pub(crate) fn with_line(&self) -> Localized {
        let line = self.line;
        if line == 0 {
            return self.message.clone();
        }
        Localized::new(&|language| {
            let message = self.message(language);
            if self.in_checker {
                tr!(language, "checker line {line}: {message}")
            } else {
                tr!(language, "line {line}: {message}")
            }
        })
    }

    pub(crate) const fn is_over_budget(&self) -> bool {
        matches!(self.message.cause, Cause::Budget)
    }

    pub(crate) const fn is_asserted(&self) -> bool {
        matches!(self.message.cause, Cause::Assertion)
    }

    pub(crate) const fn localized(&self) -> &Localized {
        &self.message
    }

    /// Sets whether the position refers to the checker.
    pub(crate) fn in_checker(self, in_checker: bool) -> Self {
        Self { in_checker, ..self }
    }
}
