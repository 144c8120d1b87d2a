//! Localized error messages for scripts.

use quorate_core::{Language, PooledString};

/// A string that is built at run time in both English and Chinese.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Localized(Box<[String; 2]>);

/// Formats a [`Localized`] from English and Chinese format strings with inline arguments.
macro_rules! localized {
    ($english:literal, $chinese:literal $(,)?) => {
        $crate::diagnostic::Localized::new(&format!($english), &format!($chinese))
    };
}
pub(crate) use localized;

/// The maximum length of a [`Localized`]. A limit is needed because messages may quote the script.
const CHARACTERS_MAX: usize = 400;

impl Localized {
    pub(crate) fn new(english: &str, chinese: &str) -> Self {
        Self(Box::new([english, chinese].map(|text| sanitize_line(text, CHARACTERS_MAX))))
    }

    /// Uses the same text in every language.
    pub(crate) fn untranslated(text: &str) -> Self {
        Self::new(text, text)
    }

    pub(crate) fn get(&self, language: Language) -> &str {
        &self.0[language as usize]
    }

    pub(crate) fn pooled(&self) -> PooledString {
        PooledString::translated(&self.0[0], &self.0[1])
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
        let (line, [english, chinese]) = (self.line, &*self.message.0);
        match (line, self.in_checker) {
            (0, _) => self.message.clone(),
            (_, false) => localized!("line {line}: {english}", "第 {line} 行：{chinese}"),
            (_, true) => {
                localized!("checker line {line}: {english}", "检查脚本第 {line} 行：{chinese}")
            }
        }
    }

    pub(crate) const fn localized(&self) -> &Localized {
        &self.message
    }

    /// Sets whether the position refers to the checker.
    pub(crate) fn in_checker(self, in_checker: bool) -> Self {
        Self { in_checker, ..self }
    }
}
