//! Reads a prepared index.
//!
//! The text has four sections, because similar data compresses better together:
//!
//! 1. A line for each [`Page`], with tab-separated values.
//! 2. A line for each page, with its tab-separated [`Field`]s.
//! 3. A [`Corpus`] with the text of each field.
//! 4. A corpus of the names that the teaching material is about.

use std::ops::Range;

use quorate_catalog::{CatalogExample, Incident, example};
use quorate_core::Language;

use crate::corpus::Corpus;
use crate::sources::{lesson_link, report};
use crate::tokens::stem;

pub(crate) const SECTION_BREAK: &str = "\u{c}";
/// Stands for a key that follows from the field's text, as most do.
pub(crate) const OWN_KEY: &str = "=";

/// Everything that the search knows, for readers of one language.
pub struct Index<'a> {
    pub(crate) pages: Vec<Page<'a>>,
    pub(crate) fields: Vec<Field>,
    pub(crate) texts: Corpus<'a>,
    pub(crate) subjects: Corpus<'a>,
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
    /// The paragraphs or, for a lesson, the headings of its steps.
    excerpts: Vec<&'a str>,
}

/// A text of a document.
pub(crate) enum Field {
    /// A text that describes the next paragraph or, before the first, the whole document. `weight`
    /// compares a match with one in a paragraph, and counts again if the query has the same `key`,
    /// unless that is empty.
    Name { weight: f32, key: String, token_count: usize },
    /// A question that the whole document answers.
    Wording { token_count: usize },
    /// A paragraph, by its index, with the mean length of its translations.
    Paragraph { index: usize, token_count: f32 },
}

/// A search result.
#[derive(Clone, Copy)]
pub struct Hit<'a> {
    /// The document that matches.
    pub page: &'a Page<'a>,
    /// The index of its best paragraph.
    pub(crate) paragraph: usize,
}

impl<'a> Index<'a> {
    /// Reads what [`prepare`](crate::prepare()) wrote. Returns `None` for a malformed text.
    pub fn read(text: &'a str) -> Option<Self> {
        let [pages, fields, texts, subjects] = *Vec::from_iter(text.split(SECTION_BREAK)) else {
            return None;
        };
        let mut index = Self {
            pages: Vec::new(),
            fields: Vec::new(),
            texts: Corpus::read(texts)?,
            subjects: Corpus::read(subjects)?,
        };
        for (page, fields) in pages.lines().zip(fields.lines()) {
            let fields = index.read_fields(fields)?;
            index.pages.push(Page::read(page, fields)?);
        }
        (index.fields.len() == index.texts.text_count()).then_some(index)
    }

    /// All documents.
    pub fn pages(&self) -> &[Page<'a>] {
        &self.pages
    }

    fn read_fields(&mut self, line: &str) -> Option<Range<usize>> {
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
                weight => {
                    let key = match values.next()? {
                        OWN_KEY => stem(&self.texts.joined(self.fields.len())?).to_owned(),
                        key => key.to_owned(),
                    };
                    Field::Name {
                        weight: weight.parse().ok()?,
                        key,
                        token_count: count.parse().ok()?,
                    }
                }
            });
        }
        Some(start..self.fields.len())
    }
}

impl<'a> Page<'a> {
    fn read(line: &'a str, fields: Range<usize>) -> Option<Self> {
        let mut values = line.split('\t');
        Some(Self {
            link: values.next()?,
            title: values.next()?,
            context: values.next()?,
            protocols: values.next()?.split_terminator(' ').collect(),
            importance: values.next()?.parse().ok()?,
            headings: fields.start..fields.start.checked_add(values.next()?.parse().ok()?)?,
            lesson: values.next().filter(|name| !name.is_empty()).and_then(example),
            excerpts: values.collect(),
            fields,
        })
    }
}

impl<'a> Hit<'a> {
    /// The URL fragment of the document, or of the step that matches best.
    pub fn link(self) -> String {
        match self.page.lesson {
            Some(lesson) if self.paragraph > 0 => lesson_link(lesson, Some(self.paragraph)),
            _ => self.page.link.to_owned(),
        }
    }

    /// The text to show below the title.
    pub fn excerpt(self, language: Language) -> &'a str {
        match self.page.lesson {
            // A lesson's other texts would give away its outcome.
            Some(lesson) => lesson.summary().as_str(language),
            None => self.page.excerpts.get(self.paragraph).unwrap_or(&""),
        }
    }

    /// The number and heading of the lesson's step that matches best.
    pub fn step(self) -> Option<(usize, &'a str)> {
        self.page.lesson?;
        Some((self.paragraph, self.page.excerpts.get(self.paragraph.checked_sub(1)?)?))
    }

    /// The incident that the lesson replays.
    pub fn incident(self) -> Option<&'static Incident> {
        report(self.page.lesson?)
    }
}
