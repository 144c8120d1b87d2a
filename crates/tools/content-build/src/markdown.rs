//! Splits a Markdown document into sections and renders them to HTML.

use pulldown_cmark::{Alignment, Event, Options, Parser, Tag, TagEnd, html};
use quorate_i18n::{Language, PerLanguage};

use crate::files::{Result, Source, per_language};
use crate::text::line_separator;

/// The attribute of a right-aligned cell. The content security policy forbids inline styles.
const NUMBER: &str = r#" class="number""#;

/// A heading and the text up to the next heading.
#[derive(Clone)]
pub(crate) struct Section<'a> {
    /// The byte offset of the heading in its file.
    pub(crate) offset: usize,
    /// The explicit heading ID (`{#id}`), if any.
    pub(crate) id: Option<String>,
    pub(crate) title: String,
    /// The number of `#` signs in the heading.
    pub(crate) level: u8,
    pub(crate) body: Vec<Event<'a>>,
}

impl Section<'_> {
    /// Returns the value of a comment of the form `<!-- NAME: VALUE -->`.
    pub(crate) fn directive(&self, name: &str) -> Option<&str> {
        find_directive(&self.body, name).map(|(_, value)| value)
    }
}

/// Groups each English section with its translations.
pub(crate) fn aligned_sections(
    sources: &PerLanguage<Source>,
) -> Result<Vec<PerLanguage<Section<'_>>>> {
    let documents = per_language(|language| sections(&sources[language]))?;
    let outlines = documents.each_ref().map(|sections| {
        let outline = sections
            .iter()
            .map(|it| (it.offset, (&it.id, it.level, it.directive("diagram"), it.body.is_empty())));
        outline.collect()
    });
    compare_outlines(sources, &outlines, "ID, heading level or diagram, or only one has text")?;
    Ok((0..documents[0].len())
        .map(|index| documents.each_ref().map(|it| it[index].clone()))
        .collect())
}

/// Checks that all translations have the same structure. An outline lists the offset of each
/// section, with the attributes that must match. `attributes` names them in the error.
pub(crate) fn compare_outlines<T: PartialEq>(
    sources: &PerLanguage<Source>,
    outlines: &PerLanguage<Vec<(usize, T)>>,
    attributes: &str,
) -> Result<()> {
    let mut pairs = outlines.iter().flat_map(|translation| outlines[0].iter().zip(translation));
    if let Some(((offset, _), _)) = pairs.find(|(english, other)| english.1 != other.1) {
        let message = format!("this section and its translation differ in their {attributes}");
        return Err(sources[0].error_at(*offset, message));
    }
    let shortest = outlines.iter().map(Vec::len).min().unwrap_or_default();
    for (source, outline) in sources.iter().zip(outlines) {
        if let Some((offset, _)) = outline.get(shortest) {
            return Err(source.error_at(*offset, "this or an earlier section has no translation"));
        }
    }
    Ok(())
}

pub(crate) fn sections(source: &Source) -> Result<Vec<Section<'_>>> {
    let options = Options::ENABLE_TABLES | Options::ENABLE_HEADING_ATTRIBUTES;
    let parser = Parser::new_ext(&source.text, options);
    let (mut events, spans): (Vec<_>, Vec<_>) = parser.into_offset_iter().unzip();
    join_lines(&mut events, source.language);
    let mut sections: Vec<Section<'_>> = Vec::new();
    let mut events = events.into_iter().zip(spans);
    while let Some((event, span)) = events.next() {
        let Event::Start(Tag::Heading { level, id, .. }) = event else {
            let error = || source.error_at(span.start, "the file must start with a heading");
            sections.last_mut().ok_or_else(error)?.body.push(event);
            continue;
        };
        let rest = events.by_ref().map(|(event, _)| event);
        let title = rest.take_while(|it| !matches!(it, Event::End(TagEnd::Heading(_))));
        sections.push(Section {
            offset: span.start,
            id: id.map(String::from),
            title: plain_text(&title.collect::<Vec<_>>()),
            level: level as u8,
            body: Vec::new(),
        });
    }
    Ok(sections)
}

/// Replaces each soft line break with its [`line_separator`].
fn join_lines(events: &mut [Event<'_>], language: Language) {
    for index in 0..events.len() {
        let rest = match &events[index] {
            Event::SoftBreak => "",
            // If emphasized text ends with punctuation, Markdown requires a space after the closing
            // marker. Treat that space like a line break.
            Event::Text(text) if text.starts_with(' ') => &text[1..],
            _ => continue,
        };
        let before = events[..index].iter().rev().find_map(|it| text_of(it)?.chars().last());
        let following = events[index + 1..].iter().filter_map(text_of);
        let after = [rest].into_iter().chain(following).find_map(|text| text.chars().next());
        let pair = [before, after].map(Option::unwrap_or_default);
        let space = line_separator(pair, language);
        events[index] = Event::Text(format!("{space}{rest}").into());
    }
}

fn text_of<'a>(event: &'a Event<'_>) -> Option<&'a str> {
    match event {
        Event::Text(text) | Event::Code(text) => Some(text),
        _ => None,
    }
}

/// Returns the text content of `events`, without markup.
pub(crate) fn plain_text(events: &[Event<'_>]) -> String {
    events.iter().filter_map(text_of).collect()
}

/// Finds a comment of the form `<!-- NAME: VALUE -->`. Returns its index in `events` and its value.
pub(crate) fn find_directive<'a>(events: &'a [Event<'_>], name: &str) -> Option<(usize, &'a str)> {
    events.iter().enumerate().find_map(|(index, event)| {
        let Event::Html(line) = event else { return None };
        let comment = line.trim().strip_prefix("<!--")?.strip_suffix("-->")?;
        Some((index, comment.trim().strip_prefix(name)?.strip_prefix(':')?.trim()))
    })
}

/// Renders `events` to HTML, omitting comments. Each table cell is labeled with its column heading,
/// so that rows can be displayed as lists on narrow screens.
pub(crate) fn render(events: &[Event<'_>]) -> String {
    let mut headings: Vec<String> = Vec::new();
    let mut alignments = Vec::new();
    let mut is_in_head = false;
    let mut column = 0;
    let events = events.iter().enumerate().filter_map(|(index, event)| {
        match event {
            Event::Html(_) => return None,
            Event::Start(Tag::Table(columns)) => alignments.clone_from(columns),
            Event::Start(Tag::TableHead) => (is_in_head, headings) = (true, Vec::new()),
            Event::Start(Tag::TableRow) => (is_in_head, column) = (false, 0),
            Event::Start(Tag::TableCell) if is_in_head => {
                let cell = events[index..].split(|it| *it == Event::End(TagEnd::TableCell)).next();
                headings.push(plain_text(cell.unwrap_or_default()).replace('"', "&quot;"));
            }
            Event::Start(Tag::TableCell) => {
                let class = if alignments[column] == Alignment::Right { NUMBER } else { "" };
                let cell = format!("<td{class} data-label=\"{}\">", headings[column]);
                column += 1;
                return Some(Event::InlineHtml(cell.into()));
            }
            _ => {}
        }
        Some(event.clone())
    });
    let mut text = String::new();
    html::push_html(&mut text, events);
    text.replace(r#" style="text-align: right""#, NUMBER)
}
