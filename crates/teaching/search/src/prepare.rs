//! Writes an index, in the form that the `index` module describes.

use quorate_catalog::TextFile;
use quorate_core::Language;
use quorate_reference_html::VOCABULARY;

use crate::corpus;
use crate::files::{EXCERPT_FILES, excerpt_file, index_file, word_file};
use crate::index::SECTION_BREAK;
use crate::ranking::TITLE_WEIGHT;
use crate::sources::{Document, for_each_document, steps};
use crate::tokens::{identifiers, name_key, normalize, specific_part, tokens};

/// How a match in each kind of name compares with one in a paragraph.
const SYNONYM_WEIGHT: f32 = 1.9;
const CONTEXT_WEIGHT: f32 = 1.6;
const KEYWORD_WEIGHT: f32 = 1.2;

/// Returns the files of the index for readers of a language, with their texts. All protocols, texts
/// and translations must be available.
pub fn prepare(language: Language) -> Vec<(TextFile, String)> {
    let mut writer = Writer::default();
    for_each_document(language, |document, others| writer.add(document, others, language));
    writer.subjects.sort();
    writer.subjects.dedup();
    let texts = corpus::write(&writer.texts);
    let subjects = corpus::write(&writer.subjects);
    let (pages, excerpts) = divide_excerpts(&writer.pages);

    let index = [pages, writer.fields, texts.dictionary, subjects.dictionary];
    let mut files = vec![(index_file(language), index.join(SECTION_BREAK))];
    for (number, (texts, subjects)) in texts.sections.into_iter().zip(subjects.sections).enumerate()
    {
        files.push((word_file(language, number), [texts, subjects].join(SECTION_BREAK)));
    }
    for (number, text) in excerpts.into_iter().enumerate() {
        files.push((excerpt_file(language, number), text));
    }
    files
}

/// Returns the index file's section of pages, and excerpt files of about equal size. Consecutive
/// pages share a file, because they tend to match the same queries.
fn divide_excerpts(pages: &[PageLines]) -> (String, Vec<String>) {
    let total: usize = pages.iter().map(|page| page.excerpts.len()).sum();
    let mut section = String::new();
    let mut files = vec![String::new(); EXCERPT_FILES];
    let mut written = 0;
    for page in pages {
        let number = written * EXCERPT_FILES / total;
        section += &format!("{number}\t{}", page.values);
        files[number] += &page.excerpts;
        written += page.excerpts.len();
    }
    (section, files)
}

/// Joins values with tabs, and ends the line.
fn line<'a>(values: impl IntoIterator<Item = &'a str>) -> String {
    // A browser shows the separators as spaces anyway.
    let values = values.into_iter().map(|value| value.replace(char::is_control, " "));
    Vec::from_iter(values).join("\t") + "\n"
}

/// A page's lines in the index file and in its excerpt file.
struct PageLines {
    values: String,
    excerpts: String,
}

#[derive(Default)]
struct Writer {
    pages: Vec<PageLines>,
    fields: String,
    texts: Vec<String>,
    subjects: Vec<String>,
}

impl Writer {
    /// Adds a document, which a query can also find through its translations. Their paragraphs
    /// must correspond to its own.
    fn add(&mut self, document: &Document, translations: &[Document], language: Language) {
        let versions: Vec<&Document> = [document].into_iter().chain(translations).collect();

        let first_field = self.texts.len();
        for version in &versions {
            self.add_name(&version.title, TITLE_WEIGHT);
            self.add_context(&version.context);
        }
        let heading_count = self.texts.len() - first_field;
        self.add_page(document, heading_count, language);

        // Only the teaching material defines subjects.
        if !document.is_manual {
            for version in &versions {
                self.add_subjects(version);
            }
        }
        for (name, protocol) in VOCABULARY.names {
            if document.protocols.contains(protocol) {
                self.add_context(name);
            }
        }
        for wording in versions.iter().flat_map(|version| &version.wordings) {
            let text = specific_part(&normalize(wording));
            self.add_field(&format!("W {}", tokens(&text).len()), text);
        }
        // A document is scored by its best paragraph, so it needs one even if it has no text.
        for index in 0..document.paragraphs.len().max(1) {
            self.add_paragraph(&versions, index);
        }
        self.fields.push('\n');
    }

    /// Adds the names that belong to a paragraph, and then its text.
    fn add_paragraph(&mut self, versions: &[&Document], index: usize) {
        for (paragraph, synonym) in versions.iter().flat_map(|version| &version.synonyms) {
            if *paragraph == index {
                self.add_name(synonym, SYNONYM_WEIGHT);
            }
        }
        for (paragraph, keyword) in versions.iter().flat_map(|version| &version.keywords) {
            if *paragraph == index {
                self.add_name(keyword, KEYWORD_WEIGHT);
            }
        }
        // A paragraph includes its translations, because a query can mix languages.
        let paragraphs = versions.iter().filter_map(|version| version.paragraphs.get(index));
        let texts: Vec<_> = paragraphs.map(|paragraph| paragraph.to_lowercase()).collect();
        let text = texts.join("\n");
        let token_count = tokens(&text).len() as f32 / texts.len().max(1) as f32;
        self.add_field(&format!("P {token_count}"), text);
    }

    fn add_page(&mut self, document: &Document, heading_count: usize, language: Language) {
        let Document { link, title, context, protocols, importance, lesson, .. } = document;
        let values = [
            link.clone(),
            title.clone(),
            context.clone(),
            protocols.join(" "),
            importance.to_string(),
            heading_count.to_string(),
            lesson.map_or_default(|lesson| lesson.name()),
        ];
        let excerpts = match lesson {
            Some(lesson) => {
                let headings = steps(*lesson).iter().map(|step| step.heading.as_str(language));
                line([lesson.summary().as_str(language)].into_iter().chain(headings))
            }
            None => line(document.paragraphs.iter().map(String::as_str)),
        };
        self.pages.push(PageLines { values: line(values.iter().map(String::as_str)), excerpts });
    }

    fn add_subjects(&mut self, document: &Document) {
        let terms = document.synonyms.iter().chain(&document.keywords).map(|it| it.1);
        let identifiers = document.paragraphs.iter().flat_map(|it| identifiers(it));
        let names = [&*document.title].into_iter().chain(terms).chain(identifiers);
        self.subjects.extend(names.map(|name| specific_part(&normalize(name))));
    }

    /// Adds a name with its key, which earns a bonus if it is the whole query.
    fn add_name(&mut self, name: &str, weight: f32) {
        let name = normalize(name);
        let specific = specific_part(&name);
        let tokens = tokens(&specific);
        self.add_field(&format!("{weight} {} {}", tokens.len(), name_key(&tokens)), name);
    }

    /// Adds a name without a key. Many documents share it, so matching all of it singles none out.
    fn add_context(&mut self, name: &str) {
        let name = normalize(name);
        let token_count = tokens(&specific_part(&name)).len();
        self.add_field(&format!("{CONTEXT_WEIGHT} {token_count} "), name);
    }

    fn add_field(&mut self, field: &str, text: String) {
        self.fields.extend([field, "\t"]);
        self.texts.push(text);
    }
}
