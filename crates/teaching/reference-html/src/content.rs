//! The reference texts, which the build script renders from Markdown.

use quorate_catalog::TextFile;
use quorate_core::{Language, PerLanguage, Phrase};

/// The reference text of each protocol, from `content/reference` and `content/topics`.
pub static REFERENCES: &[Reference] = include!(concat!(env!("OUT_DIR"), "/references.rs"));
/// All concepts, in reading order.
pub static CONCEPTS: &[Concept] = include!(concat!(env!("OUT_DIR"), "/concepts.rs"));
/// The ID and title of each concept. The web app needs them before it has loaded [`CONCEPTS`].
pub static CONCEPT_TITLES: &[(&str, &Phrase<0>)] =
    include!(concat!(env!("OUT_DIR"), "/concept_titles.rs"));
/// Maps each concept ID to one comma-separated list of terms per language, in the order of
/// [`Language::ALL`].
pub static TERMS: &[(&str, PerLanguage<&str>)] = include!(concat!(env!("OUT_DIR"), "/terms.rs"));
/// The common questions and misconceptions, from `content/faq.md`.
pub static FAQ: &[FaqEntry] = include!(concat!(env!("OUT_DIR"), "/faq.rs"));
/// The vocabulary of the search, from `content/search.toml`.
pub static VOCABULARY: Vocabulary = include!(concat!(env!("OUT_DIR"), "/vocabulary.rs"));

/// Returns the files with the texts of [`REFERENCES`], [`CONCEPTS`] and [`FAQ`].
pub fn text_files(language: Language) -> impl Iterator<Item = TextFile> {
    let references = REFERENCES.iter().map(move |reference| reference.file(language));
    references.chain([concepts_file(language), faq_file(language)])
}

/// The file that the web app must fetch before it reads the texts of [`CONCEPTS`].
pub fn concepts_file(language: Language) -> TextFile {
    CONCEPTS[0].title.files[language]
}

/// The same for [`FAQ`].
pub fn faq_file(language: Language) -> TextFile {
    FAQ[0].text.title.files[language]
}

/// A string in each language.
#[derive(Clone, Copy)]
pub struct LocalizedText {
    /// The files with all texts of the page. U+001F ends each text.
    files: &'static PerLanguage<TextFile>,
    index: usize,
}

impl LocalizedText {
    /// Returns one translation, which is empty until its file has been fetched.
    pub fn get(self, language: Language) -> &'static str {
        let file = self.files[language].get().unwrap_or_default();
        file.split('\x1f').nth(self.index).unwrap_or_default()
    }
}

/// A protocol's reference text.
pub struct Reference {
    /// The protocol ID.
    pub protocol: &'static str,
    /// The title of the plain page.
    pub title: LocalizedText,
    /// The lesson ID and step number of the plain page's opening figure.
    pub figure: (&'static str, usize),
    /// The example ID and the time range, in milliseconds, of the normal-case diagram. It is
    /// optional for a scripted topic.
    pub normal_case: Option<(&'static str, (u64, u64))>,
    /// The sections, in reading order.
    pub sections: &'static [Section],
}

impl Reference {
    /// Looks up a reference by protocol ID.
    pub fn find(protocol: &str) -> Option<&'static Self> {
        REFERENCES.iter().find(|reference| reference.protocol == protocol)
    }

    /// The file that the web app must fetch before it reads the texts.
    pub fn file(&self, language: Language) -> TextFile {
        self.title.files[language]
    }
}

/// A section of a protocol's reference text.
pub struct Section {
    /// The ID used in URLs, derived from the English title.
    pub id: &'static str,
    /// True for a subsection.
    pub is_nested: bool,
    /// The title, as plain text.
    pub title: LocalizedText,
    /// The text, up to the normal-case diagram.
    pub html: LocalizedText,
    /// The HTML that follows the normal-case diagram, or `None` if this section has no diagram.
    pub after_diagram: Option<LocalizedText>,
}

/// The reference entry for a concept. The definition, explanation and source are HTML.
pub struct Concept {
    /// The ID used in URLs.
    pub id: &'static str,
    /// The title, as plain text.
    pub title: LocalizedText,
    /// The first paragraph.
    pub definition: LocalizedText,
    /// The remaining paragraphs.
    pub explanation: LocalizedText,
    /// The link and caption of each run that demonstrates the concept.
    pub runs: &'static [(&'static str, LocalizedText)],
    /// The citation.
    pub source: LocalizedText,
    /// Comma-separated search terms, which are never displayed.
    pub keywords: LocalizedText,
    /// Questions that the entry answers, separated by `|`. Only the search uses them.
    pub wordings: LocalizedText,
}

/// A common question or misconception.
pub struct FaqEntry {
    /// The IDs of the protocols that it concerns. There is at least one.
    pub protocols: &'static [&'static str],
    /// True if the title is a false claim rather than a question.
    pub is_misconception: bool,
    /// The answer is the definition.
    pub text: Concept,
}

/// Lowercase phrases with their meanings. Each list starts with its longest phrase.
pub struct Vocabulary {
    /// Phrases that do not narrow a search, each with the comma that replaces it.
    pub filler: &'static [(&'static str, &'static str)],
    /// Other spellings and translations, each with the term that the texts use.
    pub spellings: &'static [(&'static str, &'static str)],
    /// Names, each with the ID of a protocol. A name that several share repeats consecutively.
    pub names: &'static [(&'static str, &'static str)],
    /// The IDs of the protocols that a shared name most likely means.
    pub preferred: &'static [&'static str],
    /// Phrases that make a query a question, each with the comma that replaces it.
    pub question_words: &'static [(&'static str, &'static str)],
}
