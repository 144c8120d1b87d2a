//! The files into which an index is divided, so that a query downloads only what it reads.

use std::cell::{Cell, RefCell};
use std::sync::LazyLock;

use quorate_catalog::TextFile;
use quorate_core::{Language, PerLanguage};

const LETTERS: usize = 26;
/// The number of files with the occurrences of tokens: one for each letter, and the rest for digits
/// and Chinese characters.
pub(crate) const WORD_FILES: usize = 48;
/// The number of files with excerpts. More files would be smaller, but cost more round trips.
pub(crate) const EXCERPT_FILES: usize = 48;

/// The file that every search needs, and that [`Index::read`](crate::Index::read) reads.
pub fn index_file(language: Language) -> TextFile {
    static NAMES: LazyLock<PerLanguage<String>> =
        LazyLock::new(|| Language::ALL.map(|language| format!("search/{}/index", language.tag())));
    TextFile::generated(&NAMES[language])
}

pub(crate) fn word_file(language: Language, number: usize) -> TextFile {
    static NAMES: LazyLock<PerLanguage<Vec<String>>> = LazyLock::new(|| names("words", WORD_FILES));
    TextFile::generated(&NAMES[language][number])
}

pub(crate) fn excerpt_file(language: Language, number: usize) -> TextFile {
    static NAMES: LazyLock<PerLanguage<Vec<String>>> =
        LazyLock::new(|| names("excerpts", EXCERPT_FILES));
    TextFile::generated(&NAMES[language][number])
}

fn names(kind: &str, count: usize) -> PerLanguage<Vec<String>> {
    Language::ALL.map(|language| {
        (0..count).map(|number| format!("search/{}/{kind}-{number}", language.tag())).collect()
    })
}

/// The number of the word file for all tokens with the same first character as this one.
pub(crate) fn word_file_number(token: &str) -> usize {
    match token.chars().next().unwrap_or_default() {
        letter @ 'a'..='z' => letter as usize - 'a' as usize,
        other => LETTERS + other as usize % (WORD_FILES - LETTERS),
    }
}

/// Why a search has no results yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchError {
    /// The search needs these files. Once it has them, it may ask for others.
    Missing(Vec<TextFile>),
    /// A file is malformed.
    Corrupt,
}

/// The files that one search reads.
///
/// A lookup in a missing file finds nothing and is recorded here. The search can then continue,
/// and report all missing files at once, so that they download in parallel.
pub(crate) struct Files<'a> {
    read: &'a dyn Fn(TextFile) -> Option<&'static str>,
    missing: RefCell<Vec<TextFile>>,
    is_corrupt: Cell<bool>,
}

impl<'a> Files<'a> {
    pub(crate) fn new(read: &'a dyn Fn(TextFile) -> Option<&'static str>) -> Self {
        Self { read, missing: RefCell::default(), is_corrupt: Cell::new(false) }
    }

    /// Parses a file. Returns `None` if it is missing or if `parse` fails.
    pub(crate) fn parse<T>(
        &self,
        file: TextFile,
        parse: impl FnOnce(&'static str) -> Option<T>,
    ) -> Option<T> {
        let Some(text) = (self.read)(file) else {
            let mut missing = self.missing.borrow_mut();
            if !missing.contains(&file) {
                missing.push(file);
            }
            return None;
        };
        let parsed = parse(text);
        if parsed.is_none() {
            self.is_corrupt.set(true);
        }
        parsed
    }

    /// Fails unless every file so far was available and valid.
    pub(crate) fn check(&self) -> Result<(), SearchError> {
        let missing = self.missing.borrow();
        if self.is_corrupt.get() {
            Err(SearchError::Corrupt)
        } else if missing.is_empty() {
            Ok(())
        } else {
            Err(SearchError::Missing(missing.clone()))
        }
    }
}
