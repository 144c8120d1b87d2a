//! Reads a prepared index.
//!
//! The index file has four sections, because similar data compresses better together:
//!
//! 1. A line for each [`Page`], with tab-separated values.
//! 2. A line for each page, with its tab-separated [`Field`]s.
//! 3. The [`Dictionary`] of a corpus with the text of each field.
//! 4. That of a corpus of the names that the teaching material is about.
//!
//! A word file has a section for each of the two corpora. An excerpt file has a line for each of
//! some consecutive pages, with its tab-separated paragraphs. For a lesson, these are its summary
//! and the headings of its steps.

use std::ops::Range;

use quorate_catalog::{CatalogExample, TextFile, example};
use quorate_core::Language;

use crate::corpus::Dictionary;
use crate::files::{EXCERPT_FILES, excerpt_file};

pub(crate) const SECTION_BREAK: &str = "\u{c}";

/// What every search needs, for readers of one language.
pub struct Index<'a> {
    pub(crate) pages: Vec<Page<'a>>,
    pub(crate) fields: Vec<Field<'a>>,
    pub(crate) texts: Dictionary<'a>,
    pub(crate) subjects: Dictionary<'a>,
}

/// What the index keeps of a document.
pub struct Page<'a> {
    /// The URL fragment.
    pub link: &'a str,
    /// The title.
    pub title: &'a str,
    /// The protocol or page that the document belongs to, and its kind.
    pub context: &'a str,
    pub(crate) protocols: Vec<&'a str>,
    pub(crate) importance: f32,
    pub(crate) lesson: Option<CatalogExample>,
    pub(crate) fields: Range<usize>,
    /// The fields with the title and the context, in every language.
    pub(crate) headings: Range<usize>,
    pub(crate) excerpt_file: TextFile,
    pub(crate) excerpt_line: usize,
}

/// A text of a document.
pub(crate) enum Field<'a> {
    /// A text that describes the next paragraph or, before the first, the whole document. `weight`
    /// compares a match with one in a paragraph, and counts again if the query has the same `key`,
    /// unless that is empty.
    Name { weight: f32, key: &'a str, token_count: usize },
    /// A question that the whole document answers.
    Wording { token_count: usize },
    /// A paragraph, by its index, with the mean length of its translations.
    Paragraph { index: usize, token_count: f32 },
}

impl<'a> Index<'a> {
    /// Reads a language's [`index_file`](crate::index_file). Returns `None` for a malformed text.
    pub fn read(text: &'a str, language: Language) -> Option<Self> {
        let [pages, fields, texts, subjects] = *Vec::from_iter(text.split(SECTION_BREAK)) else {
            return None;
        };
        let mut index = Self {
            pages: Vec::new(),
            fields: Vec::new(),
            texts: Dictionary::read(texts, language, 0)?,
            subjects: Dictionary::read(subjects, language, 1)?,
        };
        let mut excerpt_counts = [0; EXCERPT_FILES];
        for (page, fields) in pages.lines().zip(fields.lines()) {
            let fields = index.read_fields(fields)?;
            index.pages.push(Page::read(page, fields, &mut excerpt_counts, language)?);
        }
        (index.fields.len() == index.texts.text_count).then_some(index)
    }

    /// All documents.
    pub fn pages(&self) -> &[Page<'a>] {
        &self.pages
    }

    fn read_fields(&mut self, line: &'a str) -> Option<Range<usize>> {
        let start = self.fields.len();
        let mut paragraphs = 0..;
        for field in line.split_terminator('\t') {
            let mut values = field.split(' ');
            let kind = values.next()?;
            let count = values.next()?;
            self.fields.push(match kind {
                "P" => {
                    Field::Paragraph { index: paragraphs.next()?, token_count: count.parse().ok()? }
                }
                "W" => Field::Wording { token_count: count.parse().ok()? },
                weight => Field::Name {
                    weight: weight.parse().ok()?,
                    key: values.next()?,
                    token_count: count.parse().ok()?,
                },
            });
        }
        Some(start..self.fields.len())
    }
}

impl<'a> Page<'a> {
    /// `excerpt_counts` has the number of earlier pages in each excerpt file.
    fn read(
        line: &'a str,
        fields: Range<usize>,
        excerpt_counts: &mut [usize; EXCERPT_FILES],
        language: Language,
    ) -> Option<Self> {
        let mut values = line.split('\t');
        let file_number: usize = values.next()?.parse().ok()?;
        let excerpt_line = *excerpt_counts.get(file_number)?;
        excerpt_counts[file_number] += 1;
        Some(Self {
            link: values.next()?,
            title: values.next()?,
            context: values.next()?,
            protocols: values.next()?.split_terminator(' ').collect(),
            importance: values.next()?.parse().ok()?,
            headings: fields.start..fields.start.checked_add(values.next()?.parse().ok()?)?,
            lesson: values.next().filter(|name| !name.is_empty()).and_then(example),
            excerpt_file: excerpt_file(language, file_number),
            excerpt_line,
            fields,
        })
    }
}
