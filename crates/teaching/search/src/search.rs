//! Answers a query from an index and those of its files that are available.

use quorate_catalog::{Incident, TextFile};

use crate::corpus::Corpus;
use crate::files::{Files, SearchError};
use crate::index::{Field, Index, Page};
use crate::sources::{lesson_link, report};

/// The answer to a query.
pub struct Results<'a> {
    /// The documents that match, best first.
    pub hits: Vec<Hit<'a>>,
    /// The words that no document contains, as the query spells them. The hits ignore them.
    pub unknown_words: Vec<String>,
}

/// A search result.
#[derive(Clone, Copy)]
pub struct Hit<'a> {
    /// The document that matches.
    pub page: &'a Page<'a>,
    /// The text to show below the title.
    pub excerpt: &'a str,
    /// The number and heading of the lesson's step that matches best.
    pub step: Option<(usize, &'a str)>,
}

/// What the ranking of one query reads.
pub(crate) struct Search<'a> {
    pub(crate) pages: &'a [Page<'a>],
    pub(crate) fields: &'a [Field<'a>],
    pub(crate) texts: Corpus<'a>,
    pub(crate) subjects: Corpus<'a>,
}

impl Index<'_> {
    /// Answers a query. `read` returns the text of a file if it is available.
    ///
    /// # Errors
    /// Fails if a file is malformed or missing. A query first needs the files with its words, and
    /// then those with the excerpts of its results.
    pub fn search(
        &self,
        text: &str,
        read: &dyn Fn(TextFile) -> Option<&'static str>,
    ) -> Result<Results<'_>, SearchError> {
        let files = Files::new(read);
        let search = Search {
            pages: &self.pages,
            fields: &self.fields,
            texts: Corpus::new(&self.texts, &files),
            subjects: Corpus::new(&self.subjects, &files),
        };
        let query = search.query(text);
        let unknown_words = search.unknown_words(text);
        files.check()?;

        let ranking = search.rank(&query).into_iter();
        let hits = ranking.filter_map(|found| {
            let page = &self.pages[found.page];
            files.parse(page.excerpt_file, |text| Hit::read(page, found.paragraph, text))
        });
        let hits = hits.collect();
        files.check()?;
        Ok(Results { hits, unknown_words })
    }
}

impl<'a> Hit<'a> {
    fn read(page: &'a Page<'a>, paragraph: usize, excerpt_file: &'a str) -> Option<Self> {
        let line = excerpt_file.split_terminator('\n').nth(page.excerpt_line)?;
        let text = line.split('\t').nth(paragraph)?;
        if page.lesson.is_none() || paragraph == 0 {
            return Some(Self { page, excerpt: text, step: None });
        }
        // A lesson always shows its summary, because its other texts would give away its outcome.
        Some(Self { page, excerpt: line.split('\t').next()?, step: Some((paragraph, text)) })
    }

    /// The URL fragment of the document, or of the step that matches best.
    pub fn link(self) -> String {
        match (self.page.lesson, self.step) {
            (Some(lesson), Some((number, _))) => lesson_link(lesson, Some(number)),
            _ => self.page.link.to_owned(),
        }
    }

    /// The incident that the lesson replays.
    pub fn incident(self) -> Option<&'static Incident> {
        report(self.page.lesson?)
    }
}
