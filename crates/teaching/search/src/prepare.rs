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
        let start = self.texts.len();
        let versions = || [document].into_iter().chain(translations);
        for version in versions() {
            self.add_name(&version.title, TITLE_WEIGHT, true);
            // Many documents share a context, so matching all of it singles none out.
            self.add_name(&version.context, 1.6, false);
        }
        self.add_page(document, self.texts.len() - start, language);
        if !document.is_manual {
            versions().for_each(|it| self.add_subjects(it));
        }
        for (name, _) in VOCABULARY.names.iter().filter(|it| document.protocols.contains(&it.1)) {
            self.add_name(name, 1.6, false);
        }
        for wording in versions().flat_map(|it| &it.wordings) {
            let wording = specific_part(&normalize(wording));
            self.add_field(&format!("W {}", tokens(&wording).len()), wording);
        }
        for index in 0..document.paragraphs.len().max(1) {
            let synonyms = versions().flat_map(|it| &it.synonyms).map(|it| (it, 1.9));
            let keywords = versions().flat_map(|it| &it.keywords).map(|it| (it, 1.2));
            for ((_, name), weight) in synonyms.chain(keywords).filter(|it| it.0.0 == index) {
                self.add_name(name, weight, true);
            }
            // A paragraph includes its translations, because a query can mix languages.
            let texts = versions().filter_map(|it| it.paragraphs.get(index));
            let texts: Vec<_> = texts.map(|it| it.to_lowercase()).collect();
            let text = texts.join("\n");
            let token_count = tokens(&text).len() as f32 / texts.len().max(1) as f32;
            self.add_field(&format!("P {token_count}"), text);
        }
        self.fields.push('\n');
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
            lesson.map(|lesson| lesson.name()).unwrap_or_default(),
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

    fn add_name(&mut self, name: &str, weight: f32, has_key: bool) {
        let name = normalize(name);
        let specific = specific_part(&name);
        let tokens = tokens(&specific);
        let key = if has_key { name_key(&tokens) } else { String::new() };
        self.add_field(&format!("{weight} {} {key}", tokens.len()), name);
    }

    fn add_field(&mut self, field: &str, text: String) {
        self.fields.extend([field, "\t"]);
        self.texts.push(text);
    }
}
