//! The glossary of concepts, and the common questions, whose entries have the same form.

use pulldown_cmark::{Event, Tag, TagEnd};
use quorate_i18n::PerLanguage;

use crate::files::{Content, Result, Source, per_language};
use crate::localized::LocalizedTexts;
use crate::markdown::{Section, aligned_sections, find_directive, plain_text, render};
use crate::rust;

/// A concept or a question in one language.
struct Entry<'a> {
    id: &'a str,
    title: &'a str,
    definition: &'a [Event<'a>],
    explanation: &'a [Event<'a>],
    /// The URL and text of each link to an example.
    runs: Vec<(String, String)>,
    citation: &'a [Event<'a>],
    keywords: String,
    wordings: String,
}

impl<'a> Entry<'a> {
    fn read(source: &Source, section: &'a Section<'a>) -> Result<Self> {
        let message = "an entry needs `{#id}` in its heading, a paragraph, and its runs or source";
        Self::split(section).ok_or_else(|| source.error_at(section.offset, message))
    }

    fn split(section: &'a Section<'a>) -> Option<Self> {
        let body = &section.body;
        let position = |event: Event<'_>| body.iter().position(|it| *it == event);
        let explanation = position(Event::End(TagEnd::Paragraph))? + 1;
        // Without a list of runs, the last paragraph is the citation.
        let last = body.iter().rposition(|it| *it == Event::Start(Tag::Paragraph))?;
        let runs = position(Event::Start(Tag::List(None))).unwrap_or(last);
        let citation = position(Event::End(TagEnd::List(false))).map_or(last, |end| end + 1);
        let directives = |name, separator| {
            let lines = body.chunks(1).filter_map(|event| find_directive(event, name));
            Vec::from_iter(lines.map(|(_, line)| line)).join(separator)
        };
        let items = body.get(runs..citation)?.split(|it| *it == Event::End(TagEnd::Item));
        Some(Self {
            id: section.id.as_deref()?,
            title: &section.title,
            definition: &body[..explanation],
            explanation: body.get(explanation..runs)?,
            runs: items.filter_map(run).collect(),
            citation: &body[citation..],
            keywords: directives("keywords", ","),
            wordings: directives("asked", "|"),
        })
    }

    fn read_translations(
        sources: &PerLanguage<Source>,
        versions: &'a PerLanguage<Section<'a>>,
    ) -> Result<PerLanguage<Self>> {
        let entries = per_language(|language| Self::read(&sources[language], &versions[language]))?;
        let links = entries.each_ref().map(|it| Vec::from_iter(it.runs.iter().map(|run| &run.0)));
        if let Some(index) = links.iter().position(|it| *it != links[0]) {
            let message = "the translation links to other runs";
            return Err(sources[index].error_at(versions[index].offset, message));
        }
        Ok(entries)
    }
}

fn run(item: &[Event<'_>]) -> Option<(String, String)> {
    item.iter().find_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => Some((dest_url.to_string(), plain_text(item))),
        _ => None,
    })
}

/// Generates three slices: the concepts, their titles, and the terms that link to them. They are
/// separate because the web app needs the titles and terms in earlier chunks.
pub(crate) fn concepts(content: &Content) -> Result<[String; 3]> {
    let sources = content.read_translations("concepts", "md")?;
    let mut texts = LocalizedTexts::default();
    let mut concepts = Vec::new();
    let mut titles = Vec::new();
    let mut terms = Vec::new();
    for versions in &aligned_sections(&sources)? {
        let entries = Entry::read_translations(&sources, versions)?;
        let id = entries[0].id;
        let words = versions.each_ref().map(|it| it.directive("terms").unwrap_or_default());
        terms.push(format!("({id:?}, {words:?})"));
        titles.push(format!("({id:?}, {})", rust::phrase(entries.each_ref().map(|it| it.title))));
        concepts.push(concept(&entries, &mut texts));
    }
    let [concepts, titles, terms] = [concepts, titles, terms].map(rust::slice);
    Ok([texts.enclose("concepts", &concepts), titles, terms])
}

/// Generates a `&[FaqEntry]`.
pub(crate) fn faq(content: &Content) -> Result<String> {
    let sources = content.read_translations("faq", "md")?;
    let mut texts = LocalizedTexts::default();
    let entries = rust::try_slice(aligned_sections(&sources)?.iter().map(|versions| {
        let corrected = versions[0].directive("misconception");
        let protocols = corrected.or(versions[0].directive("question"));
        let Some(protocols) = protocols.filter(|it| !it.is_empty()) else {
            let message = "expected `<!-- question: IDS -->` or `<!-- misconception: IDS -->`";
            return Err(sources[0].error_at(versions[0].offset, message));
        };
        Ok(format!(
            "FaqEntry {{ protocols: &{:?}, is_misconception: {}, text: {} }}",
            Vec::from_iter(protocols.split_whitespace()),
            corrected.is_some(),
            concept(&Entry::read_translations(&sources, versions)?, &mut texts),
        ))
    }))?;
    Ok(texts.enclose("faq", &entries))
}

fn concept(versions: &PerLanguage<Entry<'_>>, texts: &mut LocalizedTexts) -> String {
    let runs = versions[0].runs.iter().enumerate().map(|(index, (link, _))| {
        format!("({link:?}, {})", texts.add(versions, |it| it.runs[index].1.clone()))
    });
    let runs = rust::slice(runs);
    format!(
        "Concept {{ id: {:?}, title: {}, definition: {}, explanation: {}, runs: {runs}, \
         source: {}, keywords: {}, wordings: {} }}",
        versions[0].id,
        texts.add(versions, |it| it.title.to_owned()),
        texts.add(versions, |it| render(it.definition)),
        texts.add(versions, |it| render(it.explanation)),
        texts.add(versions, |it| render(it.citation)),
        texts.add(versions, |it| it.keywords.clone()),
        texts.add(versions, |it| it.wordings.clone()),
    )
}
